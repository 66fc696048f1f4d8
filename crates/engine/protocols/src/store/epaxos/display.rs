//! Text formatting of commands, messages and states, for traces and event logs.

use super::{Command, CommandId, Deps, Note, PeerMessage, Phase, Proposal, State};
use machine::NodeId;
use std::fmt::{Display, Formatter, Result};

/// `k0.A3`: the third command of key 0 that A coordinates.
impl Display for CommandId {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        write!(f, "k{}.{}{}", self.key, self.server, self.number)
    }
}

/// Formats the client operation and its action: `F#3 =7` writes 7, and `F#4 read` reads.
impl Display for Command {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self.write {
            Some(value) => write!(f, "{} ={value}", self.op),
            None => write!(f, "{} read", self.op),
        }
    }
}

/// `[A3 C1]`: the first three commands that A coordinates, and the first that C coordinates.
impl Display for Deps {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        f.write_str("[")?;
        let servers = (0..super::SERVERS_MAX as u8).map(NodeId);
        let mut gap = "";
        for server in servers.filter(|server| self.up_to(*server) > 0) {
            write!(f, "{gap}{server}{}", self.up_to(server))?;
            gap = " ";
        }
        f.write_str("]")
    }
}

impl Display for Proposal {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self.command {
            Some(command) => write!(f, "{command} {}", self.deps),
            None => f.write_str("no-op"),
        }
    }
}

impl Display for PeerMessage {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::PreAccept(id, command, deps) => write!(f, "PreAccept {id} {command} {deps}"),
            Self::PreAcceptOk(id, deps) => write!(f, "PreAcceptOK {id} {deps}"),
            Self::Accept(id, ballot, proposal) => write!(f, "Accept({ballot}) {id} {proposal}"),
            Self::AcceptOk(id, ballot) => write!(f, "AcceptOK({ballot}) {id}"),
            Self::Commit(id, proposal) => write!(f, "Commit {id} {proposal}"),
            Self::Recover(id, ballot) => write!(f, "Recover({ballot}) {id}"),
            Self::RecoverOk(id, ballot, report) => write!(f, "RecoverOK({ballot}) {id} {report}"),
            Self::Validate(id, ballot, command, deps) => {
                write!(f, "Validate({ballot}) {id} {command} {deps}")
            }
            Self::ValidateOk(id, ballot, rivals, refuted) => {
                write!(f, "ValidateOK({ballot}) {id}")?;
                rivals.iter().try_for_each(|rival| write!(f, " {rival}"))?;
                f.write_str(if *refuted { ", one committed" } else { "" })
            }
            Self::Waiting(id, matching) => write!(f, "Waiting {id}, {matching} alike"),
        }
    }
}

impl Display for Note {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::Committed { id, fast: true } => write!(f, "commits {id} on the fast path"),
            Self::Committed { id, fast: false } => write!(f, "commits {id} on the slow path"),
            Self::StartedRecovery(id) => write!(f, "recovers {id}"),
            Self::Reproposed(id) => write!(f, "proposes again, as {id}"),
        }
    }
}

/// Formats each command with its phase, then the value of the register.
impl Display for State {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        for key in self.disk.keys() {
            for (id, instance) in self.disk.commands(key) {
                let phase = match instance.phase {
                    Phase::Initial => "unknown",
                    Phase::PreAccepted => "pre-accepted",
                    Phase::Accepted => "accepted",
                    Phase::Committed => "committed",
                    Phase::Executed => "executed",
                };
                write!(f, "{id} {phase}")?;
                instance.proposal.map_or(Ok(()), |proposal| write!(f, " {proposal}"))?;
                f.write_str("; ")?;
            }
            write!(f, "k{key}={}; ", self.disk.value(key))?;
        }
        write!(f, "{} in progress", self.in_progress())
    }
}

impl Display for super::recovery::Report {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match (self.vote(), self.unchanged_pre_accept()) {
            (Some(vote), _) => write!(f, "voted for {vote}"),
            (None, Some((command, deps))) => write!(f, "{command} {deps} as proposed"),
            (None, None) => f.write_str("no vote"),
        }
    }
}
