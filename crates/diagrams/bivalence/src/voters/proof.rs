//! Three steps of the FLP proof. Each compares two real runs of the four voters.
//!
//! - `starts`: two starts differ only in C. If C is silent, the others cannot tell them apart.
//! - `moments`: C has not finished its round, and the order of two votes, m and k, sets the valency.
//! - `orders`: if C is silent after m and k, the others cannot tell the two orders apart.

mod draw;

use super::moves::{Choice, Move};
use super::run::{Game, VotingRun};
use super::state::{self, State};
use crate::draw::ExplanationTab;
use crate::order::Settings;
use diagram_kit::agreement::notation::bit;
use diagram_kit::parts::text::series;
use diagram_kit::voters::{self, Chooser, TIE};
use figure::knowledge::Observation;
use figure::run::Run as _;
use figure::{
    Headline, Metric, Outcome, OutcomeKind, Reason, TextAlternative, Tone, Verdict, VerdictStatus,
};
use i18n::tr;
use machine::{NodeId, Time};
use protocols::consensus::Bit;
use protocols::consensus::voters::valency::{Position, Valency};
use protocols::consensus::voters::{Rule, VOTERS, Voters, Votes};

/// The voter in which the two runs differ.
const PIVOT: NodeId = NodeId(2);
/// The senders of the votes m and k.
const SENDERS: [NodeId; 2] = [NodeId(1), NodeId(3)];
/// The starts from all 0 to all 1. Neighbours differ in one voter.
const STARTS: [Votes; 5] = [[0; 4], [0, 0, 0, 1], TIE, [0, 1, 1, 1], [1; 4]];
/// The index of the first of the two compared starts.
const COMPARED: usize = 1;
/// A number of rounds in which three voters decide, with one round before.
const ROUNDS: u32 = 4;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Step {
    Starts,
    Moments,
    Orders,
}

/// One step of the proof.
pub struct Proof {
    step: Step,
    runs: [VotingRun; 2],
    /// The voters that have the same inputs in both runs, to their ends.
    alike: Vec<NodeId>,
}

impl Proof {
    /// Computes the runs of a step, if the link asks for one that the four voters have.
    pub fn of(settings: &Settings) -> Option<Self> {
        let step = match settings.texts.proof.filter(|_| settings.values.has_voters())? {
            ExplanationTab::Starts => Step::Starts,
            ExplanationTab::Moments => Step::Moments,
            ExplanationTab::Orders => Step::Orders,
            _ => return None,
        };
        let runs = [0, 1].map(|index| {
            let late =
                Move { after: 0, choice: Choice::Late { from: SENDERS[1 - index], to: PIVOT } };
            let crash = |after| Move { after, choice: Choice::Crash(PIVOT) };
            let (inputs, moves) = match step {
                Step::Starts => (STARTS[COMPARED + index], vec![crash(0)]),
                Step::Moments => (TIE, vec![late]),
                Step::Orders => (TIE, vec![late, crash(1)]),
            };
            let voters = Voters { rule: Rule::FirstThree, inputs };
            VotingRun::new(
                Game { voters, chooser: Chooser::Adversary, rounds: ROUNDS, seed: 0 },
                moves,
            )
        });
        let is_alike = |voter: &NodeId| {
            let [Ok(first), Ok(second)] = runs
                .each_ref()
                .map(|it| it.narrator().knowledge(&voter.to_string(), it.computed_until()))
            else {
                return false;
            };
            Observation::new([first, second]).is_ok_and(|it| it.difference_by(Time::MAX).is_none())
        };
        let alike = voters::all().filter(is_alike).collect();
        Some(Self { step, runs, alike })
    }

    /// Returns the index of the round at whose start the two runs differ.
    fn round(&self) -> usize {
        usize::from(self.step != Step::Starts)
    }

    /// Returns the state in which a run differs from the other.
    fn state(&self, run: usize) -> State {
        State::new(self.runs[run].rounds().all[self.round()].votes.map(|vote| Some(vote?.1)))
    }

    /// Returns the votes that the others count in a run while the pivot is silent.
    fn heard(&self, run: usize) -> Vec<Bit> {
        let rounds = self.runs[run].rounds();
        rounds.ballots(&rounds.all[self.round()]).into_iter().flatten().collect()
    }

    fn decision(&self, run: usize) -> Option<Bit> {
        self.runs[run].record().decisions(Time::MAX).next().map(|(.., value)| value)
    }

