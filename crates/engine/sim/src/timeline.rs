//! A run that is computed ahead, with a playhead that can seek to any time.
//!
//! A timeline stores the inputs and a checkpoint every few thousand events. It reconstructs any
//! state by replaying from the preceding checkpoint, so it stores nothing per event.
//!
//! Two worlds run the same setup. The *frontier* computes the run once and feeds the recorder. The
//! *playhead* replays it for display, and feeds the *trail*: the messages of the last moments.

use crate::{Input, Intervention, Observer, Setup, SimEvent, Trail, World};
use machine::{Machine, Time};

/// The number of events between two checkpoints. It trades the cost of a seek against memory.
const CHECKPOINT_EVERY: u64 = 5_120;

/// An observer that records a run and can rewind its record.
pub trait Recorder<M: Machine>: Observer<M> {
    /// A position in the record. It should be small and cheap to create.
    type Position: Clone;
    /// Returns the current position in the record.
    fn position(&self) -> Self::Position;
    /// Discards everything that was recorded after the given position.
    fn rewind_to(&mut self, position: &Self::Position);
    /// Returns true if the record is full, which stops the run.
    fn is_full(&self) -> bool {
        false
    }
}

/// A recorder that records nothing.
impl<M: Machine> Recorder<M> for () {
    type Position = ();
    fn position(&self) {}
    fn rewind_to(&mut self, _position: &()) {}
}

struct Checkpoint<M: Machine, Position> {
    world: World<M>,
    position: Position,
}

/// An observer that watches for a matching event, and optionally updates a trail.
struct EventFinder<'a, M: Machine> {
    filter: fn(&SimEvent<'_, M>) -> bool,
    found: bool,
    trail: Option<&'a mut Trail<M::Msg>>,
}

impl<M: Machine> Observer<M> for EventFinder<'_, M> {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, M>) {
        self.found |= (self.filter)(event);
        if let Some(trail) = &mut self.trail {
            trail.on_event(at, event);
        }
    }
}

/// A run with a frontier and a playhead. The run is computed and recorded up to the frontier.
pub struct Timeline<M: Machine, R: Recorder<M>> {
    setup: Setup<M>,
    end: Time,
    checkpoints: Vec<Checkpoint<M, R::Position>>,
    checkpoint_every: u64,
    frontier: World<M>,
    /// The record up to the frontier.
    record: R,
    playhead: World<M>,
    trail: Trail<M::Msg>,
}

impl<M: Machine, R: Recorder<M>> Timeline<M, R> {
    /// Creates the timeline of `setup` until `end`, without computing any event. `trail_span` is
    /// the duration of the trail behind the playhead.
    pub fn new(setup: Setup<M>, end: Time, trail_span: Time, mut record: R) -> Self {
        let position = record.position();
        let world = World::new(&setup, &mut record);
        let first = Checkpoint { world: World::new(&setup, &mut ()), position };
        Self {
            end,
            checkpoints: vec![first],
            checkpoint_every: CHECKPOINT_EVERY,
            frontier: world.clone(),
            record,
            playhead: world,
            trail: Trail::new(trail_span),
            setup,
        }
    }

    /// Returns the configuration of the run.
    pub fn setup(&self) -> &Setup<M> {
        &self.setup
    }

    /// Returns the end time of the run.
    pub fn end(&self) -> Time {
        self.end
    }

    /// Returns the time up to which the run is computed.
    pub fn computed(&self) -> Time {
        self.frontier.now()
    }

    /// Returns the number of events computed so far.
    pub fn events(&self) -> u64 {
        self.frontier.events()
    }

    /// Returns the world at the frontier.
    pub fn frontier(&self) -> &World<M> {
        &self.frontier
    }

    /// Returns the record up to the frontier.
    pub fn record(&self) -> &R {
        &self.record
    }

    /// Returns the world at the playhead.
    pub fn playhead(&self) -> &World<M> {
        &self.playhead
    }

    /// Returns the messages that arrived or were lost shortly before the playhead.
    pub fn trail(&self) -> &Trail<M::Msg> {
        &self.trail
    }

    /// Computes up to `events` more events. Returns false when the run is complete.
    pub fn work(&mut self, events: u32) -> bool {
        for _ in 0..events {
            if self.record.is_full() || !self.frontier.next(&self.setup, self.end, &mut self.record)
            {
                return false;
            }
            self.checkpoint_if_due();
            debug_assert!(
                self.playhead.now() <= self.frontier.now(),
                "the playhead is past the frontier"
            );
        }
        true
    }

    fn checkpoint_if_due(&mut self) {
        let last = self.checkpoints.last().map_or(0, |last| last.world.events());
        if self.frontier.events() < last + self.checkpoint_every {
            return;
        }
        let total_size: usize =
            self.checkpoints.iter().map(|checkpoint| checkpoint.world.estimated_size()).sum();
        // Over budget, drop every other checkpoint and double the interval to bound the memory.
        if total_size + self.frontier.estimated_size() > self.setup.limits.checkpoints {
            let mut even = false;
            self.checkpoints.retain(|_| {
                even = !even;
                even
            });
            self.checkpoint_every *= 2;
        }
        let position = self.record.position();
        self.checkpoints.push(Checkpoint { world: self.frontier.clone(), position });
        debug_assert_eq!(self.checkpoints[0].world.events(), 0, "the start is never thinned out");
    }

    /// Returns true if the run was stopped by its event limit or by a full record.
    pub fn exhausted(&self) -> bool {
        self.record.is_full() || self.frontier.exhausted(&self.setup)
    }

