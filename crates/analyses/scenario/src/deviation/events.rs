//! Names an expected event that a run misses, or has at another time or in another way.

use super::only_later;
use crate::compiled::Occurrence;
use figure::names::{node, value};
use figure::stepper::Protocol;
use figure::{Fact, FactKind, sentences};
use i18n::tr;
use std::cmp::Ordering;

/// The sentence for an event that is missing, and the sentence for one that happens.
type Wording = [String; 2];

/// Returns the sentences about an `expected` event. `run` has the events of its kind.
pub fn describe(expected: &Fact, run: &Occurrence, protocol: Protocol) -> Option<String> {
    let [missing, present] = wording(expected, protocol)?;
    // The sentences leave out details such as the term, so an event may differ only in those.
    let has_same_words = |it: &&Fact| wording(it, protocol).is_some_and(|[it, _]| it == missing);
    let difference = match (run.shift, run.of_kind.iter().find(has_same_words)) {
        (Ordering::Greater, _) => only_later(),
        (Ordering::Less, _) => tr!("That happens earlier."),
        (Ordering::Equal, None) => return Some(missing),
        (Ordering::Equal, Some(similar)) => {
            let mut fields = expected.fields.iter();
            match fields.find(|(name, it)| similar.field(name) != Some(it)).map(|it| it.0) {
                Some("term") => tr!("That happens in another term."),
                Some("token") => tr!("That happens with another token."),
                Some("ballot" | "number" | "promised") => tr!("That happens in another ballot."),
                _ => tr!("That happens in another way."),
            }
        }
    };
    Some(sentences(&present, difference))
}

/// Returns `None` for a kind of event that no scenario has.
fn wording(fact: &Fact, protocol: Protocol) -> Option<Wording> {
    let name = &process(fact, "node");
    let own = match protocol {
        Protocol::Store => {
            request(fact, name).or_else(|| election(fact, name)).or_else(|| storage(fact, name))
        }
        Protocol::Paxos => paxos(fact, name),
        Protocol::TwoPhaseCommit => commit(fact, name),
    };
    own.or_else(|| fault(fact, name))
}

fn process(fact: &Fact, field: &str) -> String {
    node::marked(fact.field(field).unwrap_or_default())
}

fn value_of(fact: &Fact) -> String {
    value::marked(fact.field("value").unwrap_or_default())
}

fn fault(fact: &Fact, name: &str) -> Option<Wording> {
    let [from, to, peer] = ["from", "to", "peer"].map(|it| process(fact, it));
    Some(match fact.kind {
        FactKind::Crash => [tr!("{name} does not crash."), tr!("{name} crashes.")],
        FactKind::Restart => [tr!("{name} does not restart."), tr!("{name} restarts.")],
        FactKind::Pause => [tr!("{name} does not pause."), tr!("{name} pauses.")],
        FactKind::Resume => [tr!("{name} does not resume."), tr!("{name} resumes.")],
        FactKind::Timeout => {
            [tr!("No timer of {name} expires."), tr!("A timer of {name} expires.")]
        }
        FactKind::Partition => {
            [tr!("The network is not partitioned."), tr!("The network is partitioned.")]
                .map(str::to_owned)
        }
        FactKind::Heal => {
            [tr!("The network does not heal."), tr!("The network heals.")].map(str::to_owned)
        }
        FactKind::Sent => {
            [tr!("{from} sends no message to {to}."), tr!("{from} sends a message to {to}.")]
        }
        FactKind::Arrived => [
            tr!("{to} receives no message from {from}."),
            tr!("{to} receives a message from {from}."),
        ],
        FactKind::Lost => [
            tr!("No message from {from} to {to} is lost."),
            tr!("A message from {from} to {to} is lost."),
        ],
        FactKind::Suspected => {
            [tr!("{name} does not suspect {peer}."), tr!("{name} suspects {peer}.")]
        }
        FactKind::Trusted => {
            [tr!("{name} does not trust {peer} again."), tr!("{name} trusts {peer} again.")]
        }
        _ => return None,
    })
}

