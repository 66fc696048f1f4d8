//! Configures the simulation of a *witness*, the protocol that demonstrates the result for the
//! chosen assumptions: its state machine, network, crash and adversary.
//!
//! With an adversary, every message takes exactly one latency, so the processes move through their
//! *phases* in lockstep. At the start of each phase, the adversary holds back some messages.

use super::claim::Witness;
use super::crashes::has_own_crash;
use super::params::{Params, Victim};
use super::protocol::{Msg, Protocol};
use super::voting::Voting;
use super::{competition, manual, voters};
use diagram_kit::agreement::{ConsensusRun, ObservableConsensus as _, RecordWriter};
use diagram_kit::lanes::longest_span;
use diagram_kit::voters::{TIE, rest};
use figure::run::{Run as _, SimRun};
use machine::{NodeId, NodeSet, Time};
use protocols::consensus::Bit;
use protocols::consensus::ben_or::{BenOr, Coin, Payload};
use protocols::consensus::flood_set::FloodSet;
use protocols::consensus::naive::{Input as Proposal, NaiveConsensus, Rule};
use protocols::consensus::paxos::{Paxos, Proposers};
use protocols::consensus::rounds::Rounds;
use protocols::consensus::voters::Voters;
use protocols::detector::Detector;
use sim::{
    Delay, InFlightMessage, Input, Intervention, Network, PlannedIntervention, Setup,
    UnstablePeriod, World,
};

/// A simulated run of a witness, with its playhead.
pub type Run = ConsensusRun<Protocol>;

/// Creates the run for these parameters and inputs.
pub fn open(params: &Params, inputs: Vec<Input>, events: u64) -> Run {
    let witness = Witness::of(params);
    let nodes = params.processes as usize;
    let protocol = protocol(witness, params);
    let (loss, loss_start) = (params.loss, params.loss_start);
    let network = Network { loss, loss_start, ..network(witness, params) };
    let mut setup = Setup::new(protocol, nodes, params.seed, network);
    setup.inputs = inputs;
    setup.limits.events = events;
    setup.plan = plan(witness, params);
    let inputs = proposals(params).into_iter();
    let proposals = inputs.map(|value| (!witness.is_manual()).then_some(value)).collect();
    let writer = RecordWriter::new(proposals, NodeSet::default());
    let writer = if witness.is_leaderless() { writer.with_steps() } else { writer };
    // Only the check of the bound on delays needs the heartbeats.
    let writer = match params.shows_stabilization {
        true => writer.logging(|_| true),
        false => writer.logging(|msg| !Protocol::is_heartbeat(msg)),
    };
    // Keep the whole run, because the space-time diagram may show all of it.
    let run = SimRun::new(setup, params.length, params.length, writer);
    if witness.is_manual() {
        return run.ending_after(params.latency * 2, manual::end_time);
    }
    // The voters go on voting after a decision, so their run ends with that round.
    let margin =
        if voters::rule(params).is_some() { rest(params.latency) } else { params.latency * 2 };
    run.ending_after(margin, |writer| writer.record.end_time())
}

/// Returns the time span of the space-time diagram: the default times `zoom`, up to the whole run.
pub fn window(params: &Params, (run, zoom): (&Run, f32)) -> Time {
    let length = run.known_end().unwrap_or(params.length);
    let whole = longest_span(length, run.playhead().now()).as_us() as f32;
    let witness = Witness::of(params);
    let latencies = if witness.has_adversary() && !witness.is_competition() { 4 } else { 7 };
    let wanted = (params.latency * latencies).as_us() as f32 * zoom;
    let shortest_us = 1_000.0;
    Time::us(wanted.min(whole).max(shortest_us) as u64)
}

/// Returns each process's proposal: 1 for a bare majority, and 0 for the others. Without validity,
/// all propose 1, so that deciding 0 is visibly invalid. The four voters start with a tie.
fn proposals(params: &Params) -> Vec<Bit> {
    let (witness, nodes) = (Witness::of(params), params.processes as usize);
    if voters::rule(params).is_some() {
        return TIE.into();
    }
    let ones = if witness == Witness::AlwaysZero { nodes } else { nodes / 2 + 1 };
    (0..nodes).map(|node| Bit::from(node < ones)).collect()
}

/// Returns the length of a synchronous round, which exceeds every message delay.
fn round_length(params: &Params) -> Time {
    params.latency + params.latency / 4 + Time::us(1)
}

