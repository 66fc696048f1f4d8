//! The main picture: the streams as the receiver sees them over time, in one *panel* for TCP above
//! one for QUIC.
//!
//! In a panel, each stream has a *row*, between its name and its status. A line shows when its data
//! flowed, and *bands* when it was blocked or missing. Numbered boxes on top are its packets, at
//! their arrival times. A `Lane` is the recorded run of one transport.

mod annotations;
mod delivery;
mod labels;

use super::Picture;
use crate::awaited::original_number;
use crate::bars::bars;
use crate::release::PACKET_TIMES;
use crate::run::{BYTES, PacketRecord, QUIC, TCP};
use crate::target::{HolTarget, TargetConstructor, lane_target};
use crate::text;
use diagram_kit::lanes::draw_axis;
use diagram_kit::summary::{draw_faults, draw_label};
use figure::Pane;
use figure::panes::SUMMARY;
use i18n::tr;
pub use labels::LABELS;
use machine::Time;
use scene::layout::Lanes;
use scene::layout::Span::{Fixed, Share};
use scene::metrics::text_width;
use scene::number::duration;
use scene::{Color, Hit, PlacedPane, Point, Rect, Scene, Shape, Style, TextStyle};
use sim::LossReason;
use std::cmp::Reverse;

/// The corner radius of rows, bands and packets.
const CORNER_RADIUS: f32 = 4.0;
/// The height that a stream's labels need. With thinner rows, only some streams have labels.
const LABEL_HEIGHT: f32 = 16.0;
/// The smallest height of a packet that shows its number.
const NUMBERED_HEIGHT: f32 = 14.0;
/// The largest number of numbered packets in a wide row.
const NUMBERED_PACKETS_MAX: u64 = 14;
/// The gap between a row and its status.
const STATUS_GAP: f32 = 8.0;
/// The distance between a stream's packets below which only lost packets are drawn.
const CROWDED_PITCH: f32 = 7.0;
/// The smallest gap before a packet's box.
const PACKET_GAP: f32 = 2.0;

/// The outcome of a packet at the receiver. Annotations get their space in this order.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Outcome {
    Lost,
    Resent,
    /// The packet arrived, but its frame waits in the buffer.
    Held,
    /// The packet was held, and has been delivered since. Its outline stays at its arrival time.
    Released,
    /// A released packet that the arrow of its delivery has reached.
    Delivering,
    Delivered,
}

impl Outcome {
    /// Returns true if the packet waits or has waited in the buffer.
    fn was_held(self) -> bool {
        matches!(self, Self::Held | Self::Released | Self::Delivering)
    }
}

/// A packet in the row of one of its streams.
struct Arrival<'a> {
    /// The packet's index in the order of sending.
    index: u32,
    packet: &'a PacketRecord,
    /// The number of the packet that first carried the data.
    number: u32,
    /// The time at which the packet arrived, or would have arrived.
    at: Time,
    /// The time at which the packet's frame was delivered, if that has happened.
    delivered: Option<Time>,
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
    text: TextStyle,
}

/// The number of a stream's packets above which its row shows only the lost ones.
const PACKETS_MAX: usize = 100;

/// The id of the pane that has only TCP.
const TCP_PANE: &str = "tcp";

/// The panes, in the order of their places.
pub const PANES: &[Pane] = &[
    Pane::new("stage", tr!(const "TCP and QUIC"), (200.0, 290.0))
        .about(tr!(const "The same packets of several streams arrive over TCP and over QUIC.")),
    Pane {
        is_default: false,
        has_tab: false,
        ..Pane::new(TCP_PANE, tr!(const "TCP"), (330.0, 180.0))
            .about(tr!(const "The packets of several streams arrive over TCP."))
    },
    Pane {
        is_default: false,
        controls: &["k", "d"],
        ..Pane::new(SUMMARY, tr!(const "Summary"), (330.0, 290.0)).about(
            tr!(const "A lost packet stalls every stream over TCP, and only its own over QUIC."),
        )
    },
];

