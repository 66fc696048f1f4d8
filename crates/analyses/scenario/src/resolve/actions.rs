//! Turns actions and holds into interventions. An action without an effect is an error.

use super::run::Filter;
use super::{Outcome, Resolver};
use crate::error::ScenarioError;
use crate::statement::{Action, Line, Messages, Request};
use figure::stepper::Protocol;
use figure::{RunTarget, ServerPair};
use i18n::tr;
use machine::{NodeId, NodeSet, command};
use sim::{CLOCK_PERCENTS, Intervention};

impl Resolver<'_> {
    pub(super) fn act(&mut self, line: &Line, action: &Action) -> Outcome {
        let (intervention, obstacle) = match action {
            Action::Request(request) => return self.request(line, request),
            Action::Propose { server, value } => return self.propose(line, server, value),
            Action::StartTransaction(server) => return self.start_transaction(line, server),
            Action::VoteNo(server) => return self.vote_no(line, server),
            Action::Release(messages) => return self.release(line, messages.as_ref()),
            Action::Partition(groups) => return self.partition(line, groups),
            Action::Cut { from, to, is_two_way } => return self.cut(line, from, to, *is_two_way),
            Action::Heal => {
                let obstacle = tr!("The network has no partition or cut to heal.");
                return self.change_network(line, vec![Intervention::Heal], obstacle);
            }
            Action::ClockRate { server, percent } => return self.set_clock(line, server, *percent),
            Action::Crash(server) => {
                let (node, name) = self.named_server(line, server)?;
                (Intervention::Crash(node), tr!("{name} has already crashed."))
            }
            Action::Restart { server, is_empty } => {
                let (node, name) = self.named_server(line, server)?;
                let obstacle = tr!("{name} cannot restart, because it has not crashed.");
                (Intervention::Restart { node, wiped: *is_empty }, obstacle)
            }
            Action::Pause(server) => {
                let (node, name) = self.named_server(line, server)?;
                (Intervention::Pause(node), tr!("{name} cannot pause, because it is not running."))
            }
            Action::Resume(server) => {
                let (node, name) = self.named_server(line, server)?;
                (Intervention::Resume(node), tr!("{name} cannot resume, because it is not paused."))
            }
            Action::TimeOut(server) => {
                let (node, name) = self.named_server(line, server)?;
                (Intervention::Timeout(node), self.timeout_obstacle(node, &name))
            }
        };
        let reason = self.reader_obstacle(&intervention);
        let has_effect = self.run.act(intervention, self.index);
        if has_effect {
            Ok(())
        } else {
            Err(ScenarioError { obstacle: reason, ..line.error(obstacle) })
        }
    }

    /// Tells a reader why an intervention on a server would have no effect.
    fn reader_obstacle(&self, intervention: &Intervention) -> Option<String> {
        use Intervention::{Crash, Pause, Restart, Resume, Timeout};
        let (Crash(node) | Restart { node, .. } | Pause(node) | Resume(node) | Timeout(node)) =
            *intervention
        else {
            return None;
        };
        let (name, stepper) = (self.marked(node), &self.run.stepper);
        Some(match intervention {
            Restart { .. } => tr!("{name} is already running."),
            _ if !stepper.is_up(node) => tr!("{name} has already crashed."),
            Resume(_) => tr!("{name} is not paused."),
            _ if stepper.is_paused(node) => tr!("{name} is paused."),
            _ if stepper.leader() == Some(node) => tr!("{name} is already the leader."),
            _ if self.run.decision(node).is_some() => tr!("{name} has already decided."),
            _ if self.run.layout.protocol == Protocol::Store => {
                tr!("{name} cannot start an election.")
            }
            _ => tr!("{name} is not waiting for a message."),
        })
    }

    /// Looks up a server with its name, so that an error shows which server a role means.
    fn named_server(&mut self, line: &Line, word: &str) -> Outcome<(NodeId, String)> {
        self.server(line, word).map(|node| (node, self.cast.name(node)))
    }

    fn set_clock(&mut self, line: &Line, server: &str, rate: u32) -> Outcome {
        let node = self.server(line, server)?;
        let (min, max) = CLOCK_PERCENTS.into_inner();
        let percent = u16::try_from(rate).unwrap_or(max).clamp(min, max);
        if u32::from(percent) != rate {
            let message = tr!("A clock can run at {min}% to {max}% of its normal rate.");
            return Err(line.error(message));
        }
        self.run.act(Intervention::ClockRate { node, percent }, self.index);
        Ok(())
    }

    fn timeout_obstacle(&self, node: NodeId, name: &str) -> String {
        if self.run.decision(node).is_some() {
            tr!("{name} cannot time out, because it has already decided.")
        } else if self.run.layout.protocol == Protocol::TwoPhaseCommit {
            tr!("{name} cannot time out, because it is not waiting for a message.")
        } else if !self.run.layout.has_election_timers {
            tr!("This store has no election timers. Choose one that has, such as cap?mode=cp.")
                .to_owned()
        } else if self.run.stepper.leader() == Some(node) {
            self.victory(node, name)
        } else {
            tr!("{name} cannot time out now. It must be a running follower or candidate, and any \
                 lease that it has granted must have expired.")
        }
    }

    /// Explains that a server cannot time out because it has won an election.
    fn victory(&self, node: NodeId, name: &str) -> String {
        let term = self.run.stepper.term(node);
        let campaign = self.run.elections.campaign(&*self.run.stepper, node);
        match campaign.and_then(|it| Some((it.won?, it.voters))) {
            Some((at, Some(voters))) => tr!(
                "{name} cannot time out, because it is the leader. It won term {term} at {at} s, \
                 with the votes of {voters}.",
                voters = voters.iter().map(|it| self.cast.name(it)).collect::<Vec<_>>().join(", ")
            ),
            Some((at, None)) => tr!(
                "{name} cannot time out, because it is the leader. It won term {term} at {at} s."
            ),
            None => tr!("{name} cannot time out, because it is the leader."),
        }
    }

    fn request(&mut self, line: &Line, request: &Request) -> Outcome {
        let node = self.process(line, &request.client)?;
        if self.run.latest_operation(node).is_some_and(|(_, it)| it.reply.is_none()) {
            return Err(line
                .error(tr!(
                    "{client} is still waiting for an earlier request. Use another client, or wait \
                 for the answer.",
                    client = request.client
                ))
                .for_readers(tr!(
                    "{client} is still waiting for an answer.",
                    client = self.marked(node)
                )));
        }
        let home = self.run.home(node);
        let server = request.server.as_ref().map_or(Ok(home), |it| self.cast.server(line, it))?;
        if self.role_homes.get(&line.number).is_some_and(|guess| *guess != server) {
            // The run starts again, so an author sees this error only if no home ever fits.
            self.role_homes.insert(line.number, server);
            return Err(line.error(tr!(
                "The server with this role depends on the home of {client}. Name a server instead.",
                client = request.client
            )));
        }
        let (key, is_write) = (self.cast.key(request), request.value.is_some());
        let addressee = (server != home).then_some(server);
        let code = command::Request { key, is_write, server: addressee }.code();
        let index = self.run.operations.len();
        self.run.act(Intervention::Command { node, code }, self.index);
        self.mark(RunTarget::Operation(index));
        let Some(operation) = self.run.operations.get_mut(index) else { return Ok(()) };
        (operation.server, operation.line) = (server, Some(line.number));
        match operation.value.zip(request.value.as_ref()) {
            Some((value, word)) => self.cast.declare_value(line, value, word),
            None => Ok(()),
        }
    }

    fn partition(&mut self, line: &Line, names: &[Vec<String>]) -> Outcome {
        let mut unlisted = NodeSet::first(self.run.layout.names.servers.into());
        let mut groups = vec![NodeSet::default(); names.len()];
        for (group, names) in groups.iter_mut().zip(names) {
            for name in names {
                let node = self.cast.server(line, name)?;
                if !unlisted.contains(node) {
                    return Err(line.error(tr!("The partition lists {name} twice.")));
                }
                unlisted.remove(node);
                group.insert(node);
            }
        }
        // The intervention makes the last group from the servers that it does not list.
        groups.truncate(groups.len() - usize::from(unlisted.is_empty()));
        if groups.is_empty() {
            let message = tr!("A partition needs at least two groups, as in partition A | B C.");
            return Err(line.error(message).for_more_servers());
        }
        // In a link, partitions accumulate.
        let heal = self.run.stepper.blocked_links().any().then_some(Intervention::Heal);
        let changes = heal.into_iter().chain([Intervention::Partition(groups)]).collect();
        self.change_network(line, changes, tr!("The network already has this partition."))
    }

    fn cut(&mut self, line: &Line, from: &str, to: &[String], is_two_way: bool) -> Outcome {
        let (from, to) = (vec![from.to_owned()], to.to_vec());
        let cut = if is_two_way { Intervention::CutLink } else { Intervention::CutOneWay };
        let links = self.filters(line, &Messages { class: None, from, to })?;
        let changes = links.iter().map(|link| cut(link.from, link.to)).collect();
        self.change_network(line, changes, tr!("This link is already cut."))
    }

    /// Applies changes of the connectivity, and makes each changed link a target of the line.
    fn change_network(
        &mut self,
        line: &Line,
        changes: Vec<Intervention>,
        obstacle: &str,
    ) -> Outcome {
        let before = self.run.stepper.blocked_links().clone();
        for change in changes {
            self.run.act(change, self.index);
        }
        let after = self.run.stepper.blocked_links().clone();
        let has_changed = |a, b| before.is_blocked(a, b) != after.is_blocked(a, b);
        for b in (0..self.run.layout.names.servers).map(NodeId) {
            for a in (0..b.0).map(NodeId).filter(|a| has_changed(*a, b) || has_changed(b, *a)) {
                self.mark(RunTarget::Link(ServerPair(a, b)));
            }
        }
        if before == after { Err(line.error(obstacle)) } else { Ok(()) }
    }

    pub(super) fn hold(&mut self, line: &Line, messages: &Messages) -> Outcome {
        let mut filters = self.filters(line, messages)?;
        let is_held = |filter: Filter| self.run.holds.iter().any(|(held, _)| *held == filter);
        filters.retain(|it| !is_held(*it) && !is_held(Filter { class: None, ..*it }));
        if filters.is_empty() {
            return Err(line.error(tr!("These messages are already held.")));
        }
        filters.into_iter().for_each(|filter| self.run.hold(filter, self.index));
        Ok(())
    }

    fn release(&mut self, line: &Line, messages: Option<&Messages>) -> Outcome {
        let mut links: Vec<_> = self.run.holds.iter().map(|(held, _)| held.link()).collect();
        if links.is_empty() {
            return Err(line.error(tr!("No hold is in force, so there is nothing to release.")));
        }
        if let Some(messages) = messages {
            let named = self.filters(line, messages)?;
            links.retain(|link| named.iter().any(|it| it.link() == *link));
        }
        if links.is_empty() {
            return Err(line.error(tr!("These messages are not held.")));
        }
        links.into_iter().for_each(|link| self.run.release(link, self.index));
        Ok(())
    }
}
