//! Narrates a run of the triangle.

use super::claim::Witness;
use super::finding::stalled_since;
use super::params::Timing;
use super::protocol::{Msg, Protocol};
use super::report::ReportInput;
use super::traffic::Flight;
use super::{competition, text};
use diagram_kit::agreement::notation::bit;
use diagram_kit::agreement::{EventKind, ObservableConsensus as _, SketchedConsensus as _, actor};
use diagram_kit::parts::text::paragraph;
use figure::names::node::marked;
use figure::run::Run as _;
use figure::{Cue, CueKind, Fact, FactKind, KeyMessage};
use i18n::tr;
use machine::{NodeId, NodeSet, Ratio, Time};
use protocols::consensus::Note;
use protocols::consensus::ben_or::{self, Payload};
use protocols::consensus::paxos::Message;
use sim::LossReason;

/// The sender and the receiver of the vote whose delay the narration follows.
pub const HELD_VOTE: [NodeId; 2] = [NodeId(0), NodeId(1)];

impl ReportInput<'_> {
    /// Returns the cues of the run up to `self.now`.
    pub fn narrate(&self) -> Vec<Cue> {
        if let Some(cues) = self.voters_cues() {
            return cues;
        }
        let (params, witness) = (self.params, Witness::of(self.params));
        let (narrator, latency) = (text::narrator(params, self.run), params.latency);
        let mut cues = vec![self.opening().until(latency / 2).showing(self.exchange(Time::ZERO))];
        let mut events = narrator.event_cues(self.now);
        if witness.is_tied() {
            // The endless run has a fixed script, which is true only until a fault disturbs the
            // run. All other cues are generated from the recorded messages and events.
            let undisturbed_until = self.undisturbed_until();
            if undisturbed_until > latency && self.now >= latency {
                let script = self.adversary_cues().into_iter();
                cues.extend(script.filter(|cue| cue.at < undisturbed_until));
            }
            events.retain(|cue| cue.at >= undisturbed_until);
            cues.extend(self.message_cues(undisturbed_until));
        } else if witness.is_leaderless() {
            for loss in self.record().disk_losses(self.now) {
                let (at, name) = (loss.at, marked(loss.node));
                let text = tr!("{name} restarts with an empty disk, and has forgotten everything.");
                events.retain(|cue| (cue.kind, cue.at) != (CueKind::Restart, at));
                cues.push(Cue::new(CueKind::Restart, at, text).about([actor(loss.node)]));
            }
            cues.extend(competition::cues(self));
            events.retain(|cue| cue.kind != CueKind::NewRound);
        } else {
            cues.extend(self.message_cues(Time::ZERO));
        }
        let has_gst = witness == Witness::AfterGst && params.timing == Timing::Partial;
        if has_gst && params.gst > Time::ZERO {
            let delay = text::ms(latency);
            let text = match params.loss == Ratio::ZERO {
                true => tr!("From now on, every message arrives within {delay}."),
                false => tr!("From now on, every message that is not lost arrives within {delay}."),
            };
            cues.push(
                Cue::new(CueKind::DelaysBounded, params.gst, text).named(tr!("delays bounded")),
            );
        }
        cues.extend(events.into_iter().map(|cue| match (cue.kind, cue.at) {
            (CueKind::NewRound, at) => cue.showing(self.exchange(at)),
            _ => cue,
        }));
        if witness.is_manual() {
            cues.extend(narrator.undelivered_cues(self.now, Protocol::brief_contents));
        }
        // A sentence that names no process is about all of them.
        for cue in cues.iter_mut().filter(|cue| cue.actors.is_empty()) {
            cue.actors.extend(NodeSet::first(params.processes as usize).iter().map(actor));
        }
        if !witness.is_leaderless() {
            self.show_causes(&mut cues);
        }
        cues
    }

    /// Narrates the first message of each kind after `since`, and the losses.
    fn message_cues(&self, since: Time) -> Vec<Cue> {
        let end = self.record().last_decision_time(self.now).unwrap_or(self.now);
        let all = text::narrator(self.params, self.run).first_messages(end);
        let narrate =
            |sender, period, msg: &Msg| self.sent_by(message_cue(sender, period, msg), sender);
        let cues = all.filter(|it| it.sent > since).map(|first| {
            let usual = || narrate(first.from, (first.sent, first.due), &first.msg);
            match (&first.msg, self.deciding_vote()) {
                // The first vote can belong to a ballot that its proposer has abandoned.
                (Msg::Paxos(Message::Accepted(..)), Some(vote)) => {
                    narrate(vote.from, (vote.sent, vote.due), &vote.purpose)
                }
                // A process asks because it has heard of no decision, and a delay is the better
                // explanation.
                (Msg::Paxos(Message::Query), _) => self.delay_cue(end).unwrap_or_else(usual),
                _ => usual(),
            }
        });
        cues.chain(self.loss_cues(end)).chain(self.last_ballot_cue()).collect()
    }

    /// Narrates the start of the ballot that decides, if earlier ballots have not.
    fn last_ballot_cue(&self) -> Option<Cue> {
        let Msg::Paxos(Message::Accepted(deciding, _)) = self.deciding_vote()?.purpose else {
            return None;
        };
        let mut starts = self.sent().filter_map(|it| match it.purpose {
            Msg::Paxos(Message::Prepare(ballot)) => Some((ballot, it)),
            _ => None,
        });
        let (_, first) = starts.next().filter(|(ballot, _)| *ballot < deciding)?;
        let (_, last) = starts.find(|(ballot, _)| *ballot == deciding)?;
        let text =
            tr!("Nothing is decided yet. {name} starts a higher ballot.", name = marked(last.from));
        (first.sent < last.sent)
            .then(|| self.sent_by(Cue::new(CueKind::NewRound, last.sent, text), last.from))
    }

    /// Narrates the first promise that takes more than a round trip, and arrives before `end`.
    fn delay_cue(&self, end: Time) -> Option<Cue> {
        let latency = self.params.latency;
        let late = self.arrived(Time::ZERO, end).filter(|it| {
            matches!(it.purpose, Msg::Paxos(Message::Promise(..))) && it.due > it.sent + latency * 2
        });
        let first = late.min_by_key(|it| it.sent)?;
        let (ends, at) = ([first.from, first.to], first.sent + latency);
        let ([name, names], message) = (ends.map(marked), Protocol::message_label(&first.purpose));
        let text = tr!("The network delays {name}'s “{message}” to {names}.");
        let key = KeyMessage { sent: at, ..first.key_message()? };
        Some(Cue::new(CueKind::MessageDelayed, at, text).about(ends.map(actor)).showing([key]))
    }

    /// Narrates the fallback of a process that has missed the report of a majority, lost at `lost`.
    fn fallback_cue(&self, lost: Time, flight: &Flight) -> Option<Cue> {
        let Msg::BenOr(ben_or::Msg { round, payload: Payload::Proposal(Some(_)) }) = flight.msg
        else {
            return None;
        };
        let own =
            || self.record().notes_until(self.now).filter(|it| it.1 == flight.to && it.0 > lost);
        let (at, ..) = own().find(|it| *it.2 == Note::EnteredRound(round + 1))?;
        own().filter(|it| it.0 == at).find_map(|it| fallback(CueKind::NewRound, it))
    }

    /// Narrates the first random loss, and the first that a fallback follows. If the run stalls, its
    /// last loss is narrated too.
    fn loss_cues(&self, end: Time) -> Vec<Cue> {
        let mut losses =
            self.record().lost.iter().filter(|it| it.1 == LossReason::Random && it.0 <= end);
        let mut tied = losses.clone().filter(|_| self.witness().is_tied());
        let (missed, fallback) =
            tied.find_map(|it| Some((it, self.fallback_cue(it.0, &it.2)?))).unzip();
        let (first, last) = (losses.next(), stalled_since(self, self.now).and(losses.next_back()));
        let mut narrated: Vec<_> = [first, missed, last].into_iter().flatten().collect();
        narrated.dedup_by_key(|it| it.2.id);
        let mut cues = Vec::from_iter(fallback);
        for (at, _, flight) in narrated {
            let ends = [flight.from, flight.to];
            let ([name, names], message) = (ends.map(marked), Protocol::message_label(&flight.msg));
            let text = tr!("The network loses {name}'s “{message}” to {names}.");
            cues.push(Cue::new(CueKind::PacketLost, *at, text).about(ends.map(actor)));
        }
        cues
    }

    fn opening(&self) -> Cue {
        let witness = Witness::of(self.params);
        if witness.is_manual() {
            return Cue::new(CueKind::Opening, Time::ZERO, rule(witness));
        }
        let task = tr!("One process must agree on 0 or 1."
            | "{count} processes must agree on 0 or 1." % self.params.processes);
        let cue = |rule: &str| Cue::new(CueKind::Opening, Time::ZERO, paragraph(&[&task, rule]));
        if witness.is_tied() {
            cue(tr!("One may crash, so none can wait for every vote."))
                .stating(Fact::new(FactKind::CrashAllowed))
        } else if witness.is_competition() {
            let [first, second] = [NodeId(0), NodeId(2)].map(marked);
            cue(&tr!("{first} wants 1, and {second} wants 0."))
        } else {
            cue(rule(witness))
        }
    }

    /// Returns the time up to which only the adversary has affected the run.
    fn undisturbed_until(&self) -> Time {
        if self.params.loss != Ratio::ZERO {
            return Time::ZERO;
        }
        let events = self.run.record().record.events.iter();
        let crashes = events.filter(|event| event.kind == EventKind::Crashed).map(|event| event.at);
        crashes.chain(self.run.inputs().iter().map(|input| input.at)).min().unwrap_or(Time::MAX)
    }

    /// Narrates the adversary's rounds. Each of a round's two phases takes one latency.
    fn adversary_cues(&self) -> Vec<Cue> {
        let (latency, record) = (self.params.latency, &self.run.record().record);
        let [sender, receiver] = HELD_VOTE.map(marked);
        let held = match self.params.processes {
            3 => tr!(
                "An adversary holds back {sender}'s vote, so {receiver} counts {other}'s instead.",
                other = marked(NodeId(2))
            ),
            _ => tr!(
                "An adversary holds back {sender}'s vote, so {receiver} counts only the others."
            ),
        };
        let held =
            Cue::new(CueKind::VoteHeld, latency / 2, held).until(latency).stating(held_vote());
        let alone = tr!("Only {sender} saw a majority, and reports it. The others report “?”.");
        let last = NodeId(self.params.processes as u8 - 1);
        let hidden = tr!(
            "A decision needs two reports of a majority. The adversary delays {sender}'s report to {name}.",
            name = marked(last)
        );
        let mut cues = vec![
            held.rests_on(latency).named(tr!("vote held back")).about(HELD_VOTE.map(actor)),
            Cue::new(CueKind::LoneMajority, latency, alone)
                .stating(Fact::new(FactKind::LoneMajority).with("node", HELD_VOTE[0]))
                .about([actor(HELD_VOTE[0])])
                .showing(self.exchange(latency)),
            Cue::new(CueKind::MessageDelayed, latency + latency / 2, hidden)
                .until(latency * 2)
                .about([HELD_VOTE[0], last].map(actor)),
        ];
        let Some(recurrence) = record.recurrence else { return cues };
        let (at, (_, round)) = (recurrence.at, recurrence.rounds);
        cues.extend(record.notes_until(at).rev().find_map(|(_, node, note)| {
            let cue = fallback(CueKind::RoundRepeats, (at, node, note))?.named(tr!("same votes"));
            let cue = cue.showing(self.released(at)).showing(self.exchange(at));
            Some(cue.stating(Fact::new(FactKind::NoProposalHeard).with("node", node)))
        }));
        let again = tr!("Round {round} starts with the same votes.");
        let later = at + latency;
        cues.push(Cue::new(CueKind::NewRound, at + latency / 2, again).until(later));
        let forever = tr!(
            "The held messages arrive too late to count. The adversary can repeat this forever."
        );
        let phases = [later, later + latency].into_iter();
        let messages = phases.flat_map(|at| [self.released(at), self.exchange(at)]).flatten();
        cues.push(
            Cue::new(CueKind::EndlessRun, later, forever)
                .showing(messages)
                .named(tr!("no decision")),
        );
        cues
    }
}

