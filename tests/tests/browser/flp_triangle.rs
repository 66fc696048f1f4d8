//! The `flp-triangle` diagram: dropping assumptions with a click, a drag or a key.

use crate::reader::Reader;
use suite::browser::{Capability, Screen, Theme};

/// Returns a point near the middle of the handle.
fn find_handle(reader: &Reader) -> (f64, f64) {
    let (left, top) = reader.hover_over("Your choice").expect("the handle");
    (left + 8.0, top + 8.0)
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_click_or_a_drag_of_the_handle_drops_an_assumption() {
    let reader = Reader::on_desktop("flp-triangle/?t=0.9");
    reader.wait_for_targets();
    reader.wait_for_verdict("agreement");
    reader.wait_for_metric("messages before the last decision", "Number(value) > 200");

    // The comma selects the box in the picture instead of the switch with the same name.
    reader.press_named("Determinism,");
    reader.wait_for_verdict("all have decided");
    reader.wait_for("the link", "return location.search.includes('det=off')");
    let switch = "return document.querySelector('[id$=-det]').checked === false";
    reader.wait_for("the switch beside the picture", switch);

    // Restore all five properties, then drag the handle to the edge opposite asynchrony.
    reader.press_named("Restore all properties");
    reader.wait_for_verdict("never decided");
    reader.seek(0.9);
    let edge = reader.centre_of("Give up asynchrony");
    reader.drag(&[find_handle(&reader), edge]);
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
    let reader = Reader::new(Screen::PHONE, Theme::Dark, "flp-triangle/?t=0.5");
    reader.wait_for_targets();
    reader.press_named("Safety,");
    reader.wait_for_verdict("given up: no agreement");
    reader.press_named("Restore all properties");
    reader.wait_for_verdict("never decided");
    // The first object in the picture is the safety corner.
    reader.press('1');
    reader.wait_for("the link", "return location.search.includes('safe=off')");
    reader.wait_for_verdict("all have decided");
    reader.assert_no_errors("on a phone");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_swipe_drags_the_handle_only_if_it_starts_on_the_handle() {
    if !Capability::Touch.is_supported() {
        return;
    }
    let reader = Reader::new(Screen::PHONE, Theme::Light, "flp-triangle/?t=0.5");
    reader.wait_for_targets();
    reader.pause();
    let scroll_into_view =
        "document.querySelector('.area').scrollIntoView({ block: 'center' }); return scrollY";
    let scrolled = reader.run(scroll_into_view, &[]);
    let [edge, right, bottom] =
        ["Give up asynchrony", "Asynchrony", "Give up safety"].map(|name| reader.centre_of(name));
    let handle = find_handle(&reader);
    // The swipe starts vertically, which would normally scroll the page.
    reader.swipe(&[handle, (handle.0, handle.1 - 20.0), edge]);
    reader.wait_for("the link", "return location.search.includes('async=off')");
    reader.wait_for_verdict("all have decided");
    assert_eq!(reader.run("return scrollY", &[]), scrolled, "the page stays where it is");

    // A swipe that starts beside the handle is left to the page.
    let beside = (right.0 - 12.0, bottom.1 - 70.0);
    reader.swipe(&[beside, (beside.0, beside.1 - 40.0), (beside.0, beside.1 - 160.0)]);
    assert!(reader.address().contains("async=off"), "nothing was dragged");
    reader.assert_no_errors("after touch input");
}
