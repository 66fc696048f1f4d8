//! Measures each kind of evidence in auxiliary runs: its message rate while the monitored process
//! is up, and how long it is still trusted after that process crashes.
//!
//! *Evidence* is a sign that a process is alive, such as a heartbeat or a lease. It is trusted for
//! one *lifetime*. This file caches the measurements, converts them into dollars per year, and
//! finds the lifetime that costs least.

use super::excerpt::Excerpt;
use super::params::{EvidenceKind, Params};
use super::{runs, suspicions};
use i18n::tr;
use machine::{Ratio, Time};
use scene::{Color, Shape, number};
use std::cell::RefCell;
use std::rc::Rc;

impl EvidenceKind {
    /// Returns the title of an axis of this evidence's lifetimes.
    pub fn axis_title(self) -> &'static str {
        match self {
            Self::All | Self::Ring => tr!("Lifetime of a heartbeat (log scale)"),
            Self::Swim => tr!("Lifetime of a probe's result (log scale)"),
            Self::Lease => tr!("Lifetime of a lease (log scale)"),
            Self::Reads => tr!("Lifetime of a read's result (log scale)"),
            Self::Certificate => tr!("Lifetime of a certificate (log scale)"),
        }
    }

    /// Returns a short phrase that explains how this kind works.
    pub fn summary(self) -> &'static str {
        match self {
            Self::All => tr!("each node signals all others"),
            Self::Ring => tr!("each node signals the next"),
            Self::Swim => tr!("nodes ping each other in turn"),
            Self::Lease => tr!("a lock that expires"),
            Self::Reads => tr!("each node asks a majority"),
            Self::Certificate => tr!("a majority signs a statement"),
        }
    }

    /// Returns the colour and the glyph of this kind in charts that compare all kinds.
    pub fn marker(self) -> (Color, Shape) {
        match self {
            Self::All => (Color::Purple, Shape::Square),
            Self::Ring => (Color::Green, Shape::Triangle),
            Self::Swim => (Color::Cyan, Shape::Diamond),
            Self::Lease => (Color::Blue, Shape::Circle),
            Self::Reads => (Color::Orange, Shape::TriangleDown),
            Self::Certificate => (Color::Gray, Shape::Cross),
        }
    }
}

/// The measured cost of one kind of evidence at one lifetime.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Cost {
    /// The kind of evidence.
    pub kind: EvidenceKind,
    /// The lifetime of the evidence.
    pub lifetime: Time,
    /// Messages per second, summed over all processes, while the monitored process is up.
    pub rate: f64,
    /// The time for which the evidence was still trusted after the crash, or `None` if the run
    /// never detected the crash.
    pub downtime: Option<Time>,
    /// False if the lifetime is too short for the network. See [`runs::is_usable`].
    pub usable: bool,
}

/// Returns the reason why a measurement is not [usable](Cost::usable).
pub fn unusable() -> &'static str {
    tr!("unusable: timeout shorter than a round trip")
}

/// Rounds to two significant digits, which is all that a run with one crash supports. Also returns
/// the number of decimal places that show these digits.
pub fn rounded(value: f64) -> (f64, u32) {
    if value <= 0.0 {
        return (0.0, 0);
    }
    // The decimal place of the second significant digit: 2 for 0.123, and -1 for 123.
    let decimals = 1.0 - libm::floor(libm::log10(value));
    let scale = libm::pow(10.0, decimals.abs());
    if decimals > 0.0 {
        // Rounding can add a digit, as from 9.97 to 10.
        let digits = libm::round(value * scale);
        let decimals = if digits >= 100.0 { decimals - 1.0 } else { decimals };
        (digits / scale, decimals.min(6.0) as u32)
    } else {
        (libm::round(value / scale) * scale, 0)
    }
}

/// Formats a measured number with two significant digits.
pub fn format_rounded(value: f64) -> String {
    let (value, decimals) = rounded(value);
    number::decimal(value, decimals)
}

/// Formats a cost with two significant digits.
pub fn dollars(value: f64) -> String {
    // A larger value would round to a million.
    if value < 995_000.0 {
        let (value, decimals) = rounded(value);
        dollars_and_cents(value, decimals)
    } else {
        tr!("${amount} million", amount = format_rounded(value / 1e6))
    }
}

/// Formats a cost with at least `decimals` places. Cents have two places, as in $536.60.
fn dollars_and_cents(value: f64, decimals: u32) -> String {
    format!("${}", number::decimal(value, if decimals == 1 { 2 } else { decimals }))
}

