//! A store's client in a picture, with its name and its latest operation.

use crate::cluster::{ClientOperation, SHOWN_KEY, newest_value, text};
use diagram_kit::network::{Actor, Body, ClientBody};
use diagram_kit::parts::text::attributes;
use figure::RunTarget;
use figure::names::node::marked;
use i18n::tr;
use machine::{NodeId, Time};
use protocols::store::client::{Op, Outcome, Value};
use scene::{Color, Rect};

/// Returns a client's latest operation as of `now`.
pub fn latest_operation(
    all: &[ClientOperation],
    client: NodeId,
    now: Time,
) -> Option<&ClientOperation> {
    all[..all.partition_point(|operation| operation.invoked <= now)]
        .iter()
        .rfind(|operation| operation.id.client == client)
}

/// Returns the colour of an operation: red if it has failed or was stale, and blue if it has
/// written or read the `newest` value.
pub fn operation_color(operation: &ClientOperation, newest: Option<Value>, now: Time) -> Color {
    match (operation.op, operation.ended_by(now)) {
        (_, Some(Outcome::Refused | Outcome::Unknown)) => Color::Red,
        (_, Some(_)) if operation.is_old_read() || operation.returns_forgery() => Color::Red,
        (Op::Write(SHOWN_KEY, value), _) | (Op::Read(SHOWN_KEY), Some(Outcome::Read(value, _)))
            if Some(value) == newest =>
        {
            Color::Blue
        }
        (Op::Write(SHOWN_KEY, _), None) if !operation.is_stored_by(now) => Color::Blue,
        _ => Color::Ink,
    }
}

/// Returns the wordings of an operation's progress or outcome, longest first.
fn activity(operation: &ClientOperation, now: Time) -> [String; 2] {
    let with_key = |value: String| match operation.op.key() {
        SHOWN_KEY => value,
        key => format!("{}={value}", text::key(key)),
    };
    let value = with_key(match operation.op {
        Op::Write(_, value) => text::value(value),
        Op::Read(_) => text::values_read(operation, tr!("value" => "nothing")),
    });
    let (long, short) = match (operation.op, operation.ended_by(now)) {
        (Op::Read(_), None) => (tr!("reading…").to_owned(), tr!("request" => "read")),
        (Op::Write(..), None) => (tr!("writing {value}…"), tr!("request" => "write")),
        (_, Some(Outcome::Refused)) => (tr!("refused").to_owned(), ""),
        (_, Some(Outcome::Unknown)) => (tr!("no answer").to_owned(), "?"),
        (_, Some(Outcome::Written)) => (tr!("wrote {value}"), tr!("message" => "ok")),
        _ if operation.returns_forgery() => (tr!("got {value}: forged"), tr!("forged")),
        _ if operation.stale.is_some() => (tr!("got {value}: stale"), tr!("stale")),
        _ if operation.inversion.is_some() => (tr!("got {value}: older"), tr!("older")),
        _ => (tr!("got {value}"), &*value),
    };
    [long, short.to_owned()]
}

/// The box of one client.
pub struct ClientBox {
    /// The wordings of the client's latest operation, longest first.
    pub activity: [String; 2],
    /// The colour of that operation.
    pub color: Color,
}

impl ClientBox {
    /// Creates the box of `client` as of `now`, from the operations of all clients.
    pub fn new(operations: &[ClientOperation], client: NodeId, now: Time) -> Self {
        let latest = latest_operation(operations, client, now).filter(|it| !it.is_preparation());
        let Some(latest) = latest else {
            return Self { activity: Default::default(), color: Color::Muted };
        };
        let color = operation_color(latest, newest_value(operations, now), now);
        Self { activity: activity(latest, now), color }
    }

    /// Returns the accessible name of the box, given the client's name and its home replica.
    pub fn label(&self, name: &str, home: NodeId) -> String {
        attributes(&[name, &tr!("connected to {home}", home = marked(home)), &self.activity[0]])
    }

    /// Returns the client for the painter of networks. `names` has its name, and its id.
    pub fn actor(&self, (id, room): (NodeId, Rect), names: [&str; 2], label: String) -> Actor {
        let (captions, outcome) = (names.map(str::to_owned).to_vec(), self.activity.to_vec());
        let body = Body::Client(ClientBody { room, captions, outcome, color: self.color });
        let (target, name) = (RunTarget::Process(names[1]).into(), names[0].to_owned());
        Actor { id, target, name, label, symbol: "client", body }
    }
}
