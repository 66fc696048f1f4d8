//! *Stalled* runs, which are fair and do not meet a goal, although no configuration recurs. Such a
//! run is evidence of a livelock, and not a proof.
//!
//! Often a stretch of the run, its *period*, repeats except for growing counters. The adversary
//! tests a period by repeating it: it delivers events of the same shapes in the same order.

use crate::execution::Execution;
use crate::fair_order::FairOrder;
use crate::protocol::Protocol;
use crate::script::ErrorKind;
use crate::step::Step;
use crate::value::Value;
use crate::world::{Pending, Violation, World};
use machine::hash_words;

/// The number of times that a period is repeated.
const REPETITIONS: usize = 20;
/// The number of repetitions that suffices if the script then outgrows a limit.
const REPETITIONS_MIN: usize = 3;
/// The number of steps of a run among three nodes in which a period is sought.
const SEARCHED_STEPS: usize = 500;
/// The number of fair steps that are kept of a run without a period.
const SHOWN_STEPS: usize = 100;
/// The work budget for finding the period of one run.
const WORK_MAX: u64 = 1_500_000;

/// A stalled run, cut after its first period.
#[derive(Clone)]
pub struct Stall {
    pub steps: Vec<Step>,
    /// The number of last steps that repeat, or 0 if none were found to.
    pub period: usize,
}

/// The goal that a stalled run has not met.
#[derive(Clone, Debug)]
pub enum Unmet {
    /// The node has not answered or decided.
    Waiting(u8),
    /// Final reads would violate convergence. This is the system after the violating read.
    Diverged(Box<World>),
}

/// The result of checking a stalled run.
#[derive(Clone, Debug)]
pub struct Evidence {
    /// The goal that is not met, even after all repetitions.
    pub unmet: Unmet,
    /// The number of times that the period was repeated after the run's own steps.
    pub repetitions: usize,
}

/// A step without its counters.
#[derive(Clone, Copy)]
enum Move {
    /// Delivers the event with this shape that has `older` older ones of that shape.
    Deliver {
        shape: u64,
        older: usize,
    },
    Wait(u32),
    WaitLongest,
}

fn shape(protocol: &mut Protocol, Pending { event, .. }: &Pending) -> u64 {
    let from = event.from.map_or(u32::MAX, u32::from);
    hash_words(&[event.to.into(), from, protocol.shape(event.content)])
}

/// Returns a hash that is equal for configurations whose events differ only in counters.
fn signature(protocol: &mut Protocol, world: &World) -> u64 {
    world.pending.iter().map(|pending| shape(protocol, pending)).fold(0, u64::wrapping_add)
}

impl Move {
    fn of(protocol: &mut Protocol, world: &World, step: Step) -> Option<Self> {
        match step {
            Step::Wait(ms) if ms == world.longest_wait() => Some(Self::WaitLongest),
            Step::Wait(ms) => Some(Self::Wait(ms)),
            Step::Deliver(origin) => {
                let wanted = shape(protocol, world.find(origin)?);
                let earlier = world.pending.iter().take_while(|pending| pending.origin != origin);
                let older = earlier.filter(|pending| shape(protocol, pending) == wanted).count();
                Some(Self::Deliver { shape: wanted, older })
            }
            _ => None,
        }
    }

    fn step(self, protocol: &mut Protocol, world: &World) -> Option<Step> {
        let step = match self {
            Self::Wait(ms) => Step::Wait(ms),
            Self::WaitLongest => Step::Wait(world.longest_wait()),
            Self::Deliver { shape: wanted, older } => {
                let mut alike = world.pending.iter().filter(|it| shape(protocol, it) == wanted);
                Step::Deliver(alike.nth(older)?.origin)
            }
        };
        world.allows(step).then_some(step)
    }
}

/// Returns the integers inside a value.
fn counters(value: &Value) -> Vec<i64> {
    let mut counters = Vec::new();
    value.walk(&mut |value| {
        if let Value::Int(number) = value {
            counters.push(*number);
        }
    });
    counters
}

/// Returns true if the counters in the pending events have only grown.
fn have_grown(protocol: &mut Protocol, before: &World, after: &World) -> bool {
    let mut by_shape = |world: &World| {
        let mut events: Vec<_> =
            world.pending.iter().map(|it| (shape(protocol, it), it.event.content)).collect();
        events.sort_by_key(|(shape, _)| *shape);
        events
    };
    let (before, after) = (by_shape(before), by_shape(after));
    before.iter().zip(after).all(|((_, old), (_, new))| {
        let [old, new] = [*old, new].map(|content| counters(protocol.value(content)));
        old.len() < new.len() || old.iter().zip(new).all(|(old, new)| *old <= new)
    })
}