/// Draws one pane. The summary has no time axis and no annotations.
pub fn draw(picture: &Picture<'_>, pane: PlacedPane, scene: &mut Scene) {
    let (is_summary, has_quic) = (pane.id == SUMMARY, pane.id != TCP_PANE);
    let canvas =
        pane.area.centered(pane.area.w, pane.area.h.min(if has_quic { 600.0 } else { 300.0 }));
    let canvas = if is_summary { draw_faults(picture.loss, false, canvas, scene) } else { canvas };
    let (margin, names_width, status_width, packet_width, text_size) = match canvas.is_narrow() {
        true => (3.0, 60.0, 72.0, 38.0, 13.0),
        false => (11.0, 74.0, 176.0, 46.0, 14.0),
    };
    // Only the upper panel names the kinds of packet, in a line above its rows and one below them.
    let below = if has_quic { canvas.h * 0.07 } else { 24.0 };
    let (heading, below) = (Fixed(24.0), Fixed(below));
    let quic = if has_quic { [heading, Share(1.0)] } else { [Fixed(0.0); 2] };
    let axis = Fixed(if is_summary { 0.0 } else { 22.0 });
    let rows = [heading, Share(1.0), below, quic[0], quic[1], axis];
    let [tcp_heading, tcp, _, quic_heading, quic, axis] = canvas.inset(margin, 0.0).rows(rows, 0.0);
    let (from, to) = window(picture, canvas.is_narrow());
    let (label, value) = (labels::ROUND_TRIP.shown(scene), duration(2 * picture.one_way.as_us()));
    let round_trip = if label.is_empty() { label } else { tr!("{label}: {value}") };
    let note_style = TextStyle::new(text_size).muted().end();
    let round_trip_width = text_width(&round_trip, note_style.font).min(canvas.w / 2.0);
    let transports = [(TCP, tcp_heading, tcp), (QUIC, quic_heading, quic)];
    for &(transport, heading, area) in &transports[..=usize::from(has_quic)] {
        let columns = [Fixed(names_width), Share(1.0), Fixed(packet_width), Fixed(status_width)];
        let [_, rect, ..] = area.columns(columns, 0.0);
        let count = picture.workload.streams as usize;
        let rows = Lanes { rect, count, from_us: from.as_us(), to_us: to.as_us() };
        let panel =
            Panel { picture, transport, area, rows, packet_width, text: TextStyle::new(text_size) };
        let (heading, style) =
            (Rect { h: 20.0, ..heading }, TextStyle::new(text_size + 3.0).bold());
        if is_summary {
            let (name, note) = heading.split_left(heading.w - round_trip_width);
            draw_label(scene, name, (&LABELS[transport], &[]), style);
            if transport == TCP {
                scene.fit_text(note, &[&round_trip], note_style);
            }
            panel.draw_rows(scene);
            continue;
        }
        scene.fit_text(heading, &[text::transports()[transport]], style);
        let packets = panel.draw_rows(scene);
        if transport == TCP {
            panel.annotate(packets, scene);
        }
        if transport == QUIC || !has_quic {
            let (_, title) = axis.split_left(panel.status_x() - axis.x);
            let title = Rect { y: axis.y + 5.0, h: LABEL_HEIGHT, ..title };
            scene.fit_text(
                title,
                &[tr!("arrival time"), tr!("time")],
                TextStyle::new(13.0).muted(),
            );
            let rect = Rect { h: axis.y - panel.rows.rect.y, ..panel.rows.rect };
            draw_axis(scene, &Lanes { rect, ..panel.rows }, axis, None);
        }
    }
}

/// Returns the visible period, which is the recent past. It stops advancing before the run's last
/// stall would leave it.
fn window(picture: &Picture<'_>, is_narrow: bool) -> (Time, Time) {
    // A part of the longest period keeps the packets wide enough for their numbers.
    let span = (picture.span * if is_narrow { 8 } else { 12 } / 21).max(Time::us(1));
    let span = if is_narrow { span } else { span.max(stall_span(picture)) };
    let margin = picture.packet_time * 2;
    let latest = last_stall(picture)
        .map_or(Time::MAX, |(from, to)| (from.saturating_sub(margin) + span).max(to + margin));
    let to = picture.now.min(latest).max(span);
    (to - span, to)
}

/// Returns the start and the end of the stall that ends last, in a run that delivers all its data.
fn last_stall(picture: &Picture<'_>) -> Option<(Time, Time)> {
    let frames = picture.lanes.iter().flat_map(|lane| lane.due.iter().zip(&lane.delivered));
    let late = frames.filter_map(|(due, delivered)| due.zip(*delivered)).filter(|it| it.0 < it.1);
    let is_complete = picture.lanes.iter().all(|lane| lane.done().is_some());
    late.max_by_key(|&(due, delivered)| (delivered, Reverse(due))).filter(|_| is_complete)
}

/// Returns the period that shows a loss together with its repair, as far as the packets' numbers
/// still fit.
fn stall_span(picture: &Picture<'_>) -> Time {
    let frames = picture.lanes.iter().flat_map(|lane| lane.due.iter().zip(&lane.arrived));
    let delays = frames.filter_map(|(due, arrived)| Some((*arrived)?.saturating_sub((*due)?)));
    let wanted = delays.max().unwrap_or(Time::ZERO) + picture.packet_time * PACKET_TIMES;
    let turn = picture.packet_time * u64::from(picture.workload.streams);
    wanted.min(turn * NUMBERED_PACKETS_MAX).min(picture.span)
}

