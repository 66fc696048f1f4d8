//! The built site, served for a test.

use std::sync::OnceLock;
use xtask::server::Server;

/// An extra script that the test server adds to the site. It passes one of the site's modules to a
/// test. It is needed because some engines run a driver's scripts outside the page's context.
const HANDS_OVER: (&str, Option<&str>) = (
    "/hands_over.js",
    Some(
        "const [name] = new URL(import.meta.url).search.slice(1).split('&'); \
         globalThis.handOver(await import(`./${decodeURIComponent(name)}`));",
    ),
);

/// A service worker that caches nothing. The real one would download the whole site in every test.
/// The offline tests serve it from servers of their own.
const IDLE_WORKER: (&str, Option<&str>) = ("/sw.js", Some(""));

/// A script that defines `imported(base, name)`, which returns the page's own instance of a module.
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

/// Returns the URL of the built site, with a trailing slash. One server serves the whole test
/// process.
///
/// # Panics
/// Panics if the site has not been built.
pub fn url() -> &'static str {
    static URL: OnceLock<String> = OnceLock::new();
    URL.get_or_init(|| {
        let dist = xtask::site::dist();
        assert!(dist.join("index.html").is_file(), "no site in dist/: run `cargo xtask build`");
        Server::start_with(&dist, 0, &[HANDS_OVER, IDLE_WORKER]).expect("a free port").url()
    })
}

/// Returns the gallery and each diagram's page, as folders relative to [`url()`].
#[must_use]
pub fn pages() -> Vec<String> {
    let diagrams = diagrams::ENTRIES.iter().map(|entry| format!("{}/", entry.id));
    [String::new()].into_iter().chain(diagrams).collect()
}
