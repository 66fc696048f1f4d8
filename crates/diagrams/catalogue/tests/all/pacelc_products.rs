//! The key `db` of `pacelc`: defaults, links, refusals, classes, names and sequences.

use crate::agreeing_texts::picture;
use crate::helpers::{measured, open, run, violated};
use crate::pacelc::{assert_class, classified};
use figure::Figure;

const PRODUCTS: [&str; 12] = [
    "Cassandra",
    "CockroachDB",
    "Cosmos",
    "DynamoDB",
    "etcd",
    "Kafka",
    "MongoDB",
    "MySQL",
    "Postgres",
    "Redis",
    "Riak",
    "Spanner",
];
const SCENARIO: &str = "pace=manual&part=none&stored=on&keys=1&jitter=0";

fn values(figure: &Figure, ids: &str) -> String {
    Vec::from_iter(ids.split(' ').map(|id| figure.param_value(id).expect(id))).join(" ")
}

fn settings(figure: &Figure) -> String {
    let pairs = figure.link(false).pairs;
    Vec::from_iter(pairs.iter().map(|(key, value)| format!("{key}={value}"))).join("&")
}

#[test]
fn choosing_a_product_gives_its_defaults_and_a_link_with_one_key() {
    let mut figure = open("pacelc?v=2&store=one");
    for id in PRODUCTS.map(str::to_lowercase) {
        assert_eq!(figure.set_param("db", &id), Ok(()));
        assert_eq!(settings(&figure), format!("db={id}"));
        assert!(figure.fits_in_link(), "{id}");
    }
    assert_eq!(figure.set_param("db", "none"), Ok(()));
    assert_eq!(settings(&figure), "");
}

#[test]
fn kafkas_defaults_apply_only_to_the_product_and_a_link_can_override_them() {
    assert_eq!(values(&open("pacelc?v=2&store=kafka"), "min-isr lag"), "2 1s");
    assert_eq!(values(&open("pacelc?v=2&db=kafka"), "min-isr lag"), "1 30s");
    for query in ["db=kafka&min-isr=2&lag=1s&net=continents&len=12s", "db=cosmos&in=iad.dub.sin"] {
        assert_eq!(settings(&open(&format!("pacelc?v=2&{query}"))), query);
    }
}

#[test]
fn a_switch_or_a_store_leaves_the_product_and_its_settings() {
    for (id, value, expected) in
        [("e", "fast", "p=available&e=fast&seed=3"), ("store", "one", "store=one&seed=3")]
    {
        let mut figure = open("pacelc?v=2&db=mongodb&mongo-w=1&seed=3");
        assert_eq!(figure.set_param(id, value), Ok(()));
        assert_eq!(settings(&figure), expected);
    }
}

#[test]
fn a_refused_setting_is_reported_with_its_reason_and_reset() {
    for (kept, refused, reason) in [
        ("db=mongodb&mongo-read=linearizable", "mongo-causal=on", "causal session"),
        ("db=cosmos&in=iad.sin", "cosmos-level=strong", "8,000 km"),
        ("db=etcd", "store=one", "store does not apply"),
    ] {
        let figure = open(&format!("pacelc?v=2&{kept}&{refused}"));
        assert!(figure.warnings().iter().any(|it| it.message.contains(reason)), "{refused}");
        assert_eq!(settings(&figure), kept);
    }
}

