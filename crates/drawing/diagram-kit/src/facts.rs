//! Converts the protocols' notes to [facts](Fact). The kinds, field names and values are part of
//! the public interface, so they never come from displayed text.

use super::parts::text::ids;
use figure::{Fact, FactKind};
use machine::NodeSet;
use protocols::consensus;
use protocols::store::modes::Mode;
use protocols::store::raft::{self, AdminAction, AdminNote, AdminRequest};
use protocols::store::{isr, lock};
use sim::{BlockedLinks, NodeNames};

/// Returns the fact that a failure detector began or ceased to suspect `peer`.
pub fn suspicion(suspects: bool, peer: impl std::fmt::Display) -> Fact {
    Fact::new(if suspects { FactKind::Suspected } else { FactKind::Trusted }).with("peer", peer)
}

/// Returns the fact of a change to the links between the servers.
pub fn network(names: NodeNames, blocked: &BlockedLinks) -> Fact {
    if !blocked.any() {
        return Fact::new(FactKind::Heal);
    }
    let groups = blocked.components(NodeSet::first(names.servers.into()));
    Fact::new(FactKind::Partition)
        .with("groups", groups.into_iter().map(ids).collect::<Vec<_>>().join("/"))
}

/// Returns the fact of a consensus protocol's note.
pub fn consensus(note: consensus::Note) -> Option<Fact> {
    use consensus::Note;
    Some(match note {
        Note::EnteredRound(number) => Fact::new(FactKind::Round).with("number", number),
        Note::Adopted(value) => Fact::new(FactKind::Adopt).with("value", value),
        Note::Flipped(value) => Fact::new(FactKind::Coin).with("value", value),
        Note::Decided(value) => Fact::new(FactKind::Decide).with("value", value),
        Note::Suspects(peer) => suspicion(true, peer),
        Note::Trusts(peer) => suspicion(false, peer),
        Note::Stable(_) | Note::Ignored(..) => return None,
    })
}

/// Returns the fact of a Raft server's note.
pub fn raft(note: &raft::Note) -> Option<Fact> {
    use raft::Note;
    Some(match note {
        Note::StartedPreVote { term } => Fact::new(FactKind::PreVote).with("term", term),
        Note::StartedElection { term } => Fact::new(FactKind::Candidate).with("term", term),
        Note::BecameLeader { term } => Fact::new(FactKind::Leader).with("term", term),
        Note::SteppedDown { .. } | Note::Deposed { .. } | Note::Admin(AdminNote::LeaderRemoved) => {
            Fact::new(FactKind::StepDown)
        }
        Note::Truncated { .. } => Fact::new(FactKind::Truncate),
        Note::Admin(AdminNote::Started(request)) => change(FactKind::ChangeStart, *request),
        Note::Admin(AdminNote::Refused(request, _)) => change(FactKind::ChangeRefused, *request),
        Note::Admin(AdminNote::ChangeCommitted) => Fact::new(FactKind::ChangeCommit),
        _ => return None,
    })
}

fn change(kind: FactKind, AdminRequest { action, server }: AdminRequest) -> Fact {
    let action = match action {
        AdminAction::AddLearner => "add",
        AdminAction::Promote => "promote",
        AdminAction::Remove => "remove",
        AdminAction::TransferLeadership => "transfer",
    };
    Fact::new(kind).with("action", action).with("peer", server)
}

/// Returns the fact of a note of the log with in-sync replicas.
pub fn isr(note: &isr::Note) -> Option<Fact> {
    Some(match *note {
        isr::Note::Elected { leader, epoch, unclean } => Fact::new(FactKind::Leader)
            .with("node", leader)
            .with("term", epoch)
            .with("unclean", unclean),
        isr::Note::InSync(servers) => Fact::new(FactKind::InSync).with("nodes", ids(servers)),
        isr::Note::Truncated(_) => Fact::new(FactKind::Truncate),
        isr::Note::Offline => return None,
    })
}

/// Returns the fact of a note of the lock service or of a lock holder.
pub fn lock(note: &lock::Note) -> Option<Fact> {
    let (kind, token) = match note {
        lock::Note::StartedRelying(token) => (FactKind::LockAcquire, token),
        lock::Note::StoppedRelying(token) => (FactKind::LockRelease, token),
        lock::Note::Returned(token) => (FactKind::LockReturn, token),
        lock::Note::Ended(token) => (FactKind::LockExpire, token),
        lock::Note::Fenced(token, _) => (FactKind::LockFence, token),
        lock::Note::Granted(..) | lock::Note::Acted { .. } => return None,
    };
    Some(Fact::new(kind).with("token", token))
}

/// Returns the fact that a replica entered a mode.
pub fn mode(mode: Mode) -> Fact {
    Fact::new(FactKind::Mode).with("mode", ["target", "minority", "recovery"][mode as usize])
}

/// Returns the fact that the circuit breaker of a service changed its state. `index` starts at 0.
pub fn breaker(index: u8, mode: Mode) -> Fact {
    let state = ["closed", "open", "half-open"][mode as usize];
    Fact::new(FactKind::Breaker).with("service", index + 1).with("state", state)
}
