//! The three rules that every stop obeys. They read only typed data, and never a text.

use super::reader::{Row, Series};
use super::table::moves;
use figure::curves::grid;
use figure::{Fact, FactKind, Figure, HistoryEventKind, MarkKind, Tone};
use machine::Time;
use scene::{Item, Scene};
use std::hash::{DefaultHasher, Hash, Hasher};

/// The facts about a row that the rules need.
pub struct Evidence {
    tone: Tone,
    /// The id of the verdict behind the result.
    verdict: Option<&'static str>,
    /// The recorded causes that "Why?" states.
    causes: Vec<Fact>,
    /// True if the figure explains its result by a setting.
    has_explanation: bool,
    /// The ids of the settings that the offered cure changes.
    cure: Vec<&'static str>,
    /// The number of requests that have failed by the playhead, and have met no partition.
    failures: usize,
    /// The ids of the diagram's settings that inject faults.
    faults: Vec<&'static str>,
    /// A hash of the picture without its texts.
    shapes: u64,
}

impl Evidence {
    pub fn of(figure: &Figure, scene: &Scene) -> Self {
        let (report, entry) = (figure.report(), figure.entry());
        let causes = figure.reason().map_or_default(|it| it.basis.causes);
        let cure = report.explanation.as_ref().and_then(|it| it.cure.as_ref());
        let mut hasher = DefaultHasher::new();
        let shapes = scene.items.iter().filter(|item| !matches!(item, Item::Text { .. }));
        format!("{:?}", (shapes.collect::<Vec<_>>(), &scene.segments)).hash(&mut hasher);
        let marked = entry.specs.iter().filter(|spec| spec.fault).map(|spec| spec.id);
        Self {
            tone: report.headline.tone,
            verdict: report.headline.verdict,
            causes,
            has_explanation: report.explanation.is_some(),
            cure: cure.map_or_default(|it| it.settings.iter().map(|(id, _)| *id).collect()),
            failures: failures_outside_partitions(figure, &report.marks),
            faults: entry.faults.iter().map(|it| it.key).chain(marked).collect(),
            shapes: hasher.finish(),
        }
    }
}

fn failures_outside_partitions(figure: &Figure, marks: &[figure::Mark]) -> usize {
    let healed_after = |cut: Time| {
        let heal = marks.iter().find(|it| it.kind == MarkKind::Heal && it.at > cut);
        heal.map_or(Time::MAX, |it| it.at)
    };
    let cuts = marks.iter().filter(|it| it.kind == MarkKind::Cut);
    let partitions: Vec<_> = cuts.map(|cut| (cut.at, healed_after(cut.at))).collect();
    let history = figure.history();
    let is_failure = |(index, end): &(usize, &figure::HistoryEvent)| {
        let start = history[..*index].iter().rfind(|it| it.process == end.process);
        let start = start.map_or(end.at, |it| it.at);
        // A request that is still open has an end at the playhead.
        !matches!(end.kind, HistoryEventKind::Invoke | HistoryEventKind::Ok)
            && end.at < figure.now()
            && partitions.iter().all(|(cut, heal)| end.at < *cut || start > *heal)
    };
    history.iter().enumerate().filter(is_failure).count()
}

/// **A failure outside the scheduled fault has its cause named.**
///
/// The scheduled fault is part of the start, so a failure is outside it if the move has added it:
/// - If the result is a violation that the start lacks, "Why?" states a recorded cause, or the
///   figure explains the result by a setting.
/// - If more requests than at the start have failed without meeting a partition, and the result is
///   that requests fail, the figure does not blame the partition alone. Either "Why?" also blames
///   another fault, or the cure names another setting than the `moved` one, such as a timeout.
fn hides_cause(start: &Evidence, stop: &Evidence, moved: &str) -> bool {
    let is_violated = stop.tone == Tone::Violated;
    let is_new = is_violated && (start.tone, start.verdict) != (stop.tone, stop.verdict);
    let fails_more =
        is_violated && stop.verdict == Some("available") && stop.failures > start.failures;
    let blamed: Vec<_> = stop.causes.iter().filter_map(blamed_faults).collect();
    let blames_partition_alone = !blamed.is_empty()
        && blamed.iter().all(|faults| *faults == "partition")
        && stop.cure.iter().all(|id| *id == moved);
    (is_new && stop.causes.is_empty() && !stop.has_explanation)
        || (fails_more && blames_partition_alone)
}

/// Returns the names of the faults that a cause blames, with commas between them.
fn blamed_faults(cause: &Fact) -> Option<&str> {
    use FactKind as Kind;
    match cause.kind {
        Kind::PeersBlocked | Kind::RequestBlocked | Kind::Partitioned => Some("partition"),
        Kind::PeersDown | Kind::ReceiverDown | Kind::ServerCrashed => Some("crash"),
        Kind::PeersSlow | Kind::VotesSlow => Some("latency"),
        Kind::MessagesLost | Kind::RequestLost => Some("loss"),
        _ => cause.field("faults"),
    }
}

/// **An added fault never turns a violation into a tick merely by removing the test.**
///
/// A fault cures nothing, so this holds for every tick: if the start is a violation, no stop with
/// more of a fault has a tick. A fault's menu has no order, and only adds a fault when it leaves
/// its first entry.
fn looks_like_cure(start: &Evidence, series: &Series, row: &Row) -> bool {
    let adds_fault = series.control.is_some_and(|spec| {
        let is_ordered = grid::is_slider(&spec) || series.origin == 0;
        start.faults.contains(&spec.id) && is_ordered && row.value > series.origin
    });
    adds_fault && start.tone == Tone::Violated && row.evidence.tone == Tone::Holds
}

/// **Each slider changes a drawn object of the main picture, and not only a number.**
///
/// From every start, at least one stop has other shapes than the start, in the view that the figure
/// shows. Texts do not count. A hidden slider would remove its rows from the table.
fn changes_no_shape(start: &Evidence, series: &Series) -> bool {
    series.control.is_some_and(|spec| grid::is_slider(&spec))
        && series.rows.iter().all(|row| row.evidence.shapes == start.shapes)
}

/// Returns one line for each series and each rule that it breaks.
pub fn violations(all: &[Series]) -> Vec<String> {
    let mut violations = Vec::new();
    for group in all.chunk_by(|a, b| a.start == b.start) {
        let start = &group[0].rows[0].evidence;
        for series in &group[1..] {
            let mut check = |rule: &str, breaks: &dyn Fn(&Row) -> bool| {
                let rows: Vec<_> = series.rows.iter().filter(|row| breaks(row)).collect();
                if let Some(last) = rows.last() {
                    let moves = moves(series, &rows);
                    violations.push(format!("{rule}: {} {moves}\t{}", series.start, last.link));
                }
            };
            // A menu chooses another subject, whose violation is its lesson and not a failure.
            if let Some(slider) = series.control.filter(grid::is_slider) {
                check("no cause is named", &|row| hides_cause(start, &row.evidence, slider.id));
            }
            check("a fault gives a tick", &|row| looks_like_cure(start, series, row));
            check("no shape changes", &|_| changes_no_shape(start, series));
        }
    }
    violations
}