/// Narrates a note, if it is a process's fallback to the coin's value.
fn fallback(kind: CueKind, (at, node, note): (Time, NodeId, &Note)) -> Option<Cue> {
    let (Note::Flipped(value), name) = (note, marked(node)) else { return None };
    let text = tr!("{name} hears of no majority in time, and falls back to {value}.");
    Some(Cue::new(kind, at, text).about([actor(node)]))
}

/// Returns the fact that the adversary delays [`HELD_VOTE`].
pub fn held_vote() -> Fact {
    Fact::new(FactKind::VoteDelayed).with("from", HELD_VOTE[0]).with("to", HELD_VOTE[1])
}

/// Narrates the first message of its kind. A protocol sends each kind for only one reason, so the
/// message itself is the record of that reason.
fn message_cue(sender: NodeId, (sent, due): (Time, Time), msg: &Msg) -> Cue {
    let (name, label) = (marked(sender), Protocol::message_label(msg));
    let fact = |kind| Fact::new(kind).with("node", sender);
    let of_ballot = |kind, ballot: &u32| Some(fact(kind).with("ballot", ballot));
    let (text, cause) = match msg {
        Msg::BenOr(msg) if msg.payload == Payload::Proposal(None) => (
            tr!("{name} reports “?”, because it counted no majority."),
            Some(fact(FactKind::VotesSplit).with("round", msg.round)),
        ),
        Msg::BenOr(msg @ ben_or::Msg { payload: Payload::Proposal(Some(value)), .. }) => (
            tr!("{name} reports {value}, because it counted a majority.", value = bit(*value)),
            Some(fact(FactKind::VotesEqual).with("round", msg.round)),
        ),
        Msg::Paxos(Message::Promise(..)) => {
            (tr!("{name} sends “{label}”, which rules out all lower ballots."), None)
        }
        Msg::Paxos(Message::Accept(ballot, _)) => (
            tr!("{name} sends “{label}” because a majority has promised to follow it."),
            of_ballot(FactKind::MajorityPromised, ballot),
        ),
        Msg::Paxos(Message::Accepted(ballot, _)) => (
            tr!("{name} sends “{label}” because it has promised no higher ballot."),
            of_ballot(FactKind::NoHigherPromise, ballot),
        ),
        Msg::Paxos(Message::Nack(ballot)) => (
            tr!("{name} sends “{label}” because it has promised a higher ballot."),
            of_ballot(FactKind::HigherPromise, ballot),
        ),
        Msg::Paxos(Message::Chosen(value)) => (
            tr!("{name} sends “{label}” because a majority has accepted that value."),
            Some(Fact::new(FactKind::MajorityAccepted).with("value", value)),
        ),
        Msg::Paxos(Message::Query) => (tr!("{name} sends “{label}” to stay up to date."), None),
        _ => (tr!("{name} sends “{label}”."), None),
    };
    let cue = Cue::new(CueKind::FirstMessage, sent, text).until(due);
    cause.into_iter().fold(cue, Cue::stating)
}

/// Returns the rule by which a witness's processes decide, in one sentence.
pub fn rule(witness: Witness) -> &'static str {
    match witness {
        Witness::Impossible | Witness::Undecided => {
            tr!("To decide, two of them must each hear a majority.")
        }
        Witness::Coin => {
            tr!("They vote in rounds, and toss a coin only if they hear of no majority.")
        }
        Witness::AfterGst => {
            tr!("Paxos needs only a majority, and uses timeouts to suspect crashes.")
        }
        Witness::Adoption | Witness::Duel | Witness::Unsafe => {
            tr!("In Paxos, a value is chosen when a majority has accepted it in one ballot.")
        }
        Witness::Manual | Witness::ManualUnsafe => {
            tr!("The processes run Paxos, and each starts a ballot only on command.")
        }
        Witness::Timeouts => tr!("Each waits for a timeout, and counts even the late votes."),
        Witness::Rounds => tr!("They exchange all known values twice, and decide the smallest."),
        Witness::WaitAll => tr!("Each waits for every vote, and decides the smallest."),
        Witness::WaitOne => {
            tr!("Each waits for only one other vote, and decides the smaller of the two.")
        }
        Witness::AlwaysZero => tr!("Each ignores the votes, and decides 0."),
    }
}
