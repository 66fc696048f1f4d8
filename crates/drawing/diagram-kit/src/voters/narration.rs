//! Narrates the rounds of the four voters.

use super::rounds::{Delivery, Ending, Round, Rounds};
use crate::agreement::actor;
use crate::agreement::notation::bit;
use crate::parts::text::series;
use figure::names::node::marked;
use figure::{Cue, CueKind, KeyMessage, RunTarget, sentences};
use i18n::tr;
use machine::{NodeId, Time};
use protocols::consensus::voters::Rule;
use protocols::consensus::voters::valency::{Ballots, Valency};
use scene::number::duration;
use sim::LossReason;

/// The number of rounds in a row that are narrated although they end in a tie.
const TIES_MAX: u32 = 3;
/// The number of lost votes that are narrated.
const LOSSES_MAX: usize = 2;

/// The one who decides which votes are late.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Chooser {
    /// An adversary, who avoids a decision.
    Adversary,
    /// Chance.
    Chance,
    /// The reader.
    Reader,
}

/// States a rule in one sentence.
pub fn rule_sentence(rule: Rule) -> String {
    match rule {
        Rule::FirstThree => tr!(
            "A voter adopts the majority of its first three votes, and decides if all three agree."
        )
        .to_owned(),
        Rule::AtOnce => {
            tr!("A voter decides the majority of its first three votes at once.").to_owned()
        }
        Rule::Timeout(time) => tr!(
            "A voter waits up to {time} for the fourth vote, and breaks a tie towards 0.",
            time = duration(time.as_us())
        ),
    }
}

/// Returns the cues up to `end`. A picture that follows one voter has only that voter's votes.
pub fn cues(rounds: &Rounds, chooser: Chooser, followed: Option<NodeId>, end: Time) -> Vec<Cue> {
    let narrator = Narrator { rounds, chooser, followed };
    let is_open = |round: &&Round| {
        let is_waiting = |it| {
            !rounds.is_crashed(it, round.shown_from)
                && rounds.decision(it, round.shown_from).is_none()
        };
        round.shown_from <= end && super::all().any(is_waiting)
    };
    let shown = rounds.all.iter().take_while(is_open);
    let mut cues: Vec<Cue> = shown.clone().flat_map(|round| narrator.round(round)).collect();
    cues.extend(shown.flat_map(|round| &round.deliveries).filter_map(loss_cue).take(LOSSES_MAX));
    for (voter, at) in super::all().filter_map(|it| Some((it, rounds.crashes[it.index()]?))) {
        let text = tr!("{name} crashes, and sends nothing more.", name = marked(voter));
        cues.push(Cue::new(CueKind::Crash, at, text).named(tr!("crash")).about([actor(voter)]));
    }
    cues.retain(|cue| cue.at <= end);
    for cue in &mut cues {
        cue.until = cue.until.min(end);
        cue.key_messages.retain(|it| it.ended <= end);
        if cue.actors.is_empty() {
            cue.actors.extend(super::all().map(actor));
        }
    }
    cues
}

struct Narrator<'a> {
    rounds: &'a Rounds,
    chooser: Chooser,
    followed: Option<NodeId>,
}

