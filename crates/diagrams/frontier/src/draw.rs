//! Draws the designs as a scatter plot, with their Pareto frontier between the impossible and the
//! dominated region, and an arrow from the user's design to a better one.
//!
//! A *design* is a store configuration with the regions of its replicas. Lower is better on both
//! axes, so the region that theorems rule out lies at the origin. Each label avoids the marks
//! and labels before it, but may cover dots.

mod dots;
mod impossible;
mod named;

use super::designs::{Designs, Scope};
use super::finding::Finding;
use super::measurement::Measurement;
use super::params::{Axis, Params};
use super::scale;
use super::target::FrontierTarget;
use diagram_kit::parts::label::{is_free, try_fit};
use diagram_kit::parts::symbols::{MIDDLE, symbol};
use i18n::tr;

use diagram_kit::plot::Plot;
use figure::LegendSymbol;
use scene::{Color, Hit, Point, Rect, Scene, Shape, Style, TextStyle};

/// The legend symbols that this diagram adds to those of the cluster and the map.
pub const SYMBOLS: &[LegendSymbol] = &[
    symbol("yours", tr!(const "your design"), |scene| {
        scene.mark(MIDDLE, Shape::Diamond, 8.0, USER);
    }),
    symbol("previous", tr!(const "your previous design"), |scene| {
        scene.mark(MIDDLE, Shape::Diamond, 8.0, PREVIOUS);
    }),
    symbol("named", tr!(const "simulated model of a real system"), |scene| {
        scene.mark(MIDDLE, Shape::Triangle, 7.0, PRODUCT);
    }),
    symbol("design", tr!(const "dominated design"), |scene| scene.circle(MIDDLE, 3.0, DOMINATED)),
    symbol("better", tr!(const "design that beats yours"), |scene| {
        scene.arrow_head(MIDDLE.offset(-8.0, 0.0), MIDDLE, 7.0, Style::fill(Color::Blue));
    }),
    symbol("unbeaten", tr!(const "design on the frontier"), |scene| {
        scene.circle(MIDDLE, 6.5, UNBEATEN);
    }),
    symbol(
        "proved",
        tr!(const "ruled out under a theorem's assumptions; darker: by several"),
        |scene| {
            scene.rect(Rect::around(MIDDLE, 12.0, 6.0), 0.0, IMPOSSIBLE);
        },
    ),
    symbol("uncertainty", tr!(const "uncertainty of your design's values"), |scene| {
        scene.rect(Rect::around(MIDDLE, 12.0, 6.0), 3.0, UNCERTAINTY);
    }),
];

/// The style of a design that another one beats.
pub const DOMINATED: Style = Style::fill(Color::Gray).alpha(95);
/// The style of a dominated design that is not linearizable.
const NOT_LINEARIZABLE: Style = Style::fill(Color::Green).alpha(150);
const UNCERTAINTY: Style = Style::fill(Color::Blue).alpha(36);
/// The style of a region that a theorem rules out.
pub const IMPOSSIBLE: Style = Style::fill(Color::Red).alpha(36);
/// The style of the region in which a faster design exists.
pub const BEHIND: Style = Style::fill(Color::Green).alpha(36);
/// The style of the user's design.
pub const USER: Style = Style::fill(Color::Blue).outlined(Color::Surface, 1.5);
/// The style of the user's previous design.
pub const PREVIOUS: Style = Style::fill(Color::Surface).outlined(Color::Blue, 1.75);
const PRODUCT: Style = Style::fill(Color::Surface).outlined(Color::Ink, 1.75);
/// The style of a design on the frontier.
pub const UNBEATEN: Style = Style::fill(Color::Yellow).outlined(Color::Ink, 1.25);
/// The style of the frontier.
pub const FRONTIER_LINE: Style = Style::stroke(Color::Yellow, 5.0);
/// The style of a frontier that other seeds would move.
pub const NOISY_FRONTIER_LINE: Style = FRONTIER_LINE.alpha(130);
const POINTER: Style = Style::stroke(Color::Muted, 1.0);

