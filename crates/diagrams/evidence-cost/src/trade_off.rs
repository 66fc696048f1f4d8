//! Draws the chart of the yearly cost against the lifetime. The cost of downtime is stacked on
//! that of messages, so their U-shaped sum is the upper edge.
//!
//! *Evidence* is a sign that a node is alive, and is trusted for one *lifetime*. The curves
//! interpolate between a few measured lifetimes. One point marks the cheapest lifetime, and the
//! user can drag another, which marks the selected lifetime. The strip above the chart plays that
//! lifetime's run, and the chart emphasizes the cost of the present event.

use super::costs::{self, Cost, Costs, dollars};
use super::finding::CostOutcome;
use super::params::{EvidenceKind, Params};
use super::target::CostTarget;
use diagram_kit::parts::text::attributes;
use diagram_kit::plot::Plot;
use i18n::tr;
use machine::Time;
use scene::chart::Axis;
use scene::metrics::text_width;
use scene::{Color, Hit, Point, Rect, Scene, Shape, Style, TextStyle, number};

/// The range of the lifetime slider, in seconds.
const SHORTEST: f64 = 0.1;
const LONGEST: f64 = 30.0;
/// The number of segments in a curve.
const SEGMENTS: u32 = 192;
/// The number of segments within which a cliff falls through half of the plot.
const CLIFF_SEGMENTS: usize = 8;
/// The distance from the draggable point within which a drag can start, in pixels.
const GRAB_RADIUS: f32 = 18.0;
/// The room for the dollar signs on the y axis.
const CURRENCY_WIDTH: f32 = 8.0;
/// The plot width above which the selected point has its label at its side.
const WIDE_PLOT: f32 = 480.0;
/// The distances at which a callout is tried, as multiples of its preferred offset.
const DISTANCES: [f32; 4] = [1.0, 2.2, 4.0, 6.0];
/// The plot height below which the names of the costs are above the plot.
const LOW_PLOT: f32 = 150.0;
/// The factor by which rounding may put a lifetime outside the measured range.
const ROUNDING_TOLERANCE: f64 = 1.001;

/// Draws the mark of the selected lifetime, which extends `size` pixels from `at`.
pub fn draw_selected(scene: &mut Scene, at: Point, size: f32) {
    scene.mark(at, Shape::Diamond, size, Style::fill(Color::Yellow).outlined(Color::Ink, 1.75));
}

/// Draws the mark of the cheapest lifetime.
pub fn draw_cheapest(scene: &mut Scene, at: Point) {
    scene.circle(at, 7.0, Style::fill(Color::Green).outlined(Color::Ink, 1.5));
}

/// Draws the tip of a curve that comes from `from`, and leaves the plot at `end`.
fn draw_open_end(scene: &mut Scene, from: Point, end: Point) {
    let base = end.lerp(from, 6.0 / end.distance(from).max(0.1));
    let (dx, dy) = (end.x - base.x, end.y - base.y);
    let corners = [base.offset(dy, -dx), end.offset(dx, dy), base.offset(-dy, dx)];
    scene.path().polyline(corners).close().draw(Style::fill(Color::Ink));
}

/// The position of the draggable point, and the scale that converts a drag into a lifetime.
pub struct DragHandle {
    at: Point,
    /// The x coordinate of a lifetime of 1 s.
    one_second_x: f32,
    /// The width of a factor of ten.
    decade_width: f32,
}

impl DragHandle {
    /// Returns the lifetime at the end of a drag, to two digits, if the drag starts at the point.
    pub fn dragged(&self, trail: &[Point]) -> Option<Time> {
        let (from, to) = (trail.first()?, trail.last()?);
        let decades = f64::from((to.x - self.one_second_x) / self.decade_width);
        let lifetime = libm::pow(10.0, decades).clamp(SHORTEST, LONGEST);
        (self.at.distance(*from) <= GRAB_RADIUS)
            .then(|| Time::us(costs::rounded(lifetime * 1e6).0 as u64))
    }
}

