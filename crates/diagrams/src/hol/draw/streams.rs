//! The main picture: one thick lane for each stream, as the receiver sees it over time, with TCP
//! above QUIC.

use super::{HITS_MAX, Picture};
use crate::hol::bars::bars;
use crate::hol::measure::awaited_packet;
use crate::hol::report::TRANSPORTS;
use crate::hol::run::{BYTES, PacketRecord};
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
/// The corner radius of lanes, bands and packets.
const CORNER_RADIUS: f32 = 4.0;
/// The height that a stream's labels need. With thinner lanes, only some streams have labels.
const LABEL_HEIGHT: f32 = 16.0;
/// The gap between a lane and its status, in the wide layout.
const STATUS_GAP: f32 = 12.0;
/// The distance between a stream's packets below which only lost packets are drawn.
const CROWDED_PITCH: f32 = 7.0;
/// The smallest gap before a packet's box.
const PACKET_GAP: f32 = 2.0;

/// The outcome of a packet at the receiver. Annotations get their space in this order.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Outcome {
    Lost,
    Held,
    Resent,
    Delivered,
}

/// A packet in the lane of one of its streams.
struct Arrival<'a> {
    /// The packet's index in the order of sending.
    index: u32,
    packet: &'a PacketRecord,
    /// The time at which the packet arrived, or would have arrived.
    at: Time,
    outcome: Outcome,
}

/// The part of the picture that shows one transport.
struct Panel<'a> {
    picture: &'a Picture<'a>,
    /// The transport: 0 for TCP, 1 for QUIC.
    transport: usize,
    area: Rect,
    /// The lanes and their time scale.
    lanes: Lanes,
    /// The greatest width of a packet. The lanes extend this far beyond their time scale.
    packet_width: f32,
    wide: bool,
    text: TextStyle,
}

/// Draws both transports over one time axis.
pub fn draw(picture: &Picture<'_>, all: Rect, scene: &mut Scene) {
    let wide = all.w >= WIDE_WIDTH;
    let (margin, names_width, status_width) =
        if wide { (22.0, 74.0, 196.0) } else { (8.0, 64.0, 60.0) };
    let roomy = all.h >= ROOMY_HEIGHT;
    let (top, axis_height, heading_height, gap) =
        if roomy { (10.0, 46.0, 50.0, 16.0) } else { (3.0, 37.0, 39.0, 5.0) };
    let height = ((all.h - top - axis_height - gap) / 2.0).max(heading_height + 4.0);
    let packet_width = if wide { 46.0 } else { 30.0 };
    let width = (all.w - 2.0 * margin - names_width - status_width - packet_width).max(8.0);
    let (from, to) = window(picture);
    let text = TextStyle::new(if wide { 14.0 } else { 13.0 });
    for transport in 0..2 {
        let y = top + transport as f32 * (height + gap);
        let area = Rect::new(margin, y, all.w - 2.0 * margin, height);
        let rect =
            Rect::new(margin + names_width, y + heading_height, width, height - heading_height);
        let count = picture.load.streams as usize;
        let lanes = Lanes { rect, count, from_us: from.as_us(), to_us: to.as_us() };
        let panel = Panel { picture, transport, area, lanes, packet_width, wide, text };
        panel.draw(scene);
        if transport == 1 {
            panel.axis(scene);
        }
    }
}

/// Returns the visible period: the recent past, or the whole run once both transports are done.
fn window(picture: &Picture<'_>) -> (Time, Time) {
    let now = picture.now;
    if picture.lanes.iter().all(|lane| lane.done().is_some_and(|done| done <= now)) {
        return (Time::ZERO, picture.end);
    }
    let span = (picture.span * 4 / 7).max(Time::us(1));
    (now.saturating_sub(span), now.max(span))
}

/// Draws a lightly tinted box with a solid outline.
fn tinted(rect: Rect, token: Token, alpha: u8, scene: &mut Scene) {
    scene.rect(rect, CORNER_RADIUS, Style::fill(Token::Surface));
    scene.rect(rect, CORNER_RADIUS, Style::fill(token).alpha(alpha));
    scene.rect(rect, CORNER_RADIUS, Style::stroke(token, 1.5));
}

