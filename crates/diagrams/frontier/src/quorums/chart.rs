//! Draws the 25 designs by the latencies of their read and their write.
//!
//! The latency slider scales all times alike, so the chart keeps its shape. Each region's name
//! therefore has a fixed room, in multiples of the longest latency.

use super::grid::{Design, Grid, Rank};
use super::row::{READ, WRITE};
use super::story::{self, Sizes, Story};
use crate::draw::{BEHIND, DOMINATED, FRONTIER_LINE, IMPOSSIBLE, PREVIOUS, UNBEATEN, USER};
use crate::draw::{staircase, user_name};
use crate::labels::{AXIS_TITLES, FASTER, FRONTIER, GAP, IMPOSSIBLE_RULE, IMPOSSIBLE_ZONE};
use crate::labels::{NO_ANSWER, OWN_DESIGN, POINTS, TRIVIAL};
use crate::params::Params;
use crate::target::FrontierTarget;
use diagram_kit::plot::Plot;
use diagram_kit::summary::{draw_callout, draw_label, draw_wordings};
use figure::Measurement;
use i18n::tr;
use machine::{Ratio, Time};
use scene::chart::Axis;
use scene::layout::LabelRequest;
use scene::metrics::text_width;
use scene::number::duration;
use scene::{Anchor, Color, Hit, Point, Rect, Scene, Shape, Style, TextStyle};
use store_kit::cluster::ClusterReport;
use store_kit::geography::UNSCALED;

/// The style of a design whose quorums do not overlap.
pub const DISJOINT: Style = Style::fill(Color::Surface).outlined(Color::Gray, 1.25);
const AXIS: Style = Style::stroke(Color::Muted, 1.25);
const ARROW: Style = Style::stroke(Color::Blue, 2.0);

/// The width below which the chart has smaller marks, and only its main labels.
const SMALL_WIDTH: f32 = 520.0;
/// The smallest height of a pane that has room for the key to the points.
const KEYED_HEIGHT_MIN: f32 = 260.0;
/// The largest distance from a design at which a click selects it.
const REACH: f32 = 14.0;
/// The shortest distance between two marks that has room for an arrow.
const ARROW_LENGTH_MIN: f32 = 27.0;
const RIGHT: Point = Point::new(1.0, 0.0);
const UP_RIGHT: Point = Point::new(0.6, -0.8);

/// The chart while it is being drawn.
struct Chart<'a> {
    grid: &'a Grid,
    plot: Plot,
    /// The line above the plot, to the right of the vertical axis's title.
    header: Rect,
    /// The longest latency of any design.
    longest: Time,
    /// The ends of the two axes, in multiples of that latency.
    ends: [f64; 2],
    is_small: bool,
    heading: TextStyle,
    note: TextStyle,
    scene: &'a mut Scene,
}

/// Returns true if an author has named an inner point. These are so close that all five get numbers.
pub fn has_key(scene: &Scene) -> bool {
    scene.bounds().h >= KEYED_HEIGHT_MIN && !inner_names(scene).is_empty()
}

fn inner_names(scene: &Scene) -> Vec<String> {
    let names = POINTS[1..4].iter().filter_map(|it| it.renamed(scene));
    names.filter(|it| !it.is_empty()).map(str::to_owned).collect()
}

fn draw_number(scene: &mut Scene, at: Point, number: usize) {
    scene.circle(at, 7.5, UNBEATEN);
    scene.text_middle(at, number.to_string(), TextStyle::new(13.0).bold().middle());
}

/// Draws the key to the frontier's points at the bottom of `area`, and returns the rest.
fn draw_key(area: Rect, columns: usize, scene: &mut Scene) -> Rect {
    let (rows, style) = (POINTS.len().div_ceil(columns), TextStyle::new(13.0));
    let (rest, key) = area.split_top(area.h - 18.0 * rows as f32);
    for (index, label) in POINTS.iter().enumerate() {
        let cell = key.row(index / columns, rows, 0.0).column(index % columns, columns, 2.0);
        let (number, name) = cell.split_left(20.0);
        if draw_label(scene, name, (label, &[]), style).w > 0.0 {
            draw_number(scene, number.center().offset(-1.0, 0.0), index + 1);
        }
    }
    rest
}

