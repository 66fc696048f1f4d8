//! A static host with a copy of the site, which a test can change or upgrade.

use std::fs;
use std::path::{Path, PathBuf};
use suite::browser::{Browser, Screen, Theme};
use xtask::server::Server;
use xtask::tools::{command, run};

/// A script that returns true once the page's figure has a picture.
pub const LIVE: &str = "return document.querySelector('canvas')?.width > 0";

/// The id of the build that [`StaticHost::publish_next_release`] makes.
pub const NEXT_BUILD: &str = "next";

/// The host. Its files are removed when it is dropped.
pub struct StaticHost {
    /// The host's top folder. The site is two folders below it.
    pub root: PathBuf,
    pub site: PathBuf,
    /// The site's address, with a final slash.
    pub url: String,
}

impl StaticHost {
    /// Starts a host with the built site. Only a service worker can reuse its files.
    pub fn new(name: &str) -> Self {
        let host = Self::empty(name, |root| Server::start(root, 0).expect("a free port"));
        host.publish();
        host
    }

    /// Starts a host with the built site that sends no cache headers, so browsers reuse its files.
    pub fn without_cache_headers(name: &str) -> Self {
        let host = Self::empty(name, serve_without_cache_headers);
        host.publish();
        host
    }

    /// Starts a host that sends no cache headers, with the frozen part of the site of bca6c739.
    pub fn with_release_0_2_0(name: &str) -> Self {
        let host = Self::empty(name, serve_without_cache_headers);
        let archive = "tests/compatibility/site-0.2.0.tar.gz";
        run(command("tar").args(["-xzf", archive, "-C"]).arg(&host.site)).expect("the old site");
        host
    }

    fn empty(name: &str, serve: fn(&Path) -> Server) -> Self {
        let root = std::env::temp_dir().join(format!("bivalent-{name}-{}", std::process::id()));
        let site = root.join("books/atlas");
        fs::create_dir_all(&site).expect("a folder");
        let server = serve(&root);
        Self { root, site, url: server.url() + "books/atlas/" }
    }

    /// Copies the built site over the host's files.
    pub fn publish(&self) {
        run(command("cp").arg("-R").arg(xtask::site::dist().join(".")).arg(&self.site))
            .expect("a copy");
    }

    /// Replaces the site with another build, which has the same code under other names.
    pub fn publish_next_release(&self) {
        let assets = self.site.join(self.assets_path());
        let build = assets.file_name().expect("an id").display().to_string();
        fs::rename(&assets, assets.with_file_name(NEXT_BUILD)).expect("the assets");
        replace_below(&self.site, &build, NEXT_BUILD);
        site::update_lists(&self.site).expect("the service worker's lists");
    }

    /// Makes every request fail.
    pub fn disconnect(&self) {
        fs::remove_dir_all(&self.site).expect("the site");
    }

    pub fn assets_path(&self) -> String {
        suite::site::assets_path(&self.site)
    }

    pub fn asset(&self, name: &str) -> PathBuf {
        self.site.join(self.assets_path()).join(name)
    }

    /// Returns the file of a script that loads on demand. The bundler adds a hash to its name.
    pub fn script(&self, name: &str) -> PathBuf {
        let files = fs::read_dir(self.asset("")).expect("the assets").flatten();
        let mut names = files.map(|file| file.file_name().display().to_string());
        self.asset(&names.find(|file| file.starts_with(&format!("{name}-"))).expect(name))
    }

    /// Opens a page in a new browser, and waits until the service worker controls it.
    pub fn open_with_service_worker(&self, page: &str) -> Browser {
        let browser = Browser::start(Screen::DESKTOP, Theme::Light);
        browser.open(&format!("{}{page}", self.url));
        let controlled = "return navigator.serviceWorker.controller?.state === 'activated'";
        browser.wait_for("the service worker", controlled);
        browser
    }
}

impl Drop for StaticHost {
    fn drop(&mut self) {
        drop(fs::remove_dir_all(&self.root));
    }
}

fn serve_without_cache_headers(root: &Path) -> Server {
    Server::start_without_cache_control(root).expect("a free port")
}

/// Waits until the service worker has also stored the files that it downloads after its
/// installation.
pub fn wait_until_stored(browser: &Browser) {
    let script = "return (async () => {
        const { scope, active } = await navigator.serviceWorker.ready;
        window.extras ??= JSON.parse(/EXTRAS=(.*),ON_DEMAND/.exec(await (await fetch(active.scriptURL)).text())[1]);
        return caches.match(scope + Object.keys(extras).at(-1)).then(Boolean) })()";
    browser.wait_for("the whole site to be stored", script);
}

/// Replaces a text in the pages, scripts and data files below a folder.
fn replace_below(folder: &Path, from: &str, to: &str) {
    for path in fs::read_dir(folder).expect("a folder").flatten().map(|entry| entry.path()) {
        if path.is_dir() {
            replace_below(&path, from, to);
        } else if path.extension().is_some_and(|it| it == "html" || it == "js" || it == "json") {
            let text = fs::read_to_string(&path).expect("a text");
            fs::write(&path, text.replace(from, to)).expect("a file");
        }
    }
}
