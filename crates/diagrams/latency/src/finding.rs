//! The result, which is the latency of the reads of the reader's own client, and its wordings.
//! If that client only writes in a script, the result is about its last write.

use super::diagram::{Latency, is_scripted};
use super::journey::Journey;
use super::measure::{Median, own_reads};
use super::narration::result_cue;
use super::params::ConsistencyLevel;
use super::race::{self, Races};
use super::target::LatencyTarget;
use super::{guarantee, reason};
use figure::{
    Cure, Explanation, Headline, Measurement, Outcome, OutcomeKind, Reason, Tone, sentences,
};
use i18n::tr;
use machine::Time;
use protocols::store::client::{self, Op};
use store_kit::cluster::explanation::explain_failure;
use store_kit::cluster::{ClientOperation, ClusterAt, EventKind, fits_caption};

/// The least number of reads whose median the result reports if faults make reads differ.
const MEDIAN_READS_MIN: usize = 3;

/// The result of the reader's finished reads.
#[derive(Clone, Copy)]
enum Finding<'a> {
    /// No read has finished.
    NoRead,
    /// Too few reads have finished for a median under random faults.
    TooFew,
    /// The only read of a script, or else the median read, took this time.
    Answered(&'a ClientOperation, Time),
    /// Most reads have failed, and this one was the first.
    Failed(&'a ClientOperation),
    /// A script has ended without a read, and its last write took this time.
    Written(Time),
    /// A script has ended without a read, and its last write has failed.
    WriteFailed,
}

impl Finding<'_> {
    /// Returns the finding at the end of a script in which the reader's client only writes.
    fn of_last_write(at: &ClusterAt<'_, Latency>) -> Option<Self> {
        let (params, now) = (at.params, at.report.now);
        let client = params.texts.sites().own_client();
        let mut own = at.report.operations().iter().filter(|it| it.id.client == client);
        let only_writes = own.clone().all(|it| matches!(it.op, Op::Write(..)));
        let is_over = is_scripted(params) && now >= params.values.length;
        let write = own.next_back().filter(|_| is_over && only_writes)?;
        let latency = write.ended? - write.invoked;
        Some(if write.answered_by(now) { Self::Written(latency) } else { Self::WriteFailed })
    }
}

/// The numbers of the reader's reads.
#[derive(Clone, Copy)]
struct Counts {
    finished: usize,
    stale: usize,
    failed: usize,
}

/// The finding, with the data that its wordings need.
pub struct Reads<'a> {
    at: ClusterAt<'a, Latency>,
    races: &'a Races,
    finding: Finding<'a>,
    counts: Counts,
    /// True if the result is about a script's only read, and claims no median.
    is_single: bool,
}

impl<'a> Reads<'a> {
    /// Decides the result at the time of the report.
    pub fn new(at: ClusterAt<'a, Latency>, races: &'a Races) -> Self {
        let (params, report) = (at.params, &at.report);
        let reads = || own_reads(params.texts.sites(), report);
        let (answered, failed): (Vec<_>, Vec<_>) =
            reads().partition(|it| it.answered_by(report.now));
        let counts = Counts {
            finished: answered.len() + failed.len(),
            stale: reads().filter(|it| it.stale.is_some()).count(),
            failed: failed.len(),
        };
        let is_single = counts.finished == 1 && is_scripted(params);
        let is_chance =
            !is_single && counts.finished < MEDIAN_READS_MIN && params.values.has_random_faults();
        let finding = Median::of(params.texts.sites(), report).and_then(|median| match median {
            Median::Failed => failed.first().copied().map(Finding::Failed),
            Median::Answered(..) if is_chance => Some(Finding::TooFew),
            Median::Answered(latency, _) => {
                let read =
                    answered.into_iter().find(|it| it.ended == Some(it.invoked + latency))?;
                Some(Finding::Answered(read, latency))
            }
        });
        let finding = finding.or_else(|| Finding::of_last_write(&at)).unwrap_or(Finding::NoRead);
        Self { at, races, finding, counts, is_single }
    }

    /// Describes the race of a script's only read, once both of its levels have finished.
    fn race_caption(&self, read: &ClientOperation) -> Option<String> {
        let (params, report) = (self.at.params, &self.at.report);
        let traced = self.is_single.then(|| self.races.get(params, self.at.run))?;
        let mut races = traced.races.iter().map(|race| {
            let index = usize::from(race.reads[1].level == params.values.level);
            (&race.reads[index], &race.reads[1 - index])
        });
        let (own, rival) =
            races.find(|(own, rival)| own.read.id == read.id && rival.read.ended <= report.now)?;
        let text = result_cue(own, params, report).text;
        if !read.answered_by(report.now) {
            return Some(text);
        }
        let rival = result_cue(rival, params, report).text;
        let full = sentences(&sentences(&text, &self.delay(&own.read)), &rival);
        Some(if fits_caption(&full) { full } else { sentences(&text, &rival) })
    }

