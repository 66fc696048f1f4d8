//! A host without cache headers gets another release. No page or embedded figure may then combine
//! the files of two releases, and a link with a newer key must reach the newer release.

use crate::reader::strings;
use crate::static_host::{LIVE, NEXT_BUILD, StaticHost, store_whole_site, wait_for_download};
use std::fs;
use suite::browser::{Browser, Screen, Theme};
use xtask::engine::Engine;
use xtask::tools::{command, run};

/// A link with a key that no release knows. A page that receives the key names it in a warning.
const NEW_LINK: &str = "hol/?seed=7&future=1";

/// Waits until the page comes from the host's current build, and has received all of [`NEW_LINK`].
fn wait_for_new_link(browser: &Browser, host: &StaticHost) {
    let script = format!(
        "return document.querySelector('script[type=module]').src.includes({:?}) \
         && new URLSearchParams(location.search).get('seed') === '7' \
         && document.querySelector('#figure').innerText.includes('future')",
        host.assets_path()
    );
    browser.wait_for("the link in the new release", &script);
    // In WebKit, the timing entry of an offline page does not end with its link.
    if Engine::selected() != Engine::WebKit {
        let opened = browser.run("return performance.getEntriesByType('navigation')[0].name", &[]);
        assert!(opened.as_str().is_some_and(|it| it.ends_with(NEW_LINK)), "{opened}");
    }
    assert_loads_only(browser, &host.assets_path());
}

/// Asserts that each script, style sheet, module and data file of the page is an entry point or is
/// in the folder `assets`.
fn assert_loads_only(browser: &Browser, assets: &str) {
    let names = "return performance.getEntriesByType('resource').map(({ name }) => name)";
    let names = strings(&browser.run(names, &[]));
    assert!(names.iter().any(|name| name.contains(assets)), "{names:?}");
    let mut allowed =
        vec![assets, "atlas/boot.js", "atlas/bivalent.js", "atlas/build.json", ".svg", ".ico"];
    // WebKit also lists the page's checks for a new service worker.
    allowed.extend((Engine::selected() == Engine::WebKit).then_some("atlas/sw.js"));
    let others = names.iter().filter(|name| !allowed.iter().any(|part| name.contains(part)));
    assert_eq!(others.collect::<Vec<_>>(), [""; 0]);
}

/// Opens an author's page with one figure. The page is outside the service worker's scope.
fn open_embed(browser: &Browser, host: &StaticHost, diagram: &str) {
    let page = format!(
        "<!DOCTYPE html><title>A book</title><script type=module src=atlas/bivalent.js></script>\
         <bivalent-figure src={diagram}></bivalent-figure>"
    );
    fs::write(host.root.join(format!("books/{diagram}.html")), page).expect("a page");
    browser.open(&format!("{}../{diagram}.html", host.url));
}

const EMBED_LIVE: &str = "return Boolean(document.querySelector('bivalent-figure').figure?.player)";

