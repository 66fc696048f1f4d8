//! The chapter's reference page `chapter/`: its layout, its tables and its links to runs.

use sampling::cases;
use serde_json::json;
use suite::browser::{Browser, Screen, Theme};
use suite::site;

/// Opens the page and all its sections.
fn open(screen: Screen, theme: Theme) -> Browser {
    let browser = Browser::start(screen, theme);
    browser.open(&format!("{}chapter/", site::url()));
    browser.run("for (const fold of document.querySelectorAll('.part')) fold.open = true", &[]);
    browser
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_sections_are_folded_until_a_link_or_the_printer_needs_them() {
    let browser = Browser::start(Screen::PHONE, Theme::Light);
    browser.open(&format!("{}chapter/", site::url()));
    assert!(browser.number("return document.documentElement.scrollHeight / innerHeight") < 3.0);
    // The quiz prints its answers at its end, and not in its folds.
    let closed_in_print = "dispatchEvent(new Event('beforeprint')); \
        const closed = document.querySelectorAll('details:not([open], .stop *)').length; \
        dispatchEvent(new Event('afterprint')); return closed";
    assert_eq!(browser.run(closed_in_print, &[]), 0);
    for id in ["results-cap", "systems", "insight-7", "board", "errata", "term-quorum"] {
        browser.run("location.hash = arguments[0]", &[json!(id)]);
        let is_in_view = "const el = document.querySelector(':target'), { top } = el.getBoundingClientRect(); \
                          return el.checkVisibility() && top > -1 && top < innerHeight";
        browser.wait_for(id, is_in_view);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_page_fits_and_is_accessible_on_every_screen() {
    let screens = [Screen::DESKTOP, Screen::PHONE, Screen::NARROW];
    let all = Theme::ALL.into_iter().flat_map(|theme| screens.map(|screen| (screen, theme)));
    for (screen, theme) in cases(all, 2) {
        let browser = open(screen, theme);
        assert_eq!(browser.accessibility_violations(), [""; 0], "{screen:?}, {theme:?}");
        let overflow = "return document.documentElement.scrollWidth - innerWidth";
        assert!(browser.number(overflow) <= 0.0, "{screen:?} scrolls sideways");
        assert_eq!(browser.console_errors(), [""; 0]);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_phone_labels_each_cell_with_its_column_header() {
    let browser = open(Screen::PHONE, Theme::Light);
    // Firefox leaves `attr()` unresolved in a computed style.
    let label = "const cell = document.querySelector('#results-flp td'); \
                 return getComputedStyle(cell, '::before').content \
                   .replace('attr(data-of)', JSON.stringify(cell.dataset.of))";
    assert_eq!(browser.run(label, &[]), json!("\"Statement\""));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_row_leads_to_its_run() {
    let browser = open(Screen::DESKTOP, Theme::Light);
    browser.click("#results-cap .run");
    browser.wait_for("the run", "return document.querySelector('canvas')?.width > 0");
    let address = browser.address();
    assert!(address.contains("/cap/?") && address.contains("mode=cp"), "{address}");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_table_is_sorted_and_a_symptom_leads_to_its_runs_without_a_module() {
    let browser = open(Screen::DESKTOP, Theme::Light);
    let first_row = || browser.text("#results tbody th");
    let [ascending, descending, original] = [(); 3].map(|()| {
        browser.click("#results thead button");
        first_row()
    });
    assert!(
        ascending.to_lowercase() < descending.to_lowercase() && original.contains("FLP"),
        "{ascending}, {descending}"
    );
    browser.click("#guide label");
    browser.click("#guide [name=step-1]");
    assert!(browser.text("#guide .found").contains("Three of five replicas are paused"));
    let modules = "return performance.getEntriesByType('resource').some(({ name }) => name.endsWith('.wasm'))";
    assert_eq!(browser.run(modules, &[]), json!(false));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_duality_and_the_board_open_inline_figures() {
    let browser = open(Screen::DESKTOP, Theme::Light);
    let press =
        |css: &str| browser.run("document.querySelector(arguments[0]).click()", &[json!(css)]);
    press("#duality-availability .both");
    browser.wait_for("a slider", "return document.querySelector('.between input')?.max === '2'");
    press("#board .run");
    let inside = "const el = document.querySelector('#board bivalent-figure'); el.scrollIntoView(); \
                  return el.shadowRoot.querySelector('[aria-label*=\"hears from 2 of 5\"]') != null";
    browser.wait_for("a replica without a majority", inside);
}
