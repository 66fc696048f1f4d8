//! Every page: its content, its layout on each screen, and its fallbacks when a feature is missing.

use crate::reader::strings;
use sampling::cases;
use suite::browser::{Browser, BrowserConfig, Screen, Theme};
use suite::site;

/// Opens each page of the site and hands it to `check`, with its name. The four tests pass different
/// offsets, so that even a sample opens each page on one screen.
fn on_each_page(screen: Screen, theme: Theme, offset: usize, check: impl Fn(&Browser, &str)) {
    let browser = Browser::start(screen, theme);
    for page in cases(site::pages(), offset) {
        browser.open(&format!("{}{page}", site::url()));
        wait_for_figure(&browser);
        check(&browser, if page.is_empty() { "gallery" } else { &page });
        assert_eq!(browser.console_errors(), [""; 0], "console of {page}");
    }
}

/// Waits until the page's figure has been drawn, and has its notes.
fn wait_for_figure(browser: &Browser) {
    let script = "return document.querySelector('canvas')?.width > 0 \
                  && document.querySelector('.alternative') !== null";
    browser.wait_for("a canvas with a picture, and notes", script);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn every_page_is_usable_on_a_light_desktop() {
    on_each_page(Screen::DESKTOP, Theme::Light, 3, |browser, page| {
        assert_has_title(browser, page);
        assert_no_layout_shift(browser, page);
        // The front page has no side panel. `header.rs` checks its first screen.
        if page != "gallery" {
            assert_desktop_first_screen(browser, page);
        }
        assert_fits_and_is_accessible(browser, page);
        if page != "gallery" {
            assert_controls_stay_in_place(browser, page);
        }
        assert_fits_on(browser, page, Screen { width: 3840, height: 2160, ..Screen::DESKTOP });
        browser.set_screen(Screen::DESKTOP);
    });
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn every_page_is_usable_on_a_dark_desktop() {
    on_each_page(Screen::DESKTOP, Theme::Dark, 1, assert_fits_and_is_accessible);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn every_page_is_usable_on_a_light_phone() {
    on_each_page(Screen::PHONE, Theme::Light, 0, |browser, page| {
        assert_phone_first_screen(browser, page);
        assert_fits_and_is_accessible(browser, page);
        assert_fits_on(browser, page, Screen::NARROW);
        browser.set_screen(Screen::PHONE);
    });
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn every_page_is_usable_on_a_dark_phone() {
    on_each_page(Screen::PHONE, Theme::Dark, 2, assert_fits_and_is_accessible);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_large_screen_magnifies_the_picture_with_its_buttons() {
    let font_size = "const canvas = document.querySelector('.area canvas'); \
                     return 13 * canvas.getContext('2d').getTransform().a";
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    let large = Screen { width: 1920, height: 1080, ..Screen::DESKTOP };
    for (screen, sizes) in [(Screen::DESKTOP, 13.0..13.01), (large, 16.0..18.0)] {
        browser.set_screen(screen);
        browser.open(&format!("{}cap/", site::url()));
        browser.wait_for("the picture's buttons", "return document.querySelector('.hits button')");
        let size = browser.number(font_size);
        assert!(sizes.contains(&size), "the smallest label has {size} px");
        // The canvas finds the object that is drawn under the button.
        let point = "const button = document.querySelector('.hits [aria-label^=\"Replica C\"]'); \
                     const { x, y, width, height } = button.getBoundingClientRect(); \
                     const at = { clientX: x + width / 2, clientY: y + height / 2 }; \
                     const options = { ...at, pointerType: 'mouse', bubbles: true }; \
                     document.querySelector('.area canvas').dispatchEvent(new PointerEvent('pointermove', options)); \
                     return document.querySelector('.tip').textContent.includes('Replica C')";
        browser.wait_for("the replica's tooltip", point);
    }
}

/// Returns the visible elements that match `css` and end below the first screen.
fn below_the_first_screen(browser: &Browser, css: &str) -> Vec<String> {
    let script = format!(
        "return [...document.querySelectorAll('{css}')].filter(el => el.checkVisibility() \
         && el.getBoundingClientRect().bottom + scrollY > innerHeight).map(el => el.innerText)"
    );
    strings(&browser.run(&script, &[]))
}

/// The most controls in a figure's first screen: 4 for views, 4 for playback, 6 settings, and 5 more
/// in the side panel.
const CONTROLS_MAX: f64 = 19.0;

/// An untouched page has a large picture, a result, and its whole frame in the first screen.
fn assert_desktop_first_screen(browser: &Browser, page: &str) {
    let result =
        "return /holds|violated|measured/.test(document.querySelector('.headline').dataset.tone)";
    browser.wait_for(&format!("a result in {page}"), result);
    let size = "const { clientWidth, clientHeight } = document.querySelector('.area'); \
                return clientWidth >= 860 && clientHeight >= 450";
    assert_eq!(browser.run(size, &[]), true, "the picture of {page} is too small");
    let parts = ".plate, .headline, .side > .controls .row";
    assert_eq!(below_the_first_screen(browser, parts), [""; 0], "{page}");
    let hidden = "const side = document.querySelector('.side'); \
                  return side.scrollHeight - side.clientHeight";
    assert!(browser.number(hidden) <= 0.0, "the side panel of {page} hides a control");
    // A choice between a few options is one control, and so is a slider with its value.
    let controls = "const css = 'a, button, summary, .row, .track'; \
                    return [...document.querySelector('.plate').querySelectorAll(css)] \
                      .filter(el => el.checkVisibility() && !el.matches('.area *, .row *, .term')).length";
    let count = browser.number(controls);
    assert!(count <= CONTROLS_MAX, "{page} shows {count} controls");
}

/// On a phone, a diagram's picture, caption, Play, result and first control share the first screen.
fn assert_phone_first_screen(browser: &Browser, page: &str) {
    if page != "gallery" {
        let first_row = ".side > .controls .row:nth-child(1 of :not([hidden]))";
        let parts = format!(".area, .caption, .play, .headline, {first_row}");
        assert_eq!(below_the_first_screen(browser, &parts), [""; 0], "{page}");
    }
}

fn assert_has_title(browser: &Browser, page: &str) {
    assert!(!browser.text("h1").is_empty(), "{page} has no heading");
    let title = browser.run("return document.title", &[]);
    assert!(title.as_str().is_some_and(|title| title.contains("Bivalent")), "{page}: {title}");
}

/// The layout did not shift while the page loaded. Only Chromium reports shifts.
fn assert_no_layout_shift(browser: &Browser, page: &str) {
    let shift = browser.number(
        "const seen = new PerformanceObserver(() => {}); seen.observe({ type: 'layout-shift', buffered: true }); \
         return seen.takeRecords().reduce((sum, { value }) => sum + value, 0)",
    );
    assert!(shift < 0.03, "{page}: {shift}");
}

fn assert_fits_and_is_accessible(browser: &Browser, page: &str) {
    assert_fits(browser, page);
    assert_eq!(browser.accessibility_violations(), [""; 0], "{page}");
}

/// No control moves when another has the focus, and each shows its own help.
fn assert_controls_stay_in_place(browser: &Browser, page: &str) {
    browser.wait_for("the help texts", "return document.querySelector('[id$=-help]')?.textContent");
    let script = "for (const el of document.querySelectorAll('.section')) el.open = true; \
             const rows = [...document.querySelectorAll('.row')].filter(el => el.checkVisibility()); \
             const controls = rows.flatMap(row => [...row.querySelectorAll('input,select')]); \
             const places = () => controls.map(el => el.getBoundingClientRect().top + scrollY).join(); \
             document.activeElement.blur(); \
             const before = places(); \
             const moved = []; \
             for (const el of controls) { \
               el.focus({ focusVisible: true, preventScroll: true }); \
               if (places() !== before) moved.push(el.id || el.ariaLabel); \
               const help = document.querySelector('.controls .help'); \
               const about = el.getAttribute('aria-describedby')?.split(' ')[0]; \
               if (about && help.textContent !== document.getElementById(about).textContent) moved.push(`no help: ${about}`); \
               if (about && !el.closest('.row').textContent.toLowerCase().includes(help.dataset.setting.toLowerCase())) \
                 moved.push(`no name: ${about}`); \
               el.blur(); \
             } \
             return moved";
    assert_eq!(strings(&browser.run(script, &[])), [""; 0], "{page}");
}

/// The page also fits after a change to another screen.
fn assert_fits_on(browser: &Browser, page: &str, screen: Screen) {
    browser.set_screen(screen);
    browser.run_async("for (const frame of [1, 2]) await new Promise(requestAnimationFrame)", &[]);
    assert_fits(browser, page);
}

/// Nothing on a page, nor in its notes, is wider than the window.
fn assert_fits(browser: &Browser, page: &str) {
    // The text alternative is a wide table, which must scroll within its own container.
    browser.run("document.querySelector('.alternative').setAttribute('open', '')", &[]);
    browser.wait_for("the text alternative", "return document.querySelector('.alternative td')");
    let overflow = browser.number(
        "const root = document.documentElement; \
         const notes = document.querySelector('.notes') ?? root; \
         const excess = notes.scrollWidth - notes.clientWidth; \
         return Math.max(root.scrollWidth - innerWidth, document.body.scrollWidth - innerWidth, excess)",
    );
    assert!(overflow <= 0.0, "{page} is {overflow} too wide");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn every_kind_of_page_declares_the_content_security_policy() {
    // The server sends the policy too, so a blocked request is reported once for each copy.
    let blocked_twice = "const policies = []; \
         document.addEventListener('securitypolicyviolation', (event) => { \
           if (event.blockedURI.startsWith('http://localhost:9')) \
             policies.push(event.originalPolicy); \
         }); \
         new Image().src = 'http://localhost:9/elsewhere.png'; \
         const deadline = performance.now() + 10000; \
         while (policies.length < 2 && performance.now() < deadline) \
           await new Promise((done) => setTimeout(done, 20)); \
         return policies.filter((policy) => policy.includes(\"script-src 'self'\")).length >= 2";
    // Each page's script labels the theme button, which shows that the policy lets the script run.
    let script_ran =
        "return document.querySelector('.foot-page').textContent.includes('Theme: automatic')";
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    for page in [
        "",
        "cap/?t=1",
        "read/",
        "chapter/",
        "tours/",
        "check/",
        "try/",
        "write/",
        "databases/",
        "compare/",
        "docs/",
        "docs/links/",
    ] {
        browser.open(&format!("{}{page}", site::url()));
        browser.wait_for(&format!("the script of /{page}"), script_ran);
        assert_eq!(browser.run_async(blocked_twice, &[]), true, "/{page}");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_page_reports_that_webassembly_is_unavailable() {
    let config = BrowserConfig::new(Screen::DESKTOP, Theme::Light);
    let browser = Browser::start_with(&BrowserConfig { wasm: false, ..config });
    for page in cases(site::pages(), 3) {
        browser.open(&format!("{}{page}", site::url()));
        browser.wait_for(
            "a message that names WebAssembly",
            "return document.body.innerText.includes('WebAssembly')",
        );
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_page_reports_that_scripts_are_disabled() {
    let config = BrowserConfig::new(Screen::DESKTOP, Theme::Light);
    let browser = Browser::start_with(&BrowserConfig { scripts: false, ..config });
    for page in cases(site::pages(), 3) {
        browser.open(&format!("{}{page}", site::url()));
        let shown = |text: &str| format!("document.body.innerText.includes('{text}')");
        browser.wait_for(&format!("the reason, {page}"), &format!("return {}", shown("scripts")));
        let is_not_loading = format!("return !{}", shown("Loading the figure"));
        browser.wait_for(&format!("no loading message, {page}"), &is_not_loading);
    }
}
