//! Assembles the folder that GitHub Pages publishes.
//!
//! A deployment replaces the whole site, so the folder is assembled from scratch each time. The
//! checkout provides the top level. Each GitHub release provides its copy in `v/VERSION/` and its
//! folder in `assets/`. The live site provides the assets of the previous build.

use super::commands::{Commands, Profile};
use anyhow::{Context, Result, ensure};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use xtask::files::{copy_into, recreate};
use xtask::site::{self, BuildMode};
use xtask::tools::{command, run};

/// Returns the folder of the assembled site.
pub(crate) fn folder() -> PathBuf {
    xtask::root().join("target/pages")
}

/// Builds the production site, and assembles it with all releases in target/pages/. `base` is the
/// site's public URL.
pub(crate) fn build(base: &str) -> Result<()> {
    let gh = Path::new("gh");
    // This comes before the long build, so that a problem with `gh` is reported at once.
    let versions = released_versions(gh)?;
    site::build(BuildMode::Production)?;
    let commands = Commands::build(Profile::Development)?;
    let out = folder();
    Pages { gh, base, commands: &commands, out: &out }.assemble(&site::dist(), &versions)?;
    super::previous_build::keep(base, &out)?;
    println!("assembled {} with the releases [{}]", out.display(), versions.join(", "));
    Ok(())
}

/// Returns the versions of the repository's releases, oldest first, without drafts and
/// pre-releases.
fn released_versions(gh: &Path) -> Result<Vec<String>> {
    let mut list = Command::new(gh);
    list.args(["release", "list", "--exclude-drafts", "--exclude-pre-releases"]);
    list.args(["--limit", "1000", "--json", "tagName", "--jq", ".[].tagName"]);
    let output = list.current_dir(xtask::root()).stderr(Stdio::inherit()).output();
    let output = output.context("cannot start `gh`: install the GitHub CLI")?;
    // An empty list in place of an error would remove every release from the site.
    ensure!(output.status.success(), "`gh release list` failed: {}", output.status);
    let tags = String::from_utf8(output.stdout)?;
    let numbered = |tag: &str| {
        let version = tag.strip_prefix('v')?;
        let numbers = version.split('.').map(|number| number.parse().ok());
        Some((numbers.collect::<Option<Vec<u64>>>()?, version.to_owned()))
    };
    let mut versions: Vec<_> = tags.lines().filter_map(numbered).collect();
    versions.sort();
    Ok(versions.into_iter().map(|(_, version)| version).collect())
}

/// The settings of an assembly.
struct Pages<'a> {
    /// GitHub's command `gh`.
    gh: &'a Path,
    /// The site's public URL.
    base: &'a str,
    /// The checkout's commands for this machine.
    commands: &'a Commands,
    /// The folder to publish.
    out: &'a Path,
}

impl Pages<'_> {
    /// Replaces the output folder with the built `site` and the releases of `versions`.
    fn assemble(&self, site: &Path, versions: &[String]) -> Result<()> {
        recreate(self.out)?;
        copy_into(site, self.out)?;
        // The address is set while `v/` is absent. Otherwise the checkout's command would also
        // rewrite the released copy that has its version number.
        self.set_address(&self.commands.folder, self.out)?;
        let downloads = self.out.with_extension("downloads");
        for version in versions.iter().rev() {
            recreate(&downloads)?;
            self.add_release(version, &downloads)
                .with_context(|| format!("cannot add the release v{version} to the site"))?;
            fs::remove_dir_all(&downloads)?;
        }
        // The catalogue now lists the copy of the checkout's version, if that version is released.
        let mut bivalent = Command::new(self.commands.folder.join("bivalent"));
        run(bivalent.args(["site", "--lists-only"]).arg(self.out))
    }

    /// Downloads a release into the empty folder `downloads`, and moves its permanent copy and its
    /// assets into the output folder.
    fn add_release(&self, version: &str, downloads: &Path) -> Result<()> {
        let site = self.download(version, &format!("bivalent-{version}"), downloads)?;
        let commands = format!("bivalent-{version}-{}", self.commands.target);
        // Only the release's own command writes the pages of that release.
        self.set_address(&self.download(version, &commands, downloads)?, &site)?;
        let copy = Path::new("v").join(version);
        move_folder(&site.join(&copy), &self.out.join(&copy))?;
        // Releases before 0.3.0 have no such folder.
        let assets = site.join("assets");
        if !assets.exists() {
            return Ok(());
        }
        for build in fs::read_dir(assets)? {
            let build = build?;
            let destination = self.out.join("assets").join(build.file_name());
            // If two builds have the same id, the newer one keeps its files. The service worker
            // at the top level checks their digests.
            if !destination.exists() {
                move_folder(&build.path(), &destination)?;
            }
        }
        Ok(())
    }

    /// Downloads and unpacks the archive `NAME.tar.gz` of a release, and returns its folder.
    fn download(&self, version: &str, name: &str, downloads: &Path) -> Result<PathBuf> {
        let archive = format!("{name}.tar.gz");
        let mut gh = Command::new(self.gh);
        gh.args(["release", "download", &format!("v{version}"), "--pattern", &archive, "--dir"]);
        run(gh.arg(downloads).current_dir(xtask::root()))?;
        run(command("tar").current_dir(downloads).args(["-xzf", &archive]))?;
        Ok(downloads.join(name))
    }

    /// Writes the public URL into `site`, with the command `bivalent` in the folder `commands`.
    fn set_address(&self, commands: &Path, site: &Path) -> Result<()> {
        let mut bivalent = Command::new(commands.join("bivalent"));
        run(bivalent.arg("site").arg(site).args(["--base", self.base]))
    }
}

