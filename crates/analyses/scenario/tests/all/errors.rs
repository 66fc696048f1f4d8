//! Invalid scenarios, and the limits.

use crate::{error, met};
use figure::FactKind;
use machine::Time;
use scenario::{BYTES_MAX, STATEMENTS_MAX};

#[test]
fn an_invalid_line_offers_a_correction_with_the_same_meaning() {
    let cases = [
        ("Bob raeds at B", "Bob reads at B"),
        ("Bob write 7 at B", "Bob writes 7 at B"),
        ("Bob writes 7 on B", "Bob writes 7 at B"),
        ("Bob writes 7 B", "Bob writes 7 at B"),
        ("Bob writes 7 to B", "Bob writes 7 at B"),
        ("Bob reads B", "Bob reads at B"),
        ("Bob reads from B", "Bob reads at B"),
        ("crash B", "B crashes"),
        ("B crahses # it's down", "B crashes # it's down"),
        ("leader crashes # why", "the leader crashes # why"),
        ("Bob wrties „auf Lager“ at A", "Bob writes \"auf Lager\" at A"),
        ("lose an ack from B to C", "lose the next ack from B to C"),
        ("B timeout", "B times out"),
        ("hold from B to C", "hold messages from B to C"),
        ("drop the next ack from B to C", "lose the next ack from B to C"),
        ("lose next ack from B to C", "lose the next ack from B to C"),
        ("heal the partition", "heal"),
        ("until B lead", "until B leads"),
        ("leader crashes", "the leader crashes"),
        ("the leadr crashes", "the leader crashes"),
        ("the primary pauses", "the leader pauses"),
        ("the follower pauses", "a follower pauses"),
        ("Bob reads at the new leader", "Bob reads at the leader"),
        ("until another server leads", "until another node leads"),
        ("until Alice done", "until Alice is done"),
        ("B's clock runs at 80%", "the clock of B runs at 80%"),
        ("the clock of B runs at 80", "the clock of B runs at 80%"),
        ("expect Alcie reads 1", "expect Alice reads 1"),
        ("expect linearizable violated", "expect linearizable: violated"),
        ("expect linearisable: holds", "expect linearizable: holds"),
        ("expect event: laeder", "expect event: leader"),
    ];
    for (line, suggestion) in cases {
        let error = error(&format!("# Title; cap?n=3; ; Alice writes 1; {line}"));
        assert_eq!((error.line, error.suggestion.as_deref()), (5, Some(suggestion)), "{error}");
    }
}

#[test]
fn a_number_of_servers_under_the_wrong_key_offers_the_right_key() {
    for (line, suggestion) in [
        ("cap?nodes=3&mode=cp", Some("cap?n=3&mode=cp")),
        ("cap?v=1&n=2", Some("cap?v=1&nodes=2")),
        ("quorums?nodes=5", Some("quorums?n=5")),
        ("quorums?n=2", None),
        ("cap?nodes=200", None),
    ] {
        let error = error(&format!("{line}; Alice writes 1 at A"));
        assert_eq!((error.line, error.suggestion.as_deref()), (1, suggestion), "{error}");
        _ = suggestion.map(|line| met(&format!("{line}; Alice writes 1 at A")));
    }
}

#[test]
fn a_correction_that_could_change_the_meaning_is_not_offered() {
    for (line, cause) in [
        ("Bob writes \"1,5\" at A", "no comma"),
        ("Bob writes in stock at A", "quotation marks"),
        ("Bob writes big top hat", "quotation marks"),
        ("Bob writes plan B", "quotation marks"),
        ("Bob never reads", "quotation marks"),
        ("Bob writes \"a to b", "not closed"),
        ("Bob writes milk and eggs", "CLIENT writes VALUE"),
        ("Bob sets x to 5", "not a statement"),
        ("Bob writes", "as in \"Alice writes 2 at A\""),
        ("Bob writes 1", "new value"),
        ("Bob writes 7 to B at C", "not a key"),
        ("Bob reads #tag ta B", "not a statement"),
        ("Bob reads 1 at B", "expect"),
        ("Bob reads at F", "A, B, C"),
        ("B reads", "Only a client"),
        ("B unpauses", "not a statement"),
        ("B crashes twice", "not a statement"),
        ("lose messages from B to C", "lose the next KIND"),
        ("cut B C", "to|and"),
        ("wait 2", "100ms"),
        ("wait 181s", "180 s"),
        ("the clock of B runs at 0%", "10% to 1000%"),
        ("expect Bob reads 1", "No client"),
        ("expect safe: holds", "linearizable"),
        ("A sends m1 to B", "only the protocol sends messages"),
    ] {
        let error = error(&format!("cap?n=3; Alice writes 1; {line}"));
        assert_eq!((error.line, &error.suggestion), (3, &None), "{error}");
        assert!(error.message.contains(cause), "{error}");
    }
}

