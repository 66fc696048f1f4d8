//! Command execution. The strongly connected components of the dependency graph execute in
//! dependency order (section 4.3.2 of Moraru et al., SOSP 2013; figure 1 of Ryabinin et al., OPODIS
//! 2025). The commands within a component execute in the order of their ids.

use super::{Command, CommandId, Disk, Note, Phase, StepContext};
use crate::store::client::{Key, Outcome};
use crate::store::reason::{Obstacle, Reason};
use machine::NodeId;

impl StepContext<'_> {
    /// Executes the key's commands that are ready. Commands with the fewest dependencies go first,
    /// so that a command's dependencies have usually been executed by the time it is reached.
    pub(super) fn execute(&mut self, key: Key) {
        let waiting = self.state.disk.recent(key);
        let waiting = waiting.filter(|(_, instance)| instance.phase == Phase::Committed);
        let sort_key = |(id, instance): (CommandId, &super::log::Instance)| {
            (instance.proposal.map_or(0, |proposal| proposal.deps.len()), id)
        };
        let mut waiting: Vec<(u32, CommandId)> = waiting.map(sort_key).collect();
        machine::sort(&mut waiting);
        let mut progress = false;
        let mut to_repropose = Vec::new();
        for (_, id) in waiting {
            while let Some(component) = self.state.disk.next_component(id) {
                progress = true;
                to_repropose.extend(component.into_iter().filter_map(|id| self.apply(id)));
            }
        }
        for command in to_repropose {
            let id = self.state.disk.next_id(key, self.me);
            if let Some(session) = self.session(command.op) {
                session.id = id;
                self.out.note(Note::Reproposed(id));
                self.propose(id, command);
            }
        }
        self.update_recovery_timer(key, progress);
    }

    /// Executes one command, and responds to its client if the client is waiting at this server.
    /// Returns the client's command if it became a no-op and must be proposed again.
    fn apply(&mut self, id: CommandId) -> Option<Command> {
        let instance = self.state.disk.instance_mut(id);
        debug_assert_eq!(instance.phase, Phase::Committed, "{id} is executed once");
        instance.phase = Phase::Executed;
        let initial = instance.initial.take();
        let decided = instance.proposal?.command;
        let key_log = self.state.disk.key_log_mut(id.key);
        key_log.advance();
        let outcome = match decided {
            Some(Command { write: Some(value), .. }) => {
                key_log.value = value;
                Outcome::Written
            }
            // A read, or a no-op, whose outcome is never sent.
            _ => Outcome::Read(key_log.value, 1),
        };
        // Only the coordinator responds, and only while the client still waits for this id.
        let command = initial.map(|(command, _)| command).filter(|_| id.server == self.me)?;
        let retries = self.server.retries;
        let session = self.session(command.op).filter(|session| session.id == id)?;
        // Recovery may have decided a no-op. A different command is decided only if this server
        // lost its disk and reused the id.
        let failed = decided != Some(command);
        if failed && retries {
            return Some(command);
        }
        let outcome = if failed { Outcome::Refused } else { outcome };
        debug_assert!(session.outcome.is_none(), "{} ends once", command.op);
        session.outcome = Some(outcome);
        if failed {
            self.out.explain(Reason::Failed(command.op, Obstacle::Aborted));
        }
        self.out.respond(command.op, outcome, ());
        None
    }
}

impl Disk {
    /// Returns the next strongly connected component to execute on the way to `id`, sorted by id.
    /// It has no unexecuted dependencies outside itself. Returns `None` if `id` is executed or if a
    /// dependency is not committed.
    fn next_component(&self, id: CommandId) -> Option<Vec<CommandId>> {
        if self.instance(id).phase == Phase::Executed {
            return None;
        }
        // A smallest reachable set is a component: each of its commands reaches the same set.
        let mut smallest = self.reachable(id)?;
        while let Some(smaller) = smallest
            .iter()
            .find_map(|other| self.reachable(*other).filter(|reach| reach.len() < smallest.len()))
        {
            smallest = smaller;
        }
        machine::sort(&mut smallest);
        Some(smallest)
    }

    /// Returns a command and its unexecuted transitive dependencies, or `None` if any of them is
    /// not committed.
    fn reachable(&self, id: CommandId) -> Option<Vec<CommandId>> {
        let executed = self.key_log(id.key)?.executed;
        let mut reached = vec![id];
        // A breadth-first search, whose queue is `reached[index..]`.
        let mut index = 0;
        while let Some(&CommandId { key, .. }) = reached.get(index) {
            let deps = self.instance(reached[index]).committed()?.deps;
            for server in (0..super::SERVERS_MAX as u8).map(NodeId) {
                for number in executed.up_to(server) + 1..=deps.up_to(server) {
                    let next = CommandId { key, number, server };
                    if self.instance(next).phase != Phase::Executed && !reached.contains(&next) {
                        reached.push(next);
                    }
                }
            }
            index += 1;
        }
        Some(reached)
    }
}