/// Moves a folder, and creates its new parent if necessary.
fn move_folder(from: &Path, to: &Path) -> Result<()> {
    fs::create_dir_all(to.with_file_name("")).with_context(|| to.display().to_string())?;
    fs::rename(from, to).with_context(|| from.display().to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    const BASE: &str = "https://example.org/bivalent";
    const TARGET: &str = "x86_64-unknown-linux-gnu";

    /// The version of the stub checkout.
    const MAIN: &str = "0.5.0";

    /// A stub of `gh`. It reads the file `tags` and the folder `releases` next to itself.
    const GH: &str = r#"cd "$(dirname "$0")"
case "$*" in
  "release list --exclude-drafts --exclude-pre-releases "*) cat tags ;;
  "release download $3 --pattern $5 --dir $7") cp "releases/$3/$5" "$7" ;;
  *) exit 2 ;;
esac"#;

    /// A stub of `bivalent site`. Like the real command, it also writes the address into the copy
    /// of its own version, and lists that copy in the catalogue if it exists.
    const BIVALENT: &str = r#"if [ "$2" = --lists-only ]; then site=$3; else site=$2; fi
copy=v/$VERSION
if [ -d "$site/$copy" ]; then printf "$copy"; fi > "$site/catalogue.json"
if [ "$3" = --base ]; then
  printf "$NAME at $4" > "$site/index.html"
  if [ -d "$site/$copy" ]; then printf "$NAME at $4/$copy" > "$site/$copy/index.html"; fi