#[test]
fn an_unsuitable_link_is_reported_before_the_statements_and_without_a_guess() {
    for (text, part) in [
        ("modes?n=3; A crashes", "preset links, which the manual's page diagram-modes"),
        ("flp-triangle; A proposes X", "flp-triangle?protocol=paxos for Paxos"),
        ("layers?show=pbft; A crashes", "layers?show=commit for two-phase commit"),
        ("layers?show=commit&start=auto; A crahses", "takes no scenario"),
        ("guardian?stored=on", "these have it: cap, quorums, pacelc."),
        ("pacelc?show=commit", "no setting \"show\""),
        ("cap?names=A:R&D", "%26"),
        ("cap?n=many; A proposes X", "many"),
        ("paxos; A proposes X", "cap, quorums"),
        ("Alice writes 1", "such as cap?n=3"),
    ] {
        let error = error(text);
        assert_eq!((error.line, &error.suggestion), (1, &None), "{error}");
        assert!(error.message.contains(part), "{error}");
    }
}

#[test]
fn the_error_of_a_leader_that_times_out_describes_its_election() {
    for (text, voters) in [
        ("cap?mode=cp&n=4; A times out; wait 0ms; D times out; wait 200ms", "A, B, C"),
        ("cap?mode=cp&n=3; cut B to A; A times out", "A, C"),
        ("cap?mode=cp&n=3&prevote=on&names=C:Oslo; B crashes; A times out", "A, Oslo"),
        (
            "cap?mode=cp&n=3; wait 0ms; partition A; B times out; heal; wait 1s; B crashes; A times out",
            "A, C",
        ),
    ] {
        let figure = crate::replay(&met(&format!("{text}; wait 10ms")).link);
        let events = figure::claim::events(&figure, Time::ZERO..=Time::MAX);
        let (at, won) = events.iter().rfind(|(_, it)| it.kind == FactKind::Leader).expect(text);
        let term = won.field("term").expect("a term");
        let error = error(&format!("{text}; A times out"));
        let ending = format!("It won term {term} at {at} s, with the votes of {voters}.");
        assert!(error.message.ends_with(&ending), "{error}\n{ending}");
    }
}

#[test]
fn an_invalid_link_is_reported_in_its_line() {
    for (text, part) in [
        ("", "starts with a link"),
        ("Alice writes 1", "starts with a link"),
        ("quorum?n=3", "Try: quorums?n=3"),
        ("hol", "take scenarios"),
        ("cap?mdoe=cp", "Try: cap?mode=cp"),
        ("cap?n=many", "many"),
        ("cap?view=movie", "unknown view"),
        ("cap?ev=xA@1", "key ev"),
        ("cap?n=9", "at most 7 servers"),
        ("cap?len=1s; wait 2s", "ends at 1 s"),
        ("cap?mode=cp&stored=on; B crashes; A times out", "stored=on"),
    ] {
        let error = error(text);
        assert!(error.line == 1 && error.to_string().contains(part), "{text}: {error}");
    }
}

