//! The code that the products without a leader share. In these, every replica accepts writes.

use super::{ClockBound, Profile};
use protocols::store::dynamo::Dynamo;

/// Returns the profile of a `store` with three servers, apart from its timers.
pub(super) fn profile(store: &Dynamo) -> Profile {
    // An isolated server accepts writes, and the other side answers reads without them.
    let is_available = store.servers_needed(true, 2) <= 1 && store.servers_needed(false, 1) <= 2;
    Profile { clocks: ClockBound::Unbounded, is_available, is_fast: true, ..Profile::BASE }
}
