//! The statements and the kinds of message that each protocol has.

use crate::characters::excerpt;
use crate::error::ScenarioError;
use crate::forms::{ALL, CLASSES, COMMIT, CONSENSUS, FORMS, NOT_PAXOS, PAXOS, STORE, Scope};
use crate::roles::Role;
use crate::statement::{Action, Event, Line, NameUse, Statement};
use figure::stepper::{MessageClass, Protocol};
use i18n::tr;

/// A first line for each consensus protocol.
pub const PAXOS_LINK: &str = "flp-triangle?protocol=paxos";
pub const COMMIT_LINK: &str = "layers?show=commit";
pub const RAFT_LINK: &str = "cap?mode=cp";

/// The largest number of different values in a scenario of Paxos.
pub const PROPOSALS_MAX: usize = 5;

/// The words for the decisions of two-phase commit, in the order of their values.
pub const OUTCOMES: [&str; 2] = ["abort", "commit"];

/// Returns the singular and the plural for each kind of message that a protocol has.
pub fn kinds(protocol: Protocol) -> impl Iterator<Item = [&'static str; 2]> {
    CLASSES.into_iter().filter(move |(.., scope)| scope.contains(&protocol)).map(|it| it.0)
}

/// Returns the word for a class of messages, or `None` for all messages.
pub fn kind(class: Option<MessageClass>) -> Option<&'static str> {
    class.and(CLASSES.into_iter().find(|it| it.1 == class)).map(|([singular, _], ..)| singular)
}

/// Lists an example of each event for which `until` can wait, except a message's arrival.
pub fn events(protocol: Protocol) -> &'static str {
    match protocol {
        Protocol::Store => "B leads, another node leads, B acquires the lock, Alice is done",
        Protocol::Paxos | Protocol::TwoPhaseCommit => "B decides",
    }
}

/// Fails at the first line whose statement, role or kind of message the protocol lacks.
pub fn check(lines: &[Line], protocol: Protocol) -> Result<(), ScenarioError> {
    for line in lines {
        if !scope(&line.statement).contains(&protocol) {
            return Err(line.error(missing_statement(&excerpt(&line.text), protocol)));
        }
        let class = class(&line.statement);
        let is_missing =
            |(_, it, scope): &(_, _, Scope)| *it == class && !scope.contains(&protocol);
        if let Some(([kind, _], ..)) = CLASSES.into_iter().find(is_missing) {
            return Err(line.error(missing_kind(kind, protocol)));
        }
        let is_role = |(usage, name): (NameUse, &mut String)| {
            usage == NameUse::Process && Role::named(name).is_some()
        };
        if protocol != Protocol::Store
            && line.statement.clone().names_mut().into_iter().any(is_role)
        {
            let message =
                tr!("This protocol has no leader and no followers. Name a node, such as A.");
            return Err(line.error(message));
        }
    }
    Ok(())
}

/// Returns the error for a kind of message that a protocol lacks.
pub fn missing_kind(kind: &str, protocol: Protocol) -> String {
    tr!(
        "A statement cannot select messages by \"{kind}\" here. The kinds are: {kinds}. The kind \
         \"message\" matches every message.",
        kinds = kinds(protocol).map(|it| it[0]).collect::<Vec<_>>().join(", ")
    )
}

/// Returns the protocol that the scenarios of a diagram drive.
pub fn of_diagram(id: &str) -> Protocol {
    match id {
        "flp-triangle" => Protocol::Paxos,
        "layers" => Protocol::TwoPhaseCommit,
        _ => Protocol::Store,
    }
}

/// Returns the link key of the share of lost messages.
pub fn loss_key(protocol: Protocol) -> &'static str {
    if protocol == Protocol::TwoPhaseCommit { "drop" } else { "loss" }
}

fn scope(statement: &Statement) -> Scope {
    match statement {
        Statement::Act(Action::Request(_) | Action::ClockRate { .. })
        | Statement::ExpectRead { .. }
        | Statement::ExpectStored { key: Some(_), .. }
        | Statement::Until(
            Event::Leads(_) | Event::AcquiresLock(_) | Event::AnotherLeads | Event::Done(_),
        ) => STORE,
        Statement::Act(Action::Propose { .. }) => PAXOS,
        Statement::Act(Action::StartTransaction(_) | Action::VoteNo(_)) => COMMIT,
        Statement::Until(Event::Decides(_))
        | Statement::ExpectDecision { .. }
        | Statement::ExpectNoDecision => CONSENSUS,
        Statement::Act(Action::TimeOut(_)) | Statement::ExpectWaiting(_) => NOT_PAXOS,
        Statement::Act(Action::Restart { is_empty: true, .. }) | Statement::ExpectStored { .. } => {
            &[Protocol::Store, Protocol::Paxos]
        }
        _ => ALL,
    }
}

fn class(statement: &Statement) -> Option<MessageClass> {
    match statement {
        Statement::Hold(it) | Statement::Lose(it) | Statement::Until(Event::Receives(it)) => {
            it.class
        }
        _ => None,
    }
}

fn missing_statement(text: &str, protocol: Protocol) -> String {
    let own = FORMS.iter().filter(|it| it.scope != ALL && it.scope.contains(&protocol));
    let forms = own.map(|it| it.syntax).collect::<Vec<_>>().join(", ");
    match protocol {
        Protocol::Store => tr!(
            "A store has no statement \"{text}\", because its clients only read and write. For \
             Paxos, start with {paxos}. For two-phase commit, start with {commit}.",
            paxos = PAXOS_LINK,
            commit = COMMIT_LINK
        ),
        Protocol::Paxos => tr!(
            "Paxos has no statement \"{text}\". Besides faults and waits, it has these: {forms}."
        ),
        Protocol::TwoPhaseCommit => tr!(
            "Two-phase commit has no statement \"{text}\". Besides faults and waits, it has these: \
             {forms}."
        ),
    }
}
