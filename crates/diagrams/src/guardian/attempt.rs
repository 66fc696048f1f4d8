//! Draws an attempt: a slot for each piece of evidence, and an arrow to the action.

use super::cards::{ACTION, EVIDENCE};
use super::chain;
use super::evidence::{Act, Attempt, Wait, Worth};
use super::params::Guard;
use super::target::GuardianTarget;
use crate::kit::cluster::text::assignment;
use machine::Time;
use protocols::store::client::Op;
use protocols::store::register::FORGED;
use scene::layout::Span::{Fixed, Share};
use scene::metrics::text_width;
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token};

const TEXT: TextStyle = TextStyle::new(13.0);
const DASHED: Style = Style::stroke(Token::Gray, 1.25).dashed().filled(Token::Surface);
/// The least room for the arrow from the evidence to the action.
const ARROW_WIDTH: f32 = 24.0;
const SLOT_GAP: f32 = 4.0;

/// Draws the slot of a piece of evidence, or of a missing piece.
pub fn draw_slot(scene: &mut Scene, rect: Rect, worth: Option<Worth>) {
    match worth {
        Some(Worth::Valid) => draw_tinted(scene, rect, Token::Green, Token::Green),
        Some(_) => {
            draw_tinted(scene, rect, Token::Yellow, Token::Ink);
            // The clipped corner marks the piece in greyscale.
            let (corner, side) = (Point::new(rect.right(), rect.y), rect.h.min(rect.w) * 0.36);
            let points = [corner.offset(-side, 0.0), corner, corner.offset(0.0, side)];
            scene.path().polyline(points).close().draw(Style::fill(Token::Ink));
        }
        None => scene.rect(rect, 4.0, DASHED),
    }
}

fn draw_tinted(scene: &mut Scene, rect: Rect, fill: Token, outline: Token) {
    scene.rect(rect, 4.0, Style::fill(Token::Surface));
    scene.rect(rect, 4.0, Style::fill(fill).alpha(if fill == Token::Cyan { 40 } else { 90 }));
    scene.rect(rect, 4.0, Style::stroke(outline, 1.5));
}

/// An attempt at one time.
pub struct AttemptView<'a> {
    /// The mechanism.
    pub guard: Guard,
    /// The number of servers.
    pub servers: usize,
    /// The attempt, or the reason why there is none.
    pub attempt: Result<&'a Attempt, &'static str>,
    /// The time at the playhead.
    pub now: Time,
}

