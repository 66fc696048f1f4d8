//! The run in which a scenario is performed. It only moves forwards, and follows each message.
//!
//! The simulator knows no classes of messages. To lose or hold a class, this module therefore adds
//! an intervention for each matching message, as soon as the message has its number.

use super::elections::Elections;
use crate::performance::{Decision, Operation};
use figure::stepper::{Layout, Message, MessageClass, StepEvent, Stepper};
use machine::{NodeId, NodeSet, Time};
use sim::{INPUTS_MAX, Input, Intervention, MsgId};
use std::collections::{BTreeMap, BTreeSet};

/// The largest number of simulated events in a scenario.
pub const EVENTS_MAX: u64 = 100_000;

/// The longest scenario. Every store and two-phase commit allow a run of this length.
pub const DURATION_MAX: Time = Time::s(600);

/// A limit that a run has reached.
#[derive(Clone, Copy)]
pub enum Limit {
    Events,
    Interventions,
    Duration(Time),
}

/// The messages of one class, or of all classes, from one process to another.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Filter {
    pub class: Option<MessageClass>,
    pub from: NodeId,
    pub to: NodeId,
}

impl Filter {
    /// Returns the sender and the receiver.
    pub fn link(self) -> (NodeId, NodeId) {
        (self.from, self.to)
    }

    /// Returns the narrowest filter that matches a message.
    fn of(message: &Message) -> Self {
        Self { class: message.class, from: message.from, to: message.to }
    }

    /// Returns true if the message is one of these.
    pub fn matches(self, message: &Message) -> bool {
        self.covers(Self::of(message))
    }

    /// Returns true if the messages of another filter are among these.
    pub fn covers(self, other: Self) -> bool {
        let is_outcome = matches!(other.class, Some(MessageClass::Commit | MessageClass::Abort));
        let selects =
            |class| Some(class) == other.class || (class == MessageClass::Decision && is_outcome);
        self.link() == other.link() && self.class.is_none_or(selects)
    }

    fn add_to(self, filters: &mut Vec<Self>) {
        if !filters.contains(&self) {
            filters.push(self);
        }
    }
}

/// A value that a server lacked at the statement which expected it.
pub struct Watch {
    pub server: NodeId,
    pub key: u8,
    pub value: u32,
    /// The index of the statement.
    pub statement: usize,
    /// True if the server has stored the value since then.
    pub is_met: bool,
}

/// The part of the run that one statement is responsible for.
#[derive(Clone, Default)]
pub struct Effects {
    /// The messages that the statement has caused, held, released or lost.
    pub messages: Vec<MsgId>,
    /// The message that a `lose` has matched.
    pub lost: Option<Message>,
    pub uses_message_numbers: bool,
}

struct Flight {
    message: Message,
    /// The index of the statement that has caused the message, directly or indirectly.
    cause: Option<usize>,
    /// True while a hold of its whole link stops the message.
    is_held: bool,
    /// True while a hold of its class stops the message.
    is_delayed: bool,
}

/// A run, with the state of the scenario's holds and losses.
pub struct Run {
    pub stepper: Box<dyn Stepper>,
    pub layout: Layout,
    /// The interventions so far.
    pub inputs: Vec<Input>,
    /// The requests so far, in the order of the run's history.
    pub operations: Vec<Operation>,
    /// The messages that arrived at the latest instant.
    pub arrivals: Vec<Message>,
    /// The kinds of message that were sent on each link.
    pub sent: Vec<Filter>,
    /// The kinds of message that have arrived on each link. A client's earlier requests do not count.
    pub arrived: Vec<Filter>,
    pub watches: Vec<Watch>,
    /// True if a `lose` is content with a message that the network loses at random.
    pub counts_random_losses: bool,
    /// The servers that have ever acquired the lock.
    pub lock_holders: NodeSet,
    /// The decisions so far, in order.
    pub decisions: Vec<Decision>,
    /// The servers that have ever sent a message of the class `Vote`.
    pub voters: NodeSet,
    /// The latest election of each server.
    pub elections: Elections,
    /// The effects of each statement.
    pub effects: Vec<Effects>,
    /// The holds in force, each with the index of its statement.
    pub holds: Vec<(Filter, usize)>,
    /// The losses that no message has matched yet, each with the index of its statement.
    pub losses: Vec<(Filter, usize)>,
    flights: BTreeMap<MsgId, Flight>,
    /// The messages that have not been compared with the holds and the losses.
    unchecked: Vec<MsgId>,
    /// The travelling messages of the latest action.
    awaited: BTreeSet<MsgId>,
    /// The future interventions on single messages.
    scheduled: BTreeMap<(Time, MsgId), Intervention>,
    event_count: u64,
    /// The time of the latest intervention or message.
    pub last_activity: Time,
}

