//! The built site, served for a test.

use serde_json::json;
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;
use xtask::server::Server;

/// Returns the folder of the commands `bivalent` and `mdbook-bivalent`, which the site's build has
/// compiled with the same profile as the running test.
#[must_use]
pub fn commands() -> PathBuf {
    let test = std::env::current_exe().expect("the test's path");
    let folder = test.ancestors().find(|folder| folder.join("bivalent").is_file());
    folder.expect("the built command").to_owned()
}

/// Returns the *bridge script*, which the test server adds to the site as `hands_over.js`.
///
/// A test cannot import a module itself, because some engines run a driver's scripts outside the
/// page's context. [`IMPORTED`] therefore adds the bridge script to the page. It imports the module
/// that its URL names, and passes it to the test through the global callback `handOver`.
fn import_bridge_script(site: &Path) -> String {
    let assets = assets_path(site);
    let mut paths = BTreeMap::new();
    for folder in [String::new(), assets.clone(), assets + "modules/"] {
        for entry in fs::read_dir(site.join(&folder)).into_iter().flatten().flatten() {
            let name = entry.file_name().display().to_string();
            paths.insert(name.clone(), format!("./{folder}{name}"));
        }
    }
    format!(
        "const [name] = new URL(import.meta.url).search.slice(1).split('&'); \
         globalThis.handOver(await import({}[decodeURIComponent(name)]));",
        json!(paths)
    )
}

/// A service worker that caches nothing. The real one would download the whole site in every test.
/// The offline tests serve it from servers of their own.
const IDLE_WORKER: (&str, Option<&str>) = ("/sw.js", Some(""));

/// A script that defines `imported(base, name)`, which returns the page's own instance of a module.
/// The URL has a random part, because a page evaluates each module URL only once.
pub(crate) const IMPORTED: &str = "\
    const imported = (base, name) => new Promise((done, failed) => { \
      const script = document.createElement('script'); \
      window.handOver = done; \
      script.type = 'module'; \
      script.onerror = () => failed(new Error(`no ${name}`)); \
      const src = `${base}hands_over.js?${encodeURIComponent(name)}&${Math.random()}`; \
      const trusted = window.trustedTypes?.createPolicy(src, { createScriptURL: (url) => url }); \
      script.src = trusted?.createScriptURL(src) ?? src; \
      document.head.append(script); \
    });";

/// Returns the folder of the site that [`url()`] serves.
#[must_use]
pub fn folder() -> PathBuf {
    std::env::var_os(xtask::site::VARIABLE).map_or_else(xtask::site::dist, PathBuf::from)
}

/// Returns the URL of the built site, with a trailing slash. One server serves the whole test
/// process.
///
/// # Panics
/// Panics if the site has not been built.
pub fn url() -> &'static str {
    static URL: OnceLock<String> = OnceLock::new();
    URL.get_or_init(|| serve(&folder()).url())
}

/// Starts a server of its own for a built site, so that a test can see which files it loads.
///
/// # Panics
/// Panics if the site has not been built.
#[must_use]
pub fn serve(site: &Path) -> Server {
    let script = ("/hands_over.js", Some(&*import_bridge_script(site).leak()));
    Server::start_with(site, 0, vec![script, IDLE_WORKER].leak()).expect("a free port")
}

/// Returns the path of a built site's assets within the site, with a final slash.
///
/// # Panics
/// Panics if the site has not been built.
#[must_use]
pub fn assets_path(site: &Path) -> String {
    xtask::site::assets_path(site).expect("a built site: run `cargo xtask build`")
}

/// Returns the path of the built site's WebAssembly modules within the site, with a final slash.
#[must_use]
pub fn modules_path() -> String {
    assets_path(&folder()) + "modules/"
}

/// Returns the folder of the built site's WebAssembly modules.
#[must_use]
pub fn modules() -> PathBuf {
    folder().join(modules_path())
}

/// Returns the gallery and each selected diagram's page, as folders relative to [`url()`].
#[must_use]
pub fn pages() -> Vec<String> {
    let diagrams = crate::runs::selected().into_iter().map(|entry| format!("{}/", entry.id));
    [String::new()].into_iter().chain(diagrams).collect()
}
