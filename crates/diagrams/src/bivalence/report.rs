//! The verdicts, metrics and timeline marks of a run.

use super::game::{PROCESSES, name, suspected};
use super::params::{CrashedProcess, Params, Player, Protocol};
use super::play::{Chooser, Run, words as valency_words};
use super::probability::{CurveUnit, UndecidedCurves};
use super::snapshot::Snapshot;
use super::state_graph::StateGraph;
use super::text;
use explore::valency::Valency;
use figure::{Cure, Explanation, Headline, Mark, MarkKind, Metric, Tone, Verdict, VerdictStatus};
use machine::{NodeId, Time};
use protocols::consensus::Note;

/// The most deliveries that a process may wait for its next step in a fair run.
const PATIENCE: u32 = 12;

/// The data from which verdicts, metrics and marks are computed.
pub struct ReportInput<'a> {
    /// The protocol's state graph.
    pub map: &'a StateGraph,
    /// The parameters.
    pub params: &'a Params,
    /// The run.
    pub run: &'a Run,
    /// The probability that a run is still undecided, once it has been computed.
    pub odds: Option<&'a UndecidedCurves>,
    /// The state of the run at the playhead.
    pub snapshot: &'a Snapshot,
    /// The playhead, in deliveries.
    pub now: u32,
}

