//! Performs a scenario's statements in a run, and so finds the time of each.
//!
//! An action *settles* when each message that it has caused, directly or indirectly, has arrived,
//! has been lost or is held. The next action starts one latency later. A `wait` or an `until` in the
//! next line replaces the settling. Timers keep running, but nothing waits for them.

mod actions;
mod consensus;
mod elections;
mod events;
mod expectations;
mod notes;
mod run;

use self::run::{EVENTS_MAX, Filter, Limit, Run};
use crate::cast::Cast;
use crate::characters::excerpt;
use crate::claims;
use crate::compiled::{Actual, Compiled, CompiledLine, ExpectationResult};
use crate::error::ScenarioError;
use crate::performance::Performance;
use crate::roles::Roles;
use crate::settings::{LOSS_START, RoleHomes, Settings};
use crate::statement::{Action, Line, Messages, Scenario, Statement};
use crate::stores::Entries;
use figure::RunTarget;
use figure::notes::LinkedNote;
use figure::stepper::{Layout, Message, Protocol, Reply};
use i18n::tr;
use machine::{NodeId, Time};
use scene::Target;

/// The longest time that one line may wait.
const WAIT_MAX: Time = Time::s(180);

/// The longest time that the first line waits for a leader.
const ELECTION_MAX: Time = Time::s(10);

/// The largest number of times that a run starts again with a corrected home.
const RESTARTS_MAX: usize = 2 * figure::sketch::CLIENTS_MAX;

/// The part of a scenario that is performed.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Extent {
    /// All statements, within the length that the link sets.
    AsWritten,
    /// All statements, in a run that is as long as they need.
    Fitted,
    /// This many statements. The later ones, which a `lose` may wait for, cannot be performed.
    First(usize),
}

/// The part of a run in which the network loses messages at random.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Losses {
    /// The part that the link sets, which is usually the whole run.
    AsWritten,
    /// The part after the store's start and after `start the picture`.
    AfterPreparation,
}

type Outcome<T = ()> = Result<T, ScenarioError>;

/// Performs a parsed scenario.
///
/// A client's home is a setting of the run, but only the run can tell which server has a role. The
/// homes are therefore guessed, and the run starts again after each wrong guess.
pub fn resolve(
    scenario: &Scenario,
    entries: Entries<'_>,
    extent: Extent,
    losses: Losses,
) -> Outcome<Performance> {
    let scenario = &mut scenario.clone();
    if losses == Losses::AfterPreparation {
        // This time is after the end of any scenario. The end of the preparation replaces it.
        scenario.link.pairs.push((LOSS_START.to_owned(), "3600s".to_owned()));
    }
    let scenario = &*scenario;
    let has_picture_start =
        scenario.statements.iter().any(|it| it.statement == Statement::StartPicture);
    let (mut homes, mut restarts) = (RoleHomes::new(), 0);
    loop {
        let statements = match extent {
            Extent::First(count) => &scenario.statements[..count],
            Extent::AsWritten | Extent::Fitted => &scenario.statements[..],
        };
        // The later statements keep their clients in the picture, unless their servers are missing.
        let (settings, cast, stepper) = match Settings::prepare(scenario, entries, &mut homes) {
            Err(_) if matches!(extent, Extent::First(_)) => {
                let part = Scenario { statements: statements.to_vec(), ..scenario.clone() };
                Settings::prepare(&part, entries, &mut homes)
            }
            prepared => prepared,
        }?;
        let blank = |line: &Line| CompiledLine { line: line.number, ..CompiledLine::default() };
        let mut resolver = Resolver {
            statements,
            extent,
            losses,
            settings,
            cast,
            run: Run::new(stepper, statements.len()),
            lines: statements.iter().map(blank).collect(),
            roles: Vec::new(),
            notes: Vec::new(),
            role_homes: homes.clone(),
            term: None,
            index: 0,
            next_action: Time::ZERO,
        };
        match resolver.perform_all(has_picture_start) {
            Ok(()) => return resolver.into_performance(scenario),
            Err(_) if resolver.role_homes != homes && restarts < RESTARTS_MAX => {
                (homes, restarts) = (resolver.role_homes, restarts + 1);
            }
            Err(error) => return Err(error),
        }
    }
}

