//! Narrates a run.
//!
//! A *cue* is one sentence of narration. Step n is the configuration after n deliveries, and is
//! shown at second n. A *threat* is a possible delivery that would settle the outcome.

use super::game::{PROCESSES, name, suspected};
use super::motion::DEPARTURE;
use super::params::Protocol;
use super::play::{Chooser, Threat, Turn};
use super::report::ReportInput;
use super::schedule::step_of;
use super::snapshot::BOTH_DECIDED;
use super::target::BivalenceTarget;
use super::text;
use diagram_kit::parts::text::paragraph;
use figure::{Cue, CueKind, Fact, FactKind, RunTarget};
use i18n::tr;
use machine::{NodeId, Time};
use model_checker::valency::Valency;
use protocols::consensus::Note;

/// The largest number of deliveries that a cue plays slowly, as key messages.
const KEY_STEPS_MAX: u32 = 2;
/// The number of deliveries that play after a loop has closed. Playback skips the later ones.
const REPEATED_STEPS: u64 = 4;
/// The number of deliveries within which the start of a round gets a cue.
const ROUND_CUES_UNTIL: u32 = 40;

/// Makes a cue begin when the message of its step starts to move.
fn on_departure(cue: Cue) -> Cue {
    Cue { at: cue.at + DEPARTURE, ..cue }
}

