//! Paxos with two competing proposers: its configuration, its adversary and its chosen value.
//!
//! A wants the value 1, and C wants 0. Each starts a ballot every eight latencies, and C starts
//! about four latencies after A. The adversary slows the link between them, so each proposer's
//! majority consists of itself and B. It also delays some messages from or to B, as the schedule
//! prescribes. It loses no message, and rests while a process is down.
//!
//! The chosen values, the labels and the narration also serve Paxos with manual proposals.

mod narration;

use super::params::{Competition, MissingRule, Params};
use super::protocol::{Msg, Protocol, State};
use super::run::Run;
use diagram_kit::agreement::{ObservableConsensus as _, Step};
use i18n::tr;
use machine::{NodeId, NodeSet, StableHasher, Time};
use protocols::consensus::Bit;
use protocols::consensus::paxos::{self, Ballot, Message, Paxos, Proposers, Rule, Timer, Vote};
use sim::{InFlightMessage, Intervention, PlannedIntervention, World};
use std::hash::{Hash, Hasher};

pub use narration::{breach, breaks_promise, choice_cause, cues, describe_choices};

/// The number of processes.
pub const PROCESSES: usize = 3;
/// The process that does not propose.
pub const MIDDLE: NodeId = NodeId(1);
/// The process that starts the first ballot.
const FIRST: NodeId = NodeId(0);

/// The time between two ballots of one proposer, in [ticks](tick). It is twice the time that an
/// undisturbed ballot needs.
const RETRY_TICKS: u64 = 16;
/// The extra delay on the slow link, in ticks. A request arrives just after its receiver has
/// started a higher ballot.
const SLOW_TICKS: u64 = 7;
/// The extra delay of a held message, in ticks. An accept request arrives just after the rival's
/// prepare request.
const HELD_TICKS: u64 = 5;
/// Both extra delays if the proposers take turns. The news of A's decision outlasts C's ballot.
const TURN_TICKS: u64 = 10;

/// Returns half a latency. Every event of an undisturbed run happens at a multiple of this time.
pub fn tick(params: &Params) -> Time {
    params.latency / 2
}

/// Returns the configuration of the protocol.
pub fn paxos(inputs: Vec<Bit>, params: &Params) -> Paxos {
    let retry = tick(params) * RETRY_TICKS;
    // Half the retry time is the very instant at which an undisturbed ballot ends.
    let lag = if params.competition == Competition::Turns { tick(params) } else { Time::ZERO };
    Paxos {
        proposers: Proposers::Any(NodeSet::first(PROCESSES).without(MIDDLE)),
        retry: retry..=retry,
        first_waits: vec![Time::ZERO, Time::ZERO, retry / 2 + lag],
        disabled: disabled_rule(params),
        ..Paxos::new(inputs)
    }
}

/// Returns the rule that Paxos runs without.
pub fn disabled_rule(params: &Params) -> Option<Rule> {
    match params.missing_rule {
        MissingRule::None => None,
        MissingRule::Promise => Some(Rule::Promise),
        MissingRule::Adoption => Some(Rule::Adoption),
    }
}

/// Returns the adversary's moves, one for each tick.
pub fn plan(params: &Params) -> Vec<PlannedIntervention<Protocol>> {
    let planned = |index| PlannedIntervention {
        at: tick(params) * index,
        choose: match params.competition {
            Competition::Duel => {
                |world, _| delays(world, is_held_in_duel, [SLOW_TICKS, HELD_TICKS])
            }
            Competition::Turns => |world, _| delays(world, is_held_in_turns, [TURN_TICKS; 2]),
            _ => |world, _| delays(world, is_held_before_adoption, [SLOW_TICKS, HELD_TICKS]),
        },
    };
    (0..=params.length.as_us() / tick(params).as_us().max(1)).map(planned).collect()
}

/// Holds every accept request, so that B has promised a higher ballot when the request arrives.
fn is_held_in_duel(msg: Message, _: NodeId) -> bool {
    matches!(msg, Message::Accept(..))
}

/// Holds the news of a decision, so that B takes part in the second ballot without knowing of it.
fn is_held_in_turns(msg: Message, _: NodeId) -> bool {
    matches!(msg, Message::Chosen(_))
}

/// Holds the first accept request, and the news that C's value is chosen.
fn is_held_before_adoption(msg: Message, receiver: NodeId) -> bool {
    matches!(msg, Message::Accept(1, _))
        || matches!(msg, Message::Accepted(..)) && receiver != FIRST
}

/// Delays the messages that were just sent on the slow link, and those that `is_held` selects, by
/// `slow` and `held` ticks.
fn delays(
    world: &World<Protocol>,
    is_held: fn(Message, NodeId) -> bool,
    [slow, held]: [u64; 2],
) -> Vec<Intervention> {
    if NodeSet::first(PROCESSES).iter().any(|node| world.state(node).is_none()) {
        return Vec::new();
    }
    let delay = |flight: &InFlightMessage<Msg>| {
        let ticks = match flight.msg {
            _ if flight.sent != world.now() || flight.loss.is_some() => return None,
            _ if !touches_middle(flight.from, flight.to) => slow,
            Msg::Paxos(msg) if is_held(msg, flight.to) => held,
            _ => return None,
        };
        Some(Intervention::Delay { id: flight.id, by: (flight.due - flight.sent) / 2 * ticks })
    };
    world.in_flight_messages().filter_map(delay).collect()
}