    /// Returns the votes that the pivot has counted before m and k, and the values of those two.
    fn pivots_votes() -> ([Bit; 2], [Bit; 2]) {
        ([TIE[PIVOT.index()], TIE[0]], SENDERS.map(|sender| TIE[sender.index()]))
    }

    /// Returns the valency while m and k are both waiting.
    fn valency_before(&self) -> Valency {
        let (votes, (heard, waiting)) = (self.state(0).votes, Self::pivots_votes());
        let counts = |votes: [Bit; 2]| [2 - votes[0] - votes[1], votes[0] + votes[1]];
        let mut positions: [Position; VOTERS] =
            votes.map(|it| it.map_or(Position::Crashed, Position::Adopted));
        positions[PIVOT.index()] =
            Position::Counting { counted: counts(heard), waiting: counts(waiting) };
        Valency::within_round(positions)
    }

    /// Checks the claim that the first run forces 0, and the second 1.
    pub fn verdicts(&self) -> Vec<Verdict> {
        let is_refuted = self.decision(0) != Some(0) || self.decision(1) != Some(1);
        let status = if is_refuted { VerdictStatus::Violated } else { VerdictStatus::Unknown };
        let verdict = Verdict::new(
            "claims",
            tr!("a claim is false"),
            status,
            Outcome::headline(&self).sentence,
        );
        (self.step != Step::Moments).then_some(verdict).into_iter().collect()
    }

    /// Counts the voters that cannot tell the runs apart, or the decisions that remain possible.
    pub fn metrics(&self) -> Vec<Metric> {
        if self.step != Step::Moments {
            return vec![Metric::count(
                "alike",
                tr!("nodes with equal inboxes"),
                self.alike.len() as u64,
            )];
        }
        let forced = if let Valency::Only(value) = self.state(0).valency {
            Some(value.into())
        } else {
            None
        };
        let possible = if self.state(1).valency == Valency::Both { 2 } else { 1 };
        vec![
            Metric::new("forced", tr!("decision forced after m"), forced),
            Metric::count("possible", tr!("decisions possible after k and m"), possible),
        ]
    }

    /// Returns the name of a run.
    fn title(&self, run: usize) -> String {
        match (self.step, run) {
            (Step::Starts, _) => self.state(run).text(),
            (_, 0) => tr!("m, then k").to_owned(),
            _ => tr!("k, then m").to_owned(),
        }
    }

    /// Returns the two runs as a table.
    pub fn text_alternative(&self) -> TextAlternative {
        let row = |run| {
            let (state, heard) =
                (self.state(run), series(self.heard(run).into_iter().map(bit).collect()));
            let outcome = match self.decision(run).filter(|_| self.step != Step::Moments) {
                Some(value) => {
                    tr!("counts {votes}, and decides {value}", votes = heard, value = bit(value))
                }
                None => state::name(state.valency).to_owned(),
            };
            vec![self.title(run), state.text(), outcome]
        };
        let header = [tr!("run"), tr!("votes"), tr!("outcome")].map(str::to_owned).into();
        TextAlternative {
            caption: Outcome::headline(&self).sentence,
            header,
            rows: vec![row(0), row(1)],
        }
    }
}

impl Outcome for &Proof {
    fn kind(&self) -> OutcomeKind {
        OutcomeKind::of(&self.step)
    }

    fn headline(&self) -> Headline {
        let names = series(self.alike.iter().copied().map(figure::names::node::marked).collect());
        let (name, value) =
            (figure::names::node::marked(PIVOT), self.decision(0).map_or_default(bit));
        match self.step {
            Step::Starts => {
                let sentence = tr!(
                    "If {name} stays silent, {names} hear the same votes from both starts, and decide {value} from both."
                );
                Headline::new(Tone::Violated, tr!("The starts differ only in {name}"), sentence)
                    .explained_by("claims")
            }
            Step::Moments => {
                let sentence = tr!(
                    "If m arrives first, only 0 can win. If k arrives first, both values remain possible."
                );
                Headline::new(Tone::Measured, tr!("The order matters"), sentence)
            }
            Step::Orders => {
                let sentence = tr!(
                    "If {name} stays silent, {names} hear the same votes after both orders, and decide {value} after both."
                );
                Headline::new(Tone::Violated, tr!("Only {name} knows the order"), sentence)
                    .explained_by("claims")
            }
        }
    }

    fn moment(&self) -> Option<Time> {
        Some(Time::ZERO)
    }

    fn reason(&self) -> Option<Reason> {
        None
    }
}