#[test]
fn a_control_appears_only_where_it_has_an_effect() {
    for (id, with, without) in [
        ("mongo-w", "db=mongodb", "db=etcd"),
        ("acks", "db=kafka", "db=riak"),
        ("acks", "store=kafka", "store=log"),
        ("skew", "db=cassandra", "db=etcd"),
        ("cosmos-lag", "db=cosmos&cosmos-level=bounded", "db=cosmos"),
        ("revenue", "store=log", "db=etcd"),
    ] {
        let is_shown = |query| {
            let figure = open(&format!("pacelc?{query}"));
            let spec = figure.entry().specs.iter().find(|it| it.id == id).expect(id);
            spec.applies(|id| figure.param_value(id))
        };
        assert_eq!([with, without].map(is_shown), [true, false], "{id}");
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn each_product_behaves_as_the_class_of_its_settings() {
    for (products, class) in [
        (
            "etcd cockroachdb spanner mongodb&mongo-read=linearizable cosmos&cosmos-level=strong",
            "PC/EC",
        ),
        ("cosmos dynamodb mysql etcd&etcd-read=serializable spanner&read-at=past", "PC/EL"),
        ("mongodb mongodb&mongo-w=1 kafka", "PA/EC"),
        ("postgres&pg-mode=on postgres&pg-names=one", "PC/EC"),
        ("postgres&pg-mode=on&pg-from=standby redis&redis-wait=1&redis-from=replica", "PC/EL"),
        ("postgres postgres&pg-mode=on&pg-commit=local redis redis&redis-wait=2", "PA/EC"),
        ("postgres&pg-from=standby redis&redis-from=replica", "PA/EL"),
        ("cassandra riak kafka&acks=1 dynamodb&dynamo-table=global-eventual", "PA/EL"),
    ] {
        products.split(' ').for_each(|product| assert_class(&format!("db={product}"), class));
    }
}

#[test]
fn mongodb_loses_writes_only_in_a_partition_that_outlasts_its_election_timeout() {
    let loses =
        |query| violated(&run(&format!("pacelc?db=mongodb&{query}"))).contains(&"no-lost-write");
    assert_eq!(
        ["mongo-w=1", "mongo-w=1&for=4s", "mongo-w=majority"].map(loses),
        [true, false, false]
    );
}

#[test]
fn no_price_appears_with_the_name_of_a_product() {
    let table = picture(&mut measured("pacelc"), "costs");
    assert!(table.contains('$') && !PRODUCTS.iter().any(|name| table.contains(name)), "{table}");
    let mut figure = classified("db=etcd");
    let table = picture(&mut figure, "costs");
    assert!(table.contains("etcd") && table.contains('%') && !table.contains('$'), "{table}");
    assert!(figure.report().metrics.iter().any(|it| it.id == "cost" && it.amount.is_none()));
}

#[test]
fn a_store_that_reads_uncommitted_entries_is_not_said_to_serve_only_committed_ones() {
    let link = "pacelc?store=follower&pace=manual&values=ordered&ev=ic1-1@2,ic5-0@2.04";
    let cues = run(link).narration().cues;
    let stale = cues.iter().find(|cue| cue.kind.id() == "stale-read").expect("a stale read");
    assert!(stale.text.contains("had not applied"), "{}", stale.text);
}

#[test]
fn a_sequence_shows_a_rollback_in_the_products_words_without_auxiliary_runs() {
    let mut figure = run(&format!(
        "pacelc?db=mongodb&mongo-w=1&{SCENARIO}&len=50s&ev=pA@4,ic1-1@4.1,h@40,ic1B-0@48"
    ));
    assert!(figure.work_items().expect("work items").next_pending(usize::MAX).is_empty());
    let text = picture(&mut figure, "sequence").replace('\n', " ");
    for words in ["writes 2: confirmed", "new primary", "undoes 2", "reads 1: 2 is lost"] {
        assert!(text.contains(words), "{words}: {text}");
    }
    assert_eq!(text.matches("vote?").count(), 1, "{text}");
    assert!(!["term", "commit", "candidate"].iter().any(|word| text.contains(word)), "{text}");
}

#[test]
fn a_sequence_shows_the_skew_that_loses_a_write() {
    let link = format!("pacelc?db=cassandra&skew=2s&{SCENARIO}&ev=ic1-1@5,ic2-1@6,ic2-0@7");
    let text = picture(&mut run(&link), "sequence").replace('\n', " ");
    assert!(text.contains("clock 2 s fast") && text.contains("reads 2: 3 is lost"), "{text}");
}

#[test]
fn a_control_resets_to_the_default_of_the_selected_product() {
    for (link, expected) in [("pacelc?db=kafka&lag=5s", "30s"), ("pacelc?store=kafka&lag=5s", "1s")]
    {
        let specs = open(link).current_specs();
        let lag = specs.iter().find(|spec| spec.id == "lag").unwrap();
        assert_eq!(lag.text(lag.default), expected, "{link}");
    }
}

#[test]
fn kafkas_default_run_narrates_its_election() {
    let figure = run("pacelc?db=kafka");
    assert!(figure.narration().cues.iter().any(|cue| cue.kind == figure::CueKind::CleanElection));
}
