//! The wording of a measured run's trace. Like the picture, it has only the selected kind of evidence.

use crate::log::{Change, Detector};
use crate::params::EvidenceKind;
use diagram_kit::facts;
use diagram_kit::trace::{Wording, usual_text};
use figure::{TraceEvent, TraceKind};
use machine::{NodeId, Time};
use protocols::detector::attestation::SUBJECT;
use sim::{InFlightMessage, NodeNames, SimEvent};

/// Returns the change that a note or a timeout brings about, with its node.
fn change<M: Detector>(kind: EvidenceKind, event: &SimEvent<'_, M>) -> Option<(NodeId, Change)> {
    let mut last = None;
    if matches!(event, SimEvent::Noted(..) | SimEvent::TimedOut(..)) {
        // A timeout first reports the changes at the time when its timer was set.
        M::changes(kind, Time::ZERO, event, &mut |_, node, change| last = Some((node, change)));
    }
    last
}

impl<M: Detector> Wording<M> for EvidenceKind {
    /// Every process of a measured run is a server.
    fn names(&self) -> NodeNames {
        NodeNames { servers: u8::MAX, nodes: u8::MAX }
    }

    fn payload(&self, flight: &InFlightMessage<M::Msg>) -> String {
        let purpose = M::purpose(*self, flight.from, &flight.msg);
        purpose.map_or_default(|purpose| format!("{purpose:?}").to_lowercase())
    }

    fn note(&self, node: NodeId, note: &M::Note) -> Option<String> {
        self.text(&SimEvent::<M>::Noted(node, note))
    }

    fn text(&self, event: &SimEvent<'_, M>) -> Option<String> {
        if !matches!(event, SimEvent::Noted(..) | SimEvent::TimedOut(..)) {
            return usual_text(self, event).filter(|text| !text.is_empty());
        }
        let (node, change) = change(*self, event)?;
        Some(match change {
            Change::Renewed(holder) => format!("{node} grants {holder} the lease"),
            Change::Expired => format!("the lease expires at {node}"),
            Change::Holds(true) => format!("{node} relies on the lease"),
            Change::Holds(false) => format!("{node} stops relying on the lease"),
            Change::Suspects(true) => format!("{node} suspects {SUBJECT}"),
            Change::Suspects(false) => format!("{node} trusts {SUBJECT}"),
        })
    }

    fn with_facts(&self, mut traced: TraceEvent, event: &SimEvent<'_, M>) -> TraceEvent {
        let Some((_, Change::Suspects(suspects))) = change(*self, event) else { return traced };
        traced.kind = if suspects { TraceKind::Suspected } else { TraceKind::Trusted };
        traced.with_details([facts::suspicion(suspects, SUBJECT)])
    }
}
