//! Draws the modes as a state machine, with each replica in the box of its mode. Each box states
//! its promise to clients, and each arrow its trigger.
//!
//! From left to right, the boxes are normal, degraded and recovery mode. A replica stays in
//! recovery mode for the time `hold`, and skips it if that is zero. Two notes below the boxes name
//! the other form of degraded mode, and the *floor*, in which no side has a majority.

use super::{COLOURS, Picture};
use crate::kit::bars;
use crate::kit::cluster::text::{self, assignment};
use crate::kit::cluster::{NEVER_WRITTEN, SHOWN_KEY, newest_value};
use crate::kit::parts::label::is_free;
use crate::kit::parts::replica::{Look, Replica, radius};
use crate::kit::state_diagram::{draw_arrow, draw_transition, glide, label_state};
use crate::kit::target::ClusterTarget;
use crate::modes::diagram::duration_text;
use crate::modes::params::Policy;
use crate::modes::periods::{
    self, DEGRADED, FLOOR, Floor, MODE_IDS, ModePeriod, NORMAL, RECOVERY, TITLES,
};
use crate::modes::target::ModesTarget;
use figure::RunTarget;
use machine::{NodeId, NodeSet, Time};
use protocols::store::modes::Mode;
use scene::layout::Span::{Fixed, Share};
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token};

/// The height of a row for an arrow that passes above or below the boxes.
const DETOUR_HEIGHT: f32 = 26.0;
/// The side of a replica's square, in radii. It leaves room for a ring.
const SLOT_RADII: f32 = 2.4;
/// The smallest radius that has room for a value.
const VALUE_RADIUS_MIN: f32 = 22.0;
/// The smallest width of a box, as a share of the widest.
const WIDTH_SHARE_MIN: f32 = 0.6;

struct StateMachine<'a> {
    picture: &'a Picture<'a>,
    /// The state of each replica at the playhead.
    current: Vec<ModePeriod>,
    boxes: [Rect; 3],
    text: TextStyle,
}

/// Draws the state machine into `area`.
pub fn draw(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
    let (text, is_narrow) = (bars::label_style(scene), area.is_narrow());
    // On a phone, the arrows between neighbours pass above the boxes, and the way back below.
    let (gap, above, below) =
        if is_narrow { (6.0, 2.0, DETOUR_HEIGHT - 3.0) } else { (area.w * 0.13, 9.0, 4.0) };
    let [_, row, _, notes] =
        area.rows([Fixed(DETOUR_HEIGHT + above), Share(1.0), Fixed(below), Fixed(34.0)], 0.0);
    let capacities = capacities(picture);
    let narrowest = WIDTH_SHARE_MIN * capacities[NORMAL] as f32;
    let boxes = row.columns(capacities.map(|count| Share((count as f32).max(narrowest))), gap);
    let machine = StateMachine { picture, current: periods::current(&picture.report), boxes, text };
    machine.draw_transitions(scene, is_narrow);
    let rooms = [NORMAL, DEGRADED, RECOVERY].map(|mode| machine.draw_mode(scene, mode));
    // The notes are centred under degraded mode, unless they need the whole width.
    let indent =
        if is_narrow { 0.0 } else { 2.0 * (boxes[DEGRADED].center().x - notes.center().x) };
    let (_, notes) = notes.split_left(indent.max(0.0));
    machine.draw_alternative(scene, notes.row(0, 2, 2.0));
    machine.draw_floor(scene, notes.row(1, 2, 2.0));
    machine.draw_replicas(scene, &rooms, capacities);
}

/// Returns the largest number of replicas that are ever in each mode at once.
fn capacities(picture: &Picture<'_>) -> [usize; 3] {
    let mut modes = vec![Mode::Target; picture.report.servers()];
    let mut largest = [modes.len(), 1, 1];
    for &(_, server, mode, _) in &picture.changes {
        modes[server.index()] = mode;
        let count = modes.iter().filter(|other| **other == mode).count();
        largest[mode as usize] = largest[mode as usize].max(count);
    }
    largest
}