/// The distance up to which a tied design is too close to another to be selected.
const MARK_SPACING: f32 = 6.0;
/// The distance between the points at which a label's line is checked for other texts.
const POINTER_STEP: f32 = 4.0;
/// The offsets in which a label looks for a gap, if other labels surround its mark.
const FAR_OFFSETS: [(f32, f32); 8] = [
    (8.0, -24.0),
    (-8.0, -24.0),
    (22.0, -12.0),
    (-22.0, -12.0),
    (25.0, -5.0),
    (-25.0, -5.0),
    (25.0, -2.0),
    (-25.0, -2.0),
];
/// The distance that a label's line keeps from the centres of other named marks.
const MARK_CLEARANCE: f32 = 9.0;
/// The largest number of labels in the main picture's chart. Tooltips name the other marks.
const LABELS_MAX: usize = 3;

/// The data of the chart.
pub struct Chart<'a> {
    /// The parameters.
    pub params: &'a Params,
    /// The designs.
    pub designs: &'a Designs,
    /// The values of the user's design on the two axes, as far as they are known.
    pub user_values: [Option<f64>; 2],
    /// True to add the secondary bounds and the designs that are not linearizable.
    pub is_detailed: bool,
}

impl Chart<'_> {
    /// Draws the chart.
    pub fn draw(&self, area: Rect, scene: &mut Scene) {
        let (axes, designs) = (self.params.values.axes(), self.designs);
        let is_user_linearizable = designs
            .user_design()
            .map_or(self.params.values.store.is_linearizable(), |design| design.linearizable);
        let shows_all = self.is_detailed || !is_user_linearizable;
        let frontier = designs.frontier(axes, Scope::Linearizable);
        let ends = [0, 1].map(|it| scale::end(self.params, axes[it], self.largest(it, &frontier)));
        let narrow = area.is_narrow();
        let chart_area = area.inset(0.0, 4.0);
        let rank = Finding::of(self.params, designs);
        let plot = Plot::compact(chart_area.split_left(if narrow { 2.0 } else { 8.0 }).1);
        let labels_left = if self.is_detailed { usize::MAX } else { LABELS_MAX };
        let mut canvas = Canvas {
            chart: self,
            scene,
            plot,
            axes,
            ends,
            shows_all,
            named: Vec::new(),
            labels_left,
            ties: Vec::new(),
        };
        canvas.draw_axes(chart_area);
        let label = tr!("Each grey dot is a simulated design that is not on the frontier");
        canvas.add_hit(FrontierTarget::Designs, label, canvas.plot.rect, "design");
        let impossible = canvas.draw_impossible();
        canvas.draw_dots();
        let user = self.user_values[0].zip(self.user_values[1]).map(|(x, y)| canvas.point([x, y]));
        if !self.is_detailed {
            canvas.draw_uncertainty();
        }
        let timeout = canvas.draw_timeout();
        let line = canvas.draw_frontier(&frontier, Scope::Linearizable);
        let overall = if shows_all { designs.frontier(axes, Scope::All) } else { Vec::new() };
        let overall_line = canvas.draw_frontier(&overall, Scope::All);
        if let Some(impossible) = impossible {
            canvas.label_impossible(impossible);
        }
        // One label is kept for the frontier, or for the timeout if there is no frontier.
        let is_missing = line.is_empty() && overall_line.is_empty();
        canvas.labels_left -= 1;
        canvas.draw_named_designs(user, rank);
        canvas.labels_left += 1;
        if !timeout.is_empty() && (is_missing || canvas.labels_left > 1) {
            canvas.label(&[tr!("Timeout")], Color::Muted, &timeout, Point::new(-5.0, -5.0));
        }
        let wordings: &[&str] = match shows_all {
            _ if self.params.values.is_too_noisy() => {
                &[tr!("Frontier in these runs"), tr!("Frontier")]
            }
            true => &[tr!("Frontier without stale reads"), tr!("Frontier")],
            false => &[tr!("Frontier")],
        };
        canvas.label_frontier(&line, wordings);
        canvas.label_frontier(&overall_line, &[tr!("Frontier of all designs"), tr!("All designs")]);
        if is_missing && matches!(rank, Finding::TooNoisy | Finding::TimedOut(_)) {
            let anchors = [0.7, 0.5, 0.9].map(|y| canvas.plot.point(0.25, y));
            canvas.label(&[tr!("No frontier")], Color::Ink, &anchors, Point::new(0.0, 1.0));
        }
        if !self.is_detailed {
            canvas.add_dot_hits();
            canvas.draw_key();
        }
    }

    /// Returns the largest value that axis number `index` must show. The frontier counts only once
    /// it is final, so that the chart does not move.
    fn largest(&self, index: usize, frontier: &[&Measurement]) -> f64 {
        let (axis, designs) = (self.params.values.axes()[index], self.designs);
        let frontier = if designs.are_all_measured() { frontier } else { &[] };
        let products = designs.products().map(|(_, design)| design);
        let shown = products.chain(designs.previously_shown()).chain(frontier.iter().copied());
        shown
            .filter_map(|it| it.value_or_bound(axis))
            .chain(self.user_values[index])
            .fold(0.0, f64::max)
    }
}

