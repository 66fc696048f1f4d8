//! Tests approximate agreement with Byzantine processes. The outputs are close together and within
//! the range of the honest inputs. With one Byzantine process too many, this can fail.

use machine::{NodeId, NodeSet, Time};
use protocols::byzantine::approximate::{ApproximateAgreement, CLOSE, MOST};
use protocols::byzantine::{ByzantineStrategy, ByzantineSystem};
use sim::{Delay, Network, Rng, Setup, World};

/// What honest processes began with, what they ended with, and the invariant that fell.
fn run(n: usize, liars: usize, seed: u64) -> (Vec<u32>, Vec<u32>, Option<String>) {
    let mut rng = Rng::new(seed);
    let values: Vec<u32> = (0..n).map(|_| rng.below(MOST / 2) + MOST / 4).collect();
    let lie = [ByzantineStrategy::Silence, ByzantineStrategy::TwoFaces, ByzantineStrategy::Denial]
        [rng.below(3) as usize];
    let liars = NodeSet::first(liars);
    let machine =
        ByzantineSystem { machine: ApproximateAgreement::new(values.clone()), liars, lie };
    let delay = Delay::Exponential { floor: Time::ms(10), mean: Time::s(1) };
    let setup = Setup::new(machine, n, seed, Network::uniform(delay));
    let mut world = World::new(&setup, &mut ());
    world.run(&setup, Time::s(1_000), &mut ());
    let honest = || NodeSet::first(n).minus(liars).iter();
    let ended =
        |node: NodeId| world.state(node).filter(|state| state.is_done()).map(|it| it.now.value);
    (
        honest().map(|at| values[at.index()]).collect(),
        honest().filter_map(ended).collect(),
        suite::byzantine_support::fallen(&setup.machine, &world),
    )
}

fn range(values: &[u32]) -> (u32, u32) {
    (values.iter().copied().min().unwrap_or(0), values.iter().copied().max().unwrap_or(0))
}

#[test]
fn all_end_close_to_each_other_and_between_what_they_began_with() {
    for (seed, (n, liars)) in (0..1_000).zip([(6, 1), (11, 2), (4, 0), (8, 1)].into_iter().cycle())
    {
        let (began, ended, fallen) = run(n, liars, seed);
        assert_eq!(fallen, None, "seed {seed}");
        assert_eq!(ended.len(), began.len(), "seed {seed}: all end");
        let ((least, most), (low, high)) = (range(&began), range(&ended));
        assert!(high - low <= CLOSE, "seed {seed}: {ended:?}");
        assert!(least <= low && high <= most, "seed {seed}: {began:?} to {ended:?}");
    }
}

#[test]
fn with_a_liar_too_many_they_need_not() {
    let apart = |seed: &u64| {
        let (_, ended, fallen) = run(6, 2, *seed);
        let (low, high) = range(&ended);
        high - low > CLOSE && fallen.is_some()
    };
    assert!((0..200).filter(apart).count() > 0);
}
