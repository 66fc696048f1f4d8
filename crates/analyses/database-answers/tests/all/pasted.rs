//! Connection strings and configuration files give their settings, and never their secrets.

use content::databases::catalogue;
use database_answers::{
    Error, ErrorKind, INPUT_MAX, Reading, assignments, read_arguments, read_text,
};
use proptest::prelude::*;

/// Reads a text on a page that shows etcd.
fn pasted(text: &str) -> Result<Reading, Error> {
    read_text(catalogue(), text, "etcd")
}

fn command(arguments: &[&str], file: Option<&str>) -> Result<Reading, Error> {
    let arguments: Vec<_> = arguments.iter().map(|&it| it.to_owned()).collect();
    read_arguments(catalogue(), &arguments, file)
}

fn assert_reads(cases: &[(&str, &str)]) {
    for (text, expected) in cases {
        let reading = pasted(text).unwrap_or_else(|error| panic!("{text}: {error}"));
        let found = format!("{} {}", reading.product, assignments(&reading.settings));
        assert_eq!(found.trim(), *expected, "{text}");
    }
}

#[test]
fn a_connection_string_names_its_product_and_its_settings() {
    assert_reads(&[
        ("mongodb://db1,db2/?w=1", "mongodb w=1"),
        (
            "MongoDB+SRV://u:p@h/app?w=3&amp;readconcernlevel=majority;w=1",
            "mongodb readConcern=majority w=1",
        ),
        ("mongodb://u:a b?c#d'e@h/?w=1&appName=me@home", "mongodb w=1"),
        ("mongodb://u:it's a secret@[::1]:27017/?w=%31", "mongodb w=1"),
        ("export URL=\"mongodb://${USER}@a,b/?w=1\" # w=3", "mongodb w=1"),
        (
            "mongosh 'mongodb://h/?w=1' --readPreference nearest",
            "mongodb readPreference=nearest w=1",
        ),
        ("{\"uri\": \"mongodb://h/\", \"w\": 1}", "mongodb w=1"),
        ("jdbc:mysql://h/app", "mysql"),
        (
            "postgresql://h/app?options=-c%20synchronous_commit%3Doff",
            "postgres synchronous_commit=off target_session_attrs=any",
        ),
        (
            "host=a password='x y' target_session_attrs=standby",
            "postgres target_session_attrs=standby",
        ),
        ("postgres://h", "postgres target_session_attrs=any"),
        ("rediss://:p@h:6380/0", "redis"),
        ("valkey://h", "redis"),
    ]);
}

#[test]
fn the_last_argument_of_a_call_ends_before_its_bracket() {
    assert_reads(&[
        ("MongoClient(\"mongodb://db1,db2,db3/\", w=1)", "mongodb w=1"),
        ("client = MongoClient(\"mongodb://db1,db2,db3/\", w=1)", "mongodb w=1"),
        ("db = MongoClient(\"mongodb://u:p@h/?replicaSet=a\", w=1)[\"shop\"]", "mongodb w=1"),
        ("db = MongoClient(host=\"mongodb://h/\", w=1).shop", "mongodb w=1"),
        ("producer = KafkaProducer(bootstrap_servers=\"h:9092\", acks=1)", "kafka acks=1"),
        ("synchronous_standby_names = FIRST 1 (a)", "postgres synchronous_standby_names=one"),
    ]);
}

#[test]
fn each_form_of_a_line_is_read() {
    assert_reads(&[
        ("\u{feff}retries=0\r\n# acks=all\r\nacks : 1\r\n", "kafka acks=1"),
        (
            "synchronous_commit = 'local'\t# off\n#synchronous_commit = on",
            "postgres synchronous_commit=local",
        ),
        ("synchronous_commit=false#why", "postgres synchronous_commit=off"),
        ("ALTER SYSTEM SET synchronous_commit TO “off”;", "postgres synchronous_commit=off"),
        ("synchronous_standby_names = ''", "postgres synchronous_standby_names=none"),
        (
            "synchronous_standby_names = 'FIRST 1 (\"db-2\")'",
            "postgres synchronous_standby_names=one",
        ),
        (
            "bootstrap:\n  dcs:\n    synchronous_mode: true\n    parameters: {a: 1, synchronous_commit: \"off\"}",
            "postgres synchronous_commit=off synchronous_mode=on",
        ),
        (
            "appendonly no\nMIN-SLAVES-TO-WRITE 1\nappendonly \"yes\"",
            "redis appendonly=yes min-replicas-to-write=1",
        ),
        ("command: redis-server --appendonly yes --port 1", "redis appendonly=yes"),
        ("WAIT 2 100", "redis WAIT=2"),
        (
            "[mysqld]\n; x\nloose-group-replication-consistency = BEFORE",
            "mysql group_replication_consistency=BEFORE",
        ),
        (
            "{ readConcern: { level: 'majority' }, writeConcern: { w: 1 } }",
            "mongodb readConcern=majority w=1",
        ),
        ("CONSISTENCY LOCAL_QUORUM;", "cassandra read=LOCAL_QUORUM write=LOCAL_QUORUM"),
        ("consistency=serializable", "etcd consistency=serializable"),
        ("#shared_buffers = 128MB", "postgres"),
    ]);
}

