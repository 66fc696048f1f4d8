//! Puts the result of a run of Paxos with manual proposals into words.

use super::claim::Witness;
use super::competition::{self, Chosen};
use super::finding::{Finding, Progress, Safety, unsafe_headline};
use super::narration::rule;
use super::protocol::Protocol;
use super::report::ReportInput;
use super::text;
use diagram_kit::agreement::notation::bit;
use diagram_kit::agreement::{DECIDED, SketchedConsensus as _, actor, headline_without_survivors};
use diagram_kit::parts::text::{paragraph, series};
use figure::names::node::marked;
use figure::run::Run as _;
use figure::{Cause, Cure, Explanation, Headline, Outcome, OutcomeKind, Reason, Tone};
use i18n::tr;
use machine::{NodeSet, Time};

/// The words for the finding of a manual run.
pub struct ManualOutcome<'a> {
    finding: Finding,
    /// The first chosen value.
    chosen: Option<Chosen>,
    report: ReportInput<'a>,
}

impl<'a> ManualOutcome<'a> {
    /// Decides the finding of a run.
    pub fn new(report: ReportInput<'a>) -> Self {
        let chosen = competition::chosen(report.run, report.now);
        Self { finding: Finding::of(&report), chosen, report }
    }

    /// States the finding in one sentence.
    fn event(&self) -> String {
        let Finding { safety, progress, waiting, value } = &self.finding;
        let names = series(waiting.iter().map(marked).collect());
        match (safety.violation(), progress, value) {
            (Some((verdict, _)), ..) => verdict.explanation.clone(),
            (_, Progress::Idle, _) => tr!("No process has proposed a value.").to_owned(),
            (_, Progress::AllCrashed, _) => headline_without_survivors().sentence,
            (_, Progress::Decided(_), Some(value)) => {
                tr!("Every running process has decided {value}.", value = bit(*value))
            }
            _ => {
                tr!("{names} has not decided yet."
                    | "{names} have not decided yet." % waiting.len())
            }
        }
    }

    /// Returns the reason why an undecided run does not continue, if it has stopped.
    fn obstacle(&self) -> &'static str {
        let narrator = text::narrator(self.report.params, self.report.run);
        match self.finding.progress {
            Progress::Idle => rule(self.report.witness()),
            Progress::NoMajority => tr!("Paxos needs a majority to choose a value."),
            Progress::Stalled => {
                tr!("No message is in flight, and no process starts another ballot by itself.")
            }
            Progress::OutOfTime if narrator.ends_in_transit() => {
                tr!("The run ends while messages are still in flight.")
            }
            Progress::OutOfTime => tr!("No process starts another ballot by itself."),
            _ => "",
        }
    }

    /// Returns the losses, holds and cuts that have left a stopped run undecided.
    fn undelivered_causes(&self) -> Vec<Cause> {
        match self.finding.progress {
            Progress::Stalled | Progress::OutOfTime => {
                text::narrator(self.report.params, self.report.run)
                    .undelivered_causes(self.report.now, Protocol::brief_contents)
            }
            _ => Vec::new(),
        }
    }

    /// Adds the reasons why the run has stopped to an answer.
    fn with_obstacles(&self, reason: Reason) -> Reason {
        let reason = self.undelivered_causes().into_iter().map(Some).fold(reason, Reason::because);
        Reason { text: paragraph(&[&reason.text, self.obstacle()]), ..reason }
    }

    /// Describes the first restart with an empty disk up to `now`.
    fn disk_loss(&self, now: Time) -> Option<String> {
        let node = self.report.record().disk_losses(now).next()?.node;
        Some(tr!(
            "{name} has lost its disk, but Paxos needs every process to remember its promise and \
             its accepted value.",
            name = marked(node)
        ))
    }
}

impl Outcome for ManualOutcome<'_> {
    fn kind(&self) -> OutcomeKind {
        match self.finding.safety.violation() {
            None => OutcomeKind::of(&self.chosen).and(&self.finding.progress),
            Some((verdict, _)) => OutcomeKind::of(&verdict.status).with(verdict.id),
        }
    }

    fn headline(&self) -> Headline {
        if let Some((verdict, title)) = self.finding.safety.violation() {
            return unsafe_headline(verdict, title, self.event());
        }
        let is_safe = self.report.witness() == Witness::Manual;
        let tone = match self.finding.progress {
            Progress::Decided(_) if is_safe => Tone::Holds,
            Progress::Idle | Progress::Running => Tone::Waiting,
            _ => Tone::Measured,
        };
        let title = match (self.finding.progress, self.chosen) {
            (Progress::Decided(_), _) => tr!("Consensus in this run").to_owned(),
            (_, Some(Chosen { value, .. })) => tr!("{value} is chosen", value = bit(value)),
            (Progress::Idle | Progress::Running, _) => tr!("No consensus yet").to_owned(),
            _ => tr!("No value is chosen").to_owned(),
        };
        let headline = Headline::new(tone, title, self.event()).explained_by(DECIDED.0);
        match self.finding.progress {
            Progress::Decided(_) => headline.plainly(tr!("They reached agreement")),
            _ => headline,
        }
    }

    fn moment(&self) -> Option<Time> {
        let is_open = matches!(self.finding.progress, Progress::Idle | Progress::Running);
        let end = self.report.run.known_end()?;
        (!is_open || !matches!(self.finding.safety, Safety::Holds)).then_some(end)
    }

    fn reason(&self) -> Option<Reason> {
        let targets =
            NodeSet::first(self.report.record().proposals.len()).iter().map(actor).collect();
        if let Some(Explanation { cause, .. }) = self.explanation() {
            return Some(Reason::new("chosen-twice", cause, targets));
        }
        let Some(choice) = self.chosen else {
            let rule = match self.finding.progress {
                Progress::Idle | Progress::NoMajority => "",
                _ => rule(Witness::Adoption),
            };
            let text = paragraph(&[&self.event(), rule]);
            return Some(self.with_obstacles(Reason::new("progress", text, targets)));
        };
        let (text, fact) = competition::choice_cause(choice);
        let overlap = match self.report.witness() {
            Witness::ManualUnsafe => {
                tr!("With a rule disabled, another value can be chosen too.").to_owned()
            }
            _ if self.disk_loss(self.report.now).is_some() => String::new(),
            _ => tr!(
                "Every later majority includes one of them, and its proposer must adopt {value}.",
                value = bit(choice.value)
            ),
        };
        let reason = Reason::new("chosen", paragraph(&[&text, &overlap]), targets);
        Some(self.with_obstacles(reason.stating(fact).rests_on(choice.at)))
    }

    fn explanation(&self) -> Option<Explanation> {
        let run = self.report.run;
        let choices @ [_, second] = competition::conflicting_choices(run, self.report.now)?;
        let breach = competition::steps_until(run, second.at).iter().find_map(competition::breach);
        let disk_loss = self.disk_loss(second.at);
        let cure = disk_loss.is_none().then(|| Cure {
            label: tr!("Restore the rule"),
            settings: vec![("without", "none".to_owned())],
        });
        let [breach, disk_loss] = [breach, disk_loss].map(Option::unwrap_or_default);
        let cause = paragraph(&[&breach, &disk_loss, &competition::describe_choices(choices)]);
        Some(Explanation { cause, cure })
    }

    fn caption(&self) -> String {
        let usual = || {
            let cause = self.undelivered_causes().into_iter().next().map(|it| it.sentence);
            paragraph(&[&self.event(), cause.as_deref().unwrap_or_else(|| self.obstacle())])
        };
        self.explanation().map_or_else(usual, |it| it.cause)
    }
}
