//! The held packets that leave their row towards the application, after a gap is filled.

use super::{Arrival, Outcome, Panel};
use crate::release::{Release, releases};
use diagram_kit::cast::progress;
use i18n::tr;
use scene::{Hit, Rect, Scene};

/// The packets of one release, which move together.
pub struct Train {
    release: Release,
    /// The box of the last packet to leave.
    tail: Rect,
    /// The boxes that are still in the row, with their packets' numbers.
    boxes: Vec<(Rect, Option<u32>)>,
}

impl Train {
    /// Returns true if one of the packets is in front of `rect`.
    pub fn covers(&self, rect: Rect) -> bool {
        self.boxes.iter().any(|(it, _)| it.overlaps(rect))
    }
}

impl Panel<'_> {
    /// Returns the releases of a stream that are under way.
    pub(super) fn releases(&self, stream: u32) -> Vec<Release> {
        let picture = self.picture;
        releases(
            &picture.workload,
            &picture.lanes[self.transport],
            stream,
            picture.packet_time,
            (picture.now, picture.end),
        )
    }

    /// Moves the released packets among the `placed` ones along their row. `shape` is a packet's box.
    pub(super) fn trains(
        &self,
        stream: u32,
        placed: &[(Arrival<'_>, f32)],
        row: Rect,
        shape: Rect,
    ) -> Vec<Train> {
        let now = self.picture.now;
        let train = |release: Release| {
            // The packets start where they were at the delivery, although the row keeps scrolling.
            let scrolled_us = (now - release.at).as_us().min(self.rows.from_us);
            let scrolled = self.rows.x(scrolled_us) - self.rows.x(0);
            let start = (self.rows.x(release.arrived.as_us()) + scrolled).max(row.x);
            let covered = (row.right() - start) * progress(release.at, release.until, now);
            let box_at = |x: f32| Rect { x, w: shape.w.min(row.right() - x).max(0.0), ..shape };
            let own = placed.iter().filter(|(it, _)| {
                it.outcome == Outcome::Released && it.delivered == Some(release.at)
            });
            let mut boxes: Vec<_> = own
                .map(|(it, x)| (box_at(x + scrolled + covered), Some(it.packet.shown_number())))
                .collect();
            let tail = box_at(start + covered);
            boxes.retain(|(it, _)| it.w > 0.0);
            // One box represents the packets that are too crowded or too old to be drawn.
            if boxes.is_empty() {
                boxes.push((tail, None));
            }
            Train { release, tail, boxes }
        };
        self.releases(stream).into_iter().map(train).collect()
    }

    /// Draws the leaving packets in front of their row.
    pub(super) fn draw_trains(&self, trains: &[Train], scene: &mut Scene) {
        for (index, Train { release, tail, boxes }) in trains.iter().enumerate() {
            for &(rect, number) in boxes {
                let is_covered = trains[index + 1..].iter().any(|it| it.covers(rect));
                self.draw_packet(rect, Outcome::Leaving, number.filter(|_| !is_covered), scene);
            }
            let hit = Hit::pointer_only(release.target.clone(), tr!("delivered late"), *tail);
            scene.add_hit(hit.symbol("given"));
        }
    }
}
