//! `bivalent try`.

use crate::call::call;

#[test]
fn each_outcome_has_its_exit_status() {
    let solution = lessons::challenges::CHALLENGES[4].solution.as_deref().expect("a solution");
    let cases = [
        (solution, "120s", 0, "won"),
        ("fn on_propose(value) { decide(value); }", "120s", 1, "lost"),
        (solution, "0s", 2, "unknown"),
        ("\nfn on_propose(value) { loop { } }", "120s", 3, "invalid"),
    ];
    for (script, timeout, status, outcome) in cases {
        let output =
            call(&["try", "rounds", "-", "--json", "--timeout", timeout], script.as_bytes());
        assert_eq!(
            (output.status, &output.json()["status"]),
            (status, &outcome.into()),
            "{script}"
        );
    }
}

#[test]
fn a_defeat_lists_its_steps_and_a_link() {
    let out = call(&["try", "flp", "-"], b"\xef\xbb\xbffn on_propose(v) {\r\n decide(v); }").out;
    assert!(out.contains("Violated: Nodes agree\n   1  Node A proposes"), "{out}");
    assert!(out.contains("Line 2 makes B decide") && out.contains("Replay: try/#v=1&"), "{out}");
}
