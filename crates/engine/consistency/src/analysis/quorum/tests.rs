//! Tests the quorum measures against published results and independently computed values.

use super::*;

/// Returns all subsets of the first `nodes` nodes that have `size` members.
fn subsets(size: u32, nodes: u8) -> Vec<NodeSet> {
    let sets = (0u32..1 << nodes).filter(|set| set.count_ones() == size);
    sets.map(|set| (0..nodes).filter(|at| set >> at & 1 == 1).map(NodeId).collect()).collect()
}

fn majority(nodes: u8) -> Vec<NodeSet> {
    subsets(u32::from(nodes) / 2 + 1, nodes)
}

/// Returns the quorums of a square grid, each of which is one full row and one full column.
fn grid(side: u8) -> Vec<NodeSet> {
    let all = (0..side * side).map(|at| (at / side, at % side));
    let cross = |(row, column): (u8, u8)| {
        let is_in = |at: &u8| at / side == row || at % side == column;
        (0..side * side).filter(is_in).map(NodeId).collect()
    };
    all.map(cross).collect()
}

fn availability(quorums: &[NodeSet], nodes: u8) -> Availability {
    Availability::new(quorums, NodeSet::first(usize::from(nodes))).expect("few nodes")
}

/// Returns true if `found` matches a published value to three significant digits.
fn is_near(found: f64, published: f64) -> bool {
    (found / published - 1.0).abs() < 0.005
}

#[test]
fn failure_probabilities_match_independent_results() {
    let with_grids = [(grid(3), 9), (grid(4), 16)];
    let systems = [1, 3, 4, 5, 6, 7, 9].map(|nodes| (majority(nodes), nodes));
    let systems: Vec<_> = systems.into_iter().chain(with_grids).collect();
    for (fails, published) in [
        (
            0.001,
            [1.00e-3, 3.00e-6, 5.99e-6, 9.99e-9, 2.00e-8, 3.49e-11, 1.26e-13, 4.78e-8, 4.85e-10],
        ),
        (0.01, [1.00e-2, 2.98e-4, 5.92e-4, 9.85e-6, 1.96e-5, 3.42e-7, 1.22e-8, 4.63e-5, 4.57e-6]),
        (0.05, [5.00e-2, 7.25e-3, 1.40e-2, 1.16e-3, 2.23e-3, 1.94e-4, 3.32e-5, 5.01e-3, 2.19e-3]),
        (0.1, [1.00e-1, 2.80e-2, 5.23e-2, 8.56e-3, 1.59e-2, 2.73e-3, 8.91e-4, 3.33e-2, 2.49e-2]),
    ] {
        for ((quorums, nodes), published) in systems.iter().zip(published) {
            let found = availability(quorums, *nodes).failure_probability(|_| fails);
            assert!(
                is_near(found, published),
                "{nodes} nodes, p = {fails}: {found}, not {published}"
            );
        }
    }
    let sixteen = availability(&majority(16), 16);
    assert!(is_near(sixteen.failure_probability(|_| 0.01), 1.20e-12));
    assert!(is_near(sixteen.failure_probability(|_| 0.1), 6.13e-5));
    // Flexible quorums make writes more available and elections less available.
    assert!(is_near(availability(&subsets(2, 5), 5).failure_probability(|_| 0.01), 4.96e-8));
    assert!(is_near(availability(&subsets(4, 5), 5).failure_probability(|_| 0.01), 9.80e-4));
}

#[test]
fn nodes_may_have_different_failure_probabilities() {
    let either = availability(&subsets(1, 2), 2);
    let fails = |node: NodeId| [0.5, 0.25][node.index()];
    assert!((either.failure_probability(fails) - 0.125).abs() < 1e-15);
}

#[test]
fn resilience_is_one_less_than_the_smallest_blocking_set() {
    let resilience = |quorums: &[NodeSet], nodes| availability(quorums, nodes).resilience();
    assert_eq!([3, 4, 5, 6, 7].map(|nodes| resilience(&majority(nodes), nodes)), [1, 1, 2, 2, 3]);
    // Three failures on a diagonal break every row.
    assert_eq!(resilience(&grid(3), 9), 2);
    assert_eq!(resilience(&subsets(5, 5), 5), 0);
    assert!(Availability::new(&[], NodeSet::first(21)).is_none());
}

