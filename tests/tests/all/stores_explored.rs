//! Model-checks replicated stores and a broadcast: every order of message delivery for a few
//! requests.

use machine::Progress;

/// How many configurations there are, and which properties fall in one of them.
fn explore(spec: &str) -> (u32, String) {
    let mut exploration = models::start(spec, 5_000_000).expect("a model");
    while exploration.work(1 << 16) == Progress::Working {}
    let report = exploration.report();
    assert!(!report.is_cut, "{spec}: cut after {} states", report.states);
    let fallen = report.violations.iter().map(|violation| violation.property.as_str());
    (report.states, fallen.collect::<Vec<_>>().join(", "))
}

/// That all properties hold, in so many configurations.
fn holds(spec: &str, states: u32) {
    assert_eq!(explore(spec), (states, String::new()), "{spec}");
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_record_never_has_two_masters_nor_two_timelines() {
    holds("timeline writes=2", 20_359);
    holds("timeline trouble=crash", 403_095);
    holds("timeline trouble=loss", 247_619);
}

/// Whatever a sender says, and in whatever order.
#[test]
#[ignore = "slow: cargo xtask test"]
fn a_broadcast_by_a_liar_is_delivered_by_all_or_nobody() {
    holds("broadcast f=0", 40_315);
    holds("broadcast", 109_490);
    // One liar too many, among the first million of four.
    let mut exploration = models::start("broadcast f=2", 1_000_000).expect("a model");
    while exploration.work(1 << 16) == Progress::Working {}
    assert_eq!(exploration.report().violations[0].property, "agreement");
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn each_level_keeps_its_promise_and_breaks_the_next() {
    let falls = |level: &str, promise: &str| {
        explore(&format!("levels level={level} asks={promise}")).1 == promise.replace('-', " ")
    };
    assert!(falls("eventual", "read-your-writes"));
    assert!(!falls("read-your-writes", "read-your-writes"));
    assert!(falls("causal", "linearizable"));
    assert!(!falls("causal", "causal"));
    assert!(falls("primary", "linearizable"), "it may have been deposed");
    holds("levels level=read-index", 1_841_140);
}

#[test]
fn transactions_are_serializable_and_end_everywhere_alike() {
    holds("txn do=writes", 12_860);
    holds("txn do=reads", 10_702);
    holds("txn do=snapshot", 599);
    holds("txn do=skew", 12_860);
    holds("txn do=crash", 12_273);
}
