//! Short counterexamples for the protocols that have no finite model, kept in `scripts/witnesses/`.
//!
//! Each is the shortest of several failing schedules, shrunk until no step can be removed. Unlike
//! the model checker's counterexamples, it is not known to be the shortest possible.

use super::{PATIENCE, chained, common_coin, dealt};
use machine::{Effect, Effects, Event, Machine, NodeId, NodeSet};
use protocols::byzantine::common_coin::CommonCoin;
use protocols::byzantine::local_coin::LocalCoin;
use protocols::byzantine::pbft::Pbft;
use protocols::byzantine::pbft::log::Log;
use protocols::byzantine::{ByzantineProtocol, ByzantineStrategy, ByzantineSystem};
use protocols::consensus::Bit;
use sim::Rng;
use std::fmt::Display;
use suite::byzantine_support::{keep_witness, pick};

/// Receiver, sender, message.
type Step<M> = (NodeId, NodeId, <M as Machine>::Msg);

/// A run in which no timer runs out, and no process gets to toss a coin of its own.
struct Run<'a, M: ByzantineProtocol> {
    among: &'a ByzantineSystem<M>,
    states: Vec<M::State>,
    pending: Vec<Step<M>>,
    taken: Vec<Step<M>>,
}

impl<'a, M: ByzantineProtocol<Msg: Display>> Run<'a, M> {
    fn new(among: &'a ByzantineSystem<M>) -> Self {
        let mut run = Self { among, states: Vec::new(), pending: Vec::new(), taken: Vec::new() };
        for node in NodeSet::first(among.machine.inputs().len()).iter() {
            let mut out = Effects::default();
            run.states.push(among.boot(node, M::Disk::default(), &mut out));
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

    fn deliver(&mut self, at: usize) {
        let ((to, from, msg), mut out) = (self.pending.remove(at), Effects::default());
        self.taken.push((to, from, msg.clone()));
        self.among.step(to, &mut self.states[to.index()], Event::Message { from, msg }, &mut out);
        self.send(to, out);
    }

    fn decisions(&self) -> impl Iterator<Item = (NodeId, Bit)> {
        let honest = NodeSet::first(self.states.len()).minus(self.among.liars).iter();
        honest.filter_map(|node| Some((node, M::decision(&self.states[node.index()])?)))
    }

    fn disagrees(&self) -> bool {
        [0, 1].iter().all(|value| self.decisions().any(|it| it.1 == *value))
    }

    /// Delivers messages at random, until none is left or two disagree.
    fn at_random(mut self, rng: &mut Rng) -> Self {
        while !self.pending.is_empty() && !self.disagrees() && self.taken.len() < 1_000 {
            self.deliver(rng.below(self.pending.len() as u32) as usize);
        }
        self
    }

    /// The run without one step, and without those that it made possible.
    fn without(&self, left_out: usize) -> Self {
        let mut run = Self::new(self.among);
        for (_, step) in self.taken.iter().enumerate().filter(|(at, _)| *at != left_out) {
            if let Some(at) = run.pending.iter().position(|other| other == step) {
                run.deliver(at);
            }
        }
        run
    }

    fn shrunk(mut self) -> Self {
        let before = self.taken.len();
        for at in (0..before).rev() {
            self = Some(self.without(at)).filter(Self::disagrees).unwrap_or(self);
        }
        if self.taken.len() < before { self.shrunk() } else { self }
    }

    fn lines(&self) -> Vec<String> {
        let ByzantineSystem { machine, liars, lie } = self.among;
        let mut lines = vec![format!("inputs {:?}; liars {liars} ({lie:?})", machine.inputs())];
        lines.extend(
            self.taken.iter().map(|(to, from, msg)| format!("{to} receives {msg} from {from}")),
        );
        lines.extend(self.decisions().map(|(node, value)| format!("{node} has decided {value}")));
        lines
    }
}

fn disagrees<M: ByzantineProtocol<Msg: Display>>(
    name: &str,
    (n, liars): (usize, usize),
    make: impl Fn(Vec<Bit>, &mut Rng) -> M,
) {
    let failing = (0..20_000).filter_map(|seed| {
        let rng = &mut Rng::new(seed);
        let machine = make((0..n).map(|_| rng.below(2) as Bit).collect(), rng);
        let among = ByzantineSystem {
            machine,
            liars: pick(liars, n, rng),
            lie: ByzantineStrategy::TwoFaces,
        };
        let run = Run::new(&among).at_random(rng);
        run.disagrees().then(|| run.shrunk().lines())
    });
    keep_witness(name, &failing.take(4).min_by_key(Vec::len).expect(name));
}

/// With one of three silent, every message arrives and nobody decides.
fn stalls(name: &str, machine: impl ByzantineProtocol<Msg: Display>) {
    let among =
        ByzantineSystem { machine, liars: NodeSet::first(1), lie: ByzantineStrategy::Silence };
    let run = Run::new(&among).at_random(&mut Rng::new(0));
    assert!(run.pending.is_empty() && run.decisions().count() == 0, "{name}");
    keep_witness(name, &[run.lines(), vec!["no message is left".to_owned()]].concat());
}

fn log(inputs: Vec<Bit>, _: &mut Rng) -> Log {
    Log { pbft: Pbft::new(inputs, PATIENCE), requests: 1 }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn one_liar_too_many() {
    disagrees("chained_f_2", (4, 2), chained);
    disagrees("pbft_log_f_2", (4, 2), log);
    disagrees("common_coin_f_2", (4, 2), common_coin);
    disagrees("local_coin_f_2", (4, 2), |inputs, _| LocalCoin::new(inputs));
    disagrees("rabin_f_2", (11, 2), dealt);
}

#[test]
fn one_liar_among_three() {
    disagrees("chained_n_3", (3, 1), chained);
    disagrees("pbft_log_n_3", (3, 1), log);
    disagrees("common_coin_n_3", (3, 1), |inputs, rng| CommonCoin {
        tolerated: 1,
        ..common_coin(inputs, rng)
    });
    disagrees("rabin_n_3", (3, 1), dealt);
    // Set up for one liar, its broadcast waits for 2f + 1, which is all.
    let mut careful = LocalCoin::new(vec![1; 3]);
    careful.broadcast.tolerated = 1;
    stalls("local_coin_n_3", careful);
}
