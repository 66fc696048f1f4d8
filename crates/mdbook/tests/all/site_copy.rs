//! The setting `copy-from`, through the preprocessor's program and with a small imitation of a site.

mod portable;
mod strict;

use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::SystemTime;

const ASSETS: &str = "site/assets/b1";
const RELEASE: &str = env!("CARGO_PKG_VERSION");
const COPY: &str = "src/bivalent";
const MANIFEST: &str = "src/bivalent/copied-files.json";

/// The files that every book with a figure gets. `@` stands for the folder of the assets.
const COMMON: &str = ".gitattributes bivalent.js build.json copied-files.json licences.txt @below.css \
    @catalogue.json @chunk-A1.js @chunk-B2.js @compare.css @embed.css @language.js @languages.json \
    @menu-C3.js @narration.js @pair.js @shell.js @style.css @tokens.css @worker.js";

/// A folder with a book's `src/` and a production site in `site/`.
struct Book(PathBuf);

impl Book {
    fn new(name: &str) -> Self {
        let book = Self(Path::new(env!("CARGO_TARGET_TMPDIR")).join("site-copy").join(name));
        _ = fs::remove_dir_all(&book.0);
        book.write("src/SUMMARY.md", "");
        book.write("site/build.json", r#"{"build":"b1"}"#);
        book.write("site/bivalent.js", r#"new URL("assets/b1/",import.meta.url)"#);
        let others = "@share-D4.js @linked-story-E5.js @explore.js @why-F6.js @page.js @share.css \
                      @standalone/licences.txt @cap/curves.json @cap/texts.json @hol/results-1.bin \
                      @zh-Hans/interface.json";
        for name in COMMON.split(' ').chain(others.split(' ')).filter_map(|it| it.strip_prefix('@'))
        {
            book.asset(name, name);
        }
        book.catalogue(RELEASE, 250);
        book.asset("shell.js", r#"import{a}from"./chunk-A1.js";let path="./page.js""#);
        book.asset("menu-C3.js", r#"import"./chunk-A1.js";import"./chunk-B2.js""#);
        let on_demand = ["menu-C3", "share-D4", "linked-story-E5", "explore", "why-F6"];
        book.asset("chunk-A1.js", &on_demand.map(|it| format!("import(\"./{it}.js\");")).concat());
        for module in ["cap", "cap-scenario", "hol", "all", "lab"] {
            book.asset(&format!("modules/{module}.js"), &format!("new URL('{module}_bg.wasm')"));
            book.asset(&format!("modules/{module}_bg.wasm"), module);
            book.asset(&format!("zh-Hans/{module}.json"), "{}");
        }
        for folder in ["cap", "hol", "zh-Hans/cap"] {
            book.write(&format!("site/{folder}/cover.svg"), "<svg/>");
            book.write(&format!("site/{folder}/index.html"), "");
            book.asset(&format!("{folder}/guide.json"), "{}");
        }
        book.asset("hol/guide.json", r#"{"precomputed":{"hol":"results-1.bin"}}"#);
        book
    }

    fn write(&self, path: &str, text: &str) {
        let file = self.0.join(path);
        fs::create_dir_all(file.parent().expect("a folder")).expect(path);
        fs::write(file, text).expect(path);
    }

    fn asset(&self, name: &str, text: &str) {
        self.write(&format!("{ASSETS}/{name}"), text);
    }

    /// Writes the catalogue of a release, in which the module `all` has this weight.
    fn catalogue(&self, release: &str, all: u32) {
        let weights = json!({ "cap": 100, "cap-scenario": 120, "hol": 60, "lab": 900, "all": all });
        self.asset(
            "catalogue.json",
            &json!({ "version": release, "weights": weights }).to_string(),
        );
    }

    fn read(&self, path: &str) -> String {
        fs::read_to_string(self.0.join(path)).expect(path)
    }

    /// Returns the expanded chapter and the log, or the log of a failure. `settings` replace defaults.
    fn run(&self, renderer: &str, settings: &Value, chapter: &str) -> Result<[String; 2], String> {
        self.run_at("one.md", renderer, settings, chapter)
    }

    /// Like [`Self::run`], for a chapter with this path in the source folder.
    fn run_at(
        &self,
        path: &str,
        renderer: &str,
        settings: &Value,
        chapter: &str,
    ) -> Result<[String; 2], String> {
        let mut table = json!({ "base": "bivalent", "copy-from": "site" });
        let keys = table.as_object_mut().expect("a table");
        keys.extend(settings.as_object().cloned().unwrap_or_default());
        keys.retain(|_, value| !value.is_null());
        let config = json!({ "preprocessor": { "bivalent": table } });
        let context = json!({ "root": self.0, "config": config, "renderer": renderer, "mdbook_version": "0.5.2" });
        let chapter = json!({ "Chapter": {
            "name": "One", "content": chapter, "number": null, "sub_items": [], "path": path,
            "source_path": path, "parent_names": [],
        } });
        let mut command = Command::new(env!("CARGO_BIN_EXE_mdbook-bivalent"));
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut child = command.spawn().expect("the program starts");
        let input = json!([context, { "items": [chapter] }]).to_string();
        child.stdin.take().expect("a pipe").write_all(input.as_bytes()).expect("the input");
        let output = child.wait_with_output().expect("the program ends");
        let log = String::from_utf8(output.stderr).expect("text");
        if !output.status.success() {
            return Err(log);
        }
        let book: Value = serde_json::from_slice(&output.stdout).expect("a book");
        Ok([book["items"][0]["Chapter"]["content"].as_str().expect("a text").to_owned(), log])
    }

    /// Builds the HTML book, and returns the log.
    fn build(&self, chapter: &str) -> Result<String, String> {
        self.run("html", &Value::Null, chapter).map(|[_, log]| log)
    }

    /// Returns the time of the last change of each file in the copy.
    fn files(&self) -> BTreeMap<String, SystemTime> {
        let (mut files, mut folders) = (BTreeMap::new(), vec![self.0.join(COPY)]);
        while let Some(folder) = folders.pop() {
            for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
                let (path, metadata) = (entry.path(), entry.metadata().expect("metadata"));
                if metadata.is_dir() {
                    folders.push(path);
                    continue;
                }
                let name = path.strip_prefix(self.0.join(COPY)).expect("a file of the copy");
                let name = name.display().to_string().replace("assets/b1-partial/", "@");
                files.insert(name, metadata.modified().expect("a time"));
            }
        }
        files
    }

    /// Builds a chapter, and returns the sorted names of the files besides the common ones.
    fn further_files(&self, chapter: &str) -> String {
        self.build(chapter).expect(chapter);
        let mut files = self.files();
        for name in COMMON.split(' ') {
            assert!(files.remove(name).is_some(), "{name} is missing");
        }
        files.into_keys().collect::<Vec<_>>().join(" ")
    }
}

fn element(attributes: &str) -> String {
    format!("<bivalent-figure {attributes}></bivalent-figure>\n\n")
}

fn module(name: &str) -> String {
    format!("@modules/{name}.js @modules/{name}_bg.wasm")
}

const CAP: &str = "@cap/curves.json @cap/guide.json";
const SCENARIO: &str = "```bivalent\ncap?nodes=2\nAlice writes 1 at A\nbare\nperform\n```\n\n";

#[test]
fn a_book_gets_only_the_files_of_its_figures() {
    let book = Book::new("selection");
    let [cap, scenario, hol, lab] = ["cap", "cap-scenario", "hol", "lab"].map(module);
    assert_eq!(book.further_files(SCENARIO), format!("{CAP} {scenario} cap/cover.svg"));
    assert!(book.read("src/bivalent/bivalent.js").contains("\"assets/b1-partial/\""));
    assert_eq!(book.read("src/bivalent/build.json"), r#"{"build":"b1-partial"}"#);

    let in_code = format!("```html\n{}```\n", element("src=cap against=cap"));
    let two_diagrams =
        element("src=cap") + &element("src='https://example.org/hol/?v=1'") + &in_code;
    assert_eq!(
        book.further_files(&two_diagrams),
        format!("{CAP} @hol/guide.json @hol/results-1.bin {cap} {hol} cap/cover.svg hol/cover.svg")
    );
    let chinese = "@zh-Hans/cap.json @zh-Hans/cap/guide.json @zh-Hans/interface.json \
                   cap/cover.svg zh-Hans/cap/cover.svg";
    let translation = r#"src=cap><ol slot=steps data-translation='{"language":"zh"}'></ol"#;
    for (attributes, expected) in [
        ("src=cap language=zh-CN", format!("{cap} {chinese}")),
        (translation, format!("{cap} {chinese}")),
        ("src=cap language=de", format!("{cap} cap/cover.svg")),
        ("src=cap against='&n=3' observer=A", format!("{cap} cap/cover.svg")),
        ("src=cap against='&n=3'", format!("{cap} {lab} cap/cover.svg")),
        ("src='cap?why=n:A@1'", format!("{cap} {lab} @why-F6.js cap/cover.svg")),
    ] {
        assert_eq!(book.further_files(&element(attributes)), format!("{CAP} {expected}"));
    }
    let of_story = book.further_files(&element("src='cap#story=eJyr'"));
    assert!([&cap, &scenario, "@zh-Hans/cap-scenario.json"].iter().all(|it| of_story.contains(it)));

    book.build("No figure.").expect("a book");
    assert!(!book.0.join(COPY).exists());
}

#[test]
fn the_copy_has_the_module_all_if_a_page_of_the_whole_site_would_load_it() {
    let book = Book::new("all");
    let pair = element("src=cap against='&n=3' language=zh");
    let chapter = [SCENARIO, &pair, &element("src=hol")].concat();
    // After the smallest module, a page still needs 220 bytes.
    for (weight, is_copied) in [(219, true), (220, false)] {
        book.catalogue(RELEASE, weight);
        let files = book.further_files(&chapter);
        for name in ["@modules/all.js", "@modules/all_bg.wasm", "@zh-Hans/all.json"] {
            assert_eq!(files.contains(name), is_copied, "{name} at {weight}: {files}");
        }
        // Any figure may be the first, which loads its own module.
        assert!(["cap", "cap-scenario", "hol"].iter().all(|it| files.contains(&module(it))));
        let catalogue = book.read("src/bivalent/assets/b1-partial/catalogue.json");
        assert_eq!(catalogue.contains("\"all\""), is_copied, "{catalogue}");
    }
}

#[test]
fn a_draft_gives_the_module_lab_and_a_reminder() {
    let book = Book::new("draft");
    assert!(!book.build(&element("src=hol")).expect("a book").contains("is a draft"));
    book.asset("modules/cap.js", "export * from './lab.js'; export { default } from './lab.js';");
    for module in ["cap", "all"] {
        fs::remove_file(book.0.join(format!("{ASSETS}/modules/{module}_bg.wasm"))).expect(module);
    }
    book.asset("catalogue.json", &json!({ "version": RELEASE, "weights": {} }).to_string());
    // The build before publishing may well be one that changes no file.
    for _ in 0..2 {
        assert!(book.build(&element("src=cap")).expect("a book").contains("this site is a draft"));
    }
    let expected = format!("{CAP} @modules/cap.js {} cap/cover.svg", module("lab"));
    assert_eq!(book.further_files(&element("src=cap")), expected);
}

#[test]
fn a_build_writes_only_the_changed_files() {
    let book = Book::new("changes");
    book.build(&element("src=cap")).expect("a book");
    for name in book.files().keys() {
        let file = book.0.join(COPY).join(name.replace('@', "assets/b1-partial/"));
        fs::File::open(file).and_then(|it| it.set_modified(SystemTime::UNIX_EPOCH)).expect(name);
    }
    let written = || -> Vec<_> {
        book.files()
            .into_iter()
            .filter(|it| it.1 != SystemTime::UNIX_EPOCH)
            .map(|it| it.0)
            .collect()
    };
    assert_eq!(book.build(&element("src=cap")).as_deref(), Ok(""));
    assert!(written().is_empty());
    book.asset("style.css", "new");
    book.build(&element("src=cap")).expect("a book");
    assert_eq!(written(), ["@style.css", "copied-files.json"]);

    fs::rename(book.0.join(ASSETS), book.0.join("site/assets/b2")).expect("a new build");
    book.write("site/build.json", r#"{"build":"b2"}"#);
    assert!(book.build(&element("src=cap")).expect_err("a mixed site").contains("another build"));
    book.write("site/bivalent.js", "assets/b2/");
    book.build(&element("src=cap")).expect("a book");
    assert!(!book.0.join("src/bivalent/assets/b1-partial").exists());
    assert_eq!(book.read("src/bivalent/assets/b2-partial/style.css"), "new");
}

#[test]
fn the_files_of_an_author_are_neither_replaced_nor_deleted() {
    let book = Book::new("author");
    book.write("src/bivalent/licences.txt", "mine");
    let error = book.build(&element("src=cap")).expect_err("a conflict");
    assert!(error.contains("licences.txt would be overwritten"), "{error}");
    assert_eq!(Vec::from_iter(book.files().keys()), ["licences.txt"]);

    // An equal file is no conflict, and it stays the author's.
    book.write("src/bivalent/licences.txt", "standalone/licences.txt");
    book.write("src/bivalent/cap/photo.jpg", "mine");
    book.build(&element("src=cap")).expect("a book");
    book.write("src/bivalent/cap/cover.svg", "edited");
    assert!(book.build(&element("src=cap")).expect_err("an edited file").contains("cover.svg"));
    book.build("No figure.").expect("a book");
    let kept = ["cap/cover.svg", "cap/photo.jpg", "licences.txt"];
    assert_eq!(Vec::from_iter(book.files().keys()), kept);
}

#[cfg(unix)]
#[test]
fn neither_the_manifest_nor_a_symbolic_link_leads_out_of_the_folder() {
    use std::os::unix::fs::symlink;
    let book = Book::new("outside");
    book.build(&element("src=cap")).expect("a book");
    let manifest = book.read(MANIFEST);
    // This file has the digest that the manifest lists for the cover.
    book.write("src/own/cover.svg", "<svg/>");
    let absolute = book.0.join("src/own/cover.svg").display().to_string();
    for path in ["../own/cover.svg", &absolute] {
        book.write(MANIFEST, &manifest.replace("cap/cover.svg", path));
        assert!(book.build("").expect_err(path).contains("not a valid list of copied files"));
    }
    book.write(MANIFEST, &manifest);
    fs::remove_dir_all(book.0.join("src/bivalent/cap")).expect("a folder");
    symlink("../own", book.0.join("src/bivalent/cap")).expect("a link");
    assert!(book.build(&element("src=cap")).expect_err("a link").contains("is a symbolic link"));
    book.build("").expect("a book");
    assert_eq!(book.read("src/own/cover.svg"), "<svg/>");

    symlink("../site", book.0.join("src/linked")).expect("a link");
    let error = book.run("html", &json!({ "base": "linked" }), "").expect_err("a link");
    assert!(error.contains("linked is a symbolic link"), "{error}");
}

#[test]
fn an_invalid_setting_or_site_fails_before_anything_is_written() {
    let book = Book::new("invalid");
    book.write("src/site/build.json", "{}");
    book.write("empty/index.html", "");
    book.write("old/build.json", r#"{"build":"b0"}"#);
    book.write("old/assets/b0/catalogue.json", r#"{"version":"0.7.0"}"#);
    let bases = ["https://example.org/b", "/b", "../b", "a/../../b", ".", "", "b?c", "a\\b"];
    let bases = bases.map(|base| (json!({ "base": base }), "must name a folder inside"));
    let others = [
        (json!({ "base": null }), "copy-from needs base"),
        (json!({ "site-links": true }), "cannot be combined with site-links"),
        (json!({ "copy-from": true }), "invalid copy-from"),
        (json!({ "copy-from": "missing" }), "cannot open the folder"),
        (json!({ "copy-from": "empty" }), "is not a whole built site"),
        (json!({ "copy-from": "old" }), "is release 0.7.0"),
        (json!({ "copy-from": "src/site" }), "overlaps"),
        (json!({ "copy-from": "." }), "overlaps"),
    ];
    for (settings, expected) in bases.into_iter().chain(others) {
        let error = book.run("html", &settings, &element("src=cap")).expect_err(expected);
        assert!(error.contains(expected), "{settings}: {error}");
    }
    fs::remove_file(book.0.join(ASSETS).join("modules/cap_bg.wasm")).expect("a module");
    assert!(book.build(&element("src=cap")).expect_err("no module").contains("cap_bg.wasm"));
    assert!(book.files().is_empty());
}

#[test]
fn no_format_links_to_a_page_of_the_site() {
    let book = Book::new("links");
    let chapter = format!("{SCENARIO}```bivalent\ninsight 3\n```\n");
    for renderer in ["markdown", "html"] {
        let has_links = |settings| {
            let [text, _] = book.run(renderer, &settings, &chapter).expect("a book");
            text.contains("(<bivalent/")
        };
        assert!(has_links(json!({ "copy-from": null })) && !has_links(Value::Null));
        assert_eq!(book.files().is_empty(), renderer != "html");
    }
}

#[test]
fn a_base_that_starts_at_the_chapter_is_an_error() {
    let book = Book::new("chapter-base");
    book.write("src/part/one.md", "");
    book.write("src/bivalent/bivalent.js", "");
    let build = |base: &str| {
        let settings = json!({ "base": base, "copy-from": null });
        book.run_at("part/one.md", "html", &settings, "```bivalent\ncap?len=1s\n```")
    };
    let error = build("../bivalent").expect_err("a path from the chapter");
    assert!(error.contains("one.md: base") && error.contains("the book's root"), "{error}");
    for base in ["bivalent", "../hosted"] {
        let [html, _] = build(base).expect(base);
        assert!(html.contains(&format!("load(\"{base}/\", \"../\")")), "{base}");
    }
}

#[test]
fn a_control_that_does_not_apply_only_warns_even_under_strict_all() {
    let book = Book::new("controls");
    let log = |params: &str| {
        let chapter = format!("```bivalent\nlayers?show=commit\nbare\nparams = {params}\n```");
        let settings = json!({ "strict-all": true, "copy-from": null });
        let [_, log] = book.run("html", &settings, &chapter).expect("a book");
        log
    };
    let warning = log("async");
    assert!(warning.contains("one.md:4: params: async has no control"), "{warning}");
    assert!(warning.contains("show=commit"), "{warning}");
    // The reader can choose a run to which the setting applies.
    assert_eq!(log("show,async"), "");
    // The name stands for the map's switch too, which does not apply.
    assert_eq!(log("loss"), "");
}
