//! Export of the client history for external checkers. Each read has the value that the built-in
//! checker used.

use super::judge::Asked;
use super::record::Record;
use super::words;
use figure::{Access, Happened, Told};
use machine::Time;
use protocols::store::client::{ClientNote, Op, Outcome};
use std::collections::BTreeMap;

/// Returns the invocations and returns in time order. Clients are numbered from 0, by subtracting
/// `servers` from their process ids.
pub fn history(record: &Record, asked: &[Asked], servers: u32) -> Vec<Happened> {
    let by_id: BTreeMap<_, _> = asked.iter().rev().map(|asked| (asked.id, asked)).collect();
    let event = |(at, note): &(Time, ClientNote)| {
        let (ClientNote::Invoked(id, _) | ClientNote::Returned(id, _)) = note;
        let asked = by_id.get(id)?;
        let returned = matches!(note, ClientNote::Returned(..)).then_some(asked.outcome).flatten();
        Some(happened(*at, asked, returned, servers))
    };
    record.history.iter().filter_map(event).collect()
}

/// The beginning of an operation, or how it ended.
fn happened(at: Time, asked: &Asked, outcome: Option<Outcome>, servers: u32) -> Happened {
    let (f, key, written) = match asked.op {
        Op::Read(key) => (Access::Read, key, None),
        Op::Write(key, value) => (Access::Write, key, Some(value)),
    };
    let (told, value) = match outcome {
        None => (Told::Invoke, written),
        Some(Outcome::Written) => (Told::Ok, written),
        Some(Outcome::Read(value, _)) => (Told::Ok, Some(value).filter(|value| *value != 0)),
        Some(Outcome::Refused) => (Told::Fail, written),
        Some(Outcome::Unknown) => (Told::Info, written),
    };
    let process = u32::from(asked.id.client.0) - servers;
    Happened { at, process, told, f, key: words::key(key), value }
}