#[test]
fn load_is_that_of_naor_and_wool() {
    let one = |_| Capacity::default();
    for (quorums, expected) in [
        (majority(3), 2.0 / 3.0),
        (majority(5), 3.0 / 5.0),
        (majority(7), 4.0 / 7.0),
        (grid(3), 5.0 / 9.0),
        (grid(4), 7.0 / 16.0),
        (grid(5), 9.0 / 25.0),
    ] {
        let found = optimal_strategy(&quorums, &quorums, 0.5, one);
        assert!((found.load - expected).abs() < 1e-9, "{} quorums: {found:?}", quorums.len());
        for strategy in [found.reads, found.writes] {
            assert!((strategy.iter().map(|(_, share)| share).sum::<f64>() - 1.0).abs() < 1e-9);
        }
    }
    // Read-one spreads the load over five nodes, but write-all loads every node.
    let reads_only = optimal_strategy(&subsets(1, 5), &subsets(5, 5), 1.0, one);
    assert!((reads_only.load - 0.2).abs() < 1e-9 && reads_only.writes.is_empty());
    assert!((optimal_strategy(&subsets(1, 5), &subsets(5, 5), 0.5, one).load - 0.6).abs() < 1e-9);
}

#[test]
fn capacities_are_counted() {
    // Two rows of a grid as read quorums, a column each for writes; the second row is twice as fast.
    let set = |nodes: [u8; 2]| nodes.map(NodeId).into_iter().collect::<NodeSet>();
    let (reads, writes) = ([set([0, 1]), set([2, 3])], [[0, 2], [0, 3], [1, 2], [1, 3]].map(set));
    let capacity = |node: NodeId| {
        let reads = if node.0 < 2 { 100.0 } else { 200.0 };
        Capacity { reads, writes: reads }
    };
    let found = optimal_strategy(&reads, &writes, 1.0, capacity);
    assert!((found.capacity() - 300.0).abs() < 1e-6, "{found:?}");
    // Each write uses one node of each row, so the two slower nodes limit the system to 200 per
    // second.
    assert!((optimal_strategy(&reads, &writes, 0.0, capacity).capacity() - 200.0).abs() < 1e-6);
}

#[test]
fn the_fastest_quorum_needs_only_the_near_nodes() {
    let distance = |node: NodeId| [1, 75, 74, 229, 165][node.index()];
    assert_eq!(fastest_quorum(&majority(5), distance).map(|(_, far)| far), Some(75));
    assert_eq!(fastest_quorum(&[], distance), None);
}

#[test]
fn very_unequal_capacities_give_a_strategy_that_reaches_its_load() {
    let sizes = [1e-15, 1e-6, 1.0, 3.0, 1e4, 1e9, 1e18];
    for (case, share) in (0..7_usize.pow(4)).zip([0.5, 0.9, 0.01].into_iter().cycle()) {
        let size = |at: u32| sizes[case / 7_usize.pow(at % 4) % 7];
        let capacity = |node: NodeId| Capacity {
            reads: size(node.0.into()),
            writes: size(u32::from(node.0) + case as u32 % 2),
        };
        let found = optimal_strategy(&subsets(2, 4), &subsets(3, 4), share, capacity);
        let sum = |of: &[(NodeSet, f64)], node: Option<NodeId>| {
            of.iter()
                .filter(|it| node.is_none_or(|node| it.0.contains(node)))
                .map(|it| it.1)
                .sum::<f64>()
        };
        assert!(
            is_near(sum(&found.reads, None), 1.0) && is_near(sum(&found.writes, None), 1.0),
            "{case}: {found:?}"
        );
        let load = |node| {
            share * sum(&found.reads, Some(node)) / capacity(node).reads
                + (1.0 - share) * sum(&found.writes, Some(node)) / capacity(node).writes
        };
        assert!(
            is_near((0..4).map(NodeId).map(load).fold(0.0, f64::max), found.load),
            "{case}: {found:?}"
        );
    }
}
