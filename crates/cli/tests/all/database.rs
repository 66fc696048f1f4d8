//! `bivalent database`.

use crate::call::{bivalent, call, folder, root};
use std::fs;

#[test]
fn text_and_json_have_the_same_answers_and_links() {
    let text = bivalent("database mongodb w=1 readConcern=local");
    assert_eq!((text.status, text.err.as_str()), (0, ""));
    assert!(text.out.contains("lost-write: Can a confirmed write be lost? Yes\n"), "{}", text.out);
    assert!(text.out.contains("\nSummary\n  lost-write   Yes\n"), "{}", text.out);
    let report = bivalent("database mongodb w=1 readConcern=local --json").json();
    let answers = report["answers"].as_array().unwrap();
    let column = |field| answers.iter().map(|it| it[field].as_str().unwrap()).collect::<Vec<_>>();
    assert_eq!(
        column("id"),
        ["lost-write", "stale-read", "undone-read", "own-write", "cut-off", "latency"]
    );
    assert_eq!(column("answer"), ["yes", "yes", "yes", "yes", "partly", "measured"]);
    for link in column("link") {
        assert!(link.contains("view=sequence") && text.out.contains(link), "{link}");
    }
    let replay = call(&["run", column("link")[0], "--verdict", "no-lost-write"], b"");
    assert_eq!((replay.status, replay.err.as_str()), (1, ""));
}

#[test]
fn letter_case_and_separators_make_no_difference() {
    for (typed, exact) in [
        ("CosmosDB Default_Consistency_Level=consistent-prefix", "cosmos level=ConsistentPrefix"),
        ("Mongo w=3 W:1 read-concern=MAJORITY", "mongodb w=1 readConcern=majority"),
        ("kafka acks=-1", "kafka acks=all"),
    ] {
        let [typed, exact] =
            [typed, exact].map(|it| bivalent(&format!("database {it} --json")).json());
        assert_eq!(typed, exact);
    }
}

#[test]
fn an_invalid_choice_lists_the_valid_ones() {
    for (arguments, expected) in [
        ("oracle --json", "Valid products: cassandra, cockroachdb, cosmos"),
        ("mongodb acks=1", "Valid settings: w, readConcern"),
        ("mongodb w=-1", "Modelled values: majority, 1"),
        ("mongodb w", "Modelled values: majority, 1"),
        ("mongodb readConcern=linearizable readPreference=secondary", "only at the primary"),
        ("mongodb readConcern=linearizable readPreference=secondary", "readPreference=primary"),
    ] {
        let output = bivalent(&format!("database {arguments}"));
        assert_eq!((output.status, output.out.as_str()), (3, ""), "{arguments}");
        assert!(output.err.contains(expected), "{}", output.err);
    }
}

#[test]
fn without_a_product_it_lists_all_products() {
    assert!(bivalent("database").out.contains("  consistency=linearizable|serializable\n"));
    assert_eq!(bivalent("database --json").json()[0]["settings"][0]["values"][0], "ONE");
}

#[test]
fn an_author_sees_every_mistake_in_a_folder() {
    let data = folder("database-data");
    fs::create_dir(data.join("scenarios")).unwrap();
    fs::copy(root().join("content/databases/etcd.toml"), data.join("etcd.toml")).unwrap();
    fs::write(data.join("broken.toml"), "name =").unwrap();
    let scenario = |id, text| {
        format!(
            "[[scenarios]]\nid = '{id}'\nquestions = ['own-write']\nattempt = ''\ntext = '''{text}'''\n"
        )
    };
    let scenarios = [scenario("bad", "Ann sings"), scenario("good", "Ann writes tea\nAnn reads")];
    fs::write(data.join("scenarios/elected.toml"), scenarios.concat()).unwrap();
    let output = call(&["database", "etcd", "--runs", "--data", data.to_str().unwrap()], b"");
    assert_eq!(output.status, 3);
    assert!(
        output.err.contains("broken.toml") && output.err.contains("scenario bad"),
        "{}",
        output.err
    );
    assert!(output.out.contains("good: no-anomaly\n  Ann's read returns tea"), "{}", output.out);
}

#[test]
fn a_connection_string_gives_the_answers_of_its_settings() {
    let address = "mongodb://ann:hunter2@db1,db2/?w=1&replicaSet=rs0&retryWrites=true";
    let mut report = call(&["database", address, "--json"], b"").json();
    assert_eq!(report["input"].take()["ignored"], serde_json::json!(["replicaSet"]));
    assert_eq!(report, bivalent("database mongodb w=1 --json").json());
    for answer in report["answers"].as_array().unwrap() {
        let kind = answer["evidence"]["kind"].as_str().unwrap();
        assert!(["seen", "tested", "model"].contains(&kind), "{kind}");
    }
}

#[test]
fn a_configuration_is_read_from_standard_input_in_any_encoding() {
    let text = "\u{feff}# Reads\r\nconsistency: serializable\r\nname: node1\r\n";
    let bytes: Vec<_> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
    let output = call(&["database", "etcd", "--config", "-"], &bytes);
    assert_eq!((output.status, output.err.as_str()), (0, ""));
    for part in ["Used for etcd: consistency=serializable.", "not used: name.", "  Evidence: "] {
        assert!(output.out.contains(part), "{}", output.out);
    }
    let output = call(&["database", "etcd", "--config", "-"], &vec![b'\n'; 1_000_001]);
    assert!(output.status == 3 && output.err.contains("exceeds the limit"), "{}", output.err);
}

#[test]
fn a_mistake_with_a_file_gets_a_hint() {
    let file = folder("database-hints").join("postgresql.conf");
    fs::write(&file, "synchronous_standby_names = '*'").unwrap();
    let file = file.to_str().unwrap();
    for (arguments, hint) in [
        (vec!["database", file], "write --config before it"),
        (vec!["database", "postgres", file], "write --config before it"),
        (vec!["database", "--config", file, "--config", file], "only once"),
        (vec!["database", "postgres", "--config", file], "overrides the file's value"),
    ] {
        let output = call(&arguments, b"");
        assert!(output.status == 3 && output.err.contains(hint), "{}", output.err);
    }
}

#[test]
fn no_error_quotes_a_host_or_a_password() {
    for line in [
        "database hunter2.example.com",
        "database oracle://ann:hunter2@db1",
        "database mongodb://db1/?w=hunter2",
        "database mongodb hunter2",
        "database mongodb password=hunter2",
        "database mongodb --hunter2",
        "database mongodb --json=hunter2",
        "database mongodb --config mongodb://ann:hunter2@db1",
        "database mongodb --data mongodb://ann:hunter2@db1",
        "mongodb://ann:hunter2@db1",
    ] {
        let output = bivalent(line);
        assert_eq!((output.status, output.out.as_str()), (3, ""), "{line}");
        assert!(!output.err.contains("hunter2"), "{}", output.err);
    }
}

#[test]
fn the_limits_and_the_doubts_come_with_the_summary() {
    let output = bivalent("database postgres").out;
    let scope = output.find("These answers are for PostgreSQL with Patroni.");
    assert!(scope.is_some() && scope < output.find("\nSummary\n"), "{output}");

    let text = b"min.insync.replicas=2\nprops.put(ACKS_CONFIG, level);";
    let output = call(&["database", "kafka", "--config", "-"], text).out;
    let (before, summary) = output.split_once("\nSummary\n").unwrap();
    assert!(before.contains("Line 2 mentions acks"), "{output}");
    assert!(summary.lines().next().unwrap().ends_with("line 2 could make it worse"), "{output}");
}
