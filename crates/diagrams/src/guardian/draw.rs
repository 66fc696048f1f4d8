//! Draws the chain from threat to action, the cluster, and the clients' histories with and without
//! the mechanism.

use super::chain::{self, Chain};
use super::comparison::{LINKS, MECHANISM};
use super::control_run::ControlRun;
use super::diagram::{Guardian, at_stake};
use super::params::Guard;
use super::target::GuardianTarget;
use crate::kit::cluster::DrawContext;
use crate::kit::parts::symbols::{MIDDLE, arrow, check_or_cross};
use figure::{Frame, LegendSymbol, SAMPLE, Verdict, VerdictStatus, words};
use machine::Time;
use scene::metrics::{text_width, wrap};
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token, number};

/// The legend symbols that only this diagram uses.
pub const SIGNS: &[LegendSymbol] = &[
    LegendSymbol {
        id: "link-kept",
        name: words("link of the chain"),
        draw: |scene| link_box(scene, BOX, Token::Gray, false),
    },
    LegendSymbol {
        id: "link-gone",
        name: words("mechanism that is switched off"),
        draw: |scene| link_box(scene, BOX, Token::Gray, true),
    },
    LegendSymbol {
        id: "stopped",
        name: words("step that the mechanism would have prevented"),
        draw: |scene| stopped(scene, MIDDLE),
    },
];

const BOX: Rect = Rect { x: 2.0, y: 3.0, w: SAMPLE.0 - 4.0, h: SAMPLE.1 - 6.0 };

/// Draws the box of a link of the chain, which is dashed if the link is `gone`.
fn link_box(scene: &mut Scene, rect: Rect, token: Token, gone: bool) {
    let outline = Style::stroke(token, 1.5);
    scene.rect(rect, 4.0, Style::fill(token).alpha(if gone { 12 } else { 34 }));
    scene.rect(rect, 4.0, if gone { outline.dashed() } else { outline });
}

fn stopped(scene: &mut Scene, at: Point) {
    scene.mark(at, Shape::Triangle, 5.0, Style::fill(Token::Red));
}

/// The data that the views draw.
pub struct Picture<'a> {
    /// The main run and the views that all cluster diagrams share.
    pub stage: DrawContext<'a, Guardian>,
    /// The control run.
    pub twin: &'a mut ControlRun,
    /// The time at the playhead.
    pub now: Time,
}

/// Beyond this width the links stand side by side.
const ROW: f32 = 620.0;
/// The width that the heading of a view takes, with margins.
const HEADING: f32 = 150.0;
/// How high the chain is where it stands over the rest.
const CHAIN: f32 = 122.0;

impl Picture<'_> {
    /// Draws the views that `frame` asks for, other than the main picture.
    pub fn draw(mut self, frame: Frame, scene: &mut Scene) {
        let all = Rect::new(0.0, 0.0, frame.width, frame.height);
        scene.rect(all, 0.0, Style::fill(Token::Surface));
        let Some(view) = frame.view else {
            let (top, rest) = all.split_top(CHAIN);
            let (ring, right) = rest.split_left((all.w * 0.42).round());
            let (one, other) = right.split_top((right.h * 0.5).round());
            for (view, area) in [(0, top), (1, ring), (3, one), (4, other)] {
                self.draw_view(view, area, frame.zoom, scene);
            }
            let hairline = Style::stroke(Token::Line, 1.25);
            let across = |y: f32, from: f32| (Point::new(from, y), Point::new(all.w, y));
            for (from, to) in [
                across(rest.y, 0.0),
                across(other.y, right.x),
                (Point::new(right.x, rest.y), Point::new(right.x, all.h)),
            ] {
                scene.line(from, to, hairline);
            }
            return;
        };
        self.draw_view(view.saturating_sub(1), all, frame.zoom, scene);
    }

    /// Names the step that the mechanism would have stopped, once it has happened.
    fn draw_step(&self, area: Rect, scene: &mut Scene) {
        let step = self.twin.blame.step();
        let Some((at, what)) = step.filter(|(at, _)| *at <= self.now) else { return };
        let at = number::seconds(at.as_us(), 3);
        let words = format!("The mechanism would have prevented the step at {at} s: {what}.");
        let (lettering, mut at) = (TextStyle::new(12.0), Point::new(area.x + 19.0, area.y + 4.0));
        stopped(scene, at);
        for line in wrap(&words, lettering.font, area.w - 42.0) {
            scene.text_middle(at.offset(12.0, 0.0), line, lettering);
            at.y += 15.0;
        }
        let rect = Rect::new(area.x + 12.0, area.y - 5.0, area.w - 24.0, area.h);
        scene.add_hit(Hit::new(GuardianTarget::Stopped, words, rect).symbol("stopped"));
    }

    fn draw_view(&mut self, view: usize, area: Rect, zoom: f32, scene: &mut Scene) {
        let on = self.stage.params.on;
        // Without clients there is no history: the two runs show their messages.
        let compared = if self.stage.params.guard == Guard::Pbft { 1 } else { 2 };
        match view {
            0 => {
                let (links, foot) = area.split_top(area.h - if area.w > ROW { 18.0 } else { 42.0 });
                draw_chain(chain::of(self.stage.params.guard), !on, links, scene);
                self.draw_step(foot, scene);
            }
            4 => {
                self.twin.draw((compared, area, zoom), scene);
                say(scene, area, !on, &self.twin.verdict(self.now));
            }
            view => {
                let DrawContext { run, watch, params } = &mut self.stage;
                watch.draw_view(run, (compared.min(view - 1), area, zoom), scene);
                if view == 3 {
                    let verdict = at_stake(params.guard, &watch.report(run, self.now));
                    say(scene, area, on, &verdict);
                }
            }
        }
    }
}

