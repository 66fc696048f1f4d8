//! The auxiliary runs, one for each kind of evidence and lifetime. In each, the monitored process
//! (the *subject*) keeps renewing the evidence that it is alive, until it crashes.
//!
//! All kinds follow the same [`Schedule`]. Their messages are counted over a whole number of
//! renewal intervals, and the monitored process then crashes halfway between two renewals. The
//! runs lose no messages and have a fixed seed, so that a cost depends only on the settings.

mod trace;

use super::diagram::cluster_config;
use super::log::{Change, Detector, Log, Purpose};
use super::params::{EvidenceKind, Params};
use super::suspicions::PROXIES;
use diagram_kit::trace::Tracer;
use figure::TraceEvent;
use machine::{Machine, Ratio, Time};
use protocols::detector::attestation::{Attestation, SUBJECT};
use protocols::detector::estimate::Tuning;
use protocols::detector::monitor::{HeartbeatMonitor, HeartbeatTopology, TICKS};
use protocols::detector::swim::Swim;
use sim::{Input, Intervention, Observer, Setup, SimEvent, World};
use store_kit::cluster::NetworkModel;
use store_kit::cluster::param_groups::{Pace, Shape};

/// The number of lifetimes over which messages are counted.
const COUNTED_LIFETIMES: u64 = 2;
/// The largest number of renewal intervals before the count starts.
const WARM_UP_MAX: u64 = 100;

/// The times of a measurement.
#[derive(Clone, Copy, Default)]
struct Schedule {
    /// The time between two renewals.
    interval: Time,
    /// The start of the message count.
    count_start: Time,
    /// The end of the message count, and the time of the crash.
    crash: Time,
    /// The end of the run.
    end: Time,
}

impl Schedule {
    /// Plans a run in which the monitored process, [`SUBJECT`], renews its evidence at
    /// `first_renewal`, and then every `interval`.
    fn new(params: &Params, first_renewal: Time, interval: Time) -> Self {
        // The count starts once the replies to the first renewals are in flight.
        let two_round_trips = params.network.latency * 4;
        let warm_up = interval * (two_round_trips.as_us() / interval.as_us() + 1).min(WARM_UP_MAX);
        // A process that starts late can be suspected during the first lifetime.
        let count_start = first_renewal + warm_up + interval * params.renewals + interval / 2;
        let counted = interval * (COUNTED_LIFETIMES * params.renewals);
        let detection_intervals = match params.kind {
            // SWIM needs up to two intervals per process to probe the subject, and then gossips.
            EvidenceKind::Swim => params.replicas * 3,
            EvidenceKind::Ring => params.replicas + 2,
            _ => 2,
        };
        let end = count_start
            + counted
            + interval * (params.renewals + detection_intervals)
            + warm_up * 2;
        Self { interval, count_start, crash: count_start + counted, end }
    }

    /// Crashes the subject in the run of `setup`, and measures that run by this schedule.
    fn measure<M: Detector>(
        self,
        kind: EvidenceKind,
        mut setup: Setup<M>,
        log: Option<Log>,
    ) -> Meter {
        setup.inputs = vec![Input { at: self.crash, intervention: Intervention::Crash(SUBJECT) }];
        Meter::of(kind, self, &setup, log)
    }
}

/// An observer that counts messages before the crash, and records when the crash was detected.
struct Meter {
    kind: EvidenceKind,
    schedule: Schedule,
    sent: u32,
    /// The time of the last detection, or the time at which the next holder relies on its lease.
    detected: Option<Time>,
    /// The time of the subject's first heartbeat.
    first_heartbeat: Option<Time>,
    /// The record of the run, if the main picture plays it.
    log: Option<Log>,
}

impl Meter {
    /// Observes the run of `setup` until the end of the schedule.
    fn of<M: Detector>(
        kind: EvidenceKind,
        schedule: Schedule,
        setup: &Setup<M>,
        log: Option<Log>,
    ) -> Self {
        let mut meter =
            Self { kind, schedule, sent: 0, detected: None, first_heartbeat: None, log };
        World::new(setup, &mut meter).run(setup, schedule.end, &mut meter);
        meter
    }

