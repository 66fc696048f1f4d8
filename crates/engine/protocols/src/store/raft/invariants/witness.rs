//! The witness of a violated invariant of Raft, and its wording for the command line and tests.

use crate::store::raft::{Command, Index, Term};
use machine::NodeId;
use std::fmt::{Display, Formatter, Result};

/// The facts that show a violation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Witness {
    /// The server that violates the invariant.
    pub node: NodeId,
    /// The contradiction.
    pub finding: Finding,
    /// The servers that lost relevant data, each with the term in which it did.
    pub lost_disks: Vec<(NodeId, Term)>,
}

/// The contradiction at the server of a [`Witness`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Finding {
    /// This other server was elected first in this term.
    SecondLeader(NodeId, Term),
    /// The leader of this term no longer holds its log up to this index.
    ChangedLog(Term, Index),
    /// The log differs from this server's, although both have the entry of this index and term.
    DifferentLogs(NodeId, Index, Term),
    /// The leader lacks a committed entry.
    MissingEntry {
        /// The leader's term.
        term: Term,
        /// The index of the entry.
        index: Index,
        /// The term in which the entry was committed.
        commit_term: Term,
        /// The entry's command, if a server still holds it.
        command: Option<Command>,
    },
    /// At this index, the server applies another entry than the committed one with this command.
    OtherEntry(Index, Option<Command>),
}

impl Display for Witness {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        let node = self.node;
        let entry = |it: Option<Command>| it.map_or_else(String::new, |it| format!(" ({it})"));
        let mut lost_disks = self.lost_disks.iter().copied();
        match self.finding {
            Finding::SecondLeader(first, term) => {
                write!(f, "{first} and {node} were both elected in term {term}")?;
                lost_disks.try_for_each(|(voter, _)| {
                    let choice = if voter == first { "itself".into() } else { first.to_string() };
                    write!(f, ": {voter} had voted for {choice} in term {term}, ")?;
                    write!(f, "forgot it and voted for {node}")
                })
            }
            Finding::ChangedLog(term, last) => {
                write!(f, "{node} leads term {term} and no longer holds the log ")?;
                write!(f, "up to {last} that it held")
            }
            Finding::DifferentLogs(other, index, term) => {
                write!(f, "{node} and {other} both hold an entry {index} of term {term}, ")?;
                f.write_str("but their logs differ there or before")?;
                lost_disks.try_for_each(|(server, term)| {
                    write!(f, "; {server} has lost its disk in term {term}")
                })
            }
            Finding::MissingEntry { term, index, commit_term, command } => {
                write!(f, "{node} leads term {term} without entry {index}{}, ", entry(command))?;
                write!(f, "committed in term {commit_term}")?;
                lost_disks.try_for_each(|(voter, _)| {
                    write!(f, ": {voter} had stored it and lost its disk")?;
                    if voter == node { Ok(()) } else { write!(f, ", then voted for {node}") }
                })
            }
            Finding::OtherEntry(index, command) => {
                write!(f, "{node} applies an entry {index} other than the one")?;
                write!(f, "{} applied before", entry(command))?;
                lost_disks.try_for_each(|(server, term)| {
                    write!(f, "; {server} had stored that one in term {term} and lost its disk")
                })
            }
        }
    }
}
