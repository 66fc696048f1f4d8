//! Draws the 25 designs by the latencies of their read and their write.
//!
//! The latency slider scales all times alike, so the chart keeps its shape. Each region's name
//! therefore has a fixed room, in multiples of the longest latency.

use super::grid::{Design, Grid, Rank};
use super::row::{READ, WRITE};
use super::story::{self, START, Sizes, Story};
use crate::draw::{DOMINATED, FRONTIER_LINE, IMPOSSIBLE, PREVIOUS, UNBEATEN, USER, user_name};
use crate::params::Params;
use crate::summary::{FRONTIER, GAP, IMPOSSIBLE_ZONE, TRIVIAL};
use crate::target::FrontierTarget;
use diagram_kit::plot::Plot;
use diagram_kit::summary::{draw_callout, draw_label, draw_wordings};
use figure::panes::Label;
use i18n::tr;
use machine::Time;
use scene::chart::Axis;
use scene::layout::LabelRequest;
use scene::metrics::text_width;
use scene::number::duration;
use scene::{Anchor, Color, Hit, Point, Rect, Scene, Shape, Style, TextStyle};
use sim::LossReason;
use store_kit::cluster::ClusterReport;
use store_kit::geography::UNSCALED;

/// The label of the diamond.
pub const OWN_DESIGN: Label = Label { id: "design", text: tr!(const "Your design") };
/// The labels of the frontier's points, from the left. The inner three appear only if an author
/// names them.
pub const POINTS: [Label; 5] = [
    Label { id: "read-one", text: tr!(const "read one, write all") },
    Label { id: "read-two", text: tr!(const "read two, write four") },
    Label { id: "read-three", text: tr!(const "read three, write three") },
    Label { id: "read-four", text: tr!(const "read four, write two") },
    Label { id: "read-all", text: tr!(const "read all, write one") },
];

/// The style of a design whose quorums do not overlap.
pub const DISJOINT: Style = Style::fill(Color::Surface).outlined(Color::Gray, 1.25);
const AXIS: Style = Style::stroke(Color::Muted, 1.25);
const ARROW: Style = Style::stroke(Color::Blue, 2.0);

/// The width below which the chart has smaller marks, and only its main labels.
const SMALL_WIDTH: f32 = 520.0;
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

