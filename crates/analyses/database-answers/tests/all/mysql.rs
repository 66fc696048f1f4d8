//! The detailed model of MySQL Group Replication, whose expectations come from real servers.

use crate::scripted::{durations, results};

const DETAILED: &str = "db=mysql";
const BEFORE: &str = "db=mysql&mysql-consistency=before";

#[test]
fn a_restarted_member_ignores_before_until_it_has_rejoined() {
    let statements = "wait 1s; C crashes; Alice writes 2 at A; C restarts; wait 15s; \
        Bob reads at C; wait 3s; Bob reads at C; wait 1s";
    assert_eq!(results(BEFORE, statements), "ok 1 2");
    assert_eq!(results(&format!("{BEFORE}&mysql-model=simple"), statements), "ok 2 2");
}

#[test]
fn a_member_that_cannot_join_confirms_writes_alone_unless_it_starts_read_only() {
    let statements = "wait 1s; partition C; C crashes; C restarts; wait 68s; Alice writes 2 at C; \
        wait 3s; Alice writes 3 at C; heal; wait 30s; Alice reads at C; Bob reads at A";
    assert_eq!(results(DETAILED, statements), "none ok 3 1");
    assert_eq!(results(&format!("{DETAILED}&mysql-read-only=on"), statements), "none none 1 1");
}

#[test]
fn a_member_with_errant_writes_never_rejoins() {
    let statements = "wait 1s; partition C; C crashes; C restarts; wait 71s; Alice writes 2 at C; \
        heal; Bob writes 3 at A; C crashes; C restarts; wait 30s; Alice reads at C";
    assert_eq!(results(BEFORE, statements), "ok ok 2");
}

#[test]
fn a_primary_keeps_its_role_through_a_partition_of_nineteen_seconds() {
    let cut = |length| {
        format!("partition A; Alice writes 2 at A; wait {length}; heal; wait 3s; Bob reads at B")
    };
    assert_eq!(results(DETAILED, &cut("19s")), "ok 2");
    assert_eq!(results(DETAILED, &cut("27s")), "none 1");
}

#[test]
fn a_write_with_after_waits_for_the_expulsion_of_an_isolated_member() {
    let statements = "wait 1s; partition C; Alice writes 2 at A; until Alice is done";
    let duration = durations(&format!("{DETAILED}&mysql-consistency=after"), statements)[0];
    assert!((20_500..23_000).contains(&duration), "{duration}");
}

#[test]
fn a_write_with_before_takes_a_second_round() {
    let statements = "wait 1s; Alice writes 2 at A; until Alice is done";
    let [default, before] = [DETAILED, BEFORE].map(|it| durations(it, statements)[0]);
    assert!(default.abs_diff(70) <= 1 && before.abs_diff(139) <= 1, "{default}, {before}");
}
