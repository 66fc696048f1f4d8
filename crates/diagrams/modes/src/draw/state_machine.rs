//! Draws the modes as a state machine. Each box states its promise to clients, and lights up with
//! the names of the replicas in its mode. The followed replica's latest transition stands out.
//!
//! The boxes of normal, degraded and recovery mode form a column, or on a phone a row. The *floor*,
//! in which no side has a majority, lies below them all. It is a state of the whole system, so its
//! box lights up while the replicas stay in degraded mode.

use super::{COLOURS, Picture, draw_mode_bar};
use crate::diagram::duration_text;
use crate::fault;
use crate::params::Policy;
use crate::periods::{self, DEGRADED, FLOOR, Floor, MODE_IDS, NORMAL, RECOVERY};
use crate::target::ModesTarget;
use diagram_kit::bars;
use diagram_kit::parts::label::try_fit;
use diagram_kit::state_diagram::draw_arrow;
use diagram_kit::summary::draw_label;
use figure::panes::Label;
use i18n::tr;
use machine::{NodeId, Time};
use scene::layout::Span::{Fixed, Share};
use scene::{Color, Hit, Point, Rect, Scene, Style, TextStyle};

/// The name of normal mode.
pub const NORMAL_LABEL: Label = Label { id: "normal", text: tr!(const "Normal (Target)") };
const SMALL: TextStyle = TextStyle::new(13.0);

struct StateMachine<'a> {
    picture: &'a Picture<'a>,
    /// The boxes, in the order of [`MODE_IDS`].
    boxes: [Rect; 4],
    /// The followed replica's modes before and after its latest change.
    latest: (usize, usize),
    is_column: bool,
}

