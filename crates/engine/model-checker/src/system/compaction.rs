//! Bounds the *backlog* of a process that is many rounds behind: the messages that wait for it.
//!
//! A *slot* is a message's position within its round, such as its phase. Sorting the payloads of
//! each slot makes equivalent rounds identical, and long sequences of identical rounds are then
//! shortened. [`View::message_slot`] states when this is sound.

use super::steps::{Envelope, NO_ROUND, StepCache, WordKind};
use crate::view::View;
use machine::{Machine, NodeId};

/// The maximum number of identical consecutive rounds in a backlog.
const REPEATS_MAX: usize = 3;

impl<M: Machine, V: View<M>> StepCache<M, V> {
    /// Sorts and shortens the backlog of the one process that is behind all others.
    pub fn compact(&mut self, processes: &mut [u32], messages: &mut Vec<u32>) {
        let Some((behind, mut passed_rounds)) = self.straggler(processes) else { return };
        for round in passed_rounds.clone() {
            self.sort_payloads(messages, NodeId(behind as u8), round);
        }
        while let Some(round) = self.find_repeated_round(messages, passed_rounds.clone()) {
            // Delete the round, and close the gap by moving everything after it back by one.
            messages.retain(|message| self.message_round(*message) != round);
            for message in messages.iter_mut() {
                if self.message_round(*message) > round {
                    *message = self.shifted(*message, WordKind::Message, 1);
                }
            }
            for (index, process) in processes.iter_mut().enumerate() {
                if index != behind {
                    *process = self.shifted(*process, WordKind::Process, 1);
                }
            }
            passed_rounds.end -= 1;
            debug_assert!(
                passed_rounds.start <= passed_rounds.end,
                "the range of passed rounds stays valid"
            );
        }
    }

    /// Returns the process that is behind, and the later rounds that all other processes have left.
    /// Returns `None` if there are no such rounds.
    pub fn straggler(&self, processes: &[u32]) -> Option<(usize, std::ops::Range<u32>)> {
        let rounds = processes.iter().map(|process| self.round(*process)).enumerate();
        let (behind, lowest) = rounds.clone().min_by_key(|(_, round)| *round)?;
        let second_lowest =
            rounds.filter(|(index, _)| *index != behind).map(|(_, round)| round).min()?;
        (second_lowest != NO_ROUND && second_lowest >= lowest + 2)
            .then(|| (behind, lowest + 1..second_lowest))
    }

    /// Sorts the payloads in each slot of a round, and assigns the smallest payload to the lowest
    /// sender.
    fn sort_payloads(&mut self, messages: &mut [u32], to: NodeId, round: u32) {
        let slot_in_round = |message: u32| {
            let (message_round, slot) = self.round_and_slot(message);
            (message_round == round && self.envelope(message).to == to).then_some(slot)
        };
        let mut slots: Vec<u32> =
            messages.iter().filter_map(|message| slot_in_round(*message)).collect();
        slots.sort_unstable();
        slots.dedup();
        for slot in slots {
            let is_in_slot = |index: &usize| {
                let message = messages[*index];
                self.round_and_slot(message) == (round, slot) && self.envelope(message).to == to
            };
            let indices: Vec<usize> = (0..messages.len()).filter(is_in_slot).collect();
            let mut senders: Vec<NodeId> =
                indices.iter().map(|index| self.envelope(messages[*index]).from).collect();
            let mut payloads: Vec<M::Msg> =
                indices.iter().map(|index| self.envelope(messages[*index]).msg.clone()).collect();
            senders.sort_unstable();
            payloads.sort_unstable();
            debug_assert!(
                indices.len() == senders.len() && senders.len() == payloads.len(),
                "each payload has a sender"
            );
            for ((index, from), msg) in indices.into_iter().zip(senders).zip(payloads) {
                messages[index] = self.intern_envelope(Envelope { from, to, msg });
            }
        }
    }

    /// Returns the first round that makes a sequence of identical rounds longer than
    /// [`REPEATS_MAX`].
    fn find_repeated_round(
        &mut self,
        messages: &[u32],
        rounds: std::ops::Range<u32>,
    ) -> Option<u32> {
        let mut repeats = 0;
        let mut previous = Vec::new();
        for round in rounds {
            let round_messages =
                messages.iter().filter(|message| self.message_round(**message) == round);
            let round_messages: Vec<u32> = round_messages.copied().collect();
            debug_assert!(round > 0, "rounds begin at 1");
            // Shift the messages to round 1, so that different rounds can be compared.
            let shifted = round_messages
                .iter()
                .map(|message| self.shifted(*message, WordKind::Message, round - 1));
            let mut current: Vec<u32> = shifted.collect();
            current.sort_unstable();
            repeats = if current == previous { repeats + 1 } else { 1 };
            if repeats > REPEATS_MAX {
                return Some(round);
            }
            previous = current;
        }
        None
    }

    fn message_round(&self, message: u32) -> u32 {
        self.round_and_slot(message).0
    }

    /// Rounds begin at 1, so a message without a slot gets round 0 and is left alone.
    fn round_and_slot(&self, message: u32) -> (u32, u32) {
        self.view().message_slot(&self.envelope(message).msg).unwrap_or((0, 0))
    }
}
