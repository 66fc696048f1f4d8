//! Replicas in one row, in the order of their names, for pictures that have no room for a ring or
//! that draw regions around the replicas.
//!
//! A *tag* is a boxed word above a replica, such as "Byzantine".

use crate::cluster::client_box::ClientBox;
use crate::cluster::text::{self, assignment};
use crate::cluster::{
    ClusterMonitor, ObservableStore, Record, Run, SHOWN_KEY, newest_value, process_name,
};
use diagram_kit::cast::{Fill, Node, Side, Status, Value, node_body, zigzag};
use diagram_kit::parts::label::{is_free, labelled_box};
use diagram_kit::parts::text::{attributes, replica};
use diagram_kit::target::ClusterTarget;
use figure::RunTarget;
use figure::names::node::marked;
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use scene::{Color, Hit, Point, Rect, Scene, Style, TextStyle, metrics};

/// The smallest radius that has room for the word "empty".
const WORD_RADIUS_MIN: f32 = 21.0;

/// The layout of a row of replicas. Each replica is in the middle of its own column.
#[derive(Clone, Copy)]
pub struct ReplicaRow {
    /// The area of all columns.
    pub area: Rect,
    /// The number of replicas.
    pub count: usize,
    /// The radius of a replica.
    pub radius: f32,
}

impl ReplicaRow {
    /// Returns the column of the replica with this index.
    pub fn column(&self, index: usize) -> Rect {
        self.area.column(index, self.count, 0.0)
    }

    /// Returns the replicas inside the loop `lasso`, by the even-odd rule.
    pub fn inside(&self, lasso: &[Point]) -> NodeSet {
        crate::cutting::enclosed(&self.centers(), lasso)
    }

    /// Returns the replicas that a loop or a line cuts off from the others.
    pub fn cut_off(&self, trail: &[Point]) -> Option<NodeSet> {
        crate::cutting::cut_off(&self.centers(), trail)
    }

    fn centers(&self) -> Vec<Point> {
        (0..self.count).map(|index| self.column(index).center()).collect()
    }

    /// Draws the replicas with their values and tags. Those in `byzantine` are tagged as such.
    pub fn draw<S: ObservableStore>(
        &self,
        monitor: &ClusterMonitor,
        run: &Run<S>,
        byzantine: NodeSet,
        scene: &mut Scene,
    ) {
        let snapshot = monitor.snapshot();
        let report = monitor.report(run, snapshot.at);
        let newest = newest_value(report.operations(), snapshot.at);
        for id in snapshot.all_servers().iter() {
            let stored = snapshot.nodes[id.index()].server.value;
            let status = status(run, id, byzantine);
            let (tag, symbol) = match status {
                Status::Crashed => (tr!("crashed"), "crashed"),
                Status::Paused => (tr!("paused"), "paused"),
                Status::Byzantine => (tr!("Byzantine"), "replica"),
                Status::Running => ("", "replica"),
            };
            let fill = if Some(stored) == newest { Fill::Solid } else { Fill::Hollow };
            let empty = if self.radius >= WORD_RADIUS_MIN { tr!("empty") } else { "–" };
            let (name, value) = (id.to_string(), Value::new(text::value_or(stored, empty), fill));
            let node = Node {
                target: report.actor(id),
                name: &name,
                value,
                status,
                was_down: report.was_down(id),
            };
            let rect = self.draw_node(scene, id, &node, Side::Below);
            self.draw_tag(scene, self.column(id.index()), tag, Color::Red);
            let content = if status == Status::Crashed {
                String::new()
            } else {
                assignment(SHOWN_KEY, stored)
            };
            let label = attributes(&[&replica(id), tag, &content, &monitor.situation(run, id)]);
            scene.add_hit(Hit::new(node.target, label, rect).symbol(symbol));
        }
    }

    /// Draws one replica, with its name on `side` if the other replicas leave room there. Returns
    /// the rectangle for its hit region.
    pub fn draw_node(&self, scene: &mut Scene, id: NodeId, node: &Node<'_>, side: Side) -> Rect {
        let body = |index| Rect::around(self.column(index).center(), self.radius, self.radius);
        let has_room = |rect: Rect| (0..self.count).all(|index| !body(index).overlaps(rect));
        let (own, sides) =
            (body(id.index()), [side, Side::Below, Side::Left, Side::Right, Side::Above]);
        node_body(scene, own, &node.value, node.status);
        if !node.draw_name(scene, own, &sides, &has_room) {
            scene.report_dropped(&[node.name]);
        }
        own
    }