/// Returns true unless a message takes the link between the two proposers.
pub fn touches_middle(from: NodeId, to: NodeId) -> bool {
    from == MIDDLE || to == MIDDLE
}

/// Returns the state of a process that runs Paxos.
pub fn paxos_state(state: &State) -> Option<&paxos::State> {
    if let State::Paxos(state) = state { Some(state) } else { None }
}

/// Returns the steps of all processes up to `now`.
pub fn steps_until(run: &Run, now: Time) -> &[Step<Protocol>] {
    let steps = &run.record().steps;
    &steps[..steps.partition_point(|step| step.at <= now)]
}

/// A ballot in which a majority has accepted a value.
#[derive(Clone, Copy)]
pub struct Chosen {
    /// The time at which the majority was complete.
    pub at: Time,
    /// The ballot.
    pub ballot: Ballot,
    /// The value.
    pub value: Bit,
    /// The majority.
    pub acceptors: NodeSet,
    /// The acceptor that has completed the majority.
    pub last: NodeId,
}

/// Returns the first value that is chosen by `now`, even if no process knows of the choice yet.
pub fn chosen(run: &Run, now: Time) -> Option<Chosen> {
    choices(run, now).next()
}

/// Returns the first choice of each value, if two are chosen. That needs a disabled rule or a lost
/// disk.
pub fn conflicting_choices(run: &Run, now: Time) -> Option<[Chosen; 2]> {
    let mut choices = choices(run, now);
    let first = choices.next()?;
    Some([first, choices.find(|it| it.value != first.value)?])
}

/// Returns the choices up to `now` in order. A ballot can occur several times.
fn choices(run: &Run, now: Time) -> impl Iterator<Item = Chosen> {
    // The acceptors of each vote, in the order of the ballots.
    let mut voters: Vec<(Vote, NodeSet)> = Vec::new();
    let machine = &run.setup().machine;
    let ignores_promises =
        matches!(machine, Protocol::Paxos(it) if it.disabled == Some(Rule::Promise));
    steps_until(run, now).iter().filter_map(move |step| {
        let vote @ (ballot, value) = match step.sent.first()?.msg {
            Msg::Paxos(Message::Accepted(ballot, value)) => (ballot, value),
            // A proposer answers its own request without a message.
            Msg::Paxos(Message::Accept(ballot, value))
                if ignores_promises || paxos_state(&step.state)?.promised() == ballot =>
            {
                (ballot, value)
            }
            _ => return None,
        };
        let index = voters.partition_point(|(other, _)| *other < vote);
        if voters.get(index).is_none_or(|(other, _)| *other != vote) {
            voters.insert(index, (vote, NodeSet::default()));
        }
        let (_, acceptors) = &mut voters[index];
        acceptors.insert(step.node);
        let is_majority = 2 * acceptors.len() > run.setup().nodes;
        let (at, last) = (step.at, step.node);
        is_majority.then_some(Chosen { at, ballot, value, acceptors: *acceptors, last })
    })
}

/// Returns A's ballot and a hash of the whole system, if A has just started that ballot in a
/// competition. The hash covers the states, the timers and the messages in flight, with ballots and
/// times counted from the present ones.
pub fn ballot_state_hash(world: &World<Protocol>) -> Option<(Ballot, u64)> {
    let (base, _) = paxos_state(world.state(FIRST)?)?.attempt()?;
    let retry = |node| world.timer(node, super::protocol::Timer::Paxos(Timer::Retry));
    let now = world.now();
    let is_new_request = |flight: &InFlightMessage<Msg>| {
        flight.sent == now && flight.msg == Msg::Paxos(Message::Prepare(base))
    };
    // If Paxos has a leader, every undecided process has a retry timer.
    if retry(MIDDLE).is_some() || !world.in_flight_messages().any(is_new_request) {
        return None;
    }
    // A manual run has no timers, and never repeats itself.
    retry(FIRST)?;
    let mut hasher = StableHasher::default();
    for node in NodeSet::first(PROCESSES).iter() {
        paxos_state(world.state(node)?)?.relative_to(base).hash(&mut hasher);
        retry(node).map(|due| due - now).hash(&mut hasher);
    }
    // The messages are in no particular order, so their hashes are added up.
    let add = |sum: u64, flight: &InFlightMessage<Msg>| {
        let mut hasher = StableHasher::default();
        if let Msg::Paxos(msg) = flight.msg {
            (flight.from, flight.to, flight.due - now, msg.relative_to(base)).hash(&mut hasher);
        }
        sum.wrapping_add(hasher.finish())
    };
    Some((base, world.in_flight_messages().fold(hasher.finish(), add)))
}

/// Returns the label of a message, in the terms of “Paxos Made Simple”.
pub fn label(msg: &Msg) -> String {
    match *msg {
        Msg::Paxos(Message::Prepare(ballot)) => tr!("prepare {ballot}"),
        Msg::Paxos(Message::Promise(ballot, _)) => tr!("promise {ballot}"),
        Msg::Paxos(Message::Nack(_)) => tr!("rejected").to_owned(),
        _ => Protocol::message_label(msg),
    }
}
