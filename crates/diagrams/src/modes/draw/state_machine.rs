//! Draws the main picture: the modes as a state machine, with each replica as a circle in the box
//! of its mode. Each box states its promise to clients, and each arrow its trigger.
//!
//! From left to right, the boxes are normal mode, the two forms of degraded mode (CP and AP, of
//! which a run uses one), and recovery mode. A replica stays in recovery mode for the time `hold`,
//! and skips it if that is zero. Below the boxes come the *floor* (a bar for the state in which no
//! side has a majority), the network, and one replica's timeline.

use super::{
    COLOURS, MODE_IDS, ModePeriod, NARROW_WIDTH, Picture, ROOMY_WIDTH, TITLES, draw_inactive_box,
    draw_tinted_box, floor, network, strip,
};
use crate::kit::parts::label::first_fit;
use crate::modes::diagram::{duration_text, promise};
use crate::modes::params::Policy;
use crate::modes::periods::{DEGRADED, NORMAL, RECOVERY};
use crate::modes::target::ModesTarget;
use figure::RunTarget;
use machine::Time;
use scene::metrics::wrap;
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token};

struct StateMachine<'a> {
    picture: &'a Picture<'a>,
    text: TextStyle,
    /// True if the boxes have room for large text.
    roomy: bool,
    /// True on a phone, where the arrows pass above the boxes.
    narrow: bool,
}

/// The height from which the boxes have room for large text.
const ROOMY_HEIGHT: f32 = 400.0;
/// The height from which the picture has room for the timeline.
const TIMELINE_HEIGHT_MIN: f32 = 300.0;
/// The height that a row of replicas needs.
const REPLICAS_HEIGHT_MIN: f32 = 24.0;
/// The distance between the centres of two replicas, in radii.
const REPLICA_SPACING: f32 = 2.15;
// The values of `rise` that put a text above and below its anchor.
const ABOVE: f32 = 1.0;
const BELOW: f32 = 0.0;

/// Draws the state machine and the floor, above the network and the timeline of one replica.
pub fn draw(picture: &Picture<'_>, area: Rect, zoom: f32, scene: &mut Scene) {
    let roomy = area.w >= ROOMY_WIDTH && area.h >= ROOMY_HEIGHT;
    let narrow = area.w < NARROW_WIDTH;
    let [modes_share, network_share] = match (area.h < TIMELINE_HEIGHT_MIN, narrow) {
        (true, _) => [0.55, 0.44],
        (false, true) => [0.42, 0.32],
        (false, false) => [0.445, 0.305],
    };
    let (top, rest) = area.split_top(area.h * modes_share);
    let (middle, bottom) = rest.split_top(area.h * network_share);
    let margin = if narrow { 4.0 } else { 22.0 };
    let top = top.inset(if narrow || roomy { margin } else { 12.0 }, 0.0);
    // The space above the boxes, the depth of the arrow below them, and the height of the floor.
    let (above, depth, floor_height) = match (narrow, roomy) {
        (true, _) => (28.0, 19.0, 33.0),
        (false, true) => (10.0, 28.0, 28.0),
        (false, false) => (6.0, 23.0, 21.0),
    };
    let gaps = if roomy { 10.0 } else { 7.0 };
    let h = (top.h - above - depth - floor_height - gaps).max(8.0);
    let [normal, cp, ap, recovery] = place_boxes(Rect { y: top.y + above, h, ..top }, narrow);

    let text = TextStyle::new(if roomy { 15.0 } else { 13.0 });
    let machine = StateMachine { picture, text, roomy, narrow };
    let policy = picture.context.params.policy;
    machine.draw_mode(scene, normal, (NORMAL, policy));
    machine.draw_mode(scene, cp, (DEGRADED, Policy::Cp));
    machine.draw_mode(scene, ap, (DEGRADED, Policy::Ap));
    machine.draw_mode(scene, recovery, (RECOVERY, policy));
    let boxes = [normal, if policy == Policy::Cp { cp } else { ap }, recovery];
    if narrow {
        machine.draw_transitions(scene, &boxes);
    } else {
        // The arrows end at a frame around both forms of degraded mode.
        let degraded = cp.union(ap).inset(-4.0, -4.0);
        scene.rect(degraded, (degraded.h / 6.0).min(13.0), Style::stroke(Token::Gray, 1.25));
        machine.draw_transitions(scene, &[normal, degraded, recovery]);
    }
    machine.draw_return(scene, &boxes, depth);
    let y = normal.bottom() + depth + if roomy { 8.0 } else { 5.0 };
    floor::draw(picture, Rect { y, h: floor_height, ..top }, text, scene);
    network::draw(picture, middle.inset(margin, 0.0), strip::followed(picture, zoom), scene);
    if area.h >= TIMELINE_HEIGHT_MIN {
        strip::draw(picture, bottom, zoom, scene);
    }
}

