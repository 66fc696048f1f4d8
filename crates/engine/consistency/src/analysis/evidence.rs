//! Checks that evidence, such as a lease, was still valid when a process used it.
//!
//! The check uses real time, which no process can observe. A lease guarantees that no other process
//! may act until it expires, but its holder measures that time with its own clock. In contrast, a
//! majority vote or a stored write is a fact that stays true.
//!
//! The [`Ledger`] takes the recorded [`Event`]s and compares the issuer's promise with the period
//! in which the holder relied on it (a *reliance*). It notes three kinds of violation: an action
//! after its lease ended, two holders that rely on leases at once, and a shared resource that
//! accepts an older epoch after a newer one.

mod lifecycle;

pub use lifecycle::State;

use machine::{NodeId, Time};

/// The number of a lease in the order of grants, which serves as a fencing token. For votes, it is
/// the term.
pub type Epoch = u32;

/// A recorded event in the life of a lease or an election.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Event {
    /// An issuer (the last field) grants a lease to a process, or renews it. No other process gets
    /// the lease in the meantime.
    Granted(Epoch, NodeId, NodeId),
    /// A newly elected leader requests a lease. The lease is valid while the given number of
    /// followers promise not to vote.
    Requested(Epoch, u8),
    /// A follower promises not to vote.
    Promised(Epoch, NodeId),
    /// A follower's promise expires.
    Released(NodeId),
    /// A leader learns that a majority has renewed its lease.
    Renewed(Epoch),
    /// The lease expires.
    Ended(Epoch),
    /// The lease ends early, because its holder returned it on request.
    Returned(Epoch),
    /// The holder starts to rely on the lease.
    StartedRelying(Epoch),
    /// The holder stops relying on the lease.
    StoppedRelying(Epoch),
    /// An action that requires the lease takes effect.
    Acted(Epoch, Action),
    /// A resource rejects an action, because it has seen a later epoch.
    Refused(Epoch),
    /// A process crashes or steps down, and no longer relies on any evidence.
    Resigned(NodeId),
    /// A majority has voted for a process in the given term. No other process can ever lead in that
    /// term.
    Elected(Epoch, NodeId),
    /// A majority has acknowledged that it stored a write of the given leader.
    Stored(NodeId),
    /// A process has not heard from the leader within its timeout, and stops trusting it.
    Suspected(NodeId),
}

/// An action that a process took on the basis of evidence.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Action {
    /// The kind of action.
    pub kind: ActionKind,
    /// The client and the number of the operation that the action served, if any.
    pub operation: Option<(NodeId, u32)>,
    /// True if the action took place at the resource that all holders share, and false if it was
    /// local to the holder.
    pub shared: bool,
}

/// The kind of an [`Action`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ActionKind {
    /// The holder loaded all stored data.
    Load,
    /// The holder answered a read.
    Read,
    /// A write was stored. This fact is evidence too, and it never expires.
    Write,
}

/// The kind of a piece of [`Evidence`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EvidenceKind {
    /// A lease from a lock service, with its fencing token.
    Lock,
    /// The votes of a majority. They do not expire; a later term supersedes them.
    Votes,
    /// Votes, together with a majority's promise not to vote again for some time.
    /// [Ongaro 2014, sec. 6.4.1]
    LeaderLease,
}

/// A lease or an election result that entitles a process to act. All times are real times.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Evidence {
    /// The kind of evidence.
    pub kind: EvidenceKind,
    /// The holder.
    pub holder: NodeId,
    /// The issuer, or `None` if the issuer is a majority.
    pub by: Option<NodeId>,
    /// The fencing token or term.
    pub epoch: Epoch,
    /// The time of the grant.
    pub granted_at: Time,
    /// The time of the last renewal, or of the grant if there was no renewal.
    pub renewed: Time,
    /// The end time and the final state, if the evidence has ended.
    pub ends: Option<(Time, State)>,
    /// True if a third party can verify the evidence, as a resource verifies a fencing token.
    /// Unsigned votes convince only the process that counted them.
    pub transferable: bool,
}

const _: () = assert!(size_of::<Evidence>() <= 48 && size_of::<(Time, Event)>() <= 48);

impl Evidence {
    /// Returns the time at which the evidence ended, if it has ended.
    #[must_use]
    pub fn end_time(&self) -> Option<Time> {
        self.ends.map(|(at, _)| at)
    }
}

