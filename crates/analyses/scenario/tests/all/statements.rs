//! The meaning and the timing of each statement.

use crate::{compiled, link, met};
use params::Kind;

/// A store whose servers answer alone. A message takes 20 ms, or 2 ms for a client.
const LAZY: &str = "cap?n=3&r=1&w=1&repair=off";

#[test]
fn each_action_has_its_code_and_starts_one_latency_after_the_last_has_settled() {
    for (statements, ev) in [
        ("Al writes 1 at A; Al reads at B", "ic1-1@0.02,ic1B-0@0.082"),
        ("Al writes 1 to y at B; Bo reads y at C", "ic1-3@0.02,ic2-2@0.082"),
        ("Al writes 1; wait 0ms; Bo writes 2", "ic1-1@0.02,ic2-1@0.02"),
        ("Al writes 1; wait 5 ms; wait 1s; A crashes", "ic1-1@0.02,xA@1.025"),
        ("Al writes 1; until B receives an update from A; B crashes", "ic1-1@0.02,xB@0.042"),
        ("A crashes; A restarts; A crashes; A restarts empty", "xA@0.02,rA@0.04,xA@0.06,wA@0.08"),
        ("A pauses; show; A resumes", "zA@0.02,aA@0.04"),
        ("partition A | B C; partition A|B|C; heal", "pA@0.02,h@0.04,pA.B@0.04,h@0.06"),
        ("cut A to B; cut B and C", "oAB@0.02,kBC@0.04"),
        ("cut A to B C", "oAB@0.02,oAC@0.02"),
        (
            "hold messages from A to B C; Al writes 1; release A to C; release",
            "qAB@0.02,qAC@0.02,ic1-1@0.02,uAC@0.044,uAB@0.09",
        ),
    ] {
        assert_eq!(link(&format!("{LAZY}; {statements}")).ev, ev, "{statements}");
    }
}

#[test]
fn a_client_changes_servers_and_reads_the_stored_value() {
    let compiled = met(&format!(
        "{LAZY}&stored=on; hold messages from A to C; Alice writes 2 at A; Bob reads at B; \
         expect Bob reads 2; Bob reads at C; expect Bob reads 1; release"
    ));
    assert!(compiled.link.contains("&homes=A.B&"), "{}", compiled.link);
    assert!(compiled.link.ends_with("&names=c1:Alice,c2:Bob&view=sequence"));
    assert!(!compiled.uses_message_numbers);
    let [hold, write, _, _, read, expect, release] = &compiled.lines[..] else { panic!() };
    assert_eq!((read.line, &*read.targets[0], &*expect.targets[0]), (6, "o:3", "o:3"));
    assert!([write, release].iter().all(|it| it.targets.contains(&hold.targets[0])));
    assert_eq!((hold.end_us, read.end_us), (write.start_us, expect.start_us));
}

#[test]
fn the_first_line_overrides_the_defaults() {
    let address = met("cap?n=3&jitter=10%&len=9s&view=lanes; A crashes; show; A restarts").link;
    assert!(address.ends_with("&t=0.02&view=lanes") && address.contains("zoom=all"), "{address}");
    assert_eq!(["jitter=", "len="].map(|key| address.matches(key).count()), [1, 1]);
    met("cap?n=3&values=client; Al reads; Al writes 7; Bo reads; expect Bo reads 7");
}

#[test]
fn a_hold_of_one_kind_lets_other_messages_pass() {
    let text = format!(
        "{LAZY}; hold updates from A to B; Al writes 1 at A; Bo reads at B; \
         until B receives an ack from A; expect Bo reads nothing; release; \
         until B receives an update from A; Bo reads; expect Bo reads 1"
    );
    assert!(met(&text).uses_message_numbers);
    met("cap?mode=cp&n=3; hold votes from B C to A; A times out; wait 1s; release; until A leads");
}

#[test]
fn lose_drops_one_message_and_reports_it() {
    let compiled = met(&format!(
        "{LAZY}; lose the next update from A to B; Al writes tea at A; Bo reads at B; \
         expect Bo reads nothing; Al writes milk; Bo reads; expect Bo reads milk"
    ));
    assert!(compiled.lines[0].matched.as_ref().is_some_and(|it| it.contains("tea")));
    met("cap?n=3; lose the next ack from A to Al; Al writes 1 at A; expect event: lost to=Al");
    met("cap?mode=cp; A times out; lose the next heartbeat from A to B");
}