/// Returns the boxes of normal mode, of the CP and AP forms of degraded mode, and of recovery mode.
fn place_boxes(row: Rect, narrow: bool) -> [Rect; 4] {
    let (outer_share, inner_share) = if narrow { (0.204, 0.284) } else { (0.186, 0.19) };
    let column =
        |start: f32, share: f32| Rect { x: row.x + row.w * start, w: row.w * share, ..row };
    // The two degraded boxes meet in the middle, with a small gap.
    [
        column(0.0, outer_share),
        column(0.496 - inner_share, inner_share),
        column(0.504, inner_share),
        column(1.0 - outer_share, outer_share),
    ]
}

impl StateMachine<'_> {
    /// Draws centred, wrapped text. It starts above `at.y` by the share `rise` of its own height.
    fn draw_paragraph(&self, scene: &mut Scene, (at, width): (Point, f32), rise: f32, text: &str) {
        let (lines, line_height) = (wrap(text, self.text.font, width), self.text.font.size + 2.0);
        let top = at.y - rise * line_height * lines.len() as f32;
        for (index, line) in lines.iter().enumerate() {
            let at = Point::new(at.x, top + line_height * (index as f32 + 0.5));
            first_fit(scene, scene.bounds(), at, &[line], self.text.middle());
        }
    }

    /// Returns the wordings of a mode's promise, longest first. Empty strings pad the list, so that
    /// nothing is drawn if no wording fits.
    fn promises(&self, mode: usize, policy: Policy) -> [&'static str; 3] {
        match (mode, policy) {
            (NORMAL, Policy::Cp) => [promise(policy, mode), "is never stale", ""],
            (NORMAL, Policy::Ap) => [promise(policy, mode), "always answers", ""],
            (DEGRADED, Policy::Ap) => [
                "answers, but reads may be stale and writes may conflict",
                "answers, but risks stale reads and conflicts",
                "risks stale reads and conflicts",
            ],
            (RECOVERY, _) if self.picture.context.params.hold == Time::ZERO => {
                ["is skipped: no hysteresis", "is skipped", ""]
            }
            (RECOVERY, Policy::Cp) => {
                ["refuses until the network is stable", "refuses until stable", ""]
            }
            (RECOVERY, Policy::Ap) => ["answers, and awaits stability", "answers, and waits", ""],
            _ => [promise(policy, mode), "", ""],
        }
    }

    /// Draws the box of a mode under a policy. The box is inactive if the run has the other policy.
    fn draw_mode(&self, scene: &mut Scene, rect: Rect, (mode, policy): (usize, Policy)) {
        let name = match (mode, policy) {
            (DEGRADED, Policy::Cp) => "Degraded: CP",
            (DEGRADED, Policy::Ap) => "Degraded: AP",
            _ => TITLES[mode],
        };
        let promises = self.promises(mode, policy);
        let is_used = policy == self.picture.context.params.policy;
        let text = if is_used {
            draw_tinted_box(scene, rect, COLOURS[mode], 2.0);
            let label = format!("{name}, which {}", promises[0]);
            let hit = Hit::pointer_only(ModesTarget::State(MODE_IDS[mode]), label, rect);
            scene.add_hit(hit.symbol(MODE_IDS[mode]));
            self.text.middle()
        } else {
            draw_inactive_box(scene, rect);
            let label = format!("Not in use: {name}, which {}", promises[0]);
            scene.add_hit(Hit::pointer_only(ModesTarget::State("alternative"), label, rect));
            self.text.middle().muted()
        };
        let line_height = text.font.size + 2.0;
        let lines_max = if self.narrow { 2 } else { 3 };
        let at = Point::new(rect.center().x, rect.y + if self.roomy { 16.0 } else { 11.0 });
        first_fit(scene, rect, at, &[name], text.bold());
        let wrapped = promises.map(|promise| wrap(promise, text.font, rect.w - 6.0));
        let lines = wrapped.into_iter().find(|lines| lines.len() <= lines_max).unwrap_or_default();
        for (index, line) in lines.iter().enumerate() {
            first_fit(scene, rect, at.offset(0.0, line_height * (index + 1) as f32), &[line], text);
        }

        // The replicas go below the title and three lines of text.
        let (_, replicas_area) = rect.split_top(at.y - rect.y + line_height * 3.5);
        if replicas_area.h < REPLICAS_HEIGHT_MIN {
            return;
        }
        if is_used {
            let is_here = |period: &&ModePeriod| period.is_up() && period.mode as usize == mode;
            let here: Vec<&ModePeriod> = self.picture.current.iter().filter(is_here).collect();
            self.draw_replicas(scene, replicas_area, &here);
        } else {
            first_fit(scene, replicas_area, replicas_area.center(), &["(not in use)"], text);
        }
    }

    /// Draws a row of replicas. If some do not fit, the last position shows their number.
    fn draw_replicas(&self, scene: &mut Scene, area: Rect, replicas: &[&ModePeriod]) {
        let fitting_radius = (area.w - 5.0) / (REPLICA_SPACING * replicas.len().max(1) as f32);
        let (radius_min, radius_max) = (10.0, 20.0);
        let radius = fitting_radius.min(area.h / 2.0 - 3.0).clamp(radius_min, radius_max);
        let positions = ((area.w - 4.0) / (REPLICA_SPACING * radius)) as usize;
        let count = replicas.len().min(positions);
        let bold = TextStyle::new((radius * 0.9).max(13.0)).bold().middle();
        for (index, replica) in replicas.iter().take(count).enumerate() {
            let shift = REPLICA_SPACING * radius * (index as f32 - (count - 1) as f32 / 2.0);
            let at = area.center().offset(shift, 0.0);
            let name = replica.server.to_string();
            if index + 1 == count && count < replicas.len() {
                first_fit(scene, area, at, &[&format!("+{}", replicas.len() - index)], bold);
                break;
            }
            let ink = Style::stroke(Token::Ink, 1.75);
            let mode = TITLES[replica.mode as usize];
            let (outline, state, symbol) = if replica.is_wrong() {
                (ink.dashed(), format!("{mode} mode by mistake"), "wrong")
            } else {
                (ink, format!("{mode} mode"), MODE_IDS[replica.mode as usize])
            };
            scene.circle(at, radius, outline.filled(Token::Surface));
            first_fit(scene, scene.bounds(), at, &[&name], bold);
            let label = format!("Replica {name}, {}", state.to_lowercase());
            let rect = Rect::around(at, radius, radius);
            scene.add_hit(Hit::pointer_only(RunTarget::Process(&name), label, rect).symbol(symbol));
        }
    }

    /// Draws a horizontal arrow with its trigger. `rise` is [`ABOVE`] or [`BELOW`].
    fn draw_straight_arrow(
        &self,
        scene: &mut Scene,
        (from_x, to_x): (f32, f32),
        (y, rise): (f32, f32),
        text: &str,
    ) {
        let (a, b) = (Point::new(from_x, y), Point::new(to_x, y));
        draw_arrow(scene, &[a, b], text);
        let gap = 6.0;
        let at = a.lerp(b, 0.5).offset(0.0, gap - 2.0 * gap * rise);
        self.draw_paragraph(scene, (at, (to_x - from_x).abs() - 8.0), rise, text);
    }

    /// Draws the arrows between neighbouring modes. In a narrow picture they pass above the boxes,
    /// and only those that lead to the right are drawn.
    fn draw_transitions(&self, scene: &mut Scene, boxes: &[Rect; 3]) {
        let skips_recovery = self.picture.context.params.hold == Time::ZERO;
        let count = if skips_recovery { 1 } else { 2 };
        // The long and the short trigger from normal to degraded, and from degraded to recovery.
        let triggers = [
            ("hears no majority and times out", "hears no majority"),
            ("hears a majority again", "hears a majority"),
        ];
        for (index, (trigger, short)) in triggers.into_iter().enumerate().take(count) {
            let (left, right) = (boxes[index], boxes[index + 1]);
            if self.narrow {
                let from = Point::new(left.right() - left.w * 0.3, left.y);
                let to = Point::new(right.x + right.w * 0.3, right.y);
                self.draw_bent_arrow(scene, (from, to), -11.0, short);
                continue;
            }
            let y = left.center().y;
            let trigger = if self.roomy { trigger } else { short };
            self.draw_straight_arrow(scene, (left.right(), right.x), (y, ABOVE), trigger);
            if index == DEGRADED {
                self.draw_straight_arrow(
                    scene,
                    (right.x, left.right()),
                    (y + 20.0, BELOW),
                    "loses it again",
                );
            }
        }
    }

    /// Draws the arrow that leads back to normal mode, `depth` below the boxes.
    fn draw_return(&self, scene: &mut Scene, boxes: &[Rect; 3], depth: f32) {
        let [normal, degraded, recovery] = *boxes;
        let hold = self.picture.context.params.hold;
        let (source, trigger) = if hold == Time::ZERO {
            (degraded, "hears a majority".to_owned())
        } else {
            (recovery, format!("after hearing a majority for {}", duration_text(hold)))
        };
        let bottom_center = |rect: Rect| Point::new(rect.center().x, rect.bottom());
        self.draw_bent_arrow(
            scene,
            (bottom_center(source), bottom_center(normal)),
            depth,
            &trigger,
        );
    }

    /// Draws an arrow whose middle part runs `depth` below its ends, or above them if `depth` is
    /// negative. The trigger is written above the middle part.
    fn draw_bent_arrow(
        &self,
        scene: &mut Scene,
        (from, to): (Point, Point),
        depth: f32,
        trigger: &str,
    ) {
        let (a, b) = (from.offset(0.0, depth), to.offset(0.0, depth));
        draw_arrow(scene, &[from, a, b, to], trigger);
        let at = a.lerp(b, 0.5).offset(0.0, 3.0 - self.text.font.size);
        first_fit(scene, scene.bounds(), at, &[trigger], self.text.middle());
    }
}

/// Draws an arrow through `points`, whose middle segment can be pointed at.
fn draw_arrow(scene: &mut Scene, points: &[Point], trigger: &str) {
    let &[.., before, tip] = points else { return };
    let shaft = points[..points.len() - 1].iter().copied().chain([tip.toward(before, 4.0)]);
    scene.path().polyline(shaft).draw(Style::stroke(Token::Ink, 1.75));
    scene.arrow_head(before, tip, 6.5, Style::fill(Token::Ink));
    let (from, to) = (points[points.len() / 2 - 1], points[points.len() / 2]);
    let label = format!("Change of mode: {trigger}");
    let hit = Hit::pointer_only(ModesTarget::Trigger, label, Rect::around(to, 6.0, 6.0));
    scene.add_hit(hit.along(from, to));
}
