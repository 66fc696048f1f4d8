//! Row charts, which compare named alternatives on one horizontal axis.
//!
//! From left to right, a row has its name, a line for its range with markers on it, and a badge.

use super::plane::{AxisCoord, Plane};
use super::{Axis, SMALL};
use crate::builder::TextStyle;
use crate::item::{Hit, Point, Rect, Scene, Shape, Style, Token};
use crate::metrics::{ellipsize, text_width};
use crate::target::Target;

/// A chart of stacked rows that share one horizontal axis.
pub struct RowChart<'a> {
    /// The horizontal axis.
    pub x: &'a Axis,
    /// The rows, from top to bottom.
    pub rows: &'a [Row],
}

/// One alternative in a row chart.
#[derive(Clone, Debug, Default)]
pub struct Row {
    /// The name at the left of the row.
    pub name: String,
    /// The target of the row's hit regions. See [`Hit::target`].
    pub target: Target,
    /// The accessible name.
    pub label: String,
    /// True if the row is selected.
    pub chosen: bool,
    /// A heading above the row. It may be empty.
    pub heading: &'static str,
    /// The range of the row's values.
    pub span: Option<Span>,
    /// The markers on the row.
    pub marks: Vec<RowMarker>,
    /// A marker at the right end of the row. Its value is ignored.
    pub badge: Option<RowMarker>,
}

/// A range of values, drawn as a line.
#[derive(Clone, Debug)]
pub struct Span {
    /// The minimum and the maximum.
    pub ends: (f64, f64),
    /// The id of the legend symbol.
    pub symbol: &'static str,
    /// The tooltip text.
    pub label: String,
}

/// A marker for one value on a row.
#[derive(Clone, Debug)]
pub struct RowMarker {
    /// The value.
    pub at: f64,
    /// The id of the legend symbol.
    pub symbol: &'static str,
    /// The tooltip text.
    pub label: String,
    /// The shape, size and style.
    pub appearance: (Shape, f32, Style),
}

/// The height of the axis labels and the axis title below the rows.
const FOOTER_HEIGHT: f32 = 38.0;
/// The height of a heading.
const HEADING_HEIGHT: f32 = 18.0;
/// The gap between the row names and the plot area.
const GAP: f32 = 10.0;
/// The width reserved for badges.
const BADGE_WIDTH: f32 = 22.0;
/// The largest share of the width that the row names may take.
const NAME_SHARE: f32 = 0.42;
/// The distance from the right edge of a row to the centre of its badge.
const BADGE_INSET: f32 = 9.0;
/// The margin between the ends of the axis and the sides of the plot area.
const AXIS_INSET: f32 = 4.0;
/// The space below the baseline of a heading.
const HEADING_DESCENT: f32 = 5.0;
/// The distances from the plot area down to the baselines of the tick labels and the axis title.
const TICK_LABEL_OFFSET: f32 = 14.0;
const AXIS_TITLE_OFFSET: f32 = 30.0;
/// Half the side of the hit region of a marker, and of that in the middle of a span.
const MARKER_HIT_RADIUS: f32 = 6.0;
const SPAN_HIT_RADIUS: f32 = 3.0;

impl RowChart<'_> {
    /// Draws the chart into `rect`.
    pub fn draw(&self, scene: &mut Scene, rect: Rect) {
        let widths = self.rows.iter().map(|row| text_width(&row.name, SMALL.bold().font));
        let name_width = widths.fold(0.0, f32::max).min(rect.w * NAME_SHARE) + GAP;
        let area = Rect::new(
            rect.x + name_width,
            rect.y,
            rect.w - name_width - BADGE_WIDTH,
            rect.h - FOOTER_HEIGHT,
        );
        let headings = self.rows.iter().filter(|row| !row.heading.is_empty()).count() as f32;
        let row_height = (area.h - headings * HEADING_HEIGHT) / self.rows.len().max(1) as f32;
        // A plane needs two axes, but only its x coordinates are used.
        let unused_y = Axis::linear("", (0.0, 1.0), 1);
        let plane = Plane::upwards(
            area,
            AxisCoord::new(self.x, AXIS_INSET, &[]),
            AxisCoord::new(&unused_y, 0.0, &[]),
        );
        self.draw_axis(scene, area, &plane);
        let mut y = rect.y;
        for row in self.rows {
            if !row.heading.is_empty() {
                let at = Point::new(rect.x, y + HEADING_HEIGHT - HEADING_DESCENT);
                scene.text(at, row.heading, TextStyle::new(11.0).bold().muted());
                y += HEADING_HEIGHT;
            }
            let row_rect = Rect::new(rect.x, y, rect.w, row_height);
            row.draw(scene, row_rect, name_width - GAP, &|value| plane.point(value, 0.0).x);
            y += row_height;
        }
    }

    fn draw_axis(&self, scene: &mut Scene, area: Rect, plane: &Plane<'_>) {
        let hairline = Style::stroke(Token::Line, 1.0).alpha(150);
        for tick in self.x.ticks() {
            let x = plane.point(tick.value, 0.0).x;
            scene.line(Point::new(x, area.y), Point::new(x, area.bottom()), hairline);
            let at = Point::new(x, area.bottom() + TICK_LABEL_OFFSET);
            scene.text(at, tick.label.clone(), SMALL.middle().muted());
        }
        let title = ellipsize(&self.x.title, SMALL.font, area.w);
        scene.text(
            Point::new(area.center().x, area.bottom() + AXIS_TITLE_OFFSET),
            title,
            SMALL.middle().muted(),
        );
    }
}

impl Row {
    fn draw(&self, scene: &mut Scene, row_rect: Rect, name_width: f32, x_of: &dyn Fn(f64) -> f32) {
        if self.chosen {
            scene.rect(row_rect.inset(-3.0, 1.0), 4.0, Style::fill(Token::Yellow).alpha(70));
        }
        let text_style = if self.chosen { SMALL.bold() } else { SMALL };
        let middle = row_rect.center().y;
        let name = ellipsize(&self.name, text_style.font, name_width);
        scene.text_middle(Point::new(row_rect.x, middle), name, text_style);
        let hit_rect = Rect::new(row_rect.x, row_rect.y, name_width, row_rect.h).inset(0.0, 2.0);
        scene.add_hit(Hit::new(self.target.clone(), self.label.clone(), hit_rect));
        if let Some(Span { ends: (low, high), symbol, label }) = &self.span {
            let [from, to] = [*low, *high].map(|value| Point::new(x_of(value), middle));
            scene.line(from, to, Style::stroke(Token::Muted, 1.25));
            let hit_rect = Rect::around(from.lerp(to, 0.5), SPAN_HIT_RADIUS, SPAN_HIT_RADIUS);
            let hit =
                Hit::pointer_only(self.target.clone(), label.clone(), hit_rect).symbol(symbol);
            scene.add_hit(hit.along(from, to));
        }
        let marks = self.marks.iter().map(|marker| (x_of(marker.at), marker));
        let badge = self.badge.iter().map(|badge| (row_rect.right() - BADGE_INSET, badge));
        for (x, marker) in marks.chain(badge) {
            let at = Point::new(x, middle);
            let (shape, size, style) = marker.appearance;
            scene.mark(at, shape, size, style);
            let hit = Hit::pointer_only(
                self.target.clone(),
                marker.label.clone(),
                Rect::around(at, MARKER_HIT_RADIUS, MARKER_HIT_RADIUS),
            );
            scene.add_hit(hit.symbol(marker.symbol));
        }
    }
}
