//! Lays out and draws a node's log as a row of boxes. Each box has a value above its term.

use super::actors::add_value_hits;
use crate::cast;
use figure::sketch::{Fill, Log, LogEntry};
use i18n::tr;
use scene::metrics::{ellipsize, text_width};
use scene::{Color, Point, Rect, Scene, Style, TEXT, TextStyle};

/// The height of a box.
pub const BOX_HEIGHT: f32 = 32.0;
/// The height of a box with its value and its term on one line.
const FLAT_HEIGHT: f32 = 16.0;
const WIDTH_MIN: f32 = 22.0;
/// The width below which a box is not expected to hold a word.
const NARROW_WIDTH: f32 = 44.0;
const PADDING: f32 = 3.0;
const GAP: f32 = 2.0;
/// The width of the ellipsis that stands for earlier entries.
const ELLIPSIS_WIDTH: f32 = 15.0;

const VALUE: TextStyle = TEXT.bold().middle();
const TERM: TextStyle = TEXT.middle();

/// The boxes of a log, relative to their top left corner.
pub struct LogRow<'a> {
    log: &'a Log,
    boxes: Vec<(&'a LogEntry, Rect)>,
    ellipsis: Option<Rect>,
    /// The width and the height of all boxes.
    pub size: Point,
}

fn term_text(log: &Log, term: u32) -> String {
    if log.has_short_terms { tr!("short for term" => "t{term}") } else { tr!("term {term}") }
}

/// Lists the terms of a log's entries, for a sketch that has no room for the boxes.
pub fn terms(log: &Log) -> String {
    let terms = log.entries.iter().map(|it| tr!("short for term" => "t{term}", term = it.term));
    let words = log.has_earlier.then(|| "…".to_owned()).into_iter().chain(terms);
    tr!("log {entries}", entries = Vec::from_iter(words).join(" "))
}

impl<'a> LogRow<'a> {
    /// Lays out a whole log in lines of at most `width`. If `height` is too low for a value above
    /// its term, the boxes have both on one line.
    pub fn new(log: &'a Log, width: f32, height: f32) -> Self {
        Self::starting_at(log, 0, width, height)
    }

    /// Lays out as many of the latest entries as fit into one line of `width`.
    pub fn single_line(log: &'a Log, width: f32) -> Self {
        let row = |first| Self::starting_at(log, first, width, BOX_HEIGHT);
        let last = log.entries.len().saturating_sub(1);
        (0..last).map(row).find(|it| it.size.y <= BOX_HEIGHT).unwrap_or_else(|| row(last))
    }

    fn starting_at(log: &'a Log, first: usize, width: f32, height: f32) -> Self {
        let is_flat = height < BOX_HEIGHT;
        let h = if is_flat { FLAT_HEIGHT } else { BOX_HEIGHT };
        let mut ellipsis =
            (log.has_earlier || first > 0).then(|| Rect::new(0.0, 0.0, ELLIPSIS_WIDTH, h));
        let mut at = Point::new(ellipsis.map_or(0.0, Rect::right), 0.0);
        let (mut boxes, mut size) = (Vec::new(), Point::default());
        for entry in &log.entries[first..] {
            let value = text_width(&entry.value.text, VALUE.font);
            let term = text_width(&term_text(log, entry.term), TERM.font);
            let text = if is_flat { value + PADDING + term } else { value.max(term) };
            let w = (text + 2.0 * PADDING).min(width).max(WIDTH_MIN);
            if at.x > 0.0 && at.x + w > width {
                at = Point::new(0.0, at.y + h + GAP);
                if boxes.is_empty() {
                    // The ellipsis has a line of its own.
                    (ellipsis, at.y) = (Some(Rect::new(0.0, 0.0, w, FLAT_HEIGHT)), FLAT_HEIGHT);
                }
            }
            boxes.push((entry, Rect::new(at.x, at.y, w, h)));
            size = Point::new(size.x.max(at.x + w), at.y + h);
            at.x += w + GAP;
        }
        Self { log, boxes, ellipsis, size }
    }

    /// Draws the boxes around a point, and returns their area. Linked words can find their values.
    pub fn draw(&self, scene: &mut Scene, center: Point) -> Rect {
        let area = Rect::around(center, self.size.x / 2.0, self.size.y / 2.0);
        let placed = |rect: Rect| Rect { x: area.x + rect.x, y: area.y + rect.y, ..rect };
        if let Some(rect) = self.ellipsis.map(placed) {
            // The ellipsis hides the lane behind it.
            scene.rect(rect.inset(0.0, rect.h / 4.0), 0.0, Style::fill(Color::Surface));
            scene.text_middle(rect.center(), "…", TERM.muted());
        }
        for &(entry, rect) in &self.boxes {
            let (rect, term) = (placed(rect), term_text(self.log, entry.term));
            let value = &entry.value;
            let color = if value.fill == Fill::Hollow { Color::Gray } else { value.color() };
            cast::entry_box(scene, rect, color, entry.is_committed);
            add_value_hits(scene, rect, value);
            let (first, second) = if rect.h < BOX_HEIGHT {
                rect.split_left(rect.w - text_width(&term, TERM.font) - 1.5 * PADDING)
            } else {
                rect.inset(0.0, 1.0).split_top(rect.h / 2.0 - 1.0)
            };
            let line = |it: Rect| Rect::around(it.center(), it.w / 2.0 - 1.0, FLAT_HEIGHT / 2.0);
            // The lanes of a large cluster on a phone have room only for the start of a word.
            let start =
                (rect.w < NARROW_WIDTH).then(|| ellipsize(&value.text, VALUE.font, rect.w - 2.0));
            scene.fit_text(
                line(first),
                &Vec::from_iter(value.names().chain(start.as_deref())),
                VALUE,
            );
            let short = tr!("short for term" => "t{term}", term = entry.term);
            scene.fit_text(line(second), &[&term, &short], TERM);
        }
        area
    }
}
