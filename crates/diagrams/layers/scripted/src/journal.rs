//! Reads the record of a scripted run, and words its trace.

use super::{Script, name};
use diagram_kit::record::{EventKind, RunRecord};
use diagram_kit::trace::Wording;
use figure::{Cue, CueKind};
use i18n::tr;
use machine::{Machine, NodeId, Time};
use sim::{InFlightMessage, LossReason, NodeNames};

/// The messages, the faults and the notes of a run.
pub type Journal<S> = RunRecord<<S as Machine>::Msg, <S as Machine>::Note>;

/// Returns the notes up to a time.
pub fn notes<P, N: Clone>(record: &RunRecord<P, N>, now: Time) -> Vec<(Time, NodeId, N)> {
    record.notes_until(now).map(|(at, node, note)| (at, node, note.clone())).collect()
}

/// Returns the time of the last event. A script has no timers.
pub fn last_event<P, N>(record: &RunRecord<P, N>) -> Option<Time> {
    let messages = record.messages.all().iter().map(|it| it.ended.unwrap_or(it.sent));
    messages.chain(record.events.last().map(|event| event.at)).max().or(Some(Time::ZERO))
}

/// Returns a cue for each fault and each lost message up to a time.
pub fn fault_cues<P, N>(record: &RunRecord<P, N>, names: NodeNames, now: Time) -> Vec<Cue> {
    let mut cuts = record.blocked_links.iter().map(|(_, links)| links.any());
    let faults = record.events_until(now).iter().filter_map(|event| {
        let name = name(names, event.node);
        let (kind, text) = match event.kind {
            EventKind::Crashed => (CueKind::Crash, tr!("{name} crashes.")),
            EventKind::Restarted(_) => (CueKind::Restart, tr!("{name} restarts.")),
            EventKind::Paused => (CueKind::Pause, tr!("{name} is paused.")),
            EventKind::Resumed => (CueKind::Resume, tr!("{name} resumes.")),
            EventKind::ConnectivityChanged => match cuts.next()? {
                true => (CueKind::LinksCut, tr!("Some links are cut.").to_owned()),
                false => (CueKind::Heal, tr!("The network is healed.").to_owned()),
            },
            EventKind::Held(_) | EventKind::Released(_) | EventKind::Noted(_) => return None,
        };
        Some(Cue::new(kind, event.at, text))
    });
    let losses = record.messages.ended_during(Time::ZERO, now).filter_map(|message| {
        let name = name(names, message.to);
        let text = match message.loss? {
            LossReason::Down => tr!("A message arrives while {name} is down, and is not received."),
            LossReason::Cut => tr!("A cut link blocks a message to {name}."),
            LossReason::Random | LossReason::Dropped | LossReason::Full | LossReason::Queue => {
                tr!("A message to {name} is lost.")
            }
        };
        Some(Cue::new(CueKind::PacketLost, message.due, text).optional())
    });
    faults.chain(losses).collect()
}

/// The wording of a script's trace.
pub struct ScriptWording(pub NodeNames);

impl<S: Script> Wording<S> for ScriptWording {
    fn names(&self) -> NodeNames {
        self.0
    }

    fn payload(&self, flight: &InFlightMessage<S::Msg>) -> String {
        format!("{:?}", flight.msg)
    }

    fn note(&self, node: NodeId, note: &S::Note) -> Option<String> {
        Some(format!("{}: {note:?}", self.0.name(node)))
    }
}