#[test]
fn the_summary_has_everything_that_could_hide_a_setting() {
    let text = "port 1\nrequirepass x\nalice x\ninclude more.conf\ndbfilename a\n1) \"appendonly\"\nWAIT 1";
    let reading = pasted(text).unwrap();
    assert_eq!(reading.ignored, ["port", "requirepass", "include", "dbfilename"]);
    let summary = reading.summary.join("\n");
    for part in
        [": WAIT=1.", "defaults: appendonly=no", "Line 6 mentions", "other files", "Lines 3, 6 "]
    {
        assert!(summary.contains(part), "{part} is not in {summary}");
    }
}

#[test]
fn a_misspelt_name_is_reported_with_the_setting_that_it_resembles() {
    for (text, part) in [
        ("wal_level = replica\nsynchronous_comit = off", "Line 2 was not used"),
        ("wal_level = replica\nsynchronous_mode_strct: true", "resembles synchronous_mode_strict."),
        ("mongodb://h/?readPrefrence=secondary", "it resembles readPreference."),
        ("mongodb://h/?alice=1\n", "The text has an unknown name"),
        ("dbfilename a\nalice x", "Line 2 has an unknown name"),
    ] {
        let summary = pasted(text).unwrap().summary.join("\n");
        assert!(summary.contains(part), "{part} is not in {summary}");
    }
    let summary = pasted("mongodb://h/?x=1&readPreferenceTags=a").unwrap().summary.join("\n");
    assert!(!summary.contains("resembles") && !summary.contains("Line"), "{summary}");
}

#[test]
fn a_list_of_standbys_needs_the_argument_that_its_error_names() {
    let file = Some("synchronous_standby_names = 'ANY 1 (b, c)'");
    let error = command(&["postgres"], file).unwrap_err();
    for argument in ["synchronous_standby_names=one", "synchronous_mode=on"] {
        assert!(error.message.contains(argument), "{error}");
        let reading = command(&["postgres", argument], file).unwrap();
        assert_eq!(assignments(&reading.settings), argument);
    }
    let summary = command(&["postgres", "synchronous_mode=on"], file).unwrap().summary.join("\n");
    assert!(summary.contains("synchronous_mode=on overrides it"), "{summary}");
    assert!(!summary.contains("names=none") && !summary.contains("mentions"), "{summary}");
}

#[test]
fn a_watchdog_gets_a_remark() {
    let reading = pasted("loop_wait: 10\nwatchdog:\n  mode: required").unwrap();
    assert!(reading.summary.iter().any(|it| it.contains("no watchdog")), "{reading:?}");
}

#[test]
fn an_input_without_a_model_gets_the_nearest_value_or_the_reason() {
    for (arguments, advice) in [
        (["mongodb", "mongodb://h/?w=0"], "The nearest value is 1"),
        (["mongodb", "j=false"], "nearest modelled setting is w: 1"),
        (["kafka", "replication.factor=1"], "three replicas"),
        (["cassandra", "consistency=SERIAL"], "lightweight transactions"),
        (["mysql", "rpl_semi_sync_source_enabled=1"], "Semisynchronous"),
        (["cosmos", "enableMultipleWriteLocations=true"], "one write region"),
        (["riak", "n_val=5"], "three replicas"),
        (["spanner", "max_staleness=10s"], "exact_staleness"),
        (["redis", "cluster-enabled=yes"], "Cluster"),
        (["postgres", "synchronous_standby_names=ANY 2 (b, c)"], "both standbys"),
        (["postgres", "synchronous_standby_names='b,c'"], "several standbys"),
    ] {
        let error = command(&arguments, None).expect_err(arguments[1]);
        assert!(error.kind == ErrorKind::Value && error.message.contains(advice), "{error}");
    }
    for arguments in [["mongodb", "retryWrites=true&j=true"], ["kafka", "replication.factor=3"]] {
        assert!(!command(&arguments, None).unwrap().summary.is_empty(), "{arguments:?}");
    }
}

