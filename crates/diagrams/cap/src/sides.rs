//! The outcomes of a run's requests so far on each side of its partitions, in words for the summary.

use i18n::tr;
use protocols::store::client::{Op, Outcome};
use scene::{Color, number};
use store_kit::cluster::client_box::ClientBox;
use store_kit::cluster::{ClientOperation, ClusterReport};

/// The outcome of the requests on one side of a partition, or of all requests if there are no sides.
pub struct SideOutcome {
    /// The name of the side.
    pub side: &'static str,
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
pub fn outcomes(report: &ClusterReport<'_>) -> Vec<SideOutcome> {
    let changes = &report.record.connectivity_changes;
    let requests =
        report.operations().iter().filter(|it| !it.is_initial && it.invoked <= report.now);
    let divisions = || changes.iter().map(|it| &it.components).filter(|sides| sides.len() > 1);
    if divisions().next().is_none() {
        let name =
            if report.was_partitioned() { tr!("Partial partition") } else { tr!("No partition") };
        return vec![describe(report, name, &requests.collect::<Vec<_>>())];
    }
    let (mut largest, mut others) = (Vec::new(), Vec::new());
    for request in requests {
        if let [first, _, ..] = report.record.connectivity_at(request.invoked).components[..] {
            let is_on_largest = first.contains(report.home(request.id.client));
            if is_on_largest { &mut largest } else { &mut others }.push(request);
        }
    }
    let servers = usize::from(report.names.servers);
    let [first, second] = if divisions().all(|sides| 2 * sides[0].len() > servers) {
        [tr!("Majority"), tr!("Minority")]
    } else {
        let has_two = divisions().all(|sides| sides.len() == 2);
        [tr!("One side"), if has_two { tr!("Other side") } else { tr!("Other sides") }]
    };
    vec![describe(report, first, &largest), describe(report, second, &others)]
}

fn describe(
    report: &ClusterReport<'_>,
    side: &'static str,
    requests: &[&ClientOperation],
) -> SideOutcome {
    let plain = |result: String, color, detail| SideOutcome {
        side,
        result,
        short_result: String::new(),
        color,
        detail,
    };
    let count = requests.len();
    if let [request] = requests {
        return describe_request(report, side, request);
    } else if count == 0 {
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
    side: &'static str,
    request: &ClientOperation,
) -> SideOutcome {
    let (all, ended) = (report.operations(), request.ended.filter(|at| *at <= report.now));
    let until = all.iter().position(|it| it.id == request.id).map_or(0, |index| index + 1);
    let ClientBox { activity: [result, short_result], color } =
        ClientBox::new(&all[..until], request.id.client, ended.unwrap_or(report.now));
    let duration = ended.map(|at| number::duration((at - request.invoked).as_us()));
    let detail = duration.map_or_default(|duration| tr!("after {duration}"));
    // The summary does not show the request itself.
    let (result, short_result) = match (request.ended_by(report.now), request.op) {
        (Some(Outcome::Refused), Op::Read(_)) => (tr!("read refused").to_owned(), result),
        (Some(Outcome::Refused), Op::Write(..)) => (tr!("write refused").to_owned(), result),
        _ => (result, short_result),
    };
    SideOutcome { side, result, short_result, color, detail }
}
