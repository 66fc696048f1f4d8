//! The cloud of all designs, and the additions that only the main picture's chart has.

use super::{Canvas, DOMINATED, NOT_LINEARIZABLE, PRODUCT, UNCERTAINTY};
use crate::target::FrontierTarget;
use diagram_kit::parts::label::extent;
use i18n::tr;
use scene::{Color, Hit, LegendTarget, Point, Rect, Shape, Style, TextStyle};

/// The number of designs up to which the dots are large.
const FEW_DESIGNS: usize = 500;
/// Half the size of the region in which a reader can point at a dot.
const DOT_REACH: f32 = 4.0;

impl Canvas<'_> {
    /// Draws a dot for each measured design.
    pub(super) fn draw_dots(&mut self) {
        let radius = if self.chart.designs.count() <= FEW_DESIGNS { 2.75 } else { 2.0 };
        for design in self.chart.designs.measured() {
            let style = if design.linearizable { DOMINATED } else { NOT_LINEARIZABLE };
            if self.is_visible(design) {
                self.scene.circle(self.position(design), radius, style);
            }
        }
    }

    /// Lets the reader point at the dots. Of dots that overlap, only the first has a region, except
    /// that an author can highlight each design next to the frontier.
    pub(super) fn add_dot_hits(&mut self) {
        let (designs, first_mark) =
            (self.chart.designs, self.scene.hits.iter().position(|it| it.focusable));
        let matrix = &self.chart.params.texts.sites().matrix;
        let marks = self.scene.hits.iter().filter(|it| it.focusable);
        let mut taken: Vec<Rect> = marks.map(|it| it.rect.inset(-DOT_REACH, -DOT_REACH)).collect();
        for number in 0..designs.count() {
            let Some(design) = designs.measurement(number).filter(|it| self.is_visible(it)) else {
                continue;
            };
            let at = self.position(design);
            let rect = Rect::around(at, DOT_REACH, DOT_REACH);
            let hit = || {
                let label = design.plan.description(matrix);
                Hit::pointer_only(FrontierTarget::Design(number), label, rect)
            };
            if !taken.iter().any(|it| it.contains(at)) {
                taken.push(rect);
                self.scene.add_hit(hit());
            } else if let Some(index) = first_mark.filter(|_| self.ties.contains(&number)) {
                let hit = hit();
                if self.scene.hits.iter().all(|it| it.target != hit.target) {
                    self.scene.hits.insert(index, hit);
                }
            }
        }
    }

    /// Shades the confidence intervals of the user's design if random faults have moved it, so that
    /// a lucky mean does not look like a gain.
    pub(super) fn draw_uncertainty(&mut self) {
        let design = self.chart.designs.user_design().filter(|it| it.is_plottable(self.axes));
        let Some(design) = design.filter(|_| self.chart.params.values.has_random_faults()) else {
            return;
        };
        let [low, high] = [-1.0, 1.0].map(|sign: f32| {
            let bound = |(mean, uncertainty): (f32, f32)| f64::from(mean + sign * uncertainty);
            Rect::around(
                self.point(self.axes.map(|it| bound(design.values[it as usize]))),
                3.0,
                3.0,
            )
        });
        let rect = low.union(high);
        self.scene.rect(rect, 3.0, UNCERTAINTY);
        self.add_hit(
            FrontierTarget::Uncertainty,
            tr!("uncertainty of your design's values"),
            rect,
            "uncertainty",
        );
    }

    /// Explains the triangles in the upper right corner, if there are any and it has room.
    pub(super) fn draw_key(&mut self) {
        let (at, style) =
            (self.plot.point(1.0, 1.0).offset(0.0, 10.0), TextStyle::new(13.0).muted().end());
        let text = tr!("model of a real system");
        let room = extent(at, text, style).inset(-18.0, -2.0);
        if self.scene.hits.iter().any(|it| it.symbol == "named")
            && !self.plot.occupied.iter().any(|it| it.overlaps(room))
            && self.plot.rect.contains(Point::new(room.x, at.y))
        {
            self.scene.rect(Rect { w: room.w - 16.0, ..room }, 4.0, Style::fill(Color::Surface));
            self.scene.text_middle(at, text, style);
            let at = Point::new(room.x + 8.0, at.y);
            self.scene.mark(at, Shape::Triangle, 5.5, PRODUCT);
            self.scene.add_hit(Hit::pointer_only(
                LegendTarget::Symbol("named"),
                text,
                Rect::around(at, 6.0, 6.0),
            ));
        }
    }
}
