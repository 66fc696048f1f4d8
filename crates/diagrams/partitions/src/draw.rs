//! Lays out the views: the main picture, the cluster, the suspicion matrix and the detector panel.

mod belief;
mod cards;
mod cluster;
mod kinds;
mod levels;
mod matrix;
mod messages;
mod overview;
mod table;
mod wire;

use super::ViewId;
use super::ground_truth::GroundTruth;
use super::lifecycle;
use super::params::{DetectorPanel, Params, Topic};
use super::record::ProcessEventKind;
use super::report::ReportInput;
use super::run::Run;
use super::spectrum::Spectrum;
use super::table::Table;
pub use cluster::{badge, unreliable_link};
use diagram_kit::cast::{Fill, Node, Side, Status, Value};
use diagram_kit::network::{Actor, Body, NodeBody};
use figure::{Frame, RunTarget};
use i18n::tr;
pub use kinds::LABELS;
pub use levels::{link_state_style, suspicion};
use machine::{NodeId, NodeSet, Time};
pub use messages::{PROBE, RAFT};
pub use overview::PANES;
use protocols::detector::estimate::Method;
use scene::{Beat, Color, Hit, Playback, Point, Rect, Scene, Shape, Style};

/// The style of a node that is up, and of the correct belief that it is.
const UP: Style = Style::fill(Color::Green).alpha(45);
/// The style of a node that has crashed, and of the correct belief that it has.
const CRASHED: Style = Style::fill(Color::Gray);
/// The style of the wrong belief that a node has crashed.
const WRONG: Style = Style::fill(Color::Red);

/// The data that the views draw.
pub struct Picture<'a> {
    /// The parameters.
    pub params: &'a Params,
    /// The run, positioned at the playhead.
    pub run: &'a Run,
    /// The actual state of the links and processes.
    pub truth: GroundTruth<'a>,
    /// The measurements for each kind of fault.
    pub table: &'a Table,
    /// The runs with the other kinds of fault.
    pub spectrum: &'a Spectrum,
    /// The state of the playback.
    pub play: Playback<'a>,
}

impl Picture<'_> {
    /// Draws the view that `frame` asks for.
    pub fn draw(&self, frame: Frame, scene: &mut Scene) {
        let canvas = Rect::new(0.0, 0.0, frame.width, frame.height);
        scene.rect(canvas, 0.0, Style::fill(Color::Surface));
        match ViewId::of(frame) {
            ViewId::Faults => match self.params.topic {
                Topic::Faults => overview::draw(self, frame.zoom, scene),
                Topic::Classes => matrix::draw(self, canvas, scene),
                Topic::Heartbeat | Topic::Timeout => {
                    lifecycle::diagram(&self.report_input()).draw(canvas, scene);
                }
            },
            ViewId::Cluster => cluster::draw(self, canvas, scene),
            ViewId::Suspicions => matrix::draw(self, canvas, scene),
            ViewId::Detectors => self.draw_detector_panel(canvas, frame.zoom, scene),
        }
    }

    fn report_input(&self) -> ReportInput<'_> {
        let Self { params, truth, .. } = *self;
        ReportInput { params, record: truth.record, truth, now: self.now() }
    }

    fn draw_detector_panel(&self, area: Rect, zoom: f32, scene: &mut Scene) {
        match self.params.panel {
            DetectorPanel::Levels => levels::draw(self, area, zoom, scene),
            DetectorPanel::Table => table::draw(self, area, scene),
            DetectorPanel::Belief => belief::draw(self, area, scene),
        }
    }

    /// Returns a node in its true state. It stores no value, so its circle shows that state.
    fn node<'n>(&self, node: NodeId, name: &'n str) -> Node<'n> {
        let (status, word) = if self.truth.down(self.now()).contains(node) {
            (Status::Crashed, "")
        } else if self.run.playhead().paused(node) {
            (Status::Paused, "")
        } else {
            (Status::Running, tr!("node" => "up"))
        };
        let restart =
            self.truth.record.last_event(node, &ProcessEventKind::Restarted(false), self.now());
        Node {
            target: RunTarget::Process(&node.to_string()).into(),
            name,
            value: Value::new(word, Fill::Hollow),
            status,
            was_down: restart.is_some(),
        }
    }

    /// Returns a node with its place in a network.
    fn actor(&self, id: NodeId, (at, radius): (Point, f32), side: Side) -> Actor {
        let name = crate::text::id(id);
        let Node { target, value, status, was_down, .. } = self.node(id, "");
        let (label, captions) = (tr!("Node {node}", node = name), vec![name.clone()]);
        let body =
            NodeBody { at, radius, captions, side, value, status, was_down, is_leader: false };
        Actor { id, target, name, label, symbol: status_symbol(status), body: Body::Node(body) }
    }

    /// Returns the time at the playhead.
    pub fn now(&self) -> Time {
        self.run.playhead().now()
    }

    /// Returns, for each process, the processes that its detector `method` suspects.
    pub fn suspects(&self, method: Method) -> Vec<NodeSet> {
        let (record, nodes) = (&self.run.record().record, self.params.nodes() as usize);
        super::report::suspects(record, nodes, method, self.now())
    }
}

/// Returns the id of the legend symbol for a node's condition.
fn status_symbol(status: Status) -> &'static str {
    match status {
        Status::Crashed => "crashed",
        Status::Paused => "paused",
        Status::Running | Status::Byzantine => "process",
    }
}

/// Draws a node with its hit region.
fn draw_node(node: &Node<'_>, (at, radius): (Point, f32), beat: &Beat, scene: &mut Scene) {
    let rect = node.draw(scene, at, radius, Side::Above, beat);
    let hit = Hit::new(node.target.clone(), tr!("Node {node}", node = node.name), rect);
    scene.add_hit(hit.symbol(status_symbol(node.status)));
}

/// Returns the marker shape and colour of a detector.
fn marker(method: Method) -> (Shape, Color) {
    match method {
        Method::Fixed => (Shape::Square, Color::Ink),
        Method::Adaptive => (Shape::Triangle, Color::Blue),
        Method::Additive => (Shape::TriangleDown, Color::Green),
        Method::Normal => (Shape::Circle, Color::Purple),
        Method::Exponential => (Shape::Diamond, Color::Orange),
        Method::Swim => (Shape::Check, Color::Cyan),
    }
}
