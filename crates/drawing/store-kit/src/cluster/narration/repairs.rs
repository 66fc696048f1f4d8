//! The cues for read repair.

use super::Narrator;
use crate::cluster::record::{EventKind, Notice, StoreEvent};
use crate::cluster::{Purpose, text};
use figure::{Cue, CueKind};
use i18n::tr;
use machine::{NodeId, NodeSet};
use protocols::store::client::Key;

impl Narrator<'_> {
    /// Returns a cue for each read of a script that repairs replicas.
    pub fn read_repairs(&self) -> Vec<Cue> {
        let events = self.report.record.events.iter().take_while(|_| self.is_scripted);
        let repairs = events.filter_map(|event| match event.kind {
            EventKind::Noted(StoreEvent::Routine(Notice {
                kind: CueKind::ReadRepair,
                values: [key, replica],
                ..
            })) => Some(((event.at, event.node, key as Key), NodeId(replica as u8))),
            _ => None,
        });
        let repairs: Vec<_> = repairs.collect();
        let cues = repairs.chunk_by(|(a, _), (b, _)| a == b).map(|of_read| {
            let ((at, node, key), _) = of_read[0];
            let replicas: NodeSet = of_read.iter().map(|(_, replica)| *replica).collect();
            let (name, key, others) = (self.name(node), text::key(key), replicas.without(node));
            let text = if others.is_empty() {
                tr!("Read repair: {name} has updated its own copy of {key} from the replies.")
            } else {
                let others = self.report.group(others);
                tr!("Read repair: {name} sends the newer value of {key} to {others}.")
            };
            let repairs =
                self.key_messages((at, at), &|it| matches!(it.purpose, Purpose::Repair(_)));
            Cue::new(CueKind::ReadRepair, at, text).about(self.actors([node])).showing(repairs)
        });
        cues.collect()
    }
}