/// An interval in which a holder relied on a piece of evidence. One piece has several intervals if
/// its holder stopped relying on it too early and then resumed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reliance {
    /// The index of the evidence in [`Ledger::evidence`].
    pub evidence: usize,
    /// The start of the interval.
    pub from: Time,
    /// The time of the holder's first action, or [`Time::MAX`] if it has not acted.
    pub used: Time,
    /// The end of the interval, or [`Time::MAX`] while the interval lasts.
    pub until: Time,
}

impl Reliance {
    fn is_ongoing(&self) -> bool {
        self.until == Time::MAX
    }
}

/// An action, together with the validity of its evidence at that time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ActionRecord {
    /// The time at which the action took effect.
    pub at: Time,
    /// The index of the evidence in [`Ledger::evidence`].
    pub evidence: usize,
    /// The action.
    pub act: Action,
    /// The time since the evidence ended. It is `None` if the evidence was still valid, or if a
    /// majority certified the action.
    pub late: Option<Time>,
}

/// All evidence of a run up to some point in time, and its use.
#[derive(Clone, Debug, Default)]
pub struct Ledger {
    /// Leases and votes, in the order in which they were granted.
    pub evidence: Vec<Evidence>,
    /// The intervals in which holders relied on evidence.
    pub reliances: Vec<Reliance>,
    /// The time of each renewal, and the index of the renewed lease.
    pub renewals: Vec<(Time, usize)>,
    /// The actions, in chronological order.
    pub actions: Vec<ActionRecord>,
    /// The time and epoch of each action that a resource rejected.
    pub refused: Vec<(Time, Epoch)>,
    /// The first time at which two processes relied on leases at once, and the two leases.
    pub first_overlap: Option<(Time, [Evidence; 2])>,
    /// The first time at which the shared resource accepted an action under an older lease after
    /// one under a newer lease. The epochs are the newer one, then the older one.
    pub first_epoch_inversion: Option<(Time, [Epoch; 2])>,
    /// The longest gap between two intervals in which some process relied on a lease.
    pub longest_gap: Time,
    /// The times at which processes stopped trusting the leader, with those processes.
    pub suspicions: Vec<(Time, NodeId)>,
    /// The time at which the last reliance ended, while no process relies on any evidence.
    gap_start: Option<Time>,
    /// The highest epoch of the actions that the shared resource has accepted.
    highest_epoch: Epoch,
    /// The followers' promises that are in force. A leader lease requires `promises_needed` of them.
    promises: Vec<(Epoch, NodeId)>,
    promises_needed: usize,
}

