//! Text formatting of messages and notes, for traces and event logs.

use super::{
    AdminAction, AdminNote, AdminRefusal, AdminRequest, Ballot, Command, Entry, GroupStatus,
    Message, Note, StateMachine,
};
use std::fmt::{Display, Formatter, Result};

impl Display for Command {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        write!(f, "{} k{}={}", self.id, self.key, self.value)
    }
}

impl<C: Display> Display for Entry<C> {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match (&self.command, self.change) {
            (None, None) => write!(f, "@{} begins", self.term),
            (None, Some(change)) => write!(f, "@{} {change}", self.term),
            (Some(command), _) => write!(f, "@{} {command}", self.term),
        }
    }
}

impl Display for AdminRequest {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        let (before, after) = match self.action {
            AdminAction::AddLearner => ("add", " as a learner"),
            AdminAction::Promote => ("promote", " to voter"),
            AdminAction::Remove => ("remove", ""),
            AdminAction::TransferLeadership => ("transfer leadership to", ""),
        };
        write!(f, "{before} {}{after}", self.server)
    }
}

impl Display for AdminRefusal {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        f.write_str(match self {
            Self::NotLeader => "it is not the leader",
            Self::TransferInProgress => "a leadership transfer is in progress",
            Self::AlreadyMember => "that server is already a member",
            Self::NotLearner => "that server is not a learner",
            Self::NotMember => "that server is not a member",
            Self::LastVoter => "that server is the last voter",
            Self::NotVoter => "that server is not a voter",
            Self::AlreadyLeader => "it is already the leader",
            Self::UncommittedChange => "the previous change is not committed",
            Self::NoCommitInTerm => "it has not committed an entry of its own term",
            Self::NotCaughtUp => "that server has not caught up",
        })
    }
}

impl Display for AdminNote {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::Started(request) => write!(f, "starts to {request}"),
            Self::Refused(request, reason) => write!(f, "refuses to {request}: {reason}"),
            Self::ChangeCommitted => f.write_str("commits the membership change"),
            Self::LeaderRemoved => f.write_str("steps down after its removal"),
            Self::TransferAborted(target) => write!(f, "aborts the transfer to {target}"),
        }
    }
}

impl Display for Ballot {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        write!(f, "term {}, last {}@{}", self.term, self.last_index, self.last_term)
    }
}

impl<S: StateMachine<Command: Display>> Display for Message<S> {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        let answer = |granted: &bool| if *granted { "granted" } else { "denied" };
        match self {
            Self::RequestVote(ballot) => write!(f, "RequestVote {ballot}"),
            Self::Vote { term, granted } => write!(f, "Vote term {term}, {}", answer(granted)),
            Self::RequestPreVote(ballot) => write!(f, "RequestPreVote {ballot}"),
            Self::PreVote { term, granted } => {
                write!(f, "PreVote term {term}, {}", answer(granted))
            }
            Self::Append(append) => {
                let (prev, prev_term) = (append.prev, append.prev_term);
                write!(f, "Append term {}, prev {prev}@{prev_term}", append.term)?;
                write!(f, ", commit {}", append.commit)?;
                write_round(f, append.round)?;
                for (index, entry) in (prev + 1..).zip(append.entries.as_slice()) {
                    write!(f, " [{index}{entry}]")?;
                }
                Ok(())
            }
            Self::Appended { term, round, matched } => {
                write!(f, "Appended term {term}, matched {matched}")?;
                write_round(f, *round)
            }
            Self::Rejected { term, round, prev, hint } => {
                write!(f, "Rejected term {term}, prev {prev}, hint {hint}")?;
                write_round(f, *round)
            }
            Self::InstallSnapshot { term, round, snapshot } => {
                let (index, last_term) = (snapshot.index, snapshot.term);
                write!(f, "InstallSnapshot term {term}, up to {index}@{last_term}")?;
                write_round(f, *round)
            }
            Self::Forward(id, op) => write!(f, "Forward {id} {op}"),
            Self::Relay(id, outcome) => write!(f, "Relay {id} {outcome}"),
            Self::TimeoutNow { term } => write!(f, "TimeoutNow term {term}"),
        }
    }
}

fn write_round(f: &mut Formatter<'_>, round: u32) -> Result {
    if round > 0 { write!(f, ", round {round}") } else { Ok(()) }
}

impl Display for Note {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::Restarted { term } => write!(f, "restarted in term {term}"),
            Self::StartedPreVote { term } => write!(f, "asks whether it could win term {term}"),
            Self::StartedElection { term } => write!(f, "stands for election in term {term}"),
            Self::Voted { term, candidate } => write!(f, "votes for {candidate} in term {term}"),
            Self::BecameLeader { term } => write!(f, "leads term {term}"),
            Self::BecameFollower { term } => write!(f, "follows in term {term}"),
            Self::SteppedDown { term } => {
                write!(f, "hears no majority and gives up leading term {term}")
            }
            Self::Deposed { by, term } => {
                write!(f, "steps down, because {by} has a higher term ({term})")
            }
            Self::Committed { index } => write!(f, "commits up to {index}"),
            Self::Truncated { from } => write!(f, "throws its entries from {from} on away"),
            Self::SentSnapshot { to, index } => write!(f, "sends {to} its state up to {index}"),
            Self::InstalledSnapshot { index } => write!(f, "takes over the state up to {index}"),
            Self::Lease(note) => note.fmt(f),
            Self::Admin(note) => note.fmt(f),
            Self::Group(GroupStatus::Online) => write!(f, "rejoins the group"),
            Self::Group(GroupStatus::Starting | GroupStatus::Joining) => write!(f, "is offline"),
            Self::Group(GroupStatus::Standalone) => write!(f, "gives up joining the group"),
            Self::Refused(id) => write!(f, "refuses {id}: it knows no leader"),
        }
    }
}