/// Draws the chart, and returns its draggable point. `shares` has the parts of the renewals and of
/// the wait that the playhead has passed.
pub fn draw(
    params: &Params,
    costs: &Costs,
    shares: [f32; 2],
    area: Rect,
    scene: &mut Scene,
) -> DragHandle {
    // The strip shows the two costs themselves.
    let has_prices = scene.panes.len() == 1 && area.h > LOW_PLOT + 100.0;
    let footer_height = if has_prices { 21.0 } else { 0.0 };
    let (area, footer) = area.split_top((area.h - footer_height).max(0.0));
    let mut chart = Chart::new(params, costs, area.split_left(CURRENCY_WIDTH).1);
    if has_prices {
        chart.draw_prices(scene, footer.inset(8.0, 2.0));
    }
    let curves = chart.draw_curves(scene, shares);
    chart.draw_axes(scene);
    let at = chart.draw_points(scene);
    chart.label_curves(scene, &curves);
    if costs.selected(params).usable {
        chart.label_unusable(scene);
    }
    chart.draw_column(scene, shares);
    // On the y axis, a smaller mark stays clear of the labels.
    draw_selected(scene, at, if at.x < chart.plot.rect.x + 4.0 { 6.0 } else { 9.0 });
    let [one_second_x, ten_seconds_x] = [1.0, 10.0].map(|lifetime| chart.point(lifetime, 0.0).x);
    DragHandle { at, one_second_x, decade_width: ten_seconds_x - one_second_x }
}

/// The chart of the selected kind of evidence.
struct Chart<'a> {
    params: &'a Params,
    costs: &'a Costs,
    plot: Plot,
    /// Each usable lifetime in seconds, with the yearly cost of its messages and of its downtime.
    measured: Vec<(f64, [f64; 2])>,
    /// The x axis, in seconds.
    lifetimes: Axis,
    /// The end of the y axis, in dollars.
    cost_max: f64,
}

impl<'a> Chart<'a> {
    fn new(params: &'a Params, costs: &'a Costs, area: Rect) -> Self {
        let longest = LONGEST.max(params.lifetime.as_s_f64());
        let mut lifetimes = costs::lifetimes(params);
        let best = costs.cheapest(params, params.kind).map(|(_, best)| best.lifetime);
        lifetimes.extend(
            best.filter(|lifetime| lifetime.as_s_f64() <= longest && !lifetimes.contains(lifetime)),
        );
        machine::sort(&mut lifetimes);
        let measurements =
            lifetimes.into_iter().map(|lifetime| costs.get(params, params.kind, lifetime));
        let totals = measurements.clone().filter_map(|cost| cost.total(params));
        let lowest_total = totals.reduce(f64::min).unwrap_or(1.0);
        let measured = measurements.filter_map(|cost| {
            let [_, downtime] = cost.yearly(params)?;
            Some((cost.lifetime.as_s_f64(), [cost.message_cost(params), downtime]))
        });
        let measured = measured.collect();
        let selected_total = costs.selected(params).total(params).unwrap_or(0.0);
        // The axis has four round steps, and shows the bottom of the U and the selected point.
        let step = (3.0 * lowest_total).max(1.15 * selected_total) / 4.0;
        let power = libm::pow(10.0, libm::floor(libm::log10(step)));
        let leading_digit =
            [1.0, 2.0, 3.0, 4.0, 5.0].into_iter().find(|digit| digit * power >= step);
        let cost_max = 4.0 * power * leading_digit.unwrap_or(10.0);
        let lifetimes = Axis::log_window((SHORTEST, longest), 0);
        Self { params, costs, plot: Plot::new(area), measured, lifetimes, cost_max }
    }

    fn point(&self, lifetime: f64, cost: f64) -> Point {
        self.plot.point(self.lifetimes.share(lifetime), cost / self.cost_max)
    }

    /// Returns the cost of false suspicions, which falls too abruptly to be interpolated.
    fn suspicion_cost(&self, lifetime: f64) -> f64 {
        let lifetime = Time::us(libm::round(lifetime * 1e6) as u64);
        Cost { lifetime, ..self.costs.selected(self.params) }.suspicion_cost(self.params)
    }