    /// Returns the messages per second, and the time from the crash to its detection.
    fn result(&self) -> (f64, Option<Time>) {
        let Schedule { count_start, crash, .. } = self.schedule;
        let rate = f64::from(self.sent) / (crash - count_start).as_s_f64();
        (rate, self.detected.map(|at| at - crash))
    }
}

impl<M: Detector> Observer<M> for Meter {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, M>) {
        let Schedule { count_start, crash, .. } = self.schedule;
        let mut purpose = None;
        if let SimEvent::Sent(message) = event {
            purpose = M::purpose(self.kind, message.from, &message.msg);
            if (message.from, purpose) == (SUBJECT, Some(Purpose::Heartbeat)) {
                self.first_heartbeat.get_or_insert(at);
            }
        }
        self.sent += match purpose.filter(|_| (count_start..crash).contains(&at)) {
            // Each request for the lock has one reply, which is counted with it so that jitter
            // cannot move it out of the count.
            Some(Purpose::Renew | Purpose::Acquire) => 2,
            None | Some(Purpose::Grant | Purpose::Deny) => 0,
            Some(_) => 1,
        };
        if let Some(log) = &mut self.log {
            log.messages.on_event(at, event, |_| Some((None, purpose?)));
            if let Some(trace) = &mut log.trace {
                figure::linking::EXPORTS.require();
                Tracer(self.kind, &mut |traced| trace.push(traced.clone())).on_event(at, event);
            }
        }
        M::changes(self.kind, at, event, &mut |at, node, change| {
            let is_takeover = change == Change::Holds(true) && self.detected.is_none();
            if at >= crash && (is_takeover || change == Change::Suspects(true)) {
                self.detected = Some(at);
            }
            self.log.iter_mut().for_each(|log| log.changes.push((at, node, change)));
        });
    }
}

/// Returns the heartbeat interval, rounded down to a whole number of the monitor's clock ticks.
fn interval(params: &Params) -> Time {
    params.lifetime / (params.renewals * TICKS) * TICKS
}

/// Returns the timers of SWIM.
pub fn swim(params: &Params) -> Swim {
    let period = interval(params);
    Swim { period, probe_timeout: period / 3, proxies: PROXIES, suspicion_timeout: period }
}

/// Returns false if a reply cannot be expected before the timeout for it. SWIM then falls back to
/// indirect probes of healthy processes, and a lease expires at its holder between renewals.
pub fn is_usable(params: &Params, kind: EvidenceKind) -> bool {
    reply_times(params, kind).is_none_or(|[allowed, needed]| allowed >= needed)
}

/// Returns the time that a renewal has for its reply, and the round trip that must fit into it.
/// Returns `None` for a kind of evidence without such a limit.
pub fn reply_times(params: &Params, kind: EvidenceKind) -> Option<[Time; 2]> {
    let network = &params.network;
    match kind {
        // Each late reply multiplies SWIM's traffic, so the timeout must allow for the jitter.
        EvidenceKind::Swim => {
            let is_fixed = network.shape == Shape::Fixed;
            let jitter = if is_fixed { Time::ZERO } else { network.jitter.of(network.latency) };
            Some([swim(params).probe_timeout, (network.latency + jitter) * 2])
        }
        // A renewal starts one interval into the lease, and its round trip must fit in the rest.
        EvidenceKind::Lease => {
            let rest = cluster_config(params).server.tick_interval() * (params.renewals - 1);
            Some([rest, network.latency * 2])
        }
        _ => None,
    }
}

/// Returns the message rate and the time to detect a crash, for a kind of evidence at the lifetime
/// in `params`. The time is `None` if the crash was not detected.
pub fn measure(params: &Params, kind: EvidenceKind) -> (f64, Option<Time>) {
    simulate(params, kind, (Ratio::ZERO, 0), None).result()
}

