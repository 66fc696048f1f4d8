//! The speed of a repeating sketch. Each message takes long enough to be followed with the eye,
//! and the time in which nothing moves is cut to a short pause. A reader who steps through a
//! sketch or a sequence goes from one *stop* to the next.

use super::{Ending, Fill, Message, Sheet, Sketch};
use machine::Time;

/// The playing time of the fastest message, and the limit for slower ones, in milliseconds.
const FLIGHT_MS: f64 = 700.0;
const FLIGHT_MS_MAX: f64 = 2_100.0;
/// The playing time of an interval in which nothing moves.
const PAUSE_MS: f64 = 450.0;
/// The range of the total playing time. With the rest on the outcome, a loop takes 5 to 10 seconds.
const TOTAL_MS: (f64, f64) = (3_500.0, 8_000.0);
/// The smallest factor by which the playing times shrink. A run with many steps takes longer.
const SCALE_MIN: f64 = 0.55;

impl Message {
    /// Returns the intervals in which the message moves.
    fn motions(&self) -> impl Iterator<Item = (Time, Time)> {
        let (stop, resume) = self.held.unwrap_or((self.ended, self.ended));
        [(self.sent, stop), (resume, self.ended)].into_iter().filter(|(from, to)| from < to)
    }
}

impl Sketch {
    /// Returns the times at which something changes, starts to move or stops.
    fn event_times(&self) -> impl Iterator<Item = Time> {
        let looks = self.actors.iter().flat_map(|actor| &actor.looks).map(|(at, _)| *at);
        let motions = self.messages.iter().flat_map(Message::motions).flat_map(<[Time; 2]>::from);
        let requests = self
            .requests
            .iter()
            .flat_map(|it| [it.begun, it.result.as_ref().map_or(it.begun, |result| result.at)]);
        let others = self.cuts.iter().map(|(at, _)| *at).chain(self.notes.iter().map(|it| it.at));
        looks.chain(motions).chain(requests).chain(others)
    }

    fn has_clients(&self) -> bool {
        self.actors.len() > self.node_count()
    }

    /// Returns the first time from `at` on at which no message is in flight that changes its receiver.
    fn settled(&self, at: Time) -> Time {
        let changes_receiver = |it: &&Message| {
            it.ended <= self.end && self.actors[it.to].looks.iter().any(|(at, _)| *at == it.ended)
        };
        let messages = self.messages.iter().filter(changes_receiver);
        messages.fold(at, |at, it| if it.sent <= at { at.max(it.ended) } else { at })
    }

    /// Returns the time at which the sketch rests, unless the diagram chooses one. Without clients,
    /// the outcome is the state of the nodes, so it includes every decision.
    fn outcome_time(&self) -> Time {
        if self.has_clients() {
            return self.last_remark_time();
        }
        let changes = self.actors.iter().flat_map(|actor| actor.looks.array_windows());
        let decisions = changes
            .filter(|[(_, old), (_, new)]| new.value.fill == Fill::Solid && old.value != new.value);
        self.settled(decisions.map(|[_, (at, _)]| *at).fold(self.last_remark_time(), Time::max))
    }

    /// Returns the time of the last new remark, fault or repair, or else of the last event.
    fn last_remark_time(&self) -> Time {
        let changes = self.actors.iter().flat_map(|actor| actor.looks.array_windows());
        let remarks = changes.clone().filter(|[(_, old), (_, new)]| old.remark != new.remark);
        let Some(last_remark) = remarks.map(|[_, (at, _)]| *at).max() else {
            return self.event_times().filter(|at| *at <= self.end).max().unwrap_or(self.end);
        };
        let crashes = changes.filter(|[(_, old), (_, new)]| old.status != new.status);
        let faults = crashes.map(|[_, (at, _)]| *at).chain(self.cuts.iter().map(|(at, _)| *at));
        let last = faults.fold(last_remark, Time::max);
        // A message that is about to be lost completes its way, because the loss explains the outcome.
        let is_doomed = |it: &&Message| it.sent <= last && it.ending != Ending::Delivered;
        self.messages.iter().filter(is_doomed).map(|it| it.ended).fold(last, Time::max)
    }
}

impl Sheet {
    fn sketches(&self) -> impl Iterator<Item = &Sketch> {
        self.runs.iter().map(|(_, sketch)| sketch)
    }

    /// Returns the time up to which all runs are recorded.
    #[must_use]
    pub fn end(&self) -> Time {
        self.sketches().map(|sketch| sketch.end).min().unwrap_or(Time::ZERO)
    }

    /// Returns the time at which all runs show their outcomes, their notes and any first difference.
    #[must_use]
    pub fn outcome_time(&self) -> Time {
        let outcomes = self.sketches().map(|it| it.outcome.unwrap_or_else(|| it.outcome_time()));
        let differences =
            self.observations.iter().filter_map(|it| Some(it.difference.as_ref()?.at));
        let differences =
            differences.filter(|_| !self.sketches().all(|it| it.ignores_later_difference));
        let notes = self.sketches().flat_map(|it| &it.notes).map(|note| note.at);
        outcomes.chain(differences).chain(notes).max().unwrap_or(Time::ZERO).min(self.end())
    }

