//! Finds and draws the *boundaries*: straight lines across which no message passes.

use super::{Network, Painter};
use crate::cast::{self, Line};
use crate::target::ClusterTarget;
use i18n::tr;
use machine::NodeId;
use scene::label::{extent, try_fit};
use scene::{Color, Hit, Point, Rect, Scene};

/// Half the width of a boundary.
const HALF_WIDTH: f32 = 7.0;
/// The distance from a boundary to the crosses of the messages that it stops.
const CROSS_DISTANCE: f32 = 13.0;
/// The height that the label takes from a vertical boundary.
const LABEL_HEIGHT: f32 = 19.0;
/// The distance between the edge of the area and the label of a horizontal boundary.
const LABEL_MARGIN: f32 = 1.0;

/// A node's place along one axis.
#[derive(Clone, Copy)]
struct NodeSpan {
    id: NodeId,
    center: f32,
    radius: f32,
}

/// A boundary, from its top or its left end.
pub(super) struct Boundary {
    line: Line,
    /// False if messages still pass in one direction.
    pub(super) is_two_way: bool,
}

impl Boundary {
    pub(super) fn rect(&self) -> Rect {
        let around = |point| Rect::around(point, HALF_WIDTH, HALF_WIDTH);
        around(self.line.0).union(around(self.line.1))
    }

    fn is_vertical(&self) -> bool {
        self.line.1.y > self.line.0.y
    }

    /// Returns the share of a path after which it is stopped, if it crosses this boundary.
    pub(super) fn stop_on(&self, (start, end): Line) -> Option<f32> {
        let across = |point: Point| if self.is_vertical() { point.x } else { point.y };
        let (before, after) =
            (across(self.line.0) - across(start), across(end) - across(self.line.0));
        (before * after > 0.0)
            .then(|| (before.abs() - CROSS_DISTANCE).max(0.0) / (before + after).abs())
    }
}

/// Returns the vertical boundaries, or else the horizontal ones.
pub(super) fn find(network: &Network<'_>) -> Vec<Boundary> {
    let area = network.area;
    let vertical = |x| (Point::new(x, area.y), Point::new(x, area.bottom()));
    let horizontal = |y| (Point::new(area.x, y), Point::new(area.right(), y));
    let boundaries = find_along(network, &|at| at.x, &vertical);
    if boundaries.is_empty() { find_along(network, &|at| at.y, &horizontal) } else { boundaries }
}

/// Tries each gap between the nodes along one axis.
fn find_along(
    network: &Network<'_>,
    coordinate: &dyn Fn(Point) -> f32,
    line_at: &dyn Fn(f32) -> Line,
) -> Vec<Boundary> {
    let spans = network.nodes().map(|(actor, node)| NodeSpan {
        id: actor.id,
        center: coordinate(node.at),
        radius: node.radius,
    });
    let mut nodes: Vec<NodeSpan> = spans.collect();
    machine::sort_by_key(&mut nodes, |node| node.center as i32);
    let boundary = |count: usize| {
        let (first, second) = nodes.split_at(count);
        let (before, after) = (first[count - 1], second[0]);
        let is_cut = |senders: &[NodeSpan], receivers: &[NodeSpan]| {
            senders
                .iter()
                .all(|from| receivers.iter().all(|to| (network.is_blocked)(from.id, to.id)))
        };
        let directions = [is_cut(first, second), is_cut(second, first)];
        let has_gap = after.center - before.center >= before.radius + after.radius + HALF_WIDTH;
        (has_gap && directions.contains(&true)).then(|| {
            // A client between the sides stays on the side of its node, if that leaves a gap.
            let start = client_spans(network, first, coordinate).map(|(_, end)| end);
            let start = start.fold(before.center + before.radius, f32::max) + HALF_WIDTH;
            let end = client_spans(network, second, coordinate).map(|(start, _)| start);
            let end = end.fold(after.center - after.radius, f32::min) - HALF_WIDTH;
            let (start, end) =
                if start <= end { (start, end) } else { (before.center, after.center) };
            Boundary { line: line_at(start.midpoint(end)), is_two_way: directions == [true; 2] }
        })
    };
    (1..nodes.len()).filter_map(boundary).collect()
}

/// Returns the start and the end, along one axis, of each client that has a link to one of `nodes`.
fn client_spans(
    network: &Network<'_>,
    nodes: &[NodeSpan],
    coordinate: &dyn Fn(Point) -> f32,
) -> impl Iterator<Item = (f32, f32)> {
    network.actors.iter().filter_map(move |actor| {
        let super::Body::Client(super::ClientBody { room, .. }) = actor.body else { return None };
        let is_linked = |&NodeSpan { id: node, .. }: &NodeSpan| {
            network.links.contains(&(actor.id, node)) || network.links.contains(&(node, actor.id))
        };
        let corners = [Point::new(room.x, room.y), Point::new(room.right(), room.bottom())];
        let is_in_the_way = network.area.overlaps(room) && nodes.iter().any(is_linked);
        is_in_the_way.then(|| corners.map(coordinate).into())
    })
}

impl Painter<'_> {
    pub(super) fn draw_boundaries(&self, scene: &mut Scene) {
        let Network { area, changed_at, names_partition, is_main_run, .. } = *self.network;
        let style = scene.typography().label.bold().color(Color::Red);
        for boundary in &self.boundaries {
            let (mut start, mut end) = boundary.line;
            let name = if boundary.is_two_way { tr!("partition") } else { tr!("one-way") };
            if names_partition || !boundary.is_two_way {
                if boundary.is_vertical() {
                    let mut write =
                        |at: Point, dy| try_fit(scene, area, at.offset(0.0, dy), &[name], style);
                    if write(start, LABEL_HEIGHT / 2.0).is_none()
                        && write(end, -LABEL_HEIGHT / 2.0).is_some()
                    {
                        end.y -= LABEL_HEIGHT;
                    } else {
                        start.y += LABEL_HEIGHT;
                    }
                } else {
                    let width = extent(start, name, style).w;
                    try_fit(
                        scene,
                        area,
                        start.offset(width / 2.0 + LABEL_MARGIN, 0.0),
                        &[name],
                        style,
                    );
                    start.x += width + HALF_WIDTH;
                }
            }
            // The zigzag is faint behind a client that stands in its way.
            let clients = self.network.actors.iter().filter_map(|actor| match &actor.body {
                super::Body::Client(client) => Some(client.room),
                super::Body::Node(_) => None,
            });
            let share = self.network.play.beat.grown_share(changed_at.as_us());
            cast::zigzag(scene, (start, end), share, &clients.collect::<Vec<_>>());
            if is_main_run {
                let rect = boundary.rect();
                let corners = [Point::new(rect.x, rect.y), Point::new(rect.right(), rect.bottom())];
                let [first, last] =
                    corners.map(|corner| Rect::around(area.nearest(corner), 0.0, 0.0));
                let hit = Hit::pointer_only(
                    ClusterTarget::Partition,
                    tr!("Network partition"),
                    first.union(last),
                );
                scene.add_hit(hit.symbol("cut"));
            }
        }
    }
}
