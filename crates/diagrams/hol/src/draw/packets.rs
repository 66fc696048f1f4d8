//! Draws one transport's packets, as boxes at the sender and as lines across the wire. Time runs to
//! the right and packets travel down. The line of a lost packet ends halfway down the wire.

use super::plot::Plot;
use super::{BOX_PITCH_MIN, PATTERNED_PACKETS_MAX, sample_for_hits, stream_style};
use crate::run::PacketRecord;
use crate::target::{HolTarget, lane_target};
use crate::text;
use diagram_kit::parts::pill::pill;
use diagram_kit::parts::symbols;
use i18n::tr;
use scene::{Color, Hit, Point, Rect, Scene, Style};

/// The line style of a packet on the wire.
pub const PACKET_LINE: Style = Style::stroke(Color::Ink, 1.0).alpha(130);
/// The line style of a retransmitted packet, and the outline of its box.
pub const RETRANSMISSION: Style = Style::stroke(Color::Ink, 2.0);
/// The distance in pixels below which two lines look like one, if it holds at both ends.
const LINE_GAP_MIN: f32 = 0.5;

/// The wire's height above which packets have labels, and half the width of a label.
const LABELLED_HEIGHT: f32 = 70.0;
const LABEL_HALF_WIDTH: f32 = 56.0;

/// The slice of a packet's box that one frame's bytes fill.
struct BoxPart {
    is_retransmission: bool,
    stream: u32,
    rect: Rect,
}

