//! A fault must not flatter a store's numbers, and a label must agree with its number.

use crate::agreeing_texts::{picture, with_change};
use crate::helpers::{amount, measured, run};
use crate::slider_helpers::sampled_run;
use figure::HistoryEventKind;
use machine::Time;

#[test]
fn a_read_of_an_aborted_write_is_stale_once_a_later_write_has_finished() {
    for (writes, stale) in [("ic4-1@4.01,ic1-1@6", 2.0), ("ic1-1@6", 2.0), ("ic4-1@4.01", 0.0)] {
        let figure = run(&format!(
            "pacelc?store=follower&lead=iad&pace=manual&values=ordered&keys=1&\
             ev=ic1-1@2,{writes},ic4-0@7,ic5-0@7.5"
        ));
        assert!((amount(&figure, "stale") - stale).abs() < 0.5, "{writes}");
    }
}

#[test]
fn a_chart_counts_the_same_reads_of_aborted_writes_as_the_metric() {
    let (shares, shown) = sampled_run("pacelc?store=follower&lead=iad&keys=1");
    let ended = shown.history().iter().filter(|it| it.kind != HistoryEventKind::Invoke).count();
    assert!((shares[1] - 100.0 * amount(&shown, "stale") / ended as f64).abs() < 0.001);
}

#[test]
fn an_abandoned_write_that_commits_late_makes_no_read_stale() {
    for seed in 1..=8 {
        let link = format!("cap?mode=cp&timeout=90ms&tries=1&jitter=100%&loss=5%&seed={seed}");
        assert!(amount(&run(&link), "stale") < 0.5, "{link}");
    }
}

#[test]
fn crashes_that_hold_up_distant_clients_do_not_lower_the_median() {
    for (link, median) in [("pacelc", "53 ms"), ("pacelc?crash=41", "54 ms")] {
        let mut figure = run(link);
        figure.seek(Time::ms(7_900));
        let tree = picture(&mut figure, "tree");
        assert!(tree.contains(median), "{link}: {tree}");
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_card_names_both_choices_and_claims_no_more_than_its_numbers() {
    for (query, labels) in [
        ("store=log", ["Consistent (PC/EC)", "Available (PA/EC)"]),
        ("store=follower", ["Consistent writes", "Low latency (PC/EL)"]),
        ("store=leader&lead=iad", ["Partly available (PA/EC)", "Consistent (PA/EC)"]),
        (
            "loss=30%&jitter=0%&rate=8&reads=85%&keys=1&pace=rate",
            ["(minority: ", "per typical read"],
        ),
    ] {
        let tree = picture(&mut measured(&format!("pacelc?{query}&panes=pa,pc,el,ec")), "tree");
        assert!(labels.iter().all(|label| tree.contains(label)), "{query}: {tree}");
    }
}

#[test]
fn latency_explains_the_lucky_and_the_unlucky_reads_under_loss() {
    let mut figure = with_change(crate::latency::start_with_levels(), "loss", "30%");
    let caption = figure.report().caption.expect("a caption");
    assert!(caption.contains("would be fresh") && caption.contains("to arrive"), "{caption}");
    let bars = picture(&mut figure, "curve");
    assert!(bars.contains("2.54 s, 4 retries") && bars.contains("its own losses"), "{bars}");
}
