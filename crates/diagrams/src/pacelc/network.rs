//! Draws the first decision of the tree: its question, above the replicas and their links.
//!
//! The replicas form a row, in *groups* by continent or region. A line joins two neighbours, or a
//! red zigzag separates them if their link is blocked.

use super::target::PacelcTarget;
use crate::kit::cluster::{ClusterMonitor, Run};
use crate::kit::geography::Sites;
use crate::kit::parts::label::first_fit;
use crate::kit::setups::AnyStore;
use machine::NodeId;
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token};

// The vertical positions of the three rows, as shares of the height.
const QUESTION_ROW: f32 = 0.17;
const REPLICAS_ROW: f32 = 0.51;
const NAMES_ROW: f32 = 0.86;
// Horizontal distances, in units of the distance between two replicas of one group.
const GROUP_DISTANCE: f32 = 1.5;
const MARGIN: f32 = 0.65;

/// The replicas at the playhead.
pub struct Network<'a> {
    /// The regions of the replicas.
    pub sites: &'a Sites,
    /// The run.
    pub run: &'a Run<AnyStore>,
    /// The monitor, which holds the state at the playhead.
    pub monitor: &'a ClusterMonitor,
}

impl Network<'_> {
    /// Draws the decision into `area`, and highlights the replica of the client that is `waiting`.
    pub fn draw(&self, area: Rect, waiting: Option<NodeId>, title: TextStyle, scene: &mut Scene) {
        scene.rect(area, 10.0, Style::fill(Token::Yellow).alpha(60));
        scene.rect(area, 10.0, Style::stroke(Token::Ink, 1.5));
        let line = |share: f32| Point::new(area.center().x, area.y + area.h * share);
        let question = "Network partitioned?";
        scene.text_middle(line(QUESTION_ROW), question, title.middle());
        scene.add_hit(Hit::pointer_only(PacelcTarget::Question, question, area).symbol("question"));
        let (order, positions) = self.arrange(area, line(REPLICAS_ROW).y);
        let links = &self.monitor.snapshot().blocked_links;
        for pair in order.windows(2) {
            let (from, to) = (positions[pair[0]], positions[pair[1]]);
            let [a, b] = [pair[0], pair[1]].map(|server| NodeId(server as u8));
            if links.is_blocked(a, b) || links.is_blocked(b, a) {
                let zigzag = (0..7_u8).map(|step| {
                    let dx = if step % 2 == 0 { -3.0 } else { 3.0 };
                    from.lerp(to, 0.5).offset(dx, (f32::from(step) - 3.0) * area.h * 0.068)
                });
                scene.path().polyline(zigzag).draw(Style::stroke(Token::Red, 2.5));
            } else {
                scene.line(from, to, Style::stroke(Token::Ink, 1.5));
            }
        }
        if let Some(client) = waiting {
            let home = self.monitor.snapshot().nodes[client.index()].home;
            scene.circle(positions[home.index()], 19.0, Style::fill(Token::Cyan).alpha(110));
        }
        self.monitor.draw_servers(self.run, &positions, scene);
        for group in order.chunk_by(|a, b| self.group_name(*a) == self.group_name(*b)) {
            let x = positions[group[0]].x.midpoint(positions[group[group.len() - 1]].x);
            let at = Point { x, ..line(NAMES_ROW) };
            first_fit(scene, area, at, &[self.group_name(group[0])], TextStyle::new(13.0).middle());
        }
    }

    /// Returns the name under a replica: its continent, or its region if all share a continent.
    fn group_name(&self, server: usize) -> &str {
        let (sites, continent) = (self.sites, self.sites.continent(server));
        let is_spread = (0..sites.servers.len()).any(|other| sites.continent(other) != continent);
        continent.filter(|_| is_spread).unwrap_or_else(|| sites.region_name(server))
    }

    /// Returns the replicas from west to east, and the position of each replica. Neighbours from
    /// different groups are farther apart.
    fn arrange(&self, area: Rect, y: f32) -> (Vec<usize>, Vec<Point>) {
        let sites = self.sites;
        let mut order: Vec<usize> = (0..sites.servers.len()).collect();
        let location = |server: usize| sites.matrix.regions()[sites.servers[server]].coordinates;
        machine::sort_by_key(&mut order, |server| {
            location(*server).map(|location| location.longitude as i32)
        });
        let (mut offsets, mut total_distance) = (vec![0.0; order.len()], 0.0);
        for pair in order.windows(2) {
            total_distance += if self.group_name(pair[0]) == self.group_name(pair[1]) {
                1.0
            } else {
                GROUP_DISTANCE
            };
            offsets[pair[1]] = total_distance;
        }
        let step = area.w / (total_distance + 2.0 * MARGIN);
        let positions =
            offsets.iter().map(|offset| Point::new(area.x + step * (offset + MARGIN), y));
        (order, positions.collect())
    }
}
