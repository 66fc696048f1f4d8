//! Draws the transitions of the state machine, each with its evidence.

use super::StateMachine;
use super::labels::{
    CHOICE, FROM_DEGRADED, FROM_FLOOR, HEALS, RELAPSE, TO_DEGRADED, TO_FLOOR, TO_NORMAL,
};
use crate::diagram::duration_text;
use crate::params::Policy;
use crate::target::ModesTarget;
use diagram_kit::state_diagram::draw_arrow;
use diagram_kit::summary::{draw_label, draw_wordings};
use figure::panes::Label;
use i18n::tr;
use machine::Time;
use scene::metrics::text_width;
use scene::{Anchor, Color, Hit, Point, Rect, Scene};

/// The distance between an arrow and its label.
const LABEL_GAP: f32 = 6.0;
/// The distance between two arrows that point in opposite directions.
const PAIR_GAP: f32 = 14.0;

/// The label of a transition, and its built-in wordings.
type Evidence<'a> = (&'a Label, &'a [&'a str]);

/// The horizontal band between two rows of boxes.
#[derive(Clone, Copy)]
struct Gap(Rect);

impl Gap {
    fn down(self, x: f32) -> Vec<Point> {
        vec![Point::new(x, self.0.y), Point::new(x, self.0.bottom())]
    }

    fn up(self, x: f32) -> Vec<Point> {
        self.down(x).into_iter().rev().collect()
    }

    fn between(self, left: f32, right: f32) -> Rect {
        Rect { x: left + LABEL_GAP, w: (right - left - 2.0 * LABEL_GAP).max(0.0), ..self.0 }
    }

    /// Returns the room from an arrow to the left or to the right edge, and its label's anchor.
    fn beside(self, x: f32, is_left: bool) -> (Rect, Anchor) {
        if is_left {
            (self.between(self.0.x - LABEL_GAP, x), Anchor::End)
        } else {
            (self.between(x, self.0.right()), Anchor::Start)
        }
    }
}

/// Formats a duration so that no line break separates its unit.
fn unbroken_duration(time: Time) -> String {
    duration_text(time).replace(' ', "\u{a0}")
}

