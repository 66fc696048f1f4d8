//! `bivalent judge` gives a proper result when one of its time limits ends the check.

use crate::call::{bivalent, call};
use expect_test::expect;

#[test]
fn the_budget_covers_parsing() {
    let log = "0 :invoke :read nil\n0 :ok :read nil\n".repeat(200_000);
    let output = call(&["judge", "-", "--budget", "1ms"], log.as_bytes());
    assert_eq!(output.status, 2, "{}", output.err);
    assert!(output.out.starts_with("? unknown\n  The check reached its time"), "{}", output.out);

    let output = call(&["judge", "-", "--budget", "1ms", "--json"], log.as_bytes());
    let report: serde_json::Value = serde_json::from_str(&output.out).expect("JSON");
    assert_eq!((output.status, &report["limit"]), (2, &"time".into()));
    assert_eq!((&report["verdict"], &report["operations"]), (&"unknown".into(), &0.into()));
}

#[test]
fn a_known_verdict_does_not_wait_for_a_minimal_witness() {
    let put = |index: u32| format!("0 :invoke :put {0}\n0 :ok :put {0}\n", index % 2);
    let log = (0..4_000).map(put).collect::<String>() + "0 :invoke :get nil\n0 :ok :get 0\n";
    let output = call(&["judge", "-", "--witness-budget", "1ms"], log.as_bytes());
    assert_eq!(output.status, 1, "{}", output.err);
    assert!(output.out.starts_with("✗ not linearizable\n  4001 operations"), "{}", output.out);
    assert!(output.out.ends_with("Raise --witness-budget to continue.\n"), "{}", output.out);

    let report = call(&["judge", "-", "--witness-budget", "1ms", "--json"], log.as_bytes()).json();
    assert_eq!(report["verdict"], "not-linearizable");
    assert_eq!((&report["minimal"], &report["turned_line"]), (&false.into(), &8_002.into()));
}

#[test]
fn an_exhausted_budget_gives_an_unknown_verdict() {
    let output = bivalent("judge tests/histories/cas-twice.log --model cas-register --budget 0s");
    assert_eq!(output.status, 2);
    expect![[r#"
        ? unknown
          4 operations, 0 steps
          The search reached its time limit of 0 s.
          The model is cas-register.
          4 operations succeeded, 0 failed and 0 had an unknown outcome.
    "#]]
    .assert_eq(&output.out);
}
