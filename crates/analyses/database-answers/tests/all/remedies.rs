//! A remedy states its limits, and any risk that it adds, in its own sentence.

use crate::support::{ask, changes, configured, edited};
use content::databases::catalogue;
use database_answers::Question::{self, LostWrite, OwnWrite, StaleRead, UndoneRead};
use database_answers::{Answer, Verdict};

fn remedy(arguments: &str, question: Question) -> String {
    ask(catalogue(), arguments, question).remedy.expect("a remedy").text
}

#[test]
fn a_remedy_names_the_difference_of_mongodb_8_0() {
    assert_eq!(
        remedy("mongodb", UndoneRead),
        "With readConcern=majority, the answer becomes “No”, but you then risk the following: \
         reads that miss your own write on MongoDB 8.0."
    );
    // With w=majority alone, the anomaly would still be possible on 8.0.
    let text = remedy("mongodb w=1 readConcern=majority", OwnWrite);
    assert!(text.contains("“No (within one MongoClient)”"), "{text}");
    assert!(!remedy("mongodb causal=true", UndoneRead).contains("8.0"));
    // Of two equally small changes, this one also helps on 8.0.
    let answer = ask(catalogue(), "mongodb readConcern=majority readPreference=nearest", OwnWrite);
    assert_eq!(changes(answer), "causalConsistency=true");
}

#[test]
fn no_setting_of_kafka_is_offered_against_stale_reads() {
    for arguments in ["kafka", "kafka min.insync.replicas=2", "kafka acks=1 min.insync.replicas=3"]
    {
        for question in [StaleRead, OwnWrite] {
            assert_eq!(remedy(arguments, question), "No setting here rules this out.");
        }
    }
}

#[test]
fn a_remedy_that_stops_writes_after_a_crash_is_the_last_choice_and_says_so() {
    let arguments = "kafka acks=1 min.insync.replicas=3";
    assert_eq!(changes(ask(catalogue(), arguments, LostWrite)), "acks=all min.insync.replicas=2");
    let unmarked = edited("kafka", |it| it.fragile.clear());
    let text = ask(&unmarked, arguments, LostWrite).remedy.unwrap().text;
    assert!(text.starts_with("With acks=all,"), "{text}");
    assert!(text.ends_with("the following: no writes while one server is down."), "{text}");
}

#[test]
fn a_quorum_is_the_remedy_for_cassandras_loss_with_accurate_clocks() {
    assert_eq!(changes(ask(catalogue(), "cassandra", LostWrite)), "write=QUORUM");
    assert_eq!(changes(ask(catalogue(), "cassandra", UndoneRead)), "read=QUORUM");
    assert_eq!(changes(ask(catalogue(), "cassandra write=QUORUM", LostWrite)), "");
}

#[test]
fn before_is_no_full_remedy_for_mysql() {
    assert_eq!(remedy("mysql", StaleRead), "No setting here rules this out.");
}

#[test]
fn a_read_only_start_is_the_remedy_for_mysqls_lost_write() {
    for question in [LostWrite, UndoneRead] {
        assert_eq!(changes(ask(catalogue(), "mysql", question)), "super_read_only=ON");
    }
}

#[test]
fn a_remedy_quotes_the_limits_that_real_servers_have_shown() {
    assert!(remedy("postgres", LostWrite).contains("if a new primary crashes"));
    assert!(remedy("mysql", UndoneRead).contains("unless all members crash"));
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn every_remedy_that_adds_an_anomaly_says_so() {
    let admits = |it: &Answer| matches!(it.answer, Verdict::Yes | Verdict::Possible);
    let mut warnings = 0;
    for product in &catalogue().products {
        let all: Vec<_> = configured(&product.id).alternatives().collect();
        for configuration in sampling::cases(&all, 0) {
            let before = configuration.report().unwrap().answers;
            for remedy in before.iter().filter_map(|it| it.remedy.as_ref()) {
                let mut settings = configuration.settings.clone();
                settings.extend(remedy.changes.clone());
                let changed = all.iter().find(|it| it.settings == settings).unwrap();
                let mut safe =
                    before.iter().filter(|it| Question::ANOMALIES.contains(&it.id) && !admits(it));
                if safe.any(|it| admits(&changed.answer(it.id).unwrap())) {
                    assert!(
                        remedy.text.contains("you then risk"),
                        "{}: {}",
                        configuration.link(),
                        remedy.text
                    );
                    warnings += 1;
                }
            }
        }
    }
    assert!(warnings > 0);
}