    /// Returns both costs at a lifetime, by a power law between the two nearest measurements.
    fn interpolate(&self, lifetime: f64) -> Option<[f64; 2]> {
        let (from, to, from_costs, to_costs) = self.measured.windows(2).find_map(|pair| {
            let ((from, from_costs), (to, to_costs)) = (pair[0], pair[1]);
            let is_between =
                from <= lifetime * ROUNDING_TOLERANCE && lifetime <= to * ROUNDING_TOLERANCE;
            is_between.then_some((from, to, from_costs, to_costs))
        })?;
        let fraction = libm::log(lifetime / from) / libm::log(to / from);
        Some([0, 1].map(|index| {
            libm::pow(from_costs[index], 1.0 - fraction) * libm::pow(to_costs[index], fraction)
        }))
    }

    fn draw_axes(&self, scene: &mut Scene) {
        self.plot.draw_axes(scene, self.params.kind.axis_title(), tr!("Total cost per year"));
        for lifetime in costs::STANDARD_LIFETIMES.map(Time::as_s_f64) {
            let label = format!("{} s", scene::chart::format_short(lifetime));
            self.plot.draw_tick(scene, true, self.lifetimes.share(lifetime), label);
        }
        for share in [0.0, 0.25, 0.5, 0.75, 1.0] {
            let amount = |unit: f64| scene::chart::format_short(share * self.cost_max / unit);
            let label = match self.cost_max {
                ..1e4 => format!("${}", amount(1.0)),
                ..1e6 => tr!("thousands of dollars" => "${amount}k", amount = amount(1e3)),
                _ => tr!("millions of dollars" => "${amount}M", amount = amount(1e6)),
            };
            self.plot.draw_tick(scene, false, share, label);
        }
    }

    /// States the prices and the crash rate.
    fn draw_prices(&self, scene: &mut Scene, room: Rect) {
        let Params { crashes, downtime_price, message_price, .. } = *self.params;
        let messages = tr!("${message_price} per million messages");
        let downtime = tr!("${downtime_price} per minute of downtime");
        let crashes = tr!("{count} crash a year" | "{count} crashes a year" % crashes);
        let most = attributes(&[&downtime, &crashes]);
        let prices = attributes(&[&messages, &most]);
        let style = TextStyle::new(13.0).muted().middle();
        scene.fit_text(room, &[&prices, &most, &downtime], style);
    }

    /// Stacks the two costs of the selected lifetime below its point, each up to its share. The
    /// column is left out where it would cover a label.
    fn draw_column(&self, scene: &mut Scene, shares: [f32; 2]) {
        let Some(parts) = self.costs.selected(self.params).yearly(self.params) else { return };
        let bar = |from: f64, height: f64| {
            let [foot, top] =
                [from, from + height].map(|it| self.point(self.params.lifetime.as_s_f64(), it));
            Rect::new(top.x - 4.0, top.y, 8.0, foot.y - top.y)
        };
        let whole = bar(0.0, parts[0] + parts[1]);
        let mut pieces = (0..=(whole.h / 8.0) as u16).map(|it| Rect {
            y: whole.y + 8.0 * f32::from(it),
            h: 1.0,
            ..whole
        });
        if pieces.all(|piece| scene::label::is_free(scene, piece)) {
            for (index, from, color) in [(0, 0.0, Color::Blue), (1, parts[0], Color::Red)] {
                scene.rect(
                    bar(from, parts[index] * f64::from(shares[index])),
                    0.0,
                    Style::fill(color),
                );
            }
        }
    }