impl Panel<'_> {
    fn draw(&self, scene: &mut Scene) {
        self.heading(scene);
        let mut notes = Vec::new();
        for stream in 0..self.picture.load.streams {
            let height = self.lanes.height();
            let thickness = (height * 0.86).min(52.0);
            let y = self.lanes.y(stream as usize) - thickness / 2.0;
            let row = Rect {
                y,
                h: thickness,
                w: self.lanes.rect.w + self.packet_width,
                ..self.lanes.rect
            };
            self.bands(stream, row, scene);
            self.packets(stream, row, &mut notes, scene);
            if stream % (LABEL_HEIGHT / height).ceil().max(1.0) as u32 == 0 {
                self.labels(stream, row, scene);
            }
        }
        self.annotate(&notes, scene);
    }

    /// Names the transport and counts its stalled streams.
    fn heading(&self, scene: &mut Scene) {
        let Picture { load, lanes, measured, now, .. } = self.picture;
        let at = Point::new(self.area.x, self.area.y + 16.0);
        let size = if self.wide { 19.0 } else { 16.0 };
        scene.text(at, TRANSPORTS[self.transport], TextStyle::new(size).bold());
        if self.wide {
            let rule = ["keeps one order across all streams", "orders each stream separately"];
            scene.text(Point { x: self.lanes.rect.x, ..at }, rule[self.transport], self.text);
        }
        let stalled = text::stalled_streams(load, &lanes[self.transport], *now);
        let measured = &measured[self.transport];
        let summary = match stalled {
            0 if measured.stalled > 0 => format!("{} of frames late", text::late_share(measured)),
            _ => format!("{stalled} of {} stalled", text::stream_count(load.streams)),
        };
        let style = TextStyle::new(if self.wide { 16.0 } else { 14.0 }).bold();
        if self.wide {
            let x = self.lanes.rect.right() + self.packet_width + STATUS_GAP;
            scene.text(Point { x, ..at }, summary, style);
        } else {
            scene.text(Point { x: self.area.right(), ..at }, summary, style.end());
        }
    }

    /// Returns the part of a lane that covers a period.
    fn period(&self, row: Rect, from: Time, to: Time) -> Rect {
        let extra = if to >= self.picture.now { self.packet_width } else { 0.0 };
        let ends = [self.lanes.x(from.as_us()), self.lanes.x(to.as_us()) + extra];
        let [left, right] = ends.map(|x| x.clamp(row.x, row.right()));
        Rect { x: left, w: (right - left).max(0.0), ..row }
    }

    /// Colours a lane: green while data flows, yellow while it is blocked, red while it is missing.
    fn bands(&self, stream: u32, row: Rect, scene: &mut Scene) {
        let Picture { load, lanes, now, .. } = self.picture;
        let lane = &lanes[self.transport];
        scene.rect(row, CORNER_RADIUS, Style::fill(Token::Gray).alpha(16));
        let name = format!("Stream {} over {}", stream + 1, TRANSPORTS[self.transport]);
        let whole = Rect { x: self.area.x, w: self.area.w, ..row };
        let target = lane_target(HolTarget::Stream, self.transport, stream);
        scene.add_hit(Hit::pointer_only(target, name, whole).symbol("stream"));
        if let Some(start) =
            lane.due.get(stream as usize).and_then(|due| due.filter(|at| at <= now))
        {
            scene.rect(
                self.period(row, start, *now),
                CORNER_RADIUS,
                Style::fill(Token::Green).alpha(45),
            );
        }
        let [missing, waiting] = bars(load, lane, stream, (Time::us(self.lanes.from_us), *now));
        for (bars, token, alpha, kind, symbol) in [
            (waiting, Token::Yellow, 90, HolTarget::Waiting as TargetConstructor, "waits"),
            (missing, Token::Red, 40, HolTarget::Missing, "missing"),
        ] {
            for bar in bars {
                let rect = self.period(row, bar.from, bar.to);
                if rect.w > 0.0 {
                    tinted(rect, token, alpha, scene);
                    let target = lane_target(kind, self.transport, bar.frame);
                    let label = text::bar_label(stream, symbol);
                    scene.add_hit(Hit::pointer_only(target, label, rect).symbol(symbol));
                }
            }
        }
    }

    /// Returns the visible packets that carry data of a stream, in order of arrival.
    fn arrivals(&self, stream: u32) -> Vec<Arrival<'_>> {
        let Picture { load, lanes, now, one_way, .. } = self.picture;
        let lane = &lanes[self.transport];
        let mut arrivals = Vec::new();
        for (index, packet) in (0..).zip(&lane.transmissions) {
            // A packet is lost at the queue or halfway along the link.
            let at = match packet.lost {
                None => packet.ended,
                Some(LossReason::Queue) => packet.sent + *one_way,
                Some(_) => packet.ended + *one_way / 2,
            };
            if at > *now || at.as_us() < self.lanes.from_us {
                continue;
            }
            let own = packet.frames(load).find(|frame| load.stream(*frame) == stream);
            let Some(frame) = own.map(|frame| frame as usize) else { continue };
            let is_held = lane.arrived[frame].is_some_and(|arrived| arrived <= *now)
                && lane.delivered[frame] != lane.arrived[frame];
            let outcome = match packet.lost {
                Some(_) => Outcome::Lost,
                None if is_held => Outcome::Held,
                None if packet.is_retransmission => Outcome::Resent,
                None => Outcome::Delivered,
            };
            arrivals.push(Arrival { index, packet, at, outcome });
        }
        machine::sort_by_key(&mut arrivals, |arrival| {
            (arrival.at, !arrival.packet.is_retransmission)
        });
        arrivals
    }

    /// Draws a stream's packets as numbered boxes, and collects candidates for annotations.
    fn packets(&self, stream: u32, row: Rect, notes: &mut Vec<(Outcome, Rect)>, scene: &mut Scene) {
        let Picture { load, packet_time, .. } = self.picture;
        let packets_per_cycle =
            if load.frame <= BYTES { (load.streams * load.frame / BYTES).max(1) } else { 1 };
        let pitch =
            (self.lanes.x(packet_time.as_us()) - self.lanes.x(0)) * packets_per_cycle as f32;
        let width = (pitch - 3.0).clamp(4.0, self.packet_width - 3.0);
        let arrivals = self.arrivals(stream);
        let crowded = pitch < CROWDED_PITCH || arrivals.len() > HITS_MAX;
        let mut free_x = f32::MIN;
        for Arrival { index, packet, at, outcome } in arrivals {
            // A box moves aside for an earlier one, but by no more than its own width.
            let ideal = self.lanes.x(at.as_us()) + PACKET_GAP;
            let x = ideal.max(free_x);
            let fits = x <= row.right() - width && x <= ideal + width + PACKET_GAP;
            if !fits || (crowded && outcome != Outcome::Lost) {
                continue;
            }
            free_x = x + width + PACKET_GAP;
            let rect = Rect { x, w: width, ..row.inset(0.0, row.h * 0.13) };
            self.packet(rect, outcome, text::number(packet), scene);
            let symbol = ["lost", "waits", "again", "packet"][outcome as usize];
            let target = lane_target(HolTarget::Packet, self.transport, index);
            let label = text::packet(load, packet);
            scene.add_hit(Hit::pointer_only(target, label, rect).symbol(symbol));
            if stream == 0 || outcome == Outcome::Lost {
                notes.push((outcome, rect));
            }
        }
    }

    fn packet(&self, rect: Rect, outcome: Outcome, number: u32, scene: &mut Scene) {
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
            Outcome::Resent => tinted(rect, Token::Ink, 0, scene),
            Outcome::Delivered => tinted(rect, Token::Green, 25, scene),
        }
        let label = number.to_string();
        let spare = rect.w - text_width(&label, style.font);
        let cross = Style::stroke(Token::Surface, 2.0);
        let is_too_small = rect.h < 14.0 || spare < 3.0;
        let (fits_cross, fits_cross_and_label) = (rect.w.min(rect.h) >= 9.0, spare >= 15.0);
        if is_too_small {
            if outcome == Outcome::Lost && fits_cross {
                scene.mark(rect.center(), Shape::Cross, 3.0, cross);
            }
        } else if outcome == Outcome::Lost && fits_cross_and_label {
            scene.mark(
                Point::new(rect.x + spare / 2.0 - 2.0, rect.center().y),
                Shape::Cross,
                3.5,
                cross,
            );
            scene.text_middle(rect.center().offset(5.5, 0.0), label, style);
        } else {
            scene.text_middle(rect.center(), label, style);
        }
    }

    /// Writes the name of a stream to the left of its lane, and its state to the right.
    fn labels(&self, stream: u32, row: Rect, scene: &mut Scene) {
        let Picture { load, lanes, measured, now, .. } = self.picture;
        let (lane, y) = (&lanes[self.transport], row.center().y);
        let name = format!("Stream {}", stream + 1);
        scene.text_middle(Point::new(self.area.x, y), name, self.text);
        let [delivered, waiting, missing] = text::counts(load, lane, stream, *now);
        let stall = measured[self.transport].stalls[stream as usize];
        let is_done = lane.done().is_some_and(|done| done <= *now);
        let state = match (waiting + missing > 0, self.wide) {
            (true, false) => "stalled".to_owned(),
            (true, true) if missing > 0 => "stalled by its own loss".to_owned(),
            (true, true) => {
                let frame = stream + delivered as u32 * load.streams;
                let packet = awaited_packet(load, lanes, (self.transport, frame), *now);
                format!("stalled behind packet {packet}")
            }
            (false, true) if is_done && stall > Time::ZERO => {
                format!("done, stalled for {}", duration(stall.as_us()))
            }
            _ if is_done => "done".to_owned(),
            _ if delivered == 0 => "no data".to_owned(),
            _ => "flowing".to_owned(),
        };
        let style = if waiting + missing > 0 { self.text.bold() } else { self.text };
        let x = row.right() + if self.wide { STATUS_GAP } else { 8.0 };
        scene.text_middle(Point::new(x, y), state, style);
    }

    /// Names one packet of each kind above the lanes and points at it, where there is room.
    fn annotate(&self, notes: &[(Outcome, Rect)], scene: &mut Scene) {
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
            let (label_top, label_height) = (self.lanes.rect.y - 19.0, 13.0);
            let candidates = notes.iter().filter(|note| note.0 == outcome).map(|(_, packet)| {
                let x = packet.center().x - if centred { width / 2.0 } else { 0.0 };
                (Rect::new(x, label_top, width + indent, label_height), packet)
            });
            let mut free = candidates.filter(|(bounds, _)| {
                let padded = bounds.inset(-4.0, 0.0);
                bounds.right() <= self.area.right() && !taken.iter().any(|it| it.overlaps(padded))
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

    fn axis(&self, scene: &mut Scene) {
        let rect = self.lanes.rect;
        let (y, line) = (rect.bottom() + 2.0, Style::stroke(Token::Muted, 1.0));
        let style = TextStyle::new(13.0).middle().muted();
        scene.line(Point::new(rect.x, y), Point::new(rect.right() + self.packet_width, y), line);
        scene.time_axis = Some((self.lanes.from_us, self.lanes.to_us));
        let (tick_spacing, tick_length, label_drop) = (70.0, 4.0, 16.0);
        for tick in self.lanes.ticks(tick_spacing) {
            let at = Point::new(tick.x, y);
            scene.line(at, at.offset(0.0, tick_length), line);
            scene.text(at.offset(0.0, label_drop), tick.label, style);
        }
        let is_tall = self.area.y > 200.0;
        let title_drop = if is_tall { 35.0 } else { 31.0 };
        scene.text(Point::new(rect.center().x, y + title_drop), self.axis_title(), style);
    }

    /// Returns the title of the time axis. At a constant rate, it also gives the time between two
    /// packets and the time until a retransmission.
    fn axis_title(&self) -> String {
        let Pacing::Ideal { slot_duration: packet_time, retransmit_slots } = self.picture.load.pace
        else {
            return "Arrival time at the receiver".to_owned();
        };
        let [interval, wait] =
            [packet_time, packet_time * u64::from(retransmit_slots)].map(|it| duration(it.as_us()));
        if self.wide {
            format!(
                "Arrival time (one packet every {interval}; a lost packet is resent after {wait})"
            )
        } else {
            format!("Arrival time (resent after {wait})")
        }
    }
}