    /// Returns the title and the sentence for the only or the median read, which took `latency`.
    fn answered(&self, read: &ClientOperation, latency: Time) -> (String, String) {
        let (params, Counts { finished: count, stale, failed }) = (self.at.params, self.counts);
        let (region, time) =
            (params.texts.sites().own_region_name(), Measurement::duration(latency));
        if self.is_single {
            let sentence = match stale {
                0 => tr!("The read from {region} took {time}, and missed no finished write."),
                _ => tr!("The read from {region} took {time}, and returned a stale value."),
            };
            let title = match params.values.latency_target() {
                Some(target) if latency <= target => tr!("Your read meets the target").to_owned(),
                Some(_) => tr!("Your read misses the target").to_owned(),
                None => tr!("Your read takes {time}"),
            };
            let count = self.at.report.request(read).attempts().count().saturating_sub(1);
            let retries = match count {
                0 => String::new(),
                _ => tr!("It needed {count} retry." | "It needed {count} retries." % count),
            };
            return (title, sentences(&sentence, &retries));
        }
        let counts = tr!("Finished reads: {count} ({stale} stale, {failed} failed).");
        let sees_uncommitted =
            params.values.level == ConsistencyLevel::Eventual && params.values.has_leader();
        let sentence = if sees_uncommitted {
            let median = sentences(tr!("This is the median."), &counts);
            sentences(&median, tr!("Reads can see uncommitted writes."))
        } else {
            sentences(&tr!("This is the median from {region}."), &counts)
        };
        (tr!("Your reads take {time}"), sentence)
    }

    /// Explains a leader that a random crash has moved to another region.
    fn moved_leader(&self, read: &ClientOperation) -> Option<Explanation> {
        use ConsistencyLevel::{Lease, Log, Primary, ReadIndex};
        let (params, report) = (self.at.params, &self.at.report);
        let (sites, ended) = (params.texts.sites(), read.ended?);
        let leader = report.leader_before(ended).filter(|it| it.index() != sites.leader)?;
        // The initial leader must have crashed while it was still the leader.
        let has_crashed = report.record.events.iter().any(|event| {
            (event.node.index(), &event.kind) == (sites.leader, &EventKind::Crashed)
                && event.at <= ended
                && report.leader_before(event.at) == Some(event.node)
        });
        let cause = tr!(
            "After a crash, the leader is in {new} instead of {old}. A read that needs the leader \
             now travels a different distance.",
            new = sites.region_name(leader.index()),
            old = sites.region_name(sites.leader),
        );
        let asks_leader = matches!(params.values.level, Primary | Lease | ReadIndex | Log);
        (asks_leader && has_crashed && params.values.faults.crashes > 0)
            .then(|| Explanation { cause, cure: Some(stop_crashes()) })
    }

    /// Returns a sentence about an answered read: its retry, a crash on its route, or its trips.
    fn delay(&self, read: &Journey) -> String {
        let sites = self.at.params.texts.sites();
        let trips = read.round_trips(read.ended).into_iter();
        let count: u64 = trips
            .filter(|([a, b], ..)| sites.is_between_regions((*a, *b)))
            .map(|(_, count, _)| count)
            .sum();
        // The route stays on the map, where it would seem to lead through a crashed replica.
        let report = &self.at.report;
        let crash = report.record.events.iter().find(|event| {
            let last = read.hops.iter().rfind(|hop| hop.from == event.node);
            event.kind == EventKind::Crashed
                && last.is_some_and(|hop| (hop.sent..=report.now).contains(&event.at))
        });
        if let Some(crash) = crash {
            return tr!(
                "{region} replied, then crashed.",
                region = sites.region_name_of(crash.node)
            );
        }
        match read.hops.first().filter(|hop| hop.from == read.id.client) {
            _ if read.timeouts.is_some() => tr!("It needed a retry.").to_owned(),
            Some(_) if count > 0 => tr!("It needed {count} remote round trip."
                | "It needed {count} remote round trips." % count),
            _ => String::new(),
        }
    }
}

fn stop_crashes() -> Cure {
    Cure { label: tr!("Stop the crashes"), settings: vec![("crash", "0".to_owned())] }
}