    /// Draws the cost of messages, and the cost of downtime on top of it. Returns the visible
    /// points of the upper edge of each. A cost is darker while its share of the run plays.
    fn draw_curves(&mut self, scene: &mut Scene, shares: [f32; 2]) -> [Vec<Point>; 2] {
        let mut curves = [const { Vec::new() }; 2];
        let (Some(&(first, _)), Some(&(last, _))) = (self.measured.first(), self.measured.last())
        else {
            return curves;
        };
        let sample = |step| {
            let lifetime = first * libm::pow(last / first, f64::from(step) / f64::from(SEGMENTS));
            let [messages, downtime] = self.interpolate(lifetime)?;
            let renewals = messages + self.suspicion_cost(lifetime);
            Some((lifetime, [renewals, renewals + downtime]))
        };
        let samples = self.costs.curve(self.params, || (0..=SEGMENTS).filter_map(sample).collect());
        for &(lifetime, edges) in samples.iter() {
            for (curve, cost) in curves.iter_mut().zip(edges) {
                curve.push(self.point(lifetime, cost));
            }
        }
        let (blue, red) = match shares.map(|share| share < 1.0) {
            [true, _] => (84, 14),
            [false, true] => (30, 56),
            [false, false] => (56, 26),
        };
        let [messages, total] = &curves;
        let base = [last, first].map(|lifetime| self.point(lifetime, 0.0));
        let below = messages.iter().copied().chain(base);
        scene.path().polyline(below).close().draw(Style::fill(Color::Blue).alpha(blue));
        let between = total.iter().chain(messages.iter().rev()).copied();
        scene.path().polyline(between).close().draw(Style::fill(Color::Red).alpha(red));
        let styles = [Style::stroke(Color::Blue, 1.25), Style::stroke(Color::Ink, 3.0)];
        for (curve, style) in curves.iter_mut().zip(styles) {
            // Costs beyond the y axis are clamped to the top edge. The line keeps only one such
            // point at each end, so that it reaches the edge but does not run along it.
            let is_inside = |at: &Point| at.y > self.plot.rect.y + 0.01;
            let start = curve.iter().position(is_inside).unwrap_or(0).saturating_sub(1);
            let end =
                curve.iter().rposition(is_inside).map_or(0, |index| (index + 2).min(curve.len()));
            *curve = curve[start..end].to_vec();
            self.plot.draw_line(scene, curve, style);
        }
        if let [first, _, second, .., before, _, last] = curves[1][..] {
            for (from, end) in [(second, first), (before, last)] {
                if end.y <= self.plot.rect.y + 0.01 {
                    draw_open_end(scene, from, end);
                }
            }
        }
        curves
    }

    /// Marks the cheapest lifetime and labels the selected one, whose position it returns.
    fn draw_points(&mut self, scene: &mut Scene) -> Point {
        let (params, selected) = (self.params, self.costs.selected(self.params));
        let total = selected.total(params);
        // A lifetime without a cost is drawn at half height, where it can still be dragged.
        let at = self.point(selected.lifetime.as_s_f64(), total.unwrap_or(self.cost_max / 2.0));
        self.plot.occupied.push(Rect::around(at, 11.0, 11.0));
        if let Some((_, best)) = self.costs.cheapest(params, params.kind) {
            self.draw_minimum(scene, best);
        }
        let note = CostOutcome::of(params, self.costs).label();
        let lifetime = number::duration(selected.lifetime.as_us());
        let title = tr!("Current: {lifetime}");
        let rise = if self.plot.rect.w > WIDE_PLOT { -2.0 } else { -14.0 };
        let text = format!("{title}\n{note}");
        let callout_offset = if at.x > self.plot.rect.center().x { -18.0 } else { 18.0 };
        let toward = Point::new(callout_offset, rise);
        let short = format!("{lifetime}\n{note}");
        // The label covers the column of costs below the point only if it has no other room nearby.
        let column = Rect::new(at.x - 5.0, at.y, 10.0, self.plot.rect.bottom() - at.y);
        let reserved = self.plot.occupied.len();
        self.plot.occupied.push(column);
        let nearby = &DISTANCES[..if self.plot.rect.w > WIDE_PLOT { DISTANCES.len() } else { 2 }];
        let fits = |it: &&String| self.try_callout(scene, (it, Color::Ink), at, toward, nearby);
        if ![&text, &short].iter().any(fits) {
            self.plot.occupied.truncate(reserved);
            self.draw_callout(scene, (&short, Color::Ink), at, toward);
        }
        let label = tr!("Selected lifetime: {details}", details = selected.description());
        let hit = Hit::new(CostTarget::Selected, label, Rect::around(at, 11.0, 11.0));
        scene.add_hit(hit.symbol("yours"));
        at
    }