#[test]
fn elections_and_locks_can_be_awaited() {
    assert_eq!(
        link("cap?mode=cp&n=3; C times out; until C leads; C crashes").ev,
        "tC@0.47,xC@0.51"
    );
    met("cap?mode=cp&n=3&stored=on; B times out; Al reads; expect Al reads 1");
    met("pacelc?n=3; Al writes 1 at A; A crashes; wait 3s; B times out; until B leads");
    met("evidence?n=2; until A acquires the lock; A crashes; until B acquires the lock");
}

#[test]
fn a_slow_network_keeps_its_leader() {
    met("cap?mode=cp&n=3&lat=100ms; Al writes 1; Bo reads; expect Bo reads 1");
}

#[test]
fn the_answer_to_a_heartbeat_is_not_an_ack() {
    met("cap?mode=cp&nodes=2; A times out; hold acks from B to A; wait 1s; \
         until A receives a heartbeat from B; Al reads at A; expect Al reads nothing");
}

#[test]
fn every_store_is_ready_for_the_first_request() {
    let choices = [
        ("cap", "mode"),
        ("quorums", "wb"),
        ("pacelc", "store"),
        ("guardian", "guard"),
        ("evidence", "check"),
    ];
    for (id, key) in choices {
        let entry = catalogue::ENTRIES.iter().find(|it| it.id == id).expect("a diagram");
        let spec = entry.specs.iter().find(|it| it.id == key).expect("a setting");
        let Kind::Choice(options) = spec.kind else { panic!("{key} is not a choice") };
        // PBFT has no clients.
        for option in options.iter().filter(|it| it.id != "pbft") {
            let statements = "Al writes 5 at A; until Al receives an ack from A; Al reads; expect event: written; expect event: read";
            met(&format!("{id}?{key}={}; {statements}", option.id));
        }
    }
}

#[test]
fn a_claim_is_checked_at_its_line_and_in_the_authors_words() {
    met(&format!(
        "{LAZY}; cut A to B; Al writes 2 to stock at A; Al writes 1 to stock; Al reads stock; \
         expect event: read node=Al value=1; expect event: write-start key=stock value=2; \
         expect linearizable: holds; Al reads stock at B; expect linearizable: violated"
    ));
}

#[test]
fn the_log_invariants_and_their_summary_can_be_claimed_with_either_status() {
    met("cap?mode=cp; Al writes 1; expect leader-completeness: holds; expect log-safety: holds");
    let figure_8 = content::scenarios::all().find(|it| it.id == "figure-8").expect("the example");
    met(&format!("{}expect log-safety: violated", figure_8.text));
}

#[test]
fn a_false_expectation_says_what_happened() {
    for (statements, message) in [
        ("Al writes 5; Al reads; expect Al reads 1", "Expected 1, got 5."),
        ("Al writes 5; Al reads; expect Al reads nothing", "Expected nothing, got 5."),
        ("Al reads; expect Al reads \"Ten seconds\"", "Expected Ten seconds, got nothing."),
        ("Al writes 1; expect Al reads 1", "Expected 1. The latest request of Al is a write."),
        ("expect Al reads 1; Al reads", "not made a request"),
        ("A crashes; Al reads at A; expect Al reads nothing", "still waiting"),
        ("Al writes 1; wait 0ms; Bo writes 2; Al reads; expect Al reads 2", "conflicting"),
        (
            "Al writes 1; Al reads; expect linearizable: violated",
            "\"violated\" for linearizable, got \"holds\"",
        ),
        (
            "expect event: crash; A crashes",
            "The event \"crash node=A\" happens only after this line",
        ),
        ("expect event: crash; A pauses", "No event"),
        ("Al writes 5; Al reads; expect event: read value=1", "read node=Al value=5"),
    ] {
        let compiled = compiled(&format!("{LAZY}; {statements}"));
        let result = compiled.unmet().next().and_then(|it| it.expectation.as_ref());
        assert!(result.is_some_and(|it| it.message.contains(message)), "{statements}: {result:?}");
    }
}

#[test]
fn votes_include_their_requests_and_other_answers_are_acks() {
    assert!(met("cap?mode=cp&n=3; hold votes from A to C; A times out").uses_message_numbers);
    met("quorums?n=3&r=2&w=2&wb=never; lose the next ack from B to A; Al reads at A");
}
