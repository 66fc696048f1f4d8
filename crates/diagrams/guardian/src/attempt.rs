//! Draws an attempt: a slot for each piece of evidence, and a gate on the way to the action.

use super::cards::{ACTION, EVIDENCE, MECHANISM};
use super::chain::{self, Unit};
use super::evidence::{Act, Attempt, Ending, Piece, Wait, Worth};
use super::params::Guard;
use super::target::GuardianTarget;
use figure::names::node::marked;
use i18n::{tr, translate};
use machine::Time;
use protocols::store::client::Op;
use protocols::store::raft::{AdminAction, AdminRequest};
use protocols::store::register::FORGED;
use scene::layout::Span::{Fixed, Share};
use scene::metrics::text_width;
use scene::{Color, Hit, Point, Rect, Scene, Shape, Style, TextStyle};
use store_kit::cluster::text::assignment;

const TEXT: TextStyle = TextStyle::new(13.0);
const DASHED: Style = Style::stroke(Color::Gray, 1.25).dashed().filled(Color::Surface);
/// The room for the gate between the evidence and the action.
const GATE_WIDTH: f32 = 44.0;
const SLOT_GAP: f32 = 4.0;

/// Draws the slot of a piece of evidence, or of a missing piece.
pub fn draw_slot(scene: &mut Scene, rect: Rect, worth: Option<Worth>) {
    match worth {
        Some(Worth::Valid) => draw_tinted(scene, rect, Color::Green, Color::Green),
        Some(_) => {
            draw_tinted(scene, rect, Color::Yellow, Color::Ink);
            // The clipped corner marks the piece in greyscale.
            let (corner, side) = (Point::new(rect.right(), rect.y), rect.h.min(rect.w) * 0.36);
            let points = [corner.offset(-side, 0.0), corner, corner.offset(0.0, side)];
            scene.path().polyline(points).close().draw(Style::fill(Color::Ink));
        }
        None => scene.rect(rect, 4.0, DASHED),
    }
}

/// Draws a box with a pale fill.
pub fn draw_tinted(scene: &mut Scene, rect: Rect, fill: Color, outline: Color) {
    scene.rect(rect, 4.0, Style::fill(Color::Surface));
    scene.rect(rect, 4.0, Style::fill(fill).alpha(if fill == Color::Cyan { 40 } else { 90 }));
    scene.rect(rect, 4.0, Style::stroke(outline, 1.5));
}

/// An attempt at one time.
pub struct AttemptView<'a> {
    /// The mechanism.
    pub guard: Guard,
    /// True if the run has the mechanism.
    pub on: bool,
    /// The attempt, or the reason why there is none.
    pub attempt: Result<&'a Attempt, &'static str>,
    /// The next attempt, whose empty slots are drawn while there is no attempt.
    pub next: Option<&'a Attempt>,
    /// The time at the playhead.
    pub now: Time,
}

