//! The rounds of a run of the four voters, read from the record of its messages.

use super::lateness;
use crate::agreement::{EventKind, Record, SketchedConsensus};
use crate::record::LoggedMessage;
use machine::{NodeId, Time};
use protocols::consensus::voters::valency::Ballots;
use protocols::consensus::voters::{Rule, VOTERS};
use protocols::consensus::{Bit, Note};
use sim::LossReason;

/// The end of a vote's way.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    /// Its receiver has counted it.
    Counted,
    /// It has arrived after its receiver had enough votes.
    Ignored,
    /// It has ended on its link, for this reason.
    Lost(LossReason),
    /// Its receiver had crashed.
    Unreceived,
}

/// The value of a vote, and the end of its way.
#[derive(Clone, Copy, Debug)]
pub struct Receipt {
    /// The value.
    pub value: Bit,
    /// The end of its way, unless the run ends before that.
    pub ending: Option<Ending>,
}

impl Receipt {
    /// Returns the reason for which the vote ends on its link, if it does.
    #[must_use]
    pub fn loss(&self) -> Option<LossReason> {
        if let Some(Ending::Lost(reason)) = self.ending { Some(reason) } else { None }
    }
}

/// One vote on its way to one voter.
pub type Delivery = LoggedMessage<Receipt>;

/// One round of all voters.
#[derive(Clone, Debug, Default)]
pub struct Round {
    /// The round's number, from 1.
    pub number: u32,
    /// The time from which a picture shows this round.
    pub shown_from: Time,
    /// The time at which each voter begins the round, and its vote.
    pub votes: [Option<(Time, Bit)>; VOTERS],
    /// The time at which each voter finishes the round, and the value that it adopts.
    pub results: [Option<(Time, Bit)>; VOTERS],
    /// The votes between the voters, in the order in which their ways end.
    pub deliveries: Vec<Delivery>,
}

/// The computed part of a run.
pub struct Rounds {
    /// The rule that the voters follow.
    pub rule: Rule,
    /// The time that a vote takes unless it is late.
    pub latency: Time,
    /// The rounds in order. There is at least one.
    pub all: Vec<Round>,
    /// The time at which each voter crashes.
    pub crashes: [Option<Time>; VOTERS],
    /// The time and the value of each voter's decision.
    pub decisions: [Option<(Time, Bit)>; VOTERS],
}

impl Round {
    /// Returns the time at which the last voter finishes the round, if any does.
    pub fn finished_at(&self) -> Option<Time> {
        self.results.iter().flatten().map(|(at, _)| *at).max()
    }

    /// Returns the time of the round's last event.
    pub fn ended_at(&self) -> Time {
        let ends = self.deliveries.iter().map(|it| it.due);
        ends.chain(self.finished_at()).fold(self.shown_from, Time::max)
    }

    /// Returns the votes that a voter counts in this round besides its own, in order.
    pub fn counted_by(&self, voter: NodeId) -> impl Iterator<Item = &Delivery> + Clone {
        self.deliveries
            .iter()
            .filter(move |it| it.to == voter && it.purpose.ending == Some(Ending::Counted))
    }
}

impl Rounds {
    /// Reads a record that has logged the votes.
    pub fn of<P: SketchedConsensus>(record: &Record<P::Msg>, rule: Rule, latency: Time) -> Self {
        let (all, crashes, decisions) = (Vec::new(), [None; VOTERS], [None; VOTERS]);
        let mut rounds = Self { rule, latency, all, crashes, decisions };
        rounds.round_mut(1);
        for event in &record.events {
            match event.kind {
                EventKind::Crashed => {
                    _ = rounds.crashes[event.node.index()].get_or_insert(event.at);
                }
                EventKind::Noted(Note::Decided(value)) => {
                    rounds.decisions[event.node.index()] = Some((event.at, value));
                }
                _ => {}
            }
        }
        let pending = record.messages.all().iter().filter(|it| it.ended.is_none());
        for message in record.messages.ended_during(Time::ZERO, Time::MAX).chain(pending) {
            if let Some((Some(number), value)) = P::vote(&message.purpose) {
                rounds.add(number, message.with_purpose(Receipt { value, ending: None }));
            }
        }
        for &(from, to, number) in &record.ignored_votes {
            let mut votes = rounds.round_mut(number).deliveries.iter_mut();
            if let Some(vote) = votes.find(|it| (it.from, it.to) == (from, to)) {
                vote.purpose.ending = Some(Ending::Ignored);
            }
        }
        for index in 1..rounds.all.len() {
            let before = &rounds.all[index - 1];
            let finished = before.finished_at().unwrap_or_default() + lateness(latency);
            rounds.all[index].shown_from = before.ended_at().max(finished) + latency * 3 / 20;
        }
        rounds
    }

    fn round_mut(&mut self, number: u32) -> &mut Round {
        let added = self.all.len() as u32 + 1..=number;
        self.all.extend(added.map(|number| Round { number, ..Round::default() }));
        &mut self.all[number as usize - 1]
    }

    /// Adds a vote, which counts on its arrival unless its receiver reports otherwise.
    fn add(&mut self, number: u32, mut vote: Delivery) {
        let Delivery { from, sent, purpose: Receipt { value, .. }, .. } = vote;
        if number > 1 {
            self.round_mut(number - 1).results[from.index()] = Some((sent, value));
        }
        let round = self.round_mut(number);
        round.votes[from.index()] = Some((sent, value));
        vote.purpose.ending = match vote.loss {
            None => vote.ended.map(|_| Ending::Counted),
            // The sender has crashed before the vote could leave.
            Some(LossReason::Dropped) => return,
            Some(LossReason::Down) => Some(Ending::Unreceived),
            Some(
                reason @ (LossReason::Random
                | LossReason::Cut
                | LossReason::Full
                | LossReason::Queue),
            ) => Some(Ending::Lost(reason)),
        };
        round.deliveries.push(vote);
    }

    /// Returns the round that a picture shows at a time.
    pub fn shown_at(&self, now: Time) -> &Round {
        &self.all[self.all.partition_point(|round| round.shown_from <= now).max(1) - 1]
    }

    /// Returns true if a vote takes longer than the others.
    pub fn is_late(&self, delivery: &Delivery) -> bool {
        delivery.due > delivery.sent + self.latency
    }

    /// Returns true if a voter has crashed by a time.
    pub fn is_crashed(&self, voter: NodeId, now: Time) -> bool {
        self.crashes[voter.index()].is_some_and(|at| at <= now)
    }

    /// Returns a voter's decision up to a time.
    pub fn decision(&self, voter: NodeId, now: Time) -> Option<Bit> {
        self.decisions[voter.index()].filter(|(at, _)| *at <= now).map(|(_, value)| value)
    }

    /// Returns the votes of a round, without those of the voters that have crashed at its start.
    pub fn ballots(&self, round: &Round) -> Ballots {
        std::array::from_fn(|index| {
            let (at, value) = round.votes[index]?;
            (!self.is_crashed(NodeId(index as u8), at)).then_some(value)
        })
    }

    /// Returns the vote with a message id, and its round.
    pub fn delivery(&self, id: u32) -> Option<(&Round, &Delivery)> {
        self.all
            .iter()
            .find_map(|round| Some((round, round.deliveries.iter().find(|it| it.id == id)?)))
    }
}
