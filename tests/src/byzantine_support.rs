//! Helpers for seed sweeps with Byzantine processes.

use machine::{NodeId, NodeSet, Time};
use protocols::byzantine::{ByzantineProtocol, ByzantineStrategy, ByzantineSystem};
use protocols::invariant::Invariants;
use sim::{Delay, Rng, Setup, World};

/// All Byzantine behaviours. The last is faulty only in protocols whose processes have locks to
/// deny.
pub const LIES: [ByzantineStrategy; 5] = [
    ByzantineStrategy::Silence,
    ByzantineStrategy::TwoFaces,
    ByzantineStrategy::DoubleVotes,
    ByzantineStrategy::Lateness,
    ByzantineStrategy::Denial,
];

/// Pairs each behaviour with 10,000 seeds, or with fewer in the quick checks.
pub fn trials(lies: &[ByzantineStrategy]) -> impl Iterator<Item = (ByzantineStrategy, u64)> {
    lies.iter().flat_map(|lie| crate::seeds::seeds(10_000).map(|seed| (*lie, seed)))
}

/// Picks `count` of `n` processes at random.
pub fn pick(count: usize, n: usize, rng: &mut Rng) -> NodeSet {
    let mut liars = NodeSet::default();
    while liars.len() < count {
        liars.insert(NodeId(rng.below(n as u32) as u8));
    }
    liars
}

/// Delays the messages of Byzantine processes by up to `most`, if their behaviour is `Lateness`.
pub fn delay<M: ByzantineProtocol>(setup: &mut Setup<ByzantineSystem<M>>, most: Time) {
    let ByzantineSystem { machine, liars, lie: ByzantineStrategy::Lateness } = &setup.machine
    else {
        return;
    };
    let n = machine.inputs().len();
    setup.network.delays.push(Delay::Uniform(Time::s(1), most));
    setup.network.kinds =
        (0..n * n).map(|link| liars.contains(NodeId((link / n) as u8)).into()).collect();
}

/// Returns a description of an invariant that the honest processes currently violate, if any.
pub fn fallen<M: ByzantineProtocol + Invariants>(
    among: &ByzantineSystem<M>,
    world: &World<ByzantineSystem<M>>,
) -> Option<String> {
    let honest = NodeSet::first(world.size()).minus(among.liars).iter();
    among.machine.first_violation(
        &honest.filter_map(|node| Some((node, world.state(node)?))).collect::<Vec<_>>(),
    )
}

/// Compares a run with `scripts/witnesses/NAME.txt` and returns its text. `UPDATE=1` rewrites the
/// file.
///
/// # Panics
/// Panics if the run and the file differ.
pub fn keep_witness(name: &str, lines: &[String]) -> String {
    let file = xtask::root().join(format!("tests/scripts/witnesses/{name}.txt"));
    let text = lines.join("\n") + "\n";
    if std::env::var_os("UPDATE").is_some() {
        std::fs::write(&file, &text).expect("a script is written");
    }
    assert_eq!(std::fs::read_to_string(file).expect("UPDATE=1 writes it"), text, "{name}");
    text
}
