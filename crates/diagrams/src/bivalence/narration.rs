//! Narrates a run, and answers "Why?".
//!
//! A *cue* is one sentence of narration. Step n is the configuration after n deliveries, and is
//! shown at second n. A *threat* is a possible delivery that would settle the outcome.

use super::game::{event, name, suspected};
use super::params::{CoinRule, Params, Protocol};
use super::play::{Chooser, Turn};
use super::report::ReportInput;
use super::snapshot::BOTH_DECIDED;
use super::target::BivalenceTarget;
use super::text;
use explore::valency::Valency;
use figure::{Cue, Reason};
use machine::{NodeId, Time};
use protocols::consensus::Note;

fn cue(step: u32, text: impl Into<String>) -> Cue {
    Cue::new(Time::s(step.into()), text)
}

/// Describes a delivery as a clause, with its scheduler as the subject.
fn delivery(turn: &Turn) -> String {
    let (to, from) = (turn.delivery.to, turn.delivery.from);
    let message = || format!("message from {} to {}", name(from), name(to));
    match (turn.by, suspected(from).is_some()) {
        (_, true) => format!("Process {}", event(to, from)),
        (Chooser::User | Chooser::Shortcut, _) => format!("You deliver the {}", message()),
        (Chooser::Adversary, _) => format!("The adversary delivers the {}", message()),
        (Chooser::Random, _) => format!("By chance, the {} arrives next", message()),
    }
}

/// States the decisions that remain possible.
fn describe_outcomes(valency: Valency) -> &'static str {
    match valency {
        Valency::Bivalent => "The order of messages can still lead to either value.",
        Valency::Zero => "Only 0 can be decided, whatever arrives next.",
        Valency::One => "Only 1 can be decided, whatever arrives next.",
        Valency::Undecidable => "No order of messages leads to a decision.",
        Valency::Unknown => "The possible decisions are not known yet.",
    }
}

/// Describes how the protocol escapes the theorem, or the property that it gives up. Returns `None`
/// for a protocol that the theorem covers.
pub fn describe_escape(params: &Params) -> Option<&'static str> {
    Some(match (params.protocol, params.toss) {
        (Protocol::BenOr, _) if params.clocks => {
            "Once timeouts are reliable, each process waits for the votes of all running \
             processes, so the adversary can no longer hide a vote."
        }
        (Protocol::BenOr, CoinRule::Local) => {
            "After a tied vote, each process tosses its own coin. The adversary cannot control \
             the coins, so a decision comes with probability 1."
        }
        (Protocol::BenOr, CoinRule::Common) => {
            "After a tied vote, all processes use one shared coin. The adversary learns it too \
             late, so a decision comes with probability 1."
        }
        (Protocol::BenOr, CoinRule::Early) => {
            "The shared coin is revealed when a round begins, so the adversary can order that \
             round's votes to work against the coin."
        }
        (Protocol::BenOr, _) => return None,
        (Protocol::ChandraToueg, _) => {
            "The failure detectors eventually stop suspecting one running process. The others \
             then wait for its proposal, and decide."
        }
        (Protocol::WaitAll, _) => {
            "Each process waits for all inputs and decides the smallest. The order of messages \
             does not matter, but one crash blocks the others."
        }
        (Protocol::WaitOne, _) => {
            "Each process waits for one other input and decides the smaller of the two. No crash \
             blocks it, but two processes can disagree."
        }
        (Protocol::AlwaysZero, _) => {
            "Each process decides 0, whatever the inputs are. That is not consensus, because 0 \
             wins even if no process proposed it."
        }
    })
}

