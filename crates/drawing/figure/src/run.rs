//! The [`Run`] trait, and [`SimRun`], which implements it for a simulated system.
//!
//! A run has two positions: the *frontier*, up to which it is computed, and the *playhead*, which
//! the reader sees. Its *inputs* are timed interventions, such as a crash. A diagram's *record* is
//! the data that it collects from the events.

use crate::fingerprint::Fingerprint;
use i18n::tr;
use machine::{Machine, Time};
use params::Warning;
use sim::{
    CodeError, INPUTS_MAX, Input, Intervention, LossReason, NodeNames, Observer, Recorder, Setup,
    SimEvent, Timeline, World,
};
use std::ops::Deref;

/// An execution that is computed incrementally, with a playhead on the computed part.
pub trait Run {
    /// The link notation for the run's interventions.
    type Notation: Notation;
    /// Returns true if [`Run::warnings`] already covers interventions after the end of the run.
    fn warns_of_late_inputs(&self) -> bool {
        false
    }

    /// Computes about `events` more events. Returns false once the run is complete or has hit a
    /// limit.
    fn work(&mut self, events: u32) -> bool;
    /// Returns the time of the playhead.
    fn now(&self) -> Time;
    /// Returns the end time, or `None` while it is unknown.
    fn known_end(&self) -> Option<Time>;
    /// Returns the time up to which the run is computed.
    fn computed_until(&self) -> Time;
    /// Returns the number of events computed so far.
    fn event_count(&self) -> u64;
    /// Returns true if a limit stopped the run before its end.
    fn hit_limit(&self) -> bool {
        false
    }
    /// Returns the times of the first losses to the simulator's queue limits.
    fn overflow(&self) -> Overflow {
        Overflow::default()
    }
    /// Moves the playhead to `to`, but not past [`Run::computed_until`].
    fn seek(&mut self, to: Time);
    /// Moves the playhead forward or backward by one visible event.
    fn step(&mut self, forward: bool);
    /// Returns the hash of the computed part.
    fn hash(&self) -> u64;
    /// Returns the interventions in time order.
    fn inputs(&self) -> &[InputOf<Self>];
    /// Adds an intervention at the playhead. Everything after it must be computed again.
    ///
    /// # Errors
    /// Returns the reason why the intervention is not possible now. The run is then unchanged.
    fn intervene(&mut self, input: InputOf<Self>) -> Result<(), String>;
    /// Removes the intervention at `index`.
    fn remove_input(&mut self, index: usize);
    /// Returns the warnings that arose during the computation: interventions that had no effect,
    /// and limits that were hit.
    fn warnings(&self, notation: &Self::Notation) -> Vec<Warning> {
        let no_effect = |input: &InputOf<Self>| {
            let code = format!("{}@{}", notation.write(input), notation.time_of(input));
            Warning::remark("ev", tr!("{code} did nothing then."))
        };
        let mut warnings: Vec<Warning> = self.ineffective_inputs().iter().map(no_effect).collect();
        if self.hit_limit() {
            let (at, events) = (self.computed_until(), self.event_count());
            let message = tr!("This run is too large: it stops at {at} s, after {events} events.");
            warnings.push(Warning::remark("events", message));
        }
        warnings
    }
    /// Returns the interventions that had no effect, with their times.
    fn ineffective_inputs(&self) -> &[InputOf<Self>] {
        &[]
    }
    /// Returns the faults in time order, if the run records them.
    fn faults(&self) -> Option<&[(Time, FaultEvent)]> {
        None
    }
}

/// The first losses of a run to the simulator's queue limits, which are no faults of the model.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Overflow {
    /// The time at which a busy client first dropped a request.
    pub request: Option<Time>,
    /// The time at which a message was first lost to a full queue.
    pub message: Option<Time>,
}

/// An event that a failure slider can cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultEvent {
    /// The network lost the message with this id at random.
    RandomLoss(u32),
    /// The message with this id was lost because its receiver was down.
    ReceiverDown(u32),
    /// A process crashed.
    Crash,
}

/// A timed intervention in a run of type `R`.
pub type InputOf<R> = <<R as Run>::Notation as Notation>::Input;

/// The text form of a run's interventions in the link key `ev`.
pub trait Notation {
    /// An intervention and its time.
    type Input: Clone;

    /// Parses an `ev` value. Returns the valid interventions in time order, and an error message
    /// for each invalid code. An error message has no full stop.
    fn read_all(&self, ev: &str) -> (Vec<Self::Input>, Vec<String>);
    /// Formats interventions as an `ev` value.
    fn write_all(&self, inputs: &[Self::Input]) -> String;
    /// Parses one code as an intervention at time `now`.
    ///
    /// # Errors
    /// Returns a message if the code is invalid.
    fn read(&self, code: &str, now: Time) -> Result<Self::Input, String>;
    /// Formats one intervention as a code, without its time.
    fn write(&self, input: &Self::Input) -> String;
    /// Returns the time of an intervention.
    fn time_of(&self, input: &Self::Input) -> Time;
    /// Returns the names of the processes, if this is the simulator's notation.
    fn node_names(&self) -> Option<NodeNames> {
        None
    }
}

