//! The main picture: the chain from threat to action, above the same run without the mechanism and
//! with it.

use super::chain;
use super::control_run::{ControlRun, retarget};
use super::diagram::{Guardian, Store, at_stake, byzantine};
use super::params::Params;
use super::target::GuardianTarget;
use crate::kit::cluster::{ClusterMonitor, DrawContext, Run, process_name};
use crate::kit::parts::label::first_fit;
use crate::kit::parts::symbols::arrow;
use crate::kit::replica_row::{self, ReplicaRow, latest_of, result_labels};
use figure::{RunTarget, VerdictStatus};
use machine::NodeSet;
use scene::metrics::{text_width, wrap};
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token};

/// The name and colour of each link of the chain.
pub const LINKS: [(&str, Token); 5] = [
    ("Threat", Token::Red),
    ("Invariant", Token::Blue),
    ("Mechanism", Token::Gray),
    ("Evidence", Token::Green),
    ("Action", Token::Cyan),
];

/// The index of the mechanism in the chain.
pub const MECHANISM: usize = 2;

/// The labels of the arrows between the links.
const VERBS: [&str; 4] = ["endangers", "kept by", "produces", "allows"];

const SMALL: TextStyle = TextStyle::new(13.0);

/// Draws the picture into the whole scene. Returns the layout of the main run's replicas.
pub fn draw(
    stage: &DrawContext<'_, Guardian>,
    control: &ControlRun,
    scene: &mut Scene,
) -> Option<ReplicaRow> {
    let (params, narrow, tall) = (stage.params, scene.width < 560.0, scene.height >= 400.0);
    let area = scene.bounds().inset(if narrow { 6.0 } else { 16.0 }, 6.0);
    let (height, gap) = match (narrow, tall) {
        (true, _) => (104.0, 6.0),
        (false, true) => (116.0, 40.0),
        (false, false) => (80.0, 20.0),
    };
    let (top, rest) = area.split_top(height);
    let below = rest.split_top(gap).1;
    let boxes = chain_boxes(top, narrow);
    draw_chain(scene, params, &boxes);
    let panels = if narrow {
        let half = Rect { h: (below.h / 2.0 - 2.0).max(0.0), ..below };
        [half, Rect { y: below.bottom() - half.h, ..half }]
    } else {
        let half = Rect { w: below.w / 2.0 - 8.0, ..below };
        [half, Rect { x: below.right() - half.w, ..half }]
    };
    let (now, mut row) = (stage.watch.snapshot().at, None);
    for (on, area) in [false, true].into_iter().zip(panels) {
        let panel = Panel { params, on, area, narrow };
        let outline = if on == params.on {
            Style::stroke(Token::Ink, 2.0)
        } else {
            Style::stroke(Token::Gray, 1.0).dashed()
        };
        scene.rect(area, 10.0, outline);
        if !narrow {
            let from = boxes[MECHANISM].center().offset(if on { 24.0 } else { -24.0 }, top.h / 2.0);
            let (x, y) = (area.center().x, from.y + gap / 2.0);
            let points = [from, Point::new(from.x, y), Point::new(x, y), Point::new(x, area.y)];
            scene.path().polyline(points).draw(outline);
        }
        if on == params.on {
            row = Some(panel.draw(stage.watch, stage.run, scene));
        } else if let Some((watch, run)) = control.computed_until(now) {
            let first = scene.hits.len();
            panel.draw(watch, run, scene);
            retarget(&mut scene.hits[first..]);
        } else {
            first_fit(scene, area, area.center(), &["Computing this run…"], SMALL.muted().middle());
        }
    }
    row
}

/// Lays out the links in one row, or in two rows of which the second runs from right to left.
fn chain_boxes(area: Rect, narrow: bool) -> [Rect; 5] {
    if narrow {
        let (third, half) = (((area.w - 28.0) / 3.0).max(0.0), ((area.w - 14.0) / 2.0).max(0.0));
        let upper = |at: f32| Rect::new(area.x + at * (third + 14.0), area.y, third, 54.0);
        let lower = |x: f32| Rect::new(x, area.y + 66.0, half, 38.0);
        return [upper(0.0), upper(1.0), upper(2.0), lower(area.right() - half), lower(area.x)];
    }
    let gap = |verb| if area.w < 820.0 { 22.0 } else { text_width(verb, SMALL.font) + 14.0 };
    let gaps = VERBS.map(gap);
    let w = (area.w - gaps.iter().sum::<f32>()) / 5.0;
    let x = |index: usize| area.x + w * index as f32 + gaps[..index].iter().sum::<f32>();
    std::array::from_fn(|index| Rect { x: x(index), w, ..area })
}

