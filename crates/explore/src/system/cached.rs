//! Expands a configuration from cached steps only, so that threads can share one system.
//!
//! The actions and their order are the same as in the module `actions`. A test compares the two on
//! every model of the catalogue.

use super::actions::LOSS_COUNT_SHIFT;
use super::steps::{CachedStep, StepKey};
use super::{Change, System};
use crate::model::{Actor, SharedModel, Successors};
use crate::process::Process;
use crate::view::{Disposition, View};
use machine::{Machine, NodeId, NodeSet};

impl<M: Machine, V: View<M>> SharedModel for System<M, V>
where
    Self: Send + Sync,
{
    fn expand_cached(&self, words: &[u32], out: &mut Successors) -> Option<()> {
        let all = self.processes(words);
        if self.stop_when_decided && self.decided(words) != 0 || self.view().is_over(&all) {
            return Some(());
        }
        let next = Vec::with_capacity(2 * words.len());
        let mut expansion = CachedExpansion { system: self, words, out, next };
        expansion.deliveries()?;
        expansion.timeouts(&all)?;
        expansion.crashes()?;
        expansion.losses()
    }
}

/// The expansion of one configuration.
struct CachedExpansion<'a, M: Machine, V> {
    system: &'a System<M, V>,
    words: &'a [u32],
    out: &'a mut Successors,
    next: Vec<u32>,
}

/// Iterates over the distinct messages of a sorted list, each with the index of its first
/// occurrence.
fn distinct(messages: &[u32]) -> impl Iterator<Item = (usize, u32)> {
    debug_assert!(messages.is_sorted());
    let all = messages.iter().copied().enumerate();
    all.filter(|(at, message)| *at == 0 || messages[at - 1] != *message)
}

impl<M: Machine, V: View<M>> CachedExpansion<'_, M, V> {
    fn deliveries(&mut self) -> Option<()> {
        let (System { steps, nodes, .. }, words) = (self.system, self.words);
        for (at, message) in distinct(&words[1 + nodes..]) {
            let to = steps.receiver(message);
            debug_assert!(to.index() < *nodes, "{to} is not in the system");
            let cached = steps.cached_step(words[1 + to.index()], StepKey::Deliver(message))?;
            if cached.disposition == Disposition::Now {
                self.outcomes(to, cached, Some(at))?;
            }
        }
        Some(())
    }

    fn timeouts(&mut self, all: &[&Process<M>]) -> Option<()> {
        let steps = &self.system.steps;
        for (node, process) in (0..).map(NodeId).zip(all) {
            let Process::Up(state, timers) = process else { continue };
            for &timer in timers {
                if steps.view().may_time_out(node, state, timer, all) {
                    let cached = steps.cached_timeout(self.words[1 + node.index()], timer)?;
                    self.outcomes(node, cached, None)?;
                }
            }
        }
        Some(())
    }

    fn crashes(&mut self) -> Option<()> {
        let (System { steps, nodes, faults, .. }, words) = (self.system, self.words);
        let (front, messages) = words.split_at(1 + nodes);
        for node in faults.among.intersection(NodeSet::first(*nodes)).iter() {
            let before = words[1 + node.index()];
            if !steps.info(before).is_up {
                if faults.recover {
                    self.outcomes(node, steps.cached_step(before, StepKey::Boot)?, None)?;
                }
            } else if words[0] & 255 < u32::from(faults.crashes) {
                let process = steps.outcome(steps.cached_step(before, StepKey::Crash)?, 0)?.process;
                debug_assert!(!steps.info(process).is_up);
                let (fault_counts, by) = (words[0] + 1, Actor::ENVIRONMENT);
                let crash =
                    Change { words, fault_counts, node, process, consumed: None, sent: &[], by };
                self.push(crash)?;
                if let Some(sent) = steps
                    .undelivered_boot_messages(before, messages)
                    .filter(|sent| !sent.is_empty())
                {
                    let others = messages.iter().filter(|message| !sent.contains(message));
                    let words: Vec<u32> = front.iter().chain(others).copied().collect();
                    self.push(Change { words: &words, ..crash })?;
                }
            }
        }
        Some(())
    }

    fn losses(&mut self) -> Option<()> {
        let (System { steps, nodes, faults, .. }, words) = (self.system, self.words);
        if words[0] >> LOSS_COUNT_SHIFT >= u32::from(faults.losses) {
            return Some(());
        }
        let (fault_counts, by) = (words[0] + (1 << LOSS_COUNT_SHIFT), Actor::ENVIRONMENT);
        distinct(&words[1 + nodes..]).try_for_each(|(at, message)| {
            let node = steps.receiver(message);
            let process = words[1 + node.index()];
            self.push(Change {
                words,
                fault_counts,
                node,
                process,
                consumed: Some(at),
                sent: &[],
                by,
            })
        })
    }

    fn outcomes(
        &mut self,
        node: NodeId,
        cached: CachedStep,
        consumed: Option<usize>,
    ) -> Option<()> {
        let (steps, words) = (&self.system.steps, self.words);
        let mut by = Actor::process(node.0);
        for outcome in (0..).map_while(|index| steps.outcome(cached, index)) {
            let (process, sent) = (outcome.process, steps.sent(outcome));
            self.push(Change { words, fault_counts: words[0], node, process, consumed, sent, by })?;
            by = by.alternative();
        }
        Some(())
    }

    fn push(&mut self, change: Change<'_>) -> Option<()> {
        let Change { words, fault_counts, node, process, consumed, sent, by } = change;
        let (steps, nodes, next) = (&self.system.steps, self.system.nodes, &mut self.next);
        next.clear();
        next.extend_from_slice(&words[..=nodes]);
        (next[0], next[1 + node.index()]) = (fault_counts, process);
        for (at, &message) in words[1 + nodes..].iter().chain(sent).enumerate() {
            let is_for_other_process =
                1 + nodes + at < words.len() && steps.receiver(message) != node;
            if Some(at) != consumed
                && (is_for_other_process || steps.cached_readable(message, &next[1..=nodes])?)
            {
                next.push(message);
            }
        }
        let rounds = steps.excess_rounds(&next[1..=nodes]);
        if rounds > 0 {
            for (at, word) in next[1..].iter_mut().enumerate() {
                *word = steps.cached_shift(*word, at < nodes, rounds)?;
            }
        }
        // Compaction interns new messages, which requires mutable access to the cache.
        if steps.is_compactable(&next[1 + nodes..]) && steps.straggler(&next[1..=nodes]).is_some() {
            return None;
        }
        next[1 + nodes..].sort_unstable();
        debug_assert!(next.len() > nodes && next[0] == fault_counts);
        self.out.push(next, by.shifted(rounds.min(3)));
        Some(())
    }
}
