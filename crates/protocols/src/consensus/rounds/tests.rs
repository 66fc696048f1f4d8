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

/// Executions, those with a disagreement, those with an invalid decision; some have both.
fn counts(tally: &Tally) -> [u64; 3] {
    [tally.executions, tally.disagreements, tally.invalid]
}

fn flood_set(n: usize, f: u32, rounds: u32) -> Tally {
    Census::new(n, Fault::Crash, f, |inputs| FloodSet { inputs, rounds }).run_to_end()
}

fn flood_min(n: usize, (f, k): (u32, u8), rounds: u32, early: bool) -> Tally {
    Census::new(n, Fault::Crash, f, |inputs| FloodMin { inputs, k, rounds, early }).run_to_end()
}

fn oral_messages(processes: usize, f: u32, rounds: u32) -> Tally {
    let with = |order: Vec<u8>| OralMessages { order: [order[0]], processes, rounds };
    Census::new(1, Fault::Byzantine, f, with).run_to_end()
}

fn dolev_strong(processes: usize, f: u32, rounds: u32) -> Tally {
    let with = |value: Vec<u8>| DolevStrong { value: [value[0]], processes, rounds };
    Census::new(1, Fault::Byzantine, f, with).run_to_end()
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

/// With one value to agree on it is FloodSet; who decides early leaves fewer ways to crash.
#[test]
#[ignore = "slow: cargo xtask test"]
fn flood_min_needs_a_round_for_every_k_crashes_and_one_more() {
    assert_eq!(counts(&flood_min(4, (2, 1), 2, false)), [19_728, 48, 0]);
    assert_eq!(counts(&flood_min(4, (2, 1), 3, false)), [43_696, 0, 0]);
    assert_eq!(counts(&flood_min(4, (2, 1), 3, true)), [25_104, 0, 0]);
    // n >= f + k + 1: with fewer, not enough are left to differ.
    assert_eq!(counts(&flood_min(5, (2, 2), 1, false)), [565_218, 960, 0]);
    assert_eq!(counts(&flood_min(4, (2, 2), 1, false)), [26_163, 0, 0]);
    assert_eq!(counts(&flood_min(4, (2, 2), 2, false)), [99_873, 0, 0]);
    assert_eq!(counts(&flood_min(4, (2, 2), 2, true)), [99_873, 0, 0]);
}

/// The last round in which anybody decides, by how many crash: over every pattern of crashes.
fn latest(n: usize, f: u32, k: u8) -> Vec<u32> {
    let mut latest = vec![0; f as usize + 1];
    for faulty in (0..1u32 << n).filter(|faulty| faulty.count_ones() <= f) {
        let who = (0..n as u8).filter(|at| faulty >> at & 1 == 1).map(NodeId).collect();
        let inputs = (0..n as u8).map(|at| at.min(k)).collect();
        let protocol = FloodMin { inputs, k, rounds: f / u32::from(k) + 1, early: true };
        let system = Rounds { faults: Faults::Crash(who), ..Rounds::new(protocol) };
        let mut choices = Choices::default();
        loop {
            let states = execute(&system, &mut |of| choices.choose(of));
            let (crashed, up): (Vec<_>, Vec<_>) = states.iter().partition(|one| one.crashed());
            let last = up.iter().map(|one| one.round() - 1).max().unwrap_or(0);
            latest[crashed.len()] = latest[crashed.len()].max(last);
            if !choices.advance() {
                break;
            }
        }
    }
    latest
}

/// The lesser of f'/k + 2 and f/k + 1 rounds, where f' crash of the f that may.
#[test]
fn flood_min_decides_the_earlier_the_fewer_crash() {
    assert_eq!(latest(4, 2, 1), [2, 3, 3]);
    assert_eq!(latest(4, 3, 1), [2, 3, 4, 4]);
    assert_eq!(latest(4, 3, 2), [2, 2, 2, 2]);
    assert_eq!(latest(5, 2, 1), [2, 3, 3]);
}

/// The bounds themselves, over all that is small enough to count.
#[test]
#[ignore = "slow: cargo xtask test"]
fn nothing_is_wrong_just_within_the_bounds() {
    for (n, f) in [(3, 0), (3, 1), (4, 0), (4, 1), (4, 2), (5, 1)] {
        for rounds in 1..=f + 1 {
            let right = flood_set(n, f, rounds).firsts.is_empty();
            assert_eq!(right, rounds > f, "flood set: n={n} f={f} rounds={rounds}");
        }
    }
    // f + 1 rounds are only needed where two may stay alive: n >= f + 2 (Aguilera and Toueg 1999).
    for (n, f) in [(2, 1), (3, 2)] {
        assert!(flood_set(n, f, f).firsts.is_empty(), "flood set: n={n} f={f}");
    }
    for (n, f) in [(3, 1), (4, 1), (5, 1), (4, 2)] {
        for rounds in 1..=3 {
            let right = oral_messages(n, f, rounds).firsts.is_empty();
            // OM(f), of f + 1 rounds, needs n > 3f (Theorem 1 of the paper); with more rounds
            // OM(m) is right if n > 2f + m (Lemma 1), and, as counted, only then.
            let bound = n as u32 > 2 * f + rounds - 1 && rounds > f;
            assert_eq!(right, bound, "oral messages: n={n} f={f} rounds={rounds}");
        }
    }
    for (n, f) in [(2, 0), (3, 1), (4, 1), (4, 2), (5, 1)] {
        for rounds in 1..=f + 1 {
            let right = dolev_strong(n, f, rounds).firsts.is_empty();
            assert_eq!(right, rounds > f, "Dolev-Strong: n={n} f={f} rounds={rounds}");
        }
    }
}

/// Each pattern of crashes is counted once: for k processes, a round each and a proper part of the
/// n - 1 messages of that round.
#[test]
fn every_pattern_of_crashes_is_counted_once() {
    let choose = |n: u64, k: u32| (0..u64::from(k)).fold(1, |ways, i| ways * (n - i) / (i + 1));
    for (n, f, rounds) in [(3, 0, 1), (3, 1, 2), (4, 2, 2), (4, 2, 3), (3, 3, 2)] {
        let one = rounds * ((1 << (n - 1)) - 1);
        let patterns: u64 = (0..=f).map(|k| choose(n, k) * u64::pow(one, k)).sum();
        let counted = flood_set(n as usize, f, rounds as u32).executions;
        assert_eq!(counted, patterns << n, "n={n} f={f} rounds={rounds}");
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn oral_messages_need_more_than_three_times_the_liars_and_one_round_more() {
    assert_eq!(counts(&oral_messages(3, 1, 2)), [16, 2, 2]);
    assert_eq!(counts(&oral_messages(3, 1, 3)), [16, 2, 2]);
    assert_eq!(counts(&oral_messages(4, 1, 1)), [22, 12, 0]);
    assert_eq!(counts(&oral_messages(4, 1, 2)), [40, 0, 0]);
    assert_eq!(counts(&oral_messages(5, 1, 2)), [96, 0, 0]);
    assert_eq!(counts(&oral_messages(6, 1, 2)), [224, 0, 0]);
    assert_eq!(counts(&oral_messages(5, 2, 3)), [81_920, 16_200, 16_200]);
}

#[test]
fn dolev_strong_needs_one_round_more_than_liars_and_no_majority() {
    assert_eq!(counts(&dolev_strong(3, 1, 1)), [36, 12, 0]);
    assert_eq!(counts(&dolev_strong(3, 1, 2)), [40, 0, 0]);
    assert_eq!(counts(&dolev_strong(4, 1, 1)), [134, 72, 0]);
    assert_eq!(counts(&dolev_strong(4, 1, 2)), [152, 0, 0]);
    assert_eq!(counts(&dolev_strong(4, 2, 2)), [2_496, 228, 0]);
    assert_eq!(counts(&dolev_strong(4, 2, 3)), [13_014, 0, 0]);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn phase_king_needs_more_than_four_times_the_liars_and_one_king_more() {
    assert_eq!(counts(&phase_king(4, 1, 2)), [18_432, 4_608, 1_648]);
    assert_eq!(counts(&phase_king(5, 1, 1)), [10_240, 5_472, 0]);
    assert_eq!(counts(&phase_king(5, 1, 2)), [286_720, 0, 0]);
}

/// FloodSet is not made for liars: one tells a value in the last round that nobody has.
#[test]
fn flood_set_does_not_stand_a_liar() {
    let tally =
        Census::new(3, Fault::Byzantine, 1, |inputs| FloodSet { inputs, rounds: 2 }).run_to_end();
    assert!(tally.invalid > 0, "{tally:?}");
}

/// The hint of a count can be played: the choices lead to the same fall.
#[test]
fn the_first_violation_can_be_run_again() {
    let first = flood_set(4, 2, 2).firsts.swap_remove(0);
    let protocol = FloodSet { inputs: first.inputs, rounds: 2 };
    let system = Rounds { faults: first.faults, ..Rounds::new(protocol) };
    let mut choices = first.choices.iter();
    let states = execute(&system, &mut |of| *choices.next().filter(|pick| **pick < of).unwrap());
    let shown: Vec<String> = states.iter().map(ToString::to_string).collect();
    assert_eq!(choices.next(), None);
    assert_eq!(first.broken, SafetyViolation::Agreement);
    assert_eq!(
        shown,
        ["crashed in r2", "{0,1}, decided 0", "{1}, decided 1", "crashed in r1"],
        "D tells only A of its 0, and A only B"
    );
}

#[test]
fn a_count_in_pieces_is_the_same_count() {
    let with = |inputs| FloodSet { inputs, rounds: 2 };
    let mut census = Census::new(3, Fault::Crash, 1, with);
    while !census.advance(7) {}
    assert_eq!(census.tally(), &flood_set(3, 1, 2));
}

#[test]
fn choices_go_through_all_sequences() {
    let mut choices = Choices::default();
    let mut seen = Vec::new();
    loop {
        // A second question only after the answer 1.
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

/// Whatever liars choose, each signature on a chain was set by its signer on the chain up to it.
#[test]
fn nobody_signs_for_another() {
    let liars = [0, 2].map(NodeId).into_iter().collect();
    let protocol = DolevStrong { value: [0], processes: 4, rounds: 3 };
    let system = Rounds { faults: Faults::Byzantine(liars), ..Rounds::new(protocol) };
    let (mut choices, mut longest) = (Choices::default(), 0);
    loop {
        let sent = sent(&system, &mut choices);
        let signed = |signer: NodeId, value, signers: &[NodeId]| {
            let is = |chain: &Chain| chain.value() == value && chain.signers() == signers;
            sent.iter().any(|(from, chains)| *from == signer && chains.as_slice().iter().any(is))
        };
        for chain in sent.iter().flat_map(|(_, chains)| chains.as_slice()) {
            for (at, &signer) in chain.signers().iter().enumerate() {
                let whole = signed(signer, chain.value(), &chain.signers()[..=at]);
                assert!(whole, "{chain}: {signer} never signed that");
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
