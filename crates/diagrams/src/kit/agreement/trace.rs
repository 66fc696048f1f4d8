//! The complete event trace of a consensus run. It is used only for export and is not compiled into
//! a diagram's page.

use super::{Shown, Story, What};
use crate::kit::parts::words as common;
use figure::{TraceEvent, TraceKind};
use machine::{NodeId, Time};
use sim::{Flight, Happening, Names, Observer};

/// An observer that converts each simulator event to a trace event.
pub struct Tracer<'a, P: Shown> {
    /// The source of the event descriptions.
    pub story: Story<'a, P>,
    /// The names of the processes.
    pub names: Names,
    /// The callback that receives each trace event.
    pub each: &'a mut dyn FnMut(&TraceEvent),
}

impl<P: Shown> Tracer<'_, P> {
    /// What happened to a process, as the narration has it.
    fn of_process(&mut self, at: Time, kind: TraceKind, (node, what): (NodeId, &What)) {
        (self.each)(&TraceEvent::new(
            at,
            kind,
            Some(node.to_string()),
            self.story.what(node, what),
        ));
    }

    fn of_message(&mut self, at: Time, kind: TraceKind, (verb, flight): (&str, &Flight<P::Msg>)) {
        (self.each)(&TraceEvent::of_message(at, kind, (verb, flight)));
    }
}

impl<P: Shown> Observer<P> for Tracer<'_, P> {
    fn see(&mut self, at: Time, what: &Happening<'_, P>) {
        match what {
            Happening::Sent(flight) => self.of_message(at, TraceKind::Sent, ("sent", flight)),
            Happening::Arrived(flight) => {
                self.of_message(at, TraceKind::Arrived, ("arrived", flight));
            }
            Happening::Lost(flight, _) => self.of_message(at, TraceKind::Lost, ("lost", flight)),
            Happening::TimedOut(node, _, set) => {
                (self.each)(&TraceEvent::timeout(at, node.to_string(), *set));
            }
            Happening::Noted(node, note) => {
                self.of_process(at, TraceKind::Server, (*node, &What::Noted(**note)));
            }
            Happening::Crashed(node) => {
                self.of_process(at, TraceKind::Crash, (*node, &What::Crashed));
            }
            Happening::Restarted(node, _) => {
                self.of_process(at, TraceKind::Restart, (*node, &What::Restarted));
            }
            Happening::Missed(what) => {
                let text = format!("not possible then: {}", common::intervention(self.names, what));
                (self.each)(&TraceEvent::new(at, TraceKind::Impossible, None, text));
            }
            // Nobody is paused here, and no link is cut.
            Happening::Paused(_) | Happening::Resumed(_) | Happening::Rewired(_) => {}
        }
    }
}
