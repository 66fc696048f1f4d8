//! Names the held links on the way of a request, or of the write that a read has missed.

use super::{ids, recorded};
use crate::cluster::analysis::ClientOperation;
use crate::cluster::record::{Circumstance, Failure};
use crate::cluster::report::ClusterReport;
use figure::{Cause, FactKind};
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use protocols::store::reason::Obstacle;

impl ClusterReport<'_> {
    /// Names the holds between the server at which a request failed and those that it waited for.
    pub(super) fn holds_of_failure(
        &self,
        request: &ClientOperation,
        failure: Failure,
    ) -> Vec<Cause> {
        let Failure { at, node, circumstance, .. } = failure;
        let peers = match circumstance {
            // The failure has the time at which the message was sent.
            Circumstance::InFlight(hop) => {
                let given_up = request.ended.unwrap_or(self.now);
                return self
                    .hold_causes(request, given_up, &|_, from, to| (from, to) == (node, hop.to));
            }
            Circumstance::Obstacle(
                Obstacle::TooFewReplies(peers, _) | Obstacle::Suspects(peers),
                _,
            ) => peers,
            Circumstance::Obstacle(Obstacle::SuspectsMaster(master), _) => {
                NodeSet::from_iter([master])
            }
            _ => return Vec::new(),
        };
        self.hold_causes(request, at, &|_, from, to| {
            from == node && peers.contains(to) || to == node && peers.contains(from)
        })
    }

    /// Names the holds that have kept a write from the `replicas` that answered a read at `at`.
    pub(super) fn holds_of_write(
        &self,
        [write, read]: [&ClientOperation; 2],
        replicas: NodeSet,
        at: Time,
    ) -> Vec<Cause> {
        let source = self.leader_before(write.invoked).unwrap_or_else(|| self.receiver(write));
        self.hold_causes(read, at, &|since, from, to| {
            from == source && replicas.contains(to) && write.ended.is_none_or(|ended| since < ended)
        })
    }

    /// Returns a cause for each sender of the relevant holds at the time `at`. `is_relevant` takes a
    /// hold's start, sender and receiver.
    fn hold_causes(
        &self,
        request: &ClientOperation,
        at: Time,
        is_relevant: &dyn Fn(Time, NodeId, NodeId) -> bool,
    ) -> Vec<Cause> {
        let mut holds = self.record.holds_before(at);
        holds.retain(|&(since, from, to)| is_relevant(since, from, to));
        let senders: NodeSet = holds.iter().map(|&(_, from, _)| from).collect();
        let cause = |sender| {
            let peers: NodeSet = holds.iter().filter(|it| it.1 == sender).map(|it| it.2).collect();
            let (from, to) = (self.name(sender), self.group(peers));
            let fact = self.request_fact(FactKind::MessagesHeld, request, sender);
            recorded(
                fact.with("peers", ids(peers)),
                at,
                tr!("Messages from {from} to {to} were held back."),
            )
        };
        senders.iter().map(cause).collect()
    }
}
