//! The mechanisms of the MongoDB model.

use crate::scripted::{durations, results};

/// Replaces the primary, which has not stepped down yet, and writes 2 at its successor.
const TWO_PRIMARIES: &str = "cut A and B; wait 7s; cut A and C; until another node leads; \
    Alice writes 2 at the leader; until Alice is done";

fn mongodb(settings: &str, statements: &str) -> String {
    results(&format!("db=mongodb&{settings}"), statements)
}

#[test]
fn only_a_partition_with_an_election_loses_a_write() {
    let cut = |length| {
        let statements =
            format!("partition A; Alice writes 2 at A; {length}; heal; wait 15s; Bob reads at C");
        mongodb("mongo-w=1", &statements)
    };
    assert_eq!(cut("wait 4s"), "ok 2");
    assert_eq!(cut("until another node leads"), "ok 1");
}

#[test]
fn a_crash_loses_a_write_that_is_only_in_memory() {
    // C stays down, so A's log decides the election if it is longer than B's.
    let crash_after = |time| {
        let statements = format!(
            "C crashes; partition A; Alice writes 2 at A; wait {time}; A crashes; heal; \
             A restarts; wait 40s; Bob reads at A"
        );
        mongodb("mongo-w=1", &statements)
    };
    assert_eq!(crash_after("50ms"), "ok 1");
    assert_eq!(crash_after("150ms"), "ok 2");
}

#[test]
fn only_a_local_read_sees_a_write_that_is_rolled_back() {
    let statements = "partition A; Alice writes 2 at A; Bob reads at A; until another node leads; \
        heal; wait 5s; Bob reads at A";
    assert_eq!(mongodb("mongo-read=local", statements), "none 2 1");
    assert_eq!(mongodb("mongo-read=majority", statements), "none 1 1");
}

#[test]
fn an_isolated_primary_steps_down_after_ten_seconds() {
    let statements = "partition A; wait 9s; Alice reads at A; wait 1100ms; Alice reads at A";
    assert_eq!(mongodb("mongo-from=primary", statements), "1 none");
    assert_eq!(mongodb("mongo-from=nearest", statements), "1 1");
}

#[test]
fn an_old_primary_serves_only_clients_that_have_not_met_its_successor() {
    let statements = format!("{TWO_PRIMARIES}; Bob reads at A; Alice reads at A; heal; wait 5s");
    assert_eq!(mongodb("mongo-read=local", &statements), "ok 1 2");
    assert_eq!(mongodb("mongo-read=linearizable", &statements), "ok none 2");
}

#[test]
fn a_secondary_needs_time_to_apply_a_write() {
    let statements = "Alice writes 2 at C; until Alice is done; Alice reads at C; wait 1s";
    assert_eq!(mongodb("mongo-w=1&mongo-from=secondary", statements), "ok 1");
    assert_eq!(mongodb("mongo-w=1&mongo-from=secondary&mongo-causal=on", statements), "ok 2");
}

#[test]
fn a_causal_token_does_not_identify_a_branch_of_the_log() {
    let statements = format!(
        "{TWO_PRIMARIES}; Bob writes 3 to y at A; wait 8s; Alice reads at A; heal; wait 5s"
    );
    let read = |concern| {
        mongodb(&format!("mongo-causal=on&mongo-from=nearest&mongo-read={concern}"), &statements)
    };
    assert_eq!(read("local"), "ok none 1");
    assert_eq!(read("majority"), "ok none 2");
}

#[test]
fn a_write_to_three_members_waits_for_the_third() {
    let statements = "partition C; Alice writes 2 at A; wait 40s; heal; until Alice is done";
    assert!(durations("db=mongodb&mongo-w=3", statements)[0] > 40_000);
    assert!(durations("db=mongodb", statements)[0] < 100);
}