fn request(fact: &Fact, client: &str) -> Option<Wording> {
    let value = value_of(fact);
    Some(match (fact.kind, fact.field("value")) {
        (FactKind::ReadStart, _) => {
            [tr!("{client} starts no read."), tr!("{client} starts a read.")]
        }
        (FactKind::WriteStart, _) => {
            [tr!("{client} does not write {value}."), tr!("{client} writes {value}.")]
        }
        (FactKind::Read, None) => [
            tr!("{client} does not read conflicting values."),
            tr!("{client} reads several conflicting values."),
        ],
        (FactKind::Read, Some("none")) => {
            [tr!("No read of {client} returns an empty result."), tr!("{client} finds no value.")]
        }
        (FactKind::Read, _) => {
            [tr!("{client} does not read {value}."), tr!("{client} reads {value}.")]
        }
        (FactKind::Written, _) => {
            [tr!("{client}'s write is not confirmed."), tr!("{client}'s write succeeds.")]
        }
        (FactKind::Refused, _) => {
            [tr!("{client}'s request is not refused."), tr!("{client}'s request is refused.")]
        }
        (FactKind::NoAnswer, _) => {
            [tr!("{client} does not give up."), tr!("{client} gives up without a result.")]
        }
        _ => return None,
    })
}

fn election(fact: &Fact, name: &str) -> Option<Wording> {
    Some(match fact.kind {
        FactKind::PreVote => [tr!("{name} starts no pre-vote."), tr!("{name} starts a pre-vote.")],
        FactKind::Candidate => {
            [tr!("{name} starts no election."), tr!("{name} starts an election.")]
        }
        FactKind::Leader => {
            [tr!("{name} does not become the leader."), tr!("{name} becomes the leader.")]
        }
        FactKind::StepDown => [tr!("{name} does not step down."), tr!("{name} steps down.")],
        FactKind::LockAcquire => {
            [tr!("{name} does not get the lock."), tr!("{name} gets the lock.")]
        }
        FactKind::LockRelease => {
            [tr!("{name} does not give up the lock."), tr!("{name} gives up the lock.")]
        }
        FactKind::LockReturn => {
            [tr!("{name} does not get the lock back."), tr!("{name} gets the lock back.")]
        }
        FactKind::LockExpire => {
            [tr!("No lease expires at {name}."), tr!("A lease expires at {name}.")]
        }
        _ => return None,
    })
}

fn storage(fact: &Fact, name: &str) -> Option<Wording> {
    let [token, key] = ["token", "key"].map(|it| fact.field(it).unwrap_or_default());
    Some(match (fact.kind, fact.field("path")) {
        (FactKind::LockFence, _) => {
            [tr!("{name} does not reject token {token}."), tr!("{name} rejects token {token}.")]
        }
        (FactKind::Truncate, _) => {
            [tr!("{name} does not truncate its log."), tr!("{name} truncates its log.")]
        }
        (FactKind::InSync, _) => {
            [tr!("The in-sync replicas do not change."), tr!("The in-sync replicas change.")]
                .map(str::to_owned)
        }
        (FactKind::Commit, Some("fast")) => [
            tr!("{name} commits nothing on the fast path."),
            tr!("{name} commits a command on the fast path."),
        ],
        (FactKind::Commit, _) => [
            tr!("{name} commits nothing on the slow path."),
            tr!("{name} commits a command on the slow path."),
        ],
        (FactKind::Delete, _) => {
            [tr!("{name} does not delete {key}."), tr!("{name} deletes {key}.")]
        }
        _ => return None,
    })
}

fn paxos(fact: &Fact, name: &str) -> Option<Wording> {
    let value = value_of(fact);
    Some(match fact.kind {
        FactKind::Round => [tr!("{name} starts no ballot."), tr!("{name} starts a ballot.")],
        FactKind::Promise => [tr!("{name} makes no promise."), tr!("{name} makes a promise.")],
        FactKind::Reject => [tr!("{name} rejects no request."), tr!("{name} rejects a request.")],
        FactKind::Adopt => [tr!("{name} does not adopt {value}."), tr!("{name} adopts {value}.")],
        FactKind::Accepted => [
            tr!("{name} does not accept {value} from another node."),
            tr!("{name} accepts {value}."),
        ],
        FactKind::Decide => {
            [tr!("{name} does not decide {value}."), tr!("{name} decides {value}.")]
        }
        _ => return None,
    })
}

fn commit(fact: &Fact, name: &str) -> Option<Wording> {
    Some(match (fact.kind, fact.field("value") == Some("1")) {
        (FactKind::Round, _) => {
            [tr!("{name} does not start the transaction."), tr!("{name} starts the transaction.")]
        }
        (FactKind::Suspected, _) => [tr!("{name} does not time out."), tr!("{name} times out.")],
        (FactKind::Adopt, true) => [tr!("{name} does not vote yes."), tr!("{name} votes yes.")],
        (FactKind::Adopt, false) => [tr!("{name} does not vote no."), tr!("{name} votes no.")],
        (FactKind::Decide, true) => [tr!("{name} does not commit."), tr!("{name} commits.")],
        (FactKind::Decide, false) => [tr!("{name} does not abort."), tr!("{name} aborts.")],
        _ => return None,
    })
}
