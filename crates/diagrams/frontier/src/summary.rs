//! The summary of the search: the impossible zone, the frontier and the trivial zone, by the times of
//! reads and writes. These axes are fixed, because a theorem bounds the sum of the two times.

use super::designs::{Designs, Scope};
use super::diagram::latency_bound_ms;
use super::draw::{BEHIND, FRONTIER_LINE, IMPOSSIBLE, NOISY_FRONTIER_LINE, UNBEATEN, USER};
use super::draw::{staircase, user_name};
use super::labels::{self, FRONTIER, GAP, IMPOSSIBLE_RULE, IMPOSSIBLE_ZONE, OWN_DESIGN, TRIVIAL};
use super::measurement::Measurement;
use super::params::{Axis, Params};
use super::scale;
use super::target::FrontierTarget;
use diagram_kit::parts::text::attributes;
use diagram_kit::plot::Plot;
use diagram_kit::summary::{self, draw_callout, draw_label};
use i18n::tr;
use scene::{Color, Hit, Point, Rect, Scene, Shape, Style};
use store_kit::cluster::draw_faults;

const AXES: [Axis; 2] = [Axis::Read, Axis::Write];
/// The width that a label needs between the vertical axis and the frontier.
const STRIP_WIDTH_MIN: f32 = 60.0;
const DOWN: Point = Point::new(0.0, 1.0);
const LEFT: Point = Point::new(-1.0, 0.0);
const RIGHT: Point = Point::new(1.0, 0.0);

/// Draws the summary into the present pane.
pub fn draw(params: &Params, designs: &Designs, scene: &mut Scene) {
    let (area, text) = (summary::area(scene), scene.typography());
    let settings = &params.values;
    let area = draw_faults(settings.network.loss, settings.faults.crashes > 0, area, scene);
    let own = designs.user_design().filter(|_| scene.marks_choice);
    let (mut chart, mut frontier) = (area, designs.frontier(AXES, Scope::Linearizable));
    if own.is_some_and(|it| AXES.iter().any(|axis| it.is_lower_bound(*axis))) {
        let (line, rest) = area.split_top(text.label.font.line_height());
        draw_label(scene, line, (&labels::NO_ANSWER, &[]), text.label.bold().color(Color::Blue));
        chart = rest;
    }
    let is_measured = |design: &&Measurement| AXES.iter().all(|it| design.exact(*it).is_some());
    let own = own.filter(is_measured);
    frontier.retain(is_measured);
    let ends = AXES.map(|axis| {
        let values = frontier.iter().copied().chain(own).map(|it| it.value(axis));
        // The axes grow in doublings, so that a slider moves the marks.
        let usual = scale::end(params, axis, 0.0);
        usual
            * libm::exp2(libm::ceil(libm::log2(1.08 * values.fold(0.0, f64::max) / usual)).max(0.0))
    });
    let plot = Plot::compact(chart);
    let [x, y] = [0, 1].map(|it| {
        let title = tr!("{measure} ({unit})", measure = AXES[it].heading(), unit = AXES[it].unit());
        labels::AXIS_TITLES[it].renamed(scene).map_or(title, str::to_owned)
    });
    plot.draw_axes(scene, &x, &y);
    plot.draw_ticks(scene, true, ends[0]);
    plot.draw_ticks(scene, false, ends[1]);
    let is_noisy = settings.has_random_faults();
    Zones { plot, ends, is_noisy, scene }.draw(latency_bound_ms(params), &frontier, own);
}

/// The chart while it is being drawn.
struct Zones<'a> {
    plot: Plot,
    /// The largest value on each axis.
    ends: [f64; 2],
    /// True if random faults decide which designs are fastest, so that other seeds give another line.
    is_noisy: bool,
    scene: &'a mut Scene,
}

