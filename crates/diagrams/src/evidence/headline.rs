//! The main result: whether a replica has acted on an expired lease.

use super::diagram::IN_TIME;
use crate::kit::cluster::ClusterReport;
use check::analysis::evidence::{ActionKind, EvidenceKind};
use figure::{Headline, Tone};
use machine::Time;
use scene::number::duration;

/// Returns the main result at the time of the report.
pub fn headline(known: &ClusterReport<'_>) -> Headline {
    let ledger = known.evidence();
    let result = |tone, title: &str, sentence: String, verdict| {
        Headline::new(tone, title, sentence).explained_by(verdict)
    };
    if let Some(acted) = ledger.late_actions().last() {
        let holder = ledger.evidence[acted.on].about;
        let (title, action) = match acted.act.kind {
            ActionKind::Write => {
                ("Late write accepted", format!("The storage accepted {holder}'s write"))
            }
            ActionKind::Read => ("Read on an expired lease", format!("{holder} answered a read")),
            ActionKind::Load => ("Load on an expired lease", format!("{holder} loaded the data")),
        };
        let delay = duration(acted.late.unwrap_or(Time::ZERO).as_us());
        let sentence = format!("{action}, although the lease had ended {delay} earlier.");
        return result(Tone::Violated, title, sentence, IN_TIME.0);
    }
    if let Some((_, epoch)) = ledger.refused.last() {
        let sentence = format!(
            "The storage rejected fencing token {epoch}, because it had seen a higher token."
        );
        return result(Tone::Holds, "Late request rejected", sentence, "ascending");
    }
    if let Some((at, [old, new])) = ledger.both.filter(|_| !known.has_crash_or_pause()) {
        let at = duration(at.as_us());
        let sentence = format!("At {at}, {} and {} both relied on a lease.", old.about, new.about);
        return result(Tone::Violated, "Two lease holders", sentence, "one-holder");
    }
    let mut open = ledger.relied.iter().filter(|span| span.until == Time::MAX);
    let unnoticed = open.find_map(|span| {
        let it = ledger.evidence[span.on];
        Some((it, it.end_time()?))
    });
    if let Some((it, ended)) = unnoticed {
        let what = if it.kind == EvidenceKind::Votes { "term" } else { "lease" };
        let (holder, ago) = (it.about, duration(known.now.saturating_sub(ended).as_us()));
        let sentence =
            format!("{holder}'s {what} ended {ago} ago, and {holder} has not noticed yet.");
        return result(Tone::Waiting, &format!("The {what} has ended"), sentence, IN_TIME.0);
    }
    if ledger.acts.is_empty() {
        let sentence = "No replica has acted on a lease or a vote yet.".to_owned();
        return result(Tone::Waiting, "Waiting for an action", sentence, IN_TIME.0);
    }
    let sentence = format!(
        "Every action so far ({}) took effect while its evidence was valid.",
        ledger.acts.len()
    );
    result(Tone::Holds, "No late action so far", sentence, IN_TIME.0)
}
