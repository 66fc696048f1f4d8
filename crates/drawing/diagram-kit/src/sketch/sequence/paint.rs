//! Draws a panel as far as the playhead has come.

use super::arrows::Arrow;
use super::grid::{Grid, NAME};
use super::labels::{LINE_HEIGHT, Label, Line, inside};
use super::panel::{BAR, Panel};
use super::run_lanes::{Change, Place, RunLanes, Symbol};
use super::styles;
use crate::sketch::actors::draw_disc;
use crate::sketch::notes;
use crate::target::{ClusterTarget, SketchTarget};
use figure::sketch::{Ending, Fill, Sketch, Status};
use i18n::tr;
use machine::Time;
use scene::metrics::wrap;
use scene::space_time::{Event, draw_arrow_end};
use scene::{Color, HAIRLINE, Hit, Point, Rect, Scene, Style};

/// The length of one stroke of a zigzag along its line, and its distance from that line.
const TOOTH: (f32, f32) = (7.0, 3.0);

/// One panel at one time.
pub struct Painter<'a> {
    pub sketch: &'a Sketch,
    pub run_lanes: &'a RunLanes,
    pub grid: &'a Grid,
    pub panel: &'a Panel,
    /// The top left corner of the names in the scene.
    pub corner: Point,
    pub now: Time,
    /// False in a pair. An action applies to both runs, but a message's id belongs to only one.
    pub is_single: bool,
}

