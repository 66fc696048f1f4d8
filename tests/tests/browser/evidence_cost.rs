//! The `evidence-cost` diagram: dragging the lifetime to the cheapest value.

use crate::reader::Reader;

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn dragging_the_marker_changes_the_lifetime() {
    let reader = Reader::on_desktop("evidence-cost/?life=1s");
    reader.pause();
    reader.wait_for_metric("cheapest lifetime", "Number(value) > 8 && Number(value) < 12");
    let from = reader.centre_of("Selected lifetime");
    // Two thirds of the way to a lifetime ten times as long.
    reader.drag(&[from, (from.0 + 80.0, from.1), (from.0 + 160.0, from.1)]);
    reader.wait_for("another lifetime", "return /life=[3-9](\\.\\d+)?s/.test(location.search)");
    reader.wait_for_metric("message rate", "Number(value) < 7");
    reader.assert_no_errors("after a drag");
}