/// Describes an error in an intervention's code, for [`Notation::read`] and [`Notation::read_all`].
#[must_use]
pub fn describe_error(error: &CodeError) -> String {
    match error {
        CodeError::Unreadable(code) => tr!("\"{code}\" is no intervention"),
        CodeError::NoSuchProcess(code) => tr!("\"{code}\" names a process that is not there"),
        CodeError::WrongProcess(code) => tr!("\"{code}\" cannot be done to that process"),
        CodeError::NoTime(code) => tr!("\"{code}\" does not end in @ and a time in seconds"),
        CodeError::TooMany(rest) => tr!(
            "{count} intervention after the first {limit}"
                | "{count} interventions after the first {limit}" % *rest,
            limit = INPUTS_MAX
        ),
    }
}

impl Notation for NodeNames {
    type Input = Input;

    fn read_all(&self, ev: &str) -> (Vec<Input>, Vec<String>) {
        let (inputs, errors) = self.read_inputs(ev);
        (inputs, errors.iter().map(describe_error).collect())
    }

    fn write_all(&self, inputs: &[Input]) -> String {
        self.write_inputs(inputs)
    }

    fn read(&self, code: &str, now: Time) -> Result<Input, String> {
        let intervention = NodeNames::read(*self, code).map_err(|error| describe_error(&error))?;
        Ok(Input { at: now, intervention })
    }

    fn write(&self, input: &Input) -> String {
        NodeNames::write(*self, &input.intervention)
    }

    fn time_of(&self, input: &Input) -> Time {
        input.at
    }

    fn node_names(&self) -> Option<NodeNames> {
        Some(*self)
    }
}

/// A run of a simulated system, together with the diagram's record of it.
pub struct SimRun<M: Machine, R: Recorder<M>> {
    timeline: Timeline<M, RunLog<R>>,
    /// The filter for events at which a step stops. Without a filter, it stops at every event.
    step_filter: Option<fn(&SimEvent<'_, M>) -> bool>,
    end_rule: Option<EndRule<R>>,
}

/// The rule that ends a run early: the time at which activity stops, plus a tail.
struct EndRule<R> {
    quiescent_at: fn(&R) -> Option<Time>,
    tail: Time,
}

impl<M: Machine, R: Recorder<M>> SimRun<M, R> {
    /// Creates a run of `setup` that ends at `end`. `trail` is the length of the recent history
    /// that is kept behind the playhead.
    pub fn new(setup: Setup<M>, end: Time, trail: Time, record: R) -> Self {
        let log = RunLog {
            record,
            ineffective: Vec::new(),
            faults: Vec::new(),
            messages: Fingerprint::default(),
            overflow: Overflow::default(),
        };
        Self { timeline: Timeline::new(setup, end, trail, log), step_filter: None, end_rule: None }
    }

    /// Makes steps stop only at events for which `is_visible` returns true.
    #[must_use]
    pub fn stopping_at(self, is_visible: fn(&SimEvent<'_, M>) -> bool) -> Self {
        Self { step_filter: Some(is_visible), ..self }
    }

    /// Makes the visible run end `tail` after the time that `quiescent_at` returns, or `tail` after
    /// the last intervention if that is later. The run is still computed to its full length.
    #[must_use]
    pub fn ending_after(self, tail: Time, quiescent_at: fn(&R) -> Option<Time>) -> Self {
        Self { end_rule: Some(EndRule { quiescent_at, tail }), ..self }
    }

    /// Returns the diagram's record.
    pub fn record(&self) -> &R {
        &self.timeline.record().record
    }

    /// Returns the fingerprint of the messages so far.
    pub fn message_fingerprint(&self) -> Fingerprint {
        self.timeline.record().messages
    }

    /// Removes the last intervention at or before the playhead. There must be one.
    fn undo_intervention(&mut self) {
        let now = self.playhead().now();
        let applied_count = self.setup().inputs.partition_point(|input| input.at <= now);
        self.timeline.remove_input(applied_count - 1);
    }
}

impl<M: Machine, R: Recorder<M>> Deref for SimRun<M, R> {
    type Target = Timeline<M, RunLog<R>>;

    fn deref(&self) -> &Self::Target {
        &self.timeline
    }
}

impl<M: Machine, R: Recorder<M>> Run for SimRun<M, R> {
    type Notation = NodeNames;

    fn work(&mut self, events: u32) -> bool {
        self.timeline.work(events)
    }