impl Painter<'_> {
    pub fn draw(&self, scene: &mut Scene) {
        let (panel, head) = (self.panel, self.head());
        let has_begun = self.now >= panel.axis.since || panel.axis.since == self.sketch.start;
        let is_shown = |it: &&Label| has_begun && it.since <= self.now && it.from_x <= head;
        let labels = panel.labels.iter().filter(is_shown);
        let gaps: Vec<Rect> = labels.clone().flat_map(Label::outline).copied().collect();
        let mut lane_gaps = gaps.clone();
        for &(_, rect) in panel.waits.iter().filter(|(at, _)| *at <= self.now) {
            scene.rect(self.rect(rect), 3.0, styles::WAIT);
            lane_gaps.push(rect);
        }
        for lane in 0..self.run_lanes.lanes.len() {
            self.draw_name(scene, lane);
            self.draw_lane(scene, lane, &lane_gaps);
        }
        panel.barriers.iter().for_each(|it| self.draw_barrier(scene, it.line, &gaps));
        panel.arrows.iter().for_each(|arrow| self.draw_arrow(scene, arrow, &gaps));
        if has_begun {
            panel.bars.iter().for_each(|(index, bar)| self.draw_bar(scene, *index, *bar));
            for (change, rect) in panel.changes.iter().filter(|(it, _)| it.at <= self.now) {
                self.draw_change(scene, change, self.rect(*rect));
            }
        }
        for label in labels.clone().filter(|it| it.is_note) {
            if let Some((rect, subject)) = label.rect.zip(label.owner) {
                notes::draw_tail(scene, self.rect(rect), self.rect(subject));
            }
        }
        let is_symbol = |rect: Rect| panel.changes.iter().any(|it| it.1 == rect);
        let remarks = labels.clone().filter(|it| it.owner.is_some_and(is_symbol));
        for (from, to) in remarks.filter_map(|it| it.tie(panel.labels.iter())) {
            scene.line(self.point(from), self.point(to), Style::stroke(Color::Ink, 1.0));
        }
        labels.for_each(|label| self.draw_label(scene, label));
        self.add_time_bands(scene);
    }

    /// Returns the x of the playhead. The last event of a row completes the row.
    fn head(&self) -> f32 {
        let Panel { axis, length, .. } = self.panel;
        if self.now >= axis.until() { *length } else { axis.interpolate(self.now, *length) }
    }

    /// Converts a point of the panel to the scene.
    fn point(&self, at: Point) -> Point {
        self.grid.turn(at.offset(self.grid.header, 0.0)).offset(self.corner.x, self.corner.y)
    }

    fn rect(&self, rect: Rect) -> Rect {
        let half = self.grid.turn(Point::new(rect.w / 2.0, rect.h / 2.0));
        Rect::around(self.point(rect.center()), half.x, half.y)
    }

    /// Draws the parts of a line that are outside all `gaps`.
    fn line(&self, scene: &mut Scene, line @ (from, to): Line, style: Style, gaps: &[Rect]) {
        let mut crossed = gaps.iter().enumerate();
        match crossed.find_map(|(index, gap)| Some((index, inside(line, *gap)?))) {
            _ if from.distance(to) < 1.0 => {}
            None => scene.line(self.point(from), self.point(to), style),
            Some((index, (enter, exit))) => {
                for part in [(from, from.lerp(to, enter)), (from.lerp(to, exit), to)] {
                    self.line(scene, part, style, &gaps[index + 1..]);
                }
            }
        }
    }

    fn draw_name(&self, scene: &mut Scene, lane: usize) {
        let (grid, actor) = (self.grid, &self.sketch.actors[self.run_lanes.lanes[lane]]);
        let (y, line) = (grid.y(lane), NAME.font.line_height());
        let reach = (grid.name_lines as f32 * grid.pitch / 2.0).min(y).min(grid.breadth() - y);
        let (room, style) = if grid.is_upright {
            let height = (grid.header - 8.0) / grid.name_lines as f32;
            let x = -4.0 - height * ((lane % grid.name_lines) as f32 + 0.5);
            (Rect::around(Point::new(x, y), height / 2.0, reach - 1.5), NAME)
        } else {
            let center = Point::new(-grid.header / 2.0 - 3.0, y);
            (Rect::around(center, grid.header / 2.0 - 5.0, reach.min(line)), NAME.end())
        };
        let room = self.rect(room);
        scene.fit_text(room, &[&actor.name], style);
        let frame =
            if grid.is_upright { room.inset(0.0, -3.0) } else { Rect { w: room.w + 5.0, ..room } };
        // An actor has one stop for the keyboard, however many rows show it.
        let focusable = scene.hits.iter().all(|hit| hit.target != actor.target);
        let hit = Hit::new(actor.target.clone(), actor.description(self.now), frame);
        scene.add_hit(Hit { focusable, ..hit });
    }

    fn draw_lane(&self, scene: &mut Scene, lane: usize, gaps: &[Rect]) {
        let (Panel { axis, length, .. }, head) = (self.panel, self.head());
        let (index, y) = (self.run_lanes.lanes[lane], self.grid.y(lane));
        let mut stroke = |from: f32, to: f32, style| {
            self.line(scene, (Point::new(from, y), Point::new(to, y)), style, gaps);
        };
        if self.run_lanes.observers.contains(&index) {
            stroke(0.0, *length, styles::OBSERVER);
        }
        let looks = &self.sketch.actors[index].looks;
        let first = looks.partition_point(|(at, _)| *at <= axis.since).saturating_sub(1);
        let mut from = 0.0;
        for (position, (_, look)) in looks.iter().enumerate().skip(first) {
            let next = looks.get(position + 1).map(|(at, next)| {
                // A lane changes its style at the symbol of a fault, which may be after its column.
                let is_fault =
                    |it: &Change| it.place != Place::Column && (it.actor, it.at) == (index, *at);
                let fault = self.panel.changes.iter().find(|(it, _)| is_fault(it));
                let fault = fault.filter(|_| next.status != look.status);
                fault.map_or_else(|| axis.interpolate(*at, *length), |(_, rect)| rect.center().x)
            });
            let to = next.unwrap_or(head).min(head).max(from);
            let style = match (look.status, look.value.fill) {
                (Status::Crashed, _) => HAIRLINE.dashed(),
                (Status::Paused, _) => styles::PAUSED,
                (_, Fill::Solid) => Style::stroke(look.value.color(), 3.0),
                (_, Fill::Pale) => Style::stroke(look.value.color(), 3.0).alpha(80),
                (_, Fill::Hollow) => HAIRLINE,
            };
            stroke(from, to, style);
            from = to;
            if from >= head {
                break;
            }
        }
        stroke(from, *length, HAIRLINE);
    }

    fn draw_barrier(&self, scene: &mut Scene, (from, to): Line, gaps: &[Rect]) {
        let head = self.head();
        if head < from.x || head <= 0.0 {
            return;
        }
        let corner = |index: u16| {
            let side = if index.is_multiple_of(2) { TOOTH.1 } else { -TOOTH.1 };
            Point::new(f32::from(index) * TOOTH.0, from.y + side)
        };
        let reach = head.max(from.x + 2.0 * TOOTH.0) + 0.5;
        // All barriers have their teeth at the same places, so two in one gap look like one.
        let teeth = (from.x / TOOTH.0) as u16..=(to.x / TOOTH.0) as u16;
        let corners: Vec<Point> = teeth.map(corner).filter(|at| at.x <= reach).collect();
        for part in corners.split(|at| gaps.iter().any(|gap| gap.contains(*at))) {
            let points = part.iter().map(|at| self.point(*at));
            scene.path().polyline(points).draw(styles::CUT);
        }
        let rect = Rect::new(from.x, from.y - 4.0, to.x.min(reach) - from.x, 8.0);
        scene.add_hit(Hit::pointer_only(
            ClusterTarget::Partition,
            tr!("Partition"),
            self.rect(rect),
        ));
    }

    fn draw_arrow(&self, scene: &mut Scene, arrow: &Arrow, gaps: &[Rect]) {
        let (message, (from, to)) = (&self.sketch.messages[arrow.message], arrow.line);
        let share = (self.head() - from.x) / (to.x - from.x).max(0.01);
        let share = if message.ended <= self.now { 1.0 } else { share.min(1.0) };
        if share <= 0.0 {
            return;
        }
        let tip = from.lerp(to, share);
        self.line(scene, (from, tip), arrow.style, gaps);
        let is_covered = gaps.iter().any(|gap| gap.inset(-6.0, -6.0).contains(tip));
        let has_ended = arrow.ends && share >= 1.0;
        let (start, tip) = (self.point(from), self.point(tip));
        if has_ended || !is_covered {
            let is_lost = matches!(message.ending, Ending::Lost(_) | Ending::Undeliverable);
            draw_arrow_end(scene, (start, tip), arrow.style, is_lost && has_ended);
        }
        let middle = Rect::around(start.lerp(tip, 0.5), 3.0, 3.0);
        for name in message.names() {
            let hit = Hit::pointer_only(SketchTarget::Value(name), name, middle);
            scene.add_hit(hit.along(start, tip));
        }
        if self.is_single {
            let [from, to] = [message.from, message.to].map(|it| &self.sketch.actors[it].name);
            let label = tr!("Message from {from} to {to}");
            let hit = Hit::pointer_only(message.target.clone(), label, middle);
            scene.add_hit(hit.along(start, tip));
        }
    }

    fn draw_bar(&self, scene: &mut Scene, index: usize, bar: Rect) {
        let request = &self.sketch.requests[index];
        if request.begun > self.now {
            return;
        }
        let rect = self.rect(Rect { w: bar.w.min(self.head() + BAR - bar.x), ..bar });
        let (text, style) = match request.result.as_ref().filter(|result| result.at <= self.now) {
            Some(result) => (&result.text, Style::fill(result.color)),
            None => (&request.text, styles::PENDING),
        };
        scene.rect(rect, BAR, style);
        if self.is_single {
            scene.add_hit(Hit::pointer_only(request.target.clone(), text, rect));
        }
    }

    fn draw_change(&self, scene: &mut Scene, change: &Change, rect: Rect) {
        let center = rect.center();
        if change.place == Place::Column
            && self.sketch.violations.contains(&(change.actor, change.at))
        {
            let ring = rect.inset(-2.0, -2.0);
            let is_round = matches!(change.symbol, Symbol::Value(_) | Symbol::Dot);
            let radius = if is_round { ring.w.min(ring.h) / 2.0 } else { 3.0 };
            scene.rect(ring, radius, Style::stroke(Color::Red, 2.5));
        }
        match &change.symbol {
            Symbol::Dot => scene.circle(center, rect.w / 2.0, Style::fill(Color::Ink)),
            Symbol::Crash => _ = Event::Crash.draw(scene, center),
            Symbol::Cut => {
                styles::draw_cut(scene, rect);
                scene.add_hit(Hit::pointer_only(
                    ClusterTarget::Partition,
                    &change.notes[0].0,
                    rect,
                ));
            }
            Symbol::Log(log) => _ = self.grid.log(log).draw(scene, center),
            Symbol::Value(value) => {
                let ink = draw_disc(scene, rect, value);
                let lines = self.grid.disc(value).1;
                let mut at = center.offset(0.0, (1.0 - lines.len() as f32) * LINE_HEIGHT / 2.0);
                for line in lines {
                    scene.text_middle(at, line, NAME.color(ink));
                    at.y += LINE_HEIGHT;
                }
            }
        }
    }

    fn draw_label(&self, scene: &mut Scene, label: &Label) {
        let (text, style) = match label.result.as_ref().filter(|result| result.at <= self.now) {
            Some(result) => (&result.text, label.style.color(result.color)),
            None => (&label.text, label.style),
        };
        let Some(rect) = label.rect else { return scene.report_dropped(&[text]) };
        if label.is_note {
            return notes::draw(scene, self.rect(rect), text, label.wrap_width);
        }
        let lines = wrap(text, style.font, label.wrap_width);
        let mut at = self.point(rect.center());
        at.y -= (lines.len() as f32 - 1.0) * LINE_HEIGHT / 2.0 + 0.5;
        for line in lines {
            scene.text_middle(at, line, style.middle());
            at.y += LINE_HEIGHT;
        }
    }

    /// Reports the area of each event, which extends halfway to its neighbours.
    fn add_time_bands(&self, scene: &mut Scene) {
        const EDGE: f32 = 18.0;
        let stops = &self.panel.axis.stops;
        for (index, &(at, x)) in stops.iter().enumerate() {
            let left = stops[..index].last().map_or(x - EDGE, |(_, other)| other.midpoint(x));
            let right = stops.get(index + 1).map_or(x + EDGE, |(_, other)| other.midpoint(x));
            let (left, right) = (left.max(0.0), right.min(self.panel.length));
            let band = Rect::new(left, 0.0, right - left, self.grid.breadth());
            scene.time_bands.push((at.as_us(), self.rect(band)));
        }
    }
}