/// Draws the chart into `area`, with the user's design as far as `report` has measured it.
pub fn draw(
    params: &Params,
    grid: &Grid,
    report: &ClusterReport<'_>,
    area: Rect,
    scene: &mut Scene,
) {
    let is_small = area.w < SMALL_WIDTH;
    let area = if has_key(scene) { draw_key(area, 3 - usize::from(is_small), scene) } else { area };
    if !has_key(scene) {
        inner_names(scene).iter().for_each(|name| scene.report_dropped(&[name]));
    }
    let left = if is_small { 34.0 } else { 42.0 };
    let plot = Plot::over(Rect::new(area.x + left, area.y + 22.0, area.w - left, area.h - 46.0));
    // The axes grow a little less than the latencies, so that the slider visibly moves the designs.
    let (scale, usual) = (params.values.network.scale as f64, UNSCALED as f64);
    let growth = (scale - usual) / (scale + usual);
    let mut chart = Chart {
        grid,
        plot,
        header: area.split_top(17.0).0,
        longest: grid.designs.iter().map(|it| it.write).fold(Time::us(1), Time::max),
        ends: [1.33 - 0.28 * growth, 1.2 - 0.1 * growth],
        is_small,
        heading: TextStyle::new(if is_small { 14.0 } else { 17.0 }).bold().middle(),
        note: TextStyle::new(if is_small { 13.0 } else { 14.0 }).muted().middle(),
        scene,
    };
    let own = grid.design(Sizes::of(&params.values));
    chart.draw_regions();
    chart.draw_axes();
    chart.name_regions();
    chart.draw_designs();
    chart.name_ends();
    chart.draw_own(&own, params, report);
}

