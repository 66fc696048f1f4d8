//! Draws the designs as a scatter plot, with their Pareto frontier between the impossible and the
//! dominated region, and an arrow from the user's design to a better one.

use super::bounds::impossible_regions;
use super::designs::Designs;
use super::diagram::least;
use super::measurement::Measurement;
use super::params::{Axis, Params};
use super::target::FrontierTarget;
use crate::kit::parts::label::first_fit;
use crate::kit::parts::symbols::MIDDLE;
use crate::kit::plot::Plot;
use figure::{LegendSymbol, words};
use scene::chart::format_short;
use scene::{Hit, Point, Rect, Scene, Shape, Style, Token};

/// The legend symbols that this diagram adds to those of the cluster and the map.
pub const SIGNS: &[LegendSymbol] = &[
    LegendSymbol { id: "yours", name: words("your design"), draw: |scene| draw_own(scene, MIDDLE) },
    LegendSymbol {
        id: "named",
        name: words("design modelled on a product"),
        draw: |scene| scene.mark(MIDDLE, Shape::Triangle, 7.0, HOLLOW),
    },
    LegendSymbol {
        id: "design",
        name: words("dominated design"),
        draw: |scene| scene.circle(MIDDLE, 3.0, DOMINATED),
    },
    LegendSymbol {
        id: "better",
        name: words("design that beats yours"),
        draw: |scene| scene.circle(MIDDLE, 8.0, RING),
    },
    LegendSymbol {
        id: "unbeaten",
        name: words("design on the frontier"),
        draw: |scene| scene.circle(MIDDLE, 5.0, Style::fill(Token::Blue)),
    },
    LegendSymbol {
        id: "proved",
        name: words("ruled out under a theorem's assumptions; darker: by several"),
        draw: |scene| scene.rect(Rect::around(MIDDLE, 12.0, 6.0), 0.0, IMPOSSIBLE),
    },
];

const DOMINATED: Style = Style::fill(Token::Gray).alpha(150);
const IMPOSSIBLE: Style = Style::fill(Token::Red).alpha(36);
const HOLLOW: Style = Style::fill(Token::Surface).outlined(Token::Ink, 1.75);
const RING: Style = Style::stroke(Token::Ink, 2.0);

fn draw_own(scene: &mut Scene, at: Point) {
    scene.mark(at, Shape::Diamond, 10.0, Style::fill(Token::Yellow).outlined(Token::Ink, 1.75));
}

/// The data of the chart.
pub struct Chart<'a> {
    /// The parameters.
    pub params: &'a Params,
    /// The designs.
    pub designs: &'a Designs,
    /// The values of the user's design on the two axes, as far as they are known.
    pub own: [Option<f64>; 2],
    /// True to add the products, the secondary bounds and the designs that are not linearizable.
    pub is_detailed: bool,
}

