//! The names of the kinds of packet, above and below the rows of a panel.

use super::{DrawnPacket, Outcome, Panel};
use diagram_kit::parts::label::try_fit;
use i18n::tr;
use scene::{Color, Point, Scene, Style};

impl Panel<'_> {
    /// Names one packet of each outcome beside the rows. The oldest awaited loss comes first,
    /// and the other names are left out where they have no room.
    pub(super) fn annotate(&self, mut packets: Vec<DrawnPacket>, scene: &mut Scene) {
        machine::sort_by_key(&mut packets, |it| {
            (it.outcome as u8, if it.is_awaited { it.number } else { u32::MAX })
        });
        let mut named = None;
        for packet in &packets {
            if named != Some(packet.outcome) && self.name_packet(packet, scene) {
                named = Some(packet.outcome);
            }
        }
    }

    /// Writes a packet's outcome beside the rows. Returns false if there is no room for it.
    fn name_packet(&self, packet: &DrawnPacket, scene: &mut Scene) -> bool {
        let (number, rect) = (packet.number, packet.rect);
        let (lost, short_lost) = (tr!("packet {number} is lost"), tr!("{number} lost"));
        let (wordings, style): (&[&str], _) = match packet.outcome {
            Outcome::Lost => (&[&lost, &short_lost], self.text.bold().color(Color::Red)),
            Outcome::Held => (&[tr!("arrived, but held back"), tr!("held back")], self.text),
            Outcome::Released | Outcome::Delivering => (&[tr!("delivered late")], self.text),
            Outcome::Resent => (&[tr!("retransmitted"), tr!("resent")], self.text),
            Outcome::Delivered => (&[tr!("delivered")], self.text),
        };
        let (rows, x) = (self.rows.rect, rect.x + rect.w.min(self.packet_width) / 2.0);
        if packet.stream > 0 && !self.is_last(packet.stream) {
            // A line to an inner row would cross other packets, so its loss heads the statuses.
            let text = tr!("stream {stream}: packet {number} is lost", stream = packet.stream + 1);
            let at = Point::new(self.area.right(), rows.y - 14.0);
            return try_fit(scene, scene.bounds(), at, &[&text, &short_lost], style.end())
                .is_some();
        }
        let (y, tip, end) = match packet.outcome.was_held() || packet.stream > 0 {
            true => (rows.bottom() + 14.0, rect.bottom(), rows.bottom() + 5.0),
            false => (rows.y - 14.0, rect.y, rows.y - 5.0),
        };
        // A narrow picture has no room to centre the names of two neighbours.
        let places = [(x, style.middle()), (x - 12.0, style), (x + 12.0, style.end())];
        let is_named = places.into_iter().skip(scene.is_narrow().into()).any(|(x, style)| {
            try_fit(scene, scene.bounds(), Point::new(x, y), wordings, style).is_some()
        });
        if is_named {
            scene.line(Point::new(x, end), Point::new(x, tip), Style::stroke(style.color, 1.25));
        }
        is_named
    }
}
