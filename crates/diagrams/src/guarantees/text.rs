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
        let mut out = format!(
            "By itself, {} has {}. Its glyphs show these seven, composed with what it calls.",
            self.name(at),
            own.text()
        );
        out += match (service.calls.len(), kind) {
            (0, _) => "",
            (1, _) => " Sequence: staleness adds, availability multiplies.",
            (_, ServiceKind::Router) => " Parallel, merged by key: each key has one branch.",
            _ => " Parallel, merged by taking the first success.",
        };
        out += match kind {
            _ if !service.has(Flag::Token) => "",
            ServiceKind::Cache => {
                " Upgrade. Evidence: the session token. Cost: a miss whenever the entry is older."
            }
            _ => " Upgrade. Evidence: the tokens of writers. Cost: readers wait for other stores.",
        };
        if service.has(Flag::Fallback) {
            out += " Downgrade. Trigger: an error, or no answer in 200 ms. Label: degraded, may be stale.";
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
            text::op(op),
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
            ServiceKind::Gateway | ServiceKind::Router => "it passes all three on",
            ServiceKind::Cache if self.service(callee).has(Flag::Token) => {
                "its entry has not expired and covers the token"
            }
            ServiceKind::Cache => "its entry has not expired",
            ServiceKind::Linearizable => "a majority confirms the leader",
            ServiceKind::Bounded => "the leader was heard within the bound",
            ServiceKind::Eventual => "writes go to the leader",
            _ => "its log covers the token",
        };
        format!(
            "Capsule to {}: the session token, {key} idempotency key, {identity} identity. \
             The receiver must check that {}{check}. The answer has {}.",
            self.name(callee),
            if kind.is_store() { "the identity is there, the key is unused, and " } else { "" },
            back.vector.text()
        )
    }
}
