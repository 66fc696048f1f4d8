//! A link gives the same run in WebAssembly as natively.

use catalogue::ENTRIES;
use sampling::cases;
use serde_json::json;
use std::collections::BTreeMap;
use suite::browser::{Browser, Screen, Theme};
use suite::runs::{links, native_hash, open};
use suite::site;
use xtask::tools;

/// Groups the test links by the WebAssembly module that runs them.
fn links_by_module() -> BTreeMap<&'static str, Vec<String>> {
    let mut by_module = BTreeMap::<_, Vec<_>>::new();
    for link in links() {
        by_module.entry(open(&link).entry().id).or_default().push(link);
    }
    // The combined module is tested with each diagram's default run.
    let default_links = ENTRIES.iter().map(|entry| format!("{}?", entry.id)).collect();
    by_module.insert("all", default_links);
    by_module
}

#[test]
#[ignore = "needs the production site: cargo xtask test --full"]
fn node_js_matches_the_native_run_hashes() {
    for (module, links) in cases(links_by_module(), 2) {
        let mut node = tools::command("node");
        node.args(["tests/wasm_hash.mjs".as_ref(), site::modules().as_os_str()]);
        let output = node.arg(module).args(&links).output().expect("node runs");
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        let hashes = String::from_utf8(output.stdout).expect("text");
        let hashes = hashes.lines().collect::<Vec<_>>();
        let native = links.iter().map(|link| native_hash(link)).collect::<Vec<_>>();
        assert_eq!(hashes, native, "{links:?}");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_browser_matches_the_native_run_hashes() {
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    browser.open(site::url());
    for (module, links) in links_by_module() {
        let hashes = browser.run_async(
            "const [base, module, links] = arguments; \
             const { default: init, run_hash } = await imported(base, module); \
             await init(); return links.map(link => run_hash(link));",
            &[json!(site::url()), json!(format!("{module}.js")), json!(links)],
        );
        let native = links.iter().map(|link| native_hash(link)).collect::<Vec<_>>();
        assert_eq!(hashes, json!(native), "{links:?}");
    }
}