impl Narrator<'_> {
    fn round(&self, round: &Round) -> Vec<Cue> {
        let next = self.rounds.all.get(round.number as usize).map(|it| self.rounds.ballots(it));
        let stays_tied = next.is_some_and(is_tie);
        if stays_tied && round.number > TIES_MAX && self.rounds.rule != Rule::AtOnce {
            return Vec::new();
        }
        let is_shown = |it: &&Delivery| self.followed.is_none_or(|voter| voter == it.to);
        let deliveries = round
            .deliveries
            .iter()
            .filter(is_shown)
            .filter(|it| it.purpose.ending != Some(Ending::Unreceived));
        let late = deliveries.clone().filter(|it| self.rounds.is_late(it));
        // A vote that is lost on its way no longer counts as late.
        let has_loss = deliveries.clone().any(|it| it.purpose.loss().is_some());
        let due =
            deliveries.map(|it| it.due).min().unwrap_or(round.shown_from).max(round.shown_from);
        let holds_at = round.shown_from + (due - round.shown_from) * 3 / 4;
        let mut cues = Vec::new();
        if round.number == 1 {
            let text = tr!("Each voter sends its vote to the others.");
            cues.push(Cue::new(CueKind::Opening, Time::ZERO, text).until(holds_at));
        } else {
            let text = tr!("Round {round} begins.", round = round.number);
            let text = if late.clone().count() > 0 { self.choice() } else { &text };
            let cue = Cue::new(CueKind::NewRound, round.shown_from, text).until(due).optional();
            let begun = round.votes.iter().flatten().map(|(at, _)| *at).min();
            cues.push(begun.into_iter().fold(cue, Cue::rests_on));
        }
        if round.number == 1 && late.clone().count() > 0 {
            let held = Cue::new(CueKind::VoteHeld, holds_at, self.choice());
            cues.push(held.named(tr!("late votes")).until(due));
            let key = |it: &Delivery| KeyMessage {
                target: RunTarget::Message(it.id).into(),
                sent: due,
                ended: it.due,
            };
            let all_are =
                |ending| !has_loss && late.clone().all(|it| it.purpose.ending == Some(ending));
            let text = match self.rounds.rule {
                Rule::Timeout(_) if all_are(Ending::Counted) => {
                    tr!("Each voter waits for its late vote, which arrives before the timeout.")
                }
                Rule::Timeout(_) => tr!("A voter waits for its late vote only until the timeout."),
                Rule::FirstThree | Rule::AtOnce if all_are(Ending::Ignored) => tr!(
                    "A voter counts only its first three votes. The late vote arrives, and is ignored."
                ),
                Rule::FirstThree | Rule::AtOnce => {
                    tr!("A voter counts only its first three votes.")
                }
            };
            cues.push(Cue::new(CueKind::Adopt, due, text).showing(late.map(key)));
        }
        cues.extend(self.result(round));
        cues
    }

    fn choice(&self) -> &'static str {
        match (self.chooser, self.followed) {
            (_, Some(_)) => tr!("One vote is late."),
            (Chooser::Adversary, _) => tr!("The adversary makes one vote late for each voter."),
            (Chooser::Chance, _) => tr!("Chance makes one vote late for each voter."),
            (Chooser::Reader, _) => tr!("One vote is late for each voter."),
        }
    }

    /// Narrates the end of a round, once all its votes have arrived.
    fn result(&self, round: &Round) -> Option<Cue> {
        let (rounds, at) = (self.rounds, round.ended_at());
        let deciders = |value| {
            let decides_now = move |it: &NodeId| {
                round.results[it.index()]
                    .is_some_and(|(at, _)| rounds.decisions[it.index()] == Some((at, value)))
            };
            super::all().filter(decides_now).collect::<Vec<_>>()
        };
        let decision = |value| {
            let voters = deciders(value);
            let (count, names, value) =
                (voters.len(), series(voters.into_iter().map(marked).collect()), bit(value));
            match rounds.rule {
                _ if count == 0 => String::new(),
                Rule::AtOnce | Rule::Timeout(_) => {
                    tr!("{names} decides {value}." | "{names} decide {value}." % count)
                }
                Rule::FirstThree => tr!("{names} has three equal votes, and decides {value}."
                    | "{names} have three equal votes, and decide {value}." % count),
            }
        };
        let decisions = sentences(&decision(0), &decision(1));
        if let Some(voter) = self.followed {
            let (name, value) = (marked(voter), bit(round.results[voter.index()]?.1));
            let text = tr!("{name} adopts {value}, the majority of the votes that it has counted.");
            return Some(Cue::new(CueKind::Adopt, at, text).about([actor(voter)]).outcome());
        } else if !decisions.is_empty() {
            return Some(
                Cue::new(CueKind::Decision, at, decisions).named(tr!("decision")).outcome(),
            );
        }
        let next = rounds.ballots(rounds.all.get(round.number as usize)?);
        let tie = |text: &str| Cue::new(CueKind::RoundRepeats, at, text);
        let cue = match Valency::between_rounds(next) {
            Valency::Both if round.number == 1 => {
                tie(tr!("No voter decides, and the votes are two against two again."))
                    .named(tr!("tie"))
            }
            Valency::Both => tie(tr!("Another round ends in a tie.")),
            Valency::Only(value) => Cue::new(
                CueKind::Adopt,
                at,
                tr!("No voter has decided yet, but only {value} can win now.", value = bit(value)),
            ),
            Valency::Neither => return None,
        };
        Some(cue.outcome())
    }
}

fn is_tie(ballots: Ballots) -> bool {
    [0, 1].into_iter().all(|value| ballots.iter().filter(|it| **it == Some(value)).count() == 2)
}

/// Returns the cue for a vote that ends on its link.
fn loss_cue(vote: &Delivery) -> Option<Cue> {
    let (from, to) = (marked(vote.from), marked(vote.to));
    let text = match vote.purpose.loss()? {
        LossReason::Random => tr!("The network loses {from}'s vote to {to}."),
        LossReason::Cut => tr!("A cut link blocks {from}'s vote to {to}."),
        LossReason::Dropped | LossReason::Full | LossReason::Queue => {
            tr!("The network drops {from}'s vote to {to}.")
        }
        LossReason::Down => return None,
    };
    Some(Cue::new(CueKind::PacketLost, vote.due, text).about([vote.from, vote.to].map(actor)))
}