impl ReportInput<'_> {
    /// Returns the narration of the whole run.
    pub fn narration(&self) -> Vec<Cue> {
        let mut cues: Vec<_> =
            (0..=self.run.len()).filter_map(|step| self.event_cue(step)).collect();
        // Introduce each stretch of deliveries by one scheduler, at steps that have no cue yet.
        let mut start = 0;
        for turns in self.run.turns.chunk_by(|a, b| a.by == b.by) {
            let end = start + turns.len() as u32;
            let mut scheduler_cues = if turns[0].by == Chooser::Adversary {
                self.adversary_cues(start, end)
            } else {
                vec![cue(start + 1, self.delivery_and_outcomes(start + 1))]
            };
            scheduler_cues.retain(|new| cues.iter().all(|cue| cue.at != new.at));
            cues.extend(scheduler_cues);
            start = end;
        }
        machine::sort_by_key(&mut cues, |cue| cue.at);
        // Every delivery changes the picture, so a cue lasts until the next one, and playback skips
        // nothing. An outcome cue stays an instant, because playback after a reader's action
        // pauses at its end.
        let mut next = Time::s(self.run.len().into());
        for cue in cues.iter_mut().rev() {
            cue.until = if cue.is_outcome { cue.at } else { next };
            next = cue.at;
        }
        cues
    }

    fn valency(&self, step: u32) -> Valency {
        self.state_graph.valency(self.run.state(step))
    }

    fn delivery_and_outcomes(&self, step: u32) -> String {
        let turn = &self.run.turns[step as usize - 1];
        format!("{}. {}", delivery(turn), describe_outcomes(self.valency(step)))
    }

    /// Returns the cue for a notable step: the start, a decision, stabilization, a change of
    /// valency, or the reader's move.
    fn event_cue(&self, step: u32) -> Option<Cue> {
        let (valency, decided) =
            (self.valency(step), self.state_graph.decided(self.run.state(step)));
        let Some(before) = step.checked_sub(1) else {
            let task = "Processes p1, p2 and p3 must agree on 0 or 1.";
            let rule = match (self.params.protocol, valency) {
                (Protocol::BenOr, Valency::Bivalent) if self.state_graph.tosses_coins() => {
                    "They vote in rounds, and a coin toss picks the next value after a tied vote."
                }
                (Protocol::BenOr, Valency::Bivalent) => {
                    "They vote in rounds, and each counts only the first vote that it gets."
                }
                (Protocol::WaitAll, _) => "Each waits for all inputs, and decides the smallest.",
                (Protocol::WaitOne, _) => {
                    "Each waits for one other input, and decides the smaller of the two."
                }
                _ => describe_outcomes(valency),
            };
            return Some(cue(0, format!("{task} {rule}")));
        };
        let turn = &self.run.turns[before as usize];
        if decided != self.state_graph.decided(self.run.state(before)) {
            let notes = self.run.executions[step as usize].notes();
            let (node, value) = notes.iter().find_map(|(node, note)| match note {
                Note::Decided(value) => Some((name(*node), value)),
                _ => None,
            })?;
            let conflict =
                if decided == BOTH_DECIDED { " Another process decided differently." } else { "" };
            let text = format!("{}, and {node} decides {value}.{conflict}", delivery(turn));
            return Some(cue(step, text).named(format!("{node} decides")).outcome());
        }
        if turn.stabilized {
            let oracle = self.state_graph.game().oracle_name();
            let text =
                format!("From here on, {oracle} can be trusted. {}", describe_outcomes(valency));
            return Some(cue(step, text).named("stable"));
        }
        let is_changed = valency != self.valency(before);
        if !is_changed && turn.by != Chooser::User {
            return None;
        }
        let cue = cue(step, self.delivery_and_outcomes(step));
        let cue = if is_changed { cue.named(text::possible_decisions(valency)) } else { cue };
        Some(if turn.by == Chooser::User { cue.outcome() } else { cue })
    }

    /// Returns a threat at `step` that the run's next delivery avoids: its receiver, and the
    /// valency to which it would lead.
    fn avoided_threat(&self, step: u32) -> Option<(NodeId, Valency)> {
        if self.valency(step + 1) != Valency::Bivalent || self.state_graph.tosses_coins() {
            return None;
        }
        let edges = self.state_graph.search().graph().actions(self.run.state(step));
        let mut results = edges.filter_map(|edge| {
            Some((NodeId(edge.by.acting_process()?), self.state_graph.valency(edge.to)))
        });
        results.find(|(_, valency)| matches!(valency, Valency::Zero | Valency::One))
    }

    /// Returns the cues that explain the adversary's deliveries between two steps: the first
    /// threat, its avoidance, a later threat, and the first repeated state.
    fn adversary_cues(&self, start: u32, end: u32) -> Vec<Cue> {
        let mut threats = (start..end).filter_map(|step| Some((step, self.avoided_threat(step)?)));
        let Some((step, (receiver, valency))) = threats.next() else {
            let mut cues = vec![cue(start + 1, self.delivery_and_outcomes(start + 1))];
            if self.state_graph.tosses_coins() && self.valency(end) == Valency::Bivalent {
                let text = "The adversary avoids a decision only while the coin tosses suit it.";
                cues.push(cue(start + 2, text));
            }
            return cues;
        };
        let only = text::short(valency);
        let threat = format!(
            "The order matters: one message on its way to {} would leave {only} possible.",
            name(receiver)
        );
        let mut cues = vec![
            cue(step, threat).named("order matters"),
            cue(
                step + 1,
                "The adversary delivers other messages first, so both values stay possible.",
            ),
        ];
        // The adversary took over in mid-run, well before the threat, so narrate its first move.
        if start > 0 && step > start + 1 {
            cues.push(cue(start + 1, self.delivery_and_outcomes(start + 1)));
        }
        let cycle = self.cycle(step + 2, end);
        let next_threat = threats.find(|(later, _)| *later > step + 1).map(|(later, _)| later);
        let precedes_repeat = |threat: &u32| cycle.is_none_or(|(_, last)| *threat < last);
        if let Some(next_threat) = next_threat.filter(precedes_repeat) {
            let text = match self.params.protocol {
                Protocol::BenOr => {
                    "No process can wait for a delayed vote, because its sender might have crashed."
                }
                _ => "The adversary delays every delivery that would settle the outcome.",
            };
            cues.push(cue(next_threat, text));
        }
        if let Some((first, last)) = cycle {
            let text = format!(
                "The last {} deliveries led back to the same state. The adversary can repeat them \
                 forever, so no process decides.",
                last - first
            );
            cues.push(cue(last, text).named("state repeats"));
        }
        cues
    }

    /// Returns the first two steps in a range that have the same bivalent state. There are none
    /// if a coin or a timeout will eventually break the cycle.
    fn cycle(&self, start: u32, end: u32) -> Option<(u32, u32)> {
        let is_bivalent = |step: &u32| self.valency(*step) == Valency::Bivalent;
        let steps =
            (start..=end).take_while(|step| is_bivalent(step) && !self.params.has_coin_or_oracle());
        let earlier =
            |last| (start..last).find(|first| self.run.state(*first) == self.run.state(last));
        steps.into_iter().find_map(|last| Some((earlier(last)?, last)))
    }

    /// Explains why the run has or lacks a decision at the playhead.
    pub fn reason(&self) -> Reason {
        let (now, valency) = (self.now, self.valency(self.now));
        let state = |step| BivalenceTarget::Configuration(step).into();
        let by = now.checked_sub(1).map(|last| self.run.turns[last as usize].by);
        let settled_step = (0..=now).find(|step| self.valency(*step) == valency).unwrap_or(now);
        let cause = if self.state_graph.decided(self.run.state(now)) == BOTH_DECIDED {
            "Two processes received different messages first, and decided different values. \
             Neither waited for enough messages to rule out the other value."
                .to_owned()
        } else if valency == Valency::Bivalent && by == Some(Chooser::Adversary) {
            "The adversary has delayed every message that would settle the outcome. The processes \
             cannot wait for such a message, because its sender might have crashed."
                .to_owned()
        } else if valency == Valency::Bivalent {
            format!("No delivery has settled the outcome so far. {}", describe_outcomes(valency))
        } else if settled_step == 0 {
            format!("The protocol and its start fixed the outcome. {}", describe_outcomes(valency))
        } else {
            format!("Delivery {settled_step} settled the outcome. {}", describe_outcomes(valency))
        };
        Reason::new(cause, vec![state(now), state(settled_step)])
    }
}
