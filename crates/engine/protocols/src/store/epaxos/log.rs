//! The command log of an EPaxos server.
//!
//! Commands are numbered from 1 for each key and coordinator. An *instance* is this server's state
//! of one command, and the instance of command `n` has index `n - 1` in its coordinator's list.

use super::Ballot;
use crate::store::client::{Key, OpId, Outcome, Value};
use machine::NodeId;

/// The maximum number of servers. Dependencies are stored in an array of this size.
pub const SERVERS_MAX: usize = 9;

/// The identifier of a command: the `number`-th command on `key` that `server` coordinates.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct CommandId {
    /// The key that the command accesses.
    pub key: Key,
    /// The sequence number, starting at 1.
    pub number: u32,
    /// The coordinator.
    pub server: NodeId,
}

/// A read or write that a client requested.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Command {
    /// The client's operation.
    pub op: OpId,
    /// The value to write, or `None` for a read.
    pub write: Option<Value>,
}

impl Command {
    /// Returns true if the order of two commands on one key matters, that is, if either is a write.
    #[must_use]
    pub fn conflicts(&self, other: &Self) -> bool {
        self.write.is_some() || other.write.is_some()
    }
}

/// A set of dependencies. For each server, it contains all commands on the key up to some number.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Deps([u32; SERVERS_MAX]);

impl Deps {
    /// Returns true if the set contains the command.
    #[must_use]
    pub fn contains(&self, id: CommandId) -> bool {
        id.number <= self.up_to(id.server)
    }

    /// Returns the highest number among the commands of `server` in the set.
    #[must_use]
    pub fn up_to(&self, server: NodeId) -> u32 {
        self.0[server.index()]
    }

    /// Adds a command and all earlier commands of its coordinator.
    pub fn add(&mut self, id: CommandId) {
        let up_to = &mut self.0[id.server.index()];
        *up_to = (*up_to).max(id.number);
        debug_assert!(self.contains(id));
    }

    /// Adds all of `other`.
    pub fn join(&mut self, other: &Self) {
        self.0.iter_mut().zip(&other.0).for_each(|(mine, theirs)| *mine = (*mine).max(*theirs));
        debug_assert!(self.0.iter().zip(&other.0).all(|(mine, theirs)| mine >= theirs));
    }

    /// Returns the number of commands in the set.
    pub(super) fn len(&self) -> u32 {
        self.0.iter().sum()
    }
}

/// A value that can be committed for a command id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Proposal {
    /// The command, or `None` for a no-op.
    pub command: Option<Command>,
    /// The dependencies of the command.
    pub deps: Deps,
}

impl Proposal {
    /// The no-op, which has no dependencies.
    pub(super) const NO_OP: Self = Self { command: None, deps: Deps([0; SERVERS_MAX]) };
}

/// The progress of a command at one server.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Phase {
    /// The server knows only the id, or what it learned from a recovery.
    #[default]
    Initial,
    /// The server has reported its conflicts to the coordinator.
    PreAccepted,
    /// The server has voted for a proposal.
    Accepted,
    /// The proposal for this id is decided.
    Committed,
    /// The server has executed the committed proposal.
    Executed,
}

/// A server's state for one command. The paper's variable names are in parentheses.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Instance {
    /// The lowest ballot that the server still accepts (bal).
    pub(super) ballot: Ballot,
    /// The ballot of the last vote (abal).
    pub(super) accepted_ballot: Ballot,
    /// The progress of the command (phase).
    pub phase: Phase,
    /// The command and its dependencies as its coordinator first proposed them (initCmd, initDep).
    pub(super) initial: Option<(Command, Deps)>,
    /// The proposal that the server pre-accepted, voted for or committed (cmd, dep).
    pub proposal: Option<Proposal>,
    /// The number of servers that pre-accepted the command unchanged, as reported by a waiting
    /// recovery: the highest count received in a [`super::PeerMessage::Waiting`].
    pub(super) waiting_count: u8,
}

const _: () = assert!(size_of::<Instance>() == 116, "update the size in the module docs");

