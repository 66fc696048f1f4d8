//! A first replay of a store's run, which records each message's cause and effect, and each
//! server's looks. A sketch needs these before it can decide which messages to show.

use super::detail::{Detail, term_bit};
use super::logs;
use super::nodes::{CANDIDATE, Incident, LEADER, LocalChange, Node, NodeState, PRE_CANDIDATE};
use super::payload::{Kind, Payload, Tag};
use super::siblings::{Siblings, Succession};
use super::stores::{self, LOG_DIFFERS, SketchedStore};
use super::traffic::{Traffic, Transmission};
use super::values::Values;
use crate::cluster::store::{Cluster, MessageKind, Msg, World};
use crate::cluster::{ClientOperation, text};
use consistency::analysis::evidence;
use diagram_kit::sketch::{EVENTS_MAX, Replay};
use figure::sketch::Look;
use i18n::tr;
use machine::{ClockReading, Event, NodeId, Time};
use protocols::store::client::{
    ClientNote, Note, Op, OpId, Outcome, Process, ProcessDisk, Value, WireMessage,
};
use protocols::store::reason::Reason;
use sim::{InFlightMessage, Observer, ProcessState, Setup, SimEvent};
use std::collections::VecDeque;

/// The activity of a client.
#[derive(Clone, Copy)]
pub enum Activity<'a> {
    /// The client has no request, or has only just sent it.
    Quiet,
    /// The client's server has not answered at once.
    Waiting,
    Ended(&'a ClientOperation),
}

/// The past of one process.
#[derive(Clone, Default)]
pub struct Past<'a> {
    /// A server's looks, each with the time at which it begins and the value in its circle.
    pub looks: Vec<(Time, Look, Option<Value>)>,
    /// A client's activities, likewise.
    pub activities: Vec<(Time, Activity<'a>)>,
    node: Node,
    /// The `node` of the last look.
    drawn: Option<Node>,
    /// The number of looks before the one with a candidate's tally, which a later reply replaces.
    before_tally: Option<usize>,
    /// A client's latest request, and true while it is pending.
    operation: Option<(&'a ClientOperation, bool)>,
    /// The messages that have arrived and are not yet handled, as during a pause.
    inbox: VecDeque<usize>,
}

/// The results of the replay.
#[derive(Default)]
pub struct Survey<'a> {
    pub traffic: Traffic,
    pub processes: Vec<Past<'a>>,
    /// The requests that a server has answered later than it received them.
    pub delayed: Vec<&'a ClientOperation>,
    /// True if a server has answered a read with an older value than its uncommitted one.
    pub has_withheld_value: bool,
    /// True if a server has removed a value from its log.
    pub has_rollback: bool,
    /// The terms with several candidates, as a union of [`term_bit`]s.
    pub contested_terms: u64,
    /// The first term whose no-op matters, as [`logs`] defines it.
    pub first_no_op: Option<u32>,
    /// True if a no-op conflicts with another applied entry.
    pub has_conflicting_no_op: bool,
    pub succession: Succession,
    applied: logs::AppliedEntries,
    /// Each candidate with its term.
    candidacies: Vec<(NodeId, u32)>,
}

impl<'a> Survey<'a> {
    pub fn of<S: SketchedStore>(
        replay: &Replay<'_, Cluster<S>>,
        operations: &'a [ClientOperation],
        values: &Values,
        detail: Detail,
    ) -> Self {
        let (setup, operations) = (replay.setup, operations.iter());
        let survey = Self { processes: vec![Past::default(); setup.nodes], ..Self::default() };
        let mut surveyor = Surveyor {
            setup,
            values,
            detail,
            operations,
            survey,
            input: None,
            incident: None,
            is_log_behind: false,
            step_start: 0,
        };
        let mut world = World::new(setup, &mut surveyor);
        while world.events() < EVENTS_MAX && world.next(setup, replay.until, &mut surveyor) {}
        surveyor.survey
    }