/// Formats the parts of a cost. Where [`dollars`] would seem to give another sum, the large parts
/// get further digits: $64 and $1260 are about $1300, whereas $64 and $1300 are not.
pub fn dollar_parts<const N: usize>(parts: [f64; N]) -> [String; N] {
    let place = |value: f64| 1.0 - libm::floor(libm::log10(value.max(1e-4)));
    let total = parts.iter().sum();
    let round = |extra: f64| {
        parts.map(|part| {
            let decimals = place(part).max(place(total) + extra);
            let scale = libm::pow(10.0, decimals);
            (libm::round(part * scale) / scale, decimals)
        })
    };
    let adds_up =
        |extra: &f64| dollars(round(*extra).iter().map(|it| it.0).sum()) == dollars(total);
    let extra = [0.0, 1.0, 2.0].into_iter().find(adds_up).unwrap_or_default();
    round(extra).map(|(value, decimals)| match value {
        _ if extra < 1.0 || decimals <= place(value) => dollars(value),
        ..1e6 => dollars_and_cents(value, decimals as u32),
        _ => {
            let amount = number::decimal(value / 1e6, (decimals + 6.0) as u32);
            tr!("${amount} million")
        }
    })
}

impl Cost {
    /// Returns the number of false suspicions in a year.
    pub fn suspicions(&self, params: &Params) -> f64 {
        suspicions::per_year(&Params { lifetime: self.lifetime, ..params.clone() }, self.kind)
    }

    /// Returns the yearly cost of the false suspicions, in dollars. Each has a fixed price, and the
    /// time without valid evidence counts as downtime.
    pub fn suspicion_cost(&self, params: &Params) -> f64 {
        let minutes = suspicions::outage_share(params, self.kind) * SECONDS_PER_YEAR / 60.0;
        self.suspicions(params) * params.suspicion_price as f64
            + minutes * params.downtime_price as f64
    }

    /// Returns the yearly cost of the messages, in dollars.
    pub fn message_cost(&self, params: &Params) -> f64 {
        self.rate * SECONDS_PER_YEAR / 1e6 * params.message_price as f64
    }

    /// Returns the yearly cost of renewals and of downtime, in dollars. Renewals cost messages, and
    /// false suspicions if they fail. Returns `None` if the lifetime is unusable, the crash was
    /// never detected, or no message arrives.
    pub fn yearly(&self, params: &Params) -> Option<[f64; 2]> {
        let works = self.usable && params.network.loss < Ratio::ONE;
        let minutes = self.downtime.filter(|_| works)?.as_s_f64() / 60.0;
        let renewal_cost = self.message_cost(params) + self.suspicion_cost(params);
        let downtime_cost = params.crashes as f64 * minutes * params.downtime_price as f64;
        Some([renewal_cost, downtime_cost])
    }

    /// Returns the sum of the [yearly costs](Cost::yearly).
    pub fn total(&self, params: &Params) -> Option<f64> {
        self.yearly(params).map(|[renewals, downtime]| renewals + downtime)
    }

    /// Formats the time for which the evidence was trusted after the crash.
    pub fn downtime_text(&self) -> String {
        let text = |downtime: Time| number::duration(rounded(downtime.as_us() as f64).0 as u64);
        self.downtime.map_or_else(|| "\u{2013}".to_owned(), text)
    }

    /// Describes the measurement in one line.
    pub fn description(&self) -> String {
        self.with_note(tr!(
            "{method}, lifetime {lifetime}: {rate} messages a second, trusted for {wait} after a \
             crash",
            method = self.kind.label(),
            lifetime = number::duration(self.lifetime.as_us()),
            rate = format_rounded(self.rate),
            wait = self.downtime_text(),
        ))
    }

    /// Adds a note to a label of the measurement if its lifetime is unusable.
    pub fn with_note(&self, label: String) -> String {
        if self.usable { label } else { tr!("{label} ({note})", note = unusable()) }
    }
}

/// The number of seconds in a year.
pub const SECONDS_PER_YEAR: f64 = 31_557_600.0;

/// The longest lifetime that can be reported as the cheapest, in seconds.
const LIFETIME_MAX: f64 = SECONDS_PER_YEAR;

/// The relative distance from the cheapest lifetime within which a lifetime counts as near it.
const NEAR_CHEAPEST: f64 = 0.2;

/// The number of cached measurements above which those of unusual lifetimes are discarded.
const CACHE_MAX: usize = 200;

/// The lifetimes that are always measured.
pub const STANDARD_LIFETIMES: [Time; 6] =
    [Time::ms(100), Time::ms(300), Time::s(1), Time::s(3), Time::s(10), Time::s(30)];

