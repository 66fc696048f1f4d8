//! Counts a script's operations, and stops a handler at its limit or at the search's deadline.
//!
//! Rhai has its own count, but gives each callback a copy of it and discards that copy afterwards.
//! The meter adds those operations back. The comparisons inside `contains`, `==` and `to_string`
//! run no code of the script, so they count as work of the search, but not toward the limit.

use crate::limits;
use std::cell::Cell;

/// The number of operations between two questions whether the deadline has passed.
const DEADLINE_INTERVAL: u64 = 64;

/// Returns true once the time for a search is over.
pub type Deadline = Box<dyn Fn() -> bool>;

/// The operation counts of one script.
#[derive(Default)]
pub struct Meter {
    /// The operations of all calls of all handlers.
    total: Cell<u64>,
    /// Rhai's count for the running handler.
    count: Cell<u64>,
    /// The operations of the running handler's finished callbacks, which `count` lacks.
    in_callbacks: Cell<u64>,
    deadline: Option<Deadline>,
    is_interrupted: Cell<bool>,
}

impl Meter {
    /// Returns a meter that fails every handler once the deadline has passed.
    pub fn with_deadline(deadline: Deadline) -> Self {
        Self { deadline: Some(deadline), ..Self::default() }
    }

    pub fn total(&self) -> u64 {
        self.total.get()
    }

    /// Returns the operations of the running handler so far.
    pub fn in_handler(&self) -> u64 {
        self.count.get() + self.in_callbacks.get()
    }

    /// Returns true if the deadline has stopped a handler.
    pub fn is_interrupted(&self) -> bool {
        self.is_interrupted.get()
    }

    pub fn start_handler(&self) {
        self.count.set(0);
        self.in_callbacks.set(0);
    }

    /// Takes back the operations since an earlier [`total`](Self::total), so that a handler that is
    /// repeated counts once.
    pub fn rewind_to(&self, total: u64) {
        self.total.set(total);
    }

    /// Records an operation, given Rhai's count. Returns false if the handler must stop.
    pub fn record(&self, count: u64) -> bool {
        self.count.set(count);
        self.record_work();
        self.in_handler() <= limits::OPERATIONS && !self.is_interrupted()
    }

    /// Records an operation that does not count toward the handler's limit.
    pub fn record_work(&self) {
        self.total.set(self.total() + 1);
        let is_due = self.total().is_multiple_of(DEADLINE_INTERVAL);
        if is_due && self.deadline.as_ref().is_some_and(|has_passed| has_passed()) {
            self.is_interrupted.set(true);
        }
    }

    /// Runs a callback, and charges its operations to the running handler.
    pub fn charge<T>(&self, callback: impl FnOnce() -> T) -> T {
        let before = self.count.get();
        let result = callback();
        let used = self.count.replace(before).saturating_sub(before);
        self.in_callbacks.set(self.in_callbacks.get() + used);
        result
    }
}
