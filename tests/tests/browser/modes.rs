//! The `modes` diagram: when replicas detect a partition, and which responses the clients receive.

use crate::reader::Reader;

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn replicas_that_are_cut_off_work_as_usual_until_their_patience_ends() {
    let reader = Reader::at_a_desk("modes/?wait=1s&part=minority&at=1s&for=2s&len=6s");
    reader.pauses();
    reader.goes_to(1.9);
    reader.sees(".tasks .done", "Have both sides of a cut work as usual for half a second.");
    reader.goes_to(2.9);
    reader.sees_measured("times in a minority", "Number(value) === 2");
    reader.press_named("answer (AP)");
    reader.goes_to(6.0);
    reader.sees(".tasks .done", "Recover from a cut without refusing anybody.");
    reader.finds_nothing_wrong("after a cut");
}
