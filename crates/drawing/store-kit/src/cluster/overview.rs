//! The cluster as part of a larger picture.

use super::config::Run;
use super::draw::{large_cluster, replica_groups, server_node, strip};
use super::monitor::ClusterMonitor;
use super::report::ClusterReport;
use super::store::ObservableStore;
use diagram_kit::cast::Node;
use machine::NodeSet;
use scene::{Playback, Rect, Scene};

impl ClusterReport<'_> {
    /// Returns the groups of replicas that the run's partitions do not split, from left to right.
    pub fn replica_groups(&self) -> Vec<NodeSet> {
        replica_groups(&self.record.connectivity_changes, self.now)
    }
}

impl ClusterMonitor {
    /// Returns the replicas at the playhead as the cast draws them, without their names.
    pub fn server_nodes<S: ObservableStore>(&self, run: &Run<S>) -> Vec<Node<'static>> {
        self.with_view_input(run, 1.0, |input| {
            input.snapshot.all_servers().iter().map(|id| server_node(input, id, "")).collect()
        })
    }

    /// Returns the height that the strip of the clients' operations needs in a picture of this height.
    pub fn strip_height(&self, picture_height: f32) -> f32 {
        strip::height(self.snapshot().nodes.len() - self.snapshot().servers, picture_height)
    }

    /// Draws the strip of the clients' operations into `area`.
    pub fn draw_strip<S: ObservableStore>(
        &self,
        run: &Run<S>,
        (area, zoom): (Rect, f32),
        scene: &mut Scene,
    ) {
        self.with_view_input(run, zoom, |input| strip::draw(input, area, scene));
    }

    /// Draws the large cluster into `area`. The loop gesture applies to this drawing.
    pub fn draw_large_cluster<S: ObservableStore>(
        &mut self,
        run: &Run<S>,
        area: Rect,
        play: Playback<'_>,
        scene: &mut Scene,
    ) {
        self.layout =
            self.with_view_input(run, 1.0, |input| large_cluster::draw(input, area, play, scene));
    }
}
