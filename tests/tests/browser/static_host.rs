//! A static host with a copy of the site, which a test can change or upgrade.

mod relay;

pub use relay::Network;
use relay::Relay;
use std::fs;
use std::path::{Path, PathBuf};
use suite::browser::{Browser, Screen, Theme};
use xtask::server::Server;
use xtask::tools::{command, run};

/// A script that returns true once the page's figure has a picture.
pub const LIVE: &str = "return document.querySelector('canvas')?.width > 0";

/// The id of the build that [`StaticHost::publish_next_release`] makes.
pub const NEXT_BUILD: &str = "next";

/// The site's path on the host.
const SITE_PATH: &str = "books/atlas/";

/// The host. Its files are removed when it is dropped.
pub struct StaticHost {
    /// The host's top folder. The site is two folders below it.
    pub root: PathBuf,
    pub site: PathBuf,
    /// The site's address, with a final slash.
    pub url: String,
    relay: Relay,
}

impl StaticHost {
    /// Starts a host with the built site. Only a service worker can reuse its files.
    pub fn new(name: &str) -> Self {
        Self::start(name, |root| Server::start(root, 0).expect("a free port"))
    }

    /// Starts a host with the built site that sends no cache headers, so browsers reuse its files.
    pub fn without_cache_headers(name: &str) -> Self {
        Self::start(name, |root| Server::start_without_cache_control(root).expect("a free port"))
    }

    fn start(name: &str, serve: fn(&Path) -> Server) -> Self {
        let root = std::env::temp_dir().join(format!("bivalent-{name}-{}", std::process::id()));
        let site = root.join(SITE_PATH.trim_end_matches('/'));
        fs::create_dir_all(&site).expect("a folder");
        run(command("cp").arg("-R").arg(suite::site::folder().join(".")).arg(&site))
            .expect("a copy");
        let relay = Relay::start(&serve(&root).url());
        Self { root, site, url: relay.url.clone() + SITE_PATH, relay }
    }

    /// Replaces the site with another build, which has the same code under other names.
    pub fn publish_next_release(&self) {
        self.publish_build(NEXT_BUILD);
    }

    /// Like [`Self::publish_next_release`], but with another id. A later call replaces that text
    /// everywhere, so it must occur nowhere else.
    pub fn publish_build(&self, id: &str) {
        let assets = self.site.join(self.assets_path());
        let build = assets.file_name().expect("an id").display().to_string();
        fs::rename(&assets, assets.with_file_name(id)).expect("the assets");
        replace_below(&self.site, &build, id);
        site::update_lists(&self.site).expect("the service worker's lists");
    }

    /// Makes every request fail.
    pub fn disconnect(&self) {
        self.set_network(Network::Down);
    }

    pub fn set_network(&self, network: Network) {
        self.relay.traffic().network = network;
    }

    /// Returns the site's files that the host has sent, once for each request.
    pub fn sent_files(&self) -> Vec<PathBuf> {
        let paths = self.relay.traffic().paths.clone();
        let files = paths.iter().map(|path| self.root.join(path.trim_start_matches('/')));
        let files = files.map(|file| if file.is_dir() { file.join("index.html") } else { file });
        files.filter(|file| file.is_file()).collect()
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

/// Waits until the footer shows this state of the site's download, and returns the entry's text. The
/// footer shows a state only after the open page has been stored.
pub fn wait_for_download(browser: &Browser, state: &str) -> String {
    let script =
        format!("return document.querySelector('.offline[data-state={state}]')?.innerText");
    let text = browser.wait_with_context("footer", &format!("a download that is {state}"), &script);
    text.as_str().expect("a text").to_owned()
}

/// Has the footer's entry store the rest of the site.
pub fn store_whole_site(browser: &Browser) {
    wait_for_download(browser, "idle");
    browser.press_named("Save the site for offline use");
    wait_for_download(browser, "complete");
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
