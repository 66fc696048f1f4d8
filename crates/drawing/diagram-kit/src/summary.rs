//! The parts that the summaries of all diagrams share.

use crate::plot::Plot;
use figure::Measurement;
use figure::panes::Label;
use i18n::{tr, translate};
use machine::Ratio;
use scene::layout::LabelRequest;
use scene::metrics::text_width;
use scene::{Color, Point, Rect, Scene, Style, TextStyle};

/// The smallest size to which an author's long label shrinks before it is cut short.
const FONT_SIZE_MIN: f32 = 13.0;

/// The radius of the corners of a box.
pub const CORNER_RADIUS: f32 = 10.0;

/// The largest size of a summary.
const SIZE_MAX: (f32, f32) = (820.0, 430.0);

/// Returns the area of a summary, which is in the middle of a large pane.
#[must_use]
pub fn area(scene: &Scene) -> Rect {
    let bounds = scene.bounds();
    bounds.centered(bounds.w.min(SIZE_MAX.0), bounds.h.min(SIZE_MAX.1)).inset(1.0, 1.0)
}

/// Draws a tinted box with an outline of the same colour.
pub fn draw_box(scene: &mut Scene, rect: Rect, color: Color) {
    scene.rect(rect, CORNER_RADIUS, Style::fill(color).alpha(32));
    scene.rect(rect, CORNER_RADIUS, Style::stroke(color, 1.5));
}

/// Draws a straight arrow.
pub fn draw_arrow(scene: &mut Scene, tail: Point, tip: Point) {
    scene.line(tail, tip.toward(tail, 5.0), Style::stroke(Color::Ink, 1.5));
    scene.arrow_head(tail, tip, 6.0, Style::fill(Color::Ink));
}

/// Finds room of this size in a chart, near the first of `anchors` that has any, and preferably in
/// the direction `toward`. A line leads from the anchor to distant room.
fn find_room(
    scene: &mut Scene,
    plot: &mut Plot,
    (width, height): (f32, f32),
    anchors: &[Point],
    toward: Point,
) -> Option<Rect> {
    let mut tries = [10.0, 34.0, 70.0].iter().flat_map(|gap| anchors.iter().map(|at| (*at, *gap)));
    let (at, room) = tries.find_map(|(at, gap)| {
        let request = LabelRequest { at, gap, toward, width, height };
        Some((at, request.place(plot.rect.inset(2.0, 2.0), &plot.occupied)?))
    })?;
    if room.distance(at) > 18.0 {
        let line = [at.toward(room.nearest(at), 6.0), room.nearest(at)];
        plot.draw_line(scene, &line, Style::stroke(Color::Muted, 1.0));
    }
    plot.occupied.push(room);
    Some(room)
}

/// Draws texts below each other in a chart, near the first of `anchors` that has room. They wrap if the
/// chart has no room for whole lines.
pub fn draw_callout(
    scene: &mut Scene,
    plot: &mut Plot,
    texts: &[(&str, TextStyle)],
    anchors: &[Point],
    toward: Point,
) {
    let widest = |width: &dyn Fn(&str, TextStyle) -> f32| {
        texts.iter().map(|(text, style)| width(text, *style)).fold(0.0, f32::max)
    };
    let whole = widest(&|text, style| text_width(text, style.font));
    let room = [1.0, 0.62, 0.45, 0.25].into_iter().find_map(|share| {
        let word = |text: &str, style: TextStyle| {
            let words = text.split(' ').filter(|it| it.is_ascii());
            words.map(|it| text_width(it, style.font)).fold(whole * share, f32::max)
        };
        let width = widest(&word) + 4.0;
        let height = texts.iter().map(|(text, style)| style.font.wrapped_height(text, width)).sum();
        find_room(scene, plot, (width, height), anchors, toward)
    });
    let Some(mut room) = room else {
        return texts.iter().for_each(|(text, _)| scene.report_dropped(&[text]));
    };
    for (text, style) in texts {
        let height = scene.fit_text_top(room, &[text], *style).h;
        room = room.split_top(height).1;
    }
}