    /// Places a box for each of `clients` in `strip`, as near to its home replica as the others
    /// allow. Returns each client with its box.
    pub fn place_clients(
        &self,
        monitor: &ClusterMonitor,
        clients: NodeSet,
        strip: Rect,
        width_max: f32,
    ) -> Vec<(NodeId, Rect)> {
        let slot = (strip.w / clients.len().max(1) as f32).min(width_max);
        let mut free_from = strip.x;
        let place_client = |(index, id): (usize, NodeId)| {
            let home = self.column(monitor.snapshot().nodes[id.index()].home.index()).center();
            // Leave a slot for each client that follows.
            let x_max = strip.right() - slot * (clients.len() - index) as f32;
            let x = (home.x - slot / 2.0).max(free_from).min(x_max);
            free_from = x + slot;
            (id, Rect { x, w: slot, ..strip }.inset(3.0, 0.0))
        };
        clients.iter().enumerate().map(place_client).collect()
    }

    fn draw_tag(&self, scene: &mut Scene, column: Rect, tag: &str, color: Color) {
        let style = TextStyle::new(13.0).color(color);
        let at = column.center().offset(0.0, -1.15 * self.radius - 9.0);
        let rect = Rect::around(at, metrics::text_width(tag, style.font) / 2.0 + 5.0, 8.5);
        if !tag.is_empty() && scene.bounds().covers(rect) && is_free(scene, rect.inset(0.0, 2.0)) {
            let outline = Style::stroke(style.color, 1.0).filled(Color::Surface);
            labelled_box(scene, rect, outline, &[(&[tag], style)]);
        }
    }

    /// Draws a zigzag between neighbouring replicas wherever no link crosses from left to
    /// right. Returns the failed links that these lines do not show.
    pub fn draw_partitions(
        &self,
        monitor: &ClusterMonitor,
        record: &Record,
        scene: &mut Scene,
    ) -> Vec<[NodeId; 2]> {
        let change = record.connectivity_changes.iter().rfind(|it| it.at <= monitor.snapshot().at);
        let share = scene.beat.grown_share(change.map_or(Time::ZERO, |it| it.at).as_us());
        let (blocked, all) = (&monitor.snapshot().blocked_links, NodeSet::first(self.count));
        let links = || all.iter().flat_map(|a| all.iter().map(move |b| [a, b]));
        let has_failed =
            |[a, b]: &[NodeId; 2]| blocked.is_blocked(*a, *b) || blocked.is_blocked(*b, *a);
        let mut failed: Vec<_> = links().filter(|[a, b]| a < b).filter(has_failed).collect();
        for index in 1..self.count {
            let crosses = |[a, b]: &[NodeId; 2]| a.index() < index && index <= b.index();
            if !links().filter(crosses).all(|link| has_failed(&link)) {
                continue;
            }
            failed.retain(|link| !crosses(link));
            let Rect { x, y, h, .. } = self.column(index);
            zigzag(scene, (Point::new(x, y), Point::new(x, y + h)), share, &[]);
            let (label, rect) = (tr!("Network partition"), Rect::new(x - 6.0, y, 12.0, h));
            scene.add_hit(Hit::pointer_only(ClusterTarget::Partition, label, rect).symbol("cut"));
        }
        failed
    }
}

/// Returns the condition of a replica at the playhead.
pub fn status<S: ObservableStore>(run: &Run<S>, id: NodeId, byzantine: NodeSet) -> Status {
    match run.playhead().state(id) {
        None => Status::Crashed,
        _ if run.playhead().paused(id) => Status::Paused,
        _ if byzantine.contains(id) => Status::Byzantine,
        _ => Status::Running,
    }
}

/// Draws a client with its name and its latest outcome.
pub fn draw_client<S: ObservableStore>(
    monitor: &ClusterMonitor,
    run: &Run<S>,
    (id, rect): (NodeId, Rect),
    scene: &mut Scene,
) {
    let snapshot = monitor.snapshot();
    let report = monitor.report(run, snapshot.at);
    let (name, short) = (report.name(id), process_name(run, id));
    let client = ClientBox::new(report.operations(), id, snapshot.at);
    client.draw(scene, rect, [&name, &short]);
    let label = client.label(&name, snapshot.nodes[id.index()].receiver);
    scene.add_hit(Hit::new(RunTarget::Process(&short), label, rect).symbol("client"));
}

/// Returns two wordings that name failed links, longest first.
pub fn failed_link_labels(links: &[[NodeId; 2]]) -> [String; 2] {
    let names: Vec<_> = links.iter().map(|[a, b]| format!("{}–{}", marked(a), marked(b))).collect();
    [names.join(", "), links.len().to_string()].map(|links| tr!("Failed links: {links}"))
}
