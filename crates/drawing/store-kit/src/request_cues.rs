//! Cues about requests, for diagrams that explain the responses in their own words.

use crate::cluster::text::assignment;
use crate::cluster::{ClientOperation, ClusterReport, Narrator};
use diagram_kit::parts::text::key;
use figure::{Cue, CueKind};
use i18n::tr;
use protocols::store::client::Op;

/// Returns a short cue that lasts from a request until its response.
pub fn request(report: &ClusterReport<'_>, operation: &ClientOperation) -> Cue {
    let client = report.name(operation.id.client);
    let home = report.name(report.receiver(operation));
    let (kind, text) = match operation.op {
        Op::Read(name) => (CueKind::Read, tr!("{client} asks {home} for {key}.", key = key(name))),
        Op::Write(name, value) => {
            (CueKind::Write, tr!("{client} writes {value}.", value = assignment(name, value)))
        }
    };
    Cue::new(kind, operation.invoked, text).until(operation.ended.unwrap_or(operation.invoked))
}

/// Returns the requests that the reader or a script has made.
pub fn requested<'a>(
    narrator: &Narrator<'_>,
    report: &'a ClusterReport<'_>,
) -> Vec<&'a ClientOperation> {
    report.operations().iter().filter(|operation| narrator.is_requested(operation)).collect()
}

/// Returns the cues for the failures and stale reads of the steady traffic.
pub fn steady_traffic(narrator: &Narrator<'_>, requested: &[&ClientOperation]) -> Vec<Cue> {
    let mut cues = narrator.requests();
    cues.retain(|cue| {
        requested
            .iter()
            .all(|operation| operation.invoked != cue.at && operation.ended != Some(cue.at))
    });
    cues
}
