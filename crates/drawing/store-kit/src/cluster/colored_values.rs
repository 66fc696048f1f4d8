//! The values of a store that have a colour in its picture.

use super::analysis::{ClientOperation, newest_value};
use super::store::SHOWN_KEY;
use super::text::assignment;
use figure::{ColoredValue, ValueRole};
use machine::{NodeSet, Time};
use protocols::store::client::{Op, Outcome};

/// The number of recent operations among which each client's latest one is sought.
const RECENT: usize = 64;

/// Returns the newest value, and the result of each client's latest operation if it is a stale read.
pub fn at(operations: &[ClientOperation], now: Time) -> Vec<ColoredValue> {
    let colored = |value, role| ColoredValue { text: assignment(SHOWN_KEY, value), role };
    let newest = newest_value(operations, now);
    let mut values = Vec::from_iter(newest.map(|value| colored(value, ValueRole::Newest)));
    let begun = &operations[..operations.partition_point(|operation| operation.invoked <= now)];
    let mut clients = NodeSet::default();
    for operation in begun.iter().rev().take(RECENT) {
        if !clients.contains(operation.id.client)
            && let (Op::Read(SHOWN_KEY), Some(Outcome::Read(value, ..))) =
                (operation.op, operation.ended_by(now))
            && operation.is_old_read()
            && Some(value) != newest
        {
            values.push(colored(value, ValueRole::Stale));
        }
        clients.insert(operation.id.client);
    }
    values
}
