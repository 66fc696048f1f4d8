//! Tests that each invariant detects a violation, using states that no run of Raft can reach. The
//! scripts under `tests/` cover the violations that a lost disk causes.

use super::*;
use crate::store::client::{OpId, Server};
use crate::store::raft::{Command, Disk, Entry, Raft};
use machine::Effects;

/// Returns a follower in `term`. Each pair in `log` is the term of an entry and the value that it
/// writes.
fn server(version: u32, term: Term, log: &[(Term, u32)], commit: Index) -> State {
    let mut disk = Disk { term, ..Disk::default() };
    for &(term, value) in log {
        let id = OpId { client: NodeId(9), number: value };
        disk.log.push(Entry { term, command: Some(Command { id, key: 0, value }), change: None });
    }
    disk.version.0 = version;
    let mut state = Raft::new(3).boot(NodeId(0), disk, &mut Effects::default());
    state.commit = commit;
    state
}

fn leader(version: u32, term: Term, log: &[(Term, u32)], commit: Index) -> State {
    State { role: Role::Leader, ..server(version, term, log, commit) }
}

/// Lets the ghost observe each server in order.
fn observe(ghost: &mut Ghost, servers: &[Option<&State>]) -> Vec<Violation> {
    let all = (0..servers.len()).map(|at| NodeId(at as u8));
    all.flat_map(|at| ghost.observe_at(at, &servers)).collect()
}

/// Observes a sequence of states of two servers, and returns the first violation.
fn first_violation(steps: &[[&State; 2]]) -> Option<(&'static str, String)> {
    let mut ghost = Ghost::default();
    let mut violations = steps.iter().flat_map(|[a, b]| observe(&mut ghost, &[Some(a), Some(b)]));
    violations.next().map(|violation| (violation.invariant.id, violation.explanation.to_string()))
}

#[test]
fn normal_replication_violates_nothing() {
    let (log, more) = ([(1, 7)], [(1, 7), (1, 8)]);
    let follower = |log| server(1, 1, log, 0);
    let steps = [
        [&leader(1, 1, &log, 0), &follower(&[])],
        [&leader(2, 1, &more, 1), &server(2, 1, &log, 0)],
        [&leader(3, 1, &more, 2), &server(3, 1, &more, 2)],
    ];
    assert_eq!(first_violation(&steps), None);
}

#[test]
fn two_leaders_in_one_term_violate_election_safety() {
    let (a, b) = (leader(1, 3, &[], 0), leader(1, 3, &[], 0));
    let (id, why) = first_violation(&[[&a, &b]]).unwrap();
    assert_eq!((id, why.as_str()), ("election-safety", "A and B were both elected in term 3"));
}

#[test]
fn all_violations_of_one_step_are_reported() {
    let old = leader(1, 1, &[(1, 7)], 1);
    let (a, b) = (leader(2, 3, &[(1, 7)], 1), leader(1, 3, &[], 0));
    let mut ghost = Ghost::default();
    assert!(observe(&mut ghost, &[Some(&old), None]).is_empty());
    let violations = observe(&mut ghost, &[Some(&a), Some(&b)]);
    let ids: Vec<_> = violations.iter().map(|violation| violation.invariant.id).collect();
    assert_eq!(ids, ["election-safety", "leader-completeness"]);
}

#[test]
fn dropping_or_changing_an_entry_violates_leader_append_only() {
    let idle = server(1, 1, &[], 0);
    let full = leader(1, 1, &[(1, 7), (1, 8)], 0);
    for other in [&[(1, 7)][..], &[(1, 7), (1, 9), (1, 10)]] {
        let (id, _) = first_violation(&[[&full, &idle], [&leader(2, 1, other, 0), &idle]]).unwrap();
        assert_eq!(id, "leader-append-only");
    }
}

#[test]
fn logs_that_differ_before_a_common_entry_violate_log_matching() {
    let a = server(1, 2, &[(1, 7), (2, 8)], 0);
    let same = server(1, 2, &[(1, 7), (2, 8), (2, 9)], 0);
    assert_eq!(first_violation(&[[&a, &same]]), None);
    let diverged = server(1, 2, &[(1, 6), (2, 8), (2, 9)], 0);
    let (id, why) = first_violation(&[[&a, &diverged]]).unwrap();
    assert_eq!(id, "log-matching");
    assert!(why.contains("entry 2 of term 2"), "{why}");
}

#[test]
fn a_missing_committed_entry_violates_leader_completeness() {
    let old = leader(1, 1, &[(1, 7), (1, 8)], 2);
    let (id, why) = first_violation(&[[&old, &leader(1, 2, &[(1, 7)], 0)]]).unwrap();
    assert_eq!(id, "leader-completeness");
    assert_eq!(why, "B leads term 2 without entry 2 (J#8 k0=8), committed in term 1");
    assert_eq!(first_violation(&[[&old, &leader(1, 2, &[(1, 7), (1, 8)], 0)]]), None);
}

#[test]
fn applying_different_entries_violates_state_machine_safety() {
    let (a, b) = (server(1, 2, &[(1, 7)], 1), server(1, 2, &[(2, 8)], 1));
    let (id, why) = first_violation(&[[&a, &b]]).unwrap();
    assert_eq!(id, "state-machine-safety");
    assert_eq!(why, "B applies an entry 1 other than the one (J#7 k0=7) applied before");
}

#[test]
fn the_memory_of_a_long_run_is_bounded() {
    let mut ghost = Ghost::default();
    for step in 1..200u32 {
        let log: Vec<(Term, u32)> = (1..=step * 10).map(|value| (value / 5, value)).collect();
        let state = leader(step, step * 2, &log, step * 10);
        assert!(observe(&mut ghost, &[Some(&state)]).is_empty());
    }
    assert!(ghost.size() < 1_500, "{}", ghost.size());
}
