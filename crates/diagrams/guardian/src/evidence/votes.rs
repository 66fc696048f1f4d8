//! The evidence in PBFT: the votes that each honest replica has for one value in one view.

use super::{Act, Attempt, Attempts, Ending, Piece};
use crate::config::byzantine;
use crate::params::Params;
use machine::Time;
use protocols::byzantine::{max_faulty, quorum};
use store_kit::cluster::{Phase, Purpose, Record, StoreEvent};

/// Returns the tallies of the votes in the log of messages, and the decisions.
pub fn attempts(params: &Params, record: &Record) -> Vec<Attempt> {
    // Each step has its time, its replica, a value, and a vote unless it is a decision.
    let mut steps = Vec::new();
    for message in record.messages.all() {
        if let Purpose::Agreement(phase @ (Phase::Commit(_) | Phase::Decided), value) =
            message.purpose
        {
            let vote = Some((phase, message.from));
            steps.extend((phase != Phase::Decided).then_some((
                message.sent,
                message.from,
                value,
                vote,
            )));
            steps.extend(message.arrival().map(|at| (at, message.to, value, vote)));
        }
    }
    steps.extend(record.notes_until(Time::MAX).filter_map(|(at, node, note)| match *note {
        StoreEvent::Decided(value) => Some((at, node, value, None)),
        _ => None,
    }));
    machine::sort_by_key(&mut steps, |(at, ..)| *at);
    let (replicas, mut ignored) = (params.replicas as usize, byzantine(params));
    let (mut attempts, mut tallies) = (Attempts::default(), Vec::new());
    for (at, node, value, vote) in steps {
        attempts.now = at;
        match vote {
            _ if ignored.contains(node) => {}
            Some((phase, voter)) => {
                let known = tallies.iter().rfind(|(topic, _)| *topic == (node, value, phase));
                let index = known.map_or(attempts.list.len(), |(_, index)| *index);
                if known.is_none() {
                    // One of f + 1 reports of a decision is honest.
                    let is_report = phase == Phase::Decided;
                    let needed =
                        if is_report { max_faulty(replicas) + 1 } else { quorum(replicas) };
                    attempts.begin(node, Act::Decide, needed);
                    tallies.push(((node, value, phase), index));
                }
                attempts.list[index].add(Piece::reply(at, voter));
            }
            None => {
                let own = tallies.iter().rev().filter(|(it, _)| (it.0, it.1) == (node, value));
                let own = own.map(|(_, index)| &attempts.list[*index]);
                let best = own.max_by_key(|it| (!it.lacks_evidence(at), it.pieces.len()));
                let Some((needed, mut votes)) = best.map(|it| (it.needed, it.pieces.clone()))
                else {
                    continue;
                };
                // Votes that arrive together are handled one by one, so the last may be too late.
                let enough = if params.on { needed } else { needed.min(params.quorum as usize) };
                while votes.len() > enough
                    && let Some(late) =
                        votes.iter().rposition(|it| it.at == at && it.source != node.0)
                {
                    votes.remove(late);
                }
                ignored.insert(node);
                let decision = attempts.begin(node, Act::Decide, needed);
                (decision.pieces, decision.result) = (votes, value.into());
                decision.end = Some((at, Ending::Taken));
            }
        }
    }
    attempts.list
}
