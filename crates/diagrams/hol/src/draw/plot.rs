//! Draws the heading, receive buffer and application rows of one transport's *lane*. `packets`
//! draws the sender and wire.
//!
//! Time runs to the right, and each stream has a row. In the buffer, a *bar* is a period in which
//! the stream's data was missing or blocked. In the application, a box is a delivery.

use super::{
    BOX_PITCH_MIN, HITS_MAX, LEFT_MARGIN, PATTERNED_PACKETS_MAX, Picture, sample_for_hits,
    stream_style,
};
use crate::bars::{Bar, bars};
use crate::run::{Lane, PacketRecord};
use crate::target::{HolTarget, TargetConstructor, lane_target};
use crate::text;
use i18n::tr;
use machine::Time;
use scene::layout::Lanes;
use scene::{Color, Hit, LegendTarget, Point, Rect, Scene, Style, TextStyle};

/// The style of data that is overdue.
pub const MISSING: Style = Style::fill(Color::Red);
/// The style of data that has arrived but is blocked by missing data.
pub const WAITING: Style = Style::fill(Color::Yellow).outlined(Color::Ink, 1.0);

/// The width above which the heading also describes the transport.
const DESCRIBED_WIDTH: f32 = 680.0;
/// The width of the colour key, and the distance between its entries.
const KEY_WIDTH: f32 = 190.0;
const KEY_PITCH: f32 = 74.0;
/// The row height below which only every second stream shows its number.
const NUMBERED_ROW_MIN: f32 = 10.0;
/// The space that the label of a batch needs.
const BATCH_LABEL_WIDTH: f32 = 20.0;
const BATCH_LABEL_HEIGHT: f32 = 11.0;

/// The data and geometry needed to draw one lane.
pub struct Plot<'a> {
    /// The data of the whole picture.
    pub picture: &'a Picture<'a>,
    /// The transport: 0 for TCP, 1 for QUIC.
    pub transport: usize,
    /// The transport's record.
    pub lane: &'a Lane,
    /// The visible time window and its mapping to x coordinates.
    pub window: Lanes,
    /// The height of a stream's row.
    pub row_height: f32,
    /// The visible packets up to the playhead, each with its index in the order of sending.
    pub visible_packets: Vec<(u32, &'a PacketRecord)>,
}

/// The frames of one stream that were delivered to the application at the same time.
struct DeliveryBatch {
    stream: u32,
    at: Time,
    /// The first frame of the batch.
    frame: u32,
    count: u32,
}

