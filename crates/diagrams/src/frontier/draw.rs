//! Draws the designs as a scatter plot, with their Pareto frontier between the impossible and the
//! dominated region, and an arrow from the user's design to a better one.
//!
//! A *design* is a store configuration with the regions of its replicas. Lower is better on both
//! axes, so the region that theorems rule out lies at the origin. The detailed chart adds the
//! *products*, which are designs modelled on real systems. If there is room, it names them in a
//! *key* in the right margin.
//!
//! Each label avoids the marks and labels before it, so the order of drawing sets their priority.
//! Labels do not avoid the small dots of dominated designs. A label that may lie among them gets a
//! *backdrop*, which covers them.

mod impossible;

use super::designs::{Designs, Scope};
use super::diagram::latency_bound_ms;
use super::key::{self, KeyEntry};
use super::measurement::Measurement;
use super::params::{Axis, Params};
use super::plans;
use super::target::FrontierTarget;
use crate::kit::parts::label::first_fit;
use crate::kit::parts::symbols::{MIDDLE, symbol};
use crate::kit::plot::Plot;
use figure::LegendSymbol;
use scene::chart::format_short;
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token};

/// The legend symbols that this diagram adds to those of the cluster and the map.
pub const SYMBOLS: &[LegendSymbol] = &[
    symbol("yours", "your design", |scene| draw_user_mark(scene, MIDDLE)),
    symbol("named", "design modelled on a product", |scene| {
        scene.mark(MIDDLE, Shape::Triangle, 7.0, PRODUCT);
    }),
    symbol("design", "dominated design", |scene| scene.circle(MIDDLE, 3.0, DOMINATED)),
    symbol("better", "design that beats yours", |scene| {
        scene.arrow_head(MIDDLE.offset(-8.0, 0.0), MIDDLE, 7.0, Style::fill(Token::Blue));
    }),
    symbol("unbeaten", "design on the frontier", |scene| scene.circle(MIDDLE, 6.5, UNBEATEN)),
    symbol("proved", "ruled out under a theorem's assumptions; darker: by several", |scene| {
        scene.rect(Rect::around(MIDDLE, 12.0, 6.0), 0.0, IMPOSSIBLE);
    }),
];

const DOMINATED: Style = Style::fill(Token::Gray).alpha(150);
/// The style of a dominated design that is not linearizable.
const NOT_LINEARIZABLE: Style = Style::fill(Token::Green).alpha(150);
const IMPOSSIBLE: Style = Style::fill(Token::Red).alpha(36);
const PRODUCT: Style = Style::fill(Token::Surface).outlined(Token::Ink, 1.75);
const UNBEATEN: Style = Style::fill(Token::Yellow).outlined(Token::Ink, 1.75);
const FRONTIER_LINE: Style = Style::stroke(Token::Ink, 2.0);

/// The smallest width at which the detailed chart has a key in its margin.
const KEYED_WIDTH_MIN: f32 = 640.0;
/// The plot width above which labels have their long form.
const WIDE_PLOT: f32 = 480.0;
/// The plot width below which the advice for a better design is shortened.
const FULL_ADVICE_WIDTH: f32 = 700.0;
/// The room that a label needs inside a region.
const REGION_LABEL_WIDTH: f32 = 130.0;
const REGION_LABEL_HEIGHT: f32 = 46.0;
/// The distance between two designs above which an arrow fits between them.
const ARROW_LENGTH_MIN: f32 = 36.0;
/// The distance up to which two designs on the frontier share a mark.
const MARK_SPACING: f32 = 8.0;
/// The end of an axis of configured percentages, which leaves room beyond 100 %.
const PERCENT_AXIS_END: f64 = 112.0;
/// The smallest end of any other axis.
const AXIS_END_MIN: f64 = 4.0;
/// The end of a time axis, in multiples of the latency bound and of the user's value. These factors
/// put the frontier near the middle of the chart.
const TIME_BOUND_HEADROOM: f64 = 2.5;
const TIME_USER_HEADROOM: f64 = 1.5;
/// The end of any other measured axis, as a multiple of the user's value.
const USER_HEADROOM: f64 = 1.17;
/// The multiple of the user's value that the detailed chart shows on every measured axis.
const DETAILED_USER_HEADROOM: f64 = 1.75;
/// The smallest end of an axis, in multiples of the values on the frontier and of the products.
const FRONTIER_HEADROOM: f64 = 1.15;
const PRODUCT_HEADROOM: f64 = 1.1;
/// The distances from the plot to the rows of the axis titles, in font sizes.
const X_TITLE_OFFSET_EM: f32 = 2.64;
const Y_TITLE_OFFSET_EM: f32 = 1.45;
/// The largest number of tick intervals on an axis.
const TICK_STEPS_MAX: f64 = 6.0;

