//! The manual: the path through the guide, and its tables on a phone.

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
fn without_scripts_links_lead_through_the_guide() {
    let config = BrowserConfig::new(Screen::DESKTOP, Theme::Light);
    let browser = Browser::start_with(&BrowserConfig { scripts: false, ..config });
    open(&browser, "sharing/");
    for (link, address) in [("[rel=prev]", "making-figures/"), ("[rel=next]", "sharing/")] {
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
    for page in ["diagram-cap/", "model-checking/", "histories/", "compatibility/"] {
        open(&browser, page);
        assert_eq!(browser.run(hidden, &[]), "", "{page}");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_button_copies_a_block() {
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    open(&browser, "fifteen-figures/");
    browser.wait_for("the button", "return Boolean(document.querySelector('.copy button'))");
    // Reading the clipboard once grants the page the permission to use it.
    drop(browser.clipboard());
    // The answer lasts two seconds, which a busy page can spend on loading its figures.
    let record = "const el = document.querySelector('.copy'); \
        new MutationObserver(() => window.answer ??= el.innerText).observe(el, { childList: true, subtree: true })";
    browser.run(record, &[]);
    browser.click(".copy button");
    assert_eq!(browser.wait_for("the answer", "return window.answer"), "Copied");
    assert!(browser.clipboard().starts_with("<script type=\"module\""));
}
