//! The events of a store's run for which the steps of a script wait.

use super::config::{Run, latency};
use super::record::{EventKind, StoreEvent};
use super::store::ObservableStore;
use consistency::analysis::evidence::ActionKind;
use figure::{Milestone, MilestoneId, MilestoneResult};
use machine::Time;
use protocols::store::client::{ClientNote, Outcome};

/// Returns the outcome of a request as the result of its milestone.
pub fn result(outcome: Outcome) -> MilestoneResult {
    match outcome {
        Outcome::Written => MilestoneResult::Done,
        Outcome::Read(value, _) => MilestoneResult::Read(value.into()),
        Outcome::Refused => MilestoneResult::Refused,
        Outcome::Unknown => MilestoneResult::TimedOut,
    }
}

/// Returns the responses, the elections, the lease holders' loads and the ends of pauses up to `now`.
pub fn milestones<S: ObservableStore>(run: &Run<S>, now: Time) -> Vec<Milestone> {
    let record = &run.record().record;
    let servers = run.setup().machine.workload.servers;
    let mut milestones = Vec::new();
    for &(at, note) in &record.history {
        let ClientNote::Returned(id, outcome) = note else { continue };
        let id = MilestoneId::Response(id.client.0 - servers, id.number);
        milestones.push(Milestone { id, at, result: result(outcome) });
    }
    let (mut elections, mut resumes) = (0.., 0..);
    for event in &record.events {
        let id = match event.kind {
            EventKind::Noted(StoreEvent::BecameLeader(_)) => {
                elections.next().map(MilestoneId::Election)
            }
            EventKind::Resumed => resumes.next().map(MilestoneId::Resume),
            _ => None,
        };
        milestones.extend(id.map(|id| Milestone {
            id,
            at: event.at,
            result: MilestoneResult::Done,
        }));
    }
    let ledger = record.evidence_at(now);
    let loads = ledger.actions.iter().filter(|action| action.act.kind == ActionKind::Load);
    for load in loads {
        // The holder is ready when the storage's answer has arrived.
        let (id, at) = (MilestoneId::Load(load.evidence), load.at + latency(run));
        // A holder repeats its request until it gets an answer.
        if milestones.iter().any(|known| known.id == id) {
            continue;
        }
        milestones.push(Milestone { id, at, result: MilestoneResult::Done });
    }
    milestones.retain(|milestone| milestone.at <= now);
    milestones
}
