//! Decides the result of a run of the four voters, and puts it into words.

use super::run::{LATENCY, VotingRun};
use diagram_kit::agreement::actor;
use diagram_kit::agreement::notation::bit;
use diagram_kit::voters::{self, Chooser, Round, rule_sentence};
use figure::names::node::marked;
use figure::run::Run as _;
use figure::{Fact, FactKind, Headline, Outcome, OutcomeKind, Reason, Tone, sentences};
use i18n::tr;
use machine::Time;
use protocols::consensus::Bit;
use protocols::consensus::voters::Rule;
use protocols::consensus::voters::valency::Valency;

/// The state of the election at one time.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Finding {
    /// Both values can still be decided.
    Bivalent,
    /// Only this value can be decided, but no voter has decided it.
    Settled(Bit),
    /// A voter has decided this value.
    Decided(Bit),
}

/// A finding with its run.
pub struct VotingOutcome<'a> {
    /// The finding.
    pub finding: Finding,
    /// The number of finished rounds.
    pub finished: u32,
    run: &'a VotingRun,
    now: Time,
}

/// Returns the rounds that have begun by a time. All voters begin a round together.
pub fn begun(run: &VotingRun, now: Time) -> &[Round] {
    let has_begun = |round: &Round| round.votes.iter().flatten().any(|(at, _)| *at <= now);
    let all = &run.rounds().all;
    &all[..all.partition_point(has_begun).max(1)]
}

impl<'a> VotingOutcome<'a> {
    /// Decides the finding at a time.
    pub fn of(run: &'a VotingRun, now: Time) -> Self {
        let begun = begun(run, now);
        let valency = Valency::between_rounds(run.rounds().ballots(&begun[begun.len() - 1]));
        let finding = match (run.record().decisions(now).next(), valency) {
            (Some((.., value)), _) => Finding::Decided(value),
            (None, Valency::Only(value)) => Finding::Settled(value),
            (None, Valency::Both | Valency::Neither) => Finding::Bivalent,
        };
        Self { finding, finished: begun.len() as u32 - 1, run, now }
    }

    /// Returns the number of rounds that have ended in a tie.
    pub fn ties(&self) -> u32 {
        let is_tie =
            |it: &&Round| Valency::between_rounds(self.run.rounds().ballots(it)) == Valency::Both;
        begun(self.run, self.now)[1..].iter().take_while(is_tie).count() as u32
    }

    fn starts_tied(&self) -> bool {
        Valency::between_rounds(self.run.game.voters.inputs.map(Some)) == Valency::Both
    }

    /// Returns true if the reader could keep the tie, but has not yet picked a late vote.
    fn awaits_reader(&self) -> bool {
        let is_untouched = self.run.game.chooser == Chooser::Reader && self.run.inputs().is_empty();
        is_untouched && self.starts_tied() && self.run.rounds().rule == Rule::FirstThree
    }

    /// Explains why the tie is over, or has never existed.
    fn cause(&self) -> String {
        let (rounds, ties) = (self.run.rounds(), self.ties() as usize);
        let round = &rounds.all[(ties + 1).min(rounds.all.len() - 1)];
        let is_missing = |it: &machine::NodeId| rounds.ballots(round)[it.index()].is_none();
        let remaining =
            voters::all().filter_map(|it| round.votes[it.index()]).map(|(_, vote)| vote);
        let was_tie = rounds.ballots(&rounds.all[0]).contains(&None) || remaining.sum::<u8>() == 2;
        match (voters::all().find(is_missing), rounds.rule, self.run.game.chooser) {
            _ if !self.starts_tied() => tr!("At least three voters start with the same vote, so any three votes have that majority.").to_owned(),
            (Some(voter), ..) if was_tie => tr!("After {name} has crashed, the others all hear the same three votes.", name = marked(voter)),
            (_, Rule::Timeout(_), _) => tr!("The timeout lets every voter hear all four votes, and all break the tie towards 0.").to_owned(),
            (.., Chooser::Chance) => tr!("In round {round}, the random order has broken the tie.", round = ties + 1),
            _ => tr!("In round {round}, the late votes have broken the tie.", round = ties + 1),
        }
    }
}

