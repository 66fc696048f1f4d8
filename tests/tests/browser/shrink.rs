//! The panel that finds a minimal counterexample.

use crate::reader::Reader;
use serde_json::json;

const PROOF: &str = "cap/?mode=ap&pace=manual&clients=2&part=none&sync=0&lat=20ms&len=2s\
                     &ev=ic1-1@0.05,pCD@0.4,ic1-1@0.6,ic2-0@1,h@1.6&t=2";

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_cap_proof_shrinks_to_a_partition_a_write_and_a_read() {
    let reader = Reader::on_desktop(PROOF);
    reader.wait_for_verdict("not linearizable");
    reader.press_named("Find a minimal counterexample");
    reader.wait_for("verdicts", "return document.querySelector('.shrink option')");
    reader.set_field("Verdict", "linearizable");
    reader.press_named("Start the search");
    reader.wait_for_text(".shrink .count", "Nothing more can be removed.");
    reader.wait_for_text(".shrink .result", "Interventions: 3 (was 5).");
    reader.press_named("Open the counterexample");
    reader.wait_for("the run", "return location.search.includes('ev=pCD@0.4,ic1-1@0.6,ic2-0@1')");
    assert_eq!(reader.interventions().len(), 3);
    reader.assert_no_errors("with the minimal counterexample");

    // A property that holds has no counterexample, and the panel reports that.
    reader.set_field("Verdict", "available");
    reader.press_named("Start the search");
    reader.wait_for_text(".shrink [role=alert]", "is not violated in this run");
    assert_eq!(
        reader.run("return document.querySelector('.shrink progress').checkVisibility()", &[]),
        json!(false)
    );
}