/// Returns the message for a false `expect` about a read. `got` is the value of a read that has
/// succeeded, and `result` is a sentence about the request. The value `None` stands for nothing.
fn unmet_read(expected: Option<&str>, got: Option<Option<&str>>, result: &str) -> String {
    match (expected.map(excerpt), got) {
        (Some(expected), Some(Some(got))) => tr!("Expected {expected}, got {got}."),
        (Some(expected), Some(None)) => tr!("Expected {expected}, got nothing."),
        (Some(expected), None) => tr!("Expected {expected}. {result}"),
        (None, Some(Some(got))) => tr!("Expected nothing, got {got}."),
        (None, _) => tr!("Expected a read that returns nothing. {result}"),
    }
}

struct Resolver<'a> {
    statements: &'a [Line],
    extent: Extent,
    losses: Losses,
    settings: Settings,
    cast: Cast,
    run: Run,
    lines: Vec<CompiledLine>,
    /// The roles after each statement so far.
    roles: Vec<Roles>,
    /// The notes so far.
    notes: Vec<LinkedNote>,
    role_homes: RoleHomes,
    /// The term in which `the leader` got that role, or `None` if no server has led yet.
    term: Option<u32>,
    /// The index of the statement that is being performed.
    index: usize,
    /// The earliest time for the next action.
    next_action: Time,
}

