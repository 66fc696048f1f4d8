//! Admission of writes at a home replica, which ensures that a refused write is never executed.

use super::OpId;
use machine::NodeId;
use std::cmp::Ordering;

/// The last write that a home replica received from a client, stored on disk. A refused write must
/// not be executed if the network later delivers a duplicate of the request. A write that was
/// already forwarded can no longer be refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct AdmissionRecord {
    client: NodeId,
    number: u32,
    refused: bool,
}

/// A home replica's decision about a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Admission {
    /// Forward the write.
    Pass,
    /// Refuse the write.
    Refuse,
    /// Do not respond. The write cannot be forwarded now, but a duplicate may be in progress.
    Ignore,
}

/// Decides whether to admit a write, and records the write if it is new. `can_forward` is true if
/// the home replica can forward writes at present.
pub(crate) fn admit(records: &mut Vec<AdmissionRecord>, id: OpId, can_forward: bool) -> Admission {
    let new = AdmissionRecord { client: id.client, number: id.number, refused: !can_forward };
    let index = match records.binary_search_by_key(&id.client, |record| record.client) {
        Ok(index) => index,
        Err(index) => {
            // Operation numbers start at 1, so the write counts as new below.
            records.insert(index, AdmissionRecord { number: 0, ..new });
            debug_assert!(
                records.is_sorted_by(|a, b| a.client < b.client),
                "one record per client"
            );
            index
        }
    };
    let record = &mut records[index];
    let order = id.number.cmp(&record.number);
    if order == Ordering::Greater {
        *record = new;
    }
    match order {
        // The client has already moved on to a later write.
        Ordering::Less => Admission::Ignore,
        _ if record.refused => Admission::Refuse,
        _ if can_forward => Admission::Pass,
        _ => Admission::Ignore,
    }
}
