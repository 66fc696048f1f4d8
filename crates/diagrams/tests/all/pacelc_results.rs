//! The result of `pacelc` and its "Why?" agree with the store's class, and its pictures with its runs.

use crate::agreeing_texts::{after_change, caption, explanation, picture};
use crate::helpers::{finish, measured, run};
use figure::Figure;

fn reason(figure: &Figure) -> String {
    figure.reason().map(|reason| reason.text).unwrap_or_default()
}

#[test]
fn lost_writes_come_before_failed_requests() {
    let figure = run("pacelc?store=leader&lead=iad");
    assert_eq!(figure.report().headline.verdict, Some("no-lost-write"));
    assert_eq!(figure.reason(), None, "no failed request explains a lost write");
}

#[test]
fn a_failed_request_gets_its_recorded_cause_whatever_the_class() {
    for link in ["pacelc?store=kafka", "pacelc?store=kafka&min-isr=1&unclean=on"] {
        let reason = run(link).reason().expect("a reason");
        let causes: Vec<_> = reason.basis.causes.iter().map(|cause| cause.kind.id()).collect();
        assert_eq!((reason.kind, causes), ("request-timed-out", vec!["request-blocked"]), "{link}");
        assert!(!reason.text.contains("to stay consistent"), "{link}");
    }
}

#[test]
fn only_a_pa_store_is_called_pa_when_its_requests_fail() {
    let pc = run("pacelc?store=kafka");
    assert!(!reason(&pc).contains("PA"));
    assert!(!pc.report().headline.sentence.contains("PA"));

    let unmeasured = run("pacelc?store=kafka&min-isr=1&unclean=on");
    assert!(unmeasured.report().headline.sentence.contains("is PA"));
    let pa = measured("pacelc?store=kafka&min-isr=1&unclean=on");
    let report = pa.report();
    assert_eq!(report.verdicts[0].label, "behaved as PA/EC");
    assert!(report.headline.sentence.contains("is PA"), "{:?}", report.headline);
    assert!(reason(&pa).contains("PA does not promise"));
}

#[test]
fn fewer_failures_on_a_slow_network_and_a_request_without_a_leader_are_explained() {
    let mut figure = after_change("pacelc", "scale", "400%");
    assert!(explanation(&figure).contains("lowers the share that fails"));
    for (ms, is_cut) in [(3_900, false), (7_000, true)] {
        figure.seek(machine::Time::ms(ms));
        assert_eq!(picture(&mut figure, "map").contains("cannot reach the leader"), is_cut);
        assert_eq!(picture(&mut figure, "map").contains(" took "), !is_cut);
    }
}

#[test]
fn a_branch_names_the_price_of_consistency_only_once_it_is_measured() {
    let mut figure = measured("pacelc");
    for (ms, costs_time, costs_requests) in
        [(100, false, false), (3_900, true, false), (7_500, true, true)]
    {
        figure.seek(machine::Time::ms(ms));
        let tree = picture(&mut figure, "tree");
        assert_eq!(tree.contains("Consistency costs time"), costs_time, "{tree}");
        assert_eq!(tree.contains("Consistency costs failed requests"), costs_requests, "{tree}");
    }
    let tree = picture(&mut measured("pacelc?in=dub"), "tree");
    assert!(!tree.contains("costs failed requests"), "one replica is never cut off: {tree}");
}

#[test]
fn the_pictures_keep_their_numbers_until_new_ones_are_measured() {
    let mut figure = measured("pacelc");
    let stores = picture(&mut figure, "costs");
    figure.set_param("scale", "200%").expect("a latency");
    while figure.work(10_000) {}
    figure.seek(figure.end());
    assert_eq!(picture(&mut figure, "tree").matches("of reads are stale").count(), 4);
    assert_eq!(picture(&mut figure, "costs"), stores);
    assert!(figure.text_alternative().rows.is_empty(), "an outdated number is not a result");
    finish(&mut figure);
    assert_ne!(picture(&mut figure, "costs"), stores);
}

#[test]
fn every_caption_names_its_subject() {
    for choice in ["p=consistent", "p=available", "e=fast", "store=leader&lead=iad"] {
        let mut figure = run(&format!("pacelc?{choice}&loss=5%&crash=10"));
        for tenths in 0..120 {
            figure.seek(machine::Time::ms(100 * tenths));
            let text = caption(&figure);
            assert!(!text.starts_with("It ") && !text.starts_with("They "), "{choice}: {text}");
        }
    }
}