impl Resolver<'_> {
    fn perform_all(&mut self, has_picture_start: bool) -> Outcome {
        self.run.counts_random_losses = self.settings.has_loss_start();
        self.start_up()?;
        if !has_picture_start {
            self.end_preparation(self.next_action);
        }
        while self.index < self.statements.len() {
            self.perform_next()?;
        }
        Ok(())
    }

    /// Lets the network lose messages from a later time on, if it has spared the preparation.
    fn end_preparation(&mut self, at: Time) {
        if self.losses == Losses::AfterPreparation {
            self.run.stepper.set_loss_start(at);
            self.settings.set_loss_start(at);
        }
    }

    fn into_performance(mut self, scenario: &Scenario) -> Outcome<Performance> {
        self.finish(self.statements.last().map_or(scenario.link_line, |line| line.number))?;
        self.report_late_values();
        let Self { statements, settings, cast, run, mut lines, roles, .. } = self;
        let link = settings.address(scenario.zoom.as_deref())?;
        let warnings = claims::check(&settings, &cast, &run.operations, statements, &mut lines)?;
        let uses_message_numbers = lines.iter().any(|it| it.uses_message_numbers);
        let compiled = Compiled { link, lines, uses_message_numbers, warnings };
        let final_values =
            run.layout.replicas.iter().filter_map(|it| run.stepper.values(it)).collect();
        let mut history = run.operations;
        history.iter_mut().for_each(|it| it.client_name = cast.name(it.client));
        let (ids, protocol, decisions) = (cast.ids, run.layout.protocol, run.decisions);
        Ok(Performance { compiled, ids, history, roles, final_values, protocol, decisions })
    }

    /// Waits until the store is ready: it has a leader if it elects one by itself, and its stored value.
    fn start_up(&mut self) -> Outcome {
        let layout = self.run.layout.clone();
        let first = self.statements.iter().take_while(|it| it.is_note()).count();
        let starts_with_election = self.statements.get(first).is_some_and(Line::is_timeout);
        // The stored value is written at a fixed time, and needs a leader by then.
        if layout.has_initial_write && starts_with_election && self.run.is_silent() {
            (0..=first).try_for_each(|_| self.perform_next())?;
        }
        self.run.advance_to(layout.begin);
        if layout.elects_by_itself {
            self.run
                .advance_until(layout.begin + ELECTION_MAX, |it| it.writable_leader().is_some());
            self.run.advance_to(self.run.now() + layout.latency * 2);
        }
        if layout.has_initial_write {
            let reply = |run: &Run| run.operations.first().and_then(|write| write.reply);
            self.wait_for(|run| run.is_settled() && reply(run).is_some());
            if reply(&self.run) != Some(Reply::Written) && self.extent != Extent::First(0) {
                return Err(self.settings.error(tr!(
                    "The store was not ready for the value of stored=on. Remove that setting, and \
                     write the first value with a statement."
                )).for_readers(tr!(
                    "{client}'s first write is not confirmed.",
                    client = self.marked(NodeId(layout.names.servers))
                )));
            }
        }
        if let Some(leader) = self.run.stepper.leader() {
            self.cast.roles = Roles::new(layout.replicas, leader);
            self.elect(leader);
        }
        self.next_action = self.run.now() + layout.latency;
        Ok(())
    }

    fn perform_next(&mut self) -> Outcome {
        let line = &self.statements[self.index];
        if matches!(line.statement, Statement::Act(_) | Statement::Hold(_) | Statement::Lose(_)) {
            self.run.advance_to(self.next_action);
        }
        self.check_limits(line.number)?;
        self.lines[self.index].start_us = self.run.now().as_us();
        let outcome = self.perform(line).map_err(|error| self.with_role_obstacle(line, error));
        // A limit stops the run, and is then the real reason for any other error.
        // A reader needs only the missing fact.
        let obstacle = outcome.as_ref().err().and_then(|it| it.obstacle.clone());
        let limits = self.check_limits(line.number);
        limits
            .map_err(|it| ScenarioError { obstacle: obstacle.or(it.obstacle), ..it })
            .and(outcome)?;
        if line.is_wait() {
            self.next_action = self.run.now();
        }
        self.lines[self.index].end_us = self.run.now().as_us();
        self.roles.push(self.cast.roles);
        self.index += 1;
        Ok(())
    }

    /// Explains the error of a line with a role, which may now mean another server than its author's.
    fn with_role_obstacle(&self, line: &Line, error: ScenarioError) -> ScenarioError {
        let mut statement = line.statement.clone();
        let has_role = statement.names_mut().iter().any(|(_, it)| self.cast.role(it).is_some());
        match self.run.stepper.leader().filter(|_| has_role && error.obstacle.is_none()) {
            Some(it) => error.for_readers(tr!("Now {name} is the leader.", name = self.marked(it))),
            None => error,
        }
    }

    fn perform(&mut self, line: &Line) -> Outcome {
        match &line.statement {
            Statement::Act(action) => self.act_and_settle(line, action)?,
            Statement::Hold(messages) => self.hold(line, messages)?,
            Statement::Lose(messages) => {
                for filter in self.filters(line, messages)? {
                    self.run.lose(filter, self.index);
                }
            }
            Statement::Wait(duration) if *duration > WAIT_MAX => {
                let message = tr!("A line can wait for at most {limit} s.", limit = WAIT_MAX);
                return Err(line.error(message));
            }
            Statement::Wait(duration) => self.run.advance_to(self.run.now() + *duration),
            Statement::Until(event) => {
                let Some(matched) = self.until(line, event)? else {
                    let message =
                        tr!("This event does not happen within {limit} s.", limit = WAIT_MAX);
                    return Err(line.error(message).for_readers(self.missing_event(line, event)?));
                };
                self.lines[self.index].matched = Some(matched);
            }
            Statement::Show => {
                if self.statements[..self.index].iter().any(|it| it.statement == Statement::Show) {
                    return Err(line.error(tr!("A scenario can show only one moment.")));
                }
                self.settings.link.moment = Some(self.run.now().as_us());
            }
            Statement::StartPicture => self.start_picture(line)?,
            Statement::Note { process, text } => self.note(line, process, text)?,
            Statement::ExpectDecision { server, value } => {
                let result = self.check_decision(line, server, value.as_deref())?;
                self.lines[self.index].expectation = Some(result);
            }
            Statement::ExpectNoDecision => {
                self.lines[self.index].expectation = Some(self.check_no_decision());
            }
            Statement::ExpectRead { client, value } => {
                let result = self.check_read(self.cast.client(line, client)?, value.as_deref());
                self.lines[self.index].expectation = Some(result);
            }
            Statement::ExpectWaiting(name) => {
                self.lines[self.index].expectation = Some(self.check_waiting(line, name)?);
            }
            Statement::ExpectStored { server, value, key } => {
                let result = self.check_stored(line, server, value.as_deref(), key.as_deref())?;
                self.lines[self.index].expectation = Some(result);
            }
            // Claims are checked against the finished link.
            Statement::Expect(_) => {}
        }
        Ok(())
    }

    fn act_and_settle(&mut self, line: &Line, action: &Action) -> Outcome {
        // A vote settles together with the start of the transaction, so that it can follow that line.
        if !line.is_vote() {
            self.run.begin_action();
        }
        self.act(line, action)?;
        let next = self.statements[self.index + 1..].iter().find(|it| !it.is_note());
        if matches!(action, Action::StartTransaction(_) | Action::VoteNo(_))
            && next.is_some_and(Line::is_vote)
        {
            return Ok(());
        }
        if !next.is_some_and(Line::is_wait) && !self.wait_for(Run::is_settled) {
            let error = line.error(tr!(
                "The messages of this action do not end within {limit} s. Add a line with wait or \
                 until after it.",
                limit = WAIT_MAX
            ));
            return Err(error.for_readers(tr!("The servers never stop sending messages.")));
        }
        if let Action::TimeOut(name) = action {
            let candidate = self.cast.server(line, name)?;
            if self.run.stepper.leader() == Some(candidate) {
                self.elect(candidate);
            }
        }
        self.next_action = self.run.now() + self.run.layout.latency;
        Ok(())
    }

    fn start_picture(&mut self, line: &Line) -> Outcome {
        for earlier in &self.statements[..self.index] {
            if earlier.statement == Statement::StartPicture {
                return Err(line.error(tr!("The picture can start only once.")));
            }
            if earlier.statement == Statement::Show {
                return Err(line.error(tr!("The picture must start before the line with show.")));
            }
        }
        self.end_preparation(self.run.now() + Time::us(1));
        // A part of a scenario may end here, and then shows its preparation.
        let goes_on = |it: &Line| it.is_wait() || matches!(it.statement, Statement::Act(_));
        if self.statements[self.index..].iter().any(goes_on) {
            self.settings.link.since = Some(self.run.now().as_us());
            // The events of this instant belong to the starting state.
            self.run.advance_to(self.run.now() + Time::us(1));
        } else if !matches!(self.extent, Extent::First(_)) {
            return Err(line.error(tr!(
                "The picture would be empty, because no action or wait follows this line."
            )));
        }
        Ok(())
    }

    fn wait_for(&mut self, is_done: impl Fn(&Run) -> bool) -> bool {
        self.run.advance_until(self.run.now() + WAIT_MAX, is_done)
    }

    /// Returns the id of a server or a client, for a sentence in which the figure replaces ids.
    fn marked(&self, node: NodeId) -> String {
        figure::names::node::marked(self.cast.ids.name(node))
    }

    /// Returns the contents, the sender and the receiver of a message in the author's words.
    fn describe(&self, message: &Message) -> [String; 3] {
        let contents = self.cast.names.applied(self.run.stepper.describe(message.id));
        [contents, self.cast.name(message.from), self.cast.name(message.to)]
    }

    fn check_read(&mut self, node: NodeId, expected: Option<&str>) -> ExpectationResult {
        let client = self.cast.name(node);
        let Some((index, operation)) = self.run.latest_operation(node) else {
            let message = unmet_read(expected, None, &tr!("{client} has not made a request yet."));
            return ExpectationResult::new(false, message.clone(), Actual::Sentence(message));
        };
        let read = if let Some(Reply::Read(value)) = operation.reply { Some(value) } else { None };
        let is_met = read.is_some() && read == expected.map_or(Some(0), |it| self.cast.value(it));
        let result = match (operation.value, operation.reply) {
            (Some(_), _) | (_, Some(Reply::Written)) => {
                tr!("The latest request of {client} is a write.")
            }
            (_, None) => tr!("{client} is still waiting for an answer."),
            (_, Some(Reply::Read(0))) => tr!("{client} reads nothing."),
            (_, Some(Reply::Read(value))) => {
                let id = value.to_string();
                tr!("{client} reads {value}.", value = self.cast.names.shown(&id))
            }
            (_, Some(Reply::Siblings)) => tr!("{client} reads several conflicting values."),
            (_, Some(Reply::Refused)) => tr!("The store refuses the read of {client}."),
            (_, Some(Reply::Unknown)) => tr!("The read of {client} ends without a result."),
        };
        let id = read.map(|value| value.to_string());
        let got = id.as_ref().map(|id| (read != Some(0)).then(|| self.cast.names.shown(id)));
        let message = if is_met { result } else { unmet_read(expected, got, &result) };
        self.mark(RunTarget::Operation(index));
        ExpectationResult::new(is_met, message, Actual::Request(index))
    }

    /// Runs to the end of the link's run, and completes the link and the lines.
    fn finish(&mut self, last_line: usize) -> Outcome {
        self.run.await_all_actions();
        self.wait_for(Run::is_settled);
        self.check_limits(last_line)?;
        if !matches!(self.extent, Extent::First(_)) {
            self.await_losses()?;
        }
        let length = self.fit_length()?;
        // A hold that is never released applies to the rest of the run too.
        self.run.advance_to(length);
        self.check_limits(last_line)?;
        for (index, effects) in std::mem::take(&mut self.run.effects).into_iter().enumerate() {
            self.index = index;
            effects.messages.iter().for_each(|id| self.mark(RunTarget::Message(id.0)));
            self.lines[index].uses_message_numbers = effects.uses_message_numbers;
            if let Some([contents, from, to]) = effects.lost.map(|it| self.describe(&it)) {
                let matched = tr!("The message \"{contents}\" from {from} to {to} is lost.");
                self.lines[index].matched = Some(matched);
            }
        }
        self.settings.link.ev = self.run.layout.names.write_inputs(&self.run.inputs);
        self.settings.link.notes = figure::notes::to_link_value(&self.notes);
        self.settings.link.names = self.cast.names.to_link_value();
        Ok(())
    }

    /// Returns the length of the link's run.
    fn fit_length(&mut self) -> Outcome<Time> {
        let Layout { protocol, latency, .. } = self.run.layout;
        let (mut end, mut margin) = (self.run.now(), latency);
        if protocol != Protocol::Store {
            // Such a run ends by itself, so a final wait adds nothing to it.
            (end, margin) = (self.run.last_activity, latency * 2);
            let link = &mut self.settings.link;
            link.moment = link.moment.map(|it| it.min(end.as_us()));
            link.since = link.since.filter(|it| *it < end.as_us());
            self.notes.iter_mut().for_each(|note| note.at = note.at.min(end));
        }
        if protocol == Protocol::TwoPhaseCommit {
            return Ok(end);
        }
        if self.extent != Extent::AsWritten {
            self.settings.allow_length(end);
        }
        self.settings.fit_length(end, margin)
    }

    /// Waits until each `lose` has lost its message.
    fn await_losses(&mut self) -> Outcome {
        self.wait_for(Run::has_lost_all);
        let Some(&(filter, index)) = self.run.losses.first() else { return Ok(()) };
        let error = self.statements[index].error(tr!(
            "No such message is sent after this line. Put the line before the action that sends the \
             message."
        ));
        Err(error.for_readers(self.missing_loss(filter)))
    }

    fn check_limits(&self, mut line: usize) -> Outcome {
        // A run of Paxos is shorter than others, but a wait beyond its end is allowed if no action follows.
        let length = self.settings.length_max().filter(|it| self.run.last_activity > *it);
        let message = match length.map(Limit::Duration).or(self.run.exceeded_limit()) {
            None => return Ok(()),
            Some(Limit::Events) => {
                tr!("The run exceeds {limit} events before this line ends.", limit = EVENTS_MAX)
            }
            Some(Limit::Interventions) => tr!(
                "The link would need more than {limit} interventions. A hold of one kind of \
                 message needs two for each message.",
                limit = sim::INPUTS_MAX
            ),
            Some(Limit::Duration(limit)) => {
                let crossing = self.lines.iter().find(|it| it.end_us > limit.as_us());
                line = crossing.map_or(line, |it| it.line);
                tr!("A scenario can last at most {limit} s.")
            }
        };
        Err(ScenarioError::new(line, message)
            .for_readers(tr!("The next step would take too long.")))
    }

    /// Adds a target to the present line.
    fn mark(&mut self, target: RunTarget<'_>) {
        self.lines[self.index].targets.push(Target::from(target).as_str().to_owned());
    }

    /// Looks up a server, and makes it a target of the present line.
    fn server(&mut self, line: &Line, name: &str) -> Outcome<NodeId> {
        let node = self.cast.server(line, name)?;
        self.mark(RunTarget::Process(&node.to_string()));
        Ok(node)
    }

    /// Looks up a server or a client that exists in the run.
    fn process(&self, line: &Line, name: &str) -> Outcome<NodeId> {
        let node = self.cast.process(line, name)?;
        if node.0 >= self.run.layout.names.nodes {
            return Err(line.error(tr!("The link's settings leave no client for {name}.")));
        }
        Ok(node)
    }

    /// Returns one filter for each pair of a sender and another receiver.
    fn filters(&self, line: &Line, messages: &Messages) -> Outcome<Vec<Filter>> {
        let set = |names: &[String]| -> Outcome<machine::NodeSet> {
            names.iter().map(|name| self.process(line, name)).collect()
        };
        let (class, senders, receivers) =
            (messages.class, set(&messages.from)?, set(&messages.to)?);
        let from_one =
            |from| receivers.without(from).iter().map(move |to| Filter { class, from, to });
        let filters: Vec<_> = senders.iter().flat_map(from_one).collect();
        if filters.is_empty() {
            return Err(line.error(tr!("The sender and the receiver must be different.")));
        }
        Ok(filters)
    }
}
