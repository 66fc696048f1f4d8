//! `bivalent explore`.

use crate::call::bivalent;

#[test]
fn ben_or_has_a_fair_run_that_never_decides() {
    let result = bivalent("explore ben-or --json");
    assert_eq!(result.status, 1, "a fair run never decides");
    let result = result.json();
    let numbers = ["states", "edges", "depth", "decided", "deadlocks"].map(|key| &result[key]);
    assert_eq!(numbers.map(|number| number.as_u64().expect("a number")), [980, 2514, 12, 282, 0]);
    let valency = serde_json::json!({
        "zero": 570, "one": 194, "bivalent": 216, "undecidable": 0, "unknown": 0
    });
    assert_eq!(result["valency"], valency);
    assert_eq!(result["initial"]["110"], "bivalent");
    assert_eq!(
        result["holds"],
        serde_json::json!(["agreement", "a decision stays possible", "validity"])
    );
    assert_eq!(result["violations"][0]["property"], "every fair run decides");
    assert_eq!(result["violations"][0]["cycle"], 1);
    assert!(result["seconds"].as_f64().expect("a number") >= 0.0);
}

#[test]
fn a_search_that_reaches_its_budget_reports_unknown() {
    let partial = bivalent("explore paxos ballots=2 --budget 1000");
    assert_eq!(partial.status, 2);
    assert!(
        partial.out.contains("? agreement")
            && partial.out.contains("ended at its budget of 1000 states")
    );
    assert!(partial.err.is_empty(), "progress is for terminals: {}", partial.err);
    assert_eq!(bivalent("explore two-phase-commit rms=3").status, 0);
    assert_eq!(bivalent("explore flood-set n=3 f=1 rounds=1 --json").json()["violating"], 6);
}

#[test]
fn an_invalid_model_or_setting_is_explained() {
    let cases = [
        ("explore", "the following required arguments were not provided:\n  <MODEL>"),
        ("explore benor", "unknown model \"benor\": did you mean \"ben-or\"?"),
        (
            "explore ben-or coins=zero",
            "ben-or has no key \"coins\"; expected one of n, f, coin, crash, until",
        ),
        (
            "explore two-phase-commit rms=0",
            "two-phase-commit: invalid value \"0\" for rms; expected 1..9",
        ),
        ("explore ben-or --budget many", "invalid value 'many' for '--budget <N>'"),
    ];
    for (line, message) in cases {
        let output = bivalent(line);
        assert_eq!((output.status, output.out.as_str()), (3, ""), "{line}");
        assert!(output.err.contains(message), "{line}: {}", output.err);
    }
    let listed = bivalent("explore --list").out;
    let models = ["ben-or", "wait-all", "paxos", "two-phase-commit", "flood-set", "dolev-strong"];
    assert!(models.iter().all(|name| listed.lines().any(|line| line == *name)), "{listed}");
}
