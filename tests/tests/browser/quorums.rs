//! The `quorums` diagram: choosing a quorum system, and seeing its trade-offs.

use crate::reader::Reader;

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_counterexample_opens_and_custom_quorums_are_checked_for_overlap() {
    let reader = Reader::on_desktop("quorums/?n=5");
    reader.pause();
    reader.wait_for_verdict("read and write quorums overlap");
    reader.seek(4.0);
    reader.wait_for_verdict("linearizable");

    // The button searches for a counterexample and opens it.
    reader.press_named("Show a read that goes back in time");
    reader.seek(1.0);
    reader.wait_for_verdict("not linearizable");
    reader.press_named("If needed");
    reader.seek(1.0);
    reader.wait_for_verdict("linearizable");

    // Enter custom quorums, first with an unknown replica and then correctly.
    reader.fill_paste_box("A*B + Z");
    reader.wait_for_text(".samples .error", "Z is not a replica");
    reader.fill_paste_box("A*B + C*D\nA*B + C*D");
    reader.wait_for_text(".preview table", "A * B + C * D");
    reader.apply_paste_box();
    reader.wait_for_verdict("a read can miss a write");
    reader.assert_no_errors("with custom quorums");
}
