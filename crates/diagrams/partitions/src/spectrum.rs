//! The *spectrum*: the reader's run, repeated with each other kind of fault.
//!
//! The summary compares these runs in one *window*, which holds the first heartbeats of the fault.

use super::cluster::Cluster;
use super::ground_truth::FaultKind;
use super::params::{FaultPreset, Params};
use super::preset::with_preset;
use super::record::{Record, RecordWriter};
use super::run::{self, Run};
use diagram_kit::batch::{AuxiliaryRun, Batch};
use figure::run::Run as _;
use machine::Time;

/// The largest number of heartbeat intervals in the window.
const INTERVALS_MAX: u64 = 30;

/// The runs of the other kinds, which are computed incrementally.
#[derive(Default)]
pub struct Spectrum {
    batch: Option<Batch<FaultKind, Cluster, RecordWriter>>,
    /// The records of the finished runs, in the order of [`FaultKind::ALL`].
    pub records: [Option<Record>; 5],
}

/// Returns the window as the times at which a punctual heartbeat arrives. It has whole heartbeat
/// intervals, and starts with the run if the fault lasts for none.
pub fn window(params: &Params) -> (Time, Time) {
    let (fault, delay) = (params.fault_span(), params.p50);
    let end = (fault.end + delay).min(params.length);
    let is_empty = end < fault.start + delay + params.heartbeat;
    let (from, to) = if is_empty { (delay, params.length) } else { (fault.start + delay, end) };
    let intervals = to.saturating_sub(from).as_us() / params.heartbeat.as_us();
    (from, from + params.heartbeat * intervals.clamp(1, INTERVALS_MAX))
}

impl Spectrum {
    /// Simulates up to `events` more events. Returns false once all runs are complete.
    pub fn work(&mut self, params: &Params, run: &Run, events: u32) -> bool {
        use FaultPreset::{Degraded, Flapping, Full, Healthy, OneWay};
        let (from, to) = window(params);
        let other_run = |(key, preset)| {
            let (fault_start, fault_duration) =
                (from - params.p50, params.fault_duration.max(to - from));
            let params = Params { fault_start, fault_duration, ..with_preset(params, preset) };
            let (setup, mut record) =
                run::setup(&params, run.inputs().to_vec(), run.setup().limits.events);
            record.logs_heartbeats = true;
            AuxiliaryRun { key, setup, end: (to + params.heartbeat).min(params.length), record }
        };
        let kinds = FaultKind::ALL.into_iter().zip([Healthy, Degraded, Flapping, OneWay, Full]);
        let others = kinds.filter(|(kind, _)| *kind != FaultKind::of(params)).map(other_run);
        let batch = self.batch.get_or_insert_with(|| Batch::new(others));
        if let Some(run) = batch.work(events) {
            self.records[run.key as usize] = Some(run.record.record);
        }
        batch.remaining() > 0
    }
}
