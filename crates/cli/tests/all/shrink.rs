//! `bivalent shrink`.

use crate::call::bivalent;

#[test]
fn the_minimal_counterexample_is_a_link_that_still_violates_the_verdict() {
    let shrunk = bivalent("shrink cap?example=none&mode=ap&loss=5%&len=20s --verdict linearizable");
    assert_eq!(shrunk.status, 0, "{}", shrunk.err);
    assert!(shrunk.err.contains("Fault types: 1 (was 2)."), "{}", shrunk.err);
    assert_eq!(bivalent(&format!("run {} --verdict linearizable", shrunk.out.trim())).status, 1);
    let no_violation = bivalent("shrink cap?example=none&part=none");
    assert_eq!((no_violation.status, &*no_violation.out), (3, ""));
    assert!(
        no_violation.err.contains("no verdict is violated in this run"),
        "{}",
        no_violation.err
    );
}
