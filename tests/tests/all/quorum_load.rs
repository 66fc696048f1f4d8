//! Compares the load of random quorum systems with that of an independent solver.

use consistency::analysis::quorum::{Capacity, optimal_strategy};
use machine::{NodeId, NodeSet};
use sim::Rng;
use suite::quorum_load::reference_load;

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
