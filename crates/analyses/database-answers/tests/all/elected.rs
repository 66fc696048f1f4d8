//! The mechanisms of the products that elect a leader. MongoDB's own are in `mongodb.rs`.

use crate::scripted::{durations, results};

/// The latencies from Virginia, Dublin and Singapore, in milliseconds.
const LOCAL: [u64; 3] = [1, 1, 1];
const LEADER: [u64; 3] = [1, 70, 226];
const MAJORITY: [u64; 3] = [70, 139, 295];

#[test]
fn healthy_requests_take_the_round_trips_of_their_mechanism() {
    let statements = "Alice writes 2 at A; Bob writes 3 at B; Carol writes 4 at C; wait 12s; \
        Alice reads at A; Bob reads at B; Carol reads at C";
    for (product, writes, reads) in [
        ("etcd", MAJORITY, MAJORITY),
        ("etcd&etcd-read=serializable", MAJORITY, LOCAL),
        ("mongodb", MAJORITY, LEADER),
        ("mongodb&mongo-read=linearizable", MAJORITY, MAJORITY),
        ("mongodb&mongo-w=1&mongo-from=secondary", LEADER, [70, 1, 1]),
        ("cockroachdb", MAJORITY, LEADER),
        ("cockroachdb&read-at=past", MAJORITY, LOCAL),
        ("spanner", MAJORITY, LEADER),
        ("mysql", MAJORITY, LOCAL),
    ] {
        let actual = durations(&format!("db={product}"), statements);
        let mut pairs = actual.iter().zip([writes, reads].concat());
        assert!(pairs.all(|(a, b)| a.abs_diff(b) <= 1), "{product}: {actual:?}");
    }
}

#[test]
fn followers_learn_of_a_commit_without_a_periodic_heartbeat() {
    let settings = "db=mongodb&mongo-read=majority&mongo-from=secondary&mongo-causal=on";
    let statements = "Alice writes 2 at C; until Alice is done; Alice reads at C; wait 3s";
    assert!(durations(settings, statements)[1] <= 3);
}

#[test]
fn an_isolated_etcd_member_waits_for_seven_seconds() {
    let cut = |length| {
        let statements = format!(
            "partition C; wait 3s; Alice writes 2 to y at C; Bob reads at C; wait {length}; \
             heal; wait 2s"
        );
        results("db=etcd", &statements)
    };
    assert_eq!(cut("6s"), "ok none");
    assert_eq!(cut("7s"), "none none");
}

#[test]
fn a_failover_ends_a_linearizable_read_at_the_isolated_leader() {
    for product in ["etcd", "mongodb&mongo-read=linearizable"] {
        let cut = |length| {
            let statements = format!(
                "partition A; Bob reads at A; {length}; heal; wait 3s; Bob reads at A; wait 1s"
            );
            results(&format!("db={product}"), &statements)
        };
        assert_eq!(cut("wait 300ms"), "1 1", "{product}");
        assert_eq!(cut("until another node leads"), "none 1", "{product}");
    }
}

#[test]
fn an_etcd_follower_drops_a_read_only_if_it_has_lost_its_leader() {
    let cut = |length| format!("partition C; Bob reads at C; wait {length}; heal; wait 3s");
    assert_eq!(results("db=etcd", &cut("500ms")), "1");
    assert_eq!(results("db=etcd", &cut("3s")), "none");
    assert_eq!(results("db=cockroachdb", &cut("8s")), "1");
}

#[test]
fn a_forwarded_write_survives_a_short_partition() {
    let statements = "partition C; Alice writes 2 at C; wait 4s; heal; wait 1s; Bob reads at A";
    assert_eq!(results("db=etcd", statements), "ok 2");
    assert_eq!(results("db=mongodb", statements), "ok 2");
}

/// Returns true if A has stepped down after the statements.
fn steps_down(settings: &str, statements: &str) -> bool {
    let text = format!("pacelc?{settings}\n{statements}\nexpect event: step-down node=A");
    scenario::perform(&text, catalogue::ENTRIES).unwrap().compiled.unmet().next().is_none()
}

#[test]
fn etcd_checks_its_quorum_every_second() {
    for seed in 1..=5 {
        let settings = format!("db=etcd&seed={seed}");
        let cut = |length| format!("wait {}ms\npartition A\nwait {length}", seed * 200);
        assert!(!steps_down(&settings, &cut("850ms")));
        assert!(steps_down(&settings, &cut("2s")));
    }
}

#[test]
fn one_failed_link_does_not_depose_the_leader_of_etcd() {
    assert!(!steps_down("db=etcd", "cut A and C\nwait 15s"));
    assert!(steps_down("db=mongodb", "cut A and C\nwait 15s"));
}

