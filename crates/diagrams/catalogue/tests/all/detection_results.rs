//! The diagram `partitions` keeps detections, false suspicions and unnoticed restarts apart.

use crate::helpers::{amount, run};
use figure::Tone;
use machine::Time;

#[test]
fn a_suspicion_from_before_the_crash_is_no_detection() {
    // A hears nobody from 4 s on, so it suspects E long before E crashes.
    let figure = run(
        "partitions?kind=asymmetric&det=fixed&hb=250ms&p50=200ms&p99=220ms&to=750ms&crash=7s&len=9s",
    );
    assert!(amount(&figure, "mistakes") >= 4.0);
    // The last heartbeat leaves up to 250 ms before the crash, and takes about 200 ms.
    for metric in ["detect", "detects"] {
        let time = amount(&figure, metric);
        assert!((680.0..980.0).contains(&time), "{metric} is {time} ms");
    }
}

#[test]
fn a_suspicion_that_outlasts_a_restart_is_no_false_suspicion() {
    let mut figure = run("partitions?kind=healthy&det=fixed&len=3s&ev=xB@1,rB@2");
    let result = figure.report().headline;
    assert!(result.sentence.contains("began while its node was down"), "{result:?}");

    figure.seek(Time::ms(2_001));
    let report = figure.report();
    assert_eq!(amount(&figure, "mistakes") as u64, 0);
    assert_eq!(report.headline.tone, Tone::Waiting, "{:?}", report.headline);
    assert!(figure.reason().expect("a reason").text.contains("restart"));
    let accuracy = report.verdicts.iter().find(|verdict| verdict.id == "accurate");
    assert_eq!(accuracy.and_then(|verdict| verdict.since), Some(Time::s(2)));
}

#[test]
fn a_false_suspicion_is_counted_from_its_first_moment() {
    let mut figure = run("partitions?det=fixed&at=1s&len=2s");
    let verdicts = figure.report().verdicts;
    figure.seek(verdicts.iter().find_map(|verdict| verdict.since).expect("a suspicion"));
    assert_eq!(figure.report().headline.tone, Tone::Violated);
    assert!(amount(&figure, "mistakes") >= 1.0);
}
