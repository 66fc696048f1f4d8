//! Exact counts over all inputs and adversaries. Violations occur exactly where the theorems
//! predict them.

use super::census::{Census, Choices, Fault, Tally, execute};
use super::{Faults, Rounds, census};
use crate::byzantine::dolev_strong::{Chain, Chains, DolevStrong};
use crate::byzantine::oral_messages::OralMessages;
use crate::byzantine::phase_king::PhaseKing;
use crate::consensus::SafetyViolation;
use crate::consensus::flood_min::FloodMin;
use crate::consensus::flood_set::FloodSet;
use machine::NodeId;

/// Returns the numbers of executions, of disagreements and of invalid decisions. One execution can
/// violate both properties.
fn counts(tally: &Tally) -> [u64; 3] {
    [tally.executions, tally.disagreements, tally.invalid]
}

fn flood_set(n: usize, f: u32, rounds: u32) -> Tally {
    Census::new(n, Fault::Crash, f, |inputs| FloodSet { inputs, rounds }).run_to_end()
}

fn flood_min(n: usize, (f, k): (u32, u8), rounds: u32, decides_early: bool) -> Tally {
    Census::new(n, Fault::Crash, f, |inputs| FloodMin { inputs, k, rounds, decides_early })
        .run_to_end()
}

fn oral_messages(processes: usize, f: u32, rounds: u32) -> Tally {
    let build = |order: Vec<u8>| OralMessages { order: [order[0]], processes, rounds };
    Census::new(1, Fault::Byzantine, f, build).run_to_end()
}

fn dolev_strong(processes: usize, f: u32, rounds: u32) -> Tally {
    let build = |value: Vec<u8>| DolevStrong { value: [value[0]], processes, rounds };
    Census::new(1, Fault::Byzantine, f, build).run_to_end()
}

fn phase_king(n: usize, f: u32, phases: u32) -> Tally {
    Census::new(n, Fault::Byzantine, f, |inputs| PhaseKing { inputs, f, phases }).run_to_end()
}

#[test]
fn flood_set_needs_one_round_more_than_crashes() {
    assert_eq!(counts(&flood_set(3, 1, 1)), [80, 6, 0]);
    assert_eq!(counts(&flood_set(3, 1, 2)), [152, 0, 0]);
    assert_eq!(counts(&flood_set(4, 1, 1)), [464, 24, 0]);
    assert_eq!(counts(&flood_set(4, 1, 2)), [912, 0, 0]);
    assert_eq!(counts(&flood_set(4, 2, 2)), [19_728, 48, 0]);
    assert_eq!(counts(&flood_set(4, 2, 3)), [43_696, 0, 0]);
    assert_eq!(counts(&flood_set(5, 1, 1)), [2_432, 70, 0]);
    assert_eq!(counts(&flood_set(5, 1, 2)), [4_832, 0, 0]);
}

/// With k = 1, FloodMin matches FloodSet. Early decisions leave fewer crash patterns.
#[test]
#[ignore = "slow: cargo xtask test"]
fn flood_min_needs_a_round_for_every_k_crashes_and_one_more() {
    assert_eq!(counts(&flood_min(4, (2, 1), 2, false)), [19_728, 48, 0]);
    assert_eq!(counts(&flood_min(4, (2, 1), 3, false)), [43_696, 0, 0]);
    assert_eq!(counts(&flood_min(4, (2, 1), 3, true)), [25_104, 0, 0]);
    // A violation needs n >= f + k + 1. With fewer processes, too few survive to disagree.
    assert_eq!(counts(&flood_min(5, (2, 2), 1, false)), [565_218, 960, 0]);
    assert_eq!(counts(&flood_min(4, (2, 2), 1, false)), [26_163, 0, 0]);
    assert_eq!(counts(&flood_min(4, (2, 2), 2, false)), [99_873, 0, 0]);
    assert_eq!(counts(&flood_min(4, (2, 2), 2, true)), [99_873, 0, 0]);
}

/// Returns the latest decision round over all crash patterns, indexed by the number of crashes.
fn latest_decision_rounds(n: usize, f: u32, k: u8) -> Vec<u32> {
    let mut latest = vec![0; f as usize + 1];
    for faulty in (0..1u32 << n).filter(|faulty| faulty.count_ones() <= f) {
        let nodes = (0..n as u8).filter(|at| faulty >> at & 1 == 1).map(NodeId).collect();
        let inputs = (0..n as u8).map(|at| at.min(k)).collect();
        let protocol = FloodMin { inputs, k, rounds: f / u32::from(k) + 1, decides_early: true };
        let system = Rounds { faults: Faults::Crash(nodes), ..Rounds::new(protocol) };
        let mut choices = Choices::default();
        loop {
            let states = execute(&system, &mut |of| choices.choose(of));
            let (crashed, up): (Vec<_>, Vec<_>) = states.iter().partition(|state| state.crashed());
            let last = up.iter().map(|state| state.round() - 1).max().unwrap_or(0);
            latest[crashed.len()] = latest[crashed.len()].max(last);
            if !choices.advance() {
                break;
            }
        }
    }
    latest
}

