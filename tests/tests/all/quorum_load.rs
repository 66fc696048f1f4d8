//! Compares the load of random quorum systems with the textbook linear program, solved by an
//! independent solver (Naor & Wool 1998, definition 3.2, extended with read fractions and
//! capacities).

use check::analysis::quorum::{Capacity, optimal_strategy};
use machine::{NodeId, NodeSet};
use microlp::{ComparisonOp, OptimizationDirection, Problem};
use sim::Rng;

#[test]
fn load_is_what_another_solver_finds() {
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
        let share = f64::from(rng.below(11)) / 10.0;
        let can: Vec<Capacity> = (0..nodes)
            .map(|_| [1 + rng.below(9), 1 + rng.below(9)].map(f64::from))
            .map(|[reads, writes]| Capacity { reads, writes })
            .collect();
        let found = optimal_strategy(&reads, &writes, share, |node| can[node.index()]).load;
        let expected = reference(&reads, &writes, share, &can);
        assert!((found - expected).abs() < 1e-7, "{round}: {found}, not {expected}");
    }
}

/// The least share of its time that the busiest node works, over all ways to choose quorums.
fn reference(reads: &[NodeSet], writes: &[NodeSet], share: f64, can: &[Capacity]) -> f64 {
    let mut problem = Problem::new(OptimizationDirection::Minimize);
    let busiest = problem.add_var(1.0, (0.0, f64::INFINITY));
    let mut chances = |quorums: &[NodeSet]| -> Vec<_> {
        let chances: Vec<_> = quorums.iter().map(|_| problem.add_var(0.0, (0.0, 1.0))).collect();
        let sum = chances.iter().map(|&chance| (chance, 1.0));
        problem.add_constraint(sum.collect::<Vec<_>>(), ComparisonOp::Eq, 1.0);
        chances
    };
    let (read, write) = (chances(reads), chances(writes));
    for (node, can) in (0..).map(NodeId).zip(can) {
        let of = |quorums: &[NodeSet], chances: &[_], work: f64| -> Vec<_> {
            let with = quorums.iter().zip(chances).filter(|(set, _)| set.contains(node));
            with.map(|(_, &chance)| (chance, work)).collect()
        };
        let mut work = of(reads, &read, share / can.reads);
        work.extend(of(writes, &write, (1.0 - share) / can.writes));
        work.push((busiest, -1.0));
        problem.add_constraint(work, ComparisonOp::Le, 0.0);
    }
    problem.solve().expect("a bounded program").objective()
}