    /// Returns the unconfirmed values that have been copied, but only to a minority of `servers`.
    pub fn stranded_values(&self, servers: usize) -> Vec<Value> {
        let nodes = || self.processes.iter().map(|it| &it.node);
        let copies = |value| nodes().filter(|it| it.stores_without_log(value)).count();
        let unconfirmed = nodes().flat_map(|it| it.unconfirmed.iter().copied());
        unconfirmed.filter(|value| (2..=servers / 2).contains(&copies(*value))).collect()
    }

    /// Records the no-ops that matter in a step in which the server `id` has sent messages.
    fn note_no_ops(&mut self, id: NodeId, state: &NodeState) {
        let Some(log) = state.log.as_ref().filter(|_| state.has_raft_log) else { return };
        let others = self.processes.iter().enumerate().filter(|(index, _)| *index != id.index());
        let voters = others.filter_map(|(_, it)| it.node.running_log());
        let term = if state.role == Some(LEADER) {
            logs::no_op_after_open_write(log)
        } else if [Some(CANDIDATE), Some(PRE_CANDIDATE)].contains(&state.role) {
            voters.filter_map(|voter| logs::no_op_in_election(log, voter)).min()
        } else {
            None
        };
        self.first_no_op = self.first_no_op.into_iter().chain(term).min();
    }

    /// Records a no-op that makes a server violate the safety of its state machine.
    fn note_conflicts(&mut self, state: &NodeState) {
        let log = state.log.as_ref().filter(|_| state.has_raft_log);
        let term = log.and_then(|log| self.applied.conflicting_no_op(log));
        self.has_conflicting_no_op |= term.is_some();
        self.first_no_op = self.first_no_op.into_iter().chain(term).min();
    }

    /// Returns a request, unless its client has begun a later one.
    fn operation(&self, id: OpId) -> Option<&'a ClientOperation> {
        let (operation, _) = self.processes.get(id.client.index())?.operation?;
        (operation.id == id).then_some(operation)
    }

    fn on_response(&mut self, at: Time, server: NodeId, id: OpId, outcome: Outcome) {
        let Some(operation) = self.operation(id) else { return };
        let activities = &mut self.processes[id.client.index()].activities;
        if activities.pop_if(|it| it.0 == at && matches!(it.1, Activity::Waiting)).is_none() {
            self.delayed.push(operation);
        }
        if let (Op::Write(_, value), Outcome::Written) = (operation.op, outcome) {
            self.processes[server.index()].node.unconfirmed.retain(|it| *it != value);
        }
    }

    fn on_message_end(&mut self, at: Time, index: usize, is_lost: bool) {
        let message = &mut self.traffic.messages[index];
        message.is_lost = is_lost;
        if let Some(id) = message.operation
            && [message.from, message.to].contains(&id.client)
            && let client = &mut self.processes[id.client.index()]
            && client.operation.is_some_and(|(it, is_pending)| is_pending && it.id == id)
        {
            client.activities.push((at, Activity::Waiting));
        }
        if let Some(receiver) = self.processes.get_mut(message.to.index()).filter(|_| !is_lost) {
            receiver.inbox.push_back(index);
        }
    }
}

struct Surveyor<'a, 'b, S: SketchedStore> {
    setup: &'b Setup<Cluster<S>>,
    values: &'b Values,
    detail: Detail,
    /// The requests that have not begun.
    operations: std::slice::Iter<'a, ClientOperation>,
    survey: Survey<'a>,
    /// The index of the message that the current step handles.
    input: Option<usize>,
    /// The incident that the current step has noted.
    incident: Option<Incident>,
    /// True if the current step refuses a vote because of the candidate's log.
    is_log_behind: bool,
    /// The index of the first message that the current step sends.
    step_start: usize,
}

