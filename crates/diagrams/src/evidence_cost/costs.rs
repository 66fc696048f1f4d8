//! Measures each kind of evidence in auxiliary runs: its message rate while the monitored process
//! is up, and how long it is still trusted after that process crashes.

use super::params::{EvidenceKind, Params};
use super::runs::{self, Meter};
use crate::kit::batch::Batch;
use crate::kit::cluster::Cluster;
use machine::Time;
use protocols::detector::attestation::Attestation;
use protocols::detector::monitor::HeartbeatMonitor;
use protocols::store::lock::Lock;
use scene::{Shape, Token, number};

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
    /// False if the lifetime is too short for the network. See [`runs::is_usable`].
    pub usable: bool,
}

/// The reason why a measurement is not [usable](Cost::usable).
pub const UNUSABLE: &str = "unusable: timeout shorter than a round trip";

/// Rounds to two significant digits, which is all that a run with one crash supports. Also returns
/// the number of decimal places that show these digits.
pub fn rounded(value: f64) -> (f64, u32) {
    if value <= 0.0 {
        return (0.0, 0);
    }
    let places = 1.0 - libm::floor(libm::log10(value));
    let scale = libm::pow(10.0, places.abs());
    if places > 0.0 {
        (libm::round(value * scale) / scale, places.min(6.0) as u32)
    } else {
        (libm::round(value / scale) * scale, 0)
    }
}

/// Formats a measured number with two significant digits.
pub fn format_rounded(value: f64) -> String {
    let (value, places) = rounded(value);
    number::decimal(value, places)
}

impl Cost {
    /// Formats the time for which the evidence was trusted after the crash.
    pub fn dead_text(&self) -> String {
        let text = |dead: Time| number::duration(rounded(dead.as_us() as f64).0 as u64);
        self.dead.map_or_else(|| "\u{2013}".to_owned(), text)
    }

    /// Describes the measurement in one line.
    pub fn description(&self) -> String {
        format!(
            "{}, lifetime {}: {} messages a second, trusted for {} after a crash{}",
            self.kind.label(),
            number::duration(self.life.as_us()),
            format_rounded(self.rate),
            self.dead_text(),
            if self.usable { String::new() } else { format!(" ({UNUSABLE})") },
        )
    }
}

/// The lifetimes that are tried besides the reader's own.
const LIVES: [Time; 6] =
    [Time::ms(100), Time::ms(300), Time::s(1), Time::s(3), Time::s(10), Time::s(30)];

/// The measurements for all kinds and lifetimes, which are computed incrementally.
#[derive(Default)]
pub struct Costs {
    /// The parameters of the measurements, with the prices and the selected kind normalized.
    of: Option<Params>,
    beats: Option<Batch<(EvidenceKind, Time), HeartbeatMonitor, Meter>>,
    leases: Option<Batch<(EvidenceKind, Time), Cluster<Lock>, Meter>>,
    quorums: Option<Batch<(EvidenceKind, Time), Attestation, Meter>>,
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
        let ended = [
            self.leases.as_mut().and_then(|it| it.work(events)).map(|run| (run.key, run.record)),
            self.beats.as_mut().and_then(|it| it.work(events)).map(|run| (run.key, run.record)),
            self.quorums.as_mut().and_then(|it| it.work(events)).map(|run| (run.key, run.record)),
        ];
        for ((kind, life), meter) in ended.into_iter().flatten() {
            let swim = (kind == EvidenceKind::All).then_some(EvidenceKind::Swim);
            for kind in [kind].into_iter().chain(swim) {
                let (rate, dead) = meter.result(kind);
                let usable = runs::is_usable(&Params { life, ..params.clone() }, kind);
                self.all.push(Cost { kind, life, rate, dead, usable });
            }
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
        let each = || lives.iter().map(|life| Params { life: *life, ..params.clone() });
        let (all, ring) = (EvidenceKind::All, EvidenceKind::Ring);
        let beats = each().flat_map(|it| [all, ring].map(|kind| runs::heartbeats(&it, kind)));
        self.beats = Some(Batch::new(beats));
        self.leases = Some(Batch::new(each().map(|it| runs::lease(&it))));
        let (reads, signed) = (EvidenceKind::Reads, EvidenceKind::Certificate);
        let quorums = each().flat_map(|it| [reads, signed].map(|kind| runs::quorums(&it, kind)));
        self.quorums = Some(Batch::new(quorums));
        self.of = Some(params);
    }

    /// What was measured of the reader's own.
    pub fn own(&self, params: &Params) -> Option<&Cost> {
        self.all.iter().rfind(|cost| cost.kind == params.kind && cost.life == params.life)
    }

    /// Returns the measurement from which the costs of the selected kind are extrapolated to other
    /// lifetimes. It is the one at the longest standard lifetime, where latency matters least.
    pub fn reference(&self, params: &Params) -> Option<&Cost> {
        let life = LIVES[LIVES.len() - 1];
        self.all.iter().find(|cost| cost.kind == params.kind && cost.life == life && cost.usable)
    }

    /// Returns the cheapest usable lifetime of the selected kind, in seconds.
    pub fn cheapest_lifetime(&self, params: &Params) -> Option<f64> {
        let reference = self.reference(params)?;
        let mut best = optimum(params, reference)?;
        // The cost rises beyond the optimum, so the first usable lifetime after it is the cheapest.
        let is_usable = |life: f64| {
            let life = Time::us((life * 1e6) as u64).max(Time::ms(1));
            runs::is_usable(&Params { life, ..params.clone() }, params.kind)
        };
        while best < reference.life.as_s_f64() && !is_usable(best) {
            best = (best * 1.01).max(1e-3);
        }
        Some(best)
    }

    /// What was measured of a kind, by lifetime.
    pub fn of(&self, kind: EvidenceKind) -> Vec<&Cost> {
        let mut costs: Vec<&Cost> = self.all.iter().filter(|cost| cost.kind == kind).collect();
        machine::sort_by_key(&mut costs, |cost| cost.life);
        costs.dedup_by_key(|cost| cost.life);
        costs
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

/// Returns the lifetime in seconds that minimizes the yearly cost, if the message rate is inversely
/// proportional to the lifetime and the time after a crash is proportional to it.
fn optimum(params: &Params, cost: &Cost) -> Option<f64> {
    let life = cost.life.as_s_f64();
    let messages = a_year(params, cost.rate * life, 0.0);
    let crashes = a_year(params, 0.0, cost.dead?.as_s_f64() / life);
    (crashes > 0.0).then(|| libm::sqrt(messages / crashes))
}
