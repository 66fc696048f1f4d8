//! The cues for partitions, heals, crashes, restarts and pauses.

use super::Narrator;
use crate::cluster::record::{Connectivity, EventKind, OneWay, RecordedEvent};
use crate::cluster::{LoggedMessage, Purpose, text};
use figure::{Cue, CueKind, KeyMessage};
use i18n::tr;
use machine::{NodeSet, Time};

impl Narrator<'_> {
    /// Returns the cues for partitions, heals, crashes, restarts, pauses and holds.
    pub fn faults(&self) -> Vec<Cue> {
        let (record, mut cues) = (self.report.record, Vec::new());
        let mut before = &record.connectivity_changes[0];
        for change in &record.connectivity_changes[1..] {
            // Of several changes at one time, only the result is narrated.
            let after = record.connectivity_at(change.at);
            if (before.is_partitioned, &before.components, before.one_way)
                != (after.is_partitioned, &after.components, after.one_way)
            {
                cues.push(self.network_change(after).about(self.all_servers()));
            }
            before = after;
        }
        let servers = NodeSet::first(self.report.servers());
        // A minority can agree with itself, and still lack the acknowledged writes.
        let has_majority = |at| 2 * servers.minus(record.down_at(at)).len() > servers.len();
        for &(healed, converged) in &record.heals {
            if let Some(at) = converged
                && !record.connectivity_at(healed).is_partitioned
                && self.report.has_acknowledged_write(healed)
                && has_majority(at)
            {
                let text = if self.report.has_key_owners {
                    tr!(
                        "The running replicas that own a key have its writes from before the heal. \
                         Other replicas may lack them."
                    )
                } else {
                    tr!("The running replicas have caught up.")
                };
                cues.push(
                    Cue::new(CueKind::Converged, at.max(healed), text)
                        .about(self.all_servers())
                        .outcome(),
                );
            }
        }
        cues.extend(record.events.iter().filter_map(|event| self.process_fault(event)));
        cues.extend(diagram_kit::holds::cues(self.report.names, self.inputs, self.report.now));
        cues
    }

    /// Returns the messages that first bring a value to each replica after the heal at `healed`.
    fn missed_values(&self, healed: Time) -> Vec<KeyMessage> {
        let record = self.report.record;
        let Some(&(_, Some(converged))) = record.heals.iter().find(|(at, _)| *at == healed) else {
            return Vec::new();
        };
        let mut receivers = NodeSet::default();
        let sent = record.messages.sent_during(healed, converged).iter().filter(|it| {
            matches!(it.purpose, Purpose::Copy(_) | Purpose::Handoff(_) | Purpose::Repair(_))
                && it.loss.is_none()
        });
        sent.filter(|it| receivers.insert(it.to)).filter_map(LoggedMessage::key_message).collect()
    }

    fn network_change(&self, network: &Connectivity) -> Cue {
        let list = |servers| text::list(self.report.names, servers);
        let cue = |kind, text: &str, name| Cue::new(kind, network.at, text).named(name);
        let (partition, link_down) = (tr!("partition"), tr!("link down"));
        match (network.one_way, &network.components[..]) {
            _ if !network.is_partitioned => {
                let missed = self.missed_values(network.at);
                let text = if missed.is_empty() || self.report.record.initial_write.is_none() {
                    tr!("The partition heals.")
                } else {
                    tr!("The partition heals, and the missing copies are sent again.")
                };
                cue(CueKind::Heal, text, tr!("healed")).showing(missed)
            }
            (Some(OneWay::Only(from, to)), _) => {
                let text = tr!(
                    "A one-way partition blocks messages from {from} to {to}. The other direction \
                     still works.",
                    from = list(from),
                    to = list(to),
                );
                cue(CueKind::OneWayPartition, &text, partition)
            }
            (Some(OneWay::Mixed), _) => {
                let text = tr!("Some links are down, and some of them in only one direction.");
                cue(CueKind::OneWayPartition, text, link_down)
            }
            (None, &[_]) => cue(CueKind::LinksDown, tr!("Some links are down."), link_down),
            (None, &[larger, smaller]) => {
                let (larger, smaller) = (list(larger), list(smaller));
                cue(
                    CueKind::Partition,
                    &tr!("A partition separates {smaller} from {larger}."),
                    partition,
                )
            }
            (None, sides) => {
                let groups = text::groups(self.report.names, sides);
                cue(
                    CueKind::Partition,
                    &tr!("A partition separates these groups: {groups}."),
                    partition,
                )
            }
        }
    }

    /// Returns the label of simultaneous faults of one kind, which share a mark on the playback bar.
    fn shared_label(&self, event: &RecordedEvent) -> Option<String> {
        let events = self.report.record.events_at(event.at);
        let count = events.iter().filter(|it| it.kind == event.kind).count();
        Some(match event.kind {
            _ if count < 2 => return None,
            EventKind::Crashed => tr!("{count} node crashes" | "{count} nodes crash" % count),
            EventKind::Restarted(_) => {
                tr!("{count} node restarts" | "{count} nodes restart" % count)
            }
            EventKind::Paused => tr!("{count} node pauses" | "{count} nodes pause" % count),
            EventKind::Resumed => tr!("{count} node resumes" | "{count} nodes resume" % count),
            _ => return None,
        })
    }

    fn process_fault(&self, event: &RecordedEvent) -> Option<Cue> {
        let name = self.name(event.node);
        let cue = |kind, text: String, label: String| {
            Cue::new(kind, event.at, text)
                .about(self.actors([event.node]))
                .named(self.shared_label(event).unwrap_or(label))
        };
        Some(match event.kind {
            EventKind::Crashed if self.report.leader_before(event.at) == Some(event.node) => {
                cue(CueKind::Crash, tr!("Leader {name} crashes."), tr!("{name} crashes"))
            }
            EventKind::Crashed => {
                cue(CueKind::Crash, tr!("{name} crashes."), tr!("{name} crashes"))
            }
            EventKind::Restarted(false) => {
                cue(CueKind::Restart, tr!("{name} restarts from its disk."), tr!("{name} restarts"))
            }
            EventKind::Restarted(true) => cue(
                CueKind::Restart,
                tr!("{name} restarts with an empty disk."),
                tr!("{name} restarts"),
            ),
            EventKind::Paused => cue(
                CueKind::Pause,
                tr!("{name} pauses, and its messages wait."),
                tr!("{name} pauses"),
            ),
            EventKind::Resumed => {
                cue(CueKind::Resume, tr!("{name} resumes."), tr!("{name} resumes"))
            }
            _ => return None,
        })
    }
}