/// Over a history: whether the mechanism is in place, and what came of it.
fn say(scene: &mut Scene, area: Rect, on: bool, verdict: &Verdict) {
    let lettering = TextStyle::new(12.0).bold();
    let way = if on { "mechanism on" } else { "mechanism off" };
    let mut text = format!("{way}: {}", verdict.label);
    if text_width(&text, lettering.font) > area.w - HEADING {
        text.clear();
        text += way;
    }
    let at = Point::new(area.right() - 14.0, area.y + 21.0);
    let mark = at.offset(-text_width(&text, lettering.font) - 11.0, 0.0);
    if verdict.standing != VerdictStatus::Unknown && !verdict.waiting {
        check_or_cross(scene, mark, verdict.standing == VerdictStatus::Holds);
    }
    let rect = Rect::new(mark.x - 8.0, at.y - 9.0, at.x - mark.x + 8.0, 18.0);
    let target = GuardianTarget::verdict(on);
    scene.add_hit(Hit::pointer_only(target, verdict.why.clone(), rect));
    scene.text_middle(at, text, lettering.end());
}

/// Draws the five links, side by side or one under the other.
fn draw_chain(chain: &Chain, gone: bool, area: Rect, scene: &mut Scene) {
    let inner = area.inset(12.0, 10.0);
    let count = LINKS.len() as f32;
    let is_row = area.w > ROW;
    let (gap, first, leading) = if is_row { (18.0, 17.0, 16.0) } else { (9.0, 13.0, 14.0) };
    let (w, h) = if is_row {
        ((inner.w - gap * (count - 1.0)) / count, inner.h)
    } else {
        (inner.w, ((inner.h - gap * (count - 1.0)) / count).min(62.0))
    };
    for (at, ((name, token), words)) in LINKS.into_iter().zip(chain.sentences()).enumerate() {
        let step = at as f32;
        let (dx, dy) = if is_row { (step * (w + gap), 0.0) } else { (0.0, step * (h + gap)) };
        let rect = Rect::new(inner.x + dx, inner.y + dy, w, h);
        let is_gone = gone && at == MECHANISM;
        link_box(scene, rect, token, is_gone);
        let sign = if is_gone { "link-gone" } else { "link-kept" };
        scene.add_hit(Hit::pointer_only(GuardianTarget::Chain(at), words, rect).symbol(sign));
        let title = if is_gone { "Mechanism (off)" } else { name };
        let small = TextStyle::new(11.0).bold();
        scene.text(Point::new(rect.x + 9.0, rect.y + first), title, small);
        let lettering = TextStyle::new(12.0);
        for (line, text) in wrap(words, lettering.font, rect.w - 16.0).into_iter().enumerate() {
            let y = rect.y + first + (line + 1) as f32 * leading;
            scene.text(Point::new(rect.x + 9.0, y), text, lettering);
        }
        if at > 0 {
            draw_arrow(scene, rect, is_row, gap);
        }
    }
}

/// An arrow to a link from the one before it.
fn draw_arrow(scene: &mut Scene, rect: Rect, is_row: bool, gap: f32) {
    let tip = if is_row {
        Point::new(rect.x - 2.0, rect.center().y)
    } else {
        Point::new(rect.center().x, rect.y - 2.0)
    };
    let from = if is_row { tip.offset(4.0 - gap, 0.0) } else { tip.offset(0.0, 4.0 - gap) };
    arrow(scene, from, tip);
}
