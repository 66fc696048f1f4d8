//! Heat maps: a grid of numbers in which a larger number has a stronger background colour.
//!
//! The values are divided at round numbers into *classes*, such as "10 to 20", each with its own
//! opacity. From top to bottom, the chart has a title, a note, a legend of the classes, the grid
//! with its row labels, and the column labels.

use super::backend::{draw_text, encode_style, units};
use super::plane::{AxisCoord, Plane};
use super::{Axis, NOTE_OFFSET, SMALL, TITLE, Tick, format_short, min_max};
use crate::item::{Color, Hit, Point, Rect, Scene, Style};
use crate::metrics::{ellipsize, text_width};
use crate::target::Target;
use i18n::tr;
use plotters::element::Rectangle;
use plotters::style::text_anchor::VPos;

/// A heat map.
pub struct HeatMap<'a> {
    /// The name of the quantity, with its unit.
    pub title: &'a str,
    /// A subtitle that explains the numbers.
    pub note: &'a str,
    /// The categorical axis of the columns, from left to right.
    pub columns: &'a Axis,
    /// The categorical axis of the rows, from top to bottom.
    pub rows: &'a Axis,
    /// The cells.
    pub cells: &'a [Cell],
}

/// A cell of a heat map.
#[derive(Clone, Debug, PartialEq)]
pub struct Cell {
    /// The column index.
    pub column: usize,
    /// The row index.
    pub row: usize,
    /// The value, if there is one.
    pub value: Option<f64>,
    /// The accessible name.
    pub label: String,
    /// The target of the cell's hit region. A cell with an empty target has no hit region.
    pub target: Target,
}

/// Height of a row.
const ROW_HEIGHT: f32 = 44.0;
/// Height of a line of the legend.
const LEGEND_LINE_HEIGHT: f32 = 20.0;
/// The height above the cells for the title, the note and the row axis title, without the legend.
const HEADER_HEIGHT: f32 = 62.0;
/// The height below the cells for the column labels and the column axis title.
const FOOTER_HEIGHT: f32 = 42.0;
/// The margin between a cell's background and its edges.
const GAP: f32 = 1.0;
/// The background opacity of the highest class, out of 255. Text on it has a contrast of at least
/// 4.5:1 in both themes.
const ALPHA_MAX: f32 = 138.0;
const ALPHA_MIN: f32 = 14.0;
/// The distance from the top of the chart to the middle of the legend's first line.
const LEGEND_TOP: f32 = 44.0;
/// Half the side of a legend's colour swatch.
const SWATCH_RADIUS: f32 = 7.0;
/// The distance from the left edge of a legend entry to its label.
const LEGEND_INDENT: f32 = 20.0;
/// The gap between legend entries.
const LEGEND_GAP: f32 = 16.0;
/// The largest share of the width that the row labels may take.
const ROW_LABEL_SHARE: f32 = 0.3;
/// The gap between the row labels, or their title, and the grid.
const ROW_LABEL_GAP: f32 = 8.0;
/// The width that is reserved beside the widest row label.
const ROW_LABEL_PADDING: f32 = 10.0;
/// The smallest gap between two column labels.
const COLUMN_LABEL_GAP: f32 = 4.0;
/// The distance from the grid to the baseline of the column labels.
const COLUMN_LABEL_OFFSET: f32 = 16.0;
/// The space below the baseline of the column axis title.
const BOTTOM_MARGIN: f32 = 4.0;
/// The approximate number of classes.
const CLASSES: usize = 5;

/// The legend's entry for one class.
struct LegendEntry {
    /// The position relative to the first entry.
    offset: Point,
    alpha: u8,
    label: String,
}

