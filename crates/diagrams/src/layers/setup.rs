//! The runs of the workbench, as parameters ask for them.

use super::params::{How, Meet, Params, Quorum, Show, Type, Views};
use super::protocol::{Msg, Protocol};
use crate::agreement::{Ran, Writer};
use machine::{NodeId, NodeSet, Time};
use protocols::approximate::{Approximate, MOST};
use protocols::byzantine::{Among, Byzantine, Lie, quorum};
use protocols::common_coin::CommonCoin;
use protocols::consensus::Bit;
use protocols::crdt::list::List;
use protocols::crdt::{Counts, Data, Replicated};
use protocols::flood_min::FloodMin;
use protocols::gossip::{Exchange, Gossip};
use protocols::hotstuff::HotStuff;
use protocols::local_coin::LocalCoin;
use protocols::longest_chain::LongestChain;
use protocols::pbft::Pbft;
use protocols::pbft::log::Log;
use protocols::reliable_broadcast::ReliableBroadcast;
use protocols::rounds::Rounds;
use sim::{Clock, Delay, Input, Intervention, Network, Planned, Setup, Unstable, World};

/// The longest time that a message takes once messages are on time.
pub const STEP: Time = Time::s(1);

/// A synchronous round: longer than a message takes.
const ROUND: Time = Time::ms(1_250);

/// How often a process tries to find a block in a step.
const TRIES: u64 = 10;

/// How many updates each process makes, where data is replicated.
const UPDATES: u32 = 3;

/// The run that these parameters and inputs make.
pub fn open(params: &Params, inputs: Vec<Input>, events: u64) -> Ran<Protocol> {
    let nodes = params.processes as usize;
    let mut network = Network::uniform(Delay::Uniform(STEP - params.spread.of(STEP), STEP));
    let late = Delay::Exponential { floor: STEP / 2, mean: STEP * 3 };
    let gst = STEP * params.gst;
    network.unstable = (params.gst > 0).then_some(Unstable { until: gst, delay: late });
    let mut setup = Setup::new(protocol(params), nodes, params.seed, network);
    setup.clocks = clocks(params);
    setup.plan = plan(params);
    setup.inputs = inputs;
    setup.limits.events = events;
    let length = STEP * params.length;
    let writer = Writer::new(proposals(params), liars(params));
    let run = Ran::new(setup, length, length, writer);
    // A decision of the longest chain may be undone, so that run goes on.
    match params.show {
        Show::Chain => run,
        _ => run.ending(STEP, |writer| writer.record.settled()),
    }
}

/// What happens anyway, while messages are under way.
fn plan(params: &Params) -> Vec<Planned<Protocol>> {
    let planned = |at, what| Planned { at, what };
    match params.show {
        Show::Local if params.ordered => {
            (0..params.length).map(|step| planned(STEP * step, hold)).collect()
        }
        Show::Flood => {
            (0..params.bad).map(|round| planned(ROUND * round + STEP / 4, crash)).collect()
        }
        _ => Vec::new(),
    }
}

/// Some messages arrive after the others of their step.
fn hold(world: &World<Protocol>, setup: &Setup<Protocol>) -> Vec<Intervention> {
    let Protocol::Local(among) = &setup.machine else { return Vec::new() };
    let new = world.flights().filter(|flight| flight.sent == world.now());
    let new = new.filter_map(|flight| match flight.msg {
        Msg::Local(msg) => Some((flight.id, (flight.to, msg))),
        _ => None,
    });
    let (ids, sent): (Vec<_>, Vec<_>) = new.unzip();
    let held = among.machine.held(&sent).into_iter();
    held.map(|at| Intervention::Delay { id: ids[at], by: STEP / 2 }).collect()
}

/// Those crash who alone know the least values, from the last process on; each has told one other, who is next.
fn crash(world: &World<Protocol>, setup: &Setup<Protocol>) -> Vec<Intervention> {
    let Protocol::Flood(rounds) = &setup.machine else { return Vec::new() };
    let k = usize::from(rounds.protocol.k);
    let round = (world.now().as_us() / ROUND.as_us()) as usize;
    let mut all = Vec::new();
    for after in (round * k..(round + 1) * k).filter(|after| after + k < setup.nodes) {
        let [victim, next] = [after, after + k].map(|at| NodeId((setup.nodes - 1 - at) as u8));
        let sent = world.flights().filter(|flight| flight.from == victim && flight.to != next);
        all.extend(sent.map(|flight| Intervention::Drop(flight.id)));
        all.push(Intervention::Crash(victim));
    }
    all
}

/// What each process proposes: one more than half of them 1, the others 0. Only the first one broadcasts, or
/// knows a rumour.
fn proposals(params: &Params) -> Vec<Option<Bit>> {
    let nodes = params.processes as usize;
    let one = |node: usize| match params.show {
        // Only the last ones have less than the others.
        Show::Flood => (nodes - 1 - node).min(params.values as usize) as Bit,
        Show::Local => Bit::from(node < nodes / 2),
        _ => Bit::from(node < nodes / 2 + 1),
    };
    let one_alone = matches!(params.show, Show::Broadcast | Show::Gossip);
    let has =
        |node: usize| !matches!(params.show, Show::Data | Show::Close) && (!one_alone || node == 0);
    (0..nodes).map(|node| has(node).then(|| one(node))).collect()
}

