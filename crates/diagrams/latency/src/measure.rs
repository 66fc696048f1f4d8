//! The median latency of the reader's reads, for the result and for the sliders' curves.
//!
//! A failed read counts as slower than every answered read. Otherwise, a store would look faster
//! by failing its slow reads.

use super::journey::Journeys;
use super::params::Params;
use consistency::analysis::statistics::percentile;
use consistency::{OpStatus, RegisterOp};
use figure::Measurement;
use figure::curves::{Measure, Plot, Sample, Series, Unit, percent};
use i18n::tr;
use machine::{Ratio, Time};
use protocols::store::client::Op;
use scene::Color;
use store_kit::cluster::sample::{request_measure, request_shares};
use store_kit::cluster::{ClientOperation, ClusterReport, HistoryRecorder};
use store_kit::geography::Sites;

/// The median of the reader's finished reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Median {
    /// The median read was answered after this time, and this number of retries.
    Answered(Time, usize),
    /// More than half of the reads failed.
    Failed,
}

impl Median {
    /// Returns the median of the reader's reads that have ended, or `None` if there are none.
    pub fn of(sites: &Sites, report: &ClusterReport<'_>) -> Option<Self> {
        Self::among(&mut own_reads(sites, report).filter_map(|read| {
            let ended = read.ended?;
            let retries = report.request(read).attempts().count().saturating_sub(1);
            Some(read.answered_by(ended).then(|| (ended - read.invoked, retries)))
        }))
    }

    /// Returns the median of the reads that have ended by `now`, unless their record ends earlier.
    pub fn of_reads(run: &Journeys, now: Time) -> Option<Self> {
        let ended = run.reads.iter().filter(|read| read.ended <= now && now <= run.end);
        Self::among(&mut ended.map(|read| read.value.map(|_| (read.latency(), read.retries))))
    }

    /// Returns the median of latencies with their retries. `None` stands for a failed read.
    fn among(reads: &mut dyn Iterator<Item = Option<(Time, usize)>>) -> Option<Self> {
        let answered = |(latency, retries)| Self::Answered(latency, retries);
        let mut reads: Vec<Self> = reads.map(|read| read.map_or(Self::Failed, answered)).collect();
        machine::sort(&mut reads);
        percentile(&reads, Ratio::percent(50))
    }

    /// Returns the median as pictures and results show it.
    pub fn measurement(self) -> Measurement {
        match self {
            Self::Answered(latency, retries) => {
                Measurement::duration(latency).with_retries(retries)
            }
            Self::Failed => Measurement::Failed,
        }
    }

    /// Returns the latency, unless most reads failed.
    pub fn latency(self) -> Option<Time> {
        match self {
            Self::Answered(latency, _) => Some(latency),
            Self::Failed => None,
        }
    }
}

/// Returns the reads of the reader's client that had ended by the time of the report.
pub fn own_reads<'a>(
    sites: &Sites,
    report: &ClusterReport<'a>,
) -> impl DoubleEndedIterator<Item = &'a ClientOperation> {
    let (client, now) = (sites.own_client(), report.now);
    report.operations().iter().filter(move |operation| {
        operation.id.client == client
            && matches!(operation.op, Op::Read(_))
            && operation.ended_by(now).is_some()
    })
}

/// Returns the median latency of the reader's reads, unless most of them failed.
pub fn median_read(sites: &Sites, report: &ClusterReport<'_>) -> Option<Time> {
    Median::of(sites, report)?.latency()
}

/// Returns the measure whose values [`sample`] gives.
pub fn measure() -> Measure {
    let read = Series {
        id: "read",
        label: tr!(const "your median read"),
        unit: Unit::Milliseconds,
        colour: Color::Blue,
    };
    let mut measure = request_measure();
    measure.series.insert(0, read);
    let latency = Plot::lines(
        tr!(const "reads in steady traffic"),
        &[("read", tr!(const "average run"))],
    )
    .note(tr!(
        const "These are other runs, with many reads each. A failed read counts as its timeout."
    ));
    measure.plots.push(latency.for_sliders(&["scale"]));
    measure.series.push(Series {
        id: "in-time",
        label: tr!(const "reads within the target"),
        unit: Unit::Percent,
        colour: Color::Green,
    });
    let in_time = Plot::lines(
        tr!(const "reads within the target"),
        &[("in-time", tr!(const "average run"))],
    )
    .note(
        tr!(const "These are other runs, with many reads each. A failed read misses the target."),
    );
    measure.plots.push(in_time.for_sliders(&["sla"]));
    measure
}

/// Measures the history of a sampled run. If most reads failed, the clients' timeout stands for
/// the median.
pub fn sample(params: &Params, recorder: &HistoryRecorder) -> Sample {
    let client = u32::from(params.texts.sites().own_client().0);
    let own = recorder.history.ops().iter().filter(|op| op.process == client);
    let reads = own.filter(|op| matches!(op.data, RegisterOp::Read(_)));
    let latencies = reads
        .filter(|op| op.end != OpStatus::Pending)
        .map(|op| op.ended.filter(|_| op.end == OpStatus::Ok).map(|ended| ended - op.invoked));
    // A sampled request has one attempt.
    let median = Median::among(&mut latencies.clone().map(|it| it.zip(Some(0))));
    let latency = median.map(|median| median.latency().unwrap_or(params.values.clients.timeout));
    let in_time = params.values.latency_target().and_then(|target| {
        let count = latencies.clone().flatten().filter(|latency| *latency <= target).count();
        percent(count as u64, latencies.count() as u64)
    });
    let shares = request_shares(recorder);
    [latency.map(Time::as_ms_f64)].into_iter().chain(shares).chain([in_time]).collect()
}