fn draw_chain(scene: &mut Scene, params: &Params, boxes: &[Rect; 5]) {
    let chain = chain::of(params.guard);
    for (index, (&rect, (name, token))) in boxes.iter().zip(LINKS).enumerate() {
        let is_missing = index == MECHANISM && !params.on;
        let outline = Style::stroke(token, 1.75);
        scene.rect(rect, 8.0, Style::fill(token).alpha(if is_missing { 12 } else { 34 }));
        scene.rect(rect, 8.0, if is_missing { outline.dashed() } else { outline });
        let hit = Hit::new(GuardianTarget::Chain(index), chain.sentences()[index], rect);
        scene.add_hit(hit.symbol(if is_missing { "link-gone" } else { "link-kept" }));
        let (size, leading) = if rect.h > 100.0 { (15.0, 19.0) } else { (13.0, 15.0) };
        let style = TextStyle::new(size).middle();
        let mut at = Point::new(rect.center().x, rect.y + (rect.h * 0.17).max(11.5));
        let mut title = at;
        if index == MECHANISM && rect.h < 70.0 {
            title.x -= 16.0;
            draw_switch(scene, Point::new(rect.right() - 17.0, at.y), 6.0, params.on);
        } else if index == MECHANISM {
            let radius = rect.h * 0.095;
            let switch = Point::new(at.x - 14.0, rect.bottom() - 1.7 * radius);
            draw_switch(scene, switch, radius, params.on);
            let state = if params.on { "on" } else { "off" };
            let label = switch.offset(2.0 * radius + 7.0, 0.0);
            first_fit(scene, rect, label, &[state], TextStyle::new(size).bold());
        }
        first_fit(scene, rect, title, &[name], style.bold());
        let lines = wrap(chain.labels[index], style.font, rect.w - rect.h.min(100.0) * 0.2);
        let spare = rect.bottom() - at.y - leading * (lines.len() + 1) as f32;
        at.y += if index == MECHANISM { (spare - 28.0).max(0.0) } else { spare.max(0.0) } * 0.35;
        for line in lines {
            at.y += leading;
            first_fit(scene, rect, at, &[&line], style);
        }
    }
    for (pair, verb) in boxes.windows(2).zip(VERBS) {
        let from = pair[0].nearest(pair[1].center());
        let from =
            if pair[1].y > pair[0].y { Point { x: pair[0].center().x, ..from } } else { from };
        let to = pair[1].nearest(from);
        arrow(scene, from, to);
        let between = Rect { x: from.x, w: (to.x - from.x).max(0.0), ..pair[0] };
        let at = from.lerp(to, 0.5).offset(0.0, -13.0);
        first_fit(scene, between, at, &[verb], SMALL.muted().middle());
    }
}

fn draw_switch(scene: &mut Scene, at: Point, radius: f32, on: bool) {
    let rect = Rect::around(at, 2.0 * radius, radius);
    let (track, knob) =
        if on { (Token::Ink, Token::Surface) } else { (Token::Surface, Token::Ink) };
    scene.rect(rect, radius, Style::stroke(Token::Ink, 1.5).filled(track));
    let shift = if on { radius } else { -radius };
    scene.circle(at.offset(shift, 0.0), radius * 0.7, Style::fill(knob));
    let label = if on { "The mechanism is on" } else { "The mechanism is off" };
    scene.add_hit(Hit::new(GuardianTarget::Switch, label, rect.inset(-8.0, -6.0)));
}

/// One of the two runs.
struct Panel<'a> {
    params: &'a Params,
    on: bool,
    area: Rect,
    narrow: bool,
}

