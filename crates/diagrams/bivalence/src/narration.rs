//! Narrates a run.
//!
//! A *cue* is one sentence of narration. Step n is the configuration after n deliveries, and is
//! shown at second n. A *threat* is a possible delivery that would settle the outcome.

use super::game::{name, suspected};
use super::params::Protocol;
use super::play::{Chooser, Threat, Turn};
use super::report::ReportInput;
use super::snapshot::BOTH_DECIDED;
use super::text;
use diagram_kit::parts::text::paragraph;
use figure::{Cue, CueKind, Fact, FactKind};
use i18n::tr;
use machine::{NodeId, Time};
use model_checker::valency::Valency;
use protocols::consensus::Note;

/// Creates a cue from its sentences.
fn cue(kind: CueKind, step: u32, sentences: &[&str]) -> Cue {
    Cue::new(kind, Time::s(step.into()), paragraph(sentences))
}

/// Describes a delivery or a suspicion.
fn delivery(turn: &Turn) -> String {
    let (to, from) = (name(turn.delivery.to), name(turn.delivery.from));
    match (turn.by, suspected(turn.delivery.from).map(name)) {
        (_, Some(suspect)) => tr!("Process {process} suspects {suspect}.", process = to),
        (Chooser::User | Chooser::Shortcut, _) => {
            tr!("You deliver the message from {from} to {to}.")
        }
        (Chooser::Adversary, _) => tr!("The adversary delivers the message from {from} to {to}."),
        (Chooser::Order, _) => tr!("The message from {from} to {to} arrives."),
        (Chooser::Random, _) => tr!("By chance, the message from {from} to {to} arrives next."),
    }
}

