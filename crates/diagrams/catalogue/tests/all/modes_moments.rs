//! The moment on which `modes` rests shows the events that its result speaks of.

use crate::helpers::{opening, run};
use crate::lessons;
use figure::HistoryEventKind;
use machine::Time;

#[test]
fn a_refusal_is_not_reported_while_the_client_still_reads() {
    let mut figure = opening("modes");
    figure.adjust("lat", "500ms");
    while figure.work(10_000) {}
    let caption = figure.report().caption.expect("a caption");
    assert!(caption.ends_with("it then refused a request."), "{caption}");
    let history = figure.history();
    let latest = history.iter().rfind(|it| it.process == 1 && it.at <= figure.now());
    assert_eq!(latest.map(|it| it.kind), Some(HistoryEventKind::Fail));
}

#[test]
fn a_longer_timeout_hides_no_false_alarm_that_it_still_raises() {
    let steps = lessons::of("modes").first_example().steps();
    let step = steps.last().expect("the step about a false alarm");
    for (timeout, has_alarm) in [("400ms", true), ("600ms", true), ("1s", false)] {
        let mut figure = run(&step.link);
        figure.seek(Time::ms(3_100));
        figure.adjust("wait", timeout);
        while figure.work(10_000) {}
        let sentence = figure.report().headline.sentence;
        assert_eq!(sentence.contains("1 false alarm"), has_alarm, "{timeout}: {sentence}");
    }
}