/// Draws a fixed label, or an author's text in its place, wrapped into `room`. `shorter` has other
/// wordings of the built-in text. Returns the rectangle of the drawn lines.
///
/// An author's text that does not fit is cut short, and the scene records that.
pub fn draw_label(
    scene: &mut Scene,
    room: Rect,
    (label, shorter): (&Label, &[&str]),
    style: TextStyle,
) -> Rect {
    draw_wordings(scene, room, (label, &[&[translate(label.text)], shorter].concat()), style)
}

/// Like [`draw_label`], for a label whose built-in `wordings` depend on the run.
pub fn draw_wordings(
    scene: &mut Scene,
    room: Rect,
    (label, wordings): (&Label, &[&str]),
    mut style: TextStyle,
) -> Rect {
    let Some(text) = label.renamed(scene).map(str::to_owned) else {
        return scene.fit_text(room, wordings, style);
    };
    if text.is_empty() {
        return room.centered(0.0, 0.0);
    }
    let is_too_large = |style: TextStyle| {
        style.font.wrapped_height(&text, room.w) > room.h
            || text.split(' ').any(|word| text_width(word, style.font) > room.w)
    };
    while style.font.size > FONT_SIZE_MIN && is_too_large(style) {
        style.font.size -= 1.0;
    }
    scene.fit_text(room, &[&text], style)
}

/// Draws a key to the colours of a summary, in the middle of one line.
pub fn draw_key(scene: &mut Scene, line: Rect, items: &[(Color, &str)]) {
    let style = scene.typography().note.anchor(scene::Anchor::Start);
    let width = |text: &str| text_width(text, style.font) + 28.0;
    let mut rest = line.centered(items.iter().map(|(_, text)| width(text)).sum(), line.h);
    for (color, text) in items {
        let (item, others) = rest.split_left(width(text));
        let (swatch, name) = item.split_left(16.0);
        scene.circle(swatch.center().offset(-2.0, 0.0), 5.0, Style::fill(*color));
        scene.fit_text(name, &[text], style);
        rest = others;
    }
}

/// The gap between a picture and the note about its faults.
const FAULT_NOTE_GAP: f32 = 5.0;

/// Names message loss and crashes at the bottom of `area`, and returns the rest of it.
pub fn draw_faults(loss: Ratio, has_crashes: bool, area: Rect, scene: &mut Scene) -> Rect {
    let (has_loss, loss) = (loss > Ratio::ZERO, Measurement::share(loss.as_f64()));
    let note = match (has_loss, has_crashes) {
        (true, true) => tr!("Measured with {loss} message loss and crashes"),
        (true, false) => tr!("Measured with {loss} message loss"),
        (false, true) => tr!("Measured with crashes").to_owned(),
        (false, false) => return area,
    };
    let style = scene.typography().note;
    let (rest, line) = area.split_top(area.h - style.font.line_height());
    scene.fit_text(line, &[&note], style);
    rest.split_top(rest.h - FAULT_NOTE_GAP).0
}

/// Outlines the place that the reader has chosen, if a control or another pane is beside the summary.
pub fn outline_choice(scene: &mut Scene, rect: Rect, radius: f32) {
    if scene.marks_choice {
        scene.rect(rect, radius, Style::stroke(Color::Ink, 2.5));
    }
}

/// Draws a name above its note, in the middle of `room`. Either one takes the room of the other if
/// that is hidden.
pub fn draw_name_and_note(scene: &mut Scene, room: Rect, name: &Label, note: &Label) {
    let text = scene.typography();
    let [name_height, note_height] =
        [(name, text.heading), (note, text.label)].map(|(it, style)| {
            if it.is_hidden(scene) {
                0.0
            } else {
                style.font.wrapped_height(&it.shown(scene), room.w)
            }
        });
    let total = name_height + note_height;
    let room = room.centered(room.w, room.h.min(total + 1.0));
    let (top, bottom) = room.split_top(room.h * name_height / total.max(1.0));
    draw_label(scene, top, (name, &[]), text.heading);
    draw_label(scene, bottom, (note, &[]), text.label);
}
