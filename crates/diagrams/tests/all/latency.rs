//! The metrics and actions of the `latency` diagram for known links.

use diagrams::ENTRIES;
use figure::Entry;
use figure::{Figure, Report};
use params::Link;
use scene::Target;

fn entry() -> &'static Entry {
    ENTRIES.iter().find(|entry| entry.id == "latency").expect("the diagram is there")
}

/// What is known at the end of a link's run, with what is measured beside it.
fn report(query: &str) -> Report {
    let mut figure = entry().open(&Link::parse(&format!("latency?{query}")).0);
    finish(figure.as_mut());
    figure.report()
}

fn finish(figure: &mut dyn Figure) {
    while figure.work(10_000) || figure.work_auxiliary(10_000) {}
    figure.seek(figure.end());
}

fn done(query: &str) -> Vec<&'static str> {
    report(query).tasks.into_iter().filter_map(|(task, done)| done.then_some(task)).collect()
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn each_task_but_the_impossible_one_can_be_done() {
    assert_eq!(done(""), [""; 0], "nothing is done at first");
    assert_eq!(done("level=lease&from=iad"), ["near"]);
    assert_eq!(done("level=ryw&move=on"), ["moving"]);
    assert_eq!(done("in=dub.sin.tyo&lead=sin&from=sin"), ["halve"]);
    assert_eq!(done("lead=sin"), [""; 0], "no replica was moved");
    assert_eq!(done("in=dub.lon.iad&from=dub"), [""; 0], "another client");
    // Neither another leader nor quorums beat what the messages take.
    for query in [
        "lead=dub",
        "level=abd",
        "level=log&ev=xA@2",
        "level=lease&ev=xA@2",
        "level=index&in=sin.tyo.syd",
    ] {
        assert!(!done(query).contains(&"beat"), "{query}");
    }
}

/// A picked row runs the store that it is of, and is the one that is lit then.
#[test]
fn every_store_can_be_picked_and_transactions_run_beside() {
    let mut figure = entry().open(&Link::parse("latency?level=abd").0);
    let picked = |figure: &dyn Figure, target: &str| {
        figure.menu(&Target::parse(target)).into_iter().map(|choice| choice.action).next()
    };
    assert_eq!(picked(figure.as_ref(), "way:txn-write"), None, "it is no store");
    let leader = picked(figure.as_ref(), "way:leader").expect("a store with a leader");
    figure.apply_action(&leader).expect("a choice");
    let values = ["level", "ack"].map(|id| figure.param_value(id).expect("a parameter"));
    assert_eq!(values, ["index", "leader"]);
    let register = picked(figure.as_ref(), "way:abd").expect("the register");
    figure.apply_action(&register).expect("a choice");
    assert_eq!(figure.param_value("level").as_deref(), Some("abd"));
}

/// Only transactions are told how far clocks may be wrong.
#[test]
fn the_run_shown_goes_on_when_clocks_become_uncertain() {
    let mut figure = entry().open(&Link::parse("latency").0);
    finish(figure.as_mut());
    let (before, hash) = (figure.text_alternative().rows, figure.hash());
    figure.set_param("eps", "200ms").expect("a duration");
    assert!(!figure.work(1), "the run is the same");
    finish(figure.as_mut());
    let after = figure.text_alternative().rows;
    assert_eq!(figure.hash(), hash);
    let changed = before.iter().zip(&after).filter(|(before, after)| before != after);
    let changed: Vec<&str> = changed.map(|(before, _)| before[0].as_str()).collect();
    // Reads wait for the writes that they meet.
    let rows = ["read, strictly serializable read", "write, strictly serializable write"];
    assert_eq!(changed, rows);
    figure.set_param("lead", "sin").expect("a region");
    finish(figure.as_mut());
    assert_ne!(figure.hash(), hash, "another leader, another run");
}

/// The link corpus does not cover auxiliary runs. These values are from release 0.1.0.
#[test]
#[ignore = "slow: cargo xtask test"]
fn simultaneous_transactions_start_in_their_published_order() {
    let report = report("level=primary&jitter=8.7%&eps=6.266ms&rate=3.416&seed=61515");
    let text = |id| report.readout.iter().find(|metric| metric.id == id).expect(id).text();
    assert_eq!([text("txn-read"), text("txn-write")], ["300.0", "365.8"]);
}
