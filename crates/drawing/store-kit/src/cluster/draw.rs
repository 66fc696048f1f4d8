//! The views of a cluster: its replicas and clients, its messages, its client history and its logs.

mod bodies;
mod clients;
mod elections;
mod entries;
mod groups;
mod lanes;
pub mod large_cluster;
mod logs;
mod messages;
mod replicas;
pub(super) mod server;
pub mod strip;
mod triangle;
mod two_sides;
mod zones;

use super::analysis::{HistoryAnalysis, PartitionSide};
use super::client_box::latest_operation;
use super::record::Record;
use super::shared_view;
use super::snapshot::{ProcessStatus, ProcessView, Snapshot};
use super::store::{MessageKind, Role, message_symbol};
use diagram_kit::cast;
use diagram_kit::lanes::MessageStyle;
use figure::RunTarget;
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::Value;
use protocols::store::reason::Source;
use scene::{Color, Playback, Point, Rect, Scene, Shape, Style, Target};
use sim::NodeNames;

pub use entries::draw_log_sample;
pub use groups::groups as replica_groups;
pub use server::node as server_node;
pub use zones::Layout;

/// The data that the views draw.
pub struct ViewInput<'a> {
    /// The state at the playhead.
    pub snapshot: &'a Snapshot,
    /// The record of the whole run.
    pub record: &'a Record,
    /// The results of checking the history.
    pub analysis: &'a HistoryAnalysis,
    /// The sides of the current partition. The list is empty if there is no partition.
    pub sides: &'a [PartitionSide],
    /// The names of the processes.
    pub names: NodeNames,
    /// The newest value, which has a solid fill.
    pub newest: Option<Value>,
    /// True if the clients send only the requests of a script or of the reader.
    pub is_scripted: bool,
    /// The replicas that the reader has selected.
    pub selected: NodeSet,
    /// The length of the time window in the space-time and history views.
    pub window: Time,
    /// The length of the time window in the sequence diagram, which is a few message delays.
    pub message_window: Time,
    /// True if the reader has chosen the length of the window.
    pub zoomed: bool,
    /// The time before which the run has discarded its messages.
    pub messages_since: Time,
    /// The function that returns the label of the message with an id. It searches the run, so call
    /// it only for messages that get a label.
    pub label: &'a dyn Fn(u32) -> String,
    /// The function that returns the token of the message with an id. It searches the run too.
    pub token: &'a dyn Fn(u32) -> cast::Value,
    /// The diagram's own marks on the replicas of the cluster view.
    pub marks: Marks<'a>,
}

/// A function that draws on the replicas, given their centres and their radius. It is called after
/// their names are written, and before their annotations and the messages.
pub type Marks<'a> = &'a dyn Fn(&mut Scene, (&[Point], f32));

impl ViewInput<'_> {
    /// Draws a [`shared_view`] into `area`. Returns the layout if the view is the cluster, which is
    /// also the fallback for an unknown index.
    pub fn draw_view(
        &self,
        view: usize,
        area: Rect,
        play: Playback<'_>,
        scene: &mut Scene,
    ) -> Option<Layout> {
        match view {
            shared_view::MESSAGES => lanes::draw(self, area, scene),
            shared_view::HISTORY => {
                strip::draw_alone(self, draw_title(scene, area, tr!("CLIENT HISTORY")), scene);
            }
            shared_view::LOGS => logs::draw(self, draw_title(scene, area, tr!("LOGS")), scene),
            _ => {
                let body = draw_title(scene, area, tr!("CLUSTER"));
                if area.covers(scene.bounds()) {
                    return Some(self.draw_with_history(body, play, scene));
                }
                return Some(large_cluster::draw(self, body, play, scene));
            }
        }
        None
    }

    /// Draws the cluster above the strip of its clients' operations, and returns its layout.
    fn draw_with_history(&self, area: Rect, play: Playback<'_>, scene: &mut Scene) -> Layout {
        let clients = self.snapshot.nodes.len() - self.snapshot.servers;
        let height = if clients > 0 { strip::height(clients, area.h) } else { 0.0 };
        let (top, bottom) = area.split_top(area.h - height);
        if clients > 0 {
            strip::draw(self, bottom, scene);
        }
        large_cluster::draw(self, top, play, scene)
    }

    /// Returns the time at which a cache answered a client's latest request up to `now`, if one did.
    fn cache_hit_time(&self, client: NodeId, now: Time) -> Option<Time> {
        let read = latest_operation(self.analysis.operations(), client, now)?;
        let origin = self.record.request(read, read.ended?).origin()?;
        (origin.source == Source::Cache).then_some(origin.at)
    }

    /// Returns the period that the reader has chosen by zooming.
    fn span(&self) -> (Time, Time) {
        diagram_kit::lanes::span(self.snapshot.at, self.window)
    }
}

