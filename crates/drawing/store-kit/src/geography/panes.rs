//! The views that the diagrams with a world map share.

use super::{Map, MapView, Regions};
use crate::cluster::param_groups::Pace;
use crate::cluster::{ClusterDiagram, DrawContext, shared_view};
use figure::View;
use i18n::tr;
use params::WithTexts;
use scene::{Rect, Scene};

/// The tab of the world map.
pub const MAP_VIEW: View = View::new("map", tr!(const "Map")).with_tab().about(tr!(
    const "The arrows are the messages that your last request waited for. Select a region to \
           move a replica, the leader or your client."
));

/// The tab of the messages.
pub const MESSAGES_VIEW: View = crate::cluster::VIEWS[1];

/// Draws the world map into `area`, with a mark on the region `better_leader`. If a region has no
/// coordinates, the shared view of the cluster replaces the map.
pub fn draw_map<S, C: ClusterDiagram<Params = WithTexts<S, Regions>>>(
    context: &mut DrawContext<'_, C>,
    map: &Map,
    better_leader: Option<usize>,
    (area, zoom): (Rect, f32),
    scene: &mut Scene,
) {
    let (sites, run, monitor) = (context.params.texts.sites(), context.run, &*context.monitor);
    let shows_latency = C::MAP_SHOWS_LATENCY;
    let is_scripted = C::config(context.params).clients.pace == Pace::Manual;
    let view = MapView { sites, run, monitor, map, shows_latency, is_scripted, better_leader };
    if !view.draw(area, context.play, scene) {
        context.draw_view(shared_view::CLUSTER, area, zoom, scene);
    }
}
