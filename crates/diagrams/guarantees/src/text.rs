//! The label of a register's content, and tooltips for services and for call contexts,
//! the metadata that a call carries.

use super::chain::ServiceKind;
use super::compose::{Composition, Graph};
use diagram_kit::parts::text::{name, series};
use figure::sentences;
use i18n::tr;
use protocols::store::client::{Key, Value};
use protocols::store::services::{CallContext, Flag, KEYS, operation_id};
use sim::NodeNames;
use store_kit::cluster::{NEVER_WRITTEN, text};

/// Labels the content of a register: `x = 7`, or `x is empty`.
pub fn content(key: Key, value: Value) -> String {
    match value {
        NEVER_WRITTEN => tr!("{key} is {empty}", key = text::key(key), empty = text::empty()),
        _ => text::assignment(key, value),
    }
}

impl Graph {
    /// Describes a service's own guarantees, and how it combines those of its callees.
    pub(super) fn describe_service(&self, index: u8) -> String {
        let service = self.service(index);
        let (kind, vector) = self.standalone[usize::from(index)];
        let (name, guarantees) = (self.name(index), vector.text());
        let offer = tr!("By itself, {name} offers these guarantees: {guarantees}.");
        let calls = match (service.calls.len(), kind) {
            (0, _) => "",
            (1, _) => tr!("Along a path, staleness adds up and availabilities multiply."),
            (_, ServiceKind::Router) => tr!("It sends each key to one branch."),
            _ => tr!("It calls all branches in parallel and returns the first success."),
        };
        let token = match kind {
            _ if !service.has(Flag::Token) => "",
            ServiceKind::Cache => {
                tr!("It checks the session token, which costs a miss whenever its entry is older.")
            }
            _ => {
                tr!("It keeps the session tokens of writers, so readers may wait for other stores.")
            }
        };
        let fallback = tr!(
            "After an error or a 200 ms timeout, it serves an expired entry and marks the answer \
             as degraded."
        );
        let options = sentences(token, if service.has(Flag::Fallback) { fallback } else { "" });
        sentences(&sentences(&offer, calls), &options)
    }

    /// Returns true if `caller`, or a service between the clients and `caller`, has `flag`.
    pub(super) fn has_flag_upstream(&self, caller: Option<u8>, flag: Flag) -> bool {
        caller.is_some_and(|to| {
            (0..=to).any(|index| {
                self.service(index).has(flag) && self.chain.reachable_from(index).contains(&to)
            })
        })
    }

    /// Describes the context of a call that is in progress.
    pub(super) fn describe_call_in_progress(
        &self,
        names: NodeNames,
        CallContext { op, key, seen, anonymous }: CallContext,
    ) -> String {
        let client = name(names, key.client);
        let mut key_name = format!("{client}-{}", operation_id(key).number);
        // Each operation has `KEYS` consecutive idempotency keys. The first is the client's own,
        // and has no suffix.
        if let attempt @ 1.. = (key.number - 1) % KEYS {
            key_name += &format!("-{attempt}");
        }
        let positions = &seen[..self.services.stores.len()];
        tr!(
            "Now: {request}; identity {identity}; key {key_name}; token: log position {positions}."
                | "Now: {request}; identity {identity}; key {key_name}; token: log positions \
                   {positions}."
                    % positions.len(),
            request = text::request(op),
            identity = if anonymous { tr!("identity" => "none") } else { &client },
            positions = series(positions.iter().map(ToString::to_string).collect()),
        )
    }

    /// Describes the context that a call carries, the receiver's checks, and the reply's
    /// guarantees.
    pub(super) fn describe_call_contract(
        &self,
        caller: Option<u8>,
        callee: u8,
        composition: &Composition,
    ) -> String {
        let (name, has_flag) = (self.name(callee), |flag| self.has_flag_upstream(caller, flag));
        let context = match (has_flag(Flag::Rekey), has_flag(Flag::Anonymous)) {
            (false, false) => tr!(
                "A call to {name} carries the session token, the client's idempotency key and the \
                 client's identity."
            ),
            (false, true) => tr!(
                "A call to {name} carries the session token, the client's idempotency key and no \
                 identity."
            ),
            (true, false) => {
                tr!("A call to {name} carries the session token, a new idempotency key and the \
                 client's identity.")
            }
            (true, true) => tr!(
                "A call to {name} carries the session token, a new idempotency key and no identity."
            ),
        };
        let (kind, _) = self.standalone[usize::from(callee)];
        let store_check =
            tr!("The receiver must check that the identity is present and the key is unused.");
        let check = match kind {
            ServiceKind::Gateway | ServiceKind::Router => {
                tr!("The receiver must check that it forwards all three.")
            }
            ServiceKind::Cache if self.service(callee).has(Flag::Token) => {
                tr!("The receiver must check that its entry has not expired and covers the token.")
            }
            ServiceKind::Cache => tr!("The receiver must check that its entry has not expired."),
            ServiceKind::Linearizable => tr!("A majority must also confirm the leader."),
            ServiceKind::Bounded => {
                tr!("It must also have heard from the leader within the bound.")
            }
            ServiceKind::Eventual => tr!("It must also send writes to the leader."),
            _ => tr!("Its log must also cover the token."),
        };
        let checks = sentences(if kind.is_store() { store_check } else { "" }, check);
        let guarantees = composition.vector.text();
        let answer = tr!("The answer has these guarantees: {guarantees}.");
        sentences(&sentences(&context, &checks), &answer)
    }
}
