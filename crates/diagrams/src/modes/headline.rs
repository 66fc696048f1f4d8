//! The main result: how late or how needlessly replicas changed their mode.

use super::diagram::{KEPT, long};
use super::params::{Params, Policy};
use super::periods::{self, ModePeriod};
use crate::kit::cluster::ClusterReport;
use figure::{Headline, Tone, Verdict, VerdictStatus};
use protocols::store::modes::Mode;

/// Returns the main result at the time of the report.
pub fn headline(params: &Params, known: &ClusterReport<'_>, verdicts: &[Verdict]) -> Headline {
    let spans = periods::spans(known);
    let result = |tone, title: &str, sentence: String| {
        Headline::new(tone, title, sentence).explained_by(KEPT.0)
    };
    if verdicts.iter().any(|it| it.id == KEPT.0 && it.standing == VerdictStatus::Violated) {
        let counts = periods::told(known, &spans, params.way());
        let sentence = match params.policy {
            Policy::Ap => {
                let failed: u32 = counts.iter().map(|it| it.refused + it.unanswered).sum();
                format!("Every mode promises an answer, but {failed} of the requests got none.")
            }
            Policy::Cp => {
                let wrong = counts[0].stale + counts[1..].iter().map(|it| it.answered).sum::<u32>();
                format!("Of the answers so far, {wrong} should have been fresher or refused.")
            }
        };
        return result(Tone::Violated, "A mode broke its promise", sentence);
    }
    let by_replica = spans.chunk_by(|a, b| a.server == b.server);
    let delays = by_replica.filter_map(|periods| periods::detection_delay(periods.iter()));
    // The first replica is the one that the main picture follows.
    if let Some(late) = delays.min_by_key(|it| it.server) {
        let (server, delay) = (late.server, long(late.length()));
        let then = if params.policy == Policy::Cp {
            "only then began to refuse requests"
        } else {
            "kept answering in degraded mode"
        };
        let sentence = format!("{server} noticed the partition after {delay}, and {then}.");
        return result(Tone::Measured, "Partition detected late", sentence);
    }
    let is_unaware = |it: &&ModePeriod| it.is_wrong() && it.mode != Mode::Minority;
    if let Some(span) = spans.iter().filter(is_unaware).find(|it| it.times.1 == known.now) {
        let (server, time) = (span.server, long(span.length()));
        let sentence =
            format!("{server} has been cut off for {time}, but its timeout has not expired yet.");
        return result(Tone::Waiting, "Partition not yet detected", sentence);
    }
    let changes = known.mode_changes().filter(|change| change.2 == Mode::Minority).count();
    if changes > 0 {
        let times = if changes == 1 { "once".to_owned() } else { format!("{changes} times") };
        let sentence = format!("Missing heartbeats have put a replica into degraded mode {times}.");
        let mistaken = spans.iter().any(|it| it.mode == Mode::Minority && it.is_wrong());
        let title = if mistaken && !known.was_partitioned() {
            "False alarm"
        } else {
            "Replicas changed mode"
        };
        return result(Tone::Measured, title, sentence);
    }
    let sentence =
        format!("No replica has gone {} without hearing from a majority.", long(params.detection));
    result(Tone::Waiting, "No partition detected", sentence)
}
