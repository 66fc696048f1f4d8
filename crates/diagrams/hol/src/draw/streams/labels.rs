//! The names of the streams, and their statuses. Neighbours in the same state share one status.

use super::{LABEL_HEIGHT, Panel, STATUS_GAP};
use crate::awaited::{awaited_number, own_missing_packet};
use crate::draw::Picture;
use crate::text;
use diagram_kit::summary::draw_wordings;
use figure::panes::Label;
use i18n::tr;
use machine::Time;
use scene::number::duration;
use scene::{Color, Point, Rect, Scene, Style};

const STREAM: Label = Label { id: "stream", text: tr!(const "Stream") };
const STALLED: Label = Label { id: "stalled", text: tr!(const "stalled by its own loss") };
const BLOCKED: Label = Label { id: "blocked", text: tr!(const "stalled behind another packet") };
const FLOWING: Label = Label { id: "flowing", text: tr!(const "flowing") };
const DONE: Label = Label { id: "done", text: tr!(const "done") };
const NO_DATA: Label = Label { id: "no-data", text: tr!(const "no data") };
pub const ROUND_TRIP: Label = Label { id: "round-trip", text: tr!(const "Round trip") };

/// The labels that an author can rename. The first two are in the order of the transports.
pub const LABELS: &[Label] = &[
    Label { id: "tcp", text: tr!(const "TCP (HTTP/2)") },
    Label { id: "quic", text: tr!(const "QUIC (HTTP/3)") },
    STREAM,
    ROUND_TRIP,
    STALLED,
    BLOCKED,
    FLOWING,
    DONE,
    NO_DATA,
];

/// The state of a stream, with its wordings.
#[derive(PartialEq)]
struct Status {
    label: Label,
    long: String,
    short: String,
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
            let renamed = STREAM.renamed(scene).map(|it| format!("{it} {number}"));
            let long = renamed.unwrap_or_else(|| tr!("Stream {number}"));
            let short =
                if STREAM.renamed(scene).is_none() { number.to_string() } else { String::new() };
            scene.fit_text(name, &[long.trim_start(), &short], self.text);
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
            // An author's text may wrap beside the rows that share it.
            let spare = bottom - top + self.rows.height() - line.h;
            let room = if status.label.renamed(scene).is_some() {
                room.inset(0.0, -spare.max(0.0) / 2.0)
            } else {
                room
            };
            let is_stalled = [STALLED, BLOCKED].contains(&status.label);
            let (last, style) =
                if is_stalled { (tr!("stalled"), self.text.bold()) } else { ("", self.text) };
            draw_wordings(
                scene,
                room,
                (&status.label, &[&status.long, &status.short, last]),
                style,
            );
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
        let (label, long, short) = if let Some(lost) = own.filter(|it| it.is_lost_by(*now)) {
            let packet = lost.shown_number();
            (STALLED, tr!("stalled: needs {packet}"), tr!("needs {packet}"))
        } else if is_stalled {
            let packet = awaited_number(workload, lane, next_frame, *now);
            (BLOCKED, tr!("stalled behind {packet}"), tr!("behind {packet}"))
        } else if !is_done && !self.releases(stream).is_empty() {
            (FLOWING, tr!("delivering held data").to_owned(), tr!("flowing").to_owned())
        } else if is_done && stall > Time::ZERO {
            let stall = duration(stall.as_us());
            (DONE, tr!("done, stalled for {stall}"), tr!("done").to_owned())
        } else {
            let label = if is_done {
                DONE
            } else if delivered == 0 {
                NO_DATA
            } else {
                FLOWING
            };
            (label, String::new(), i18n::translate(label.text).to_owned())
        };
        Status { label, long, short }
    }
}