/// Draws the state machine into `area`.
pub fn draw(
    picture: &Picture<'_>,
    (area, is_column): (Rect, bool),
    followed: NodeId,
    scene: &mut Scene,
) {
    let boxes = if is_column {
        let (column, _) = area.split_left(area.w - 16.0);
        let (state, gap) = (Fixed((area.h * 0.155).clamp(34.0, 56.0)), Share(1.0));
        let [normal, _, degraded, _, recovery, _, floor] =
            column.rows([state, gap, state, gap, state, gap, state], 0.0);
        [normal, degraded, recovery, floor]
    } else {
        let [_, row, floor] = area.rows([Fixed(7.0), Share(1.0), Fixed(19.0)], 4.0);
        let [normal, degraded, recovery] =
            row.columns([Share(1.2), Share(1.05), Share(1.05)], 14.0);
        [normal, degraded, recovery, floor]
    };
    let changes = picture.report.mode_changes().filter(|it| it.1 == followed);
    let start = (NORMAL, NORMAL, Time::ZERO);
    let (before, after, at) = changes.fold(start, |(_, mode, _), it| (mode, it.2 as usize, it.0));
    // A restarted replica begins in degraded mode without taking an arrow.
    let is_restart = fault::is_back(&picture.report, followed, at, true);
    let latest = (if is_restart { after } else { before }, after);
    let machine = StateMachine { picture, boxes, latest, is_column };
    machine.draw_transitions(scene);
    machine.draw_floor(scene);
    for mode in [NORMAL, DEGRADED, RECOVERY] {
        machine.draw_mode(scene, mode);
    }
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

    /// Returns the two lines of text in a box.
    fn lines(&self, rect: Rect) -> [Rect; 2] {
        let inner = rect.inset(if self.is_column { 8.0 } else { 4.0 }, 0.0);
        inner.centered(inner.w, (0.8 * rect.h).max(33.0)).rows([Share(1.0), Share(1.0)], 0.0)
    }

    fn draw_mode(&self, scene: &mut Scene, mode: usize) {
        let (rect, name, promises) = (self.boxes[mode], periods::title(mode), self.promises(mode));
        let (members, corner) =
            (periods::members(&self.picture.current, mode), bars::corner_radius(rect));
        let (ink, outline) = if members.is_empty() {
            (Color::Muted, Style::stroke(Color::Line, 1.25))
        } else {
            scene.rect(rect, corner, bars::tint(COLOURS[mode]));
            (Color::Ink, Style::stroke(Color::Ink, if mode == self.latest.1 { 2.25 } else { 1.0 }))
        };
        scene.rect(rect, corner, outline);
        let [title, promise] = self.lines(rect);
        let style = if title.h < 19.0 { SMALL } else { bars::label_style(scene) }.bold().color(ink);
        if mode == NORMAL {
            draw_label(scene, title, (&NORMAL_LABEL, &[name]), style);
        } else {
            scene.fit_text(title, &[name], style);
        }
        scene.fit_text(promise, &promises, SMALL.color(ink));
        if !members.is_empty() {
            let names: Vec<_> = members.iter().map(|id| self.picture.report.name(id)).collect();
            let count = tr!(
                "{heard} of {total}",
                heard = names.len(),
                total = self.picture.params.replicas
            );
            let wordings = [&*names.join(" "), &*count, &*names.len().to_string()];
            // An author's names are too long for a list.
            let is_renamed =
                scene.names.iter().any(|(id, _)| members.iter().any(|it| it.to_string() == *id));
            let at = Point::new(title.right(), title.center().y);
            try_fit(scene, rect, at, &wordings[usize::from(is_renamed)..], style.end());
        }
        let label = tr!("{mode}: {promise}", mode = name, promise = promises[0]);
        let hit = Hit::pointer_only(ModesTarget::State(MODE_IDS[mode]), label, rect);
        scene.add_hit(hit.symbol(MODE_IDS[mode]));
    }

    fn draw_floor(&self, scene: &mut Scene) {
        let (floor, rect) = (Floor::of(&self.picture.periods), self.boxes[FLOOR]);
        let style = if floor == Floor::Reached {
            draw_mode_bar(scene, rect, FLOOR, false);
            SMALL
        } else {
            scene.rect(rect, bars::corner_radius(rect), Style::stroke(Color::Line, 1.25).dashed());
            SMALL.muted()
        };
        let promises = match self.picture.params.policy {
            Policy::Cp => [tr!("no majority anywhere: all refuse"), tr!("no majority anywhere")],
            Policy::Ap => [tr!("no majority anywhere: all accept"), tr!("no majority anywhere")],
        };
        let [title, promise] = if self.is_column {
            self.lines(rect)
        } else {
            rect.inset(4.0, 0.0).columns([Fixed(64.0), Share(1.0)], 0.0)
        };
        scene.fit_text(title, &[tr!("mode" => "Floor")], style.bold());
        scene.fit_text(promise, &promises, style);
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
    }

    /// Draws the arrows with their triggers.
    fn draw_transitions(&self, scene: &mut Scene) {
        let params = self.picture.params;
        let lost = tr!("no majority for {time}", time = duration_text(params.detection));
        self.draw_transition(scene, (NORMAL, DEGRADED), &[&lost, tr!("timeout")]);
        let regained = [tr!("hears a majority"), tr!("majority")];
        if params.skips_recovery() {
            return self.draw_transition(scene, (DEGRADED, NORMAL), &regained);
        }
        self.draw_transition(scene, (DEGRADED, RECOVERY), &regained);
        self.draw_transition(scene, (RECOVERY, DEGRADED), &[tr!("loses it")]);
        let time = duration_text(params.hold);
        let (long, short) = match (params.catches_up, params.hold) {
            (false, _) => (tr!("hears a majority for {time}"), tr!("stable")),
            (true, Time::ZERO) => (tr!("has caught up").to_owned(), tr!("caught up")),
            (true, _) => (tr!("caught up, and stable for {time}"), tr!("caught up")),
        };
        self.draw_transition(scene, (RECOVERY, NORMAL), &[&long, short]);
    }

    /// Returns the corners of an arrow in a column, and the room for its label.
    fn route_in_column(&self, (from, to): (usize, usize)) -> (Vec<Point>, Rect) {
        let (source, goal) = (self.boxes[from], self.boxes[to]);
        let above = if to == NORMAL { from } else { from.min(to) };
        let (top, bottom) = (self.boxes[above].bottom(), self.boxes[above + 1].y);
        let gap = Rect { y: top, h: (bottom - top).max(0.0), ..source }.inset(8.0, 0.0);
        let room = gap.inset(8.0, 0.0).centered((gap.w - 16.0).max(0.0), 20.0);
        let (forward, back) = room.split_left(room.w * 0.68);
        let (x, outside, middle) = (gap.right(), goal.right() + 14.0, gap.center().y);
        let (corners, room) = match (from, to) {
            (_, NORMAL) => {
                let y = goal.center().y;
                (
                    vec![(x, top), (x, middle), (outside, middle), (outside, y), (goal.right(), y)],
                    room,
                )
            }
            (RECOVERY, _) => (vec![(x, bottom), (x, top)], back),
            _ => (vec![(gap.x, top), (gap.x, bottom)], if from == NORMAL { room } else { forward }),
        };
        (corners.into_iter().map(|(x, y)| Point::new(x, y)).collect(), room)
    }

    /// Returns the corners of an arrow in a row, which has no room for a label.
    fn route_in_row(&self, (from, to): (usize, usize)) -> Vec<Point> {
        let (source, goal) = (self.boxes[from], self.boxes[to]);
        if to == NORMAL {
            let [tail, tip] = [source, goal].map(|it| Point::new(it.center().x, it.y));
            return vec![tail, tail.offset(0.0, -10.0), tip.offset(0.0, -10.0), tip];
        }
        let ends = [source.nearest(goal.center()), goal.nearest(source.center())];
        ends.map(|at| at.offset(0.0, if from < to { -7.0 } else { 7.0 })).to_vec()
    }

    fn draw_transition(&self, scene: &mut Scene, modes: (usize, usize), triggers: &[&str]) {
        let is_latest = modes == self.latest;
        let (corners, rect) = if self.is_column {
            let (corners, room) = self.route_in_column(modes);
            let style = if is_latest { SMALL.bold() } else { SMALL.muted() };
            (
                corners,
                scene.fit_text(room, triggers, if modes.0 < modes.1 { style } else { style.end() }),
            )
        } else {
            let corners = self.route_in_row(modes);
            let [tail, tip] = [0, corners.len() / 2].map(|it| Rect::around(corners[it], 2.0, 4.0));
            (corners, tail.union(tip))
        };
        draw_arrow(scene, &corners, if is_latest { Color::Ink } else { Color::Gray });
        let label = tr!("Change of mode: {trigger}", trigger = triggers[0]);
        scene.add_hit(Hit::pointer_only(ModesTarget::Trigger, label, rect));
    }
}