impl StateMachine<'_> {
    fn gap(&self, above: Rect, below: Rect) -> Gap {
        Gap(Rect { y: above.bottom(), h: below.y - above.bottom(), ..self.boxes.area })
    }

    /// Returns the position of an arrow at this distance from the middle, on the side of a policy.
    fn x(&self, policy: Policy, distance: f32) -> f32 {
        self.boxes.normal.center().x + if policy == Policy::Cp { -distance } else { distance }
    }

    pub(super) fn draw_arrows(&self, scene: &mut Scene) {
        let (params, boxes) = (self.picture.params, &self.boxes);
        let upper = self.gap(boxes.normal, boxes.degraded[0]);
        let lower = self.gap(boxes.degraded[0], boxes.recovery);
        let time = unbroken_duration(params.detection);
        let lost = [&*tr!("no majority for {time}"), tr!("timeout")];
        self.draw_fork(scene, upper, (&TO_DEGRADED, &lost), &CHOICE);
        let regained = [tr!("hears a majority"), tr!("majority")];
        if params.skips_recovery() {
            self.draw_returns(scene, upper, (&FROM_DEGRADED, &regained));
        } else {
            self.draw_fork(scene, lower, (&FROM_DEGRADED, &regained), &HEALS);
            let lost_again = [tr!("loses the majority"), tr!("timeout")];
            self.draw_returns(scene, lower, (&RELAPSE, &lost_again));
            self.draw_end_of_recovery(scene);
        }
        let (top, middle) = (self.gap(boxes.floor, boxes.normal), boxes.normal.center().x);
        let (left, right) = (middle - PAIR_GAP / 2.0, middle + PAIR_GAP / 2.0);
        let fall = [tr!("no side has a majority"), tr!("no majority anywhere")];
        draw_transition(scene, &top.up(left), fall[0]);
        draw_evidence(scene, top.beside(left, true), (&TO_FLOOR, &fall));
        let rise = [tr!("a majority recovers")];
        draw_transition(scene, &top.down(right), rise[0]);
        draw_evidence(scene, top.beside(right, false), (&FROM_FLOOR, &rise));
    }

    /// Draws an arrow down on each side of a label and its note. The arrows share the label, because
    /// the policy is no evidence.
    fn draw_fork(&self, scene: &mut Scene, gap: Gap, evidence: Evidence<'_>, note: &Label) {
        let (style, renamed) = (scene.typography().note, evidence.0.renamed(scene));
        // The built-in note belongs to the built-in label.
        let is_alone = renamed.is_some() && note.renamed(scene).is_none();
        let remark = if is_alone { String::new() } else { note.shown(scene) };
        let texts = [renamed.unwrap_or(evidence.1[0]), &remark];
        let width = texts.map(|it| text_width(it, style.font)).into_iter().fold(0.0, f32::max);
        let distance = (width / 2.0 + LABEL_GAP + 2.0).max(2.0 * PAIR_GAP).min(self.boxes.spread);
        let [left, right] = [Policy::Cp, Policy::Ap].map(|policy| self.x(policy, distance));
        let mut room = gap.between(left, right);
        let [above, below] = texts.map(|it| style.font.wrapped_height(it, room.w));
        let fits = above + below <= room.h && text_width(&remark, style.font) <= room.w;
        if !remark.is_empty() && (fits || note.renamed(scene).is_some()) {
            let lines = room.centered(room.w, room.h.min(above + below));
            let rest;
            (room, rest) = lines.split_top(lines.h * above / (above + below));
            draw_label(scene, rest, (note, &[]), style);
        }
        for x in [left, right] {
            draw_transition(scene, &gap.down(x), evidence.1[0]);
        }
        draw_evidence(scene, (room, Anchor::Middle), evidence);
    }

    /// Draws the arrows up, outside those of a fork.
    fn draw_returns(&self, scene: &mut Scene, gap: Gap, evidence: Evidence<'_>) {
        for policy in [Policy::Cp, Policy::Ap] {
            let x = self.x(policy, self.boxes.spread + PAIR_GAP);
            draw_transition(scene, &gap.up(x), evidence.1[0]);
            draw_evidence(scene, gap.beside(x, policy == Policy::Cp), evidence);
        }
    }

    fn draw_end_of_recovery(&self, scene: &mut Scene) {
        let (params, boxes) = (self.picture.params, &self.boxes);
        let time = unbroken_duration(params.hold);
        let (long, short) = match (params.catches_up, params.hold) {
            (false, _) => (tr!("hears a majority for {time}"), tr!("stable")),
            (true, Time::ZERO) => (tr!("has caught up").to_owned(), tr!("caught up")),
            (true, _) => (tr!("caught up, and stable for {time}"), tr!("caught up")),
        };
        let (from, to, x) = (boxes.recovery, boxes.normal, boxes.area.right() - 1.0);
        let (low, high) = (from.bottom() - 5.0, to.center().y + 4.0);
        let corners = [(from.right(), low), (x, low), (x, high), (to.right(), high)];
        draw_transition(scene, &corners.map(|(x, y)| Point::new(x, y)), &long);
        let room = Gap(Rect { h: low - from.y, ..from }).between(from.right() - 2.0, x + 2.0);
        let is_both = params.catches_up && params.hold > Time::ZERO;
        let medium = if is_both { tr!("caught up and stable") } else { "" };
        draw_evidence(scene, (room, Anchor::Middle), (&TO_NORMAL, &[&long, medium, short]));
    }
}

fn draw_transition(scene: &mut Scene, corners: &[Point], trigger: &str) {
    draw_arrow(scene, corners, Color::Muted);
    let [tail, tip] = [corners[0], corners[1]].map(|at| Rect::around(at, 4.0, 4.0));
    let label = tr!("Change of mode: {trigger}");
    scene.add_hit(Hit::pointer_only(ModesTarget::Trigger, label, tail.union(tip)));
}

fn draw_evidence(scene: &mut Scene, (room, anchor): (Rect, Anchor), evidence: Evidence<'_>) {
    draw_wordings(scene, room, evidence, scene.typography().label.anchor(anchor));
}
