//! The sketches of two-phase commit.
//!
//! The *brief* sketch has the look of a textbook's figure. A prepared participant is "in doubt", and
//! its line is pale until it learns the decision. An abort is hollow, so that it differs from a
//! commit without colour.

use super::atomic_commit::COORDINATOR;
use super::phases::{Period, Phase, periods};
use crate::Workbench;
use crate::sketch::aborted;
use diagram_kit::agreement::EventKind;
use figure::run::Run as _;
use figure::sketch::{Detail, Fill, Look, Sketch, Value};
use i18n::tr;
use machine::{NodeId, Time};
use protocols::consensus::Note;
use scene::Token;

/// Returns the sketch with every message.
pub fn full(bench: Workbench<'_>) -> Sketch {
    with_looks(bench, Detail::Full, &|period, _| {
        let value = match period.phase {
            Phase::Collecting => Value::default(),
            Phase::Prepared | Phase::Blocked => Value::new(tr!("yes"), Fill::Hollow),
            Phase::Committed => Value::new(tr!("commit"), Fill::Solid),
            Phase::Aborted => aborted(tr!("abort")),
        };
        Look { value, remark: remark(period), ..Look::default() }
    })
}

/// Returns the brief sketch.
pub fn brief(bench: Workbench<'_>) -> Sketch {
    let mut sketch = with_looks(bench, Detail::Brief, &|period, now| {
        let value = match period.phase {
            Phase::Collecting => Value::default(),
            Phase::Prepared | Phase::Blocked => {
                Value { tint: Some(Token::Orange), ..Value::new(tr!("in doubt"), Fill::Pale) }
            }
            Phase::Committed => Value::new(tr!("commit"), Fill::Solid),
            Phase::Aborted => Value::new(tr!("abort"), Fill::Hollow),
        };
        let state = if has_timed_out(bench, period.node, now) { tr!("timed out") } else { "" };
        Look { value, remark: remark(period), state: state.to_owned(), ..Look::default() }
    });
    // A role that continues through a crash is not written again at the restart.
    for (_, look) in sketch.actors.iter_mut().take(1).flat_map(|actor| &mut actor.looks) {
        look.remark = role(COORDINATOR);
    }
    if !bench.params.is_manual() {
        remove_retries(&mut sketch, bench.params.step());
    }
    sketch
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
    bench.refined_sketch(detail, 1, &|at, look| match periods
        .iter()
        .find(|it| it.node == at.node && it.contains(at.now))
    {
        Some(period) => *look = look_of(period, at.now),
        None => look.remark = role(at.node),
    })
}

fn role(node: NodeId) -> Option<(String, Token)> {
    (node == COORDINATOR).then(|| (tr!("coordinator").to_owned(), Token::Ink))
}

fn remark(period: &Period) -> Option<(String, Token)> {
    let blocked = period.phase == Phase::Blocked;
    blocked.then(|| (tr!("blocked").to_owned(), Token::Red)).or_else(|| role(period.node))
}

/// Returns true if a process timed out at the time of its latest event.
fn has_timed_out(bench: Workbench<'_>, node: NodeId, now: Time) -> bool {
    let events = bench.narrator().record().events_until(now).iter();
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