impl Run {
    /// Wraps a run at time zero, for a scenario with this number of statements.
    pub fn new(stepper: Box<dyn Stepper>, statement_count: usize) -> Self {
        let mut run = Self {
            layout: stepper.layout(),
            stepper,
            inputs: Vec::new(),
            operations: Vec::new(),
            arrivals: Vec::new(),
            sent: Vec::new(),
            arrived: Vec::new(),
            watches: Vec::new(),
            counts_random_losses: false,
            lock_holders: NodeSet::default(),
            decisions: Vec::new(),
            voters: NodeSet::default(),
            elections: Elections::default(),
            effects: vec![Effects::default(); statement_count],
            holds: Vec::new(),
            losses: Vec::new(),
            flights: BTreeMap::new(),
            unchecked: Vec::new(),
            awaited: BTreeSet::new(),
            scheduled: BTreeMap::new(),
            event_count: 0,
            last_activity: Time::ZERO,
        };
        run.record(None);
        run.finish_instant();
        run
    }

    pub fn now(&self) -> Time {
        self.stepper.now()
    }

    /// Returns the limit that the run has exceeded, if any. The run then stops.
    pub fn exceeded_limit(&self) -> Option<Limit> {
        let events = (self.event_count > EVENTS_MAX).then_some(Limit::Events);
        let inputs = (self.inputs.len() > INPUTS_MAX).then_some(Limit::Interventions);
        events.or(inputs).or((self.now() > DURATION_MAX).then_some(Limit::Duration(DURATION_MAX)))
    }

    /// Returns true if no message is in flight.
    pub fn is_silent(&self) -> bool {
        self.flights.is_empty()
    }

    /// Returns true if each message of the latest action has arrived, has been lost or is held.
    pub fn is_settled(&self) -> bool {
        self.awaited.is_empty()
    }

    /// Stops waiting for the messages of earlier actions.
    pub fn begin_action(&mut self) {
        self.awaited.clear();
    }

    /// Waits for the messages of all actions.
    pub fn await_all_actions(&mut self) {
        let travelling = self.flights.iter().filter(|(_, it)| !it.is_held && !it.is_delayed);
        self.awaited.extend(travelling.filter(|(_, it)| it.cause.is_some()).map(|(id, _)| id));
    }

    /// Returns the newest leader, once it accepts writes.
    pub fn writable_leader(&self) -> Option<NodeId> {
        self.stepper.leader().filter(|it| !self.stepper.is_paused(*it))
    }

    /// Returns the server beside a client.
    pub fn home(&self, client: NodeId) -> NodeId {
        self.layout.homes[usize::from(client.0 - self.layout.names.servers)]
    }

    /// Returns a client's latest request with its index.
    pub fn latest_operation(&self, client: NodeId) -> Option<(usize, &Operation)> {
        self.operations.iter().enumerate().rfind(|(_, it)| it.client == client)
    }

    /// Returns a node's latest decision.
    pub fn decision(&self, node: NodeId) -> Option<Decision> {
        self.decisions.iter().rfind(|it| it.node == node).copied()
    }

    /// Advances by whole instants until `is_done`. Returns false at the deadline or at a limit.
    pub fn advance_until(&mut self, deadline: Time, is_done: impl Fn(&Self) -> bool) -> bool {
        self.arrivals.clear();
        while !is_done(self) {
            if self.now() >= deadline || self.exceeded_limit().is_some() {
                return false;
            }
            self.arrivals.clear();
            let next = self.scheduled.keys().next().map_or(deadline, |(at, _)| deadline.min(*at));
            self.stepper.step(next);
            self.record(None);
            self.finish_instant();
            self.intercept();
        }
        true
    }

    /// Advances to a time, unless it has passed.
    pub fn advance_to(&mut self, time: Time) {
        self.advance_until(time, |_| false);
    }

    /// Applies an intervention for the statement `cause`. Returns false if it has no effect.
    pub fn act(&mut self, intervention: Intervention, cause: usize) -> bool {
        let has_effect = self.apply(intervention, Some(cause));
        self.intercept();
        has_effect
    }

    /// Starts a hold, which also stops the messages in flight.
    pub fn hold(&mut self, filter: Filter, statement: usize) {
        self.holds.push((filter, statement));
        if filter.class.is_none() {
            self.apply(Intervention::Hold(filter.from, filter.to), None);
        } else {
            self.check_again(|message| filter.matches(message));
        }
    }

