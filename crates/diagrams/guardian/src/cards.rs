//! The *cards*: the five boxes of the chain below the cluster. They form a row, or on a phone a list.
//!
//! The evidence is green only while it is complete, and the action is cyan only if it had that
//! evidence.

use super::attempt::AttemptView;
use super::chain;
use super::evidence::Ending;
use super::target::GuardianTarget;
use super::violation::Wording;
use diagram_kit::summary::draw_arrow;
use figure::names::node::marked;
use figure::{Verdict, VerdictStatus};
use i18n::{tr, translate};
use scene::layout::Span::{Fixed, Share};
use scene::metrics::text_width;
use scene::{Anchor, Color, Hit, Point, Rect, Scene, Shape, Style, TextStyle};

/// The index of the invariant's card.
pub const INVARIANT: usize = 0;
/// The index of the threat's card.
pub const THREAT: usize = 1;
/// The index of the mechanism's card.
pub const MECHANISM: usize = 2;
/// The index of the evidence's card.
pub const EVIDENCE: usize = 3;
/// The index of the action's card.
pub const ACTION: usize = 4;

/// The cards in the order of the chain, with their headings.
const ORDER: [(usize, &str); 5] = [
    (THREAT, tr!(const "Threat")),
    (INVARIANT, tr!(const "Invariant")),
    (MECHANISM, tr!(const "Mechanism")),
    (EVIDENCE, tr!(const "Evidence")),
    (ACTION, tr!(const "Action")),
];

/// The smallest width of a row of cards, and the width from which its text is larger.
const ROW_WIDTH_MIN: f32 = 600.0;
const LARGE_WIDTH_MIN: f32 = 800.0;
/// The room for the mark of a violation.
const MARK_WIDTH: f32 = 20.0;

/// The chain of the main run at the playhead.
pub struct Cards<'a> {
    /// The threat and the invariant.
    pub subject: [Wording; 2],
    /// The verdict on that invariant.
    pub verdict: &'a Verdict,
    /// The attempt that supplies the evidence and the action.
    pub view: &'a AttemptView<'a>,
}

/// The room below or beside a card's heading.
#[derive(Clone, Copy)]
struct Body {
    rect: Rect,
    style: TextStyle,
    /// True in the list, where the body is one line.
    is_line: bool,
}

impl Body {
    /// Draws a text, and then a bold note in this colour.
    fn draw_noted(self, text: (&str, TextStyle), note: (&str, Color), scene: &mut Scene) {
        let (Self { rect, .. }, note_style) = (self, self.style.bold().color(note.1));
        if note.0.is_empty() {
            scene.fit_text(rect, &[text.0], text.1);
            return;
        }
        let [first, second] = if self.is_line {
            let spare = rect.w - text_width(note.0, note_style.font) - 5.0;
            // An author's names replace the ids later, and need more room.
            let width =
                if scene.names.is_empty() { text_width(text.0, text.1.font) } else { spare };
            rect.columns([Fixed(width.min(spare)), Share(1.0)], 5.0)
        } else {
            let heights = [text, (note.0, note_style)]
                .map(|(text, style)| style.font.wrapped_height(text, rect.w));
            let block = rect.centered(rect.w, (heights[0] + heights[1]).min(rect.h));
            block.rows([Share(1.0), Fixed(heights[1])], 0.0)
        };
        scene.fit_text(first, &[text.0], text.1);
        scene.fit_text(second, &[note.0], note_style);
    }
}

