//! Explains the value that a read returned, from its recorded origin and the reasons that the
//! servers reported for the writes.

use super::{ids, recorded};
use crate::cluster::analysis::ClientOperation;
use crate::cluster::record::{Connectivity, EventKind, Origin, RecordedEvent};
use crate::cluster::report::ClusterReport;
use crate::cluster::text;
use figure::{Cause, Fact, FactKind};
use i18n::tr;
use machine::{NodeSet, Time};
use protocols::store::client::{Op, Outcome, Value};
use protocols::store::reason::{Reason, Source, Timestamp};

/// The largest number of conflicting values that the record keeps for a read.
const SIBLINGS_MAX: u8 = 4;

/// A read that returned the value `old`, although an operation had finished with `new`.
#[derive(Clone, Copy)]
struct OldRead<'a> {
    read: &'a ClientOperation,
    origin: Origin,
    old: Value,
    new: Value,
    /// The write of `old`, unless that is the initial value.
    old_write: Option<&'a ClientOperation>,
    new_write: &'a ClientOperation,
}

impl ClusterReport<'_> {
    /// Returns true if a read returned a value that a Byzantine server had made up.
    pub fn is_forged(&self, read: &ClientOperation) -> bool {
        self.origin(read).is_some_and(|origin| origin.source == Source::Forged)
    }

    /// Returns the recorded origin of the value that a read returned.
    pub fn origin(&self, read: &ClientOperation) -> Option<Origin> {
        self.record.request(read, read.ended?).origin()
    }

    /// Returns the pause of a read's home or of its answering server, if it ended during the read.
    pub fn pause_cause(&self, read: &ClientOperation) -> Option<Cause> {
        let servers = [Some(self.receiver(read)), self.origin(read).map(|it| it.node)];
        let ended = read.ended?;
        let pause = self.record.outages(ended).into_iter().rfind(|it| {
            !it.is_crash
                && servers.contains(&Some(it.node))
                && read.invoked < it.to
                && it.to < ended
        })?;
        let time = scene::number::duration((pause.to - pause.from.max(read.invoked)).as_us());
        let sentence =
            tr!("{name} was paused for {time} of this read.", name = self.name(pause.node));
        let fact = self.request_fact(FactKind::PeersPaused, read, pause.node);
        Some(recorded(fact.with("peers", pause.node), pause.to, sentence))
    }

    /// Returns the recorded causes of a read's value, if that value is old or forged.
    pub(super) fn read_causes(&self, read: &ClientOperation) -> Option<Vec<Cause>> {
        let (Op::Read(key), Outcome::Read(old, siblings)) = (read.op, read.outcome?) else {
            return None;
        };
        let origin = self.origin(read)?;
        let state = |kind, sentence: &str| {
            let fact = self.request_fact(kind, read, origin.node).with("value", old);
            Some(vec![recorded(fact, origin.at, sentence.to_owned())])
        };
        if origin.source == Source::Forged {
            return state(FactKind::Forged, tr!("A Byzantine replica forged this value."));
        }
        let (_, new) = self.newer_value(read)?;
        let answered_by_part = |sentence: &str| {
            let fact =
                self.request_fact(FactKind::AnsweredBy, read, origin.node).with("value", old);
            Some(vec![recorded(fact.with("peers", origin.node), origin.at, sentence.to_owned())])
        };
        let replicas = match origin.source {
            Source::Cache => return state(FactKind::Cached, tr!("The answer came from a cache.")),
            Source::Snapshot => {
                return state(
                    FactKind::Snapshot,
                    tr!("The answer came from the client's earlier snapshot."),
                );
            }
            Source::Fallbacks => {
                return answered_by_part(tr!(
                    "Only fallback vnodes answered, and no primary replica."
                ));
            }
            Source::LaggingZone => {
                return answered_by_part(tr!(
                    "The answer came from a lagging replica within the region."
                ));
            }
            Source::OutsideGroup => {
                return answered_by_part(&tr!(
                    "{name} had not rejoined the group, and answered from its own data.",
                    name = self.name(origin.node)
                ));
            }
            Source::Past => {
                return answered_by_part(tr!("The read asked for a past timestamp."));
            }
            Source::Replies(replicas) => replicas,
            Source::Local | Source::Forged => NodeSet::from_iter([origin.node]),
        };
        let write_of = |value| self.operations().iter().find(|it| it.op == Op::Write(key, value));
        let new_write = write_of(new).filter(|_| siblings <= SIBLINGS_MAX)?;
        let case = OldRead { read, origin, old, new, old_write: write_of(old), new_write };
        let overwrite = self.overwrite_cause(case);
        // No timestamp helps a write that cannot arrive.
        let is_missing =
            self.timestamp(new).is_some() || overwrite.is_none() && self.is_never_replaced(case);
        let Some(since) = self.separation(case, replicas).filter(|_| is_missing) else {
            let cause = overwrite.unwrap_or_else(|| self.missed_write_cause(case, replicas));
            let holds = self.holds_of_write([new_write, read], replicas, origin.at);
            return Some(
                [cause].into_iter().chain(holds).chain(self.lost_disks(case, replicas)).collect(),
            );
        };
        let mut causes = self.partition_causes(case, replicas, since);
        // The partition also explains a low timestamp, unless the old write precedes the partition.
        causes.extend(overwrite.filter(|_| case.old_write.is_some_and(|it| it.answered_by(since))));
        Some(causes)
    }

    /// Names the answering `replicas` that have restarted without their disks since the new write.
    fn lost_disks(&self, case: OldRead<'_>, replicas: NodeSet) -> Option<Cause> {
        let period = case.new_write.invoked..=case.origin.at;
        let restarts = self
            .record
            .events
            .iter()
            .filter(|it| it.kind == EventKind::Restarted(true) && period.contains(&it.at));
        let wiped = replicas.intersection(restarts.map(|it| it.node).collect());
        (!wiped.is_empty()).then(|| {
            let (names, count) = (self.group(wiped), wiped.len());
            let sentence =
                tr!("{names} had lost its disk." | "{names} had lost their disks." % count);
            let fact = self.values_fact(FactKind::Restart, case).with("peers", ids(wiped));
            recorded(fact, case.origin.at, sentence)
        })
    }

    /// Returns the start of a partition that has kept the new write from `replicas` throughout.
    fn separation(&self, case: OldRead<'_>, replicas: NodeSet) -> Option<Time> {
        let OldRead { origin, new_write, .. } = case;
        let writer = self.receiver(new_write);
        let separates = |network: &Connectivity| {
            let side = network.components.iter().find(|side| side.contains(writer));
            network.one_way.is_none() && side.is_some_and(|it| it.intersection(replicas).is_empty())
        };
        let first = self.record.connectivity_at(new_write.invoked);
        let mut changes = self.record.connectivity_changes.iter();
        let was_separated = separates(first)
            && changes.all(|it| it.at <= first.at || it.at > origin.at || separates(it));
        was_separated.then_some(first.at)
    }

    /// Names the partition, and also the latency if the write could not have arrived in time.
    fn partition_causes(&self, case: OldRead<'_>, replicas: NodeSet, since: Time) -> Vec<Cause> {
        let OldRead { read, origin, new_write, .. } = case;
        let (names, new) = (self.group(replicas), text::assignment(read.op.key(), case.new));
        let state = |kind, sentence| {
            recorded(self.values_fact(kind, case).with("peers", ids(replicas)), origin.at, sentence)
        };
        let blocked = tr!("The write {new} could not cross the partition.");
        let mut causes = vec![
            state(FactKind::MissedWrite, tr!("The answer came from {names}.")),
            state(FactKind::Partitioned, blocked).rests_on(since),
        ];
        let writer = self.receiver(new_write);
        let sent = new_write.invoked + self.delay(new_write.id.client, writer);
        let delay = replicas.iter().map(|it| self.delay(writer, it)).min();
        if let Some(delay) = delay.filter(|delay| sent + *delay > origin.at) {
            let delay = scene::number::duration(delay.as_us());
            let sentence = tr!("With {delay} of latency, the write would also have come too late.");
            causes.push(state(FactKind::PeersSlow, sentence));
        }
        causes
    }

    /// Returns a cause if the old value has won against the new one, or if the new one is lost.
    fn overwrite_cause(&self, case: OldRead<'_>) -> Option<Cause> {
        let OldRead { read, origin, new_write, .. } = case;
        let [old, new] = [case.old, case.new].map(|value| text::assignment(read.op.key(), value));
        let state = |kind, at, sentence| Some(recorded(self.values_fact(kind, case), at, sentence));
        if let Some((at, stamp)) = self.timestamp(case.new) {
            let (_, old_stamp) = self.timestamp(case.old)?;
            let sentence =
                tr!("The write {new} got a lower timestamp, and the replicas keep the higher one.");
            return state(FactKind::LowerTimestamp, at, sentence).filter(|_| stamp < old_stamp);
        }
        if let Some(at) = self.repetition(case) {
            let sentence = tr!("A retry of {old} was executed again, and overwrote {new}.");
            return state(FactKind::RetryOverwrote, at, sentence);
        }
        let mut lost = self.record.lost_writes.iter();
        let (at, ..) = lost.find(|(at, id, _)| *id == new_write.id && *at <= origin.at)?;
        state(FactKind::WriteLost, *at, tr!("The store had lost the acknowledged write {new}."))
    }

    /// Returns the cause that the answering replicas lacked the new value. If the record leaves
    /// open whether they had replaced it, the cause only names them.
    fn missed_write_cause(&self, case: OldRead<'_>, replicas: NodeSet) -> Cause {
        let OldRead { read, origin, .. } = case;
        let (names, new) = (self.group(replicas), text::assignment(read.op.key(), case.new));
        let state = |kind, sentence| {
            recorded(self.values_fact(kind, case).with("peers", ids(replicas)), origin.at, sentence)
        };
        let answered_by = || state(FactKind::AnsweredBy, tr!("The answer came from {names}."));
        if !self.is_never_replaced(case) {
            return answered_by();
        }
        if matches!(read.outcome, Some(Outcome::Read(_, 2..))) {
            // A sibling of the old value may be a later write, which has replaced the new value.
            answered_by()
        } else if matches!(origin.source, Source::Replies(_)) {
            // A sloppy quorum can have fallback replicas, which were never sent the write.
            let sentence = tr!("The read used the quorum of {names}, which did not store {new}.");
            state(FactKind::MissedWrite, sentence)
        } else {
            state(
                FactKind::MissedWrite,
                tr!("The answer came from {names}, which had not applied {new}."),
            )
        }
    }

    /// Returns true if no replica can have replaced the new value with the old one.
    fn is_never_replaced(&self, case: OldRead<'_>) -> bool {
        let OldRead { read, origin, old_write, new_write, .. } = case;
        // A server that lost its disk may reuse a version, which the others then ignore.
        let loses_disk =
            |it: &RecordedEvent| it.at <= origin.at && it.kind == EventKind::Restarted(true);
        if self.record.events.iter().any(loses_disk)
            || self.record.expiry(read.op.key(), new_write.invoked, origin.at).is_some()
        {
            return false;
        }
        let Some(old_write) = old_write else { return true };
        match (self.timestamp(case.old), self.timestamp(case.new)) {
            (Some((_, old)), Some((_, new))) => old < new,
            // The old write must have finished first, and without a retry that could follow later.
            _ => {
                old_write.answered_by(new_write.invoked)
                    && old_write.ended.is_some_and(|ended| ended - old_write.invoked < self.timeout)
            }
        }
    }

    /// Returns the time at which the answering server executed the old write again, if that
    /// execution follows the new write in the log.
    fn repetition(&self, case: OldRead<'_>) -> Option<Time> {
        let executions = |write: &ClientOperation| {
            let (id, reasons) = (write.id, self.record.reasons.iter());
            reasons.filter_map(move |&(at, node, reason)| match reason {
                Reason::Executed(executed, index) if executed == id => Some((at, node, index)),
                _ => None,
            })
        };
        let (.., new_index) = executions(case.new_write).next()?;
        let mut repeated = executions(case.old_write?).skip(1);
        let overwrites = |&(at, node, index): &_| {
            node == case.origin.node && at <= case.origin.at && index > new_index
        };
        repeated.find(overwrites).map(|(at, ..)| at)
    }

    /// Returns the timestamp of a value and the time at which it was assigned, if it has one.
    fn timestamp(&self, value: Value) -> Option<(Time, Timestamp)> {
        self.record.reasons.iter().find_map(|&(at, _, reason)| match reason {
            Reason::Stamped(stamped, timestamp) if stamped == value => Some((at, timestamp)),
            _ => None,
        })
    }

    fn values_fact(&self, kind: FactKind, case: OldRead<'_>) -> Fact {
        let fact = self.request_fact(kind, case.read, case.origin.node);
        fact.with("value", case.old).with("newer", case.new)
    }
}
