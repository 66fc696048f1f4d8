//! Replicas in one row, in the order of their names, for pictures that have no room for a ring or
//! that draw regions around the replicas.
//!
//! A *tag* is a boxed word above a replica, such as "Byzantine".

use crate::cluster::client_box::ClientBox;
use crate::cluster::text::{self, assignment};
use crate::cluster::{ClusterMonitor, ObservableStore, Run, SHOWN_KEY, newest_value, process_name};
use diagram_kit::cast::{Fill, Side, Status, Value};
use diagram_kit::network::{Actor, Body, NodeBody};
use diagram_kit::parts::label::{is_free, labelled_box};
use diagram_kit::parts::text::{attributes, replica};
use figure::names::node::marked;
use i18n::tr;
use machine::{NodeId, NodeSet};
use scene::{Color, Point, Rect, Scene, Style, TextStyle, metrics};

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

    /// Returns the replicas for the painter of networks. Those in `byzantine` are marked as such.
    pub fn actors<S: ObservableStore>(
        &self,
        monitor: &ClusterMonitor,
        run: &Run<S>,
        byzantine: NodeSet,
    ) -> Vec<Actor> {
        let snapshot = monitor.snapshot();
        let report = monitor.report(run, snapshot.at);
        let newest = newest_value(report.operations(), snapshot.at);
        let actor = |id: NodeId| {
            let stored = snapshot.nodes[id.index()].server.value;
            let status = status(run, id, byzantine);
            let (symbol, content) = match status {
                Status::Crashed => ("crashed", String::new()),
                Status::Paused => ("paused", assignment(SHOWN_KEY, stored)),
                _ => ("replica", assignment(SHOWN_KEY, stored)),
            };
            let fill = if Some(stored) == newest { Fill::Solid } else { Fill::Hollow };
            let empty = if self.radius >= WORD_RADIUS_MIN { tr!("empty") } else { "–" };
            let body = Body::Node(NodeBody {
                at: self.column(id.index()).center(),
                radius: self.radius,
                captions: vec![id.to_string()],
                side: Side::Below,
                value: Value::new(text::value_or(stored, empty), fill),
                status,
                was_down: report.was_down(id),
                is_leader: false,
            });
            let (name, situation) = (marked(id), monitor.situation(run, id));
            let label = attributes(&[&replica(id), tag(status), &content, &situation]);
            Actor { id, target: report.actor(id), name, label, symbol, body }
        };
        snapshot.all_servers().iter().map(actor).collect()
    }

    /// Tags each replica that is not simply running.
    pub fn draw_tags<S: ObservableStore>(
        &self,
        run: &Run<S>,
        byzantine: NodeSet,
        scene: &mut Scene,
    ) {
        for id in NodeSet::first(self.count).iter() {
            self.draw_tag(scene, self.column(id.index()), tag(status(run, id, byzantine)));
        }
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

    fn draw_tag(&self, scene: &mut Scene, column: Rect, tag: &str) {
        let style = TextStyle::new(13.0).color(Color::Red);
        let at = column.center().offset(0.0, -1.15 * self.radius - 9.0);
        let rect = Rect::around(at, metrics::text_width(tag, style.font) / 2.0 + 5.0, 8.5);
        if !tag.is_empty() && scene.bounds().covers(rect) && is_free(scene, rect.inset(0.0, 2.0)) {
            let outline = Style::stroke(style.color, 1.0).filled(Color::Surface);
            labelled_box(scene, rect, outline, &[(&[tag], style)]);
        }
    }
}

fn tag(status: Status) -> &'static str {
    match status {
        Status::Crashed => tr!("crashed"),
        Status::Paused => tr!("paused"),
        Status::Byzantine => tr!("Byzantine"),
        Status::Running => "",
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

/// Returns a client with its name and its latest outcome, for the painter of networks.
pub fn client_actor<S: ObservableStore>(
    monitor: &ClusterMonitor,
    run: &Run<S>,
    (id, room): (NodeId, Rect),
) -> Actor {
    let snapshot = monitor.snapshot();
    let report = monitor.report(run, snapshot.at);
    let (name, short) = (report.name(id), process_name(run, id));
    let client = ClientBox::new(report.operations(), id, snapshot.at);
    let label = client.label(&name, snapshot.nodes[id.index()].receiver);
    client.actor((id, room), [&name, &short], label)
}
