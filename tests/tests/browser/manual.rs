//! The manual: its earlier addresses, the path through the guide, and its tables on a phone.

use suite::browser::{Browser, BrowserConfig, Screen, Theme};
use suite::site;

/// Returns the address of the open page within the manual, once that page has loaded.
const ADDRESS: &str =
    "return document.readyState === 'complete' && location.href.split('/docs/')[1]";

fn open(browser: &Browser, address: &str) {
    browser.open(&format!("{}docs/{address}", site::url()));
}

fn wait_for_address(browser: &Browser, address: &str) {
    browser.wait_for(address, &format!("{ADDRESS} === '{address}'"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn an_earlier_address_redirects_to_the_new_place() {
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    for (old, new) in [
        ("sweeps/", "command-line/#sweeps"),
        ("lessons/#events", "stories/#events"),
        ("sweeps/#in-the-browser", "command-line/#sweeps-in-the-browser"),
        ("your-data/#unknown", "histories/#unknown"),
        ("corrected-results-earlier/#030", "corrected-results/#030"),
        ("diagrams/#cap", "diagram-cap/"),
        ("getting-started/#from-a-release", "getting-started/#without-rust"),
        // Only the fragment changes here, so the page does not load again.
        ("getting-started/#the-rest-of-the-site", "getting-started/#find-your-way"),
    ] {
        open(&browser, old);
        wait_for_address(&browser, new);
    }
    assert_eq!(browser.console_errors(), [""; 0]);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn without_scripts_links_lead_to_the_new_place_and_through_the_guide() {
    let config = BrowserConfig::new(Screen::DESKTOP, Theme::Light);
    let browser = Browser::start_with(&BrowserConfig { scripts: false, ..config });
    open(&browser, "readers-guide/#ask-about-your-database");
    let notes = "return [...document.querySelectorAll('.moved')] \
        .filter(note => note.offsetHeight).map(note => note.innerText.trim()).join()";
    assert_eq!(browser.run(notes, &[]), "This section has moved to Databases: Use the page.");
    for (link, address) in [
        (".moved:target a", "databases/#use-the-page"),
        ("[rel=prev]", "making-figures/"),
        ("[rel=next]", "databases/"),
    ] {
        browser.click(link);
        wait_for_address(&browser, address);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_phone_shows_every_cell_of_a_table_with_prose() {
    let browser = Browser::start(Screen::PHONE, Theme::Light);
    let hidden = "return [...document.querySelectorAll('td')] \
        .filter(cell => cell.textContent.length > 40 && cell.getBoundingClientRect().right > innerWidth) \
        .map(cell => cell.textContent).join('\\n')";
    for page in ["diagram-cap/", "model-checking/", "histories/", "corrected-results/"] {
        open(&browser, page);
        assert_eq!(browser.run(hidden, &[]), "", "{page}");
    }
}