#[test]
fn a_statement_that_cannot_happen_is_reported_in_its_line() {
    for (text, part) in [
        ("cap; A crashes; A crashes", "already crashed"),
        ("cap; A restarts", "not crashed"),
        ("cap; A pauses; A pauses", "not running"),
        ("cap; A resumes", "not paused"),
        ("quorums; A times out", "no election timers"),
        ("cap?mode=cp; A times out; A times out", "is the leader"),
        ("cap?mode=cp; A crashes; A times out", "running follower"),
        ("cap; heal", "no partition"),
        ("cap; partition A | A B", "twice"),
        ("cap?n=3; partition A B C", "two groups"),
        ("cap?n=3; partition A; partition B C | A", "already has"),
        ("cap; cut A and B; cut B to A", "already cut"),
        ("cap; cut A to A", "must be different"),
        ("cap; hold messages from A to B; hold acks from A to B", "already held"),
        ("cap; release", "nothing to release"),
        ("cap; hold messages from A to B; release B to A", "not held"),
        ("cap; Al writes 1; lose the next update from A to B", "No such message"),
        ("cap; A crashes; Al reads at A; Al reads at B", "still waiting"),
        ("cap; until A leads", "within 180 s"),
        ("cap?mode=cp&n=3; A times out; until A acquires the lock", "within 180 s"),
        ("cap; until another node leads", "no leader"),
        ("cap; Al reads at the old leader", "no old leader"),
        ("cap?nodes=2; the other follower crashes", "too few replicas"),
        ("cap; B crashes; a follower crashes", "B has already crashed"),
        ("cap; until Al is done", "No client"),
        ("cap; show; show", "one moment"),
        ("cap; expect Al reads 1", "No client"),
        ("cap?stored=on; Al writes 1", "new value"),
        ("cap; Abcdefghijklmnopq reads", "16 characters"),
        ("cap; p reads; q reads; r reads; s reads; t reads; u reads; v reads", "6 clients"),
        ("quorums; Al reads y", "one key"),
        ("evidence?n=2; Al reads at C", "no requests"),
        ("cap?homes=A; Al reads; Bo reads", "no client"),
        (
            "cap?n=3&lat=10s&mode=cp&et=60s&hb=5ms; A times out; wait 60s; wait 60s; wait 60s",
            "events",
        ),
        ("cap?mode=cp; A times out; hold heartbeats from A to B C; wait 30s", "interventions"),
        (&format!("cap{}", "; wait 60s".repeat(11)), "600 s"),
    ] {
        let error = error(text);
        let is_last_line = error.line == text.split("; ").count();
        assert!(is_last_line && error.message.contains(part), "{text}: {error}");
    }
}

#[test]
fn the_limits_on_the_text_are_exact() {
    let round = |it| {
        format!("; Al writes v{it}; Bo reads; expect Bo reads v{it}; expect linearizable: holds")
    };
    let longest = format!("cap?n=3{}", (0..STATEMENTS_MAX / 4).map(round).collect::<String>());
    assert_eq!(met(&longest).lines.len(), STATEMENTS_MAX);
    assert_eq!(error(&format!("{longest}; show")).line, STATEMENTS_MAX + 2);
    let largest = format!("cap\n{}", "#".repeat(BYTES_MAX - 4));
    met(&largest);
    assert!(error(&format!("{largest}#")).message.contains("64 KB"));
}

#[test]
fn a_program_with_one_diagram_gives_the_same_errors_about_the_others() {
    let alone = |text| scenario::compile(text, &[&catalogue::cap::ENTRY]);
    for text in ["hol", "capp?n=3", "cap?db=etcd", "cap?streams=2", "cap?n=3\nAl writes 1 at A"] {
        assert_eq!(alone(text), scenario::compile(text, catalogue::ENTRIES), "{text}");
    }
    assert!(alone("cap?db=etcd").unwrap_err().message.ends_with("these have it: pacelc."));
    assert!(alone("hol").unwrap_err().message.starts_with("The diagram hol does not take"));
    assert_eq!(alone("quorums").unwrap_err().message, "The diagram quorums is not loaded.");
}

#[test]
fn the_diagram_of_a_text_is_known_without_its_code() {
    assert_eq!(scenario::diagram("# cap\n\n- Quorums？n=3\nAl rea"), Some("quorums"));
    assert_eq!(scenario::diagram("https://example.org/cap/evidence/?n=2"), Some("evidence"));
    assert_eq!(["", "hol", "quor"].map(scenario::diagram), [None; 3]);
}
