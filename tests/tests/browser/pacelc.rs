//! The `pacelc` diagram: each store refuses or answers requests during a partition.

use crate::reader::{Reader, strings};

/// Returns the percentages of a store's requests that were refused and that were stale on the
/// minority side of the partition.
fn cut_off(reader: &Reader, store: &str) -> (f64, f64) {
    let told = reader.wait_for(
        store,
        &format!(
            "const el = document.querySelector(\".hits button[aria-label^='{store}:']\"); \
             const told = el?.ariaLabel.match(/minority side ([\\d.]+) % refused, ([\\d.]+) % stale/); \
             return told && [told[1], told[2]]"
        ),
    );
    let shares: Vec<f64> =
        strings(&told).iter().map(|share| share.parse().expect("a share")).collect();
    (shares[0], shares[1])
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn the_ocean_is_cut_and_a_store_refuses_or_answers_wrongly() {
    let reader = Reader::at_a_desk("pacelc/?store=log&view=costs");
    let (refused, stale) = cut_off(&reader, "leader and majority");
    assert!(refused > 50.0 && stale == 0.0, "{refused} % refused, {stale} % stale");
    let (refused, stale) = cut_off(&reader, "one replica, wall clock");
    assert!(refused == 0.0 && stale > 0.0, "{refused} % refused, {stale} % stale");

    // The selected store behaves in the same way in the main run.
    reader.goes_to(8.0);
    reader.sees_verdict("behaved as PC/EC");
    reader.sees_verdict("linearizable");
    reader.press_named("one replica, wall clock:");
    reader.wait_for("it in the link", "return location.search.includes('p=available&e=fast')");
    reader.goes_to(12.0);
    reader.sees_verdict("behaved as PA/EL");
    reader.sees_verdict("not linearizable");
    reader.finds_nothing_wrong("after the cut");
}
