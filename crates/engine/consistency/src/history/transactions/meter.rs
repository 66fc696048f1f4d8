//! Counts the work and the memory of a check, and pauses the check at the end of each slice.
//!
//! The phases of the checker are `async` functions, used only as coroutines. Each long loop awaits
//! [`Meter::spend`], and `IsolationChecker::advance` polls the whole check once for each *slice* of
//! steps. An *attempt* is one try at deciding a level, with its own limit. It may span many slices.

use machine::Limit;
use std::cell::Cell;
use std::future::poll_fn;
use std::task::Poll;

pub(super) struct Meter {
    steps: Cell<u64>,
    /// The step at which the current slice ends.
    pause_at: Cell<u64>,
    /// The step at which the current attempt is abandoned.
    give_up_at: Cell<u64>,
    /// The bytes that remain of the memory budget.
    bytes: Cell<u64>,
}

impl Meter {
    pub(super) fn new(bytes: u64) -> Self {
        Self {
            steps: 0.into(),
            pause_at: 0.into(),
            give_up_at: u64::MAX.into(),
            bytes: bytes.into(),
        }
    }

    pub(super) fn steps(&self) -> u64 {
        self.steps.get()
    }

    pub(super) fn start_slice(&self, steps: u64) {
        self.pause_at.set(self.steps().saturating_add(steps));
    }

    pub(super) fn start_attempt(&self, steps: u64) {
        self.give_up_at.set(self.steps().saturating_add(steps));
    }

    /// Counts steps. The future is pending if the slice is over, and fails if the attempt is over.
    #[inline]
    pub(super) fn spend(&self, steps: usize) -> impl Future<Output = Result<(), Limit>> {
        self.steps.set(self.steps() + steps as u64);
        poll_fn(|_| match self.steps() {
            steps if steps > self.give_up_at.get() => Poll::Ready(Err(Limit::Steps)),
            steps if steps >= self.pause_at.get() => Poll::Pending,
            _ => Poll::Ready(Ok(())),
        })
    }

    pub(super) fn set_bytes(&self, bytes: u64) {
        self.bytes.set(bytes);
    }

    /// Takes memory from the budget for the rest of the check.
    pub(super) fn reserve(&self, bytes: u64) -> Result<(), Limit> {
        self.bytes.set(self.bytes.get().checked_sub(bytes).ok_or(Limit::Memory)?);
        Ok(())
    }

    /// Fails if the temporary data of an attempt exceed what remains of the budget.
    pub(super) fn fits(&self, bytes: usize) -> Result<(), Limit> {
        if bytes as u64 <= self.bytes.get() { Ok(()) } else { Err(Limit::Memory) }
    }
}
