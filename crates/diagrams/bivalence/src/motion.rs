//! The timing of one delivery, which the main picture and the narration share.
//!
//! Between second N and second N + 1, the scheduler first considers its choice. The chosen message
//! then travels, and takes effect. In the rest of the second, the receiver's new messages leave,
//! and the messages that were *overtaken* arrive too late to count. At a whole second, all rests.

use super::execution::PendingMessage;
use super::play::{Chooser, Run};
use super::schedule::step_of;
use super::snapshot::Endpoints;
use diagram_kit::cast::progress;
use figure::{KeyMessage, RunTarget};
use machine::Time;

/// The times within a second at which the chosen message starts to move, and arrives.
pub const DEPARTURE: Time = Time::ms(100);
const ARRIVAL: Time = Time::ms(550);

/// The progress of the delivery that follows `step` others. Each share runs from 0 to 1.
#[derive(Clone, Copy)]
pub struct Motion {
    /// The number of completed deliveries.
    pub step: u32,
    /// The step whose state is visible. It is `step + 1` from the arrival on.
    pub shown: u32,
    /// The elapsed share of the time before the departure.
    pub choice: f32,
    /// The share of its way that the chosen message has covered.
    pub travel: f32,
    /// The elapsed share of the time after the arrival.
    pub effect: f32,
}

impl Motion {
    /// Returns the progress at a time of the run.
    pub fn at(now: Time) -> Self {
        let step = step_of(now);
        let elapsed = now - Time::s(step.into());
        Self {
            step,
            shown: step + u32::from(elapsed >= ARRIVAL),
            choice: progress(Time::ZERO, DEPARTURE, elapsed),
            travel: progress(DEPARTURE, ARRIVAL, elapsed),
            effect: progress(ARRIVAL, Time::s(1), elapsed),
        }
    }

    /// Returns true once the chosen message has taken effect.
    pub fn has_arrived(self) -> bool {
        self.shown > self.step
    }
}

fn key(message: &PendingMessage, step: u32, (sent, ended): (Time, Time)) -> KeyMessage {
    let (target, start) = (RunTarget::Message(message.id).into(), Time::s(step.into()));
    KeyMessage { target, sent: start + sent, ended: start + ended }
}

impl Run {
    /// Returns the messages in transit after `step` deliveries, oldest first.
    pub fn in_transit(&self, step: u32) -> Vec<PendingMessage> {
        self.executions[step as usize].messages()
    }

    /// Returns the oldest message between two nodes that its receiver is ready for at `step`.
    pub fn ready(&self, step: u32, pair: Endpoints) -> Option<PendingMessage> {
        self.in_transit(step).into_iter().find(|it| it.is_ready && it.pair() == pair)
    }

    /// Returns the messages that arrive too late, directly after delivery `step + 1`. Under an
    /// author's order there are none, because the order lists its late arrivals.
    pub fn late_arrivals(&self, step: u32) -> Vec<PendingMessage> {
        let (mut messages, mut others) = (self.in_transit(step), self.in_transit(step + 1));
        others.extend(self.message(step));
        let is_ordered = self.turns[step as usize].by == Chooser::Order;
        messages.retain(|it| !is_ordered && others.iter().all(|other| other.id != it.id));
        messages
    }

    /// Returns the message of delivery `step + 1` as a key message.
    pub fn key_delivery(&self, step: u32) -> Option<KeyMessage> {
        self.message(step).map(|it| key(&it, step, (DEPARTURE, ARRIVAL)))
    }

    /// Returns the messages that delivery `step + 1` overtakes, as key messages.
    pub fn key_late_arrivals(&self, step: u32) -> Vec<KeyMessage> {
        self.late_arrivals(step).iter().map(|it| key(it, step, (ARRIVAL, Time::s(1)))).collect()
    }

    /// Returns the round of the slowest running process, if the protocol has rounds.
    pub fn slowest_round(&self, step: u32) -> Option<u32> {
        self.executions[step as usize].summaries().iter().filter_map(|it| it.round).min()
    }
}
