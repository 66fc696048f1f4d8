//! Turns a run into a sketch.
//!
//! A message waits on its link until the scheduler delivers it. Delivery N arrives
//! shortly before second N, so that at second N the receiver's new messages are waiting too.
//!
//! A message is *overtaken* once its receiver has gone on without it. The state graph omits its
//! delivery, which changes nothing. Under an author's order, it keeps waiting. A scheduler delivers
//! it together with the receiver's next message.

use super::execution::{PendingMessage, ProcessSummary};
use super::game::PROCESSES;
use super::play::{Chooser, Run};
use super::protocol::Msg;
use super::report::ReportInput;
use diagram_kit::agreement::notation::{self, bit, circle};
use figure::RunTarget;
use figure::names::node;
use figure::sketch::{Actor, Ending, Fill, Look, Message, Sketch, Status, Value};
use i18n::tr;
use machine::{NodeId, Time};
use protocols::consensus::{ben_or, chandra_toueg};
use scene::{Color, Target};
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
        let delivered: Vec<_> = (0..self.now).map(|step| self.run.message(step)).collect();
        for (step, execution) in (0..=self.now).zip(&self.run.executions) {
            let summaries = execution.summaries();
            for (node, summary) in (0..PROCESSES).map(NodeId).zip(&summaries) {
                actors[node.index()]
                    .show(time(step), self.look(node, summary, &delivered[..step as usize]));
            }
            let is_undecided =
                |node: NodeId| summaries.get(node.index()).is_some_and(|it| it.decided.is_none());
            for message in execution.messages() {
                let matters = is_undecided(message.to);
                let (_, last) = sent.entry(message.id).or_insert((message, None));
                *last = matters.then_some(step).or(*last);
            }
        }
        let arrival = |step: u32| Some((delivered[step as usize].as_ref()?.id, step + 1));
        let arrivals: BTreeMap<u32, u32> = (0..self.now).filter_map(arrival).collect();
        let messages = sent.iter().filter_map(|(id, (message, last))| {
            let arrival = arrivals.get(id).copied();
            let drawn = journey((self.run, self.now), message, arrival, *last)?;
            if !self.run.annotations.is_brief {
                return Some(drawn);
            }
            let start = self.run.annotations.start;
            (arrival? > start).then(|| abridged(drawn, &message.payload, self.run))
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

    /// Returns the look of a process after some steps, each with the message that it delivered.
    fn look(
        &self,
        node: NodeId,
        summary: &ProcessSummary,
        delivered: &[Option<PendingMessage>],
    ) -> Look {
        let step = delivered.len() as u32;
        if summary.dead {
            return Look { status: Status::Crashed, ..Look::default() };
        }
        let mut arrived = delivered.iter().flatten().filter(|it| it.to == node && it.is_ready);
        let votes = arrived.clone().filter_map(|it| match it.payload {
            Msg::Naive(input) => Some(input.0),
            Msg::BenOr(ben_or::Msg { round, payload: ben_or::Payload::Report(value) })
            | Msg::ChandraToueg(chandra_toueg::Message::Estimate(round, value, _)) => {
                (Some(round) == summary.round).then_some(value)
            }
            _ => None,
        });
        let state = match (summary.round, summary.decided) {
            _ if self.run.annotations.is_brief => String::new(),
            (Some(_), Some(_)) => String::new(),
            (round, _) => notation::heard(round, votes),
        };
        if let Some(value) = summary.decided {
            let summaries = self.run.executions[step as usize].summaries();
            let agrees =
                summaries.iter().all(|it| it.decided.is_none() || it.decided == summary.decided);
            let remark = Some((
                tr!("decides {value}", value = bit(value)),
                if agrees { Color::Ink } else { Color::Red },
            ));
            return Look { value: circle(value, Fill::Solid), remark, state, ..Look::default() };
        }
        let letter = arrived.next_back().and_then(|it| self.run.annotations.letter(it));
        let remark = if self.run.is_silent(node, step) {
            Some((tr!("node" => "silent").to_owned(), Color::Red))
        } else if let Some(letter) = letter {
            Some((tr!("got {letter}"), Color::Ink))
        } else {
            let is_blocked =
                step == self.now && self.is_blocked() && self.first_decision().is_none();
            is_blocked.then(|| (tr!("blocked").to_owned(), Color::Red))
        };
        let vote = summary.value.unwrap_or(self.run.input(node));
        Look { value: circle(vote, Fill::Hollow), remark, state, ..Look::default() }
    }
}

/// Returns a message's way through a run of `end` steps, or `None` if it is hidden. `last` is the
/// last step at which it can matter.
fn journey(
    (run, end): (&Run, u32),
    message: &PendingMessage,
    arrival: Option<u32>,
    last: Option<u32>,
) -> Option<Message> {
    let PendingMessage { id, from, to, since, .. } = *message;
    let (value, contents) = message_look(&message.payload)?;
    let mut label = run.annotations.letter(message).map_or_default(String::from);
    let turn = |step: u32| &run.turns[step as usize - 1];
    let (step, is_ignored) = if let Some(step) = arrival {
        (step, turn(step).is_ignored())
    } else {
        let last = last?;
        let is_silenced = [from, to].into_iter().any(|node| run.is_silent(node, last));
        let follows_decision =
            run.executions[since as usize].summaries()[from.index()].decided.is_some();
        // The author's letters mark the messages that matter. Leftovers from before the start, and
        // other labels, would distract from them.
        let is_leftover = run.annotations.has_letters() && last < run.annotations.start;
        if is_silenced || follows_decision || is_leftover {
            return None;
        }
        let is_next =
            |step: &u32| turn(*step).delivery.to == to && turn(*step).by != Chooser::Order;
        let step = (last + 2..=end).find(is_next);
        if step.is_none() && last < end && !run.annotations.has_letters() {
            tr!("delayed").clone_into(&mut label);
        }
        (step.unwrap_or(end + 1), step.is_some())
    };
    Some(Message {
        target: RunTarget::Message(id).into(),
        from: from.index(),
        to: to.index(),
        sent: time(since),
        ended: time(step),
        held: Some((time(since) + HALF_TRIP, time(step) - HALF_TRIP)),
        ending: if is_ignored { Ending::Ignored } else { Ending::Delivered },
        value,
        label,
        contents,
    })
}

/// Returns a delivered message for a brief sketch. If it is already in transit at `start`, it leaves
/// then, so that its arrow shows the sender. If the author uses letters, they are the only labels.
fn abridged(mut message: Message, payload: &Msg, run: &Run) -> Message {
    message.sent = message.sent.max(Time::s(run.annotations.start.into()));
    message.held = Some((message.sent + HALF_TRIP, message.ended - HALF_TRIP));
    if run.annotations.has_letters() {
        message.contents.clear();
        message.value.text.clear();
    } else if let Msg::BenOr(ben_or::Msg { payload: ben_or::Payload::Report(value), .. }) = payload
    {
        message.contents = tr!("vote {value}", value = bit(*value));
    }
    message
}

/// Returns the circle and the words of a message, or `None` if it is not drawn.
pub fn message_look(message: &Msg) -> Option<(Value, String)> {
    use chandra_toueg::Message::{Ack, Alive, Decide, Estimate, Nack, Propose};
    Some(match *message {
        Msg::Naive(input) => notation::proposal(input.0),
        Msg::BenOr(message) => notation::ben_or(message)?,
        Msg::ChandraToueg(message) => match message {
            Estimate(round, value, _) => notation::vote(value, round),
            Propose(round, value) => (
                circle(value, Fill::Pale),
                tr!("propose {value}, round {round}", value = bit(value)),
            ),
            Ack(round) => (Value::new(tr!("yes"), Fill::Hollow), tr!("yes, round {round}")),
            Nack(round) => (Value::new(tr!("no"), Fill::Hollow), tr!("no, round {round}")),
            Decide(value) => {
                (circle(value, Fill::Solid), tr!("decided {value}", value = bit(value)))
            }
            Alive => return None,
        },
    })
}
