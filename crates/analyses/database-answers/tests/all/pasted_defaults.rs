//! A pasted version, client or number of replicas that changes an answer is used or refused.

use content::databases::catalogue;
use database_answers::Question::{LostWrite, OwnWrite, StaleRead, UndoneRead};
use database_answers::{
    Configuration, Error, Question, Reading, Report, Verdict, assignments, read_arguments,
    read_text, restore_doubts,
};

fn read(arguments: &str, text: &str) -> Result<Reading, Error> {
    let arguments: Vec<_> = arguments.split(' ').map(str::to_owned).collect();
    read_arguments(catalogue(), &arguments, Some(text).filter(|it| !it.is_empty()))
}

/// Returns the verdict that the command gives, which the page must give too.
fn verdict(arguments: &str, text: &str, question: Question) -> Verdict {
    let Reading { product, settings, doubts, .. } = read(arguments, text).expect(text);
    let configuration =
        Configuration::new(catalogue(), &product, &Vec::from_iter(settings)).unwrap();
    let answers = vec![configuration.answer(question).unwrap()];
    let mut command = Report { answers, ..configuration.overview() };
    let mut page = command.clone();
    command.add_doubts(&doubts);
    let keys: Vec<_> = doubts.into_iter().filter_map(|it| it.key).collect();
    page.add_doubts(&restore_doubts(catalogue(), &page, &keys).unwrap());
    assert_eq!(page.answers[0].label, command.answers[0].label, "{text}");
    command.answers[0].answer
}

fn assert_used(cases: &[(&str, &str, &str)]) {
    for (arguments, text, expected) in cases {
        let reading = read(arguments, text).unwrap_or_else(|error| panic!("{text}: {error}"));
        assert_eq!(assignments(&reading.settings), *expected, "{text}");
    }
}

const COMPOSE: &str = "services:\n  db:\n    image: mongo:4.4\n    command: mongod --replSet rs0\n";

#[test]
fn mongodb_before_5_loses_a_confirmed_write_unless_its_default_is_replaced() {
    assert_eq!(verdict("mongodb", COMPOSE, LostWrite), Verdict::Yes);
    assert_eq!(verdict("mongodb w=majority", COMPOSE, LostWrite), Verdict::No);
    assert_eq!(verdict("mongodb", &COMPOSE.replace("4.4", "5.0"), LostWrite), Verdict::No);
    let reading = read_text(catalogue(), COMPOSE, "etcd").unwrap();
    assert_eq!(reading.product, "mongodb");
    let summary = reading.summary.join("\n");
    assert!(summary.contains("before 5.0") && !summary.contains("4.4"), "{summary}");
    assert_used(&[
        ("mongodb", &format!("{COMPOSE}A=mongodb://h/?w=majority"), "w=majority"),
        ("mongodb", &format!("{COMPOSE}A=mongodb://h/?w=majority\nB=mongodb://h/"), "w=1"),
        ("mongodb", &format!("{COMPOSE}old:\n  w: majority"), "w=1"),
    ]);
}

#[test]
fn a_version_is_read_in_each_of_its_forms() {
    for text in [
        "image: \"docker.io/bitnami/mongodb:4.4.6-debian-10-r8\"",
        "FROM mongo:4",
        "docker run mongo:4.2-bionic --replSet rs0",
        "image: mongo:4.4@sha256:abc",
        "image: mongo:${TAG:-4.4}",
        "image: percona/percona-server-mongodb:4.4.29",
        "MONGO_VERSION=4.4",
        "db version v4.4.6",
        "Using MongoDB:  4.4.6",
        "{ featureCompatibilityVersion: { version: '4.4' }, ok: 1 }",
        "kind: MongoDBCommunity\nspec:\n  members: 3\n  version: \"4.4.6\"",
        "image:\n  repository: bitnami/mongodb\n  tag: 4.4.6",
        "a:\n  image: mongo:7.0\nb:\n  image: mongo:4.4",
    ] {
        assert_used(&[("mongodb", text, "w=1")]);
    }
}

