//! Offline use, missing and damaged files, and printing.

use crate::static_host::{LIVE, StaticHost, wait_until_stored};
use sampling::cases;
use serde_json::json;
use std::fs;
use suite::book::{LOAD_ALL_FIGURES, OPEN_FOLDS};
use suite::browser::{Browser, Capability, Screen, Theme};

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn after_one_visit_to_the_chapter_every_page_opens_without_a_network() {
    let host = StaticHost::new("offline");
    let browser = host.open_with_service_worker("read/");
    wait_until_stored(&browser);
    host.disconnect();
    for page in cases(suite::site::pages(), 0) {
        browser.open(&format!("{}{page}?seed=3", host.url));
        browser.wait_for("a figure", LIVE);
        browser.press_named("Legend and keyboard shortcuts");
        browser.wait_for("the help", "return document.querySelector('dialog')?.open");
    }
    for page in ["read/", "incidents/kafka-2013/"] {
        browser.open(&format!("{}{page}", host.url));
        browser.run_async(&format!("{OPEN_FOLDS} {LOAD_ALL_FIGURES}"), &[]);
        let failures = "const figures = [...document.querySelectorAll('bivalent-figure')];
            const images = [...document.querySelectorAll('bivalent-figure img')];
            const stored = await Promise.all(images.map(async (it) => (await fetch(it.src)).ok));
            return [figures.filter((it) => it.checkVisibility() && !it.figure?.player).length,
                    stored.filter((ok) => !ok).length, images.length > 0]";
        assert_eq!(browser.run_async(failures, &[]), json!([0, 0, true]), "{page}");
    }
    browser.open(&format!("{}check/", host.url));
    browser.wait_for(
        "a checked history",
        "return document.querySelector('.headline[data-tone=violated]')",
    );
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_site_is_stored_inside_a_book_that_leaves_out_markdown_files() {
    let host = StaticHost::new("book");
    let readme = host.site.join("README.md");
    fs::write(&readme, "# Bivalent").expect("a file");
    site::update_lists(&host.site).expect("the lists of a release");
    fs::remove_file(readme).expect("the file");
    let browser = host.open_with_service_worker("tours/");
    host.disconnect();
    browser.open(&format!("{}chapter/", host.url));
    assert!(browser.text("main").contains("FLP"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn every_form_of_an_address_opens_without_a_network() {
    let host = StaticHost::new("addresses");
    let browser = host.open_with_service_worker("");
    wait_until_stored(&browser);
    host.disconnect();
    for address in ["index.html", "cap/index.html", "cap/index.html?mode=cp", "cap?mode=cp#present"]
    {
        browser.open(&format!("{}{address}", host.url));
        browser.wait_for(address, LIVE);
        let opened = browser.address();
        assert_eq!(opened.contains("mode=cp"), address.contains("mode=cp"), "{opened}");
    }
    assert!(browser.address().ends_with("#present"), "{}", browser.address());
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_corrupt_cached_file_is_discarded_and_downloaded_again() {
    let host = StaticHost::new("damaged");
    let browser = host.open_with_service_worker("");
    wait_until_stored(&browser);
    let corrupt = "for (const name of await caches.keys()) { \
           const cache = await caches.open(name); \
           const file = arguments[0]; \
           const headers = { 'Content-Type': arguments[1] }; \
           if (await cache.match(file)) await cache.put(file, new Response('bad(', { headers })); \
         }";
    let files = [
        ("modules/cap_bg.wasm", "application/wasm", "return document.querySelector('.failed')"),
        (
            "page.js",
            "text/javascript",
            "return document.body.innerText.includes('reloading the page')",
        ),
    ];
    for (seed, (file, content_type, shows_error)) in files.into_iter().enumerate() {
        if file == "page.js" && !Capability::CacheCorruption.is_supported() {
            continue;
        }
        let address = format!("{}{}{file}", host.url, host.assets_path());
        browser.run_async(corrupt, &[json!(address), json!(content_type)]);
        browser.open(&format!("{}cap/?t=1&seed={seed}", host.url));
        browser.wait_for(&format!("the reason, with {file} damaged"), shows_error);
        let discarded = format!(
            "return caches.match({address:?}).then(async (it) => await it?.text() !== 'bad(')"
        );
        browser.wait_for("the damaged file to be discarded", &discarded);
        browser.open(&format!("{}cap/?t=2&seed={seed}", host.url));
        browser.wait_for("a figure", LIVE);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_page_reports_that_its_scripts_are_missing() {
    let host = StaticHost::new("scriptless");
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    let wait_for_message = |description: &str, text: &str| {
        let script = format!("return document.querySelector('main').innerText.includes({text:?})");
        browser.wait_for(description, &script);
    };
    let page = host.site.join("cap/index.html");
    browser.open(&format!("file://{}", page.display()));
    wait_for_message("a file", "This page was opened as a file");
    fs::remove_file(host.asset("page.js")).expect("a script");
    browser.open(&format!("{}hol/", host.url));
    wait_for_message("no script", "The scripts of this page could not be loaded");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_panel_that_could_not_be_loaded_is_tried_again() {
    let host = StaticHost::new("laboratory");
    let lab = host.asset("modules/lab.js");
    fs::remove_file(host.site.join("sw.js")).expect("the service worker");
    let script = fs::read(&lab).expect("the workers' module");
    fs::remove_file(&lab).expect("the workers' module");
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    browser.open(&format!("{}cap/?t=1", host.url));
    browser.wait_for("a figure", LIVE);
    browser.press_named("Tools");
    browser.press_named("Sweep over many runs");
    browser.wait_for(
        "the reason",
        "return [...document.querySelectorAll('.sweep .error')].some(el => el.innerText.includes('could not be loaded'))",
    );
    fs::write(&lab, script).expect("the workers' module");
    browser.press_named("Try again");
    browser.wait_for(
        "its parameters",
        "return document.querySelector('.sweep select option[value=lat]')",
    );
    browser.wait_for(
        "an enabled start button",
        "return [...document.querySelectorAll('.sweep button')].some(el => el.textContent === 'Start the sweep' && !el.disabled)",
    );
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_printed_figure_has_its_result_and_link_but_no_controls() {
    if !Capability::PrintMedia.is_supported() {
        return;
    }
    let browser = Browser::start(Screen::DESKTOP, Theme::Dark);
    browser.open(&format!("{}cap/?t=3", suite::site::url()));
    let violated = "return document.querySelector('.headline')?.dataset.tone === 'violated'";
    browser.wait_for("the result", violated);
    browser.emulate_print();
    let shown = browser.run("return document.body.innerText", &[]).to_string();
    assert!(shown.contains("/cap/?v=1&t=3"), "no link: {shown}");
    let result = "return ['.headline b', '.headline p span'].map(css => document.querySelector(css))\
                  .every(el => el.checkVisibility() && el.innerText !== '')";
    assert_eq!(browser.run(result, &[]), true, "no result: {shown}");
    let buttons = "return [...document.querySelectorAll('button:not(.term),input')].filter(el => (el.innerText || el.type === 'range') && el.checkVisibility()).map(el => el.outerHTML).join()";
    assert_eq!(browser.run(buttons, &[]), "");
    let ink = "return getComputedStyle(document.documentElement).getPropertyValue('--ink').trim()";
    assert_eq!(browser.run(ink, &[]), "#1b1f24", "print uses the light theme");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_feature_that_fails_to_load_reports_it_and_other_features_still_work() {
    let host = StaticHost::new("partly");
    for script in [host.site.join("sw.js"), host.script("share")] {
        fs::remove_file(script).expect("a script");
    }
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    browser.open(&format!("{}cap/?t=1", host.url));
    browser.wait_for("a figure", LIVE);
    browser.press_named("Share");
    browser.wait_for(
        "the reason",
        "return /^This feature could not be opened/.test(document.querySelector('.say').textContent)",
    );
    browser.press_named("Legend and keyboard shortcuts");
    browser.wait_for("the help", "return document.querySelector('dialog')?.open");
}
