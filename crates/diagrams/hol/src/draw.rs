//! Selects the view. `streams` draws the main picture, and `charts` the charts of the run.
//!
//! A *lane* is the record of one transport.

mod charts;
mod streams;

use super::ViewId;
use super::flows::Flows;
use super::measure::Measurements;
use super::run::Lane;
use figure::Frame;
use machine::{Ratio, Time};
use protocols::transport::TransportConfig;
use scene::{Color, Rect, Scene, Style};

pub use streams::{LABELS, PANES};

/// The data that the views draw.
pub struct Picture<'a> {
    /// The workload and the transport settings.
    pub workload: TransportConfig,
    /// The records of TCP and QUIC.
    pub lanes: &'a [Lane; 2],
    /// The measurements of both lanes at the playhead.
    pub measured: &'a [Measurements; 2],
    /// The records of TCP and of a second flow, if there is one.
    pub flows: Option<&'a Flows>,
    /// The playhead.
    pub now: Time,
    /// The longest period that the main picture shows during the run.
    pub span: Time,
    /// The packet-time: the time that the link takes to transmit one packet.
    pub packet_time: Time,
    /// The one-way delay of the link.
    pub one_way: Time,
    /// The probability that the link loses a packet at random.
    pub loss: Ratio,
    /// The end time of the run.
    pub end: Time,
}

impl Picture<'_> {
    /// Draws the view that `frame` asks for.
    pub fn draw(&self, frame: Frame, scene: &mut Scene) {
        let area = Rect::new(0.0, 0.0, frame.width, frame.height);
        scene.rect(area, 0.0, Style::fill(Color::Surface));
        match ViewId::of(frame) {
            ViewId::Streams => {
                scene.draw_panes(&mut |pane, scene| streams::draw(self, pane, scene));
            }
            ViewId::Charts => self.draw_charts(area, scene),
        }
    }
}
