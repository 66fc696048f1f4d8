//! "Why?": the causal past of a verdict or an event, opened by a menu, a key or a link.

use crate::reader::Reader;

const PROOF: &str = "cap/?mode=ap&pace=manual&clients=2&part=none&sync=0&lat=20ms&len=3s\
                     &ev=ic1-1@0.45,pCD@0.8,ic1-1@1,ic2-0@1.6&t=2";

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_verdict_is_traced_to_its_cause_and_the_link_reopens_the_causes() {
    let reader = Reader::on_desktop(PROOF);
    reader.wait_for_text(".try", "task");
    reader.press('W');
    reader.wait_for_text(".causes", "An operation of c2 ends");
    reader.press_named("Show the cause");
    reader.wait_for_text(".causes", "c2 receives a message from");
    reader.assert_no_errors("a causal past");
    reader.wait_for("its link", "return location.search.includes('why=verdict:linearizable@2')");
    reader.reload();
    reader.wait_for_text(".causes", "An operation of c2 ends");
    // The causes are shown among the messages, and the replicas are in the main picture.
    reader.press_named("Cluster");
    assert_eq!(reader.count(".causes"), 1, "another view keeps the answer");
    reader.choose_from_menu("Replica A", "Crash A");
    assert_eq!(reader.count(".causes"), 0, "the past of another run is shown");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn an_unknown_target_is_reported_and_a_replica_menu_shows_causes() {
    let reader = Reader::on_desktop(&format!("{PROOF}&why=o:99@2"));
    reader.wait_for_text(".causes", "no event for o:99");
    reader.press_named("Cluster");
    reader.choose_from_menu("Replica A", "Show the causes");
    reader.wait_for_text(".causes", "earlier events");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn packets_and_deliveries_have_causes_too() {
    for (page, cause) in [("hol/?t=1", "TCP."), ("bivalence/?t=9", "sends a message to p")] {
        let reader = Reader::on_desktop(page);
        reader.wait_for_text(".try", "task");
        reader.press('W');
        reader.wait_for_text(".causes", "earlier events");
        reader.press_named("Show the cause");
        reader.wait_for_text(".causes", "2 of");
        reader.wait_for_text(".causes p", cause);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn the_answer_links_to_the_run_without_the_responsible_fault() {
    let reader = Reader::on_desktop(
        "quorums/?thrifty=on&clients=2&pace=manual&ev=ic2-1@0.4,xC@0.8,wC@0.9,ic1-0@1&t=2",
    );
    reader.wait_for_text(".headline", "Not linearizable");
    reader.click(".headline .link");
    reader.wait_for_text(".removals a", "Without C's disk loss: Reads see completed writes.");
    reader.assert_no_errors("the test of the faults");
    reader.click(".removals a");
    reader.wait_for_text(".headline", "Reads see completed writes");
}
