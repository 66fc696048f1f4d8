//! Selects the view, and lays out the packet views. A packet view shows the sender, the wire, the
//! receive buffer and the application of one transport. `streams` draws the main picture.
//!
//! A *lane* is the record of one transport, and its part of a packet view. Time runs to the right.
//! The buffer and the application each have one row for each stream.

use super::ViewId;
use super::flows::Flows;
use super::measure::Measurements;
use super::run::{Lane, QUIC, TCP};
use super::target::HolTarget;
use diagram_kit::lanes;
use figure::{Frame, RunTarget};
use i18n::{tr, translate};
use machine::Time;
use protocols::transport::TransportConfig;
use scene::layout::Lanes;
use scene::{Color, Hit, Point, Rect, Scene, Style, TextStyle};

mod charts;
mod packets;
mod plot;
mod stream_style;
mod streams;

pub use packets::{PACKET_LINE, RETRANSMISSION};
pub use plot::{MISSING, WAITING};
pub use stream_style::fill as fill_of_stream;
pub use streams::{LABELS, PANES};

use plot::Plot;

/// The space to the left of a lane's heading and row labels.
const LEFT_MARGIN: f32 = 14.0;
/// The space above a lane's plot, and the space above and below it together.
const HEADING_HEIGHT: f32 = 30.0;
const VERTICAL_MARGINS: f32 = 38.0;
/// The part of a lane's height that is not available to the rows of the streams.
const RESERVED_HEIGHT: f32 = 150.0;
/// The limits on the height of a stream's row.
const ROW_HEIGHT_MIN: f32 = 5.0;
const ROW_HEIGHT_MAX: f32 = 22.0;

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
    /// The length of time that the lanes show.
    pub span: Time,
    /// The packet-time: the time that the link takes to transmit one packet.
    pub packet_time: Time,
    /// The one-way delay of the link.
    pub one_way: Time,
    /// The end time of the run.
    pub end: Time,
}

/// The line that separates the parts of the picture.
/// The width of the row labels.
const LABELS_WIDTH: f32 = 112.0;
/// The space to the right of the rows.
const RIGHT_MARGIN: f32 = 16.0;
/// The height of the time axis below the lanes.
const AXIS_HEIGHT: f32 = 24.0;
/// The largest number of boxes that are drawn with patterns.
const PATTERNED_PACKETS_MAX: usize = 400;
/// The maximum number of hit regions of one kind in a lane.
const HITS_MAX: usize = 100;
/// The smallest distance between two boxes that are both drawn, as a share of their width.
const BOX_PITCH_MIN: f32 = 0.9;
/// The line style of the playhead.
pub const PLAYHEAD: Style = Style::stroke(Color::Ink, 1.5).dashed();
/// The parts of a lane, from the sender down, each with its name and description.
const PARTS: [(HolTarget, &str, &str); 4] = [
    (
        HolTarget::Sender,
        tr!(const "sender"),
        tr!(
            const "The sender. Each box is a packet at its send time, in the colours of its \
                   streams."
        ),
    ),
    (
        HolTarget::Wire,
        tr!(const "wire"),
        tr!(const "The wire. Each line is a packet travelling to the receiver."),
    ),
    (
        HolTarget::Buffer,
        tr!(const "buffer"),
        tr!(
            const "The receive buffer. Each row shows the missing and the blocked data of one \
                   stream."
        ),
    ),
    (
        HolTarget::Application,
        tr!(const "application"),
        tr!(const "The application. Each row shows when the frames of one stream were delivered."),
    ),
];