fi"#;

    /// A temporary folder with a built site, its command, and a repository without releases.
    struct Fixture(PathBuf);

    impl Fixture {
        fn new(test: &str) -> Self {
            let name = format!("bivalent-pages-{test}-{}", std::process::id());
            let fixture = Self(std::env::temp_dir().join(name));
            fixture.write("tags", "");
            fixture.write("dist/assets/main/page.js", "main");
            fixture.script("gh", GH);
            fixture.script("bin/bivalent", &format!("NAME=main VERSION={MAIN}\n{BIVALENT}"));
            fixture
        }

        fn write(&self, path: &str, text: &str) {
            let file = self.0.join(path);
            fs::create_dir_all(file.with_file_name("")).expect("a folder");
            fs::write(file, text).expect("a file");
        }

        /// Writes an executable script. A child process makes the final copy, because Linux refuses
        /// to run a file while a fork in another test's thread holds it open for writing.
        fn script(&self, path: &str, body: &str) {
            let source = format!("{path}.sh");
            self.write(&source, &format!("#!/bin/sh\nset -e\n{body}\n"));
            run(command("install").current_dir(&self.0).args([&source, path])).expect("a script");
        }

        /// Adds a release whose assets, if it has any, are in `assets/BUILD/`.
        fn release(&self, version: &str, build: Option<&str>) {
            let folder = format!("releases/v{version}");
            let site = format!("bivalent-{version}");
            let commands = format!("{site}-{TARGET}");
            self.write(&format!("{folder}/{site}/only-released.js"), version);
            self.write(&format!("{folder}/{site}/v/{version}/bivalent.js"), version);
            if let Some(build) = build {
                self.write(&format!("{folder}/{site}/assets/{build}/page.js"), version);
            }
            let program = format!("NAME={version} VERSION={version}\n{BIVALENT}");
            self.script(&format!("{folder}/{commands}/bivalent"), &program);
            for name in [site, commands] {
                let arguments = ["-czf", &format!("{name}.tar.gz"), &name];
                run(command("tar").current_dir(self.0.join(&folder)).args(arguments))
                    .expect("an archive");
            }
            let tags = fs::read_to_string(self.0.join("tags")).expect("the tags");
            self.write("tags", &format!("v{version}\n{tags}"));
        }

        fn assemble(&self) -> Result<()> {
            let (gh, out) = (self.0.join("gh"), self.0.join("pages"));
            let commands = Commands { target: TARGET.to_owned(), folder: self.0.join("bin") };
            Pages { gh: &gh, base: BASE, commands: &commands, out: &out }
                .assemble(&self.0.join("dist"), &released_versions(&gh)?)
        }

        fn published(&self, path: &str) -> String {
            fs::read_to_string(self.0.join("pages").join(path)).expect(path)
        }

        fn is_published(&self, path: &str) -> bool {
            self.0.join("pages").join(path).exists()
        }
    }

    impl Drop for Fixture {
        fn drop(&mut self) {
            _ = fs::remove_dir_all(&self.0);
        }
    }

    #[test]
    fn the_site_is_assembled_from_the_full_releases_in_version_order() {
        let fixture = Fixture::new("order");
        fixture.write("tags", "v0.10.0-rc.1\nv0.10.0\nv0.2.1\nnightly\nv0.9.0\n");
        let versions = released_versions(&fixture.0.join("gh")).expect("the versions");
        assert_eq!(versions, ["0.2.1", "0.9.0", "0.10.0"]);
    }

    #[test]
    fn without_a_release_only_the_checkout_is_published() {
        let fixture = Fixture::new("first");
        fixture.write("pages/v/0.5.0/index.html", "from an earlier assembly");
        fixture.assemble().expect("a site");
        assert_eq!(fixture.published("index.html"), format!("main at {BASE}"));
        assert_eq!(fixture.published("assets/main/page.js"), "main");
        assert_eq!(fixture.published("catalogue.json"), "");
        assert!(!fixture.is_published("v"));
        assert!(!fixture.0.join("dist/index.html").exists(), "the built site has changed");
    }

    #[test]
    fn releases_keep_their_copies_and_assets_below_the_checkout() {
        let fixture = Fixture::new("releases");
        let releases = [("0.2.0", None), ("0.3.0", Some("three")), ("0.4.0", Some("four"))];
        for (version, build) in releases {
            fixture.release(version, build);
        }
        fixture.assemble().expect("a site");
        for (version, build) in releases {
            let page = fixture.published(&format!("v/{version}/index.html"));
            assert_eq!(page, format!("{version} at {BASE}/v/{version}"));
            assert_eq!(fixture.published(&format!("v/{version}/bivalent.js")), version);
            if let Some(build) = build {
                assert_eq!(fixture.published(&format!("assets/{build}/page.js")), version);
            }
        }
        assert_eq!(fixture.published("index.html"), format!("main at {BASE}"));
        assert!(!fixture.is_published("only-released.js"));
        assert!(!fixture.is_published(&format!("v/{MAIN}")));
        assert_eq!(fixture.published("catalogue.json"), "");
    }

    #[test]
    fn a_release_of_the_checkouts_version_is_listed_but_not_rewritten() {
        let fixture = Fixture::new("same");
        fixture.release(MAIN, Some("five"));
        fixture.assemble().expect("a site");
        let page = fixture.published(&format!("v/{MAIN}/index.html"));
        assert_eq!(page, format!("{MAIN} at {BASE}/v/{MAIN}"));
        assert_eq!(fixture.published("catalogue.json"), format!("v/{MAIN}"));
    }

    #[test]
    fn the_newer_of_two_builds_with_one_id_keeps_its_assets() {
        let fixture = Fixture::new("ids");
        for (version, build) in [("0.3.0", "old"), ("0.3.1", "old"), ("0.4.0", "main")] {
            fixture.release(version, Some(build));
        }
        fixture.assemble().expect("a site");
        assert_eq!(fixture.published("assets/main/page.js"), "main");
        assert_eq!(fixture.published("assets/old/page.js"), "0.3.1");
    }

    #[test]
    fn a_release_that_cannot_be_listed_or_downloaded_stops_the_assembly() {
        let fixture = Fixture::new("failure");
        let error = || fixture.assemble().expect_err("a failure").to_string();
        fixture.write("tags", "v0.4.0\n");
        assert_eq!(error(), "cannot add the release v0.4.0 to the site");
        fs::remove_file(fixture.0.join("tags")).expect("the tags");
        assert!(error().starts_with("`gh release list` failed"));
        fs::remove_file(fixture.0.join("gh")).expect("the stub");
        assert!(error().contains("install the GitHub CLI"));
    }
}
