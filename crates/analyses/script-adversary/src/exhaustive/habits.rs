//! Names the habits of a script that make the model checker's search large.

use super::reduction::DeadMessages;
use crate::protocol::Protocol;
use crate::value::Value;
use i18n::tr;
use machine::stable_hash;
use std::collections::{BTreeMap, BTreeSet};

/// The number of different values from which a field of the state is worth a mention.
const MANY_VALUES: usize = 12;

/// The values that one field of the state has had.
#[derive(Default)]
struct Field {
    hashes: BTreeSet<u64>,
    is_collection: bool,
}

/// Returns one piece of advice for each habit that an unfinished search has met.
pub fn advice(protocol: &Protocol, seen: &DeadMessages) -> Vec<String> {
    let mut fields: BTreeMap<&str, Field> = BTreeMap::new();
    for state in seen.states_of(0) {
        let Value::Map(entries) = protocol.value(state) else { continue };
        for (name, value) in entries {
            let field = fields.entry(name).or_default();
            field.hashes.insert(stable_hash(value));
            field.is_collection |= matches!(value, Value::List(_) | Value::Map(_));
        }
    }
    let widest = fields.iter().max_by_key(|(_, field)| field.hashes.len());
    let widest = widest.filter(|(_, field)| field.hashes.len() >= MANY_VALUES);
    let about_field = widest.map(|(name, field)| {
        let count = field.hashes.len();
        match field.is_collection {
            true => {
                tr!("The field {name} takes {count} different values at one node. The search is \
                 smaller if a script keeps only what it still needs, in a fixed order, and clears \
                 the rest.")
            }
            false => {
                tr!("The field {name} takes {count} different values at one node. The search is \
                 smaller if a counter changes only when the protocol needs it to.")
            }
        }
    });
    let about_messages = protocol.has_sent_to_itself().then(|| {
        tr!("A node sends messages to itself, and each can be delayed. The search is smaller if \
             the node handles them at once, as in this.on_message(me(), message).")
        .to_owned()
    });
    about_field.into_iter().chain(about_messages).collect()
}
