//! Draws the modes as a state machine, with each replica in the box of its mode. Each box states
//! its promise to clients, and each arrow its trigger.
//!
//! From left to right, the boxes are normal, degraded and recovery mode. On a phone, normal mode
//! lies above the other two. The *floor*, in which no side has a majority, lies below them all. It
//! is a state of the whole system, so its box lights up while the replicas stay in degraded mode.

use super::{COLOURS, Picture, draw_mode_bar};
use crate::diagram::duration_text;
use crate::fault::Fault;
use crate::params::Policy;
use crate::periods::{self, DEGRADED, FLOOR, Floor, MODE_IDS, ModePeriod, NORMAL, RECOVERY};
use crate::target::ModesTarget;
use diagram_kit::bars;
use diagram_kit::cast::{Fill, Node, Side, Value, node_body, node_radius};
use diagram_kit::parts::label::is_free;
use diagram_kit::parts::text::{attributes, replica};
use diagram_kit::state_diagram::{draw_arrow, draw_transition, glide, label_state};
use diagram_kit::target::ClusterTarget;
use figure::RunTarget;
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use protocols::store::modes::Mode;
use scene::layout::Span::{Fixed, Share};
use scene::metrics::text_width;
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token};
use store_kit::cluster::newest_value;
use store_kit::cluster::text;
use store_kit::replica_row::status;

/// The height of a row for an arrow that passes above the boxes.
const DETOUR_HEIGHT: f32 = 36.0;
/// The side of a replica's square, in radii. It leaves room for a ring.
const SLOT_RADII: f32 = 2.4;
/// The additional room in that square for the replica's name.
const NAME_ROOM: f32 = 15.0;
/// The smallest radius that has room for a value.
const VALUE_RADIUS_MIN: f32 = 11.0;
/// The smallest width of a box, as a share of the widest.
const WIDTH_SHARE_MIN: f32 = 0.64;

struct StateMachine<'a> {
    picture: &'a Picture<'a>,
    /// The state of each replica at the playhead.
    current: Vec<ModePeriod>,
    boxes: [Rect; 3],
    text: TextStyle,
    is_narrow: bool,
}

