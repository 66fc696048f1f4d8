//! Tests each mechanism of the model of Kafka. A leads at first, and D is the controller.

use crate::scripted::{durations, results};

#[test]
fn a_write_waits_for_the_slowest_in_sync_replica() {
    let text = "Alice writes 2 at A; Alice reads at A; Bob reads at B";
    assert_eq!(durations("db=kafka", text), [226, 1, 70]);
    assert_eq!(durations("db=kafka&acks=1", text), [1, 1, 70]);
}

#[test]
fn a_read_returns_only_committed_records() {
    let text = "Alice writes 2 at A; until Alice is done; Alice reads; wait 1s; Alice reads";
    assert_eq!(results("db=kafka&acks=1", text), "ok 1 2");
    assert_eq!(results("db=kafka", text), "ok 2 2");
}

#[test]
fn the_controller_removes_a_silent_follower_before_the_leader_would() {
    let stall = |fault| {
        durations(
            "db=kafka&timeout=60s",
            &format!("{fault}; Alice writes 2 at A; until Alice is done"),
        )[0]
    };
    let (silent, lagging) = (stall("partition C"), stall("cut A and C"));
    assert!((6_500..10_000).contains(&silent), "{silent}");
    assert!((29_000..31_000).contains(&lagging), "{lagging}");
}

#[test]
fn a_follower_rejoins_only_when_the_controller_hears_it() {
    let text = "cut C to D; wait 11s; Alice writes 2 at A; heal; wait 4s; Alice writes 3";
    assert_eq!(durations("db=kafka", text), [70, 226]);
}

#[test]
fn a_replaced_leader_serves_old_records_but_commits_nothing() {
    let text = "partition A; until another node leads; Alice writes 2 at the leader; wait 40s;
        Bob reads at A; Bob writes 3 at A; wait 5s";
    assert_eq!(results("db=kafka", text), "ok 1 none");
    assert_eq!(results("db=kafka&acks=1", text), "ok 1 ok");
}

#[test]
fn only_a_partition_that_outlasts_the_session_loses_a_write() {
    let text =
        |time| format!("partition A; Alice writes 2 at A; wait {time}; heal; wait 5s; Alice reads");
    assert_eq!(results("db=kafka&acks=1", &text("4s")), "ok 2");
    assert_eq!(results("db=kafka&acks=1", &text("11s")), "ok 1");
    assert_eq!(results("db=kafka", &text("11s")), "none 1");
}

#[test]
fn the_default_minimum_lets_one_broker_commit() {
    let text = "partition B C; wait 11s; Alice writes 2 at A; Alice reads";
    assert_eq!(results("db=kafka", text), "ok 2");
    assert_eq!(results("db=kafka&min-isr=2", text), "refused 1");
    assert_eq!(results("db=kafka&min-isr=2&acks=1", text), "ok 1");
}

#[test]
fn the_minimum_is_capped_at_the_number_of_replicas() {
    let text = "Alice writes 2 at A; partition C; wait 11s; Alice writes 3";
    assert_eq!(results("db=kafka&min-isr=6", text), "ok refused");
}

#[test]
fn only_an_unclean_election_chooses_a_replica_without_committed_records() {
    let text =
        "partition C; wait 11s; Alice writes 2 at A; partition A B; wait 11s; Bob reads at C;
        heal; wait 5s; Alice reads";
    assert_eq!(results("db=kafka", text), "ok refused 2");
    assert_eq!(results("db=kafka&unclean=on", text), "ok 1 1");
}

#[test]
fn a_replica_that_left_a_set_below_its_minimum_stays_eligible() {
    let text = "partition C; wait 11s; Alice writes 2 at A; partition B C; wait 11s;
        partition A; wait 15s; Bob reads at B";
    assert_eq!(results("db=kafka&min-isr=2", text), "ok 2");
    assert_eq!(results("db=kafka", text), "ok refused");
}
