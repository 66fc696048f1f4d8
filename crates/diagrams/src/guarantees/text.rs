//! Tooltips for services and for call contexts, the metadata that a call carries.

use super::chain::ServiceKind;
use super::compose::{Composition, Graph};
use crate::kit::cluster::text;
use protocols::store::services::{CallContext, Flag, KEYS, operation_id};
use sim::NodeNames;

impl Graph {
    /// Describes a service's own guarantees, and how it combines those of its callees.
    pub(super) fn describe_service(&self, index: u8) -> String {
        let service = self.service(index);
        let (kind, vector) = self.standalone[usize::from(index)];
        let mut out =
            format!("By itself, {} offers these guarantees: {}.", self.name(index), vector.text());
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
        let client = names.name(key.client);
        let mut out = format!(
            "Now: {}; identity {}; key {client}-{}",
            text::request(op),
            if anonymous { "none" } else { &client },
            operation_id(key).number
        );
        // Each operation has `KEYS` consecutive idempotency keys. The first is the client's own,
        // and has no suffix.
        if let attempt @ 1.. = (key.number - 1) % KEYS {
            out += &format!("-{attempt}");
        }
        for (store, position) in seen.iter().take(self.services.stores.len()).enumerate() {
            out += &format!(
                "{} {position}",
                if store == 0 { "; token: log position" } else { " and" }
            );
        }
        out + ". "
    }

    /// Describes the context that a call carries, the receiver's checks, and the reply's
    /// guarantees.
    pub(super) fn describe_call_contract(
        &self,
        caller: Option<u8>,
        callee: u8,
        composition: &Composition,
    ) -> String {
        let key =
            if self.has_flag_upstream(caller, Flag::Rekey) { "a new" } else { "the client's" };
        let identity =
            if self.has_flag_upstream(caller, Flag::Anonymous) { "no" } else { "the client's" };
        let (kind, _) = self.standalone[usize::from(callee)];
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
            composition.vector.text()
        )
    }
}
