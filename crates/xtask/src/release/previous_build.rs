//! Carries the assets of the previous build into a deployment, because open pages still load them.
//!
//! Only the live site shows which build was really deployed, so the files come from there. A
//! static host cannot list a folder, so each deployment publishes a *manifest* of its assets.

use anyhow::{Context, Result, ensure};
use serde::{Deserialize, Serialize};
use std::fs;
use std::path::{Component, Path};
use xtask::files::{copy_into, recreate};
use xtask::site;
use xtask::tools::command;

/// The path of the manifest in the site. It lists the current build, and then the previous one.
const MANIFEST: &str = "deployed-assets.json";

/// The assets of one build.
#[derive(Deserialize, Serialize)]
struct Build {
    /// The build's folder, such as `assets/1f2e/`.
    folder: String,
    /// The paths of the files within that folder.
    files: Vec<String>,
}

/// Adds the previous build of the site at `base` to the site in `out`, and writes the manifest.
///
/// A failed download is only a warning. The first deployment has no previous build, and a broken
/// site must not block the deployment that repairs it.
pub(super) fn keep(base: &str, out: &Path) -> Result<()> {
    let folder = site::assets_path(out)?;
    let files = super::npm::files(&out.join(&folder), "")?;
    let downloads = out.with_extension("downloads");
    recreate(&downloads)?;
    let previous = download_previous(base, &folder, &downloads).unwrap_or_else(|error| {
        eprintln!("warning: no previous build is kept, which is normal only for the first deployment: {error:#}");
        None
    });
    // A release may have provided this folder already.
    if let Some(build) = previous.as_ref().filter(|build| !out.join(&build.folder).exists()) {
        copy_into(&downloads.join(&build.folder), &out.join(&build.folder))?;
    }
    fs::remove_dir_all(&downloads)?;
    let builds: Vec<_> = [Build { folder, files }].into_iter().chain(previous).collect();
    fs::write(out.join(MANIFEST), serde_json::to_vec(&builds)?).context(MANIFEST)
}

/// Downloads the latest deployed build other than `current`, which may be deployed repeatedly.
fn download_previous(base: &str, current: &str, downloads: &Path) -> Result<Option<Build>> {
    download(base, MANIFEST, downloads)?;
    let builds: Vec<Build> =
        serde_json::from_slice(&fs::read(downloads.join(MANIFEST))?).context(MANIFEST)?;
    let Some(build) = builds.into_iter().find(|build| build.folder != current) else {
        return Ok(None);
    };
    ensure!(!build.files.is_empty(), "{MANIFEST} lists no files");
    for file in &build.files {
        let path = Path::new(&build.folder).join(file);
        let is_plain = path.components().all(|part| matches!(part, Component::Normal(_)));
        ensure!(is_plain && path.starts_with("assets"), "{} is not an asset", path.display());
        download(base, &path.to_string_lossy(), downloads)?;
    }
    Ok(Some(build))
}

fn download(base: &str, path: &str, downloads: &Path) -> Result<()> {
    let url = format!("{}/{path}", base.trim_end_matches('/'));
    let mut curl = command("curl");
    curl.args(["--fail", "--silent", "--show-error", "--location", "--globoff", "--create-dirs"]);
    curl.args(["--retry", "3", "--max-time", "120", "--noproxy", "127.0.0.1", "--url", &url]);
    let output =
        curl.arg("--output").arg(downloads.join(path)).output().context("cannot start curl")?;
    ensure!(output.status.success(), "{url}: {}", String::from_utf8_lossy(&output.stderr).trim());
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::path::PathBuf;
    use xtask::server::Server;

    /// A temporary folder, and a server of its subfolder `live` under the path `/repo/`.
    struct Host(PathBuf, Server);

    impl Host {
        fn new(test: &str) -> Self {
            let root = std::env::temp_dir().join(format!("bivalent-{test}-{}", std::process::id()));
            recreate(&root.join("live")).expect("a folder");
            let server = Server::start_preview(&root.join("live"), 0, "repo").expect("a free port");
            Self(root, server)
        }

        /// Deploys a build with two assets, and returns the contents of all live assets.
        fn deploy(&self, build: &str) -> String {
            let (out, live) = (self.0.join("pages"), self.0.join("live"));
            let assets = out.join("assets").join(build);
            recreate(&assets.join("modules")).expect("a folder");
            for file in ["page.js", "modules/hol_bg.wasm"] {
                fs::write(assets.join(file), build).expect("an asset");
            }
            fs::write(out.join("build.json"), format!(r#"{{"build":"{build}"}}"#)).expect("a file");
            keep(&self.1.url(), &out).expect("a site");
            fs::remove_dir_all(&live).and_then(|()| fs::rename(&out, &live)).expect("a deployment");
            let mut files =
                crate::release::npm::files(&live.join("assets"), "assets/").expect("files");
            files.sort();
            files.iter().map(|file| fs::read_to_string(live.join(file)).expect(file)).collect()
        }
    }

    impl Drop for Host {
        fn drop(&mut self) {
            _ = fs::remove_dir_all(&self.0);
        }
    }

    #[test]
    fn a_deployment_keeps_the_previous_build_even_when_it_is_repeated() {
        let host = Host::new("deployments");
        let live = ["a", "a", "b", "b", "c"].map(|build| host.deploy(build));
        assert_eq!(live, ["aa", "aa", "aabb", "aabb", "bbcc"]);
    }

    #[test]
    fn a_damaged_site_adds_nothing_and_does_not_stop_the_deployment() {
        let host = Host::new("damaged-site");
        for manifest in [
            "<!DOCTYPE html>",
            r#"[{"folder":"assets/a/","files":[]}]"#,
            r#"[{"folder":"assets/a/","files":["page.js","gone.js"]}]"#,
            r#"[{"folder":"assets/a/","files":["page.js","../../build.json"]}]"#,
        ] {
            host.deploy("a");
            fs::write(host.0.join("live").join(MANIFEST), manifest).expect("a file");
            assert_eq!(host.deploy("b"), "bb", "{manifest}");
        }
    }
}