impl Ledger {
    /// Builds a ledger from events in chronological order.
    pub fn from_events<'a>(events: impl IntoIterator<Item = &'a (Time, Event)>) -> Self {
        let mut ledger = Self::default();
        events.into_iter().for_each(|(at, event)| ledger.record(*at, *event));
        ledger
    }

    /// Returns the actions that took effect after their lease had ended.
    pub fn late_actions(&self) -> impl Iterator<Item = &ActionRecord> {
        self.actions.iter().filter(|record| record.late.is_some())
    }

    /// Returns the number of actions of this kind that took effect.
    #[must_use]
    pub fn count(&self, kind: ActionKind) -> usize {
        self.actions.iter().filter(|record| record.act.kind == kind).count()
    }

    /// Returns the number of writes that later holders had stored by the time of an action. An
    /// action under valid evidence would have taken these writes into account.
    #[must_use]
    pub fn missed_writes(&self, record: &ActionRecord) -> usize {
        let before = self.actions.iter().take_while(|other| other.at <= record.at);
        before
            .filter(|other| other.act.kind == ActionKind::Write && other.evidence > record.evidence)
            .count()
    }

    /// Returns how long holders had relied on evidence up to `now`: first while it was valid, then
    /// after it had ended. `selected` selects one piece of evidence, and `None` selects all.
    #[must_use]
    pub fn reliance_time(&self, selected: Option<usize>, now: Time) -> (Time, Time) {
        let (mut while_valid, mut after_end) = (Time::ZERO, Time::ZERO);
        for reliance in self
            .reliances
            .iter()
            .filter(|reliance| selected.is_none_or(|selected| selected == reliance.evidence))
        {
            let until = reliance.until.min(now);
            let ended = self.evidence[reliance.evidence].end_time().unwrap_or(now);
            while_valid += until.min(ended).saturating_sub(reliance.from);
            after_end += until.saturating_sub(ended.max(reliance.from));
        }
        (while_valid, after_end)
    }

    /// Records the next event.
    pub fn record(&mut self, at: Time, event: Event) {
        debug_assert!(self.actions.last().is_none_or(|last| last.at <= at), "events are in order");
        match event {
            Event::Granted(epoch, holder, by) => self.on_granted(at, (epoch, holder), by),
            Event::Elected(epoch, node) => self.on_elected(at, epoch, node),
            Event::Resigned(node) => self.end_reliance(at, node),
            Event::Released(node) => self.on_released(at, node),
            Event::Stored(node) => {
                // The majority's acknowledgements certify the write, so it is never late.
                if let Some(evidence) = self.evidence.iter().rposition(|item| item.holder == node) {
                    let act = Action { kind: ActionKind::Write, operation: None, shared: false };
                    self.record_action(ActionRecord { at, evidence, act, late: None });
                }
            }
            Event::Suspected(node) => self.suspicions.push((at, node)),
            Event::Refused(epoch) => self.refused.push((at, epoch)),
            Event::Requested(epoch, _)
            | Event::Promised(epoch, _)
            | Event::Renewed(epoch)
            | Event::Ended(epoch)
            | Event::Returned(epoch)
            | Event::StartedRelying(epoch)
            | Event::StoppedRelying(epoch)
            | Event::Acted(epoch, _) => self.apply(at, epoch, event),
        }
    }

    /// Returns the index of the latest evidence with this epoch.
    fn find(&self, epoch: Epoch) -> Option<usize> {
        let found = self.evidence.iter().rposition(|item| item.epoch == epoch);
        debug_assert!(found.is_some(), "unknown epoch {epoch}");
        found
    }

    /// Applies an event to the existing evidence of `epoch`.
    fn apply(&mut self, at: Time, epoch: Epoch, event: Event) {
        let Some(evidence) = self.find(epoch) else { return };
        let item = &mut self.evidence[evidence];
        let (holder, ended) = (item.holder, item.end_time());
        match event {
            Event::Requested(_, promises_needed) => {
                // A leader that uses a lease may not serve reads on the strength of its votes
                // alone, so remove the reliance that `on_elected` has just started.
                let by_votes = self.reliances.pop();
                debug_assert!(
                    by_votes.is_some_and(|reliance| reliance.evidence == evidence),
                    "the leader was just elected"
                );
                item.kind = EvidenceKind::LeaderLease;
                self.promises_needed = promises_needed.into();
            }
            Event::Promised(_, by) => self.on_promised(at, evidence, by),
            Event::Renewed(_) => {
                item.renewed = at;
                self.renewals.push((at, evidence));
            }
            Event::Ended(_) => item.ends = Some((at, State::Expired)),
            Event::Returned(_) => item.ends = Some((at, State::Revoked)),
            Event::StartedRelying(_) => self.start_reliance(at, evidence),
            Event::StoppedRelying(_) => self.end_reliance(at, holder),
            Event::Acted(_, act) => {
                self.record_action(ActionRecord {
                    at,
                    evidence,
                    act,
                    late: ended.map(|ended| at - ended),
                });
            }
            _ => debug_assert!(false, "{event:?} has no epoch"),
        }
    }

    fn on_granted(&mut self, at: Time, (epoch, holder): (Epoch, NodeId), by: NodeId) {
        if self.evidence.last().is_some_and(|item| (item.epoch, item.holder) == (epoch, holder)) {
            return self.apply(at, epoch, Event::Renewed(epoch));
        }
        self.add_evidence(at, (epoch, holder), EvidenceKind::Lock, Some(by));
    }

    fn add_evidence(
        &mut self,
        granted_at: Time,
        (epoch, holder): (Epoch, NodeId),
        kind: EvidenceKind,
        by: Option<NodeId>,
    ) {
        debug_assert!(by != Some(holder), "the issuer is not the holder");
        let transferable = kind == EvidenceKind::Lock;
        self.evidence.push(Evidence {
            kind,
            holder,
            by,
            epoch,
            granted_at,
            renewed: granted_at,
            ends: None,
            transferable,
        });
    }

    fn on_elected(&mut self, at: Time, epoch: Epoch, node: NodeId) {
        self.add_evidence(at, (epoch, node), EvidenceKind::Votes, None);
        let latest_term = self.evidence.iter().map(|item| item.epoch).max();
        let older = self.evidence.iter_mut().filter(|item| Some(item.epoch) < latest_term);
        older.for_each(|item| item.ends = item.ends.or(Some((at, State::Superseded))));
        self.start_reliance(at, self.evidence.len() - 1);
    }

    fn has_enough_promises(&self, epoch: Epoch) -> bool {
        self.promises.iter().filter(|(promised, _)| *promised == epoch).count()
            >= self.promises_needed
    }

    /// Records a follower's promise. A leader whose lease expired gets a new lease in the same
    /// term, unless another leader was elected.
    fn on_promised(&mut self, at: Time, evidence: usize, follower: NodeId) {
        let Evidence { epoch, holder, ends, kind, .. } = self.evidence[evidence];
        debug_assert!(follower != holder, "followers promise");
        self.promises.retain(|(_, node)| *node != follower);
        self.promises.push((epoch, follower));
        if ends.is_some()
            && self.has_enough_promises(epoch)
            && self.evidence.iter().all(|item| item.epoch <= epoch)
        {
            self.add_evidence(at, (epoch, holder), kind, None);
            // A leader that still relies on the expired lease now relies on the new one.
            if self
                .reliances
                .iter()
                .any(|reliance| reliance.evidence == evidence && reliance.is_ongoing())
            {
                self.start_reliance(at, self.evidence.len() - 1);
            }
        }
    }

    /// Removes a follower's promise. A leader's lease expires once enough followers are free to
    /// elect another leader.
    fn on_released(&mut self, at: Time, follower: NodeId) {
        let Some(index) = self.promises.iter().position(|(_, node)| *node == follower) else {
            return;
        };
        let (epoch, _) = self.promises.swap_remove(index);
        if let Some(evidence) = self.find(epoch).filter(|_| !self.has_enough_promises(epoch)) {
            self.evidence[evidence].ends.get_or_insert((at, State::Expired));
        }
    }

    fn start_reliance(&mut self, at: Time, evidence: usize) {
        let new = self.evidence[evidence];
        self.end_reliance(at, new.holder);
        // Only leases promise exclusion. Without them, leaders of different terms may coexist.
        let other = self.reliances.iter().find(|reliance| reliance.is_ongoing());
        if let Some(other) = other.filter(|_| new.kind != EvidenceKind::Votes) {
            self.first_overlap.get_or_insert((at, [self.evidence[other.evidence], new]));
        }
        if let Some(since) = self.gap_start.take() {
            self.longest_gap = self.longest_gap.max(at - since);
        }
        self.reliances.push(Reliance { evidence, from: at, used: Time::MAX, until: Time::MAX });
    }

    fn end_reliance(&mut self, at: Time, holder: NodeId) {
        let mut open = self.reliances.iter_mut().filter(|reliance| reliance.is_ongoing());
        let Some(reliance) =
            open.rfind(|reliance| self.evidence[reliance.evidence].holder == holder)
        else {
            return;
        };
        debug_assert!(reliance.from <= at);
        reliance.until = at;
        if self.reliances.iter().all(|reliance| reliance.until <= at) {
            self.gap_start = Some(at);
        }
    }

    fn record_action(&mut self, record: ActionRecord) {
        let ActionRecord { at, evidence, act, .. } = record;
        self.actions.push(record);
        if let Some(reliance) =
            self.reliances.iter_mut().rfind(|reliance| reliance.evidence == evidence)
        {
            reliance.used = reliance.used.min(at);
        }
        if act.shared {
            let epoch = self.evidence[evidence].epoch;
            if epoch < self.highest_epoch {
                self.first_epoch_inversion =
                    self.first_epoch_inversion.or(Some((at, [self.highest_epoch, epoch])));
            }
            self.highest_epoch = self.highest_epoch.max(epoch);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const A: NodeId = NodeId(0);
    const B: NodeId = NodeId(1);
    const C: NodeId = NodeId(2);

    fn ledger(events: &[(u64, Event)]) -> Ledger {
        let events: Vec<_> = events.iter().map(|(ms, event)| (Time::ms(*ms), *event)).collect();
        Ledger::from_events(&events)
    }

    fn act(kind: ActionKind, shared: bool) -> Action {
        Action { kind, operation: None, shared }
    }

    #[test]
    fn a_holder_that_stops_in_time_does_nothing_late() {
        let ledger = ledger(&[
            (0, Event::Granted(1, A, C)),
            (1, Event::StartedRelying(1)),
            (5, Event::Granted(1, A, C)),
            (9, Event::Acted(1, act(ActionKind::Write, true))),
            (10, Event::StoppedRelying(1)),
            (12, Event::Ended(1)),
            (12, Event::Granted(2, B, C)),
            (13, Event::StartedRelying(2)),
            (14, Event::Acted(2, act(ActionKind::Read, false))),
        ]);
        assert_eq!(
            (ledger.late_actions().count(), ledger.first_overlap, ledger.first_epoch_inversion),
            (0, None, None)
        );
        assert_eq!((ledger.longest_gap, ledger.renewals.len()), (Time::ms(3), 1));
        assert_eq!(ledger.reliance_time(Some(0), Time::ms(20)), (Time::ms(9), Time::ZERO));
    }

    #[test]
    fn a_holder_that_outlasts_its_lease_overlaps_the_next_holder() {
        let ledger = ledger(&[
            (0, Event::Granted(1, A, C)),
            (1, Event::StartedRelying(1)),
            (12, Event::Ended(1)),
            (12, Event::Granted(2, B, C)),
            (13, Event::StartedRelying(2)),
            (14, Event::Acted(2, act(ActionKind::Load, true))),
            (15, Event::Acted(1, act(ActionKind::Write, true))),
            (16, Event::Resigned(A)),
        ]);
        let late: Vec<_> =
            ledger.late_actions().map(|record| (record.evidence, record.late)).collect();
        assert_eq!(late, [(0, Some(Time::ms(3)))]);
        assert_eq!(
            ledger.first_overlap.map(|(at, two)| (at, two.map(|item| item.epoch))),
            Some((Time::ms(13), [1, 2]))
        );
        assert_eq!(ledger.first_epoch_inversion, Some((Time::ms(15), [2, 1])));
        assert_eq!(ledger.reliance_time(Some(0), Time::ms(20)), (Time::ms(11), Time::ms(4)));
        assert_eq!(ledger.longest_gap, Time::ZERO, "B relies on its lease");
    }

    #[test]
    fn votes_are_replaced_and_never_expire() {
        let ledger = ledger(&[
            (0, Event::Elected(1, A)),
            (4, Event::Stored(A)),
            (9, Event::Suspected(B)),
            (10, Event::Elected(2, B)),
            // A majority acknowledged this write before it voted for B.
            (11, Event::Stored(A)),
            (12, Event::Resigned(A)),
            (13, Event::Stored(B)),
        ]);
        assert_eq!(
            (ledger.late_actions().count(), ledger.first_overlap, ledger.first_epoch_inversion),
            (0, None, None)
        );
        assert_eq!(
            ledger.actions.iter().map(|record| record.evidence).collect::<Vec<_>>(),
            [0, 0, 1]
        );
        assert_eq!(ledger.reliance_time(Some(0), Time::ms(20)), (Time::ms(10), Time::ms(2)));
        assert_eq!(ledger.suspicions, [(Time::ms(9), B)]);
    }

    #[test]
    fn a_leader_lease_ends_with_the_last_promise_that_it_needs() {
        let read = Event::Acted(1, act(ActionKind::Read, false));
        let ledger = ledger(&[
            (0, Event::Elected(1, A)),
            (0, Event::Requested(1, 1)),
            (1, Event::Promised(1, B)),
            (1, Event::Promised(1, C)),
            (2, Event::StartedRelying(1)),
            (5, Event::Released(B)),
            (6, read),
            (8, Event::Released(C)),
            (9, read),
            (10, Event::Promised(1, B)),
            (11, read),
        ]);
        let late: Vec<_> =
            ledger.actions.iter().map(|record| (record.evidence, record.late)).collect();
        assert_eq!(late, [(0, None), (0, Some(Time::ms(1))), (1, None)]);
        assert_eq!(ledger.evidence[0].ends, Some((Time::ms(8), State::Expired)));
    }
}