    /// Ends all holds of a link.
    pub fn release(&mut self, link: (NodeId, NodeId), statement: usize) {
        let is_whole = self.holds.iter().any(|(it, _)| it.link() == link && it.class.is_none());
        self.holds.retain(|(filter, _)| filter.link() != link);
        let (now, mut arrival) = (self.now(), self.now());
        let mut is_behind_delayed = false;
        for (&id, flight) in &mut self.flights {
            let Message { from, to, sent, due, .. } = flight.message;
            if (from, to) != link || !(flight.is_held || flight.is_delayed) {
                continue;
            }
            // The simulator would keep the later messages of a held link behind a delayed one.
            is_behind_delayed |= flight.is_delayed;
            if is_behind_delayed {
                // Like the messages of a held link, it has 30 % of its way left, and keeps its order.
                arrival = arrival.max(due).max(now + (due - sent) * 3 / 10);
                self.scheduled.insert((arrival, id), Intervention::Deliver(id));
            }
            (flight.is_held, flight.is_delayed, flight.cause) = (false, false, Some(statement));
            self.awaited.insert(id);
            self.effects[statement].messages.push(id);
        }
        if is_whole {
            self.act(Intervention::Release(link.0, link.1), statement);
        }
    }

    /// Loses the next matching message. A message that was sent at this instant counts too.
    pub fn lose(&mut self, filter: Filter, statement: usize) {
        self.losses.push((filter, statement));
        let now = self.now();
        self.check_again(|message| message.sent == now);
    }

    /// Returns true if each `lose` has matched a message, and that message is lost.
    pub fn has_lost_all(&self) -> bool {
        self.losses.is_empty() && self.scheduled.is_empty()
    }

    fn check_again(&mut self, is_selected: impl Fn(&Message) -> bool) {
        let messages = self.flights.values().map(|flight| &flight.message);
        self.unchecked = messages.filter(|it| is_selected(it)).map(|it| it.id).collect();
        self.intercept();
    }

    /// Applies the losses and the holds of classes to new messages, and the interventions that are due.
    fn intercept(&mut self) {
        let now = self.now();
        loop {
            for id in std::mem::take(&mut self.unchecked) {
                self.check(id);
            }
            let Some(due) = self.scheduled.first_entry().filter(|it| it.key().0 <= now) else {
                return;
            };
            let ((_, id), intervention) = due.remove_entry();
            if self.flights.contains_key(&id) {
                self.apply(intervention, None);
            }
        }
    }

    /// Gives a new message that the network loses at random to the `lose` that waits for it.
    fn count_random_loss(&mut self, id: MsgId) {
        let Some(Flight { message, .. }) = self.flights.get(&id) else { return };
        let is_taken = |it: &Effects| it.lost.as_ref().is_some_and(|it| it.id == id);
        if message.is_doomed
            && message.sent == self.now()
            && !self.stepper.blocked_links().is_blocked(message.from, message.to)
            && let Some(index) = self.losses.iter().position(|it| it.0.matches(message))
            && !self.effects.iter().any(is_taken)
        {
            let effects = &mut self.effects[self.losses.remove(index).1];
            effects.lost = Some(message.clone());
            effects.messages.push(id);
        }
    }

    fn check(&mut self, id: MsgId) {
        if self.counts_random_losses {
            self.count_random_loss(id);
        }
        let now = self.now();
        let Some(flight) = self.flights.get_mut(&id).filter(|it| !it.message.is_doomed) else {
            return;
        };
        let matches = |(filter, _): &(Filter, usize)| filter.matches(&flight.message);
        let loss = self.losses.iter().position(matches).filter(|_| flight.message.sent == now);
        let hold = self.holds.iter().copied().find(matches);
        let statement = if let Some(index) = loss {
            let (_, statement) = self.losses.remove(index);
            flight.message.is_doomed = true;
            self.effects[statement].lost = Some(flight.message.clone());
            // The message travels halfway, so that a picture can show its loss.
            self.scheduled.insert(((now + flight.message.due) / 2, id), Intervention::Drop(id));
            statement
        } else if let Some((_, statement)) = hold.filter(|_| !flight.is_held && !flight.is_delayed)
        {
            flight.is_delayed = true;
            self.awaited.remove(&id);
            self.scheduled.retain(|(_, other), _| *other != id);
            self.apply(Intervention::Delay { id, by: DURATION_MAX }, None);
            statement
        } else {
            return;
        };
        self.effects[statement].messages.push(id);
        self.effects[statement].uses_message_numbers = true;
    }

    fn apply(&mut self, intervention: Intervention, cause: Option<usize>) -> bool {
        self.inputs.push(Input { at: self.now(), intervention: intervention.clone() });
        let has_effect = self.stepper.intervene(intervention);
        self.last_activity = self.now();
        self.record(cause);
        self.finish_instant();
        has_effect
    }

