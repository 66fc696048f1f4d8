//! Draws and describes an attempt: a slot for each piece of evidence, and the action.

use super::chain::{self, Unit};
use super::evidence::{Act, Attempt, Ending, Piece, Wait, Worth};
use super::params::Guard;
use super::target::GuardianTarget;
use figure::names::node::marked;
use i18n::tr;
use machine::Time;
use protocols::store::client::Op;
use protocols::store::raft::{AdminAction, AdminRequest};
use protocols::store::register::FORGED;
use scene::id_marks::MARKS;
use scene::metrics::text_width;
use scene::{Anchor, Color, Hit, Point, Rect, Scene, Shape, Style, TextStyle};
use store_kit::cluster::text::assignment;

const TEXT: TextStyle = TextStyle::new(13.0);
/// The outline of something that this run lacks.
pub const DASHED: Style = Style::stroke(Color::Gray, 1.25).dashed().filled(Color::Surface);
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
    scene.rect(
        rect,
        4.0,
        Style::fill(fill).alpha(if outline == Color::Ink || fill == Color::Green {
            90
        } else {
            40
        }),
    );
    scene.rect(rect, 4.0, Style::stroke(outline, 1.5));
}

/// An attempt at one time.
pub struct AttemptView<'a> {
    /// The mechanism.
    pub guard: Guard,
    /// True if the run has the mechanism.
    pub on: bool,
    /// The number of replicas.
    pub replicas: u64,
    /// The attempt, or the reason why there is none.
    pub attempt: Result<&'a Attempt, &'static str>,
    /// The next attempt, whose empty slots are drawn while there is no attempt.
    pub next: Option<&'a Attempt>,
    /// The time at the playhead.
    pub now: Time,
}

impl AttemptView<'_> {
    /// Returns true if the server has taken the action.
    pub fn is_taken(&self) -> bool {
        self.attempt.is_ok_and(|it| it.ending(self.now) == Some(Ending::Taken))
    }

    /// Returns true if the server has all the evidence that the mechanism requires.
    pub fn is_complete(&self) -> bool {
        self.attempt.is_ok_and(|it| !it.lacks_evidence(self.now))
    }

    /// Draws the bar of a wait.
    fn draw_wait(waited: Time, wait: Wait, area: Rect, scene: &mut Scene) {
        let bar = area.centered(area.w, area.h.min(28.0));
        let w = bar.w * waited.as_us() as f32 / wait.needed.as_us().max(1) as f32;
        draw_slot(scene, bar, None);
        if w >= 1.0 {
            draw_slot(scene, Rect { w, ..bar }, Some(Worth::Valid));
        }
        let [done, needed] = [waited, wait.needed].map(|it| it.as_us() / 1000);
        let labels = [tr!("waited {done} of {needed} ms"), tr!("{done} of {needed} ms")];
        let line = bar.centered(bar.w - 6.0, 16.0);
        scene.fit_text(line, &[&labels[0], &labels[1]], TEXT.bold().middle());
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
        let row = slot_row(area, area.h.max(30.0), count, Anchor::Middle);
        for rect in (0..count).map(|index| row.column(index, count, SLOT_GAP)) {
            draw_slot(scene, rect, Some(Worth::Valid));
            scene.mark(rect.center(), Shape::Check, 4.5, Style::stroke(Color::Ink, 2.0));
        }
    }

    /// Draws the slots, and returns their right edge.
    pub fn draw_evidence(&self, area: Rect, anchor: Anchor, scene: &mut Scene) -> f32 {
        let Ok(attempt) = self.attempt else {
            return draw_slots(
                &[],
                self.next.map_or(1, |it| it.needed.max(1)),
                area,
                anchor,
                scene,
            );
        };
        if let Some(wait) = attempt.wait {
            Self::draw_wait(attempt.waited(wait, self.now), wait, area, scene);
            return area.right();
        }
        let pieces = attempt.pieces(self.now);
        draw_slots(&pieces, pieces.len().max(self.quorum(attempt)), area, anchor, scene)
    }

    /// Returns a long and a short remark beside the slots, and one that makes sense without them.
    pub fn remarks(&self) -> [String; 3] {
        let attempt = match self.attempt {
            Ok(attempt) => attempt,
            Err(reason) => return [reason, tr!("evidence" => "None"), reason].map(str::to_owned),
        };
        if let Some(wait) = attempt.wait {
            let stamp = wait.stamp.as_us() / 1000;
            let [long, short] = if attempt.lacks_evidence(self.now) {
                [tr!("Stamp {stamp} may be in the future"), tr!("{stamp} may be ahead")]
            } else {
                [tr!("Stamp {stamp} has passed"), tr!("{stamp} has passed")]
            };
            return [long.clone(), short, long];
        }
        let (pieces, needed) = (attempt.pieces(self.now), self.quorum(attempt));
        let (count, unit) = (attempt.count(self.now), chain::of(self.guard).unit);
        let tally = tally(unit, count, needed);
        let worst = pieces.iter().filter(|piece| piece.remark.is_some()).max_by_key(|it| it.worth);
        let lack = attempt.lack.filter(|_| pieces.is_empty());
        match (worst.and_then(|piece| piece.remark).or(lack), unit) {
            (Some(remark), _) => [remark.text(), tally, remark.text()],
            (None, Unit::Servers) => {
                let all = self.replicas;
                [tr!("needs {needed} of {all} servers"), tr!("needs {needed} of {all}"), tally]
            }
            (None, _) => [tally.clone(), tally.clone(), tally],
        }
    }

    /// Returns the state of the action, without a heading and with one.
    pub fn status(&self) -> [&'static str; 2] {
        let Ok(attempt) = self.attempt else { return [tr!("No action"), tr!("Action: none")] };
        match (attempt.act, attempt.ending(self.now)) {
            (_, None) => [tr!("Waiting"), tr!("Action: waiting")],
            (_, Some(Ending::Blocked)) => [tr!("Blocked"), tr!("Action: blocked")],
            (Act::Answer(Op::Write(..)) | Act::Apply(..), Some(Ending::Unanswered)) => {
                [tr!("Outcome unknown"), tr!("Action: outcome unknown")]
            }
            (_, Some(Ending::Unanswered)) => [tr!("Unfinished"), tr!("Action: unfinished")],
            (_, Some(Ending::Taken)) if attempt.lacks_evidence(self.now) => {
                [tr!("Acts anyway"), tr!("Action: taken anyway")]
            }
            (_, Some(Ending::Taken)) => [tr!("Authorized"), tr!("Action: authorized")],
        }
    }

    /// Returns the sentence about the action, and its accessible name.
    pub fn action(&self) -> (String, String) {
        let [_, title] = self.status();
        let Ok(attempt) = self.attempt else { return (String::new(), title.to_owned()) };
        let detail = describe(attempt, self.is_taken());
        let label = tr!("title and description" => "{title}. {detail}");
        (detail, label)
    }
}

