//! Converts the clients' notes to [facts](Fact).

use crate::cluster::NEVER_WRITTEN;
use diagram_kit::parts::text::key;
use figure::{Fact, FactKind};
use protocols::store::client::{ClientNote, Op, Outcome};

/// Returns the fact of a client's request or response.
pub fn fact(note: ClientNote) -> Fact {
    match note {
        ClientNote::Invoked(_, Op::Read(name)) => {
            Fact::new(FactKind::ReadStart).with("key", key(name))
        }
        ClientNote::Invoked(_, Op::Write(name, value)) => {
            Fact::new(FactKind::WriteStart).with("key", key(name)).with("value", value)
        }
        ClientNote::Returned(_, Outcome::Read(NEVER_WRITTEN, _)) => {
            Fact::new(FactKind::Read).with("value", "none")
        }
        ClientNote::Returned(_, Outcome::Read(value, siblings)) if siblings <= 1 => {
            Fact::new(FactKind::Read).with("value", value)
        }
        ClientNote::Returned(_, Outcome::Read(_, siblings)) => {
            Fact::new(FactKind::Read).with("siblings", siblings)
        }
        ClientNote::Returned(_, Outcome::Written) => Fact::new(FactKind::Written),
        ClientNote::Returned(_, Outcome::Refused) => Fact::new(FactKind::Refused),
        ClientNote::Returned(_, Outcome::Unknown) => Fact::new(FactKind::NoAnswer),
    }
}
