//! Answers a figure's questions about a run of the four voters.

use super::finding::{Finding, VotingOutcome, begun};
use super::moves::{Choice, Move};
use super::proof::Proof;
use super::run::{LATENCY, VotingRun};
use diagram_kit::agreement::SketchStyle;
use diagram_kit::agreement::notation::bit;
use diagram_kit::parts::text::series;
use diagram_kit::voters::{self, Chooser, Ending, Round};
use figure::knowledge::{Incomparable, Knowledge};
use figure::names::node::marked;
use figure::run::Run as _;
use figure::sketch::{Detail, Sketch};
use figure::{Account, Action, Cue, LogLine, MenuItem, Metric, Objects, Outcome as _, RunTarget};
use figure::{TextAlternative, Verdict, VerdictStatus};
use i18n::tr;
use machine::Time;
use protocols::consensus::voters::Rule;
use scene::Target;

/// A run up to one time, and the step of the proof that replaces it.
pub struct Query<'a> {
    /// The run.
    pub run: &'a VotingRun,
    /// The time.
    pub now: Time,
    /// The only voter whose inbox is shown, if there is one.
    pub followed: Option<machine::NodeId>,
    /// The step of the proof.
    pub proof: Option<&'a Proof>,
}

impl Query<'_> {
    fn result(&self) -> VotingOutcome<'_> {
        VotingOutcome::of(self.run, self.now)
    }

    /// Counts the votes that have arrived too late.
    fn ignored(&self) -> usize {
        let deliveries = begun(self.run, self.now).iter().flat_map(|it| &it.deliveries);
        deliveries
            .filter(|it| it.purpose.ending == Some(Ending::Ignored) && it.due <= self.now)
            .count()
    }

    fn decided(&self) -> Verdict {
        let outcome = self.result();
        let sentence = outcome.headline().sentence;
        let Some((at, _, value)) = self.run.record().decisions(self.now).next() else {
            return Verdict::new("decided", tr!("undecided"), VerdictStatus::Unknown, sentence);
        };
        let label = tr!("decided {value}", value = bit(value));
        Verdict::new("decided", label, VerdictStatus::Holds, sentence).since(Some(at))
    }

    /// Checks that every vote of the rounds before the latest two has reached its running receiver.
    fn fair(&self) -> Verdict {
        let rounds = begun(self.run, self.now);
        let mut due = rounds[..rounds.len().saturating_sub(2)].iter().flat_map(|it| &it.deliveries);
        let is_fair = due.all(|it| it.due <= self.now && it.purpose.loss().is_none());
        let status = if is_fair { VerdictStatus::Holds } else { VerdictStatus::Violated };
        let reason =
            tr!("A late vote arrives too, and every running voter takes part in every round.");
        Verdict::new("fair", tr!("fair so far"), status, reason)
            .waiting_unless(rounds.len() > 1, tr!("No message has been delivered yet."))
    }

    fn row(&self, round: &Round) -> Vec<String> {
        let (rounds, now) = (self.run.rounds(), self.now);
        let cell = |voter: machine::NodeId| {
            let Some(own) = rounds.ballots(round)[voter.index()] else {
                return tr!("crashed").to_owned();
            };
            let heard =
                round.counted_by(voter).filter(|it| it.due <= now).map(|it| it.purpose.value);
            let votes = series([own].into_iter().chain(heard).map(bit).collect());
            match round.results[voter.index()].filter(|(at, _)| *at <= now) {
                Some((at, value)) if rounds.decision(voter, at).is_some() => {
                    tr!("counts {votes}, and decides {value}", value = bit(value))
                }
                Some((_, value)) => tr!("counts {votes}, and adopts {value}", value = bit(value)),
                None => tr!("has counted {votes}"),
            }
        };
        [round.number.to_string()].into_iter().chain(voters::all().map(cell)).collect()
    }
}

