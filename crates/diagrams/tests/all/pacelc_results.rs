//! The result of `pacelc` and its "Why?" agree with the store's class.

use crate::agreeing_texts::{after_change, explanation, picture};
use crate::helpers::{measured, run};
use figure::Figure;

fn reason(figure: &dyn Figure) -> String {
    figure.reason().map(|reason| reason.text).unwrap_or_default()
}

#[test]
fn lost_writes_come_before_failed_requests() {
    let figure = run("pacelc?store=leader&lead=iad");
    assert_eq!(figure.report().headline.verdict, Some("no-lost-write"));
    assert!(!reason(figure.as_ref()).contains("to stay consistent"));
}

#[test]
fn only_a_pc_store_fails_requests_to_stay_consistent() {
    let pc = run("pacelc?store=kafka");
    assert!(reason(pc.as_ref()).contains("to stay consistent"));
    assert!(!pc.report().headline.sentence.contains("PA"));

    let pa = measured("pacelc?store=kafka&min-isr=1&unclean=on");
    let report = pa.report();
    assert_eq!(report.verdicts[0].label, "behaved as PA/EC");
    assert!(report.headline.sentence.contains("is PA"), "{:?}", report.headline);
    assert!(reason(pa.as_ref()).contains("PA does not promise"));
}

#[test]
fn fewer_failures_on_a_slow_network_and_a_read_over_a_cut_route_are_explained() {
    let mut figure = after_change("pacelc", "scale", "400%");
    assert!(explanation(figure.as_ref()).contains("They send fewer requests"));
    for (seconds, is_cut) in [(3, false), (7, true)] {
        figure.seek(machine::Time::s(seconds));
        assert_eq!(picture(figure.as_mut(), "map").contains("before the partition"), is_cut);
    }
}