impl Outcome for VotingOutcome<'_> {
    fn kind(&self) -> OutcomeKind {
        OutcomeKind::of(&self.finding)
    }

    fn headline(&self) -> Headline {
        let count = self.finished;
        let open = if count > 0 { Tone::Measured } else { Tone::Waiting };
        let (tone, title, sentence) = match self.finding {
            Finding::Bivalent if count == 0 => (
                open,
                tr!("Still undecided").to_owned(),
                tr!("The votes are two against two, so both decisions are possible.").to_owned(),
            ),
            Finding::Bivalent => {
                let sentence = tr!("After one round, the votes are still two against two."
                    | "After {count} rounds, the votes are still two against two." % count);
                let is_readers = self.run.game.chooser == Chooser::Reader;
                let title =
                    if is_readers { tr!("You kept the tie") } else { tr!("Still undecided") };
                (open, title.to_owned(), sentence)
            }
            Finding::Settled(value) => {
                let value = bit(value);
                (
                    open,
                    tr!("Only {value} can win"),
                    tr!("No voter has decided yet, but no order of the votes can change the outcome.").to_owned(),
                )
            }
            Finding::Decided(value) => {
                let first =
                    self.run.record().decisions(self.now).next().map_or(self.now, |it| it.0);
                let (value, round) = (bit(value), begun(self.run, first).len() - 1);
                (
                    Tone::Holds,
                    tr!("Decided {value}"),
                    tr!("The first voter decided {value} in round {round}."),
                )
            }
        };
        let term = match self.finding {
            Finding::Bivalent => tr!("Bivalent state").to_owned(),
            Finding::Settled(value) | Finding::Decided(value) => tr!("{value}-valent state"),
        };
        Headline::new(tone, title, sentence).termed(term).explained_by("decided")
    }

    fn moment(&self) -> Option<Time> {
        // Only a pick in the first round can keep the tie.
        let first = self.awaits_reader().then(|| LATENCY + voters::rest(LATENCY));
        Some(first.unwrap_or(self.run.computed_until())).filter(|end| self.now >= *end)
    }

    fn reason(&self) -> Option<Reason> {
        let text = match self.finding {
            Finding::Bivalent if self.finished == 0 => rule_sentence(self.run.rounds().rule),
            Finding::Bivalent => tr!(
                "The late votes have restored the tie in every round. A voter cannot wait for its late \
                 vote, because the sender might have crashed."
            )
            .to_owned(),
            Finding::Settled(_) | Finding::Decided(_) => self.cause(),
        };
        let reason = Reason::new("late-votes", text, voters::all().map(actor).collect());
        Some(match self.finding {
            Finding::Bivalent if self.finished > 0 => {
                reason.stating(Fact::new(FactKind::CrashAllowed))
            }
            _ if !self.starts_tied() => reason.stating(Fact::new(FactKind::VotesEqual)),
            _ => reason,
        })
    }

    fn caption(&self) -> String {
        match self.finding {
            Finding::Bivalent if self.run.is_endless() => tr!(
                "While four voters are tied, either value can win: their state is bivalent. Each side \
                 branch would settle the outcome, but the adversary always steers back to the tie."
            )
            .to_owned(),
            Finding::Settled(_) if self.awaits_reader() => tr!(
                "These late votes break the tie. To keep it, select a 0 in the inboxes of C and D, \
                 which makes that vote the late one."
            )
            .to_owned(),
            Finding::Bivalent => self.headline().sentence,
            Finding::Settled(_) | Finding::Decided(_) => {
                sentences(&self.cause(), &self.headline().sentence)
            }
        }
    }
}
