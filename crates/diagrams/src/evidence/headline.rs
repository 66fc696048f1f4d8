//! The main result: whether a replica has acted on an expired lease.

use super::cause::unnoticed_end;
use super::diagram::IN_TIME;
use super::params::Params;
use crate::kit::cluster::ClusterReport;
use check::analysis::evidence::{ActionKind, ActionRecord, EvidenceKind, Ledger};
use figure::names::node::marked;
use figure::{Headline, Tone};
use i18n::tr;
use machine::Time;
use protocols::store::client::{Op, Outcome};
use scene::number::duration;

/// Returns the main result at the time of the report.
pub fn headline(params: &Params, report: &ClusterReport<'_>) -> Headline {
    let ledger = report.evidence();
    let result = |tone, title: &str, sentence: String, verdict| {
        Headline::new(tone, title, sentence).explained_by(verdict)
    };
    if let Some(action) = ledger.late_actions().last() {
        let title = match action.act.kind {
            ActionKind::Write => tr!("Late write accepted"),
            ActionKind::Read => tr!("Read on an expired lease"),
            ActionKind::Load => tr!("Load on an expired lease"),
        };
        let sentence = describe_late(&marked(ledger.evidence[action.evidence].holder), action);
        return result(Tone::Violated, title, sentence, IN_TIME.0);
    }
    if let Some((_, epoch)) = ledger.refused.last() {
        let sentence =
            tr!("The storage rejected fencing token {epoch}, because it had seen a higher token.");
        return result(Tone::Holds, tr!("Late request rejected"), sentence, "ascending");
    }
    if let Some((at, [old, new])) = ledger.first_overlap.filter(|_| !report.has_crash_or_pause()) {
        let at = duration(at.as_us());
        let (first, second) = (marked(old.holder), marked(new.holder));
        let sentence = tr!("At {at}, {first} and {second} both relied on a lease.");
        return result(Tone::Violated, tr!("Two lease holders"), sentence, "one-holder");
    }
    if let Some((evidence, ended)) = unnoticed_end(&ledger) {
        let (holder, ago) =
            (marked(evidence.holder), duration(report.now.saturating_sub(ended).as_us()));
        let (title, sentence) = match evidence.kind {
            EvidenceKind::Votes => (
                tr!("The term has ended"),
                tr!("{holder}'s term ended {ago} ago, and {holder} has not noticed yet."),
            ),
            _ => (
                tr!("The lease has ended"),
                tr!("{holder}'s lease ended {ago} ago, and {holder} has not noticed yet."),
            ),
        };
        return result(Tone::Waiting, title, sentence, IN_TIME.0);
    }
    if ledger.actions.is_empty() {
        let sentence = tr!("No replica has acted on a lease or a vote yet.").to_owned();
        return result(Tone::Waiting, tr!("Waiting for an action"), sentence, IN_TIME.0);
    }
    if let Some(sentence) = untested(params, &ledger, report) {
        return result(Tone::Measured, tr!("Not tested"), sentence.to_owned(), IN_TIME.0);
    }
    let sentence =
        tr!("No replica has read or written after the end of its lease or term.").to_owned();
    result(Tone::Holds, tr!("No late action so far"), sentence, IN_TIME.0)
}

/// Returns the reason why the lack of a late action proves nothing, if failed requests have kept
/// the threat from arising. With a write buffer, the threat is a buffered write.
pub fn untested(
    params: &Params,
    ledger: &Ledger,
    report: &ClusterReport<'_>,
) -> Option<&'static str> {
    let has_none = |kind| ledger.actions.iter().all(|action| action.act.kind != kind);
    let mut failed = report.operations().iter().filter(|request| {
        matches!(request.ended_by(report.now), Some(Outcome::Refused | Outcome::Unknown))
    });
    if params.is_raft() || !has_none(ActionKind::Write) {
        None
    } else if has_none(ActionKind::Read) {
        failed.next().map(|_| tr!("No request has taken effect, so none could be late."))
    } else {
        (params.buffer > Time::ZERO && failed.any(|request| matches!(request.op, Op::Write(..))))
            .then(|| tr!("No write has reached the storage, so none could be late."))
    }
}

/// Describes a late action. With fencing, a read takes effect when the storage confirms its token.
fn describe_late(holder: &str, action: &ActionRecord) -> String {
    let late = action.late.unwrap_or(Time::ZERO);
    let delay = duration(late.as_us());
    match action.act.kind {
        _ if late == Time::ZERO => tr!("{holder} acted just after its lease had ended."),
        ActionKind::Write => tr!(
            "The storage accepted {holder}'s write, although the lease had ended {delay} earlier."
        ),
        ActionKind::Read if action.act.shared => tr!(
            "The storage allowed {holder}'s read, although the lease had ended {delay} earlier."
        ),
        ActionKind::Read => {
            tr!("{holder} answered a read, although the lease had ended {delay} earlier.")
        }
        ActionKind::Load => {
            tr!("{holder} loaded the data, although the lease had ended {delay} earlier.")
        }
    }
}
