//! Waits for the event of an `until`. Only the arrival of a message must still be in the future.

use super::run::{Filter, Run};
use super::{Outcome, Resolver};
use crate::roles::Role;
use crate::statement::{Event, Line, Messages};
use crate::{deviation, protocol};
use figure::RunTarget;
use figure::stepper::{Message, Reply};
use i18n::tr;
use machine::NodeId;

/// A sentence about an event, or `None` if the event does not happen in time.
type Match = Outcome<Option<String>>;

impl Resolver<'_> {
    pub(super) fn until(&mut self, line: &Line, event: &Event) -> Match {
        match event {
            Event::Leads(name) => self.until_leads(line, name, false),
            Event::AcquiresLock(name) => self.until_leads(line, name, true),
            Event::Receives(messages) => self.until_receives(line, messages),
            Event::AnotherLeads => self.until_another_leads(line),
            Event::Decides(name) => self.until_decides(line, name).map(Some),
            Event::Done(client) => self.until_done(line, client),
        }
    }

    /// Returns the sentence that tells a reader that an event has not happened.
    pub(super) fn missing_event(&self, line: &Line, event: &Event) -> Outcome<String> {
        let marked = |name: &str| self.cast.process(line, name).map(|node| self.marked(node));
        Ok(match event {
            Event::Leads(name) => tr!("{name} does not become the leader.", name = marked(name)?),
            Event::AcquiresLock(name) => tr!("{name} does not get the lock.", name = marked(name)?),
            Event::AnotherLeads => tr!("No other server becomes the leader.").to_owned(),
            Event::Decides(name) => tr!("{name} does not decide.", name = marked(name)?),
            Event::Done(name) => tr!("{name} gets no answer.", name = marked(name)?),
            Event::Receives(messages) => self.missing_arrival(self.filters(line, messages)?[0]),
        })
    }

    /// Tells a reader that a message does not arrive. A picture may draw a client and its server as
    /// one, so no sentence names both.
    fn missing_arrival(&self, filter: Filter) -> String {
        let (ids, (from, to)) = (self.cast.ids, (self.marked(filter.from), self.marked(filter.to)));
        let is_further = self.run.arrived.iter().any(|it| filter.covers(*it));
        if filter.to.0 >= ids.servers {
            let latest = self.run.latest_operation(filter.to).map(|(_, it)| it);
            return match latest.filter(|it| matches!(it.reply, None | Some(Reply::Unknown))) {
                Some(request) => deviation::of_request(request, ids),
                None => tr!("{client} receives no further answer.", client = to),
            };
        }
        match (filter.from.0 >= ids.servers, protocol::kind(filter.class), is_further) {
            (true, _, true) => tr!("{client} sends no further request.", client = from),
            (true, _, false) => tr!("{client}'s request does not arrive.", client = from),
            (_, None, true) => tr!("{to} receives no further message from {from}."),
            (_, None, false) => tr!("{to} receives no message from {from}."),
            (_, Some(kind), true) => {
                tr!("{to} receives no further \"{kind}\" message from {from}.")
            }
            (_, Some(kind), false) => tr!("{to} receives no \"{kind}\" message from {from}."),
        }
    }

    /// Tells a reader that there is no message for a `lose`.
    pub(super) fn missing_loss(&self, filter: Filter) -> String {
        let has_client = filter.from.max(filter.to).0 >= self.cast.ids.servers;
        if has_client || self.run.sent.iter().any(|it| filter.covers(*it)) {
            return self.missing_arrival(filter);
        }
        let (from, to) = (self.marked(filter.from), self.marked(filter.to));
        match protocol::kind(filter.class) {
            Some(kind) => tr!("{from} sends no \"{kind}\" message to {to}."),
            None => tr!("{from} sends no message to {to}."),
        }
    }

    /// Gives a server the role of the leader.
    pub(super) fn elect(&mut self, node: NodeId) {
        self.cast.roles.elect(node);
        self.term = Some(self.run.stepper.term(node));
    }

    fn until_leads(&mut self, line: &Line, name: &str, is_lock: bool) -> Match {
        let node = self.server(line, name)?;
        let has_happened = self.wait_for(|run| {
            run.stepper.leader() == Some(node) && (!is_lock || run.lock_holders.contains(node))
        });
        if has_happened {
            self.elect(node);
        }
        let (name, at) = (self.cast.name(node), self.run.now());
        Ok(has_happened.then(|| match is_lock {
            true => tr!("{name} holds the lock at {at} s."),
            false => tr!("{name} leads at {at} s."),
        }))
    }

    fn until_another_leads(&mut self, line: &Line) -> Match {
        let (known, term) = (self.cast.roles.server(Role::Leader), self.term.unwrap_or(0));
        // An isolated leader of an earlier term may not have stepped down.
        let successor = |run: &Run| {
            run.writable_leader().filter(|it| Some(*it) != known && run.stepper.term(*it) >= term)
        };
        if !self.wait_for(|run| successor(run).is_some()) && self.term.is_none() {
            return Err(line
                .error(tr!("This store has no leader that another node could replace."))
                .for_readers(tr!("No server becomes the leader.")));
        }
        Ok(successor(&self.run).map(|node| {
            self.elect(node);
            self.mark(RunTarget::Process(&node.to_string()));
            tr!("{name} leads at {at} s.", name = self.cast.name(node), at = self.run.now())
        }))
    }

    fn until_done(&mut self, line: &Line, client: &str) -> Match {
        let Some((index, _)) = self.run.latest_operation(self.cast.client(line, client)?) else {
            return Err(line.error(tr!("{client} has not made a request yet.")));
        };
        self.wait_for(|run| run.operations[index].ended.is_some());
        self.mark(RunTarget::Operation(index));
        let ended = self.run.operations[index].ended;
        Ok(ended.map(|at| tr!("The request of {client} ends at {at} s.")))
    }

    fn until_receives(&mut self, line: &Line, messages: &Messages) -> Match {
        let filters = self.filters(line, messages)?;
        let matches = |message: &&Message| filters.iter().any(|it| it.matches(message));
        let arrival = |run: &Run| run.arrivals.iter().find(matches).cloned();
        self.wait_for(|run| arrival(run).is_some());
        Ok(arrival(&self.run).map(|message| {
            self.mark(RunTarget::Message(message.id.0));
            let [contents, from, to] = self.describe(&message);
            tr!("{to} receives \"{contents}\" from {from}.")
        }))
    }
}
