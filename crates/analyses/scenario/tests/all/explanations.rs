//! The words of a consensus run about the messages that its scenario loses, holds or cuts off.

use crate::{met, replay};
use figure::Figure;

const COMMIT: &str = "layers?show=commit&participants=2";
const PAXOS: &str = "flp-triangle?protocol=paxos&n=3";

fn at_end(text: &str) -> Figure {
    let mut figure = replay(&met(text).link);
    figure.seek(figure.end());
    figure
}

fn why(figure: &Figure) -> String {
    figure.reason().expect("an answer").text
}

fn narrates(figure: &Figure, sentence: &str) -> bool {
    figure.narration().cues.iter().any(|cue| cue.text.contains(sentence))
}

#[test]
fn a_lost_commit_is_the_result() {
    let figure = at_end(&format!(
        "{COMMIT}; lose the next commit from A to C; A starts the transaction; wait 1s"
    ));
    let (headline, loss) = (figure.report().headline, "The network has lost A's “commit” to C.");
    assert_eq!(headline.title, "Not finished");
    assert_eq!(headline.sentence, format!("{loss} C has not finished."));
    assert_eq!(why(&figure), format!("C has not finished. {loss}"));
    assert!(narrates(&figure, "The network loses A's “commit” to C."));
}

#[test]
fn an_undecided_run_names_its_lost_and_held_messages() {
    let (start, propose) = ("A starts the transaction", "A proposes X");
    for (text, answer, cue) in [
        (
            format!("{COMMIT}; hold decisions from A to B C; {start}"),
            "The network still holds back A's “commit” to B and C.",
            "The network holds back A's “commit” to B and C.",
        ),
        (
            format!("{COMMIT}; lose the next commit from A to C; {start}; A crashes"),
            "The coordinator has crashed. The network has lost A's “commit” to C.",
            "The network loses A's “commit” to C.",
        ),
        (
            format!(
                "{PAXOS}; lose the next accept from A to B; lose the next accept from A to C; {propose}"
            ),
            "The network has lost A's “accept X” to B and C.",
            "The network loses A's “accept X” to B and C.",
        ),
        (
            format!("{PAXOS}; hold promises from B C to A; {propose}"),
            "The network still holds back C's “promise” to A. No process starts another ballot",
            "The network holds back B's “promise” to A.",
        ),
        (
            format!("{PAXOS}; hold messages from A to C; {propose}"),
            "The network still holds back A's “decision” to C.",
            "The network holds back the messages from A to C.",
        ),
        (
            format!("{PAXOS}; cut A and C; {propose}"),
            "A cut link has blocked messages to C.",
            "Some links are cut",
        ),
    ] {
        let figure = at_end(&text);
        assert!(why(&figure).contains(answer), "{text}: {}", why(&figure));
        assert!(narrates(&figure, cue), "{text}");
    }
}

#[test]
fn a_partition_is_named_instead_of_older_held_messages() {
    let figure = at_end(
        "flp-triangle?protocol=paxos&n=5; cut A and E; hold accepts from A to B C D; A proposes X; \
         partition A | B C D E; hold accepts from B to C D E; B proposes Y; heal; \
         partition A B C | D E; C proposes Z; expect C decides Y",
    );
    let cause = "A partition has blocked messages to D and E.";
    let ending = format!("{cause} No process starts another ballot by itself.");
    assert!(why(&figure).ends_with(&ending), "{}", why(&figure));
    assert_eq!(figure.conclusion(figure.end()), format!("D and E have not decided yet. {cause}"));
}

#[test]
fn a_loss_that_the_protocol_overcomes_is_no_cause() {
    let figure = at_end(&format!("{PAXOS}; lose the next accept from A to C; A proposes X"));
    assert!(!why(&figure).contains("lost"), "{}", why(&figure));
    assert!(narrates(&figure, "The network loses A's “accept X” to C."));
}

#[test]
fn a_choice_under_a_disabled_rule_is_not_called_final() {
    let figure = at_end(&format!("{PAXOS}&without=adoption; A proposes X"));
    assert!(why(&figure).ends_with("With a rule disabled, another value can be chosen too."));
}
