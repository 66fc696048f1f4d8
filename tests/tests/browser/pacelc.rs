//! The `pacelc` diagram: each store refuses or answers requests during a partition.

use crate::reader::{Reader, strings};

/// What the page tells of a store: how many requests were refused on the smaller side of the cut, and how many
/// answers were stale, in percent.
fn cut_off(reader: &Reader, store: &str) -> (f64, f64) {
    let told = reader.wait_for(
        store,
        &format!(
            "const el = document.querySelector(\".hits button[aria-label^='{store}:']\"); \
             const told = el?.ariaLabel.match(/cut ([\\d.]+) % refused, ([\\d.]+) % stale/); \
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
    let reader = Reader::at_a_desk("pacelc/");
    let (refused, stale) = cut_off(&reader, "leader and majority");
    assert!(refused > 50.0 && stale == 0.0, "{refused} % refused, {stale} % stale");
    let (refused, stale) = cut_off(&reader, "the nearest replica");
    assert!(refused == 0.0 && stale > 0.0, "{refused} % refused, {stale} % stale");

    // The one that is shown does so under the reader's eyes.
    reader.goes_to(8.0);
    reader.sees_verdict("behaved as PC/EC");
    reader.sees_verdict("linearizable");
    reader.press_named("the nearest replica:");
    reader.wait_for("it in the link", "return location.search.includes('store=one')");
    reader.goes_to(12.0);
    reader.sees_verdict("behaved as PA/EL");
    reader.sees_verdict("not linearizable");
    reader.finds_nothing_wrong("after the cut");
}