#[test]
fn an_etcd_member_applies_a_write_before_it_acknowledges_it() {
    let statements = "lose the next update from A to C; Alice writes 2 at C; until Alice is done; \
        Alice reads at C";
    assert_eq!(results("db=etcd&etcd-read=serializable", statements), "ok 2");
    assert_eq!(results("db=dynamodb&dynamo-table=global-strong", statements), "ok 1");
}

#[test]
fn a_restarted_server_keeps_its_applied_data() {
    let statements = "partition C; C crashes; C restarts; Alice reads at C";
    assert_eq!(results("db=etcd&etcd-read=serializable", statements), "1");
}

#[test]
fn a_pause_does_not_extend_a_lease() {
    let statements = "partition A; Bob reads at A; A pauses; until another node leads; \
        Alice writes 2 at the leader; Bob reads at A; A resumes; heal; wait 3s";
    for product in ["cockroachdb", "spanner", "dynamodb&dynamo-consistent=on"] {
        assert_eq!(results(&format!("db={product}"), statements), "1 ok 2", "{product}");
    }
}

#[test]
fn a_clock_beyond_the_bound_breaks_a_lease_but_not_a_quorum_read() {
    let statements = "partition A; the clock of A runs at 10%; until another node leads; \
        Alice writes 2 at the leader; Bob reads at A";
    assert_eq!(results("db=cockroachdb", statements), "ok 1");
    assert_eq!(results("db=etcd", statements), "ok none");
}

#[test]
fn a_past_read_has_an_exact_age_even_at_the_leader() {
    for (product, wait) in [("cockroachdb", "4100ms"), ("spanner", "9900ms")] {
        let statements = format!(
            "wait 1s; Alice writes 2 at A; wait {wait}; Bob reads at A; wait 200ms; Bob reads at A"
        );
        assert_eq!(results(&format!("db={product}&read-at=past"), &statements), "ok 1 2");
    }
}

#[test]
fn past_reads_stop_at_the_closed_timestamp() {
    let statements = "wait 5s; partition C; wait 700ms; Bob reads at C; wait 600ms; Bob reads at C";
    assert_eq!(results("db=cockroachdb&read-at=past", statements), "1 none");
}

#[test]
fn spanner_waits_out_the_clock_uncertainty() {
    let statements = "wait 1s; Alice writes 2 at A; until Alice is done";
    assert!((200..=202).contains(&durations("db=spanner&eps=100ms", statements)[0]));
}

#[test]
fn dynamodb_never_returns_an_uncommitted_write() {
    let statements = "partition A; Alice writes 2 at A; Bob reads at A; until another node leads; \
        heal; wait 5s; Bob reads at A";
    for table in ["region", "global-strong"] {
        assert_eq!(results(&format!("db=dynamodb&dynamo-table={table}"), statements), "none 1 1");
    }
}

#[test]
fn an_isolated_mysql_primary_never_steps_down() {
    assert!(!steps_down("db=mysql", "partition A\nwait 40s"));
}

#[test]
fn a_new_mysql_primary_holds_reads_until_it_has_applied_its_backlog() {
    let statements = "wait 1s; Alice writes 2 at A; until Alice is done; partition A; \
        until another node leads; Bob reads at the leader; wait 1s";
    assert_eq!(results("db=mysql", statements), "ok 2");
    assert_eq!(results("db=mysql&mysql-consistency=eventual", statements), "ok 1");
}

#[test]
fn before_and_after_make_a_mysql_secondary_current() {
    let statements = "wait 1s; Alice writes 2 at A; until Alice is done; Bob reads at C; wait 1s";
    for (level, expected) in [("before-failover", "ok 1"), ("before", "ok 2"), ("after", "ok 2")] {
        assert_eq!(results(&format!("db=mysql&mysql-consistency={level}"), statements), expected);
    }
}

#[test]
fn an_expulsion_releases_a_write_and_leaves_the_member_stale() {
    let settings = "db=mysql&mysql-model=simple&mysql-consistency=after";
    let statements =
        "wait 1s; partition C; Alice writes 2 at A; until Alice is done; Bob reads at C";
    assert_eq!(results(settings, statements), "ok 1");
    assert!((8_500..11_000).contains(&durations(settings, statements)[0]));
}

#[test]
fn a_snapshot_keeps_the_values_and_timestamps_of_a_compacted_log() {
    // C misses enough writes for the leader to compact them.
    let writes: String = (2..72).map(|value| format!("Alice writes {value} to y at A;")).collect();
    let statements = format!(
        "partition C; {writes} wait 9s; heal; wait 3s; Alice writes 72 to y at A; \
         Alice reads at C; Alice reads y at C"
    );
    for (product, reads) in [
        ("cockroachdb&read-at=past", " 1 71"),
        ("mongodb&mongo-from=nearest&mongo-causal=on", " 1 72"),
    ] {
        let actual = results(&format!("db={product}"), &statements);
        assert!(actual.ends_with(reads), "{product}: {actual}");
    }
}
