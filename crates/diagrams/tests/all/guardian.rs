//! The verdicts and metrics of the `guardian` diagram for known links.

use crate::reader::{achieved, amount, finish, labels, measured, run, violated};
use diagrams::guardian::ENTRY;
use figure::Figure;
use params::Kind;
use scene::Target;

fn guards() -> impl Iterator<Item = &'static str> {
    let Kind::Choice(guards) = ENTRY.specs[0].kind else { panic!("the mechanism comes first") };
    guards.iter().map(|guard| guard.id)
}

/// That a request was refused is no wrong answer.
fn goes_wrong(figure: &dyn Figure) -> bool {
    violated(figure).iter().any(|id| !["available", "no-lost-write"].contains(id))
}

fn example(id: &str) -> String {
    format!(
        "guardian?{}",
        lessons::of(ENTRY.id).examples.iter().find(|preset| preset.id == id).expect(id).query()
    )
}

fn open_smallest(figure: &mut dyn Figure) {
    let offered = figure.menu(&Target::default());
    let found = offered.iter().find(|choice| choice.label == "Open the smallest counterexample");
    let found = found.unwrap_or_else(|| panic!("nothing found: {}", figure.link(false)));
    figure.apply_action(&found.action).expect("it opens");
    finish(figure);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_run_that_was_found_goes_wrong_whatever_was_open_before() {
    for preset in &lessons::of(ENTRY.id).examples {
        let mut figure = measured(&example(&preset.id));
        open_smallest(figure.as_mut());
        assert!(goes_wrong(figure.as_ref()), "{}", preset.id);
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn each_mechanism_is_needed_and_holds_in_thousands_of_seeds() {
    for guard in guards() {
        let figure = measured(&format!("guardian?guard={guard}&seeds=2000"));
        assert!(amount(figure.as_ref(), "without") > 0.0, "{guard}");
        assert!(amount(figure.as_ref(), "with") <= 0.0, "{guard}");
        assert_eq!(figure.report().readout[1].note, "of 2000 runs");
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_smallest_violation_replays_by_link_and_needs_each_intervention() {
    for guard in guards() {
        let mut figure = measured(&format!("guardian?guard={guard}"));
        open_smallest(figure.as_mut());
        let link = figure.link(false).to_string();
        let stopped = labels(figure.as_mut(), "stopped");
        assert_eq!(stopped.len(), 1, "{link}");
        assert!(!achieved(figure.as_ref(), "shorter"), "{link}");
        assert!(goes_wrong(run(&link).as_ref()), "{link}");
        assert!(!goes_wrong(run(&format!("{link}&on=on")).as_ref()), "{link}");
        for index in 0..figure.interventions().len() {
            let mut less = run(&link);
            less.remove_intervention(index);
            while less.work(10_000) {}
            assert!(!goes_wrong(less.as_ref()), "{link} without number {index}");
        }
    }
}

#[test]
fn the_step_that_is_named_is_the_cause_and_not_the_symptom() {
    for (id, step) in [
        ("vote", "0.970 s: C crashes"),
        ("read-index", "1.762 s: B handles \"r x\" from c2"),
        ("own-term", "B handles \"log matches up to entry 2\" from A"),
        ("commit-wait", "0.102 s: A handles \"w x=1\" from c1"),
    ] {
        let said = labels(measured(&example(id)).as_mut(), "stopped");
        assert!(said[0].contains(step), "{id}: {said:?}");
    }
    for link in ["guardian?guard=vote", "guardian?guard=pbft&n=4&f=2"] {
        assert_eq!(labels(measured(link).as_mut(), "stopped"), [""; 0], "{link}");
    }
}

#[test]
fn a_smaller_run_by_hand_counts_and_an_impossible_one_is_said() {
    let by_hand = |seed| {
        format!(
            "guardian?guard=causes&n=3&keys=2&pace=manual&jitter=100%&len=1s&seed={seed}&ev=ic1-1@0.1,ic2-3@0.11"
        )
    };
    let link = (0..100).map(by_hand).find(|link| goes_wrong(run(link).as_ref())).expect("a seed");
    let figure = measured(&link);
    assert!(achieved(figure.as_ref(), "shorter"), "{link}");
    assert_eq!(figure.report().readout[3].note, "");
    assert_eq!(
        measured("guardian?guard=masking").report().readout[3].note,
        "no smaller one exists"
    );
}

#[test]
fn pbft_changes_its_view_among_f_liars_and_disagrees_among_more() {
    let link = example("pbft") + "&on=on";
    let mut figure = run(&link);
    let said = figure.take_log_lines();
    for words in ["B changes to view 1", "B decides", "C decides", "D decides"] {
        assert!(said.iter().any(|line| line.words.starts_with(words)), "{words}: {said:?}");
    }
    assert!(!goes_wrong(figure.as_ref()));
    assert_eq!(violated(run(&(link + "&f=2")).as_ref()), ["agreement"]);
}
