//! The four levels of visibility, and expiring credentials, in a chain of services.

use crate::helpers::{amount, metric_text, run, violated};
use crate::lessons;
use catalogue::guarantees::lattice::Axis;
use catalogue::guarantees::{Graph, Params};
use params::{Link, Parameters};

fn example(id: &str) -> &'static str {
    &lessons::of("guarantees").example(id).expect(id).link
}

/// Returns the visibility of a chain's weakest service, and that of the whole chain.
fn visibility(chain: &str) -> [String; 2] {
    let link = Link::parse_stored(&format!("guarantees?keys=2&chain={chain}")).0;
    let composed = Graph::of(&Params::from_pairs(&link.pairs).0).compose(0);
    [composed.upper_bound, composed.vector].map(|it| Axis::Visibility.text(it[Axis::Visibility]))
}

#[test]
fn visibility_passes_a_gateway_but_no_cache_or_second_store() {
    let levels = [
        ("eventual", "fractured"),
        ("read-atomic", "read atomic"),
        ("snapshot", "snapshot"),
        ("serializable", "serializable"),
    ];
    for (rank, (store, level)) in levels.into_iter().enumerate() {
        assert_eq!(visibility(&format!("gateway,{store}")), [level; 2]);
        assert_eq!(visibility(&format!("cache,{store}")), ["fractured"; 2]);
        for (stronger, _) in &levels[rank..] {
            assert_eq!(visibility(&format!("router:2:3,{stronger},{store}")), [level, "fractured"]);
        }
    }
}

#[test]
fn read_atomic_permits_the_long_fork_that_snapshot_isolation_forbids() {
    for (chain, stale, is_violated) in [
        ("read-atomic", "0", false),
        ("snapshot", "2", false),
        ("router:2:3,snapshot,snapshot", "0", true),
    ] {
        let figure = run(&example("visibility").replace("read-atomic", chain));
        assert_eq!(metric_text(&figure.report(), "stale"), stale, "{chain}");
        assert_eq!(violated(&figure).contains(&"ceiling"), is_violated, "{chain}");
    }
}

#[test]
fn a_store_keeps_its_level_under_faults_unless_a_second_copy_answers() {
    for seed in sampling::seeds(100) {
        for store in ["read-atomic", "snapshot"] {
            let faults = "loss=8%&dup=5%&timeout=40ms&ev=xB@0.5,rB@0.52,pA@0.7,h@0.8";
            let link = format!(
                "guarantees?chain={store}&keys=2&lat=4ms&rate=60&len=1s&seed={seed}&{faults}"
            );
            assert!(!violated(&run(&link)).contains(&"composed"), "{link}");
        }
    }
    let report = run("guarantees?chain=gateway:2:3,read-atomic:50%,read-atomic&rate=30").report();
    assert!(report.verdicts[0].explanation.contains("read two values of the same key"));
}

#[test]
fn reads_and_writes_are_refused_after_the_expiry_even_after_a_restart() {
    let link = format!("{},xB@1.3,rB@1.4,ic2-1@2,ic1-1@2.2", example("expiry"));
    let mut refusals = 0;
    run(&link).trace(&mut |it| refusals += u32::from(it.text.contains("is told refused")));
    assert_eq!(refusals, 3);
    assert!(amount(&run(&link.replace(":expires-1s", "")), "refused") < 1.0);
}

/// The first attempt commits, but its answer is lost. Another client then reads the written value.
#[test]
fn the_retry_of_an_executed_write_is_not_refused() {
    let script = "ic2-1@0.6,oAB@0.63,h@0.7,ic1-0@0.7";
    let figure = run(&format!(
        "guarantees?chain=gateway:expires-800ms,store&pace=manual&jitter=0&ev={script}"
    ));
    assert_eq!(violated(&figure), ["available"]);
}

#[test]
fn only_a_gateway_takes_an_expiry() {
    for chain in ["cache:expires-1s,store", "gateway:expires-soon,store", "gateway:expires-,store"]
    {
        assert_eq!(run(&format!("guarantees?len=1s&chain={chain}")).warnings().len(), 1, "{chain}");
    }
}