#[test]
fn a_port_a_password_or_another_programs_version_is_no_version() {
    for text in [
        "version: '3.8'\nservices:\n  mongo:\n    image: mongo:latest",
        "mongodb://mongo:4.4@mongo:27017,mongo-1,mongo2/",
        "mongodb://10.0.0.1/\nmongo: 3.4.5.6",
        "image: mongo-express:1.0\nimage: redis:4.0\nreplSetName: a",
        "helm.sh/chart: mongodb-0.1.0\nreplSetName: a",
        "# image: mongo:4.4\nimage: mongo:8.3",
        "image:\n  repository: nginx\n  tag: 1.27\nmongodb:\n  port: 1",
    ] {
        assert_used(&[("mongodb", text, "")]);
    }
}

#[test]
fn an_omitted_setting_has_the_default_of_the_texts_version_or_client() {
    let eventual = "group_replication_consistency=EVENTUAL";
    assert_used(&[
        ("mysql", "image: mysql:8.0.36", eventual),
        ("mysql", "image: mysql:8.4", ""),
        ("mysql", "mysql  Ver 8.0.36 for Linux", eventual),
        ("mysql", "| version | 8.0.36 |\n| group_replication_group_name | a |", eventual),
        ("kafka", "image: wurstmeister/kafka:2.13-2.8.1", "acks=1"),
        ("kafka", "image: wurstmeister/kafka:2.13-3.6.0", ""),
        ("kafka", "image: quay.io/strimzi/kafka:0.38.0-kafka-3.6.0", ""),
        ("kafka", "spec:\n  kafka:\n    version: 2.8.0", "acks=1"),
        ("kafka", "image: confluentinc/cp-kafka:6.2.0", "acks=1"),
        ("kafka", "image: confluentinc/cp-kafka:7.6.0", ""),
        ("kafka", "image: kafka:0.10.2\nacks=all", "acks=all unclean.leader.election.enable=true"),
        ("kafka", "producer = KafkaProducer(bootstrap_servers=\"h:9092\")", "acks=1"),
        ("etcd", "etcd Version: 2.3.8", "consistency=serializable"),
        ("riak", "buckets.default.n_val = 3", "allow_mult=false"),
        ("riak", "buckets.default.allow_mult = true", "allow_mult=true"),
        ("dynamodb", "Type: AWS::DynamoDB::GlobalTable", "table=global-eventual"),
        (
            "dynamodb",
            "Type: AWS::DynamoDB::GlobalTable\nProperties:\n  MultiRegionConsistency: STRONG",
            "table=global-strong",
        ),
        ("spanner", "database.snapshot(exact_staleness=age)", "timestamp_bound=exact_staleness"),
        (
            "cockroachdb",
            "SET default_transaction_use_follower_reads = on;",
            "AS_OF_SYSTEM_TIME=follower_read_timestamp",
        ),
        ("mongodb", "mongodb://h/?slaveOk=true", "readPreference=secondaryPreferred"),
    ]);
}

#[test]
fn a_connection_to_postgres_accepts_any_server_by_default() {
    let address = "postgresql://db1,db2,db3/shop synchronous_mode=on";
    assert_eq!(verdict(address, "", UndoneRead), Verdict::Yes);
    let chosen = format!("{address} target_session_attrs=primary");
    assert_eq!(verdict(&chosen, "", UndoneRead), Verdict::Possible);
    let any = "target_session_attrs=any";
    assert_used(&[
        ("postgres", "host=db1,db2 dbname=shop", any),
        ("postgres", "jdbc:postgresql://db1,db2/shop", any),
        (
            "postgres synchronous_mode=on",
            "A=postgres://h/?target_session_attrs=primary\nB=postgres://h/",
            "synchronous_mode=on target_session_attrs=any",
        ),
        ("postgres", "wal_level = replica\nprimary_conninfo = 'host=db1 user=a'", ""),
    ]);
}

