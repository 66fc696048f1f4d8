//! The site's header and footer.

use crate::reader::{Reader, strings};
use suite::browser::{BrowserConfig, Screen, Theme, key};
use suite::site;

const MAIN_ENTRIES: [&str; 3] = ["Chapter", "Diagrams", "Your database"];

/// The entries of the menu "Make your own".
const OWN_ENTRIES: [&str; 4] =
    ["Write a protocol", "Write a scenario", "Check your database's history", "Compare two runs"];

/// Returns the texts of the visible elements that match `css`.
pub(crate) fn shown(reader: &Reader, css: &str) -> Vec<String> {
    let script = format!(
        "return [...document.querySelectorAll('{css}')].filter(el => el.checkVisibility()) \
         .map(el => el.textContent.trim())"
    );
    strings(&reader.run(&script, &[]))
}

fn wait_for_menu(reader: &Reader, is_open: bool) {
    let script =
        format!("return document.querySelector('#site-menu').checkVisibility() === {is_open}");
    reader.wait_for(if is_open { "an open menu" } else { "a closed menu" }, &script);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_header_has_four_entries_a_language_switch_and_a_menu_that_closes() {
    let reader = Reader::without_motion("cap/");
    let entries = ".top nav a, .top nav button";
    assert_eq!(
        shown(&reader, entries),
        [&MAIN_ENTRIES[..], &["Make your own", "简体中文", "Share or embed"]].concat()
    );
    assert!(reader.is_shown(".top a[lang] svg"), "the language's name needs a Chinese font");
    let frame_top = "return document.querySelector('.plate').getBoundingClientRect().top + scrollY";
    assert!(reader.number(frame_top) <= 135.0, "the heading is too tall");

    let focused = || reader.run("return document.activeElement.textContent", &[]);
    reader.run("document.querySelector('.top .wide button').focus()", &[]);
    reader.press(key::ENTER);
    reader.press(key::TAB);
    assert_eq!(focused(), OWN_ENTRIES[0]);
    assert_eq!(shown(&reader, "#site-menu a"), OWN_ENTRIES);
    reader.assert_no_errors("with the menu open");
    reader.press(key::ESCAPE);
    wait_for_menu(&reader, false);
    assert_eq!(focused(), "Make your own");

    reader.press(key::ENTER);
    wait_for_menu(&reader, true);
    reader.press_tab(shown(&reader, "#site-menu a").len() + 1, false);
    wait_for_menu(&reader, false);

    reader.press_named("Make your own");
    wait_for_menu(&reader, true);
    reader.drag(&[(5.0, 70.0)]);
    wait_for_menu(&reader, false);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_phone_without_scripts_reaches_every_page_through_the_menu_and_the_footer() {
    let config = BrowserConfig::new(Screen::PHONE, Theme::Light);
    let reader = Reader::blank(&BrowserConfig { scripts: false, ..config });
    reader.open(&format!("{}cap/", site::url()));
    assert_eq!(shown(&reader, ".top nav a, .top nav button"), ["简体中文", "Menu"]);
    reader.click(".top button.narrow");
    wait_for_menu(&reader, true);
    assert_eq!(shown(&reader, "#site-menu a"), [&MAIN_ENTRIES[..], &OWN_ENTRIES].concat());
    assert_eq!(
        shown(&reader, ".foot-page :is(a,button)"),
        ["Guided tours", "Real incidents", "Theorems and sources", "Manual", "Licences"]
    );
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_header_of_a_diagram_fits_a_small_phone() {
    let config = BrowserConfig::new(Screen { width: 320, ..Screen::PHONE }, Theme::Light);
    let reader = Reader::blank(&BrowserConfig { reduced_motion: true, ..config });
    reader.open_page("cap/");
    reader.wait_for_text("#share", "Share or embed");
    let right = "return document.querySelector('.top button.narrow').getBoundingClientRect().right";
    assert!(reader.number(right) <= 320.0);
}
