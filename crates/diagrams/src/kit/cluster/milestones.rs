//! The events of a store's run for which the steps of a script wait.

use super::config::Run;
use super::record::EventKind;
use super::store::ObservableStore;
use figure::{Milestone, MilestoneId, MilestoneResult};
use machine::Time;
use protocols::store::client::{ClientNote, Outcome};

/// Returns the responses, the elections, the grants of leases and the ends of pauses up to `now`.
pub fn milestones<S: ObservableStore>(run: &Run<S>, now: Time) -> Vec<Milestone> {
    let record = &run.record().record;
    let servers = run.setup().machine.workload.servers;
    let mut milestones = Vec::new();
    for &(at, note) in &record.history {
        let ClientNote::Returned(id, outcome) = note else { continue };
        let result = match outcome {
            Outcome::Written => MilestoneResult::Done,
            Outcome::Read(value, _) => MilestoneResult::Read(value.into()),
            Outcome::Refused => MilestoneResult::Refused,
            Outcome::Unknown => MilestoneResult::TimedOut,
        };
        let id = MilestoneId::Response(id.client.0 - servers, id.number);
        milestones.push(Milestone { id, at, result });
    }
    let (mut elections, mut resumes) = (0.., 0..);
    for event in &record.events {
        let id = match event.kind {
            EventKind::BecameLeader(_) => elections.next().map(MilestoneId::Election),
            EventKind::Resumed => resumes.next().map(MilestoneId::Resume),
            _ => None,
        };
        milestones.extend(id.map(|id| Milestone {
            id,
            at: event.at,
            result: MilestoneResult::Done,
        }));
    }
    for (index, evidence) in record.evidence_at(now).evidence.iter().enumerate() {
        milestones.push(Milestone {
            id: MilestoneId::Grant(index),
            at: evidence.granted_at,
            result: MilestoneResult::Done,
        });
    }
    milestones.retain(|milestone| milestone.at <= now);
    milestones
}
