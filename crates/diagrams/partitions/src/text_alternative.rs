//! The text alternative of the views, as a table.

use super::belief::{half_life, probability_up};
use super::draw::Picture;
use super::ground_truth::{DetectionOutcome, FaultKind};
use super::params::{DetectorPanel, Params};
use super::table::{A, B, Table};
use super::text;
use figure::TextAlternative;
use i18n::tr;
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
    let all = NodeSet::first(params.nodes() as usize);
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
        caption: tr!("{kind} ({links}); suspicions at {now} s"),
        header: [
            tr!("monitor"),
            tr!("monitored node"),
            tr!("link to the monitor"),
            tr!("detector"),
            tr!("level"),
            tr!("verdict"),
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
        tr!("{percent} % of the threshold", percent = milli / 10)
    });
    let suspected = picture.suspects(method)[by.index()].contains(of);
    let outcome = DetectionOutcome::of(suspected, truth.down(now).contains(of), link_state);
    let cells = [
        text::id(by),
        text::id(of),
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
        caption: tr!("The probability that a silent node is up").to_owned(),
        header: [
            tr!("missed heartbeats in a row"),
            tr!("by Bayes"),
            tr!("by the half-life rule of thumb"),
        ]
        .map(str::to_owned)
        .into(),
        rows: (0..=10).map(row).collect(),
    }
}

fn of_table(table: &Table) -> TextAlternative {
    let (faulty, other) = text::ids((A, B));
    let mut rows = Vec::new();
    for (row, cells) in &table.rows {
        for (cell, method) in cells.iter().zip(Method::ALL) {
            let identifiable = match (cell.identifiable, cell.identifiable_by_pair) {
                (true, _) => tr!("yes").to_owned(),
                (false, true) => tr!("only if {faulty} is asked too"),
                (false, false) => tr!("no").to_owned(),
            };
            let (b_of_a, a_of_b) = cell.opinions;
            rows.push(vec![
                row.label(),
                text::method(method).to_owned(),
                cell.detection_time.map_or_else(
                    || tr!("not noticed").to_owned(),
                    |at| number::duration(at.as_us()),
                ),
                number::fixed(cell.false_milli as i64, 1),
                b_of_a.label().to_owned(),
                a_of_b.label().to_owned(),
                identifiable,
            ]);
        }
    }
    let header = [
        tr!("kind of fault"),
        tr!("detector"),
        tr!("first suspicion after"),
        tr!("false suspicions per minute"),
        &tr!("{by} sees {of}", by = other, of = faulty),
        &tr!("{by} sees {of}", by = faulty, of = other),
        &tr!("{other} can identify the fault"),
    ];
    TextAlternative {
        caption: tr!("Each detector's reaction to each kind of fault").to_owned(),
        header: header.map(str::to_owned).into(),
        rows,
    }
}