/// A drawn packet that an annotation may name.
struct DrawnPacket {
    stream: u32,
    outcome: Outcome,
    number: u32,
    is_awaited: bool,
    rect: Rect,
}

/// Draws an opaque band with a light tint. A period that `is_open` ends in a point.
fn draw_band(rect: Rect, tint: Style, is_open: bool, scene: &mut Scene) {
    let end = rect.right() - if is_open { (rect.h / 3.0).min(rect.w) } else { 0.0 };
    let (top, middle, bottom) = (rect.y, rect.center().y, rect.bottom());
    let outline =
        [(rect.x, top), (end, top), (rect.right(), middle), (end, bottom), (rect.x, bottom)];
    for style in [Style::fill(Color::Surface), tint, Style::stroke(Color::Gray, 1.0).alpha(110)] {
        scene.path().polyline(outline.map(|(x, y)| Point::new(x, y))).close().draw(style);
    }
}

impl Panel<'_> {
    /// Draws the streams, and returns the packets that an annotation may name.
    fn draw_rows(&self, scene: &mut Scene) -> Vec<DrawnPacket> {
        let mut packets = Vec::new();
        for stream in 0..self.picture.workload.streams {
            let height = self.rows.height();
            let thickness = (height * 0.88).min(52.0);
            let y = self.rows.y(stream as usize) - thickness / 2.0;
            let row =
                Rect { y, h: thickness, w: self.rows.rect.w + self.packet_width, ..self.rows.rect };
            let blocked = self.draw_bands(stream, row, scene);
            self.draw_packets(stream, row, &mut packets, scene);
            // A band stands in for its packets if they are too crowded to be drawn.
            let held = |rect| DrawnPacket {
                stream,
                outcome: Outcome::Held,
                number: 0,
                is_awaited: false,
                rect,
            };
            if self.is_last(stream) && packets.iter().all(|packet| packet.outcome == Outcome::Lost)
            {
                packets.extend(blocked.into_iter().map(held));
            }
        }
        self.draw_labels(scene);
        packets
    }

    fn is_last(&self, stream: u32) -> bool {
        stream + 1 == self.picture.workload.streams
    }

    /// Returns the left edge of the column of statuses.
    fn status_x(&self) -> f32 {
        self.rows.rect.right() + self.packet_width + STATUS_GAP
    }

    /// Returns the part of a row that covers a period. A period that is still open also covers the
    /// box of the latest packet.
    fn period_rect(&self, row: Rect, from: Time, to: Time) -> Rect {
        let extra = if to >= self.picture.now { self.packet_width } else { 0.0 };
        let ends = [self.rows.x(from.as_us()), self.rows.x(to.as_us()) + extra];
        let [left, right] = ends.map(|x| x.max(row.x).min(row.right()));
        Rect { x: left, w: (right - left).max(0.0), ..row }
    }

    /// Draws a green line while data flows, a yellow band while it is blocked, and a red band while
    /// it is missing. Returns the yellow bands that are not covered.
    fn draw_bands(&self, stream: u32, row: Rect, scene: &mut Scene) -> Vec<Rect> {
        let Picture { workload, lanes, now, .. } = self.picture;
        let lane = &lanes[self.transport];
        scene.rect(row.centered(row.w, 1.0), 0.0, Style::fill(Color::Line));
        let name = text::stream_label(stream, self.transport);
        let whole = Rect { x: self.area.x, w: self.area.w, ..row };
        let target = lane_target(HolTarget::Stream, self.transport, stream);
        scene.add_hit(Hit::pointer_only(target, name, whole).symbol("stream"));
        // The streams take turns, so frame n is the first frame of stream n.
        let first_due = lane.due.get(stream as usize).copied().flatten();
        if let Some(start) = first_due.filter(|at| at <= now) {
            let flowing = self.period_rect(row, start, *now);
            scene.rect(flowing.centered(flowing.w, 2.0), 0.0, Style::fill(Color::Green));
        }
        let [missing, waiting] = bars(workload, lane, stream, (Time::us(self.rows.from_us), *now));
        let mut blocked = Vec::new();
        for (bars, color, alpha, kind, symbol) in [
            (waiting, Color::Yellow, 130, HolTarget::Waiting as TargetConstructor, "waits"),
            (missing, Color::Red, 60, HolTarget::Missing, "missing"),
        ] {
            for bar in bars {
                let rect = self.period_rect(row, bar.from, bar.to);
                if rect.w > 0.0 {
                    draw_band(rect, Style::fill(color).alpha(alpha), bar.to >= *now, scene);
                    let target = lane_target(kind, self.transport, bar.frame);
                    let label = text::bar_label(stream, symbol);
                    scene.add_hit(Hit::pointer_only(target, label, rect).symbol(symbol));
                    blocked.retain(|band: &Rect| !band.overlaps(rect));
                    blocked.extend((color == Color::Yellow).then_some(rect));
                }
            }
        }
        blocked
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
            if at > *now || at.as_us() > self.rows.to_us || (is_too_old && packet.lost.is_none()) {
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
            let delivered = lane.delivered[frame].filter(|at| at <= now);
            let outcome = match packet.lost {
                Some(_) => Outcome::Lost,
                None if is_held && delivered.is_some() => Outcome::Released,
                None if is_held => Outcome::Held,
                None if packet.is_retransmission => Outcome::Resent,
                None => Outcome::Delivered,
            };
            let number = original_number(lane, packet, workload.frame(frame as u32));
            arrivals.push(Arrival { index, packet, number, at, delivered, outcome, is_awaited });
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
        drawn: &mut Vec<DrawnPacket>,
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
        let width = (pitch - 3.0).max(4.0).min(self.packet_width - 3.0);
        let mut arrivals = self.arrivals(stream);
        let crowded = pitch < CROWDED_PITCH || arrivals.len() > PACKETS_MAX;
        arrivals.retain(|arrival| !crowded || arrival.outcome == Outcome::Lost);
        let margin = ((row.h - NUMBERED_HEIGHT) / 2.0).max(0.0).min(row.h * 0.13);
        let shape = Rect { w: width, ..row.inset(0.0, margin) };
        let placed = self.place(arrivals, row, width);
        let arrows = self.draw_deliveries(stream, row, scene);
        for (Arrival { index, packet, number, delivered, outcome, is_awaited, .. }, x) in placed {
            let rect = Rect { x, ..shape };
            let look = match arrows.iter().find(|(at, _)| Some(*at) == delivered) {
                Some((_, tip)) if outcome == Outcome::Released && x <= *tip => Outcome::Delivering,
                Some(_) if outcome == Outcome::Released => Outcome::Held,
                _ => outcome,
            };
            self.draw_packet(rect, look, number, scene);
            let symbol = match outcome {
                Outcome::Lost => "lost",
                Outcome::Held => "waits",
                Outcome::Resent => "again",
                Outcome::Released | Outcome::Delivering | Outcome::Delivered => "packet",
            };
            let target = lane_target(HolTarget::Packet, self.transport, index);
            let label = text::packet(workload, packet);
            scene.add_hit(Hit::pointer_only(target, label, rect).symbol(symbol));
            // A held packet is named below the last row, and the others above the first.
            let is_at_edge = if outcome.was_held() { self.is_last(stream) } else { stream == 0 };
            if is_at_edge || outcome == Outcome::Lost {
                drawn.push(DrawnPacket { stream, outcome, number, is_awaited, rect });
            }
        }
    }

    /// Draws a packet's box. Its number, and a cross for a loss, appear if they fit.
    fn draw_packet(&self, rect: Rect, outcome: Outcome, number: u32, scene: &mut Scene) {
        let text = self.text.middle();
        let hollow = |color, width| Style::stroke(color, width).filled(Color::Surface);
        let (body, style) = match outcome {
            Outcome::Lost => (Style::fill(Color::Red), text.bold().color(Color::Surface)),
            Outcome::Held => {
                (Style::fill(Color::Yellow).outlined(Color::Ink, 1.25), text.color(Color::Night))
            }
            Outcome::Released => (hollow(Color::Green, 1.25).dashed(), text),
            Outcome::Delivering => (
                Style::fill(Color::Green).outlined(Color::Ink, 1.25),
                text.color(scene::tokens::text_on(Color::Green)),
            ),
            Outcome::Resent => (hollow(Color::Ink, 2.0), text.bold()),
            Outcome::Delivered => (hollow(Color::Green, 1.25), text),
        };
        scene.rect(rect, CORNER_RADIUS, body);
        if outcome == Outcome::Released {
            scene.rect(rect, CORNER_RADIUS, Style::fill(Color::Yellow).alpha(80));
        }
        let label = number.to_string();
        let spare_width = rect.w - text_width(&label, style.font);
        let cross = Style::stroke(Color::Surface, 2.0);
        let is_too_small = rect.h < NUMBERED_HEIGHT - 0.5 || spare_width < 3.0;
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
}
