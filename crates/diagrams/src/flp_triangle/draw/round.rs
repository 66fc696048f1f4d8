//! Summarizes what each process saw and did in one round, or in the whole run if the protocol is
//! not Ben-Or's.

use super::Picture;
use crate::flp_triangle::claim::Witness;
use crate::flp_triangle::protocol::{Msg, Protocol};
use crate::flp_triangle::text;
use crate::kit::agreement::{EventKind, ObservableConsensus as _};
use machine::{NodeId, NodeSet, Time};
use protocols::consensus::ben_or::Payload;
use protocols::consensus::naive::Input;
use protocols::consensus::{Bit, Note};

/// The part that one process played, up to the playhead.
#[derive(Default)]
pub struct Part {
    /// Its value at the start.
    pub start: Option<Bit>,
    /// The values that it saw before it moved on, starting with its own.
    pub seen: Vec<Bit>,
    /// The processes from which it received a message other than a heartbeat.
    pub senders: NodeSet,
    /// The senders and values of the messages to it that the adversary delayed.
    pub delayed: Vec<(NodeId, Bit)>,
    /// True if it has announced its proposal, or that it has none.
    pub has_proposed: bool,
    /// The value that it proposed.
    pub proposal: Option<Bit>,
    /// The latest round or ballot that it began.
    pub began: Option<u32>,
    /// Its value for the next round.
    pub next: Option<Bit>,
    /// Its decision.
    pub decision: Option<Bit>,
    /// True if it is down.
    pub crashed: bool,
}

/// Returns the round of Ben-Or's protocol to show: the latest that a process has completed, and
/// none after the last decision. Returns `None` for the other protocols.
pub fn shown(picture: &Picture<'_>) -> Option<u32> {
    let (record, now) = (&picture.run.record().record, picture.run.playhead().now());
    let until = record.last_decision_time(now).unwrap_or(now);
    matches!(Witness::of(picture.params), Witness::Coin | Witness::Undecided | Witness::Middle)
        .then(|| record.rounds(until).unwrap_or(1).max(2) - 1)
}

/// Returns the part of `node` in a round of Ben-Or's protocol, or else in the whole run.
pub fn part(picture: &Picture<'_>, node: NodeId, round: Option<u32>) -> Part {
    let story = text::story(picture.params, picture.run);
    let (record, now) = (story.record(), picture.run.playhead().now());
    let witness = Witness::of(picture.params);
    let mut part = Part { crashed: record.down_at(now).contains(node), ..Part::default() };
    part.start = record.proposals[node.index()].filter(|_| round.is_none_or(|it| it == 1));
    let (mut began, mut until) = (Time::ZERO, now);
    for event in record.events_until(now).iter().filter(|it| it.node == node) {
        match event.what {
            EventKind::Noted(Note::Began(number)) => part.began = Some(number),
            EventKind::Noted(Note::Decided(value)) => part.decision = Some(value),
            EventKind::Noted(Note::Adopted(value)) if round.is_some() => {
                if part.began == round {
                    part.next = Some(value);
                } else if part.began.map(|it| it + 1) == round {
                    (part.start, began) = (Some(value), event.at);
                }
            }
            EventKind::Crashed if part.crashed || round.is_some() => until = event.at,
            _ => {}
        }
    }
    let mut arrivals = Vec::new();
    for message in story.messages().filter(|it| it.sent <= now) {
        let (from, to) = message.ends;
        let arrived = to == node && !message.lost && message.until <= until;
        if arrived && !Protocol::is_heartbeat(message.msg) {
            part.senders.insert(from);
        }
        let value = match message.msg {
            Msg::Naive(Input(value)) => *value,
            Msg::BenOr(msg) if Some(msg.round) == round => match msg.says {
                Payload::Report(value) => value,
                Payload::Proposal(value) if from == node => {
                    (part.has_proposed, part.proposal) = (true, value);
                    continue;
                }
                _ => continue,
            },
            _ => continue,
        };
        let slow = message.until - message.sent > picture.params.latency;
        if to == node && !message.lost && slow && witness.is_adversarys() {
            part.delayed.push((from, value));
        }
        if arrived {
            // A process reads the messages that came before its round in order of their values.
            let order = if message.until < began { u32::from(value) } else { message.id + 2 };
            arrivals.push((message.until.max(began), order, value));
        }
    }
    let others = match witness {
        Witness::WaitOne => 1,
        _ => record.proposals.len() - 1 - usize::from(round.is_some()),
    };
    part.seen.extend(part.start);
    for _ in 0..if part.start.is_some() { others } else { 0 } {
        let Some(first) = (0..arrivals.len()).min_by_key(|index| arrivals[*index]) else { break };
        part.seen.push(arrivals.swap_remove(first).2);
    }
    part
}
