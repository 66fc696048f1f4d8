//! Offline use, complete and partial updates of the site, and printing.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::json;
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use suite::browser::{Browser, Capability, Screen, Theme};
use xtask::server::Server;

/// A copy of the site below a folder of its host, which can be changed; removed when dropped.
struct Host {
    root: PathBuf,
    site: PathBuf,
    url: String,
}

impl Host {
    fn new(name: &str) -> Self {
        let root = std::env::temp_dir().join(format!("bivalent-{name}-{}", std::process::id()));
        let site = root.join("books/atlas");
        copy(&xtask::site::dist(), &site);
        let url = Server::start(&root, 0).expect("a free port").url() + "books/atlas/";
        Self { root, site, url }
    }

    /// Puts up another version: the gallery has another title, and the worker's list says what is in
    /// each file now.
    fn update(&self) {
        let path = self.site.join("index.html");
        let page = fs::read_to_string(&path).expect("the gallery");
        fs::write(&path, page.replace("<title>", "<title>Newer ")).expect("the gallery");
        let path = self.site.join("sw.js");
        let worker = fs::read_to_string(&path).expect("the worker");
        let (_, rest) = worker.split_once("FILES=").expect("a list");
        let (list, rest) = rest.split_once(",MODULES=").expect("a list of modules");
        let mut files: BTreeMap<String, String> = serde_json::from_str(list).expect("a list");
        for (file, digest) in &mut files {
            let page = if file.is_empty() || file.ends_with('/') { "index.html" } else { "" };
            let bytes = fs::read(self.site.join(format!("{file}{page}"))).expect("a listed file");
            *digest = STANDARD.encode(Sha256::digest(bytes));
        }
        let list = serde_json::to_string(&files).expect("a list");
        let version = STANDARD.encode(Sha256::digest(&list));
        let worker = format!("const VERSION={version:?},FILES={list},MODULES={rest}");
        fs::write(&path, worker).expect("the worker");
    }
}

impl Drop for Host {
    fn drop(&mut self) {
        drop(fs::remove_dir_all(&self.root));
    }
}

fn copy(from: &Path, to: &Path) {
    fs::create_dir_all(to).expect("a folder");
    for entry in fs::read_dir(from).expect("a folder").flatten() {
        let (from, to) = (entry.path(), to.join(entry.file_name()));
        if from.is_dir() {
            copy(&from, &to);
        } else {
            fs::copy(&from, &to).expect("a copy");
        }
    }
}

const LIVE: &str = "return document.querySelector('canvas')?.width > 0";
const KEPT: &str = "return navigator.serviceWorker.controller?.state === 'activated'";

/// Waits until the modules of all pages are kept as well, which is done when the browser is idle.
const MODULES_KEPT: &str = "\
    const { figures } = await (await fetch('catalogue.json')).json(); \
    const kept = ({ id }) => caches.match(new URL(`${id}_bg.wasm`, location.href)); \
    while (!(await Promise.all(figures.map(kept))).every(Boolean)) { \
      await new Promise(done => setTimeout(done, 50)); \
    } \
    return true";

/// Looks for a newer version; whether one waits.
const UPDATE: &str = "const kept = await navigator.serviceWorker.getRegistration(); \
                      await kept.update().catch(() => {}); \
                      while (kept.installing) await new Promise(done => setTimeout(done, 20)); \
                      return Boolean(kept.waiting)";

