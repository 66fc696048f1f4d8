//! Selects the view, and lays out the packet views. A packet view shows the sender, the wire, the
//! receive buffer and the application of one transport. `streams` draws the main picture.

use super::measure::Measurements;
use super::run::Lane;
use super::target::HolTarget;
use figure::{Frame, RunTarget};
use machine::Time;
use protocols::transport::TransportConfig;
use scene::layout::Lanes;
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token};

mod charts;
mod packets;
mod plot;
mod stream_style;
mod streams;

pub use packets::{PACKET_LINE, RETRANSMISSION};
pub use plot::{MISSING, WAITING};
pub use stream_style::fill as fill_of_stream;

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
    pub load: TransportConfig,
    /// The records of TCP and QUIC.
    pub lanes: &'a [Lane; 2],
    /// The measurements of both lanes at the playhead.
    pub measured: &'a [Measurements; 2],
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

/// The view with the charts.
const CHARTS: usize = 3;
/// The line that separates the parts of the picture.
const HAIRLINE: Style = Style::stroke(Token::Line, 1.25);
/// The width of the row labels.
const GUTTER: f32 = 112.0;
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
pub const PLAYHEAD: Style = Style::stroke(Token::Ink, 1.5).dashed();
/// The parts of a lane, from the sender down.
const PARTS: [(HolTarget, &str, &str); 4] = [
    (
        HolTarget::Sender,
        "sender",
        "The sender. Each box is a packet at its send time, in the colours of its streams.",
    ),
    (HolTarget::Wire, "wire", "The wire. Each line is a packet travelling to the receiver."),
    (
        HolTarget::Buffer,
        "buffer",
        "The receive buffer. Each row shows the missing and the blocked data of one stream.",
    ),
    (
        HolTarget::Application,
        "application",
        "The application. Each row shows when the frames of one stream were delivered.",
    ),
];

/// Returns at most [`HITS_MAX`] evenly spaced items, which get hit regions.
fn sample_for_hits<T>(all: &[T]) -> impl Iterator<Item = &T> {
    all.iter().step_by(all.len().div_ceil(HITS_MAX).max(1))
}

