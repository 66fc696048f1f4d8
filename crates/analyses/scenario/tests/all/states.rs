//! The expectations `is waiting` and `stores`, which hold at their own line.

use crate::{compiled, error, met};

const RAFT: &str = "cap?mode=cp&n=3&checkquorum=off; A times out";
const PAXOS: &str = "flp-triangle?protocol=paxos&n=3";
const COMMIT: &str = "layers?show=commit&participants=2";

/// Returns the message of the only false expectation, which must be in the last line.
#[track_caller]
fn unmet(text: &str) -> String {
    let compiled = compiled(text);
    let lines: Vec<_> = compiled.unmet().collect();
    assert!(lines.len() == 1 && lines.first().copied() == compiled.lines.last(), "{text}");
    lines[0].expectation.clone().expect("a result").message
}

#[test]
fn a_client_waits_until_its_request_ends() {
    let blocked = format!("{RAFT}; hold messages from A to B C; Alice writes 1 at A");
    let released = format!("{blocked}; expect Alice is waiting; release; until Alice is done");
    let message = unmet(&format!("{released}; expect Alice is waiting"));
    assert!(message.starts_with("Expected Alice to be waiting. The write of Alice was confirmed"));
    let gives_up = "cap?timeout=100ms; A crashes; Bo reads at A; expect Bo is waiting; wait 200ms";
    assert!(unmet(&format!("{gives_up}; expect Bo is waiting")).contains("without a result"));
}

#[test]
fn every_store_has_the_old_value_before_the_update_arrives_and_the_new_one_after_it() {
    for link in [
        "cap?nodes=2&r=1&w=1",
        "cap?n=3&merge=clock",
        "quorums?n=3&r=2&w=2",
        "pacelc?store=timeline&n=3",
        "pacelc?store=leader&n=3",
        "pacelc?db=mongodb&mongo-w=1",
        "guardian?guard=read-index&n=3; A times out",
        "evidence?check=leader&n=3",
        RAFT,
    ] {
        let others = if link.contains("nodes=2") { "A" } else { "A C" };
        met(&format!(
            "{link}; expect B stores nothing; Al writes old at A; wait 1s; \
             hold messages from {others} to B; Al writes new at A; expect A stores new; \
             expect B stores old; release; wait 1s; expect B stores new"
        ));
    }
}

#[test]
fn an_uncommitted_entry_is_stored_until_a_leader_overwrites_it() {
    let text = format!(
        "{RAFT}; partition A | B C; Alice writes 1 at A; expect the leader stores 1; \
         expect Alice is waiting; B times out; Bob writes 2 at B; heal; wait 500ms; \
         expect A stores 1"
    );
    assert_eq!(unmet(&text), "Expected 1. A stores 2.");
}

#[test]
fn each_key_has_its_own_values_and_siblings() {
    let text = "cap?nodes=2&r=1&w=1; Al writes 1; Al writes milk to cart at A; wait 0ms; \
                Bo writes eggs to cart at B; expect A stores 1 in x; expect A stores milk in cart; \
                expect A stores eggs";
    let message = unmet(&format!("{text}; expect A stores nothing in cart"));
    assert!(message.starts_with("Expected nothing. A stores the conflicting values"), "{message}");
    assert_eq!(unmet(&format!("{text}; expect B stores milk in x")), "Expected milk. B stores 1.");
    met(
        "evidence?n=2; Al writes 1 at A; until Al is done; expect D stores 1; expect B stores nothing",
    );
    met("cap?n=3&stored=on; expect C stores 1");
}

#[test]
fn a_crashed_server_stores_no_value_until_it_restarts() {
    let crashed = "cap?n=3; Al writes 1 at A; B crashes";
    assert!(unmet(&format!("{crashed}; expect B stores 1")).contains("B has crashed"));
    assert!(unmet(&format!("{crashed}; expect B stores nothing")).contains("B has crashed"));
    met(&format!("{crashed}; B restarts; expect B stores 1"));
    met(&format!("{crashed}; B restarts empty; expect B stores nothing"));
}

#[test]
fn a_paxos_node_stores_its_accepted_value() {
    let text = format!(
        "{PAXOS}; hold messages from A to C; A proposes X; until B receives an accept from A; \
         expect A stores X; expect B stores X; expect no decision; expect C stores X"
    );
    assert_eq!(unmet(&text), "Expected X. C stores nothing.");
}

#[test]
fn a_node_of_two_phase_commit_waits_from_its_first_message_to_its_decision() {
    let started = format!("{COMMIT}; A starts the transaction; until B receives a prepare from A");
    let blocked = format!("{started}; expect A is waiting; A crashes; expect B is waiting");
    assert!(unmet(&format!("{blocked}; expect A is waiting")).ends_with("A has crashed."));
    assert!(unmet(&format!("{blocked}; A restarts; expect B is waiting")).contains("to abort"));
    assert!(unmet(&format!("{COMMIT}; expect B is waiting")).contains("has not joined"));
}

#[test]
fn a_mistake_gets_a_correction() {
    for (line, suggestion) in [
        ("expect Alice is wating", "expect Alice is waiting"),
        ("expect Alice waits", "expect Alice is waiting"),
        ("expect Alice waiting", "expect Alice is waiting"),
        ("expect Alice is still waiting", "expect Alice is waiting"),
        ("expect Alcie is waiting", "expect Alice is waiting"),
        ("expect available waiting", "expect available: waiting"),
        ("expect A stroes milk", "expect A stores milk"),
        ("expect A has 2", "expect A stores 2"),
        ("expect A stores mlik", "expect A stores milk"),
        ("expect A stores milk to cart", "expect A stores milk in cart"),
        ("expect A stores milk in crat", "expect A stores milk in cart"),
    ] {
        let error = error(&format!("cap?n=3; Alice writes milk to cart; {line}"));
        assert_eq!((error.line, error.suggestion.as_deref()), (3, Some(suggestion)), "{error}");
    }
}

#[test]
fn an_expectation_without_a_meaning_is_an_error() {
    let four_keys = "cap; Al writes 1; Al writes 2 to y; Al writes 3 to z; Al writes 4 to u";
    for (text, part) in [
        ("cap; Al reads; expect A is waiting", "Only a client waits"),
        ("cap?stored=on; expect Al is waiting; Al reads", "not made a request"),
        ("cap; Al reads; expect Al stores 1", "not a server"),
        ("cap; Al reads; expect A stores tea", "No statement writes"),
        ("cap; Al reads; expect A stores nothing in y", "No client reads or writes the key"),
        ("cap; expect A stores", "expect SERVER stores VALUE [in KEY]"),
        ("cap; expect A has crashed", "not a statement"),
        (&format!("{four_keys}; expect A stores 4"), "first 3 keys"),
        (&format!("{PAXOS}; expect A is waiting"), "Paxos has no statement"),
        (&format!("{PAXOS}; expect A stores X in y"), "Paxos has no statement"),
        (&format!("{COMMIT}; expect B stores commit"), "expect SERVER decides VALUE"),
    ] {
        let error = error(text);
        assert!(error.message.contains(part) && error.suggestion.is_none(), "{text}: {error}");
    }
}

#[test]
fn the_words_of_these_expectations_are_still_names() {
    met("cap; stores writes in to waiting; is reads waiting; expect is reads in");
}

#[test]
fn a_verdict_judges_the_run_up_to_its_line() {
    met("cap?nodes=2&r=1&w=1&stored=on; hold messages from A to B; Alice writes 2 at A; \
         Alice reads; expect linearizable: holds; Bob reads at B; expect linearizable: violated");
}