/// Opens the gallery for the first time and waits until the site is kept.
fn visited(host: &Host) -> Browser {
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    browser.open(&host.url);
    browser.wait_for("the site to be kept", KEPT);
    browser
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn after_one_visit_every_page_opens_without_a_network() {
    let host = Host::new("offline");
    let browser = visited(&host);
    assert_eq!(browser.run_async(MODULES_KEPT, &[]), true);
    fs::remove_dir_all(&host.root).expect("the end of the host");
    for page in suite::site::pages() {
        browser.open(&format!("{}{page}?seed=3", host.url));
        browser.wait_for("a figure", LIVE);
        browser.press_named("Help");
        browser.wait_for("the help", "return document.querySelector('dialog')?.open");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn every_form_of_an_address_opens_without_a_network() {
    let host = Host::new("addresses");
    let browser = visited(&host);
    assert_eq!(browser.run_async(MODULES_KEPT, &[]), true);
    fs::remove_dir_all(&host.root).expect("the end of the host");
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
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_newer_version_comes_whole_or_not_at_all() {
    let host = Host::new("update");
    let browser = visited(&host);
    let title = || browser.run("return document.title", &[]).to_string();
    // While it is put up, one file is not yet as the list says: nothing changes.
    let old = fs::read(host.site.join("shell.js")).expect("a script");
    fs::write(host.site.join("shell.js"), [&old[..], b"\n"].concat()).expect("a script");
    host.update();
    fs::write(host.site.join("shell.js"), &old).expect("a script");
    assert_eq!(browser.run_async(UPDATE, &[]), false, "a mix of two versions is kept");
    browser.open(&host.url);
    assert!(!title().contains("Newer"), "{}", title());

    // All there: it waits for the pages of the old version, then replaces it.
    host.update();
    assert_eq!(browser.run_async(UPDATE, &[]), true, "the newer version is not kept");
    assert!(!title().contains("Newer"), "an open page goes on as it was");
    browser.open(&host.url);
    browser.wait_for("the newer version", "return document.title.includes('Newer')");
    browser.wait_for("a figure", LIVE);
    // WebKit goes on calling the new worker `activating`, so what is kept is asked.
    let old_one_gone = "while ((await caches.keys()).length > 1) \
                        await new Promise(done => setTimeout(done, 20)); \
                        return (await caches.keys()).length";
    assert_eq!(browser.run_async(old_one_gone, &[]), 1);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn an_open_page_keeps_its_version_when_another_is_opened() {
    let host = Host::new("tabs");
    let browser = visited(&host);
    let script = host.site.join("share.js");
    let old = fs::read_to_string(&script).expect("a script");
    fs::write(&script, format!("{old}/*Newer*/")).expect("a script");
    host.update();
    assert_eq!(browser.run_async(UPDATE, &[]), true, "the newer version is not kept");
    // Another page of the site beside it, and that one loaded anew.
    let beside = "const frame = document.createElement('iframe'); \
        for (const page of ['cap/', 'hol/']) { \
          const loaded = new Promise(done => (frame.onload = done)); \
          frame.src = page; \
          if (!frame.isConnected) document.body.append(frame); \
          await loaded; \
          await new Promise(done => setTimeout(done, 1500)); \
        } \
        frame.remove(); \
        return (await (await fetch('share.js')).text()).includes('Newer')";
    assert_eq!(
        browser.run_async(beside, &[]),
        false,
        "the open page gets parts of another version"
    );
    // Alone again, it gets the newer one whole.
    browser.open(&host.url);
    browser.wait_for("the newer version", "return document.title.includes('Newer')");
    let newer = "return (await (await fetch('share.js')).text()).includes('Newer')";
    assert_eq!(browser.run_async(newer, &[]), true);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn what_is_kept_damaged_is_had_anew() {
    let host = Host::new("damaged");
    let browser = visited(&host);
    browser.open(&format!("{}cap/", host.url));
    browser.wait_for("a figure", LIVE);
    let damage = "for (const name of await caches.keys()) { \
           const cache = await caches.open(name); \
           const file = new URL(`../${arguments[0]}`, location.href); \
           const headers = { 'Content-Type': arguments[1] }; \
           if (await cache.match(file)) await cache.put(file, new Response('bad(', { headers })); \
         }";
    let files = [
        ("cap_bg.wasm", "application/wasm", "return document.querySelector('.failed')"),
        (
            "shell.js",
            "text/javascript",
            "return document.body.innerText.includes('reloading the page')",
        ),
    ];
    for (at, (file, kind, says)) in files.into_iter().enumerate() {
        if file == "shell.js" && !Capability::Damage.are_there() {
            continue;
        }
        browser.run_async(damage, &[json!(file), json!(kind)]);
        browser.open(&format!("{}cap/?t=1&seed={at}", host.url));
        browser.wait_for(&format!("the reason, with {file} damaged"), says);
        std::thread::sleep(std::time::Duration::from_millis(500));
        browser.open(&format!("{}cap/?t=2&seed={at}", host.url));
        browser.wait_for("a figure", LIVE);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_page_whose_own_scripts_are_missing_says_so() {
    let host = Host::new("scriptless");
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    let says = |what: &str, words: &str| {
        let script = format!("return document.querySelector('main').innerText.includes({words:?})");
        browser.wait_for(what, &script);
    };
    let page = host.site.join("cap/index.html");
    browser.open(&format!("file://{}", page.display()));
    says("a file", "This page was opened as a file");
    fs::remove_file(host.site.join("shell.js")).expect("a script");
    browser.open(&format!("{}hol/", host.url));
    says("no script", "The scripts of this page could not be loaded");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_panel_that_could_not_be_loaded_is_tried_again() {
    let host = Host::new("laboratory");
    let lab = host.site.join("lab.js");
    let script = fs::read(&lab).expect("the workers' module");
    fs::remove_file(&lab).expect("the workers' module");
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    browser.open(&format!("{}cap/?t=1", host.url));
    browser.wait_for("a figure", LIVE);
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
        "that it can start",
        "return [...document.querySelectorAll('.sweep button')].some(el => el.textContent === 'Start the sweep' && !el.disabled)",
    );
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn on_paper_a_figure_is_a_still_plate_with_its_link() {
    if !Capability::Paper.are_there() {
        return;
    }
    let browser = Browser::start(Screen::DESKTOP, Theme::Dark);
    browser.open(&format!("{}cap/?t=3", suite::site::url()));
    let violated = "return document.querySelector('.headline')?.dataset.tone === 'violated'";
    browser.wait_for("the result", violated);
    browser.show_on_paper();
    let shown = browser.run("return document.body.innerText", &[]).to_string();
    assert!(shown.contains("/cap/?v=1&t=3"), "no link: {shown}");
    let result = "return ['.headline b', '.headline p span'].map(css => document.querySelector(css))\
                  .every(el => el.checkVisibility() && el.innerText !== '')";
    assert_eq!(browser.run(result, &[]), true, "no result: {shown}");
    let buttons = "return [...document.querySelectorAll('button:not(.term),input')].filter(el => (el.innerText || el.type === 'range') && el.checkVisibility()).map(el => el.outerHTML).join()";
    assert_eq!(browser.run(buttons, &[]), "");
    let ink = "return getComputedStyle(document.documentElement).getPropertyValue('--ink').trim()";
    assert_eq!(browser.run(ink, &[]), "#1b1f24", "paper is light");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn what_cannot_be_loaded_later_is_said_where_it_was_asked_for() {
    let host = Host::new("partly");
    for script in ["sw.js", "share.js"] {
        fs::remove_file(host.site.join(script)).expect("a script");
    }
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    browser.open(&format!("{}cap/?t=1", host.url));
    browser.wait_for("a figure", LIVE);
    browser.press_named("Share");
    browser.wait_for(
        "the reason",
        "return /^This feature could not be opened/.test(document.querySelector('.say').textContent)",
    );
    browser.press_named("Help");
    browser.wait_for("the help", "return document.querySelector('dialog')?.open");
}
