//! Exhaustive checks of the replicated stores, over every order of message delivery.

use checked_models::Report;

fn report(spec: &str, budget: u32) -> Report {
    let mut exploration =
        checked_models::start(spec, budget).unwrap_or_else(|error| panic!("{error}"));
    while exploration.work(10_000) == machine::Progress::Working {}
    exploration.report()
}

fn violated(report: &Report) -> Vec<&str> {
    report.violations.iter().map(|violation| violation.property.as_str()).collect()
}

/// Searches a finite model. Returns true if no property is violated, and the number of states.
fn check(spec: &str) -> (bool, u32) {
    let report = report(spec, 3_000_000);
    assert!(!report.is_incomplete, "{spec} is finite");
    (violated(&report).is_empty(), report.states)
}

/// The register is atomic if quorums intersect, and reads either write back or query all servers.
#[test]
#[ignore = "slow: cargo xtask test"]
fn quorum_register_needs_intersection_and_write_back() {
    assert_eq!(check("register"), (true, 58_538));
    assert_eq!(check("register write-back=always"), (true, 106_934));
    assert_eq!(check("register crash=yes"), (true, 123_742));
    assert_eq!(check("register write-back=never"), (false, 12_200));
    assert_eq!(check("register r=3 w=1 write-back=never"), (true, 8_977));
    assert_eq!(check("register r=1"), (false, 145_353));
}

#[test]
fn the_shortest_inversion_takes_ten_steps() {
    let witness = &report("register write-back=never", 100_000).violations[0].witness;
    let expected = "Initial state.\n\
        the client of A writes 1\n\
        B receives Query A#1 k0 from A\n\
        A receives Answer A#1 0@0 from B\n\
        the client of B reads\n\
        A receives Query B#1 k0 from B\n\
        B receives Answer B#1 1@1A from A, and answers 1\n\
        C receives a notice that the register held 1 from B\n\
        the client of C reads\n\
        B receives Query C#1 k0 from C\n\
        C receives Answer C#1 0@0 from B, and answers 0";
    assert_eq!(witness.join("\n"), expected);
}

/// Phase 1 quorums must intersect phase 2 quorums, but phase 2 quorums need not intersect each
/// other.
#[test]
#[ignore = "slow: cargo xtask test"]
fn flexible_paxos_needs_quorums_to_intersect_across_phases() {
    for safe in ["paxos q1=3 q2=1", "paxos q1=1 q2=3"] {
        assert!(check(safe).0, "{safe}");
    }
    for broken in ["paxos q1=2 q2=1", "paxos q1=1 q2=2"] {
        assert_eq!(violated(&report(broken, 200_000)), ["agreement"], "{broken}");
    }
}

/// Covers every order of two conflicting commands, with recovery of one or both at any time.
#[test]
#[ignore = "slow: cargo xtask test"]
fn egalitarian_paxos_agrees_under_recovery_at_any_time() {
    assert_eq!(check("epaxos recoverers=0"), (true, 2_312));
    assert_eq!(check("epaxos"), (true, 430_635));
}
