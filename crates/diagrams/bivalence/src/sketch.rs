//! Turns a run into a sketch.
//!
//! A message waits on its link until the scheduler delivers it. Delivery N arrives
//! shortly before second N, so that at second N the receiver's new messages are waiting too.

use super::execution::{PendingMessage, ProcessSummary};
use super::game::PROCESSES;
use super::play::Run;
use super::protocol::Msg;
use super::report::ReportInput;
use figure::RunTarget;
use figure::names::{node, value};
use figure::sketch::{Actor, Ending, Fill, Look, Message, Sketch, Status, Value};
use i18n::tr;
use machine::{NodeId, Time};
use protocols::consensus::{Bit, ben_or, chandra_toueg};
use scene::{Target, Token};
use std::collections::BTreeMap;

/// The time in which a message reaches its waiting place, or its receiver from there.
const HALF_TRIP: Time = Time::ms(330);

/// Returns the name of a process in a sketch: A, B or C.
pub fn name(process: NodeId) -> String {
    node::marked(process)
}

/// Returns the target of a process in a sketch.
pub fn target(process: NodeId) -> Target {
    RunTarget::Process(&process.to_string()).into()
}

/// Formats a value, which an author can name.
pub fn bit(bit: Bit) -> String {
    value::marked(&bit.to_string())
}

/// Returns the time at which a step takes effect.
fn time(step: u32) -> Time {
    Time::s(step.into()).saturating_sub(HALF_TRIP)
}

impl ReportInput<'_> {
    /// Returns the sketch of the run so far.
    pub fn sketch(&self) -> Sketch {
        let actor =
            |node| Actor { target: target(node), name: name(node), home: None, looks: Vec::new() };
        let mut actors: Vec<Actor> = (0..PROCESSES).map(NodeId).map(actor).collect();
        // Each message by id, with the last step at which it can still matter.
        let mut sent = BTreeMap::new();
        for (step, execution) in (0..=self.now).zip(&self.run.executions) {
            let summaries = execution.summaries();
            for (node, summary) in (0..PROCESSES).map(NodeId).zip(&summaries) {
                actors[node.index()].show(time(step), self.look(node, summary, step));
            }
            let is_undecided =
                |node: NodeId| summaries.get(node.index()).is_some_and(|it| it.decided.is_none());
            for message in execution.messages() {
                let matters = is_undecided(message.to);
                let (_, last) = sent.entry(message.id).or_insert((message, None));
                *last = matters.then_some(step).or(*last);
            }
        }
        let arrival = |step| Some((self.run.message(step)?.id, step + 1));
        let arrivals: BTreeMap<u32, u32> = (0..self.now).filter_map(arrival).collect();
        let messages = sent.iter().filter_map(|(id, (message, last))| {
            journey(self.run, message, arrivals.get(id).copied(), *last)
        });
        let end = Time::s(self.now.into());
        Sketch {
            actors,
            messages: messages.collect(),
            start: Time::s(self.run.annotations.start.into()).min(end),
            outcome: Some(end),
            end,
            ..Sketch::default()
        }
    }

    fn look(&self, node: NodeId, summary: &ProcessSummary, step: u32) -> Look {
        if summary.dead {
            return Look { status: Status::Crashed, ..Look::default() };
        }
        if let Some(value) = summary.decided.map(bit) {
            let summaries = self.run.executions[step as usize].summaries();
            let agrees =
                summaries.iter().all(|it| it.decided.is_none() || it.decided == summary.decided);
            let remark =
                Some((tr!("decides {value}"), if agrees { Token::Blue } else { Token::Red }));
            return Look { value: Value::new(value, Fill::Solid), remark, ..Look::default() };
        }
        let mut arrived = (0..step).filter_map(|before| self.run.message(before));
        let letter = arrived
            .rfind(|it| it.to == node && it.is_ready)
            .and_then(|it| self.run.annotations.letter(&it));
        let remark = if self.run.is_silent(node, step) {
            Some((tr!("node" => "silent").to_owned(), Token::Red))
        } else if let Some(letter) = letter {
            Some((tr!("got {letter}"), Token::Ink))
        } else {
            let is_blocked =
                step == self.now && self.is_blocked() && self.first_decision().is_none();
            is_blocked.then(|| (tr!("blocked").to_owned(), Token::Red))
        };
        let vote = summary.value.unwrap_or(self.run.input(node));
        Look { value: Value::new(bit(vote), Fill::Hollow), remark, ..Look::default() }
    }
}

/// Returns a message's way through the sketch, or `None` if it is hidden. Without a step of
/// `arrival`, the message disappears after the `last` step at which it can matter.
fn journey(
    run: &Run,
    message: &PendingMessage,
    arrival: Option<u32>,
    last: Option<u32>,
) -> Option<Message> {
    let PendingMessage { id, from, to, since, .. } = *message;
    let value = contents(&message.payload)?;
    let (released, ended) = if let Some(step) = arrival {
        (time(step) - HALF_TRIP, time(step))
    } else {
        let last = last?;
        let is_silenced = [from, to].into_iter().any(|node| run.is_silent(node, last));
        let follows_decision =
            run.executions[since as usize].summaries()[from.index()].decided.is_some();
        if is_silenced || follows_decision {
            return None;
        }
        (time(last + 1), time(last + 1))
    };
    let is_ignored = arrival.is_some_and(|step| run.turns[step as usize - 1].is_ignored());
    Some(Message {
        target: RunTarget::Message(id).into(),
        from: from.index(),
        to: to.index(),
        sent: time(since),
        ended,
        held: Some((time(since) + HALF_TRIP, released)),
        ending: if is_ignored { Ending::Ignored } else { Ending::Delivered },
        value,
        label: run.annotations.letter(message).map(String::from).unwrap_or_default(),
    })
}

/// Returns the circle of a message: hollow in a round's first phase, and pale in its second. The
/// dealer of the common coin is not drawn, and nor are its messages.
fn contents(message: &Msg) -> Option<Value> {
    use ben_or::Payload::{Coin, CoinRequest, Proposal, Report};
    use chandra_toueg::Message::{Ack, Alive, Decide, Estimate, Nack, Propose};
    Some(match *message {
        Msg::Naive(input) => Value::new(bit(input.0), Fill::Hollow),
        Msg::BenOr(message) => match message.payload {
            Report(value) => Value::new(bit(value), Fill::Hollow),
            Proposal(value) => Value::new(value.map_or("?".to_owned(), bit), Fill::Pale),
            Coin(_) | CoinRequest => return None,
        },
        Msg::ChandraToueg(message) => match message {
            Estimate(_, value, _) => Value::new(bit(value), Fill::Hollow),
            Propose(_, value) => Value::new(bit(value), Fill::Pale),
            Ack(_) => Value::new(tr!("yes"), Fill::Hollow),
            Nack(_) => Value::new(tr!("no"), Fill::Hollow),
            Decide(value) => Value::new(bit(value), Fill::Solid),
            Alive => return None,
        },
    })
}