impl Zones<'_> {
    fn point(&self, [x, y]: [f64; 2]) -> Point {
        self.plot.point(x / self.ends[0], y / self.ends[1])
    }

    fn position(&self, design: &Measurement) -> Point {
        self.point(AXES.map(|axis| design.value(axis)))
    }

    fn draw(&mut self, bound: f64, frontier: &[&Measurement], own: Option<&Measurement>) {
        let (rect, text) = (self.plot.rect, self.scene.typography());
        let triangle = [[0.0; 2], [bound, 0.0], [0.0, bound]].map(|it| self.point(it));
        self.scene.path().polyline(triangle).close().draw(IMPOSSIBLE);
        self.plot.draw_line(self.scene, &triangle[1..], Style::stroke(Color::Red, 2.0));
        let points = Vec::from_iter(frontier.iter().map(|design| self.position(design)));
        let line = staircase(self.scene, rect, &points, Some(BEHIND));
        if !line.is_empty() {
            let style = if self.is_noisy { NOISY_FRONTIER_LINE } else { FRONTIER_LINE };
            self.plot.draw_line(self.scene, &line, style);
        }
        points.iter().for_each(|at| self.scene.circle(*at, 4.5, UNBEATEN));
        if let Some(design) = own {
            self.mark_own(design);
        }
        let usual = tr!("read + write under {bound} ms", bound = bound as u64);
        let rule = IMPOSSIBLE_RULE.renamed(self.scene).map_or(usual, str::to_owned);
        let name = IMPOSSIBLE_ZONE.shown(self.scene);
        let texts = [(&*name, text.label.bold().color(Color::Red)), (&*rule, text.label)];
        // The label stands on the horizontal axis, to the right of the triangle.
        let anchors = [triangle[1].offset(-6.0, -22.0), triangle[2]];
        draw_callout(self.scene, &mut self.plot, &texts, &anchors, RIGHT);
        if let [top, first, .., end] = line[..] {
            self.name_gap(top.x, end);
            self.name_zones([top, first], end, frontier[0]);
        }
    }

    fn mark_own(&mut self, design: &Measurement) {
        let [read, write] = AXES.map(|axis| {
            let value = design.shown(axis).noisy_if(self.is_noisy);
            let value = value.describe(|it| format!("{it} {}", axis.unit()));
            tr!("{label}: {value}", label = axis.label())
        });
        let name = OWN_DESIGN.renamed(self.scene).unwrap_or(user_name(self.scene)).to_owned();
        let (at, label) = (self.position(design), attributes(&[&name, &read, &write]));
        self.scene.mark(at, Shape::Diamond, 8.0, USER);
        let rect = Rect::around(at, 8.0, 8.0);
        self.scene.add_hit(Hit::pointer_only(FrontierTarget::UserDesign, label, rect));
        self.plot.occupied.push(rect);
        let style = self.scene.typography().label.bold().color(Color::Blue);
        draw_callout(self.scene, &mut self.plot, &[(&name, style)], &[at], RIGHT);
    }

    /// Names the zone without designs, to the left of the frontier or else below its `end`.
    fn name_gap(&mut self, frontier_x: f32, end: Point) {
        let (rect, style) = (self.plot.rect, self.scene.typography().note);
        // A callout could move into the trivial zone, so this label prefers a fixed place.
        let strip = Rect::new(rect.x + 3.0, rect.y, frontier_x - rect.x - 8.0, 52.0);
        let is_free = !self.plot.occupied.iter().any(|it| it.overlaps(strip));
        if strip.w >= STRIP_WIDTH_MIN && is_free {
            self.plot.occupied.push(draw_label(self.scene, strip, (&GAP, &[]), style));
        } else {
            let (name, anchor) = (GAP.shown(self.scene), end.offset(0.0, 16.0));
            draw_callout(self.scene, &mut self.plot, &[(&*name, style)], &[anchor], LEFT);
        }
    }

    /// Names the frontier with its design of the fastest reads, and the trivial zone.
    fn name_zones(&mut self, [top, first]: [Point; 2], end: Point, design: &Measurement) {
        let text = self.scene.typography();
        let [frontier, trivial] = [FRONTIER, TRIVIAL].map(|it| it.shown(self.scene));
        let frontier =
            if self.is_noisy { tr!("{value} in these runs", value = frontier) } else { frontier };
        let model = tr!("simulated: {store}", store = design.plan.store.label());
        let corner = self.plot.point(1.0, 1.0);
        let mut label = |texts: &[_], anchors: &[Point], toward| {
            draw_callout(self.scene, &mut self.plot, texts, anchors, toward);
        };
        let texts = [(&*frontier, text.heading), (&*model, text.label)];
        label(&texts, &[end.offset(-44.0, 2.0), end.lerp(first, 0.5), top.lerp(first, 0.3)], DOWN);
        label(&[(&*trivial, text.heading)], &[corner.lerp(end, 0.6), corner.lerp(end, 0.2)], LEFT);
    }
}