#[test]
fn a_known_bug_of_the_pasted_version_makes_its_anomaly_possible() {
    for (version, expected) in [
        ("3.4.41", Verdict::Possible),
        ("3.4.42", Verdict::No),
        ("3.5.9", Verdict::Possible),
        ("3.6.8", Verdict::Possible),
        ("3.6.9", Verdict::No),
        ("3.7.0", Verdict::No),
    ] {
        let text = format!("name: a\nimage: quay.io/coreos/etcd:v{version}");
        assert_eq!(verdict("etcd", &text, StaleRead), expected, "{version}");
        assert_eq!(verdict("etcd", &text, LostWrite), Verdict::No, "{version}");
    }
    let arguments = "mongodb w=3 readConcern=majority";
    assert_eq!(verdict(arguments, "image: mongo:8.0", OwnWrite), Verdict::Possible);
    assert_eq!(verdict(arguments, "image: mongo:8.3", OwnWrite), Verdict::NotSeen);
}

fn keyspace(counts: &str) -> String {
    format!(
        "CREATE KEYSPACE tickets WITH replication = {{'class': 'NetworkTopologyStrategy', {counts}}};\n\
         CONSISTENCY QUORUM;"
    )
}

fn replica_set(count: usize) -> String {
    let members = vec!["{ host: 'a:1', tags: { b: 'c' } }"; count].join(",\n");
    format!("mongosh --eval \"rs.initiate({{ members: [{members}] }})\"")
}

#[test]
fn three_replicas_are_accepted_in_any_form() {
    let quorum = "read=QUORUM write=QUORUM";
    assert_used(&[
        ("cassandra", &keyspace("'north': 3"), quorum),
        ("cassandra", &keyspace("'a': '1',\n 'b': '1', 'c': '1'"), quorum),
        ("cassandra", &keyspace("'replication_factor': 3"), quorum),
        ("cassandra replication_factor=3", &keyspace("'north': 2"), quorum),
        ("mongodb", &format!("replSetName: a\n{}", replica_set(3)), ""),
        ("kafka", "kind: KafkaTopic\nspec:\n  replicas: 3", ""),
    ]);
}

#[test]
fn a_version_or_a_setting_without_a_model_is_refused() {
    for (product, text, reason) in [
        ("cassandra", &*keyspace("'north': 2"), "value of replication_factor has no model"),
        ("cassandra", &keyspace("'north': 3, 'south': 3"), "three replicas"),
        ("cassandra", &keyspace("'north': '3/1'"), "three replicas"),
        ("cassandra", "ALTER TABLE a WITH read_repair = 'NONE';", "repair"),
        (
            "cassandra",
            &keyspace("'a': 3").replace("};", "} AND durable_writes = false;"),
            "commit log",
        ),
        ("mongodb", &replica_set(5), "three members"),
        ("mongodb", "kind: MongoDBCommunity\nspec:\n  members: 5", "three members"),
        ("mongodb", "architecture: replicaset\nreplicaCount: 2", "three members"),
        ("mongodb", "image: mongo:3.6", "before 4.0"),
        ("mongodb", "storage:\n  journal:\n    enabled: false", "journal"),
        ("kafka", "kind: KafkaTopic\nspec:\n  replicas: 1", "three replicas"),
        ("etcd", "etcd --name a --unsafe-no-fsync", "sync their log"),
        ("mysql", "image: mariadb:11", "another database"),
        ("riak", "buckets.default.dw = 1", "dw=quorum"),
        ("cosmos", "multiple_write_locations_enabled = true", "one write region"),
        ("cockroachdb", "ALTER DATABASE shop SURVIVE ZONE FAILURE;", "home region"),
    ] {
        let error = read(product, text).expect_err(text);
        assert!(error.message.contains(reason), "{text}: {error}");
    }
}

#[test]
fn an_included_file_casts_a_doubt_on_the_settings_that_it_may_have() {
    let text = "include_dir = 'conf.d'\nsynchronous_commit = on";
    let is_doubted = |arguments| {
        let doubts = read(arguments, text).unwrap().doubts;
        doubts.iter().any(|it| it.line == Some(1) && it.questions.contains(&LostWrite))
    };
    assert!(is_doubted("postgres synchronous_mode=on"));
    assert!(!is_doubted("postgres synchronous_mode=on synchronous_commit=on"));
}

#[test]
fn no_advice_assumes_the_command_line_because_the_page_shows_it_too() {
    let data = serde_json::to_string(&catalogue().products).unwrap();
    assert!(!data.contains(" the command"));
}