impl AttemptView<'_> {
    /// Draws the evidence on the left of `area`, and the action on the right. In a narrow picture,
    /// the remark on the evidence follows its title, and the action's title is inside its box.
    pub fn draw(&self, area: Rect, scene: &mut Scene) {
        let is_narrow = scene.is_narrow();
        let (title, body, note) =
            if is_narrow { (area.h - 36.0, 36.0, 0.0) } else { (20.0, 52.0, 36.0) };
        let block = area.centered(area.w, title + body + note);
        let [titles, body, note] = block.rows([Fixed(title), Fixed(body), Share(1.0)], 0.0);
        let spans = [Share(1.0), Share(if is_narrow { 1.2 } else { 1.15 })];
        let [[evidence_title, action_title], [slots, action]] =
            [titles, body].map(|row| row.columns(spans, ARROW_WIDTH));
        let slots = slots.centered(slots.w, (slots.w * 0.3).clamp(0.0, slots.h * 0.8));
        let style = if is_narrow { TEXT } else { TEXT.middle() };
        let title = scene.fit_text(evidence_title, &["Evidence"], style.bold());
        let note = if is_narrow {
            Rect { y: title.y, h: title.h, ..titles.split_left(title.w + 8.0).1 }
        } else {
            scene.fit_text(action_title, &["Action"], style.bold());
            Rect { w: slots.w, y: slots.bottom() + 6.0, ..note }.inset(-14.0, 0.0)
        };
        let (end, remark) = match self.attempt {
            Ok(attempt) => self.draw_evidence(attempt, slots, scene),
            Err(reason) => {
                let slot = slots.centered(slots.h, slots.h);
                draw_slot(scene, slot, None);
                (slot.right(), [reason, "None"].map(str::to_owned))
            }
        };
        let used = scene.fit_text_top(note, &[&remark[0], &remark[1]], style);
        let sentence = self.draw_action(action, Point::new(end + 4.0, slots.center().y), scene);
        let evidence = title.union(slots).union(used);
        let action = if is_narrow { action } else { action.union(action_title) };
        for (target, link, label, rect) in [
            (GuardianTarget::Evidence, EVIDENCE, format!("Evidence: {}", remark[0]), evidence),
            (GuardianTarget::Action, ACTION, sentence, action),
        ] {
            let meaning = chain::of(self.guard).labels[link];
            scene.add_hit(Hit::pointer_only(GuardianTarget::Chain(link), meaning, rect));
            scene.add_hit(Hit::new(target, label, rect));
        }
    }

    /// Draws the bar of a wait, like [`Self::draw_evidence`].
    fn draw_wait(waited: Time, wait: Wait, area: Rect, scene: &mut Scene) -> (f32, [String; 2]) {
        let bar = area.centered(160.0, 28.0);
        let w = bar.w * waited.as_us() as f32 / wait.needed.as_us().max(1) as f32;
        draw_slot(scene, bar, None);
        if w >= 1.0 {
            draw_slot(scene, Rect { w, ..bar }, Some(Worth::Valid));
        }
        let [done, needed, stamp] = [waited, wait.needed, wait.stamp].map(|it| it.as_us() / 1000);
        let labels = [format!("waited {done} of {needed} ms"), format!("{done} of {needed} ms")];
        scene.fit_text(bar.inset(3.0, 0.0), &[&labels[0], &labels[1]], TEXT.bold().middle());
        let remark = if waited < wait.needed {
            [
                format!("Some clocks have not reached {stamp}"),
                format!("Stamp {stamp} is still ahead"),
            ]
        } else {
            [format!("Every clock has passed {stamp}"), format!("Stamp {stamp} has passed")]
        };
        (bar.right(), remark)
    }

    /// Draws the slots. Returns their right edge, and two wordings of a remark on them.
    fn draw_evidence(
        &self,
        attempt: &Attempt,
        area: Rect,
        scene: &mut Scene,
    ) -> (f32, [String; 2]) {
        if let Some(wait) = attempt.wait {
            return Self::draw_wait(attempt.waited(wait, self.now), wait, area, scene);
        }
        let (pieces, needed) = (attempt.pieces(self.now), attempt.needed);
        let count = pieces.len().max(needed);
        let widths = pieces.iter().map(|piece| text_width(&piece.label, TEXT.bold().font) + 22.0);
        let width = widths.fold(area.h, f32::max) + SLOT_GAP;
        let row = area.centered((width * count as f32 - SLOT_GAP).max(0.0), area.h);
        let row = if scene.is_narrow() { Rect { x: area.x, ..row } } else { row };
        for index in 0..count {
            let (rect, piece) = (row.column(index, count, SLOT_GAP), pieces.get(index));
            let (label, symbol) = match piece {
                Some(piece) if piece.worth == Worth::Valid => (&*piece.label, "evidence"),
                Some(piece) => (&*piece.label, "unsound"),
                None => ("?", "missing"),
            };
            draw_slot(scene, rect, piece.map(|piece| piece.worth));
            scene.fit_text(rect, &[label], TEXT.bold().middle());
            scene.add_hit(Hit::pointer_only(GuardianTarget::Evidence, label, rect).symbol(symbol));
        }
        let (count, unit) = (attempt.count(self.now), chain::of(self.guard).unit);
        let tally = format!("{count} of {needed} {unit}");
        let worst = pieces.iter().filter(|piece| !piece.note.is_empty()).max_by_key(|it| it.worth);
        let is_majority = self.guard == Guard::Majority && needed == self.servers / 2 + 1;
        let remark = match worst {
            Some(piece) => piece.note.clone(),
            None if pieces.is_empty() && !attempt.lack.is_empty() => attempt.lack.clone(),
            None if count == 0 => tally.clone(),
            None if count < needed && is_majority => {
                format!("{count} of {} agree, but a majority is {needed}", self.servers)
            }
            None if count < needed => format!("Only {count} of {needed} required {unit}"),
            None => format!("Enough: {count} {unit}"),
        };
        (row.right(), [remark, tally])
    }

    /// Draws the action, and an arrow to it that starts at `from`. Returns its description.
    fn draw_action(&self, rect: Rect, from: Point, scene: &mut Scene) -> String {
        let attempt = self.attempt.ok();
        let is_taken = attempt.and_then(|attempt| attempt.is_taken(self.now));
        let is_unfounded = attempt.is_some_and(|attempt| attempt.lacks_evidence(self.now));
        let [status, titled] = match (attempt, is_taken) {
            (None, _) => ["No action", "Action: none"],
            (_, None) => ["Waiting", "Action: waiting"],
            (_, Some(false)) => ["Blocked", "Action: blocked"],
            _ if is_unfounded => ["Acts anyway", "Action: taken anyway"],
            _ => ["Authorized", "Action: authorized"],
        };
        let tip = Point::new(rect.x - 1.0, from.y);
        if is_taken == Some(true) {
            let (fill, outline) =
                if is_unfounded { (Token::Yellow, Token::Ink) } else { (Token::Cyan, Token::Cyan) };
            draw_tinted(scene, rect, fill, outline);
            scene.line(from, tip, Style::stroke(Token::Ink, 1.5));
            scene.arrow_head(from, tip, 5.0, Style::fill(Token::Ink));
        } else {
            let (stop, style) = (tip.offset(-4.0, 0.0), Style::stroke(Token::Ink, 1.5));
            scene.rect(rect, 4.0, DASHED);
            scene.line(from, stop, style);
            scene.line(stop.offset(0.0, -7.0), stop.offset(0.0, 7.0), style);
        }
        let sentence = attempt.map_or_else(String::new, |it| describe(it, is_taken == Some(true)));
        let inner = rect.inset(2.0, 1.0);
        let height = TEXT.font.wrapped_height(&sentence, inner.w) + TEXT.font.line_height();
        let [title, body] = inner.centered(inner.w, height).rows([Fixed(16.0), Share(1.0)], 0.0);
        let wordings = [if scene.is_narrow() { titled } else { status }, status];
        scene.fit_text(title, &wordings, TEXT.bold().middle());
        scene.fit_text(body, &[&sentence], TEXT.middle());
        format!("{titled}. {sentence}")
    }
}

