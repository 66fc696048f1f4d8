//! Whether evidence was still good when it was used: judged from true time, which no process has.
//!
//! A process acts on what it believes. A lease says that nobody else may act until it ends, and who holds it
//! tells the time by a clock of its own. That a majority voted for somebody, or that a write was stored, are facts,
//! and stay so. The [`Ledger`] puts
//! what was noted of such evidence ([`Event`]) side by side: what its issuer promised, and what its holder
//! relied on.

mod life;

pub use life::{State, Stretch};

use machine::{NodeId, Time};

/// Numbers leases in the order of their grants: a fencing token.
pub type Epoch = u32;

/// What is noted of evidence.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Event {
    /// An issuer, named last, promises it to a process, or prolongs its promise: nobody else gets it meanwhile.
    Granted(Epoch, NodeId, NodeId),
    /// The leader just elected asks for a lease, which is good while so many followers promise not to vote.
    Asked(Epoch, u8),
    /// A follower promises that.
    Promised(Epoch, NodeId),
    /// A follower's promise is over.
    Released(NodeId),
    /// A leader has learnt that a majority prolonged its lease.
    Renewed(Epoch),
    /// The promise is over.
    Ended(Epoch),
    /// The promise is over before its time: its holder gave it back when asked to.
    Returned(Epoch),
    /// Its holder relies on it from now on.
    Relies(Epoch),
    /// And does so no more.
    Stops(Epoch),
    /// Something took effect that only it allows.
    Acted(Epoch, Act),
    /// A resource refused something, since it had seen later evidence.
    Refused(Epoch),
    /// A process crashed or gave way to another, and relies on nothing.
    Resigned(NodeId),
    /// A majority has voted for a process in the term of this number: nobody else will ever lead in it.
    Elected(Epoch, NodeId),
    /// A majority has answered that it stored what the process that leads had written.
    Stored(NodeId),
    /// A process has heard no sign of life from who leads for too long, and relies on it no more.
    Doubted(NodeId),
}

/// Something that was done on evidence.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Act {
    /// What.
    pub kind: Kind,
    /// The number of the client's operation that it was done for, if it was for one, and the client.
    pub of: Option<(NodeId, u32)>,
    /// Whether it was done at the resource that all holders share, and not by the holder alone.
    pub shared: bool,
}

/// Kinds of acts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// All was read that is stored.
    Load,
    /// A read was answered.
    Read,
    /// A write was stored. That it was is evidence too, which never ends.
    Write,
}

/// Kinds of evidence.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Basis {
    /// A lease of a lock service, with its fencing token.
    Lock,
    /// The votes of a majority. They do not expire; a later term supersedes them.
    Votes,
    /// Votes, and the promise of a majority not to vote again for a time. [Ongaro 2014, sec. 6.4.1]
    LeaderLease,
}

/// What lets a process act, as it was in true time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Evidence {
    /// What it is.
    pub kind: Basis,
    /// Its holder.
    pub about: NodeId,
    /// Its issuer; none if that is a majority.
    pub by: Option<NodeId>,
    /// Its token or term.
    pub epoch: Epoch,
    /// When it was granted.
    pub made: Time,
    /// When it was last prolonged.
    pub renewed: Time,
    /// When it ended, and in which state.
    pub ends: Option<(Time, State)>,
    /// Whether a third party can check it, as a resource does a fencing token. Unsigned votes convince only
    /// the process that counted them.
    pub transferable: bool,
}

const _: () = assert!(size_of::<Evidence>() <= 48 && size_of::<(Time, Event)>() <= 48);

impl Evidence {
    /// When it ended.
    #[must_use]
    pub fn ended(&self) -> Option<Time> {
        self.ends.map(|(at, _)| at)
    }
}

/// A time in which a holder relied on evidence. There are several if it had given that up too early.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reliance {
    /// On which, by its index in [`Ledger::evidence`].
    pub on: usize,
    /// From when.
    pub from: Time,
    /// When it first acted; [`Time::MAX`] until then.
    pub used: Time,
    /// Until when; [`Time::MAX`] while it lasts.
    pub until: Time,
}

/// An act, and what became of the evidence that it was done on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Acted {
    /// When it took effect.
    pub at: Time,
    /// On which evidence, by its index in [`Ledger::evidence`].
    pub on: usize,
    /// What.
    pub act: Act,
    /// For how long that had been over; none if it was good, or if a majority certified the act.
    pub late: Option<Time>,
}