    /// Returns the time at which the sequence is complete, which is its last visible event. Nodes
    /// without clients may send messages forever, so their sequence ends with its outcome
    /// and the finding.
    #[must_use]
    pub fn sequence_end(&self) -> Time {
        let end = self.end();
        let last_event = |sketch: &Sketch| {
            // A diagram that chooses its outcome already shows its finding there.
            let finding = self.finding_time.filter(|_| sketch.outcome.is_none());
            let is_shown = |at: &Time| sketch.has_clients() || Some(*at) <= finding;
            let last = sketch.event_times().filter(|at| *at < end).filter(is_shown).max()?;
            Some(sketch.settled(last))
        };
        let last = self.sketches().filter_map(last_event).fold(self.outcome_time(), Time::max);
        let [(_, sketch)] = &self.runs[..] else { return last.min(end) };
        // The last arrows arrive, unless they start more changes, as in a run that never settles.
        let arrivals = sketch.messages.iter().filter(|it| it.sent < last).map(|it| it.ended);
        let settled = sketch.settled(last);
        if arrivals.max() >= Some(settled) { settled } else { last }.min(end)
    }

    /// Returns the start of the sketches, the times of their events up to `end`, and `end`, in order.
    fn times_until(&self, end: Time) -> Vec<Time> {
        let start = self.sketches().map(|sketch| sketch.start).fold(end, Time::min);
        let events = self.sketches().flat_map(Sketch::event_times).chain([start, end]);
        let mut times: Vec<Time> = events.filter(|at| (start..=end).contains(at)).collect();
        machine::sort(&mut times);
        times.dedup();
        times
    }

    /// Returns the stops of the sequence: both ends of the recording, and each visible event.
    pub(crate) fn sequence_stops(&self) -> Vec<Time> {
        self.times_until(self.end())
    }

    /// Returns the stops of the sketch. It shows a message only between two events, so each message
    /// also has a stop near the middle of its way.
    pub(crate) fn sketch_stops(&self) -> Vec<Time> {
        let mut stops = self.sequence_stops();
        for (from, to) in self.sketches().flat_map(|it| &it.messages).flat_map(Message::motions) {
            let quarter = (to - from) / 4;
            let index = stops.partition_point(|at| *at < from + quarter);
            if index > 0 && stops.get(index).is_some_and(|at| *at > to - quarter) {
                stops.insert(index, from + quarter * 2);
            }
        }
        stops
    }

    /// Returns the [pace](crate::Narration::pace) from the start of the sketches to `end`.
    #[must_use]
    pub fn pace(&self, end: Time) -> Vec<(Time, u32)> {
        let mut times = self.times_until(end);
        let start = times[0];
        times.insert(1, end.min(start + Time::us(1)));
        times.dedup();
        let length = |(from, to): (Time, Time)| (to - from).as_us() as f64;
        let messages = || self.sketches().flat_map(|it| &it.messages);
        let shortest = messages().flat_map(Message::motions).map(length).fold(f64::MAX, f64::min);
        // The playing time of the interval that ends at each time, if something moves in it.
        let mut durations: Vec<Option<f64>> = vec![None; times.len()];
        for (message, motion @ (from, to)) in
            messages().flat_map(|it| it.motions().map(move |motion| (it, motion)))
        {
            // The release of a held message with a label is the point of its sketch.
            let is_release =
                !message.label.is_empty() && message.held.is_some_and(|(_, resume)| resume == from);
            let slowness = if is_release { 3.0 } else { (length(motion) / shortest).sqrt().sqrt() };
            let flight_ms = (FLIGHT_MS * slowness).min(FLIGHT_MS_MAX);
            let after = |time| times.partition_point(|at| *at <= time).max(1);
            for index in after(from)..after(to) {
                let ms = flight_ms * length((times[index - 1], times[index])) / length(motion);
                durations[index] = Some(durations[index].map_or(ms, |other| other.max(ms)));
            }
        }
        // The first picture stays for a moment, unless a pause follows anyway.
        if let [_, first, Some(_), ..] = &mut durations[..] {
            *first = Some(3.0 * PAUSE_MS);
        }
        let durations = durations[1..].iter().map(|ms| ms.unwrap_or(PAUSE_MS));
        let total: f64 = durations.clone().sum();
        let scale = (total.clamp(TOTAL_MS.0, TOTAL_MS.1) / total).max(SCALE_MIN);
        let (mut pace, mut elapsed) = (vec![(start, 0)], 0);
        for (at, ms) in times[1..].iter().zip(durations) {
            elapsed += ((ms * scale) as u32).max(1);
            pace.push((*at, elapsed));
        }
        pace
    }
}