/// Deciding takes min(f'/k + 2, f/k + 1) rounds when f' of the f tolerated crashes occur.
#[test]
fn flood_min_decides_earlier_with_fewer_crashes() {
    assert_eq!(latest_decision_rounds(4, 2, 1), [2, 3, 3]);
    assert_eq!(latest_decision_rounds(4, 3, 1), [2, 3, 4, 4]);
    assert_eq!(latest_decision_rounds(4, 3, 2), [2, 2, 2, 2]);
    assert_eq!(latest_decision_rounds(5, 2, 1), [2, 3, 3]);
}

/// Checks the theorems' bounds on every configuration that is small enough to enumerate.
#[test]
#[ignore = "slow: cargo xtask test"]
fn protocols_are_safe_exactly_within_their_bounds() {
    for (n, f) in [(3, 0), (3, 1), (4, 0), (4, 1), (4, 2), (5, 1)] {
        for rounds in 1..=f + 1 {
            let is_safe = flood_set(n, f, rounds).counterexamples.is_empty();
            assert_eq!(is_safe, rounds > f, "flood set: n={n} f={f} rounds={rounds}");
        }
    }
    // f + 1 rounds are needed only if two processes survive: n >= f + 2 (Aguilera and Toueg 1999).
    for (n, f) in [(2, 1), (3, 2)] {
        assert!(flood_set(n, f, f).counterexamples.is_empty(), "flood set: n={n} f={f}");
    }
    for (n, f) in [(3, 1), (4, 1), (5, 1), (4, 2)] {
        for rounds in 1..=3 {
            let is_safe = oral_messages(n, f, rounds).counterexamples.is_empty();
            // OM(f) takes f + 1 rounds and needs n > 3f (Theorem 1 of the paper). With more rounds,
            // OM(m) is correct if n > 2f + m (Lemma 1). The census shows that it fails otherwise.
            let bound = n as u32 > 2 * f + rounds - 1 && rounds > f;
            assert_eq!(is_safe, bound, "oral messages: n={n} f={f} rounds={rounds}");
        }
    }
    for (n, f) in [(2, 0), (3, 1), (4, 1), (4, 2), (5, 1)] {
        for rounds in 1..=f + 1 {
            let is_safe = dolev_strong(n, f, rounds).counterexamples.is_empty();
            assert_eq!(is_safe, rounds > f, "Dolev-Strong: n={n} f={f} rounds={rounds}");
        }
    }
}

