//! The delivery of held packets after a gap is filled. An arrow passes behind them, oldest first.

use super::Panel;
use crate::release::{Release, releases};
use diagram_kit::cast::progress;
use i18n::tr;
use machine::Time;
use scene::{Color, Hit, Point, Rect, Scene, Style};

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

    /// Draws an arrow for each release. Returns the time of each, and the position of its tip.
    pub(super) fn draw_deliveries(
        &self,
        stream: u32,
        row: Rect,
        scene: &mut Scene,
    ) -> Vec<(Time, f32)> {
        let (now, y, half) = (self.picture.now, row.center().y, (row.h / 2.0).min(10.0));
        let draw = |Release { target, arrived, at, until }| {
            // The tip advances evenly, although the row keeps scrolling.
            let scrolled_us = (now - at).as_us().min(self.rows.from_us);
            let first = self.rows.x(arrived.as_us());
            let start = (first + self.rows.x(scrolled_us) - self.rows.x(0)).max(row.x);
            let base = start + (row.right() - half - start) * progress(at, until, now);
            let [tail, neck, tip] = [first.max(row.x), base, base + half].map(|x| Point::new(x, y));
            scene.line(tail, neck, Style::stroke(Color::Green, half * 0.6));
            let head = [neck.offset(0.0, -half), tip, neck.offset(0.0, half)];
            scene.path().polyline(head).close().draw(Style::fill(Color::Green));
            let hit =
                Hit::pointer_only(target, tr!("delivered late"), Rect::around(neck, half, half));
            scene.add_hit(hit.symbol("given"));
            (at, tip.x)
        };
        self.releases(stream).into_iter().map(draw).collect()
    }
}
