//! The label of a register's content, and the tooltips of the services.

use super::chain::ServiceKind;
use super::compose::Graph;
use figure::sentences;
use i18n::tr;
use protocols::store::client::{Key, Value};
use protocols::store::services::Flag;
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
        let (name, guarantees) = (self.name(index), self.compose(0).describe(vector));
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
}