impl Plot<'_> {
    /// Returns the x coordinate of a time.
    pub fn x(&self, at: Time) -> f32 {
        self.window.x(at.as_us())
    }

    /// Returns the width of a packet's box: one packet-time, less a one-pixel gap if there is room.
    pub fn box_width(&self) -> f32 {
        let pitch = self.x(self.picture.packet_time) - self.x(Time::ZERO);
        // The gap must not shrink a box below two pixels, and no box is narrower than one.
        let with_gap = (pitch - 1.0).max(pitch.min(2.0));
        with_gap.max(1.0)
    }

    /// Draws the transport's name and the key to the buffer's colours.
    pub fn draw_heading(&self, area: Rect, scene: &mut Scene) {
        let description =
            [tr!("one ordered byte stream"), tr!("each stream is ordered separately")]
                [self.transport];
        let at = Point::new(area.x + LEFT_MARGIN, area.y + 20.0);
        let small = TextStyle::new(13.0);
        scene.text(at, text::transports()[self.transport], TextStyle::new(15.0).bold());
        if area.w > DESCRIBED_WIDTH {
            let text = if self.visible_packets.len() > HITS_MAX && !scene.print {
                format!("{description} ({})", tr!("zoom in to point at each packet"))
            } else {
                description.to_owned()
            };
            let name_width = 52.0;
            scene.text(at.offset(name_width, 0.0), text, small);
        }
        let mut x = area.right() - KEY_WIDTH;
        for (style, id, text) in
            [(MISSING, "missing", tr!("missing")), (WAITING, "waits", tr!("blocked"))]
        {
            let swatch = Rect::new(x, area.y + 11.0, 12.0, 9.0);
            scene.rect(swatch, 0.0, style);
            scene.text(Point::new(x + 17.0, at.y), text, small);
            let hit = Rect::new(x, area.y + 9.0, 66.0, 13.0);
            scene.add_hit(Hit::pointer_only(LegendTarget::Symbol(id), text, hit));
            x += KEY_PITCH;
        }
    }

    /// Draws a row for each stream, labelled with the stream's colour and number.
    pub fn draw_rows(&self, area: Rect, scene: &mut Scene) {
        let hairline = Style::stroke(Color::Line, 1.0);
        for stream in 0..=self.picture.workload.streams {
            let y = area.y + stream as f32 * self.row_height;
            scene.line(Point::new(area.x, y), Point::new(area.right(), y), hairline);
        }
        let (swatch_x, swatch_width, number_x) = (area.x - 27.0, 9.0, area.x - 8.0);
        for stream in 0..self.picture.workload.streams {
            let y = area.y + stream as f32 * self.row_height;
            let size = (self.row_height - 2.0).min(swatch_width);
            let swatch =
                Rect::new(swatch_x, y + (self.row_height - size) / 2.0, swatch_width, size);
            stream_style::fill(swatch, stream, false, scene);
            let number = (stream + 1).to_string();
            let label = text::stream_label(stream, self.transport);
            if self.row_height >= NUMBERED_ROW_MIN || stream % 2 == 0 {
                let at = Point::new(number_x, y + self.row_height / 2.0);
                scene.text_middle(
                    at,
                    number,
                    TextStyle::new(self.row_height.clamp(11.0, 13.0)).middle(),
                );
            }
            let rect = Rect::new(swatch.x, y, area.right() - swatch.x, self.row_height);
            let target = lane_target(HolTarget::Stream, self.transport, stream);
            scene.add_hit(Hit::pointer_only(target, label, rect).symbol("stream"));
        }
    }

    /// Draws the missing and the blocked data of each stream.
    pub fn draw_buffer(&self, area: Rect, scene: &mut Scene) {
        let (workload, lane) = (&self.picture.workload, self.lane);
        let (mut waiting, mut missing) = (Vec::new(), Vec::new());
        for stream in 0..workload.streams {
            let period = (Time::us(self.window.from_us), self.picture.now);
            let [missing_bars, waiting_bars] = bars(workload, lane, stream, period);
            let y = area.y + stream as f32 * self.row_height + 1.0;
            let with_rect = |bar: Bar, share: f32| (bar, self.bar(bar, y, share));
            // A stream can have both at once, so missing data covers only half of the row.
            waiting.extend(waiting_bars.into_iter().map(|bar| with_rect(bar, 1.0)));
            missing.extend(missing_bars.into_iter().map(|bar| with_rect(bar, 0.5)));
        }
        for (bars, style, kind, symbol) in [
            (waiting, WAITING, HolTarget::Waiting as TargetConstructor, "waits"),
            (missing, MISSING, HolTarget::Missing, "missing"),
        ] {
            bars.iter().for_each(|(_, rect)| scene.rect(*rect, 0.0, style));
            for (bar, rect) in sample_for_hits(&bars) {
                let label = text::bar_label(workload.stream(bar.frame), symbol);
                let target = lane_target(kind, self.transport, bar.frame);
                scene.add_hit(Hit::pointer_only(target, label, *rect).symbol(symbol));
            }
        }
    }

    /// Returns the rectangle of a bar that fills `share` of the height of the row at `y`.
    fn bar(&self, bar: Bar, y: f32, share: f32) -> Rect {
        // A bar that began earlier starts outside the clip region, which hides its left outline.
        let left = self.x(bar.from).max(self.window.rect.x - 4.0);
        Rect::new(left, y, (self.x(bar.to) - left).max(0.0), (self.row_height - 2.0) * share)
    }

    /// Returns the deliveries between the start of the window and the playhead.
    fn delivery_batches(&self) -> Vec<DeliveryBatch> {
        // A box that starts up to one packet-time earlier still reaches into the window.
        let from = self.window.from_us.saturating_sub(self.picture.packet_time.as_us());
        let mut batches: Vec<DeliveryBatch> = Vec::new();
        let first = self.lane.deliveries.partition_point(|(at, _)| at.as_us() < from);
        let order =
            self.lane.deliveries[first..].iter().take_while(|(at, _)| *at <= self.picture.now);
        for &(at, frame) in order {
            let stream = self.picture.workload.stream(frame);
            match batches.iter_mut().rev().find(|batch| batch.stream == stream) {
                Some(batch) if batch.at == at => batch.count += 1,
                _ => batches.push(DeliveryBatch { stream, at, frame, count: 1 }),
            }
        }
        batches
    }

    /// Draws each stream's frames at the times of their delivery.
    pub fn draw_application(&self, area: Rect, scene: &mut Scene) {
        let batches = self.delivery_batches();
        let plain = batches.len() > PATTERNED_PACKETS_MAX;
        let batch_rect = |batch: &DeliveryBatch| {
            let y = area.y + batch.stream as f32 * self.row_height + 1.0;
            Rect::new(self.x(batch.at), y, self.box_width(), self.row_height - 2.0)
        };
        // For each stream, the x coordinate from which its row is empty.
        let mut free_x = vec![f32::MIN; self.picture.workload.streams as usize];
        // Draw stream by stream, because changing the colour costs more than filling a box.
        let batches_of =
            |stream| batches.iter().enumerate().filter(move |(_, batch)| batch.stream == stream);
        for (index, batch) in (0..self.picture.workload.streams).flat_map(batches_of) {
            let (rect, free_x) = (batch_rect(batch), &mut free_x[batch.stream as usize]);
            if rect.x >= *free_x {
                *free_x = rect.x + BOX_PITCH_MIN * rect.w;
                stream_style::fill(rect, batch.stream, plain, scene);
            }
            if batch.count > 1 && self.row_height >= BATCH_LABEL_HEIGHT {
                let next = batches[index + 1..].iter().find(|next| next.stream == batch.stream);
                let room = next.map_or(f32::MAX, |next| self.x(next.at) - rect.right());
                self.batch_size_label(batch.count, rect, room, scene);
            }
        }
        for batch in sample_for_hits(&batches) {
            let label = tr!("Stream {stream}: frame delivered", stream = batch.stream + 1);
            let target = lane_target(HolTarget::Delivered, self.transport, batch.frame);
            scene.add_hit(Hit::pointer_only(target, label, batch_rect(batch)).symbol("given"));
        }
    }

    /// Labels a batch with its number of frames, if there is room.
    fn batch_size_label(&self, count: u32, rect: Rect, room: f32, scene: &mut Scene) {
        if room <= BATCH_LABEL_WIDTH {
            return;
        }
        // Move the label aside if the playhead would cross it.
        let (end, playhead_x) = (rect.right(), self.x(self.picture.now));
        let left =
            if (end..end + BATCH_LABEL_WIDTH).contains(&playhead_x) { playhead_x } else { end };
        let at = Point::new(left + 3.0, rect.center().y);
        scene.text_middle(at, format!("\u{d7}{count}"), TextStyle::new(11.0));
    }
}
