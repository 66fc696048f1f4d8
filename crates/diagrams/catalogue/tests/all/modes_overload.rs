//! The busy server in `modes`: its queue against queueing theory, and its metastable failure.

use crate::helpers::{amount, run, violated};
use figure::{Action, Figure};
use machine::Time;

const CAPACITY: f64 = 300.0;

fn server(settings: &str) -> Figure {
    let figure = run(&format!("modes?system=server&{settings}"));
    assert_eq!(figure.warnings(), [], "{settings}");
    figure
}

/// Runs the queue for a long time, without an outage, timeouts or retries.
fn steady_state(settings: &str) -> Figure {
    server(&format!("outage=0&retries=0&deadline=60s&duration=2000s&{settings}"))
}

/// Runs the settings with five seeds.
fn with_seeds(settings: &str) -> impl Iterator<Item = Figure> {
    (1..=5).map(move |seed| server(&format!("seed={seed}&{settings}")))
}

#[track_caller]
fn assert_near(figure: &Figure, metric: &str, expected: f64) {
    let measured = amount(figure, metric);
    assert!((measured / expected - 1.0).abs() < 0.04, "{metric} is {measured}, not {expected}");
}

#[test]
fn exponential_service_matches_the_m_m_1_formulas() {
    for load in [90.0, 150.0, 240.0] {
        let figure = steady_state(&format!("service=exp&load={load}"));
        assert_near(&figure, "mean-queue", load / (CAPACITY - load));
        assert_near(&figure, "response", 1e3 / (CAPACITY - load));
    }
}

#[test]
fn constant_service_matches_the_m_d_1_formulas() {
    let (figure, load) = (steady_state("load=240"), 240.0);
    let utilization = load / CAPACITY;
    let length = utilization + utilization * utilization / (2.0 * (1.0 - utilization));
    assert_near(&figure, "mean-queue", length);
    assert_near(&figure, "response", 1e3 * length / load);
}

#[test]
fn a_bounded_queue_matches_the_m_m_1_k_formulas() {
    for (load, limit) in [(150.0, 1), (270.0, 5), (450.0, 10)] {
        let figure = steady_state(&format!("service=exp&load={load}&queue={limit}"));
        let weight = |length: i32| libm::pow(load / CAPACITY, f64::from(length));
        let sum: f64 = (0..=limit).map(weight).sum();
        let full = weight(limit) / sum;
        let length: f64 = (0..=limit).map(|n| f64::from(n) * weight(n) / sum).sum();
        assert_near(&figure, "rejected", 100.0 * full);
        assert_near(&figure, "mean-queue", length);
        assert_near(&figure, "response", 1e3 * length / (load * (1.0 - full)));
    }
}

#[test]
fn without_an_outage_every_request_succeeds() {
    for figure in with_seeds("outage=0") {
        assert!(amount(&figure, "succeeded") >= 100.0);
    }
}

#[test]
fn the_failure_outlasts_the_outage_at_twice_the_load() {
    for figure in with_seeds("duration=300s") {
        assert_eq!(figure.report().headline.title, "Metastable failure");
        assert!(amount(&figure, "goodput") <= 0.0);
        assert!((460.0..660.0).contains(&amount(&figure, "sent")));
    }
}

#[test]
fn each_remedy_ends_the_failure() {
    for (remedy, seconds) in [
        ("queue=100", 1.0),
        ("client-breaker=hystrix", 7.0),
        ("retry-budget=2%", 35.0),
        ("ev=ic1-140@30", 35.0),
    ] {
        for figure in with_seeds(remedy) {
            assert_eq!(figure.report().headline.title, "Recovered", "{remedy}");
            assert!(amount(&figure, "recovery") < seconds, "{remedy}");
        }
    }
}

#[test]
fn measures_that_leave_the_total_above_the_capacity_do_not_end_the_failure() {
    for measure in ["ev=ic1-160@30", "retry-budget=10%", "backoff=1s", "backoff=5s&retries=3"] {
        for figure in with_seeds(&format!("duration=120s&{measure}")) {
            assert_eq!(violated(&figure), ["serving"], "{measure}");
        }
    }
}

#[test]
fn a_retry_budget_works_if_it_fits_the_spare_capacity() {
    for figure in with_seeds("retry-budget=10%&load=250") {
        assert_eq!(figure.report().headline.title, "Recovered");
    }
}

