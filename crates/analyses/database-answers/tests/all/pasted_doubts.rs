//! A doubt about a pasted text never improves an answer.

use content::databases::catalogue;
use database_answers::{
    Error, ErrorKind, Question, Reading, Verdict, answer, assignments, read_arguments, read_text,
};

fn read(product: &str, text: &str) -> Result<Reading, Error> {
    read_arguments(catalogue(), &[product.to_owned()], Some(text))
}

fn summary(product: &str, text: &str) -> String {
    read(product, text).unwrap().summary.join("\n")
}

fn assert_used(product: &str, cases: &[(&str, &str)]) {
    for (text, expected) in cases {
        let reading = read(product, text).unwrap_or_else(|error| panic!("{text}: {error}"));
        assert_eq!(assignments(&reading.settings), *expected, "{text}");
    }
}

/// Asserts the settings of texts that leave nothing in doubt.
fn assert_certain(product: &str, cases: &[(&str, &str)]) {
    assert_used(product, cases);
    for (text, _) in cases {
        assert_eq!(read(product, text).unwrap().doubts, [], "{text}");
    }
}

fn assert_refused(product: &str, cases: &[(&str, &str)]) {
    for (text, reason) in cases {
        let error = read(product, text).expect_err(text);
        assert!(error.message.contains(reason), "{text}: {error}");
    }
}

#[test]
fn a_setting_counts_only_where_the_product_reads_it() {
    let member = " { _id: 0, host: 'a:1', priority: Long('1'), arbiterOnly: false }";
    let members = format!("members: [\n{}\n]", [member; 3].join(",\n"));
    let replica_set =
        format!("{{\n{members},\nsettings: {{ getLastErrorDefaults: {{ w: 1 }} }}\n}}");
    let defaults = "{\n defaultReadConcern: { level: 'majority' },\n defaultWriteConcern: {\n  w: 'majority'\n },\n defaultWriteConcernSource: 'implicit'\n}";
    assert_certain("mongodb", &[(&replica_set, ""), (defaults, "readConcern=majority w=majority")]);
    assert!(summary("mongodb", &replica_set).contains("getDefaultRWConcern"));
    assert_used(
        "postgres",
        &[
            ("scope: a\npostgresql:\n  parameters:\n    synchronous_mode: true", ""),
            ("scope: a\nsynchronous_mode: true\nbootstrap:\n  dcs:\n    loop_wait: 10", ""),
            ("{\"bootstrap\": {\"dcs\": {}}, \"synchronous_mode\": true}", ""),
            ("loop_wait: 10\nsynchronous_standby_names: b", ""),
        ],
    );
    assert_certain(
        "postgres",
        &[
            (
                "loop_wait: 10\npostgresql:\n  use_slots: true\nsynchronous_mode: true",
                "synchronous_mode=on",
            ),
            ("scope: a\nbootstrap:\n  dcs:\n    synchronous_mode: true", "synchronous_mode=on"),
            ("primary_conninfo = 'passfile=''/p'' target_session_attrs=any a=b'", ""),
            ("primary_conninfo = 'passfile=''/p'' target_session_attrs=any'", ""),
            ("primary_conninfo = 'postgresql://h/?target_session_attrs=any'", ""),
            ("wal_sync_method = fsync\nfsync = t", ""),
        ],
    );
    assert!(summary("postgres", "bootstrap:\n  dcs:\n    loop_wait: 1").contains("show-config"));
    let file = "[mysqld]\ngroup_replication_group_name=a\n[client]\nsuper_read_only=ON";
    assert_used("mysql", &[(file, "")]);
}

#[test]
fn a_value_in_an_unknown_place_counts_only_if_it_has_more_anomalies() {
    assert_used(
        "kafka",
        &[
            ("old:\n  acks: 1", "acks=1"),
            ("# files: /* \nacks=1\n# schedule: */5", "acks=1"),
            ("acks=all\nOLD_MIN_INSYNC_REPLICAS=2", "acks=all"),
            ("acks=all\n/* min.insync.replicas=2 */", "acks=all"),
        ],
    );
    let sentences = summary("kafka", "acks=all\nOLD_MIN_INSYNC_REPLICAS=2");
    assert!(sentences.contains("Line 2 has min.insync.replicas=2, in a place"), "{sentences}");
}