/// Returns the side of the largest squares of which `count` fit into `room`, in rows of at
/// least three.
fn slot_size(room: Rect, count: usize) -> f32 {
    let size = |rows: usize| (room.h / rows as f32).min(room.w / count.div_ceil(rows) as f32);
    (1..=count.div_ceil(3)).map(size).fold(1.0, f32::max)
}

/// Returns the centre of square `index` of `count`, in centred rows.
fn slot(room: Rect, size: f32, index: usize, count: usize) -> Point {
    let rows = count.div_ceil(((room.w / size + 0.01) as usize).max(1));
    let columns = count.div_ceil(rows);
    let (row, column) = (index / columns, index % columns);
    let offset = |index: usize, count: usize| size * (index as f32 - (count - 1) as f32 / 2.0);
    room.center().offset(offset(column, columns.min(count - row * columns)), offset(row, rows))
}

/// Returns the name of degraded mode under a policy.
fn degraded_name(policy: Policy) -> &'static str {
    if policy == Policy::Cp { "Degraded: CP" } else { "Degraded: AP" }
}

impl StateMachine<'_> {
    /// Returns the wordings of a mode's promise, longest first.
    fn promises(&self, mode: usize) -> &'static [&'static str] {
        match (mode, self.picture.params.policy) {
            (NORMAL, Policy::Cp) => &[
                "answers only if it reaches a majority",
                "answers only with a majority",
                "answers with a majority",
                "needs a majority",
            ],
            (NORMAL, Policy::Ap) => &["answers every request", "answers"],
            (DEGRADED, Policy::Cp) => &["refuses every request", "refuses requests", "refuses"],
            (DEGRADED, Policy::Ap) => &["answers, but may be stale", "may be stale"],
            _ if self.picture.params.hold == Time::ZERO => &["is skipped"],
            (_, Policy::Cp) => &["still refuses, and waits", "still refuses"],
            (_, Policy::Ap) => &["answers, and waits", "answers"],
        }
    }

    /// Draws the box of a mode, and returns the room for its replicas.
    fn draw_mode(&self, scene: &mut Scene, mode: usize) -> Rect {
        let (rect, promises) = (self.boxes[mode], self.promises(mode));
        let name =
            if mode == DEGRADED { degraded_name(self.picture.params.policy) } else { TITLES[mode] };
        bars::draw_box(scene, rect, COLOURS[mode]);
        let label = format!("{name}, which {}", promises[0]);
        let hit = Hit::pointer_only(ModesTarget::State(MODE_IDS[mode]), label, rect);
        scene.add_hit(hit.symbol(MODE_IDS[mode]));
        let rest = label_state(scene, rect, (name, promises), self.text);
        let [room, footer] = rest.rows([Share(1.0), Fixed(self.text.font.line_height())], 0.0);
        self.draw_fault(scene, footer, mode);
        room
    }

    /// States why some replicas in a box have a red ring.
    fn draw_fault(&self, scene: &mut Scene, room: Rect, mode: usize) {
        let has_ring = |it: &&ModePeriod| it.is_cut_off() || it.is_wrong();
        let mut ringed = self.current.iter().filter(|it| it.mode as usize == mode).filter(has_ring);
        let Some(first) = ringed.next() else { return };
        let wordings: &[&str] = match (first.is_cut_off(), first.is_wrong()) {
            (true, true) => &["cut off, but unaware of it", "cut off, unaware", "unaware"],
            (true, false) => &["cut off from a majority", "cut off"],
            (false, _) => &["here by mistake", "by mistake"],
        };
        let rect = scene.fit_text(room, wordings, self.text.middle().token(Token::Red));
        if periods::is_in_minority(&self.picture.report, first) {
            let hit = Hit::pointer_only(ClusterTarget::Partition, "Network partition", rect);
            scene.add_hit(hit.symbol("cut"));
        }
    }

    /// Draws each replica in the room of its mode. A crashed replica stays where it was.
    fn draw_replicas(&self, scene: &mut Scene, rooms: &[Rect; 3], capacities: [usize; 3]) {
        let Picture { report, monitor, run, params, .. } = self.picture;
        let sizes = rooms.iter().zip(capacities).map(|(room, count)| slot_size(*room, count));
        let radius = radius(scene, sizes.fold(f32::MAX, f32::min) / SLOT_RADII);
        let place = |server: NodeId, at: Time| {
            let mode = self.picture.mode_at(server, at);
            let all = NodeSet::first(report.servers()).iter();
            let peers: NodeSet = all.filter(|it| self.picture.mode_at(*it, at) == mode).collect();
            let index = peers.iter().filter(|other| *other < server).count();
            slot(rooms[mode as usize], SLOT_RADII * radius, index, peers.len())
        };
        let newest = newest_value(report.operations(), report.now);
        for period in &self.current {
            let (id, name) = (period.server, period.server.to_string());
            let at = glide(report.now, params.detection / 5, &|at| place(id, at));
            let value = monitor.snapshot().nodes[id.index()].server.value;
            let (long, short) = (assignment(SHOWN_KEY, value), text::value_or(value, ""));
            let mode = TITLES[period.mode as usize].to_lowercase();
            let shows_value = value != NEVER_WRITTEN && radius >= VALUE_RADIUS_MIN;
            let stored: &[&str] = if shows_value { &[&long, &short] } else { &[] };
            let (details, state, symbol): (&[&str], _, _) = match period.majority {
                None => (&["crashed", "down"], "crashed".to_owned(), "crashed"),
                _ if run.playhead().paused(id) => (&["paused"], "paused".to_owned(), "paused"),
                _ if period.is_wrong() => (stored, format!("{mode} mode by mistake"), "wrong"),
                _ => (stored, format!("{mode} mode"), "replica"),
            };
            if period.is_cut_off() || period.is_wrong() {
                let ring = Style::stroke(Token::Red, 2.0);
                scene.circle(
                    at,
                    1.14 * radius,
                    if period.is_wrong() { ring.dashed() } else { ring },
                );
            }
            let look = Look::of(!period.is_up(), Some(value) == newest);
            // On its way to another box, a replica omits the texts that would cover others.
            let is_clear = |lines: f32| is_free(scene, Rect::around(at, 0.8 * radius, 9.0 * lines));
            let details = if is_clear(2.0) { details } else { &[] };
            let shown_name = if is_clear(0.7) { &*name } else { "" };
            let rect = Replica { name: shown_name, details, look }.draw(scene, at, radius);
            let label = format!("Replica {name}, {state}{}", monitor.label_suffix(run, id));
            scene.add_hit(Hit::new(RunTarget::Process(&name), label, rect).symbol(symbol));
        }
    }

    /// Draws the arrows with their triggers.
    fn draw_transitions(&self, scene: &mut Scene, is_narrow: bool) {
        let [normal, degraded, recovery] = self.boxes;
        let params = self.picture.params;
        let wait = duration_text(params.detection);
        let (timeout, short_timeout) =
            (format!("hears no majority for {wait}"), format!("no majority for {wait}"));
        let mut arrows =
            vec![((normal, degraded), -1.0, vec![&*timeout, &short_timeout, "timeout"])];
        let hold = format!("hears a majority for {}", duration_text(params.hold));
        let stable = [&*hold];
        let regained = ["hears a majority again", "majority again", "majority"];
        let (source, back) = if params.hold == Time::ZERO {
            (degraded, &regained[..])
        } else {
            arrows.push(((degraded, recovery), -1.0, regained.into()));
            arrows.extend((!is_narrow).then(|| ((recovery, degraded), 14.0, vec!["loses it"])));
            (recovery, &stable[..])
        };
        for (index, ((from, to), shift, triggers)) in arrows.into_iter().enumerate() {
            if is_narrow {
                let [tail, tip] = [[(from, 0.45), (to, 0.35)], [(from, 0.65), (to, 0.7)]][index]
                    .map(|(rect, share)| Point::new(rect.x + rect.w * share, rect.y));
                // Each label has the room up to the middle of degraded mode.
                let (left, right) =
                    normal.union(recovery).split_left(degraded.center().x - normal.x);
                self.draw_detour(scene, (tail, tip, -10.0), [left, right][index], &triggers);
            } else {
                let rect = draw_transition(scene, (from, to), shift, &triggers, self.text);
                add_trigger_hit(scene, rect, triggers[0]);
            }
        }
        let (y, depth) = if is_narrow { (normal.bottom(), 19.0) } else { (normal.y, -13.0) };
        let [tail, tip] = [source, normal].map(|rect| Point::new(rect.center().x, y));
        let between_ends = Rect { x: tip.x, w: tail.x - tip.x, ..normal }.inset(8.0, 0.0);
        self.draw_detour(scene, (tail, tip, depth), between_ends, back);
    }

    /// Draws an arrow whose middle part runs `depth` below its ends, or above them if `depth` is
    /// negative. The trigger is written above that part, within the width of `column`.
    fn draw_detour(
        &self,
        scene: &mut Scene,
        (tail, tip, depth): (Point, Point, f32),
        column: Rect,
        triggers: &[&str],
    ) {
        let (a, b) = (tail.offset(0.0, depth), tip.offset(0.0, depth));
        draw_arrow(scene, &[tail, a, b, tip], Token::Ink);
        let middle = a.lerp(b, 0.5).offset(0.0, -0.65 * self.text.font.size);
        let half_width = (middle.x - column.x).min(column.right() - middle.x).max(0.0);
        let room = Rect::around(middle, half_width, self.text.font.line_height() / 2.0);
        let label = scene.fit_text(room, triggers, self.text.middle());
        let arrow = Rect::around(tail, 1.0, 1.0).union(Rect::around(b, 1.0, 1.0));
        add_trigger_hit(scene, arrow.union(label), triggers[0]);
    }

    /// Names the form of degraded mode that the run does not use.
    fn draw_alternative(&self, scene: &mut Scene, room: Rect) {
        let wordings = match self.picture.params.policy {
            Policy::Cp => [
                "Degraded: AP is the other choice. It answers, but its data may be stale.",
                "Degraded: AP would answer, but may be stale.",
            ],
            Policy::Ap => [
                "Degraded: CP is the other choice. It refuses every request.",
                "Degraded: CP would refuse every request.",
            ],
        };
        let rect = scene.fit_text(room, &wordings, TextStyle::new(13.0).muted().middle());
        let label = format!("Not in use: {}", wordings[0]);
        scene.add_hit(Hit::pointer_only(ModesTarget::State("alternative"), label, rect));
    }

    /// Names the floor, and marks it while the system is there.
    fn draw_floor(&self, scene: &mut Scene, room: Rect) {
        let state = Floor::of(&self.picture.periods);
        let wordings = match (state, self.picture.params.policy) {
            (Floor::Above, _) => [
                "Floor, if no side has a majority: all replicas are degraded.",
                "Floor, if no side has a majority",
            ],
            (Floor::Unnoticed, _) => [
                "Floor, once all replicas notice that no side has a majority.",
                "Floor, once all replicas notice.",
            ],
            (Floor::Reached, Policy::Cp) => [
                "At the floor, no side has a majority. All replicas refuse, but lose no acknowledged write.",
                "At the floor: no side has a majority.",
            ],
            (Floor::Reached, Policy::Ap) => [
                "At the floor, no side has a majority. This AP store still accepts requests.",
                "At the floor: no side has a majority.",
            ],
        };
        let (mut style, mut symbol) = (TextStyle::new(13.0).muted().middle(), "");
        if state == Floor::Reached {
            scene.rect(room, 4.0, Style::fill(COLOURS[FLOOR]).alpha(110));
            (style, symbol) = (style.bold().token(Token::Ink), MODE_IDS[FLOOR]);
        }
        let rect = scene.fit_text(room, &wordings, style);
        let hit = Hit::pointer_only(ModesTarget::State(MODE_IDS[FLOOR]), wordings[0], rect);
        scene.add_hit(hit.symbol(symbol));
    }
}

fn add_trigger_hit(scene: &mut Scene, rect: Rect, trigger: &str) {
    scene.add_hit(Hit::pointer_only(
        ModesTarget::Trigger,
        format!("Change of mode: {trigger}"),
        rect,
    ));
}
