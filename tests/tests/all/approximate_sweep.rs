//! Tests approximate agreement with Byzantine processes. The outputs are close together and within
//! the range of the honest inputs. With one Byzantine process too many, this can fail.

use machine::{NodeId, NodeSet, Time};
use protocols::byzantine::approximate::{ApproximateAgreement, EPSILON, INPUT_MAX};
use protocols::byzantine::{ByzantineStrategy, ByzantineSystem};
use sim::{Delay, Network, Rng, Setup, World};

/// Returns the inputs and outputs of the honest processes, and any violated invariant.
fn run(n: usize, faulty: usize, seed: u64) -> (Vec<u32>, Vec<u32>, Option<String>) {
    let mut rng = Rng::new(seed);
    let values: Vec<u32> = (0..n).map(|_| rng.below(INPUT_MAX / 2) + INPUT_MAX / 4).collect();
    let strategy =
        [ByzantineStrategy::Silence, ByzantineStrategy::Equivocation, ByzantineStrategy::Denial]
            [rng.below(3) as usize];
    let byzantine = NodeSet::first(faulty);
    let machine =
        ByzantineSystem { machine: ApproximateAgreement::new(values.clone()), byzantine, strategy };
    let delay = Delay::Exponential { floor: Time::ms(10), mean: Time::s(1) };
    let setup = Setup::new(machine, n, seed, Network::uniform(delay));
    let mut world = World::new(&setup, &mut ());
    world.run(&setup, Time::s(1_000), &mut ());
    let honest = || NodeSet::first(n).minus(byzantine).iter();
    let output = |node: NodeId| {
        world.state(node).filter(|state| state.is_done()).map(|state| state.now.value)
    };
    (
        honest().map(|node| values[node.index()]).collect(),
        honest().filter_map(output).collect(),
        suite::byzantine_support::first_violation(&setup.machine, &world),
    )
}

fn range(values: &[u32]) -> (u32, u32) {
    (values.iter().copied().min().unwrap_or(0), values.iter().copied().max().unwrap_or(0))
}

#[test]
fn outputs_are_close_together_and_within_the_input_range() {
    for (seed, (n, faulty)) in (0..1_000).zip([(6, 1), (11, 2), (4, 0), (8, 1)].into_iter().cycle())
    {
        let (inputs, outputs, violation) = run(n, faulty, seed);
        assert_eq!(violation, None, "seed {seed}");
        assert_eq!(outputs.len(), inputs.len(), "seed {seed}: every honest process terminates");
        let ((min_input, max_input), (low, high)) = (range(&inputs), range(&outputs));
        assert!(high - low <= EPSILON, "seed {seed}: {outputs:?}");
        assert!(min_input <= low && high <= max_input, "seed {seed}: {inputs:?} to {outputs:?}");
    }
}

#[test]
fn outputs_can_diverge_with_one_byzantine_process_too_many() {
    let diverges = |seed: &u64| {
        let (_, outputs, violation) = run(6, 2, *seed);
        let (low, high) = range(&outputs);
        high - low > EPSILON && violation.is_some()
    };
    assert!((0..200).filter(diverges).count() > 0);
}