/// Returns the standard lifetimes and the selected one, in ascending order.
pub fn lifetimes(params: &Params) -> Vec<Time> {
    let mut lifetimes = STANDARD_LIFETIMES.to_vec();
    if let Err(index) = lifetimes.binary_search(&params.lifetime) {
        lifetimes.insert(index, params.lifetime);
    }
    lifetimes
}

/// Lifetimes in seconds, each with two yearly costs.
pub type Curve = Vec<(f64, [f64; 2])>;

/// A cache of measurements. Each takes one short run, so the main picture and the metrics measure
/// on demand. The other measurements are made in the background.
#[derive(Default)]
pub struct Costs(RefCell<Measurements>);

#[derive(Default)]
struct Measurements {
    /// The [`conditions`] under which all of `costs` were measured.
    conditions: Option<Params>,
    costs: Vec<Cost>,
    /// The latest result of [`estimate_cheapest`] for each kind, with its parameters.
    estimates: Vec<(Params, (f64, Time))>,
    /// The latest excerpt, with its kind, lifetime and message loss.
    excerpt: Option<((EvidenceKind, Time, Ratio), Rc<Excerpt>)>,
    /// The latest curve, with its parameters.
    curve: Option<(Params, Rc<Curve>)>,
}

/// Returns the parameters with a fixed value for each setting that cannot invalidate the cache.
/// Each entry has its own kind and lifetime, the prices and the crash rate apply afterwards, and
/// the runs ignore the message loss and the seed.
fn conditions(params: &Params) -> Params {
    let mut conditions = Params {
        kind: EvidenceKind::Lease,
        lifetime: Time::ZERO,
        message_price: 1,
        downtime_price: 1,
        crashes: 1,
        suspicion_price: 1,
        seed: 0,
        ..params.clone()
    };
    conditions.network.loss = Ratio::ZERO;
    conditions
}

/// Returns the cheapest usable lifetime, both in seconds and rounded to two digits.
///
/// It extrapolates from `reference`, a long lifetime at which latency matters little. The cost of
/// messages is inversely proportional to the lifetime, and that of downtime is proportional. Their
/// sum is lowest where both are equal. False suspicions can only favour a longer lifetime.
fn estimate_cheapest(params: &Params, reference: Cost) -> Option<(f64, Time)> {
    let [renewals, downtime] = reference.yearly(params)?;
    let (messages, unit) = (reference.message_cost(params), reference.lifetime.as_s_f64());
    let balance = |falling: f64| {
        let seconds = unit * libm::sqrt(falling / downtime);
        let seconds = seconds.max(STANDARD_LIFETIMES[0].as_s_f64()).min(LIFETIME_MAX);
        (seconds, Time::us(rounded(seconds * 1e6).0 as u64))
    };
    let (_, mut lifetime) = balance(messages);
    let (mut best, mut lowest) = (lifetime, f64::INFINITY);
    while lifetime.as_s_f64() <= LIFETIME_MAX {
        if runs::is_usable(&Params { lifetime, ..params.clone() }, reference.kind) {
            let factor = lifetime.as_s_f64() / unit;
            let rising = messages / factor + downtime * factor;
            let total = rising + Cost { lifetime, ..reference }.suspicion_cost(params);
            if total < lowest {
                (best, lowest) = (lifetime, total);
            }
            if rising >= lowest {
                break;
            }
        }
        // Increments the second significant digit.
        lifetime += Time::us(10_u64.pow(lifetime.as_us().ilog10() - 1));
    }
    // Where the square root agrees with the search, it gives further digits.
    Some(Some(balance(renewals)).filter(|(_, it)| *it == best).unwrap_or((best.as_s_f64(), best)))
}

impl Costs {
    /// Returns a measurement if it is in the cache, after discarding those of other parameters.
    fn cached(&self, params: &Params, kind: EvidenceKind, lifetime: Time) -> Option<Cost> {
        let mut cache = self.0.borrow_mut();
        let conditions = conditions(params);
        if cache.conditions.as_ref() != Some(&conditions) {
            *cache = Measurements { conditions: Some(conditions), ..Measurements::default() };
        }
        if cache.costs.len() > CACHE_MAX {
            cache.costs.retain(|cost| {
                cost.lifetime == params.lifetime || STANDARD_LIFETIMES.contains(&cost.lifetime)
            });
        }
        cache.costs.iter().find(|cost| cost.kind == kind && cost.lifetime == lifetime).copied()
    }

    /// Returns the measurement of a kind at a lifetime, and makes it first if necessary.
    pub fn get(&self, params: &Params, kind: EvidenceKind, lifetime: Time) -> Cost {
        self.cached(params, kind, lifetime).unwrap_or_else(|| {
            let params = Params { lifetime, ..params.clone() };
            let (rate, downtime) = runs::measure(&params, kind);
            let cost =
                Cost { kind, lifetime, rate, downtime, usable: runs::is_usable(&params, kind) };
            self.0.borrow_mut().costs.push(cost);
            cost
        })
    }

