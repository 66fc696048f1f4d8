//! Offline use, missing and damaged files, and printing.

use crate::static_host::{LIVE, Network, StaticHost, store_whole_site, wait_for_download};
use flate2::{Compression, write::GzEncoder};
use sampling::cases;
use serde_json::json;
use std::fs;
use std::io::Write;
use std::path::PathBuf;
use suite::book::OPEN_FOLDS;
use suite::browser::{Browser, Capability, Screen, Theme};

/// The most bytes that the host may send for a first visit to the front page, after gzip.
const FIRST_VISIT_LIMIT: usize = 1_320_000;

const NEEDS_CONNECTION: &str = "This page needs a connection the first time.";

/// Returns the total size of some files, as a host sends them with gzip's default level.
fn gzipped_size(files: &[PathBuf]) -> usize {
    let size = |file| {
        let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
        encoder.write_all(&fs::read(file).expect("a file")).expect("memory");
        encoder.finish().expect("memory").len()
    };
    files.iter().map(size).sum()
}

/// Moves the reader's first visit one day back, and reloads the page.
fn return_a_day_later(browser: &Browser) {
    let script = "const { scope } = await navigator.serviceWorker.ready;
        const cache = await caches.open(`bivalent-reader ${scope}`);
        const [key] = await cache.keys();
        const reader = await (await cache.match(key)).json();
        reader.firstVisit -= 25 * 3600 * 1000;
        await cache.put(key, Response.json(reader))";
    browser.run_async(script, &[]);
    browser.reload();
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_first_visit_to_the_front_page_is_small_and_stores_only_that_page() {
    let host = StaticHost::new("first-visit");
    let browser = host.open_with_service_worker("");
    // The reader also scrolls past every card.
    let load_cards = "for (const image of document.images) image.loading = 'eager';
        await Promise.all([...document.querySelectorAll('.gallery img')].map((it) => it.decode()))";
    browser.run_async(load_cards, &[]);
    wait_for_download(&browser, "idle");
    let last_card = "const { src } = [...document.querySelectorAll('.gallery img')].at(-1);
        return caches.match(src.split('?')[0]).then(Boolean)";
    browser.wait_for("the last card to be stored", last_card);
    browser.wait_for_frames();
    let sent = host.sent_files();
    let size = gzipped_size(&sent);
    println!("The first visit downloads {size} bytes in {} requests.", sent.len());
    assert!(sent.contains(&host.site.join("sw.js")), "{sent:#?}");
    // A draft's only module is larger than the limit.
    if xtask::site::has_module(&host.asset(""), "all") && Capability::HttpCache.is_supported() {
        assert!(size <= FIRST_VISIT_LIMIT, "{size} bytes: {sent:#?}");
    }

    host.disconnect();
    // A reload by Firefox's driver would bypass the service worker.
    browser.open(&host.url);
    browser.wait_for("a figure", LIVE);
    browser.press_named("Legend and keyboard shortcuts");
    browser.wait_for("the help", "return document.querySelector('dialog')?.open");
    for page in ["hol/?seed=3", "incidents/kafka-2013/", "docs/"] {
        browser.open(&format!("{}{page}", host.url));
        assert_eq!(browser.text("h1"), NEEDS_CONNECTION, "{page}");
        assert_eq!(browser.run("return document.querySelector('.top a').href", &[]), host.url);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_footer_names_the_size_of_a_download_that_can_be_cancelled_and_repeated() {
    let host = StaticHost::new("footer");
    let browser = host.open_with_service_worker("incidents/");
    let offer = wait_for_download(&browser, "idle");
    let size = offer.split(['(', ' ']).find_map(|word| word.parse::<f64>().ok()).expect("a size");

    host.set_network(Network::Stalled);
    browser.press_named("Save the site for offline use");
    assert!(wait_for_download(&browser, "running").contains(&format!("{size:.1} MB left")));
    browser.press_named("Cancel the download");
    wait_for_download(&browser, "idle");
    host.set_network(Network::Up);
    return_a_day_later(&browser);
    wait_for_download(&browser, "idle");

    host.disconnect();
    browser.press_named("Save the site for offline use");
    assert!(wait_for_download(&browser, "failed").contains("The download failed."));

    host.set_network(Network::Up);
    let before = host.sent_files().len();
    browser.press_named("Save the site for offline use");
    assert!(wait_for_download(&browser, "complete").contains("are saved for offline use"));
    let sent = u32::try_from(gzipped_size(&host.sent_files()[before..])).expect("a size");
    assert!((f64::from(sent) / 1e6 - size).abs() < 0.2, "{offer}, but {sent} bytes were sent");
    assert_eq!(browser.accessibility_violations_in("footer"), [""; 0]);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_page_whose_script_or_module_is_not_stored_asks_for_a_connection() {
    let host = StaticHost::new("unstored");
    fs::remove_dir_all(host.asset("modules")).expect("the modules");
    for script in ["write-page.js", "try-page.js"] {
        fs::remove_file(host.asset(script)).expect("a script");
    }
    let pages = ["write/", "try/", "databases/", "hol/", "check/", "incidents/kafka-2013/"];
    let browser = host.open_with_service_worker("incidents/");
    for page in pages {
        browser.open(&format!("{}{page}", host.url));
        wait_for_download(&browser, "idle");
        let is_hidden = browser.run("return document.querySelector('.disconnected').hidden", &[]);
        assert_eq!(is_hidden, true, "{page} blames the connection");
    }
    host.disconnect();
    for page in pages {
        browser.open(&format!("{}{page}", host.url));
        browser.run("document.querySelector('bivalent-figure')?.scrollIntoView()", &[]);
        let message = "return document.querySelector('.disconnected:not([hidden])')?.textContent";
        assert_eq!(browser.wait_for(page, message), NEEDS_CONNECTION);
        let text = browser.run("return document.body.innerText", &[]).to_string();
        let is_misleading = ["Loading the", "Try reloading"].iter().any(|it| text.contains(it));
        assert!(!is_misleading, "{page}: {text}");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_phone_gets_a_poster_in_the_place_and_at_the_size_of_its_live_picture() {
    let host = StaticHost::new("posters");
    fs::remove_file(host.site.join("sw.js")).expect("the service worker");
    let browser = Browser::start(Screen::PHONE, Theme::Light);
    let boxes = |css: &str| {
        let script = format!(
            "const el = document.querySelector({css:?});
             if (!el || el.naturalWidth === 0) return null;
             const {{ x, y, width, height }} = el.getBoundingClientRect();
             return [x, y, width, height, el.naturalWidth ?? width]"
        );
        ["", "pacelc/"].map(|page| {
            browser.open(&format!("{}{page}", host.url));
            let numbers = browser.wait_for(css, &script);
            serde_json::from_value::<[f64; 5]>(numbers).expect("numbers")
        })
    };
    let live = boxes(".area");
    fs::remove_file(host.asset("page.js")).expect("a script");
    let posters = boxes(".loading img");
    // A scroll bar may make the page narrower than the poster.
    let tolerances = [1.0, 1.0, 1.0, 1.0, 20.0];
    for (poster, live) in posters.iter().zip(live) {
        let is_near = (0..5).all(|index| (poster[index] - live[index]).abs() <= tolerances[index]);
        assert!(is_near, "the poster has {poster:?}, and the live picture {live:?}");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn after_a_visit_on_a_later_day_every_page_opens_without_a_network() {
    let host = StaticHost::new("offline");
    let browser = host.open_with_service_worker("read/");
    wait_for_download(&browser, "idle");
    return_a_day_later(&browser);
    wait_for_download(&browser, "complete");
    host.disconnect();
    for page in cases(suite::site::pages(), 0) {
        browser.open(&format!("{}{page}?seed=3", host.url));
        browser.wait_for("a figure", LIVE);
        browser.press_named("Legend and keyboard shortcuts");
        browser.wait_for("the help", "return document.querySelector('dialog')?.open");
    }
    for page in ["read/", "incidents/kafka-2013/"] {
        browser.open(&format!("{}{page}", host.url));
        browser.run(OPEN_FOLDS, &[]);
        browser.load_all_figures();
        let failures = "const figures = [...document.querySelectorAll('bivalent-figure')];
            const images = [...document.querySelectorAll('bivalent-figure img')];
            const stored = await Promise.all(images.map(async (it) => (await fetch(it.src)).ok));
            return [figures.filter((it) => it.checkVisibility() && !it.figure?.player).length,
                    stored.filter((ok) => !ok).length, images.length > 0]";
        assert_eq!(browser.run_async(failures, &[]), json!([0, 0, true]), "{page}");
    }
    browser.open(&format!(
        "{}{}",
        host.url,
        crate::scenario_sliders::link().replacen('?', "/?", 1)
    ));
    browser.wait_for("a figure", LIVE);
    browser.press_named("Share");
    browser.wait_for("the dialog", "return document.querySelector('dialog')?.open");
    browser.press_named("PNG");
    browser.wait_for(
        "the picture",
        "return document.querySelector('dialog').innerText.includes('Saved cap.png')",
    );
    assert_eq!(browser.run("return document.querySelector('.disconnected').hidden", &[]), true);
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
    store_whole_site(&browser);
    host.disconnect();
    browser.open(&format!("{}chapter/", host.url));
    assert_eq!(browser.run("return document.body.textContent.includes('FLP')", &[]), true);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn every_form_of_an_address_opens_without_a_network() {
    let host = StaticHost::new("addresses");
    let browser = host.open_with_service_worker("");
    store_whole_site(&browser);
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
    wait_for_download(&browser, "idle");
    let corrupt = "for (const name of await caches.keys()) { \
           const cache = await caches.open(name); \
           const file = arguments[0]; \
           const headers = { 'Content-Type': arguments[1] }; \
           if (await cache.match(file)) await cache.put(file, new Response('bad(', { headers })); \
         }";
    let files = [
        (
            "modules/cap_bg.wasm",
            "application/wasm",
            "return document.querySelector(':not([hidden]) > .failed')",
        ),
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
    fs::remove_file(host.asset("write-page.js")).expect("a script");
    browser.open(&format!("{}write/", host.url));
    wait_for_message("no editor", "The scripts of this page could not be loaded");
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
    browser.open(&format!("{}cap/?v=2&t=3", suite::site::url()));
    let violated = "return document.querySelector('.headline')?.dataset.tone === 'violated'";
    browser.wait_for("the result", violated);
    browser.emulate_print();
    let shown = browser.run("return document.body.innerText", &[]).to_string();
    assert!(shown.contains("/cap/?v=2&t=3"), "no link: {shown}");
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
