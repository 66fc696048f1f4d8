//! The pages that a reader has visited, offline and after later releases.

use crate::reader::strings;
use crate::static_host::{LIVE, StaticHost, store_whole_site, wait_for_download};
use crate::upgrades::UPDATE;
use serde_json::json;
use std::fs;
use suite::book::OPEN_FOLDS;
use suite::browser::Browser;

/// Publishes another build, and waits until its service worker has taken over.
fn deploy(host: &StaticHost, browser: &Browser, build: &str) {
    host.publish_build(build);
    assert_eq!(browser.run_async(UPDATE, &[]), true, "{build} is not installed");
    let is_active = "return navigator.serviceWorker.getRegistration()
        .then((it) => it.active.state === 'activated')";
    browser.wait_for(build, is_active);
}

fn visit(host: &StaticHost, browser: &Browser, page: &str) {
    browser.open(&format!("{}{page}", host.url));
    wait_for_download(browser, "idle");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_visited_chapter_has_its_pictures_and_its_figures_ask_for_a_connection() {
    let host = StaticHost::new("visited-chapter");
    // The first figure would store the only module of a draft.
    fs::remove_dir_all(host.asset("modules")).expect("the modules");
    let browser = host.open_with_service_worker("read/");
    assert!(wait_for_download(&browser, "idle").contains("Safari deletes saved pages"));
    host.disconnect();
    browser.open(&format!("{}read/", host.url));
    browser.run(OPEN_FOLDS, &[]);
    let broken = "const images = [...document.images];
        for (const image of images) image.loading = 'eager';
        await Promise.allSettled(images.map((it) => it.decode()));
        return [images.length > 100, images.filter((it) => !it.naturalWidth).map((it) => it.src)]";
    assert_eq!(browser.run_async(broken, &[]), json!([true, []]));
    let last = "const figure = [...document.querySelectorAll('bivalent-figure')].at(-1);
        await figure.start();
        return [figure.shadowRoot.querySelector('.problem').textContent,
                figure.querySelector('img').checkVisibility()]";
    let message = "This figure could not be loaded: it needs a connection the first time.";
    assert_eq!(browser.run_async(last, &[]), json!([message, true]));
    let has_banner = "return document.querySelector('.disconnected').checkVisibility()";
    assert_eq!(browser.run(has_banner, &[]), false, "the page claims that it needs a connection");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn visited_pages_outlast_later_releases_whose_unused_caches_are_deleted() {
    let host = StaticHost::new("many-releases");
    let browser = host.open_with_service_worker("hol/");
    wait_for_download(&browser, "idle");
    visit(&host, &browser, "docs/links/");
    for build in ["build2nd", "build3rd", "build4th", "build5th"] {
        deploy(&host, &browser, build);
        if build == "build2nd" {
            visit(&host, &browser, "docs/links/");
        }
    }
    // The first two builds have a visited page each, and the fourth is the previous one.
    let count =
        "return (await caches.keys()).filter((it) => it.startsWith('bivalent-site')).length";
    assert_eq!(browser.run_async(count, &[]), 4);
    host.disconnect();
    browser.open(&format!("{}hol/?seed=3", host.url));
    browser.wait_for("a figure", LIVE);
    browser.open(&format!("{}docs/links/", host.url));
    assert_eq!(browser.text("h1"), "Links");
    let scripts =
        "return [...document.querySelectorAll('script[type=module]')].map((it) => it.src)";
    let scripts = strings(&browser.run(scripts, &[]));
    assert!(scripts.iter().any(|it| it.contains("build2nd")), "an older copy opens: {scripts:?}");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_visited_editor_still_works_after_the_whole_of_a_new_release_is_stored() {
    let host = StaticHost::new("visited-editor");
    let browser = host.open_with_service_worker("write/");
    let has_editor = "return Boolean(document.querySelector('#picture[aria-busy=false]'))";
    browser.wait_for("the editor", has_editor);
    visit(&host, &browser, "incidents/");
    deploy(&host, &browser, "build2nd");
    browser.open(&format!("{}incidents/", host.url));
    store_whole_site(&browser);
    host.disconnect();
    browser.open(&format!("{}write/", host.url));
    browser.wait_for("the editor", has_editor);
    let script = browser.run("return document.querySelector('script[type=module]').src", &[]);
    assert!(script.to_string().contains("build2nd"), "{script}");
}
