//! Measures each kind of evidence in auxiliary runs: its message rate while the monitored process
//! is up, and how long it is still trusted after that process crashes.

use super::diagram::design;
use super::params::{EvidenceKind, Params};
use crate::kit::batch::{AuxiliaryRun, Batch};
use crate::kit::cluster::{Cluster, NetworkModel};
use machine::{Machine, NodeId, Time};
use protocols::detector::attestation::Attestation;
use protocols::detector::estimate::{Method, Tuning};
use protocols::detector::monitor::{HeartbeatMonitor, HeartbeatTopology, Msg};
use protocols::detector::swim::Swim;
use protocols::store::client::{Note, WireMessage};
use protocols::store::lock::{self, Lock, PeerMessage};
use scene::{Shape, Token};
use sim::{Input, Intervention, Observer, Setup, SimEvent};

impl EvidenceKind {
    /// Its colour and glyph.
    pub fn look(self) -> (Token, Shape) {
        match self {
            Self::All => (Token::Purple, Shape::Square),
            Self::Ring => (Token::Green, Shape::Triangle),
            Self::Swim => (Token::Cyan, Shape::Diamond),
            Self::Lease => (Token::Blue, Shape::Circle),
            Self::Reads => (Token::Orange, Shape::TriangleDown),
            Self::Certificate => (Token::Gray, Shape::Cross),
        }
    }
}

/// The measured cost of one kind of evidence at one lifetime.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Cost {
    /// The kind of evidence.
    pub kind: EvidenceKind,
    /// The lifetime of the evidence.
    pub life: Time,
    /// Messages per second, summed over all processes, while the monitored process is up.
    pub rate: f64,
    /// The time for which the evidence was still trusted after the crash.
    pub dead: Option<Time>,
}

/// The lifetimes that are tried besides the reader's own.
const LIVES: [Time; 6] =
    [Time::ms(100), Time::ms(300), Time::s(1), Time::s(3), Time::s(10), Time::s(30)];

/// The measurements for all kinds and lifetimes, which are computed incrementally.
#[derive(Default)]
pub struct Costs {
    /// The parameters of the measurements, with the prices and the selected kind normalized.
    of: Option<Params>,
    beats: Option<Batch<(HeartbeatTopology, Time), HeartbeatMonitor, DetectionObserver>>,
    leases: Option<Batch<Time, Cluster<Lock>, LeaseObserver>>,
    quorums: Option<Batch<(EvidenceKind, Time), Attestation, DetectionObserver>>,
    /// The finished measurements.
    pub all: Vec<Cost>,
}

impl Costs {
    /// Measures on; true while there is more to do. What does not depend on the reader's own lifetime stays.
    pub fn work(&mut self, params: &Params, events: u32) -> bool {
        let same =
            Params { kind: EvidenceKind::Lease, price: 1, harm: 1, crashes: 1, ..params.clone() };
        if self.of.as_ref() != Some(&same) {
            self.begin(same);
        }
        if let Some(ended) = self.leases.as_mut().and_then(|batch| batch.work(events)) {
            let LeaseObserver { sent, ended: dead, .. } = ended.record;
            let before = ended.setup.inputs[0].at;
            let rate = f64::from(sent) / before.as_s_f64();
            self.all.push(Cost { kind: EvidenceKind::Lease, life: ended.key, rate, dead });
        }
        if let Some(ended) = self.beats.as_mut().and_then(|batch| batch.work(events)) {
            let (spread, life) = ended.key;
            let kinds = [
                if spread == HeartbeatTopology::All {
                    EvidenceKind::All
                } else {
                    EvidenceKind::Ring
                },
                EvidenceKind::Swim,
            ];
            let known = ended.record;
            for (at, kind) in kinds.into_iter().enumerate() {
                // SWIM's probes are the same whoever sends heartbeats.
                if kind == EvidenceKind::Swim && spread == HeartbeatTopology::Ring {
                    continue;
                }
                self.all.push(known.cost(at, (kind, life)));
            }
        }
        if let Some(ended) = self.quorums.as_mut().and_then(|batch| batch.work(events)) {
            self.all.push(ended.record.cost(0, ended.key));
        }
        self.is_working()
    }

