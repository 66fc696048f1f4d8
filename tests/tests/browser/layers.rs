//! The `layers` diagram: changing the assumptions, and opening the run of a theorem.

use crate::reader::Reader;
use suite::browser::{Screen, Theme, key};

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn dropping_an_assumption_disables_its_theorem_and_an_example_opens_its_diagram() {
    let reader = Reader::without_motion("layers/?view=map");
    reader.wait_for_verdict("FLP applies");
    // The caption has a glossary term with the same name as this switch.
    reader.click("[data-see='control:async'] input");
    reader.wait_for_verdict("FLP does not apply");
    reader.press_named("speed of light:");
    reader.assert_no_errors("with a disabled theorem");
    reader.press_named("All protocols");
    reader.press_named("Dynamo:");
    wait_for_selection(&reader, "dynamo");
    reader.choose_from_menu("Dynamo:", "Run the example");
    reader.wait_for("another diagram", "return !location.pathname.includes('layers')");
    reader.wait_for_figure();
}

fn wait_for_selection(reader: &Reader, id: &str) {
    reader.wait_for(id, &format!("return location.search.includes('at={id}')"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn three_taps_lead_from_a_limit_to_a_running_protocol() {
    let reader = Reader::without_motion("layers/?sign=on&view=map");
    for (name, id) in [("FLP:", "flp"), ("timeouts:", "timeouts"), ("PBFT:", "pbft")] {
        reader.press_named(name);
        wait_for_selection(&reader, id);
    }
    reader.wait_for_verdict("validity");
    reader.press_named("Overview");
    let map_is_gone = "return !document.querySelector('.hits button[aria-label^=\"FLP:\"]')";
    reader.wait_for("the protocol in place of the map", map_is_gone);
    reader.assert_no_errors("with a running protocol");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_search_selects_a_map_item_that_links_to_its_table_row() {
    let reader = Reader::without_motion("layers/?sign=on&view=map");
    reader.wait_for("a search field", "return document.querySelector('[role=searchbox]') !== null");
    reader.type_into("[role=searchbox]", "nakamoto");
    reader.wait_for_text(".acts button", "Go to longest chain");
    reader.press(key::ENTER);
    wait_for_selection(&reader, "chain");
    reader.press_named("Table 9: Bitcoin");
    reader.wait_for("the row", "return document.querySelector(':target')?.id === 'coins-bitcoin'");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_phone_lists_the_map_by_layer() {
    let reader = Reader::new(Screen::PHONE, Theme::Light, "layers/?at=flp&view=map");
    reader.press_named("Protocols:");
    reader.press_named("Raft:");
    wait_for_selection(&reader, "raft");
    reader.assert_no_errors("with the card of a map item");
}
