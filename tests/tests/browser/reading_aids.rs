//! A page with figures serves a reader who pauses, searches, prints or forces colours.

use crate::host_page::{SAVE_DATA, eval_on_figure, open_in_column, wait_until_true};
use serde_json::json;
use suite::browser::{Capability, Screen};
use suite::site;
use xtask::engine::Engine;

/// A store with two replicas, a writer and a reader, whose outcome is at 1.2 s.
const RUN: &str =
    "cap?nodes=2&stored=on&clients=2&pace=manual&part=none&r=1&w=1&ev=ic1-1@1,ic2-0@1.1&t=1.2";

fn element(attributes: &str, children: &str) -> String {
    format!("<bivalent-figure src='{RUN}' {attributes}>{children}</bivalent-figure>")
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn one_button_pauses_every_loop_of_a_page() {
    let page = [
        element("repeat transport=none", ""),
        element("id=near bare repeat", ""),
        format!("<p style='height:4000px'>Prose</p>{SAVE_DATA}"),
        element("id=far bare repeat", ""),
    ];
    let browser = open_in_column(Screen::DESKTOP, &page.concat());
    wait_until_true(&browser, "figure.figure?.playing && near.figure?.playing && !far.figure");
    wait_until_true(&browser, "shown('.play').length && shown('.bar>*').length === 1");
    eval_on_figure(&browser, "inside('.play').click()");
    wait_until_true(
        &browser,
        "!figure.figure.playing && !near.figure.playing && seconds(near) === 1.2",
    );
    browser.run("far.scrollIntoView()", &[]);
    wait_until_true(
        &browser,
        "far.figure && !far.figure.working && !far.figure.playing && seconds(far) === 1.2",
    );

    // A figure that the page's script has paused stays paused.
    eval_on_figure(&browser, "(await near.pause(), far.figure.transport.play.click())");
    wait_until_true(
        &browser,
        "far.figure.playing && figure.figure.playing && !near.figure.playing",
    );
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_figure_prints_its_supplied_image_until_it_is_changed() {
    if !Capability::PrintMedia.is_supported() {
        return;
    }
    let image = format!("<img slot=poster alt=Poster src={}cap/poster.svg>", site::url());
    let browser = open_in_column(Screen::DESKTOP, &element("bare repeat", &image));
    wait_until_true(
        &browser,
        "figure.firstChild.naturalWidth && !figure.firstChild.checkVisibility()",
    );
    browser.emulate_print();
    let print = "(dispatchEvent(new Event('beforeprint')), \
                 [figure.firstChild, inside('canvas')].map(el => el.checkVisibility()))";
    assert_eq!(eval_on_figure(&browser, print), json!([true, false]));
    eval_on_figure(&browser, "void figure.figure.set('lat', '200ms')");
    assert_eq!(eval_on_figure(&browser, print), json!([false, true]));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_phrase_with_a_circled_value_can_be_found() {
    let prose = "<p>The reader gets <a href=fig:value:2 title=new>2</a> from B.</p>";
    let browser = open_in_column(Screen::DESKTOP, &format!("{prose}{}", element("bare", "")));
    wait_until_true(&browser, "document.querySelector('[data-look=new]')");
    assert_eq!(browser.run("return find('reader gets 2 from')", &[]), true);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn under_forced_colours_a_picture_has_the_background_of_its_theme() {
    if Engine::selected() != Engine::Chromium {
        return;
    }
    let browser = open_in_column(Screen::DESKTOP, &element("bare theme=light", ""));
    let features = [("forced-colors", "active"), ("prefers-color-scheme", "dark")]
        .map(|(name, value)| json!({ "name": name, "value": value }));
    browser.devtools("Emulation.setEmulatedMedia", &json!({ "features": features }));
    wait_until_true(
        &browser,
        "getComputedStyle(shown('canvas')[0]).backgroundColor === 'rgb(255, 255, 255)'",
    );
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn under_automatic_dark_mode_a_light_picture_keeps_a_light_background() {
    if Engine::selected() != Engine::Chromium {
        return;
    }
    let page = format!("<style>body {{ background: #fffff0 }}</style>{}", element("bare", ""));
    let browser = open_in_column(Screen::DESKTOP, &page);
    let ground = "getComputedStyle(shown('.root')[0]).backgroundColor";
    wait_until_true(&browser, &format!("{ground} === 'rgba(0, 0, 0, 0)'"));
    let features = [json!({ "name": "prefers-color-scheme", "value": "dark" })];
    browser.devtools("Emulation.setAutoDarkModeOverride", &json!({ "enabled": true }));
    browser.devtools("Emulation.setEmulatedMedia", &json!({ "features": features }));
    // The system colour `canvas` is white only where the browser does not darken.
    let is_exempt = |parent: &str| {
        format!(
            "(probe => ({parent}.append(probe), probe.style.background = 'canvas', \
             getComputedStyle(probe).backgroundColor === 'rgb(255, 255, 255)'))(document.createElement('i'))"
        )
    };
    wait_until_true(&browser, &format!("{ground} === 'rgb(255, 255, 240)'"));
    wait_until_true(&browser, &is_exempt("shown('.root')[0]"));

    browser.open(&format!("{}docs/", site::url()));
    browser.run("document.documentElement.dataset.theme = 'light'", &[]);
    browser.wait_for("a light page", &format!("return {}", is_exempt("document.body")));
}