/// Returns the fact that the adversary avoided a threat after `step` deliveries.
pub fn avoidance(step: u32, Threat { pair: (to, from), value }: Threat) -> Fact {
    let fact = Fact::new(FactKind::ThreatAvoided).with("step", step).with("node", name(to));
    match suspected(from) {
        Some(suspect) => fact.with("suspect", name(suspect)),
        None => fact.with("from", name(from)),
    }
    .with("value", value)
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
                vec![self.delivery_cue(start + 1)]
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

    /// Returns the valency after `step` deliveries.
    pub fn valency(&self, step: u32) -> Valency {
        self.state_graph.valency(self.run.state(step))
    }

    /// States the decisions that remain possible after `step` deliveries.
    pub fn describe_outcomes(&self, step: u32) -> &'static str {
        let decided = self.state_graph.decided(self.run.state(step));
        match self.valency(step) {
            _ if decided == BOTH_DECIDED => {
                tr!("One process has decided 0, and another has decided 1.")
            }
            Valency::Bivalent if decided != 0 => {
                tr!("A value has been decided, but another process can still decide differently.")
            }
            // The value may depend on a coin or on a suspicion instead of on the order.
            Valency::Bivalent if self.params.has_coin_or_oracle() => {
                tr!("Both values can still be decided.")
            }
            Valency::Bivalent => tr!("The order of messages can still lead to either value."),
            Valency::Zero => tr!("Only 0 can be decided, whatever arrives next."),
            Valency::One => tr!("Only 1 can be decided, whatever arrives next."),
            _ => tr!("No order of messages leads to a decision."),
        }
    }

    fn delivery_cue(&self, step: u32) -> Cue {
        let turn = &self.run.turns[step as usize - 1];
        cue(CueKind::Delivery, step, &[&delivery(turn), self.describe_outcomes(step)])
    }

    fn opening_cue(&self) -> Cue {
        let rule = match (self.params.protocol, self.valency(0)) {
            (Protocol::BenOr, Valency::Bivalent) if self.state_graph.tosses_coins() => {
                tr!("They vote in rounds, and a coin toss picks the next value after a tied vote.")
            }
            (Protocol::BenOr, Valency::Bivalent) if self.params.clocks => {
                tr!("They vote in rounds.")
            }
            (Protocol::BenOr, Valency::Bivalent) => {
                tr!("They vote in rounds, and each counts only the first vote that it gets.")
            }
            (Protocol::WaitAll, _) => tr!("Each waits for all inputs, and decides the smallest."),
            (Protocol::WaitOne, _) => {
                tr!("Each waits for one other input, and decides the smaller of the two.")
            }
            _ => self.describe_outcomes(0),
        };
        cue(CueKind::Start, 0, &[tr!("Processes p1, p2 and p3 must agree on 0 or 1."), rule])
    }

    /// Returns the process that decides in a step, and its value.
    pub fn decision(&self, step: u32) -> Option<(NodeId, u8)> {
        self.run.executions[step as usize].notes().iter().find_map(|&(node, note)| match note {
            Note::Decided(value) => Some((node, value)),
            _ => None,
        })
    }

    /// Returns the cue for a notable step: the start, a decision, stabilization, a change of
    /// valency, or the reader's move.
    pub fn event_cue(&self, step: u32) -> Option<Cue> {
        let Some(before) = step.checked_sub(1) else { return Some(self.opening_cue()) };
        let turn = &self.run.turns[before as usize];
        let decided = self.state_graph.decided(turn.to);
        let is_ordered_decision = turn.by == Chooser::Order && self.decision(step).is_some();
        if is_ordered_decision || decided != self.state_graph.decided(self.run.state(before)) {
            let (node, value) = self.decision(step)?;
            let process = name(node);
            let decision = if decided == BOTH_DECIDED {
                tr!("Process {process} decides {value}. Another process decided differently.")
            } else {
                tr!("Process {process} decides {value}.")
            };
            let cue = cue(CueKind::Decision, step, &[&delivery(turn), &decision]);
            return Some(cue.named(tr!("{process} decides")).outcome());
        }
        if turn.stabilized {
            let trusted = match self.state_graph.game().trusted().map(name) {
                Some(process) => {
                    tr!("From here on, failure detection of {process} can be trusted.")
                }
                None => tr!("From here on, clocks can be trusted.").to_owned(),
            };
            let cue = cue(CueKind::Stabilization, step, &[&trusted, self.describe_outcomes(step)]);
            return Some(cue.named(tr!("stable")));
        }
        let valency = self.valency(step);
        let is_changed = valency != self.valency(before);
        if !is_changed && turn.by != Chooser::User {
            return None;
        }
        let cue = self.delivery_cue(step);
        let cue = if is_changed { cue.named(text::possible_decisions(valency)) } else { cue };
        Some(if turn.by == Chooser::User { cue.outcome() } else { cue })
    }

    /// Returns the threats that the adversary avoided between two steps, each with its step. With
    /// coins there are none, because luck also keeps such a run bivalent.
    pub fn avoided_threats(&self, start: u32, end: u32) -> Vec<(u32, Threat)> {
        let end = if self.state_graph.tosses_coins() { start } else { end };
        let threat = |step| Some((step, self.run.turns[step as usize].avoided?));
        (start..end).filter_map(threat).collect()
    }

    /// Returns the cues of a threat at `step`, and of the move with which the adversary avoids it.
    fn threat_cues(&self, step: u32, threat: Threat) -> Vec<Cue> {
        let (process, value) = (name(threat.pair.0), threat.value);
        let warning = match suspected(threat.pair.1).map(name) {
            Some(suspect) => tr!(
                "The order matters: if {process} suspected {suspect} now, only {value} would stay \
                 possible."
            ),
            None => tr!(
                "The order matters: one message on its way to {process} would leave only {value} \
                 possible."
            ),
        };
        let next = &self.run.turns[step as usize].delivery;
        let escape = match suspected(next.from).map(name) {
            Some(suspect) => tr!(
                "The adversary lets {process} suspect {suspect} first, so both values stay \
                 possible.",
                process = name(next.to)
            ),
            None => {
                tr!("The adversary delivers other messages first, so both values stay possible.")
                    .to_owned()
            }
        };
        vec![
            cue(CueKind::Threat, step, &[&warning]).named(tr!("order matters")),
            cue(CueKind::ThreatAvoided, step + 1, &[&escape])
                .stating(avoidance(step, threat))
                .rests_on(Time::s(step.into())),
        ]
    }

    /// Returns the cues that explain the adversary's deliveries between two steps: the first
    /// threat, its avoidance, a later threat, and the first repeated state.
    fn adversary_cues(&self, start: u32, end: u32) -> Vec<Cue> {
        let threats = self.avoided_threats(start, end);
        let Some(&(step, threat)) = threats.first() else {
            let mut cues = vec![self.delivery_cue(start + 1)];
            let is_open = start + 2 <= end && self.valency(end) == Valency::Bivalent;
            if is_open && self.state_graph.tosses_coins() {
                let text =
                    tr!("The adversary picks the order of messages, but not the coin tosses.");
                cues.push(cue(CueKind::CoinTosses, start + 2, &[text]));
            }
            return cues;
        };
        let mut cues = self.threat_cues(step, threat);
        // The adversary took over in mid-run, well before the threat, so narrate its first move.
        if start > 0 && step > start + 1 {
            cues.push(self.delivery_cue(start + 1));
        }
        let cycle = self.cycle(step + 2, end);
        let next_threat = threats.iter().find(|(later, _)| *later > step + 1);
        if let Some(&(step, threat)) =
            next_threat.filter(|(step, _)| cycle.is_none_or(|(_, last)| *step < last))
        {
            let is_asynchronous = self.params.stabilization_step().is_none_or(|gst| step < gst);
            let text = if self.params.protocol == Protocol::BenOr && is_asynchronous {
                tr!("No process can wait for a delayed vote: its sender might have crashed.")
            } else {
                tr!("Again, the adversary avoids a move that would settle the outcome.")
            };
            cues.push(cue(CueKind::Threat, step, &[text]).stating(avoidance(step, threat)));
        }
        if let Some((first, last)) = cycle {
            let text =
                tr!("The last delivery led back to the same state. The adversary can repeat it \
                 forever, so no process decides."
                    | "The last {count} deliveries led back to the same state. The adversary can \
                       repeat them forever, so no process decides."
                        % last
                        - first);
            let repeats = Fact::new(FactKind::StateRepeats).with("first", first).with("last", last);
            let cue = cue(CueKind::StateRepeats, last, &[&text]).named(tr!("state repeats"));
            cues.push(cue.stating(repeats).rests_on(Time::s(first.into())));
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
}
