//! Divides the replicas into groups that no partition of the run splits, so that each replica can
//! keep its position when a partition starts or heals.

use crate::cluster::record::Connectivity;
use machine::{NodeSet, Time};

/// The largest number of groups that several partitions may produce together.
const GROUPS_MAX: usize = 3;

/// Returns the groups from left to right. If the partitions of the whole run would need too many
/// groups, the run is divided into periods, and the groups are those of the period around `now`.
pub fn groups(changes: &[Connectivity], now: Time) -> Vec<NodeSet> {
    let mut groups = Vec::new();
    // The indices of the changes that `groups` accounts for.
    let mut period = 0..0;
    for (index, change) in changes.iter().enumerate() {
        let finer = split(&groups, &change.components);
        if !groups.is_empty() && finer.len() <= GROUPS_MAX.max(groups.len()) {
            groups = finer;
        } else if index == 0 || change.at <= now {
            // This change begins a new period.
            groups.clone_from(&change.components);
            period.start = index;
        } else {
            // The next period begins after `now`.
            break;
        }
        period.end = index + 1;
    }
    // Groups that share a side of some partition should be neighbours, so choose the rotation with
    // the fewest boundaries between sides over the period.
    let rotated = |by: usize| [&groups[by..], &groups[..by]].concat();
    let boundaries = |order: &Vec<NodeSet>| {
        let count = |change: &Connectivity| order.chunk_by(|a, b| change.joins(*a, *b)).count();
        changes[period.clone()].iter().map(count).sum::<usize>()
    };
    (0..groups.len().min(GROUPS_MAX)).map(rotated).min_by_key(boundaries).unwrap_or_default()
}

/// Splits each group along the sides of a partition.
fn split(groups: &[NodeSet], sides: &[NodeSet]) -> Vec<NodeSet> {
    let parts = groups.iter().flat_map(|group| sides.iter().map(|side| side.intersection(*group)));
    parts.filter(|part| !part.is_empty()).collect()
}

impl Connectivity {
    /// Returns true if two groups are on the same side.
    pub(super) fn joins(&self, a: NodeSet, b: NodeSet) -> bool {
        self.components.iter().any(|side| a.minus(*side).is_empty() && b.minus(*side).is_empty())
    }
}
