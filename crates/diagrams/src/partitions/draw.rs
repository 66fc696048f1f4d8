//! Lays out the views: the main picture, the cluster, the suspicion matrix and the detector panel.

mod belief;
mod cards;
mod cluster;
mod levels;
mod matrix;
mod overview;
mod table;
mod wire;

use super::ground_truth::GroundTruth;
use super::params::{LowerPanel, Params};
use super::run::Run;
use super::table::Table;
pub use cluster::{HEARTBEAT, MessageStyle, PROBE, ProcessMarker, RAFT, badge, link};
use figure::Frame;
pub use levels::{link_state_style, suspicion};
use machine::{NodeSet, Time};
use protocols::detector::estimate::Method;
use scene::{Point, Rect, Scene, Shape, Style, Token};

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
}

impl Picture<'_> {
    /// Draws the views that `frame` asks for.
    pub fn draw(&self, frame: Frame, scene: &mut Scene) {
        let all = Rect::new(0.0, 0.0, frame.width, frame.height);
        scene.rect(all, 0.0, Style::fill(Token::Surface));
        match frame.view {
            Some(0) => overview::draw(self, all, frame.zoom, scene),
            Some(1) => cluster::draw(self, all, scene),
            Some(2) => matrix::draw(self, all, scene),
            Some(_) => self.lower_panel(all, frame.zoom, scene),
            None => {
                let (left_share, cluster_share) = (0.42, 0.56);
                let (left, right) = all.split_left((all.w * left_share).round());
                let (top, bottom) = left.split_top((all.h * cluster_share).round());
                cluster::draw(self, top, scene);
                matrix::draw(self, bottom, scene);
                self.lower_panel(right, frame.zoom, scene);
                let hairline = Style::stroke(Token::Line, 1.25);
                let x = right.x;
                scene.line(Point::new(x, 0.0), Point::new(x, all.h), hairline);
                scene.line(Point::new(0.0, bottom.y), Point::new(x, bottom.y), hairline);
            }
        }
    }

    fn lower_panel(&self, area: Rect, zoom: f32, scene: &mut Scene) {
        match self.params.below {
            LowerPanel::Levels => levels::draw(self, area, zoom, scene),
            LowerPanel::Table => table::draw(self, area, scene),
            LowerPanel::Belief => belief::draw(self, area, scene),
        }
    }

    /// Returns the time at the playhead.
    pub fn now(&self) -> Time {
        self.run.playhead().now()
    }

    /// Returns, for each process, the processes that its detector `method` suspects.
    pub fn suspects(&self, method: Method) -> Vec<NodeSet> {
        let (record, nodes) = (&self.run.record().record, self.params.nodes as usize);
        super::report::suspects(record, nodes, method, self.now())
    }
}

/// Returns the marker shape and colour of a detector.
fn marker(method: Method) -> (Shape, Token) {
    match method {
        Method::Fixed => (Shape::Square, Token::Ink),
        Method::Adaptive => (Shape::Triangle, Token::Blue),
        Method::Additive => (Shape::TriangleDown, Token::Green),
        Method::Normal => (Shape::Circle, Token::Purple),
        Method::Exponential => (Shape::Diamond, Token::Orange),
        Method::Swim => (Shape::Check, Token::Cyan),
    }
}