    fn now(&self) -> Time {
        self.playhead().now()
    }

    fn known_end(&self) -> Option<Time> {
        let full_end = self.timeline.end();
        let Some(EndRule { quiescent_at, tail }) = &self.end_rule else { return Some(full_end) };
        // The time at which activity stops is known only when the whole run is computed.
        if self.timeline.computed() < full_end && !self.hit_limit() {
            return None;
        }
        let Some(quiescent_at) = quiescent_at(self.record()) else { return Some(full_end) };
        let last_input_at = self.inputs().last().map_or(Time::ZERO, |input| input.at);
        Some((quiescent_at.max(last_input_at) + *tail).min(full_end))
    }

    fn computed_until(&self) -> Time {
        self.timeline.computed()
    }

    fn event_count(&self) -> u64 {
        self.timeline.events()
    }

    fn hit_limit(&self) -> bool {
        self.timeline.exhausted()
    }

    fn overflow(&self) -> Overflow {
        self.timeline.record().overflow
    }

    fn seek(&mut self, to: Time) {
        self.timeline.seek(to);
    }

    fn step(&mut self, forward: bool) {
        let event = self.playhead().events();
        match (self.step_filter, forward) {
            (Some(is_visible), true) => self.timeline.step_forward(is_visible),
            (Some(is_visible), false) => self.timeline.step_back(is_visible),
            (None, true) => self.timeline.seek_event(event + 1),
            (None, false) => self.timeline.seek_event(event.saturating_sub(1)),
        }
    }

    fn hash(&self) -> u64 {
        self.frontier().hash()
    }

    fn inputs(&self) -> &[Input] {
        &self.setup().inputs
    }

    fn intervene(&mut self, input: Input) -> Result<(), String> {
        // A partition or a heal is tried out, and undone if the same links are blocked afterwards.
        let blocked_before = input
            .intervention
            .changes_connectivity()
            .then(|| self.playhead().blocked_links().clone());
        self.timeline.intervene(input.intervention);
        if blocked_before.is_some_and(|blocked| blocked == *self.playhead().blocked_links()) {
            self.undo_intervention();
            return Err(tr!("That is so already: nothing is changed.").to_owned());
        }
        Ok(())
    }

    fn remove_input(&mut self, index: usize) {
        self.timeline.remove_input(index);
    }

    fn ineffective_inputs(&self) -> &[Input] {
        &self.timeline.record().ineffective
    }

    fn faults(&self) -> Option<&[(Time, FaultEvent)]> {
        Some(&self.timeline.record().faults)
    }
}

/// A diagram's record, and the data that is kept for every simulated run.
pub struct RunLog<R> {
    record: R,
    ineffective: Vec<Input>,
    faults: Vec<(Time, FaultEvent)>,
    messages: Fingerprint,
    overflow: Overflow,
}

impl<M: Machine, R: Recorder<M>> Observer<M> for RunLog<R> {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, M>) {
        if let SimEvent::Ineffective(intervention) = event {
            self.ineffective.push(Input { at, intervention: Intervention::clone(intervention) });
        }
        if let SimEvent::Lost(_, LossReason::Full) = event {
            self.overflow.message.get_or_insert(at);
        }
        let fault = match event {
            SimEvent::Lost(it, LossReason::Random) => Some(FaultEvent::RandomLoss(it.id.0)),
            SimEvent::Lost(it, LossReason::Down) => Some(FaultEvent::ReceiverDown(it.id.0)),
            SimEvent::Crashed(_) => Some(FaultEvent::Crash),
            _ => None,
        };
        self.faults.extend(fault.map(|fault| (at, fault)));
        self.messages.add_message(at, event);
        self.record.on_event(at, event);
    }

    fn on_step(&mut self, world: &World<M>, node: machine::NodeId) {
        self.record.on_step(world, node);
    }

    fn on_dropped_command(&mut self, at: Time) {
        self.overflow.request.get_or_insert(at);
    }
}

impl<M: Machine, R: Recorder<M>> Recorder<M> for RunLog<R> {
    /// The record's position, the numbers of ineffective interventions and faults, and the other fields.
    type Position = (R::Position, usize, usize, Fingerprint, Overflow);

    fn position(&self) -> Self::Position {
        (
            self.record.position(),
            self.ineffective.len(),
            self.faults.len(),
            self.messages,
            self.overflow,
        )
    }

    fn rewind_to(
        &mut self,
        (record_position, ineffective_count, fault_count, messages, overflow): &Self::Position,
    ) {
        self.record.rewind_to(record_position);
        self.ineffective.truncate(*ineffective_count);
        self.faults.truncate(*fault_count);
        (self.messages, self.overflow) = (*messages, *overflow);
    }

    fn is_full(&self) -> bool {
        self.record.is_full()
    }
}