/// Returns at most [`HITS_MAX`] evenly spaced items, which get hit regions.
fn sample_for_hits<T>(items: &[T]) -> impl Iterator<Item = &T> {
    items.iter().step_by(items.len().div_ceil(HITS_MAX).max(1))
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
            ViewId::Tcp => self.draw_packets(TCP, area, scene),
            ViewId::Quic => self.draw_packets(QUIC, area, scene),
        }
    }

    /// Draws the lane of one transport above its time axis.
    fn draw_packets(&self, transport: usize, area: Rect, scene: &mut Scene) {
        let (lane, axis) = area.split_top(area.h - AXIS_HEIGHT);
        self.draw_lane(transport, lane, scene);
        let edge =
            Rect::new(axis.x + LABELS_WIDTH, axis.y, axis.w - LABELS_WIDTH - RIGHT_MARGIN, 0.0);
        lanes::draw_axis(scene, &self.window(edge), axis, None);
    }

    /// Returns the visible time window, which extends slightly past the playhead.
    fn window(&self, rect: Rect) -> Lanes {
        let ahead =
            if self.span < self.end { Time::us(self.span.as_us() / 10) } else { Time::ZERO };
        // The window starts at zero, and scrolls once the playhead is within `ahead` of its end.
        let to = self.now.max(self.span.saturating_sub(ahead)) + ahead;
        let (from_us, to_us) = (to.saturating_sub(self.span).as_us(), to.as_us());
        Lanes { rect, count: 1, from_us, to_us }
    }

    fn draw_lane(&self, transport: usize, area: Rect, scene: &mut Scene) {
        let streams = self.workload.streams as f32;
        let row_height =
            ((area.h - RESERVED_HEIGHT) / (2.0 * streams)).clamp(ROW_HEIGHT_MIN, ROW_HEIGHT_MAX);
        let left = area.x + LABELS_WIDTH;
        let rect = Rect::new(
            left,
            area.y + HEADING_HEIGHT,
            area.w - LABELS_WIDTH - RIGHT_MARGIN,
            area.h - VERTICAL_MARGINS,
        );
        let (sender_height, application_gap, total_gaps) = (16.0, 8.0, 12.0);
        let (sender, rest) = rect.split_top(sender_height);
        let (wire, rest) = rest.split_top(rest.h - 2.0 * streams * row_height - total_gaps);
        let (buffer, rest) = rest.split_top(streams * row_height);
        let (_, application) = rest.split_top(application_gap);
        let (lane, window) = (&self.lanes[transport], self.window(rect));
        let sent_count = lane.transmissions.partition_point(|record| record.sent <= self.now);
        let seen = (0..).zip(&lane.transmissions[..sent_count]);
        let visible_packets =
            seen.filter(|(_, record)| record.ended.as_us() >= window.from_us).collect();
        let plot = Plot { picture: self, transport, lane, window, row_height, visible_packets };
        plot.draw_heading(area, scene);
        for ((target, name, description), part) in
            PARTS.into_iter().zip([sender, wire, buffer, application])
        {
            let rows_middle = part.y + streams * row_height / 2.0;
            let y = if target == HolTarget::Wire {
                part.center().y
            } else {
                part.center().y.min(rows_middle)
            };
            let at = Point::new(area.x + LEFT_MARGIN, y);
            scene.text_middle(at, translate(name), TextStyle::new(13.0));
            let label_bounds = Rect::new(at.x, at.y - 7.0, 56.0, 14.0);
            scene.add_hit(Hit::pointer_only(target, translate(description), label_bounds));
        }
        for part in [buffer, application] {
            plot.draw_rows(part, scene);
        }
        scene.clip(Rect { x: rect.x - 1.0, w: rect.w + 2.0, ..rect }, |scene| {
            plot.draw_packets(sender, wire, scene);
            plot.draw_buffer(buffer, scene);
            plot.draw_application(application, scene);
        });
        let x = plot.x(self.now);
        let ends = (Point::new(x, rect.y), Point::new(x, rect.bottom()));
        scene.line(ends.0, ends.1, PLAYHEAD);
        plot.draw_labels(wire, scene);
        self.add_playhead_hit(ends, scene);
    }

    /// Adds the hit region of the playhead.
    fn add_playhead_hit(&self, (from, to): (Point, Point), scene: &mut Scene) {
        let label = tr!("The playhead, at {now} s", now = self.now);
        let hit = Hit::pointer_only(
            RunTarget::Playhead,
            label,
            Rect::around(from.lerp(to, 0.5), 4.0, 10.0),
        );
        scene.add_hit(hit.along(from, to).symbol("playhead"));
    }
}
