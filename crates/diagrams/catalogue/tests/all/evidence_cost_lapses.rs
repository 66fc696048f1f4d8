//! The false suspicions that `evidence-cost` calculates occur in runs of its protocols.

use crate::helpers::{amount, run};
use crate::slider_helpers::{adjusted, apply_cure};
use machine::{Machine, Ratio, Time};
use protocols::detector::attestation::Attestation;
use protocols::detector::estimate::{Method, Tuning};
use protocols::detector::monitor::{HeartbeatMonitor, HeartbeatTopology};
use protocols::detector::swim::Swim;
use sim::{Delay, Network, Observer, Setup, SimEvent, World};

const SECONDS_PER_YEAR: f64 = 365.25 * 86_400.0;

/// Returns the number of false suspicions that the diagram predicts for a period.
fn predicted(query: &str, seconds: f64) -> f64 {
    amount(&run(&format!("evidence-cost?{query}")), "suspicions") * seconds / SECONDS_PER_YEAR
}

/// Asserts that a count is within three standard deviations and 5 % of the link's prediction.
fn assert_predicts(query: &str, count: u32, seconds: f64) {
    let expected = predicted(query, seconds);
    println!("{query}: {count} observed, {expected:.0} predicted");
    let tolerance = 3.0 * libm::sqrt(expected) + 0.05 * expected;
    assert!((f64::from(count) - expected).abs() <= tolerance, "{query}: {count}, not {expected}");
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_lease_lapses_as_often_as_its_cost_assumes() {
    for query in [
        "lat=230ms",
        "lat=230ms&jitter=0%",
        "lat=230ms&life=1.2s",
        "lat=300ms&renewals=3",
        "lat=200ms&shape=exp",
        "lat=150ms&shape=lognormal",
        "loss=5%",
        "loss=15%&renewals=3",
        "loss=5%&lat=220ms",
    ] {
        let mut lapses = 0;
        run(&format!("evidence-cost?{query}&n=3&pace=manual&least=600s")).trace(&mut |event| {
            lapses += u32::from(event.text.contains("gives up the lock"));
        });
        assert_predicts(query, lapses, 600.0);
    }
}

/// Counts the notes that report a suspicion.
struct Suspicions<M: Machine>(fn(&M::Note) -> bool, u32);

impl<M: Machine> Observer<M> for Suspicions<M> {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, M>) {
        self.1 +=
            u32::from(at > WARM_UP && matches!(event, SimEvent::Noted(_, note) if self.0(note)));
    }
}

const WARM_UP: Time = Time::s(3);

/// Counts the suspicions among five processes in 600 s. Several runs vary the clocks' phases.
fn simulate<M: Machine + Clone>(
    machine: &M,
    network: &Network,
    is_suspicion: fn(&M::Note) -> bool,
) -> u32 {
    let mut suspicions = Suspicions::<M>(is_suspicion, 0);
    for seed in 0..10 {
        let setup = Setup::new(machine.clone(), 5, seed, network.clone());
        World::new(&setup, &mut suspicions).run(&setup, WARM_UP + Time::s(60), &mut suspicions);
    }
    suspicions.1
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn heartbeats_and_certificates_expire_as_often_as_their_costs_assume() {
    let (interval, lifetime) = (Time::ms(500), Time::s(1));
    let monitor = HeartbeatMonitor {
        nodes: 5,
        tuning: Tuning { interval, timeout: lifetime, phi_milli: 8_000 },
        hold_down: Time::ZERO,
        topology: HeartbeatTopology::All,
        swim: Swim {
            period: interval,
            probe_timeout: interval / 3,
            proxies: 3,
            suspicion_timeout: interval,
        },
    };
    let exponential = Delay::Exponential { floor: Time::ZERO, mean: Time::ms(150) };
    for (query, delay, loss) in [
        ("lat=20ms", Delay::Uniform(Time::ms(15), Time::ms(25)), 0),
        ("lat=20ms", Delay::Uniform(Time::ms(15), Time::ms(25)), 15),
        ("lat=150ms&jitter=100%&shape=exp", exponential, 0),
    ] {
        let network = Network { loss: Ratio::percent(loss), ..Network::uniform(delay) };
        let count =
            simulate(&monitor, &network, |note| note.method == Method::Fixed && note.suspects);
        assert_predicts(&format!("kind=all&loss={loss}%&{query}"), count, 20.0 * 600.0);
        let [certificates, reads] = [true, false].map(|signed| {
            simulate(&Attestation { nodes: 5, interval, lifetime, signed }, &network, |_| true)
        });
        assert_predicts(
            &format!("kind=certificate&loss={loss}%&{query}"),
            certificates,
            4.0 * 600.0,
        );
        // The probability that a read finds no new heartbeat is only an estimate.
        let estimate = predicted(&format!("kind=reads&loss={loss}%&{query}"), 4.0 * 600.0);
        println!("reads with {query}: {reads} observed, {estimate:.0} predicted");
        assert!((f64::from(reads) - estimate).abs() <= 0.1 * f64::from(reads), "{query}");
    }
}

#[test]
fn a_lease_that_keeps_lapsing_is_not_recommended() {
    // A round trip takes up to 575 ms, which fits into 49 % of the lifetime from 1.18 s on.
    for life in ["1s", "1.1s"] {
        let mut figure = adjusted(&format!("evidence-cost?life={life}&harm=1000"), "lat=230ms");
        assert_eq!(figure.report().headline.title, "Lifetime too short");
        assert!(amount(&figure, "cost") > 1e6);
        apply_cure(&mut figure, "arrive too late");
        assert_eq!(figure.report().metrics[1].text(), "1.2");
        assert_eq!(figure.report().headline.title, "Near the lowest cost");
        assert!(amount(&figure, "cost") < 2_000.0);
    }
}

#[test]
fn no_lifetime_costs_clearly_less_than_the_cheapest() {
    for query in ["shape=exp&lat=200ms", "shape=lognormal", "loss=1%&renewals=4"] {
        let at = |seconds: f64| {
            run(&format!("evidence-cost?harm=1000&pace=manual&{query}&life={seconds:.3}s"))
        };
        let best = amount(&at(1.0), "best");
        let [lowest, others @ ..] =
            [1.0, 0.5, 0.8, 1.25, 2.0].map(|factor| amount(&at(best * factor), "cost"));
        assert!(others.iter().all(|cost| *cost > 0.98 * lowest), "{query}: {lowest}, {others:?}");
    }
}
