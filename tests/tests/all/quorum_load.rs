//! Compares the load of random quorum systems with the textbook linear program, solved by an
//! independent solver (Naor & Wool 1998, definition 3.2, extended with read fractions and
//! capacities).

use consistency::analysis::quorum::{Capacity, optimal_strategy};
use machine::{NodeId, NodeSet};
use microlp::{ComparisonOp, OptimizationDirection, Problem};
use sim::Rng;

#[test]
fn load_matches_an_independent_solver() {
    let mut rng = Rng::new(1998);
    for round in 0..400 {
        let nodes = 2 + rng.below(6);
        let mut quorums = || -> Vec<NodeSet> {
            let set = |rng: &mut Rng| {
                let members = (0..nodes as u8).map(NodeId).filter(|_| rng.below(2) == 0);
                let mut set: NodeSet = members.collect();
                set.insert(NodeId(rng.below(nodes) as u8));
                set
            };
            (0..=rng.below(8)).map(|_| set(&mut rng)).collect()
        };
        let (reads, writes) = (quorums(), quorums());
        let read_share = f64::from(rng.below(11)) / 10.0;
        let capacities: Vec<Capacity> = (0..nodes)
            .map(|_| [1 + rng.below(9), 1 + rng.below(9)].map(f64::from))
            .map(|[reads, writes]| Capacity { reads, writes })
            .collect();
        let actual =
            optimal_strategy(&reads, &writes, read_share, |node| capacities[node.index()]).load;
        let expected = reference_load(&reads, &writes, read_share, &capacities);
        assert!((actual - expected).abs() < 1e-7, "{round}: {actual}, not {expected}");
    }
}

/// Returns the load of the busiest node, minimized over all probability distributions on quorums.
fn reference_load(
    reads: &[NodeSet],
    writes: &[NodeSet],
    read_share: f64,
    capacities: &[Capacity],
) -> f64 {
    let mut problem = Problem::new(OptimizationDirection::Minimize);
    let busiest = problem.add_var(1.0, (0.0, f64::INFINITY));
    let mut weights = |quorums: &[NodeSet]| -> Vec<_> {
        let weights: Vec<_> = quorums.iter().map(|_| problem.add_var(0.0, (0.0, 1.0))).collect();
        let sum = weights.iter().map(|&weight| (weight, 1.0));
        problem.add_constraint(sum.collect::<Vec<_>>(), ComparisonOp::Eq, 1.0);
        weights
    };
    let (read, write) = (weights(reads), weights(writes));
    for (node, capacity) in (0..).map(NodeId).zip(capacities) {
        let load_terms = |quorums: &[NodeSet], weights: &[_], work: f64| -> Vec<_> {
            let containing = quorums.iter().zip(weights).filter(|(set, _)| set.contains(node));
            containing.map(|(_, &weight)| (weight, work)).collect()
        };
        let mut work = load_terms(reads, &read, read_share / capacity.reads);
        work.extend(load_terms(writes, &write, (1.0 - read_share) / capacity.writes));
        work.push((busiest, -1.0));
        problem.add_constraint(work, ComparisonOp::Le, 0.0);
    }
    problem.solve().expect("a bounded program").objective()
}
