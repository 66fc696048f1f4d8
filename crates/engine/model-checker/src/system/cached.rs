//! Expands a configuration from cached steps only, so that threads can share one system.
//!
//! The actions and their order are the same as in the module `actions`. A test compares the two on
//! every model of the catalogue. Every method returns `None` as soon as it misses the cache.
//!
//! In a configuration, `words[0]` counts the faults so far. One word per process follows, and then
//! the sorted messages in flight. A step has several *outcomes* if it makes random choices.

use super::actions::{CRASH_COUNT_MASK, LOSS_COUNT_SHIFT};
use super::steps::{CachedStep, StepKey, WordKind};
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
        let processes = self.processes(words);
        let stopped = self.stop_when_decided && self.decided(words) != 0;
        if stopped || self.view().is_over(&processes) {
            return Some(());
        }
        let next = Vec::with_capacity(2 * words.len());
        let mut expansion = CachedExpansion { system: self, words, out, next };
        expansion.deliveries()?;
        expansion.timeouts(&processes)?;
        expansion.crashes()?;
        expansion.losses()
    }
}

/// The expansion of one configuration.
struct CachedExpansion<'a, M: Machine, V> {
    system: &'a System<M, V>,
    words: &'a [u32],
    out: &'a mut Successors,
    /// A reused buffer for the successor that is being built.
    next: Vec<u32>,
}

/// Iterates over the distinct messages of a sorted list, each with the index of its first
/// occurrence.
fn distinct(messages: &[u32]) -> impl Iterator<Item = (usize, u32)> {
    debug_assert!(messages.is_sorted());
    let all = messages.iter().copied().enumerate();
    all.filter(|(index, message)| *index == 0 || messages[index - 1] != *message)
}

impl<M: Machine, V: View<M>> CachedExpansion<'_, M, V> {
    fn deliveries(&mut self) -> Option<()> {
        let (System { steps, nodes, .. }, words) = (self.system, self.words);
        for (index, message) in distinct(&words[1 + nodes..]) {
            let to = steps.receiver(message);
            debug_assert!(to.index() < *nodes, "{to} is not in the system");
            let cached = steps.cached_step(words[1 + to.index()], StepKey::Deliver(message))?;
            if cached.disposition == Disposition::Now {
                self.outcomes(to, cached, Some(index))?;
            }
        }
        Some(())
    }

    fn timeouts(&mut self, processes: &[&Process<M>]) -> Option<()> {
        let steps = &self.system.steps;
        for (node, process) in (0..).map(NodeId).zip(processes) {
            let Process::Up(state, timers) = process else { continue };
            for &timer in timers {
                if steps.view().may_time_out(node, state, timer, processes) {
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
            } else if words[0] & CRASH_COUNT_MASK < u32::from(faults.crashes) {
                let process = steps.outcome(steps.cached_step(before, StepKey::Crash)?, 0)?.process;
                debug_assert!(!steps.info(process).is_up);
                let (fault_counts, by) = (words[0] + 1, Actor::ENVIRONMENT);
                let crash =
                    Change { words, fault_counts, node, process, consumed: None, sent: &[], by };
                self.push(crash)?;
                // A process that nobody has heard from may also have been down from the start.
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
        distinct(&words[1 + nodes..]).try_for_each(|(index, message)| {
            let node = steps.receiver(message);
            let process = words[1 + node.index()];
            self.push(Change {
                words,
                fault_counts,
                node,
                process,
                consumed: Some(index),
                sent: &[],
                by,
            })
        })
    }

    /// Pushes one successor for each outcome of a step. `consumed` is the index of the delivered
    /// message.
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
        // Keep the messages that can still be read. An old message to an unchanged process needs
        // no new check.
        for (index, &message) in words[1 + nodes..].iter().chain(sent).enumerate() {
            let is_old = 1 + nodes + index < words.len();
            let is_unaffected = is_old && steps.receiver(message) != node;
            if Some(index) != consumed
                && (is_unaffected || steps.cached_readable(message, &next[1..=nodes])?)
            {
                next.push(message);
            }
        }
        // Lower all round numbers, so that configurations that differ only by an offset are merged.
        let rounds = steps.excess_rounds(&next[1..=nodes]);
        if rounds > 0 {
            for (index, word) in next[1..].iter_mut().enumerate() {
                let kind = if index < nodes { WordKind::Process } else { WordKind::Message };
                *word = steps.cached_shift(*word, kind, rounds)?;
            }
        }
        // Compacting the backlog of a lagging process interns messages, which mutates the cache.
        if steps.is_compactable(&next[1 + nodes..]) && steps.straggler(&next[1..=nodes]).is_some() {
            return None;
        }
        next[1 + nodes..].sort_unstable();
        debug_assert!(next.len() > nodes && next[0] == fault_counts);
        self.out.push(next, by.shifted(rounds.min(Actor::ROUNDS_MAX)));
        Some(())
    }
}