fn draw_user_mark(scene: &mut Scene, at: Point) {
    scene.mark(at, Shape::Diamond, 10.0, Style::fill(Token::Blue));
}

/// The data of the chart.
pub struct Chart<'a> {
    /// The parameters.
    pub params: &'a Params,
    /// The designs.
    pub designs: &'a Designs,
    /// The values of the user's design on the two axes, as far as they are known.
    pub user_values: [Option<f64>; 2],
    /// True to add the products, the secondary bounds and the designs that are not linearizable.
    pub is_detailed: bool,
}

impl Chart<'_> {
    /// Draws the chart.
    pub fn draw(&self, area: Rect, scene: &mut Scene) {
        let axes = [self.params.values.x, self.params.values.y];
        let promises_linearizability = self.params.values.store.is_linearizable();
        let is_user_linearizable = self
            .designs
            .user_design()
            .map_or(promises_linearizability, |design| design.linearizable);
        let shows_non_linearizable = self.is_detailed || !is_user_linearizable;
        let frontier = self.designs.frontier(axes, Scope::Linearizable);
        let ends =
            [0, 1].map(|index| self.axis_end(axes[index], self.user_values[index], &frontier));
        let has_key = self.is_detailed && area.w >= KEYED_WIDTH_MIN;
        let better = self.designs.better(axes).filter(|_| !self.is_detailed);
        let plot = Plot::new(Rect { w: area.w - if has_key { key::WIDTH } else { 0.0 }, ..area });
        let mut canvas = Canvas { chart: self, plot, axes, ends, better, scene };
        canvas.draw_axes();
        canvas.describe_user_design(area);
        let label = "Each grey dot is a simulated design that is not on the frontier";
        canvas.add_hit(FrontierTarget::Designs, label, canvas.plot.rect, "design");
        let impossible = canvas.draw_impossible();
        for design in
            self.designs.measured().filter(|design| shows_non_linearizable || design.linearizable)
        {
            if canvas.is_visible(design) {
                canvas.scene.circle(
                    canvas.position(design),
                    2.2,
                    if design.linearizable { DOMINATED } else { NOT_LINEARIZABLE },
                );
            }
        }
        let line = canvas.draw_frontier(&frontier, Scope::Linearizable);
        let overall_line = match shows_non_linearizable {
            true => canvas.draw_frontier(&self.designs.frontier(axes, Scope::All), Scope::All),
            false => Vec::new(),
        };
        if let Some((text, edge_middle)) = impossible {
            canvas.label_impossible(text, edge_middle, shows_non_linearizable);
        }
        // The labels of single designs may lie among the dots.
        canvas.plot.has_backdrops = true;
        if has_key {
            canvas.draw_designs_with_key();
        } else {
            canvas.draw_user_design();
            if self.is_detailed {
                canvas.draw_products();
            }
        }
        // The detailed chart has dots on both sides of the linearizable frontier.
        canvas.plot.has_backdrops = self.is_detailed;
        let name = match shows_non_linearizable {
            true => "Linearizable frontier",
            false if canvas.plot.rect.w > WIDE_PLOT => {
                "Frontier (yellow line)\nbest linearizable designs"
            }
            false => "Frontier",
        };
        canvas.reserve_impossible();
        canvas.label_frontier(&line, name);
        canvas.label_frontier(&overall_line, "Frontier of all designs");
        canvas.label_regions(&line);
    }

    /// Returns the end of an axis. Until all designs are measured, it depends only on the user's
    /// design and the network, so that the chart does not move.
    fn axis_end(&self, axis: Axis, user_value: Option<f64>, frontier: &[&Measurement]) -> f64 {
        if axis.is_configured() {
            return PERCENT_AXIS_END;
        }
        let (bound_headroom, user_headroom) = if axis.is_time() {
            (TIME_BOUND_HEADROOM, TIME_USER_HEADROOM)
        } else {
            (0.0, USER_HEADROOM)
        };
        let end_for_bound = bound_headroom * latency_bound_ms(self.params);
        let end_for_user = user_headroom * user_value.unwrap_or(0.0);
        let mut end = end_for_bound.max(end_for_user).max(AXIS_END_MIN);
        if self.designs.are_all_measured() {
            end = frontier
                .iter()
                .fold(end, |end, design| end.max(FRONTIER_HEADROOM * design.value(axis)));
        }
        // The detailed chart zooms out, and includes every product.
        if self.is_detailed {
            // The division takes out the headroom that was applied above.
            let zoomed_out = DETAILED_USER_HEADROOM / user_headroom * end;
            end = self.designs.products().fold(zoomed_out, |end, (_, design)| {
                end.max(PRODUCT_HEADROOM * design.value(axis))
            });
        }
        end
    }
}

