//! Measures each kind of evidence in auxiliary runs: its message rate while the monitored process
//! is up, and how long it is still trusted after that process crashes.

use super::params::{EvidenceKind, Params};
use super::runs;
use machine::Time;
use scene::{Shape, Token, number};
use std::cell::RefCell;

impl EvidenceKind {
    /// Returns the name of one piece of this evidence, with its article.
    pub fn noun(self) -> &'static str {
        match self {
            Self::All | Self::Ring => "a heartbeat",
            Self::Swim => "a probe's result",
            Self::Lease => "a lease",
            Self::Reads => "a read's result",
            Self::Certificate => "a certificate",
        }
    }

    /// Returns the colour and the glyph of this kind in charts that compare all kinds.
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

/// Formats a cost with two significant digits.
pub fn dollars(value: f64) -> String {
    if value < 995_000.0 {
        format!("${}", format_rounded(value))
    } else {
        format!("${} million", format_rounded(value / 1e6))
    }
}

impl Cost {
    /// Returns the yearly cost of the messages and of the downtime, in dollars. There is no cost if
    /// the lifetime is unusable or the crash was never detected.
    pub fn yearly(&self, params: &Params) -> Option<[f64; 2]> {
        let minutes = self.dead.filter(|_| self.usable)?.as_s_f64() / 60.0;
        let messages = self.rate * YEAR / 1e6 * params.price as f64;
        Some([messages, params.crashes as f64 * minutes * params.harm as f64])
    }

    /// Returns the sum of the [yearly costs](Cost::yearly).
    pub fn total(&self, params: &Params) -> Option<f64> {
        self.yearly(params).map(|[messages, downtime]| messages + downtime)
    }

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

/// The number of seconds in a year.
const YEAR: f64 = 31_557_600.0;

/// The lifetimes that are always measured.
pub const LIVES: [Time; 6] =
    [Time::ms(100), Time::ms(300), Time::s(1), Time::s(3), Time::s(10), Time::s(30)];

/// Returns the standard lifetimes and the selected one, in ascending order.
pub fn lifetimes(params: &Params) -> Vec<Time> {
    let mut lives = LIVES.to_vec();
    if let Err(index) = lives.binary_search(&params.life) {
        lives.insert(index, params.life);
    }
    lives
}

/// A cache of measurements. Each takes one short run, so the main picture and the metrics measure
/// on demand. The other measurements are made in the background.
#[derive(Default)]
pub struct Costs(RefCell<Measurements>);

#[derive(Default)]
struct Measurements {
    /// The parameters, with fixed values for those that affect no measurement.
    conditions: Option<Params>,
    all: Vec<Cost>,
}

impl Costs {
    /// Returns a measurement if it is in the cache, after discarding those of other parameters.
    fn cached(&self, params: &Params, kind: EvidenceKind, life: Time) -> Option<Cost> {
        let (mut cache, mut conditions) = (self.0.borrow_mut(), params.clone());
        (conditions.kind, conditions.life) = (EvidenceKind::Lease, Time::ZERO);
        (conditions.price, conditions.harm, conditions.crashes) = (1, 1, 1);
        if cache.conditions.as_ref() != Some(&conditions) {
            *cache = Measurements { conditions: Some(conditions), all: Vec::new() };
        }
        cache.all.retain(|cost| cost.life == params.life || LIVES.contains(&cost.life));
        cache.all.iter().find(|cost| cost.kind == kind && cost.life == life).copied()
    }

    /// Returns the measurement of a kind at a lifetime, and makes it first if necessary.
    pub fn get(&self, params: &Params, kind: EvidenceKind, life: Time) -> Cost {
        self.cached(params, kind, life).unwrap_or_else(|| {
            let params = Params { life, ..params.clone() };
            let meter = runs::measure(&params, kind);
            let cost = |kind| {
                let (rate, dead) = meter.result(kind);
                Cost { kind, life, rate, dead, usable: runs::is_usable(&params, kind) }
            };
            let all = &mut self.0.borrow_mut().all;
            match kind {
                // These two kinds share a run.
                EvidenceKind::All | EvidenceKind::Swim => {
                    all.extend([EvidenceKind::All, EvidenceKind::Swim].map(cost));
                }
                _ => all.push(cost(kind)),
            }
            cost(kind)
        })
    }

    /// Makes one missing measurement. Returns false if none was missing.
    pub fn work(&self, params: &Params) -> bool {
        let kinds = |life| EvidenceKind::ALL.iter().map(move |kind| (*kind, life));
        let mut all = lifetimes(params).into_iter().flat_map(kinds);
        let missing = all.find(|(kind, life)| self.cached(params, *kind, *life).is_none());
        missing.map(|(kind, life)| self.get(params, kind, life)).is_some()
    }

    /// Returns the measurement of the selected kind and lifetime.
    pub fn own(&self, params: &Params) -> Cost {
        self.get(params, params.kind, params.life)
    }

    /// Returns the cheapest usable lifetime of a kind in seconds, and its yearly cost.
    ///
    /// Both are extrapolated from the longest standard lifetime, where latency matters least. The
    /// message rate is inversely proportional to the lifetime, and the downtime is proportional.
    pub fn cheapest(&self, params: &Params, kind: EvidenceKind) -> Option<(f64, f64)> {
        let reference = LIVES[LIVES.len() - 1];
        let [messages, downtime] = self.get(params, kind, reference).yearly(params)?;
        let reference = reference.as_s_f64();
        let mut best = (downtime > 0.0).then(|| reference * libm::sqrt(messages / downtime))?;
        // The cost rises beyond the optimum, so the first usable lifetime after it is the cheapest.
        let is_usable = |life: f64| {
            let life = Time::us((life * 1e6) as u64).max(Time::ms(1));
            runs::is_usable(&Params { life, ..params.clone() }, kind)
        };
        while best < reference && !is_usable(best) {
            best = (best * 1.01).max(1e-3);
        }
        let factor = best / reference;
        (best > 0.0).then(|| (best, messages / factor + downtime * factor))
    }

    /// Returns the finished measurements of a kind, by ascending lifetime.
    pub fn of(&self, params: &Params, kind: EvidenceKind) -> Vec<Cost> {
        lifetimes(params).into_iter().filter_map(|life| self.cached(params, kind, life)).collect()
    }
}