    /// Marks the cheapest lifetime.
    fn draw_minimum(&mut self, scene: &mut Scene, best: Cost) {
        let (lifetime, Some(cost)) = (best.lifetime.as_s_f64(), best.total(self.params)) else {
            return;
        };
        let seconds = costs::format_rounded(lifetime);
        let title = tr!("Cheapest: {seconds} s");
        if lifetime > self.lifetimes.range().end {
            let text = format!("{title}\n{}", tr!("beyond this axis"));
            let at = self.point(lifetime, cost);
            self.draw_callout(scene, (&text, Color::Ink), at, Point::new(0.0, -10.0));
            return;
        }
        let at = self.point(lifetime, cost);
        let foot = Point::new(at.x, self.plot.rect.bottom());
        self.plot.draw_line(scene, &[at, foot], Style::stroke(Color::Muted, 1.25).dashed());
        let price = dollars(cost);
        let mut text = format!("{title}\n{}", tr!("about {cost}", cost = price));
        if lifetime <= SHORTEST {
            text = format!("{text}\n{}", tr!("shortest lifetime tried"));
        }
        let up = Point::new(0.0, -22.0);
        if !self.try_callout(scene, (&text, Color::Ink), at, up, &DISTANCES) {
            self.draw_callout(scene, (&format!("{seconds} s"), Color::Ink), at, up);
        }
        draw_cheapest(scene, at);
        let label = tr!("Cheapest: {seconds} s, about {price} a year");
        let hit = Hit::new(CostTarget::Cheapest, label, Rect::around(at, 9.0, 9.0));
        scene.add_hit(hit.symbol("cheapest"));
    }

    /// Explains why the curves leave out the shortest lifetimes, if they do.
    fn label_unusable(&mut self, scene: &mut Scene) {
        let is_unusable =
            |lifetime: &Time| !self.costs.get(self.params, self.params.kind, *lifetime).usable;
        if let Some(lifetime) = costs::STANDARD_LIFETIMES.into_iter().rfind(is_unusable) {
            let seconds = scene::chart::format_short(lifetime.as_s_f64());
            let text = tr!("{seconds} s and less\ntoo short for this latency");
            let anchors = [0.7, 0.9, 0.5].map(|height| self.plot.point(0.0, height));
            let mut fits = |text| {
                self.plot
                    .draw_label(scene, (text, Color::Muted), &anchors, Point::new(6.0, 0.0))
                    .is_some()
            };
            if !fits(&text) && !fits(tr!("too short")) {
                scene.report_dropped(&[&text]);
            }
        }
    }

    /// Labels each cost in the area under its curve, or with a callout if that area is too low.
    fn label_curves(&mut self, scene: &mut Scene, [messages, total]: &[Vec<Point>; 2]) {
        let rect = self.plot.rect;
        let has_suspicion_cost = self.costs.selected(self.params).suspicion_cost(self.params) > 0.0
            || self.measured.iter().any(|(lifetime, [messages, _])| {
                *messages < self.cost_max && self.suspicion_cost(*lifetime) > *messages
            });
        let renewals = match has_suspicion_cost {
            false if self.params.kind == EvidenceKind::Lease => tr!("Messages\nto renew and poll"),
            false => tr!("Messages\nfor renewals"),
            true => tr!("False suspicions\nand messages"),
        };
        let crashes = tr!("Downtime\nafter crashes");
        if rect.h < LOW_PLOT || rect.w < 2.0 * LOW_PLOT {
            // The strip names the costs in their colours.
            if scene.pane(super::draw::STAGE.id).is_some() {
                return;
            }
            let renewals =
                if has_suspicion_cost { tr!("Messages, false suspicions") } else { renewals };
            return self.draw_key(scene, [renewals, crashes].map(first_line));
        }
        // Late renewals make the curve start with a cliff, under which no label fits.
        let starts_at_top = messages.first().is_some_and(|start| start.y <= rect.y + 1.0);
        let has_cliff =
            starts_at_top && messages.get(CLIFF_SEGMENTS).is_some_and(|at| at.y > rect.center().y);
        if has_cliff {
            let at = messages[0].offset(0.0, rect.h / 5.0);
            self.draw_callout(scene, (renewals, Color::Blue), at, Point::new(24.0, 0.0));
        }
        // Each label has the high end of its curve, the lower edge of its area there, and the x
        // direction into the plot.
        let labels = [
            ((renewals, Color::Blue), messages.first().filter(|_| !has_cliff), rect.bottom(), 1.0),
            (
                (crashes, Color::Red),
                total.last(),
                messages.last().map_or(rect.bottom(), |it| it.y),
                -1.0,
            ),
        ];
        for ((text, color), end, floor, inward) in labels {
            let Some(end) = end.copied() else { continue };
            // A curve that leaves through the top has its label at the side of the plot.
            let edge =
                if end.y > rect.y + 1.0 { end.x } else { rect.center().x - inward * rect.w / 2.0 };
            let anchors =
                [0.2, 0.15, 0.3].map(|height| Point::new(edge, rect.bottom() - height * rect.h));
            let toward = Point::new(rect.w * 0.025 * inward, 0.0);
            let mut fits =
                |text| self.plot.draw_label(scene, (text, color), &anchors, toward).is_some();
            if floor - end.y <= rect.h / 3.0 || !(fits(text) || fits(first_line(text))) {
                let inside = Point::new(end.x + 4.0 * inward, f32::midpoint(end.y, floor));
                self.draw_callout(scene, (text, color), inside, Point::new(0.0, -40.0));
            }
        }
    }