    fn is_working(&self) -> bool {
        let left = |batch: Option<usize>| batch.is_some_and(|left| left > 0);
        left(self.leases.as_ref().map(Batch::remaining))
            || left(self.quorums.as_ref().map(Batch::remaining))
            || left(self.beats.as_ref().map(Batch::remaining))
    }

    fn begin(&mut self, params: Params) {
        let other_life = |before: &Params| Params { life: params.life, ..before.clone() } == params;
        let mut lives = vec![params.life];
        if !self.of.as_ref().is_some_and(other_life) || self.is_working() {
            lives.extend(LIVES.into_iter().filter(|life| *life != params.life));
            self.all.clear();
        }
        let spreads = [HeartbeatTopology::All, HeartbeatTopology::Ring];
        let keys = lives.iter().flat_map(|life| spreads.map(|spread| (spread, *life)));
        self.beats = Some(Batch::new(keys.map(|key| beats(&params, key))));
        self.leases = Some(Batch::new(lives.iter().map(|life| lease(&params, *life))));
        let keys = lives
            .iter()
            .flat_map(|life| [(EvidenceKind::Reads, *life), (EvidenceKind::Certificate, *life)]);
        self.quorums = Some(Batch::new(keys.map(|key| quorums(&params, key))));
        self.of = Some(params);
    }

    /// What was measured of the reader's own.
    pub fn own(&self, params: &Params) -> Option<&Cost> {
        self.all.iter().rfind(|cost| cost.kind == params.kind && cost.life == params.life)
    }

    /// What was measured of a kind, by lifetime.
    pub fn of(&self, kind: EvidenceKind) -> Vec<&Cost> {
        let mut costs: Vec<&Cost> = self.all.iter().filter(|cost| cost.kind == kind).collect();
        machine::sort_by_key(&mut costs, |cost| cost.life);
        costs.dedup_by_key(|cost| cost.life);
        costs
    }
}

/// The crash of the first process, in every run.
fn crash(at: Time) -> Vec<Input> {
    vec![Input { at, what: Intervention::Crash(NodeId(0)) }]
}

/// Beats to a lifetime: three may be missing before a process is suspected.
const BEATS: u64 = 3;

/// Processes that watch each other; the first one crashes.
fn beats(
    params: &Params,
    key: (HeartbeatTopology, Time),
) -> AuxiliaryRun<(HeartbeatTopology, Time), HeartbeatMonitor, DetectionObserver> {
    let (spread, life) = key;
    let beat = life / BEATS;
    let watch = HeartbeatMonitor {
        nodes: params.replicas as u8,
        tuning: Tuning { beat, timeout: life, phi_milli: 8_000 },
        hold: Time::ZERO,
        spread,
        swim: Swim { period: beat, wait: beat / 3, proxies: 3, objection: beat },
    };
    crashing(params, key, watch)
}

/// Processes that learn from a majority that the first one lives, until it crashes.
fn quorums(
    params: &Params,
    (kind, life): (EvidenceKind, Time),
) -> AuxiliaryRun<(EvidenceKind, Time), Attestation, DetectionObserver> {
    let (nodes, signed) = (params.replicas as u8, kind == EvidenceKind::Certificate);
    crashing(params, (kind, life), Attestation { nodes, beat: life / BEATS, life, signed })
}

/// A run whose first process crashes between two beats, after eight lifetimes.
fn crashing<K, M: Machine>(
    params: &Params,
    key: (K, Time),
    machine: M,
) -> AuxiliaryRun<(K, Time), M, DetectionObserver> {
    let (nodes, life) = (params.replicas as usize, key.1);
    let network = params.network.network(nodes, 0);
    let mut setup = Setup::new(machine, nodes, params.seed, network);
    let at = life * 8 + life / BEATS / 2;
    setup.inputs = crash(at);
    let record = DetectionObserver { until: at, sent: [0; 2], last: [None; 2] };
    AuxiliaryRun { key, setup, end: at + life * 8, record }
}