/// Returns true if the steps between two configurations have served every event of the first, and
/// have left events of the same shapes.
fn closes_period(protocol: &mut Protocol, before: &World, after: &World) -> bool {
    after.pending.first().is_some_and(|oldest| oldest.origin.step > before.next.step)
        && before.decisions == after.decisions
        && before.requests == after.requests
        && signature(protocol, before) == signature(protocol, after)
        && have_grown(protocol, before, after)
}

fn unmet(protocol: &mut Protocol, run: &Execution) -> Option<Unmet> {
    let diverged = |protocol| Some(Box::new(run.divergence(protocol, FairOrder::PLAIN)?));
    run.overdue_node().map(Unmet::Waiting).or_else(|| diverged(protocol).map(Unmet::Diverged))
}

/// Repeats the steps between the first and the last of `worlds`, which follow each other.
fn repeat(protocol: &mut Protocol, worlds: &[World], steps: &[Step]) -> Option<Evidence> {
    let moves = steps.iter().zip(worlds).map(|(step, world)| Move::of(protocol, world, *step));
    let moves: Vec<Move> = moves.collect::<Option<_>>()?;
    let mut world = worlds.last()?.clone();
    let passes_time = steps.iter().any(|step| matches!(step, Step::Wait(_)));
    if !closes_period(protocol, &worlds[0], &world) || (world.has_clocks() && !passes_time) {
        return None;
    }
    let mut repetitions = 0;
    'repeating: while repetitions < REPETITIONS {
        let mut next = world.clone();
        for next_move in &moves {
            let step = next_move.step(protocol, &next)?;
            next.apply(protocol, step);
            match &next.violation {
                None => {}
                Some(Violation::Error(error)) if error.kind == ErrorKind::Growth => {
                    break 'repeating;
                }
                Some(_) => return None,
            }
        }
        closes_period(protocol, &world, &next).then_some(())?;
        (world, repetitions) = (next, repetitions + 1);
    }
    let unmet = unmet(protocol, &Execution::new(world))?;
    (repetitions >= REPETITIONS_MIN).then_some(Evidence { unmet, repetitions })
}

/// Returns the configuration before and after each step, or `None` unless all steps are allowed.
fn worlds(protocol: &mut Protocol, start: &World, steps: &[Step]) -> Option<Vec<World>> {
    let (mut world, mut worlds) = (start.clone(), vec![start.clone()]);
    for &step in steps {
        world.allows(step).then(|| world.apply(protocol, step))?;
        worlds.push(world.clone());
    }
    Some(worlds)
}

impl Stall {
    /// Cuts a long stalled run after the first period that can be repeated.
    pub fn of(protocol: &mut Protocol, start: &World, steps: &[Step]) -> Option<Self> {
        let is_fair = |step: &Step| matches!(step, Step::Deliver(_) | Step::Wait(_));
        let first = steps.iter().rposition(|step| !is_fair(step)).map_or(0, |index| index + 1);
        let steps = &steps[..steps.len().min(first + start.scaled(SEARCHED_STEPS))];
        let worlds = worlds(protocol, start, steps)?;
        let signatures: Vec<u64> = worlds.iter().map(|world| signature(protocol, world)).collect();
        let work_limit = protocol.work() + WORK_MAX;
        for end in first + 1..worlds.len() {
            for begin in (first..end).rev().filter(|begin| signatures[*begin] == signatures[end]) {
                protocol.count_step(end - begin);
                if protocol.work() < work_limit
                    && repeat(protocol, &worlds[begin..=end], &steps[begin..end]).is_some()
                {
                    return Some(Self { steps: steps[..end].to_vec(), period: end - begin });
                }
            }
        }
        let shown = steps.len().min(first + start.scaled(SHOWN_STEPS));
        let stall = Self { steps: steps[..shown].to_vec(), period: 0 };
        stall.check(protocol, start).map(|_| stall)
    }

    /// Checks that the run has not met a goal, and that its period repeats. For a run without a
    /// period, it cannot check that the run was fair.
    pub fn check(&self, protocol: &mut Protocol, start: &World) -> Option<Evidence> {
        let run = Execution::of(protocol, start, &self.steps)?;
        if self.period == 0 {
            return Some(Evidence { unmet: unmet(protocol, &run)?, repetitions: 0 });
        }
        let begin = self.steps.len().checked_sub(self.period)?;
        let worlds = worlds(protocol, start, &self.steps)?;
        repeat(protocol, &worlds[begin..], &self.steps[begin..])
    }
}
