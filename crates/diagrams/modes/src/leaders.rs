//! The leaders of the CP store, and the changes of leader that an operator forces.

use figure::{Cue, CueKind};
use machine::{NodeId, Time};
use protocols::store::raft::AdminNote;
use store_kit::cluster::{ClusterReport, EventKind, Narrator, StoreEvent};

/// The period in which one replica is the newest leader.
#[derive(Clone, Copy)]
pub struct Tenure {
    pub leader: NodeId,
    pub term: u32,
    pub start: Time,
    /// The time at which the leader stopped or was succeeded, if that has happened.
    pub end: Option<Time>,
    /// The target of the leader's transfer, and the time of the request, unless it was aborted.
    transfer: Option<(NodeId, Time)>,
}

/// Returns the tenures up to the time of the report.
pub fn tenures(report: &ClusterReport<'_>) -> Vec<Tenure> {
    let mut all: Vec<Tenure> = Vec::new();
    for event in report.record.events.iter().take_while(|it| it.at <= report.now) {
        let (at, node) = (event.at, event.node);
        match (&event.kind, all.last_mut().filter(|it| it.end.is_none())) {
            (&EventKind::Noted(StoreEvent::BecameLeader(term)), current) => {
                if let Some(current) = current {
                    current.end = Some(at);
                }
                all.push(Tenure { leader: node, term, start: at, end: None, transfer: None });
            }
            (kind, Some(current)) if current.leader == node => match kind {
                EventKind::Noted(StoreEvent::Admin(AdminNote::Started(it))) => {
                    current.transfer = Some((it.server, at));
                }
                EventKind::Noted(StoreEvent::Admin(AdminNote::TransferAborted(_))) => {
                    current.transfer = None;
                }
                EventKind::Crashed
                | EventKind::Noted(StoreEvent::SteppedDown | StoreEvent::Deposed(..)) => {
                    current.end = Some(at);
                }
                _ => {}
            },
            _ => {}
        }
    }
    all
}

/// A change of leader that was requested at the time `asked`.
#[derive(Clone, Copy)]
pub struct Transfer {
    pub asked: Time,
    pub old: Tenure,
    pub new: Tenure,
}

/// Returns the transfers whose target has won the next term.
pub fn transfers(report: &ClusterReport<'_>) -> Vec<Transfer> {
    let completed = |&[old, new]: &[Tenure; 2]| {
        let (target, asked) = old.transfer?;
        (new.leader == target && new.term == old.term + 1).then_some(Transfer { asked, old, new })
    };
    tenures(report).array_windows().filter_map(completed).collect()
}

/// Returns the cues for the requested transfers, and for the elections that complete them.
pub fn cues(narrator: &Narrator<'_>, report: &ClusterReport<'_>) -> Vec<Cue> {
    let transfers = transfers(report);
    let requests = narrator.notes().into_iter().filter(|cue| cue.kind == CueKind::Administration);
    let victories = narrator.elections().into_iter().filter(|cue| {
        cue.kind == CueKind::Elected && transfers.iter().any(|it| it.new.start == cue.at)
    });
    requests.map(|cue| Cue { is_optional: false, ..cue }).chain(victories).collect()
}
