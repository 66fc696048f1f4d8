//! Expectations that only the hidden write of `stored=on` would meet.

use crate::met;
use crate::sliders::{moved, opened};

const ONE_DOWN: &str = "cap?n=3&r=2&w=2&stored=on&detail=brief; C crashes; Alice writes 2 at A";

const SLOPPY: &str = "cap?n=5&r=2&w=2&copies=3&sloppy=on&stored=on&detail=brief; \
    partition A B C | D E; Alice writes 2 at D; expect event: written node=Alice; Bob reads at A";

fn warned_lines(text: &str) -> Vec<usize> {
    met(text).warnings.iter().map(|warning| warning.line).collect()
}

#[test]
fn a_text_that_relies_on_the_hidden_write_compiles_with_a_warning() {
    assert_eq!(warned_lines(SLOPPY), [4]);
    assert!(met(SLOPPY).warnings[0].message.contains("happens only after this line"));
    for (store, client) in [
        ("cap?n=3&r=1&w=1", "Bob"),
        ("quorums?n=3&r=2&w=2", "Bob"),
        ("pacelc?store=timeline&n=3", "Bob"),
        ("pacelc?db=mongodb", "Bob"),
    ] {
        for claim in [
            "event: written",
            "event: write-start value=1",
            &format!("event: sent from={client}"),
            &format!("event: arrived to={client}"),
            "available: holds",
        ] {
            let text = format!("{store}&stored=on; expect {claim}; {client} reads at A");
            assert_eq!(warned_lines(&text), [2], "{text}");
        }
    }
    let copied = "cap?n=3&r=1&w=1&stored=on; C crashes; Alice writes 2 at A; \
                  expect event: arrived from=A to=C";
    assert_eq!(warned_lines(copied), [4]);
}

#[test]
fn the_events_of_the_statements_give_no_warning() {
    for text in [
        &*format!("{ONE_DOWN}; expect event: written node=Alice; expect available: holds"),
        "cap?n=3&stored=on; wait 0ms; Alice writes 2 at A; expect event: sent from=Alice",
        "cap?mode=cp&n=3&stored=on; A times out; Bob reads at A; expect event: leader node=A",
        "pacelc?db=etcd&stored=on; Bob reads at A; expect event: leader",
    ] {
        assert_eq!(warned_lines(text), [0; 0], "{text}");
    }
}

#[test]
fn a_slider_that_blocks_the_visible_write_withdraws_the_caption() {
    let mut figure = opened(&format!("{ONE_DOWN}; expect event: written node=Alice"));
    assert_eq!(figure.report().scenario, None);
    let expected = "Now Alice's write of 2 is not confirmed.";
    assert_eq!(moved(&mut figure, "w", "3").as_deref(), Some(expected));
    assert_eq!(moved(&mut figure, "w", "1"), None);
}

#[test]
fn a_text_that_relies_on_the_hidden_write_opens_without_its_caption() {
    let status = opened(SLOPPY).report().scenario.expect("a status");
    let expected = "Alice's write succeeds. That happens only later.";
    assert_eq!((status.deviation.as_deref(), status.fails_as_written), (Some(expected), true));
}
