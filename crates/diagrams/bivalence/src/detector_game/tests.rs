//! Checks that neither the canonical key nor the bound on rounds changes what can be decided.

use super::*;
use model_checker::valency::{Valencies, Valency};
use model_checker::{Limits, Search};
use std::collections::BTreeSet;

/// Returns true if `value` is locked from round `lock` on, so that no schedule can decide another
/// value (Chandra and Toueg 1996, lemma 6.2.1): a majority adopted it in that round or later, and
/// no message in flight can undo that.
fn is_locked(config: &Config, value: u8, lock: u32) -> bool {
    let is_late = |since: u32| since >= lock;
    let mut weak = [false; PROCESSES as usize];
    for (at, process_state) in config.processes.iter().enumerate() {
        let Some(alive) = process_state else { continue };
        let (own, since) = alive.state.estimate();
        weak[at] = !is_late(since);
        if is_late(since) && own != value {
            return false;
        }
    }
    for (from, to, msg) in &config.messages {
        let fits = match msg {
            Message::Propose(round, own) => !is_late(*round) || *own == value,
            Message::Estimate(round, own, since) => {
                weak[from.index()] |= is_late(*round) && !is_late(*since);
                !is_late(*since) || *own == value
            }
            // A coordinator that awaits this ack in an earlier round decides its own proposal.
            Message::Ack(round) => {
                let own = config.state(*to).map(|state| state.estimate().0);
                is_late(*round) || own == Some(value)
            }
            _ => true,
        };
        if !fits {
            return false;
        }
    }
    let living = config.states().count();
    // If at most one process is not locked, it hears from a locked process in every round from
    // `lock` on, and it has no majority in earlier rounds.
    weak.iter().filter(|weak| **weak).count() + usize::from(PROCESSES) - living <= 1
}

/// The game keeps processes within one round of each other, which must not change any valency. A
/// bivalent configuration stays bivalent with more schedules. From a univalent configuration, every
/// step of every schedule leads to another one of the same valency, or within a few steps to a
/// configuration in which the value is locked.
#[test]
fn the_round_bound_preserves_valencies() {
    let mut search = Search::new(DetectorGame::new(None), Limits::default()).run_to_end();
    let valencies = Valencies::of(search.graph());
    let encoded: Vec<Vec<u32>> =
        (0..search.graph().states()).map(|state| search.state(state)).collect();
    let numbers: BTreeSet<Vec<u32>> = encoded.iter().cloned().collect();
    let game = search.model_mut();
    for (value, only) in [(0, Valency::Zero), (1, Valency::One)] {
        let univalent = (0..).zip(&encoded).filter(|(state, _)| valencies.of_state(*state) == only);
        let mut open: Vec<Config> =
            univalent.map(|(_, encoded)| game.configs_by_key[encoded].clone()).collect();
        let mut seen: BTreeSet<Vec<u32>> = open.iter().map(key).collect();
        let (mut locked, mut outside) = (0, 0);
        while let Some(config) = open.pop() {
            assert_eq!(config.decided() & !(1 << value), 0, "the other value is decided");
            assert!(seen.len() < 20_000, "no end of configurations that are not locked");
            let most = config.states().map(State::round).max().unwrap_or(0);
            if (0..=most).any(|lock| is_locked(&config, value, lock)) {
                locked += 1;
                // The value stays locked.
                for process_event in game.enabled_events(&config) {
                    let next = game.successor(&config, process_event);
                    let most = next.states().map(State::round).max().unwrap_or(0);
                    assert!((0..=most).any(|lock| is_locked(&next, value, lock)));
                }
                continue;
            }
            outside += u32::from(!numbers.contains(&key(&config)));
            for process_event in game.enabled_events(&config) {
                let next = game.successor(&config, process_event);
                if seen.insert(key(&next)) {
                    open.push(next);
                }
            }
        }
        assert_eq!((locked, outside, seen.len()), (516, 82, 654), "the value {value}");
    }
}

/// Compares random walks over uncanonicalized configurations with the stored configurations that
/// have the same keys.
#[test]
fn equal_keys_have_equal_successors() {
    let mut search = Search::new(DetectorGame::new(None), Limits::default()).run_to_end();
    let starts: Vec<Vec<u32>> =
        search.starts().to_vec().into_iter().map(|start| search.state(start)).collect();
    let game = search.model_mut();
    let successors = |config: &Config| -> Vec<(NodeId, bool, Vec<u32>)> {
        let each = game.allowed(config).into_iter();
        let mut all: Vec<_> = each
            .map(|(process_event, next)| {
                (
                    process_event.process(),
                    matches!(process_event, ProcessEvent::Suspect(_)),
                    key(&next),
                )
            })
            .collect();
        all.sort();
        all
    };
    let (mut far, mut renamed) = (0, 0);
    for walk in 0..400u32 {
        let mut config = game.configs_by_key[&starts[walk as usize % starts.len()]].clone();
        for step in 0..80u32 {
            let canonical = &game.configs_by_key[&key(&config)];
            renamed += u32::from(canonical.messages != config.messages);
            assert_eq!(successors(&config), successors(canonical), "walk {walk}, step {step}");
            let mut all = game.allowed(&config);
            if all.is_empty() {
                break;
            }
            // A random walk decides quickly, so prefer undecided successors to reach late rounds.
            let open = |next: &Config| next.decided() == 0;
            if all.iter().any(|(_, next)| open(next)) {
                all.retain(|(_, next)| open(next));
            }
            let pick = machine::stable_hash(&(walk, step)) % all.len() as u64;
            config = all.swap_remove(pick as usize).1;
            far = far.max(config.states().map(State::round).max().unwrap_or(0));
        }
    }
    assert!(far > 20 && renamed > 1_000, "{far} rounds, {renamed} other names");
}
/// Checks the longest path to a decision from any configuration with an accurate detector. The path
/// is finite, so there is no cycle.
#[test]
fn an_accurate_detector_ends_every_run() {
    for (dead, most) in [(None, 16), (Some(NodeId(0)), 11), (Some(NodeId(2)), 11)] {
        let search = Search::new(DetectorGame::new(dead), Limits::default()).run_to_end();
        let graph = search.graph();
        let stabilized =
            |state: &u32| graph.actions(*state).all(|edge| edge.by.acting_process().is_some());
        let mut longest = vec![0; graph.states() as usize];
        for _ in 0..=most + 1 {
            for state in (0..graph.states()).filter(stabilized) {
                let next = graph.actions(state).map(|edge| longest[edge.to as usize] + 1);
                longest[state as usize] = next.max().unwrap_or(0);
                let is_stuck = graph.actions(state).next().is_none();
                assert!(!is_stuck || graph.decided(state) != 0, "it is blocked");
            }
        }
        let found = (0..graph.states()).filter(stabilized).map(|state| longest[state as usize]);
        assert_eq!(found.max(), Some(most), "{dead:?}");
    }
}
