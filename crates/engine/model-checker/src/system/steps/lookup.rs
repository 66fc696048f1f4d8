//! Read-only access to the step cache. Each lookup returns `None` if the step is not cached.

use super::{CachedStep, ProcessKey, StepCache, StepKey, UNCACHED, WordKind};
use crate::view::View;
use machine::Machine;

/// Packs a process key into a key of the cache of first steps.
pub fn boot_key(process_key: ProcessKey) -> u64 {
    u64::from(process_key.machine) << 8 | u64::from(process_key.node.0)
}

/// Packs the arguments of [`StepCache::shifted`] into a key of its cache.
pub fn shift_key(number: u32, kind: WordKind, rounds: u32) -> u64 {
    let is_process = kind == WordKind::Process;
    u64::from(number) << 32 | u64::from(rounds) << 1 | u64::from(is_process)
}

impl<M: Machine, V: View<M>> StepCache<M, V> {
    pub fn cached_step(&self, process: u32, step_key: StepKey) -> Option<CachedStep> {
        let entry = self.row_entry(process, self.column(step_key));
        (entry != UNCACHED).then(|| self.cached_steps[entry.step_index()])
    }

    pub fn cached_timeout(&self, process: u32, timer: M::Timer) -> Option<CachedStep> {
        self.cached_step(process, StepKey::Timeout(self.timers.get(&timer)?))
    }

    pub fn cached_readable(&self, message: u32, processes: &[u32]) -> Option<bool> {
        let to = processes[self.receiver(message).index()];
        let entry = self.row_entry(to, self.column(StepKey::Deliver(message)));
        (entry != UNCACHED).then_some(entry.is_readable())
    }

    pub fn cached_shift(&self, number: u32, kind: WordKind, rounds: u32) -> Option<u32> {
        self.shifted.get(shift_key(number, kind, rounds))
    }

    /// Returns the first messages of a process that has only just started, if none of them has
    /// arrived.
    pub fn undelivered_boot_messages(&self, process: u32, messages: &[u32]) -> Option<&[u32]> {
        let (process_key, _) = *self.processes.value(process);
        // Interning may have erased which machine started the process, so try them all.
        for machine in 0..self.machines() {
            let boot = self.boots.get(boot_key(ProcessKey { machine, ..process_key }));
            debug_assert!(boot.is_some(), "the initial configurations have started every machine");
            for outcome in &self.outcomes[boot?.first as usize..boot?.end as usize] {
                let sent = self.sent(*outcome);
                if outcome.process == process && sent.iter().all(|sent| messages.contains(sent)) {
                    return Some(sent);
                }
            }
        }
        None
    }
}
