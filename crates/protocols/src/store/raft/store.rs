//! What is replicated: registers, and the sessions of clients.

use super::{Command, Logged};
use crate::store::client::{Key, OpId, Value};
use machine::NodeId;
use std::hash::Hash;

/// A state that all servers change by the same commands in the same order, from an empty one.
pub trait Replicated: Clone + Default + Eq + Ord + Hash {
    /// What changes it.
    type Command: Logged;

    /// Changes it.
    fn apply(&mut self, command: &Self::Command);

    /// Forgets what was executed for the client of a command, or for all clients, where that is kept.
    fn forget(&mut self, command: Option<&Self::Command>) {
        let _ = command;
    }

    /// The command that a client's write is; none if it takes no single writes.
    fn write(id: OpId, key: Key, value: Value) -> Option<Self::Command>;

    /// The value of a register, 0 if never written.
    fn get(&self, key: Key) -> Value;
}

/// Registers, and what was executed for whom.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Store {
    registers: Vec<Value>,
    sessions: Vec<Session>,
}

/// A client's session (thesis 6.3). A client has one operation at a time, so its highest number
/// tells an old command from a new one; all logged commands are writes, so the outcome to repeat
/// is always the same and need not be kept.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Session {
    client: NodeId,
    number: u32,
}

impl Replicated for Store {
    type Command = Command;

    fn apply(&mut self, command: &Command) {
        self.apply(command);
    }

    fn forget(&mut self, command: Option<&Command>) {
        self.sessions.retain(|session| command.is_some_and(|it| session.client != it.id.client));
    }

    fn write(id: OpId, key: Key, value: Value) -> Option<Command> {
        Some(Command { id, key, value })
    }

    fn get(&self, key: Key) -> Value {
        self.get(key)
    }
}

impl Store {
    /// The value of a register, 0 if never written.
    #[must_use]
    pub fn get(&self, key: Key) -> Value {
        self.registers.get(usize::from(key)).copied().unwrap_or(0)
    }

    /// Whether a client's command, or a later one of it, was executed.
    #[must_use]
    pub fn executed(&self, id: OpId) -> bool {
        self.sessions
            .iter()
            .any(|session| session.client == id.client && id.number <= session.number)
    }

    /// Executes a command once, however often it is applied. False if it was executed before.
    pub fn apply(&mut self, command: &Command) -> bool {
        let Command { id, key, value } = *command;
        match self.sessions.binary_search_by_key(&id.client, |session| session.client) {
            Ok(at) if id.number <= self.sessions[at].number => return false,
            Ok(at) => self.sessions[at].number = id.number,
            Err(at) => {
                self.sessions.insert(at, Session { client: id.client, number: id.number });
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
