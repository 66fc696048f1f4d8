//! The `flp-triangle` diagram: dropping assumptions with a click or a key.

use crate::host_page::{open_in_column, wait_for_live_figures};
use crate::reader::Reader;
use suite::browser::{Screen, Theme};

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_click_on_a_corner_or_an_edge_drops_an_assumption() {
    let reader = Reader::on_desktop("flp-triangle/?t=0.9");
    reader.wait_for_targets();
    reader.wait_for_verdict("agreement");
    reader.wait_for_metric("messages before the last decision", "Number(value) > 200");

    // The comma selects the box in the picture instead of the switch with the same name.
    reader.press_named("Safety,");
    reader.wait_for_verdict("all have decided");
    reader.wait_for("the link", "return location.search.includes('safe=off')");
    let switch = "return document.querySelector('[id$=-safe]').checked === false";
    reader.wait_for("the switch beside the picture", switch);

    // Restore all five properties, then choose the edge opposite asynchrony.
    reader.press_named("Restore all properties");
    reader.wait_for_verdict("never decided");
    reader.seek(0.9);
    reader.press_named("Give up asynchrony");
    reader.wait_for("the link", "return location.search.includes('async=off')");
    reader.seek(0.43);
    reader.wait_for_verdict("all have decided");
    reader.assert_no_errors("on the edge");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_manual_crash_lets_the_processes_decide() {
    let reader = Reader::on_desktop("flp-triangle/?t=0.203");
    reader.wait_for_targets();
    reader.wait_for_verdict("never decided");
    reader.choose_from_menu("C proposed 0", "Crash C");
    assert_eq!(reader.interventions(), ["crash C"]);
    reader.seek(0.33);
    reader.wait_for_verdict("all have decided");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_tap_or_a_digit_key_drops_an_assumption_on_a_phone() {
    let reader = Reader::new(Screen::PHONE, Theme::Dark, "flp-triangle/?t=0.5&panes=summary");
    reader.wait_for_targets();
    reader.press_named("Safety,");
    reader.wait_for_verdict("given up: no agreement");
    reader.press_named("Restore all properties");
    reader.wait_for_verdict("never decided");
    // The first object in the picture is the edge that gives up safety.
    reader.press('1');
    reader.wait_for("the link", "return location.search.includes('safe=off')");
    reader.wait_for_verdict("all have decided");
    reader.assert_no_errors("on a phone");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_page_has_one_button_for_each_corner() {
    let reader = Reader::without_motion("flp-triangle/?example=voters");
    reader.wait_for_targets();
    let buttons = |states: &str| {
        let script = format!(
            "return [...document.querySelectorAll('[name$=-give]')]\
               .map(el => el.value + (el.checked ? '*' : '')).join() === '{states}'"
        );
        reader.wait_for(states, &script);
    };
    buttons("live*,safe,async");
    reader.press_named("Give up safety");
    buttons("live,safe*,async");
    reader.open_page("flp-triangle/?give=det");
    buttons("live,safe,async");
    reader.assert_no_errors("with coins");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn an_embedded_menu_names_the_outlined_corner() {
    let figure =
        "<bivalent-figure bare src='flp-triangle?panes=summary' params='give'></bivalent-figure>";
    let browser = open_in_column(Screen::DESKTOP, figure);
    wait_for_live_figures(&browser, 1);
    let menu = "document.querySelector('bivalent-figure').shadowRoot.querySelector('[id$=-give]')";
    let entries =
        format!("return [...{menu}.options].map(it => it.value + (it.selected ? '*' : '')).join()");
    assert_eq!(browser.run(&entries, &[]), "safe,live*,async,det,crash");
}