impl<S: SketchedStore> Surveyor<'_, '_, S> {
    fn on_sent(&mut self, flight: &InFlightMessage<Msg<S>>) {
        let InFlightMessage { id, from, to, .. } = *flight;
        if let WireMessage::Response(request, outcome, _) = flight.msg {
            self.survey.on_response(flight.sent, from, request, outcome);
        }
        let operation = text::operation::<S>(&flight.msg);
        let request = operation.and_then(|id| self.survey.operation(id));
        let mut payload =
            self.detail.demote(stores::payload(&self.setup.machine.server, from, to, &flight.msg));
        if let Kind::Response(Outcome::Read(value, _)) = payload.kind {
            self.survey.has_withheld_value |=
                self.survey.processes[from.index()].node.withholds(value);
        }
        // Of several siblings, the history has the one that was checked.
        if let Kind::Response(Outcome::Read(_, count @ 2..)) = payload.kind
            && let Some(read) = request
            && let Some(checked @ Outcome::Read(..)) = read.outcome
        {
            payload.siblings = Siblings::new(read.siblings.into_iter(), count);
            payload.kind = Kind::Response(checked);
        }
        // A heartbeat that lets a server confirm a write has announced its commit.
        if self.detail.is_concise()
            && payload.kind == Kind::Response(Outcome::Written)
            && let Some(cause) = self.input.map(|it| &mut self.survey.traffic.messages[it].payload)
            && cause.kind == Kind::Heartbeat
        {
            cause.kind = Kind::Control(tr!(const "commit"));
        }
        if self.detail.is_brief_protocol() {
            self.omit_futile(from, to, &mut payload);
        }
        // The cause of a request for votes is a pre-vote.
        let cause =
            self.input.filter(|_| !(self.detail.is_product() && payload.kind == Kind::Ballot));
        let is_lost = flight.loss.is_some();
        let (has_effect, is_handled) = (false, false);
        let is_heartbeat = matches!(&flight.msg, WireMessage::Peer(it)
            if S::message_kind(it) == MessageKind::Heartbeat);
        let message = Transmission {
            id,
            from,
            to,
            payload,
            operation,
            cause,
            is_lost,
            has_effect,
            is_handled,
            is_heartbeat,
        };
        self.survey.traffic.add(message, request.map(|it| it.op));
    }

    /// Leaves out the messages of a replicated log that change nothing: those to a crashed server,
    /// and entries that do not continue the receiver's log, unless the sketch lists the logs.
    fn omit_futile(&mut self, from: NodeId, to: NodeId, payload: &mut Payload) {
        let Survey { traffic, processes, .. } = &mut self.survey;
        let is_down = processes.get(to.index()).is_some_and(|it| it.node.is_down);
        payload.is_essential &= !(is_down && processes[from.index()].node.state.log.is_some());
        if let Some(cause) = self.input.map(|it| &mut traffic.messages[it])
            && payload.kind == LOG_DIFFERS
            && !self.detail.lists_logs()
        {
            (cause.has_effect, cause.payload.is_essential) = (false, false);
        }
    }

    /// Marks a candidate's last reply with its votes, so that a lost election has a visible end.
    fn update_tally(&mut self, id: NodeId, input: Option<usize>) {
        let (messages, past) =
            (&self.survey.traffic.messages, &mut self.survey.processes[id.index()]);
        let reply =
            input.map(|it| &messages[it]).filter(|it| matches!(it.payload.kind, Kind::Vote(_)));
        let ballot = reply.and_then(|it| it.cause).map(|it| messages[it].payload);
        let Some(ballot) = ballot.filter(|it| it.kind == Kind::Ballot) else { return };
        let is_counted = past.node.show_tally(ballot.tag);
        if let Some(count) =
            past.before_tally.take_if(|_| is_counted || past.node.state.role == Some(LEADER))
        {
            past.looks.truncate(count);
            past.drawn = None;
        }
        if is_counted {
            past.before_tally = Some(past.looks.len());
        }
    }

