//! Tests the cost of checking transactions, by counting steps.

#[path = "../../../examples/bench_transactions/shapes.rs"]
mod shapes;

use consistency::Status;
use consistency::history::verdict::Budget;
use consistency::import::{self, CheckOptions, CheckResult, Format, ModelName};
use machine::{Limit, Progress};
use shapes::SHAPES;
use std::ops::ControlFlow;

/// Returns the result for a level, and the most steps that a slice of 1,000 steps took.
fn checked(text: &str, level: &str, budget: Budget) -> (CheckResult, u64) {
    let isolation = Some(level.parse().expect("a level"));
    let options = CheckOptions { isolation, budget, ..CheckOptions::new(ModelName::Auto) };
    let loaded = import::load(text, Format::Auto, &options, &mut |_| ControlFlow::Continue(()));
    let (mut checker, mut longest) = (loaded.expect("the history is valid").checker, 0);
    loop {
        let (before, progress) = (checker.steps(), checker.advance(1_000));
        longest = longest.max(checker.steps() - before);
        if progress == Progress::Done {
            return (checker.report(), longest);
        }
        assert!(checker.steps() < 100_000_000, "the check does not end");
    }
}

#[test]
fn every_shape_is_decided_in_nearly_linear_steps_and_short_slices() {
    for shape in &SHAPES {
        let [small, large] = [2_000, 20_000].map(|size| {
            let (result, longest) =
                checked(&(shape.generate)(size), shape.holds, Budget::default());
            assert_eq!(result.status, Status::Holds, "{}", shape.name);
            let is_decided = |(_, status): &(_, Status)| !matches!(status, Status::Unknown(_));
            assert!(result.models.iter().all(is_decided), "{}: {:?}", shape.name, result.models);
            // A slice may run over by one pass over the edges of one node.
            assert!(longest < 1_000 + 4 * u64::from(size), "{}: {longest}", shape.name);
            result.steps
        });
        assert!(large <= 13 * small, "{}: {small} and {large} steps", shape.name);
    }
}

#[test]
fn lost_updates_are_refuted_by_two_transactions() {
    let (result, _) = checked(&(SHAPES[0].generate)(10_000), "serializable", Budget::default());
    assert_eq!((result.status, result.witness.len()), (Status::Violated, 2));
    assert!(result.explanation.starts_with("lost-update"), "{}", result.explanation);
}

#[test]
fn a_level_that_needs_too_much_memory_is_unknown() {
    let text = (SHAPES[4].generate)(2_000);
    let status =
        |bytes| checked(&text, "serializable", Budget { bytes, ..Budget::default() }).0.status;
    let statuses: Vec<Status> = (1..=40).map(|part| status(part * 50_000)).collect();
    let enough = statuses.iter().take_while(|&&it| it == Status::Unknown(Limit::Memory)).count();
    assert!((1..40).contains(&enough), "{statuses:?}");
    assert!(!statuses.contains(&Status::Violated) && statuses[39] == Status::Holds);
}
