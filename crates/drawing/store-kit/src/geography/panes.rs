//! The layout that puts a diagram's own chart next to the world map and a view of the cluster.

use super::{Map, MapView, Regions};
use crate::cluster::param_groups::Pace;
use crate::cluster::{ClusterDiagram, DrawContext, shared_view};
use figure::{Frame, View};
use i18n::tr;
use params::WithTexts;
use scene::{Point, Rect, Scene, Style, Token};

/// The tab of the world map.
pub const MAP_VIEW: View = View::new("map", tr!(const "Map")).with_tab().about(tr!(
    const "The arrows are the messages that your last request waited for. Select a region to \
           move a replica, the leader or your client."
));

/// The tab of the messages.
pub const MESSAGES_VIEW: View = crate::cluster::VIEWS[1];

/// The indices of the views.
const CHART: usize = 0;
const MAP: usize = 1;
const SPACE_TIME: usize = 2;
const HISTORY: usize = 3;

/// The map's share of the height beside the chart, and of the width below the chart.
const MAP_HEIGHT_SHARE: f32 = 0.54;
const MAP_WIDTH_SHARE: f32 = 0.45;

/// The position of the chart when all views are shown.
#[derive(Clone, Copy)]
pub enum ChartPosition {
    /// On the left, with this fraction of the width. The map is above the space-time view.
    Left(f32),
    /// At the top, with this fraction of the height. The map is next to the history view.
    Above(f32),
}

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
    if !view.draw(area, scene) {
        context.monitor.draw_view(run, (shared_view::CLUSTER, area, zoom), scene);
    }
}

/// Draws the view that `frame` requests, or else the chart, the map and one view of the cluster.
pub fn draw_views<S, C: ClusterDiagram<Params = WithTexts<S, Regions>>>(
    mut context: DrawContext<'_, C>,
    map: &Map,
    (frame, position): (Frame, ChartPosition),
    scene: &mut Scene,
    chart: &dyn Fn(Rect, &mut Scene),
) {
    let canvas = Rect::new(0.0, 0.0, frame.width, frame.height);
    scene.rect(canvas, 0.0, Style::fill(Token::Surface));
    let mut draw = |view: usize, area: Rect, scene: &mut Scene| match view {
        CHART => chart(area, scene),
        MAP => draw_map(&mut context, map, None, (area, frame.zoom), scene),
        // The shared views have no chart, so their indices are one lower.
        view => context.monitor.draw_view(context.run, (view - 1, area, frame.zoom), scene),
    };
    if let Some(view) = frame.view {
        return draw(view, canvas, scene);
    }
    let bottom_end = |area: Rect| Point::new(area.x, canvas.h);
    let right_end = |area: Rect| Point::new(canvas.w, area.y);
    // A divider runs from the upper left corner of an area to a point on the canvas's edge.
    let (chart_area, map_area, cluster, view, dividers) = match position {
        ChartPosition::Left(share) => {
            let (chart_area, rest) = canvas.split_left((canvas.w * share).round());
            let (map_area, cluster) = rest.split_top((canvas.h * MAP_HEIGHT_SHARE).round());
            let dividers = [(rest, bottom_end(rest)), (cluster, right_end(cluster))];
            (chart_area, map_area, cluster, SPACE_TIME, dividers)
        }
        ChartPosition::Above(share) => {
            let (chart_area, rest) = canvas.split_top((canvas.h * share).round());
            let (map_area, cluster) = rest.split_left((canvas.w * MAP_WIDTH_SHARE).round());
            let dividers = [(rest, right_end(rest)), (cluster, bottom_end(cluster))];
            (chart_area, map_area, cluster, HISTORY, dividers)
        }
    };
    draw(CHART, chart_area, scene);
    draw(MAP, map_area, scene);
    draw(view, cluster, scene);
    for (area, to) in dividers {
        scene.line(Point::new(area.x, area.y), to, Style::stroke(Token::Line, 1.25));
    }
}
