//! The chapter's contents: the present section, the reading times, and the place to resume at.

use crate::chapter_page::open;
use serde_json::json;
use suite::browser::{Browser, BrowserConfig, Capability, Screen, Theme, key};
use suite::site;

const BUTTON: &str = ".contents button";
const IS_OPEN: &str = "document.querySelector('.contents ol').checkVisibility()";

fn wait_for_position(browser: &Browser, position: &str) {
    let shown = "document.querySelector('.contents .position').textContent";
    browser.wait_for(position, &format!("return {shown} === '{position}'"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn one_control_shows_the_section_and_opens_the_contents_at_every_width() {
    for screen in [Screen::DESKTOP, Screen { width: 1000, ..Screen::DESKTOP }, Screen::PHONE] {
        let browser = open(&BrowserConfig::new(screen, Theme::Light));
        browser.click(BUTTON);
        assert_eq!(browser.accessibility_violations_in(".contents"), [""; 0], "{screen:?}");
        browser.click(".contents li:nth-child(7) a");
        wait_for_position(&browser, "7 of 12");
        // The control is in view, and either beside the text or a strip above the heading.
        let layout = format!(
            "const [control, text, heading] = ['.contents', 'article', ':target']
                 .map((css) => document.querySelector(css).getBoundingClientRect());
             const isStrip = control.top === 0 && control.width >= text.width && control.height < 50;
             return [{IS_OPEN}, control.top >= 0 && control.right <= innerWidth,
                 control.left >= text.right || (isStrip && control.bottom <= heading.top)]"
        );
        assert_eq!(browser.run(&layout, &[]), json!([false, true, true]), "{screen:?}");

        let top = browser.number("return scrollY");
        browser.run("document.querySelector(arguments[0]).focus()", &[json!(BUTTON)]);
        browser.press(key::ENTER);
        browser.wait_for("the contents", &format!("return {IS_OPEN}"));
        assert!((browser.number("return scrollY") - top).abs() < 50.0, "the page has scrolled");
        browser.press_tab(2, false);
        browser.press(key::ENTER);
        wait_for_position(&browser, "2 of 12");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_reading_times_add_up_in_every_language_and_are_not_printed() {
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    let read = "return [...document.querySelectorAll('.contents small, .contents p b')]
        .map((it) => Number(/\\d+/.exec(it.textContent)))";
    let [chinese, english] = ["zh-Hans/", ""].map(|folder| {
        browser.open(&format!("{}{folder}read/", site::url()));
        browser.wait_for("the contents", "return !!document.querySelector('.contents p b')");
        serde_json::from_value::<Vec<u32>>(browser.run(read, &[])).expect("minutes")
    });
    assert_eq!(chinese, english);
    let (total, sections) = english.split_last().expect("a total");
    assert_eq!((sections.len(), sections.iter().sum::<u32>()), (12, *total));
    // The README and the manual say "about 90 minutes".
    assert!((85..=95).contains(total), "the main path takes {total} minutes");
    if Capability::PrintMedia.is_supported() {
        browser.emulate_print();
        let is_shown = "return document.querySelector(arguments[0]).checkVisibility()";
        assert_eq!(browser.run(is_shown, &[json!(BUTTON)]), false);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_new_visit_offers_the_last_place_but_does_not_go_there() {
    let browser = open(&BrowserConfig::new(Screen::DESKTOP, Theme::Light));
    // Returns the offered address, and true if the page is at its top.
    let visit = |anchor: &str| {
        browser.open("about:blank");
        browser.open(&format!("{}read/{anchor}", site::url()));
        browser.wait_for_frames();
        let offer = "const link = document.querySelector('.resume a');
            return [link.checkVisibility() ? link.hash : null, scrollY === 0]";
        browser.run(offer, &[])
    };
    browser.run("localStorage.setItem('bivalent-chapter-place', '\"]<junk')", &[]);
    assert_eq!(visit(""), json!([null, true]));
    browser.run("document.getElementById('composing-systems').scrollIntoView()", &[]);
    wait_for_position(&browser, "9 of 12");
    // The first of these visits must not erase the place.
    for _ in 0..2 {
        assert_eq!(visit(""), json!(["#composing-systems", true]));
    }
    browser.click(".resume a");
    wait_for_position(&browser, "9 of 12");
    assert_eq!(visit("#paxos-and-raft"), json!([null, false]));
    wait_for_position(&browser, "5 of 12");
    assert_eq!(browser.console_errors(), [""; 0]);
}
