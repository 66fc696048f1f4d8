//! The notation that the pictures of all consensus protocols share.
//!
//! A node's own proposal or vote is hollow. A value that is up for a decision is pale, and a
//! decision is solid. Both are green for 0 and orange for 1. "?" reports that there is no majority.

use figure::sketch::{Fill, Value};
use i18n::tr;
use protocols::consensus::Bit;
use protocols::consensus::ben_or::{Msg, Payload};
use scene::Color;

/// Formats a value, which an author can name.
pub fn bit(value: Bit) -> String {
    figure::names::value::marked(&value.to_string())
}

/// Returns the colour of a value. Set agreement and Paxos have further values besides 0 and 1.
/// The values from 1 to 5 have different colours, and that of 4 is the default.
pub fn tint(value: Bit) -> Option<Color> {
    [Color::Green, Color::Orange, Color::Purple, Color::Cyan].get(usize::from(value % 5)).copied()
}

/// Returns the circle of a value.
pub fn circle(value: Bit, fill: Fill) -> Value {
    Value { text: bit(value), fill, tint: tint(value) }
}

/// Returns the circle and the words of a vote in a protocol without rounds.
pub fn proposal(value: Bit) -> (Value, String) {
    (circle(value, Fill::Hollow), tr!("proposal {value}", value = bit(value)))
}

/// Returns the circle and the words of a vote in a round.
pub fn vote(value: Bit, round: u32) -> (Value, String) {
    (circle(value, Fill::Hollow), tr!("vote {value}, round {round}", value = bit(value)))
}

/// Returns the circle and the words of a message of Ben-Or's protocol, whose two phases are called
/// votes and reports here. The dealer of a common coin is not drawn, and nor are its messages.
pub fn ben_or(Msg { round, payload }: Msg) -> Option<(Value, String)> {
    Some(match payload {
        Payload::Report(value) => vote(value, round),
        Payload::Proposal(Some(value)) => {
            (circle(value, Fill::Pale), tr!("report {value}", value = bit(value)))
        }
        Payload::Proposal(None) => (Value::new("?", Fill::Hollow), tr!("no majority").to_owned()),
        Payload::Coin(_) | Payload::CoinRequest => return None,
    })
}

/// Returns the state of a node that votes: its round, if the protocol has rounds, and the votes of
/// other nodes that it has heard in time.
pub fn heard(round: Option<u32>, votes: impl Iterator<Item = Bit>) -> String {
    let votes = votes.map(bit).collect::<Vec<_>>().join(", ");
    match (round, votes.is_empty()) {
        (None, true) => String::new(),
        (None, false) => tr!("heard {votes}"),
        (Some(number), true) => tr!("round {number}"),
        (Some(number), false) => tr!("round {number}: heard {votes}"),
    }
}