    /// Processes the remaining events of this instant, because a link's interventions follow them.
    fn finish_instant(&mut self) {
        while self.event_count <= EVENTS_MAX && self.stepper.step(self.now()) {
            self.record(None);
        }
        for watch in self.watches.iter_mut().filter(|it| !it.is_met) {
            let stored = self.stepper.stored_values(watch.server, watch.key);
            watch.is_met = stored.is_some_and(|it| it.contains(&watch.value));
        }
    }

    /// Adds a request to the history. The resolver adds the parts that come from the text.
    fn record_invocation(&mut self, client: NodeId, key: u32, value: Option<u32>) {
        self.arrived.retain(|it| it.from != client);
        self.operations.push(Operation {
            client,
            client_name: String::new(),
            server: self.home(client),
            key,
            value,
            invoked: self.now(),
            ended: None,
            reply: None,
            siblings: Vec::new(),
            line: None,
        });
    }

    /// Changes a client's pending request.
    fn update_request(&mut self, client: NodeId, change: impl FnOnce(&mut Operation)) {
        let is_pending = |it: &&mut Operation| it.client == client && it.reply.is_none();
        if let Some(operation) = self.operations.iter_mut().rfind(is_pending) {
            change(operation);
        }
    }

    fn record_held(&mut self, id: MsgId) {
        let Some(flight) = self.flights.get_mut(&id) else { return };
        flight.is_held = true;
        // A message that has just been released waits for the next release.
        let delivery = Intervention::Deliver(id);
        flight.is_delayed |= self.scheduled.extract_if(.., |_, it| *it == delivery).count() > 0;
        self.awaited.remove(&id);
        if let Some((_, it)) = self.holds.iter().rfind(|it| it.0.matches(&flight.message)) {
            self.effects[*it].messages.push(id);
        }
    }

    /// Records one step. Its messages inherit the cause of the message that has started the step.
    fn record(&mut self, mut cause: Option<usize>) {
        let mut is_awaited = cause.is_some();
        let (mut heartbeat_sender, mut voter) = (None, None);
        self.event_count += 1;
        for event in self.stepper.take_events() {
            self.last_activity = self.now();
            match event {
                StepEvent::Sent(mut message) => {
                    // The answer to a heartbeat counts as one, or the number of acks would depend
                    // on the latency.
                    if message.class == Some(MessageClass::Ack)
                        && heartbeat_sender == Some(message.to)
                    {
                        message.class = Some(MessageClass::Heartbeat);
                    }
                    if message.class == Some(MessageClass::Vote) {
                        self.voters.insert(message.from);
                    }
                    Filter::of(&message).add_to(&mut self.sent);
                    let id = message.id;
                    self.flights
                        .insert(id, Flight { message, cause, is_held: false, is_delayed: false });
                    self.unchecked.push(id);
                    self.awaited.extend(is_awaited.then_some(id));
                    if let Some(statement) = cause {
                        self.effects[statement].messages.push(id);
                    }
                }
                StepEvent::Arrived(id) => {
                    let Some(flight) = self.flights.remove(&id) else { continue };
                    (cause, is_awaited) = (flight.cause, self.awaited.remove(&id));
                    let is_heartbeat = flight.message.class == Some(MessageClass::Heartbeat);
                    heartbeat_sender = is_heartbeat.then_some(flight.message.from);
                    if flight.message.class == Some(MessageClass::Vote) {
                        self.elections.count(&*self.stepper, &flight.message);
                        voter = Some(flight.message.from);
                    }
                    Filter::of(&flight.message).add_to(&mut self.arrived);
                    self.arrivals.push(flight.message);
                }
                StepEvent::Lost(id) => {
                    self.flights.remove(&id);
                    self.awaited.remove(&id);
                }
                StepEvent::Held(id) => self.record_held(id),
                StepEvent::Invoked { client, key, value } => {
                    is_awaited |= self.layout.has_initial_write && self.operations.is_empty();
                    self.record_invocation(client, key, value);
                }
                StepEvent::Returned { client, reply } => {
                    let now = self.now();
                    self.update_request(client, |it| {
                        (it.ended, it.reply) = (Some(now), Some(reply));
                    });
                }
                StepEvent::Siblings(client, all) => {
                    self.update_request(client, |it| it.siblings = all);
                }
                StepEvent::Elected(node) => self.elections.win(&*self.stepper, node, voter),
                StepEvent::AcquiredLock(node) => _ = self.lock_holders.insert(node),
                StepEvent::Decided(node, value) => {
                    self.decisions.push(Decision { node, value, at: self.now() });
                }
            }
        }
    }
}