impl Panel<'_> {
    /// Draws the run under its result, and returns the layout of the replicas.
    fn draw(&self, watch: &ClusterMonitor, run: &Run<Store>, scene: &mut Scene) -> ReplicaRow {
        // The heights of the result, the space above and below the replicas, and the clients.
        let (inner, [head, above, below, clients]) = match self.area.h {
            _ if self.narrow => (self.area.inset(8.0, 2.0), [20.0, 12.0, 0.0, 20.0]),
            ..260.0 => (self.area.inset(8.0, 7.0), [40.0, 20.0, 8.0, 36.0]),
            _ => (self.area.inset(12.0, 12.0), [54.0, 36.0, 14.0, 46.0]),
        };
        let (head, body) = inner.split_top(head);
        self.draw_result(watch, run, head, scene);
        let (labels, body) = body.split_top(above);
        let (area, rest) = body.split_top((body.h - below - clients).max(0.0));
        let (strip, snapshot) = (rest.split_top(below).1, watch.snapshot());
        let count = snapshot.servers;
        let radius = (area.w / count as f32 * 0.39).min(area.h / 2.0 - 1.0).clamp(3.0, 40.0);
        let row = ReplicaRow { area, count, radius };
        if self.narrow {
            list_clients(watch, run, strip, scene);
        } else {
            let clients = NodeSet::first(snapshot.nodes.len()).minus(snapshot.all_servers());
            for (id, rect, home) in row.place_clients(watch, clients, strip, strip.w * 0.31) {
                let from = Point::new(rect.center().x, rect.y);
                scene.line(from, home, Style::stroke(Token::Gray, 1.25));
                replica_row::draw_client(watch, run, (id, rect), scene);
            }
        }
        let first = scene.hits.len();
        let failed = row.draw_partitions(watch, scene);
        let partition = scene.hits.get(first).map(|hit| hit.rect.center().x);
        row.draw(watch, run, byzantine(self.params), scene);
        let style = TextStyle::new(14.0).bold().token(Token::Red);
        let (y, bounds) = (labels.bottom() - 10.0, labels.inset(0.0, -1.0));
        if let Some(x) = partition {
            first_fit(scene, bounds, Point::new(x, y), &["partition"], style.middle());
        }
        if !failed.is_empty() {
            let texts = replica_row::failed_link_labels(&failed);
            first_fit(scene, bounds, Point::new(labels.x + 3.0, y), &[&texts[0], &texts[1]], style);
        }
        row
    }

    /// Draws the run's title and the verdict on its invariant.
    fn draw_result(&self, watch: &ClusterMonitor, run: &Run<Store>, area: Rect, scene: &mut Scene) {
        let report = watch.report(run, watch.snapshot().at);
        let verdict = at_stake(self.params.guard, &report);
        let (result, mark, token) = match verdict.standing {
            VerdictStatus::Violated => ("Invariant violated", Some(Shape::Cross), Token::Red),
            VerdictStatus::Holds if !verdict.waiting => {
                ("Invariant holds", Some(Shape::Check), Token::Blue)
            }
            _ => ("Not tested yet", None, Token::Muted),
        };
        let detail = match mark {
            Some(Shape::Cross) if verdict.id == "linearizable" && report.has_stale_read() => {
                ": a client read a stale value".to_owned()
            }
            Some(Shape::Cross) => format!(": {}", verdict.label.trim_start_matches("violated: ")),
            Some(_) if report.availability().standing == VerdictStatus::Violated => {
                ", but a request failed".to_owned()
            }
            _ => String::new(),
        };
        let size = if area.h > 50.0 { 16.0 } else { 14.0 };
        let (way, style) = (if self.on { "With" } else { "Without" }, TextStyle::new(size).bold());
        let titles =
            [format!("{way} {}", self.params.guard.label()), format!("{way} the mechanism")];
        let line = |share: f32| Point::new(area.x + 3.0, area.y + area.h * share);
        let (title, at) = if self.narrow {
            (line(0.5), Point::new(area.right() - 120.0, area.center().y))
        } else {
            (line(0.29), line(0.72).offset(19.0, 0.0))
        };
        let bounds = if self.narrow { Rect { w: area.w - 138.0, ..area } } else { area };
        first_fit(scene, bounds, title, &[&titles[0], &titles[1]], style);
        let style = TextStyle::new(size - 1.0).bold().token(token);
        let at = if mark.is_none() && !self.narrow { at.offset(-19.0, 0.0) } else { at };
        let texts = [&*format!("{result}{detail}"), result];
        let Some(place) = first_fit(scene, area, at, &texts, style) else { return };
        if let Some(shape) = mark {
            scene.mark(at.offset(-12.0, 0.0), shape, 5.0, Style::stroke(token, 2.25));
        }
        let place = place.union(Rect::around(at.offset(-12.0, 0.0), 7.0, 7.0));
        scene.add_hit(Hit::pointer_only(GuardianTarget::verdict(self.on), verdict.why, place));
    }
}

/// Lists each client's latest result in one line.
fn list_clients(watch: &ClusterMonitor, run: &Run<Store>, area: Rect, scene: &mut Scene) {
    let snapshot = watch.snapshot();
    let report = watch.report(run, snapshot.at);
    let clients = NodeSet::first(snapshot.nodes.len()).minus(snapshot.all_servers());
    let mut rest = area;
    for (index, id) in clients.iter().enumerate() {
        let Some(latest) = latest_of(report.operations(), id, snapshot.at) else { continue };
        let (labels, token) = result_labels(latest, snapshot.at);
        let texts = [0, 1].map(|at| format!("Client {}: {}", index + 1, labels[at]));
        let style = SMALL.token(token);
        let at = Point::new(rest.x + 3.0, rest.center().y);
        if let Some(place) = first_fit(scene, rest, at, &[&texts[0], &texts[1]], style) {
            let name = process_name(run, id);
            scene.add_hit(Hit::new(RunTarget::Process(&name), &*texts[0], place).symbol("client"));
            rest = rest.split_left(place.w + 16.0).1;
        }
    }
}