impl AttemptView<'_> {
    /// Draws the evidence, the gate and the action in a row, below a remark on the evidence.
    pub fn draw(&self, area: Rect, scene: &mut Scene) {
        let [title, body] = area.rows([Fixed(16.0), Share(1.0)], 2.0);
        let [slots, gate, action] = body.columns([Share(1.0), Fixed(GATE_WIDTH), Share(1.25)], 0.0);
        let (end, remark) = self.draw_evidence(slots, scene);
        let heading = self.attempt.map_or_else(
            |_| tr!("Evidence").to_owned(),
            |it| tr!("Evidence at {name}", name = marked(it.actor)),
        );
        let [long, short] = remark.each_ref().map(|value| tr!("{label}: {value}", label = heading));
        let evidence = scene.fit_text(title, &[&long, &remark[0], &short], TEXT).union(slots);
        self.draw_gate(end + 4.0, gate, scene);
        let meaning = translate(chain::of(self.guard).mechanism);
        scene.add_hit(Hit::new(GuardianTarget::Chain(MECHANISM), meaning, gate));
        let sentence = self.draw_action(action, scene);
        let label = tr!("Evidence: {remark}", remark = remark[0]);
        for (target, link, label, rect) in [
            (GuardianTarget::Evidence, EVIDENCE, label, evidence),
            (GuardianTarget::Action, ACTION, sentence, action),
        ] {
            let meaning = translate(chain::of(self.guard).labels[link]);
            scene.add_hit(Hit::pointer_only(GuardianTarget::Chain(link), meaning, rect));
            scene.add_hit(Hit::new(target, label, rect));
        }
    }

    /// Draws the path from the evidence at `start` to the action. Its gate opens when the server acts.
    fn draw_gate(&self, start: f32, gate: Rect, scene: &mut Scene) {
        let (at, reach) = (gate.center(), gate.h / 2.0 - 2.0);
        let (from, bar) = (Point::new(start, at.y), Style::stroke(Color::Ink, 4.0));
        if self.attempt.is_ok_and(|it| it.ending(self.now) == Some(Ending::Taken)) {
            let tip = Point::new(gate.right() - 1.0, at.y);
            scene.line(from, tip.offset(-4.0, 0.0), Style::stroke(Color::Ink, 2.0));
            scene.arrow_head(from, tip, 6.0, Style::fill(Color::Ink));
            for y in [-reach, reach] {
                scene.line(at.offset(0.0, y), at.offset(0.75 * reach, 0.7 * y), bar);
            }
        } else {
            scene.line(from, at, Style::stroke(Color::Muted, 1.5));
            scene.line(at.offset(0.0, -reach), at.offset(0.0, reach), bar);
        }
    }

    /// Draws the bar of a wait, like [`Self::draw_evidence`].
    fn draw_wait(waited: Time, wait: Wait, area: Rect, scene: &mut Scene) -> (f32, [String; 2]) {
        let bar = area.centered(area.w, 28.0);
        let w = bar.w * waited.as_us() as f32 / wait.needed.as_us().max(1) as f32;
        draw_slot(scene, bar, None);
        if w >= 1.0 {
            draw_slot(scene, Rect { w, ..bar }, Some(Worth::Valid));
        }
        let [done, needed, stamp] = [waited, wait.needed, wait.stamp].map(|it| it.as_us() / 1000);
        let labels = [tr!("waited {done} of {needed} ms"), tr!("{done} of {needed} ms")];
        scene.fit_text(bar.inset(3.0, 0.0), &[&labels[0], &labels[1]], TEXT.bold().middle());
        let remark = if waited < wait.needed {
            [tr!("{stamp} may still be in the future"), tr!("{stamp} may be ahead")]
        } else {
            [tr!("{stamp} is certainly in the past"), tr!("Stamp {stamp} has passed")]
        };
        (bar.right(), remark)
    }

    /// Returns the number of pieces that the mechanism requires. If a run without majorities has
    /// blocked an action, it has missed even its own smaller quorum, which then counts instead.
    fn quorum(&self, attempt: &Attempt) -> usize {
        let is_blocked = attempt.ending(self.now) == Some(Ending::Blocked);
        attempt.needed - usize::from(self.guard == Guard::Majority && !self.on && is_blocked)
    }

    /// Draws the evidence that the mechanism requires, with every piece in its slot.
    pub fn draw_complete(&self, area: Rect, scene: &mut Scene) {
        let count = self.attempt.ok().or(self.next).map_or(1, |it| it.needed.max(1));
        let row = slot_row(area, area.h.max(30.0), count);
        for rect in (0..count).map(|index| row.column(index, count, SLOT_GAP)) {
            draw_slot(scene, rect, Some(Worth::Valid));
            scene.mark(rect.center(), Shape::Check, 4.5, Style::stroke(Color::Ink, 2.0));
        }
    }

    /// Draws the slots. Returns their right edge, and two wordings of a remark on them.
    pub fn draw_evidence(&self, area: Rect, scene: &mut Scene) -> (f32, [String; 2]) {
        let attempt = match self.attempt {
            Ok(attempt) => attempt,
            Err(reason) => {
                let end = draw_slots(&[], self.next.map_or(1, |it| it.needed.max(1)), area, scene);
                return (end, [reason, tr!("evidence" => "None")].map(str::to_owned));
            }
        };
        if let Some(wait) = attempt.wait {
            return Self::draw_wait(attempt.waited(wait, self.now), wait, area, scene);
        }
        let (pieces, needed) = (attempt.pieces(self.now), self.quorum(attempt));
        let end = draw_slots(&pieces, pieces.len().max(needed), area, scene);
        let (count, unit) = (attempt.count(self.now), chain::of(self.guard).unit);
        let tally = tally(unit, count, needed);
        let worst = pieces.iter().filter(|piece| piece.remark.is_some()).max_by_key(|it| it.worth);
        let lack = attempt.lack.filter(|_| pieces.is_empty());
        let remark = match worst.and_then(|piece| piece.remark).or(lack) {
            Some(remark) => remark.text(),
            None if count < needed => tally.clone(),
            None => sufficiency(unit, count),
        };
        (end, [remark, tally])
    }

    /// Draws the action, and returns its description.
    pub fn draw_action(&self, rect: Rect, scene: &mut Scene) -> String {
        let attempt = self.attempt.ok();
        let ending = attempt.and_then(|attempt| attempt.ending(self.now));
        let is_taken = ending == Some(Ending::Taken);
        let is_unfounded = attempt.is_some_and(|attempt| attempt.lacks_evidence(self.now));
        let [status, titled] = match (attempt.map(|it| it.act), ending) {
            (None, _) => [tr!("No action"), tr!("Action: none")],
            (_, None) => [tr!("Waiting"), tr!("Action: waiting")],
            (_, Some(Ending::Blocked)) => [tr!("Blocked"), tr!("Action: blocked")],
            (Some(Act::Answer(Op::Write(..)) | Act::Apply(..)), Some(Ending::Unanswered)) => {
                [tr!("Outcome unknown"), tr!("Action: outcome unknown")]
            }
            (_, Some(Ending::Unanswered)) => [tr!("Unfinished"), tr!("Action: unfinished")],
            (_, Some(Ending::Taken)) if is_unfounded => {
                [tr!("Acts anyway"), tr!("Action: taken anyway")]
            }
            (_, Some(Ending::Taken)) => [tr!("Authorized"), tr!("Action: authorized")],
        };
        if is_taken {
            let (fill, outline) =
                if is_unfounded { (Color::Yellow, Color::Ink) } else { (Color::Cyan, Color::Cyan) };
            draw_tinted(scene, rect, fill, outline);
        } else {
            scene.rect(rect, 4.0, DASHED);
        }
        let sentence = attempt.map_or_else(String::new, |it| describe(it, is_taken));
        let inner = rect.inset(2.0, 1.0);
        if attempt.is_none() {
            scene.fit_text(inner, &[status], TEXT.muted().middle());
            return titled.to_owned();
        }
        let lines = inner.centered(inner.w, 32.0);
        scene.fit_text(lines.row(0, 2, 0.0), &[status], TEXT.bold().middle());
        scene.fit_text(lines.row(1, 2, 0.0), &[&sentence], TEXT.middle());
        tr!("title and description" => "{title}. {detail}", title = titled, detail = sentence)
    }
}

