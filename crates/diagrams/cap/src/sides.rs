//! The outcomes of a run's requests so far on each side of its partitions, in words for the summary.

use figure::panes::Label;
use i18n::tr;
use protocols::store::client::{Op, Outcome};
use scene::{Color, Scene, number};
use store_kit::cluster::client_box::ClientBox;
use store_kit::cluster::{ClientOperation, ClusterReport};

/// The names of the sides of a partition, and of a cluster without one.
pub const SIDES: [Label; 5] = [
    Label { id: "majority", text: tr!(const "Majority") },
    Label { id: "minority", text: tr!(const "Minority") },
    Label { id: "one-side", text: tr!(const "One side") },
    Label { id: "rest", text: tr!(const "The rest") },
    Label { id: "no-partition", text: tr!(const "No partition") },
];
/// The outcomes of a refused read and of a refused write.
pub const REFUSED: [Label; 2] = [
    Label { id: "read-refused", text: tr!(const "read refused") },
    Label { id: "write-refused", text: tr!(const "write refused") },
];

/// The outcome of the requests on one side of a partition, or of all requests if there are no sides.
pub struct SideOutcome {
    /// The name of the side.
    pub side: String,
    /// The outcome, such as "got 1: stale" or "3 failed".
    pub result: String,
    /// A shorter wording of the outcome, which may be empty.
    pub short_result: String,
    /// The colour of the outcome.
    pub color: Color,
    /// The duration of a single request, or the number of requests. It may be empty.
    pub detail: String,
}

/// Returns the outcomes on the largest side and on the other sides. A run whose replicas are never
/// divided has one outcome.
pub fn outcomes(report: &ClusterReport<'_>, scene: &Scene) -> Vec<SideOutcome> {
    let changes = &report.record.connectivity_changes;
    let requests =
        report.operations().iter().filter(|it| !it.is_initial && it.invoked <= report.now);
    let divisions = || changes.iter().map(|it| &it.components).filter(|sides| sides.len() > 1);
    let [majority, minority, one, rest, whole] = SIDES.map(|it| it.shown(scene));
    if divisions().next().is_none() {
        let name =
            if report.was_partitioned() { tr!("Partial partition").to_owned() } else { whole };
        return vec![describe(report, name, &requests.collect::<Vec<_>>(), scene)];
    }
    let (mut largest, mut others) = (Vec::new(), Vec::new());
    for request in requests {
        if let [first, _, ..] = report.record.connectivity_at(request.invoked).components[..] {
            let is_on_largest = first.contains(report.home(request.id.client));
            if is_on_largest { &mut largest } else { &mut others }.push(request);
        }
    }
    let servers = usize::from(report.names.servers);
    let has_majority = divisions().all(|sides| 2 * sides[0].len() > servers);
    let [first, second] = if has_majority { [majority, minority] } else { [one, rest] };
    vec![describe(report, first, &largest, scene), describe(report, second, &others, scene)]
}

fn describe(
    report: &ClusterReport<'_>,
    side: String,
    requests: &[&ClientOperation],
    scene: &Scene,
) -> SideOutcome {
    if let [request] = requests {
        return describe_request(report, side, request, scene);
    }
    let plain = |result: String, color, detail| SideOutcome {
        side,
        result,
        short_result: String::new(),
        color,
        detail,
    };
    let count = requests.len();
    if count == 0 {
        let has_later = report.operations().last().is_some_and(|it| it.invoked > report.now);
        let result = if has_later { tr!("no requests yet") } else { tr!("no requests") };
        return plain(result.to_owned(), Color::Muted, String::new());
    }
    let answered = requests.iter().filter(|it| it.answered_by(report.now)).count();
    let ended = requests.iter().filter(|it| it.ended_by(report.now).is_some()).count();
    // A request that is still open has no outcome.
    let (count, failed) = (if ended > 0 { ended } else { count }, ended - answered);
    let stale =
        requests.iter().filter(|it| it.stale.is_some() && it.answered_by(report.now)).count();
    let detail = tr!("of {count} request" | "of {count} requests" % count);
    match (failed, stale) {
        (0, 0) => plain(tr!("{answered} answered"), Color::Ink, detail),
        (_, 0) => plain(tr!("{failed} failed"), Color::Red, detail),
        (0, _) => plain(tr!("{stale} stale"), Color::Red, detail),
        _ => SideOutcome {
            short_result: tr!("{failed} failed"),
            ..plain(tr!("{failed} failed, {stale} stale"), Color::Red, detail)
        },
    }
}

/// Describes one request in the words that its client shows when the request ends.
fn describe_request(
    report: &ClusterReport<'_>,
    side: String,
    request: &ClientOperation,
    scene: &Scene,
) -> SideOutcome {
    let (all, ended) = (report.operations(), request.ended.filter(|at| *at <= report.now));
    let until = all.iter().position(|it| it.id == request.id).map_or(0, |index| index + 1);
    let ClientBox { activity: [result, short_result], color } =
        ClientBox::new(&all[..until], request.id.client, ended.unwrap_or(report.now));
    let duration = ended.map(|at| number::duration((at - request.invoked).as_us()));
    let detail = duration.map_or_default(|duration| tr!("after {duration}"));
    // The summary does not show the request itself.
    let refusal = &REFUSED[usize::from(matches!(request.op, Op::Write(..)))];
    let (result, short_result) = match request.ended_by(report.now) {
        Some(Outcome::Refused) if refusal.renamed(scene).is_none() => {
            (refusal.shown(scene), result)
        }
        Some(Outcome::Refused) => (refusal.shown(scene), String::new()),
        _ => (result, short_result),
    };
    SideOutcome { side, result, short_result, color, detail }
}
