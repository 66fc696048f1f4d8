//! The verdicts, metrics and timeline marks of a run. A step is a number of deliveries, and step n
//! is shown at second n.

use super::game::{PROCESSES, name, suspected};
use super::params::{CrashedProcess, Params, Protocol};
use super::play::{Chooser, Run};
use super::probability::{CurveUnit, UndecidedCurves};
use super::snapshot::{BOTH_DECIDED, Snapshot, decided_value};
use super::state_graph::StateGraph;
use super::text;
use figure::{Mark, MarkKind, Metric, Verdict, VerdictStatus, sentences};
use i18n::tr;
use machine::{NodeId, Time};
use model_checker::valency::Valency;
use protocols::consensus::Note;

/// The most deliveries that a process may wait for its next step in a fair run.
const FAIR_WAIT_MAX: u32 = 12;

/// The input vectors in which all processes propose the same value, with one bit per process.
const ALL_ZEROS: u32 = 0b000;
const ALL_ONES: u32 = 0b111;

/// The data from which verdicts, metrics and marks are computed.
pub struct ReportInput<'a> {
    /// The protocol's state graph.
    pub state_graph: &'a StateGraph,
    /// The parameters.
    pub params: &'a Params,
    /// The run.
    pub run: &'a Run,
    /// The probability that a run is still undecided, once it has been computed.
    pub curves: Option<&'a UndecidedCurves>,
    /// The state of the run at the playhead.
    pub snapshot: &'a Snapshot,
    /// The playhead, in deliveries.
    pub now: u32,
}

/// Returns a metric that is a number of deliveries.
fn in_deliveries(id: &'static str, label: &'static str, count: u64) -> Metric {
    Metric::count(id, label, count).unit(tr!("deliveries")).singular_unit(tr!("delivery"))
}