impl Cards<'_> {
    /// Draws the cards into the present pane, and returns the line below them.
    pub fn draw(&self, scene: &mut Scene) -> Rect {
        let bounds = scene.bounds().inset(1.0, 1.0);
        let (is_row, is_large) = (bounds.w >= ROW_WIDTH_MIN, bounds.w >= LARGE_WIDTH_MIN);
        let area = bounds.centered(bounds.w, bounds.h.min(if is_row { 148.0 } else { 240.0 }));
        let (line, gap) = if is_large { (28.0, 10.0) } else { (19.0, 4.0) };
        let [area, below] = area.rows([Share(1.0), Fixed(line)], gap);
        let rects = match is_row {
            true => area.columns([Share(1.0); 5], if is_large { 22.0 } else { 14.0 }),
            false => area.rows([Share(1.0); 5], 4.0),
        };
        let text = TextStyle::new(if is_large { 15.0 } else { 13.0 });
        let style = if is_row { text.middle() } else { text };
        let widths = ORDER.map(|(link, heading)| {
            let margin = if link == INVARIANT { MARK_WIDTH + 4.0 } else { 8.0 };
            text_width(translate(heading), style.bold().font) + margin
        });
        let heading_width = widths.into_iter().fold(0.0, f32::max);
        for (position, ((link, heading), rect)) in ORDER.into_iter().zip(rects).enumerate() {
            let (color, radius) = (self.color(link), if is_row { 10.0 } else { 5.0 });
            let is_valid = matches!(color, Color::Green | Color::Cyan);
            scene.rect(rect, radius, Style::fill(color).alpha(if is_valid { 56 } else { 28 }));
            scene.rect(rect, radius, Style::stroke(color, if is_row { 1.5 } else { 1.0 }));
            let [head, body] = match is_row {
                true => rect
                    .inset(if is_large { 8.0 } else { 4.0 }, 6.0)
                    .rows([Fixed(22.0), Share(1.0)], 0.0),
                false => rect.inset(6.0, 0.0).columns([Fixed(heading_width), Share(1.0)], 0.0),
            };
            let head = scene.fit_text(head, &[translate(heading)], style.bold());
            self.draw_body(link, Body { rect: body, style, is_line: !is_row }, rect, scene);
            if link == INVARIANT {
                self.mark_violation(
                    Point::new(head.right() + MARK_WIDTH / 2.0 + 1.0, head.center().y),
                    scene,
                );
            }
            if let Some(&next) = rects.get(position + 1).filter(|_| is_row) {
                self.draw_arrow(link, rect, next, scene);
            }
        }
        below
    }

    fn color(&self, link: usize) -> Color {
        let is_complete = self.view.is_complete();
        match link {
            THREAT => Color::Red,
            INVARIANT => Color::Blue,
            EVIDENCE if is_complete => Color::Green,
            ACTION if self.view.is_taken() && is_complete => Color::Cyan,
            ACTION if self.view.is_taken() => Color::Red,
            _ => Color::Gray,
        }
    }

    /// Draws the arrow to the next card. It ends at a bar while missing evidence holds the action back.
    fn draw_arrow(&self, link: usize, from: Rect, to: Rect, scene: &mut Scene) {
        let [tail, tip] = [from.right() + 2.0, to.x - 2.0].map(|x| Point::new(x, from.center().y));
        if link == EVIDENCE && self.view.attempt.is_ok() && !self.view.is_taken() {
            let bar = tail.lerp(tip, 0.7);
            scene.line(tail, bar, Style::stroke(Color::Ink, 1.5));
            scene.line(
                bar.offset(0.0, -13.0),
                bar.offset(0.0, 13.0),
                Style::stroke(Color::Ink, 4.0),
            );
        } else {
            draw_arrow(scene, tail, tip);
        }
    }

    fn mark_violation(&self, at: Point, scene: &mut Scene) {
        if self.verdict.status == VerdictStatus::Violated {
            scene.circle(at, 7.5, Style::fill(Color::Red));
            scene.mark(at, Shape::Cross, 3.0, Style::stroke(Color::Surface, 2.0));
        }
        let (target, label) = (GuardianTarget::verdict(self.view.on), &*self.verdict.explanation);
        scene.add_hit(Hit::pointer_only(target, label, Rect::around(at, 9.0, 9.0)));
    }

    fn draw_body(&self, link: usize, body: Body, card: Rect, scene: &mut Scene) {
        let (chain, target) = (chain::of(self.view.guard), GuardianTarget::Chain(link));
        let wording = match link {
            THREAT => self.subject[0],
            INVARIANT => self.subject[1],
            MECHANISM => chain.mechanism_wording(),
            _ => {
                scene.add_hit(Hit::pointer_only(target, translate(chain.labels[link]), card));
                return match link {
                    EVIDENCE => self.draw_evidence(body, card, scene),
                    _ => self.draw_action(body, card, scene),
                };
            }
        };
        let [label, sentence] = wording.map(translate);
        let note = match (self.view.on, body.is_line) {
            _ if link != MECHANISM => "",
            (true, false) => tr!("switched on"),
            (true, true) => tr!("state of a mechanism" => "(on)"),
            (false, false) => tr!("switched off"),
            (false, true) => tr!("state of a mechanism" => "(off)"),
        };
        let color = if self.view.on { Color::Ink } else { Color::Red };
        body.draw_noted((label, body.style), (note, color), scene);
        scene.add_hit(Hit::new(target, sentence, card));
    }

    fn draw_evidence(&self, body: Body, card: Rect, scene: &mut Scene) {
        let (Body { rect, style, is_line }, [long, short, remark]) = (body, self.view.remarks());
        let label = match self.view.attempt {
            Ok(attempt) => tr!("Evidence at {name}: {remark}", name = marked(attempt.actor)),
            Err(_) => tr!("Evidence: {remark}"),
        };
        scene.add_hit(Hit::new(GuardianTarget::Evidence, label, card));
        let rest = if is_line {
            let slots = Rect { w: rect.w * 0.48, ..rect.inset(0.0, 2.0) };
            let end = self.view.draw_evidence(slots, Anchor::Start, scene);
            rect.split_left(end - rect.x + 6.0).1
        } else {
            let [slots, rest] = rect.inset(0.0, 2.0).rows([Fixed(34.0), Share(1.0)], 2.0);
            self.view.draw_evidence(slots.inset(2.0, 2.0), Anchor::Middle, scene);
            rest
        };
        scene.fit_text(rest, &[&long, &short], style);
    }

    fn draw_action(&self, body: Body, card: Rect, scene: &mut Scene) {
        let (view, style) = (self.view, body.style);
        let (sentence, label) = view.action();
        let (text, note) = match view.attempt.map(|it| it.ending(view.now)) {
            Err(_) => ((view.status()[0], style.muted()), ("", Color::Ink)),
            Ok(Some(Ending::Taken)) if self.color(ACTION) == Color::Red => {
                let note = tr!("after an action that lacked evidence" => "anyway");
                ((&*sentence, style.bold().color(Color::Red)), (note, Color::Red))
            }
            Ok(Some(Ending::Taken)) => ((&*sentence, style.bold()), ("", Color::Ink)),
            Ok(_) => ((&*sentence, style), (view.status()[0], Color::Ink)),
        };
        body.draw_noted(text, note, scene);
        scene.add_hit(Hit::new(GuardianTarget::Action, label, card));
    }
}
