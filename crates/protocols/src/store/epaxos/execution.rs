//! Command execution. The strongly connected components of the dependency graph execute in
//! dependency order (section 4.3.2 of Moraru et al.; figure 1 of the paper).

use super::{Command, CommandId, Disk, Note, Phase, StepContext};
use crate::store::client::{Key, Outcome};
use machine::NodeId;

impl StepContext<'_> {
    /// Executes the commands of a key that can be, those with the fewest dependencies first: what they
    /// depend on has then been executed as a rule.
    pub(super) fn execute(&mut self, key: Key) {
        let waiting = self.state.disk.recent(key);
        let waiting = waiting.filter(|(_, instance)| instance.phase == Phase::Committed);
        let size = |(id, instance): (CommandId, &super::log::Instance)| {
            (instance.proposal.map_or(0, |proposal| proposal.deps.len()), id)
        };
        let mut waiting: Vec<(u32, CommandId)> = waiting.map(size).collect();
        machine::sort(&mut waiting);
        let mut progress = false;
        let mut failed = Vec::new();
        for (_, id) in waiting {
            while let Some(component) = self.state.disk.component(id) {
                progress = true;
                failed.extend(component.into_iter().filter_map(|id| self.apply(id)));
            }
        }
        for command in failed {
            let id = self.state.disk.next(key, self.me);
            if let Some(session) = self.session(command.op) {
                session.id = id;
                self.out.note(Note::ProposesAnew(id));
                self.propose(id, command);
            }
        }
        self.watch(key, progress);
    }

    /// Executes one command, and answers its client if that is waiting here; gives back a command of
    /// such a client that came to nothing.
    fn apply(&mut self, id: CommandId) -> Option<Command> {
        let instance = self.state.disk.instance_mut(id);
        debug_assert_eq!(instance.phase, Phase::Committed, "{id} is executed once");
        instance.phase = Phase::Executed;
        let (first, decided) = (instance.first.take(), instance.proposal?.command);
        let space = self.state.disk.space_mut(id.key);
        space.advance();
        let outcome = match decided {
            Some(Command { write: Some(value), .. }) => {
                space.value = value;
                Outcome::Written
            }
            _ => Outcome::Read(space.value, 1),
        };
        let command = first.map(|(command, _)| command).filter(|_| id.server == self.me)?;
        let retries = self.server.retries;
        let session = self.session(command.op).filter(|session| session.id == id)?;
        // Another command stands there only if this server lost its disk and gave the name twice.
        let failed = decided != Some(command);
        if failed && retries {
            return Some(command);
        }
        let outcome = if failed { Outcome::Refused } else { outcome };
        debug_assert!(session.outcome.is_none(), "{} ends once", command.op);
        session.outcome = Some(outcome);
        self.out.respond(command.op, outcome, ());
        None
    }
}

impl Disk {
    /// The commands to be executed next so that `id` can be, in the order of their names: they depend on
    /// each other and on nothing else that is left. None if `id` has been, or something is not committed.
    fn component(&self, id: CommandId) -> Option<Vec<CommandId>> {
        if self.instance(id).phase == Phase::Executed {
            return None;
        }
        // Whoever can be reached from one with the fewest in reach has the same ones in reach.
        let mut least = self.reach(id)?;
        while let Some(smaller) = least
            .iter()
            .find_map(|other| self.reach(*other).filter(|reach| reach.len() < least.len()))
        {
            least = smaller;
        }
        machine::sort(&mut least);
        Some(least)
    }

    /// A command and all that must be executed before it or with it; none if one is not committed.
    fn reach(&self, id: CommandId) -> Option<Vec<CommandId>> {
        let executed = self.space(id.key)?.executed;
        let mut reach = vec![id];
        let mut at = 0;
        while let Some(&CommandId { key, .. }) = reach.get(at) {
            let deps = self.instance(reach[at]).committed()?.deps;
            for server in (0..super::SERVERS_MAX as u8).map(NodeId) {
                for number in executed.up_to(server) + 1..=deps.up_to(server) {
                    let next = CommandId { key, number, server };
                    if self.instance(next).phase != Phase::Executed && !reach.contains(&next) {
                        reach.push(next);
                    }
                }
            }
            at += 1;
        }
        Some(reach)
    }
}
