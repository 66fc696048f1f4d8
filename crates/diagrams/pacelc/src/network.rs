//! Draws the first decision of the tree: its question, with the replicas and their links.
//!
//! The replicas form a row, in *groups* by continent or region. A line joins two neighbours, or a
//! red zigzag separates them if their link is blocked.

use super::tree::draw_decision;
use diagram_kit::cast::{self, Fill, Node, Side, node_radius, zigzag};
use diagram_kit::parts::text::{attributes, replica as replica_name};
use diagram_kit::target::ClusterTarget;
use figure::RunTarget;
use i18n::tr;
use machine::{NodeId, NodeSet};
use protocols::store::client::{Op, Value};
use scene::layout::Span::{Fixed, Share};
use scene::{Anchor, Hit, Point, Rect, Scene, Style, TextStyle, Token};
use store_kit::cluster::{
    ClientOperation, ClusterMonitor, NEVER_WRITTEN, Run, SHOWN_KEY, process_name, text,
};
use store_kit::geography::Sites;
use store_kit::replica_row::status;
use store_kit::setups::ProductStore;

/// The space between two groups, as a share of the distance between two replicas of one group.
const GROUP_GAP: f32 = 0.35;
/// The smallest radius that has room for the word "new" or "old".
const WORD_RADIUS_MIN: f32 = 14.0;

/// The replicas at the playhead.
pub struct Network<'a> {
    /// The regions of the replicas.
    pub sites: &'a Sites,
    /// The run.
    pub run: &'a Run<ProductStore>,
    /// The monitor, which holds the state at the playhead.
    pub monitor: &'a ClusterMonitor,
    /// The operations of the run.
    pub operations: &'a [ClientOperation],
}

