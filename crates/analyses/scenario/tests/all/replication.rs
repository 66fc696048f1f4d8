//! Stores in which only some of the servers store a key.

use crate::sliders::{moved, opened};
use crate::{compiled, met, replay};

const FIVE: &str = "cap?n=5&r=3&w=3&stored=on&timeout=300ms&detail=brief";
const ONE_CRASH: &str =
    "C crashes; Alice writes 2 at A; until Alice is done; expect available: holds";

#[test]
fn every_server_stores_each_key_unless_the_text_is_of_the_first_version() {
    let no_overlap = "partition A B | C D E; Alice writes 2 at A; Bob reads at D; \
        until Bob is done; expect Bob reads 1";
    for (line, statements) in [(FIVE, ONE_CRASH), (&FIVE.replace("=3&", "=2&"), no_overlap)] {
        assert_eq!(met(&format!("{line}; {statements}")).warnings, []);
        let stored = compiled(&format!("{line}&v=1; {statements}"));
        assert_eq!((stored.unmet().count(), &stored.warnings[..]), (1, &[][..]));
    }
}

#[test]
fn sloppy_quorums_keep_their_substitutes() {
    for (line, copies) in [("cap?n=5&sloppy=on", "3"), ("cap?n=5&sloppy=on&copies=5", "5")] {
        let mut figure = opened(&format!("{line}; Al writes 2 at A"));
        moved(&mut figure, "lat", "30ms");
        assert_eq!(figure.param_value("copies").as_deref(), Some(copies), "{line}");
    }
}

#[test]
fn the_narration_names_the_servers_that_store_the_key() {
    let narration = |line: &str| {
        let cues = replay(&compiled(&format!("{line}; Al writes 2 at A")).link).narration().cues;
        Vec::from_iter(cues.into_iter().map(|cue| cue.text)).join("\n")
    };
    let five = narration(&format!("{FIVE}&copies=3"));
    assert!(five.contains("The store holds x = 1. Only A, B and C store x."), "{five}");
    let single = narration("cap?n=4&copies=1&r=1&w=1");
    assert!(single.starts_with("4 replicas wait for requests. Only A stores x."), "{single}");
    for line in ["cap?n=5", "cap?n=5&sloppy=on", "cap?mode=cp&n=5"] {
        assert!(!narration(line).contains("Only A"), "{line}");
    }
}
