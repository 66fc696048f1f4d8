//! The main picture: the streams as the receiver sees them over time, in one *panel* for TCP above
//! one for QUIC.
//!
//! In a panel, each stream has a thick *row*, between its name and its status. Coloured *bands*
//! show when its data flowed, was blocked or was missing. Numbered boxes on top are its packets, at
//! their arrival times. A `Lane` is the recorded run of one transport.

use super::{HITS_MAX, Picture};
use crate::hol::bars::bars;
use crate::hol::measure::awaited_packet;
use crate::hol::report::TRANSPORTS;
use crate::hol::run::{BYTES, PacketRecord, QUIC, TCP};
use crate::hol::target::{HolTarget, TargetConstructor, lane_target};
use crate::hol::text;
use machine::Time;
use protocols::transport::Pacing;
use scene::layout::Lanes;
use scene::metrics::text_width;
use scene::number::duration;
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token};
use sim::LossReason;

/// The width from which the picture uses longer labels and larger text.
const WIDE_WIDTH: f32 = 600.0;
/// The height from which the picture uses larger vertical gaps.
const ROOMY_HEIGHT: f32 = 400.0;
/// The corner radius of rows, bands and packets.
const CORNER_RADIUS: f32 = 4.0;
/// The height that a stream's labels need. With thinner rows, only some streams have labels.
const LABEL_HEIGHT: f32 = 16.0;
/// The gap between a row and its status, in the wide layout.
const STATUS_GAP: f32 = 12.0;
/// The distance between a stream's packets below which only lost packets are drawn.
const CROWDED_PITCH: f32 = 7.0;
/// The smallest gap before a packet's box.
const PACKET_GAP: f32 = 2.0;

/// The outcome of a packet at the receiver. Annotations get their space in this order.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Outcome {
    Lost,
    /// The packet arrived, but its frame had to wait in the buffer.
    Held,
    Resent,
    Delivered,
}

/// A packet in the row of one of its streams.
struct Arrival<'a> {
    /// The packet's index in the order of sending.
    index: u32,
    packet: &'a PacketRecord,
    /// The time at which the packet arrived, or would have arrived.
    at: Time,
    outcome: Outcome,
    /// True if the packet was lost and its data is still missing, so that it stalls the stream.
    is_awaited: bool,
}

impl Arrival<'_> {
    /// Returns the packet's claim to space in a full row. A greater value takes precedence.
    fn priority(&self) -> (bool, bool) {
        (self.is_awaited, self.outcome == Outcome::Lost)
    }
}

/// The part of the picture that shows one transport.
struct Panel<'a> {
    picture: &'a Picture<'a>,
    /// The transport: 0 for TCP, 1 for QUIC.
    transport: usize,
    area: Rect,
    /// The rows of the streams, and their time scale.
    rows: Lanes,
    /// The greatest width of a packet. The rows extend this far beyond their time scale.
    packet_width: f32,
    wide: bool,
    text: TextStyle,
}

/// Draws both transports over one time axis.
pub fn draw(picture: &Picture<'_>, canvas: Rect, scene: &mut Scene) {
    let wide = canvas.w >= WIDE_WIDTH;
    let (margin, names_width, status_width) =
        if wide { (22.0, 74.0, 196.0) } else { (8.0, 64.0, 60.0) };
    let roomy = canvas.h >= ROOMY_HEIGHT;
    let (top, axis_height, heading_height, gap) =
        if roomy { (10.0, 46.0, 50.0, 16.0) } else { (3.0, 37.0, 39.0, 5.0) };
    let height = ((canvas.h - top - axis_height - gap) / 2.0).max(heading_height + 4.0);
    let packet_width = if wide { 46.0 } else { 30.0 };
    let width = (canvas.w - 2.0 * margin - names_width - status_width - packet_width).max(8.0);
    let (from, to) = window(picture);
    let text = TextStyle::new(if wide { 14.0 } else { 13.0 });
    for transport in [TCP, QUIC] {
        let y = top + transport as f32 * (height + gap);
        let area = Rect::new(margin, y, canvas.w - 2.0 * margin, height);
        let rect =
            Rect::new(margin + names_width, y + heading_height, width, height - heading_height);
        let count = picture.workload.streams as usize;
        let rows = Lanes { rect, count, from_us: from.as_us(), to_us: to.as_us() };
        let panel = Panel { picture, transport, area, rows, packet_width, wide, text };
        panel.draw(scene);
        if transport == QUIC {
            panel.draw_axis(scene);
        }
    }
}

