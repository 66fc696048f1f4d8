//! Model-checks replicated stores and a broadcast: every order of message delivery for a few
//! requests.

use machine::Progress;

/// Returns the number of states and the names of the violated properties.
fn explore(spec: &str) -> (u32, String) {
    let mut exploration = checked_models::start(spec, 5_000_000).expect("a model");
    while exploration.work(1 << 16) == Progress::Working {}
    let report = exploration.report();
    assert!(!report.is_incomplete, "{spec}: stopped after {} states", report.states);
    let violated = report.violations.iter().map(|violation| violation.property.as_str());
    (report.states, violated.collect::<Vec<_>>().join(", "))
}

/// Asserts that all properties hold, and that the model has exactly `states` states.
fn assert_safe(spec: &str, states: u32) {
    assert_eq!(explore(spec), (states, String::new()), "{spec}");
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_record_never_has_two_masters_nor_two_timelines() {
    assert_safe("timeline writes=2", 20_359);
    assert_safe("timeline trouble=crash", 403_095);
    assert_safe("timeline trouble=loss", 247_619);
}

/// The model covers every message that the sender can forge, in every order.
#[test]
#[ignore = "slow: cargo xtask test --full"]
fn a_byzantine_senders_broadcast_is_delivered_by_all_or_none() {
    assert_safe("broadcast f=0", 40_315);
    assert_safe("broadcast", 109_490);
    // With two Byzantine nodes, a violation is among the first million of four million states.
    let mut exploration = checked_models::start("broadcast f=2", 1_000_000).expect("a model");
    while exploration.work(1 << 16) == Progress::Working {}
    assert_eq!(exploration.report().violations[0].property, "agreement");
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn each_level_keeps_its_guarantee_and_violates_a_stronger_one() {
    let violates = |level: &str, guarantee: &str| {
        explore(&format!("levels level={level} asks={guarantee}")).1 == guarantee.replace('-', " ")
    };
    assert!(violates("eventual", "read-your-writes"));
    assert!(!violates("read-your-writes", "read-your-writes"));
    assert!(violates("causal", "linearizable"));
    assert!(!violates("causal", "causal"));
    assert!(violates("primary", "linearizable"), "the primary may have been deposed");
    // This search is large, so only the full run makes it.
    if sampling::all_seeds() {
        assert_safe("levels level=read-index", 1_841_140);
    }
}

#[test]
fn transactions_are_serializable_and_atomic() {
    assert_safe("txn do=writes", 12_860);
    assert_safe("txn do=reads", 10_702);
    assert_safe("txn do=snapshot", 599);
    assert_safe("txn do=skew", 12_860);
    assert_safe("txn do=crash", 12_273);
}
