//! Finds by experiment the step that a mechanism would have prevented.
//!
//! The run is repeated with the mechanism enabled after different numbers of events. Bisection
//! finds an event such that the run is correct if the mechanism is enabled just before it, and
//! incorrect if it is enabled just after.

use super::config::{Store, StoreNote, cluster_config};
use super::params::Params;
use super::probe::{EVENTS_MAX, Event, Probe};
use diagram_kit::parts::text::name;
use i18n::tr;
use machine::{NodeId, Time};
use protocols::store::client::Note;
use protocols::store::raft::{self, AdminNote};
use sim::{InFlightMessage, Input, NodeNames, SimEvent};
use store_kit::cluster::{self, EventKind, StoreEvent, text};

/// The state of a bisection.
#[derive(Default)]
pub struct Bisection {
    /// The highest event count at which enabling the mechanism is known to keep the run correct.
    in_time: Option<u64>,
    /// The lowest event count at which enabling the mechanism is known to be too late.
    too_late: Option<u64>,
    /// The time and description of the last event before enabling the mechanism is too late.
    step: (Time, String),
}

impl Bisection {
    /// Returns the time and description of the prevented step. Returns `None` during the bisection,
    /// or if the run is correct without the mechanism or incorrect with it.
    pub fn step(&self) -> Option<&(Time, String)> {
        (self.too_late? - self.in_time? == 1).then_some(&self.step)
    }

    /// Returns the event count at which the next run enables the mechanism, or `None` if the
    /// bisection has finished.
    pub fn next_trial(&self) -> Option<u64> {
        match (self.in_time, self.too_late) {
            // The first two runs test the extremes: never enabled, and enabled from the start.
            (None, None) => Some(EVENTS_MAX),
            (None, Some(1..)) => Some(0),
            (Some(early), Some(late)) if late - early > 1 => Some(early.midpoint(late)),
            _ => None,
        }
    }

    /// Executes one more run. Returns false if the bisection has finished.
    pub fn work(&mut self, params: &Params, inputs: &[Input]) -> bool {
        let Some(enable_after) = self.next_trial() else { return false };
        let mut probe = Probe::new(&Params { on: false, ..params.clone() }, inputs.to_vec());
        let guarded = Params { on: true, ..params.clone() };
        let guarded = cluster_config(&guarded);
        // Runs without the mechanism, and stops one event early in order to describe that event.
        while probe.world.events() + 1 < enable_after && probe.step(&mut |_| {}) {}
        let mut description = None;
        if enable_after > 0 {
            probe.step(&mut |event| match event {
                // A request can share its step with other interventions.
                SimEvent::Noted(
                    node,
                    Note::Server(StoreNote::Raft(raft::Note::Admin(note @ AdminNote::Started(_)))),
                ) => {
                    description = Some(text::describe_event(
                        guarded.names(),
                        *node,
                        &EventKind::Noted(StoreEvent::Admin(*note)),
                    ));
                }
                _ => _ = description.get_or_insert_with(|| describe_event(guarded.names(), event)),
            });
        }
        let step = (probe.world.now(), description.unwrap_or_default());
        // Enables the mechanism in the middle of the run. The processes keep their state.
        probe.setup.machine.server = guarded.server;
        match probe.finish() {
            Some(_) => (self.too_late, self.step) = (Some(enable_after), step),
            None => self.in_time = Some(enable_after),
        }
        true
    }
}

/// Describes the event that triggers a step.
fn describe_event(names: NodeNames, event: &Event<'_>) -> String {
    let name = |node: NodeId| name(names, node);
    let logged = |node, kind| text::describe_event(names, node, &kind);
    match *event {
        SimEvent::Arrived(flight) => tr!(
            "{name} handles \"{message}\" from {sender}",
            name = name(flight.to),
            message = cluster::message::<Store>(&flight.msg),
            sender = name(flight.from),
        ),
        SimEvent::Crashed(node) => {
            tr!("{name} crashes and loses the state that is not on disk", name = name(node))
        }
        SimEvent::Resumed(node) => {
            tr!("{name} resumes and handles its queued events", name = name(node))
        }
        SimEvent::TimedOut(node, ..) => tr!("{name} handles a timeout", name = name(node)),
        SimEvent::Restarted(node, wiped) => logged(node, EventKind::Restarted(wiped)),
        SimEvent::Paused(node) => logged(node, EventKind::Paused),
        SimEvent::Sent(&InFlightMessage { from: node, .. }) | SimEvent::Noted(node, _) => {
            tr!("{name} takes a step", name = name(node))
        }
        SimEvent::Lost(..) => tr!("a message is lost").to_owned(),
        SimEvent::ConnectivityChanged(_)
        | SimEvent::HoldChanged { .. }
        | SimEvent::Held(_)
        | SimEvent::Released(_) => tr!("the network changes").to_owned(),
        SimEvent::Ineffective(_) => tr!("an intervention is applied").to_owned(),
    }
}
