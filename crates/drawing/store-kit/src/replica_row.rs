//! Replicas in one row, in the order of their names, for pictures that have no room for a ring or
//! that draw regions around the replicas.
//!
//! A replica is a circle with its name and value. A *tag* is a boxed word above it, such as
//! "leader". A list of texts has alternatives, of which the first that fits is drawn.

use crate::cluster::client_box::ClientBox;
use crate::cluster::text::{self, assignment};
use crate::cluster::{
    ClusterMonitor, NEVER_WRITTEN, ObservableStore, Role, Run, SHOWN_KEY, newest_value,
    process_name,
};
use diagram_kit::parts::label::{is_free, labelled_box};
use diagram_kit::parts::replica::{Look, Replica};
use diagram_kit::parts::symbols::jagged_line;
use diagram_kit::parts::text::{attributes, replica};
use diagram_kit::target::ClusterTarget;
use figure::RunTarget;
use figure::names::node::marked;
use i18n::tr;
use machine::{NodeId, NodeSet};
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token, metrics};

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
        let is_inside = |node: &NodeId| {
            let at = self.column(node.index()).center();
            // True if a ray from `at` to the right crosses the edge from `a` to `b`.
            let crosses = |(a, b): &(&Point, &Point)| {
                (a.y > at.y) != (b.y > at.y) && at.x < a.lerp(**b, (at.y - a.y) / (b.y - a.y)).x
            };
            lasso.iter().zip(lasso.iter().cycle().skip(1)).filter(crosses).count() % 2 == 1
        };
        NodeSet::first(self.count).iter().filter(is_inside).collect()
    }

    /// Draws the replicas with their values and tags. Those in `byzantine` are tagged as such.
    pub fn draw<S: ObservableStore>(
        &self,
        monitor: &ClusterMonitor,
        run: &Run<S>,
        byzantine: NodeSet,
        scene: &mut Scene,
    ) {
        let (snapshot, radius) = (monitor.snapshot(), self.radius);
        let report = monitor.report(run, snapshot.at);
        let newest = newest_value(report.operations(), snapshot.at);
        for id in snapshot.all_servers().iter() {
            let (server, column) = (&snapshot.nodes[id.index()].server, self.column(id.index()));
            let crashed = run.playhead().state(id).is_none();
            let (tag, tag_token, symbol) = match server.role {
                _ if crashed => (tr!("crashed"), Token::Ink, "crashed"),
                _ if run.playhead().paused(id) => (tr!("paused"), Token::Ink, "paused"),
                _ if byzantine.contains(id) => (tr!("Byzantine"), Token::Red, "replica"),
                _ if !server.special_role.is_empty() => {
                    (server.special_role, Token::Ink, "replica")
                }
                Role::Leader => (tr!("leader"), Token::Ink, "leader"),
                _ => ("", Token::Ink, "replica"),
            };
            // A replica without a register shows its state instead, such as "decided 1".
            let shows_state = !server.has_value && server.special_role.is_empty();
            let state = if shows_state { &*server.version } else { "" };
            let (name, value) = (id.to_string(), assignment(SHOWN_KEY, server.value));
            let [word, short] =
                [tr!("empty"), "–"].map(|initial| text::value_or(server.value, initial));
            let details: &[&str] = match server.value {
                _ if shows_state => &[state, &server.short_version],
                _ if !server.has_value => &[],
                NEVER_WRITTEN => &[&word, &short],
                _ => &[&value, &short],
            };
            let look = if byzantine.contains(id) && !crashed {
                Look::Faulty
            } else {
                Look::of(crashed, server.has_value && Some(server.value) == newest)
            };
            let rect = Replica { name: &name, details, look }.draw(scene, column.center(), radius);
            self.draw_tag(scene, column, tag, tag_token);
            let content = if server.has_value { &value } else { state };
            let label = attributes(&[&replica(id), tag, content, &monitor.situation(run, id)]);
            scene.add_hit(Hit::new(RunTarget::Process(&name), label, rect).symbol(symbol));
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

    fn draw_tag(&self, scene: &mut Scene, column: Rect, tag: &str, token: Token) {
        let style = TextStyle::new(13.0).token(token);
        let at = column.center().offset(0.0, -self.radius - 4.0);
        let rect = Rect::around(at, metrics::text_width(tag, style.font) / 2.0 + 5.0, 8.5);
        if !tag.is_empty() && scene.bounds().covers(rect) && is_free(scene, rect.inset(0.0, 2.0)) {
            let outline = Style::stroke(style.token, 1.0).filled(Token::Surface);
            labelled_box(scene, rect, outline, &[(&[tag], style)]);
        }
    }

    /// Draws a jagged line between neighbouring replicas wherever no link crosses from left to
    /// right. Returns the failed links that these lines do not show.
    pub fn draw_partitions(&self, monitor: &ClusterMonitor, scene: &mut Scene) -> Vec<[NodeId; 2]> {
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
            jagged_line(scene, Rect::new(x - 4.0, y, 8.0, h));
            let (label, rect) = (tr!("Network partition"), Rect::new(x - 6.0, y, 12.0, h));
            scene.add_hit(Hit::pointer_only(ClusterTarget::Partition, label, rect).symbol("cut"));
        }
        failed
    }
}

/// Draws a box with a client's name and latest operation, on one line if the box is low.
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
