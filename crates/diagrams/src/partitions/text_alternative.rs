//! The text alternative of the views, as a table.

use super::belief::{half_life, probability_up};
use super::draw::Picture;
use super::ground_truth::{DetectionOutcome, FaultKind};
use super::params::{DetectorPanel, Params};
use super::table::Table;
use super::text;
use figure::TextAlternative;
use machine::{NodeId, NodeSet};
use protocols::detector::estimate::Method;
use scene::chart::format_short;
use scene::number;

/// Returns the selected chart as text: the suspicions and their levels, the table of faults, or the
/// probability that a silent node is up.
pub fn text_alternative(picture: &Picture<'_>) -> TextAlternative {
    match picture.params.panel {
        DetectorPanel::Table if !picture.table.rows.is_empty() => of_table(picture.table),
        DetectorPanel::Belief => of_belief(picture.params),
        _ => of_suspicions(picture),
    }
}

/// Returns a row for each pair under the selected detector, followed by a row for the selected pair
/// under each other detector.
fn of_suspicions(picture: &Picture<'_>) -> TextAlternative {
    let (params, now) = (picture.params, picture.now());
    let all = NodeSet::first(params.nodes as usize);
    let up = all.minus(picture.truth.down(now));
    let pairs = up.iter().flat_map(|by| all.iter().map(move |of| (by, of)));
    let pairs = pairs.filter(|(by, of)| by != of);
    let mut rows: Vec<_> = pairs.map(|pair| row(picture, pair, params.method())).collect();
    let others = Method::ALL.into_iter().filter(|method| *method != params.method());
    let (monitor, _) = params.pair();
    if up.contains(monitor) {
        rows.extend(others.map(|method| row(picture, params.pair(), method)));
    }
    let (kind, links) = (FaultKind::of(params).label(), FaultKind::describe(params));
    TextAlternative {
        caption: format!("{kind} ({links}); suspicions at {now} s"),
        header: [
            "monitor",
            "monitored node",
            "link to the monitor",
            "detector",
            "level",
            "verdict",
        ]
        .map(str::to_owned)
        .into(),
        rows,
    }
}

fn row(picture: &Picture<'_>, (by, of): (NodeId, NodeId), method: Method) -> Vec<String> {
    let (truth, now, world) = (picture.truth, picture.now(), picture.run.playhead());
    let link_state = truth.link_state((of, by), now);
    let level = world.state(by).map(|state| {
        let milli = state.detectors.level_milli(&picture.params.detectors(), method, of);
        format!("{} % of the threshold", milli / 10)
    });
    let suspected = picture.suspects(method)[by.index()].contains(of);
    let outcome = DetectionOutcome::of(suspected, truth.down(now).contains(of), link_state);
    let cells = [
        by.to_string(),
        of.to_string(),
        link_state.label().to_owned(),
        text::method(method).to_owned(),
    ];
    cells.into_iter().chain([level.unwrap_or_default(), outcome.label().to_owned()]).collect()
}

fn of_belief(params: &Params) -> TextAlternative {
    let percent = |probability: f64| format!("{} %", format_short(100.0 * probability));
    let (up, loss) = params.belief_inputs();
    let row = |missed: u32| {
        vec![
            missed.to_string(),
            percent(probability_up(up, loss, missed)),
            percent(half_life(missed)),
        ]
    };
    TextAlternative {
        caption: "The probability that a silent node is up".to_owned(),
        header: ["missed heartbeats in a row", "by Bayes", "by the half-life rule of thumb"]
            .map(str::to_owned)
            .into(),
        rows: (0..=10).map(row).collect(),
    }
}

fn of_table(table: &Table) -> TextAlternative {
    let mut rows = Vec::new();
    for (row, cells) in &table.rows {
        for (cell, method) in cells.iter().zip(Method::ALL) {
            let identifiable = match (cell.identifiable, cell.identifiable_by_pair) {
                (true, _) => "yes",
                (false, true) => "only if A is asked too",
                (false, false) => "no",
            };
            let (b_of_a, a_of_b) = cell.opinions;
            rows.push(vec![
                row.label().to_owned(),
                text::method(method).to_owned(),
                cell.detection_time
                    .map_or_else(|| "not noticed".to_owned(), |at| number::duration(at.as_us())),
                number::fixed(cell.false_milli as i64, 1),
                b_of_a.label().to_owned(),
                a_of_b.label().to_owned(),
                identifiable.to_owned(),
            ]);
        }
    }
    let header = [
        "kind of fault",
        "detector",
        "first suspicion after",
        "false suspicions per minute",
        "B sees A",
        "A sees B",
        "B can identify the fault",
    ];
    TextAlternative {
        caption: "Each detector's reaction to each kind of fault".to_owned(),
        header: header.map(str::to_owned).into(),
        rows,
    }
}