impl Instance {
    /// Returns the command, if it is known and is not committed as a no-op.
    fn command(&self) -> Option<Command> {
        let proposed = self.proposal.and_then(|proposal| proposal.command);
        if self.is_committed() {
            proposed
        } else {
            self.initial.map(|(command, _)| command).or(proposed)
        }
    }

    /// Returns the proposal if it is committed.
    #[must_use]
    pub fn committed(&self) -> Option<Proposal> {
        self.proposal.filter(|_| self.is_committed())
    }

    pub(super) fn is_committed(&self) -> bool {
        self.phase >= Phase::Committed
    }
}

/// The last operation of a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Session {
    pub(super) op: OpId,
    /// The id under which the operation was last proposed.
    pub(super) id: CommandId,
    pub(super) outcome: Option<Outcome>,
}

/// The commands of one key.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct KeyLog {
    key: Key,
    /// The instances, indexed by server and number.
    instances: [Vec<Instance>; SERVERS_MAX],
    /// For each server, the number up to which all of its commands are executed.
    pub(super) executed: Deps,
    /// The value of the register.
    pub(super) value: Value,
}

impl KeyLog {
    /// Advances `executed` over each server's contiguous run of executed commands.
    pub(super) fn advance(&mut self) {
        for (server, list) in (0..).map(NodeId).zip(&self.instances) {
            let prefix = self.executed.up_to(server);
            let rest = list[prefix as usize..].iter();
            let added =
                rest.take_while(|instance| instance.phase == Phase::Executed).count() as u32;
            self.executed.add(CommandId { key: self.key, number: prefix + added, server });
        }
    }
}

/// The state that survives a crash. It includes everything that the server has sent to others.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    /// The log of each key, sorted by key.
    key_logs: Vec<KeyLog>,
    /// The client sessions, sorted by client.
    pub(super) sessions: Vec<Session>,
}

impl Disk {
    /// Returns the keys for which a command is known.
    pub fn keys(&self) -> impl Iterator<Item = Key> {
        self.key_logs.iter().map(|key_log| key_log.key)
    }

    /// Returns the value of a register, or 0 if it was never written.
    #[must_use]
    pub fn value(&self, key: Key) -> Value {
        self.key_log(key).map_or(0, |key_log| key_log.value)
    }

    /// Returns the commands on a key, ordered by server and number.
    pub fn commands(&self, key: Key) -> impl Iterator<Item = (CommandId, &Instance)> {
        self.commands_after(key, Deps::default())
    }

    /// Returns true if the log contains `command`, and no recovery has replaced it by a no-op.
    /// The search starts with the newest command of each coordinator.
    #[must_use]
    pub fn contains(&self, key: Key, command: Command) -> bool {
        let Some(KeyLog { instances, .. }) = self.key_log(key) else { return false };
        let longest = instances.iter().map(Vec::len).max().unwrap_or(0);
        (0..longest).any(|age| {
            let mut of_that_age = instances.iter().filter_map(|list| list.iter().nth_back(age));
            of_that_age.any(|instance| instance.command() == Some(command))
        })
    }

    /// Returns the last executed write of each key and coordinator.
    #[must_use]
    pub fn last_writes(&self) -> Vec<CommandId> {
        let is_executed_write = |instance: &Instance| {
            instance.phase == Phase::Executed
                && instance.command().is_some_and(|command| command.write.is_some())
        };
        let mut writes = Vec::new();
        for key_log in &self.key_logs {
            for (server, list) in (0..).map(NodeId).zip(&key_log.instances) {
                if let Some(index) = list.iter().rposition(is_executed_write) {
                    writes.push(CommandId { key: key_log.key, number: index as u32 + 1, server });
                }
            }
        }
        writes
    }

    /// Returns the commands after each server's executed prefix. Some of them may be executed.
    pub(super) fn recent(&self, key: Key) -> impl Iterator<Item = (CommandId, &Instance)> {
        self.commands_after(
            key,
            self.key_log(key).map_or_else(Deps::default, |key_log| key_log.executed),
        )
    }