    /// Records the state of a server after a step that has handled the message `input`, and has sent
    /// the messages from `first_sent` on.
    fn update_server(
        &mut self,
        id: NodeId,
        state: NodeState,
        input: Option<usize>,
        first_sent: usize,
    ) {
        let Survey { traffic, processes, candidacies, contested_terms, .. } = &mut self.survey;
        let is_candidate = state.role == Some(CANDIDATE);
        if let Some(Tag::Term(term)) = state.tag
            && is_candidate
            && !candidacies.contains(&(id, term))
        {
            if candidacies.iter().any(|it| it.1 == term) {
                *contested_terms |= term_bit(term);
            }
            candidacies.push((id, term));
        }
        let (node, incident) = (&mut processes[id.index()].node, self.incident.take());
        if let Some(change) = node.update(state, incident, input.is_some(), self.detail) {
            let input = input.filter(|it| traffic.messages[*it].from != id);
            let brings = |value| {
                input.is_some_and(|it| traffic.messages[it].payload.kind.value() == Some(value))
            };
            let carrier = match change {
                LocalChange::Applied(value) if !brings(value) => {
                    traffic.reveal(id, &|it| it.kind.value() == Some(value))
                }
                _ => None,
            };
            let kind = |index: usize| traffic.messages[index].payload.kind;
            let answers_read =
                |it: &usize| traffic.messages[*it].cause.map(kind) == Some(Kind::Query);
            let reply = input.filter(answers_read).filter(|_| self.detail.is_brief_protocol());
            let is_repair = carrier.or(reply).is_some_and(|it| matches!(kind(it), Kind::Found(_)));
            node.local_change = if is_repair {
                Some(LocalChange::ReadRepair)
            } else {
                input.is_none().then_some(change)
            };
        }
        if let Some(Incident::Fenced(token)) = incident {
            traffic.reveal(id, &|it| matches!(it.tag, Some(Tag::Token(newer)) if newer > token));
        }
        if incident == Some(Incident::LeaseExpired) && self.detail.is_brief_protocol() {
            traffic.reveal_request(first_sent);
        }
        let is_log_behind = std::mem::take(&mut self.is_log_behind);
        for Transmission { payload, .. } in &mut traffic.messages[first_sent..] {
            // A message need not repeat the timestamp that its sender shows.
            payload.tag.take_if(|tag| Some(*tag) == node.timestamp());
            if is_log_behind && payload.kind == Kind::Vote(false) {
                payload.tag = Some(Tag::LogBehind);
            }
        }
        self.survey.has_rollback |= node.has_rolled_back();
    }

    fn on_client_note(&mut self, at: Time, client: NodeId, note: ClientNote) {
        let past = &mut self.survey.processes[client.index()];
        if let ClientNote::Invoked(..) = note {
            past.operation = self.operations.next().map(|operation| (operation, true));
            past.activities.push((at, Activity::Quiet));
        } else if let Some((operation, is_pending)) = &mut past.operation {
            *is_pending = false;
            past.activities.extend(operation.ended.map(|_| (at, Activity::Ended(operation))));
            if let Some(index) = self.input {
                self.survey.traffic.messages[index].has_effect = true;
            }
        }
    }
}

