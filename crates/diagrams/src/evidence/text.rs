//! Descriptions of leases and of the actions that relied on them, and the text alternative.

use super::lifetime::state_at;
use super::params::Params;
use check::analysis::evidence::{ActionKind, ActionRecord, Evidence, EvidenceKind, Ledger, State};
use figure::TextAlternative;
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
        State::Renewed => "renewed",
        State::Expired => "expired",
        State::Revoked => "revoked",
        State::Superseded => "superseded",
    }
}

/// Returns the name of a state as the reader sees it.
pub fn state_name(state: State) -> &'static str {
    match state {
        State::Issued => "granted",
        State::Checked => "received",
        _ => state_symbol(state),
    }
}

/// Returns `lease 2`, or `term 2` for the evidence of a Raft leader.
pub fn short_name(evidence: &Evidence) -> String {
    format!(
        "{} {}",
        if evidence.kind == EvidenceKind::Lock { "lease" } else { "term" },
        evidence.epoch
    )
}

/// Returns `token 2`, or `term 2` for the evidence of a Raft leader.
pub fn epoch(evidence: &Evidence) -> String {
    format!(
        "{} {}",
        if evidence.kind == EvidenceKind::Lock { "token" } else { "term" },
        evidence.epoch
    )
}

/// Returns a name such as `Lease of A, token 2`.
pub fn name(evidence: &Evidence) -> String {
    let prefix = if evidence.kind == EvidenceKind::Votes { "Votes for" } else { "Lease of" };
    format!("{prefix} {}, {}", evidence.holder, epoch(evidence))
}

fn describe_end(evidence: &Evidence) -> String {
    evidence.ends.map_or_else(
        || "still valid".to_owned(),
        |(time, state)| format!("{} at {}", state_symbol(state), format_time(time)),
    )
}

/// Describes the evidence at `index` in the ledger, and how long its holder relied on it.
pub fn describe_evidence(ledger: &Ledger, index: usize, now: Time) -> String {
    let evidence = &ledger.evidence[index];
    let (while_valid, after_end) = ledger.reliance_time(Some(index), now);
    format!(
        "{}: granted by {} at {}, {}. The holder relied on it for {} while it was valid, and for \
         {} afterwards. {}.",
        name(evidence),
        evidence.by.map_or_else(|| "a majority".to_owned(), |by| by.to_string()),
        format_time(evidence.granted_at),
        describe_end(evidence),
        number::duration(while_valid.as_us()),
        number::duration(after_end.as_us()),
        if evidence.transferable {
            "Its token is transferable: others can check it"
        } else {
            "It is not transferable, because it is not signed"
        },
    )
}

/// Describes an action and its evidence.
pub fn describe_action(ledger: &Ledger, action: &ActionRecord) -> String {
    let evidence = &ledger.evidence[action.evidence];
    let event = match action.act.kind {
        ActionKind::Load => "The stored data was loaded",
        ActionKind::Read => "A read was answered",
        ActionKind::Write if evidence.kind == EvidenceKind::Lock => "A write was stored",
        ActionKind::Write => "A majority had stored an entry",
    };
    let lateness = if action.late.is_some() { ", after the lease had ended" } else { "" };
    format!("{event} at {} with {}{lateness}.", format_time(action.at), epoch(evidence))
}

/// Describes an action, and the writes that it missed if it was late.
pub fn describe_action_in_detail(ledger: &Ledger, action: &ActionRecord) -> String {
    let Some(late) = action.late else { return describe_action(ledger, action) };
    format!(
        "{} The lease had ended {}. Writes by later holders that this action ignored: {}.",
        describe_action(ledger, action),
        crate::kit::parts::text::earlier_by(late),
        ledger.missed_writes(action)
    )
}

/// Returns a table with a row for each lease or term.
pub fn text_alternative(params: &Params, ledger: &Ledger, now: Time) -> TextAlternative {
    let row = |(index, evidence): (usize, &Evidence)| {
        let (while_valid, after_end) = ledger.reliance_time(Some(index), now);
        let actions = || ledger.actions.iter().filter(|action| action.evidence == index);
        vec![
            evidence.epoch.to_string(),
            evidence.holder.to_string(),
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
        "token or term",
        "holder",
        "granted",
        "ended",
        "time used while valid",
        "time used after its end",
        "actions",
        "late actions",
        "state",
    ];
    TextAlternative {
        caption: format!("Leases granted and leaders elected by {now} s"),
        header: header.map(str::to_owned).into(),
        rows: ledger.evidence.iter().enumerate().map(row).collect(),
    }
}
