//! Draws the observers' inboxes in both runs of a pair, and the sign between them.

use super::LABEL;
use crate::target::SketchTarget;
use figure::knowledge::{Input, Observation};
use figure::sketch::Sheet;
use i18n::tr;
use machine::Time;
use scene::metrics::{text_width, wrap};
use scene::{Color, Hit, Point, Rect, Scene, Shape, Style, TextStyle};

const ENTRY: TextStyle = TextStyle::new(13.0);
const LINE_HEIGHT: f32 = 18.0;
const HEADING_HEIGHT: f32 = 22.0;
const PADDING: f32 = 7.0;
/// The largest number of lines in an inbox. Older entries make way for newer ones.
const LINES_MAX: usize = 5;

/// Returns the last lines of an inbox at a time, each with true if it shows the first difference.
/// The list ends at that difference, which therefore stays visible.
fn lines(observation: &Observation, run: usize, now: Time, width: f32) -> Vec<(String, bool)> {
    let inputs = &observation.records[run].inputs;
    let received = observation.records[run].received_by(now);
    let difference = observation.difference_by(now).map(|it| it.index);
    let common = &received[..difference.unwrap_or(usize::MAX).min(received.len())];
    let missing = if received.len() < inputs.len() { "…" } else { tr!("nothing more") };
    let differing = difference.map(|index| received.get(index).map_or(missing, |it| &it.text));
    let listed = common.iter().rev().filter(|it| it.is_listed).map(|it: &Input| (&*it.text, false));
    let mut entries = differing.map(|text| (text, true)).into_iter().chain(listed).peekable();
    let mut later = received.iter().skip(common.len() + 1);
    let mut lines = Vec::from_iter(later.any(|it| it.is_listed).then(|| ("…".to_owned(), false)));
    while let Some((text, differs)) = entries.next() {
        let font = if differs { ENTRY.bold().font } else { ENTRY.font };
        let wrapped = wrap(text, font, width - 2.0 * PADDING);
        let room = LINES_MAX - usize::from(entries.peek().is_some());
        if !differs && !lines.is_empty() && lines.len() + wrapped.len() > room {
            lines.push(("…".to_owned(), false));
            break;
        }
        lines
            .extend(wrapped.into_iter().take(room - lines.len()).rev().map(|line| (line, differs)));
    }
    lines.reverse();
    lines
}

/// Returns the height of an inbox without its heading, which is enough for the whole of both runs.
fn box_height(observation: &Observation, width: f32) -> f32 {
    let count = |run: usize| {
        let inputs = observation.records[run].inputs.iter().enumerate();
        let difference = observation.difference.as_ref();
        let is_differing = |index| difference.is_some_and(|it| it.index == index);
        let shown = inputs.filter(|(index, input)| input.is_listed || is_differing(*index));
        let times = shown.map(|(_, input)| input.at).take(LINES_MAX + 1).chain([Time::MAX]);
        times.map(|at| lines(observation, run, at, width).len()).fold(1, usize::max)
    };
    count(0).max(count(1)) as f32 * LINE_HEIGHT + 2.0 * PADDING
}

/// Returns the height of all observers' inboxes in one run.
pub fn height(sheet: &Sheet, width: f32) -> f32 {
    sheet.observations.iter().map(|it| HEADING_HEIGHT + box_height(it, width)).sum::<f32>() + 2.0
}

/// Draws the inboxes of the first run, the sign, and the inboxes of the second run into three rooms.
pub fn draw(scene: &mut Scene, sheet: &Sheet, [first, sign, second]: [Rect; 3], now: Time) {
    let height = height(sheet, first.w);
    for (run, room) in [first, second].into_iter().enumerate() {
        let mut y = room.center().y - height / 2.0;
        for observation in &sheet.observations {
            let heading = tr!("{name} received", name = observation.records[run].name);
            let row = Rect { y, h: HEADING_HEIGHT, ..room };
            scene.fit_text(row, &[&heading, &observation.records[run].name], LABEL);
            // Between the runs, an arrow points from each inbox to its run.
            if first.x < second.x {
                let at = row
                    .center()
                    .offset(-text_width(&heading, LABEL.font).min(room.w - 24.0) / 2.0 - 9.0, 0.0);
                scene.mark(
                    at,
                    [Shape::Triangle, Shape::TriangleDown][run],
                    4.0,
                    Style::fill(Color::Muted),
                );
            }
            let frame = Rect { y: row.bottom(), h: box_height(observation, room.w), ..room };
            scene.rect(frame, 8.0, Style::fill(Color::Yellow).alpha(50));
            scene.rect(frame, 8.0, Style::stroke(Color::Yellow, 1.5));
            scene.add_hit(Hit::pointer_only(SketchTarget::Inbox, heading, frame));
            let mut line = Rect { h: LINE_HEIGHT, ..frame.inset(PADDING, PADDING) };
            for (text, differs) in lines(observation, run, now, room.w) {
                scene.fit_text(line, &[&text], if differs { ENTRY.bold() } else { ENTRY });
                line.y += LINE_HEIGHT;
            }
            y = frame.bottom();
        }
    }
    draw_sign(scene, sheet, sign.center().offset(0.0, 4.0), now);
}

/// Draws "=" or "≠". There is no sign while the same entry has so far arrived in only one run.
fn draw_sign(scene: &mut Scene, sheet: &Sheet, at: Point, now: Time) {
    let differs = sheet.observations.iter().any(|it| it.difference_by(now).is_some());
    if !differs && sheet.observations.iter().any(|it| it.is_pending(now)) {
        return;
    }
    draw_equality(scene, at, 1.0, !differs);
}

/// Draws "=" or "≠" between two inboxes. At the scale 1, the sign is 20 pixels wide.
pub fn draw_equality(scene: &mut Scene, at: Point, scale: f32, is_equal: bool) {
    let style = Style::stroke(Color::Ink, 3.0 * scale);
    let point = |dx: f32, dy: f32| at.offset(dx * scale, dy * scale);
    for dy in [-4.0, 4.0] {
        scene.line(point(-10.0, dy), point(10.0, dy), style);
    }
    let (target, label) = if is_equal {
        (SketchTarget::Equal, tr!("The inputs are the same"))
    } else {
        scene.line(point(5.0, -11.0), point(-5.0, 11.0), style);
        (SketchTarget::Unequal, tr!("The inputs differ"))
    };
    scene.add_hit(Hit::pointer_only(target, label, Rect::around(at, 12.0, 12.0)));
}
