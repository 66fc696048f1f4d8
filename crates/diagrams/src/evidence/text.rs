//! Descriptions of leases and of the actions that relied on them, and the text alternative.

use check::analysis::evidence::{ActionKind, ActionRecord, Evidence, EvidenceKind, Ledger, State};
use figure::TextAlternative;
use machine::Time;
use scene::number;

fn at(time: Time) -> String {
    format!("{} s", number::seconds(time.as_us(), 3))
}

/// Returns the id of a state's legend symbol.
pub fn state(state: State) -> &'static str {
    ["made", "checked", "active", "expiring", "renewed", "expired", "revoked", "superseded"]
        [state as usize]
}

/// Returns the name of a state as the reader sees it.
pub fn state_name(of: State) -> &'static str {
    match of {
        State::Made => "granted",
        State::Checked => "received",
        _ => state(of),
    }
}

/// Returns `lease 2`, or `term 2` for the evidence of a Raft leader.
pub fn short_name(it: &Evidence) -> String {
    format!("{} {}", if it.kind == EvidenceKind::Lock { "lease" } else { "term" }, it.epoch)
}

/// `token 2`, or `term 2`.
pub fn epoch(it: &Evidence) -> String {
    format!("{} {}", if it.kind == EvidenceKind::Lock { "token" } else { "term" }, it.epoch)
}

/// `Lease of A, token 2`.
pub fn name(it: &Evidence) -> String {
    let what = if it.kind == EvidenceKind::Votes { "Votes for" } else { "Lease of" };
    format!("{what} {}, {}", it.about, epoch(it))
}

fn end(it: &Evidence) -> String {
    it.ends.map_or_else(
        || "still valid".to_owned(),
        |(time, how)| format!("{} at {}", state(how), at(time)),
    )
}

/// Evidence number `on`, and how long its holder relied on it.
pub fn evidence(ledger: &Ledger, on: usize, now: Time) -> String {
    let it = &ledger.evidence[on];
    let (good, dead) = ledger.reliance_time(Some(on), now);
    format!(
        "{}: granted by {} at {}, {}. The holder relied on it for {} while it was valid, and for \
         {} afterwards. {}.",
        name(it),
        it.by.map_or_else(|| "a majority".to_owned(), |by| by.to_string()),
        at(it.made),
        end(it),
        number::duration(good.as_us()),
        number::duration(dead.as_us()),
        if it.transferable {
            "Its token is transferable: others can check it"
        } else {
            "It is not transferable, because it is not signed"
        },
    )
}

/// Describes an action and its evidence.
pub fn act(ledger: &Ledger, acted: &ActionRecord) -> String {
    let it = &ledger.evidence[acted.on];
    let what = match acted.act.kind {
        ActionKind::Load => "The stored data was loaded",
        ActionKind::Read => "A read was answered",
        ActionKind::Write if it.kind == EvidenceKind::Lock => "A write was stored",
        ActionKind::Write => "A majority had stored an entry",
    };
    let good = if acted.late.is_some() { ", after the lease had ended" } else { "" };
    format!("{what} at {} with {}{good}.", at(acted.at), epoch(it))
}

/// Describes an action, and the writes that it missed if it was late.
pub fn judged(ledger: &Ledger, acted: &ActionRecord) -> String {
    let Some(late) = acted.late else { return act(ledger, acted) };
    format!(
        "{} The lease had ended {} earlier. Writes by later holders that this action ignored: {}.",
        act(ledger, acted),
        number::duration(late.as_us()),
        ledger.missed_writes(acted)
    )
}

/// A row for each lease.
pub fn text_alternative(ledger: &Ledger, now: Time) -> TextAlternative {
    let row = |(index, it): (usize, &Evidence)| {
        let (good, dead) = ledger.reliance_time(Some(index), now);
        let on = || ledger.acts.iter().filter(|acted| acted.on == index);
        vec![
            it.epoch.to_string(),
            it.about.to_string(),
            at(it.made),
            end(it),
            number::duration(good.as_us()),
            number::duration(dead.as_us()),
            on().count().to_string(),
            on().filter(|acted| acted.late.is_some()).count().to_string(),
        ]
    };
    let head = [
        "token or term",
        "holder",
        "granted",
        "ended",
        "time used while valid",
        "time used after its end",
        "actions",
        "late actions",
    ];
    TextAlternative {
        caption: format!("Leases granted and leaders elected by {now} s"),
        head: head.map(str::to_owned).into(),
        rows: ledger.evidence.iter().enumerate().map(row).collect(),
    }
}
