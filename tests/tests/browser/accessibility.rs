//! The checks that axe-core cannot make: no keyboard trap, a keyboard route to every menu, and alt
//! text that describes the moment.

use crate::host_page::{open_host_page, wait_until_true};
use crate::reader::Reader;
use sampling::cases;
use serde_json::json;
use suite::browser::{BrowserConfig, Screen, Theme, key};
use suite::site;

/// The number of presses of Tab between two looks at the focus.
const BATCH: usize = 10;

/// The pages with hundreds of tab stops, which are sampled as the diagrams are.
const LONG_PAGES: [&str; 2] = ["read/", "chapter/"];

/// Every other kind of page, with a selector for its last part to load.
const PAGES: [(&str, &str); 13] = [
    ("", ".front .hits button"),
    ("incidents/", "h1"),
    ("incidents/kafka-2013/", ".narrated"),
    ("try/", "#starts option"),
    ("write/", "#picture[aria-busy=false]"),
    ("databases/", "#actions button"),
    ("check/", ".findings section"),
    ("compare/?a=cap?w=3&b=cap?w=1", ".differs td"),
    ("tours/", "h1"),
    ("tours/#hang", "#hang details"),
    ("docs/", "h1"),
    ("docs/links/", "h1"),
    ("cap/?embed", "canvas"),
];

/// The panels that an address opens, each with a selector for its last part to load. That
/// selector starts with the panel's own.
const PANELS: [(&str, &str); 6] = [
    ("cap/#editor", ".editor"),
    ("cap/#sweep", ".sweep option[value=lat]"),
    ("cap/#shrink", ".below.shrink"),
    ("flp-triangle/#explore", ".below.explore option"),
    ("cap/?v=1&t=3&why=verdict:linearizable@3", ".causes"),
    ("cap/#present", ".presented"),
];

impl Reader {
    fn still(screen: Screen) -> Self {
        let config = BrowserConfig::new(screen, Theme::Light);
        Self::blank(&BrowserConfig { reduced_motion: true, ..config })
    }

    /// Opens a page, and waits for an element in it or in one of its figures.
    fn open_until(&self, page: &str, css: &str) {
        // A change of the fragment alone would not load the page again.
        self.open("about:blank");
        self.open(&format!("{}{page}", site::url()));
        let script = format!(
            "const roots = [...document.querySelectorAll('bivalent-figure')].map(it => it.shadowRoot); \
             return [document, ...roots].some(root => root?.querySelector({css:?}))"
        );
        self.wait_for(&format!("{css} in /{page}"), &script);
    }

    /// Asserts that Tab leads from the start of the element `css` to its end, and Shift+Tab back.
    fn assert_no_trap(&self, name: &str, css: &str) {
        for backward in [false, true] {
            self.run(include_str!("tab-order.js"), &[json!(css), json!(backward)]);
            let mut stops = json!(0);
            let state = loop {
                self.press_tab(BATCH, backward);
                let state = self.run("return tabOrder.state()", &[]);
                if state["isDone"] == true {
                    break state;
                }
                assert_ne!(state["stops"], stops, "{name}, backward: {backward}: trapped: {state}");
                stops = state["stops"].clone();
            };
            assert!(state["stops"].as_u64() > Some(1), "{name} has no tab stop");
            assert_eq!(state["invisible"], json!([]), "{name}");
        }
        let clean_up = "tabOrder.listeners.abort(); \
                        for (const el of document.querySelectorAll('.tab-end')) el.remove()";
        self.run(clean_up, &[]);
    }

    fn wait_for_alt_text(&self, text: &str) {
        let script =
            format!("return document.querySelector('canvas').ariaLabel.includes({text:?})");
        self.wait_with_context("canvas", &format!("the alt text {text}"), &script);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn no_kind_of_page_traps_the_keyboard() {
    let reader = Reader::still(Screen::DESKTOP);
    for (page, last_to_load) in PAGES {
        reader.open_until(page, last_to_load);
        reader.assert_no_trap(page, "body");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn no_diagram_or_long_page_traps_the_keyboard() {
    let reader = Reader::still(Screen::DESKTOP);
    for entry in cases(suite::runs::selected(), 1) {
        reader.open_until(&format!("{}/", entry.id), ".alternative");
        reader.assert_no_trap(entry.id, "body");
    }
    for page in cases(LONG_PAGES, 0) {
        reader.open_until(page, "h1");
        reader.assert_no_trap(page, "body");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn no_panel_or_dialog_traps_the_keyboard() {
    let reader = Reader::still(Screen::DESKTOP);
    for (page, css) in PANELS {
        reader.open_until(page, css);
        if css == ".editor" {
            reader.press_named("Add this moment");
        }
        reader.assert_no_trap(page, css.split(' ').next().unwrap_or(css));
    }
    reader.open_until("cap/", ".alternative");
    for name in ["Share", "Glossary", "Legend and keyboard shortcuts"] {
        reader.press_named(name);
        reader.wait_for(name, "return document.querySelector('dialog[open]') !== null");
        reader.assert_no_trap(name, "dialog[open]");
        reader.press(key::ESCAPE);
        reader.wait_for("no dialog", "return !document.querySelector('dialog')");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_keyboard_drops_a_message_in_flight_in_each_view() {
    let reader = Reader::still(Screen::DESKTOP);
    for view in ["cluster", "lanes"] {
        reader.open_run(&format!("cap/?mode=cp&t=0.21&view={view}"));
        reader.wait_for_alt_text("The cluster at 0.21 s");
        reader.wait_until("the list's button", || reader.count(".objects:not([hidden])") == 1);
        if view == "cluster" {
            reader.wait_until("replicas with menus", || reader.count(".hits [aria-haspopup]") >= 5);
        }
        reader.run("document.querySelector('.area .objects').focus()", &[]);
        reader.press(key::ENTER);
        reader.wait_for_text(".menu :focus", "due");
        reader.press(key::ENTER);
        reader.wait_for_text(".menu", "Drop");
        let is_on_drop = || reader.text(".menu :focus").starts_with("Drop");
        for _ in (0..reader.count(".menu button")).take_while(|_| !is_on_drop()) {
            reader.press(key::DOWN);
        }
        reader.press(key::ENTER);
        reader.wait_until("the intervention", || reader.interventions().len() == 1);
        assert!(reader.interventions()[0].contains("drop"), "{:?}", reader.interventions());
        assert_eq!(reader.run("return document.activeElement.className", &[]), "objects");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn an_authors_alt_text_applies_to_its_own_moment() {
    let browser = open_host_page(
        "<bivalent-figure src='cap?n=3&t=1' alt='Three servers'></bivalent-figure>\
         <bivalent-figure src='cap?n=3'><ol slot=steps>\
         <li data-t=1s data-alt='The first step'>One.</li></ol></bivalent-figure>",
    );
    wait_until_true(&browser, "shown('canvas')[0]?.ariaLabel === 'Three servers'");
    browser.run("document.querySelector('bivalent-figure').seek(2)", &[]);
    wait_until_true(&browser, "shown('canvas')[0].ariaLabel.startsWith('The cluster at 2 s.')");
    browser.run("document.querySelector('bivalent-figure').remove()", &[]);
    wait_until_true(&browser, "shown('canvas')[0]?.ariaLabel === 'The first step'");
}