fn protocol(witness: Witness, params: &Params) -> Protocol {
    if let Some(rule) = voters::rule(params) {
        return Protocol::Voters(Voters { rule, inputs: TIE });
    }
    let inputs = proposals(params);
    let naive = |rule, inputs| Protocol::Naive(NaiveConsensus { rule, inputs });
    match witness {
        Witness::Coin => ben_or(inputs, Coin::Local, None),
        // The adversary's longest delay is one and a half latencies.
        Witness::Timeouts => ben_or(inputs, Coin::Zero, Some(params.latency * 2)),
        Witness::Undecided | Witness::Impossible => ben_or(inputs, Coin::Zero, None),
        Witness::WaitAll => naive(Rule::WaitAll, inputs),
        Witness::WaitOne => naive(Rule::WaitOne, inputs),
        Witness::AlwaysZero => naive(Rule::AlwaysZero, inputs),
        Witness::Adoption | Witness::Duel | Witness::Unsafe => {
            Protocol::Paxos(competition::paxos(inputs, params))
        }
        Witness::Manual | Witness::ManualUnsafe => Protocol::Paxos(Paxos {
            proposers: Proposers::Commanded,
            disabled: competition::disabled_rule(params),
            ..Paxos::new(vec![0; inputs.len()])
        }),
        Witness::Rounds => {
            let rounds = Rounds::new(FloodSet { inputs, rounds: 2 });
            Protocol::FloodSet(Rounds { length: round_length(params), ..rounds })
        }
        Witness::AfterGst => {
            let (interval, timeout) = (params.latency, params.latency * 5 / 2);
            let leader = Proposers::Leader(Detector::Heartbeats { interval, timeout });
            let retry = params.latency * 5..=params.latency * 6;
            Protocol::Paxos(Paxos { proposers: leader, retry, ..Paxos::new(inputs) })
        }
    }
}

fn ben_or(inputs: Vec<Bit>, coin: Coin, timeout: Option<Time>) -> Protocol {
    let tolerated_crashes = 1;
    Protocol::BenOr(Voting { ben_or: BenOr::new(inputs, tolerated_crashes, coin), timeout })
}

/// Returns the network. Asynchronous delays have an exponential tail. Bounded delays are uniform up
/// to the latency, either always or from GST on. With an adversary, delays are fixed, so that only
/// the adversary makes a message late. The same holds for the interventions of a manual run.
fn network(witness: Witness, params: &Params) -> Network {
    let latency = params.latency;
    if witness.is_competition() {
        return Network::uniform(Delay::Fixed(competition::tick(params) * 2));
    }
    if params.has_adversary() || witness.is_manual() {
        return Network::uniform(Delay::Fixed(latency));
    }
    let half = latency / 2;
    if params.asynchrony {
        return Network::uniform(Delay::Exponential { floor: half, mean: half });
    }
    let least = latency - params.spread.of(latency);
    let network = Network::uniform(Delay::Uniform(least, latency));
    let delay_before_gst = Delay::Exponential { floor: half, mean: latency * 5 };
    let unstable = UnstablePeriod { until: params.gst, delay: delay_before_gst };
    let partial = params.timing == super::params::Timing::Partial;
    Network { unstable: partial.then_some(unstable), ..network }
}

/// Chooses interventions when their planned time comes, from the state of the world then.
type InterventionFn = fn(&World<Protocol>, &Setup<Protocol>) -> Vec<Intervention>;

/// Returns the planned interventions: the crashes, and the adversary's move in each phase.
fn plan(witness: Witness, params: &Params) -> Vec<PlannedIntervention<Protocol>> {
    let mut plan = Vec::new();
    if witness.is_competition() {
        plan = competition::plan(params);
    } else if let Some(rule) = voters::rule(params) {
        plan = voters::plan(rule, params);
    } else if params.has_adversary() {
        let phase_count = params.length.as_us() / params.latency.as_us().max(1);
        let phases = (0..=phase_count).map(|phase| params.latency * phase);
        plan.extend(phases.map(|at| PlannedIntervention { at, choose: delay_messages }));
    }
    if let Some(choose) = crash(witness, params).filter(|_| has_own_crash(params)) {
        plan.push(PlannedIntervention { at: params.crash_at, choose });
    }
    let (at, choose): (Time, InterventionFn) = if params.silent_crashes {
        (Time::ZERO, crash_last_silently)
    } else {
        (params.crash_at, crash_last)
    };
    let extra = |_| PlannedIntervention { at, choose };
    plan.extend((0..params.extra_crashes).map(extra));
    machine::sort_by_key(&mut plan, |planned| planned.at);
    plan
}

/// Crashes the last process that is up, unless it is the only one.
fn crash_last(world: &World<Protocol>, setup: &Setup<Protocol>) -> Vec<Intervention> {
    let up = NodeSet::first(setup.nodes).iter().filter(|node| world.state(*node).is_some());
    up.skip(1).last().map(Intervention::Crash).into_iter().collect()
}

/// Crashes the last process that is up before its messages leave.
fn crash_last_silently(world: &World<Protocol>, setup: &Setup<Protocol>) -> Vec<Intervention> {
    let crash = crash_last(world, setup);
    let unsent = world
        .in_flight_messages()
        .filter(|flight| crash.contains(&Intervention::Crash(flight.from)));
    let drops: Vec<_> = unsent.map(|flight| Intervention::Drop(flight.id)).collect();
    [drops, crash].concat()
}

