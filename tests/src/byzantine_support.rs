//! Helpers for seed sweeps with Byzantine processes.

use machine::{NodeId, NodeSet, Time};
use protocols::byzantine::{ByzantineProtocol, ByzantineStrategy, ByzantineSystem};
use protocols::invariant::Invariants;
use sim::{Delay, Rng, Setup, World};

/// All Byzantine behaviours. With `Denial`, a process denies having seen votes, which is faulty
/// only in protocols whose processes lock on a value.
pub const STRATEGIES: [ByzantineStrategy; 5] = [
    ByzantineStrategy::Silence,
    ByzantineStrategy::Equivocation,
    ByzantineStrategy::DoubleVotes,
    ByzantineStrategy::Lateness,
    ByzantineStrategy::Denial,
];

/// Pairs each behaviour with 10,000 seeds, or with their sample.
pub fn trials(strategies: &[ByzantineStrategy]) -> impl Iterator<Item = (ByzantineStrategy, u64)> {
    strategies.iter().flat_map(|strategy| sampling::seeds(10_000).map(|seed| (*strategy, seed)))
}

/// Picks `count` of `n` processes at random.
pub fn pick_nodes(count: usize, n: usize, rng: &mut Rng) -> NodeSet {
    let mut nodes = NodeSet::default();
    while nodes.len() < count {
        nodes.insert(NodeId(rng.below(n as u32) as u8));
    }
    nodes
}

/// Delays the messages of Byzantine processes by up to `max_delay`, if their behaviour is
/// `Lateness`.
pub fn delay_late_senders<M: ByzantineProtocol>(
    setup: &mut Setup<ByzantineSystem<M>>,
    max_delay: Time,
) {
    let ByzantineSystem { machine, byzantine, strategy: ByzantineStrategy::Lateness } =
        &setup.machine
    else {
        return;
    };
    let n = machine.inputs().len();
    setup.network.delays.push(Delay::Uniform(Time::s(1), max_delay));
    // `kinds[from * n + to]` is a link's index into `delays`. Links from Byzantine senders use
    // delay 1, which was just added, and the others use delay 0.
    let sender = |link: usize| NodeId((link / n) as u8);
    setup.network.kinds =
        (0..n * n).map(|link| u8::from(byzantine.contains(sender(link)))).collect();
}

/// Returns a description of an invariant that the honest processes currently violate, if any.
pub fn first_violation<M: ByzantineProtocol + Invariants>(
    system: &ByzantineSystem<M>,
    world: &World<ByzantineSystem<M>>,
) -> Option<String> {
    let honest = NodeSet::first(world.size()).minus(system.byzantine).iter();
    system.machine.first_violation(
        &honest.filter_map(|node| Some((node, world.state(node)?))).collect::<Vec<_>>(),
    )
}

/// Compares a run with `scripts/witnesses/NAME.txt` and returns its text. `UPDATE=1` rewrites the
/// file.
///
/// # Panics
/// Panics if the run and the file differ.
pub fn check_witness(name: &str, lines: &[String]) -> String {
    let file = xtask::root().join(format!("tests/scripts/witnesses/{name}.txt"));
    let text = lines.join("\n") + "\n";
    if std::env::var_os("UPDATE").is_some() {
        std::fs::write(&file, &text).expect("the witness file is writable");
    }
    assert_eq!(std::fs::read_to_string(file).expect("UPDATE=1 writes it"), text, "{name}");
    text
}
