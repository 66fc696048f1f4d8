//! The bar that measures one request on the chart's axis of latency, level with its design's mark.

use crate::followed_request::FollowedRequest;
use crate::map::WAITING;
use crate::measurement::Measurement;
use crate::params::Axis;
use crate::target::FrontierTarget;
use machine::Time;
use scene::{Color, Hit, Point, Rect, Scene, Style};

/// Half the length of the tick at the end of a bar, which must show beyond the diamond.
const TICK: f32 = 15.0;

/// The positions in a drawn chart.
#[derive(Clone, Copy)]
pub struct Geometry {
    pub(super) rect: Rect,
    pub(super) axes: [Axis; 2],
    /// The largest value on each axis.
    pub(super) ends: [f64; 2],
    /// The index among the scene's items at which a bar is beneath the marks and the labels.
    pub(super) layer: usize,
    /// The position of the user's design.
    pub user: Option<Point>,
}

impl Geometry {
    fn point(&self, values: [f64; 2]) -> Point {
        let [x, y] = [0, 1].map(|it| (values[it] / self.ends[it]).clamp(0.0, 1.0) as f32);
        Point::new(self.rect.x + self.rect.w * x, self.rect.bottom() - self.rect.h * y)
    }

    /// Returns the position of a design.
    pub fn position(&self, design: &Measurement) -> Point {
        self.point(self.axes.map(|axis| design.value(axis)))
    }

    /// Draws the time that a followed request has taken so far, towards the mark at `mark`. A bar
    /// that leaves the chart ends in an arrow. Call this before anything else is added to the
    /// chart's scene.
    pub fn draw_bar(
        &self,
        (followed_request, now): (&FollowedRequest, Time),
        mark: Point,
        target: FrontierTarget,
        scene: &mut Scene,
    ) {
        let index = self.axes.iter().position(|axis| *axis == followed_request.axis());
        let Some(index) = index.filter(|_| now >= followed_request.request.invoked) else { return };
        let (waited, count) = (followed_request.waited(now).as_ms_f64(), scene.items.len());
        let level = |at: Point| {
            if index == 0 { Point { y: mark.y, ..at } } else { Point { x: mark.x, ..at } }
        };
        let [from, to] = [0.0, waited].map(|value| level(self.point([value; 2])));
        let color = if followed_request.has_failed(now) { Color::Red } else { WAITING };
        scene.line(from, to, Style::stroke(color, 4.0));
        if waited > self.ends[index] {
            scene.arrow_head(from, to.toward(from, -8.0), 8.0, Style::fill(color));
        } else {
            let (dx, dy) = if index == 0 { (0.0, TICK) } else { (TICK, 0.0) };
            let [start, end] =
                [to.offset(-dx, -dy), to.offset(dx, dy)].map(|it| self.rect.nearest(it));
            scene.line(start, end, Style::stroke(color, 2.25));
        }
        let added: Vec<_> = scene.items.drain(count..).collect();
        added.into_iter().for_each(|item| scene.items.insert(self.layer, item));
        let ([label, _], rect) = (followed_request.stopwatch(now), Rect::around(from, 2.0, 2.0));
        // The region ends early, so that the design's own mark keeps its clicks.
        let end = from.toward(to, (from.distance(to).min(from.distance(mark)) - TICK).max(0.0));
        let hit = Hit::pointer_only(target, label, rect.union(Rect::around(end, 2.0, 2.0)));
        scene.add_hit(hit.symbol("waiting-time"));
    }
}
