//! Random faults for seed sweeps.

use machine::{NodeId, Time};
use sim::{Input, Intervention, Rng};

/// Returns a random sequence of one-way link failures, two-way link failures and partitions. Each
/// heals before the next begins, and the last heals by `end`.
pub fn link_faults(rng: &mut Rng, servers: u8, end: Time) -> Vec<Input> {
    let mut inputs = Vec::new();
    let mut at = Time::ms(500);
    while at < end {
        let mut random_server = || NodeId(rng.below(servers.into()) as u8);
        let (a, b) = (random_server(), random_server());
        let fault = match rng.below(4) {
            0 => Intervention::CutOneWay(a, b),
            1 => Intervention::CutLink(a, b),
            _ => Intervention::Partition(vec![[a, b].into_iter().collect()]),
        };
        inputs.push(Input { at, intervention: fault });
        let duration_ms = 300 + rng.below(1_500);
        at += Time::ms(u64::from(duration_ms));
        inputs.push(Input { at: at.min(end), intervention: Intervention::Heal });
        let gap_ms = rng.below(500);
        at += Time::ms(u64::from(gap_ms));
    }
    inputs
}
