//! What a run did, written down once as it is computed.

use super::Shown;
use figure::fingerprint::{Fingerprint, Observed};
use figure::run::Timed;
use figure::{Claim, Standing, Verdict};
use machine::{NodeId, NodeSet, Time};
use protocols::consensus::{Bit, Note};
use sim::{Happening, Observer, Recorder, World};

/// That what is decided was proposed.
pub const VALID: Claim = ("validity", "validity");
/// That there is an end.
pub const DECIDED: Claim = ("termination", "all have decided");

/// A run with its record.
pub type Ran<P> = Timed<P, Writer<P>>;

/// All that judges and pictures need to know of a run, in order of time.
#[derive(Clone, Debug, Default)]
pub struct Record {
    /// What each process proposes, if it does.
    pub proposals: Vec<Option<Bit>>,
    /// Who lies: what they decide counts for nobody.
    pub liars: NodeSet,
    /// What happened.
    pub moments: Vec<Moment>,
    /// When messages arrived, and how long each took.
    pub arrivals: Vec<(Time, Time)>,
    /// When honest processes sent messages, each with the number of signatures up to it: see [`Writer::counting`].
    sent: Vec<(Time, u64)>,
    /// When all processes stood as they had stood a round before, but for the round's number.
    pub returned: Option<Return>,
}

/// A run has come back to where it was.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Return {
    /// When.
    pub at: Time,
    /// The two rounds that begin alike.
    pub rounds: (u32, u32),
}

/// Something that happened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Moment {
    /// When.
    pub at: Time,
    /// To whom.
    pub node: NodeId,
    /// What.
    pub what: What,
}

/// What can happen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum What {
    /// A process said something.
    Noted(Note),
    /// It crashed.
    Crashed,
    /// It came back.
    Restarted,
}

impl Record {
    /// What happened up to and including `now`.
    pub fn until(&self, now: Time) -> &[Moment] {
        &self.moments[..self.moments.partition_point(|moment| moment.at <= now)]
    }

    /// The decisions up to `now`: when, who, what.
    pub fn decisions(&self, now: Time) -> impl Iterator<Item = (Time, NodeId, Bit)> {
        self.until(now).iter().filter_map(|moment| match moment.what {
            What::Noted(Note::Decided(value)) => Some((moment.at, moment.node, value)),
            _ => None,
        })
    }

    /// The fingerprint of a run with these `messages` and this record's decisions.
    pub fn fingerprint(&self, messages: Fingerprint) -> Fingerprint {
        let decided = |(at, node, value)| (at, Observed::Decided { node, value });
        messages.with(self.decisions(Time::MAX).map(decided))
    }

    /// Who is down at `now`.
    pub fn down(&self, now: Time) -> NodeSet {
        let mut down = NodeSet::default();
        for moment in self.until(now) {
            match moment.what {
                What::Crashed => _ = down.insert(moment.node),
                What::Restarted => down.remove(moment.node),
                What::Noted(_) => {}
            }
        }
        down
    }

    /// The honest processes that are up and have not decided.
    pub fn undecided(&self, now: Time) -> NodeSet {
        let decided = self.decisions(now).map(|(_, node, _)| node).collect();
        let honest = NodeSet::first(self.proposals.len()).minus(self.liars);
        honest.minus(self.down(now)).minus(decided)
    }

    /// When the last of those that have to decide did.
    pub fn ended(&self, now: Time) -> Option<Time> {
        let down = self.down(now);
        let counted = self.decisions(now).filter(|(_, node, _)| !down.contains(*node));
        counted.map(|(at, ..)| at).max().filter(|_| self.undecided(now).is_empty())
    }

    /// When the last process that is up had decided, or had crashed or come back: nothing more
    /// happens in a run that is recorded to its end. None while one is undecided.
    pub fn settled(&self) -> Option<Time> {
        let counts = |moment: &&Moment| match moment.what {
            What::Noted(note) => matches!(note, Note::Decided(_)),
            What::Crashed | What::Restarted => true,
        };
        let last = self.moments.iter().filter(counts).map(|moment| moment.at).max();
        last.filter(|_| self.undecided(Time::MAX).is_empty())
    }

    /// How many crashes there were up to `now`.
    pub fn crashes(&self, now: Time) -> usize {
        self.until(now).iter().filter(|moment| moment.what == What::Crashed).count()
    }

    /// The messages that had arrived by `now`.
    pub fn arrived(&self, now: Time) -> &[(Time, Time)] {
        &self.arrivals[..self.arrivals.partition_point(|(at, _)| *at <= now)]
    }

    /// How many messages honest processes sent before `end`, and how many signatures these carried.
    pub fn cost(&self, end: Time) -> (u64, u64) {
        let sent = &self.sent[..self.sent.partition_point(|(at, _)| *at < end)];
        (sent.len() as u64, sent.last().map_or(0, |last| last.1))
    }

    /// How many rounds (or views, or ballots) the farthest had begun by `now`.
    pub fn rounds(&self, now: Time) -> Option<u32> {
        let begun = self.until(now).iter().filter_map(|moment| match moment.what {
            What::Noted(Note::Began(round)) => Some(round),
            _ => None,
        });
        begun.max()
    }

