//! The *tally* of a process: the messages that it has counted in one phase, and their result.
//!
//! A process resets its counters at the instant when a phase is complete. The tally is therefore
//! rebuilt from the recorded messages, and stays for half a latency after its phase.

use crate::claim::Witness;
use crate::protocol::{Msg, State};
use crate::report::ReportInput;
use crate::traffic::Logged;
use diagram_kit::agreement::EventKind;
use diagram_kit::agreement::notation::{self, bit, circle};
use diagram_kit::cast::{Fill, Value};
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use protocols::consensus::Note;
use protocols::consensus::ben_or::{self, Payload, Phase, round_and_phase};
use protocols::consensus::paxos::{self, Message};
use scene::Color;

/// The messages that a process has counted.
#[derive(Default)]
pub struct Tally {
    /// The name of the messages, such as "votes".
    pub label: &'static str,
    /// The number of messages that the process waits for, including its own.
    pub needed: usize,
    /// The counted messages, beginning with the process's own.
    pub counted: Vec<Value>,
    /// The conclusion that the process has drawn, if it has finished counting.
    pub result: String,
}

fn ben_or_message(message: &Logged) -> Option<ben_or::Msg> {
    if let Msg::BenOr(msg) = message.purpose { Some(msg) } else { None }
}

impl ReportInput<'_> {
    /// Returns the tally of a running process. After a decision, it is the one that led to it.
    pub fn tally(&self, node: NodeId, state: &State) -> Tally {
        let decision = self.record().decisions(self.now).find(|(_, decider, _)| *decider == node);
        let tally = match state {
            State::BenOr(state) if state.phase != Phase::Stop || decision.is_some() => {
                self.phase_tally(node)
            }
            State::Naive(state) => self.input_tally(node, state.heard()),
            State::Paxos(state) => self.ballot_tally(node, state, decision.is_some()),
            _ => None,
        };
        let mut tally = tally.unwrap_or_default();
        if let Some((.., value)) = decision {
            tally.result = tr!("decided {value}", value = bit(value));
        } else if let State::Paxos(state) = state
            && let Some((_, value)) = state.vote().filter(|_| tally.needed == 0)
        {
            tally.result = tr!("accepted {value}", value = bit(value));
        }
        tally
    }

    /// Returns the messages that have reached a process since a time, in that order.
    fn inbox(&self, node: NodeId, since: Time) -> impl Iterator<Item = &Logged> {
        self.arrived(since, self.now).filter(move |it| it.to == node)
    }

    fn input_tally(&self, node: NodeId, heard: NodeSet) -> Option<Tally> {
        let needed = match self.witness() {
            Witness::WaitAll => self.params.processes as usize,
            Witness::WaitOne => 2,
            _ => return None,
        };
        let senders = self.inbox(node, Time::ZERO).map(|it| it.from);
        let voters = std::iter::once(node).chain(senders).filter(|it| heard.contains(*it));
        let votes = voters.filter_map(|it| self.record().proposals[it.index()]);
        let counted = votes.map(|value| circle(value, Fill::Hollow)).collect();
        Some(Tally { label: tr!("votes"), needed, counted, result: String::new() })
    }

    /// Counts the answers to a proposer of Paxos, which answers itself without a message.
    fn ballot_tally(&self, node: NodeId, state: &paxos::State, has_decided: bool) -> Option<Tally> {
        let mut sends = self.sent().rev().filter(|it| it.from == node);
        let (ballot, value, has_promises) = sends.find_map(|it| match it.purpose {
            Msg::Paxos(Message::Prepare(ballot)) => Some((ballot, None, false)),
            Msg::Paxos(Message::Accept(ballot, value)) => {
                let is_new = self.now < it.sent + self.params.latency / 2 && !has_decided;
                Some((ballot, (!is_new).then_some(value), is_new))
            }
            _ => None,
        })?;
        let answers = self.inbox(node, Time::ZERO).filter(|it| match (&it.purpose, value) {
            (Msg::Paxos(Message::Promise(number, _)), None)
            | (Msg::Paxos(Message::Accepted(number, _)), Some(_)) => *number == ballot,
            _ => false,
        });
        let has_own = value.is_none() || state.vote().is_some_and(|(voted, _)| voted >= ballot);
        let (label, answer) = match value {
            Some(value) => (tr!("votes"), circle(value, Fill::Pale)),
            None => {
                (tr!("promises"), Value { tint: Some(Color::Gray), ..Value::new("", Fill::Solid) })
            }
        };
        let counted = vec![answer; answers.count() + usize::from(has_own)];
        let needed = self.params.processes as usize / 2 + 1;
        let is_current = if has_decided {
            value.is_some() && counted.len() >= needed
        } else {
            state.attempt().is_some()
        };
        let result = if has_promises { tr!("majority") } else { "" }.to_owned();
        is_current.then_some(Tally { label, needed, counted, result })
    }

    /// Returns the round in which a process has decided, if it has.
    fn deciding_round(&self, node: NodeId) -> Option<u32> {
        let mut round = None;
        for (.., note) in self.record().notes_until(self.now).filter(|it| it.1 == node) {
            match *note {
                Note::EnteredRound(number) => round = Some(number),
                Note::Decided(_) => return round,
                _ => {}
            }
        }
        None
    }

    /// Counts a phase of Ben-Or's protocol. Each phase begins with the process's own broadcast.
    fn phase_tally(&self, node: NodeId) -> Option<Tally> {
        let own = self.sent().rev().filter(|it| it.from == node);
        let mut own = own.filter_map(|it| Some((it, ben_or_message(it)?)));
        let current @ (begun, next) = own.next()?;
        let completed = match self.deciding_round(node) {
            Some(round) => own.find(|(_, it)| it.round == round),
            None if self.now < begun.sent + self.params.latency / 2 => {
                own.find(|(_, it)| *it != next)
            }
            None => None,
        };
        let (start, first) = completed.unwrap_or(current);
        let entered = EventKind::Noted(Note::EnteredRound(first.round));
        let round_start = self.record().events.iter().find(|it| it.kind == entered)?.at;
        let of_phase = |message| {
            ben_or_message(message).filter(|it| round_and_phase(it) == round_and_phase(&first))
        };
        let mut heard: Vec<_> = self.inbox(node, round_start).filter_map(of_phase).collect();
        let later = self.record().messages.ended_from(start.earlier_ends as usize, self.now);
        let later = later.filter(|it| it.to == node && it.loss.is_none()).filter_map(of_phase);
        // The protocol sorts the messages that arrive before their phase.
        let early = heard.len() - later.count();
        machine::sort_by_key(&mut heard[..early], |it| *it);
        let needed =
            self.params.processes as usize - usize::from(self.witness() != Witness::Timeouts);
        let all = std::iter::once(first).chain(heard);
        let counted: Vec<_> = all.take(needed).collect();
        Some(Tally {
            label: if matches!(first.payload, Payload::Report(_)) {
                tr!("votes")
            } else {
                tr!("reports")
            },
            needed,
            result: completed.map_or_default(|_| self.phase_result(&counted, next.payload)),
            counted: counted
                .into_iter()
                .filter_map(notation::ben_or)
                .map(|(value, _)| value)
                .collect(),
        })
    }

    /// Describes the result of a phase, from the message that the process has sent `next`.
    fn phase_result(&self, counted: &[ben_or::Msg], next: Payload) -> String {
        let value = match next {
            Payload::Report(value) => bit(value),
            Payload::Proposal(Some(_)) => return tr!("majority").to_owned(),
            _ => return tr!("no majority").to_owned(),
        };
        if counted.iter().any(|it| it.payload != Payload::Proposal(None)) {
            tr!("adopts {value}")
        } else if self.witness() == Witness::Coin {
            tr!("coin: {value}")
        } else {
            tr!("default: {value}")
        }
    }
}
