//! Adds the scheduled pause of replica A to the run.

use super::diagram::Store;
use machine::{NodeId, Time};
use sim::{Input, Intervention, PlannedIntervention};
use store_kit::cluster::{ClusterConfig, Run};

/// The time at which the scheduled pause begins.
pub const START: Time = Time::ms(800);

/// The replica that is paused.
pub const REPLICA: NodeId = NodeId(0);

/// Builds a run in which replica A is paused for `pause`, unless that duration is zero.
pub fn build_run(
    config: &ClusterConfig<'_, Store>,
    pause: Time,
    inputs: Vec<Input>,
    events: u64,
) -> Run<Store> {
    if pause == Time::ZERO {
        return config.run(inputs, events);
    }
    let plan = vec![
        PlannedIntervention { at: START, choose: |_, _| vec![Intervention::Pause(REPLICA)] },
        PlannedIntervention {
            at: START + pause,
            choose: |_, _| vec![Intervention::Resume(REPLICA)],
        },
    ];
    // The timeline finds the lease check among the messages from before the pause.
    let trail_min = pause + Time::s(2);
    config.run_with_plan(inputs, events, plan, trail_min)
}
