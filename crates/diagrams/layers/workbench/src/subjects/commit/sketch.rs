//! The sketches of two-phase commit.
//!
//! The *brief* sketch has the look of a textbook's figure. A prepared participant is "in doubt", and
//! its line is pale until it learns the decision. An abort is hollow, so that it differs from a
//! commit without colour.

use super::atomic_commit::COORDINATOR;
use super::phases::{Obstacle, Period, Phase, periods};
use crate::Workbench;
use crate::sketch::aborted;
use diagram_kit::agreement::EventKind;
use figure::run::Run as _;
use figure::sketch::{Detail, Fill, Look, Sketch, Status, Value};
use i18n::tr;
use machine::{NodeId, Time};
use protocols::consensus::Note;
use scene::Color;

/// Returns the sketch with every message.
pub fn full(bench: Workbench<'_>) -> Sketch {
    with_looks(bench, Detail::Full, &|period, now| {
        let value = match period.phase {
            Phase::Collecting => Value::default(),
            Phase::Prepared | Phase::Blocked => Value::new(tr!("yes"), Fill::Hollow),
            Phase::Committed => Value::new(tr!("commit"), Fill::Solid),
            Phase::Aborted => aborted(tr!("abort")),
        };
        let is_ordered = bench.params.is_manual() && has_timed_out(bench, period.node, now);
        let state = if is_ordered { tr!("timed out") } else { "" };
        Look { value, remark: remark(period), state: state.to_owned(), ..Look::default() }
    })
}

/// Returns the sketch for a level of detail that has the brief wording.
pub fn brief(bench: Workbench<'_>, detail: Detail) -> Sketch {
    let periods = periods(bench.run);
    let mut sketch = with_looks(bench, detail, &|period, now| {
        let value = match period.phase {
            Phase::Collecting => Value::default(),
            Phase::Prepared | Phase::Blocked => {
                Value { tint: Some(Color::Orange), ..Value::new(tr!("in doubt"), Fill::Pale) }
            }
            Phase::Committed => Value::new(tr!("commit"), Fill::Solid),
            Phase::Aborted => Value::new(tr!("abort"), Fill::Hollow),
        };
        let state = if has_timed_out(bench, period.node, now) { tr!("timed out") } else { "" };
        let remark = remark(period).filter(|_| !is_cut_harmless(bench, &periods, period, now));
        Look { value, remark, state: state.to_owned(), ..Look::default() }
    });
    // A role that continues through a crash is not written again at the restart.
    for (_, look) in sketch.actors.iter_mut().take(1).flat_map(|actor| &mut actor.looks) {
        look.remark = role(COORDINATOR);
    }
    name_repeated_votes(&mut sketch, &periods);
    if detail.has_all_messages() {
        return sketch;
    }
    if bench.params.is_manual() {
        remove_interrupted_sends(&mut sketch, bench);
    } else {
        remove_retries(&mut sketch, bench.params.step());
    }
    sketch
}

/// Returns true if a participant is cut off, but does not miss the decision yet. It does so after
/// its timeout, or after the decision unless the coordinator's crash or pause marks that moment.
fn is_cut_harmless(bench: Workbench<'_>, periods: &[Period], period: &Period, now: Time) -> bool {
    let record = bench.record();
    let is_decided = record.decisions(now).any(|(_, node, _)| node == COORDINATOR);
    let stays_blocked = periods
        .iter()
        .any(|it| (it.node, it.phase, Some(it.start)) == (period.node, Phase::Blocked, period.end));
    let has_asked =
        record.notes_until(now).any(|it| it.1 == period.node && matches!(it.2, Note::Suspects(_)));
    period.obstacle == Some(Obstacle::Partition) && !has_asked && (!is_decided || stays_blocked)
}

