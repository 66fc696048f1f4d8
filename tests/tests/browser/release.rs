//! The packed release, used without Rust: its checksums, its commands and its npm package.

use sha2::{Digest, Sha256};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};
use suite::browser::{Browser, Screen, Theme};
use xtask::server::Server;
use xtask::tools::command;

const VERSION: &str = env!("CARGO_PKG_VERSION");

const LIVE: &str = "return document.querySelector('bivalent-figure')?.shadowRoot?.querySelector('canvas')?.width > 0";

fn packed(file: &str) -> PathBuf {
    xtask::tested_release().join(file)
}

/// Runs a command that must succeed, and returns its standard output.
fn stdout(command: &mut Command) -> String {
    let Output { status, stdout, stderr } = command.output().expect("the command starts");
    assert!(status.success(), "{command:?}: {}", String::from_utf8_lossy(&stderr));
    String::from_utf8_lossy(&stdout).into_owned()
}

/// A user's folder, which is removed when dropped.
struct Folder(PathBuf);

impl Folder {
    fn new(name: &str) -> Self {
        let path = std::env::temp_dir().join(format!("bivalent-{name}-{}", std::process::id()));
        fs::create_dir_all(&path).expect("a folder");
        Self(path)
    }

    /// Creates a project that has installed the npm package.
    fn with_package(name: &str) -> Self {
        let folder = Self::new(name);
        folder.write("package.json", r#"{ "type": "module" }"#);
        let install = ["install", "--offline", "--no-audit", "--no-fund"];
        let package = packed(&format!("bivalent-figure-{VERSION}.tgz"));
        stdout(folder.command("npm").args(install).arg(package));
        folder
    }

    fn command(&self, program: &str) -> Command {
        let mut command = command(program);
        command.current_dir(&self.0);
        command
    }

    fn unpack(&self, name: &str) -> PathBuf {
        stdout(self.command("tar").arg("-xzf").arg(packed(&format!("{name}.tar.gz"))));
        self.0.join(name)
    }

    /// Unpacks the commands for this machine, and returns their folder.
    fn unpack_commands(&self) -> PathBuf {
        let host = stdout(command("rustc").args(["--print", "host-tuple"]));
        self.unpack(&format!("bivalent-{VERSION}-{}", host.trim()))
    }

    fn write(&self, file: &str, text: &str) {
        fs::write(self.0.join(file), text).expect("a file");
    }
}

impl Drop for Folder {
    fn drop(&mut self) {
        drop(fs::remove_dir_all(&self.0));
    }
}

#[test]
#[ignore = "needs the packed release: cargo xtask test --full"]
fn every_archive_has_its_checksum() {
    let sums = fs::read_to_string(packed("SHA256SUMS")).expect("the checksums");
    let files = fs::read_dir(packed("")).expect("the release").flatten();
    let names = files.map(|file| file.file_name().to_string_lossy().into_owned());
    let archives: Vec<_> = names.filter(|name| name.ends_with("gz")).collect();
    assert!(archives.len() >= 4, "{archives:?}");
    assert_eq!(archives.len(), sums.lines().count());
    for name in archives {
        let sum = hex::encode(Sha256::digest(fs::read(packed(&name)).expect("an archive")));
        assert!(sums.contains(&format!("{sum}  {name}\n")), "{name}");
    }
}

#[test]
#[ignore = "needs the packed release: cargo xtask test --full"]
fn the_packed_command_finds_the_site_of_the_archive_and_of_the_npm_package() {
    let unpacked = Folder::new("offline-archive");
    let program = unpacked.unpack_commands().join("bivalent");
    unpacked.unpack(&format!("bivalent-{VERSION}"));
    let run = |folder: &Folder, program: &Path| {
        folder.write("a.toml", crate::story_exports::STORY);
        stdout(Command::new(program).args(["story", "html", "a.toml"]).current_dir(&folder.0));
        let html = fs::read_to_string(folder.0.join("a-offline.html")).expect("the offline file");
        // Only the archive's catalogue lists the address of its version.
        html.lines().filter(|line| !line.contains("data-file=\"catalogue.json")).collect::<String>()
    };
    let from_archive = run(&Folder::new("offline-elsewhere"), &program);
    fs::remove_dir_all(unpacked.0.join(format!("bivalent-{VERSION}"))).expect("the site");
    assert!(from_archive == run(&Folder::with_package("offline-npm"), &program));
}

#[test]
#[ignore = "needs the packed release: cargo xtask test --full"]
fn the_packed_commands_run_and_have_their_licences() {
    let folder = Folder::new("packed-commands");
    let commands = folder.unpack_commands();
    let run = |program: &str, args: &[&str]| {
        stdout(Command::new(commands.join(program)).args(args).current_dir(&folder.0).env_clear())
    };
    for program in ["bivalent", "mdbook-bivalent"] {
        assert_eq!(run(program, &["--version"]), format!("{program} {VERSION}\n"));
    }
    run("bivalent", &["run", "cap?example=raft-write", "--verdict", "linearizable"]);
    run("mdbook-bivalent", &["supports", "html"]);
    let licences = fs::read_to_string(commands.join("licences.txt")).expect("the licences");
    for notice in ["\nresvg ", "\nmdbook-preprocessor ", "SIL OPEN FONT LICENSE", "CC BY 4.0"] {
        assert!(licences.contains(notice), "{notice}");
    }
    assert!(["LICENSE-MIT", "LICENSE-APACHE"].iter().all(|file| commands.join(file).is_file()));
    assert!(commands.join("docs/compatibility.md").is_file(), "the changelog links to it");
}

#[test]
#[ignore = "needs the packed release: cargo xtask test --full"]
fn the_packed_command_sets_the_address_of_the_packed_site() {
    let folder = Folder::new("packed-site");
    let (commands, site) =
        (folder.unpack_commands(), folder.unpack(&format!("bivalent-{VERSION}")));
    let base = "https://example.org/atlas";
    let mut bivalent = Command::new(commands.join("bivalent"));
    // --only skips the other diagrams' slow images.
    stdout(bivalent.env_clear().arg("site").arg(&site).args(["--base", base, "--only", "cap"]));
    for copy in [String::new(), format!("v/{VERSION}/")] {
        let read = |file: &str| fs::read_to_string(site.join(&copy).join(file)).expect(file);
        let page = read("cap/index.html");
        assert!(page.contains(&format!("\"{base}/{copy}cap/card.png\"")), "{page}");
        assert!(read("cap/oembed.json").contains(&format!("{base}/{copy}cap/?embed")));
        let digest =
            base64::Engine::encode(&base64::prelude::BASE64_STANDARD, Sha256::digest(page));
        assert!(read("sw.js").contains(&digest), "the service worker would refuse the page");
        assert_eq!(read("catalogue.json").contains(&format!("v/{VERSION}/")), copy.is_empty());
    }
}

#[test]
#[ignore = "needs the packed release: cargo xtask test --full"]
fn the_package_can_be_imported_on_a_server_and_has_types() {
    let project = Folder::with_package("npm-server");
    let script = "import { define } from 'bivalent-figure'; \
                  import plugin from 'bivalent-figure/vite'; \
                  await define('/bivalent/'); \
                  console.log(plugin().name, import.meta.resolve('bivalent-figure/bivalent.js'))";
    let printed = stdout(project.command("node").args(["--input-type=module", "-e", script]));
    assert!(printed.starts_with("bivalent-figure ") && printed.ends_with("/bivalent.js\n"));

    project.write(
        "main.ts",
        "import { define, type BivalentFigure } from 'bivalent-figure';\n\
         import plugin from 'bivalent-figure/vite';\n\
         plugin({ folder: 'figures' });\n\
         await define('/figures/');\n\
         const figure: BivalentFigure = document.createElement('bivalent-figure');\n\
         // @ts-expect-error\n\
         figure.seek('soon');\n",
    );
    let options = ["--noEmit", "--strict", "--module", "nodenext", "--target", "esnext", "main.ts"];
    let checked = project.command("tsc").args(options).output().expect("tsc starts");
    assert!(checked.status.success(), "{}", String::from_utf8_lossy(&checked.stdout));
}

#[test]
#[ignore = "needs the packed release: cargo xtask test --full"]
fn the_package_resolves_to_the_site_and_its_paths_need_no_extension() {
    let project = Folder::with_package("npm-paths");
    let script = "const path = require('path'), name = 'bivalent-figure'; \
                  const site = path.dirname(require.resolve(name)); \
                  for (const file of process.argv.slice(1)) \
                    console.log(path.relative(site, require.resolve(`${name}/${file}`)))";
    let files = "bivalent.js widget.js myst.mjs sw.js catalogue.json tokens.css style.css \
                 context-capsule.schema.json package.json cap/oembed.json npm/index.js \
                 npm/define.js npm/vite.js";
    let files: Vec<_> = files.split(' ').collect();
    let names = files.iter().map(|file| file.rsplit_once('.').expect("an extension").0);
    for paths in [files.clone(), names.collect()] {
        let printed = stdout(project.command("node").args(["-e", script]).args(paths));
        assert_eq!(printed.lines().collect::<Vec<_>>(), files);
    }
}

#[test]
#[ignore = "needs the packed release: cargo xtask test --full"]
fn a_react_project_may_use_the_jsx_declaration_or_write_its_own() {
    let project = Folder::with_package("npm-jsx");
    // The parts of @types/react that JSX needs.
    project.write(
        "react.d.ts",
        "export = React; export as namespace React;\n\
         declare namespace React.JSX { interface IntrinsicElements { span: { id?: string } } }",
    );
    let uses_packaged_types = "<bivalent-figure id='a' theme='dark' onverdict={(event) => event.detail.id} />;\n\
                  // @ts-expect-error\n<bivalent-figure theme='pink' />;";
    let own_declaration = "{ interface IntrinsicElements { 'bivalent-figure': { theme: string } } } }\n\
               <bivalent-figure theme='pink' />;\n// @ts-expect-error\n<bivalent-figure />;";
    for source in [
        uses_packaged_types.to_owned(),
        format!("declare module './react.js' {{ namespace JSX {own_declaration}"),
        format!("declare global {{ namespace React.JSX {own_declaration}"),
    ] {
        let imports = "import React from './react.js';\nimport 'bivalent-figure';\n\
                       import type {} from 'bivalent-figure/element';\n\
                       import type {} from 'bivalent-figure/wire';";
        project.write("main.tsx", &format!("{imports}\n{source}"));
        let options = "--noEmit --strict --module preserve --jsx preserve main.tsx".split(' ');
        let checked = project.command("tsc").args(options).output().expect("tsc starts");
        assert!(checked.status.success(), "{source}\n{}", String::from_utf8_lossy(&checked.stdout));
    }
}

#[test]
#[ignore = "needs the packed release and a browser: cargo xtask test --full"]
fn the_package_gives_live_figures_or_reports_missing_files() {
    let project = Folder::with_package("npm-bundle");
    let copy = |to: &str| {
        let mut npx = project.command("npx");
        npx.args(["--offline", "bivalent-figure", "copy", to]).output().expect("npx starts")
    };
    assert!(copy("bivalent").status.success() && copy("bivalent").status.success());
    assert!(String::from_utf8_lossy(&copy(".").stderr).contains("holds other files"));
    project.write("bare.js", "import 'bivalent-figure';");
    project.write("app.js", "import { define } from 'bivalent-figure'; define('/bivalent/');");
    let bundle = ["bare.js", "app.js", "--bundle", "--format=esm", "--outdir=built"];
    stdout(project.command("esbuild").args(bundle));

    // The test server requires trusted types, so the application has to allow script addresses.
    let policy = "window.trustedTypes?.createPolicy('default', { createScriptURL: (url) => url })";
    project.write("policy.js", policy);
    let server = Server::start(&project.0, 0).expect("a free port");
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    let explained = "return document.body.innerText.includes('npx bivalent-figure copy')";
    let cases = [
        ("built/app.js", LIVE),
        ("built/bare.js", explained),
        ("node_modules/bivalent-figure/bivalent.js", LIVE),
        ("node_modules/bivalent-figure/index.js", LIVE),
        ("node_modules/bivalent-figure/npm/index.js", LIVE),
    ];
    for (number, (script, expected)) in cases.into_iter().enumerate() {
        let page = format!(
            "<!DOCTYPE html><script src=policy.js></script><script type=module src={script}></script>\
             <bivalent-figure src='cap?mode=cp'></bivalent-figure>"
        );
        project.write(&format!("{number}.html"), &page);
        browser.open(&format!("{}{number}.html", server.url()));
        browser.wait_for(script, expected);
    }
}
