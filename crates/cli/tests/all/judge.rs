//! `bivalent judge`.

use crate::call::{bivalent, call};
use expect_test::{Expect, expect};
use serde_json::Value;

#[test]
fn linearizable_histories_pass_in_each_format() {
    let assert_holds = |args: &str| {
        let result = bivalent(&format!("judge tests/histories/{args} --json"));
        assert_eq!(
            (result.status, &result.json()["verdict"]),
            (0, &"linearizable".into()),
            "{args}"
        );
        result.json()
    };
    let edn = assert_holds("kv-appends.edn --model kv --format jepsen-edn");
    assert_eq!(edn["order"][0]["text"], "append 0 \"b\"");
    assert_holds("cas-timeout.log --model cas-register --format jepsen-log");
    let json = assert_holds("register-concurrent.json --model register --format json");
    assert_eq!((&json["operations"], &json["witness"]), (&3.into(), &Value::Array(Vec::new())));
    let order = json["order"].as_array().expect("an order").iter().map(|op| &op["text"]);
    assert_eq!(order.collect::<Vec<_>>(), ["read nil", "write 1", "read 1"]);
}

#[test]
fn violations_are_explained_in_each_format() {
    let assert_violated = |args: &str, expected: &Expect| {
        let output = bivalent(&format!("judge tests/histories/{args}"));
        assert_eq!((output.status, output.err.as_str()), (1, ""), "{args}");
        // The number of search steps is an implementation detail.
        let lines = output.out.lines().filter(|line| !line.ends_with(" steps"));
        expected.assert_eq(&lines.map(|line| format!("{line}\n")).collect::<String>());
    };
    assert_violated(
        "register-stale.edn --model register",
        &expect![[r#"
            ✗ not linearizable
              The model is register.
              5 operations succeeded, 0 failed and 0 had an unknown outcome.
              The check skipped 1 nemesis event.

            These 3 operations contradict each other:
              process 0  write 4  lines 2 to 3    from 0.001 s to 0.009 s
              process 0  write 7  lines 5 to 8    from 0.012 s to 0.02 s
              process 2  read 4   lines 10 to 11  from 0.022 s to 0.023 s

            Why: process 2: read 4 (line 10) began after process 0: write 7 (line 5) had
            returned; process 0: write 7 (line 5) began after process 0: write 4 (line 2)
            had returned.

            Step by step: write 4 (line 2) gives the state 4, write 7 (line 5) gives the
            state 7; read 4 (line 10) cannot be placed anywhere in that order. Before line
            11, the history has a valid order. Faults active at the violation: partition
            (from line 4).
        "#]],
    );
    assert_violated(
        "cas-twice.log --model cas-register",
        &expect![[r#"
            ✗ not linearizable
              The model is cas-register.
              4 operations succeeded, 0 failed and 0 had an unknown outcome.

            These 2 operations contradict each other:
              process 1  cas [1 2]  lines 3 to 5
              process 2  cas [1 3]  lines 4 to 7

            Why: no valid order exists for process 1: cas [1 2] (line 3), process 2: cas [1
            3] (line 4).

            Step by step: write 1 (line 1) gives the state 1, cas [1 2] (line 3) gives the
            state 2; cas [1 3] (line 4) cannot be placed anywhere in that order. Before line
            7, the history has a valid order.
        "#]],
    );
    assert_violated(
        "kv-lost-append.json --model kv",
        &expect![[r#"
            ✗ not linearizable
              The model is kv.
              3 operations succeeded, 0 failed and 0 had an unknown outcome.

            These 2 operations contradict each other:
              process 0  append k "a"  lines 2 to 4  from 0.00001 s to 0.00002 s
              process 0  get k "b"     lines 6 to 7  from 0.00003 s to 0.000035 s

            Why: process 0: get k "b" (line 6) began after process 0: append k "a" (line 2)
            had returned.

            Step by step: append k "a" (line 2) gives the state k = "a"; get k "b" (line 6)
            cannot be placed anywhere in that order. Before line 7, the history has a valid
            order.
        "#]],
    );
}

#[test]
fn every_isolation_level_is_reported() {
    let skew = "judge static/histories/list-append-write-skew.edn --model list-append";
    let result = bivalent(skew);
    let lines = result.out.lines().filter(|line| !line.ends_with(" steps"));
    expect![[r#"
        ✗ not strict-serializable
          The model is list-append.
          4 operations succeeded, 0 failed and 0 had an unknown outcome.

        Isolation:
          ✓ read-uncommitted
          ✓ strong-session-read-uncommitted
          ✓ strong-read-uncommitted
          ✓ read-committed
          ✓ strong-session-read-committed
          ✓ strong-read-committed
          ✓ read-atomic
          ✓ causal-without-sessions
          ✓ causal
          ✓ prefix
          ✓ parallel-snapshot-isolation
          ✓ snapshot-isolation
          ✓ strong-session-snapshot-isolation
          ✓ strong-snapshot-isolation
          ✗ repeatable-read
          ✗ serializable
          ✗ strong-session-serializable
          ✗ strict-serializable
          Anomalies: G2-item

        These 2 operations contradict each other:
          process 1  r shifts [1], r left-bob [], append left-alice 1  lines 4 to 6  from 0.009 s to 0.015 s
          process 2  r shifts [1], r left-alice [], append left-bob 1  lines 5 to 7  from 0.01 s to 0.017 s

        Why: G2-item: line 4 read left-bob before line 5 wrote 1 to it; line 5 read
        left-alice before line 4 wrote 1 to it.
    "#]].assert_eq(&lines.map(|line| format!("{line}\n")).collect::<String>());
    let status = |isolation: &str| bivalent(&format!("{skew} --isolation {isolation}")).status;
    assert_eq!((status("snapshot-isolation"), status("serializable")), (0, 1));
    let json = bivalent(&format!("{skew} --json")).json();
    assert_eq!(json["models"]["snapshot-isolation"], "holds");
    assert_eq!(json["anomalies"][0]["name"], "G2-item");
    assert_eq!(json["anomalies"][0]["cycle"][0]["line"], 4);
}

#[test]
fn a_witness_has_the_process_value_and_times_of_each_operation() {
    let result =
        bivalent("judge tests/histories/register-stale.edn --model register --json").json();
    let read = &result["witness"][2];
    expect![[r#"
        {
          "end": "ok",
          "end_line": 11,
          "ended": 23000,
          "f": "read",
          "invoked": 22000,
          "line": 10,
          "process": 2,
          "text": "read 4",
          "value": "4"
        }"#]]
    .assert_eq(&serde_json::to_string_pretty(read).expect("JSON"));
    assert_eq!((&result["minimal"], &result["turned_line"]), (&true.into(), &11.into()));
}

#[test]
fn an_initial_value_can_explain_a_history() {
    let read = b"0 :invoke :read nil\n0 :ok :read 5\n";
    let unknown = call(&["judge", "-", "--json"], read);
    assert_eq!((unknown.status, &unknown.json()["limit"]), (2, &"inconclusive".into()));
    let refuted = call(&["judge", "-", "--init", "nil"], read);
    assert_eq!(refuted.status, 1);
    assert!(refuted.out.contains("\n  1 operation, "), "{}", refuted.out);
    assert_eq!(call(&["judge", "-", "--model", "register", "--init", "5"], read).status, 0);
}

#[test]
fn an_empty_history_is_unknown() {
    let empty = call(&["judge", "-", "--model", "register"], b"");
    assert_eq!(empty.status, 2);
    assert!(empty.out.contains("there was nothing to check"), "{}", empty.out);
}

#[test]
fn a_parse_error_reports_its_line() {
    let error_for = |input: &[u8]| {
        let output = call(&["judge", "-", "--model", "register"], input);
        assert_eq!((output.status, output.out.as_str()), (3, ""));
        output.err
    };
    expect![[r#"
        bivalent: standard input:3:1: process 1 completes read without having invoked it
    "#]]
    .assert_eq(&error_for(b"0 :invoke :write 1\n0 :ok :write 1\n1 :ok :read 1\n"));
    expect![[r#"
        bivalent: standard input:2:9: expected ':' after "type"
    "#]]
    .assert_eq(&error_for(b"{\"process\": 0,\n \"type\" \"ok\"}"));
    expect![[r#"
        bivalent: standard input: line 2 has an invalid or incomplete UTF-16 or UTF-32 character
    "#]]
    .assert_eq(&error_for(b"\xff\xfe0\0\n\0\0\xd8"));
}

#[test]
fn a_list_of_violated_keys_says_if_it_may_be_incomplete() {
    let output = |ops: [&str; 2]| {
        let history = ops.map(|op| format!("0 :invoke :{op}\n0 :ok :{op}\n")).concat();
        call(&["judge", "-", "--init", "nil"], history.as_bytes()).out
    };
    let stopped = output(["read [:a 1]", "read [:b 1]"]);
    assert!(stopped.contains("2): a\n  The check stopped with 1 key undecided"), "{stopped}");
    let complete = output(["write [:a 1]", "read [:b 1]"]);
    assert!(complete.contains("2): b\n") && !complete.contains("undecided"), "{complete}");
}

#[test]
fn flags_settle_an_unclear_order_key_and_result() {
    let table = b"time_us,process,type,f,register,value\n\
                  5,1,invoke,read,x,\n6,1,ok,read,x,1\n7,1,invoke,read,y,\n8,1,ok,read,y,\n\
                  1,0,invoke,write,x,1\n2,0,ok,write,x,1\n3,0,invoke,cas,x,[2 3]\n4,0,ok,cas,x,-1\n";
    let mut args = vec!["judge", "-"];
    for [flag, value] in [["--order", "times"], ["--key", "register"], ["--refusal", "-1"]] {
        let refused = call(&args, table);
        assert!(refused.status == 3 && refused.err.contains(flag), "{flag}: {}", refused.err);
        args.extend([flag, value]);
    }
    assert_eq!(call(&args, table).status, 0);
}

/// Returns a history in which one process performs the operations in order. Each operation has a
/// function, an argument and a result.
fn history(operations: &[(&str, &str, &str)]) -> String {
    let event =
        |kind, f, value| format!("{{:process 0, :type :{kind}, :f :{f}, :value {value}}}\n");
    let events =
        |&(f, argument, result)| event("invoke", f, argument) + event("ok", f, result).as_str();
    operations.iter().map(events).collect()
}

#[test]
fn flags_choose_between_two_readings_of_a_set_of_nil_and_of_causality() {
    let (add, fresh) = (("add", "1", "1"), ("read", "nil", "[1]"));
    let with_final_read = history(&[add, ("read", "nil, :final? true", "[1], :final? true")]);
    let append = ("txn", "[[:append :x 1]]", "[[:append :x 1]]");
    let read = |list| ("txn", "[[:r :x nil]]", list);
    let misses_own_write = history(&[append, read("[[:r :x []]]"), read("[[:r :x [1]]]")]);
    let stale = history(&[add, ("read", "nil", "[]"), fresh]);
    let lost = history(&[("write", "1", "1"), ("read", "nil", "nil"), ("read", "nil", "1")]);
    for (history, flags, status, verdict) in [
        (&stale, "", 2, "unknown"),
        (&stale, "--model g-set", 0, "holds"),
        (&stale, "--model set", 1, "not-linearizable"),
        (&lost, "--init 0", 2, "unknown"),
        (&lost, "--init 0 --nil-reads check", 1, "not-linearizable"),
        (&lost, "--init 0 --nil-reads skip", 0, "linearizable"),
        (&with_final_read, "", 0, "holds"),
        (&with_final_read, "--model set", 0, "linearizable"),
        (&misses_own_write, "--isolation causal", 1, "violated"),
        (&misses_own_write, "--isolation causal-without-sessions", 0, "holds"),
    ] {
        let args = format!("judge - --json {flags}");
        let output = call(&args.split_whitespace().collect::<Vec<_>>(), history.as_bytes());
        assert_eq!((output.status, &output.json()["verdict"]), (status, &verdict.into()));
        assert_eq!(output.err, "", "{flags}");
    }
}