/// Labels each repeated vote of a prepared participant as the question that it is.
fn name_repeated_votes(sketch: &mut Sketch, periods: &[Period]) {
    for message in &mut sketch.messages {
        let is_repeated = periods.iter().any(|it| {
            matches!(it.phase, Phase::Prepared | Phase::Blocked)
                && it.node.index() == message.from
                && it.start < message.sent
        });
        if is_repeated {
            tr!("yes again: decision?").clone_into(&mut message.contents);
        }
    }
}

/// Removes each message that is lost as the coordinator crashes at the instant of sending it. No
/// process can tell that from a crash just before the send, which is how a textbook draws it. The
/// cuts go too, if they only ever affect the messages of the crashed coordinator.
fn remove_interrupted_sends(sketch: &mut Sketch, bench: Workbench<'_>) {
    let events = &bench.record().events;
    sketch.messages.retain(|message| {
        let crash = (message.sent, COORDINATOR, &EventKind::Crashed);
        message.from != COORDINATOR.index()
            || !message.ending.is_lost()
            || !events.iter().any(|it| (it.at, it.node, &it.kind) == crash)
    });
    let (cuts, coordinator) = (&sketch.cuts, &sketch.actors[COORDINATOR.index()]);
    let is_down = |at| coordinator.look(at).is_some_and(|it| it.status == Status::Crashed);
    let changes = cuts.iter().map(|it| it.0).chain(coordinator.looks.iter().map(|it| it.0));
    let mut links = changes.flat_map(|at| sketch.cuts_at(at).iter().map(move |it| (at, it.0)));
    if links.all(|(at, from)| from == COORDINATOR.index() && is_down(at)) {
        sketch.cuts.clear();
    }
}

/// Sketches the run with the look of each period at a time.
fn with_looks(
    bench: Workbench<'_>,
    detail: Detail,
    look_of: &dyn Fn(&Period, Time) -> Look,
) -> Sketch {
    let periods = periods(bench.run);
    // A message that is held forever must not extend a run that ends by itself.
    let end = bench.run.known_end().filter(|_| bench.params.is_manual());
    let bench = Workbench { now: bench.now.min(end.unwrap_or(Time::MAX)), ..bench };
    // A process still runs at the end of a period if it crashes later in the same instant.
    bench.refined_sketch(detail, 1, &|at, look| match periods
        .iter()
        .rfind(|it| it.node == at.node && (it.contains(at.now) || it.end == Some(at.now)))
    {
        Some(period) => *look = look_of(period, at.now),
        None => look.remark = role(at.node),
    })
}

fn role(node: NodeId) -> Option<(String, Color)> {
    (node == COORDINATOR).then(|| (tr!("coordinator").to_owned(), Color::Ink))
}

fn remark(period: &Period) -> Option<(String, Color)> {
    let blocked = period.phase == Phase::Blocked;
    blocked.then(|| (tr!("blocked").to_owned(), Color::Red)).or_else(|| role(period.node))
}

/// Returns true if a process timed out at the time of its latest event.
fn has_timed_out(bench: Workbench<'_>, node: NodeId, now: Time) -> bool {
    let events = bench.record().events_until(now).iter();
    let own = events.rev().filter(|event| event.node == node);
    let latest = own.clone().next().map(|event| event.at);
    own.take_while(|event| Some(event.at) == latest)
        .any(|event| matches!(event.kind, EventKind::Noted(Note::Suspects(_))))
}

/// Removes each message that ends like the previous one on its link, unless a process changes
/// between that message and the time of an answer to this one.
fn remove_retries(sketch: &mut Sketch, step: Time) {
    let all = std::mem::take(&mut sketch.messages);
    for (index, message) in all.iter().enumerate() {
        let link = (message.from, message.to);
        let previous = all[..index].iter().rfind(|it| (it.from, it.to) == link);
        let is_retry = previous.is_some_and(|previous| {
            let mut changes = sketch.actors.iter().flat_map(|actor| &actor.looks);
            previous.ending == message.ending
                && !changes.any(|(at, _)| previous.sent < *at && *at <= message.ended + step)
        });
        if !is_retry {
            sketch.messages.push(message.clone());
        }
    }
}