    /// Whether no two have decided differently.
    pub fn agreement(&self, now: Time) -> Verdict {
        let verdict = |label, standing, why| Verdict::new("agreement", label, standing, why);
        let mut decisions = self.decisions(now);
        let Some((_, first, before)) = decisions.next() else {
            let why = "Nobody has decided yet, so no two have decided differently.";
            return verdict("agreement", Standing::Holds, why.to_owned());
        };
        if let Some((at, node, value)) = decisions.find(|(.., value)| *value != before) {
            let why = format!("{first} has decided {before}, and {node} decides {value}.");
            let undone = self.decisions(at).any(|(_, who, other)| who == node && other != value);
            let label = if undone { "a decision is undone" } else { "no agreement" };
            return verdict(label, Standing::Violated, why).since(Some(at));
        }
        let count = self.decisions(now).count();
        let why = format!("All {count} that have decided have decided {before}.");
        verdict("agreement", Standing::Holds, why)
    }

    /// Whether all that was decided is one of these values.
    pub fn validity(&self, now: Time, proposed: &[Option<Bit>]) -> Verdict {
        let mut decisions = self.decisions(now);
        if let Some((at, node, value)) = decisions.find(|(.., it)| !proposed.contains(&Some(*it))) {
            let why = format!("{node} decides {value}, which nobody has proposed.");
            return Verdict::new(VALID.0, "not valid", Standing::Violated, why).since(Some(at));
        }
        let why = "Whatever has been decided so far was proposed by somebody.";
        Verdict::new(VALID.0, VALID.1, Standing::Holds, why)
    }
}

/// Writes the record of a run.
pub struct Writer<P> {
    /// What is written so far.
    pub record: Record,
    pending: Pending,
    /// The protocol, if its messages are counted.
    counted: Option<P>,
}

/// What it keeps in mind: how all stood when the slowest began its present round.
#[derive(Clone, Default)]
struct Pending {
    round: u32,
    stood: Option<u64>,
}

impl<P: Shown> Writer<P> {
    /// An empty record of a run with these proposals and liars.
    pub fn new(proposals: Vec<Option<Bit>>, liars: NodeSet) -> Self {
        let record = Record { proposals, liars, ..Record::default() };
        Self { record, pending: Pending::default(), counted: None }
    }

    /// The same writer, which also counts the messages and signatures of this protocol.
    pub fn counting(self, protocol: P) -> Self {
        Self { counted: Some(protocol), ..self }
    }

    fn moment(&mut self, at: Time, node: NodeId, what: What) {
        self.record.moments.push(Moment { at, node, what });
    }
}

impl<P: Shown> Observer<P> for Writer<P> {
    fn see(&mut self, at: Time, what: &Happening<'_, P>) {
        match what {
            Happening::Noted(node, note) => self.moment(at, *node, What::Noted(**note)),
            Happening::Crashed(node) => self.moment(at, *node, What::Crashed),
            Happening::Restarted(node, _) => self.moment(at, *node, What::Restarted),
            Happening::Sent(flight) if !self.record.liars.contains(flight.from) => {
                let Some(protocol) = &self.counted else { return };
                let before = self.record.sent.last().map_or(0, |last| last.1);
                self.record.sent.push((at, before + u64::from(protocol.signatures(&flight.msg))));
            }
            Happening::Arrived(flight) if !P::is_heartbeat(&flight.msg) => {
                self.record.arrivals.push((at, at - flight.sent));
            }
            _ => {}
        }
    }

    /// Sees whether all stand as they stood when the round before began, their rounds apart.
    ///
    /// Then, as the adversary does the same in the same place, the run goes round for ever. Only
    /// where all have just begun the same round is it looked at, so what is on its way is what each
    /// has just reported and one message that is late and is ignored by whoever gets it.
    fn stepped(&mut self, world: &World<P>, _: NodeId) {
        let Some((round, stands)) = P::stand(world) else { return };
        if round == self.pending.round {
            return;
        }
        let before = std::mem::replace(&mut self.pending, Pending { round, stood: Some(stands) });
        if self.record.returned.is_none() && before.stood == Some(stands) {
            let (at, rounds) = (world.now(), (before.round, round));
            self.record.returned = Some(Return { at, rounds });
        }
    }
}

/// A place in a record.
#[derive(Clone)]
pub struct Page {
    lengths: [usize; 3],
    returned: Option<Return>,
    pending: Pending,
}

impl<P: Shown> Recorder<P> for Writer<P> {
    type Page = Page;

    fn page(&self) -> Page {
        let r = &self.record;
        let lengths = [r.moments.len(), r.arrivals.len(), r.sent.len()];
        Page { lengths, returned: r.returned, pending: self.pending.clone() }
    }

    fn turn_back(&mut self, page: &Page) {
        let [moments, arrivals, sent] = page.lengths;
        self.record.sent.truncate(sent);
        self.record.moments.truncate(moments);
        self.record.arrivals.truncate(arrivals);
        self.record.returned = page.returned;
        self.pending = page.pending.clone();
    }
}