impl Chart<'_> {
    /// Returns the point of two latencies, in multiples of the longest. It stays inside the plot.
    fn at(&self, read: f64, write: f64) -> Point {
        self.plot.point(read / self.ends[0], write / self.ends[1])
    }

    fn point(&self, read: Time, write: Time) -> Point {
        let [read, write] = [read, write].map(|it| it.as_ms_f64() / self.longest.as_ms_f64());
        self.at(read, write)
    }

    fn position(&self, design: &Design) -> Point {
        self.point(design.read, design.write)
    }

    fn room(&self, (left, right): (f64, f64), (bottom, top): (f64, f64)) -> Rect {
        let (from, to) = (self.at(left, top), self.at(right, bottom));
        Rect::new(from.x, from.y, to.x - from.x, to.y - from.y)
    }

    fn corner(&self) -> [Point; 3] {
        let (zero, bound) = (Time::ZERO, self.grid.bound);
        [(zero, zero), (bound, zero), (zero, bound)].map(|(read, write)| self.point(read, write))
    }

    /// Draws the red corner, and the staircase with the green region behind it.
    fn draw_regions(&mut self) {
        let corner = self.corner();
        self.scene.path().polyline(corner).close().draw(IMPOSSIBLE);
        self.plot.draw_line(self.scene, &corner[1..], Style::stroke(Color::Red, 1.5));
        let points = Vec::from_iter(self.grid.frontier().map(|it| self.position(it)));
        let steps = staircase(self.scene, self.plot.rect, &points, Some(BEHIND));
        self.plot.draw_line(self.scene, &steps[1..steps.len() - 1], FRONTIER_LINE);
    }

    /// Draws the axes. The title of the horizontal axis shares its line with the ticks.
    fn draw_axes(&mut self) {
        let (rect, style) = (self.plot.rect, self.note.anchor(Anchor::Start));
        let corners = [(0.0, 1.0), (0.0, 0.0), (1.0, 0.0)].map(|(x, y)| self.plot.point(x, y));
        self.scene.path().polyline(corners).draw(AXIS);
        let title = draw_label(
            self.scene,
            self.header.split_left(self.header.w / 2.0).0,
            (&AXIS_TITLES[1], &[]),
            style,
        );
        self.header = self.header.split_left(title.w + 8.0).1;
        let room = Rect::new(rect.center().x, rect.bottom() + 6.0, rect.w / 2.0, 18.0);
        let title_x =
            rect.right() - draw_label(self.scene, room, (&AXIS_TITLES[0], &[]), style.end()).w;
        for (is_x, end) in [(true, self.ends[0]), (false, self.ends[1])] {
            let axis = Axis::window("", (0.0, end * self.longest.as_ms_f64()), 5);
            for tick in axis.ticks() {
                let share = axis.share(tick.value);
                let is_clear = match is_x {
                    true => self.plot.point(share, 0.0).x + 14.0 < title_x,
                    false => share < 0.97,
                };
                if is_clear {
                    self.plot.draw_tick(self.scene, is_x, share, tick.label.clone());
                }
            }
        }
    }

    /// Returns the room for the label between the red corner and the frontier.
    fn gap_room(&self) -> Rect {
        self.room((0.21, 0.57), (0.3, 0.64))
    }

    fn name_regions(&mut self) {
        self.name_corner();
        let room = self.gap_room();
        let wordings = [tr!("hollow dots: no overlap"), tr!("no overlap")];
        draw_wordings(self.scene, room, (&GAP, &wordings), self.note);
        let room = self.room((0.12, 0.58), (0.66, 0.86));
        draw_label(self.scene, room, (&FRONTIER, &[]), self.heading);
        let (room, note) = (self.room((0.84, 2.0), (0.48, 0.86)), FASTER.shown(self.scene));
        let (room, title) = (room.inset(2.0, 0.0), self.heading.font.line_height());
        let height = title + self.note.font.wrapped_height(&note, room.w);
        let has_note =
            !note.is_empty() && (height <= room.h || FASTER.renamed(self.scene).is_some());
        let (top, rest) =
            room.centered(room.w, height.min(room.h).max(2.0 * title)).split_top(title);
        draw_label(self.scene, if has_note { top } else { room }, (&TRIVIAL, &[]), self.heading);
        if has_note {
            draw_label(self.scene, rest, (&FASTER, &[]), self.note);
        }
        self.plot.avoid_texts(self.scene);
    }

    /// Names the red corner, with as much of its rule as fits inside.
    fn name_corner(&mut self) {
        let [origin, right, top] = self.corner();
        let (width, height) = (right.x - origin.x, origin.y - top.y);
        let bound = duration(self.grid.bound.as_us());
        let [heading, note] =
            [self.heading, self.note].map(|it| it.color(Color::Red).anchor(Anchor::Start));
        let rules =
            [tr!("a read is stale if\nread + write < {bound}"), tr!("read + write < {bound}")];
        let rule_height = |rule: &str| rule.lines().count() as f32 * note.font.line_height();
        // The text stands above the designs on the horizontal axis.
        let (title, lift) = (tr!("Impossible"), if self.is_small { 8.0 } else { 12.0 });
        let fits = |rule: &&String| {
            let room = |above: f32| width * (1.0 - (above + lift) / height) - 6.0;
            text_width(title, heading.font) < room(rule_height(rule) + heading.font.size)
                && rule.lines().all(|it| text_width(it, note.font) < room(note.font.size))
        };
        let is_renamed = IMPOSSIBLE_ZONE.renamed(self.scene).is_some();
        let mut line = Rect::new(origin.x + 7.0, origin.y - lift, width * 0.8, 0.0);
        let rule = IMPOSSIBLE_RULE.renamed(self.scene).map(str::to_owned);
        let rule = rule.or_else(|| rules.iter().find(fits).cloned()).unwrap_or_default();
        for text in rule.lines().rev() {
            line.y -= note.font.line_height();
            let room = Rect { w: width, h: note.font.line_height(), ..line };
            self.scene.fit_text(room, &[text], note);
        }
        let (free, one_line) = (line.y - self.gap_room().bottom(), heading.font.line_height());
        let h = if is_renamed && free >= 2.0 * one_line { 2.0 * one_line } else { one_line };
        let room = Rect { y: line.y - h, h, ..line };
        draw_wordings(self.scene, room, (&IMPOSSIBLE_ZONE, &[title]), heading);
        let statement = tr!(
            "No store can avoid a stale read here, because one message from Seattle to Frankfurt \
             needs {bound}."
        );
        let inside = Rect::new(origin.x, origin.y - height / 2.0, width / 2.0, height / 2.0);
        let hit = Hit::pointer_only(FrontierTarget::ProvedBound, statement, inside);
        self.scene.add_hit(hit.symbol("proved"));
    }

    /// Returns the points that are nearer to `at` than to any other design, within [`REACH`].
    fn cell(&self, at: Point) -> Rect {
        let others = self.grid.designs.iter().map(|it| self.position(it));
        let reach = |offset: &dyn Fn(Point) -> f32| {
            let ahead = others.clone().map(offset).filter(|it| *it > 1.0);
            ahead.fold(2.0 * REACH, f32::min) / 2.0
        };
        let (left, up) = (reach(&|it| at.x - it.x), reach(&|it| at.y - it.y));
        let (right, down) = (reach(&|it| it.x - at.x), reach(&|it| it.y - at.y));
        Rect::new(at.x - left, at.y - up, left + right, up + down)
    }

    fn draw_designs(&mut self) {
        let (dot, point) = if self.is_small { (2.25, 4.5) } else { (3.0, 6.5) };
        let others = self.grid.designs.iter().filter(|it| it.rank != Rank::Frontier);
        for design in others.chain(self.grid.frontier()) {
            let (at, target) =
                (self.position(design), FrontierTarget::Design(design.sizes.number()));
            let (radius, style, symbol) = match design.rank {
                Rank::Below => (dot, DISJOINT, "disjoint"),
                Rank::Behind(_) => (dot, DOMINATED, "design"),
                Rank::Frontier => (point, UNBEATEN, "unbeaten"),
            };
            match design.rank == Rank::Frontier && has_key(self.scene) {
                true => draw_number(self.scene, at, design.sizes.read.into()),
                false => self.scene.circle(at, radius, style),
            }
            self.plot.occupied.push(Rect::around(at, radius, radius));
            let hit = Hit::new(target, design.description(), self.cell(at)).symbol(symbol);
            self.scene.add_hit(Hit { focusable: design.rank == Rank::Frontier, ..hit });
        }
    }

    /// Names the two ends of the frontier, unless its points have a key.
    fn name_ends(&mut self) {
        let points = Vec::from_iter(self.grid.frontier().map(|it| self.position(it)));
        for (index, toward) in [(0, UP_RIGHT), (POINTS.len() - 1, RIGHT)] {
            let (label, style) = (POINTS[index], self.note.color(Color::Ink));
            let is_shown = label.renamed(self.scene).map_or(!self.is_small, |it| !it.is_empty());
            if is_shown && !has_key(self.scene) {
                let (name, at) = (label.shown(self.scene), points[index]);
                draw_callout(self.scene, &mut self.plot, &[(&name, style)], &[at], toward);
            }
        }
    }

    /// Draws an arrow between two marks, if there is room. Its middle is `bend` from the straight line.
    fn draw_arrow(&mut self, (from, to): (Point, Point), bend: Point, style: Style) {
        if from.distance(to) < ARROW_LENGTH_MIN {
            return;
        }
        let control = from.lerp(to, 0.5).offset(2.0 * bend.x, 2.0 * bend.y);
        let (tail, tip) = (from.toward(control, 10.0), to.toward(control, 8.0));
        let neck = tip.toward(control, 5.0);
        let shares = (0..=8_u8).map(|step| f32::from(step) / 8.0);
        let curve: Vec<_> =
            shares.map(|it| tail.lerp(control, it).lerp(control.lerp(neck, it), it)).collect();
        self.plot.draw_line(self.scene, &curve, style);
        self.scene.arrow_head(control, tip, 7.0, Style::fill(Color::Blue));
    }

    /// Draws the diamond, which is hollow unless the run has measured its place. While the story
    /// runs, a line grows upwards with the write, and then to the right with the read. A failed
    /// request has no place.
    fn draw_own(&mut self, design: &Design, params: &Params, report: &ClusterReport<'_>) {
        let (story, now, at) = (Story::of(report), report.now, self.position(design));
        let requests = [story.read, story.write];
        let [read, write] = requests.map(|it| it.map_or_default(|it| story::waited(it, now)));
        let (reached, text) = (self.point(read, write), self.note.bold().color(Color::Blue).end());
        let is_measured = story::latency(story.read, now).is_some();
        let is_usual = is_measured && (read, write) == (design.read, design.write);
        if requests.iter().flatten().any(|it| it.ended_by(now).is_some() && !it.answered_by(now)) {
            return self.name_faults(params, &NO_ANSWER.shown(self.scene));
        } else if !is_measured {
            let (origin, bend) = (self.at(0.0, 0.0), self.point(Time::ZERO, write));
            self.scene.line(origin, bend, Style { width: 3.5, ..WRITE });
            self.scene.line(bend, reached, Style { width: 3.5, ..READ });
        } else if !is_usual {
            // The measured point may be beyond the axes, so only an arrow leads towards it.
            self.draw_arrow((at, reached), Point::default(), ARROW.dashed());
        } else if let Rank::Behind(better) = design.rank {
            let target = self.position(&self.grid.design(better));
            // An arrow along the staircase bends into the green region.
            let (depth, own) = ((at.distance(target) * 0.16).min(18.0), design.sizes);
            let bend = match (better.read == own.read, better.write == own.write) {
                (true, _) => Point::new(depth, 0.0),
                (_, true) => Point::new(0.0, -depth),
                _ => Point::default(),
            };
            self.draw_arrow((at, target), bend, ARROW);
        }
        let (size, style) =
            (if self.is_small { 7.5 } else { 9.5 }, if is_usual { USER } else { PREVIOUS });
        self.scene.mark(at, Shape::Diamond, size, style);
        let name = OWN_DESIGN.renamed(self.scene).unwrap_or(user_name(self.scene)).to_owned();
        let label = tr!("{label}: {value}", label = name, value = design.description());
        let hit = Hit::new(FrontierTarget::UserDesign, label, self.cell(at));
        self.scene.add_hit(hit.symbol("yours"));
        let is_named = name.is_empty() || self.name_mark(at, size + 4.0, &name, text);
        let [write, read] = [write, read].map(|it| duration(it.as_us()));
        let result = if is_measured { tr!("write {write}, read {read}") } else { String::new() };
        if params.values.has_random_faults() || is_measured && !is_usual {
            self.name_faults(params, &result);
        } else if !is_named {
            let key = self.scene.fit_text(self.header.split_left(22.0).1, &[&name], text);
            self.scene.mark(Point::new(key.x - 12.0, key.center().y), Shape::Diamond, 7.0, style);
        }
    }

    /// Writes the run's faults and its result above the plot.
    fn name_faults(&mut self, params: &Params, result: &str) {
        let loss = Measurement::share(params.values.network.loss.as_f64());
        let faults = match (params.values.network.loss > Ratio::ZERO, params.values.faults.crashes)
        {
            (true, 0) => [tr!("With {loss} message loss"), tr!("{loss} loss")],
            (true, _) => [tr!("With {loss} loss and crashes"), tr!("Loss, crashes").into()],
            (false, 0) => [tr!("With faults"), tr!("Faults")].map(str::to_owned),
            (false, _) => [tr!("With crashes"), tr!("Crashes")].map(str::to_owned),
        };
        let [long, short] = faults.map(|label| {
            if result.is_empty() { label } else { tr!("{label}: {value}", value = result) }
        });
        self.scene.fit_text(self.header, &[&long, &short], self.note.color(Color::Blue).end());
    }

    /// Writes a name directly beside a mark, and returns true if it has room there.
    fn name_mark(&mut self, at: Point, gap: f32, name: &str, style: TextStyle) -> bool {
        let (width, height) = (text_width(name, style.font) + 4.0, style.font.line_height());
        let request = LabelRequest { at, gap, toward: RIGHT, width, height };
        let room = request.place(self.plot.rect.inset(2.0, 2.0), &self.plot.occupied);
        let room = room.filter(|it| it.distance(at) < 1.6 * gap);
        room.inspect(|room| self.scene.text_middle(room.center(), name, style.middle())).is_some()
    }
}
