//! The main result: how late or how needlessly replicas changed their mode.
//!
//! A broken promise takes precedence, then the *floor* (no side has a majority), and then the
//! replicas' reaction. In a *false alarm*, a replica degrades although it can reach a majority.

use super::diagram::{PROMISES_KEPT, duration_text};
use super::params::{Params, Policy};
use super::periods::{self, Floor, ModePeriod};
use crate::kit::cluster::ClusterReport;
use figure::{Headline, Tone, Verdict, VerdictStatus};
use protocols::store::modes::Mode;

/// Returns the main result at the time of the report.
pub fn headline(params: &Params, report: &ClusterReport<'_>, verdicts: &[Verdict]) -> Headline {
    let periods = periods::of_replicas(report);
    let (verdict_id, _) = PROMISES_KEPT;
    let result = |tone, title: &str, sentence: String| {
        Headline::new(tone, title, sentence).explained_by(verdict_id)
    };
    if verdicts
        .iter()
        .any(|verdict| verdict.id == verdict_id && verdict.status == VerdictStatus::Violated)
    {
        let counts = periods::count_responses(report, &periods, params.client_delay());
        let sentence = match params.policy {
            Policy::Ap => {
                let failed: u32 = counts.iter().map(|mode| mode.refused + mode.unanswered).sum();
                format!("Every mode promises an answer, but {failed} of the requests got none.")
            }
            Policy::Cp => {
                let [normal, refusing @ ..] = counts;
                let wrong = normal.stale + refusing.iter().map(|mode| mode.answered).sum::<u32>();
                format!("Of the answers so far, {wrong} should have been fresher or refused.")
            }
        };
        return result(Tone::Violated, "A mode broke its promise", sentence);
    }
    if Floor::of(&periods) == Floor::Reached {
        let sentence = match params.policy {
            Policy::Cp => "The system is at its floor. Every running replica refuses all requests.",
            Policy::Ap => {
                "Every running replica is degraded, but an AP store still accepts requests."
            }
        };
        return result(Tone::Measured, "No side has a majority", sentence.to_owned());
    }
    let (tone, title, sentence) = reaction(params, report, &periods);
    // At the end of the run, there is nothing left to wait for.
    let is_final = tone == Tone::Waiting && report.now >= params.length;
    result(if is_final { Tone::Measured } else { tone }, title, sentence)
}

/// Returns `count` with the noun "false alarm".
fn false_alarms_text(count: usize) -> String {
    format!("{count} false alarm{}", if count == 1 { "" } else { "s" })
}

/// Returns the tone, the title and the sentence about the replicas' changes of mode.
fn reaction(
    params: &Params,
    report: &ClusterReport<'_>,
    periods: &[ModePeriod],
) -> (Tone, &'static str, String) {
    let alarms = periods::false_alarms(periods).count();
    let timeout = duration_text(params.detection);
    let by_replica = periods.chunk_by(|a, b| a.server == b.server);
    let delays = by_replica.filter_map(|periods| periods::last_detection_period(periods.iter()));
    // The main picture follows the first replica in this order.
    let order = |period: &ModePeriod| (!periods::is_in_minority(report, period), period.server);
    if let Some(late) = delays.min_by_key(order) {
        let noticed =
            format!("{} noticed the partition after {}", late.server, duration_text(late.length()));
        if alarms > 0 {
            let sentence =
                format!("{noticed}, but the replicas also raised {}.", false_alarms_text(alarms));
            return (Tone::Measured, "Late, and with false alarms", sentence);
        }
        let consequence = match params.policy {
            Policy::Cp => "only then began to refuse requests",
            Policy::Ap => "kept answering in degraded mode",
        };
        return (
            Tone::Measured,
            "Partition detected late",
            format!("{noticed}, and {consequence}."),
        );
    }
    if alarms > 0 {
        let sentence = format!(
            "The replicas raised {}, by degrading although a majority was reachable.",
            false_alarms_text(alarms)
        );
        return (
            Tone::Measured,
            if alarms == 1 { "False alarm" } else { "False alarms" },
            sentence,
        );
    }
    if let Some(period) =
        periods.iter().find(|period| period.is_unaware() && period.end == report.now)
    {
        let (server, time) = (period.server, duration_text(period.length()));
        let sentence =
            format!("{server} has been cut off for {time}, but its timeout has not expired yet.");
        return (Tone::Waiting, "Partition not yet detected", sentence);
    }
    if let Some(period) = periods::longest_unaware(periods) {
        let (server, time) = (period.server, duration_text(period.length()));
        let sentence = format!(
            "{server} was cut off for {time}, and did not degrade in that time. Its timeout is {timeout}."
        );
        return (Tone::Measured, "Partition went unnoticed", sentence);
    }
    let changes = report.mode_changes().filter(|&(_, _, mode, _)| mode == Mode::Minority).count();
    if changes > 0 {
        let times = if changes == 1 { "once".to_owned() } else { format!("{changes} times") };
        let sentence = format!("A replica has entered degraded mode {times}, with no false alarm.");
        return (Tone::Measured, "Replicas changed mode", sentence);
    }
    let sentence = format!("No replica has gone {timeout} without hearing from a majority.");
    (Tone::Waiting, "No partition detected", sentence)
}