/// Returns true if both axes show configured values. These give few dots, which leave room for
/// names inside the plot.
fn is_sparse(axes: [Axis; 2]) -> bool {
    axes.iter().all(|axis| axis.is_configured())
}

/// Returns the corners of the staircase through a frontier's points, from the top of `plot` to its right
/// side, and shades the region behind it.
pub fn staircase(
    scene: &mut Scene,
    plot: Rect,
    points: &[Point],
    shade: Option<Style>,
) -> Vec<Point> {
    let (mut line, mut y) = (Vec::new(), plot.y);
    for &at in points {
        line.extend([Point::new(at.x, y), at]);
        y = at.y;
    }
    line.extend(points.last().map(|_| Point::new(plot.right(), y)));
    if let Some(style) = shade.filter(|_| !line.is_empty()) {
        let outline = scene.path().polyline(line.iter().copied());
        outline.line_to(Point::new(plot.right(), plot.y)).close().draw(style);
    }
    line
}

/// Returns the name of the user's design.
pub fn user_name(scene: &Scene) -> &'static str {
    if scene.print { tr!("This design") } else { tr!("Your design") }
}

/// A chart while it is being drawn.
struct Canvas<'a> {
    chart: &'a Chart<'a>,
    scene: &'a mut Scene,
    plot: Plot,
    axes: [Axis; 2],
    /// The largest value on each axis.
    ends: [f64; 2],
    /// True if the chart includes the designs that are not linearizable.
    shows_all: bool,
    /// The positions of the marks that have a name.
    named: Vec<Point>,
    /// The number of further labels that the chart may have.
    labels_left: usize,
    /// The numbers of the designs that are next to the frontier and have no mark.
    ties: Vec<usize>,
}