impl<S: SketchedStore> Observer<Cluster<S>> for Surveyor<'_, '_, S> {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, Cluster<S>>) {
        match *event {
            SimEvent::Sent(flight) => self.on_sent(flight),
            SimEvent::Arrived(flight) | SimEvent::Lost(flight, _) => {
                if let Some(index) = self.survey.traffic.index(flight.id) {
                    self.survey.on_message_end(at, index, matches!(event, SimEvent::Lost(..)));
                }
            }
            SimEvent::Noted(node, Note::Client(note)) => self.on_client_note(at, node, *note),
            SimEvent::Noted(node, Note::Server(note)) => match S::evidence(node, note) {
                Some(evidence::Event::Ended(_)) => self.incident = Some(Incident::LeaseExpired),
                Some(evidence::Event::Refused(token)) => {
                    self.incident = Some(Incident::Fenced(token));
                }
                _ => {}
            },
            SimEvent::Noted(_, Note::Reason(Reason::LogBehind(_))) => {
                self.is_log_behind = self.detail.is_brief_protocol();
            }
            SimEvent::Crashed(node) => {
                let past = &mut self.survey.processes[node.index()];
                past.inbox.clear();
                past.activities.extend(past.operation.take().map(|_| (at, Activity::Quiet)));
            }
            _ => {}
        }
    }

    fn on_input(
        &mut self,
        _: Time,
        node: NodeId,
        event: &Event<Cluster<S>>,
        _: Option<ClockReading>,
    ) {
        let Event::Message { msg, .. } = event else { return };
        let past = &mut self.survey.processes[node.index()];
        if let WireMessage::Request(_, Op::Write(_, value), _) = msg {
            past.node.unconfirmed.push(*value);
            past.node.last_write = *value;
        }
        self.input = past.inbox.pop_front();
        if let Some(index) = self.input {
            self.survey.traffic.deliver(index);
            let is_awaited =
                self.survey.processes.iter().any(|it| matches!(it.operation, Some((_, true))));
            let payload = &mut self.survey.traffic.messages[index].payload;
            let is_answer = match payload.kind {
                Kind::Vote(_) => false,
                kind => kind.is_reply() || matches!(kind, Kind::Response(_)),
            };
            if self.detail.is_concise() && is_answer && !is_awaited {
                payload.is_essential = false;
            }
        }
    }

    fn on_step(&mut self, world: &World<S>, node: NodeId) {
        let (store, input) = (&self.setup.machine.server, self.input.take());
        let step_start =
            std::mem::replace(&mut self.step_start, self.survey.traffic.messages.len());
        match world.process_state(node) {
            ProcessState::Up(Process::Server(state)) => {
                let mut state = store.node_state(node, state);
                self.survey.succession.observe(world.now(), &std::mem::take(&mut state.versions));
                self.survey.note_conflicts(&state);
                if step_start < self.step_start {
                    self.survey.note_no_ops(node, &state);
                }
                let state = self.detail.state(state);
                self.survey.processes[node.index()].node.has_followed |=
                    state.role != Some(LEADER) && world.now() > self.setup.machine.workload.begin;
                self.update_server(node, state, input, step_start);
                if self.detail.is_brief_protocol() {
                    self.update_tally(node, input);
                }
            }
            ProcessState::Down(ProcessDisk::Server(disk)) => {
                self.survey.processes[node.index()].node.crash(S::stored_log(disk));
            }
            _ => return,
        }
        let past = &mut self.survey.processes[node.index()];
        if past.drawn.as_ref() == Some(&past.node) {
            return;
        }
        past.drawn = Some(past.node.clone());
        let clock = self.setup.clocks.get(node.index()).filter(|_| store.reads_clock());
        let look = past.node.look(self.values, clock.map_or(0, |it| it.offset_us), self.detail);
        let previous = past.looks.last().map(|(_, look, _)| look);
        if let Some((index, previous)) = input.zip(previous.filter(|it| **it != look)) {
            let message = &mut self.survey.traffic.messages[index];
            message.has_effect = true;
            let is_commit = previous.value.fill != look.value.fill || previous.log != look.log;
            if message.payload.kind == Kind::Heartbeat && is_commit {
                message.payload = Kind::Control(tr!(const "commit")).routine();
            }
            let is_rollback = past.node.has_rolled_back() && previous.remark != look.remark;
            if is_rollback && self.detail.is_brief_protocol() {
                message.payload = Kind::Control(tr!(const "leader's log")).routine();
            } else if is_rollback && self.detail.is_product() && !self.detail.lists_logs() {
                message.payload = Kind::Control(tr!(const "newer log")).routine();
            }
        }
        // A tally is final once the server looks different for another reason.
        past.before_tally.take_if(|count| *count < past.looks.len() && previous != Some(&look));
        let at = look_time(world.now(), world.state(node).is_none());
        let at = past.looks.last().map_or(at, |(last, ..)| at.max(*last));
        past.looks.push((at, look, past.node.shown_value(self.values)));
    }
}

/// Returns the time under which a look is listed. A crash follows the steps of its own instant.
pub fn look_time(now: Time, is_down: bool) -> Time {
    now + Time::us(is_down.into())
}