/// A crash pattern gives each of k processes a round and a proper subset of that round's n - 1
/// messages.
#[test]
fn every_pattern_of_crashes_is_counted_once() {
    let binomial = |n: u64, k: u32| (0..u64::from(k)).fold(1, |ways, i| ways * (n - i) / (i + 1));
    for (n, f, rounds) in [(3, 0, 1), (3, 1, 2), (4, 2, 2), (4, 2, 3), (3, 3, 2)] {
        let per_process = rounds * ((1 << (n - 1)) - 1);
        let patterns: u64 = (0..=f).map(|k| binomial(n, k) * u64::pow(per_process, k)).sum();
        let counted = flood_set(n as usize, f, rounds as u32).executions;
        assert_eq!(counted, patterns << n, "n={n} f={f} rounds={rounds}");
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn oral_messages_need_more_than_3f_processes_and_f_plus_1_rounds() {
    assert_eq!(counts(&oral_messages(3, 1, 2)), [16, 2, 2]);
    assert_eq!(counts(&oral_messages(3, 1, 3)), [16, 2, 2]);
    assert_eq!(counts(&oral_messages(4, 1, 1)), [22, 12, 0]);
    assert_eq!(counts(&oral_messages(4, 1, 2)), [40, 0, 0]);
    assert_eq!(counts(&oral_messages(5, 1, 2)), [96, 0, 0]);
    assert_eq!(counts(&oral_messages(6, 1, 2)), [224, 0, 0]);
    assert_eq!(counts(&oral_messages(5, 2, 3)), [81_920, 16_200, 16_200]);
}

#[test]
fn dolev_strong_needs_f_plus_1_rounds_and_no_honest_majority() {
    assert_eq!(counts(&dolev_strong(3, 1, 1)), [36, 12, 0]);
    assert_eq!(counts(&dolev_strong(3, 1, 2)), [40, 0, 0]);
    assert_eq!(counts(&dolev_strong(4, 1, 1)), [134, 72, 0]);
    assert_eq!(counts(&dolev_strong(4, 1, 2)), [152, 0, 0]);
    assert_eq!(counts(&dolev_strong(4, 2, 2)), [2_496, 228, 0]);
    assert_eq!(counts(&dolev_strong(4, 2, 3)), [13_014, 0, 0]);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn phase_king_needs_more_than_4f_processes_and_f_plus_1_phases() {
    assert_eq!(counts(&phase_king(4, 1, 2)), [18_432, 4_608, 1_648]);
    assert_eq!(counts(&phase_king(5, 1, 1)), [10_240, 5_472, 0]);
    assert_eq!(counts(&phase_king(5, 1, 2)), [286_720, 0, 0]);
}

/// FloodSet tolerates only crashes. A Byzantine node can send, in the last round, a value that no
/// process proposed.
#[test]
fn flood_set_does_not_tolerate_a_byzantine_node() {
    let tally =
        Census::new(3, Fault::Byzantine, 1, |inputs| FloodSet { inputs, rounds: 2 }).run_to_end();
    assert!(tally.invalid > 0, "{tally:?}");
}

/// Replaying the choices of a census's counterexample reproduces the violation.
#[test]
fn the_first_violation_can_be_replayed() {
    let first = flood_set(4, 2, 2).counterexamples.swap_remove(0);
    let protocol = FloodSet { inputs: first.inputs, rounds: 2 };
    let system = Rounds { faults: first.faults, ..Rounds::new(protocol) };
    let mut choices = first.choices.iter();
    let states = execute(&system, &mut |of| *choices.next().filter(|pick| **pick < of).unwrap());
    let shown: Vec<String> = states.iter().map(ToString::to_string).collect();
    assert_eq!(choices.next(), None);
    assert_eq!(first.violation, SafetyViolation::Agreement);
    assert_eq!(
        shown,
        ["crashed in r2", "{0,1}, decided 0", "{1}, decided 1", "crashed in r1"],
        "D sends its 0 only to A, and A only to B"
    );
}

#[test]
fn an_incremental_census_gives_the_same_counts() {
    let build = |inputs| FloodSet { inputs, rounds: 2 };
    let mut census = Census::new(3, Fault::Crash, 1, build);
    while !census.advance(7) {}
    assert_eq!(census.tally(), &flood_set(3, 1, 2));
}

#[test]
fn choices_go_through_all_sequences() {
    let mut choices = Choices::default();
    let mut seen = Vec::new();
    loop {
        // The second choice occurs only after option 1 of the first.
        if choices.choose(3) == 1 {
            choices.choose(2);
        }
        seen.push(choices.picks());
        if !choices.advance() {
            break;
        }
    }
    assert_eq!(seen, [vec![0], vec![1, 0], vec![1, 1], vec![2]]);
}

/// Under every Byzantine choice, each signer of a chain has itself sent the prefix that ends with
/// its signature.
#[test]
fn signatures_are_never_forged() {
    let byzantine = [0, 2].map(NodeId).into_iter().collect();
    let protocol = DolevStrong { value: [0], processes: 4, rounds: 3 };
    let system = Rounds { faults: Faults::Byzantine(byzantine), ..Rounds::new(protocol) };
    let (mut choices, mut longest) = (Choices::default(), 0);
    loop {
        let sent = sent(&system, &mut choices);
        let signed = |signer: NodeId, value, signers: &[NodeId]| {
            let is_prefix = |chain: &Chain| chain.value() == value && chain.signers() == signers;
            sent.iter()
                .any(|(from, chains)| *from == signer && chains.as_slice().iter().any(is_prefix))
        };
        for chain in sent.iter().flat_map(|(_, chains)| chains.as_slice()) {
            for (at, &signer) in chain.signers().iter().enumerate() {
                let is_genuine = signed(signer, chain.value(), &chain.signers()[..=at]);
                assert!(is_genuine, "{chain}: {signer} never signed that");
            }
            longest = longest.max(chain.signers().len());
        }
        if !choices.advance() {
            break;
        }
    }
    assert_eq!(longest, 3);
}

/// All messages of one execution, with their senders.
fn sent(system: &Rounds<DolevStrong>, choices: &mut Choices) -> Vec<(NodeId, Chains)> {
    let mut sent = Vec::new();
    census::execute_with_observer(system, &mut |of| choices.choose(of), &mut |(from, _, msg)| {
        sent.push((*from, msg.msg.clone()));
    });
    sent
}
