//! The cluster as part of a larger picture.

use super::config::Run;
use super::draw::large_cluster;
use super::monitor::ClusterMonitor;
use super::store::ObservableStore;
use scene::{Rect, Scene};

impl ClusterMonitor {
    /// Draws the large cluster into `area`. The loop gesture applies to this drawing.
    pub fn draw_large_cluster<S: ObservableStore>(
        &mut self,
        run: &Run<S>,
        area: Rect,
        scene: &mut Scene,
    ) {
        self.layout =
            self.with_view_input(run, 1.0, |input| large_cluster::draw(input, area, scene));
    }
}
