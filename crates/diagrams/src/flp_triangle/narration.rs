//! Narrates a run of the triangle, and answers "Why?" about its result.

use super::claim::Witness;
use super::report::ReportInput;
use super::target::TriangleTarget;
use super::text;
use crate::kit::agreement::EventKind;
use figure::run::Run as _;
use figure::{Cue, Reason, RunTarget};
use machine::{NodeSet, Ratio, Time};
use scene::Target;

impl ReportInput<'_> {
    /// Returns the cues of the run up to `self.now`.
    pub fn narrate(&self) -> Vec<Cue> {
        let (witness, latency) = (Witness::of(self.params), self.params.latency);
        let narrator = text::narrator(self.params, self.run);
        let opening = format!("{} processes must agree on 0 or 1.", self.params.processes);
        let is_endless = matches!(witness, Witness::Impossible | Witness::Undecided);
        let rule = match is_endless {
            true => "One may crash, so none can wait for every vote.",
            false => rule(witness),
        };
        let mut cues = vec![Cue::new(Time::ZERO, format!("{opening} {rule}"))];
        cues[0].until = latency / 2;
        // The endless run has a fixed script, which is true only until a fault disturbs the run.
        // All other cues are generated from the recorded messages and events.
        let undisturbed_until = self.undisturbed_until();
        if is_endless && undisturbed_until > latency {
            cues.extend(self.adversary_cues().into_iter().filter(|cue| cue.at < undisturbed_until));
        } else if !is_endless {
            cues.extend(
                narrator.message_cues(self.now).into_iter().filter(|cue| cue.at > Time::ZERO),
            );
        }
        let partial = self.params.timing == super::params::Timing::Partial;
        if witness == Witness::AfterGst && partial && self.params.gst > Time::ZERO {
            let text = format!("From now on, every message arrives within {}.", text::ms(latency));
            cues.push(Cue::new(self.params.gst, text).named("delays bounded"));
        }
        let from = if is_endless { undisturbed_until } else { Time::ZERO };
        cues.extend(narrator.event_cues(self.now).into_iter().filter(|cue| cue.at >= from));
        cues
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
        let latency = self.params.latency;
        let held =
            "An adversary holds back A's vote, so B counts C's instead, and sees no majority.";
        let alone = "Only A saw a majority. It must not decide alone, because the others might \
                     never hear of its value.";
        let mut cues = vec![
            Cue::new(latency / 2, held).until(latency).named("vote held back"),
            Cue::new(latency, alone).until(latency * 2),
        ];
        if let Some(recurrence) = self.run.record().record.recurrence {
            let (_, repeating_round) = recurrence.rounds;
            let again = format!(
                "C hears of no majority in time, and falls back to 0. Round {repeating_round} starts with the same votes."
            );
            let later = recurrence.at + latency * 2;
            cues.push(Cue::new(recurrence.at, again).until(later).named("same votes"));
            let forever = "The held messages arrive too late to count. The adversary can repeat this forever.";
            cues.push(Cue::new(later, forever).until(later + latency * 6).named("no decision"));
        }
        cues
    }

    /// Explains the result at `self.now`.
    pub fn reason(&self) -> Reason {
        let (witness, record) = (Witness::of(self.params), &self.run.record().record);
        let processes = NodeSet::first(self.params.processes as usize).iter();
        let mut targets: Vec<Target> =
            processes.map(|node| RunTarget::Process(&node.to_string()).into()).collect();
        let has_decided = record.last_decision_time(self.now).is_some();
        let text = if self.repeats() {
            let flights = self.run.playhead().in_flight_messages();
            let held = flights.filter(|flight| flight.due - flight.sent > self.params.latency);
            targets.extend(held.map(|flight| Target::from(RunTarget::Message(flight.id.0))));
            "In every round, the adversary holds back the vote that would give B a majority. B must \
             go on without it, because a slow process looks exactly like a crashed one."
                .to_owned()
        } else if let Some(note) = self.outside_model().filter(|_| !has_decided) {
            format!("{note}. A process may then wait for a message that never comes.")
        } else {
            targets.push(TriangleTarget::Knob.into());
            format!("{}. {}", self.annotation(), rule(witness))
        };
        Reason::new(text, targets)
    }
}

/// Returns the rule by which a witness's processes decide, in one sentence.
fn rule(witness: Witness) -> &'static str {
    match witness {
        Witness::Impossible | Witness::Undecided => {
            "To decide, two of them must each hear a majority."
        }
        Witness::Coin => "They vote in rounds, and toss coins whenever a round finds no majority.",
        Witness::AfterGst => {
            "In Paxos, timeouts choose a leader, which needs a majority's support."
        }
        Witness::Rounds => "They exchange all known values twice, and decide the smallest.",
        Witness::WaitAll => "Each waits for every vote, and decides the smallest.",
        Witness::WaitOne => {
            "Each waits for only one other vote, and decides the smaller of the two."
        }
        Witness::AlwaysZero => "Each ignores the votes, and decides 0.",
    }
}
