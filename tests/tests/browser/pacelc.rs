//! The `pacelc` diagram: each store refuses or answers requests during a partition.

use crate::reader::{Reader, strings};

/// Returns the percentages of a store's requests that were refused and that were stale on the
/// minority side of the partition.
fn minority_percentages(reader: &Reader, store: &str) -> (f64, f64) {
    let captures = reader.wait_for(
        store,
        &format!(
            "const el = document.querySelector(\".hits button[aria-label^='{store}:']\"); \
             const told = el?.ariaLabel.match(/minority side: ([\\d.]+) % failed, ([\\d.]+) % stale/); \
             return told && [told[1], told[2]]"
        ),
    );
    let percentages: Vec<f64> =
        strings(&captures).iter().map(|text| text.parse().expect("a percentage")).collect();
    (percentages[0], percentages[1])
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_partitioned_store_refuses_requests_or_returns_stale_values() {
    let reader = Reader::without_motion("pacelc/?store=log&view=costs");
    let (refused, stale) = minority_percentages(&reader, "leader and majority");
    assert!(refused > 50.0 && stale == 0.0, "{refused} % refused, {stale} % stale");
    let (refused, stale) = minority_percentages(&reader, "one replica, wall clock");
    assert!(refused == 0.0 && stale > 0.0, "{refused} % refused, {stale} % stale");
    // The table measures other runs, so the result's sentence with its own numbers is hidden.
    reader.wait_for("no second failure rate", "return document.querySelector('.summary.told')");

    // The selected store behaves in the same way in the main run.
    reader.seek(8.0);
    reader.wait_for_verdict("behaved as PC/EC");
    reader.wait_for_verdict("linearizable");
    reader.press_named("one replica, wall clock:");
    reader
        .wait_for("the store in the link", "return location.search.includes('p=available&e=fast')");
    reader.seek(12.0);
    reader.wait_for_verdict("behaved as PA/EL");
    reader.wait_for_verdict("not linearizable");
    reader.assert_no_errors("after the partition");
}
