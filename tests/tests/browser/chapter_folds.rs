//! The folds of the chapter's page: links into them, their figures, the search and print.

use crate::chapter_page::{assert_folds_have_loaded_nothing, open};
use crate::reader::strings;
use serde_json::json;
use suite::browser::{Browser, BrowserConfig, Capability, Screen, Theme, key};
use suite::site;
use xtask::engine::Engine;

/// A heading in a fold, and a figure in another fold.
const FOLDED: [&str; 2] = ["how-long-a-lease-should-last", "fig-lifecycle"];

const OPEN_COUNT: &str = "return document.querySelectorAll('main details[open]').length";

const HAS_LIVE_FIGURE_NEARBY: &str =
    "return [...document.querySelectorAll('article > div > bivalent-figure')]
        .some((it) => it.figure?.player && it.getBoundingClientRect().top > -2 * innerHeight)";

/// The steps that Chromium takes after Ctrl+P and before it prints: it sends `beforeprint`, fetches
/// the lazy images, and keeps the page running until they arrive. A driver cannot open that dialog,
/// and in some versions, such as 148, `Page.printToPDF` fetches no lazy image of any page.
const PREPARE_AS_PRINT_DIALOG: &str = "dispatchEvent(new Event('beforeprint'));
    const images = [...document.querySelectorAll('img[loading=lazy]')];
    for (const image of images) image.loading = 'eager';
    while (images.some((it) => !it.complete)) await new Promise(requestAnimationFrame);";

fn desktop() -> Browser {
    open(&BrowserConfig::new(Screen::DESKTOP, Theme::Light))
}

/// Checks that an element's fold is open, and that the element is still at the top of the window
/// once the figures around it are live.
fn assert_lands_on(browser: &Browser, id: &str) {
    let is_ready = format!(
        "const isNear = (it) => Math.abs(it.getBoundingClientRect().top) < innerHeight;
         const figures = [...document.querySelectorAll('bivalent-figure')];
         return document.getElementById('{id}').closest('details').open
             && figures.every((it) => !it.checkVisibility() || !isNear(it) || it.figure?.player)"
    );
    browser.wait_for(&format!("the open fold of {id}"), &is_ready);
    browser.wait_for_frames();
    let top = format!("return document.getElementById('{id}').getBoundingClientRect().top");
    let top = browser.number(&top);
    assert!((0.0..=150.0).contains(&top), "{id} is at {top} px");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_link_into_a_fold_opens_it_and_lands_on_its_target() {
    for (screen, [first, second]) in
        [(Screen::DESKTOP, FOLDED), (Screen::PHONE, [FOLDED[1], FOLDED[0]])]
    {
        let browser = Browser::start(screen, Theme::Light);
        browser.open(&format!("{}read/#{first}", site::url()));
        assert_lands_on(&browser, first);
        assert_eq!(browser.run(OPEN_COUNT, &[]), 1);
        browser.run("location.hash = arguments[0]", &[json!(second)]);
        assert_lands_on(&browser, second);

        // The address stays the same.
        let close_and_click = "document.querySelector(':target').closest('details').open = false;
            scrollTo(0, 0);
            document.querySelector(`article a[href='${location.hash}']`).click()";
        browser.run(close_and_click, &[]);
        assert_lands_on(&browser, second);
        browser.reload();
        browser.wait_for("the same folds", &format!("{OPEN_COUNT} === 2"));
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_fold_loads_its_figures_only_when_it_is_opened() {
    let browser = desktop();
    let fold = format!("const fold = document.getElementById('{}').closest('details');", FOLDED[1]);
    browser.run(&format!("{fold} fold.scrollIntoView(); fold.firstElementChild.focus()"), &[]);
    browser.wait_for("a figure near the fold", HAS_LIVE_FIGURE_NEARBY);
    browser.wait_for_frames();
    assert_folds_have_loaded_nothing(&browser);
    browser.press(key::ENTER);
    let figure = "return Boolean(fold.querySelector('bivalent-figure').figure?.player)";
    browser.wait_for("the folded figure", &format!("{fold} {figure}"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_search_finds_folded_text_and_opens_its_fold() {
    let browser = desktop();
    let read = "const fold = document.getElementById(arguments[0]).closest('details');
        return [fold.id, fold.querySelector(':scope > p').textContent.match(/[a-z]{6,}/g).join(' ')]";
    let [id, words] = &strings(&browser.run(read, &[json!(FOLDED[0])]))[..] else {
        panic!("the fold has no text");
    };
    browser.open(site::url());
    browser.type_into(".search input", words);
    let result = format!(".search a[href$='read/#{id}']");
    browser.wait_for(words, &format!("return Boolean(document.querySelector({result:?}))"));
    browser.click(&result);
    assert_lands_on(&browser, id);
}

/// Checks that a page's folds are closed on the screen, open on paper, and as before after printing.
pub fn assert_folds_open_on_request_and_in_print(browser: &Browser) {
    let folds = "[...document.querySelectorAll('main details')]";
    let shown =
        format!("return {folds}.filter((it) => it.lastElementChild.checkVisibility()).length");
    assert_eq!(browser.run(&shown, &[]), 0);
    browser.run("document.querySelector('main summary').click()", &[]);
    assert_eq!(browser.run(&shown, &[]), 1);
    if Capability::PrintMedia.is_supported() {
        browser.emulate_print();
        let count = browser.run(&format!("return {folds}.length"), &[]);
        assert_eq!([shown.as_str(), OPEN_COUNT].map(|it| browser.run(it, &[]) == count), [true; 2]);
        browser.run("dispatchEvent(new Event('afterprint'))", &[]);
        assert_eq!(browser.run(OPEN_COUNT, &[]), 1);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_folds_are_closed_except_in_print() {
    assert_folds_open_on_request_and_in_print(&desktop());
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn printing_loads_the_pictures_of_the_folds_and_starts_none_of_their_figures() {
    // Only Chromium's driver can print.
    if Engine::selected() != Engine::Chromium {
        return;
    }
    let browser = desktop();
    browser.run("document.querySelector('details').scrollIntoView()", &[]);
    browser.wait_for("a figure near the fold", HAS_LIVE_FIGURE_NEARBY);
    browser.run_async(PREPARE_AS_PRINT_DIALOG, &[]);
    browser.wait_for_frames();
    let count_on_paper = "matchMedia('print').addEventListener('change', () => {
        const images = [...document.querySelectorAll('details [slot=poster] img')];
        const missing = images.filter((it) => !it.naturalWidth || !it.checkVisibility());
        window.onPaper = [images.length > 0, missing.length];
    }, { once: true });
    addEventListener('afterprint', () => {
        const started = [...document.querySelectorAll('details bivalent-figure')].filter((it) => it.figure);
        window.printed = [...window.onPaper, started.length];
    })";
    browser.run(count_on_paper, &[]);
    browser.devtools("Page.printToPDF", &json!({ "pageRanges": "1" }));
    assert_eq!(
        browser.wait_for("the printed pictures", "return window.printed"),
        json!([true, 0, 0])
    );
    assert_eq!(browser.run(OPEN_COUNT, &[]), 0);
}