/// Returns the example's crash. The worst case crashes A, the first leader. In FloodSet, it crashes
/// the last process instead, whose input is 0.
fn crash(witness: Witness, params: &Params) -> Option<InterventionFn> {
    Some(match params.victim {
        Victim::WorstCase if witness == Witness::Rounds => |world, setup| {
            let last = NodeId(setup.nodes as u8 - 1);
            // The process crashes mid-broadcast, so only the first process receives its message.
            let unsent =
                world.in_flight_messages().filter(|flight| flight.from == last && flight.to.0 > 0);
            let mut unsent: Vec<_> = unsent.map(|flight| Intervention::Drop(flight.id)).collect();
            unsent.push(Intervention::Crash(last));
            unsent
        },
        Victim::WorstCase | Victim::A => |_, _| vec![Intervention::Crash(NodeId(0))],
        Victim::B => |_, _| vec![Intervention::Crash(NodeId(1))],
        Victim::C => |_, _| vec![Intervention::Crash(NodeId(2))],
        Victim::None => return None,
    })
}

/// Makes the adversary's move, right after the messages of a phase are sent. It delays the chosen
/// messages by half a latency, so that their receivers complete the phase without them.
fn delay_messages(world: &World<Protocol>, setup: &Setup<Protocol>) -> Vec<Intervention> {
    let just_sent = world.in_flight_messages().filter(|flight| flight.sent == world.now());
    let just_sent: Vec<&InFlightMessage<Msg>> = just_sent.collect();
    let held = just_sent.iter().filter(|flight| is_held(flight, &just_sent, setup.nodes));
    let late = held.map(|flight| {
        let by = Time::us((flight.due - flight.sent).as_us() / 2);
        Intervention::Delay { id: flight.id, by }
    });
    late.collect()
}

/// Returns the process whose vote the adversary delays on its way to `receiver`. `votes` returns
/// true if a process votes for a value in this round.
fn delayed_vote(
    nodes: usize,
    receiver: NodeId,
    votes: &dyn Fn(NodeId, Bit) -> bool,
) -> Option<NodeId> {
    let all = NodeSet::first(nodes);
    // The first process that votes 1 misses a 0, so it sees the majority. The others miss a 1.
    let sees_majority = all.iter().find(|&node| votes(node, 1)) == Some(receiver);
    let hidden_value = Bit::from(!sees_majority);
    all.iter().find(|&node| node != receiver && votes(node, hidden_value))
}

/// Returns true if the adversary delays a message, given all messages sent in the same phase.
///
/// In Ben-Or's protocol, each process waits for all others but one, so the adversary can delay one
/// message per receiver. A bare majority reports 1. The first process that reported 1 sees all of
/// those reports, and every other process misses one, so only the first process proposes 1. The
/// adversary then hides that proposal from a minority, which falls back to the coin's 0. A bare
/// majority holds 1 again, and only the round number has changed.
///
/// In "wait for one", the adversary hides the 0s from the processes whose input is 1.
fn is_held(
    flight: &InFlightMessage<Msg>,
    just_sent: &[&InFlightMessage<Msg>],
    nodes: usize,
) -> bool {
    let sent = |node: NodeId| just_sent.iter().find(|flight| flight.from == node).map(|f| &f.msg);
    let reports = |node: NodeId, bit: Bit| match sent(node) {
        Some(Msg::BenOr(msg)) => msg.payload == Payload::Report(bit),
        Some(Msg::Naive(Proposal(value))) => *value == bit,
        _ => false,
    };
    let proposes = |node: NodeId| match sent(node) {
        Some(Msg::BenOr(msg)) => matches!(msg.payload, Payload::Proposal(Some(_))),
        _ => false,
    };
    let first_sender = |matches: &dyn Fn(NodeId) -> bool| {
        NodeSet::first(nodes).iter().find(|&node| node != flight.to && matches(node))
    };
    match &flight.msg {
        Msg::Naive(_) => reports(flight.to, 1) && reports(flight.from, 0),
        Msg::BenOr(msg) => match msg.payload {
            Payload::Report(_) => delayed_vote(nodes, flight.to, &reports) == Some(flight.from),
            Payload::Proposal(_) => {
                // The minority misses the proposal of 1. The majority misses an empty proposal.
                let is_in_minority = flight.to.index() > nodes / 2;
                let hidden_sender = if is_in_minority {
                    first_sender(&proposes)
                } else {
                    first_sender(&|node| !proposes(node))
                };
                hidden_sender == Some(flight.from)
            }
            Payload::CoinRequest | Payload::Coin(_) => false,
        },
        _ => false,
    }
}
