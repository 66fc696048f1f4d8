//! The *preview*: a short run of one protocol, which the main picture sketches beside the map.
//!
//! A protocol of the workbench runs its own example, and `cluster` runs the others. A preview is no
//! part of the link's run. It plays once while the playhead passes through the route.

mod cluster;
mod labels;

use crate::focus::Settings;
use crate::map::{Layer, MapNode};
use crate::overview::Overview;
use crate::path::reaches;
use crate::route::{Route, applies};
use diagram_kit::sketch::EVENTS_MAX;
use figure::run::Run as _;
use figure::sketch::{Sheet, Sketch};
use i18n::tr;
use layers_workbench::{Workbench, build_run, node_count};
use machine::Time;

/// The largest number of nodes that are legible beside the map.
const NODES_MAX: u64 = 4;

/// The recorded run of one protocol.
pub struct Preview {
    /// The protocol.
    pub protocol: &'static MapNode,
    /// The message key of a sentence about the run's requests and faults.
    pub situation: &'static str,
    /// The run.
    pub sheet: Sheet,
    /// Times of the run, each with the milliseconds of playback before it.
    pace: Vec<(Time, u32)>,
}

impl Preview {
    /// Runs the selected protocol. Without one, it runs the first protocol of the main picture that
    /// works under the assumptions, and prefers those to which the route leads.
    pub fn choose(params: &Settings, route: &Route) -> Option<Self> {
        let start = route.nodes[0];
        if start.layer == Layer::Implementation {
            return Self::of(params, start);
        }
        let [.., mut protocols] = Overview::new(params, start, usize::MAX).columns;
        protocols.retain(|it| applies(params, it));
        let reached = protocols.iter().filter(|it| reaches(start, it));
        reached.chain(&protocols).find_map(|it| Self::of(params, it))
    }

    fn of(params: &Settings, protocol: &'static MapNode) -> Option<Self> {
        let (situation, sketch) = cluster::record(protocol.id, params.values.losses)
            .or_else(|| record_example(params, protocol))?;
        let sheet = Sheet { runs: vec![(String::new(), sketch)], ..Sheet::default() };
        let pace = sheet.pace(sheet.outcome_time());
        Some(Self { protocol, situation, sheet, pace })
    }

    /// Returns the time of the run after a share of its playback, from 0 to 1.
    pub fn time_at(&self, share: f64) -> Time {
        let (end, total) = self.pace.last().copied().unwrap_or_default();
        let elapsed = (share * f64::from(total)) as u32;
        let interval = self.pace.array_windows().find(|[_, (_, until)]| elapsed < *until);
        interval.map_or(end, |&[(from, since), (to, until)]| {
            from + (to - from) * u64::from(elapsed - since) / u64::from(until - since)
        })
    }
}

/// Records a protocol's example, if it is a small run on the workbench.
fn record_example(params: &Settings, protocol: &MapNode) -> Option<(&'static str, Sketch)> {
    let params =
        protocol.run.starts_with("layers?").then(|| params.values.for_example(protocol.run));
    let params = params.filter(|it| node_count(it) <= NODES_MAX)?;
    let mut run = build_run(&params, Vec::new(), EVENTS_MAX);
    while run.work(EVENTS_MAX as u32) {}
    let situation = if run.setup().machine.byzantine().is_empty() {
        tr!(const "Every node follows the protocol.")
    } else {
        tr!(const "The node with horns is Byzantine.")
    };
    Some((
        situation,
        Workbench { params: &params, run: &run, now: run.end() }
            .sketch(figure::sketch::Detail::Full),
    ))
}
