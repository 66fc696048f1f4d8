//! The `guardian` diagram: disabling a mechanism, enabling it, and opening a counterexample.

use crate::reader::Reader;

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn enabling_the_mechanism_fixes_the_run_and_a_counterexample_can_be_opened() {
    let reader = Reader::on_desktop("guardian/?guard=masking&len=1s&seed=1");
    reader.pause();
    reader.seek(1.0);
    reader.wait_for_verdict("not linearizable");
    reader.wait_for_metric(
        "violations that the search found with the mechanism",
        "Number(value) === 0",
    );
    reader.press_named("Use the mechanism");
    reader.seek(1.0);
    reader.wait_for_verdict("linearizable");

    reader.wait_for_metric("requests in the smallest counterexample", "parseInt(value) === 1");
    reader.press_named("Open the smallest counterexample");
    reader.wait_for("the counterexample", "return !location.search.includes('on=on')");
    reader.pause();
    reader.seek(1.0);
    reader.wait_for_verdict("not linearizable");
    assert_eq!(reader.interventions().len(), 1);
    reader.assert_no_errors("with the counterexample");
}