impl Plot<'_> {
    /// Draws the packets at the sender and on the wire. Shapes of the same style are drawn
    /// together, because that renders faster.
    pub fn draw_packets(&self, sender: Rect, wire: Rect, scene: &mut Scene) {
        self.draw_wire_lines(wire, scene);
        let is_lost = |(_, record): &&(u32, &PacketRecord)| {
            record.lost.is_some() && record.ended <= self.picture.now
        };
        let losses: Vec<_> = self.visible_packets.iter().filter(is_lost).copied().collect();
        for (_, record) in &losses {
            symbols::lost_at(self.loss_point(record, wire), scene);
        }
        self.draw_boxes(sender, scene);
        self.add_hits(sender, wire, scene);
        for (index, record) in sample_for_hits(&losses) {
            let rect = Rect::around(self.loss_point(record, wire), 6.0, 6.0);
            scene.add_hit(self.hit(*index, record, rect).symbol("lost"));
        }
    }

    /// Names the first visible loss and the first visible retransmission.
    pub fn draw_labels(&self, wire: Rect, scene: &mut Scene) {
        let packets = || self.visible_packets.iter().map(|(_, packet)| *packet);
        let (lost_label_drop, resent_label_drop) = (20.0, 16.0);
        let lost =
            packets().find(|packet| packet.lost.is_some() && packet.ended <= self.picture.now);
        let lost = lost.map(|packet| {
            let at = self.loss_point(packet, wire).offset(0.0, lost_label_drop);
            (at, tr!("packet {number} lost", number = packet.shown_number()), Color::Red)
        });
        let resent = packets().find(|packet| packet.is_retransmission).map(|packet| {
            let at = Point::new(self.x(packet.sent), wire.y + resent_label_drop);
            (at, tr!("packet {number} resent", number = packet.shown_number()), Color::Ink)
        });
        for (at, label, color) in lost.into_iter().chain(resent) {
            if wire.h > LABELLED_HEIGHT && wire.inset(LABEL_HALF_WIDTH, 0.0).contains(at) {
                pill(scene, at, &label, color, false);
            }
        }
    }

    /// Returns the point at which a packet was lost.
    fn loss_point(&self, record: &PacketRecord, wire: Rect) -> Point {
        Point::new(self.x(record.ended), wire.center().y)
    }

    /// Draws a line for each packet, but skips lines that would coincide with the previous one.
    fn draw_wire_lines(&self, wire: Rect, scene: &mut Scene) {
        for (is_retransmission, style) in [(false, PACKET_LINE), (true, RETRANSMISSION)] {
            let (mut last_start_x, mut last_end_x) = (f32::MIN, f32::MIN);
            for (_, record) in self
                .visible_packets
                .iter()
                .filter(|(_, record)| record.is_retransmission == is_retransmission)
            {
                let (start_x, end_x) = (self.x(record.sent), self.x(record.ended));
                let coincides = start_x - last_start_x < LINE_GAP_MIN
                    && (end_x - last_end_x).abs() < LINE_GAP_MIN;
                if coincides && record.lost.is_none() {
                    continue;
                }
                let (from, to) = self.wire_segment(record, wire);
                scene.line(from, to, style);
                if record.lost.is_none() {
                    (last_start_x, last_end_x) = (start_x, end_x);
                }
            }
        }
    }

    /// Returns the part of the wire that a packet has crossed at the playhead.
    fn wire_segment(&self, record: &PacketRecord, wire: Rect) -> (Point, Point) {
        let start = Point::new(self.x(record.sent), wire.y);
        let height = if record.lost.is_some() { wire.h / 2.0 } else { wire.h };
        let end = Point::new(self.x(record.ended), wire.y + height);
        let flight_us = record.ended.saturating_sub(record.sent).as_us().max(1) as f32;
        let progress = self.picture.now.saturating_sub(record.sent).as_us() as f32 / flight_us;
        (start, start.lerp(end, progress.min(1.0)))
    }

    /// Returns a packet's box at the sender. A retransmission takes only the lower part, because a
    /// new packet can be sent at the same time.
    fn packet_box(&self, record: &PacketRecord, sender: Rect) -> Rect {
        let whole = Rect::new(self.x(record.sent), sender.y, self.box_width(), sender.h - 2.0);
        if record.is_retransmission { whole.split_top(whole.h * 0.4).1 } else { whole }
    }

    /// Draws the boxes in the colours of their streams. If boxes overlap, only the first is drawn.
    fn draw_boxes(&self, sender: Rect, scene: &mut Scene) {
        let plain = self.visible_packets.len() > PATTERNED_PACKETS_MAX;
        let mut free_x = f32::MIN;
        let mut parts = Vec::new();
        for (_, record) in &self.visible_packets {
            let bounds = self.packet_box(record, sender);
            if !record.is_retransmission {
                if bounds.x < free_x {
                    continue;
                }
                free_x = bounds.x + BOX_PITCH_MIN * bounds.w;
            }
            self.split_box(record, bounds, &mut parts);
        }
        // Group the parts by colour, with the retransmissions on top.
        machine::sort_by_key(&mut parts, |part| (part.is_retransmission, part.stream));
        for BoxPart { stream, rect, .. } in parts {
            stream_style::fill(rect, stream, plain, scene);
        }
        for (_, record) in
            self.visible_packets.iter().filter(|(_, record)| record.is_retransmission)
        {
            scene.rect(self.packet_box(record, sender), 0.0, RETRANSMISSION);
        }
    }

    /// Splits a packet's box by frame, from the top down, and appends the parts.
    fn split_box(&self, record: &PacketRecord, bounds: Rect, parts: &mut Vec<BoxPart>) {
        let workload = &self.picture.workload;
        let height_per_byte = bounds.h / workload.packet_size as f32;
        let mut y = bounds.y;
        for bytes in record.data.iter() {
            for frame in workload.frames(&bytes) {
                let frame_bytes = workload.frame(frame);
                let carried = frame_bytes.end.min(bytes.end) - frame_bytes.start.max(bytes.start);
                let rect = Rect { y, h: carried as f32 * height_per_byte, ..bounds };
                y = rect.bottom();
                let is_retransmission = record.is_retransmission;
                parts.push(BoxPart { is_retransmission, stream: workload.stream(frame), rect });
            }
        }
    }

    /// Adds hit regions for the packets, at the sender and on the wire.
    fn add_hits(&self, sender: Rect, wire: Rect, scene: &mut Scene) {
        let left = self.window.rect.x;
        for (index, record) in sample_for_hits(&self.visible_packets) {
            let (from, to) = self.wire_segment(record, wire);
            let rect = self.packet_box(record, sender);
            // Clip the line to the visible window.
            let hidden_share = ((left - from.x) / (to.x - from.x).max(1.0)).clamp(0.0, 1.0);
            let from = from.lerp(to, hidden_share);
            let hit = self.hit(*index, record, Rect::around(from.lerp(to, 0.5), 6.0, 6.0));
            scene.add_hit(hit.along(from, to).symbol("way"));
            if rect.x >= left {
                let symbol = if record.is_retransmission { "again" } else { "packet" };
                scene.add_hit(self.hit(*index, record, rect).symbol(symbol));
            }
        }
    }

    fn hit(&self, index: u32, record: &PacketRecord, rect: Rect) -> Hit {
        let label = text::packet(&self.picture.workload, record);
        Hit::pointer_only(lane_target(HolTarget::Packet, self.transport, index), label, rect)
    }
}
