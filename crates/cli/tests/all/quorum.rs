//! `bivalent quorum`.

use crate::call::{Output, call};
use serde_json::{Value, json};

/// Returns the exit status, standard output and standard error.
fn quorum(args: &[&str], input: &str) -> (i32, String, String) {
    let Output { status, out, err } = call(&[&["quorum"], args].concat(), input.as_bytes());
    (status, out, err)
}

fn analyse(args: &[&str], input: &str) -> Value {
    let (_, out, errors) = quorum(&[args, &["--json"]].concat(), input);
    serde_json::from_str(&out).unwrap_or_else(|_| panic!("{args:?}: {errors}"))
}

fn is_near(actual: &Value, expected: f64) -> bool {
    actual.as_f64().is_some_and(|actual| (actual / expected - 1.0).abs() < 0.001)
}

#[test]
fn a_majority_of_five_has_the_known_resilience_load_and_availability() {
    let five = analyse(&["majority(a, b, c, d, e)"], "");
    assert_eq!(five["read_quorums"].as_array().map(Vec::len), Some(10));
    assert_eq!(
        (&five["resilience"], &five["nodes"]),
        (&json!(2), &json!(["a", "b", "c", "d", "e"]))
    );
    assert!(is_near(&five["load"], 0.6) && is_near(&five["capacity"], 1.0 / 0.6), "{five}");
    let failure_probability = 1.0 - five["availability"].as_f64().expect("a number");
    assert!(is_near(&json!(failure_probability), 9.851e-6), "{failure_probability}");
    assert_eq!(five.get("latency_ms"), None);
}

#[test]
fn four_nodes_tolerate_no_more_failures_than_three() {
    let (_, out, _) = quorum(&["majority(a, b, c, d)"], "");
    assert!(out.contains("Writes use the read quorums"), "{out}");
    assert_eq!(out.matches("99.941 %").count(), 4, "{out}");
    assert_eq!(analyse(&["majority(a, b, c, d)"], "")["write_resilience"], 1);
}

#[test]
fn both_means_that_reads_and_writes_are_possible() {
    let args = ["a + b", "--writes", "c", "--p", "0.1"];
    let (_, out, _) = quorum(&args, "");
    let words = out.split_whitespace().collect::<Vec<_>>().join(" ");
    let table = "reads writes both 50 % reads failures tolerated 1 0 0 \
                 availability 99.0 % 90 % 89 % 94.5 %";
    assert!(words.contains(table), "{out}");
    assert!(is_near(&analyse(&args, "")["joint_availability"], 0.99 * 0.9));
}

#[test]
fn disjoint_read_quorums_get_the_minimal_write_quorums_that_intersect_them() {
    let rows = analyse(&["a*b + c*d", "--reads", "100%"], "");
    assert_eq!(rows["write_quorums"], json!([["a", "c"], ["b", "c"], ["a", "d"], ["b", "d"]]));
    assert!(is_near(&rows["load"], 0.5), "{rows}");
    let (status, out, _) = quorum(&["a*b + c*d", "--writes", "a*b + c*d"], "");
    assert_eq!(status, 1);
    assert!(out.contains("✗ read quorum {a b} and write quorum {c d} do not intersect"), "{out}");
}

#[test]
fn node_capacities_determine_the_system_capacity() {
    let args = ["2 of (a:100/50, b:100/50, c:400/200)", "--reads", "1"];
    // Each read uses c and one of the others.
    assert!(is_near(&analyse(&args, "")["capacity"], 200.0));
}

#[test]
fn latency_comes_from_the_fastest_quorum() {
    let planet = analyse(&["2 of (iad, dub, sin)", "--from", "dub"], "");
    assert!(is_near(&planet["latency_ms"], 69.0), "{planet}");
    let matrix = ";Paris;Tokyo\nParis;0,5;220,5\nTokyo;220,5;0,4\n";
    let args = ["tokyo + paris", "--matrix", "-", "--from", "Tokyo"];
    let custom = analyse(&args, matrix);
    assert!(
        is_near(&custom["read_latency_ms"], 0.4) && is_near(&custom["write_latency_ms"], 220.5)
    );
}

