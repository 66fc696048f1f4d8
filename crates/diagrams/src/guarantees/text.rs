//! Tooltips for services and for context capsules, the metadata that a call carries.

use super::chain::ServiceKind;
use super::compose::{Composition, Graph};
use crate::kit::cluster::text;
use protocols::store::services::{CallContext, Flag, KEYS, operation_id};
use sim::NodeNames;

impl Graph {
    /// A service's operator and vector.
    pub(super) fn service_words(&self, at: u8) -> String {
        let (service, (kind, own)) = (self.service(at), self.own[usize::from(at)]);
        let mut out =
            format!("By itself, {} offers these guarantees: {}.", self.name(at), own.text());
        out += match (service.calls.len(), kind) {
            (0, _) => "",
            (1, _) => " Along a path, staleness adds up and availabilities multiply.",
            (_, ServiceKind::Router) => " It sends each key to one branch.",
            _ => " It calls all branches in parallel and returns the first success.",
        };
        out += match kind {
            _ if !service.has(Flag::Token) => "",
            ServiceKind::Cache => {
                " It checks the session token, which costs a miss whenever its entry is older."
            }
            _ => " It keeps the session tokens of writers, so readers may wait for other stores.",
        };
        if service.has(Flag::Fallback) {
            out += " After an error or a 200 ms timeout, it serves an expired entry and marks the \
                    answer as degraded.";
        }
        out
    }

    /// Whether a flag is set on some path from the clients through a caller.
    pub(super) fn passed(&self, caller: Option<u8>, flag: Flag) -> bool {
        caller.is_some_and(|to| {
            (0..=to).any(|at| self.service(at).has(flag) && self.chain.below(at).contains(&to))
        })
    }

    /// The values in the capsule of a call that is under way.
    pub(super) fn carried_words(
        &self,
        names: NodeNames,
        CallContext { op, key, seen, anonymous }: CallContext,
    ) -> String {
        let client = names.name(key.client);
        let mut out = format!(
            "Now: {}; identity {}; key {client}-{}",
            text::request(op),
            if anonymous { "none" } else { &client },
            operation_id(key).number
        );
        if let attempt @ 1.. = (key.number - 1) % KEYS {
            out += &format!("-{attempt}");
        }
        for (store, at) in seen.iter().take(self.services.stores.len()).enumerate() {
            out += &format!("{} {at}", if store == 0 { "; token: log position" } else { " and" });
        }
        out + ". "
    }

    /// The context capsule of a call: what crosses the boundary, and what the receiver must check.
    pub(super) fn capsule_words(
        &self,
        caller: Option<u8>,
        callee: u8,
        back: &Composition,
    ) -> String {
        let key = if self.passed(caller, Flag::Rekey) { "a new" } else { "the client's" };
        let identity = if self.passed(caller, Flag::Anonymous) { "no" } else { "the client's" };
        let kind = self.own[usize::from(callee)].0;
        let check = match kind {
            ServiceKind::Gateway | ServiceKind::Router => "it forwards all three",
            ServiceKind::Cache if self.service(callee).has(Flag::Token) => {
                "its entry has not expired and covers the token"
            }
            ServiceKind::Cache => "its entry has not expired",
            ServiceKind::Linearizable => "a majority confirms the leader",
            ServiceKind::Bounded => "it heard from the leader within the bound",
            ServiceKind::Eventual => "writes go to the leader",
            _ => "its log covers the token",
        };
        format!(
            "A call to {} carries the session token, {key} idempotency key and {identity} \
             identity. The receiver must check that {}{check}. \
             The answer has these guarantees: {}.",
            self.name(callee),
            if kind.is_store() { "the identity is present, the key is unused, and " } else { "" },
            back.vector.text()
        )
    }
}