/// Returns the processes that take part in a delivery or a suspicion.
fn participants(turn: &Turn) -> [BivalenceTarget<'static>; 2] {
    let (to, from) = turn.delivery.pair();
    [suspected(from).unwrap_or(from), to].map(|node| BivalenceTarget::Process(node.0))
}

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
    /// Returns the narration of the whole run. With `skips_laps`, playback passes quickly over the
    /// later laps of a loop.
    pub fn narration(&self, skips_laps: bool) -> Vec<Cue> {
        let mut cues: Vec<_> =
            (0..=self.run.len()).filter_map(|step| self.event_cue(step)).collect();
        let effects = cues[1..].iter().filter(|it| it.kind != CueKind::Stabilization);
        let effects: Vec<_> = effects.map(|it| step_of(it.at)).collect();
        // The first cue for a time has priority.
        let mut add = |new: Cue| {
            if cues.iter().all(|cue| cue.at != new.at) {
                cues.push(new);
            }
        };
        let mut start = 0;
        for turns in self.run.turns.chunk_by(|a, b| a.by == b.by) {
            let end = start + turns.len() as u32;
            let mut scheduler_cues = match turns[0].by {
                Chooser::Adversary => self.adversary_cues(start, end),
                _ => vec![self.scheduler_cue(start + 1)],
            };
            if self.is_automatic(end) {
                let repeat = scheduler_cues.iter().find(|it| it.kind == CueKind::StateRepeats);
                let last = repeat.map_or(end, |it| step_of(it.at)).min(start + ROUND_CUES_UNTIL);
                scheduler_cues.extend((start + 1..last).filter_map(|step| self.round_cue(step)));
            }
            scheduler_cues.into_iter().for_each(&mut add);
            start = end;
        }
        // A delivery with a notable effect is announced, unless another sentence has just begun.
        for step in effects {
            let turn = &self.run.turns[step as usize - 1];
            let is_free = cues.iter().all(|it| step_of(it.at) != step - 1);
            if self.is_automatic(step) && is_free || turn.by == Chooser::User && step > 1 {
                let announcement = cue(CueKind::Delivery, step - 1, &[&delivery(turn)]);
                cues.push(on_departure(announcement).about(participants(turn)));
            }
        }
        machine::sort_by_key(&mut cues, |cue| cue.at);
        let mut next = Time::s(self.run.len().into());
        for cue in cues.iter_mut().rev() {
            let is_lap = skips_laps && cue.kind == CueKind::StateRepeats;
            self.perform(
                cue,
                if is_lap { next.min(cue.at + Time::s(REPEATED_STEPS)) } else { next },
            );
            next = cue.at;
        }
        cues
    }

    /// Makes a cue last until `end`, and gives it its actors and key messages. An outcome stays an
    /// instant, because playback after a reader's action pauses at its end.
    fn perform(&self, cue: &mut Cue, end: Time) {
        if cue.actors.is_empty() {
            cue.actors.extend((0..PROCESSES).map(|it| BivalenceTarget::Process(it).into()));
        }
        cue.until = if cue.is_outcome { cue.at } else { end };
        let (first, last) = (step_of(cue.at), step_of(end));
        let is_ordered = |step: u32| self.run.turns[step as usize].by == Chooser::Order;
        if first < last && last - first <= KEY_STEPS_MAX && !is_ordered(first) {
            cue.key_messages.extend((first..last).filter_map(|step| self.run.key_delivery(step)));
            cue.key_messages.extend(self.run.key_late_arrivals(last - 1));
        }
    }

    /// Returns true if the adversary or the random scheduler has chosen a delivery.
    fn is_automatic(&self, step: u32) -> bool {
        matches!(self.run.turns[step as usize - 1].by, Chooser::Adversary | Chooser::Random)
    }

    /// Returns the cue about the effect of a delivery. A move that a person chose is named too,
    /// because the playhead can jump straight to its effect.
    fn effect_cue(&self, kind: CueKind, step: u32, effect: &str) -> Cue {
        if self.is_automatic(step) {
            return cue(kind, step, &[effect]);
        }
        let turn = &self.run.turns[step as usize - 1];
        cue(kind, step, &[&delivery(turn), effect]).about(participants(turn))
    }

    /// Introduces the scheduler that has made a delivery.
    fn scheduler_cue(&self, step: u32) -> Cue {
        let scheduler = match self.run.turns[step as usize - 1].by {
            Chooser::Random => tr!("The messages arrive in random order."),
            Chooser::Adversary if self.state_graph.tosses_coins() => {
                let text =
                    tr!("The adversary picks the order of messages, but not the coin tosses.");
                return cue(CueKind::CoinTosses, step, &[text]);
            }
            Chooser::Adversary => tr!("The adversary picks the order of messages."),
            _ => return self.delivery_cue(step),
        };
        cue(CueKind::Delivery, step, &[scheduler, self.describe_outcomes(step)])
    }

    /// Returns a cue if the slowest process enters a round at this step.
    fn round_cue(&self, step: u32) -> Option<Cue> {
        let earlier = self.run.slowest_round(step - 1)?;
        let round = self.run.slowest_round(step).filter(|round| *round > earlier)?;
        let is_kept_open = self.run.turns[step as usize].by == Chooser::Adversary
            && self.valency(step) == Valency::Bivalent
            && !self.params.has_coin_or_oracle()
            && self.state_graph.fair_cycle_length(self.run.state(step)).is_some();
        let outlook = if is_kept_open {
            tr!("The adversary again finds an order that keeps 0 and 1 possible.")
        } else {
            self.describe_outcomes(step)
        };
        Some(cue(CueKind::Delivery, step, &[&tr!("Round {round} is under way."), outlook]))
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
        self.effect_cue(CueKind::Delivery, step, self.describe_outcomes(step))
    }

    fn opening_cue(&self) -> Cue {
        let rule = match (self.params.protocol, self.valency(0)) {
            (Protocol::BenOr, Valency::Bivalent) if self.state_graph.tosses_coins() => {
                tr!("They vote in rounds, and use a coin only if they hear of no majority.")
            }
            (Protocol::BenOr, Valency::Bivalent) if self.params.clocks => {
                tr!("They vote in rounds.")
            }
            (Protocol::BenOr, Valency::Bivalent) => {
                tr!("Each waits for just one other vote.")
            }
            (Protocol::WaitAll, _) => tr!("Each waits for all inputs, and decides the smallest."),
            (Protocol::WaitOne, _) => {
                tr!("Each waits for one other input, and decides the smaller of the two.")
            }
            (
                Protocol::BenOr | Protocol::ChandraToueg | Protocol::AlwaysZero | Protocol::Voters,
                _,
            ) => self.describe_outcomes(0),
        };
        cue(CueKind::Start, 0, &[tr!("Three processes must agree on 0 or 1."), rule])
    }

    /// Returns the process that decides in a step, and its value.
    pub fn decision(&self, step: u32) -> Option<(NodeId, u8)> {
        self.run.executions[step as usize].notes().iter().find_map(|&(node, note)| match note {
            Note::Decided(value) => Some((node, value)),
            _ => None,
        })
    }

    /// Returns true if a process ends a round in this step without a report of a majority.
    fn has_fallen_back(&self, step: u32) -> bool {
        let notes = self.run.executions[step as usize].notes();
        notes.iter().any(|(_, note)| matches!(note, Note::Flipped(_)))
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
            let cue = self.effect_cue(CueKind::Decision, step, &decision);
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
                "If {process} heard {sender} next, only {value} could ever be decided.",
                sender = name(threat.pair.1)
            ),
        };
        let message = self.run.ready(step, threat.pair);
        let is_late = message.as_ref().is_some_and(|it| self.run.late_arrivals(step).contains(it));
        let next = &self.run.turns[step as usize].delivery;
        let escape = match suspected(next.from).map(name) {
            Some(suspect) => tr!(
                "The adversary lets {process} suspect {suspect} first, so both values stay \
                 possible.",
                process = name(next.to)
            ),
            None if is_late => tr!(
                "An adversary lets {process} hear {first} first, so {sender}'s message comes too \
                 late.",
                first = name(next.from),
                sender = name(threat.pair.1)
            ),
            None => {
                tr!("The adversary delivers other messages first, so both values stay possible.")
                    .to_owned()
            }
        };
        let warning = cue(CueKind::Threat, step, &[&warning])
            .named(tr!("order matters"))
            .about([BivalenceTarget::Process(threat.pair.0.0)])
            .about(message.map(|it| RunTarget::Message(it.id)));
        let escape = on_departure(cue(CueKind::ThreatAvoided, step, &[&escape]))
            .about(participants(&self.run.turns[step as usize]))
            .stating(avoidance(step, threat))
            .rests_on(Time::s(step.into()));
        let is_first_vote = self.params.protocol == Protocol::BenOr && step < PROCESSES.into();
        let sequel = if is_first_vote {
            tr!("Each process then reports its majority, or “?” if it saw none.")
        } else {
            self.describe_outcomes(step + 1)
        };
        vec![warning, escape, cue(CueKind::Delivery, step + 1, &[sequel])]
    }

    /// Returns the cues that explain the adversary's deliveries between two steps: the first
    /// threat, its avoidance, a later threat, and the first repeated state.
    fn adversary_cues(&self, start: u32, end: u32) -> Vec<Cue> {
        let threats = self.avoided_threats(start, end);
        let Some(&(step, threat)) = threats.first() else {
            return vec![self.scheduler_cue(start + 1)];
        };
        let mut cues = self.threat_cues(step, threat);
        // The adversary took over in mid-run, well before the threat, so narrate its first move.
        if start > 0 && step > start + 1 {
            cues.push(self.scheduler_cue(start + 1));
        }
        let cycle = self.cycle(step + 2, end);
        let next_threat = threats.iter().find(|(later, _)| *later > step + 1);
        if let Some(&(step, threat)) =
            next_threat.filter(|(step, _)| cycle.is_none_or(|(_, last)| *step < last))
        {
            let is_asynchronous = self.params.stabilization_step().is_none_or(|gst| step < gst);
            let text = if self.params.defaults_to_zero() && self.has_fallen_back(step) {
                tr!("A process adopts a reported value, or votes 0 if it counts only “?”.")
            } else if self.params.protocol == Protocol::BenOr && is_asynchronous {
                tr!("No process can wait for both others: one of them may have crashed.")
            } else {
                tr!("Again, the adversary avoids a move that would settle the outcome.")
            };
            cues.push(cue(CueKind::Threat, step, &[text]).stating(avoidance(step, threat)));
        }
        if let Some((first, last)) = cycle {
            let text = tr!(
                "The last delivery led back to the same state. The adversary can repeat it forever."
                    | "The last {count} deliveries led back to the same state. The adversary can \
                       repeat them forever."
                        % last
                        - first
            );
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