/// Returns the row of `count` slots of this width, which starts at the left of `area`.
fn slot_row(area: Rect, width: f32, count: usize) -> Rect {
    Rect { w: ((width + SLOT_GAP) * count as f32 - SLOT_GAP).max(0.0).min(area.w), ..area }
}

/// Draws `count` slots, of which the first hold `pieces`. Returns their right edge.
fn draw_slots(pieces: &[&Piece], count: usize, area: Rect, scene: &mut Scene) -> f32 {
    let widths = pieces.iter().map(|piece| text_width(&piece.label, TEXT.bold().font) + 16.0);
    let row = slot_row(area, widths.fold(area.h.max(30.0), f32::max), count);
    for index in 0..count {
        let (rect, piece) = (row.column(index, count, SLOT_GAP), pieces.get(index));
        let (label, symbol) = match piece {
            Some(piece) if piece.worth == Worth::Valid => (&*piece.label, "evidence"),
            Some(piece) => (&*piece.label, "unsound"),
            None => ("?", "missing"),
        };
        draw_slot(scene, rect, piece.map(|piece| piece.worth));
        if piece.is_some() {
            scene.fit_text(rect, &[label], TEXT.bold().middle());
        }
        scene.add_hit(Hit::pointer_only(GuardianTarget::Evidence, label, rect).symbol(symbol));
    }
    row.right()
}

