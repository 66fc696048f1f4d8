//! The forced change of leader in the diagram of modes.

use crate::agreeing_texts::picture;
use crate::helpers::{amount, run, violated};
use figure::RunTarget;
use machine::Time;

/// E leads term 1.
const QUIET: &str = "modes?part=none&pace=manual&jitter=0%&len=3s";

#[test]
fn a_transfer_from_the_menu_raises_the_term() {
    let mut figure = run(QUIET);
    figure.seek(Time::ms(1_500));
    let menu = figure.menu(&RunTarget::Process("D").into());
    let item = menu.iter().find(|it| it.label == "Make D the leader").expect("the menu item");
    figure.apply_action(&item.action).expect("a valid request");
    while figure.work(10_000) {}
    figure.seek(figure.end());
    let view = figure.entry().views[0].id;
    let texts = picture(&mut figure, view);
    assert!(texts.contains("E leads term 1") && texts.contains("D leads term 2"), "{texts}");
    assert!(amount(&figure, "fallen") < 1.0 && violated(&figure).is_empty());
}

#[test]
fn a_transfer_needs_the_leader_and_a_running_successor() {
    for (script, cue) in [("iA-404@1.5", "A refuses"), ("xD@1,iE-404@1.5", "E aborts")] {
        let figure = run(&format!("{QUIET}&ev={script}"));
        assert!(amount(&figure, "leaders") < 2.0, "{script}");
        assert!(figure.narration().cues.iter().any(|it| it.text.contains(cue)), "{script}");
    }
}

#[test]
fn membership_changes_and_transfers_without_raft_are_rejected() {
    for keys in ["ev=iE-304@1.5", "mode=ap&ev=iE-404@1.5"] {
        assert_eq!(run(&format!("{QUIET}&{keys}")).warnings().len(), 1, "{keys}");
    }
}