impl Outcome for Reads<'_> {
    fn kind(&self) -> OutcomeKind {
        let kind = OutcomeKind::of(&self.finding);
        match (self.finding, self.at.params.values.latency_target()) {
            (Finding::Answered(_, latency), Some(target)) if self.is_single => {
                kind.with(latency <= target)
            }
            (Finding::Answered(_, latency), None) if self.is_single => kind.with(latency),
            _ => kind,
        }
    }

    fn headline(&self) -> Headline {
        let (params, report, Counts { finished: count, failed, .. }) =
            (self.at.params, &self.at.report, self.counts);
        let region = params.texts.sites().own_region_name();
        let checked = |title: &str, sentence: String| {
            let promise = guarantee::verdict(&params.values, report);
            Headline::new(Tone::Measured, title, sentence)
                .explained_by(promise.map_or("linearizable", |it| it.id))
        };
        let (title, sentence) = match self.finding {
            Finding::Answered(read, latency) => {
                let (title, sentence) = self.answered(read, latency);
                return checked(&title, sentence).termed(race::names(params.values.level)[1]);
            }
            Finding::Failed(read) if self.is_single => {
                let sentence = match read.outcome {
                    Some(client::Outcome::Refused) => tr!("The read from {region} was refused."),
                    _ => tr!("The read from {region} timed out."),
                };
                return checked(tr!("Your read fails"), sentence);
            }
            Finding::Failed(_) => (
                if failed == count {
                    tr!("No read succeeded")
                } else {
                    tr!("Most of your reads fail")
                },
                tr!("Your only finished read from {region} failed, so there is no median latency."
                    | "Of {count} finished reads from {region}, {failed} failed, so there is no \
                       median latency."
                        % count),
            ),
            Finding::Written(latency) => {
                let time = Measurement::duration(latency);
                let sentence = tr!("The last write from {region} was acknowledged after {time}.");
                return checked(&tr!("Your write takes {time}"), sentence);
            }
            Finding::WriteFailed => (
                tr!("Your write fails"),
                tr!("The last write from {region} was refused or timed out."),
            ),
            Finding::TooFew => (
                tr!("Too few data"),
                tr!("Only {count} read from {region} finished, which is too few for a median \
                     under faults."
                    | "Only {count} reads from {region} finished, which is too few for a median \
                       under faults."
                        % count),
            ),
            Finding::NoRead if report.now >= params.values.length => (
                tr!("Too few data"),
                tr!("The run ended before a read from {region} had finished."),
            ),
            Finding::NoRead => {
                let sentence = tr!("No read from {region} has finished at the chosen level.");
                return Headline::new(Tone::Waiting, tr!("Waiting for a read"), sentence);
            }
        };
        Headline::new(Tone::Measured, title, sentence)
    }

    /// A script rests when its last read has ended at every level in the picture.
    fn moment(&self) -> Option<Time> {
        let params = self.at.params;
        let last_end = || {
            let traced = self.races.get(params, self.at.run);
            let mut end = traced
                .main
                .reads
                .last()?
                .ended
                .max(traced.races.last()?.by_arrival()[1].read.ended);
            for (_, row) in traced.rows() {
                end = end.max(row.reads.last()?.ended);
            }
            Some(end)
        };
        is_scripted(params).then(last_end).flatten().or(Some(params.values.length))
    }

    fn reason(&self) -> Option<Reason> {
        let (params, report) = (self.at.params, &self.at.report);
        match self.finding {
            Finding::Answered(read, latency) => {
                let traced = self.races.get(params, self.at.run);
                let journey = traced.main.reads.iter().find(|it| it.id == read.id);
                Some(
                    reason::reason(params, report, latency, journey)
                        .because(report.pause_cause(read)),
                )
            }
            Finding::Failed(read) => {
                let target = LatencyTarget::Strategy(params.values.level.id()).into();
                let reason = Reason::new("failed-read", reason::rule(&params.values), vec![target]);
                Some(reason.because(report.cause(read)))
            }
            Finding::NoRead | Finding::TooFew | Finding::Written(_) | Finding::WriteFailed => None,
        }
    }

    fn explanation(&self) -> Option<Explanation> {
        let ClusterAt { params, run, report } = &self.at;
        match self.finding {
            Finding::Answered(read, _) => self.moved_leader(read),
            Finding::Failed(read) => {
                let mut explanation = explain_failure(*params, run, report, read)?;
                // A quicker restart does not shorten the elections for which reads wait.
                let restarts_sooner = |it: &&mut Cure| it.settings.iter().any(|it| it.0 == "down");
                if let Some(cure) = explanation.cure.as_mut().filter(restarts_sooner) {
                    *cure = stop_crashes();
                }
                Some(explanation)
            }
            Finding::NoRead | Finding::TooFew | Finding::Written(_) | Finding::WriteFailed => None,
        }
    }

    fn caption(&self) -> String {
        let cause = || self.explanation().map(|it| it.cause);
        let caption = match self.finding {
            Finding::Answered(read, latency) => {
                cause().or_else(|| self.race_caption(read)).or_else(|| {
                    let region = self.at.params.texts.sites().own_region_name();
                    let time = Measurement::duration(latency);
                    Some(tr!("At this level, the median read from {region} takes {time}."))
                })
            }
            Finding::Failed(read) => cause().or_else(|| self.race_caption(read)),
            Finding::NoRead | Finding::TooFew | Finding::Written(_) | Finding::WriteFailed => None,
        };
        caption.unwrap_or_else(|| self.headline().sentence)
    }
}