/// Counts the pieces of evidence in few words.
fn tally(unit: Unit, have: usize, needed: usize) -> String {
    match unit {
        Unit::Servers => {
            tr!("{have} of {count} required server" | "{have} of {count} required servers" % needed)
        }
        Unit::Votes => tr!("{have} of {count} vote" | "{have} of {count} votes" % needed),
        Unit::Copies => tr!("{have} of {count} copy" | "{have} of {count} copies" % needed),
        Unit::Causes => tr!("{have} of {count} cause" | "{have} of {count} causes" % needed),
        Unit::Single if have == 0 => tr!("evidence" => "None").to_owned(),
        Unit::Single => tr!("evidence" => "Present").to_owned(),
    }
}

/// Describes enough evidence.
fn sufficiency(unit: Unit, count: usize) -> String {
    match unit {
        Unit::Servers => tr!("Enough: {count} server" | "Enough: {count} servers" % count),
        Unit::Votes => tr!("Enough: {count} vote" | "Enough: {count} votes" % count),
        Unit::Copies => tr!("Enough: {count} copy" | "Enough: {count} copies" % count),
        Unit::Causes | Unit::Single => {
            tr!("Enough: {count} cause" | "Enough: {count} causes" % count)
        }
    }
}

/// Describes an action that a server takes, or that it does not take.
fn describe(attempt: &Attempt, is_taken: bool) -> String {
    let (actor, act, result) = (marked(attempt.actor), attempt.act, attempt.result);
    let data = match act {
        Act::Answer(Op::Read(key)) => assignment(key, result),
        Act::Answer(Op::Write(key, value)) | Act::Apply(key, value) | Act::Store(key, value) => {
            assignment(key, value)
        }
        _ => String::new(),
    };
    match (act, is_taken) {
        (Act::Answer(Op::Read(_)), true) if result == FORGED.value => {
            tr!("{actor} returns the forgery")
        }
        (Act::Answer(Op::Read(_)), true) => tr!("{actor} returns {data}"),
        (Act::Answer(Op::Read(_)), false) => tr!("{actor} returns no value"),
        (Act::Answer(_), true) => tr!("{actor} confirms {data}"),
        (Act::Answer(_), false) => tr!("{data} not confirmed"),
        (Act::Lead(term), true) => tr!("{actor} wins term {term}"),
        (Act::Lead(_), false) => tr!("{actor} is not elected"),
        (Act::Commit(_), true) => tr!("{actor} commits entry {result}"),
        (Act::Commit(_), false) => tr!("{actor} commits nothing"),
        (Act::Apply(..), true) => tr!("{actor} applies {data}"),
        (Act::Apply(..), false) => tr!("{data} not applied"),
        (Act::Decide, true) => tr!("{actor} decides {result}"),
        (Act::Decide, false) => tr!("{actor} does not decide"),
        (Act::Store(..), true) => tr!("{actor} stores {data}"),
        (Act::Store(..), false) => tr!("{data} not stored"),
        (Act::Change(Some(change)), _) => describe_change(&actor, change, is_taken),
        (Act::Change(None), true) => tr!("{actor} may start a change"),
        (Act::Change(None), false) => tr!("{actor} may not start a change"),
    }
}

fn describe_change(actor: &str, change: AdminRequest, is_taken: bool) -> String {
    let server = marked(change.server);
    match (change.action, is_taken) {
        (AdminAction::AddLearner, true) => tr!("{actor} will add {server}"),
        (AdminAction::AddLearner, false) => tr!("{actor} cannot add {server}"),
        (AdminAction::Promote, true) => tr!("{actor} will promote {server}"),
        (AdminAction::Promote, false) => tr!("{actor} cannot promote {server}"),
        (AdminAction::Remove, true) => tr!("{actor} will remove {server}"),
        (AdminAction::Remove, false) => tr!("{actor} cannot remove {server}"),
        (AdminAction::TransferLeadership, true) => tr!("{actor} will make {server} the leader"),
        (AdminAction::TransferLeadership, false) => tr!("{actor} cannot make {server} the leader"),
    }
}