/// Returns the visible period: the recent past, or the whole run once both transports are done.
fn window(picture: &Picture<'_>) -> (Time, Time) {
    let now = picture.now;
    if picture.lanes.iter().all(|lane| lane.done().is_some_and(|done| done <= now)) {
        return (Time::ZERO, picture.end);
    }
    // `picture.span` is the period of the packet views. This view shows a little over half of it.
    let span = (picture.span * 4 / 7).max(Time::us(1));
    (now.saturating_sub(span), now.max(span))
}

/// Draws a lightly tinted box with a solid outline.
fn draw_tinted(rect: Rect, token: Token, alpha: u8, scene: &mut Scene) {
    scene.rect(rect, CORNER_RADIUS, Style::fill(Token::Surface));
    scene.rect(rect, CORNER_RADIUS, Style::fill(token).alpha(alpha));
    scene.rect(rect, CORNER_RADIUS, Style::stroke(token, 1.5));
}

impl Panel<'_> {
    fn draw(&self, scene: &mut Scene) {
        self.draw_heading(scene);
        let mut annotation_candidates = Vec::new();
        for stream in 0..self.picture.workload.streams {
            let height = self.rows.height();
            let thickness = (height * 0.86).min(52.0);
            let y = self.rows.y(stream as usize) - thickness / 2.0;
            let row =
                Rect { y, h: thickness, w: self.rows.rect.w + self.packet_width, ..self.rows.rect };
            self.draw_bands(stream, row, scene);
            self.draw_packets(stream, row, &mut annotation_candidates, scene);
            let streams_per_label = (LABEL_HEIGHT / height).ceil().max(1.0) as u32;
            if stream % streams_per_label == 0 {
                self.draw_labels(stream, row, scene);
            }
        }
        self.annotate(&annotation_candidates, scene);
    }

    /// Names the transport and counts its stalled streams.
    fn draw_heading(&self, scene: &mut Scene) {
        let Picture { workload, lanes, measured, now, .. } = self.picture;
        let at = Point::new(self.area.x, self.area.y + 16.0);
        let size = if self.wide { 19.0 } else { 16.0 };
        scene.text(at, TRANSPORTS[self.transport], TextStyle::new(size).bold());
        if self.wide {
            let rule = ["keeps one order across all streams", "orders each stream separately"];
            scene.text(Point { x: self.rows.rect.x, ..at }, rule[self.transport], self.text);
        }
        let stalled = text::stalled_streams(workload, &lanes[self.transport], *now);
        let measured = &measured[self.transport];
        let summary = match stalled {
            0 if measured.late_frames > 0 => {
                format!("{} of data late", text::late_share(measured))
            }
            _ => format!("{stalled} of {} stalled", text::stream_count(workload.streams)),
        };
        let style = TextStyle::new(if self.wide { 16.0 } else { 14.0 }).bold();
        if self.wide {
            let x = self.rows.rect.right() + self.packet_width + STATUS_GAP;
            scene.text(Point { x, ..at }, summary, style);
        } else {
            scene.text(Point { x: self.area.right(), ..at }, summary, style.end());
        }
    }

    /// Returns the part of a row that covers a period. A period that is still open also covers the
    /// box of the latest packet.
    fn period_rect(&self, row: Rect, from: Time, to: Time) -> Rect {
        let extra = if to >= self.picture.now { self.packet_width } else { 0.0 };
        let ends = [self.rows.x(from.as_us()), self.rows.x(to.as_us()) + extra];
        let [left, right] = ends.map(|x| x.clamp(row.x, row.right()));
        Rect { x: left, w: (right - left).max(0.0), ..row }
    }

    /// Colours a row: green while data flows, yellow while it is blocked, red while it is missing.
    fn draw_bands(&self, stream: u32, row: Rect, scene: &mut Scene) {
        let Picture { workload, lanes, now, .. } = self.picture;
        let lane = &lanes[self.transport];
        scene.rect(row, CORNER_RADIUS, Style::fill(Token::Gray).alpha(16));
        let name = format!("Stream {} over {}", stream + 1, TRANSPORTS[self.transport]);
        let whole = Rect { x: self.area.x, w: self.area.w, ..row };
        let target = lane_target(HolTarget::Stream, self.transport, stream);
        scene.add_hit(Hit::pointer_only(target, name, whole).symbol("stream"));
        // The streams take turns, so frame n is the first frame of stream n.
        let first_due = lane.due.get(stream as usize).copied().flatten();
        if let Some(start) = first_due.filter(|at| at <= now) {
            scene.rect(
                self.period_rect(row, start, *now),
                CORNER_RADIUS,
                Style::fill(Token::Green).alpha(45),
            );
        }
        let [missing, waiting] = bars(workload, lane, stream, (Time::us(self.rows.from_us), *now));
        for (bars, token, alpha, kind, symbol) in [
            (waiting, Token::Yellow, 90, HolTarget::Waiting as TargetConstructor, "waits"),
            (missing, Token::Red, 40, HolTarget::Missing, "missing"),
        ] {
            for bar in bars {
                let rect = self.period_rect(row, bar.from, bar.to);
                if rect.w > 0.0 {
                    draw_tinted(rect, token, alpha, scene);
                    let target = lane_target(kind, self.transport, bar.frame);
                    let label = text::bar_label(stream, symbol);
                    scene.add_hit(Hit::pointer_only(target, label, rect).symbol(symbol));
                }
            }
        }
    }

    /// Returns the visible packets that carry data of a stream, in order of arrival. If the loss
    /// that stalls the stream precedes the visible period, it is included too.
    fn arrivals(&self, stream: u32) -> Vec<Arrival<'_>> {
        let Picture { workload, lanes, now, one_way, .. } = self.picture;
        let lane = &lanes[self.transport];
        let (mut arrivals, mut has_old_loss) = (Vec::new(), false);
        for (index, packet) in (0..).zip(&lane.transmissions) {
            // A packet is lost at the queue or halfway along the link.
            let at = match packet.lost {
                None => packet.ended,
                Some(LossReason::Queue) => packet.sent + *one_way,
                Some(_) => packet.ended + *one_way / 2,
            };
            let is_too_old = at.as_us() < self.rows.from_us;
            if at > *now || (is_too_old && packet.lost.is_none()) {
                continue;
            }
            let first_frame =
                packet.frames(workload).find(|frame| workload.stream(*frame) == stream);
            let Some(frame) = first_frame.map(|frame| frame as usize) else { continue };
            let has_arrived = lane.arrived[frame].is_some_and(|arrived| arrived <= *now);
            let is_awaited = packet.lost.is_some() && !has_arrived;
            if is_too_old && (!is_awaited || has_old_loss) {
                continue;
            }
            has_old_loss |= is_too_old;
            let is_held = has_arrived && lane.delivered[frame] != lane.arrived[frame];
            let outcome = match packet.lost {
                Some(_) => Outcome::Lost,
                None if is_held => Outcome::Held,
                None if packet.is_retransmission => Outcome::Resent,
                None => Outcome::Delivered,
            };
            arrivals.push(Arrival { index, packet, at, outcome, is_awaited });
        }
        // At equal times, a retransmission comes first.
        machine::sort_by_key(&mut arrivals, |arrival| {
            (arrival.at, !arrival.packet.is_retransmission)
        });
        arrivals
    }

    /// Returns the packets that have room in a row, each with the left edge of its box. A box moves
    /// aside for an earlier one, but by no more than its own width. If that is not enough, it
    /// replaces earlier boxes of lower priority.
    fn place<'a>(
        &self,
        arrivals: Vec<Arrival<'a>>,
        row: Rect,
        width: f32,
    ) -> Vec<(Arrival<'a>, f32)> {
        let mut placed: Vec<(Arrival<'a>, f32)> = Vec::new();
        for arrival in arrivals {
            let ideal_x = self.rows.x(arrival.at.as_us().max(self.rows.from_us)) + PACKET_GAP;
            let x_max = (row.right() - width).min(ideal_x + width + PACKET_GAP);
            let after = |left: f32| left + width + PACKET_GAP;
            while placed.last().is_some_and(|(earlier, left)| {
                after(*left) > x_max && earlier.priority() < arrival.priority()
            }) {
                placed.pop();
            }
            let x = placed.last().map_or(ideal_x, |(_, left)| ideal_x.max(after(*left)));
            if x <= x_max {
                placed.push((arrival, x));
            }
        }
        placed
    }

    /// Draws a stream's packets as numbered boxes, and collects candidates for annotations.
    fn draw_packets(
        &self,
        stream: u32,
        row: Rect,
        annotation_candidates: &mut Vec<(Outcome, Rect)>,
        scene: &mut Scene,
    ) {
        let Picture { workload, packet_time, .. } = self.picture;
        // The distance, in packets, between two packets of this stream. Small frames recur after
        // one turn of all streams, and a large frame fills consecutive packets.
        let packets_per_cycle = if workload.frame_size <= BYTES {
            (workload.streams * workload.frame_size / BYTES).max(1)
        } else {
            1
        };
        let pitch = (self.rows.x(packet_time.as_us()) - self.rows.x(0)) * packets_per_cycle as f32;
        let width = (pitch - 3.0).clamp(4.0, self.packet_width - 3.0);
        let mut arrivals = self.arrivals(stream);
        let crowded = pitch < CROWDED_PITCH || arrivals.len() > HITS_MAX;
        arrivals.retain(|arrival| !crowded || arrival.outcome == Outcome::Lost);
        for (Arrival { index, packet, outcome, .. }, x) in self.place(arrivals, row, width) {
            let rect = Rect { x, w: width, ..row.inset(0.0, row.h * 0.13) };
            self.draw_packet(rect, outcome, text::number(packet), scene);
            let symbol = match outcome {
                Outcome::Lost => "lost",
                Outcome::Held => "waits",
                Outcome::Resent => "again",
                Outcome::Delivered => "packet",
            };
            let target = lane_target(HolTarget::Packet, self.transport, index);
            let label = text::packet(workload, packet);
            scene.add_hit(Hit::pointer_only(target, label, rect).symbol(symbol));
            // Annotations are above the top row, so only a loss is annotated in other rows.
            if stream == 0 || outcome == Outcome::Lost {
                annotation_candidates.push((outcome, rect));
            }
        }
    }

    /// Draws a packet's box. Its number, and a cross for a loss, appear if they fit.
    fn draw_packet(&self, rect: Rect, outcome: Outcome, number: u32, scene: &mut Scene) {
        let mut style = self.text.middle();
        match outcome {
            Outcome::Lost => {
                scene.rect(rect, CORNER_RADIUS, Style::fill(Token::Red));
                style = style.bold().token(Token::Surface);
            }
            Outcome::Held => {
                scene.rect(
                    rect,
                    CORNER_RADIUS,
                    Style::fill(Token::Yellow).outlined(Token::Ink, 1.25),
                );
                style = style.token(Token::Night);
            }
            Outcome::Resent => draw_tinted(rect, Token::Ink, 0, scene),
            Outcome::Delivered => draw_tinted(rect, Token::Green, 25, scene),
        }
        let label = number.to_string();
        let spare_width = rect.w - text_width(&label, style.font);
        let cross = Style::stroke(Token::Surface, 2.0);
        let is_too_small = rect.h < 14.0 || spare_width < 3.0;
        let fits_cross = rect.w.min(rect.h) >= 9.0;
        let fits_cross_and_label = spare_width >= 15.0;
        if is_too_small {
            if outcome == Outcome::Lost && fits_cross {
                scene.mark(rect.center(), Shape::Cross, 3.0, cross);
            }
        } else if outcome == Outcome::Lost && fits_cross_and_label {
            scene.mark(
                Point::new(rect.x + spare_width / 2.0 - 2.0, rect.center().y),
                Shape::Cross,
                3.5,
                cross,
            );
            scene.text_middle(rect.center().offset(5.5, 0.0), label, style);
        } else {
            scene.text_middle(rect.center(), label, style);
        }
    }

    /// Writes the name of a stream to the left of its row, and its state to the right.
    fn draw_labels(&self, stream: u32, row: Rect, scene: &mut Scene) {
        let Picture { workload, lanes, measured, now, .. } = self.picture;
        let (lane, y) = (&lanes[self.transport], row.center().y);
        let name = format!("Stream {}", stream + 1);
        scene.text_middle(Point::new(self.area.x, y), name, self.text);
        let [delivered, waiting, missing] = text::counts(workload, lane, stream, *now);
        let stall = measured[self.transport].stalls[stream as usize];
        let is_done = lane.done().is_some_and(|done| done <= *now);
        let is_stalled = waiting + missing > 0;
        let state = match (is_stalled, self.wide) {
            (true, false) => "stalled".to_owned(),
            (true, true) if missing > 0 => "stalled by its own loss".to_owned(),
            (true, true) => {
                let next_frame = stream + delivered as u32 * workload.streams;
                let packet = awaited_packet(workload, lanes, (self.transport, next_frame), *now);
                format!("stalled behind packet {packet}")
            }
            (false, true) if is_done && stall > Time::ZERO => {
                format!("done, stalled for {}", duration(stall.as_us()))
            }
            _ if is_done => "done".to_owned(),
            _ if delivered == 0 => "no data".to_owned(),
            _ => "flowing".to_owned(),
        };
        let style = if is_stalled { self.text.bold() } else { self.text };
        let x = row.right() + if self.wide { STATUS_GAP } else { 8.0 };
        scene.text_middle(Point::new(x, y), state, style);
    }

    /// Names one packet of each outcome above the rows, where there is room. A label is either
    /// centred over its packet, or indented with an arrow that points at the packet.
    fn annotate(&self, annotation_candidates: &[(Outcome, Rect)], scene: &mut Scene) {
        let mut taken: Vec<Rect> = Vec::new();
        for (outcome, long, short) in [
            (Outcome::Lost, "packet lost", "lost"),
            (Outcome::Held, "arrived, but held back", "held back"),
            (Outcome::Resent, "retransmitted", "resent"),
            (Outcome::Delivered, "delivered at once", "delivered"),
        ] {
            let label = if self.wide { long } else { short };
            let style = if outcome == Outcome::Lost {
                self.text.bold().token(Token::Red)
            } else {
                self.text
            };
            let width = text_width(label, style.font);
            let centred = matches!(outcome, Outcome::Lost | Outcome::Resent);
            let indent = if centred { 0.0 } else { 12.0 };
            let (label_top, label_height) = (self.rows.rect.y - 19.0, 13.0);
            let matching = annotation_candidates.iter().filter(|(other, _)| *other == outcome);
            let candidates = matching.map(|(_, packet)| {
                let x = packet.center().x - if centred { width / 2.0 } else { 0.0 };
                (Rect::new(x, label_top, width + indent, label_height), packet)
            });
            let mut free = candidates.filter(|(bounds, _)| {
                let padded = bounds.inset(-4.0, 0.0);
                bounds.right() <= self.area.right()
                    && !taken.iter().any(|other| other.overlaps(padded))
            });
            if let Some((bounds, packet)) = free.next() {
                scene.text(Point::new(bounds.x + indent, bounds.bottom()), label, style);
                if !centred {
                    let (corner, tip) =
                        (Point::new(bounds.x, bounds.y + 8.0), Point::new(bounds.x, packet.y));
                    let line = [corner.offset(8.0, 0.0), corner, tip.offset(0.0, -3.0)];
                    scene.path().polyline(line).draw(Style::stroke(Token::Ink, 1.25));
                    scene.arrow_head(corner, tip, 4.0, Style::fill(Token::Ink));
                }
                taken.push(bounds);
            }
        }
    }

    fn draw_axis(&self, scene: &mut Scene) {
        let rect = self.rows.rect;
        let (y, line) = (rect.bottom() + 2.0, Style::stroke(Token::Muted, 1.0));
        let style = TextStyle::new(13.0).middle().muted();
        scene.line(Point::new(rect.x, y), Point::new(rect.right() + self.packet_width, y), line);
        scene.time_axis = Some((self.rows.from_us, self.rows.to_us));
        let (tick_spacing, tick_length, label_drop) = (70.0, 4.0, 16.0);
        for tick in self.rows.ticks(tick_spacing) {
            let at = Point::new(tick.x, y);
            scene.line(at, at.offset(0.0, tick_length), line);
            scene.text(at.offset(0.0, label_drop), tick.label, style);
        }
        // This is the lower panel, so its top is about half the height of the picture.
        let is_tall = self.area.y > 200.0;
        let title_drop = if is_tall { 35.0 } else { 31.0 };
        scene.text(Point::new(rect.center().x, y + title_drop), self.axis_title(), style);
    }

    /// Returns the title of the time axis. At a constant rate, it also gives the time between two
    /// packets and the time until a retransmission.
    fn axis_title(&self) -> String {
        let Pacing::Ideal { slot_duration: packet_time, retransmit_slots } =
            self.picture.workload.pace
        else {
            return "Arrival time at the receiver".to_owned();
        };
        let [interval, wait] = [packet_time, packet_time * u64::from(retransmit_slots)]
            .map(|time| duration(time.as_us()));
        if self.wide {
            format!(
                "Arrival time (one packet every {interval}; a lost packet is resent after {wait})"
            )
        } else {
            format!("Arrival time (resent after {wait})")
        }
    }
}
