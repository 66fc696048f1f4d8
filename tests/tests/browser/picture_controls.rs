//! The controls that a main picture draws: they replace their copies in the side panel.

use crate::host_page::{show_in_column, wait_until_true};
use crate::reader::Reader;
use content::lessons;
use suite::browser::{BrowserConfig, Screen, Theme, key};

const CONTROLS: [(&str, &str); 1] = [("partitions", "kind")];

fn wait_for_element(reader: &Reader, css: &str) {
    reader.wait_for(css, &format!("return document.querySelector({css:?})"));
}

/// Opens a page, and returns the selector of a button in the picture that changes the control.
fn open(reader: &Reader, id: &str, control: &str) -> String {
    reader.open_page(&format!("{id}/"));
    let button = format!(".hits [data-see='control:{control}']:not([aria-pressed=true])");
    wait_for_element(reader, &button);
    button
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_key_and_a_tap_in_the_picture_do_the_same_as_the_folded_copy() {
    for screen in [Screen::DESKTOP, Screen::PHONE] {
        // Without a replay, the playhead stays on the result that the test compares.
        let config = BrowserConfig::new(screen, Theme::Light);
        let reader = Reader::blank(&BrowserConfig { reduced_motion: true, ..config });
        for (id, control) in CONTROLS {
            let button = open(&reader, id, control);
            let copy = format!(
                "document.querySelector('.sections [data-see=\"control:{control}\"] :is(select,input)')"
            );
            let state = format!("return [{copy}.value, {copy}.checked ?? false]");
            let before = reader.run(&state, &[]);
            if screen.touch {
                reader.tap(&button);
            } else {
                reader.run(&format!("document.querySelector({button:?}).focus()"), &[]);
                reader.press(key::SPACE);
            }
            reader.wait_until(id, || reader.run(&state, &[]) != before);
            let moment = "return [document.querySelector('.track input').value, \
                          document.querySelector('.caption .serif').textContent]";
            let shown = || (reader.run_hash(), reader.run(moment, &[]));
            reader.wait_for("the new link", "return location.search");
            let (after, expected) = (reader.run(&state, &[]), shown());
            assert!(screen.touch || reader.count(".hits [data-see]:focus") == 1, "{id}");
            reader.assert_no_errors(id);

            open(&reader, id, control);
            let set = format!(
                "[{copy}.value, {copy}.checked] = arguments[0]; {copy}.dispatchEvent(new Event('change'))"
            );
            reader.run(&set, &[after]);
            reader.wait_until(&format!("{id} at {expected:?}"), || shown() == expected);
        }
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_step_lights_the_pictures_control_and_other_views_and_embeds_have_the_copy() {
    let reader = Reader::blank(&BrowserConfig::new(Screen::DESKTOP, Theme::Light));
    open(&reader, "partitions", "kind");
    reader.press_named("Explain it in");
    let steps = lessons::of("partitions").first_example().opening_and_steps();
    for step in
        steps[1..].iter().take_while(|it| !it.highlight.iter().any(|it| it == "control:kind"))
    {
        reader.wait_for_text(".caption", &step.caption);
        reader.click(".guide-me");
    }
    wait_for_element(&reader, ".hits .lit[data-see='control:kind']");

    open(&reader, "partitions", "kind");
    reader.press_named("Suspicions");
    wait_for_element(&reader, ".side > .controls > [data-see='control:kind']");
    show_in_column(&reader, "<bivalent-figure src=partitions opening controls></bivalent-figure>");
    wait_until_true(&reader, "shown('.side > .controls > [data-see$=kind]').length");
}