#[test]
fn of_two_values_the_one_with_more_anomalies_counts_and_both_are_named() {
    for (first, second) in [("1", "majority"), ("majority", "1")] {
        let text = format!("A=mongodb://h/a?w={first}\nB=mongodb://h/b?w={second}");
        assert_used("mongodb", &[(&text, "w=1")]);
        let sentences = summary("mongodb", &text);
        let expected =
            format!("Line 1 has w={first}.\nLine 2 has w={second}.\nOf these values, w=1 ");
        assert!(sentences.contains(&expected), "{sentences}");
    }
    let clients = "A=mongodb://h/?readConcernLevel=linearizable\nB=mongodb://h/";
    assert_used("mongodb", &[(clients, "readConcern=local")]);
    let topics =
        "spec:\n  config:\n    min.insync.replicas: 2\n---\nspec:\n  config:\n    retention.ms: 1";
    assert_used("kafka", &[("acks=1\nacks=all", "acks=1"), (topics, "min.insync.replicas=1")]);
    assert_refused("mongodb", &[("replicaCount: 2\narbiter:\n  enabled: true", "in line 3.")]);
    let servers =
        "[mysqld]\ngroup_replication_a=b\nsuper_read_only=OFF\n[mysqld]\nsuper_read_only=ON";
    assert_used("mysql", &[(servers, "super_read_only=OFF")]);
    let members = "rs.initiate({ members: [\n{ arbiterOnly: true },\n{ arbiterOnly: false }\n]})";
    assert_refused("mongodb", &[(members, "no arbiter"), ("w=1\nrs.addArb('h')", "no arbiter")]);
}

#[test]
fn the_last_line_of_a_servers_own_file_and_the_last_argument_win() {
    let file = "synchronous_commit = off\nsynchronous_commit = on";
    assert_certain("postgres", &[(file, "synchronous_commit=on")]);
    assert!(summary("postgres", file).contains("Line 2 replaces"));
    let arguments = ["mongodb", "w=1", "w=majority"].map(str::to_owned);
    let file = Some("A=mongodb://h/?w=1\nB=mongodb://h/?w=0\nput(\"w\", 1)");
    let reading = read_arguments(catalogue(), &arguments, file).unwrap();
    assert_eq!((assignments(&reading.settings).as_str(), reading.doubts), ("w=majority", vec![]));
}

#[test]
fn prefixes_and_the_drivers_spellings_are_read() {
    assert_certain(
        "kafka",
        &[
            ("spring.kafka.producer.properties.acks=1", "acks=1"),
            ("environment:\n  - KAFKA_CFG_MIN_INSYNC_REPLICAS=2", "min.insync.replicas=2"),
            ("acks=1\n!acks=all", "acks=1"),
            (
                "acks=1\noffsets.topic.replication.factor=1\ntransaction.state.log.min.isr=2",
                "acks=1",
            ),
        ],
    );
    assert_certain("mongodb", &[("quarkus.mongodb.write-concern.w=1", "w=1")]);
    assert_certain("cassandra", &[("cassandra.readconsistencylevel=QUORUM", "read=QUORUM")]);
    let standby = "target_session_attrs=prefer-standby";
    assert_certain(
        "postgres",
        &[
            ("Host=a;Target Session Attributes=prefer-standby", standby),
            ("jdbc:postgresql://h/?targetServerType=preferSecondary", standby),
            ("jdbc:postgresql://h/?targetServerType=preferSlave", standby),
            ("jdbc:postgresql://h/?targetServerType=preferPrimary", "target_session_attrs=any"),
        ],
    );
    let group = |lines: &str| {
        format!("[mysqld]\ngroup_replication_a=b\nenforce_gtid_consistency=ON\n{lines}")
    };
    assert_certain(
        "mysql",
        &[
            (&group("super_read_only"), "super_read_only=ON"),
            (&group("super_read_only=ON\nskip-super-read-only"), "super_read_only=OFF"),
        ],
    );
    assert_used("mysql", &[(&group("SHOW VARIABLES LIKE 'super_read_only'"), "")]);
    let file = "appendonly no\nappendfsync always\nappendfilename \"appendonly.aof\"";
    assert_certain("redis", &[(file, "appendonly=no")]);
    assert_refused("redis", &[("appendonly yes\nappendfsync always", "everysec")]);
}

#[test]
fn the_syntax_of_containers_is_read() {
    let pod = "env:\n- name: KAFKA_MIN_INSYNC_REPLICAS\n  value: \"2\"\n- value: \"true\"\n  name: KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE";
    let map = "data:\n  server.properties: |\n    min.insync.replicas=2";
    let both = "min.insync.replicas=2 unclean.leader.election.enable=true";
    assert_certain("kafka", &[(pod, both), (map, "min.insync.replicas=2")]);
    let command = "command: postgres -c synchronous_commit=off -c wal_level=replica";
    assert_certain("postgres", &[(command, "synchronous_commit=off")]);
    assert_certain("redis", &[("[\"redis-server\", \"--appendonly\", \"yes\"]", "appendonly=yes")]);
    let options = "command: [\"mysqld\",\n  \"--loose-group-replication-single-primary-mode=OFF\"]";
    assert_refused("mysql", &[(options, "single primary")]);
}