impl Picture<'_> {
    /// Draws the lanes that `frame` asks for.
    pub fn draw(&self, frame: Frame, scene: &mut Scene) {
        let all = Rect::new(0.0, 0.0, frame.width, frame.height);
        scene.rect(all, 0.0, Style::fill(Token::Surface));
        match frame.view {
            Some(0) => streams::draw(self, all, scene),
            Some(CHARTS) => self.charts(all, scene),
            Some(index) => self.lanes(all, &[(index - 1).min(1)], scene),
            None => {
                let charts_width = (all.w * 0.29).min(300.0);
                let (lanes, charts) = all.split_left(all.w - charts_width);
                self.lanes(lanes, &[0, 1], scene);
                scene.line(Point::new(charts.x, 0.0), Point::new(charts.x, all.h), HAIRLINE);
                self.charts(charts, scene);
            }
        }
    }

    /// Draws the lanes in `indices` above a shared time axis.
    fn lanes(&self, all: Rect, indices: &[usize], scene: &mut Scene) {
        let (mut rest, axis) = all.split_top(all.h - AXIS_HEIGHT);
        let lane_height = (rest.h / indices.len() as f32).round();
        for index in indices {
            let (lane, below) = rest.split_top(lane_height.min(rest.h));
            self.lane(*index, lane, scene);
            if below.h > 1.0 {
                let y = below.y;
                scene.line(Point::new(all.x, y), Point::new(all.right(), y), HAIRLINE);
            }
            rest = below;
        }
        self.axis(axis, scene);
    }

    /// Returns the visible time window, which extends slightly past the playhead.
    fn window(&self, rect: Rect) -> Lanes {
        let ahead =
            if self.span < self.end { Time::us(self.span.as_us() / 10) } else { Time::ZERO };
        let to = self.now.max(self.span.saturating_sub(ahead)) + ahead;
        let (from_us, to_us) = (to.saturating_sub(self.span).as_us(), to.as_us());
        Lanes { rect, count: 1, from_us, to_us }
    }

    fn axis(&self, area: Rect, scene: &mut Scene) {
        let rect = Rect::new(area.x + GUTTER, area.y, area.w - GUTTER - RIGHT_MARGIN, area.h);
        let lanes = self.window(rect);
        scene.time_axis = Some((lanes.from_us, lanes.to_us));
        let (tick_spacing, tick_length, label_drop) = (90.0, 4.0, 16.0);
        for tick in lanes.ticks(tick_spacing) {
            let at = Point::new(tick.x, area.y);
            scene.line(at, at.offset(0.0, tick_length), Style::stroke(Token::Line, 1.25));
            let label_fits = tick.x > rect.x + 12.0 && tick.x < rect.right() - 16.0;
            if label_fits {
                scene.text(
                    at.offset(0.0, label_drop),
                    tick.label,
                    TextStyle::new(13.0).middle().muted(),
                );
            }
        }
    }

    fn lane(&self, index: usize, area: Rect, scene: &mut Scene) {
        let streams = self.load.streams as f32;
        let row =
            ((area.h - RESERVED_HEIGHT) / (2.0 * streams)).clamp(ROW_HEIGHT_MIN, ROW_HEIGHT_MAX);
        let left = area.x + GUTTER;
        let rect = Rect::new(
            left,
            area.y + HEADING_HEIGHT,
            area.w - GUTTER - RIGHT_MARGIN,
            area.h - VERTICAL_MARGINS,
        );
        let (sender_height, application_gap, total_gaps) = (16.0, 8.0, 12.0);
        let (sender, rest) = rect.split_top(sender_height);
        let (wire, rest) = rest.split_top(rest.h - 2.0 * streams * row - total_gaps);
        let (buffer, rest) = rest.split_top(streams * row);
        let (_, application) = rest.split_top(application_gap);
        let (lane, window) = (&self.lanes[index], self.window(rect));
        let sent = lane.transmissions.partition_point(|record| record.sent <= self.now);
        let seen = (0..).zip(&lane.transmissions[..sent]);
        let shown = seen.filter(|(_, record)| record.ended.as_us() >= window.from_us).collect();
        let plot = Plot { picture: self, index, lane, window, row, shown };
        plot.heading(area, scene);
        for ((target, name, description), part) in
            PARTS.into_iter().zip([sender, wire, buffer, application])
        {
            let at =
                Point::new(area.x + LEFT_MARGIN, part.center().y.min(part.y + streams * row / 2.0));
            let at =
                if target == HolTarget::Wire { Point { y: part.center().y, ..at } } else { at };
            scene.text_middle(at, name, TextStyle::new(13.0));
            let label_bounds = Rect::new(at.x, at.y - 7.0, 56.0, 14.0);
            scene.add_hit(Hit::pointer_only(target, description, label_bounds));
        }
        for part in [buffer, application] {
            plot.rows(part, scene);
        }
        scene.clip(Rect { x: rect.x - 1.0, w: rect.w + 2.0, ..rect }, |scene| {
            plot.packets(sender, wire, scene);
            plot.buffer(buffer, scene);
            plot.application(application, scene);
        });
        let x = plot.x(self.now);
        let ends = (Point::new(x, rect.y), Point::new(x, rect.bottom()));
        scene.line(ends.0, ends.1, PLAYHEAD);
        self.add_playhead_hit(ends, scene);
    }

    /// Adds the hit region of the playhead.
    fn add_playhead_hit(&self, (from, to): (Point, Point), scene: &mut Scene) {
        let label = format!("The playhead, at {} s", self.now);
        let hit = Hit::pointer_only(
            RunTarget::Playhead,
            label,
            Rect::around(from.lerp(to, 0.5), 4.0, 10.0),
        );
        scene.add_hit(hit.along(from, to).symbol("playhead"));
    }
}