impl HeatMap<'_> {
    /// Returns the height that the heat map needs at the given width.
    #[must_use]
    pub fn height(&self, width: f32) -> f32 {
        let (_, legend_lines) = self.legend(width);
        HEADER_HEIGHT
            + legend_lines * LEGEND_LINE_HEIGHT
            + self.rows.ticks().len() as f32 * ROW_HEIGHT
            + FOOTER_HEIGHT
    }

    /// Draws the heat map into `rect`.
    pub fn draw(&self, scene: &mut Scene, rect: Rect) {
        let title_at = Point::new(rect.x, rect.y + TITLE.font.size);
        scene.text(title_at, ellipsize(self.title, TITLE.font, rect.w), TITLE);
        let note = ellipsize(self.note, SMALL.font, rect.w);
        scene.text(title_at.offset(0.0, NOTE_OFFSET), note, SMALL.muted());
        let (legend, legend_lines) = self.legend(rect.w);
        for LegendEntry { offset, alpha, label } in legend {
            let at = Point::new(rect.x + offset.x, rect.y + LEGEND_TOP + offset.y);
            let swatch = Rect::around(at.offset(SWATCH_RADIUS, 0.0), SWATCH_RADIUS, SWATCH_RADIUS);
            scene.rect(swatch, 2.0, background(alpha));
            scene.text_middle(at.offset(LEGEND_INDENT, 0.0), label, SMALL);
        }
        let label_widths = self.rows.ticks().iter().map(|tick| text_width(&tick.label, SMALL.font));
        let widest_label = label_widths.fold(0.0, f32::max);
        let label_width = (widest_label + ROW_LABEL_PADDING).min(rect.w * ROW_LABEL_SHARE);
        let (_, rest) = rect.split_top(HEADER_HEIGHT + legend_lines * LEGEND_LINE_HEIGHT);
        let grid =
            Rect::new(rest.x + label_width, rest.y, rest.w - label_width, rest.h - FOOTER_HEIGHT);
        let (columns, rows) =
            (AxisCoord::new(self.columns, 0.0, &[]), AxisCoord::new(self.rows, 0.0, &[]));
        let plane = Plane::downwards(grid, columns, rows);
        self.draw_labels(scene, rect, grid);
        let bounds = self.class_bounds();
        plane.draw(scene, self.cells.iter().map(|cell| cell.background(&bounds)));
        for cell in self.cells {
            cell.draw_value(scene, &plane);
        }
    }

    /// Lays out the legend. Returns its entries and the number of its lines.
    fn legend(&self, width: f32) -> (Vec<LegendEntry>, f32) {
        let bounds = self.class_bounds();
        let mut out = Vec::new();
        let (mut x, mut line) = (0.0, 0.0);
        for (class, pair) in bounds.windows(2).enumerate() {
            let label = tr!("{low} to {high}", low = pair[0].label, high = pair[1].label);
            let entry_width = LEGEND_INDENT + text_width(&label, SMALL.font) + LEGEND_GAP;
            if x > 0.0 && x + entry_width > width {
                (x, line) = (0.0, line + 1.0);
            }
            let offset = Point::new(x, line * LEGEND_LINE_HEIGHT);
            out.push(LegendEntry { offset, alpha: alpha(class, bounds.len() - 1), label });
            x += entry_width;
        }
        (out, line + 1.0)
    }

    /// Returns the bounds of the classes, of which there is one more than there are classes. The
    /// result is empty if no cell has a value.
    fn class_bounds(&self) -> Vec<Tick> {
        let (low, high) = min_max(self.cells.iter().filter_map(|cell| cell.value));
        if low > high {
            return Vec::new();
        }
        Axis::linear("", (low, high), CLASSES).ticks().to_vec()
    }

    fn draw_labels(&self, scene: &mut Scene, rect: Rect, grid: Rect) {
        let (columns, rows) = (self.columns.ticks(), self.rows.ticks());
        let column_width = grid.w / columns.len().max(1) as f32;
        for (index, tick) in columns.iter().enumerate() {
            let name = ellipsize(&tick.label, SMALL.font, column_width - COLUMN_LABEL_GAP);
            if !name.is_empty() {
                let x = grid.x + (index as f32 + 0.5) * column_width;
                let at = Point::new(x, grid.bottom() + COLUMN_LABEL_OFFSET);
                scene.text(at, name, SMALL.middle().muted());
            }
        }
        let label_width = grid.x - rect.x;
        for (index, tick) in rows.iter().enumerate() {
            let name = ellipsize(&tick.label, SMALL.font, label_width - ROW_LABEL_GAP);
            if !name.is_empty() {
                let y = grid.y + (index as f32 + 0.5) * grid.h / rows.len() as f32;
                scene.text_middle(Point::new(grid.x - ROW_LABEL_GAP, y), name, SMALL.end().muted());
            }
        }
        let title = ellipsize(&self.rows.title, SMALL.font, rect.w);
        scene.text(Point::new(rect.x, grid.y - ROW_LABEL_GAP), title, SMALL);
        let title = ellipsize(&self.columns.title, SMALL.font, grid.w);
        let at = Point::new(grid.center().x, rect.bottom() - BOTTOM_MARGIN);
        scene.text(at, title, SMALL.middle());
    }
}

impl Cell {
    /// Returns two opposite corners in data coordinates, halfway to the neighbouring categories.
    fn corners(&self) -> [(f64, f64); 2] {
        let (x, y) = (self.column as f64, self.row as f64);
        [(x - 0.5, y - 0.5), (x + 0.5, y + 0.5)]
    }

