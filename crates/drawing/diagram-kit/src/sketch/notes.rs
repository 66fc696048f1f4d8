//! The look of an author's note, and its place in the view `sketch`.
//!
//! A note is a yellow box, so that nobody takes it for a label of the protocol. A sketch shows one
//! moment, and so has only the latest notes, in a strip below its actors.

use figure::sketch::{Note, Sketch};
use i18n::tr;
use machine::Time;
use scene::metrics::{LINE_BREAK, text_width, wrap};
use scene::{Color, Point, Rect, Scene, Style, TEXT};

/// The smallest width to which a note is wrapped.
pub const WIDTH_MIN: f32 = 116.0;
/// The space between a note's text and its outline.
const PADDING: Point = Point { x: 6.0, y: 2.5 };
const LINE_HEIGHT: f32 = 15.0;
/// The space around a box in the strip.
const GAP: f32 = 4.0;
/// Half the width of a tail where it starts, inside its box.
const TAIL: f32 = 5.0;

/// The marks with which no line of Chinese or Japanese may start.
const CLOSING_MARKS: &str = "、。，．：；！？）」』】》〉ー";
const JOINER: char = '\u{200d}';

/// Returns a text that can also be wrapped between East Asian characters, and inside a long word.
pub fn breakable(text: &str) -> String {
    let mut marked = String::new();
    for word in text.split_inclusive(' ') {
        let (mut previous, mut width) = (None, 0.0);
        for character in word.chars() {
            let advance = text_width(character.encode_utf8(&mut [0; 4]), TEXT.font);
            let is_east_asian = matches!(character, '\u{2e80}'..='\u{9fff}');
            let is_attached = advance == 0.0
                || character.is_whitespace()
                || CLOSING_MARKS.contains(character)
                || previous.is_none_or(|it| it == JOINER);
            // The room that remains is for the attached characters.
            if !is_attached && (is_east_asian || width + advance > WIDTH_MIN - LINE_HEIGHT) {
                marked.push(LINE_BREAK);
                width = 0.0;
            }
            marked.push(character);
            (previous, width) = (Some(character), width + advance);
        }
    }
    marked
}

/// Returns half the size of the box for a [`breakable`] text that is wrapped to a width.
pub fn half_size(text: &str, width: f32) -> Point {
    let lines = wrap(text, TEXT.font, width);
    let widest = lines.iter().map(|it| text_width(it, TEXT.font)).fold(0.0, f32::max);
    Point::new(widest / 2.0 + PADDING.x, lines.len() as f32 * LINE_HEIGHT / 2.0 + PADDING.y)
}

/// Draws an empty box.
pub fn draw_box(scene: &mut Scene, rect: Rect) {
    scene.rect(rect, 3.0, Style::fill(Color::Surface));
    scene.rect(rect, 3.0, Style::fill(Color::Yellow).alpha(60));
    scene.rect(rect, 3.0, Style::stroke(Color::Muted, 1.0));
}

/// Returns the point inside a box at which its tail to `tip` starts.
pub fn tail_start(rect: Rect, tip: Point) -> Point {
    rect.inset(TAIL + 1.0, TAIL + 1.0).nearest(tip)
}

/// Draws a tail from a box to the edge of its subject. The box is drawn afterwards, and covers the start.
pub fn draw_tail(scene: &mut Scene, rect: Rect, subject: Rect) {
    let start = tail_start(rect, subject.center());
    // Every symbol has round ends.
    let radius = subject.w.min(subject.h) / 2.0;
    let tip = subject.inset(radius, radius).nearest(start).toward(start, radius);
    let step = start.toward(tip, TAIL);
    let (dx, dy) = (step.x - start.x, step.y - start.y);
    let corners = [start.offset(-dy, dx), tip, start.offset(dy, -dx)];
    for style in [
        Style::fill(Color::Surface),
        Style::fill(Color::Yellow).alpha(60),
        Style::stroke(Color::Muted, 1.0),
    ] {
        scene.path().polyline(corners).close().draw(style);
    }
}

/// Draws a box with a [`breakable`] text that is wrapped to a width.
pub fn draw(scene: &mut Scene, rect: Rect, text: &str, width: f32) {
    draw_box(scene, rect);
    let mut at = Point::new(rect.center().x, rect.y + PADDING.y + LINE_HEIGHT / 2.0 - 0.5);
    for line in wrap(text, TEXT.font, width) {
        if !line.is_empty() {
            scene.text_middle(at, line, TEXT.middle());
        }
        at.y += LINE_HEIGHT;
    }
}

/// Returns a note's text in the strip. An *earlier* note may not describe its actor's present state.
fn strip_text(sketch: &Sketch, note: &Note, is_earlier: bool) -> String {
    let (name, text) = (&sketch.actors[note.actor].name, &note.text);
    breakable(&if is_earlier { tr!("Earlier at {name}: {text}") } else { tr!("At {name}: {text}") })
}

fn strip_text_width(width: f32) -> f32 {
    width - 2.0 * (GAP + PADDING.x)
}

/// Returns the height of the strip, which has room for the notes of any one time.
pub fn strip_height(sketch: &Sketch, width: f32) -> f32 {
    let height = |note: &Note| {
        let texts = [false, true].map(|is_earlier| strip_text(sketch, note, is_earlier));
        let [present, earlier] = texts.map(|it| half_size(&it, strip_text_width(width)).y);
        2.0 * present.max(earlier) + GAP
    };
    let groups = sketch.notes.chunk_by(|a, b| a.at == b.at);
    groups.map(|notes| notes.iter().map(height).sum::<f32>() + GAP).fold(0.0, f32::max)
}

/// Draws the latest notes up to `now` into the strip.
pub fn draw_strip(scene: &mut Scene, strip: Rect, sketch: &Sketch, now: Time) {
    let latest = sketch.notes.chunk_by(|a, b| a.at == b.at).rfind(|notes| notes[0].at <= now);
    let (mut top, width) = (strip.y + GAP, strip_text_width(strip.w));
    for note in latest.unwrap_or_default() {
        let actor = &sketch.actors[note.actor];
        let text = strip_text(sketch, note, actor.look(note.at) != actor.look(now));
        let half = half_size(&text, width);
        let rect = Rect::around(Point::new(strip.center().x, top + half.y), half.x, half.y);
        draw(scene, rect, &text, width);
        top = rect.bottom() + GAP;
    }
}