impl Account for Query<'_> {
    fn verdicts(&self) -> Vec<Verdict> {
        if let Some(proof) = self.proof {
            return proof.verdicts();
        }
        let (record, now) = (self.run.record(), self.now);
        vec![
            self.decided(),
            record.agreement(now),
            record.validity(now, &record.proposals),
            self.fair(),
        ]
    }

    fn metrics(&self) -> Vec<Metric> {
        if let Some(proof) = self.proof {
            return proof.metrics();
        }
        let outcome = self.result();
        let first = self.run.record().decisions(self.now).next();
        let round = first.map(|(at, ..)| (begun(self.run, at).len() - 1) as f64);
        vec![
            Metric::count("ties", tr!("rounds that ended in a tie"), outcome.ties().into()),
            Metric::count("late", tr!("late votes ignored"), self.ignored() as u64),
            Metric::new("round", tr!("round of first decision"), round),
        ]
    }

    fn tasks(&self) -> Vec<(&'static str, bool)> {
        let (run, outcome) = (self.run, self.result());
        let starts_tied =
            run.game.voters.inputs == voters::TIE && run.game.voters.rule == Rule::FirstThree;
        let is_played = starts_tied && !run.inputs().is_empty();
        let has_crash = run.record().crashes(self.now) > 0;
        vec![
            ("restore-tie", is_played && run.game.chooser == Chooser::Reader && outcome.ties() > 0),
            ("elect-one", is_played && !has_crash && outcome.finding == Finding::Decided(1)),
            ("crash-voter", is_played && has_crash && outcome.finding == Finding::Decided(1)),
        ]
    }

    fn text_alternative(&self) -> TextAlternative {
        if let Some(proof) = self.proof {
            return proof.text_alternative();
        }
        let shown = self.run.rounds().all.iter().take_while(|it| it.shown_from <= self.now);
        TextAlternative {
            caption: self.result().headline().sentence,
            header: [tr!("round").to_owned()]
                .into_iter()
                .chain(voters::all().map(marked))
                .collect(),
            rows: shown.map(|round| self.row(round)).collect(),
        }
    }

    fn narrate(&self) -> Vec<Cue> {
        match self.proof {
            Some(_) => Vec::new(),
            None => voters::cues(self.run.rounds(), self.run.game.chooser, self.followed, self.now),
        }
    }

    fn log_lines(&self, between: (Time, Time)) -> Vec<LogLine> {
        self.run.narrator().log_lines(between)
    }

    fn detail_log_lines(&self, between: (Time, Time)) -> Vec<LogLine> {
        self.run.narrator().detail_log_lines(between)
    }

    fn sketch(&self, detail: Detail) -> Option<Sketch> {
        let style = SketchStyle { detail, timely: LATENCY, decisions_max: 1, refine: &|_, _| () };
        Some(self.run.narrator().sketch(self.now, &style))
    }

    fn knowledge(&self, node: &str) -> Result<Knowledge, Incomparable> {
        self.run.narrator().knowledge(node, self.now)
    }

    fn trace(&self, each: &mut dyn FnMut(&figure::TraceEvent)) {
        figure::linking::EXPORTS.require();
        if self.proof.is_none() {
            self.run.narrator().trace(each);
        }
    }
}

impl Objects for Query<'_> {
    fn describe(&self, target: &Target) -> Option<String> {
        self.run.narrator().describe(target)
    }

    /// Offers to make a counted vote the late one, or to crash a voter in the round on the screen.
    fn menu(&self, target: &Target) -> Vec<MenuItem> {
        let rounds = self.run.rounds();
        let action = |round: &Round, choice| {
            Action::Intervene(Move { after: round.number - 1, choice }.code())
        };
        let item = match target.decode().filter(|_| self.proof.is_none()) {
            Some(RunTarget::Message(id)) => rounds.delivery(id).and_then(|(round, vote)| {
                let is_possible = !rounds.is_late(vote) && !rounds.ballots(round).contains(&None);
                let (from, to) = (vote.from, vote.to);
                let label =
                    tr!("Make {from}'s vote late for {to}", from = marked(from), to = marked(to));
                is_possible
                    .then(|| MenuItem::direct(action(round, Choice::Late { from, to }), label))
            }),
            Some(RunTarget::Process(name)) => {
                let voter = voters::all().find(|it| it.to_string() == name);
                voter.filter(|_| self.run.record().crashes(self.now) == 0).map(|voter| {
                    let label = tr!("Crash {name}", name = marked(voter));
                    MenuItem::in_menu(
                        action(rounds.shown_at(self.now), Choice::Crash(voter)),
                        label,
                    )
                })
            }
            _ => None,
        };
        item.into_iter().collect()
    }
}
