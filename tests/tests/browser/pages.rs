//! Every page: what it says, on which screens it stands, and what it does without its means.

use suite::browser::{Browser, Screen, Setting, Theme};
use suite::site;

/// Opens each page of the site and hands it to `check`, with its name.
fn on_each_page(screen: Screen, theme: Theme, check: impl Fn(&Browser, &str)) {
    let browser = Browser::start(screen, theme);
    for page in site::pages() {
        browser.open(&format!("{}{page}", site::url()));
        live(&browser);
        check(&browser, if page.is_empty() { "gallery" } else { &page });
        assert_eq!(browser.console_errors(), [""; 0], "console of {page}");
    }
}

/// Waits until the page's figure has been drawn, and has its notes.
fn live(browser: &Browser) {
    let script = "return document.querySelector('canvas')?.width > 0 \
                  && document.querySelector('.alternative') !== null";
    browser.wait_for("a canvas with a picture, and notes", script);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn every_page_opens_with_a_title_and_a_figure() {
    on_each_page(Screen::DESKTOP, Theme::Light, |browser, page| {
        assert!(!browser.text("h1").is_empty(), "{page} has no heading");
        let title = browser.run("return document.title", &[]);
        assert!(title.as_str().is_some_and(|title| title.contains("Bivalent")), "{page}: {title}");
    });
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn axe_finds_nothing_on_a_desktop() {
    for theme in Theme::ALL {
        on_each_page(Screen::DESKTOP, theme, |browser, page| {
            fits(browser, page);
            assert_eq!(browser.accessibility_violations(), [""; 0], "{page}, {theme:?}");
        });
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn axe_finds_nothing_on_a_phone() {
    for theme in Theme::ALL {
        on_each_page(Screen::PHONE, theme, |browser, page| {
            fits(browser, page);
            assert_eq!(browser.accessibility_violations(), [""; 0], "{page}, {theme:?}");
        });
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn nothing_scrolls_sideways() {
    let wide = Screen { width: 3840, height: 2160, ..Screen::DESKTOP };
    for screen in [Screen::NARROW, wide] {
        on_each_page(screen, Theme::Light, fits);
    }
}

/// Nothing on a page, nor in its notes, is wider than the window.
fn fits(browser: &Browser, page: &str) {
    // The picture in words is a wide table, which scrolls by itself.
    browser.run("document.querySelector('.alternative').setAttribute('open', '')", &[]);
    browser.wait_for("words", "return document.querySelector('.alternative td')");
    let excess = browser.run(
        "const root = document.documentElement; \
         const notes = document.querySelector('.notes') ?? root; \
         const excess = notes.scrollWidth - notes.clientWidth; \
         return Math.max(root.scrollWidth - innerWidth, document.body.scrollWidth - innerWidth, excess)",
        &[],
    );
    assert!(excess.as_i64() <= Some(0), "{page} is {excess} too wide");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_page_has_a_policy_of_its_own_beside_its_hosts() {
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    browser.open(&format!("{}cap/?t=1", site::url()));
    live(&browser);
    // What both refuse is told once for each.
    let refused = "const refused = []; \
         document.addEventListener('securitypolicyviolation', (event) => refused.push(event.originalPolicy)); \
         new Image().src = 'http://localhost:9/elsewhere.png'; \
         while (refused.length < 2) await new Promise(requestAnimationFrame); \
         return refused.every((policy) => policy.includes(\"script-src 'self'\"))";
    assert_eq!(browser.run_async(refused, &[]), true);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_page_without_webassembly_says_so() {
    let setting = Setting::new(Screen::DESKTOP, Theme::Light);
    let browser = Browser::start_in(&Setting { wasm: false, ..setting });
    for page in site::pages() {
        browser.open(&format!("{}{page}", site::url()));
        browser.wait_for(
            "a message that names WebAssembly",
            "return document.body.innerText.includes('WebAssembly')",
        );
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_page_without_scripts_says_so() {
    let setting = Setting::new(Screen::DESKTOP, Theme::Light);
    let browser = Browser::start_in(&Setting { scripts: false, ..setting });
    for page in site::pages() {
        browser.open(&format!("{}{page}", site::url()));
        let shown = |words: &str| format!("document.body.innerText.includes('{words}')");
        browser.wait_for(&format!("the reason, {page}"), &format!("return {}", shown("scripts")));
        let promise = format!("return !{}", shown("is being loaded"));
        browser.wait_for(&format!("no promise of what never comes, {page}"), &promise);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn no_page_jumps_while_it_loads() {
    // Only Chromium tells of shifts.
    let shifted = "const seen = new PerformanceObserver(() => {}); seen.observe({ type: 'layout-shift', buffered: true }); \
                   return seen.takeRecords().reduce((sum, { value }) => sum + value, 0)";
    on_each_page(Screen::DESKTOP, Theme::Light, |browser, page| {
        let shift = browser.run(shifted, &[]);
        assert!(shift.as_f64() < Some(0.03), "{page}: {shift}");
    });
}
