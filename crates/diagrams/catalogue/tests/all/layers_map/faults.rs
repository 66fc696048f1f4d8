//! Derives the worst faults of a seeded run from the assumptions of the map.

use machine::{NodeId, NodeSet, Time};
use sim::{Input, Intervention, Rng};

/// The step at which the last partition heals and the last pause ends.
pub const RECOVERY: u64 = 16;

/// The faults that a combination of assumptions allows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[expect(clippy::struct_excessive_bools, reason = "each field is a switch of the map")]
pub struct Model {
    pub asynchrony: bool,
    pub losses: bool,
    pub drift: bool,
    pub crashes: bool,
    pub byzantine: bool,
    /// Of n processes, f may be faulty if n > k f.
    pub k: usize,
}

/// The size of a system, and the numbers of its faulty processes.
#[derive(Clone, Copy, Debug)]
pub struct Cluster {
    pub n: usize,
    pub byzantine: usize,
    pub crashes: usize,
}

impl Model {
    /// Returns a system with n = k f + 1, which is exactly at the bound. The seed divides the f
    /// faults between Byzantine nodes and crashes.
    pub fn cluster(self, seed: u64) -> Cluster {
        if !self.crashes && !self.byzantine {
            return Cluster { n: 5, byzantine: 0, crashes: 0 };
        }
        let f = match self.k {
            1 => 4,
            2 => 2,
            3 => 1 + seed as usize % 2,
            _ => 1,
        };
        let crashes = match (self.crashes, self.byzantine) {
            (true, true) => seed as usize / 2 % (f + 1),
            (true, false) => f,
            (false, _) => 0,
        };
        Cluster { n: self.k * f + 1, byzantine: f - crashes, crashes }
    }

    /// Returns the crashes, pauses and partitions of a run. The nodes in `spared` do not crash.
    pub fn inputs(self, cluster: Cluster, spared: NodeSet, step: Time, seed: u64) -> Vec<Input> {
        let (mut rng, mut inputs) = (Rng::new(seed), Vec::new());
        let mut add = |at, intervention| inputs.push(Input { at, intervention });
        let all = NodeSet::first(cluster.n);
        let mut up: Vec<NodeId> = all.minus(spared).iter().collect();
        for _ in 0..cluster.crashes {
            let victim = up.remove(rng.below(up.len() as u32) as usize);
            // The last messages of a crashing process reach only some receivers.
            let at = step * u64::from(rng.below(12)) / 4;
            for to in all.without(victim).iter().filter(|_| rng.below(2) == 0) {
                add(at, Intervention::CutOneWay(victim, to));
            }
            add(at + step / 2, Intervention::Crash(victim));
        }
        if self.asynchrony && !has_adversary(seed) {
            up.extend(spared.iter());
            let slow = up[rng.below(up.len() as u32) as usize];
            add(step, Intervention::Pause(slow));
            add(step * RECOVERY, Intervention::Resume(slow));
        }
        if self.losses {
            for at in (0..RECOVERY).step_by(2) {
                let bits = 1 + rng.below((1 << cluster.n) - 2);
                let side = all.iter().filter(|node| bits >> node.0 & 1 == 1).collect();
                add(step * at + step / 10, Intervention::Partition(vec![side]));
                add(step * (at + 2), Intervention::Heal);
            }
        }
        inputs.sort_by_key(|input| input.at);
        inputs
    }
}

/// Returns true if an adversary orders the messages of this seed's asynchronous runs.
pub fn has_adversary(seed: u64) -> bool {
    seed.is_multiple_of(3)
}
