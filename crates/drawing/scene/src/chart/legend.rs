//! The legend of a chart. Pointing at an entry, or focusing it, dims the other series.

use super::series::{Emphasis, Sample, Series};
use super::{SMALL, format_short, glyph, min_max};
use crate::builder::TextStyle;
use crate::item::{Hit, Point, Rect, Scene, SeriesId};
use crate::metrics::{ellipsize, text_width};
use i18n::tr;

/// The legend entry of one series.
pub struct LegendEntry<'a> {
    /// The identity of the series.
    pub id: SeriesId,
    /// The series.
    pub series: &'a Series,
    /// The name of the quantity, with its unit.
    pub unit: &'a str,
    /// The weight of the series.
    pub emphasis: Emphasis,
}

/// The height of a line. Each entry is a button, so it needs the minimum target size. [WCAG 2.2,
/// 2.5.8]
const LINE_HEIGHT: f32 = 24.0;
/// Width of a series' line and glyph.
const SAMPLE_WIDTH: f32 = 26.0;
/// The part of that width that stays blank before the name.
const SAMPLE_GAP: f32 = 7.0;
const GLYPH_RADIUS: f32 = 5.5;
/// The space after the name, within the entry.
const NAME_PADDING: f32 = 4.0;
/// The gap between entries on a line.
const ENTRY_GAP: f32 = 12.0;

/// Returns the height that the legend needs at the given width.
pub fn height(width: f32, entries: &[LegendEntry<'_>]) -> f32 {
    layout(width, entries).last().map_or(0.0, |last| last.bottom())
}

/// Returns the rectangle of each entry, relative to the legend's top left corner.
fn layout(width: f32, entries: &[LegendEntry<'_>]) -> Vec<Rect> {
    let (mut x, mut y) = (0.0, 0.0);
    let slot = |entry: &LegendEntry<'_>| {
        let entry_width =
            (SAMPLE_WIDTH + text_width(&entry.series.name, entry.style().font) + NAME_PADDING)
                .min(width);
        if x > 0.0 && x + entry_width > width {
            (x, y) = (0.0, y + LINE_HEIGHT);
        }
        let rect = Rect::new(x, y, entry_width, LINE_HEIGHT);
        x += entry_width + ENTRY_GAP;
        rect
    };
    entries.iter().map(slot).collect()
}

/// Draws the legend with its top left corner at `from`.
pub fn draw(scene: &mut Scene, from: Point, width: f32, entries: &[LegendEntry<'_>]) {
    for (entry, slot) in entries.iter().zip(layout(width, entries)) {
        let rect = Rect { x: from.x + slot.x, y: from.y + slot.y, ..slot };
        scene.series(entry.id, |scene| entry.draw(scene, rect));
        scene.add_hit(Hit::new(entry.id.target(), entry.label(), rect));
    }
}

impl LegendEntry<'_> {
    fn style(&self) -> TextStyle {
        if self.emphasis == Emphasis::Selected { SMALL.bold() } else { SMALL }
    }

    fn draw(&self, scene: &mut Scene, rect: Rect) {
        let Series { name, trace, shape, color, .. } = self.series;
        let left = Point::new(rect.x, rect.center().y);
        let length = SAMPLE_WIDTH - SAMPLE_GAP;
        if let Some(line) = trace.line(*color, self.emphasis) {
            scene.line(left, left.offset(length, 0.0), line);
        }
        if trace.has_glyphs() {
            scene.mark(left.offset(length / 2.0, 0.0), *shape, GLYPH_RADIUS, glyph(*shape, *color));
        }
        let name = ellipsize(name, self.style().font, rect.w - SAMPLE_WIDTH);
        if !name.is_empty() {
            scene.text_middle(left.offset(SAMPLE_WIDTH, 0.0), name, self.style());
        }
    }

    /// Returns the accessible name: the name of the series and its range of values.
    fn label(&self) -> String {
        let (low, high) = min_max(self.series.samples.iter().filter_map(Sample::value));
        let name = &self.series.name;
        if low > high {
            return tr!("{name}: nothing was measured");
        }
        let (low, high) = (format_short(low), format_short(high));
        tr!("{name}: {low} to {high} ({unit})", unit = self.unit)
    }
}
