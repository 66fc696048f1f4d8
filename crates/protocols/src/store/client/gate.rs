//! What a home replica remembers of writes, so that a refusal stays one.

use super::OpId;
use machine::NodeId;
use std::cmp::Ordering;

/// The last write of a client that its home replica took in, on disk. A write that was refused
/// must not be executed when the network delivers a copy of its request later, and one that was
/// passed on cannot be refused any more.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Gate {
    client: NodeId,
    number: u32,
    refused: bool,
}

/// What a home replica does with a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Admission {
    /// Passes it on.
    Pass,
    /// Refuses it.
    Refuse,
    /// Says nothing: it cannot pass it on, and a copy of it may be under way.
    Ignore,
}

/// Looks a write up that the home replica can pass on or not, and remembers a new one.
pub(crate) fn admit(gates: &mut Vec<Gate>, id: OpId, passes: bool) -> Admission {
    let new = Gate { client: id.client, number: id.number, refused: !passes };
    let at = match gates.binary_search_by_key(&id.client, |gate| gate.client) {
        Ok(at) => at,
        Err(at) => {
            gates.insert(at, Gate { number: 0, ..new });
            debug_assert!(gates.is_sorted_by(|a, b| a.client < b.client), "one gate a client");
            at
        }
    };
    let gate = &mut gates[at];
    let order = id.number.cmp(&gate.number);
    if order == Ordering::Greater {
        *gate = new;
    }
    match order {
        Ordering::Less => Admission::Ignore,
        _ if gate.refused => Admission::Refuse,
        _ if passes => Admission::Pass,
        _ => Admission::Ignore,
    }
}