    /// Returns the kind and the lifetime of the next measurement that the charts still need.
    pub fn missing(&self, params: &Params) -> Option<(EvidenceKind, Time)> {
        let kinds = |lifetime| EvidenceKind::ALL.iter().map(move |kind| (*kind, lifetime));
        let mut required = lifetimes(params).into_iter().flat_map(kinds);
        required.find(|(kind, lifetime)| self.cached(params, *kind, *lifetime).is_none())
    }

    /// Makes one missing measurement. Returns false if none was missing.
    pub fn work(&self, params: &Params) -> bool {
        self.missing(params).map(|(kind, lifetime)| self.get(params, kind, lifetime)).is_some()
    }

    /// Returns the measurement of the selected kind and lifetime.
    pub fn selected(&self, params: &Params) -> Cost {
        self.get(params, params.kind, params.lifetime)
    }

    /// Returns the part of the selected measurement that the main picture plays.
    pub fn excerpt(&self, params: &Params) -> Rc<Excerpt> {
        let Cost { kind, lifetime, .. } = self.selected(params);
        let (key, cached) =
            ((kind, lifetime, params.network.loss), &mut self.0.borrow_mut().excerpt);
        cached.take_if(|(other, _)| *other != key);
        Rc::clone(&cached.get_or_insert_with(|| (key, Rc::new(Excerpt::of(params)))).1)
    }

    /// Returns the chart's curve, which is too expensive to compute for every frame.
    pub fn curve(&self, params: &Params, compute: impl FnOnce() -> Curve) -> Rc<Curve> {
        let cached = self.0.borrow_mut().curve.take().filter(|(other, _)| other == params);
        let entry = cached.unwrap_or_else(|| (params.clone(), Rc::new(compute())));
        Rc::clone(&self.0.borrow_mut().curve.insert(entry).1)
    }

    /// Returns the cheapest usable lifetime of a kind in seconds, and the measurement at that
    /// lifetime rounded to two digits. Selecting the rounded lifetime therefore gives the same
    /// price.
    pub fn cheapest(&self, params: &Params, kind: EvidenceKind) -> Option<(f64, Cost)> {
        let reference = self.get(params, kind, STANDARD_LIFETIMES[STANDARD_LIFETIMES.len() - 1]);
        let key = Params { kind, lifetime: reference.lifetime, ..params.clone() };
        let (seconds, lifetime) = {
            let estimates = &mut self.0.borrow_mut().estimates;
            let known = estimates.iter().find(|(other, _)| *other == key).map(|(_, it)| *it);
            let estimate = known.or_else(|| estimate_cheapest(params, reference))?;
            estimates.retain(|(other, _)| other.kind != kind);
            estimates.push((key, estimate));
            estimate
        };
        let best = self.get(params, kind, lifetime);
        let rounded_total = |cost: &Cost| cost.total(params).map(|total| rounded(total).0);
        let best_total = rounded_total(&best)?;
        // The extrapolation is not exact, so the selected lifetime may be slightly cheaper.
        let selected = (kind == params.kind).then(|| self.selected(params));
        if let Some(selected) = selected
            .filter(|selected| rounded_total(selected).is_some_and(|total| total < best_total))
        {
            return Some((selected.lifetime.as_s_f64(), selected));
        }
        Some((seconds, best))
    }

    /// Returns true if the selected lifetime is about as good as the cheapest. Being close is not
    /// enough, because late renewals can make a slightly shorter lifetime far more expensive.
    pub fn is_near_cheapest(&self, params: &Params) -> bool {
        self.cheapest(params, params.kind).is_some_and(|(seconds, best)| {
            let extra = self.selected(params).suspicion_cost(params) - best.suspicion_cost(params);
            (seconds / params.lifetime.as_s_f64() - 1.0).abs() < NEAR_CHEAPEST
                && best.total(params).is_some_and(|total| extra < NEAR_CHEAPEST * total)
        })
    }

    /// Returns the finished measurements of a kind, by ascending lifetime.
    pub fn cached_for_kind(&self, params: &Params, kind: EvidenceKind) -> Vec<Cost> {
        lifetimes(params)
            .into_iter()
            .filter_map(|lifetime| self.cached(params, kind, lifetime))
            .collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cents_have_two_places() {
        assert_eq!([1.5, 0.5, 0.012, 64.0].map(dollars), ["$1.50", "$0.50", "$0.012", "$64"]);
        assert_eq!(dollars_and_cents(536.6, 1), "$536.60");
    }
}