impl Canvas<'_> {
    fn point(&self, [x, y]: [f64; 2]) -> Point {
        self.plot.point(x / self.ends[0], y / self.ends[1])
    }

    fn position(&self, design: &Measurement) -> Point {
        self.point(self.axes.map(|axis| design.value(axis)))
    }

    fn is_visible(&self, design: &Measurement) -> bool {
        (self.shows_all || design.linearizable)
            && design.is_plottable(self.axes)
            && (0..2).all(|index| design.value(self.axes[index]) <= self.ends[index])
    }

    fn add_hit(&mut self, target: FrontierTarget, label: &str, rect: Rect, symbol: &'static str) {
        self.scene.add_hit(Hit::pointer_only(target, label, rect).symbol(symbol));
    }

    /// Makes a design selectable, and keeps labels clear of it. Returns its position.
    fn add_design(&mut self, design: &Measurement, name: &str, symbol: &'static str) -> Point {
        let Chart { params, designs, .. } = self.chart;
        let at = self.position(design);
        let [x, y] = self.axes.map(|axis| {
            let (measure, value, unit) = (axis.label(), design.text(axis), axis.unit());
            tr!("{measure} {value} {unit}")
        });
        let description = design.plan.description(&params.texts.sites().matrix);
        let label = tr!("{name}: {description}: {x}, {y}");
        let target = match symbol {
            "yours" => FrontierTarget::UserDesign,
            "previous" => FrontierTarget::PreviousDesign,
            _ => FrontierTarget::Design(designs.number(design)),
        };
        let rect = Rect::around(at, 9.0, 9.0);
        self.scene.add_hit(Hit::new(target, label, rect).symbol(symbol));
        self.plot.occupied.push(rect);
        at
    }

    /// Draws the first of `wordings` that has room near one of `anchors`, with a line to that
    /// anchor. Only a crowded chart gets a label that is nearer to another named mark.
    fn label(&mut self, wordings: &[&str], color: Color, anchors: &[Point], toward: Point) {
        let Some(labels_left) = self.labels_left.checked_sub(1) else { return };
        (self.labels_left, self.plot.has_backdrops) = (labels_left, true);
        let is_own = |mark: &Point| anchors.iter().any(|at| at.distance(*mark) < 1.0);
        let others: Vec<Point> = self.named.iter().copied().filter(|it| !is_own(it)).collect();
        let Point { x, y } = toward;
        let sides = [(x, y), (y, -x), (-y, x), (-x, -y)];
        let mut fits = |offsets: &[(f32, f32)], others: &[Point]| {
            wordings.iter().any(|text| {
                let mut offsets = offsets.iter().map(|&(x, y)| Point::new(x, y));
                offsets.any(|toward| self.try_label((text, color), anchors, toward, others))
            })
        };
        let is_drawn = fits(&sides, &others)
            || fits(&FAR_OFFSETS, &others)
            || fits(&sides[..1], &[])
            || FAR_OFFSETS.chunks(1).any(|offset| fits(offset, &[]));
        if !is_drawn && !self.label_across_lines(wordings, color, anchors) {
            self.scene.report_dropped(wordings);
        }
        self.plot.has_backdrops = false;
    }

    /// Draws a label that may cover lines but no mark, as the last resort of a small chart.
    fn label_across_lines(&mut self, wordings: &[&str], color: Color, anchors: &[Point]) -> bool {
        self.plot.occupied.retain(|it| it.w.max(it.h) > MARK_CLEARANCE);
        wordings.iter().rev().any(|text| {
            let mut offsets = [(0.0, -11.0)].iter().chain(&FAR_OFFSETS);
            offsets.any(|&(x, y)| self.try_label((text, color), anchors, Point::new(x, y), &[]))
        })
    }

    /// Draws a label that is nearer to its anchor than to `others`, and whose line misses them.
    fn try_label(
        &mut self,
        text: (&str, Color),
        anchors: &[Point],
        toward: Point,
        others: &[Point],
    ) -> bool {
        for factor in [1.0, 2.0, 3.5, 5.5, 8.0] {
            let toward = Point::new(toward.x * factor, toward.y * factor);
            for at in anchors {
                let (items, occupied) = (self.scene.items.len(), self.plot.occupied.len());
                let Some(rect) = self.plot.draw_label(self.scene, text, &[*at], toward) else {
                    continue;
                };
                let (start, end) = (at.toward(rect.nearest(*at), 3.0), rect.nearest(*at));
                // The last step is left out, because it touches the label itself.
                let steps = (start.distance(end) / POINTER_STEP) as u16;
                let mut pointer =
                    (0..steps).map(|step| start.toward(end, f32::from(step) * POINTER_STEP));
                let is_clear = |at: Point| {
                    is_free(self.scene, Rect::around(at, 0.5, 0.5))
                        && others.iter().all(|other| other.distance(at) > MARK_CLEARANCE)
                };
                let is_nearest = others.iter().all(|it| rect.distance(*it) > rect.distance(*at));
                if is_nearest && pointer.all(is_clear) {
                    self.plot.draw_line(self.scene, &[start, end], POINTER);
                    return true;
                }
                // The label is taken back, because it would be misread.
                self.scene.items.truncate(items);
                self.plot.occupied.truncate(occupied);
            }
        }
        false
    }

    /// Returns true if some design has a value on the axis, or if it is too early to know.
    fn has_values(&self, axis: Axis) -> bool {
        let designs = self.chart.designs;
        designs.user_design().is_none()
            || designs.measured().any(|design| design.value_or_bound(axis).is_some())
    }

    /// Draws the axes, and above them the progress or the meaning of green.
    fn draw_axes(&mut self, area: Rect) {
        let [x, y] = self.axes.map(|axis| {
            let (measure, unit) = (axis.heading(), axis.unit());
            match self.has_values(axis) {
                true if axis.is_configured() && axis != Axis::Honest => {
                    tr!("{measure} (% of replicas)")
                }
                true => tr!("{measure} ({unit})"),
                false => tr!("{measure}: no such requests"),
            }
        });
        self.plot.draw_axes(self.scene, &x, &y);
        for (axis_index, end) in self.ends.into_iter().enumerate() {
            if self.has_values(self.axes[axis_index]) {
                self.plot.draw_ticks(self.scene, axis_index == 0, end);
            }
        }
        let progress = self.chart.designs.progress().map(|percent| tr!("Measuring: {percent} %"));
        let wordings = match &progress {
            Some(progress) => [progress.as_str()],
            None if self.shows_all => [tr!("Green: can be stale")],
            None => return,
        };
        let at = self.plot.point(1.0, 1.0).offset(0.0, -1.45 * self.plot.text.font.size);
        // The result repeats the progress, and the legend explains the dots.
        try_fit(self.scene, area, at, &wordings, TextStyle::new(13.0).muted().end());
    }

    /// Draws a line at the clients' timeout, on each axis on which the user's design has reached it.
    /// Returns the points at which a label can name it.
    fn draw_timeout(&mut self) -> Vec<Point> {
        let timeout = self.chart.params.values.clients.timeout.as_ms_f64();
        let Some(user_design) = self.chart.designs.user_design() else { return Vec::new() };
        let mut anchors = Vec::new();
        for index in 0..2 {
            if user_design.is_lower_bound(self.axes[index]) && timeout < self.ends[index] {
                let [from, to] = [[0.0; 2], self.ends].map(|mut values| {
                    values[index] = timeout;
                    self.point(values)
                });
                self.plot.draw_line(self.scene, &[from, to], POINTER.dashed());
                anchors.extend([0.12, 0.3].map(|share| from.lerp(to, share)));
            }
        }
        anchors
    }

    /// Draws a frontier as a staircase, with a mark for each design on it. The dots of tied designs
    /// become selectable too. Returns the corners of the staircase.
    fn draw_frontier(&mut self, frontier: &[&Measurement], scope: Scope) -> Vec<Point> {
        let (rect, designs) = (self.plot.rect, self.chart.designs);
        let is_linearizable = scope == Scope::Linearizable;
        let points = Vec::from_iter(frontier.iter().map(|design| self.position(design)));
        let shade = is_linearizable.then_some(Style::fill(Color::Gray).alpha(16));
        let line = staircase(self.scene, rect, &points, shade);
        if line.is_empty() {
            return line;
        }
        // With random faults, other seeds would put other designs on the frontier.
        let (style, name) = match self.chart.params.values.is_too_noisy() {
            true => (NOISY_FRONTIER_LINE, tr!("On the frontier in these runs")),
            false => (FRONTIER_LINE, tr!("On the frontier")),
        };
        let style = if is_linearizable { style } else { Style::stroke(Color::Ink, 1.5).dashed() };
        self.plot.draw_line(self.scene, &line, style);
        let rivals = || designs.rivals(self.chart.params.values.axes(), is_linearizable);
        let mut marks: Vec<Point> = Vec::new();
        for (index, design) in frontier.iter().copied().chain(rivals()).enumerate() {
            let is_member = index < frontier.len();
            let is_ahead = |it: &&Measurement| {
                it.beats(design, self.axes) || it.dominates_widely_on_means(design, self.axes)
            };
            let is_beaten = !is_member && frontier.iter().any(is_ahead);
            if is_beaten || !self.is_visible(design) {
                continue;
            }
            let at = self.position(design);
            let is_apart = marks.iter().all(|mark| mark.distance(at) > MARK_SPACING);
            if is_member || (is_apart && !rivals().any(|it| it.beats(design, self.axes))) {
                self.add_design(design, name, "unbeaten");
                marks.extend(is_apart.then_some(at));
            } else if !is_sparse(self.axes) {
                self.ties.push(designs.number(design));
            }
        }
        for design in frontier.iter().rev() {
            if self.is_visible(design) {
                self.scene.circle(self.position(design), 4.0, UNBEATEN);
            }
        }
        line
    }

    /// Labels a frontier along its last or first segment.
    fn label_frontier(&mut self, line: &[Point], wordings: &[&str]) {
        if let (&[top, first_corner, ..], &[.., last_corner, end]) = (line, line) {
            let anchors = [
                last_corner.lerp(end, 0.6),
                last_corner.lerp(end, 0.2),
                last_corner.lerp(end, 0.85),
                top.lerp(first_corner, 0.3),
                top.lerp(first_corner, 0.7),
            ];
            self.label(wordings, Color::Ink, &anchors, Point::new(0.0, 11.0));
        }
    }
}
