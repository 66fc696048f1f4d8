//! Stores in which only some of the servers store a key.

use crate::{compiled, error, met, replay};

const FIVE: &str = "cap?n=5&r=3&w=3&stored=on&timeout=300ms&detail=brief";
const ONE_CRASH: &str =
    "C crashes; Alice writes 2 at A; until Alice is done; expect available: holds";

#[test]
fn more_servers_than_copies_give_a_warning_whose_line_makes_the_run_that_was_meant() {
    let no_overlap = "partition A B | C D E; Alice writes 2 at A; Bob reads at D; \
        until Bob is done; expect Bob reads 1";
    for (line, statements) in [(FIVE, ONE_CRASH), (&FIVE.replace("=3&", "=2&"), no_overlap)] {
        let written = compiled(&format!("# Quorums; {line}; {statements}"));
        assert!(!written.link.contains("copies") && written.unmet().count() == 1);
        let [warning] = &written.warnings[..] else { panic!("{:?}", written.warnings) };
        assert_eq!(warning.line, 2);
        assert!(warning.message.starts_with("Only 3 of the 5 servers"), "{}", warning.message);
        let corrected = warning.suggestion.as_deref().expect("a corrected line");
        assert_eq!(met(&format!("{corrected}; {statements}")).warnings, []);
    }
}

#[test]
fn the_hint_needs_a_server_that_is_left_out_without_the_author_asking() {
    let suggestion = |line: &str| {
        let mut warnings = met(&format!("{line}; Al reads")).warnings;
        warnings.pop().map(|it| it.suggestion.expect("a corrected line"))
    };
    for line in ["cap?n=3", "cap?nodes=2", "cap?n=5&copies=3", "cap?mode=cp&n=5", "quorums?n=5"] {
        assert_eq!(suggestion(line), None, "{line}");
    }
    assert_eq!(suggestion("cap?n=7&r=1").as_deref(), Some("cap?n=7&r=1&copies=7"));
    // Hinted handoff needs the fourth server as a fallback replica.
    assert_eq!(suggestion("cap?n=4&sloppy=on").as_deref(), Some("cap?n=4&sloppy=on&copies=3"));
    let refused = error("cap?n=5&w=4; Al reads");
    assert_eq!(refused.warnings[0].suggestion.as_deref(), Some("cap?n=5&w=4&copies=5"));
}

#[test]
fn the_narration_names_the_servers_that_store_the_key() {
    let narration = |line: &str| {
        let cues = replay(&compiled(&format!("{line}; Al writes 2 at A")).link).narration().cues;
        Vec::from_iter(cues.into_iter().map(|cue| cue.text)).join("\n")
    };
    let five = narration(FIVE);
    assert!(five.contains("The store holds x = 1. Only A, B and C store x."), "{five}");
    let single = narration("cap?n=4&copies=1&r=1&w=1");
    assert!(single.starts_with("4 replicas wait for requests. Only A stores x."), "{single}");
    for line in ["cap?n=5&copies=5", "cap?n=5&sloppy=on", "cap?mode=cp&n=5"] {
        assert!(!narration(line).contains("Only A"), "{line}");
    }
}
