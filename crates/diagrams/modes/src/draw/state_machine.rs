//! Draws the modes as a state machine. Each box states its promise to clients, and names the
//! replicas in its mode.
//!
//! The *floor*, in which no side has a majority, is a state of the whole system. Its box is dashed.

mod arrows;
mod labels;

pub use labels::LABELS;

use super::{COLOURS, Picture};
use crate::params::Policy;
use crate::periods::{self, DEGRADED, FLOOR, Floor, MODE_IDS, NORMAL, RECOVERY};
use crate::target::ModesTarget;
use diagram_kit::bars;
use diagram_kit::summary::{draw_label, draw_wordings, outline_choice};
use i18n::{tr, translate};
use labels::{AP_LABEL, CP_LABEL};
use machine::NodeSet;
use scene::layout::Span::{Fixed, Share};
use scene::metrics::text_width;
use scene::{Color, Hit, Point, Rect, Scene, Style};
use store_kit::cluster::draw_fault_note;

/// The largest size of the drawing, with ordinary and with large text.
const SIZE_MAX: (f32, f32) = (440.0, 380.0);
const ROOMY_SIZE_MAX: (f32, f32) = (660.0, 460.0);
/// The width of the margin through which the arrow from recovery returns.
const RETURN_MARGIN: f32 = 12.0;
/// The distance of the forward arrows from the middle, as a share of the width.
const SPREAD: f32 = 0.2;
/// The smallest width of the floor's box, which has the longest name.
const FLOOR_WIDTH_MIN: f32 = 176.0;
/// The smallest width of a pane that names the run's faults.
const NOTE_WIDTH_MIN: f32 = 290.0;
/// The largest number of replicas that a box names.
const NAMED_MAX: usize = 5;

/// The places of the states.
struct Boxes {
    /// The whole drawing.
    area: Rect,
    floor: Rect,
    normal: Rect,
    /// The forms of degraded mode, in the order of [`Policy`].
    degraded: [Rect; 2],
    recovery: Rect,
    /// The distance of the forward arrows from the middle.
    spread: f32,
}

impl Boxes {
    fn new(area: Rect, scene: &Scene) -> Self {
        let (w, h) = if scene.is_roomy() { ROOMY_SIZE_MAX } else { SIZE_MAX };
        let area = area.inset(1.0, 1.0).centered(w, h);
        let (body, _) = area.split_left(area.w - RETURN_MARGIN);
        let state_min = if scene.is_roomy() { 50.0 } else { 39.0 };
        let state = Fixed((area.h * 0.14).max(state_min));
        let [floor, _, normal, _, degraded, _, recovery] =
            body.rows([state, Share(0.9), state, Share(1.15), state, Share(1.0), state], 0.0);
        let spread = SPREAD * body.w;
        let width = 2.0 * (spread + (0.08 * body.w).max(26.0));
        Self {
            area,
            floor: floor.centered(width.max(FLOOR_WIDTH_MIN), floor.h),
            normal: normal.centered(width, normal.h),
            degraded: degraded.columns([Share(1.0), Share(1.0)], 0.035 * body.w),
            recovery: recovery.centered(width, recovery.h),
            spread,
        }
    }
}

struct StateMachine<'a> {
    picture: &'a Picture<'a>,
    boxes: Boxes,
    floor: Floor,
}

/// Draws the state machine into the present pane.
pub fn draw(picture: &Picture<'_>, scene: &mut Scene) {
    let mut area = scene.bounds();
    // A narrower pane is beside others, which show the faults.
    if area.w >= NOTE_WIDTH_MIN {
        area = draw_fault_note(&picture.whole_run, area, scene);
    }
    let boxes = Boxes::new(area, scene);
    let machine = StateMachine { picture, boxes, floor: Floor::of(&picture.periods) };
    machine.draw_arrows(scene);
    machine.draw_floor(scene);
    let policy = picture.params.policy;
    for state in
        [(NORMAL, policy), (DEGRADED, Policy::Cp), (DEGRADED, Policy::Ap), (RECOVERY, policy)]
    {
        machine.draw_mode(scene, state);
    }
}