/// The log of a run, and its times.
pub struct Recording {
    pub log: Log,
    /// The time between two renewals.
    pub interval: Time,
    pub crash: Time,
    /// The end of the downtime, or else of the run.
    pub end: Time,
}

/// Records the run of the selected kind and lifetime. Each `attempt` has another seed. Without `loss`,
/// attempt 0 is the run of [`measure`].
pub fn record(params: &Params, loss: Ratio, attempt: u64) -> Recording {
    let meter = simulate(params, params.kind, (loss, attempt), Some(Log::default()));
    let Schedule { interval, crash, end, .. } = meter.schedule;
    let end = meter.result().1.map_or(end, |downtime| crash + downtime);
    Recording { log: meter.log.unwrap_or_default(), interval, crash, end }
}

/// Returns the trace of the run that measures the selected kind and lifetime.
pub fn trace(params: &Params) -> Vec<TraceEvent> {
    let log = Log { trace: Some(Vec::new()), ..Log::default() };
    let meter = simulate(params, params.kind, (Ratio::ZERO, 0), Some(log));
    meter.log.and_then(|log| log.trace).unwrap_or_default()
}

fn simulate(
    params: &Params,
    kind: EvidenceKind,
    (loss, attempt): (Ratio, u64),
    log: Option<Log>,
) -> Meter {
    let params = &mut Params { kind, seed: Params::default().seed + attempt, ..params.clone() };
    params.network.loss = loss;
    match kind {
        EvidenceKind::All | EvidenceKind::Ring | EvidenceKind::Swim => heartbeat_run(params, log),
        EvidenceKind::Lease => lease_run(params, log),
        EvidenceKind::Reads | EvidenceKind::Certificate => quorum_run(params, log),
    }
}

fn setup<M: Machine>(params: &Params, machine: M) -> Setup<M> {
    let nodes = params.replicas as usize;
    Setup::new(machine, nodes, params.seed, params.network.network(nodes, 0))
}

/// Measures a run of heartbeats, on a ring or all to all, in which the processes also run SWIM.
fn heartbeat_run(params: &Params, log: Option<Log>) -> Meter {
    let period = interval(params);
    let is_ring = params.kind == EvidenceKind::Ring;
    let monitor = HeartbeatMonitor {
        nodes: params.replicas as u8,
        tuning: Tuning { interval: period, timeout: params.lifetime, phi_milli: 8_000 },
        hold_down: Time::ZERO,
        topology: if is_ring { HeartbeatTopology::Ring } else { HeartbeatTopology::All },
        swim: swim(params),
    };
    // Each process starts at a random time in the first interval. A short run with the same seed
    // finds the subject's start.
    let (setup, pilot) = (setup(params, monitor), Schedule { end: period, ..Schedule::default() });
    let first_heartbeat = Meter::of(EvidenceKind::All, pilot, &setup, None).first_heartbeat;
    Schedule::new(params, first_heartbeat.unwrap_or(period), period).measure(
        params.kind,
        setup,
        log,
    )
}

/// Measures a run of quorum reads or certificates.
fn quorum_run(params: &Params, log: Option<Log>) -> Meter {
    let (period, lifetime) = (interval(params), params.lifetime);
    let signed = params.kind == EvidenceKind::Certificate;
    let machine = Attestation { nodes: params.replicas as u8, interval: period, lifetime, signed };
    Schedule::new(params, Time::ZERO, period).measure(params.kind, setup(params, machine), log)
}

/// Measures the main run with idle clients, so that only the lock causes messages.
fn lease_run(params: &Params, log: Option<Log>) -> Meter {
    let mut params = params.clone();
    params.clients.pace = Pace::Manual;
    let config = cluster_config(&params);
    let schedule = Schedule::new(&params, Time::ZERO, config.server.tick_interval());
    schedule.measure(EvidenceKind::Lease, config.trial((), schedule.end).setup, log)
}