/// Returns the shape, size and style of the mark for a kind of message.
fn glyph(kind: MessageKind) -> (Shape, f32, Style) {
    let hollow = |color| Style::stroke(color, 1.5).filled(Color::Surface);
    match kind {
        MessageKind::Read => (Shape::Diamond, 5.0, hollow(Color::Cyan)),
        MessageKind::Write => (Shape::Square, 4.5, Style::fill(Color::Blue)),
        MessageKind::Response => (Shape::Circle, 4.0, hollow(Color::Cyan)),
        MessageKind::Query => (Shape::Triangle, 5.0, hollow(Color::Ink)),
        MessageKind::Vote => (Shape::TriangleDown, 5.0, Style::fill(Color::Ink)),
        MessageKind::Append => (Shape::Circle, 4.5, Style::fill(Color::Blue)),
        MessageKind::Ack => (Shape::Circle, 4.0, hollow(Color::Blue)),
        MessageKind::Heartbeat => (Shape::Circle, 2.5, Style::fill(Color::Muted).alpha(130)),
        MessageKind::Gossip => (Shape::Diamond, 4.0, Style::fill(Color::Muted).alpha(130)),
    }
}

/// Returns the style of a kind of message in the space-time diagram.
///
/// Reads and responses are cyan, writes are blue, and heartbeats and gossip are pale. Requests are
/// solid lines, and responses are dashed.
pub(super) fn message_style(kind: MessageKind) -> MessageStyle {
    let (shape, size, style) = glyph(kind);
    let line = match kind {
        MessageKind::Read => Style::stroke(Color::Cyan, 1.5),
        MessageKind::Write => Style::stroke(Color::Blue, 1.5),
        MessageKind::Response => Style::stroke(Color::Cyan, 1.25).dashed(),
        MessageKind::Append => Style::stroke(Color::Blue, 1.25),
        MessageKind::Ack => Style::stroke(Color::Blue, 1.0).dashed(),
        MessageKind::Query => Style::stroke(Color::Ink, 1.0).alpha(190),
        MessageKind::Vote => Style::stroke(Color::Ink, 1.0).alpha(190).dashed(),
        MessageKind::Heartbeat | MessageKind::Gossip => {
            Style::stroke(Color::Muted, 1.0).alpha(110).dotted()
        }
    };
    MessageStyle { symbol: message_symbol(kind), line, head: (shape, size * 0.6, style) }
}

/// Draws a short piece of a partition's boundary.
pub fn draw_partition_mark(scene: &mut Scene, at: Point) {
    cast::zigzag(scene, (at.offset(0.0, -8.0), at.offset(0.0, 8.0)), 1.0, &[]);
}

/// Returns the id of the legend symbol for a replica's status and role.
fn state_symbol(node: &ProcessView) -> &'static str {
    match (node.status, node.server.role) {
        (ProcessStatus::Crashed, _) => "crashed",
        (ProcessStatus::Paused, _) => "paused",
        (ProcessStatus::Running, Role::Leader) => "leader",
        (ProcessStatus::Running, Role::PreCandidate(_) | Role::Candidate) => "candidate",
        (ProcessStatus::Running, Role::Peer | Role::Follower) => "replica",
    }
}

/// Draws the heading of a view, unless the view is alone in the scene and so has a tab.
fn draw_heading(scene: &mut Scene, area: Rect, text: &str) {
    if !area.covers(scene.bounds()) {
        scene.heading(area, text);
    }
}

/// Draws the heading of a view, and returns the part of `area` that is left for its picture.
fn draw_title(scene: &mut Scene, area: Rect, text: &str) -> Rect {
    const HEADING_HEIGHT: f32 = 26.0;
    draw_heading(scene, area, text);
    let top = if area.covers(scene.bounds()) { 0.0 } else { HEADING_HEIGHT.min(area.h) };
    let (margin_x, margin_y) = (if area.is_narrow() { 8.0 } else { 20.0 }, 8.0);
    let (_, body) = area.split_top(top);
    body.inset(margin_x, margin_y)
}

/// Returns the target of a process: `n:A`.
fn target(names: NodeNames, node: NodeId) -> Target {
    RunTarget::Process(&names.name(node)).into()
}