#[test]
fn only_the_named_regions_of_a_table_need_times() {
    let pairs: String = (1..40).map(|zone| format!("my_client;zone_{zone};{zone},5\n")).collect();
    let args = ["choose(2, [zone_1, zone_20, zone_39])", "--matrix", "-", "--from", "my_client"];
    assert!(is_near(&analyse(&args, &pairs)["latency_ms"], 20.5));
    let (_, _, notes) = quorum(&args, &pairs);
    assert!(
        notes.contains("Read 40 regions and 39 times from a list of pairs. Format: semicolon"),
        "{notes}"
    );
    let (status, _, errors) = quorum(&["zone_1", "--matrix", "-", "--from", "zone_2"], &pairs);
    assert!(
        status == 3 && errors.contains("no round-trip time between zone_2 and zone_1"),
        "{errors}"
    );
}

#[test]
fn very_unequal_capacities_give_complete_strategies_or_an_error() {
    let unequal = analyse(&["majority(a:1e9, b:1, c:1)"], "");
    for kind in ["read_strategy", "write_strategy"] {
        let shares = unequal[kind].as_array().expect("a list").iter().map(|entry| &entry["share"]);
        assert!(is_near(&json!(shares.filter_map(Value::as_f64).sum::<f64>()), 1.0), "{unequal}");
    }
    assert!(is_near(&unequal["capacity"], 2.0));
    assert_eq!(quorum(&["a:1e-320 * b:1e308"], "").0, 3);
}

#[test]
fn an_error_reports_its_cause_and_position() {
    for (args, input, expected) in [
        (&["a * (b + "][..], "", "EXPR, column 10: expected a node or (, found the end"),
        (&["a", "--writes", "b c"], "", "--writes, column 3: expected + or * before \"c\""),
        (&["a:fast"], "", "EXPR, column 1: invalid capacity \"fast\"; expected a form such as a:"),
        (
            &["a", "--p", "2"],
            "",
            "invalid value '2' for '--p <SHARE>': expected a number from 0 to 1",
        ),
        (&["mars", "--from", "dub"], "", "unknown region \"mars\"; expected one of iad, sea, sao"),
        (&["a", "--from", "a", "--matrix", "-"], "x", "standard input: This is not a table"),
        (&["majority(a,b,c,d,e,f,g,h,i,j,k,l,m,n,o,p,q,r,s,t,u)"], "", "more than 25,000 quorums"),
    ] {
        let (status, _, errors) = quorum(args, input);
        assert_eq!(status, 3, "{args:?}");
        assert!(errors.contains(expected), "{args:?}: {errors}");
    }
    let (status, _, errors) = quorum(
        &["a + b", "--from", "a", "--matrix", "-"],
        ",a,b,c\na,,10,fast\nb,10,,20\nc,30,20,\n",
    );
    assert_eq!(status, 0);
    assert!(errors.contains("note: standard input: Row a, column c: \"fast\""), "{errors}");
}

#[test]
fn a_node_can_have_any_name_that_a_table_accepts() {
    for (hosts, may_be_bare) in [
        (["192.0.2.10", "192.0.2.21", "192.0.2.22", "192.0.2.23"], true),
        (["198.51.100.100", "198.51.100.101", "198.51.100.102", "198.51.100.103"], true),
        (["2001:db8::10", "2001:db8::21", "fe80::22", "::1"], true),
        (["0.db.example", "1.db.example", "2.db.example", "3.db.example"], true),
        (["192.0.2.1:7000", "192.0.2.1:7001", "192.0.2.1:7002", "192.0.2.1:7003"], false),
        (["office", "1st floor", "East US (Virginia)", "a+b"], false),
    ] {
        let [client, a, b, c] = hosts;
        let table = format!("{client},{a},14ms\n{client},{b},73ms\n{client},{c},162ms\n");
        for q in ["\"", "'"].into_iter().chain(may_be_bare.then_some("")) {
            let system = format!("majority({q}{a}{q}, {q}{b}{q}, {q}{c}{q})");
            let found = analyse(&[&system, "--matrix", "-", "--from", client], &table);
            assert_eq!((&found["nodes"], &found["latency_ms"]), (&json!([a, b, c]), &json!(73.0)));
        }
    }
    let weighted = analyse(&["3 of (2 192.0.2.1:100, '::1':100/100, 192.0.2.3:100)"], "");
    assert!(weighted["resilience"] == 0 && is_near(&weighted["capacity"], 100.0), "{weighted}");
    let similar = quorum(&["192.0.2.21", "--matrix", "-", "--from", "a"], "a,192.0.22.1,14\n");
    assert!(similar.2.contains("unknown region"), "{similar:?}");
}
