//! A browser that lacks the features of the figures gets the static pictures and a plain message.

use crate::host_page::serve_host_page;
use suite::browser::{Browser, Screen, Theme};
use suite::site;
use xtask::engine::Engine;

/// Removes the features that Safari 16.3 lacks and that the scripts test for.
const OLD_BROWSER: &str = "delete HTMLElement.prototype.showPopover; \
                           delete ShadowRoot.prototype.adoptedStyleSheets; \
                           delete Document.prototype.adoptedStyleSheets";

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn an_old_browser_shows_the_static_picture_and_names_the_supported_browsers() {
    // Only Chromium can run a script before the page's own.
    if Engine::selected() != Engine::Chromium {
        return;
    }
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    browser.before_each_page(OLD_BROWSER);
    let embed = serve_host_page("", "<bivalent-figure src=cap></bivalent-figure>");
    let cases = [
        (format!("{}cap/", site::url()), "document.querySelector('#figure')"),
        (format!("{}read/", site::url()), "document.querySelector('main')"),
        (embed, "document.querySelector('bivalent-figure').shadowRoot"),
    ];
    for (address, container) in cases {
        browser.open(&address);
        let script = format!(
            "const place = {container}, image = place.querySelector('img');
             document.querySelector('bivalent-figure')?.scrollIntoView();
             return image.naturalWidth > 0 && image.checkVisibility() && !place.querySelector('canvas')
                 && /too old.*Safari 17, Chrome 120, Firefox 126/.test(place.textContent)"
        );
        browser.wait_for(&format!("the picture and the message at {address}"), &script);
    }
}
