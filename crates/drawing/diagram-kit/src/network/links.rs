//! Draws the links, and finds the point on a link at which its messages are lost.

use super::losses::{LOSS_SHARE, travelled_share};
use super::messages::{Role, Transit};
use super::{Body, Painter, Route};
use crate::cast::{self, Line};
use crate::target::ClusterTarget;
use figure::{RunTarget, ServerPair};
use i18n::tr;
use machine::NodeId;
use scene::{Color, HAIRLINE, Hit, Rect, Scene, Style, Target};
use sim::LossReason;

/// The largest number of links across a partition that are drawn although they have lost nothing.
const CUT_LINKS_MAX: usize = 2;
/// The largest number of failed links that are added to those of the diagram.
const FAILED_LINKS_MAX: usize = 60;
/// The distance of each direction of a one-way link from the middle of that link.
const LANE_OFFSET: f32 = 4.0;
/// The distance of the cross of an earlier loss from its link.
const MARK_OFFSET: f32 = 12.0;

const CUT: Style = Style { alpha: 56, ..HAIRLINE };
const FAILED: Style = Style::stroke(Color::Red, 1.25).dashed();

/// Draws a link on which no message passes.
pub fn failed_link(scene: &mut Scene, line: Line) {
    draw_failed(scene, Route::straight(line));
}

fn draw_failed(scene: &mut Scene, route: Route) {
    route.draw(scene, FAILED);
    cast::cross(scene, route.point(0.5));
}

/// Draws a link on which messages pass only from the start of `line` to its end.
pub fn one_way_link(scene: &mut Scene, line: Line) {
    draw_one_way(scene, Route::straight(line), LOSS_SHARE);
}

/// Draws a link whose messages pass along `route`, and are lost after a share of the way back.
fn draw_one_way(scene: &mut Scene, route: Route, share: f32) {
    let (open, blocked) = (route.aside(LANE_OFFSET), route.aside(-LANE_OFFSET).reversed());
    let shaft = open.shortened((1.0 - open.share_of(6.0)).max(0.01));
    shaft.draw(scene, Style::stroke(Color::Purple, 1.5));
    scene.arrow_head(shaft.point(1.0), open.ends.1, 6.0, Style::fill(Color::Purple));
    blocked.shortened(share).draw(scene, FAILED);
    cast::cross(scene, blocked.point(share));
}

