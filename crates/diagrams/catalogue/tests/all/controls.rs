//! Walks the visible controls of every diagram from its opening, and checks what must always hold.

use crate::first_screen::{picture_problems, result_problem};
use crate::helpers::{assert_none, open, opening, selected, subject_example, visible_controls};
use figure::curves::grid;
use figure::{Access, Entry, Figure, HistoryEventKind, Report, Tone, VerdictStatus};
use machine::Time;
use params::Spec;
use sampling::{cases, scaled};
use sim::Rng;

/// The number of seeded pairs of moves in each diagram, with all seeds.
const PAIRS: u32 = 6;

/// The longest cause that fits its box, in characters.
pub const CAUSE_MAX: usize = 145;

/// A control and the value to which a reader moves it.
pub type Move = (&'static str, String);

/// Returns both ends and the middle of a slider, or each entry of a menu.
pub fn moves_of(spec: &'static Spec) -> Vec<Move> {
    let values = if grid::is_slider(spec) {
        let grid = grid::values(spec);
        vec![spec.min, grid[grid.len() / 2], spec.max]
    } else {
        (spec.min..=spec.max).collect()
    };
    values.into_iter().map(|value| (spec.id, spec.text(value))).collect()
}

pub fn moves(figure: &Figure) -> Vec<Move> {
    visible_controls(figure).into_iter().flat_map(moves_of).collect()
}

/// Moves a control as the page does, and returns the warning that the reader sees.
pub fn apply(figure: &mut Figure, (id, value): &Move) -> Option<String> {
    let entry = figure.entry();
    if entry.subjects.contains(id) {
        *figure = subject_example(entry, id, value);
        return None;
    }
    let warning = figure.adjust(id, value).warning.map(|warning| warning.message);
    while figure.work(10_000) {}
    warning
}

/// Returns each single move, and seeded pairs whose second control is visible after the first move.
fn walks(entry: &Entry) -> Vec<Vec<Move>> {
    let (single_moves, mut rng) = (moves(&opening(entry.id)), Rng::new(entry.number.into()));
    let mut pick = |moves: &[Move]| moves[rng.below(moves.len() as u32) as usize].clone();
    let pair = |_| {
        let (first_move, mut figure) = (pick(&single_moves), opening(entry.id));
        apply(&mut figure, &first_move);
        let mut others = moves(&figure);
        others.retain(|(id, _)| *id != first_move.0 && !entry.subjects.contains(id));
        if others.is_empty() { vec![first_move] } else { vec![first_move, pick(&others)] }
    };
    let pairs: Vec<_> = (0..scaled::<u32>(PAIRS)).map(pair).collect();
    single_moves.iter().map(|change| vec![change.clone()]).chain(pairs).collect()
}

/// Checks that the result agrees with the verdicts, and that no metric has two values.
fn report_problems(report: &Report) -> Vec<String> {
    let Report { headline, verdicts, metrics, explanation, .. } = report;
    let mut problems: Vec<String> = result_problem(headline).into_iter().collect();
    let cited = verdicts.iter().find(|verdict| Some(verdict.id) == headline.verdict);
    let agrees = cited.is_none_or(|verdict| match headline.tone {
        Tone::Holds => verdict.status == VerdictStatus::Holds,
        Tone::Violated => verdict.status == VerdictStatus::Violated,
        Tone::Waiting | Tone::Measured => true,
    });
    if !agrees {
        problems.push(format!("{headline:?} contradicts {cited:?}"));
    }
    for (index, metric) in metrics.iter().enumerate() {
        let mut same = metrics[..index].iter().filter(|other| other.label == metric.label);
        if same.any(|other| other.note == metric.note && other.text() != metric.text()) {
            problems.push(format!("{:?} has two values", metric.label));
        }
    }
    let cause =
        explanation.iter().filter(|explanation| explanation.cause.chars().count() > CAUSE_MAX);
    problems
        .extend(cause.map(|explanation| format!("the cause is too long: {}", explanation.cause)));
    problems
}

/// Checks that no write is acknowledged before it could have reached another replica and returned.
fn latency_problem(figure: &Figure) -> Option<String> {
    let needs_another_replica = match figure.entry().id {
        "evidence" => true,
        "cap" => figure.param_value("mode")? == "cp" || figure.param_value("w")? != "1",
        "quorums" => figure.param_value("w")? != "1",
        _ => false,
    };
    let latency = params::parse_duration_us(&figure.param_value("lat")?).ok()?;
    // Jitter shortens the delay in each direction by at most a quarter.
    let (round_trip, history) = (Time::us(latency * 3 / 2), figure.history());
    let too_fast = history.iter().enumerate().find_map(|(index, end)| {
        let start = history[..index].iter().rfind(|event| event.process == end.process)?;
        let is_write = (end.kind, end.f) == (HistoryEventKind::Ok, Access::Write);
        Some(end.at - start.at).filter(|took| is_write && *took < round_trip)
    });
    let took = too_fast.filter(|_| needs_another_replica)?;
    Some(format!("a write took {took} s, but a round trip takes {round_trip} s"))
}

/// Checks the median read in `latency` against the round trips that its level needs.
fn median_problem(figure: &Figure, report: &Report) -> Option<String> {
    let amount = |id| Some(report.metrics.iter().find(|metric| metric.id == id)?.amount?.get());
    let (median, needed) = (amount("read")?, amount("read-form")?);
    // A fault can move the leader, and the formula assumes its first region.
    let is_healthy = figure.param_value("crash")? == "0" && figure.param_value("loss")? == "0%";
    (is_healthy && median < needed * 0.75 || median <= 0.0)
        .then(|| format!("the median read takes {median} ms, but it needs {needed} ms"))
}

/// Computes the sample at the present settings, and returns the mean of its first quantity.
fn present_mean(figure: &mut Figure) -> Option<f64> {
    let entry = figure.entry();
    figure.choose_curves(Vec::new());
    let curves = figure.curves()?;
    curves.complete(entry);
    Some(curves.estimate(&curves.plan().present, 0)?.mean)
}

/// The parts of a scene that no slider changes, unless they are its subject.
#[derive(Debug, PartialEq)]
struct Cast {
    /// The codes of the requests and faults, in order.
    steps: Vec<String>,
    /// The settings that choose the nodes, the clients and the traffic.
    settings: Vec<(&'static str, Option<String>)>,
}

fn cast(figure: &Figure, moved: &str) -> Cast {
    let ids = ["n", "clients", "pace", "rate", "part", "seed", "chain", "store"].into_iter();
    Cast {
        steps: figure.interventions().into_iter().map(|step| step.code).collect(),
        settings: ids.filter(|id| *id != moved).map(|id| (id, figure.param_value(id))).collect(),
    }
}

/// Moves a control, and checks that a slider keeps the scene and shows an outcome that its link
/// replays. Returns the problems, and the warning that the reader sees.
fn checked_move(figure: &mut Figure, change: &Move) -> (Vec<String>, Option<String>) {
    let (entry, id) = (figure.entry(), change.0);
    let before = cast(figure, id);
    let warning = apply(figure, change);
    let mut problems = Vec::new();
    if !entry.specs.iter().any(|spec| spec.id == id && grid::is_slider(spec)) {
        return (problems, warning);
    }
    let after = cast(figure, id);
    if after != before {
        problems.push(format!("the scene {before:?} becomes {after:?}"));
    }
    let report = figure.report();
    // A result may wait for auxiliary runs, or for an event whose delay the caption explains.
    let is_scripted = figure.param_value("pace").is_some_and(|pace| pace == "manual");
    if is_scripted && report.headline.tone == Tone::Waiting && report.explanation.is_none() {
        problems.push(format!("the outcome is not on screen: {:?}", report.headline));
    }
    if is_scripted && open(&figure.link(true).to_string()).hash() != figure.hash() {
        problems.push("the link opens another run".to_owned());
    }
    (problems, warning)
}

fn walk_problems(entry: &Entry, walk: &[Move]) -> Vec<String> {
    let mut figure = opening(entry.id);
    // The search measures each design in several runs, which would take too long here.
    if entry.id == "frontier" && walk[0].0 == "store" && walk[0].1 != "quorums" {
        figure.adjust("runs", "1");
    }
    let mut problems = Vec::new();
    for change in walk {
        let (found, warning) = checked_move(&mut figure, change);
        problems.extend(found);
        let with_syntax = warning.filter(|warning| warning.contains(['=', '@']));
        problems.extend(with_syntax.map(|warning| format!("link syntax in {warning:?}")));
    }
    present_mean(&mut figure);
    if figure.curves().is_some_and(|curves| curves.is_too_long()) {
        problems.push("the runs are too long to sample".to_owned());
    }
    while figure.work(10_000) || figure.work_auxiliary(100_000) {}
    problems.extend(picture_problems(&mut figure, 0));
    if walk.len() == 1 {
        problems.extend(crate::resting::label_problems(&mut figure));
    }
    problems.extend(report_problems(&figure.report()));
    figure.seek(figure.end());
    let report = figure.report();
    problems.extend(report_problems(&report));
    // A run whose deliveries the reader chooses has no end.
    let awaits_reader = figure.param_value("player").as_deref() == Some("hand");
    if report.headline.tone == Tone::Waiting && !awaits_reader {
        problems.push(format!("the result still waits at the end: {:?}", report.headline));
    }
    problems.extend(latency_problem(&figure));
    problems.extend(median_problem(&figure, &report));
    problems.dedup();
    problems
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn every_move_keeps_the_scene_and_gives_a_true_and_legible_result() {
    let mut problems = Vec::new();
    for entry in selected() {
        for walk in cases(walks(entry), entry.number.into()) {
            let found = walk_problems(entry, &walk);
            problems.extend(
                found.into_iter().map(|problem| format!("{} {walk:?}: {problem}", entry.id)),
            );
        }
    }
    assert_none(&problems);
}

/// Applies the offered cure, which must lower the sample's mean or leave no problem to explain. One
/// run of a script can be unlucky, so there the next offered cure may do it instead.
fn cure_problem(figure: &mut Figure) -> Option<String> {
    figure.report().explanation?.cure?;
    let before = (present_mean(figure), figure.report().explanation);
    let is_scripted = figure.param_value("pace").is_some_and(|pace| pace == "manual");
    for _ in 0..=u8::from(is_scripted) {
        let Some(cure) = figure.report().explanation.and_then(|it| it.cure) else { break };
        if let Some(warning) = cure.settings.iter().filter_map(|it| apply(figure, it)).last() {
            return Some(warning);
        }
        let mean = present_mean(figure);
        let is_better = mean.is_some() && (before.0.is_none() || mean < before.0);
        if is_better || figure.report().explanation.is_none() {
            return None;
        }
    }
    Some(format!("{before:?} becomes {:?}", figure.report().explanation))
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn every_offered_cure_helps() {
    let mut problems = Vec::new();
    for entry in selected().into_iter().filter(|entry| entry.sampler.is_some()) {
        for change in moves(&opening(entry.id)) {
            let mut figure = opening(entry.id);
            apply(&mut figure, &change);
            problems.extend(
                cure_problem(&mut figure).map(|it| format!("{} {change:?}: {it}", entry.id)),
            );
        }
    }
    assert_none(&problems);
}
