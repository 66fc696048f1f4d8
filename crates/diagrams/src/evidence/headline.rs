//! The main result: whether a replica has acted on an expired lease.

use super::diagram::IN_TIME;
use crate::kit::cluster::ClusterReport;
use crate::kit::parts::text::earlier_by;
use check::analysis::evidence::{ActionKind, EvidenceKind};
use figure::{Headline, Tone};
use machine::Time;
use scene::number::duration;

/// Returns the main result at the time of the report.
pub fn headline(report: &ClusterReport<'_>) -> Headline {
    let ledger = report.evidence();
    let result = |tone, title: &str, sentence: String, verdict| {
        Headline::new(tone, title, sentence).explained_by(verdict)
    };
    if let Some(action) = ledger.late_actions().last() {
        let holder = ledger.evidence[action.evidence].holder;
        let (title, event) = match action.act.kind {
            ActionKind::Write => {
                ("Late write accepted", format!("The storage accepted {holder}'s write"))
            }
            ActionKind::Read => ("Read on an expired lease", format!("{holder} answered a read")),
            ActionKind::Load => ("Load on an expired lease", format!("{holder} loaded the data")),
        };
        let when = earlier_by(action.late.unwrap_or(Time::ZERO));
        let sentence = format!("{event}, although the lease had ended {when}.");
        return result(Tone::Violated, title, sentence, IN_TIME.0);
    }
    if let Some((_, epoch)) = ledger.refused.last() {
        let sentence = format!(
            "The storage rejected fencing token {epoch}, because it had seen a higher token."
        );
        return result(Tone::Holds, "Late request rejected", sentence, "ascending");
    }
    if let Some((at, [old, new])) = ledger.first_overlap.filter(|_| !report.has_crash_or_pause()) {
        let at = duration(at.as_us());
        let sentence =
            format!("At {at}, {} and {} both relied on a lease.", old.holder, new.holder);
        return result(Tone::Violated, "Two lease holders", sentence, "one-holder");
    }
    // A reliance that has not ended lasts until `Time::MAX`.
    let mut ongoing = ledger.reliances.iter().filter(|span| span.until == Time::MAX);
    let unnoticed = ongoing.find_map(|span| {
        let evidence = ledger.evidence[span.evidence];
        Some((evidence, evidence.end_time()?))
    });
    if let Some((evidence, ended)) = unnoticed {
        let noun = if evidence.kind == EvidenceKind::Votes { "term" } else { "lease" };
        let (holder, ago) = (evidence.holder, duration(report.now.saturating_sub(ended).as_us()));
        let sentence =
            format!("{holder}'s {noun} ended {ago} ago, and {holder} has not noticed yet.");
        return result(Tone::Waiting, &format!("The {noun} has ended"), sentence, IN_TIME.0);
    }
    if ledger.actions.is_empty() {
        let sentence = "No replica has acted on a lease or a vote yet.".to_owned();
        return result(Tone::Waiting, "Waiting for an action", sentence, IN_TIME.0);
    }
    let sentence = "No replica has read or written after the end of its lease or term.".to_owned();
    result(Tone::Holds, "No late action so far", sentence, IN_TIME.0)
}
