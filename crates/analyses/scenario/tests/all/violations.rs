//! The red marks of the events that violate a guarantee.

use crate::sliders::{all_texts, live, opened};
use figure::sketch::{Sketch, Status};
use figure::{Clock, Figure, Verdict, VerdictStatus};
use machine::Time;
use scene::Color;

/// The verdicts about liveness, about a configuration or about many runs, which no event violates.
const WITHOUT_EVENT: &str = "available termination decided fair totality converged convergence \
    serving complete eventual leader weak-accuracy meet class possible flp cap";

/// The verdicts about all pairs of nodes. A sketch follows one pair, and marks its false suspicions.
const OF_ALL_PAIRS: [&str; 2] = ["accurate", "strong-accuracy"];

const LOCK: &str = "evidence?check=holder&clock=monotonic&buffer=250ms&n=2&detail=brief; \
    Alice writes old at A; A pauses; until B acquires the lock; until B receives an ack from D; \
    Bob writes new at B; until Bob receives an ack from B; A resumes";

/// Violations that no scenario of the manual has.
const OTHERS: [&str; 6] = [
    LOCK,
    "cap?n=5&r=2&w=2&sloppy=on&stored=on&detail=brief; partition A B C | D E; \
     Alice writes 2 at D; until Alice is done; wait 20ms; Bob reads at A",
    "cap?nodes=1&detail=brief; Alice writes 1 at A; A crashes; A restarts empty; Bob reads at A",
    "guardian?guard=vote&n=3&detail=brief; cut A and C; A times out; until A leads; \
     partition A | B C; B crashes; B restarts; C times out",
    "flp-triangle?protocol=paxos&n=3&without=adoption; hold messages from A to C; A proposes X; \
     until B receives an accept from A; A crashes; wait 100ms; C proposes Y",
    "flp-triangle?protocol=paxos&n=3&without=adoption&detail=full; hold messages from A to C; \
     A proposes X; until B receives an accept from A; A crashes; wait 100ms; C proposes Y",
];

fn sketch(figure: &Figure) -> &Sketch {
    &figure.sheet().expect("a sketch").runs[0].1
}

/// Returns the times at which a node's red remark begins, with that remark.
fn red_remarks(sketch: &Sketch) -> Vec<(Time, &str)> {
    let changes = sketch.actors.iter().flat_map(|actor| actor.looks.array_windows());
    let new = changes.filter(|[(_, old), (_, new)]| old.remark != new.remark);
    let remarks = new.filter_map(|[_, (at, look)]| Some((*at, look.remark.as_ref()?)));
    remarks.filter(|(_, it)| it.1 == Color::Red).map(|(at, it)| (at, &*it.0)).collect()
}

fn is_marked(sketch: &Sketch, verdict: &Verdict, clock: Clock) -> bool {
    let has_status = |status, at| {
        sketch.actors.iter().any(|it| it.look(at).is_some_and(|look| look.status == status))
    };
    let remarks = red_remarks(sketch);
    match (verdict.id, verdict.since) {
        (_, None) => !remarks.is_empty(),
        // A periodic check notices the loss after its event.
        ("no-lost-write", Some(at)) => {
            has_status(Status::Crashed, at)
                || remarks.iter().any(|it| it.0 <= at && !it.1.contains("stale"))
        }
        // The pause is the mark of a holder that cannot notice the end of its lease.
        ("one-holder", Some(at)) if has_status(Status::Paused, at) => true,
        // A lock holder that shares its client's lane has the mark when it sends the answer.
        ("linearizable", Some(at)) if sketch.requests.is_empty() => {
            remarks.iter().any(|it| it.0 <= at && at < it.0 + Time::ms(10))
        }
        // A verdict names the end of the step in which the event happens.
        (_, Some(at)) if clock != Clock::Time => {
            remarks.iter().any(|it| it.0 <= at && at < it.0 + Time::s(1))
        }
        (_, Some(at)) => sketch.has_red_mark(at),
    }
}

/// Returns the id of each violated safety verdict, with true if the sketch marks its event.
fn violations(figure: &Figure) -> Vec<(&'static str, bool)> {
    let Ok(sheet) = figure.sheet() else { return Vec::new() };
    let sketch = &sheet.runs[0].1;
    let mut verdicts = figure.verdicts_at(sketch.end);
    verdicts.retain(|it| {
        it.status == VerdictStatus::Violated
            && WITHOUT_EVENT.split_whitespace().all(|id| id != it.id)
            && !OF_ALL_PAIRS.contains(&it.id)
            && it.since.is_none_or(|at| at > sketch.start)
    });
    verdicts.iter().map(|it| (it.id, is_marked(sketch, it, figure.clock()))).collect()
}

/// Checks that runs have marks for all of their violations, which include those of `expected`.
#[track_caller]
fn assert_marked(runs: impl Iterator<Item = (String, Figure)>, expected: &str) {
    let (mut seen, mut unmarked) = (Vec::new(), Vec::new());
    for (name, figure) in runs {
        for (id, is_marked) in violations(&figure) {
            seen.push(id);
            unmarked.extend((!is_marked).then(|| format!("{id}: {name}")));
        }
    }
    assert!(unmarked.is_empty(), "{}", unmarked.join("\n"));
    assert!(expected.split(' ').all(|id| seen.contains(&id)), "{seen:?}");
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn every_violation_of_a_scenario_has_a_red_mark() {
    let texts = all_texts().into_iter().chain(OTHERS.map(str::to_owned));
    assert_marked(
        texts.map(|text| (text.clone(), opened(&text))),
        "linearizable no-lost-write in-time ascending election-safety leader-completeness agreement",
    );
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn every_violation_of_an_example_has_a_red_mark() {
    let entries = catalogue::ENTRIES.iter().filter(|it| it.sketcher.is_some());
    let examples = entries.flat_map(|it| &content::lessons::of(it.id).examples);
    assert_marked(
        examples.map(|it| (it.link.clone(), live(&it.link))),
        "linearizable no-lost-write in-time one-holder agreement validity",
    );
}

#[test]
fn only_the_lock_without_fencing_ends_in_red() {
    let unsafe_run = opened(LOCK);
    let remarks = Vec::from_iter(red_remarks(sketch(&unsafe_run)).into_iter().map(|it| it.1));
    assert_eq!(remarks, ["late write overwrites new"]);
    let storage = 3;
    assert!(matches!(sketch(&unsafe_run).violations[..], [(node, _)] if node == storage));

    let safe_run = opened(&LOCK.replace("check=holder", "check=storage"));
    let safe = sketch(&safe_run);
    assert_eq!((red_remarks(safe), &safe.violations), (Vec::new(), &Vec::new()));
    let last = safe.actors[storage].look(safe.end).and_then(|it| it.remark.as_ref());
    assert_eq!(last.map(|it| &*it.0), Some("refuses token 1, keeps new"));
}