#[test]
fn the_mongodb_interface_of_cosmos_db_is_refused_because_it_has_no_model() {
    for text in [
        "mongodb://shop:key@shop.mongo.cosmos.azure.com:10255/?ssl=true&replicaSet=globaldb",
        "mongodb+srv://admin:key@shop.mongocluster.cosmos.azure.com/?tls=true",
    ] {
        let on_pages = ["cosmos", "mongodb", "etcd"].map(|it| read_text(catalogue(), text, it));
        let calls = [command(&[text], None), command(&["cosmos", text], None)];
        for result in on_pages.into_iter().chain(calls) {
            let message = result.expect_err(text).message;
            assert!(message.contains("MongoDB interface, which has no model"), "{message}");
        }
    }
    let other = command(&["cosmos", "mongodb://db1/?w=1"], None).expect_err("a refusal");
    assert!(other.message.contains("MongoDB, and not of Cosmos DB"), "{other}");
}

#[test]
fn an_unusable_text_never_gets_the_answers_of_the_defaults() {
    let long = format!("acks=1{}", " ".repeat(INPUT_MAX));
    for text in ["", "Dear Sir", "oracle://h/?w=1", &long] {
        assert_eq!(pasted(text).err().map(|it| it.kind), Some(ErrorKind::Input), "{text:.20}");
    }
    assert_eq!(pasted("w=1").err().map(|it| it.kind), Some(ErrorKind::Product));
    assert_eq!(pasted("acks=0").err().map(|it| it.kind), Some(ErrorKind::Value));
    let error = command(&["redis"], Some("shared_buffers = 1GB")).unwrap_err();
    assert!(error.message.contains("a configuration of PostgreSQL"), "{error}");
}

#[test]
fn arguments_override_a_file_and_another_products_address_is_not_read() {
    let file =
        Some("A=mongodb://h/?w=3&readPreference=nearest\nB=mysql://h/?readPreference=secondary");
    let reading = command(&["mongodb", "w=1"], file).unwrap();
    assert_eq!(assignments(&reading.settings), "readPreference=nearest w=1");
}

/// Lines and arguments in which `$` stands for a host, a user name or a password.
const TEMPLATES: [&str; 29] = [
    "mongodb://$:$@$:27017,$/$?w=1&authSource=$",
    "mongodb://$:$@$/?$=$&$",
    "mongodb://$/?w=$",
    "postgres://$@$?password=$&options=-c%20$%3D$",
    "redis://:$@$",
    "$://$:$@$",
    "$",
    "$ $",
    "$=$",
    "$: $",
    "$:$@$",
    "  $:",
    "--$=$",
    "\"$\": {\"$\": \"$\"}",
    "host=$ user=$ password=$ $",
    "password = '$\n$ = $'",
    "requirepass $",
    "user $ on >$",
    "sentinel monitor $ $ 6379 2",
    "synchronous_standby_names = '$'",
    "synchronous_standby_names = 'ANY 1 ($, $)'",
    "appendonly $",
    "replication.factor=$",
    "max_$_size = 1",
    "$.acks=$",
    "[$]\nw=1",
    "- name: $\n  value: $",
    "command: [\"$\", \"--$\", \"$\"]",
    "primary_conninfo = '$=''$'' target_session_attrs=$'",
];

proptest! {
    #[test]
    fn no_result_and_no_error_has_a_secret(
        templates in prop::collection::vec(prop::sample::select(&TEMPLATES[..]), 1..4),
        secret in "[a-z0-9._@:/?#&=%'\" é-]{0,4}[qQ][zZ][a-z0-9._@:/?#&=%'\" é-]{0,4}",
        product in prop::sample::select(&["mongodb", "postgres", "redis", "kafka"][..]),
    ) {
        let lines: Vec<_> = templates.iter().map(|it| it.replace('$', &secret)).collect();
        let (text, arguments) = (lines.join("\n"), Vec::from_iter(lines.iter().map(String::as_str)));
        for result in [
            read_text(catalogue(), &text, product),
            command(&[product], Some(&text)),
            command(&arguments, None),
            command(&[&[product], &arguments[..]].concat(), None),
        ] {
            let shown = format!("{result:?}");
            prop_assert!(!shown.to_lowercase().contains("qz"), "{shown}");
        }
    }
}
