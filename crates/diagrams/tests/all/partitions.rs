//! The sliders of the `partitions` diagram.

use crate::helpers::amount;
use crate::slider_helpers::{adjusted, apply_cure, means, sampled_run};
use figure::Tone;

const HEALTHY: &str = "partitions?kind=healthy&det=fixed&hb=250ms&len=10s";

#[test]
fn the_timeout_trades_false_suspicions_against_detection_time() {
    let [short, long] =
        ["300ms", "2s"].map(|timeout| means(&format!("{HEALTHY}&base=20%&to={timeout}")));
    assert!(short[0] > long[0] && short[1] < long[1], "{short:?} {long:?}");
}

#[test]
fn a_sampled_run_has_the_values_of_its_figure() {
    let (values, shown) = sampled_run(&format!("{HEALTHY}&base=20%"));
    assert!((values[0] + amount(shown.as_ref(), "accuracy") - 100.0).abs() < 0.01);
    assert!((values[1] - amount(shown.as_ref(), "detects")).abs() < 0.01);
}

#[test]
fn each_cause_of_false_suspicions_has_a_cure() {
    for (query, cause) in
        [("to=100ms", "only 100 ms"), ("base=50%", "loses 50 %"), ("p50=500ms", "can take 2 s")]
    {
        let mut figure = adjusted(HEALTHY, query);
        apply_cure(figure.as_mut(), cause);
        assert_eq!(figure.report().headline.title, "No false suspicions", "{query}");
    }
}

#[test]
fn a_long_timeout_misses_the_partition_and_the_crash() {
    let opening = &lessons::of("partitions").first_example().link;
    let mut figure = adjusted(opening, "to=30s");
    apply_cure(figure.as_mut(), "no node notices");
    assert_eq!(figure.report().headline.title, "A live node is suspected");
    assert_eq!(adjusted(opening, "to=30s&crash=5s").report().headline.tone, Tone::Measured);
}
