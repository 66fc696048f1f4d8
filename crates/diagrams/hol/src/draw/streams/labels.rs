//! The names of the streams, and their statuses. Neighbours in the same state share one status.

use super::{LABEL_HEIGHT, Panel, STATUS_GAP};
use crate::awaited::{awaited_number, own_missing_packet};
use crate::draw::Picture;
use crate::text;
use i18n::tr;
use machine::Time;
use scene::number::duration;
use scene::{Color, Point, Rect, Scene, Style};

/// The state of a stream, with its wordings.
#[derive(PartialEq)]
struct Status {
    long: String,
    short: String,
    is_stalled: bool,
}

impl Panel<'_> {
    /// Returns the line of text at a height, across the whole panel.
    fn line_at(&self, y: f32) -> Rect {
        Rect::around(Point::new(self.area.center().x, y), self.area.w / 2.0, LABEL_HEIGHT / 2.0)
    }

    /// Writes the names to the left of the rows, and the statuses to the right. With thin rows, only
    /// some streams have them.
    pub(super) fn draw_labels(&self, scene: &mut Scene) {
        let streams_per_label = (LABEL_HEIGHT / self.rows.height()).ceil().max(1.0) as usize;
        let mut statuses = Vec::new();
        for stream in (0..self.picture.workload.streams).step_by(streams_per_label) {
            let (y, number) = (self.rows.y(stream as usize), stream + 1);
            let (name, _) = self.line_at(y).split_left(self.rows.rect.x - self.area.x);
            scene.fit_text(name, &[&tr!("Stream {number}"), &number.to_string()], self.text);
            statuses.push((y, self.status(stream)));
        }
        for group in statuses.chunk_by(|(_, a), (_, b)| a == b && streams_per_label == 1) {
            let ((top, status), (bottom, _)) = (&group[0], &group[group.len() - 1]);
            if group.len() > 1 {
                let at = |dx: f32, y: f32| Point::new(self.status_x() - STATUS_GAP + dx, y);
                let bracket = [at(1.5, *top), at(4.5, *top), at(4.5, *bottom), at(1.5, *bottom)];
                scene.path().polyline(bracket).draw(Style::stroke(Color::Muted, 1.25));
            }
            let line = self.line_at(top.midpoint(*bottom));
            let (_, room) = line.split_left(self.status_x() - line.x);
            if status.is_stalled {
                scene.fit_text(
                    room,
                    &[&status.long, &status.short, tr!("stalled")],
                    self.text.bold(),
                );
            } else {
                scene.fit_text(room, &[&status.long, &status.short], self.text);
            }
        }
    }

    fn status(&self, stream: u32) -> Status {
        let Picture { workload, lanes, measured, now, .. } = self.picture;
        let lane = &lanes[self.transport];
        let [delivered, waiting, missing] = text::counts(workload, lane, stream, *now);
        let stall = measured[self.transport].stalls[stream as usize];
        let is_done = lane.done().is_some_and(|done| done <= *now);
        let is_stalled = waiting + missing > 0;
        let next_frame = stream + delivered as u32 * workload.streams;
        let own =
            is_stalled.then(|| own_missing_packet(workload, lane, next_frame, *now)).flatten();
        let (long, short) = if let Some(lost) = own.filter(|packet| packet.is_lost_by(*now)) {
            let packet = lost.shown_number();
            (tr!("stalled: needs {packet}"), tr!("needs {packet}"))
        } else if is_stalled {
            let packet = awaited_number(workload, lane, next_frame, *now);
            (tr!("stalled behind {packet}"), tr!("behind {packet}"))
        } else if !is_done && !self.releases(stream).is_empty() {
            (tr!("delivering held data").to_owned(), tr!("flowing").to_owned())
        } else if is_done && stall > Time::ZERO {
            (
                tr!("done, stalled for {stall}", stall = duration(stall.as_us())),
                tr!("done").to_owned(),
            )
        } else if is_done {
            (String::new(), tr!("done").to_owned())
        } else {
            (String::new(), if delivered == 0 { tr!("no data") } else { tr!("flowing") }.to_owned())
        };
        Status { long, short, is_stalled }
    }
}