    /// Moves the playhead to `to`, or to the frontier if that is earlier.
    pub fn seek(&mut self, to: Time) {
        let to = to.min(self.computed());
        let trail_start = to.saturating_sub(self.trail.span());
        let is_slightly_ahead = self.playhead.now() <= to && trail_start <= self.playhead.now();
        if is_slightly_ahead {
            self.playhead.run(&self.setup, to, &mut self.trail);
        } else {
            self.seek_from_checkpoint(to);
        }
        debug_assert!(self.playhead.now() <= self.computed(), "the playhead is past the frontier");
    }

    /// Moves the playhead to just after event number `event`, or to the frontier if that is
    /// earlier.
    pub fn seek_event(&mut self, event: u64) {
        let event = event.min(self.events());
        if self.playhead.events() > event {
            // Finds the last checkpoint up to the event, and goes back further to fill the trail.
            let count =
                self.checkpoints.partition_point(|checkpoint| checkpoint.world.events() <= event);
            let trail_start =
                self.checkpoints[count - 1].world.now().saturating_sub(self.trail.span());
            let count = self
                .checkpoints
                .partition_point(|checkpoint| checkpoint.world.now() <= trail_start);
            self.restore_checkpoint(count);
        }
        while self.playhead.events() < event
            && self.playhead.next(&self.setup, self.frontier.now(), &mut self.trail)
        {}
        debug_assert!(self.playhead.events() <= event, "event {event} was passed");
    }

    /// Moves the playhead to just after the next event that matches `filter`, or else to the
    /// frontier.
    pub fn step_forward(&mut self, filter: fn(&SimEvent<'_, M>) -> bool) {
        let mut finder = EventFinder { filter, found: false, trail: Some(&mut self.trail) };
        while !finder.found && self.playhead.next(&self.setup, self.frontier.now(), &mut finder) {}
        debug_assert!(
            self.playhead.now() <= self.frontier.now(),
            "the playhead is past the frontier"
        );
    }

    /// Moves the playhead to just after the previous event that matches `filter`, or else to the
    /// start.
    pub fn step_back(&mut self, filter: fn(&SimEvent<'_, M>) -> bool) {
        // A run cannot be reversed. This replays the intervals between checkpoints, latest first,
        // until one has a match. `search_end` is an exclusive bound on the event number.
        let mut search_end = self.playhead.events();
        let count =
            self.checkpoints.partition_point(|checkpoint| checkpoint.world.events() < search_end);
        for checkpoint in self.checkpoints[..count].iter().rev() {
            let mut world = checkpoint.world.clone();
            let mut last_match = None;
            while world.events() + 1 < search_end {
                let mut finder = EventFinder { filter, found: false, trail: None };
                if !world.next(&self.setup, self.end, &mut finder) {
                    break;
                }
                if finder.found {
                    last_match = Some(world.events());
                }
            }
            if let Some(last_match) = last_match {
                return self.seek_event(last_match);
            }
            search_end = checkpoint.world.events() + 1;
        }
        self.seek_event(0);
        debug_assert_eq!(self.playhead.events(), 0);
    }

    /// Moves the playhead to the last of the first `count` checkpoints, or to the start if `count`
    /// is 0, and clears the trail.
    fn restore_checkpoint(&mut self, count: usize) {
        debug_assert!(count <= self.checkpoints.len());
        self.playhead.clone_from(&self.checkpoints[count.max(1) - 1].world);
        self.trail.clear();
    }

    /// Adds an intervention at the playhead, after all other events at that time. The rest of the
    /// run must then be recomputed.
    pub fn intervene(&mut self, intervention: Intervention) {
        let at = self.playhead.now();
        let index = self.setup.inputs.partition_point(|input| input.at <= at);
        self.setup.inputs.insert(index, Input { at, intervention });
        debug_assert!(self.setup.inputs.is_sorted_by_key(|input| input.at), "inputs are in order");
        self.rerun_from(at);
    }

    /// Removes input number `index`. The run must then be recomputed from the time of that input,
    /// and a later playhead moves back to that time.
    pub fn remove_input(&mut self, index: usize) {
        if index < self.setup.inputs.len() {
            let input = self.setup.inputs.remove(index);
            self.rerun_from(input.at);
        }
    }

    /// Rewinds to the last checkpoint before `at`, and recomputes the run up to `at` or the
    /// playhead, whichever is earlier. This replays at most one checkpoint interval.
    fn rerun_from(&mut self, at: Time) {
        let now = self.playhead.now().min(at);
        let keep =
            self.checkpoints.partition_point(|checkpoint| checkpoint.world.now() < at).max(1);
        self.checkpoints.truncate(keep);
        let last = &self.checkpoints[keep - 1];
        self.record.rewind_to(&last.position);
        if keep == 1 {
            // The record is now back before the processes started, so their start is recorded
            // again.
            self.checkpoints[0].world = World::new(&self.setup, &mut ());
            self.frontier = World::new(&self.setup, &mut self.record);
        } else {
            self.frontier = last.world.clone();
        }
        while self.frontier.next(&self.setup, now.min(self.end), &mut self.record) {
            self.checkpoint_if_due();
        }
        self.seek_from_checkpoint(now);
        debug_assert!(
            self.playhead.now() <= self.frontier.now(),
            "the playhead is past the frontier"
        );
    }

    /// Moves the playhead to `to` by replaying from a checkpoint that is early enough to fill the
    /// trail.
    fn seek_from_checkpoint(&mut self, to: Time) {
        let trail_start = to.saturating_sub(self.trail.span());
        self.restore_checkpoint(
            self.checkpoints.partition_point(|checkpoint| checkpoint.world.now() <= trail_start),
        );
        self.playhead.run(&self.setup, to, &mut self.trail);
    }

    /// Replays the run from the start to the frontier with another observer, for a complete trace.
    pub fn replay(&self, observer: &mut dyn Observer<M>) {
        World::new(&self.setup, observer).run(&self.setup, self.computed(), observer);
    }
}