/// Checks that a cached `bivalent.js` refuses to run a diagram of the new release, and that one
/// reload then runs the new release alone.
fn assert_embed_recovers(browser: &Browser, host: &StaticHost) {
    open_embed(browser, host, "quorums");
    let asks_to_reload = "return document.querySelector('bivalent-figure').shadowRoot\
                .querySelector('.problem')?.textContent.includes('reload this page')";
    browser.wait_for("the request to reload", asks_to_reload);
    browser.reload();
    browser.wait_for("a live figure", EMBED_LIVE);
    assert_loads_only(browser, &host.assets_path());
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_browser_that_has_the_whole_site_keeps_it_up_to_date() {
    let host = StaticHost::without_cache_headers("up-to-date");
    let browser = host.open_with_service_worker("tours/");
    store_whole_site(&browser);
    host.publish_next_release();
    browser.open(&format!("{}incidents/", host.url));
    let last_page = format!(
        "return caches.keys().then((all) => all.filter((it) => it.startsWith('bivalent-site'))) \
           .then((all) => all[1] && caches.match('{}write/', {{ cacheName: all[1] }})).then(Boolean)",
        host.url
    );
    browser.wait_for("the new release's last page", &last_page);
    wait_for_download(&browser, "complete");
    host.disconnect();
    browser.open(&format!("{}{NEW_LINK}", host.url));
    wait_for_new_link(&browser, &host);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_page_visited_before_a_new_release_still_opens_offline() {
    let host = StaticHost::without_cache_headers("visited");
    let browser = host.open_with_service_worker("hol/");
    wait_for_download(&browser, "idle");
    let assets = host.assets_path();
    host.publish_next_release();
    assert_eq!(browser.run_async(UPDATE, &[]), true, "the new release is not installed");
    host.disconnect();
    browser.open(&format!("{}hol/?seed=3", host.url));
    browser.wait_for("a figure", LIVE);
    assert_loads_only(&browser, &assets);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_service_worker_opens_a_link_in_the_newest_release() {
    let host = StaticHost::without_cache_headers("worker");
    let browser = host.open_with_service_worker("hol/");
    host.publish_next_release();
    browser.open(&format!("{}{NEW_LINK}", host.url));
    wait_for_new_link(&browser, &host);
    assert!(host.assets_path().contains(NEXT_BUILD));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_cached_page_or_element_updates_itself_without_a_service_worker() {
    let host = StaticHost::without_cache_headers("no-worker");
    fs::remove_file(host.site.join("sw.js")).expect("the service worker");
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    browser.open(&format!("{}{NEW_LINK}", host.url));
    wait_for_new_link(&browser, &host);
    open_embed(&browser, &host, "hol");
    browser.wait_for("a live figure", EMBED_LIVE);
    host.publish_next_release();

    assert_embed_recovers(&browser, &host);
    browser.open(&format!("{}{NEW_LINK}", host.url));
    wait_for_new_link(&browser, &host);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_figure_that_loads_after_a_new_release_asks_for_a_reload() {
    let host = StaticHost::without_cache_headers("while-reading");
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    open_embed(&browser, &host, "hol");
    browser.wait_for("a live figure", EMBED_LIVE);
    host.publish_next_release();
    let load = "const element = document.querySelector('bivalent-figure');
        element.src = 'quorums';
        await element.start();
        return element.shadowRoot.querySelector('.problem').textContent";
    let message = browser.run_async(load, &[]).to_string();
    assert!(message.contains("has been updated, so please reload this page"), "{message}");
}

/// Makes the page look for a newer service worker, and returns true if one takes over.
pub const UPDATE: &str = "const registration = await navigator.serviceWorker.getRegistration();
    await registration.update();
    const worker = registration.installing;
    if (!worker) return false;
    while (!['activating', 'activated', 'redundant'].includes(worker.state))
      await new Promise((done) => worker.addEventListener('statechange', done));
    return worker.state !== 'redundant'";

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn only_a_complete_release_is_cached_and_an_open_page_keeps_its_release() {
    let host = StaticHost::without_cache_headers("whole");
    let browser = host.open_with_service_worker("cap/");
    let assets = host.assets_path();
    host.publish_next_release();
    let (script, aside) = (host.script("share"), host.root.join("aside"));
    fs::rename(&script, &aside).expect("a script");
    assert_eq!(browser.run_async(UPDATE, &[]), false, "an incomplete release is stored");
    fs::rename(&aside, &script).expect("a script");
    assert_eq!(browser.run_async(UPDATE, &[]), true, "the complete release is not stored");

    // The host no longer has the open page's scripts.
    browser.press_named("Share");
    browser.wait_for("the dialog", "return document.querySelector('dialog')?.open");
    assert_loads_only(&browser, &assets);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_pinned_page_does_not_reload_when_its_own_worker_takes_over() {
    let host = StaticHost::without_cache_headers("pinned");
    fs::create_dir(host.site.join("v")).expect("a folder");
    let pinned = host.site.join("v/1.0.0");
    run(command("cp").arg("-R").arg(suite::site::folder()).arg(pinned)).expect("a copy");
    let browser = host.open_with_service_worker("");
    browser.open(&format!("{}v/1.0.0/cap/", host.url));
    browser.wait_for("a figure", LIVE);
    // The footer offers the download only after the page has learned of the takeover.
    wait_for_download(&browser, "idle");
    let worker = browser.run("return navigator.serviceWorker.controller.scriptURL", &[]);
    assert_eq!(worker, format!("{}v/1.0.0/sw.js", host.url));
    let navigation_type = "return performance.getEntriesByType('navigation')[0].type";
    assert_eq!(browser.run(navigation_type, &[]), "navigate");
}
