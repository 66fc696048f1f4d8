//! The folder that `cargo xtask serve` serves. Each new draft is copied over the earlier ones.
//!
//! An open page loads more files from `assets/BUILD/` at any time, so the assets of its build must
//! outlive that build. A page whose module is not built yet is replaced by a *placeholder*, which
//! reloads when the page is ready.

use crate::server::Server;
use crate::{files, site};
use anyhow::{Context, Result};
use std::fs;
use std::path::{Path, PathBuf};

/// The pages that a first draft cannot run, each with the module that it needs.
const LATER_PAGES: [(&str, &str); 2] = [("try", "challenge"), ("check", "check")];

const PLACEHOLDER: &str = include_str!("served_site/placeholder.html");
const PLACEHOLDER_SCRIPT: &str = include_str!("../../../web/js/site/placeholder.js");

/// Copies a draft into the folder `root`, and removes the assets that no open page can need.
/// `server` is the folder's server, if it has been started.
///
/// # Errors
/// Fails if `draft` is not a built site, or if a file cannot be read or written.
pub fn publish(draft: &Path, root: &Path, server: Option<&Server>) -> Result<()> {
    let assets = site::assets_path(draft)?;
    // A browser may have just received a page of the previous build, and none of its assets yet.
    let previous = site::assets_path(root).unwrap_or_else(|_| assets.clone());
    write_placeholders(draft, &assets)?;
    // The assets come first, so that no page is served before them.
    files::copy_into(&draft.join(&assets), &root.join(&assets))?;
    files::copy_into(draft, root)?;
    let requested = server.map_or_default(Server::served);
    let needed: Vec<PathBuf> =
        requested.into_iter().chain([root.join(assets), root.join(previous)]).collect();
    for build in fs::read_dir(root.join("assets"))? {
        let build = build?.path();
        if !needed.iter().any(|path| path.starts_with(&build)) {
            fs::remove_dir_all(&build).with_context(|| build.display().to_string())?;
        }
    }
    Ok(())
}

/// Replaces each page of a draft whose module is missing, in every language.
fn write_placeholders(draft: &Path, assets: &str) -> Result<()> {
    for (page, module) in LATER_PAGES {
        if site::has_module(&draft.join(assets), module) {
            continue;
        }
        fs::write(draft.join("placeholder.js"), PLACEHOLDER_SCRIPT)?;
        let folders = fs::read_dir(draft)?.flatten().map(|entry| entry.path());
        for folder in folders.chain([draft.to_path_buf()]) {
            let file = folder.join(page).join("index.html");
            if file.is_file() {
                fs::write(&file, PLACEHOLDER).with_context(|| file.display().to_string())?;
            }
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::io::{self, Write};
    use std::net::TcpStream;

    /// Writes a small site with these modules. Each of its files contains the build's id.
    fn draft(folder: &Path, build: &str, modules: &[&str]) -> PathBuf {
        let pages = ["cap", "try", "check", "zh-Hans/try"].map(|it| format!("{it}/index.html"));
        let modules = modules.iter().map(|it| format!("assets/{build}/modules/{it}_bg.wasm"));
        let site = folder.join(build);
        for file in modules.chain(pages).map(|path| site.join(path)) {
            fs::create_dir_all(file.with_file_name("")).expect("a folder");
            fs::write(file, build).expect("a file");
        }
        fs::write(site.join("build.json"), format!("{{\"build\":\"{build}\"}}")).expect("a file");
        site
    }

    fn get(server: &Server, path: &str) -> String {
        let url = server.url();
        let mut stream =
            TcpStream::connect(url["http://".len()..].trim_end_matches('/')).expect("the server");
        write!(stream, "GET /{path} HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n")
            .expect("a request");
        let response = io::read_to_string(stream).expect("a response");
        response.split_once("\r\n\r\n").expect("a body").1.to_owned()
    }

    #[test]
    fn placeholders_last_until_their_module_is_built_and_used_assets_stay() {
        let folder = std::env::temp_dir().join(format!("bivalent-served-{}", std::process::id()));
        let root = folder.join("root");
        publish(&draft(&folder, "a", &["lab", "check"]), &root, None).expect("the first draft");
        let server = Server::start(&root, 0).expect("a free port");
        let pages = || ["cap/", "check/", "try/", "zh-Hans/try/"].map(|page| get(&server, page));
        assert_eq!(pages(), ["a", "a", PLACEHOLDER, PLACEHOLDER]);
        assert_eq!(get(&server, "assets/a/modules/lab_bg.wasm"), "a");

        for build in ["b", "c", "d"] {
            let draft = draft(&folder, build, &["lab", "check", "challenge"]);
            publish(&draft, &root, Some(&server)).expect("a later draft");
            assert_eq!(pages(), [build; 4]);
        }
        assert_eq!(get(&server, "assets/a/modules/check_bg.wasm"), "a");
        let is_kept = |build| root.join("assets").join(build).exists();
        assert_eq!(["a", "b", "c", "d"].map(is_kept), [true, false, true, true]);
        fs::remove_dir_all(&folder).expect("the folder");
    }
}
