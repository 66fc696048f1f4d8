//! Puts the recorded causes of single requests into words: the path of a read, and the reason for
//! a failure or an old value.
//!
//! A request's *home* is the replica to which its client sent it.

use super::diagram::discards_writes;
use super::followed::is_read;
use super::params::Params;
use figure::names::node::marked;
use figure::{Cause, CueKind, Fact, FactKind};
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use protocols::store::elected::{ReadData, Reader};
use protocols::store::reason::{Reason, Source};
use store_kit::cluster::{ClientOperation, ClusterReport, EventKind, StoreEvent, ids, text};
use store_kit::setups::{ProductStore, Setup};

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
    /// This leader held the read back until the commit wait of a write had ended.
    CommitWait(NodeId),
}

/// The source of the causes in one run.
#[derive(Clone, Copy)]
pub struct Causes<'a> {
    /// The parameters.
    pub params: &'a Params,
    /// The report on the run.
    pub report: &'a ClusterReport<'a>,
}

impl Causes<'_> {
    /// Returns the node from whose region a request started.
    pub fn origin(self, request: &ClientOperation) -> NodeId {
        self.params.texts.sites().request_origin(request.id.client, self.report.receiver(request))
    }

    fn store(self) -> ProductStore {
        self.params.values.server(self.params.texts.sites())
    }

    /// Returns the leader, if the same server has led from the start of a read until `served`.
    fn steady_leader(self, read: &ClientOperation, served: Time) -> Option<NodeId> {
        let leader = self.report.leader_before(served);
        leader.filter(|_| leader == self.report.leader_before(read.invoked))
    }

    /// Returns the recorded path of a read that has returned a value.
    pub fn path(self, read: &ClientOperation) -> Option<ReadPath> {
        let (origin, home) = (self.report.origin(read)?, self.report.receiver(read));
        let settings = &self.params.values;
        if let ProductStore::Elected(store) = self.store()
            && self.report.servers() > 1
            && origin.source != Source::OutsideGroup
        {
            // A home that serves the read itself first asks the leader for its commit index.
            let leader = match store.reader {
                Reader::Leader => Some(origin.node),
                _ => self.steady_leader(read, origin.at),
            };
            match store.read_data {
                ReadData::Confirmed | ReadData::Logged => return leader.map(ReadPath::Confirmed),
                ReadData::Leased if leader != Some(origin.node) => {
                    return leader.map(|it| ReadPath::Replies(NodeSet::from_iter([it])));
                }
                _ => {}
            }
        }
        Some(match origin.source {
            // This store's leader reports a value only after the round of confirmation.
            _ if settings.store == Setup::Log
                && !settings.has_product()
                && self.report.servers() > 1 =>
            {
                ReadPath::Confirmed(origin.node)
            }
            _ if self.awaited_commit(read, origin.node, origin.at) => {
                ReadPath::CommitWait(origin.node)
            }
            _ if origin.node != home => ReadPath::Forwarded(origin.node),
            Source::Replies(replicas) if !replicas.without(home).is_empty() => {
                ReadPath::Replies(replicas.without(home))
            }
            _ => ReadPath::Local,
        })
    }

    /// Returns true if `leader` did not serve a read on arrival, but at a time `served` at which the
    /// commit wait of a write ended. That wait starts when the write reaches the leader.
    fn awaited_commit(self, read: &ClientOperation, leader: NodeId, served: Time) -> bool {
        let (settings, sites) = (&self.params.values, self.params.texts.sites());
        let arrival = |request: &ClientOperation| {
            let route = [self.origin(request), self.report.receiver(request), leader];
            let hops = route.windows(2).take(if route[1] == leader { 1 } else { 2 });
            let delay = hops.fold(Time::ZERO, |sum, hop| {
                sum + sites.one_way(sites.region_of(hop[0]), sites.region_of(hop[1]))
            });
            // The extra microseconds allow for rounding.
            let (usual, slack) = (request.invoked + delay, settings.jitter.of(delay) + Time::us(5));
            usual.saturating_sub(slack)..usual + slack
        };
        let began = served.saturating_sub(settings.uncertainty * 2);
        let mut writes = self.report.operations().iter().filter(|it| !is_read(it));
        settings.store == Setup::Spanner
            && (began..served).contains(&arrival(read).end)
            && writes.any(|write| arrival(write).contains(&began))
    }

    /// Explains the first lost write, if a later timestamp, a failover or a new leader has replaced it, or if
    /// it never entered the group.
    pub fn of_lost_write(self) -> Option<Cause> {
        let (report, &(at, write, value)) = (self.report, self.report.record.lost_writes.first()?);
        if report.deletion_at(at).is_some() {
            return None;
        }
        let request = report.operations().iter().find(|it| it.id == write)?;
        let home = report.name(report.receiver(request));
        let fact = Fact::new(FactKind::WriteLost).with("value", value).with("at", at);
        if report.record.reasons.iter().any(|it| it.2 == Reason::Errant(write)) {
            let sentence = tr!(
                "{home} acknowledged a write outside the group, so no member ever receives it."
            );
            let fact = fact.with("node", report.receiver(request));
            return Some(Cause::new(fact, sentence).rests_on(at));
        }
        if discards_writes(self.params) {
            let sentence = tr!(
                "{home} acknowledged a write that another writer had not seen. The store keeps \
                 only the latest timestamp, so it discarded that write."
            );
            return Some(Cause::new(fact, sentence).rests_on(at));
        }
        if let Some((promoted, primary)) = self.failover_before(at) {
            let sentence = tr!(
                "A failover at {time} s made {primary} the primary. The old primary acknowledged \
                 writes that {primary} never got, and the log of {primary} has replaced them.",
                time = scene::number::seconds(promoted.as_us(), 1),
                primary = report.name(primary)
            );
            let cause = Cause::new(fact.with("primary", primary), sentence);
            return Some(cause.rests_on(promoted).rests_on(at));
        }
        let leader = report.leader_before(at + Time::us(1))?;
        let sentence = tr!(
            "{home} acknowledged a write that {leader} did not have. Replicas adopt the log of \
             their new leader, {leader}, so that write is lost.",
            leader = report.name(leader)
        );
        Some(Cause::new(fact.with("leader", leader), sentence).rests_on(at))
    }

    /// Returns the time and the server of the last promotion to primary, if a server has truncated
    /// its log at `at`, and the promoted server has been running since its promotion.
    fn failover_before(self, at: Time) -> Option<(Time, NodeId)> {
        let past = self.report.record.events_until(at);
        let index = past.iter().rposition(|it| {
            it.kind.note().and_then(StoreEvent::notable_kind) == Some(CueKind::NewMaster)
        })?;
        let (promotion, later) = (&past[index], &past[index..]);
        let is_truncated = later
            .iter()
            .any(|it| it.at == at && matches!(it.kind, EventKind::Noted(StoreEvent::Truncated(_))));
        let has_crashed =
            later.iter().any(|it| it.node == promotion.node && it.kind == EventKind::Crashed);
        (is_truncated && !has_crashed).then_some((promotion.at, promotion.node))
    }

    /// Returns the path of a read as the cause of its latency.
    pub fn of_latency(self, read: &ClientOperation) -> Option<Cause> {
        let (report, at) = (self.report, self.report.origin(read)?.at);
        let home = report.receiver(read);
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
            ReadPath::CommitWait(leader) => {
                let sentence = tr!(
                    "Leader {name} held it back until the timestamp of an earlier write was \
                     certainly in the past. This commit wait is twice the clock uncertainty.",
                    name = report.name(leader)
                );
                (FactKind::CommitWait, only(leader), sentence)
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
        let serves_commits = self.params.values.has_controller()
            || matches!(self.params.values.store, Setup::Session | Setup::Bounded);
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
            FactKind::Behind
                if self.params.values.has_controller()
                    && self.report.request(request).mixed_failures().is_none() =>
            {
                fact.kind = FactKind::InheritedEntries;
                cause.sentence =
                    tr!("Leader {name} had not yet committed the entries that it had inherited.");
            }
            _ => {}
        }
        Some(cause)
    }
}