/// Who lies: the first, the last, the second, and so on, so that there are some on either side.
pub fn liars(params: &Params) -> NodeSet {
    let (nodes, liars) = (params.processes as u8, params.liars as u8);
    if matches!(params.show, Show::Gossip | Show::Data | Show::Flood) {
        return NodeSet::default();
    }
    let liar = |at: u8| if at.is_multiple_of(2) { at / 2 } else { nodes - 1 - at / 2 };
    (0..liars).map(|at| NodeId(liar(at))).collect()
}

fn protocol(params: &Params) -> Protocol {
    let inputs: Vec<Bit> = proposals(params).into_iter().map(Option::unwrap_or_default).collect();
    let quorum = quorum(inputs.len()) - usize::from(params.quorum == Quorum::Small);
    let patience = STEP * params.patience;
    match params.show {
        Show::HotStuff => {
            let (chained, tenure) = match params.views {
                Views::Apart => (false, 1),
                Views::Chained => (true, 1),
                Views::Lasting => (true, 4),
            };
            let machine = HotStuff { quorum, chained, tenure, ..HotStuff::new(inputs, patience) };
            Protocol::HotStuff(among(params, machine))
        }
        Show::Pbft if params.has_log() => {
            let pbft = Pbft { quorum, ..Pbft::new(inputs, patience) };
            Protocol::Log(among(params, Log { pbft, requests: params.requests as u32 }))
        }
        Show::Broadcast => {
            let machine = ReliableBroadcast { quorum, ..ReliableBroadcast::new(inputs) };
            Protocol::Broadcast(among(params, machine))
        }
        Show::Coin => {
            let coins = machine::hash_words(&[params.seed as u32]);
            Protocol::Coin(among(params, CommonCoin { quorum, ..CommonCoin::new(inputs, coins) }))
        }
        Show::Local => {
            let broadcast = ReliableBroadcast { quorum, ..ReliableBroadcast::new(inputs) };
            Protocol::Local(among(params, LocalCoin { broadcast }))
        }
        Show::Flood => {
            let (k, rounds) = (params.values as u8, params.rounds as u32);
            let protocol = FloodMin { inputs, k, rounds, early: params.early };
            Protocol::Flood(Rounds { length: ROUND, ..Rounds::new(protocol) })
        }
        Show::Chain => Protocol::Chain(LongestChain {
            difficulty: (params.every * TRIES * inputs.len() as u64) as u32,
            inputs,
            attackers: liars(params),
            depth: params.depth as u32,
            attempt: STEP / TRIES,
        }),
        Show::Gossip => {
            let exchange = match params.meet {
                Meet::Both => Exchange::PushPull,
                Meet::Push => Exchange::Push,
                Meet::Pull => Exchange::Pull,
            };
            Protocol::Gossip(Gossip { inputs, exchange, round: STEP, rounds: params.length as u32 })
        }
        Show::Close => Protocol::Close(among(params, Approximate::new(values(params)))),
        Show::Data => Protocol::Data(replicated(params, inputs)),
        Show::Pbft | Show::Map => {
            Protocol::Pbft(among(params, Pbft { quorum, ..Pbft::new(inputs, patience) }))
        }
    }
}

fn replicated(params: &Params, inputs: Vec<Bit>) -> Replicated {
    Replicated {
        inputs,
        data: match params.data {
            Type::Counter => Data::Counter(Counts::default(), Counts::default()),
            Type::Register => Data::Register(0, NodeId(0), 0),
            Type::Set => Data::Set(Vec::new(), Vec::new()),
            Type::List => Data::List(List::default()),
        },
        updates: UPDATES,
        joins: params.joins,
        round: STEP,
        rounds: params.length as u32,
    }
}

/// A data type before any update.
pub fn empty(data: Type) -> Data {
    replicated(&Params { data, ..Params::default() }, Vec::new()).data
}

/// Physical clocks: the first is right, and the last so much ahead. No protocol here reads them; hybrid clocks do.
fn clocks(params: &Params) -> Vec<Clock> {
    let last = params.processes - 1;
    let ahead = |node: u64| (params.skew.of(STEP) * node / last).as_us() as i64;
    (0..=last).map(|node| Clock { offset_us: ahead(node), ..Clock::default() }).collect()
}

/// What processes begin with that are to come close, in hundredths: from the lowest to the highest.
pub fn values(params: &Params) -> Vec<u32> {
    let last = params.processes as u32 - 1;
    (0..=last).map(|node| node * MOST / last).collect()
}

fn among<M: Byzantine>(params: &Params, machine: M) -> Among<M> {
    let lie = match params.how {
        How::Silent => Lie::Silence,
        How::TwoFaced => Lie::TwoFaces,
        How::Denying => Lie::Denial,
    };
    Among { machine, liars: liars(params), lie }
}