    /// Names the two costs in their colours, beside the title of the y axis.
    fn draw_key(&self, scene: &mut Scene, [renewals, crashes]: [&str; 2]) {
        let (rect, style) = (self.plot.rect, TextStyle::new(13.0).bold().end());
        // The title starts to the left of the axis.
        let start = rect.x + text_width(tr!("Total cost per year"), self.plot.text.font) - 36.0;
        let room = Rect::new(start, rect.y - 28.0, rect.right() + 18.0 - start, 18.0);
        let red = scene.fit_text(room, &[crashes], style.color(Color::Red));
        let rest = Rect { w: (red.x - room.x - 12.0).max(0.0), ..room };
        scene.fit_text(rest, &[renewals, tr!("Messages")], style.color(Color::Blue));
    }

    /// Draws a label with a line to its mark that crosses no other label. A crowded chart gets only
    /// the label's first line, as a last resort without the line to its mark.
    /// Returns false if nothing fits.
    fn try_callout(
        &mut self,
        scene: &mut Scene,
        (text, color): (&str, Color),
        at: Point,
        toward: Point,
        distances: &[f32],
    ) -> bool {
        let (Point { x, y }, start) = (toward, scene.items.len());
        let around = |far: &f32| {
            [(x, y), (y, -x), (-y, x), (-x, -y)].map(|(x, y)| Point::new(x * far, y * far))
        };
        let offsets: Vec<_> = distances.iter().map(around).collect();
        for text in [text, first_line(text)] {
            for toward in offsets.as_flattened() {
                let Some(rect) = self.plot.draw_label(scene, (text, color), &[at], *toward) else {
                    continue;
                };
                let (label, end) = (scene.items.split_off(start), rect.nearest(at));
                let mut way = (0..=16_u8).map(|step| at.lerp(end, f32::from(step) / 16.0));
                if way.all(|point| scene::label::is_free(scene, Rect::around(point, 1.0, 1.0))) {
                    scene.items.extend(label);
                    self.plot.draw_line(scene, &[at, end], Style::stroke(Color::Muted, 1.25));
                    return true;
                }
                self.plot.occupied.pop();
            }
        }
        let fits = |toward: &Point| {
            self.plot.draw_label(scene, (first_line(text), color), &[at], *toward).is_some()
        };
        offsets.as_flattened().iter().any(fits)
    }

    fn draw_callout(&mut self, scene: &mut Scene, label: (&str, Color), at: Point, toward: Point) {
        if !self.try_callout(scene, label, at, toward, &DISTANCES) {
            scene.report_dropped(&[label.0]);
        }
    }
}

fn first_line(text: &str) -> &str {
    text.lines().next().unwrap_or(text)
}
