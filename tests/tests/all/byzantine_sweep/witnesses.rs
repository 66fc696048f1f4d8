//! Short counterexamples for the protocols that have no finite model, kept in `scripts/witnesses/`.
//!
//! Each is the shortest of several failing schedules, shrunk until no step can be removed. Unlike
//! the model checker's counterexamples, it is not known to be the shortest possible.

use super::{TIMEOUT, chained, common_coin, rabin};
use machine::{Effect, Effects, Event, Machine, NodeId, NodeSet};
use protocols::byzantine::common_coin::CommonCoin;
use protocols::byzantine::local_coin::LocalCoin;
use protocols::byzantine::pbft::Pbft;
use protocols::byzantine::pbft::log::Log;
use protocols::byzantine::{ByzantineProtocol, ByzantineStrategy, ByzantineSystem};
use protocols::consensus::Bit;
use sim::Rng;
use std::fmt::Display;
use suite::byzantine_support::{check_witness, pick_nodes};

/// Receiver, sender, message.
type Step<M> = (NodeId, NodeId, <M as Machine>::Msg);

/// A run without timeouts and without local coin tosses.
struct Run<'a, M: ByzantineProtocol> {
    system: &'a ByzantineSystem<M>,
    states: Vec<M::State>,
    pending: Vec<Step<M>>,
    delivered: Vec<Step<M>>,
}

impl<'a, M: ByzantineProtocol<Msg: Display>> Run<'a, M> {
    fn new(system: &'a ByzantineSystem<M>) -> Self {
        let mut run =
            Self { system, states: Vec::new(), pending: Vec::new(), delivered: Vec::new() };
        for node in NodeSet::first(system.machine.inputs().len()).iter() {
            let mut out = Effects::default();
            run.states.push(system.boot(node, M::Disk::default(), &mut out));
            run.send(node, out);
        }
        run
    }

    fn send(&mut self, from: NodeId, mut out: Effects<ByzantineSystem<M>>) {
        for effect in out.drain() {
            if let Effect::Send { to, msg } = effect {
                self.pending.push((to, from, msg));
            }
        }
    }

    fn deliver(&mut self, index: usize) {
        let ((to, from, msg), mut out) = (self.pending.remove(index), Effects::default());
        self.delivered.push((to, from, msg.clone()));
        self.system.step(to, &mut self.states[to.index()], Event::Message { from, msg }, &mut out);
        self.send(to, out);
    }

    fn decisions(&self) -> impl Iterator<Item = (NodeId, Bit)> {
        let honest = NodeSet::first(self.states.len()).minus(self.system.byzantine).iter();
        honest.filter_map(|node| Some((node, M::decision(&self.states[node.index()])?)))
    }

    fn disagrees(&self) -> bool {
        [0, 1].iter().all(|value| self.decisions().any(|(_, decided)| decided == *value))
    }

    /// Delivers messages at random, until none is left or two disagree.
    fn run_randomly(mut self, rng: &mut Rng) -> Self {
        while !self.pending.is_empty() && !self.disagrees() && self.delivered.len() < 1_000 {
            self.deliver(rng.below(self.pending.len() as u32) as usize);
        }
        self
    }

    /// Replays the run without one step, and without the steps that depended on it.
    fn without(&self, left_out: usize) -> Self {
        let mut run = Self::new(self.system);
        for (_, step) in self.delivered.iter().enumerate().filter(|(index, _)| *index != left_out) {
            if let Some(index) = run.pending.iter().position(|other| other == step) {
                run.deliver(index);
            }
        }
        run
    }

    fn shrunk(mut self) -> Self {
        let before = self.delivered.len();
        for index in (0..before).rev() {
            self = Some(self.without(index)).filter(Self::disagrees).unwrap_or(self);
        }
        if self.delivered.len() < before { self.shrunk() } else { self }
    }

    fn lines(&self) -> Vec<String> {
        let ByzantineSystem { machine, byzantine, strategy } = self.system;
        let mut lines =
            vec![format!("inputs {:?}; Byzantine {byzantine} ({strategy:?})", machine.inputs())];
        lines.extend(
            self.delivered.iter().map(|(to, from, msg)| format!("{to} receives {msg} from {from}")),
        );
        lines.extend(self.decisions().map(|(node, value)| format!("{node} has decided {value}")));
        lines
    }
}

fn assert_disagreement<M: ByzantineProtocol<Msg: Display>>(
    name: &str,
    (n, faulty): (usize, usize),
    make: impl Fn(Vec<Bit>, &mut Rng) -> M,
) {
    let failing = (0..20_000).filter_map(|seed| {
        let rng = &mut Rng::new(seed);
        let machine = make((0..n).map(|_| rng.below(2) as Bit).collect(), rng);
        let system = ByzantineSystem {
            machine,
            byzantine: pick_nodes(faulty, n, rng),
            strategy: ByzantineStrategy::Equivocation,
        };
        let run = Run::new(&system).run_randomly(rng);
        run.disagrees().then(|| run.shrunk().lines())
    });
    check_witness(name, &failing.take(4).min_by_key(Vec::len).expect(name));
}

/// Asserts that with one of three processes silent, every message arrives but no process decides.
fn assert_stalls(name: &str, machine: impl ByzantineProtocol<Msg: Display>) {
    let system = ByzantineSystem {
        machine,
        byzantine: NodeSet::first(1),
        strategy: ByzantineStrategy::Silence,
    };
    let run = Run::new(&system).run_randomly(&mut Rng::new(0));
    assert!(run.pending.is_empty() && run.decisions().count() == 0, "{name}");
    check_witness(name, &[run.lines(), vec!["no message is left".to_owned()]].concat());
}

fn log(inputs: Vec<Bit>, _: &mut Rng) -> Log {
    Log { pbft: Pbft::new(inputs, TIMEOUT), requests: 1 }
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn one_byzantine_node_too_many_breaks_agreement() {
    assert_disagreement("chained_f_2", (4, 2), chained);
    assert_disagreement("pbft_log_f_2", (4, 2), log);
    assert_disagreement("common_coin_f_2", (4, 2), common_coin);
    assert_disagreement("local_coin_f_2", (4, 2), |inputs, _| LocalCoin::new(inputs));
    assert_disagreement("rabin_f_2", (11, 2), rabin);
}

#[test]
fn three_processes_cannot_tolerate_one_byzantine_node() {
    assert_disagreement("chained_n_3", (3, 1), chained);
    assert_disagreement("pbft_log_n_3", (3, 1), log);
    assert_disagreement("common_coin_n_3", (3, 1), |inputs, rng| CommonCoin {
        tolerated: 1,
        ..common_coin(inputs, rng)
    });
    assert_disagreement("rabin_n_3", (3, 1), rabin);
    // With f = 1, the broadcast waits for 2f + 1 processes, which is all three.
    let mut machine = LocalCoin::new(vec![1; 3]);
    machine.broadcast.tolerated = 1;
    assert_stalls("local_coin_n_3", machine);
}