/// Draws the chart into `area`, with the user's design as far as `report` has measured it.
pub fn draw(
    params: &Params,
    grid: &Grid,
    report: &ClusterReport<'_>,
    area: Rect,
    scene: &mut Scene,
) {
    let is_small = area.w < SMALL_WIDTH;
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
    // The names of the two ends keep their places when the diamond moves.
    chart.name_points(true);
    chart.draw_own(&own, report);
    chart.plot.avoid_texts(chart.scene);
    chart.name_points(false);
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
        let (rect, mut steps) = (self.plot.rect, Vec::<Point>::new());
        for at in self.grid.frontier().map(|it| self.position(it)) {
            steps.extend([Point::new(at.x, steps.last().map_or(rect.y, |it| it.y)), at]);
        }
        let Some(last) = steps.last() else { return };
        let far_side = [last.y, rect.y].map(|y| Point::new(rect.right(), y));
        let outline = self.scene.path().polyline(steps.iter().copied().chain(far_side));
        outline.close().draw(Style::fill(Color::Green).alpha(36));
        self.plot.draw_line(self.scene, &steps[1..], FRONTIER_LINE);
    }

    /// Draws the axes. The title of the horizontal axis shares its line with the ticks.
    fn draw_axes(&mut self) {
        let (rect, style) = (self.plot.rect, self.note.anchor(Anchor::Start));
        let corners = [(0.0, 1.0), (0.0, 0.0), (1.0, 0.0)].map(|(x, y)| self.plot.point(x, y));
        self.scene.path().polyline(corners).draw(AXIS);
        let title = self.scene.fit_text(self.header, &[tr!("Write (ms)")], style);
        self.header = self.header.split_left(title.w + 8.0).1;
        let title = tr!("Read (ms)");
        self.scene.text(corners[2].offset(0.0, 20.0), title, style.end());
        let title_x = rect.right() - text_width(title, style.font);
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
        let (room, note) = (self.room((0.84, 2.0), (0.48, 0.86)), tr!("a faster design exists"));
        let (room, title) = (room.inset(2.0, 0.0), self.heading.font.line_height());
        let height = title + self.note.font.wrapped_height(note, room.w);
        let has_note = height <= room.h && TRIVIAL.renamed(self.scene).is_none();
        let (top, rest) = room.centered(room.w, height).split_top(title);
        draw_label(self.scene, if has_note { top } else { room }, (&TRIVIAL, &[]), self.heading);
        if has_note {
            self.scene.fit_text(rest, &[note], self.note);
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
        for text in
            rules.iter().find(fits).filter(|_| !is_renamed).map_or("", |it| it).lines().rev()
        {
            line.y -= note.font.line_height();
            self.scene.fit_text(
                Rect { w: width, h: note.font.line_height(), ..line },
                &[text],
                note,
            );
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
            self.scene.circle(at, radius, style);
            self.plot.occupied.push(Rect::around(at, radius, radius));
            let hit = Hit::new(target, design.description(), self.cell(at)).symbol(symbol);
            self.scene.add_hit(Hit { focusable: design.rank == Rank::Frontier, ..hit });
        }
    }

    /// Names the two ends of the frontier, or else its inner points.
    fn name_points(&mut self, are_ends: bool) {
        let style = self.note.color(Color::Ink);
        for (index, (design, label)) in self.grid.frontier().zip(&POINTS).enumerate() {
            let is_end = index == 0 || index == POINTS.len() - 1;
            let is_shown = label.renamed(self.scene).is_some() || (is_end && !self.is_small);
            if is_shown && is_end == are_ends {
                let (name, at) = (label.shown(self.scene), self.position(design));
                let toward = if index == 0 { UP_RIGHT } else { RIGHT };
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
    /// runs, a line grows upwards with the write, and then to the right with the read.
    fn draw_own(&mut self, design: &Design, report: &ClusterReport<'_>) {
        let (story, now, at) = (Story::of(report), report.now, self.position(design));
        let requests = [story.read, story.write];
        let [read, write] = requests.map(|it| it.map_or_default(|it| story::waited(it, now)));
        let (reached, mut note) = (self.point(read, write), Vec::new());
        let is_measured = story::latency(story.read, now).is_some();
        let is_usual = is_measured && (read, write) == (design.read, design.write);
        if requests.iter().flatten().any(|it| it.ended_by(now).is_some() && !it.answered_by(now)) {
            note.push(tr!("A request got no answer").to_owned());
        } else if !is_measured {
            let (origin, bend) = (self.at(0.0, 0.0), self.point(Time::ZERO, write));
            self.scene.line(origin, bend, Style { width: 3.5, ..WRITE });
            self.scene.line(bend, reached, Style { width: 3.5, ..READ });
        } else if !is_usual {
            // The measured point may be beyond the axes, so only an arrow leads towards it.
            self.draw_arrow((at, reached), Point::default(), ARROW.dashed());
            note = fault_note(report, write, read);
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
        let text = self.note.bold().color(Color::Blue).end();
        let is_named = self.name_mark(at, size + 4.0, &name, text);
        if !note.is_empty() {
            let wordings: Vec<_> = note.iter().map(String::as_str).collect();
            self.scene.fit_text(self.header, &wordings, text);
        } else if !is_named {
            let key = self.scene.fit_text(self.header.split_left(22.0).1, &[&name], text);
            self.scene.mark(Point::new(key.x - 12.0, key.center().y), Shape::Diamond, 7.0, style);
        }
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

/// Returns the wordings of the latencies that faults have changed, with the kind of those faults.
fn fault_note(report: &ClusterReport<'_>, write: Time, read: Time) -> Vec<String> {
    let [write, read] = [write, read].map(|it| duration(it.as_us()));
    let losses = report.record.messages.ended_during(START, report.now).filter_map(|it| it.loss);
    let general = tr!("With faults: write {write}, read {read}");
    let specific = match [LossReason::Random, LossReason::Down]
        .map(|it| losses.clone().any(|loss| loss == it))
    {
        [true, true] => tr!("With message loss and crashes: write {write}, read {read}"),
        [true, false] => tr!("With message loss: write {write}, read {read}"),
        [false, true] => tr!("With crashes: write {write}, read {read}"),
        [false, false] => String::new(),
    };
    vec![specific, general]
}
