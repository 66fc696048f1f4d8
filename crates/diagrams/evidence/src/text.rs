//! Descriptions of leases and of the actions that relied on them, and the text alternative.

use super::lifetime::state_at;
use super::params::Params;
use consistency::analysis::evidence::{
    ActionKind, ActionRecord, Evidence, EvidenceKind, Ledger, State,
};
use diagram_kit::parts::text::attributes;
use figure::names::node::marked;
use figure::{TextAlternative, sentences};
use i18n::tr;
use machine::Time;
use scene::number;

fn format_time(time: Time) -> String {
    format!("{} s", number::seconds(time.as_us(), 3))
}

/// Returns the id of a state's legend symbol.
pub fn state_symbol(state: State) -> &'static str {
    match state {
        State::Issued => "made",
        State::Checked => "checked",
        State::Active => "active",
        State::Expiring => "expiring",
        State::Expired => "expired",
        State::Revoked => "revoked",
        State::Superseded => "superseded",
    }
}

/// Returns the name of a state as the reader sees it.
pub fn state_name(state: State) -> &'static str {
    match state {
        State::Issued => tr!("lease" => "granted"),
        State::Checked => tr!("lease" => "received"),
        State::Active => tr!("lease" => "active"),
        State::Expiring => tr!("lease" => "expiring"),
        State::Expired => tr!("lease" => "expired"),
        State::Revoked => tr!("lease" => "revoked"),
        State::Superseded => tr!("lease" => "superseded"),
    }
}

/// Returns `lease 2`, or `term 2` for the evidence of a Raft leader.
pub fn short_name(evidence: &Evidence) -> String {
    match evidence.kind {
        EvidenceKind::Lock => tr!("lease {number}", number = evidence.epoch),
        _ => epoch(evidence),
    }
}

/// Returns `token 2`, or `term 2` for the evidence of a Raft leader.
pub fn epoch(evidence: &Evidence) -> String {
    match evidence.kind {
        EvidenceKind::Lock => tr!("token {epoch}", epoch = evidence.epoch),
        _ => tr!("term {term}", term = evidence.epoch),
    }
}

/// Returns a name such as `Lease of A, token 2`.
pub fn name(evidence: &Evidence) -> String {
    let holder = marked(evidence.holder);
    let title = match evidence.kind {
        EvidenceKind::Votes => tr!("Votes for {holder}"),
        _ => tr!("Lease of {holder}"),
    };
    attributes(&[&title, &epoch(evidence)])
}

/// Returns a name with a state, such as `Lease of A, token 2, expired`.
pub fn name_in_state(evidence: &Evidence, state: State) -> String {
    attributes(&[&name(evidence), state_name(state)])
}

fn describe_end(evidence: &Evidence) -> String {
    let Some((time, state)) = evidence.ends else { return tr!("still valid").to_owned() };
    let time = format_time(time);
    match state {
        State::Revoked => tr!("revoked at {time}"),
        State::Superseded => tr!("superseded at {time}"),
        _ => tr!("expired at {time}"),
    }
}

/// Describes the evidence at `index` in the ledger, and how long its holder relied on it.
pub fn describe_evidence(ledger: &Ledger, index: usize, now: Time) -> String {
    let evidence = &ledger.evidence[index];
    let (while_valid, after_end) = ledger.reliance_time(Some(index), now);
    let time = format_time(evidence.granted_at);
    let grant = match evidence.by {
        Some(service) => tr!("granted by {service} at {time}", service = marked(service)),
        None => tr!("granted by a majority at {time}"),
    };
    let history = tr!(
        "{name}: {history}. The holder relied on it for {while_valid} while it was valid, and for \
         {after_end} afterwards.",
        name = name(evidence),
        history = attributes(&[&grant, &describe_end(evidence)]),
        while_valid = number::duration(while_valid.as_us()),
        after_end = number::duration(after_end.as_us()),
    );
    let transfer = if evidence.transferable {
        tr!("Its token is transferable: others can check it.")
    } else {
        tr!("It is not transferable, because it is not signed.")
    };
    sentences(&history, transfer)
}

fn describe_effect(ledger: &Ledger, action: &ActionRecord) -> String {
    let evidence = &ledger.evidence[action.evidence];
    let (time, token) = (format_time(action.at), evidence.epoch);
    match (action.act.kind, evidence.kind == EvidenceKind::Lock) {
        (ActionKind::Load, _) => tr!("The stored data was loaded at {time} with token {token}."),
        (ActionKind::Read, _) if action.act.shared => {
            tr!("The storage allowed a read at {time} with token {token}.")
        }
        (ActionKind::Read, true) => tr!("A read was answered at {time} with token {token}."),
        (ActionKind::Read, false) => {
            tr!("A read was answered at {time} in term {term}.", term = token)
        }
        (ActionKind::Write, true) => tr!("A write was stored at {time} with token {token}."),
        (ActionKind::Write, false) => {
            tr!("A majority had stored an entry at {time} in term {term}.", term = token)
        }
    }
}

/// Describes an action and its evidence.
pub fn describe_action(ledger: &Ledger, action: &ActionRecord) -> String {
    let lateness = match action.late {
        None => String::new(),
        Some(Time::ZERO) => tr!("The lease had ended just before.").to_owned(),
        Some(late) => {
            tr!("The lease had ended {delay} earlier.", delay = number::duration(late.as_us()))
        }
    };
    sentences(&describe_effect(ledger, action), &lateness)
}

/// Describes an action, and the writes that it missed if it was late.
pub fn describe_action_in_detail(ledger: &Ledger, action: &ActionRecord) -> String {
    let missed = action.late.map(|_| {
        let number = ledger.missed_writes(action);
        tr!("Writes by later holders that this action ignored: {number}.")
    });
    sentences(&describe_action(ledger, action), &missed.unwrap_or_default())
}

/// Returns a table with a row for each lease or term.
pub fn text_alternative(params: &Params, ledger: &Ledger, now: Time) -> TextAlternative {
    let row = |(index, evidence): (usize, &Evidence)| {
        let (while_valid, after_end) = ledger.reliance_time(Some(index), now);
        let actions = || ledger.actions.iter().filter(|action| action.evidence == index);
        vec![
            evidence.epoch.to_string(),
            marked(evidence.holder),
            format_time(evidence.granted_at),
            describe_end(evidence),
            number::duration(while_valid.as_us()),
            number::duration(after_end.as_us()),
            actions().count().to_string(),
            actions().filter(|action| action.late.is_some()).count().to_string(),
            state_name(state_at(params, ledger, index, now)).to_owned(),
        ]
    };
    let header = [
        tr!("token or term"),
        tr!("holder"),
        tr!("time of a lease" => "granted"),
        tr!("time of a lease" => "ended"),
        tr!("time used while valid"),
        tr!("time used after its end"),
        tr!("actions"),
        tr!("late actions"),
        tr!("state"),
    ];
    TextAlternative {
        caption: tr!("Leases granted and leaders elected by {now} s"),
        header: header.map(str::to_owned).into(),
        rows: ledger.evidence.iter().enumerate().map(row).collect(),
    }
}