/// An observer that counts the messages sent before the crash, and records when the last process
/// suspected the crashed one. Index 1 of each array is for SWIM, and index 0 for the other kinds.
struct DetectionObserver {
    until: Time,
    sent: [u32; 2],
    last: [Option<Time>; 2],
}

impl DetectionObserver {
    fn cost(&self, method: usize, (kind, life): (EvidenceKind, Time)) -> Cost {
        let rate = f64::from(self.sent[method]) / self.until.as_s_f64();
        Cost {
            kind,
            life,
            rate,
            dead: self.last[method].map(|last| last.saturating_sub(self.until)),
        }
    }
}

impl Observer<Attestation> for DetectionObserver {
    fn on_event(&mut self, at: Time, what: &SimEvent<'_, Attestation>) {
        match what {
            SimEvent::Sent(_) if at < self.until => self.sent[0] += 1,
            SimEvent::Noted(..) if at >= self.until => self.last[0] = Some(at),
            _ => {}
        }
    }
}

impl Observer<HeartbeatMonitor> for DetectionObserver {
    fn on_event(&mut self, at: Time, what: &SimEvent<'_, HeartbeatMonitor>) {
        match what {
            SimEvent::Sent(flight) if at < self.until => {
                self.sent[usize::from(matches!(flight.msg, Msg::Swim(_)))] += 1;
            }
            SimEvent::Noted(_, note)
                if at >= self.until && note.node == NodeId(0) && note.suspects =>
            {
                let method = match note.method {
                    Method::Fixed => 0,
                    Method::Swim => 1,
                    _ => return,
                };
                self.last[method] = Some(at);
            }
            _ => {}
        }
    }
}

/// Replicas under a lock, whose first holder crashes.
fn lease(params: &Params, life: Time) -> AuxiliaryRun<Time, Cluster<Lock>, LeaseObserver> {
    let params = Params { life, ..params.clone() };
    let design = design(&params);
    let AuxiliaryRun { key, mut setup, end, .. } = design.trial(life, params.end());
    let at = params.crash();
    setup.inputs = crash(at);
    AuxiliaryRun { key, setup, end, record: LeaseObserver { until: at, sent: 0, ended: None } }
}

/// An observer that counts the lease messages sent before the crash, and measures the time from the
/// crash until another replica relies on a lease.
struct LeaseObserver {
    until: Time,
    sent: u32,
    ended: Option<Time>,
}

impl Observer<Cluster<Lock>> for LeaseObserver {
    fn on_event(&mut self, at: Time, what: &SimEvent<'_, Cluster<Lock>>) {
        match what {
            // Each answers a question.
            SimEvent::Sent(flight) if at < self.until => {
                self.sent +=
                    2 * u32::from(matches!(flight.msg, WireMessage::Peer(PeerMessage::Grant(..))));
            }
            SimEvent::Noted(_, Note::Server(note)) if at >= self.until && self.ended.is_none() => {
                let relies = matches!(note, lock::Note::Relies(_));
                self.ended = relies.then(|| at - self.until);
            }
            _ => {}
        }
    }
}

/// Seconds in a year.
const YEAR: f64 = 31_557_600.0;

/// What an owner pays a year for evidence that costs so many messages a second, and is believed for so long
/// after its subject is gone.
pub fn a_year(params: &Params, rate: f64, dead: f64) -> f64 {
    let messages = rate * YEAR / 1e6 * params.price as f64;
    messages + params.crashes as f64 * dead / 60.0 * params.harm as f64
}

/// The lifetime at which a kind costs least, in seconds: the square root of what is paid for messages by what
/// is paid for the time after a crash, both at a lifetime of a second. Messages are the fewer the longer
/// evidence lasts, and the other grows with it.
pub fn best(params: &Params, cost: &Cost) -> Option<f64> {
    let life = cost.life.as_s_f64();
    let messages = a_year(params, cost.rate * life, 0.0);
    let crashes = a_year(params, 0.0, cost.dead?.as_s_f64() / life);
    Some(libm::sqrt(messages / crashes))
}