/// Returns the row of `count` slots of this width, at the start or in the middle of `area`.
fn slot_row(area: Rect, width: f32, count: usize, anchor: Anchor) -> Rect {
    let w = ((width + SLOT_GAP) * count as f32 - SLOT_GAP).max(0.0).min(area.w);
    if anchor == Anchor::Middle { area.centered(w, area.h) } else { Rect { w, ..area } }
}

/// Draws `count` slots, of which the first hold `pieces`. Returns their right edge.
fn draw_slots(
    pieces: &[&Piece],
    count: usize,
    area: Rect,
    anchor: Anchor,
    scene: &mut Scene,
) -> f32 {
    let widths = pieces.iter().map(|piece| {
        let renamed = scene.names.iter().find(|(id, _)| id == piece.label.trim_matches(MARKS));
        text_width(renamed.map_or(&piece.label, |(_, name)| name), TEXT.bold().font) + 13.0
    });
    let row = slot_row(area, widths.fold(area.h.max(24.0), f32::max), count, anchor);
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

/// Describes an action that a server takes, or that it does not take.
pub fn describe(attempt: &Attempt, is_taken: bool) -> String {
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
        (AdminAction::AddLearner, true) => tr!("{actor} starts to add {server}"),
        (AdminAction::AddLearner, false) => tr!("{actor} cannot add {server}"),
        (AdminAction::Promote, true) => tr!("{actor} starts to promote {server}"),
        (AdminAction::Promote, false) => tr!("{actor} cannot promote {server}"),
        (AdminAction::Remove, true) => tr!("{actor} starts to remove {server}"),
        (AdminAction::Remove, false) => tr!("{actor} cannot remove {server}"),
        (AdminAction::TransferLeadership, true) => tr!("{actor} starts a transfer to {server}"),
        (AdminAction::TransferLeadership, false) => tr!("{actor} cannot make {server} the leader"),
    }
}
