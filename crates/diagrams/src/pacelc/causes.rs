//! Puts the recorded causes of single requests into words: the path of a read, and the reason for
//! a failure or an old value.
//!
//! A client's *home* is the replica in its region.

use crate::kit::cluster::{ClientOperation, ClusterReport, ids, text};
use crate::kit::setups::Setup;
use figure::names::node::marked;
use figure::{Cause, Fact, FactKind};
use i18n::tr;
use machine::{NodeId, NodeSet};
use protocols::store::reason::Source;

/// The replicas that a read needed for its value.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum ReadPath {
    /// The home answered from its own copy.
    Local,
    /// The home passed the read on to this server.
    Forwarded(NodeId),
    /// The home chose among replies, of which it needed those of these other replicas.
    Replies(NodeSet),
    /// This leader answered after a majority had confirmed its leadership.
    Confirmed(NodeId),
}

/// The source of the causes in one run.
#[derive(Clone, Copy)]
pub struct Causes<'a> {
    /// The store.
    pub store: Setup,
    /// The report on the run.
    pub report: &'a ClusterReport<'a>,
}

impl Causes<'_> {
    /// Returns the recorded path of a read that has returned a value.
    pub fn path(self, read: &ClientOperation) -> Option<ReadPath> {
        let (origin, home) = (self.report.origin(read)?, self.report.home(read.id.client));
        Some(match origin.source {
            // This store's leader reports a value only after the round of confirmation.
            _ if self.store == Setup::Log && self.report.servers() > 1 => {
                ReadPath::Confirmed(origin.node)
            }
            _ if origin.node != home => ReadPath::Forwarded(origin.node),
            Source::Replies(replicas) if !replicas.without(home).is_empty() => {
                ReadPath::Replies(replicas.without(home))
            }
            _ => ReadPath::Local,
        })
    }

    /// Returns the path of a read as the cause of its latency.
    pub fn of_latency(self, read: &ClientOperation) -> Option<Cause> {
        let (report, at) = (self.report, self.report.origin(read)?.at);
        let home = report.home(read.id.client);
        let name = report.name(home);
        let only = |server| NodeSet::from_iter([server]);
        let (kind, peers, sentence) = match self.path(read)? {
            ReadPath::Local => {
                (FactKind::LocalRead, only(home), tr!("{name} answered from its own copy."))
            }
            ReadPath::Forwarded(server) => {
                let sentence =
                    tr!("{name} forwarded it to {server}.", server = report.name(server));
                (FactKind::ForwardedRead, only(server), sentence)
            }
            ReadPath::Replies(peers) => {
                let sentence = tr!("{name} waited for {peers}.", peers = report.group(peers));
                (FactKind::QuorumRead, peers, sentence)
            }
            ReadPath::Confirmed(leader) => {
                let name = report.name(leader);
                let sentence = tr!("Leader {name} first confirmed its leadership with a majority.");
                (FactKind::ConfirmedRead, only(leader), sentence)
            }
        };
        let fact = Fact::new(kind).with("client", report.names.name(read.id.client));
        let fact = fact.with("operation", read.id.number).with("node", home);
        Some(Cause::new(fact.with("peers", ids(peers)).with("at", at), sentence).rests_on(at))
    }

    /// Returns the cause of a failure or an old value. A replica of a log can store an entry that
    /// it may not serve yet, so the shared sentences about missing data do not fit it.
    pub fn of_outcome(self, request: &ClientOperation) -> Option<Cause> {
        let mut cause = self.report.cause(request)?;
        let serves_commits =
            matches!(self.store, Setup::Kafka | Setup::Follower | Setup::Session | Setup::Bounded);
        let [fact] = &mut cause.basis.causes[..] else { return Some(cause) };
        let name = marked(fact.field("node")?);
        match fact.kind {
            FactKind::MissedWrite if serves_commits => {
                let (_, new) = self.report.newer_value(request)?;
                fact.kind = FactKind::NotCommitted;
                cause.sentence = tr!(
                    "{name} serves only writes that it knows to be committed, and {new} was not \
                     among them.",
                    new = text::assignment(request.op.key(), new)
                );
            }
            FactKind::Behind if self.store == Setup::Kafka => {
                fact.kind = FactKind::InheritedEntries;
                cause.sentence =
                    tr!("Leader {name} had not yet committed the entries that it had inherited.");
            }
            _ => {}
        }
        Some(cause)
    }
}