#[test]
fn only_a_standbys_name_is_a_synchronous_standby() {
    let none = "synchronous_standby_names=none";
    assert_certain(
        "postgres",
        &[
            ("postgresql:\n  parameters:\n    synchronous_standby_names: null", none),
            ("parameters:\n  synchronous_standby_names: ~", none),
            ("{\"synchronous_standby_names\": null}", none),
            ("ALTER SYSTEM SET synchronous_standby_names TO DEFAULT;", none),
            (" synchronous_standby_names |  | default", none),
            (" synchronous_commit | local | Sets the level.", "synchronous_commit=local"),
            ("synchronous_standby_names = 'ANY 1 (b)'", "synchronous_standby_names=one"),
        ],
    );
    assert_refused("postgres", &[("synchronous_standby_names = '${STANDBYS}'", "has no model")]);
}

#[test]
fn an_unused_line_is_named_beside_each_answer_that_it_could_worsen() {
    let reading = read("kafka", "min.insync.replicas=2\nprops.put(ACKS_CONFIG, level);").unwrap();
    let mut report = answer(catalogue(), "kafka", &Vec::from_iter(reading.settings)).unwrap();
    let plain = report.clone();
    report.add_doubts(&reading.doubts);
    let [lost, stale] = [&report.answers[0], &report.answers[1]];
    assert_eq!((lost.id, lost.answer), (Question::LostWrite, Verdict::No));
    assert_eq!(lost.label, format!("{}; line 2 could make it worse", plain.answers[0].label));
    assert!(lost.caveats.last().unwrap().text.starts_with("Line 2 mentions acks"));
    assert_eq!((stale.answer, stale), (Verdict::Yes, &plain.answers[1]));

    let described = "Topic: a  ReplicationFactor: 1  Configs: min.insync.replicas=2";
    let doubt = read("kafka", described).unwrap().doubts.remove(0);
    assert!(
        doubt.setting == "replication.factor" && doubt.questions.contains(&Question::LostWrite)
    );
    assert_eq!(read("redis", "1) \"appendonly\"\n2) \"yes\"").unwrap().doubts[0].line, Some(1));

    let misspelt = read("kafka", "min.insync.replicas=2\nunclean.leader.election.enabled=true");
    assert!(misspelt.unwrap().doubts[0].questions.contains(&Question::LostWrite));
}

#[test]
fn another_architecture_is_refused_with_the_reason() {
    let replica = "[mysqld]\nrelay_log=relay\nsuper_read_only=ON";
    assert_refused(
        "mysql",
        &[
            (replica, "asynchronous replication"),
            ("[mysqld]\n# group_replication_a=b\nport=1", "asynchronous replication"),
            ("[mysqld]\ngroup_replication_a=b\ninnodb_flush_log_at_trx_commit=2", "power failure"),
            ("[mysqld]\ngroup_replication_a=b\nsync_binlog=0", "power failure"),
        ],
    );
    let arguments = ["mysql", "group_replication_consistency=BEFORE"].map(str::to_owned);
    assert!(read_arguments(catalogue(), &arguments, Some(replica)).is_ok());
    assert_refused(
        "postgres",
        &[
            ("apiVersion: postgresql.cnpg.io/v1\nshared_buffers: 1GB", "CloudNativePG"),
            ("postgres://a.b.eu-west-1.rds.amazonaws.com/shop", "managed service"),
        ],
    );
    assert_refused("redis", &[("rediss://clustercfg.a.cache.amazonaws.com", "managed service")]);
}

#[test]
fn the_chosen_product_stays_if_the_text_fits_it() {
    let two =
        "spring:\n  datasource:\n    url: jdbc:mysql://h/a\n  kafka:\n    producer:\n      acks: 1";
    for (text, chosen, product, other) in [
        ("postgresql://h/a", "cockroachdb", "cockroachdb", None),
        ("postgresql://h/a", "etcd", "postgres", None),
        ("postgresql://h:26257/a", "etcd", "cockroachdb", None),
        ("postgresql://h:26257/a", "postgres", "postgres", Some("CockroachDB")),
        (two, "kafka", "kafka", Some("MySQL")),
        (two, "mysql", "mysql", Some("Kafka")),
    ] {
        let reading = read_text(catalogue(), text, chosen).unwrap();
        let named = reading.summary.iter().find(|it| it.contains("also seems"));
        assert_eq!(reading.product, product, "{text}");
        assert_eq!(named.is_some(), other.is_some(), "{text}");
        assert!(named.zip(other).is_none_or(|(named, other)| named.contains(other)));
    }
    assert!(read("cockroachdb", "postgresql://h/a").is_ok());
    assert_eq!(read("cockroachdb", "wal_level = a").unwrap_err().kind, ErrorKind::Input);
}