/// Draws the state machine into `area`.
pub fn draw(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
    let (text, is_narrow) = (bars::label_style(scene), area.is_narrow());
    let capacities = capacities(picture);
    let (padding, gap) = if is_narrow { (2.0, 10.0) } else { (8.0, 20.0) };
    let [area, floor] = area.rows([Share(1.0), Fixed(text.font.line_height() + padding)], gap);
    let boxes = if is_narrow {
        let [top, bottom] = area.rows([Share(0.58), Share(1.0)], (area.h * 0.2).max(32.0));
        [top, bottom.column(0, 2, 72.0), bottom.column(1, 2, 72.0)]
    } else {
        let narrowest = WIDTH_SHARE_MIN * capacities[NORMAL] as f32;
        let (_, row) = area.split_top(DETOUR_HEIGHT);
        row.columns(capacities.map(|count| Share((count as f32).max(narrowest))), area.w * 0.12)
    };
    let current = periods::current(&picture.report);
    let machine = StateMachine { picture, current, boxes, text, is_narrow };
    machine.draw_transitions(scene);
    machine.draw_floor(scene, floor);
    let rooms = [NORMAL, DEGRADED, RECOVERY].map(|mode| machine.draw_mode(scene, mode));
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

impl StateMachine<'_> {
    /// Returns the wordings of a mode's promise, longest first.
    fn promises(&self, mode: usize) -> Vec<&'static str> {
        match (mode, self.picture.params.policy) {
            (NORMAL, Policy::Cp) => vec![tr!("answers with a majority"), tr!("needs a majority")],
            (NORMAL, Policy::Ap) => vec![tr!("answers every request"), tr!("promise" => "answers")],
            (DEGRADED, Policy::Cp) => {
                vec![tr!("refuses requests"), tr!("refuses")]
            }
            (DEGRADED, Policy::Ap) => {
                vec![
                    tr!("answers, but may be stale"),
                    tr!("answers, maybe stale"),
                    tr!("may be stale"),
                ]
            }
            _ if self.picture.params.skips_recovery() => vec![tr!("is skipped")],
            (_, Policy::Cp) if self.picture.params.catches_up => {
                vec![tr!("refuses, and catches up"), tr!("still refuses")]
            }
            (_, Policy::Ap) if self.picture.params.catches_up => {
                vec![tr!("answers, and catches up"), tr!("promise" => "answers")]
            }
            (_, Policy::Cp) => vec![tr!("still refuses, and waits"), tr!("still refuses")],
            (_, Policy::Ap) => vec![tr!("answers, and waits"), tr!("promise" => "answers")],
        }
    }

    /// Draws the box of a mode, and returns the room for its replicas.
    fn draw_mode(&self, scene: &mut Scene, mode: usize) -> Rect {
        let (rect, name, promises) =
            (self.boxes[mode], periods::title(mode), &*self.promises(mode));
        bars::draw_box(scene, rect, COLOURS[mode]);
        let label = tr!("{mode}: {promise}", mode = name, promise = promises[0]);
        let hit = Hit::pointer_only(ModesTarget::State(MODE_IDS[mode]), label, rect);
        scene.add_hit(hit.symbol(MODE_IDS[mode]));
        let line_height = self.text.font.line_height();
        let rest = if self.is_narrow && mode == NORMAL {
            let (left, right) = rect.split_left(164.0);
            label_state(
                scene,
                left.centered(left.w, 2.0 * line_height + 10.0),
                (name, promises),
                self.text,
            );
            right.inset(4.0, 2.0)
        } else {
            let padding = if self.is_narrow { 0.0 } else { rect.h * 0.03 };
            label_state(scene, rect.inset(0.0, padding), (name, promises), self.text)
        };
        let has_footer = rest.h > 3.5 * line_height && !(self.is_narrow && mode == NORMAL);
        let [room, footer] =
            rest.rows([Share(1.0), Fixed(if has_footer { line_height } else { 0.0 })], 0.0);
        self.draw_fault(scene, rect, has_footer.then_some(footer), mode);
        room
    }

    /// Draws the floor's box, and the arrows between degraded mode and that box.
    fn draw_floor(&self, scene: &mut Scene, rect: Rect) {
        let floor = Floor::of(&self.picture.periods);
        if floor == Floor::Reached {
            draw_mode_bar(scene, rect, FLOOR, false);
        } else {
            scene.rect(rect, bars::corner_radius(rect), Style::stroke(Token::Muted, 1.25));
        }
        let promise = match self.picture.params.policy {
            Policy::Cp => tr!("If no side has a majority, all refuse."),
            Policy::Ap => tr!("If no side has a majority, all still accept."),
        };
        let name = tr!("mode" => "Floor");
        let name_width = text_width(name, self.text.bold().font) + 10.0;
        let line = rect.centered(name_width + text_width(promise, self.text.font) + 1.0, rect.h);
        let (left, right) = line.split_left(name_width);
        scene.fit_text(left, &[name], self.text.bold());
        scene.fit_text(right, &[promise], self.text);
        let (label, symbol) = match floor {
            Floor::Above => {
                (tr!("Floor, if no side has a majority: all replicas are degraded."), "")
            }
            Floor::Unnoticed => {
                (tr!("Floor, once all replicas notice that no side has a majority."), "")
            }
            Floor::Reached => (tr!("At the floor, no side has a majority."), MODE_IDS[FLOOR]),
        };
        let hit = Hit::pointer_only(ModesTarget::State(MODE_IDS[FLOOR]), label, rect);
        scene.add_hit(hit.symbol(symbol));
        let degraded = self.boxes[DEGRADED];
        let [top, bottom] = [degraded.bottom(), rect.y].map(|y| Point::new(degraded.center().x, y));
        for (ends, shift) in [([top, bottom], -10.0), ([bottom, top], 10.0)] {
            draw_arrow(scene, &ends.map(|at| at.offset(shift, 0.0)), Token::Ink);
        }
    }

    /// States in the footer of a box why some of its replicas have a red ring.
    fn draw_fault(&self, scene: &mut Scene, whole: Rect, footer: Option<Rect>, mode: usize) {
        let has_ring = |it: &&ModePeriod| it.is_cut_off() || it.is_wrong();
        let mut ringed = self.current.iter().filter(|it| it.mode as usize == mode).filter(has_ring);
        let Some(first) = ringed.next() else { return };
        let wordings: &[&str] = match (first.is_cut_off(), first.is_wrong()) {
            (true, _) if Fault::of(&self.picture.report, first) == Fault::OneWay => {
                &[tr!("hears, but cannot reach a majority"), tr!("cannot send")]
            }
            (true, true) => {
                &[tr!("cut off, but unaware of it"), tr!("cut off, unaware"), tr!("unaware")]
            }
            (true, false) => &[tr!("cut off")],
            (false, _) => &[tr!("connected to a majority"), tr!("connected")],
        };
        let style = self.text.middle().token(Token::Red);
        let rect =
            footer.map_or(whole, |room| scene.fit_text(room.inset(6.0, 0.0), wordings, style));
        if periods::is_in_minority(&self.picture.report, first) {
            let hit = Hit::pointer_only(ClusterTarget::Partition, tr!("Network partition"), rect);
            scene.add_hit(hit.symbol("cut"));
        }
    }

    /// Draws each replica in the room of its mode. A crashed replica stays where it was.
    fn draw_replicas(&self, scene: &mut Scene, rooms: &[Rect; 3], capacities: [usize; 3]) {
        let Picture { report, monitor, run, .. } = self.picture;
        let sizes = rooms.iter().zip(capacities).map(|(room, count)| slot_size(*room, count));
        let size = sizes.fold(f32::MAX, f32::min);
        let name_room = NAME_ROOM.min(size / 2.0);
        let radius = node_radius(scene, (size - name_room) / SLOT_RADII);
        let place = |server: NodeId, at: Time| {
            let mode = self.picture.mode_at(server, at);
            let all = NodeSet::first(report.servers()).iter();
            let peers: NodeSet = all.filter(|it| self.picture.mode_at(*it, at) == mode).collect();
            let index = peers.iter().filter(|other| *other < server).count();
            slot(rooms[mode as usize], SLOT_RADII * radius + name_room, index, peers.len())
                .offset(0.0, -name_room / 2.0)
        };
        let newest = newest_value(report.operations(), report.now);
        for period in &self.current {
            let (id, name) = (period.server, period.server.to_string());
            let at = glide(report.now, self.picture.params.glide_time(), &|at| place(id, at));
            let value = monitor.snapshot().nodes[id.index()].server.value;
            let mode = periods::mode_name(period.mode as usize);
            let (state, symbol) = match period.majority {
                None => (tr!("crashed").to_owned(), "crashed"),
                _ if run.playhead().paused(id) => (tr!("paused").to_owned(), "paused"),
                _ if period.is_wrong() => (tr!("{mode}, despite its connectivity"), "wrong"),
                _ => (mode.to_owned(), "replica"),
            };
            if period.is_cut_off() || period.is_wrong() {
                let ring = Style::stroke(Token::Red, 2.0);
                scene.circle(
                    at,
                    radius + 3.0,
                    if period.is_wrong() { ring.dashed() } else { ring },
                );
            }
            let fill = if Some(value) == newest { Fill::Solid } else { Fill::Hollow };
            let rect = Rect::around(at, radius, radius);
            // On its way to another box, a replica omits the texts that would cover others.
            let shows_value =
                radius >= VALUE_RADIUS_MIN && is_free(scene, rect.inset(0.0, radius / 3.0));
            let shown = if shows_value { text::value_or(value, "–") } else { String::new() };
            let node = Node {
                target: report.actor(id),
                name: &report.name(id),
                value: Value::new(shown, fill),
                status: status(run, id, NodeSet::default()),
                was_down: false,
            };
            node_body(scene, rect, &node.value, node.status);
            node.draw_name(scene, rect.inset(-1.5, -1.5), &[Side::Below, Side::Left], &|_| true);
            let label = attributes(&[&replica(id), &state, &monitor.situation(run, id)]);
            scene.add_hit(
                Hit::new(
                    RunTarget::Process(&name),
                    label,
                    Rect { h: rect.h + name_room, ..rect }.inset(-name_room / 2.0, 0.0),
                )
                .symbol(symbol),
            );
        }
    }

    /// Draws the arrows with their triggers.
    fn draw_transitions(&self, scene: &mut Scene) {
        let [normal, degraded, recovery] = self.boxes;
        let params = self.picture.params;
        let regained = [tr!("hears a majority again"), tr!("hears it again"), tr!("majority")];
        let time = duration_text(params.hold);
        let (long, short) = match (params.catches_up, params.hold) {
            (false, _) => (tr!("hears a majority for {time}"), tr!("stable")),
            (true, Time::ZERO) => (tr!("has caught up").to_owned(), tr!("caught up")),
            (true, _) => (tr!("caught up, and stable for {time}"), tr!("caught up")),
        };
        let recovered = [&*long, short];
        let (source, back) = if params.skips_recovery() {
            (degraded, &regained[..])
        } else {
            (recovery, &recovered[..])
        };
        // A vertical arrow has its label beside it, within half of the width of its boxes.
        let at_x =
            |rect: Rect, x: f32| Rect::around(Point::new(x, rect.center().y), 104.0, rect.h / 2.0);
        let lost = [tr!("stops hearing a majority"), tr!("no majority"), tr!("timeout")];
        let lost_again = [tr!("loses it")];
        let mut arrows: Vec<((Rect, Rect), f32, &[&str])> = Vec::new();
        if self.is_narrow {
            let (down, up) = (degraded.x + 20.0, source.right() - 12.0);
            let side = if params.skips_recovery() { 8.0 } else { -8.0 };
            arrows.push(((at_x(normal, down), at_x(degraded, down)), 1.0, &lost));
            arrows.push(((at_x(source, up), at_x(normal, up)), side, back));
        } else {
            arrows.push(((normal, degraded), -1.0, &lost));
            self.draw_detour(scene, source, back);
        }
        if !params.skips_recovery() {
            arrows.push(((degraded, recovery), -7.0, &regained[1..]));
            arrows.push(((recovery, degraded), 7.0, &lost_again));
        }
        for (ends, shift, triggers) in arrows {
            let rect = draw_transition(scene, ends, shift, triggers, self.text);
            add_trigger_hit(scene, rect, triggers[0]);
        }
    }

    /// Draws the arrow back to normal mode, which passes above the boxes.
    fn draw_detour(&self, scene: &mut Scene, source: Rect, triggers: &[&str]) {
        let [tail, tip] = [source, self.boxes[NORMAL]].map(|it| Point::new(it.center().x, it.y));
        let (a, b) = (tail.offset(0.0, -14.0), tip.offset(0.0, -14.0));
        draw_arrow(scene, &[tail, a, b, tip], Token::Ink);
        let middle = a.lerp(b, 0.5).offset(0.0, -0.75 * self.text.font.size);
        let room = Rect::around(middle, a.distance(b) / 2.0, self.text.font.line_height() / 2.0);
        let label = scene.fit_text(room, triggers, self.text.middle());
        let arrow = Rect::around(tail, 1.0, 1.0).union(Rect::around(b, 1.0, 1.0));
        add_trigger_hit(scene, arrow.union(label), triggers[0]);
    }
}

fn add_trigger_hit(scene: &mut Scene, rect: Rect, trigger: &str) {
    scene.add_hit(Hit::pointer_only(ModesTarget::Trigger, tr!("Change of mode: {trigger}"), rect));
}