    /// Returns the commands on a key that are not in `deps`.
    fn commands_after(&self, key: Key, deps: Deps) -> impl Iterator<Item = (CommandId, &Instance)> {
        let key_logs = self.key_log(key).into_iter();
        key_logs.flat_map(move |key_log| {
            let servers = (0..).map(NodeId).zip(&key_log.instances);
            servers.flat_map(move |(server, instances)| {
                let skipped = deps.up_to(server);
                let numbered = (skipped + 1..).zip(&instances[skipped as usize..]);
                numbered
                    .map(move |(number, instance)| (CommandId { key, number, server }, instance))
            })
        })
    }

    /// Returns the state of a command, or the initial state if the command is unknown.
    #[must_use]
    pub fn instance(&self, id: CommandId) -> Instance {
        let instances = self.key_log(id.key).map(|key_log| &key_log.instances[id.server.index()]);
        let found = instances.and_then(|list| list.get(id.number as usize - 1));
        found.copied().unwrap_or_default()
    }

    /// Returns the mutable state of a command. Creates it and the earlier instances of its
    /// coordinator if they are missing.
    pub(super) fn instance_mut(&mut self, id: CommandId) -> &mut Instance {
        debug_assert!(id.number > 0, "commands count from 1");
        let list = &mut self.key_log_mut(id.key).instances[id.server.index()];
        let index = id.number as usize - 1;
        if list.len() <= index {
            list.resize(index + 1, Instance::default());
        }
        &mut list[index]
    }

    /// Creates an instance for every command in `deps` that is still unknown.
    pub(super) fn register_deps(&mut self, key: Key, deps: &Deps) {
        for server in (0..SERVERS_MAX as u8).map(NodeId) {
            let number = deps.up_to(server);
            if number > 0 {
                self.instance_mut(CommandId { key, number, server });
            }
        }
    }

    /// Returns the id for a server's next command on a key.
    pub(super) fn next_id(&mut self, key: Key, server: NodeId) -> CommandId {
        let number = self.key_log_mut(key).instances[server.index()].len() as u32 + 1;
        CommandId { key, number, server }
    }

    /// Returns the known commands that conflict with `command`. Later commands of its coordinator
    /// are omitted, because they already depend on it.
    pub(super) fn conflicts(&self, id: CommandId, command: &Command) -> Deps {
        let mut deps = Deps::default();
        let Some(key_log) = self.key_log(id.key) else { return deps };
        for (server, instances) in (0..).map(NodeId).zip(&key_log.instances) {
            let conflicts = |instance: &Instance| {
                instance.command().is_some_and(|other| command.conflicts(&other))
            };
            let end = if server == id.server { id.number as usize - 1 } else { usize::MAX };
            // The newest conflict is enough, because a dependency includes all earlier commands.
            if let Some(index) = instances[..end.min(instances.len())].iter().rposition(conflicts) {
                deps.add(CommandId { key: id.key, number: index as u32 + 1, server });
            }
        }
        deps
    }

    /// Returns true if the key has commands that are not executed.
    pub(super) fn has_unexecuted(&self, key: Key) -> bool {
        self.key_log(key).is_some_and(|key_log| {
            let mut servers = (0..).map(NodeId).zip(&key_log.instances);
            servers.any(|(server, list)| key_log.executed.up_to(server) < list.len() as u32)
        })
    }

    pub(super) fn key_log(&self, key: Key) -> Option<&KeyLog> {
        let index = self.key_logs.binary_search_by_key(&key, |key_log| key_log.key).ok()?;
        Some(&self.key_logs[index])
    }

    pub(super) fn key_log_mut(&mut self, key: Key) -> &mut KeyLog {
        let index = self.key_logs.binary_search_by_key(&key, |key_log| key_log.key).unwrap_or_else(
            |index| {
                let (instances, executed) = (Default::default(), Deps::default());
                self.key_logs.insert(index, KeyLog { key, instances, executed, value: 0 });
                index
            },
        );
        debug_assert!(self.key_logs.is_sorted_by(|a, b| a.key < b.key));
        &mut self.key_logs[index]
    }
}
