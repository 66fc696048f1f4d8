//! The fault injector of the search. It observes a run and injects faults at the moments that
//! threaten the invariant.
//!
//! All its actions, including client requests, are interventions. A link can therefore replay a
//! counterexample, and shrinking can remove any action.

use super::chain;
use super::diagram::{Store, design};
use super::params::Params;
use super::probe::{Event, Probe};
use machine::{NodeId, NodeSet, Time};
use protocols::store::any::OneOfFive::First;
use protocols::store::client::{ClientNote, Note, Server};
use protocols::store::raft::Note::{BecameLeader, Committed, Voted};
use sim::{Input, Intervention, Rng, SimEvent};

/// The event that triggers a fault, which also determines the affected server.
#[derive(Clone, Copy)]
pub enum Trigger {
    /// No trigger: the threat comes from delays, clocks or Byzantine replicas.
    Never,
    /// A server has voted.
    Vote,
    /// A server has won an election, or committed an entry.
    Lead,
    /// A client sends a request. The fault affects a random replica.
    Request,
}

/// The fault to inject.
#[derive(Clone, Copy)]
pub enum Fault {
    /// Partitions the server from all others, after healing any earlier partition.
    Isolate,
    /// Disconnects the link between the server and the next server.
    Cut,
    /// Crashes the server.
    Crash,
    /// Crashes all servers.
    Outage,
}

/// A fault injection strategy: the trigger, a number N such that one trigger in N fires on average,
/// the fault, and its duration in milliseconds.
#[derive(Clone, Copy)]
pub struct Nemesis(pub Trigger, pub u32, pub Fault, pub u16);

/// Makes the run of these parameters under attack; returns what was done to it, and when it went wrong.
pub fn attack(params: &Params) -> (Vec<Input>, Option<Time>) {
    let Nemesis(cue, odds, fault, lasts) = chain::of(params.guard).nemesis;
    // Other draws than those of the run.
    let mut rng = Rng::new(!params.seed);
    let mut probe = Probe::new(params, requests(params, &mut rng));
    let (servers, mut victim) = (params.replicas as u8, None);
    while probe.step(&mut |event: &Event<'_>| {
        if let SimEvent::Noted(node, note) = event
            && cue.is(note)
            && rng.below(odds) == 0
        {
            victim = Some(if node.0 < servers {
                *node
            } else {
                NodeId(rng.below(servers.into()) as u8)
            });
        }
    }) {
        if let Some(node) = victim.take() {
            let at = whole(probe.world.now());
            fault.strike(
                (node, servers),
                (at, at + Time::ms(lasts.into())),
                &mut probe.setup.inputs,
            );
        }
    }
    let wrong = probe.finish();
    (probe.setup.inputs, wrong)
}

/// The next whole millisecond, which keeps links short.
fn whole(at: Time) -> Time {
    Time::ms(at.as_us() / 1_000 + 1)
}

/// Requests at the rate of the parameters, of all clients together.
fn requests(params: &Params, rng: &mut Rng) -> Vec<Input> {
    let design = design(params);
    let (clients, mut at, mut inputs) = (design.clients, design.begin, Vec::new());
    while at < params.length && clients.count > 0 {
        at = whole(at + rng.time(&(Time::ZERO..=Time::us(2_000_000_000 / clients.rate))));
        let node = NodeId(design.servers as u8 + rng.below(clients.count as u32) as u8);
        let code = 2 * rng.below(clients.keys as u32) + u32::from(!rng.bernoulli(clients.reads));
        inputs.push(Input { at, what: Intervention::Command { node, code } });
    }
    inputs
}

impl Trigger {
    fn is(self, note: &Note<<Store as Server>::Note>) -> bool {
        matches!(
            (self, note),
            (Self::Vote, Note::Server(First(Voted { .. })))
                | (Self::Lead, Note::Server(First(BecameLeader { .. } | Committed { .. })))
                | (Self::Request, Note::Client(ClientNote::Invoked(..)))
        )
    }
}

impl Fault {
    /// Adds the interventions that begin and end it.
    fn strike(
        self,
        (node, servers): (NodeId, u8),
        (from, to): (Time, Time),
        inputs: &mut Vec<Input>,
    ) {
        let mut add = |at, what| {
            let place = inputs.iter().take_while(|input| input.at <= at).count();
            inputs.insert(place, Input { at, what });
        };
        let (alone, next) = ([node].into_iter().collect(), NodeId((node.0 + 1) % servers));
        match self {
            Self::Isolate => {
                add(from, Intervention::Heal);
                add(from, Intervention::Part(vec![alone]));
                add(to, Intervention::Heal);
            }
            Self::Cut => {
                add(from, Intervention::CutLink(node, next));
                add(to, Intervention::Mend(node, next));
            }
            Self::Crash | Self::Outage => {
                let all = if matches!(self, Self::Crash) {
                    alone
                } else {
                    NodeSet::first(servers.into())
                };
                for node in all.iter() {
                    add(from, Intervention::Crash(node));
                    add(to, Intervention::Restart { node, wiped: false });
                }
            }
        }
    }
}
