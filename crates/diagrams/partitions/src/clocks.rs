//! The log of the speeds of the nodes' clocks, which interventions change.

use super::cluster::Cluster;
use machine::{NodeId, NodeSet, Time};
use sim::World;

/// The speed of a correct clock, in percent.
pub const NORMAL: u16 = 100;

/// Each new speed of a node's clock, with the time of the first step after the change.
#[derive(Clone, Default)]
pub struct ClockLog(Vec<(Time, NodeId, u16)>);

impl ClockLog {
    /// Logs the speeds that have changed since the last call.
    pub fn update(&mut self, world: &World<Cluster>) {
        for node in NodeSet::first(world.size()).iter() {
            let percent = world.clock_percent(node);
            if percent != self.speed_at(node, Time::MAX) {
                self.0.push((world.now(), node, percent));
            }
        }
    }

    fn speed_at(&self, node: NodeId, time: Time) -> u16 {
        let last = self.0.iter().rfind(|(at, it, _)| *it == node && *at <= time);
        last.map_or(NORMAL, |(.., percent)| *percent)
    }

    /// Returns the speeds that a node's clock had during a period.
    pub fn speeds(&self, node: NodeId, (from, to): (Time, Time)) -> impl Iterator<Item = u16> {
        let changes =
            self.0.iter().filter(move |(at, it, _)| *it == node && (from..=to).contains(at));
        changes.map(|(.., percent)| *percent).chain([self.speed_at(node, from)])
    }
}