impl Network<'_> {
    /// Draws the decision into `area`.
    pub fn draw(&self, area: Rect, text: TextStyle, scene: &mut Scene) {
        let wordings = [tr!("Is the network partitioned?"), tr!("Partition?")];
        draw_decision(area, 7.0, wordings[0], scene);
        let [question, row] = match scene.is_narrow() {
            true => area.inset(9.0, 3.0).columns([Fixed(96.0), Share(1.0)], 0.0),
            false => area.inset(10.0, 6.0).rows([Fixed(text.font.size + 6.0), Share(1.0)], 3.0),
        };
        scene.fit_text(question, &wordings, text.bold().middle());
        let name_height = if cast::fills_page(scene) { 22.0 } else { 18.0 };
        let [row, _, names] = row.rows([Share(1.0), Fixed(name_height), Fixed(16.0)], 0.0);
        let (order, positions, pitch) = self.arrange(row);
        let radius = node_radius(scene, (pitch / 2.0 - 3.0).min(row.h / 2.0 - 1.0).max(2.0));
        for pair in order.windows(2) {
            self.draw_link([pair[0], pair[1]], &positions, row.h, scene);
        }
        let newest = self.newest_stored_value();
        for (server, at) in positions.iter().enumerate() {
            self.draw_replica(NodeId(server as u8), (*at, radius), newest, scene);
        }
        for group in order.chunk_by(|a, b| self.share_group(*a, *b)) {
            let x = positions[group[0]].x.midpoint(positions[group[group.len() - 1]].x);
            let width = pitch * (group.len() as f32 + GROUP_GAP) - 4.0;
            let room = Rect { x: x - width / 2.0, w: width, ..names };
            // A narrow picture keeps its middle free, for the note that invites a first click.
            let (room, anchor) = match scene.is_narrow() && group.len() > 1 {
                true if group[0] == order[0] => (room.inset(12.0, 0.0), Anchor::Start),
                true if group.last() == order.last() => (room.inset(12.0, 0.0), Anchor::End),
                _ => (room, Anchor::Middle),
            };
            scene.fit_text(room, &[self.group_name(group[0])], TextStyle::new(13.0).anchor(anchor));
        }
    }

    fn draw_link(&self, ends: [usize; 2], positions: &[Point], height: f32, scene: &mut Scene) {
        let links = &self.monitor.snapshot().blocked_links;
        let [from, to] = ends.map(|server| positions[server]);
        let [a, b] = ends.map(|server| NodeId(server as u8));
        if !links.is_blocked(a, b) && !links.is_blocked(b, a) {
            return scene.line(from, to, Style::stroke(Token::Ink, 1.5));
        }
        let rect = Rect::around(from.lerp(to, 0.5), 3.5, height / 2.0);
        let [top, bottom] = [rect.y, rect.bottom()].map(|y| Point::new(rect.center().x, y));
        zigzag(scene, (top, bottom), 1.0, &[]);
        let label = match links.is_blocked(a, b) && links.is_blocked(b, a) {
            true => tr!("Messages between these replicas are lost."),
            false => tr!("Messages between these replicas are lost in one direction."),
        };
        scene.add_hit(Hit::pointer_only(ClusterTarget::Partition, label, rect).symbol("cut"));
    }

    fn draw_replica(
        &self,
        id: NodeId,
        (at, radius): (Point, f32),
        newest: Option<Value>,
        scene: &mut Scene,
    ) {
        let (node, name) = (&self.monitor.snapshot().nodes[id.index()], process_name(self.run, id));
        let value = node.server.has_value.then_some(node.server.value);
        let is_crashed = self.run.playhead().state(id).is_none();
        let (state, symbol) = match is_crashed {
            true => (Some(tr!("down").to_owned()), "crashed"),
            false if self.run.playhead().paused(id) => (Some(tr!("paused").to_owned()), "paused"),
            false => (value.map(|it| text::assignment(SHOWN_KEY, it)), "replica"),
        };
        let state = state.unwrap_or_default();
        let is_newest = newest.is_some() && value == newest;
        // A narrow picture needs the room below the replicas for the note that invites a click.
        let is_name_inside = scene.is_narrow() && !is_crashed;
        let content = match value {
            _ if is_name_inside => &name,
            Some(NEVER_WRITTEN) => "\u{2013}",
            _ if value.is_none() || radius < WORD_RADIUS_MIN => "",
            _ if is_newest => tr!("value" => "new"),
            _ => tr!("value" => "old"),
        };
        let replica = Node {
            target: RunTarget::Process(&name).into(),
            name: if is_name_inside { "" } else { &name },
            value: cast::Value::new(content, if is_newest { Fill::Solid } else { Fill::Hollow }),
            status: status(self.run, id, NodeSet::default()),
            was_down: false,
        };
        let rect = replica.draw(scene, at, radius, Side::Below);
        let situation = self.monitor.situation(self.run, id);
        let label = match node.server.special_role {
            "" => attributes(&[&replica_name(id), &state, &situation]),
            role => attributes(&[&text::server(id.0), role, &situation]),
        };
        scene.add_hit(Hit::new(RunTarget::Process(&name), label, rect).symbol(symbol));
    }

    /// Returns the value of the latest write that some replica holds. In steady traffic, a later
    /// write is usually on its way, so the newest value of all would leave every replica hollow.
    fn newest_stored_value(&self) -> Option<Value> {
        let snapshot = self.monitor.snapshot();
        let servers = &snapshot.nodes[..snapshot.servers];
        let begun = self.operations.partition_point(|operation| operation.invoked <= snapshot.at);
        self.operations[..begun].iter().rev().find_map(|operation| match operation.op {
            Op::Write(SHOWN_KEY, value) => {
                servers.iter().any(|node| node.server.value == value).then_some(value)
            }
            _ => None,
        })
    }

    /// Returns the name under a replica: its continent, or its region if all share a continent.
    fn group_name(&self, server: usize) -> &str {
        self.sites.continent(server).unwrap_or_else(|| self.sites.region_name(server))
    }

    /// Returns true if two replicas share the continent or the region that names their group.
    fn share_group(&self, a: usize, b: usize) -> bool {
        let group = |server| self.sites.continent_index(server).ok_or(self.sites.servers[server]);
        group(a) == group(b)
    }

    /// Returns the replicas from left to right, the position of each replica in `row`, and the
    /// distance between two replicas of one group. The order is as alphabetical as the groups allow.
    fn arrange(&self, row: Rect) -> (Vec<usize>, Vec<Point>, f32) {
        let count = self.sites.servers.len();
        let group = |server: usize| (0..count).find(|first| self.share_group(*first, server));
        let mut order: Vec<usize> = (0..count).collect();
        machine::sort_by_key(&mut order, |server| (group(*server), *server));
        let (mut offsets, mut total) = (vec![0.0; count], 0.0);
        for pair in order.windows(2) {
            total += if group(pair[0]) == group(pair[1]) { 1.0 } else { 1.0 + GROUP_GAP };
            offsets[pair[1]] = total;
        }
        let pitch = row.w / (total + 1.0);
        let position = |offset: &f32| Point::new(row.x + pitch * (offset + 0.5), row.center().y);
        (order, offsets.iter().map(position).collect(), pitch)
    }
}
