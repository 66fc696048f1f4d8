//! The complete trace of a run: for what is written out, and not compiled into the page.

use super::{Shown, Story, What};
use crate::kit::parts::words as common;
use figure::{TraceEvent, TraceKind};
use machine::{NodeId, Time};
use sim::{Flight, Happening, Names, Observer};

/// Tells every event.
pub struct Tracer<'a, P: Shown> {
    /// The run, in words.
    pub story: Story<'a, P>,
    /// How processes are called.
    pub names: Names,
    /// Takes each event.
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