impl ReportInput<'_> {
    /// Returns the verdicts.
    pub fn verdicts(&self) -> Vec<Verdict> {
        let (decided, missing) = (self.first().is_some(), "No process has decided yet.");
        vec![
            self.decided(),
            self.agreement().waiting_unless(decided, missing),
            self.validity().waiting_unless(decided, missing),
            self.fair().waiting_unless(self.now > 0, "No message has been delivered yet."),
        ]
    }

    /// Returns the main result, given the verdicts from [`Self::verdicts`].
    pub fn headline(&self, verdicts: &[Verdict]) -> Headline {
        let [decided, agreement, validity, _] = verdicts else { return Headline::default() };
        let count = text::deliveries(self.now);
        if agreement.standing == VerdictStatus::Violated {
            let sentence = "One process has decided 0, and another has decided 1.";
            return Headline::of(agreement, "Processes disagree", sentence);
        }
        if validity.standing == VerdictStatus::Violated {
            return Headline::of(validity, "Invalid decision", &validity.why);
        }
        if let Some((_, value)) = self.first() {
            let inputs = text::inputs(self.run.inputs);
            let fixed = format!("The inputs {inputs} allowed no other value.");
            let sentence = if self.began_bivalent() || self.params.protocol != Protocol::BenOr {
                decided.why.clone()
            } else {
                format!("{} {fixed}", decided.why)
            };
            return Headline::of(decided, format!("Decided {value}"), sentence);
        }
        if self.stuck() {
            let sentence = format!("After {count}, the running processes wait forever.");
            return Headline::of(decided, "Blocked", sentence);
        }
        let valency = self.map.valency(self.run.state(self.now));
        let endless = self.snapshot.endless.is_some() && !self.params.asks_how_soon();
        let outlook = if endless { " A run without a decision exists." } else { "" };
        let sentence = format!("After {count}, {}.{outlook}", valency_words(valency));
        let title = if valency == Valency::Bivalent { "Still bivalent" } else { "Not decided yet" };
        let tone = if self.now == 0 { Tone::Waiting } else { Tone::Measured };
        Headline::new(tone, title, sentence).explained_by(decided.id)
    }

    fn began_bivalent(&self) -> bool {
        self.map.valency(self.run.state(0)) == Valency::Bivalent
    }

    /// Explains why the adversary has nothing to keep open, and offers bivalent inputs if any exist.
    pub fn explanation(&self) -> Option<Explanation> {
        let is_flp = self.params.protocol == Protocol::BenOr
            && self.params.player == Player::Adversary
            && self.params.crashed == CrashedProcess::Nobody
            && !self.params.asks_how_soon();
        if !is_flp || self.began_bivalent() {
            return None;
        }
        let Some(start) = self.snapshot.inputs.iter().position(|it| *it == Valency::Bivalent)
        else {
            let cause = "No inputs are bivalent under this rule. It does not refute FLP, because \
                         one crash can keep it from deciding.";
            return Some(Explanation { cause: cause.to_owned(), cure: None });
        };
        let cause = format!(
            "Under this rule, the inputs {} fix the outcome. FLP needs only one bivalent start, \
             such as {}.",
            text::inputs(self.run.inputs),
            text::inputs(start as u32),
        );
        let settings = vec![("inputs", format!("{start:03b}"))];
        Some(Explanation { cause, cure: Some(Cure { label: "Use bivalent inputs", settings }) })
    }

    fn stuck(&self) -> bool {
        self.snapshot.levels.last().is_some_and(|level| level.branches.is_empty())
    }

    /// The first decision up to the playhead, as its delivery and its value.
    fn first(&self) -> Option<(u32, u8)> {
        let at = self.run.decided_at(self.map).filter(|at| *at <= self.now)?;
        Some((at, self.map.decided(self.run.state(at)) >> 1 & 1))
    }

    /// The round of the first decision: who decides begins the next one at once.
    fn round(&self) -> Option<u32> {
        let (at, _) = self.first()?;
        let mut notes = self.run.lives.get(at as usize)?.notes().iter();
        let (who, _) = notes.find(|(_, note)| matches!(note, Note::Decided(_)))?;
        let began = notes.filter(|(node, _)| node == who).find_map(|(_, note)| match note {
            Note::Began(round) => Some(*round),
            _ => None,
        });
        began.map(|next| next - 1)
    }

    fn decided(&self) -> Verdict {
        let id = "decided";
        let count = text::deliveries(self.now);
        if let Some((at, value)) = self.first() {
            let why = format!("After {}, the first process decided {value}.", text::deliveries(at));
            let since = Some(Time::s(at.into()));
            return Verdict::new(id, format!("decided {value}"), VerdictStatus::Holds, why)
                .since(since);
        }
        if self.stuck() {
            let why = "No process has decided, and no message in flight can be processed. The \
                       running processes wait forever."
                .to_owned();
            return Verdict::new(id, "blocked", VerdictStatus::Violated, why);
        }
        let state = self.run.state(self.now);
        let why = match self.snapshot.endless {
            Some(_) if self.params.settles().is_some() => format!(
                "No process has decided after {count}. As long as {} cannot be trusted, the run can stay undecided.",
                self.map.game().oracle_name()
            ),
            Some(cycle) => {
                format!(
                    "No process has decided after {count}. The run can reach a cycle of {} through bivalent configurations, in which every process takes a step. It can repeat that cycle forever.",
                    text::deliveries(cycle)
                )
            }
            None => format!(
                "No process has decided after {count}: {}.",
                valency_words(self.map.valency(state))
            ),
        };
        Verdict::new(id, "undecided", VerdictStatus::Unknown, why)
    }

    fn agreement(&self) -> Verdict {
        let id = "agreement";
        let split = (0..=self.now).find(|step| self.map.decided(self.run.state(*step)) == 3);
        if let Some(at) = split {
            let why = "One process has decided 0 and another 1. A process that waits for only one other input cannot know the third.".to_owned();
            let since = Some(Time::s(at.into()));
            let label = "two decided differently".to_owned();
            return Verdict::new(id, label, VerdictStatus::Violated, why).since(since);
        }
        let why = "No two processes have decided differently.".to_owned();
        Verdict::new(id, "agreement", VerdictStatus::Holds, why)
    }

    fn validity(&self) -> Verdict {
        let id = "validity";
        let inputs = self.run.inputs;
        let proposed = |value: u8| if value == 0 { inputs != 7 } else { inputs != 0 };
        let decided = self.map.decided(self.run.state(self.now));
        let wrong = (0..2u8).find(|value| decided >> value & 1 == 1 && !proposed(*value));
        if let Some(value) = wrong {
            let why =
                format!("A process decided {value}, but the inputs are {}.", text::inputs(inputs));
            let label = "decided value was not an input".to_owned();
            return Verdict::new(id, label, VerdictStatus::Violated, why).since(Some(Time::ZERO));
        }
        let why = "Every value decided so far was the input of some process.".to_owned();
        Verdict::new(id, "validity", VerdictStatus::Holds, why)
    }

    fn fair(&self) -> Verdict {
        let id = "fair";
        let alive = |index: &usize| !self.snapshot.faces[*index].dead;
        let longest =
            (0..usize::from(PROCESSES)).filter(alive).max_by_key(|at| self.snapshot.waits[*at]);
        let (who, wait) = longest.map_or((0, 0), |at| (at, self.snapshot.waits[at]));
        let oldest = self.oldest();
        let own = name(NodeId(who as u8));
        let stopped = self.snapshot.faces[who].decided.is_some() || self.stuck();
        if wait > PATIENCE && !stopped {
            let why = format!("{own} has not taken a step for {}.", text::deliveries(wait));
            let label = format!("{own} is being starved");
            return Verdict::new(id, label, VerdictStatus::Violated, why);
        }
        let crashes = u32::from(self.params.crashed != CrashedProcess::Nobody);
        let why = format!(
            "Crashes: {crashes}. Lost messages: 0. No process is waiting longer than {}, and the oldest relevant message is {} old. An obsolete message counts as delivered at once and is ignored.",
            text::deliveries(wait),
            text::deliveries(oldest)
        );
        Verdict::new(id, "fair so far", VerdictStatus::Holds, why)
    }

    /// How old the oldest message is.
    fn oldest(&self) -> u32 {
        let ages = self.snapshot.letters.iter().map(|letter| self.now - letter.since);
        ages.max().unwrap_or(0)
    }

    /// Returns the metrics.
    pub fn readout(&self) -> Vec<Metric> {
        let undecided = self.first().map_or(self.now, |(at, _)| at);
        let kept = self.snapshot.trail.iter().skip(1);
        let kept = kept.take_while(|valency| **valency == Valency::Bivalent).count();
        let by_hand = self.run.turns.iter().take(self.now as usize);
        let by_hand = by_hand.filter(|turn| turn.by == Chooser::Hand).count();
        let crashes = u32::from(self.params.crashed != CrashedProcess::Nobody);
        let count = |id, label, count: u32| Metric::count(id, label, count.into());
        let of = format!("of {}", self.run.len());
        let mut readout = vec![
            count("undecided", "deliveries without a decision", undecided).note(of),
            count("bivalent", "time spent bivalent", kept as u32).unit("deliveries"),
            count("hand", "delivered by you", by_hand as u32),
            count("crashes", "crashes", crashes),
            count("losses", "messages lost", 0),
            count("oldest", "age of the oldest message", self.oldest()).unit("deliveries"),
        ];
        if self.params.protocol == Protocol::ChandraToueg {
            let [all, wrong] = self.suspicions().map(|count| count as u32);
            readout.push(count("suspicions", "suspicions", all));
            readout.push(count("mistakes", "false suspicions", wrong).note("exact"));
        }
        if self.params.protocol == Protocol::BenOr {
            let round = self.round().map(f64::from);
            readout.push(Metric::new("round", "round of first decision", round));
        }
        let states = self.map.search().graph().states();
        let all = if self.map.game().max_round_lead().is_some() {
            "processes at most one round apart"
        } else {
            "complete search"
        };
        readout.push(count("states", "configurations", states).note(all));
        self.read_odds(&mut readout);
        readout
    }

    /// How often a process has suspected another so far, and how often one that had not crashed.
    fn suspicions(&self) -> [usize; 2] {
        let turns = self.run.turns.iter().take(self.now as usize);
        let whom: Vec<NodeId> = turns.filter_map(|turn| suspected(turn.what.from)).collect();
        let is_up = |whom: &&NodeId| !self.snapshot.faces[whom.index()].dead;
        [whom.len(), whom.iter().filter(is_up).count()]
    }

    /// How likely runs are undecided after some rounds, or how long they are at most.
    fn read_odds(&self, readout: &mut Vec<Metric>) {
        let Some(odds) = self.odds else { return };
        // Where not all schedules are played, chance and adversary pick among those that are.
        let apart = self.map.game().max_round_lead().is_some();
        let among = if apart { "processes at most one round apart" } else { "exact" };
        let runs = odds.runs();
        if let (CurveUnit::Settled, Some((most, measured))) = (odds.after, odds.at_most()) {
            let count = |id, label, count| Metric::count(id, label, count).unit("deliveries");
            readout.push(count("settled", "time to decide, worst case", most as u64).note(among));
            let measured = count("measured", "time to decide, longest measured", measured.into());
            readout.push(measured.note(format!("in {runs} runs")));
            return;
        }
        let exact = |id, label, share: f64| {
            Metric::new(id, label, Some(share * 100.0)).unit("%").note(among)
        };
        let measured = (odds.undecided(4) as u64, runs as u64);
        let measured = Metric::percent("measured", "undecided after 4 rounds, measured", measured);
        readout.extend([
            exact("chance", "undecided after 4 rounds, random order", odds.chance[4]).decimals(1),
            measured.decimals(1).note(format!("of {runs}")),
            exact("adversary", "undecided after 4 rounds, adversary", odds.adversary[4])
                .decimals(1),
        ]);
    }

    /// Returns the timeline marks.
    pub fn marks(&self) -> Vec<Mark> {
        let mut marks = Vec::new();
        let valency = |step: u32| self.map.valency(self.run.state(step));
        for step in 1..=self.run.len() {
            if valency(step - 1) == Valency::Bivalent && valency(step) != Valency::Bivalent {
                let label = text::reach(valency(step)).to_owned();
                marks.push(Mark { at: Time::s(step.into()), kind: MarkKind::Verdict, label });
            }
        }
        if let Some(at) = self.run.decided_at(self.map) {
            let label = text::stand(self.map.stand(self.run.state(at)));
            marks.push(Mark { at: Time::s(at.into()), kind: MarkKind::Election, label });
        }
        for (at, turn) in self.run.turns.iter().enumerate() {
            if turn.settled {
                let whom = self.map.game().oracle_name();
                let label = format!("{whom} can be trusted from here");
                marks.push(Mark { at: Time::s(at as u64 + 1), kind: MarkKind::Heal, label });
            }
        }
        marks
    }

    /// The deliveries that the reader chose.
    pub fn chosen(&self) -> Vec<Mark> {
        let turns = self.run.turns.iter().enumerate();
        let chosen = turns.filter(|(_, turn)| turn.by == Chooser::Hand).map(|(at, turn)| {
            let label = super::game::event(turn.what.to, turn.what.from);
            Mark { at: Time::s(at as u64 + 1), kind: MarkKind::Act, label }
        });
        chosen.collect()
    }
}
