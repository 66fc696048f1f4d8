//! The record of a scripted run, and its trace.

use super::{Notes, name};
use figure::{Cue, CueKind};
use i18n::tr;
use machine::{Machine, NodeId, Time};
use sim::{NodeNames, Observer, Recorder, SimEvent};

/// The notes and the faults of a run.
pub struct Journal<N> {
    notes: Vec<(Time, NodeId, N)>,
    faults: Vec<(Time, CueKind, NodeId)>,
    pub last_event: Time,
}

impl<N> Journal<N> {
    pub fn new() -> Self {
        Self { notes: Vec::new(), faults: Vec::new(), last_event: Time::ZERO }
    }

    /// Returns the notes up to a time.
    pub fn notes(&self, now: Time) -> &Notes<N> {
        &self.notes[..self.notes.partition_point(|(at, ..)| *at <= now)]
    }

    pub fn fault_cues(&self, names: NodeNames) -> impl Iterator<Item = Cue> {
        self.faults.iter().map(move |&(at, kind, node)| {
            let name = name(names, node);
            let text = match kind {
                CueKind::Crash => tr!("{name} crashes."),
                CueKind::Restart => tr!("{name} restarts."),
                CueKind::Pause => tr!("{name} is paused."),
                CueKind::Resume => tr!("{name} resumes."),
                CueKind::LinksCut => tr!("Some links are cut.").to_owned(),
                CueKind::Heal => tr!("The network is healed.").to_owned(),
                _ => return Cue::new(kind, at, tr!("A message to {name} is lost.")).optional(),
            };
            Cue::new(kind, at, text)
        })
    }
}

impl<M: Machine> Observer<M> for Journal<M::Note> {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, M>) {
        self.last_event = at;
        let (kind, node) = match *event {
            SimEvent::Noted(node, note) => return self.notes.push((at, node, note.clone())),
            SimEvent::Crashed(node) => (CueKind::Crash, node),
            SimEvent::Restarted(node, _) => (CueKind::Restart, node),
            SimEvent::Paused(node) => (CueKind::Pause, node),
            SimEvent::Resumed(node) => (CueKind::Resume, node),
            SimEvent::Lost(flight, _) => (CueKind::PacketLost, flight.to),
            // These two sentences name no process.
            SimEvent::ConnectivityChanged(cut) if cut.any() => (CueKind::LinksCut, NodeId(0)),
            SimEvent::ConnectivityChanged(_) => (CueKind::Heal, NodeId(0)),
            _ => return,
        };
        self.faults.push((at, kind, node));
    }
}

impl<M: Machine> Recorder<M> for Journal<M::Note> {
    type Position = (usize, usize, Time);

    fn position(&self) -> Self::Position {
        (self.notes.len(), self.faults.len(), self.last_event)
    }

    fn rewind_to(&mut self, &(notes, faults, last_event): &Self::Position) {
        self.notes.truncate(notes);
        self.faults.truncate(faults);
        self.last_event = last_event;
    }
}

/// An observer that passes each event to a callback, as a trace event.
pub struct Tracer<'a>(pub NodeNames, pub &'a mut dyn FnMut(&figure::TraceEvent));

impl<S: super::Script> Observer<S> for Tracer<'_> {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, S>) {
        use diagram_kit::{facts, parts::text::intervention_in_trace, trace};
        let (names, mut fact) = (self.0, None);
        let name = |node| names.name(node);
        let text = match *event {
            SimEvent::Sent(it) | SimEvent::Arrived(it) | SimEvent::Lost(it, _) => {
                format!("{:?}", it.msg)
            }
            SimEvent::Noted(node, note) => format!("{}: {note:?}", name(node)),
            SimEvent::TimedOut(node, ..) => format!("timeout {}", name(node)),
            SimEvent::Crashed(node) => format!("{} crashes", name(node)),
            SimEvent::Restarted(node, _) => format!("{} restarts", name(node)),
            SimEvent::Paused(node) => format!("{} is paused", name(node)),
            SimEvent::Resumed(node) => format!("{} resumes", name(node)),
            SimEvent::Ineffective(it) => {
                format!("not possible then: {}", intervention_in_trace(names, it))
            }
            SimEvent::ConnectivityChanged(cut) => {
                fact = Some(facts::network(names, cut));
                format!("the network is {}", if cut.any() { "partitioned" } else { "healed" })
            }
            SimEvent::HoldChanged { .. } => String::new(),
            SimEvent::Held(_) | SimEvent::Released(_) => return,
        };
        (self.1)(&trace::convert(at, event, text, &name).with_details(fact));
    }
}
