//! An answer's label has every limit that real servers or the vendor's documents add to the runs.

use crate::support::{ask, configured, select};
use content::databases::catalogue;
use database_answers::Availability::{No, Works};
use database_answers::Question::{CutOff, Latency, LostWrite, OwnWrite, StaleRead, UndoneRead};
use database_answers::{Configuration, ErrorKind, Region, Verdict};

#[test]
fn a_label_names_the_limits_of_its_answer_and_each_is_explained() {
    for (arguments, question, label) in [
        (
            "mongodb readConcern=majority",
            OwnWrite,
            "Possible (on 8.0, or with several MongoClients)",
        ),
        ("mongodb readConcern=majority causal=true", OwnWrite, "No (within one MongoClient)"),
        ("mongodb readConcern=majority w=3", StaleRead, "Not seen in these runs (possible on 8.0)"),
        ("mysql consistency=BEFORE", CutOff, "No (a restarted member answers, but unsafely)"),
        (
            "mysql",
            Latency,
            "1 to 295 ms in three regions (a real write in Virginia took about 300 ms); 1 to 2 ms in one region",
        ),
        (
            "mysql super_read_only=ON",
            LostWrite,
            "No (unless all members crash at once and the group restarts without the primary's data)",
        ),
        (
            "postgres synchronous_mode=on synchronous_mode_strict=true",
            LostWrite,
            "Possible (if a waiting commit is cancelled or retried; \
             if a new primary crashes within seconds of its promotion)",
        ),
        ("cassandra", LostWrite, "Yes, and possible even with accurate clocks"),
        ("cassandra", UndoneRead, "Yes, and possible even with accurate clocks"),
        ("cockroachdb", CutOff, "Reads only, briefly (with SURVIVE REGION FAILURE)"),
        ("cosmos", OwnWrite, "No (within one session)"),
        ("etcd", StaleRead, "No (possible before 3.6.9)"),
        ("kafka min.insync.replicas=2", LostWrite, "No (except after a power failure)"),
        (
            "dynamodb table=MRSC ConsistentRead=true",
            Latency,
            "70 to 295 ms in three regions (overstated outside Virginia)",
        ),
    ] {
        let answer = configured(arguments).answer(question).unwrap();
        assert_eq!(answer.label, label, "{arguments}");
        if question != Latency {
            assert_eq!(label.split(" (").next(), Some(answer.short_label.as_str()));
        }
        let further_deployments = answer.deployments.iter().skip(1).count();
        let limits = label.split(';').count() - further_deployments;
        assert_eq!(answer.caveats.len(), limits, "{arguments}");
        assert_eq!(
            answer.answer == Verdict::Possible,
            label.starts_with("Possible"),
            "{arguments}"
        );
    }
}

#[test]
fn an_answer_states_its_assumption_about_a_client_that_reconnects() {
    for (arguments, question, words) in [
        ("postgres synchronous_mode=on", LostWrite, "ON CONFLICT DO NOTHING"),
        ("redis WAIT=1", LostWrite, "its own connection"),
        ("redis WAIT=2", CutOff, "its own connection"),
    ] {
        let answer = configured(arguments).answer(question).unwrap();
        assert!(answer.statements().any(|it| it.text.contains(words)), "{arguments}");
    }
}

#[test]
fn a_run_shows_each_anomaly_of_a_restarted_mysql_member() {
    for (arguments, question, scenario) in [
        ("mysql", LostWrite, "restart-while-isolated"),
        ("mysql consistency=AFTER", UndoneRead, "restart-while-isolated"),
        ("mysql consistency=BEFORE", StaleRead, "restarted-follower"),
        ("mysql consistency=BEFORE super_read_only=ON", OwnWrite, "restarted-follower"),
    ] {
        let answer = configured(arguments).answer(question).unwrap();
        assert_eq!([&answer.label, &answer.runs[0].id], ["Yes", scenario], "{arguments}");
    }
}

#[test]
fn a_report_names_the_product_and_the_version_that_the_model_matches() {
    let [mongodb, mysql] = ["mongodb", "MySQL"].map(|it| configured(it).overview());
    assert_eq!(mongodb.version, "8.3");
    assert_eq!([mysql.product, mysql.name], ["mysql", "MySQL Group Replication"]);
}

#[test]
fn a_regional_table_works_in_its_own_region_and_in_no_other() {
    for arguments in ["dynamodb", "dynamodb ConsistentRead=true"] {
        let answer = configured(arguments).answer(CutOff).unwrap();
        let regions: Vec<_> =
            answer.cut_off.iter().map(|it| (it.region, it.reads, it.writes)).collect();
        assert_eq!(regions, [(Region::Leader, Works, Works), (Region::Other, No, No)]);
        assert_eq!(answer.label, "Yes for the data's region, no for others");
    }
}

#[test]
fn only_a_write_that_survives_with_accurate_clocks_is_blamed_on_its_timestamp() {
    let mut accurate = catalogue().clone();
    for scenario in accurate.families.values_mut().flatten().filter(|it| it.skew) {
        assert!(!scenario.text.contains("crashes"), "{}", scenario.id);
        scenario.link.clear();
    }
    for arguments in ["cassandra", "cassandra read=QUORUM write=QUORUM", "riak allow_mult=false"] {
        for question in [LostWrite, UndoneRead] {
            let sentence = &ask(catalogue(), arguments, question).runs[0].sentence;
            assert!(sentence.ends_with("discarded because its timestamp is older."), "{sentence}");
            let control = select(&accurate, arguments).unwrap().answer(question).unwrap();
            assert_ne!(control.answer, Verdict::Yes, "{arguments}: {question:?}");
        }
    }
}

#[test]
fn a_documented_value_without_a_model_is_refused_with_advice() {
    for (arguments, advice) in [
        ("cassandra write=each_quorum", "EACH_QUORUM equals QUORUM"),
        ("mongodb readConcern=snapshot", "the nearest value is majority"),
        ("mongodb w=0", "The nearest value is 1"),
        ("kafka acks=0", "can be lost"),
    ] {
        let error = select(catalogue(), arguments).err().expect(arguments);
        assert!(error.kind == ErrorKind::Value && error.message.contains(advice), "{error}");
    }
    for product in &catalogue().products {
        for setting in &product.settings {
            for name in setting.unmodelled.iter().flat_map(|it| &it.names) {
                let pair = [(setting.name.clone(), name.clone())];
                let result = Configuration::new(catalogue(), &product.id, &pair);
                assert!(result.is_err(), "{}: {pair:?} has a model", product.id);
            }
        }
    }
}