impl Painter<'_> {
    /// Returns the route between two actors for a message, or else for their link.
    pub(super) fn route(&self, ends: (NodeId, NodeId), message: Option<u32>) -> Option<Route> {
        let line = self.network.line(ends.0, ends.1)?;
        self.routes.map_or(Some(Route::straight(line)), |routes| routes(ends, message))
    }

    /// Returns the share of a blocked link after which the first boundary stops its messages.
    fn boundary_stop(&self, (from, to): (NodeId, NodeId), line: Line) -> Option<f32> {
        let stops = self.boundaries.iter().filter_map(|boundary| boundary.stop_on(line));
        stops.reduce(f32::min).filter(|_| (self.network.is_blocked)(from, to))
    }

    /// Returns true if a link is blocked, and has its own cross because no boundary explains that.
    pub(super) fn has_own_cross(&self, (from, to): (NodeId, NodeId)) -> bool {
        let is_blocked = self.network.is_blocked;
        let is_explained =
            |line| is_blocked(to, from) && self.boundary_stop((from, to), line).is_some();
        is_blocked(from, to) && !self.network.line(from, to).is_some_and(is_explained)
    }

    /// Returns the share of a route after which the link loses or blocks a message.
    pub(super) fn link_loss_share(&self, ends: (NodeId, NodeId), route: Route) -> f32 {
        if let Some(share) = self.boundary_stop(ends, route.ends) {
            share
        } else if self.has_own_cross(ends) && (self.network.is_blocked)(ends.1, ends.0) {
            0.5
        } else {
            LOSS_SHARE
        }
    }

    /// Returns the path of a message. That of a lost message ends where it is lost.
    pub(super) fn path(&self, message: &Transit) -> Option<Route> {
        let route = self.route(message.ends, Some(message.id))?;
        let Some(reason) = message.loss else { return Some(route) };
        let (ends @ (from, to), is_blocked) = (message.ends, self.network.is_blocked);
        let share = match reason {
            LossReason::Down => travelled_share(Some(reason)),
            LossReason::Random
            | LossReason::Cut
            | LossReason::Dropped
            | LossReason::Full
            | LossReason::Queue => self.link_loss_share(ends, route),
        };
        // The blocked direction of a one-way link has its own lane.
        let is_one_way = is_blocked(from, to) && !is_blocked(to, from);
        let offset = match message.role {
            _ if is_one_way => LANE_OFFSET,
            Role::Marked if !is_blocked(from, to) => MARK_OFFSET,
            _ => 0.0,
        };
        Some(route.aside(offset).shortened(share))
    }

    /// Returns the diagram's links, and the other failed links between nodes.
    fn links(&self) -> Vec<(NodeId, NodeId)> {
        let mut links = self.network.links.clone();
        let ids = self.network.nodes().map(|(actor, _)| actor.id);
        for (a, b) in
            ids.clone().flat_map(|a| ids.clone().filter(move |b| a < *b).map(move |b| (a, b)))
        {
            let has_failed = self.has_own_cross((a, b)) || self.has_own_cross((b, a));
            if has_failed && !links.contains(&(a, b)) && !links.contains(&(b, a)) {
                links.push((a, b));
            }
            if links.len() >= self.network.links.len() + FAILED_LINKS_MAX {
                break;
            }
        }
        links
    }

    pub(super) fn draw_links(&self, scene: &mut Scene, losses: &[&Transit]) {
        let (network, links) = (self.network, self.links());
        let blocked = |(a, b)| [(network.is_blocked)(a, b), (network.is_blocked)(b, a)];
        let cut_count = links.iter().filter(|link| blocked(**link) == [true; 2]).count();
        for (a, b) in links {
            let (Some(route), Some(from), Some(to)) =
                (self.route((a, b), None), network.actor(a), network.actor(b))
            else {
                continue;
            };
            let symbol = match blocked((a, b)) {
                [false, false] => {
                    route.draw(scene, HAIRLINE);
                    "link"
                }
                [true, true] if self.has_own_cross((a, b)) => {
                    draw_failed(scene, route);
                    "cut"
                }
                [true, true] => {
                    let has_loss = losses.iter().any(|it| it.ends == (a, b) || it.ends == (b, a));
                    if has_loss || cut_count <= CUT_LINKS_MAX {
                        route.draw(scene, CUT);
                    }
                    ""
                }
                [is_reversed, _] => {
                    let (open, blocked) =
                        if is_reversed { (route.reversed(), (a, b)) } else { (route, (b, a)) };
                    draw_one_way(scene, open, self.link_loss_share(blocked, open.reversed()));
                    "one-way"
                }
            };
            let joins_nodes = matches!((&from.body, &to.body), (Body::Node(_), Body::Node(_)));
            // A client's link has no target of its own, but its cross needs a name.
            if network.is_main_run && (joins_nodes || !matches!(symbol, "link" | "")) {
                let label = tr!("Link {from} to {to}", from = from.name, to = to.name);
                let target: Target = match joins_nodes {
                    true => RunTarget::Link(ServerPair(a.min(b), a.max(b))).into(),
                    false => ClusterTarget::Partition.into(),
                };
                let (start, end) = route.main_part();
                let hit =
                    Hit::pointer_only(target, label, Rect::around(start.lerp(end, 0.42), 6.0, 6.0));
                scene.add_hit(hit.along(start, end).symbol(symbol));
            }
        }
    }
}
