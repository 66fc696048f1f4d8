//! The replicated state machine interface, and its implementation for registers with client
//! sessions.

use super::{Command, LogCommand};
use crate::store::client::{Key, OpId, Value};
use machine::NodeId;
use std::hash::Hash;

/// A deterministic state machine. All servers start from its default value and apply the same
/// commands in the same order.
pub trait StateMachine: Clone + Default + Eq + Ord + Hash {
    /// A command that changes the state.
    type Command: LogCommand;

    /// Applies a command.
    fn apply(&mut self, command: &Self::Command);

    /// Discards the session of the command's client, or all sessions for `None`. The default does
    /// nothing, which suits a state machine without sessions.
    fn discard_sessions(&mut self, command: Option<&Self::Command>) {
        let _ = command;
    }

    /// Returns true if the command is a client's write that [`apply`](Self::apply) would execute.
    fn is_new_write(&self, _command: &Self::Command) -> bool {
        false
    }

    /// Returns the command for a client's write, or `None` if single writes are not supported.
    fn write(id: OpId, key: Key, value: Value) -> Option<Self::Command>;

    /// Returns the value of a register, or 0 if it was never written.
    fn get(&self, key: Key) -> Value;
}

/// A state machine of registers, with client sessions to detect duplicate commands.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Store {
    registers: Vec<Value>,
    sessions: Vec<Session>,
}

/// A client's session (thesis 6.3). A client has one operation at a time, so its highest operation
/// number distinguishes duplicates from new commands. All logged commands are writes and have the
/// same outcome, so the outcome is not stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Session {
    client: NodeId,
    number: u32,
}

/// `apply` and `get` call the inherent methods of the same names below.
impl StateMachine for Store {
    type Command = Command;

    fn apply(&mut self, command: &Command) {
        self.apply(command);
    }

    fn discard_sessions(&mut self, command: Option<&Command>) {
        self.sessions
            .retain(|session| command.is_some_and(|command| session.client != command.id.client));
    }

    fn is_new_write(&self, command: &Command) -> bool {
        !self.executed(command.id)
    }

    fn write(id: OpId, key: Key, value: Value) -> Option<Command> {
        Some(Command { id, key, value })
    }

    fn get(&self, key: Key) -> Value {
        self.get(key)
    }
}

impl Store {
    /// Returns the value of a register, or 0 if it was never written.
    #[must_use]
    pub fn get(&self, key: Key) -> Value {
        self.registers.get(usize::from(key)).copied().unwrap_or(0)
    }

    /// Returns true if each register has the same value in both stores.
    #[must_use]
    pub fn has_values_of(&self, other: &Self) -> bool {
        self.registers == other.registers
    }

    /// Returns true if this command, or a later command of the same client, was executed.
    #[must_use]
    pub fn executed(&self, id: OpId) -> bool {
        self.sessions
            .iter()
            .any(|session| session.client == id.client && id.number <= session.number)
    }

    /// Executes a command at most once. Returns false if it is a duplicate.
    pub fn apply(&mut self, command: &Command) -> bool {
        let Command { id, key, value } = *command;
        match self.sessions.binary_search_by_key(&id.client, |session| session.client) {
            Ok(index) if id.number <= self.sessions[index].number => return false,
            Ok(index) => self.sessions[index].number = id.number,
            Err(index) => {
                self.sessions.insert(index, Session { client: id.client, number: id.number });
            }
        }
        let key = usize::from(key);
        if key >= self.registers.len() {
            self.registers.resize(key + 1, 0);
        }
        self.registers[key] = value;
        debug_assert!(self.executed(id), "no command is executed twice");
        true
    }
}