impl StateMachine<'_> {
    fn rect(&self, mode: usize, policy: Policy) -> Rect {
        match mode {
            NORMAL => self.boxes.normal,
            DEGRADED => self.boxes.degraded[policy as usize],
            RECOVERY => self.boxes.recovery,
            _ => self.boxes.floor,
        }
    }

    /// Returns the long and the short wording of a state's promise.
    fn promises(&self, mode: usize, policy: Policy) -> [&'static str; 2] {
        let params = self.picture.params;
        match (mode, policy) {
            (NORMAL, Policy::Cp) => [tr!("answers with a majority"), tr!("needs a majority")],
            (NORMAL, Policy::Ap) => [tr!("answers every request"), tr!("full service")],
            (DEGRADED, Policy::Cp) => [tr!("refuses requests"), tr!("refuses")],
            (DEGRADED, Policy::Ap) => [tr!("answers, maybe stale"), tr!("promise" => "answers")],
            (FLOOR, Policy::Cp) => {
                [tr!("with CP, safe but unavailable"), tr!("no majority anywhere")]
            }
            (FLOOR, Policy::Ap) => [tr!("with AP, all still accept"), tr!("no majority anywhere")],
            _ if params.skips_recovery() => [tr!("is skipped"); 2],
            (_, Policy::Cp) if params.catches_up => {
                [tr!("refuses, and catches up"), tr!("catches up")]
            }
            (_, Policy::Ap) if params.catches_up => {
                [tr!("answers, and catches up"), tr!("catches up")]
            }
            (_, Policy::Cp) => [tr!("still refuses, and waits"), tr!("still refuses")],
            (_, Policy::Ap) => [tr!("answers, and waits"), tr!("promise" => "answers")],
        }
    }

    /// Draws the box of a state with its name and its promise. Returns the rectangle of the name.
    fn draw_box(&self, scene: &mut Scene, (mode, policy): (usize, Policy)) -> Rect {
        let (rect, color, text) = (self.rect(mode, policy), COLOURS[mode], scene.typography());
        let corner = bars::corner_radius(rect);
        // Yellow is too pale for a line.
        let outline = Style::stroke(if mode == FLOOR { Color::Muted } else { color }, 1.5);
        let outline = if mode == FLOOR { outline.dashed() } else { outline };
        scene.rect(rect, corner, bars::tint(color));
        scene.rect(rect, corner, outline);
        let [label, note] = labels::of_state(mode, policy);
        let short = if mode == FLOOR { tr!("mode" => "Floor") } else { periods::title(mode) };
        let (inner, heading) = (rect.inset(3.0, 1.0), text.heading);
        // An author's long name takes the line of the built-in promise too.
        let is_long = label.renamed(scene).is_some_and(|it| text_width(it, heading.font) > inner.w);
        if is_long && note.renamed(scene).is_none() || note.is_hidden(scene) {
            return draw_label(scene, inner, (&label, &[]), heading);
        }
        let heights = [heading, text.label].map(|it| it.font.line_height());
        let [title, promise] =
            inner.centered(inner.w, heights[0] + heights[1]).rows(heights.map(Fixed), 0.0);
        // Both policies lead to the one box of recovery, so it names only the work that they share.
        let is_shared = mode == RECOVERY && self.picture.params.catches_up;
        let promises = &self.promises(mode, policy)[usize::from(is_shared)..];
        draw_wordings(scene, promise, (&note, promises), text.label);
        draw_label(scene, title, (&label, &[short]), heading)
    }

    fn draw_mode(&self, scene: &mut Scene, state @ (mode, policy): (usize, Policy)) {
        let is_used = policy == self.picture.params.policy;
        let members = if is_used {
            periods::members(&self.picture.current, mode)
        } else {
            NodeSet::default()
        };
        let (rect, title) = (self.rect(mode, policy), self.draw_box(scene, state));
        if is_used && mode == DEGRADED {
            outline_choice(scene, rect, bars::corner_radius(rect));
        }
        if !members.is_empty() {
            self.draw_members(scene, members, (rect, title));
        }
        scene.add_hit(if is_used {
            let [promise, _] = self.promises(mode, policy);
            let label = tr!("{mode}: {promise}", mode = periods::title(mode));
            Hit::pointer_only(ModesTarget::State(MODE_IDS[mode]), label, rect)
                .symbol(MODE_IDS[mode])
        } else {
            let name = if policy == Policy::Cp { CP_LABEL } else { AP_LABEL };
            let label = tr!("Not in use: {mode}", mode = translate(name.text));
            Hit::pointer_only(ModesTarget::State("alternative"), label, rect)
        });
    }

    /// Names the replicas in a state: beside its title, or else at a corner of its box.
    fn draw_members(&self, scene: &mut Scene, members: NodeSet, (rect, title): (Rect, Rect)) {
        // An author's names are too long for a list.
        let is_renamed =
            scene.names.iter().any(|(id, _)| members.iter().any(|it| it.to_string() == *id));
        let style = scene.typography().label.bold();
        let names: Vec<_> = members.iter().map(|id| self.picture.report.name(id)).collect();
        let list = names.join(", ");
        // The other half of the box's top edge belongs to an arrow and its label.
        let is_wide = text_width(&list, style.font) > rect.w / 2.0;
        let text = if is_renamed || is_wide || members.len() > NAMED_MAX {
            tr!("{heard} of {total}", heard = members.len(), total = self.picture.params.replicas)
        } else {
            list
        };
        let dy = style.font.size / 2.0 + 2.5;
        let dx = (text_width(&text, style.font) / 2.0 + 5.0).max(dy);
        let center = if rect.right() - title.right() >= 2.0 * dx + 7.0 {
            Point::new(rect.right() - dx - 4.0, rect.y + dy + 3.0)
        } else if self.boxes.degraded.contains(&rect) {
            // No arrow's label needs this outer corner.
            let x = if rect == self.boxes.degraded[0] { rect.x + dx } else { rect.right() - dx };
            let is_below = self.picture.params.skips_recovery();
            Point::new(x, if is_below { rect.bottom() + dy - 4.0 } else { rect.y - dy + 4.0 })
        } else if rect != self.boxes.recovery && rect.right() + 2.0 * dx < scene.bounds().right() {
            Point::new(rect.right() + dx - 1.0, rect.y + dy + 1.0)
        } else {
            let x = (rect.right() + dx - 8.0).min(scene.bounds().right() - dx - 1.0);
            Point::new(x, rect.y - dy + 6.0)
        };
        let outline = Style::stroke(Color::Ink, 1.25).filled(Color::Surface);
        scene.rect(Rect::around(center, dx, dy), dy, outline);
        scene.text_middle(center, text, style);
    }

    fn draw_floor(&self, scene: &mut Scene) {
        let title = self.draw_box(scene, (FLOOR, self.picture.params.policy));
        let members = periods::members(&self.picture.current, DEGRADED);
        if self.floor == Floor::Reached && !members.is_empty() {
            self.draw_members(scene, members, (self.boxes.floor, title));
        }
        let (label, symbol) = match self.floor {
            Floor::Above => {
                (tr!("Floor, if no side has a majority: all replicas are degraded."), "")
            }
            Floor::Unnoticed => {
                (tr!("Floor, once all replicas notice that no side has a majority."), "")
            }
            Floor::Reached => (tr!("At the floor, no side has a majority."), MODE_IDS[FLOOR]),
        };
        let hit = Hit::pointer_only(ModesTarget::State(MODE_IDS[FLOOR]), label, self.boxes.floor);
        scene.add_hit(hit.symbol(symbol));
    }
}
