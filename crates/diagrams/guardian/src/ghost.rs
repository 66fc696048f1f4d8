//! The *ghost*: the outcome of the control run, in a dashed box below the chain.

use super::attempt::{DASHED, describe};
use super::evidence::{Attempt, Ending};
use super::finding::invariant_verdict;
use super::params::Params;
use super::target::GuardianTarget;
use super::violation;
use figure::VerdictStatus;
use i18n::tr;
use machine::Time;
use protocols::store::client::{Op, Outcome};
use scene::metrics::text_width;
use scene::{Hit, Rect, Scene, TextStyle};
use store_kit::cluster::text::assignment;
use store_kit::cluster::{ClientOperation, ClusterReport, NEVER_WRITTEN};

/// A run at the playhead, and the attempt that the picture follows in it.
type Followed<'a> = (&'a ClusterReport<'a>, Option<&'a Attempt>);

/// Returns the control run's violation, or else the read or the action in which it differs from the
/// main run.
pub fn outcome(params: &Params, main: Followed<'_>, control: Followed<'_>) -> Option<String> {
    let verdict = invariant_verdict(params.guard, control.0);
    if verdict.status == VerdictStatus::Violated {
        return Some(violation::describe(&verdict, control.0).to_owned());
    } else if !params.is_scripted() {
        // Under steady traffic, the two runs always differ.
        return None;
    }
    let read = latest_read(main.0, control.0);
    let client = read.map_or_default(|(own, _)| main.0.name(own.id.client));
    match read {
        Some((own, Some(other @ Outcome::Read(value, _)))) if own.outcome != Some(other) => {
            Some(match value {
                NEVER_WRITTEN => tr!("{client} gets no value"),
                _ => tr!("{client} gets {read}", read = assignment(own.op.key(), value)),
            })
        }
        _ if let Some(action) = other_action(main.1, control.1, main.0.now) => Some(action),
        Some((own, None)) if own.is_old_read() => Some(tr!("{client} still waits")),
        _ => None,
    }
}

/// Returns the main run's latest answered read, and its outcome in the control run so far.
fn latest_read<'a>(
    main: &ClusterReport<'a>,
    control: &ClusterReport<'_>,
) -> Option<(&'a ClientOperation, Option<Outcome>)> {
    let mut operations = main.operations().iter();
    let own = operations.rfind(|it| matches!(it.op, Op::Read(_)) && it.answered_by(main.now))?;
    let other = control.operations().iter().rfind(|it| (it.id, it.op) == (own.id, own.op))?;
    Some((own, other.ended_by(main.now)))
}

/// Describes the control run's attempt, if it differs from the main run's.
fn other_action(main: Option<&Attempt>, control: Option<&Attempt>, now: Time) -> Option<String> {
    let (own, other) = (main?, control?);
    let is_taken = [own, other].map(|it| it.ending(now) == Some(Ending::Taken));
    let differs = is_taken[0] != is_taken[1] || is_taken[0] && own.result != other.result;
    (own.act == other.act && differs).then(|| describe(other, is_taken[1]))
}

/// Draws the outcome of the run in which the mechanism is `on`, at the right of `room`. A click
/// makes that run the main one.
pub fn draw(on: bool, outcome: &str, room: Rect, scene: &mut Scene) {
    let wordings = if on {
        [tr!("If switched on: {outcome}"), tr!("If on: {outcome}")]
    } else {
        [tr!("If switched off: {outcome}"), tr!("If off: {outcome}")]
    };
    let style = TextStyle::new(if room.h > 24.0 { 15.0 } else { 13.0 }).middle().muted();
    let width = (text_width(&wordings[0], style.font) + 24.0).min(room.w);
    let rect = room.split_left(room.w - width).1;
    scene.rect(rect, 6.0, DASHED);
    scene.fit_text(rect.inset(3.0, 0.0), &[&wordings[0], &wordings[1], outcome], style);
    scene.add_hit(Hit::new(GuardianTarget::Switch, &*wordings[0], rect));
}