impl ReportInput<'_> {
    /// Returns the verdicts.
    pub fn verdicts(&self) -> Vec<Verdict> {
        let (decided, missing) =
            (self.first_decision().is_some(), tr!("No process has decided yet."));
        vec![
            self.decided(),
            self.agreement().waiting_unless(decided, missing),
            self.validity().waiting_unless(decided, missing),
            self.fair().waiting_unless(self.now > 0, tr!("No message has been delivered yet.")),
        ]
    }

    /// Returns true if no delivery is possible.
    pub fn is_blocked(&self) -> bool {
        self.state_graph.deliveries(self.run.state(self.now)).next().is_none()
    }

    /// Returns the step and the value of the first decision up to the playhead.
    pub fn first_decision(&self) -> Option<(u32, u8)> {
        let step = self.run.decided_at(self.state_graph).filter(|step| *step <= self.now)?;
        Some((step, decided_value(self.state_graph.decided(self.run.state(step)))))
    }

    /// Returns the round of the first decision. A process that decides enters the next round in
    /// the same step, so the result is one less than the round in the note that follows.
    fn decision_round(&self) -> Option<u32> {
        let (step, _) = self.first_decision()?;
        let mut notes = self.run.executions.get(step as usize)?.notes().iter();
        let (process, _) = notes.find(|(_, note)| matches!(note, Note::Decided(_)))?;
        let began = notes.filter(|(node, _)| node == process).find_map(|(_, note)| match note {
            Note::EnteredRound(round) => Some(*round),
            _ => None,
        });
        began.map(|next| next - 1)
    }

    fn decided(&self) -> Verdict {
        let id = "decided";
        let deliveries = text::deliveries(self.now);
        if let Some((step, value)) = self.first_decision() {
            let reason = tr!(
                "After {deliveries}, the first decision was {value}.",
                deliveries = text::deliveries(step)
            );
            let since = Some(Time::s(step.into()));
            return Verdict::new(id, tr!("decided {value}"), VerdictStatus::Holds, reason)
                .since(since);
        }
        if self.is_blocked() {
            let reason =
                tr!("No process has decided, and no message in flight can be processed. The \
                       running processes wait forever.")
                .to_owned();
            return Verdict::new(id, tr!("blocked"), VerdictStatus::Violated, reason);
        }
        let undecided = |reason| Verdict::new(id, tr!("undecided"), VerdictStatus::Unknown, reason);
        let Some(cycle) = self.snapshot.fair_cycle_length.map(text::deliveries) else {
            return undecided(match self.valency(self.now) {
                Valency::Bivalent => {
                    tr!("No process has decided after {deliveries}: both decisions are possible.")
                }
                Valency::Zero => {
                    tr!("No process has decided after {deliveries}: only 0 can be decided.")
                }
                Valency::One => {
                    tr!("No process has decided after {deliveries}: only 1 can be decided.")
                }
                _ => tr!("No process has decided after {deliveries}: no decision is possible."),
            });
        };
        let outlook = match self.state_graph.game().trusted().map(name) {
            Some(process) => tr!(
                "As long as failure detection of {process} cannot be trusted, the run can stay \
                 undecided."
            ),
            None if self.params.stabilization_step().is_some() => {
                tr!("As long as clocks cannot be trusted, the run can stay undecided.").to_owned()
            }
            None => {
                let exists = tr!(
                    "The run can reach a cycle of {cycle} through bivalent configurations, in \
                     which every process takes a step."
                );
                let repeats = if self.params.has_coin_or_oracle() {
                    tr!("It can repeat that cycle as long as the coin tosses repeat.")
                } else {
                    tr!("It can repeat that cycle forever.")
                };
                sentences(&exists, repeats)
            }
        };
        undecided(sentences(&tr!("No process has decided after {deliveries}."), &outlook))
    }

    fn agreement(&self) -> Verdict {
        let id = "agreement";
        let split = (0..=self.now)
            .find(|step| self.state_graph.decided(self.run.state(*step)) == BOTH_DECIDED);
        if let Some(step) = split {
            let reason = tr!(
                "One process has decided 0 and another 1. A process that waits for only one other \
                 input cannot know the third."
            )
            .to_owned();
            let since = Some(Time::s(step.into()));
            let label = tr!("two decided differently").to_owned();
            return Verdict::new(id, label, VerdictStatus::Violated, reason).since(since);
        }
        let reason = tr!("No two processes have decided differently.").to_owned();
        Verdict::new(id, tr!("agreement"), VerdictStatus::Holds, reason)
    }

    /// Checks that every decided value was an input.
    pub fn validity(&self) -> Verdict {
        let id = "validity";
        let inputs = self.run.inputs;
        let proposed =
            |value: u8| if value == 0 { inputs != ALL_ONES } else { inputs != ALL_ZEROS };
        let decided = self.state_graph.decided(self.run.state(self.now));
        let is_decided = |value: u8| (decided >> value) & 1 == 1;
        let wrong = (0..2u8).find(|value| is_decided(*value) && !proposed(*value));
        if let Some(value) = wrong {
            let reason = tr!(
                "A process decided {value}, but the inputs are {inputs}.",
                inputs = text::inputs(inputs)
            );
            let label = tr!("decided value was not an input").to_owned();
            return Verdict::new(id, label, VerdictStatus::Violated, reason)
                .since(Some(Time::ZERO));
        }
        let reason = tr!("Every value decided so far was the input of some process.").to_owned();
        Verdict::new(id, tr!("validity"), VerdictStatus::Holds, reason)
    }

    /// Checks that the scheduler does not starve the process that has been idle longest.
    fn fair(&self) -> Verdict {
        let id = "fair";
        let alive = |index: &usize| !self.snapshot.summaries[*index].dead;
        let longest = (0..usize::from(PROCESSES))
            .filter(alive)
            .max_by_key(|index| self.snapshot.waits[*index]);
        let (process, wait) = longest.map_or((0, 0), |index| (index, self.snapshot.waits[index]));
        let oldest_message_age = self.oldest_message_age();

        let stopped = self.snapshot.summaries[process].decided.is_some() || self.is_blocked();
        if wait > FAIR_WAIT_MAX && !stopped {
            let process = name(NodeId(process as u8));
            let reason =
                tr!("{process} has not taken a step for {wait}.", wait = text::deliveries(wait));
            let label = tr!("{process} is being starved");
            return Verdict::new(id, label, VerdictStatus::Violated, reason);
        }
        let crashes = u32::from(self.params.crashed != CrashedProcess::None);
        let reason = tr!(
            "Crashes: {crashes}. Lost messages: 0. No process is waiting longer than {wait}, and \
             the oldest relevant message is {age} old. An obsolete message counts as delivered at \
             once and is ignored.",
            wait = text::deliveries(wait),
            age = text::deliveries(oldest_message_age)
        );
        Verdict::new(id, tr!("fair so far"), VerdictStatus::Holds, reason)
    }

    /// Returns the age of the oldest message, in deliveries.
    fn oldest_message_age(&self) -> u32 {
        let ages = self.run.in_transit(self.now).into_iter().map(|it| self.now - it.since);
        ages.max().unwrap_or(0)
    }

    /// Returns the metrics.
    pub fn metrics(&self) -> Vec<Metric> {
        let undecided = self.first_decision().map_or(self.now, |(step, _)| step);
        let bivalent_steps = self.snapshot.trail.iter().skip(1);
        let bivalent_steps =
            bivalent_steps.take_while(|valency| **valency == Valency::Bivalent).count();
        let by_user = self.run.turns.iter().take(self.now as usize);
        let by_user = by_user.filter(|turn| turn.by == Chooser::User).count();
        let crashes = u32::from(self.params.crashed != CrashedProcess::None);
        let count = |id, label, count: u32| Metric::count(id, label, count.into());
        let of = tr!("of {total}", total = self.run.len());
        let mut metrics = vec![
            count("undecided", tr!("deliveries without a decision"), undecided).note(of),
            in_deliveries("bivalent", tr!("time spent bivalent"), bivalent_steps as u64),
            count("hand", tr!("delivered by you"), by_user as u32),
            count("crashes", tr!("crashes"), crashes),
            count("losses", tr!("messages lost"), 0),
            in_deliveries(
                "oldest",
                tr!("age of the oldest message"),
                self.oldest_message_age().into(),
            ),
        ];
        if self.params.protocol == Protocol::ChandraToueg {
            let [all, wrong] = self.suspicions().map(|count| count as u32);
            metrics.push(count("suspicions", tr!("suspicions"), all));
            metrics.push(count("mistakes", tr!("false suspicions"), wrong).note(tr!("exact")));
        }
        if self.params.protocol == Protocol::BenOr {
            let round = self.decision_round().map(f64::from);
            metrics.push(Metric::new("round", tr!("round of first decision"), round));
        }
        let states = self.state_graph.search().graph().states();
        let scope = if self.state_graph.game().max_round_lead().is_some() {
            tr!("processes at most one round apart")
        } else {
            tr!("complete search")
        };
        metrics.push(count("states", tr!("configurations"), states).note(scope));
        self.add_probability_metrics(&mut metrics);
        metrics.extend(self.moment_metrics().into_iter().flatten());
        metrics
    }

    /// Returns the delay of m at the selected moment, and the valency after m, if the picture shows
    /// the moments for m.
    pub fn selected_moment(&self) -> Option<(u32, Valency)> {
        let moments = &self.snapshot.moments;
        let index = super::futures::selected(moments, self.params.wait);
        Some((index as u32, moments.get(index)?.after.valency))
    }

    /// Returns the metrics of the selected moment for m, if the picture has one.
    fn moment_metrics(&self) -> Option<[Metric; 2]> {
        let (_, valency) = self.selected_moment()?;
        let possible = match valency {
            Valency::Bivalent => Some(2.0),
            Valency::Zero | Valency::One => Some(1.0),
            Valency::Undecidable => Some(0.0),
            Valency::Unknown => None,
        };
        let forced = super::play::only_value(valency).map(f64::from);
        Some([
            Metric::new("possible", tr!("decisions possible after m"), possible),
            Metric::new("forced", tr!("decision forced after m"), forced),
        ])
    }

    /// Returns the number of suspicions so far, and the number of those that were false.
    fn suspicions(&self) -> [usize; 2] {
        let turns = self.run.turns.iter().take(self.now as usize);
        let suspects: Vec<NodeId> =
            turns.filter_map(|turn| suspected(turn.delivery.from)).collect();
        let is_up = |suspect: &&NodeId| !self.snapshot.summaries[suspect.index()].dead;
        [suspects.len(), suspects.iter().filter(is_up).count()]
    }

    /// Adds the probability of being undecided after four rounds, or the longest time to a
    /// decision.
    fn add_probability_metrics(&self, metrics: &mut Vec<Metric>) {
        let Some(curves) = self.curves else { return };
        // If the game bounds the lead in rounds, both schedulers choose only within that bound.
        let is_bounded = self.state_graph.game().max_round_lead().is_some();
        let scope =
            if is_bounded { tr!("processes at most one round apart") } else { tr!("exact") };
        let runs = curves.runs();
        if let (CurveUnit::SinceStabilization, Some((worst_case, measured))) =
            (curves.unit, curves.at_most())
        {
            let worst =
                in_deliveries("settled", tr!("time to decide, worst case"), worst_case as u64);
            metrics.push(worst.note(scope));
            let measured =
                in_deliveries("measured", tr!("time to decide, longest measured"), measured.into());
            metrics.push(measured.note(tr!("in {count} run" | "in {count} runs" % runs)));
            return;
        }
        let exact = |id, label, share: f64| {
            Metric::new(id, label, Some(share * 100.0)).unit("%").note(scope)
        };
        let measured = (curves.undecided(4) as u64, runs as u64);
        let measured =
            Metric::percent("measured", tr!("undecided after 4 rounds, measured"), measured);
        metrics.extend([
            exact("chance", tr!("undecided after 4 rounds, random order"), curves.random[4])
                .decimals(1),
            measured.decimals(1).note(tr!("of {total}", total = runs)),
            exact("adversary", tr!("undecided after 4 rounds, adversary"), curves.adversary[4])
                .decimals(1),
        ]);
    }

    /// Returns the timeline marks.
    pub fn marks(&self) -> Vec<Mark> {
        let mut marks = Vec::new();
        for step in 1..=self.run.len() {
            if self.valency(step - 1) == Valency::Bivalent
                && self.valency(step) != Valency::Bivalent
            {
                let label = text::possible_decisions(self.valency(step)).to_owned();
                marks.push(Mark { at: Time::s(step.into()), kind: MarkKind::Verdict, label });
            }
        }
        if let Some(at) = self.run.decided_at(self.state_graph) {
            let label = text::status(self.state_graph.status(self.run.state(at)));
            marks.push(Mark { at: Time::s(at.into()), kind: MarkKind::Election, label });
        }
        for (index, turn) in self.run.turns.iter().enumerate() {
            if turn.stabilized {
                let label = match self.state_graph.game().trusted().map(name) {
                    Some(process) => tr!("failure detection of {process} can be trusted from here"),
                    None => tr!("clocks can be trusted from here").to_owned(),
                };
                marks.push(Mark { at: Time::s(index as u64 + 1), kind: MarkKind::Heal, label });
            }
        }
        marks
    }

    /// Returns the timeline marks of the deliveries that the user chose.
    pub fn user_marks(&self) -> Vec<Mark> {
        let turns = self.run.turns.iter().enumerate();
        let chosen = turns.filter(|(_, turn)| turn.by == Chooser::User).map(|(index, turn)| {
            let label = super::game::event(turn.delivery.to, turn.delivery.from);
            Mark { at: Time::s(index as u64 + 1), kind: MarkKind::Act, label }
        });
        chosen.collect()
    }
}
