//! The legend of a chart. Pointing at an entry, or focusing it, dims the other series.

use super::series::{Sample, Series};
use super::{SMALL, format_short, glyph};
use crate::item::{Hit, Point, Rect, Scene, SeriesId};
use crate::metrics::{ellipsize, text_width};

/// The legend entry of one series.
pub struct LegendEntry<'a> {
    /// The identity of the series.
    pub id: SeriesId,
    /// The series.
    pub series: &'a Series,
    /// The name of the quantity, with its unit.
    pub unit: &'a str,
}

/// Height of a line: a key is a button. [WCAG 2.2, 2.5.8]
const LINE: f32 = 24.0;
/// Width of a series' line and glyph.
const SAMPLE: f32 = 26.0;

/// Returns the height that the legend needs at the given width.
pub fn height(width: f32, keys: &[LegendEntry<'_>]) -> f32 {
    places(width, keys).last().map_or(0.0, |last| last.bottom())
}

/// Where each key is, from the top left corner.
fn places(width: f32, keys: &[LegendEntry<'_>]) -> Vec<Rect> {
    let (mut x, mut y) = (0.0, 0.0);
    let place = |key: &LegendEntry<'_>| {
        let wide = (SAMPLE + text_width(&key.series.name, SMALL.font) + 4.0).min(width);
        if x > 0.0 && x + wide > width {
            (x, y) = (0.0, y + LINE);
        }
        let rect = Rect::new(x, y, wide, LINE);
        x += wide + 12.0;
        rect
    };
    keys.iter().map(place).collect()
}

/// Draws the legend with its top left corner at `from`.
pub fn draw(scene: &mut Scene, from: Point, width: f32, keys: &[LegendEntry<'_>]) {
    for (key, place) in keys.iter().zip(places(width, keys)) {
        let rect = Rect { x: from.x + place.x, y: from.y + place.y, ..place };
        scene.series(key.id, |scene| key.draw(scene, rect));
        scene.add_hit(Hit::new(key.id.target(), key.words(), rect));
    }
}

impl LegendEntry<'_> {
    fn draw(&self, scene: &mut Scene, rect: Rect) {
        let Series { name, trace, shape, token, .. } = self.series;
        let (left, right) = (Point::new(rect.x, rect.center().y), SAMPLE - 7.0);
        if let Some(line) = trace.line(*token) {
            scene.line(left, left.offset(right, 0.0), line);
        }
        if trace.has_glyphs() {
            scene.mark(left.offset(right / 2.0, 0.0), *shape, 5.5, glyph(*shape, *token));
        }
        let name = ellipsize(name, SMALL.font, rect.w - SAMPLE);
        if !name.is_empty() {
            scene.text_middle(left.offset(SAMPLE, 0.0), name, SMALL);
        }
    }

    /// The series in words: its name, and from where to where it goes.
    fn words(&self) -> String {
        let values = self.series.samples.iter().filter_map(Sample::value);
        let (low, high) = values.fold((f64::INFINITY, f64::NEG_INFINITY), |(low, high), value| {
            (low.min(value), high.max(value))
        });
        let range = match low > high {
            true => "nothing was measured".to_owned(),
            false => format!("{} to {} ({})", format_short(low), format_short(high), self.unit),
        };
        format!("{}: {range}", self.series.name)
    }
}