impl Chart<'_> {
    /// Draws the chart.
    pub fn draw(&self, area: Rect, scene: &mut Scene) {
        let axes = [self.params.set.x, self.params.set.y];
        let promised = self.params.set.store.is_linearizable();
        let shows_all =
            self.is_detailed || !self.designs.own().map_or(promised, |it| it.linearizable);
        let frontier = self.designs.frontier(axes, true);
        let ends = [0, 1].map(|at| self.axis_end(axes[at], self.own[at], &frontier));
        let mut canvas = Canvas { chart: self, plot: Plot::new(area), axes, ends, scene };
        canvas.draw_axes();
        let label = "Each grey dot is a simulated design that is not on the frontier";
        canvas.add_hit(FrontierTarget::Designs, label, canvas.plot.rect, "design");
        let impossible = canvas.draw_impossible();
        let mut dots = Vec::new();
        for one in self.designs.measured().filter(|one| shows_all || one.linearizable) {
            if canvas.is_visible(one) {
                let radius = if self.designs.count() > 500 { 2.0 } else { 3.0 };
                canvas.scene.circle(canvas.place(one), radius, DOMINATED);
                dots.push(Rect::around(canvas.place(one), radius, radius));
            }
        }
        let mut lines = vec![(canvas.draw_frontier(&frontier, Token::Blue), Token::Blue)];
        if shows_all {
            let all = self.designs.frontier(axes, false);
            lines.push((canvas.draw_frontier(&all, Token::Green), Token::Green));
        }
        if let Some((text, edge)) = impossible {
            canvas.label_impossible(text, edge);
        }
        canvas.plot.has_plates = true;
        if self.is_detailed {
            canvas.draw_products();
        }
        canvas.draw_own(&dots);
        canvas.label_regions(&lines);
    }

    /// Returns the end of an axis. Until all designs are measured, it depends only on the user's
    /// design and the network, so that the chart does not move.
    fn axis_end(&self, axis: Axis, own: Option<f64>, frontier: &[&Measurement]) -> f64 {
        if axis.is_configured() {
            return 112.0;
        }
        let floor = if axis.is_time() { 2.5 * least(self.params) } else { 0.0 };
        let mut end = floor.max(1.3 * own.unwrap_or(0.0)).max(4.0);
        if self.designs.progress().is_none() {
            end = frontier.iter().fold(end, |end, one| end.max(1.15 * one.value(axis)));
        }
        if self.is_detailed {
            end = self
                .designs
                .named()
                .fold(1.5 * end, |end, (_, one)| end.max(1.1 * one.value(axis)));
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
}

impl Canvas<'_> {
    fn point(&self, [x, y]: [f64; 2]) -> Point {
        self.plot.point(x / self.ends[0], y / self.ends[1])
    }

    fn place(&self, one: &Measurement) -> Point {
        self.point(self.axes.map(|axis| one.value(axis)))
    }

    fn is_visible(&self, one: &Measurement) -> bool {
        (0..2).all(|at| one.value(self.axes[at]) <= self.ends[at])
    }

    fn add_hit(&mut self, target: FrontierTarget, label: &str, rect: Rect, symbol: &'static str) {
        self.scene.add_hit(Hit::pointer_only(target, label, rect).symbol(symbol));
    }

    /// Makes a design selectable, and keeps labels clear of it. Returns its position.
    fn add_design(&mut self, one: &Measurement, name: &str, symbol: &'static str) -> Point {
        let (at, Chart { params, designs, .. }) = (self.place(one), self.chart);
        let [x, y] =
            self.axes.map(|axis| format!("{} {} {}", axis.label(), one.text(axis), axis.unit()));
        let label = format!("{name}: {}: {x}, {y}", one.plan.in_words(&params.told.sites().matrix));
        let target = match symbol {
            "yours" => FrontierTarget::Yours,
            _ => FrontierTarget::Design(designs.number(one)),
        };
        let rect = Rect::around(at, 8.0, 8.0);
        self.scene.add_hit(Hit::new(target, label, rect).symbol(symbol));
        self.plot.taken.push(rect);
        at
    }

    fn has_values(&self, axis: Axis) -> bool {
        self.chart.designs.own().is_none_or(|own| own.known(axis).is_some())
    }

    fn draw_axes(&mut self) {
        let [x, y] = self.axes.map(|axis| {
            let mut title = match self.has_values(axis) {
                true => axis.title(),
                false => format!("{}: no such requests", axis.label()),
            };
            title[..1].make_ascii_uppercase();
            title
        });
        self.plot.draw_axes(self.scene, &x, &y);
        for (at, end) in self.ends.into_iter().enumerate() {
            let mut step = 1.0;
            for factor in [2.0, 2.5, 2.0].into_iter().cycle() {
                if step * 6.0 >= end {
                    break;
                }
                step *= factor;
            }
            let count = if self.has_values(self.axes[at]) { (end / step) as u32 + 1 } else { 0 };
            for value in (0..count).map(|index| f64::from(index) * step) {
                self.plot.draw_tick(self.scene, at == 0, value / end, format_short(value));
            }
        }
    }

    /// Shades the impossible regions. Returns the label of the main region and the middle of its
    /// edge.
    fn draw_impossible(&mut self) -> Option<(&'static str, Point)> {
        if !self.axes.iter().all(|axis| self.has_values(*axis)) {
            return None;
        }
        let bounds = impossible_regions(self.chart.params, self.ends);
        for bound in bounds.iter().take(if self.chart.is_detailed { 3 } else { 1 }) {
            let corners: Vec<Point> = bound.corners.iter().map(|it| self.point(*it)).collect();
            self.scene.path().polyline(corners.iter().copied()).close().draw(IMPOSSIBLE);
            // The hit region is the largest rectangle between the origin and the region's edge.
            let mut far = corners[1].lerp(corners[2], 0.5);
            if let [_, _, _, inner, top, _] = corners[..] {
                far = if inner.x > corners[0].x { top } else { corners[2] };
            }
            let rect = Rect::new(corners[0].x, far.y, far.x - corners[0].x, corners[0].y - far.y);
            self.add_hit(bound.target, bound.statement, rect, "proved");
        }
        let main = bounds.first()?;
        let corners: Vec<Point> = main.corners.iter().map(|it| self.point(*it)).collect();
        let edge = match corners[..] {
            [_, _, _, inner, top, _] if inner.x > corners[0].x => [inner, top],
            [_, _, right, inner, ..] => [right, inner],
            _ => [corners[1], corners[2]],
        };
        self.plot.draw_line(self.scene, &edge, Style::stroke(Token::Red, 2.0));
        Some((main.label, edge[0].lerp(edge[1], 0.5)))
    }

    /// Labels the impossible region inside if it is large, and beside it otherwise.
    fn label_impossible(&mut self, text: &str, edge: Point) {
        let origin = self.plot.point(0.0, 0.0);
        let middle = origin.lerp(edge, 0.6);
        if self.axes.iter().all(|axis| axis.is_time()) && self.plot.rect.w > 480.0 {
            return self.label_latency_bound(edge);
        }
        if edge.x - origin.x > 130.0 && origin.y - edge.y > 50.0 {
            self.plot.draw_label(self.scene, (text, Token::Red), &[middle], Point::new(0.0, 1.0));
            return;
        }
        let is_short = self.axes.iter().all(|axis| axis.is_time());
        let text = (if is_short { "Impossible if linearizable" } else { text }, Token::Red);
        // The label stays above a frontier that runs along the x axis.
        let lift = if self.chart.is_detailed { 30.0 } else { 12.0 };
        let foot = Point::new(2.0 * edge.x - origin.x, origin.y - lift);
        let anchors = [0.0, 30.0, 60.0].map(|right| foot.offset(right, 0.0));
        self.plot.draw_label(self.scene, text, &anchors, Point::new(4.0, 0.0));
    }

    /// Names the theorem behind the red triangle, beside the middle of its `edge`.
    fn label_latency_bound(&mut self, edge: Point) {
        let origin = self.plot.point(0.0, 0.0);
        let (width, height) = (edge.x - origin.x, origin.y - edge.y);
        let is_large = width > 90.0 && height > 30.0;
        if is_large {
            let (at, style) = (origin.offset(12.0, -0.5 * height), self.plot.text.bold());
            first_fit(self.scene, self.plot.rect, at, &["Impossible"], style.token(Token::Red));
        }
        let title =
            if is_large { "Lipton–Sandberg bound" } else { "Impossible (Lipton–Sandberg)" };
        let sum = least(self.chart.params).floor();
        let text = format!("{title}\nif linearizable, read + write ≥ {sum} ms");
        let anchors = [0.45, 0.7, 1.0].map(|by| edge.offset(by * width, by * height - 28.0));
        self.plot.draw_label(self.scene, (&text, Token::Red), &anchors, Point::new(2.0, 0.0));
    }

    /// Draws a frontier as a staircase, and tints the region that the linearizable one dominates.
    /// Returns the corners of the staircase.
    fn draw_frontier(&mut self, designs: &[&Measurement], token: Token) -> Vec<Point> {
        let rect = self.plot.rect;
        let (mut line, mut y) = (Vec::new(), rect.y);
        for at in designs.iter().map(|one| self.place(one)) {
            line.extend([Point::new(at.x, y), at]);
            y = at.y;
        }
        if line.is_empty() {
            return line;
        }
        line.push(Point::new(rect.right(), y));
        let mut style = Style::stroke(token, 3.0);
        if token == Token::Blue {
            let outline = self.scene.path().polyline(line.iter().copied());
            outline.line_to(Point::new(rect.right(), rect.y)).close().draw(DOMINATED.alpha(28));
        } else {
            style = style.dashed();
        }
        self.plot.draw_line(self.scene, &line, style);
        for one in designs {
            if self.is_visible(one) {
                let at = self.add_design(one, "On the frontier", "unbeaten");
                self.scene.circle(at, 5.5, Style::fill(token));
            }
        }
        line
    }

    /// Draws the user's design, and an arrow to a better one. Its label avoids `dots` if it can.
    fn draw_own(&mut self, dots: &[Rect]) {
        let Chart { params, designs, own, .. } = self.chart;
        if *own == [None; 2] {
            return;
        }
        let at = self.point(own.map(|value| value.unwrap_or(0.0)));
        self.plot.taken.push(Rect::around(at, 11.0, 11.0));
        let matrix = &params.told.sites().matrix;
        if let Some((own, (better, _))) = designs.own().zip(designs.better(self.axes)) {
            let to = self.add_design(better, "Better than yours", "better");
            if at.distance(to) > 28.0 {
                let tip = to.toward(at, 10.0);
                self.plot.draw_line(self.scene, &[at, tip.toward(at, 6.0)], RING);
                self.scene.arrow_head(at, tip, 6.0, Style::fill(Token::Ink));
            }
            let mut text = format!("A better design\n{}", better.plan.advice(&own.plan, matrix));
            if self.plot.rect.w <= 480.0 {
                text = text.replace("'s replica", "");
            }
            let toward = Point::new(-28.0, 0.0);
            self.plot.draw_callout(self.scene, (&text, Token::Ink), to, toward);
            self.scene.circle(to, 8.0, RING);
        }
        let text = match designs.own() {
            Some(own) => {
                self.add_design(own, "Your design", "yours");
                let leader = &matrix.regions()[own.plan.regions[0]].name;
                match own.plan.store.leads() {
                    true => format!("Your design\nleader in {leader}"),
                    false => "Your design\nno leader".to_owned(),
                }
            }
            None => {
                let rect = Rect::around(at, 10.0, 10.0);
                self.add_hit(FrontierTarget::Yours, "Your design, in the main run", rect, "yours");
                "Your design\nin the main run".to_owned()
            }
        };
        let first = self.plot.taken.len();
        self.plot.taken.extend(dots);
        self.plot.has_plates = false;
        let place = [14.0, 30.0, 45.0, 60.0].into_iter().find_map(|reach| {
            self.plot.draw_label(self.scene, (&text, Token::Ink), &[at], Point::new(reach, reach))
        });
        self.plot.taken.drain(first..first + dots.len());
        self.plot.has_plates = true;
        if let Some(place) = place {
            self.plot.draw_line(
                self.scene,
                &[at, place.nearest(at)],
                Style::stroke(Token::Muted, 1.25),
            );
        } else {
            self.plot.draw_callout(self.scene, (&text, Token::Ink), at, Point::new(20.0, 0.0));
        }
        draw_own(self.scene, at);
    }

    /// Labels the frontiers and the regions on both sides of them, or shows the progress.
    fn label_regions(&mut self, lines: &[(Vec<Point>, Token)]) {
        let (designs, is_wide) = (self.chart.designs, self.plot.rect.w > 480.0);
        let top_left = [self.plot.point(0.0, 1.0)];
        if let Some(percent) = designs.progress() {
            let text = format!("Measuring: {percent} %");
            self.plot.draw_label(self.scene, (&text, Token::Ink), &top_left, Point::new(6.0, 6.0));
        }
        for (line, token) in lines {
            if let ([first, second, ..], [.., corner, last]) = (&line[..], &line[..]) {
                self.label_frontier([*first, *second, *corner, *last], *token, lines.len());
            }
        }
        let (bounds, style) = (self.scene.bounds(), self.plot.text);
        if let Some(top) = lines[0].0.first() {
            let at = self.plot.point(1.0, 1.0).offset(0.0, -0.9 * style.font.size);
            let texts = ["Dominated: each grey dot is beaten by another design", "Dominated"];
            let above = Rect { x: top.x, w: bounds.right() - top.x, ..bounds };
            first_fit(self.scene, above, at, &texts, style.bold().muted().end());
            if lines.len() == 1 && designs.progress().is_none() {
                self.label_gap(top.x);
            }
        }
        if is_wide {
            let at = self.plot.point(1.0, 0.0).offset(0.0, 2.64 * style.font.size);
            first_fit(
                self.scene,
                bounds,
                at,
                &["Lower is better on both axes"],
                style.muted().end(),
            );
        }
    }

    /// Labels the space between the latency bound and the frontier, which starts at `right`.
    fn label_gap(&mut self, right: f32) {
        let rect = self.plot.rect;
        let text = match right - rect.x {
            _ if !self.axes.iter().all(|axis| axis.is_time()) => return,
            240.0.. => "Not ruled out by the bound\nbut no design was found here",
            105.0.. => "Not ruled out\nbut none found",
            _ => return,
        };
        let at = Point::new(rect.x.midpoint(right), rect.y + rect.h * 0.2);
        self.plot.draw_label(self.scene, (text, Token::Muted), &[at], Point::new(0.0, 1.0));
    }

    /// Labels one of `count` frontiers along its first or last segment.
    fn label_frontier(&mut self, [a, b, c, d]: [Point; 4], token: Token, count: usize) {
        let text = match (token, count) {
            (Token::Green, _) => "Frontier of all designs",
            (_, 1) if self.plot.rect.w > 480.0 => "Frontier\nbest linearizable designs found",
            (_, 1) => "Frontier",
            _ => "Linearizable frontier",
        };
        let token = if token == Token::Green { Token::Ink } else { token };
        let anchors = [c.lerp(d, 0.7), c.lerp(d, 0.85), a.lerp(b, 0.3), a.lerp(b, 0.7)];
        self.plot.draw_label(self.scene, (text, token), &anchors, Point::new(0.0, 5.0));
    }

    /// Draws the designs that are modelled on real products.
    fn draw_products(&mut self) {
        for (name, one) in self.chart.designs.named() {
            if self.is_visible(one) {
                let at = self.add_design(one, &format!("A design {name}"), "named");
                self.plot.draw_callout(self.scene, (name, Token::Ink), at, Point::new(0.0, -14.0));
                self.scene.mark(at, Shape::Triangle, 7.0, HOLLOW);
            }
        }
    }
}
