//! Read-only access to the step cache. Each lookup returns `None` if the step is not cached.

use super::{Known, Steps, UNKNOWN, What, Who};
use crate::view::View;
use machine::Machine;

pub fn boot_key(who: Who) -> u64 {
    u64::from(who.machine) << 8 | u64::from(who.node.0)
}

pub fn shift_key(number: u32, is_process: bool, rounds: u32) -> u64 {
    u64::from(number) << 32 | u64::from(rounds) << 1 | u64::from(is_process)
}

impl<M: Machine, V: View<M>> Steps<M, V> {
    pub fn known_step(&self, process: u32, what: What) -> Option<Known> {
        let known = self.asked(process, self.code(what));
        (known != UNKNOWN).then(|| self.known[(known >> 1) as usize])
    }

    pub fn known_timeout(&self, process: u32, timer: M::Timer) -> Option<Known> {
        self.known_step(process, What::Timeout(self.timers.get(&timer)?))
    }

    pub fn known_readable(&self, message: u32, processes: &[u32]) -> Option<bool> {
        let to = processes[self.receiver(message).index()];
        let known = self.asked(to, self.code(What::Deliver(message)));
        (known != UNKNOWN).then_some(known & 1 == 0)
    }

    pub fn known_shift(&self, number: u32, is_process: bool, rounds: u32) -> Option<u32> {
        self.shifted.get(shift_key(number, is_process, rounds))
    }

    /// Returns the first messages of a process that has only just started, if none of them has
    /// arrived.
    pub fn unheard(&self, process: u32, messages: &[u32]) -> Option<&[u32]> {
        let who = self.processes.value(process).0;
        for machine in 0..self.machines() {
            let boot = self.boots.get(boot_key(Who { machine, ..who }));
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
