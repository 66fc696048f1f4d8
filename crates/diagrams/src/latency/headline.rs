//! The main result: the latency of the reads of the reader's own client.

use super::diagram::{is_scripted, own_reads};
use super::measure::Median;
use super::params::{ConsistencyLevel, Params};
use crate::kit::cluster::ClusterReport;
use figure::{Headline, Tone, Verdict, sentences};
use i18n::tr;
use scene::number;

/// The least number of reads whose median the result reports if faults make reads differ.
const MEDIAN_READS_MIN: i64 = 3;

/// Returns the result of a run in which the reader's client in `region` has read once.
fn single_read(latency: Median, region: &str, is_stale: bool) -> Headline {
    let Median::Answered(latency) = latency else {
        let sentence = tr!("The read from {region} was refused or timed out.");
        return Headline::new(Tone::Measured, tr!("Your read fails"), sentence);
    };
    let title = tr!("Your read takes {time}", time = number::duration(latency.as_us()));
    let sentence = if is_stale {
        tr!("At this level, the read from {region} returned a stale value.")
    } else {
        tr!("At this level, the read from {region} missed no finished write.")
    };
    Headline::new(Tone::Measured, title, sentence)
}

/// Returns the main result at the time of the report.
pub fn headline(params: &Params, report: &ClusterReport<'_>, verdicts: &[Verdict]) -> Headline {
    let sites = params.texts.sites();
    let (mut count, mut stale, mut failed) = (0, 0, 0);
    for read in own_reads(sites, report) {
        let answered = read.answered_by(report.now);
        count += 1;
        stale += i64::from(answered && read.stale.is_some());
        failed += i64::from(!answered);
    }
    let region = sites.own_region_name();

    let median = match Median::of(sites, report) {
        // Under faults, a script's one read is only an example, and claims no median.
        Some(median)
            if count == 1
                && is_scripted(params)
                && (failed > 0 || params.values.has_random_faults()) =>
        {
            return Headline {
                verdict: verdicts.first().map(|it| it.id),
                ..single_read(median, region, stale > 0)
            };
        }
        Some(Median::Answered(_))
            if count < MEDIAN_READS_MIN && params.values.has_random_faults() =>
        {
            let sentence = tr!(
                "Only {count} read from {region} finished, which is too few for a median under \
                 faults."
                    | "Only {count} reads from {region} finished, which is too few for a median \
                       under faults."
                        % count
            );
            return Headline::new(Tone::Measured, tr!("Too few data"), sentence);
        }
        Some(Median::Answered(median)) => median,
        Some(Median::Failed) => {
            let title = if failed == count {
                tr!("No read succeeded")
            } else {
                tr!("Most of your reads fail")
            };
            let sentence =
                tr!("Your only read from {region} failed, so there is no median latency."
                    | "Of your {count} reads from {region}, {failed} failed, so there is no median \
                       latency."
                        % count);
            return Headline::new(Tone::Measured, title, sentence);
        }
        None if report.now >= params.values.length => {
            let sentence = tr!("The run ended before a read from {region} had finished.");
            return Headline::new(Tone::Measured, tr!("Too few data"), sentence);
        }
        None => {
            let sentence = tr!("No read from {region} has finished at the chosen level.");
            return Headline::new(Tone::Waiting, tr!("Waiting for a read"), sentence);
        }
    };
    let title = tr!("Your reads take {time}", time = number::duration(median.as_us()));
    let counts = tr!("At this level: {count} read, {stale} stale, {failed} failed."
        | "At this level: {count} reads, {stale} stale, {failed} failed." % count);
    let sentence = match params.values.level {
        ConsistencyLevel::Eventual if params.values.has_leader() => sentences(
            &sentences(tr!("This is the median."), &counts),
            tr!("Reads can see uncommitted writes."),
        ),
        _ => sentences(&tr!("This is the median from {region}."), &counts),
    };
    Headline {
        verdict: verdicts.first().map(|verdict| verdict.id),
        ..Headline::new(Tone::Measured, title, sentence)
    }
}
