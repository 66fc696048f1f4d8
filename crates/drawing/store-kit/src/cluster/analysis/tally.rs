//! Counts of operations by outcome, which classify each side of a partition as CP, AP or neither.

use super::{ClientOperation, HistoryAnalysis};
use crate::cluster::record::Record;
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::Outcome;
use scene::Color;

/// Counts of operations by outcome.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    /// Successful reads.
    pub reads: u32,
    /// Successful writes.
    pub writes: u32,
    /// Successful reads and writes together.
    pub answered: u32,
    /// Refused operations.
    pub refused: u32,
    /// Operations that reached a server but timed out at the client.
    pub unanswered: u32,
    /// Operations whose request or response was lost between client and server.
    pub lost_in_network: u32,
    /// Operations that have not ended.
    pub pending: u32,
    /// Reads that returned a stale value.
    pub stale: u32,
}

impl Tally {
    /// Counts one operation by its outcome at `now`.
    pub fn count(&mut self, operation: &ClientOperation, now: Time) {
        match operation.ended_by(now) {
            None => self.pending += u32::from(operation.invoked <= now),
            Some(Outcome::Refused) => self.refused += 1,
            Some(Outcome::Unknown) if operation.lost_in_network => self.lost_in_network += 1,
            Some(Outcome::Unknown) => self.unanswered += 1,
            Some(outcome) => {
                self.answered += 1;
                self.writes += u32::from(outcome == Outcome::Written);
                self.reads += u32::from(outcome != Outcome::Written);
                self.stale += u32::from(operation.stale.is_some());
            }
        }
    }

    /// Returns the sum of two tallies.
    pub fn plus(self, other: &Self) -> Self {
        Self {
            reads: self.reads + other.reads,
            writes: self.writes + other.writes,
            answered: self.answered + other.answered,
            refused: self.refused + other.refused,
            unanswered: self.unanswered + other.unanswered,
            lost_in_network: self.lost_in_network + other.lost_in_network,
            pending: self.pending + other.pending,
            stale: self.stale + other.stale,
        }
    }

    /// Returns the number of ended operations, except those lost between client and server.
    pub fn ended(&self) -> u32 {
        self.answered + self.refused + self.unanswered
    }

    /// Returns the number of operations that have begun.
    pub fn begun(&self) -> u32 {
        self.ended() + self.lost_in_network + self.pending
    }

    /// Returns the number of operations that have ended without success, for any reason.
    pub fn failed(&self) -> u32 {
        self.refused + self.unanswered + self.lost_in_network
    }

    /// Returns the colour and the title for the side of a partition that has these counts.
    /// `is_linearizable` refers to the whole history so far.
    fn classify(
        &self,
        (any_side_refused, any_side_stale): (bool, bool),
        is_linearizable: bool,
        has_majority: bool,
    ) -> (Option<Color>, &'static str) {
        let failed = self.refused + self.unanswered;
        let (has_failures, has_stale_reads) = (failed > 0, self.stale > 0);
        match (has_failures, has_stale_reads) {
            (true, true) => (Some(Color::Gray), tr!("neither: refusals and stale reads")),
            (true, false) if !is_linearizable => (Some(Color::Gray), tr!("neither: some refusals")),
            (true, false) if self.refused == 0 && self.answered > failed => {
                (None, tr!("some requests time out"))
            }
            (true, false) if self.answered > failed => (Some(Color::Blue), tr!("CP: refuses some")),
            (true, false) => (Some(Color::Blue), tr!("CP: refuses")),
            (false, true) => (Some(Color::Green), tr!("AP: stale reads")),
            (false, false) if self.answered == 0 && self.pending > 0 => {
                (None, tr!("waiting for an answer"))
            }
            (false, false) if self.answered == 0 && self.lost_in_network > 0 => {
                (None, tr!("no answers"))
            }
            (false, false) if self.answered == 0 => (None, tr!("no requests yet")),
            // This side served every request correctly, so the other sides show the store's choice.
            (false, false) if any_side_stale => (Some(Color::Green), tr!("AP: answers")),
            (false, false) if any_side_refused && is_linearizable && has_majority => {
                (Some(Color::Blue), tr!("CP: serves (has a majority)"))
            }
            (false, false) if any_side_refused && is_linearizable => {
                (Some(Color::Blue), tr!("CP: serves"))
            }
            (false, false) => (None, tr!("side of a partition" => "answers")),
        }
    }
}

/// One side of a partition, with the behaviour measured on it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PartitionSide {
    /// The replicas on this side.
    pub side: NodeSet,
    /// The chapter's colour for the side's behaviour, once that behaviour has been observed.
    pub color: Option<Color>,
    /// A summary of the behaviour, such as `CP: refuses`.
    pub title: String,
    /// The count of answered requests, in a long and a short form.
    pub details: [String; 2],
}

impl HistoryAnalysis {
    /// Returns the sides of the partition at `now`, largest first. Each side is classified by the
    /// responses that its clients have received since the connectivity last changed.
    pub fn sides_at(
        &self,
        record: &Record,
        homes: &[NodeId],
        voters: NodeSet,
        now: Time,
    ) -> Vec<PartitionSide> {
        let connectivity = record.connectivity_at(now);
        if !connectivity.is_partitioned {
            return Vec::new();
        }
        let tallies: Vec<Tally> = connectivity
            .components
            .iter()
            .map(|side| self.tally(homes, *side, (connectivity.at, Time::MAX), now))
            .collect();
        let anywhere = |count: fn(&Tally) -> u32| tallies.iter().any(|tally| count(tally) > 0);
        let (any_side_refused, any_side_stale) =
            (anywhere(|tally| tally.refused), anywhere(|tally| tally.stale));
        let is_linearizable = self.violation_at(now).is_none();
        let describe_side = |(side, tally): (&NodeSet, &Tally)| {
            let has_majority = 2 * side.intersection(voters).len() > voters.len();
            let (color, title) =
                tally.classify((any_side_refused, any_side_stale), is_linearizable, has_majority);
            let share = format!("{}/{}", tally.answered, tally.begun());
            let details = match tally.pending {
                0 => [tr!("{share} answered"), share],
                pending => {
                    [tr!("{share} answered, {pending} pending"), tr!("{share}, {pending} pending")]
                }
            };
            PartitionSide { side: *side, color, title: title.to_owned(), details }
        };
        connectivity.components.iter().zip(&tallies).map(describe_side).collect()
    }

    /// Counts the operations that clients with a home replica in `side` invoked in the period
    /// `during`, by their outcome at `now`.
    pub fn tally(&self, homes: &[NodeId], side: NodeSet, during: (Time, Time), now: Time) -> Tally {
        let (from, to) = during;
        let mut tally = Tally::default();
        for operation in &self.operations {
            let is_on_side = side.contains(homes[operation.id.client.index()]);
            if is_on_side && (from..to).contains(&operation.invoked) {
                tally.count(operation, now);
            }
        }
        tally
    }
}
