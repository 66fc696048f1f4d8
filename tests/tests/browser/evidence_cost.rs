//! The `evidence-cost` diagram: dragging the lifetime to the cheapest value.

use crate::reader::Reader;

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn evidence_is_dragged_to_another_lifetime() {
    let reader = Reader::at_a_desk("evidence-cost/?life=1s");
    reader.pauses();
    reader.sees_measured("cheapest lifetime", "Number(value) > 8 && Number(value) < 12");
    let from = reader.place_of("Your choice");
    // Two thirds of the way to a lifetime ten times as long.
    reader.drag(&[from, (from.0 + 80.0, from.1), (from.0 + 160.0, from.1)]);
    reader.wait_for("another lifetime", "return /life=[3-9](\\.\\d+)?s/.test(location.search)");
    reader.sees_measured("message rate", "Number(value) < 7");
    reader.finds_nothing_wrong("after a drag");
}