    /// Returns the cell's background, or a dotted outline if it has no value.
    fn background(&self, bounds: &[Tick]) -> Rectangle<(f64, f64)> {
        let style = self.value.map_or(Style::stroke(Color::Line, 1.25).dotted(), |value| {
            let class = bounds.iter().skip(1).filter(|upper| value >= upper.value).count();
            // A value on the highest bound still belongs to the last class.
            let last_class = bounds.len().saturating_sub(2);
            background(alpha(class.min(last_class), last_class + 1))
        });
        let mut out = Rectangle::new(self.corners(), encode_style(style, None));
        let gap = units(GAP).unsigned_abs();
        out.set_margin(gap, gap, gap, gap);
        out
    }

    fn draw_value(&self, scene: &mut Scene, plane: &Plane<'_>) {
        let [from, to] = self.corners().map(|(x, y)| plane.point(x, y));
        let rect = Rect::new(from.x, from.y, to.x - from.x, to.y - from.y);
        let number = self.value.map_or_else(|| "\u{2013}".to_owned(), format_short);
        let style = if self.value.is_some() { SMALL.middle() } else { SMALL.middle().muted() };
        let number = ellipsize(&number, SMALL.font, rect.w - 2.0 * GAP);
        draw_text(scene, rect.center(), &number, (style, VPos::Center));
        if !self.target.is_empty() {
            scene.add_hit(Hit::new(self.target.clone(), &*self.label, rect));
        }
    }
}

/// Returns the background style with the given opacity.
fn background(alpha: u8) -> Style {
    Style::fill(Color::Blue).alpha(alpha)
}

/// Returns the opacity of a class, which rises linearly from the lowest class to the highest.
fn alpha(class: usize, classes: usize) -> u8 {
    let share = class as f32 / classes.saturating_sub(1).max(1) as f32;
    (ALPHA_MIN + share * (ALPHA_MAX - ALPHA_MIN)) as u8
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::item::Item;
    use crate::validate::Validate;

    fn drawn(values: &[Option<f64>], width: f32) -> Scene {
        let columns = Axis::named("loss", ["0 %", "2 %", "10 %"].map(str::to_owned));
        let rows = Axis::named("replicas", ["3 replicas", "5 replicas"].map(str::to_owned));
        let cell = |(at, value): (usize, &Option<f64>)| Cell {
            column: at % 3,
            row: at / 3,
            value: *value,
            label: format!("cell {at}"),
            target: Target::parse(&format!("c:{at}")),
        };
        let cells: Vec<_> = values.iter().enumerate().map(cell).collect();
        let (title, note) = ("p99, ms", "mean of 40 runs");
        let heat = HeatMap { title, note, columns: &columns, rows: &rows, cells: &cells };
        let mut scene = Scene::default();
        scene.clear(width, heat.height(width));
        let bounds = scene.bounds();
        heat.draw(&mut scene, bounds);
        assert_eq!(scene.validate(), Ok(()));
        scene
    }

    fn texts(scene: &Scene) -> Vec<&str> {
        let texts = scene.items.iter().filter_map(|item| match item {
            Item::Text { text, .. } => Some(text.as_str()),
            _ => None,
        });
        texts.collect()
    }

    #[test]
    fn cells_show_their_values_and_the_legend_shows_the_classes() {
        let values = [1.0, 12.0, 25.0, 31.0, 44.0, 50.0].map(Some);
        for width in [320.0, 390.0, 900.0] {
            let scene = drawn(&values, width);
            let texts = texts(&scene);
            for number in ["1", "12", "25", "31", "44", "50"] {
                assert!(texts.contains(&number), "{number} in {texts:?}");
            }
            for class in ["0 to 10", "10 to 20", "40 to 50", "loss", "replicas"] {
                assert!(texts.contains(&class), "{class} in {texts:?}");
            }
            assert_eq!(scene.hits.len(), 6);
            assert!(scene.hits.iter().all(|hit| hit.rect.h >= 44.0 && hit.rect.w >= 44.0));
        }
    }

    #[test]
    fn a_larger_value_has_a_stronger_background() {
        let scene = drawn(&[1.0, 12.0, 25.0, 31.0, 44.0, 50.0].map(Some), 600.0);
        let opacities = scene.items.iter().filter_map(|item| match item {
            Item::Rect { rect, style, .. } if rect.h > 20.0 => Some(style.alpha),
            _ => None,
        });
        let opacities: Vec<_> = opacities.collect();
        assert_eq!(opacities, [14, 45, 76, 107, 138, 138]);
    }

    #[test]
    fn a_missing_value_is_a_dash() {
        let scene = drawn(&[None, Some(1.0), None, None, None, None], 390.0);
        assert_eq!(texts(&scene).iter().filter(|text| **text == "\u{2013}").count(), 5);
        assert!(!texts(&drawn(&[None; 6], 390.0)).is_empty());
    }
}
