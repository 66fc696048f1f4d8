//! Holds the models to the record of real servers, which `UPDATE=1 cargo xtask test --real` writes.

use crate::real_comparison::{
    ANOMALY, answer, contradictions, excess_ms, is_close, missing_anomalies, model, script_rows,
};
use database_answers::{DOUBLE_FAILOVER, Question, Record, Settings};
use std::collections::BTreeSet;

fn record() -> &'static Record {
    &content::databases::catalogue().real
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn no_real_outcome_contradicts_a_model() {
    assert_eq!(contradictions(record()), [""; 0]);
    for product in record().versions.keys() {
        assert_eq!(missing_anomalies(record(), product), [""; 0]);
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_real_latencies_are_close_to_the_models() {
    assert!(!record().latencies.is_empty());
    for real in &record().latencies {
        let answer = answer(&model(&real.product, &real.settings), Question::Latency);
        let excess = excess_ms(&answer, real.is_write, real.minima_ms);
        // A limit of the answer may state that real servers differ.
        assert!(is_close(excess) || !answer.caveats.is_empty(), "{excess:?} ms for {real:?}");
    }
}

#[test]
fn a_label_quotes_only_a_real_latency_that_the_record_has() {
    let writes = record().latencies.iter().filter(|it| it.product == "mysql" && it.is_write);
    assert_eq!(writes.clone().count(), 3);
    for real in writes {
        let label = answer(&model("mysql", &real.settings), Question::Latency).label;
        let rounded = (real.minima_ms[0] + 50) / 100 * 100;
        assert!(label.contains(&format!("in Virginia took about {rounded} ms")), "{label}");
    }
}

#[test]
fn a_double_failover_needs_a_limit_that_names_it() {
    let problems = |product: &str, settings: &str, scenario: &str| {
        let text = format!(
            "product\t{product}\tany\t1\tany\nsettings\t{settings}\n\
             outcome\t{scenario}\tlost-write\t{ANOMALY}"
        );
        contradictions(&Record::parse(&text).expect("a record")).len()
    };
    assert_eq!(problems("postgres", "synchronous_mode=on", DOUBLE_FAILOVER), 0);
    assert_eq!(problems("postgres", "synchronous_mode=on", "isolated-primary"), 1);
    assert_eq!(problems("mysql", "super_read_only=ON", DOUBLE_FAILOVER), 1);
}

#[test]
fn the_record_covers_the_pinned_versions_and_their_main_settings() {
    let pins = include_str!("../../../../xtask/real/conda.txt");
    let mut pinned = Vec::new();
    for line in pins.lines().filter(|it| !it.starts_with('#')) {
        let words: Vec<_> = line.split([' ', '=']).collect();
        pinned.push((words[0], words[2]));
    }
    let tried = record().trials.iter().map(|it| (it.product.as_str(), it.version.as_str()));
    assert_eq!(tried.collect::<BTreeSet<_>>(), pinned.iter().copied().collect());
    for (product, count) in
        [("etcd", 2), ("mongodb", 6), ("mysql", 4), ("postgres", 4), ("redis", 4)]
    {
        let first = pinned.iter().find(|it| it.0 == product).expect("a pin");
        assert_eq!(record().versions[product], first.1);
        let own = record().outcomes.iter().filter(|it| it.product == product);
        let settings: BTreeSet<_> = own.map(|it| &it.settings).collect();
        assert!(settings.len() >= count, "{settings:?}");
        assert!(settings.contains(&model(product, &Settings::new()).settings), "{product}");
    }
}

#[test]
fn a_killed_primary_hid_a_clients_own_write_only_on_the_older_mongodb() {
    let majority = Settings::from([("readConcern".to_owned(), "majority".to_owned())]);
    let settings = model("mongodb", &majority).settings;
    let seen = record().outcomes.iter().filter(|it| {
        it.settings == settings && it.question == Question::OwnWrite && it.outcome == ANOMALY
    });
    let seen: Vec<_> = seen.map(|it| (it.version.as_str(), it.scenario.as_str())).collect();
    assert_eq!(seen, [("8.0.23", "killed-leader")]);
}

#[test]
fn the_real_servers_performed_the_current_statements() {
    let text = include_str!("../../../../../static/real-clusters.tsv");
    let subjects: BTreeSet<_> =
        record().outcomes.iter().map(|it| (&it.product, &it.settings)).collect();
    for (product, settings) in subjects {
        let section = text.split("\nproduct\t").find(|it| it.starts_with(product)).expect("rows");
        let mut missing = script_rows(&model(product, settings));
        missing.retain(|row| !section.lines().any(|it| it == row));
        assert_eq!(missing, [""; 0], "{product}: run `UPDATE=1 cargo xtask test --real`");
    }
}

#[test]
fn the_comparison_notices_a_broken_promise_and_a_different_availability() {
    for (question, outcome) in
        [(Question::LostWrite, ANOMALY), (Question::CutOff, "reads=works writes=works")]
    {
        let mut outcomes = record().outcomes.iter();
        let mut forged = outcomes
            .find(|it| it.product == "etcd" && it.question == question)
            .expect("an outcome")
            .clone();
        forged.outcome = outcome.to_owned();
        let problems = contradictions(&Record { outcomes: vec![forged], ..Record::default() });
        assert!(problems[0].starts_with("the model answers"), "{problems:?}");
        assert_eq!(problems.len(), 1);
    }
    let missing = |product| missing_anomalies(&Record::default(), product).len();
    assert_eq!((missing("etcd"), missing("mongodb")), (2, 4));
}

#[test]
fn a_trial_may_contradict_a_no_only_in_a_version_that_its_limit_names() {
    let problems = |version: &str, read_concern: &str, question: &str| {
        let text = format!(
            "product\tmongodb\tMongoDB\t{version}\tany\nsettings\treadConcern={read_concern}\n\
             trials\t9\t{question}=1"
        );
        contradictions(&Record::parse(&text).expect("a record")).len()
    };
    assert_eq!(problems("8.0.23", "majority", "own-write"), 0);
    assert_eq!(problems("8.3.7", "majority", "own-write"), 1);
    assert_eq!(problems("8.01.0", "majority", "own-write"), 1);
    assert_eq!(problems("8.0.23", "local", "own-write"), 1, "a limit without a version");
    assert_eq!(problems("8.0.23", "majority", "lost-write"), 1);
    assert_eq!(problems("8.3.7", "local", "stale-read"), 0);
}

#[test]
fn an_invalid_row_is_reported() {
    for row in [
        "latency\tread\tindex\t1\t2",
        "outcome\tany\tunknown\tanomaly",
        "settings\tw",
        "trials\t3\tstale-read",
    ] {
        assert_eq!(Record::parse(row).err(), Some(format!("invalid row: {row}")));
    }
}
