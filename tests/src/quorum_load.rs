//! The load of a quorum system as the textbook linear program, solved by an independent solver
//! (Naor & Wool 1998, definition 3.2, extended with read fractions and capacities).

use consistency::analysis::quorum::Capacity;
use machine::{NodeId, NodeSet};
use microlp::{ComparisonOp, OptimizationDirection, Problem};

/// Returns the load of the busiest node, minimized over all probability distributions on quorums.
#[must_use]
pub fn reference_load(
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
    let outcome = problem.solve().expect("a bounded program");
    outcome.into_solution().expect("a solution").objective()
}