/// A chart while it is being drawn.
struct Canvas<'a> {
    chart: &'a Chart<'a>,
    scene: &'a mut Scene,
    plot: Plot,
    axes: [Axis; 2],
    /// The largest value on each axis.
    ends: [f64; 2],
    /// The design that the arrow leads to.
    better: Option<&'a Measurement>,
}

impl Canvas<'_> {
    fn point(&self, [x, y]: [f64; 2]) -> Point {
        self.plot.point(x / self.ends[0], y / self.ends[1])
    }

    fn position(&self, design: &Measurement) -> Point {
        self.point(self.axes.map(|axis| design.value(axis)))
    }

    fn is_visible(&self, design: &Measurement) -> bool {
        design.is_plottable(self.axes)
            && (0..2).all(|index| design.value(self.axes[index]) <= self.ends[index])
    }

    fn add_hit(&mut self, target: FrontierTarget, label: &str, rect: Rect, symbol: &'static str) {
        self.scene.add_hit(Hit::pointer_only(target, label, rect).symbol(symbol));
    }

    /// Makes a design selectable, and keeps labels clear of it. Returns its position.
    fn add_design(&mut self, design: &Measurement, name: &str, symbol: &'static str) -> Point {
        let Chart { params, designs, .. } = self.chart;
        let at = self.position(design);
        let [x, y] =
            self.axes.map(|axis| format!("{} {} {}", axis.label(), design.text(axis), axis.unit()));
        let label =
            format!("{name}: {}: {x}, {y}", design.plan.description(&params.texts.sites().matrix));
        let target = match symbol {
            "yours" => FrontierTarget::UserDesign,
            _ => FrontierTarget::Design(designs.number(design)),
        };
        let rect = Rect::around(at, 8.0, 8.0);
        self.scene.add_hit(Hit::new(target, label, rect).symbol(symbol));
        self.plot.occupied.push(rect);
        at
    }

    /// Returns true if some design has a value on the axis, or if it is too early to know.
    fn has_values(&self, axis: Axis) -> bool {
        let designs = self.chart.designs;
        designs.user_design().is_none()
            || designs.measured().any(|design| design.value_or_bound(axis).is_some())
    }

    fn draw_axes(&mut self) {
        let [x, y] = self.axes.map(|axis| {
            let mut title = match self.has_values(axis) {
                true if axis == Axis::Honest => {
                    "replicas that must be honest, not Byzantine (%)".to_owned()
                }
                true if axis.is_configured() => format!("{} (% of replicas)", axis.label()),
                true => axis.title(),
                false => format!("{}: no such requests", axis.label()),
            };
            title[..1].make_ascii_uppercase();
            title
        });
        self.plot.draw_axes(self.scene, &x, &y);
        for (axis_index, end) in self.ends.into_iter().enumerate() {
            // The step is the first of 1, 2, 5, 10, 20 and so on that is large enough.
            let mut step = 1.0;
            for factor in [2.0, 2.5, 2.0].into_iter().cycle() {
                if step * TICK_STEPS_MAX >= end {
                    break;
                }
                step *= factor;
            }
            let count =
                if self.has_values(self.axes[axis_index]) { (end / step) as u32 + 1 } else { 0 };
            for value in (0..count).map(|index| f64::from(index) * step) {
                self.plot.draw_tick(self.scene, axis_index == 0, value / end, format_short(value));
            }
        }
    }

    /// Draws a frontier as a staircase, and tints the region that the linearizable one dominates.
    /// Designs whose marks would touch share one mark. Returns the corners of the staircase.
    fn draw_frontier(&mut self, designs: &[&Measurement], scope: Scope) -> Vec<Point> {
        let is_linearizable = scope == Scope::Linearizable;
        let rect = self.plot.rect;
        let mut line = Vec::new();
        let mut y = rect.y;
        for at in designs.iter().map(|design| self.position(design)) {
            line.extend([Point::new(at.x, y), at]);
            y = at.y;
        }
        if line.is_empty() {
            return line;
        }
        line.push(Point::new(rect.right(), y));
        if is_linearizable {
            let outline = self.scene.path().polyline(line.iter().copied());
            let tint = Style::fill(Token::Gray).alpha(24);
            outline.line_to(Point::new(rect.right(), rect.y)).close().draw(tint);
            self.plot.draw_line(self.scene, &line, Style::stroke(Token::Yellow, 9.0).alpha(170));
        }
        self.plot.draw_line(
            self.scene,
            &line,
            if is_linearizable { FRONTIER_LINE } else { FRONTIER_LINE.dashed() },
        );
        let better_mark = self.better.map(|design| self.position(design));
        let mut last_mark = None;
        for design in designs {
            if self.is_visible(design) {
                let at = self.add_design(design, "On the frontier", "unbeaten");
                if better_mark.iter().chain(&last_mark).all(|mark| mark.distance(at) > MARK_SPACING)
                {
                    self.scene.circle(at, 5.0, UNBEATEN);
                    last_mark = Some(at);
                }
            }
        }
        line
    }

    /// Returns a line of a label with the latencies of a design. It is empty unless both axes show
    /// latencies.
    fn latency_line(&self, design: &Measurement) -> String {
        let [x, y] = self.axes.map(|axis| {
            let operation = match axis {
                Axis::Read => "read",
                Axis::Write => "write",
                _ => return None,
            };
            let value = format_short(design.value_or_bound(axis)?);
            let qualifier = if design.is_lower_bound(axis) { "≥ " } else { "" };
            Some(format!("{operation} {qualifier}{value} ms"))
        });
        x.zip(y).map(|(x, y)| format!("\n{x}, {y}")).unwrap_or_default()
    }

    /// States the user's design above the chart, at the right end of `area`.
    fn describe_user_design(&mut self, area: Rect) {
        let params = self.chart.params;
        let style = TextStyle::new(13.0).token(Token::Blue).end();
        let plan = plans::user_design(params);
        let (placement, count) = (plan.placement(&params.texts.sites().matrix), plan.regions.len());
        let texts = [
            format!("Your design: replicas in {placement}; {}", plan.store.label()),
            format!("Your design: replicas in {placement}"),
            format!("Your design: {count} replicas; {}", plan.store.label()),
            format!("Your design: {count} replicas"),
        ];
        let at = Point::new(
            area.right() - 20.0,
            self.plot.rect.y - Y_TITLE_OFFSET_EM * self.plot.text.font.size,
        );
        first_fit(self.scene, area, at, &texts.each_ref().map(String::as_str), style);
    }

    /// Draws the user's design and the products, and names them in the margin.
    fn draw_designs_with_key(&mut self) {
        let designs = self.chart.designs;
        let mut entries = Vec::new();
        for (name, design) in
            designs.products().filter(|(_, design)| self.is_visible(design)).collect::<Vec<_>>()
        {
            let at = self.add_design(design, &format!("A design {name}"), "named");
            entries.push(KeyEntry { at, name, token: Token::Ink });
        }
        let product_count = entries.len();
        if let Some(user_design) =
            designs.user_design().filter(|design| design.is_plottable(self.axes))
        {
            let at = self.add_design(user_design, "Your design", "yours");
            entries.push(KeyEntry { at, name: "Your design", token: Token::Blue });
        }
        key::draw(&entries, [DOMINATED, NOT_LINEARIZABLE], &mut self.plot, self.scene);
        entries[product_count..]
            .iter()
            .for_each(|user_design| draw_user_mark(self.scene, user_design.at));
        for product in &entries[..product_count] {
            self.scene.mark(product.at, Shape::Triangle, 5.5, PRODUCT);
        }
    }

    /// Draws the user's design, and an arrow to a better one.
    fn draw_user_design(&mut self) {
        let Chart { params, designs, user_values, .. } = self.chart;
        let [Some(x), Some(y)] = *user_values else {
            if designs.user_design().is_some() {
                let (text, at) =
                    ("Your design\ntoo few data to place it", self.plot.point(0.5, 0.7));
                self.plot.draw_label(self.scene, (text, Token::Blue), &[at], Point::new(0.0, 1.0));
            }
            return;
        };
        let at = self.point([x, y]);
        let rect = Rect::around(at, 10.0, 10.0);
        self.plot.occupied.push(rect);
        if let Some((user_design, better)) = designs.user_design().zip(self.better) {
            let to = self.add_design(better, "Better than yours", "better");
            if at.distance(to) > ARROW_LENGTH_MIN {
                let tip = to.toward(at, 8.0);
                self.scene.line(at, tip, Style::stroke(Token::Surface, 8.0));
                self.plot.draw_line(
                    self.scene,
                    &[at, tip.toward(at, 6.0)],
                    Style::stroke(Token::Blue, 2.5),
                );
                self.scene.arrow_head(at, tip, 8.0, Style::fill(Token::Blue));
            }
            let mut advice = better.plan.advice(&user_design.plan, &params.texts.sites().matrix);
            if self.plot.rect.w < FULL_ADVICE_WIDTH {
                // Shortens "move Tokyo's replica to Paris" to "move Tokyo to Paris".
                advice = advice.replace("'s replica", "");
            }
            let mut text = "A better design".to_owned();
            if self.plot.rect.w > WIDE_PLOT {
                text = format!("{text}{}\n{advice}", self.latency_line(better));
            }
            self.plot.draw_callout(self.scene, (&text, Token::Ink), to, Point::new(-22.0, 0.0));
            self.scene.circle(to, 6.5, UNBEATEN);
        }
        let mut text = "Your design".to_owned();
        if let Some(user_design) = designs.user_design() {
            self.add_design(user_design, &text, "yours");
            if self.plot.rect.w > WIDE_PLOT {
                text += &self.latency_line(user_design);
            }
        } else {
            self.add_hit(FrontierTarget::UserDesign, "Your design, in the main run", rect, "yours");
            text += "\nin the main run";
        }
        self.plot.draw_callout(self.scene, (&text, Token::Blue), at, Point::new(12.0, 42.0));
        draw_user_mark(self.scene, at);
    }

    /// Labels the region behind the frontier `line`, and shows the progress.
    fn label_regions(&mut self, line: &[Point]) {
        if let Some(percent) = self.chart.designs.progress() {
            let (text, at) = (format!("Measuring: {percent} %"), self.plot.point(0.0, 1.0));
            self.plot.draw_label(self.scene, (&text, Token::Ink), &[at], Point::new(6.0, 6.0));
        }
        if self.chart.params.values.is_too_noisy() {
            let text = "No frontier\nluck decides the order";
            let anchors = [0.9, 0.6, 0.4].map(|y| self.plot.point(0.25, y));
            // Without a frontier, dots may be anywhere.
            self.plot.has_backdrops = true;
            self.plot.draw_label(self.scene, (text, Token::Ink), &anchors, Point::new(0.0, 1.0));
        }
        let (bounds, style) = (self.scene.bounds(), self.plot.text);
        if !self.chart.is_detailed {
            self.label_dominated(line);
        }
        if self.plot.rect.w > WIDE_PLOT {
            let axis_title_offset = X_TITLE_OFFSET_EM * style.font.size;
            let at = self.plot.point(1.0, 0.0).offset(0.0, axis_title_offset);
            let texts = ["Lower is better on both axes"];
            first_fit(self.scene, bounds, at, &texts, style.muted().end());
        }
    }

    /// Labels the region that the frontier `line` dominates, if it has room inside.
    fn label_dominated(&mut self, line: &[Point]) {
        let (&[top, ..], &[.., end]) = (line, line) else { return };
        let rect = self.plot.rect;
        let text =
            if rect.w > WIDE_PLOT { "Worse designs\nbeaten by the frontier" } else { "Worse" };
        // Everything outside the region lies to the left of and below a corner of the staircase.
        let outside =
            line.iter().map(|at| Rect::new(rect.x, at.y, at.x - rect.x, rect.bottom() - at.y));
        self.plot.occupied.extend(outside);
        // This label lies among the dots.
        self.plot.has_backdrops = true;
        let anchors = [top, Point::new(end.x, top.y), end];
        self.plot.draw_label(self.scene, (text, Token::Ink), &anchors, Point::new(9.0, 9.0));
    }

    /// Labels a frontier along its last or first segment. A line leads from the label to the
    /// frontier, so that the label is not taken for the name of a region.
    fn label_frontier(&mut self, line: &[Point], text: &str) {
        if let (&[top, first_corner, ..], &[.., last_corner, end]) = (line, line) {
            let anchors = [
                last_corner.lerp(end, 0.6),
                last_corner.lerp(end, 0.85),
                top.lerp(first_corner, 0.3),
                top.lerp(first_corner, 0.7),
            ];
            let pointer = anchors.into_iter().find_map(|at| {
                let toward = Point::new(0.0, 9.0);
                let label = self.plot.draw_label(self.scene, (text, Token::Ink), &[at], toward)?;
                Some([at, label.nearest(at)])
            });
            if let Some(pointer) = pointer {
                self.plot.draw_line(self.scene, &pointer, Style::stroke(Token::Muted, 1.25));
            }
        }
    }

    /// Draws the designs that are modelled on real products.
    fn draw_products(&mut self) {
        for (name, design) in self.chart.designs.products() {
            if self.is_visible(design) {
                let at = self.add_design(design, &format!("A design {name}"), "named");
                self.plot.draw_callout(self.scene, (name, Token::Ink), at, Point::new(0.0, -26.0));
                self.scene.mark(at, Shape::Triangle, 7.0, PRODUCT);
            }
        }
    }
}
