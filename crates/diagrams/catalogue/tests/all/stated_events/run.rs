//! Indexes the trace of a run by messages and by attempts. It uses nothing but the trace.

use crate::cluster_replay::Past;
use figure::{Figure, TraceEvent, TraceKind};
use machine::Time;
use sim::LossReason;
use std::collections::{BTreeMap, BTreeSet};

/// A message, from its sending to its arrival or loss.
pub struct Message {
    pub from: String,
    pub to: String,
    pub body: String,
    pub sent: Time,
    /// The time of its arrival or loss, or [`Time::MAX`].
    pub ended: Time,
    pub loss: Option<LossReason>,
    /// The index of the message that its receiver sent back at once.
    reply: Option<usize>,
}

impl Message {
    pub fn has_arrived(&self, by: Time) -> bool {
        self.loss.is_none() && self.ended <= by
    }

    /// Returns true if it has an assignment such as `x=1`.
    pub fn carries(&self, data: &str) -> bool {
        self.body.split([' ', ',', ';']).any(|word| word == data)
    }

    pub fn starts_with(&self, prefixes: &[&str]) -> bool {
        prefixes.iter().any(|prefix| self.body.starts_with(prefix))
    }

    /// Returns true if it passes a client's request on, and so is no copy of the written value.
    pub fn is_request(&self) -> bool {
        self.from.starts_with('c') || self.body.ends_with("for a client")
    }
}

/// What a client has been told about its request.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Fate {
    Pending,
    Answered,
    Refused,
    TimedOut,
}

/// A client's request.
pub struct Request {
    pub client: String,
    /// The assignment that it writes, such as `x=1`, or `None` for a read.
    pub data: Option<String>,
    pub invoked: Time,
    /// The time at which the client learns its fate, or [`Time::MAX`].
    pub ended: Time,
    fate: Fate,
    /// The indices of the messages that the client sent, one for each attempt.
    sends: Vec<usize>,
}

impl Request {
    pub fn fate(&self, now: Time) -> Fate {
        if self.ended <= now { self.fate } else { Fate::Pending }
    }

    pub fn has_failed(&self, now: Time) -> bool {
        matches!(self.fate(now), Fate::Refused | Fate::TimedOut)
    }

    pub fn writes(&self, data: &str) -> bool {
        self.data.as_deref() == Some(data)
    }
}

/// One attempt of a request, as far as it has happened at some time.
#[derive(Clone, Copy)]
pub struct Attempt<'a> {
    pub request: &'a Request,
    /// The client's message.
    pub message: &'a Message,
    /// The time of the next attempt or of the request's end, unless the present is earlier.
    pub until: Time,
    pub is_retry: bool,
    pub is_latest: bool,
}

impl Attempt<'_> {
    pub fn covers(&self, at: Time) -> bool {
        (self.message.sent..=self.until).contains(&at)
    }
}

/// The trace of one run.
#[derive(Default)]
pub struct Run {
    events: Vec<TraceEvent>,
    pub messages: Vec<Message>,
    pub requests: Vec<Request>,
}

impl Run {
    /// Reads the whole trace of a computed figure, and leaves its playhead at the end.
    pub fn of(figure: &mut Figure) -> Self {
        let (mut run, mut indices, mut handled) = (Self::default(), BTreeMap::new(), None);
        figure.seek(figure.end());
        figure.trace(&mut |event| match (&event.message, event.kind) {
            (Some(message), TraceKind::Sent) => {
                indices.insert((message.from.clone(), message.id), run.messages.len());
                run.send(event, [&message.from, &message.to], handled);
            }
            (Some(message), TraceKind::Arrived | TraceKind::Lost) => {
                let Some(&index) = indices.get(&(message.from.clone(), message.id)) else { return };
                let is_lost = event.kind == TraceKind::Lost;
                run.messages[index].ended = event.at;
                // Some traces give no reason, because only their network loses messages.
                run.messages[index].loss =
                    is_lost.then(|| event.loss_reason.unwrap_or(LossReason::Random));
                handled = if is_lost { handled } else { Some(index) };
            }
            (_, TraceKind::Timeout) => handled = None,
            _ => run.note(event),
        });
        run
    }

