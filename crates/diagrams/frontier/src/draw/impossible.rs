//! Shades and labels the regions of the chart that theorems rule out.
//!
//! A region is a triangle at the origin, or an L shape with an arm along each axis. Its *edge* is
//! the side that faces the possible designs. Only the first, *main* region has a label.

use super::{Canvas, IMPOSSIBLE};
use crate::bounds::impossible_regions;
use crate::diagram::latency_bound_ms;
use i18n::tr;
use scene::{Color, Point, Rect, Style};

/// The room that a label needs inside a region.
const LABEL_WIDTH: f32 = 120.0;
const LABEL_HEIGHT: f32 = 60.0;

/// A region, in pixels.
#[derive(Clone, Copy)]
pub struct Outline {
    /// The region's label, unless it is a bound on latency.
    label: Option<&'static str>,
    /// A triangle's hypotenuse, or the inner side of one arm of an L shape.
    edge: [Point; 2],
    /// The largest rectangle at the origin that is inside the region.
    inside: Rect,
}

impl Outline {
    /// Reads a region's corners, which run counterclockwise from the origin.
    fn new(label: Option<&'static str>, corners: &[Point]) -> Self {
        let origin = corners[0];
        let (edge, far) = match *corners {
            [_, _, _, elbow, top_end, _] if elbow.x > origin.x => ([elbow, top_end], top_end),
            [_, _, right_end, elbow, ..] => ([right_end, elbow], right_end),
            _ => ([corners[1], corners[2]], corners[1].lerp(corners[2], 0.5)),
        };
        Self { label, edge, inside: Rect::new(origin.x, far.y, far.x - origin.x, origin.y - far.y) }
    }
}

impl Canvas<'_> {
    /// Shades the impossible regions, and returns the main one.
    pub(super) fn draw_impossible(&mut self) -> Option<Outline> {
        if !self.axes.iter().all(|axis| self.has_values(*axis)) {
            return None;
        }
        let bounds = impossible_regions(self.chart.params, self.ends);
        let mut main = None;
        for bound in bounds.iter().take(if self.chart.is_detailed { bounds.len() } else { 1 }) {
            let corners: Vec<Point> = bound.corners.iter().map(|at| self.point(*at)).collect();
            self.scene.path().polyline(corners.iter().copied()).close().draw(IMPOSSIBLE);
            let outline = Outline::new(bound.label, &corners);
            self.add_hit(bound.target, bound.statement, outline.inside, "proved");
            main = main.or(Some(outline));
        }
        self.plot.draw_line(self.scene, &main?.edge, Style::stroke(Color::Red, 2.0));
        main
    }

    /// Labels the impossible region inside if it is large, and at its edge otherwise.
    pub(super) fn label_impossible(&mut self, Outline { label, edge, inside }: Outline) {
        let bound = latency_bound_ms(self.chart.params) as u64;
        let (title, word) = (tr!("Impossible without stale reads"), tr!("Impossible"));
        let full = format!("{title}\n{}", tr!("read + write under {bound} ms"));
        let wordings: &[&str] = match label {
            _ if self.scene.is_narrow()
                && !self.chart.is_detailed
                && !self.shows_all
                && label.is_none() =>
            {
                &[word]
            }
            None => &[&full, title, word],
            Some(label) => &[label, word],
        };
        let is_large = label.is_some() && inside.w > LABEL_WIDTH && inside.h > LABEL_HEIGHT;
        let top = [inside.center().offset(0.0, -LABEL_HEIGHT / 4.0)];
        let (text, down) = ((wordings[0], Color::Red), Point::new(0.0, 1.0));
        if !is_large || self.plot.draw_label(self.scene, text, &top, down).is_none() {
            let (anchors, toward) = if label.is_none() {
                // The label stands on the horizontal axis, to the right of the triangle.
                let share = (LABEL_HEIGHT * 0.4 / (edge[0].y - edge[1].y).max(1.0)).min(0.8);
                let at = edge[0].lerp(edge[1], share);
                ([at, edge[0]], Point::new(edge[0].x - at.x + 5.0, 0.0))
            } else {
                ([0.2, 0.5].map(|share| edge[0].lerp(edge[1], share)), Point::new(-8.0, 8.0))
            };
            // The fastest design is at the origin, and its mark is drawn later.
            self.plot.occupied.push(Rect::around(self.plot.point(0.0, 0.0), 12.0, 12.0));
            self.label(wordings, Color::Red, &anchors, toward);
        } else {
            self.labels_left -= 1;
        }
        // Later labels stay out of the region, which these rectangles nearly cover.
        for share in [0.25, 0.5, 0.75] {
            let corner = edge[0].lerp(edge[1], share);
            self.plot.occupied.push(Rect::new(
                inside.x,
                corner.y,
                corner.x - inside.x,
                inside.bottom() - corner.y,
            ));
        }
    }
}
