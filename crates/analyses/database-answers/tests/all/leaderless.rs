//! The mechanisms of Cassandra, Riak and DynamoDB's eventually consistent global tables.

use crate::scripted::{durations, results};

const GLOBAL_TABLE: &str = "db=dynamodb&dynamo-table=global-eventual";

/// Isolates A until Riak has noticed.
const ISOLATE: &str = "partition A | B C; wait 65s";

fn cassandra(write: &str, read: &str) -> String {
    format!("db=cassandra&cassandra-write={write}&cassandra-read={read}")
}

#[test]
fn cassandra_waits_for_the_nearest_replicas_of_its_level() {
    for (level, ms) in [("one", 1), ("quorum", 70), ("all", 226)] {
        let script = "Alice writes 2 at A; Alice reads at A";
        assert_eq!(durations(&cassandra(level, level), script), [ms, ms], "{level}");
    }
}

#[test]
fn cassandra_times_out_until_it_detects_a_partition_and_then_refuses() {
    let script = "partition A | B C; wait 15s; Alice writes 2 at A; Bob reads at A; wait 6s; \
                  Alice writes 3 at A; Bob reads at A; heal; wait 2s; Carol reads at C";
    // The write that timed out survives as a hint, but the refused write was never stored.
    assert_eq!(results(&cassandra("quorum", "quorum"), script), "none none refused refused 2");
    assert_eq!(results("db=cassandra", script), "ok 2 ok 3 3");
}

#[test]
fn a_cassandra_read_waits_longer_than_a_write() {
    let settings = cassandra("quorum", "quorum") + "&timeout=10s";
    let script = "partition A | B C; Alice writes 2 at A; Bob reads at A; wait 3s; heal; wait 3s";
    assert_eq!(results(&settings, script), "none 2");
}

#[test]
fn only_a_cassandra_read_above_one_repairs() {
    let script = "partition A | B C; Alice writes 2 at A; wait 3s; heal; Alice reads at A; \
                  until Alice is done; A crashes; Bob reads at B; Bob reads at B";
    assert_eq!(results(&cassandra("one", "one"), script), "ok 2 1 1");
    assert_eq!(results(&cassandra("one", "quorum"), script), "ok 2 2 2");
    let script = "partition A | B C; Alice writes 2 at A; wait 3s; heal; Alice reads at A";
    assert_eq!(durations(&cassandra("one", "quorum"), script), [1, 139]);
}

#[test]
fn clock_skew_defeats_every_cassandra_level() {
    let script = "Alice writes 2 at A; Bob reads at B; Bob writes 3 at B; Bob reads at B";
    for level in ["one", "quorum", "all"] {
        let settings = cassandra(level, level);
        assert_eq!(results(&settings, script), "ok 2 ok 3");
        assert_eq!(results(&(settings + "&skew=2s"), script), "ok 2 ok 2");
    }
}

#[test]
fn an_isolated_riak_server_satisfies_r_and_w_only_after_detection() {
    let script = "partition A | B C; wait 40s; Alice writes 2 at A; wait 25s; \
                  Bob writes 3 at A; Bob reads at A";
    assert_eq!(results("db=riak&riak-mult=off&riak-r=3&riak-w=3", script), "none ok 3");
    assert_eq!(results("db=riak&riak-pr=2&riak-pw=2", script), "none refused refused");
}

#[test]
fn a_riak_request_outlasts_a_short_partition() {
    let script = "partition A | B C; Alice writes 2 at A; wait 4s; heal; wait 2s";
    assert_eq!(results("db=riak", script), "ok");
}

#[test]
fn empty_fallback_vnodes_find_nothing_until_read_repair() {
    let script = format!("{ISOLATE}; Alice reads at A; Alice reads at A");
    assert_eq!(results("db=riak", &script), "0 1");
    assert_eq!(results("db=riak&riak-pr=1", &script), "1 1");
    assert_eq!(results("db=riak&riak-r=3", &script), "1 1");
}

#[test]
fn a_riak_request_waits_for_the_largest_of_its_quorums() {
    let script = "Alice writes 2 at A; Alice reads at A";
    assert_eq!(durations("db=riak&riak-w=1&riak-r=1", script), [70, 1]);
    assert_eq!(durations("db=riak&riak-pw=3&riak-r=1&riak-pr=2", script), [226, 70]);
}

#[test]
fn a_riak_write_replaces_only_what_its_client_has_seen() {
    let script = "Alice writes 2 at A; Bob writes 3 at A; Carol reads at C; \
                  Carol writes 4 at B; Alice reads at A";
    assert_eq!(results("db=riak", script), "ok ok siblings ok 4");
}

#[test]
fn riak_keeps_both_sides_of_a_partition_only_with_allow_mult() {
    let script = format!(
        "Alice reads at A; Bob reads at B; {ISOLATE}; Alice writes 2; Bob writes 3; heal; \
         wait 16s; Carol reads at C"
    );
    assert_eq!(results("db=riak", &script), "1 1 ok ok siblings");
    assert_eq!(results("db=riak&riak-mult=off", &script), "1 1 ok ok 3");
}

#[test]
fn a_causal_context_protects_a_riak_write_from_clock_skew() {
    let script = "Alice writes 2 at A; Bob writes 3 at B; Bob reads; Bob writes 4; Bob reads";
    assert_eq!(results("db=riak&riak-mult=off&skew=5s", script), "ok ok 2 ok 4");
}

#[test]
fn a_consistent_read_of_a_global_table_is_current_only_within_its_region() {
    let script = "Alice writes 2 at A; until Alice is done; Alice reads; until Alice is done; \
                  Bob reads at B; wait 1s; Alice reads; Bob reads";
    assert_eq!(results(GLOBAL_TABLE, script), "ok 1 1 2 2");
    assert_eq!(results(&format!("{GLOBAL_TABLE}&dynamo-consistent=on"), script), "ok 2 1 2 2");
}

#[test]
fn a_global_table_resumes_replication_after_a_partition_and_a_crash() {
    let script = "partition A | B C; Bob writes 2 at B; Alice writes 3 at A; A crashes; heal; \
                  Bob reads; A restarts; wait 2s; Alice reads; Bob reads";
    assert_eq!(results(GLOBAL_TABLE, script), "ok ok 2 3 3");
}