/// All evidence of a run up to a moment.
#[derive(Clone, Debug, Default)]
pub struct Ledger {
    /// Leases and votes, in the order of their grants.
    pub evidence: Vec<Evidence>,
    /// When their holders relied on them.
    pub relied: Vec<Reliance>,
    /// When a lease was prolonged, and which.
    pub renewals: Vec<(Time, usize)>,
    /// What was done on them, in order of time.
    pub acts: Vec<Acted>,
    /// What a resource refused, and on which lease it was tried.
    pub refused: Vec<(Time, Epoch)>,
    /// When two processes relied on leases at once for the first time, and on which.
    pub both: Option<(Time, [Evidence; 2])>,
    /// When the shared resource did something on a lease after it had on a later one, and on which.
    pub backwards: Option<(Time, [Epoch; 2])>,
    /// The longest time in which nobody relied on a lease, after the first.
    pub nobody: Time,
    /// Who stopped trusting whoever led, and when.
    pub doubts: Vec<(Time, NodeId)>,
    free_since: Option<Time>,
    highest: Epoch,
    /// The promises of followers that are in force, and how many a leader's lease takes.
    promises: Vec<(Epoch, NodeId)>,
    needed: usize,
}

impl Ledger {
    /// What these events, in order of time, came to.
    pub fn of<'a>(events: impl IntoIterator<Item = &'a (Time, Event)>) -> Self {
        let mut ledger = Self::default();
        events.into_iter().for_each(|(at, event)| ledger.note(*at, *event));
        ledger
    }

    /// What was done on a lease that was over.
    pub fn late(&self) -> impl Iterator<Item = &Acted> {
        self.acts.iter().filter(|acted| acted.late.is_some())
    }

    /// How many acts of a kind took effect.
    #[must_use]
    pub fn count(&self, kind: Kind) -> usize {
        self.acts.iter().filter(|acted| acted.act.kind == kind).count()
    }

    /// What an act on good evidence would have taken into account: how many writes later holders had stored.
    #[must_use]
    pub fn missed(&self, acted: &Acted) -> usize {
        let before = self.acts.iter().take_while(|other| other.at <= acted.at);
        before.filter(|other| other.act.kind == Kind::Write && other.on > acted.on).count()
    }

    /// For how long holders had relied on this evidence, or on any, by a moment: while it was good, and after.
    #[must_use]
    pub fn relied_by(&self, on: Option<usize>, now: Time) -> (Time, Time) {
        let mut sum = (Time::ZERO, Time::ZERO);
        for span in self.relied.iter().filter(|span| on.is_none_or(|on| on == span.on)) {
            let (until, ended) =
                (span.until.min(now), self.evidence[span.on].ended().unwrap_or(now));
            sum.0 += until.min(ended).saturating_sub(span.from);
            sum.1 += until.saturating_sub(ended.max(span.from));
        }
        sum
    }

    /// Takes in what happened next.
    pub fn note(&mut self, at: Time, event: Event) {
        debug_assert!(self.acts.last().is_none_or(|last| last.at <= at), "events are in order");
        match event {
            Event::Granted(epoch, holder, by) => self.granted(at, (epoch, holder), by),
            Event::Elected(epoch, node) => self.elected(at, epoch, node),
            Event::Resigned(node) => self.stop(at, node),
            Event::Released(node) => self.released(at, node),
            Event::Stored(node) => {
                if let Some(on) = self.evidence.iter().rposition(|it| it.about == node) {
                    let act = Act { kind: Kind::Write, of: None, shared: false };
                    self.acted(Acted { at, on, act, late: None });
                }
            }
            Event::Doubted(node) => self.doubts.push((at, node)),
            Event::Refused(epoch) => self.refused.push((at, epoch)),
            Event::Asked(epoch, _)
            | Event::Promised(epoch, _)
            | Event::Renewed(epoch)
            | Event::Ended(epoch)
            | Event::Returned(epoch)
            | Event::Relies(epoch)
            | Event::Stops(epoch)
            | Event::Acted(epoch, _) => self.change(at, epoch, event),
        }
    }

    /// The latest evidence of a number.
    fn find(&self, epoch: Epoch) -> Option<usize> {
        let found = self.evidence.iter().rposition(|it| it.epoch == epoch);
        debug_assert!(found.is_some(), "nobody knows of epoch {epoch}");
        found
    }

    /// Takes in an event of evidence that is known.
    fn change(&mut self, at: Time, epoch: Epoch, event: Event) {
        let Some(on) = self.find(epoch) else { return };
        let it = &mut self.evidence[on];
        let (holder, ended) = (it.about, it.ended());
        match event {
            Event::Asked(_, needed) => {
                // Votes alone do not let it read.
                let by_votes = self.relied.pop();
                debug_assert!(by_votes.is_some_and(|span| span.on == on), "it was just elected");
                (it.kind, self.needed) = (Basis::LeaderLease, needed.into());
            }
            Event::Promised(_, by) => self.promised(at, on, by),
            Event::Renewed(_) => {
                it.renewed = at;
                self.renewals.push((at, on));
            }
            Event::Ended(_) => it.ends = Some((at, State::Expired)),
            Event::Returned(_) => it.ends = Some((at, State::Revoked)),
            Event::Relies(_) => self.relies(at, on),
            Event::Stops(_) => self.stop(at, holder),
            Event::Acted(_, act) => {
                self.acted(Acted { at, on, act, late: ended.map(|ended| at - ended) });
            }
            _ => debug_assert!(false, "{event:?} is about no epoch"),
        }
    }

    fn granted(&mut self, at: Time, (epoch, holder): (Epoch, NodeId), by: NodeId) {
        if self.evidence.last().is_some_and(|it| (it.epoch, it.about) == (epoch, holder)) {
            return self.change(at, epoch, Event::Renewed(epoch));
        }
        self.begin(at, (epoch, holder), Basis::Lock, Some(by));
    }

    fn begin(
        &mut self,
        made: Time,
        (epoch, about): (Epoch, NodeId),
        kind: Basis,
        by: Option<NodeId>,
    ) {
        debug_assert!(by != Some(about), "nobody vouches for itself");
        let transferable = kind == Basis::Lock;
        self.evidence.push(Evidence {
            kind,
            about,
            by,
            epoch,
            made,
            renewed: made,
            ends: None,
            transferable,
        });
    }

    fn elected(&mut self, at: Time, epoch: Epoch, node: NodeId) {
        self.begin(at, (epoch, node), Basis::Votes, None);
        let last = self.evidence.iter().map(|it| it.epoch).max();
        let older = self.evidence.iter_mut().filter(|it| Some(it.epoch) < last);
        older.for_each(|it| it.ends = it.ends.or(Some((at, State::Superseded))));
        self.relies(at, self.evidence.len() - 1);
    }

    fn is_backed(&self, epoch: Epoch) -> bool {
        self.promises.iter().filter(|promise| promise.0 == epoch).count() >= self.needed
    }

    /// A leader whose lease expired gets a new one in the same term, unless another was elected.
    fn promised(&mut self, at: Time, on: usize, by: NodeId) {
        let Evidence { epoch, about, ends, kind, .. } = self.evidence[on];
        debug_assert!(by != about, "followers promise");
        self.promises.retain(|promise| promise.1 != by);
        self.promises.push((epoch, by));
        if ends.is_some()
            && self.is_backed(epoch)
            && self.evidence.iter().all(|it| it.epoch <= epoch)
        {
            self.begin(at, (epoch, about), kind, None);
            if self.relied.iter().any(|span| span.on == on && span.until == Time::MAX) {
                self.relies(at, self.evidence.len() - 1);
            }
        }
    }

    /// A leader's lease expires once enough followers are free to elect another.
    fn released(&mut self, at: Time, by: NodeId) {
        let Some(index) = self.promises.iter().position(|promise| promise.1 == by) else { return };
        let (epoch, _) = self.promises.swap_remove(index);
        if let Some(on) = self.find(epoch).filter(|_| !self.is_backed(epoch)) {
            self.evidence[on].ends.get_or_insert((at, State::Expired));
        }
    }

    fn relies(&mut self, at: Time, on: usize) {
        let new = self.evidence[on];
        self.stop(at, new.about);
        let other = self.relied.iter().find(|span| span.until == Time::MAX);
        if let Some(other) = other.filter(|_| new.kind != Basis::Votes) {
            self.both.get_or_insert((at, [self.evidence[other.on], new]));
        }
        if let Some(since) = self.free_since.take() {
            self.nobody = self.nobody.max(at - since);
        }
        self.relied.push(Reliance { on, from: at, used: Time::MAX, until: Time::MAX });
    }

    fn stop(&mut self, at: Time, holder: NodeId) {
        let mut open = self.relied.iter_mut().filter(|span| span.until == Time::MAX);
        let Some(span) = open.rfind(|span| self.evidence[span.on].about == holder) else { return };
        debug_assert!(span.from <= at);
        span.until = at;
        if self.relied.iter().all(|span| span.until <= at) {
            self.free_since = Some(at);
        }
    }

    fn acted(&mut self, acted: Acted) {
        let Acted { at, on, act, .. } = acted;
        self.acts.push(acted);
        if let Some(span) = self.relied.iter_mut().rfind(|span| span.on == on) {
            span.used = span.used.min(at);
        }
        if act.shared {
            let epoch = self.evidence[on].epoch;
            if epoch < self.highest {
                self.backwards = self.backwards.or(Some((at, [self.highest, epoch])));
            }
            self.highest = self.highest.max(epoch);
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
        Ledger::of(&events)
    }

    fn act(kind: Kind, shared: bool) -> Act {
        Act { kind, of: None, shared }
    }

    #[test]
    fn a_holder_that_stops_in_time_does_nothing_late() {
        let ledger = ledger(&[
            (0, Event::Granted(1, A, C)),
            (1, Event::Relies(1)),
            (5, Event::Granted(1, A, C)),
            (9, Event::Acted(1, act(Kind::Write, true))),
            (10, Event::Stops(1)),
            (12, Event::Ended(1)),
            (12, Event::Granted(2, B, C)),
            (13, Event::Relies(2)),
            (14, Event::Acted(2, act(Kind::Read, false))),
        ]);
        assert_eq!((ledger.late().count(), ledger.both, ledger.backwards), (0, None, None));
        assert_eq!((ledger.nobody, ledger.renewals.len()), (Time::ms(3), 1));
        assert_eq!(ledger.relied_by(Some(0), Time::ms(20)), (Time::ms(9), Time::ZERO));
    }

    #[test]
    fn a_holder_that_goes_on_is_late_and_not_alone() {
        let ledger = ledger(&[
            (0, Event::Granted(1, A, C)),
            (1, Event::Relies(1)),
            (12, Event::Ended(1)),
            (12, Event::Granted(2, B, C)),
            (13, Event::Relies(2)),
            (14, Event::Acted(2, act(Kind::Load, true))),
            (15, Event::Acted(1, act(Kind::Write, true))),
            (16, Event::Resigned(A)),
        ]);
        let late: Vec<_> = ledger.late().map(|acted| (acted.on, acted.late)).collect();
        assert_eq!(late, [(0, Some(Time::ms(3)))]);
        assert_eq!(
            ledger.both.map(|(at, two)| (at, two.map(|it| it.epoch))),
            Some((Time::ms(13), [1, 2]))
        );
        assert_eq!(ledger.backwards, Some((Time::ms(15), [2, 1])));
        assert_eq!(ledger.relied_by(Some(0), Time::ms(20)), (Time::ms(11), Time::ms(4)));
        assert_eq!(ledger.nobody, Time::ZERO, "B relies on its lease");
    }

    #[test]
    fn votes_are_replaced_and_never_expire() {
        let ledger = ledger(&[
            (0, Event::Elected(1, A)),
            (4, Event::Stored(A)),
            (9, Event::Doubted(B)),
            (10, Event::Elected(2, B)),
            // A majority had answered before it voted for B.
            (11, Event::Stored(A)),
            (12, Event::Resigned(A)),
            (13, Event::Stored(B)),
        ]);
        assert_eq!((ledger.late().count(), ledger.both, ledger.backwards), (0, None, None));
        assert_eq!(ledger.acts.iter().map(|acted| acted.on).collect::<Vec<_>>(), [0, 0, 1]);
        assert_eq!(ledger.relied_by(Some(0), Time::ms(20)), (Time::ms(10), Time::ms(2)));
        assert_eq!(ledger.doubts, [(Time::ms(9), B)]);
    }

    #[test]
    fn a_leader_lease_ends_with_the_last_promise_that_it_needs() {
        let read = Event::Acted(1, act(Kind::Read, false));
        let ledger = ledger(&[
            (0, Event::Elected(1, A)),
            (0, Event::Asked(1, 1)),
            (1, Event::Promised(1, B)),
            (1, Event::Promised(1, C)),
            (2, Event::Relies(1)),
            (5, Event::Released(B)),
            (6, read),
            (8, Event::Released(C)),
            (9, read),
            (10, Event::Promised(1, B)),
            (11, read),
        ]);
        let late: Vec<_> = ledger.acts.iter().map(|acted| (acted.on, acted.late)).collect();
        assert_eq!(late, [(0, None), (0, Some(Time::ms(1))), (1, None)]);
        let life = ledger.life(0, Time::ms(7), Time::ms(20)).into_iter();
        let life: Vec<_> = life.map(|(state, _, to)| (state, to.as_us() / 1_000)).collect();
        use State::{Active, Checked, Expired, Expiring, Made};
        assert_eq!(life, [(Made, 2), (Checked, 6), (Active, 7), (Expiring, 8), (Expired, 10)]);
    }
}