    /// Adds a message. `handled` is the index of the latest one that has arrived anywhere.
    fn send(&mut self, event: &TraceEvent, [from, to]: [&str; 2], handled: Option<usize>) {
        let index = self.messages.len();
        if let Some(cause) = handled.map(|it| &mut self.messages[it])
            && (cause.ended, &*cause.to, &*cause.from) == (event.at, from, to)
        {
            cause.reply.get_or_insert(index);
        }
        if let Some(request) = self.open_request(from) {
            request.sends.push(index);
        }
        self.messages.push(Message {
            from: from.to_owned(),
            to: to.to_owned(),
            body: event.body().unwrap_or_default().to_owned(),
            sent: event.at,
            ended: Time::MAX,
            loss: None,
            reply: None,
        });
    }

    fn open_request(&mut self, client: &str) -> Option<&mut Request> {
        let requests = client.starts_with('c').then_some(&mut self.requests)?;
        requests.iter_mut().rfind(|it| it.client == client).filter(|it| it.fate == Fate::Pending)
    }

    fn note(&mut self, event: &TraceEvent) {
        self.events.push(event.clone());
        let (TraceKind::Client, Some(client)) = (event.kind, &event.process) else { return };
        let words: Vec<_> = event.body().unwrap_or_default().split(' ').skip(1).collect();
        match (&words[..], self.open_request(client)) {
            (["asks", op, data, ..], _) => self.requests.push(Request {
                client: client.clone(),
                data: (*op == "w").then(|| (*data).to_owned()),
                invoked: event.at,
                ended: Time::MAX,
                fate: Fate::Pending,
                sends: Vec::new(),
            }),
            (["is", "told", outcome, ..], Some(request)) => {
                request.ended = event.at;
                request.fate = match *outcome {
                    "refused" => Fate::Refused,
                    "unknown" => Fate::TimedOut,
                    _ => Fate::Answered,
                };
            }
            _ => {}
        }
    }

    /// Returns the events up to `now`, other than those of messages and timers.
    pub fn past(&self, now: Time) -> Past<'_> {
        Past(&self.events).until(now)
    }

    /// Returns the ids of the servers to which any message is sent.
    pub fn servers(&self) -> BTreeSet<&str> {
        self.messages.iter().map(|it| &*it.to).filter(|id| !id.starts_with('c')).collect()
    }

    /// Returns the attempts of a request that have begun by `now`.
    pub fn attempts<'a>(&'a self, request: &'a Request, now: Time) -> Vec<Attempt<'a>> {
        let sends = request.sends.iter().map(|index| &self.messages[*index]);
        let sends: Vec<_> = sends.filter(|message| message.sent <= now).collect();
        let attempt = |index: usize| Attempt {
            request,
            message: sends[index],
            until: sends.get(index + 1).map_or(request.ended.min(now), |next| next.sent),
            is_retry: index > 0,
            is_latest: index + 1 == sends.len(),
        };
        (0..sends.len()).map(attempt).collect()
    }

    /// Returns the messages that were sent from the time `from` up to the time `until`.
    pub fn sent(&self, from: Time, until: Time) -> std::slice::Iter<'_, Message> {
        let earlier = &self.messages[..self.messages.partition_point(|it| it.sent <= until)];
        earlier[earlier.partition_point(|it| it.sent < from)..].iter()
    }

    /// Returns the reply to a message, if it has arrived by the time `by`.
    pub fn reply(&self, message: &Message, by: Time) -> Option<&Message> {
        Some(&self.messages[message.reply?]).filter(|reply| reply.has_arrived(by))
    }

    /// Returns true if `node` was down at some time between the two.
    pub fn was_down(&self, node: &str, from: Time, until: Time) -> bool {
        let mut crashes = self.past(until).since(from).of_kind(TraceKind::Crash);
        self.past(from).is_in_state(node, TraceKind::Crash)
            || crashes.any(|it| it.process.as_deref() == Some(node))
    }

    /// Returns true if a partition is in force at the time `at`.
    pub fn is_partitioned(&self, at: Time) -> bool {
        let change = self.past(at).of_kind(TraceKind::Network).next_back();
        change.is_some_and(|it| it.text == "network cut")
    }
}
