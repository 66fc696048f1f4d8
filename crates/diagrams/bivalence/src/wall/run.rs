//! The runs of the walls, executed on the real state machines.
//!
//! A wall must refute every protocol, so a node's record treats each message as if it also carried
//! all the proposals that its sender had seen. In the first round, that adds nothing.

use crate::game::PROCESSES;
use figure::RunTarget;
use figure::knowledge::{Input, InputKind, Knowledge, Typed};
use figure::names::node::marked;
use machine::{Effect, Effects, Event, NodeId, Time};
use protocols::consensus::flood_min::FloodMin;
use protocols::consensus::naive::{NaiveConsensus, Rule};
use protocols::consensus::rounds::Rounds;
use protocols::consensus::{Bit, Consensus};

const COUNT: usize = PROCESSES as usize;
const A: NodeId = NodeId(0);
const B: NodeId = NodeId(1);
const C: NodeId = NodeId(2);

/// The three nodes.
pub const NODES: [NodeId; COUNT] = [A, B, C];

/// The proposal of each node, as far as one node has seen it.
pub type Seen = [Option<Bit>; COUNT];

/// The behaviour of the network and the faults in one run.
#[derive(Clone, Copy)]
pub enum Network {
    /// Each node hears only this other node.
    Hears([NodeId; COUNT]),
    /// Every message arrives within its round.
    Reliable,
    /// The first node crashes in the first round, and reaches at most the second.
    Crash(NodeId, Option<NodeId>),
}

/// The proposals and the network of one run.
pub type Script = ([Bit; COUNT], Network);

/// The runs in which each node hears one other.
pub const EXCHANGES: [Script; 8] = [
    ([0, 0, 0], Network::Hears([B, A, B])),
    ([0, 0, 0], Network::Hears([B, C, B])),
    ([1, 0, 0], Network::Hears([C, C, B])),
    ([1, 0, 0], Network::Hears([C, C, A])),
    ([1, 1, 0], Network::Hears([C, A, A])),
    ([1, 1, 0], Network::Hears([B, A, A])),
    ([1, 1, 1], Network::Hears([B, A, B])),
    ([1, 1, 1], Network::Hears([B, C, B])),
];

/// The synchronous runs, with at most one crash.
pub const CRASHES: [Script; 7] = [
    ([0, 0, 0], Network::Crash(A, None)),
    ([1, 0, 0], Network::Crash(A, Some(B))),
    ([1, 0, 0], Network::Reliable),
    ([1, 0, 0], Network::Crash(B, Some(A))),
    ([1, 1, 0], Network::Crash(B, Some(A))),
    ([1, 1, 0], Network::Crash(C, Some(A))),
    ([1, 1, 1], Network::Crash(C, None)),
];

impl Network {
    /// Returns true if the node crashes.
    #[must_use]
    pub fn crashes(self, node: NodeId) -> bool {
        matches!(self, Self::Crash(crashed, _) if crashed == node)
    }

    fn delivers(self, from: NodeId, to: NodeId) -> bool {
        match self {
            Self::Hears(senders) => senders[to.index()] == from,
            Self::Crash(crashed, reached) if crashed == from => reached == Some(to),
            Self::Crash(..) | Self::Reliable => !self.crashes(to),
        }
    }
}

/// A message that has arrived.
#[derive(Clone, Copy)]
pub struct Delivery {
    /// The round, from 0.
    pub round: u8,
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
}

/// One finished run.
pub struct WallRun {
    /// The proposal of each node.
    pub proposals: [Bit; COUNT],
    /// The network and the faults.
    pub network: Network,
    /// The messages that have arrived, in order.
    pub deliveries: Vec<Delivery>,
    /// The proposals that each node has seen.
    pub seen: [Seen; COUNT],
    /// The decision of each node's state machine.
    pub decisions: [Option<Bit>; COUNT],
}

/// Executes a run, and records the knowledge of each node. The protocol is "wait for one" if each
/// node hears one other, and otherwise FloodMin.
#[must_use]
pub fn execute(script: Script, rounds: u8) -> (WallRun, [Knowledge; COUNT]) {
    let inputs = script.0.to_vec();
    if let Network::Hears(_) = script.1 {
        return drive(&NaiveConsensus { rule: Rule::WaitOne, inputs }, script, rounds);
    }
    let protocol = FloodMin { inputs, k: 1, rounds: rounds.into(), decides_early: false };
    drive(&Rounds::new(protocol), script, rounds)
}

fn drive<M>(machine: &M, (proposals, network): Script, rounds: u8) -> (WallRun, [Knowledge; COUNT])
where
    M: Consensus<Timer = (), State: 'static, Msg: 'static>,
{
    let input = |kind, value| Input {
        at: Time::ZERO,
        kind,
        value,
        clock: None,
        text: String::new(),
        is_listed: false,
    };
    let mut effects = NODES.map(|_| Effects::default());
    let mut states = NODES.map(|me| machine.boot(me, M::Disk::default(), &mut effects[me.index()]));
    let mut seen = NODES.map(|me| NODES.map(|it| (it == me).then_some(proposals[me.index()])));
    let mut records = NODES.map(|me| Knowledge {
        target: RunTarget::Process(&me.to_string()).into(),
        name: marked(me),
        program: Typed::new(rounds),
        inputs: vec![input(InputKind::Start, Typed::new(states[me.index()].clone()))],
        full_at: None,
    });
    let mut deliveries = Vec::new();
    for round in 0..rounds {
        let (pending, reported) = (effects.each_mut().map(Effects::take), seen);
        let mut timers = Vec::new();
        for (from, list) in NODES.into_iter().zip(pending) {
            for effect in list {
                match effect {
                    Effect::Send { to, msg } if network.delivers(from, to) => {
                        let (me, report) = (to.index(), reported[from.index()]);
                        let value = Typed::new((from, msg.clone(), report));
                        records[me].inputs.push(input(InputKind::Message, value));
                        seen[me] = NODES.map(|it| seen[me][it.index()].or(report[it.index()]));
                        let event = Event::Message { from, msg };
                        machine.step(to, &mut states[me], event, &mut effects[me]);
                        deliveries.push(Delivery { round, from, to });
                    }
                    Effect::SetTimer(..) if !network.crashes(from) => timers.push(from),
                    _ => {}
                }
            }
        }
        for node in timers {
            let me = node.index();
            records[me].inputs.push(input(InputKind::Timeout, Typed::new(())));
            machine.step(node, &mut states[me], Event::Timeout(()), &mut effects[me]);
        }
    }
    let decisions = states.each_ref().map(M::decision);
    (WallRun { proposals, network, deliveries, seen, decisions }, records)
}