/// Says that a server takes its action, or that it does not.
fn describe(attempt: &Attempt, is_taken: bool) -> String {
    let Attempt { actor, act, result, .. } = *attempt;
    let data = match act {
        Act::Answer(Op::Read(key)) => assignment(key, result),
        Act::Answer(Op::Write(key, value)) | Act::Apply(key, value) | Act::Store(key, value) => {
            assignment(key, value)
        }
        _ => String::new(),
    };
    match (act, is_taken) {
        (Act::Answer(Op::Read(_)), true) if result == FORGED.value => {
            format!("{actor} returns the forgery")
        }
        (Act::Answer(Op::Read(_)), true) => format!("{actor} returns {data}"),
        (Act::Answer(Op::Read(_)), false) => format!("{actor} returns no value"),
        (Act::Answer(_), true) => format!("{actor} confirms {data}"),
        (Act::Answer(_), false) => format!("{data} not confirmed"),
        (Act::Lead(term), true) => format!("{actor} wins term {term}"),
        (Act::Lead(_), false) => format!("{actor} is not elected"),
        (Act::Commit(_), true) => format!("{actor} commits entry {result}"),
        (Act::Commit(_), false) => format!("{actor} commits nothing"),
        (Act::Apply(..), true) => format!("{actor} applies {data}"),
        (Act::Apply(..), false) => format!("{data} not applied"),
        (Act::Decide, true) => format!("{actor} decides {result}"),
        (Act::Decide, false) => format!("{actor} does not decide"),
        (Act::Store(..), true) => format!("{actor} stores {data}"),
        (Act::Store(..), false) => format!("{data} not stored"),
        (Act::Change(Some(change)), true) => format!("{actor} will {change}"),
        (Act::Change(Some(change)), false) => format!("{actor} cannot {change}"),
        (Act::Change(None), true) => format!("{actor} may start a change"),
        (Act::Change(None), false) => format!("{actor} may not start one"),
    }
}
