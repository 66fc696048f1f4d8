//! Fair schedules. Each gives every kind of message on every link, and every timer, a fixed delay.
//! So no event starves, and a protocol that makes no progress soon repeats itself.

use crate::execution::Execution;
use crate::protocol::Protocol;
use crate::step::Step;
use crate::world::{Event, Pending};
use machine::hash_words;

/// The shortest delay of a message without clocks, in the ticks of a [`Scheduler`].
const MESSAGE_TICKS: u32 = 4;
/// The delay of a timer that expires only after many messages.
const SLOW_TIMER_TICKS: u32 = 100;

/// The number of steps among three nodes after which a timer is due at once. With many messages in
/// flight, it would otherwise outlast the run, which would then seem to have stalled.
const TIMER_STEPS_MAX: usize = 100;

/// One fair schedule, named by a seed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FairOrder(pub u32);

/// The decisions that a [`FairOrder`] draws from its seed.
#[derive(Clone, Copy)]
pub enum Choice {
    Timers,
    Spread,
    Delay,
    Blackout,
    FirstReader,
    QuietSteps,
}

impl FairOrder {
    /// Messages arrive in the order in which they were sent, and timers wait for them.
    pub const PLAIN: Self = Self(0);

    /// Draws a number below `bound`, which is 0 in the plain order.
    pub fn draw(self, choice: Choice, subject: u32, bound: u32) -> u32 {
        match self {
            Self::PLAIN => 0,
            Self(seed) => hash_words(&[seed, choice as u32, subject]) as u32 % bound,
        }
    }

    /// Returns a number that is equal for the events that get the same delay.
    fn subject(self, protocol: &mut Protocol, Event { to, from, content }: Event) -> u32 {
        let link = u32::from_le_bytes([to, from.unwrap_or(u8::MAX), 0, 0]);
        let by_shape = self.draw(Choice::Spread, 1, 2) == 1;
        if by_shape { link ^ protocol.shape(content) } else { link }
    }

    /// Returns the delay of an event without clocks.
    fn ticks(self, protocol: &mut Protocol, event: Event) -> u32 {
        let subject = self.subject(protocol, event);
        if !event.is_timer() {
            let spread = [1, 3, 12][self.draw(Choice::Spread, 0, 3) as usize];
            return MESSAGE_TICKS + self.draw(Choice::Delay, subject, spread);
        }
        match self.draw(Choice::Timers, 0, 4) {
            // The nodes' timers take turns.
            0 => SLOW_TIMER_TICKS + SLOW_TIMER_TICKS / 5 * u32::from(event.to),
            // They expire together, so that the nodes' messages cross.
            1 => SLOW_TIMER_TICKS,
            // They expire before any reply can arrive.
            2 => MESSAGE_TICKS,
            _ => MESSAGE_TICKS * (1 + self.draw(Choice::Delay, subject, 4)),
        }
    }

    /// Returns the milliseconds until an event is due, when delays have the given bound.
    fn due_in_ms(self, protocol: &mut Protocol, pending: &Pending, bound: u32) -> u32 {
        if pending.event.is_timer() {
            return pending.remaining;
        }
        let subject = self.subject(protocol, pending.event);
        // A message takes at least 1 ms, so that time passes.
        let early_ms = match self.draw(Choice::Spread, 0, 3) {
            0 => self.draw(Choice::Delay, 0, 2) * (bound - 1),
            1 => self.draw(Choice::Delay, subject, 2) * (bound - 1),
            _ => self.draw(Choice::Delay, subject, bound),
        };
        pending.remaining.saturating_sub(early_ms)
    }
}

/// Picks the steps of a [`FairOrder`]. It ignores how long an event was pending before its first
/// step, so it continues a stored configuration exactly like the run that has led there.
pub struct Scheduler {
    pub order: FairOrder,
    /// The number of the last step before this scheduler began.
    first_step: u16,
    /// The tick of that step and of each later one.
    ticks: Vec<u32>,
}

impl Scheduler {
    pub fn new(order: FairOrder, run: &Execution) -> Self {
        Self { order, first_step: run.world.next.step, ticks: vec![0] }
    }

    /// Returns the next step, or `None` if nothing is pending.
    pub fn next(&mut self, protocol: &mut Protocol, run: &Execution) -> Option<Step> {
        let world = &run.world;
        if let Some(node) = world.proposer() {
            return Some(Step::Propose { node, value: 0 });
        }
        protocol.count_step(2 * world.pending.len());
        let now = self.ticks[self.ticks.len() - 1];
        let steps = usize::from(world.next.step - self.first_step);
        self.ticks.resize(steps + 1, now);
        let timer_steps = world.scaled(TIMER_STEPS_MAX);
        let bound = world.model.timing.max_delay_ms.filter(|_| world.has_clocks());
        let keys = world.pending.iter().map(|pending| {
            let sent = pending.origin.step.saturating_sub(self.first_step);
            let due = match bound {
                Some(bound) => self.order.due_in_ms(protocol, pending, bound),
                None if pending.event.is_timer() && steps - usize::from(sent) > timer_steps => now,
                None => self.ticks[usize::from(sent)] + self.order.ticks(protocol, pending.event),
            };
            let index = if sent == 0 { 0 } else { pending.origin.index };
            ((due, sent, index), *pending)
        });
        let ((due, ..), next) = keys.min()?;
        if bound.is_some() {
            return Some(if due == 0 { Step::Deliver(next.origin) } else { Step::Wait(due) });
        }
        self.ticks.push(due);
        Some(Step::Deliver(next.origin))
    }
}