#[test]
fn a_fixed_population_matches_the_finite_source_formula() {
    // Each of five clients idles for a mean of 5 / load seconds between its requests.
    let (clients, load) = (5, 400.0);
    let ratio = load / f64::from(clients) / CAPACITY;
    let weight = |n: i32| (0..n).map(|k| f64::from(clients - k) * ratio).product::<f64>();
    let sum: f64 = (0..=clients).map(weight).sum();
    let length: f64 = (0..=clients).map(|n| f64::from(n) * weight(n) / sum).sum();
    let figure = steady_state(&format!("service=exp&load={load}&population={clients}"));
    assert_near(&figure, "mean-queue", length);
}

#[test]
fn backoff_ends_the_storm_only_for_a_fixed_population() {
    let retrying = |settings: &str| format!("retries=100&queue-full=drop&{settings}");
    for mut figure in with_seeds(&retrying("population=2800&backoff=2s&duration=120s")) {
        assert_eq!(figure.report().headline.title, "Recovered");
        let recovery = amount(&figure, "recovery");
        assert!((15.0..30.0).contains(&recovery), "{recovery}");
        figure.seek(Time::ms(20_200 + (recovery * 1e3) as u64));
        assert!(amount(&figure, "goodput") > 0.0, "recovery needs goodput");
    }
    for figure in with_seeds(&retrying("population=2800")) {
        assert_eq!(figure.report().headline.title, "Metastable failure");
        assert!((2_700.0..=2_800.0).contains(&amount(&figure, "unfinished")));
    }
    assert_eq!(server(&retrying("backoff=2s")).report().headline.title, "Metastable failure");
}

#[test]
fn serving_the_newest_request_first_restores_goodput_behind_a_full_queue() {
    for mut figure in with_seeds("queue-order=lifo") {
        assert!(amount(&figure, "recovery") < 6.0);
        figure.seek(Time::s(21));
        assert!(amount(&figure, "goodput") > 280.0);
        assert!(amount(&figure, "queued") > 550.0);
    }
}

#[test]
fn contention_collapses_a_server_below_its_nominal_capacity() {
    let settings = "capacity=600&load=400&queue=150&retries=0&outage=0";
    for figure in with_seeds(settings) {
        assert!(amount(&figure, "succeeded") >= 100.0);
    }
    // A full queue leaves a capacity of 71 requests/s, so a quarter of the load keeps it full.
    for (load, title) in [(100, "Capacity collapsed"), (30, "Requests succeed")] {
        for figure in with_seeds(&format!("{settings}&contention=5%&ev=ic1-{load}@40")) {
            assert_eq!(figure.report().headline.title, title, "{load}");
        }
    }
}

#[test]
fn a_storm_is_reported_before_any_client_gives_up() {
    let figure = server("retries=100&backoff=5s");
    assert!(amount(&figure, "succeeded") >= 100.0, "no request has failed yet");
    assert_eq!(violated(&figure), ["serving"]);
}

#[test]
fn backoff_delays_retries_and_jitter_spreads_them() {
    // Timeouts start at 11 s. At 12.9 s, a retry has been sent only if its delay was below 1.9 s.
    let sent = |jitter| {
        let mut figure = server(&format!("backoff=2s&backoff-jitter={jitter}"));
        figure.seek(Time::ms(12_900));
        amount(&figure, "sent")
    };
    assert!(sent("0%") < 340.0 && sent("100%") > 420.0);
}

#[test]
fn an_intervention_gives_the_run_of_its_link_and_can_be_removed() {
    let mut figure = server("seed=3");
    let untouched = figure.hash();
    figure.seek(Time::ms(30_050));
    let halve = Action::Intervene("ic1-140".to_owned());
    assert_eq!(figure.apply_action(&halve), Ok(()));
    assert!(figure.apply_action(&halve).is_err(), "the load is already 140");
    assert_eq!(figure.hash(), server("seed=3&ev=ic1-140@30.05").hash());
    figure.remove_intervention(0);
    assert_eq!(figure.hash(), untouched);
}

#[test]
fn codes_that_do_not_apply_are_reported() {
    for code in ["zA", "xc1", "iA-0", "ic1-5001", "h", "xB"] {
        assert_eq!(run(&format!("modes?system=server&ev={code}@1")).warnings().len(), 1, "{code}");
    }
}

#[test]
fn the_largest_settings_stop_with_a_warning() {
    let figure = run("modes?system=server&load=5000&retries=100&duration=3600s");
    assert!(figure.warnings().iter().any(|warning| warning.message.contains("too large")));
}
