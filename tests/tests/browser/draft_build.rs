//! The draft build of `cargo xtask serve` has every page, panel and file of the production build.

use crate::reader::Reader;
use sampling::cases;
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use suite::book::OPEN_FOLDS;
use suite::browser::{BrowserConfig, Screen, Theme};
use suite::site;
use xtask::site::tested_draft;

/// A browser session on the draft build, which fails at the first console error.
struct Visit {
    reader: Reader,
    url: String,
}

impl Visit {
    /// Opens a page and waits for an element that matches `css`.
    fn open(&self, page: &str, css: &str) {
        // A change of the fragment alone would not load the page again.
        self.reader.open("about:blank");
        self.reader.open(&format!("{}{page}", self.url));
        self.wait_for_element(css, page);
    }

    /// Presses a button and waits for an element that matches `css`.
    fn press(&self, name: &str, css: &str) {
        self.reader.press_named(name);
        self.wait_for_element(css, name);
    }

    fn wait_for_element(&self, css: &str, action: &str) {
        let script = format!(
            "const roots = [...document.querySelectorAll('bivalent-figure')].map((it) => it.shadowRoot);
             return [document, ...roots].some((root) => root?.querySelector({css:?}))"
        );
        self.reader.wait_for(&format!("{css} after {action}"), &script);
        assert_eq!(self.reader.console_errors(), [""; 0], "after {action}");
    }

    fn open_all_pages(&self) {
        for page in cases(site::pages(), 0) {
            self.open(&page, ".alternative");
        }
        self.open("zh-Hans/cap/", ".alternative");
        self.open("cap/?embed", "canvas");
        self.open("cap/?embed&against=cap%3Fmode%3Dcp", ".differs");
        for (record, name) in [
            (include_str!("../../compatibility/browser-0.2.0.json"), "story link"),
            (include_str!("../../compatibility/browser-0.4.0.json"), "German story link"),
        ] {
            let record: serde_json::Value = serde_json::from_str(record).expect("JSON");
            self.open(record[name].as_str().expect(name), ".byline");
        }
        self.open("check/", ".headline[data-tone=violated]");
        self.open("try/", "#starts option");
        self.press("Find a run that breaks it", "#picture svg");
        self.open("write/", "#picture[aria-busy=false]");
        self.press("Share or embed", "dialog[open]");
        self.open("databases/", "#actions button");
        self.press("Share or embed", "dialog[open]");
        self.open("compare/", "canvas");
        self.open("compare/?a=write/%23example=clock-skew&b=write/%23example=clock-skew", "canvas");
        self.open("incidents/kafka-2013/", ".narrated");
        for page in ["incidents/", "tours/", "chapter/", "docs/", "docs/links/", "read/"] {
            self.open(page, "h1");
        }
        self.reader.run(OPEN_FOLDS, &[]);
        self.reader.load_all_figures();
        self.wait_for_element("canvas", "reading the chapter");
    }

    fn open_all_panels(&self) {
        let panels = [
            ("Share", "dialog.share"),
            ("Make a story", ".editor"),
            ("Sweep over many runs", ".sweep option[value=lat]"),
            ("Find a minimal counterexample", ".below.shrink"),
        ];
        for (name, css) in panels {
            self.open("cap/", ".alternative");
            self.reader.expand_sections();
            self.press(name, css);
        }
        for name in ["Legend and keyboard shortcuts", "Glossary"] {
            self.open("cap/", ".alternative");
            self.reader.press_named(name);
            self.wait_for_element("dialog[open]", name);
        }
        self.open("cap/", ".alternative");
        self.reader.wait_for_text(".headline .link", "Why?");
        self.reader.click(".headline .link");
        self.wait_for_element(".reason", "asking why");
        let pack = "return (await imported(arguments[0], 'shell.js')).packed(`cap?v=1&ev=${'a'.repeat(400)}`)";
        let packed = self.reader.run_async(pack, &[self.url.as_str().into()]);
        assert!(packed.to_string().contains("#z="), "{packed}");
        self.open("cap/?t=0.21", ".alternative");
        self.reader.run("document.querySelector('.area .objects').click()", &[]);
        self.wait_for_element(".menu", "listing the objects");
        self.open("cap/", ".alternative");
        self.reader.choose_from_menu("Replica A", "Crash A");
        self.open("flp-triangle/#explore", ".below.explore option");
        self.open("cap/?v=1&t=3&why=verdict:linearizable@3", ".causes");
        self.open("cap/?len=1s", ".alternative");
        self.press("Share", "dialog.share");
        self.press("Save a GIF", ".exports [aria-disabled=true]");
        self.reader.wait_for_text(".exports", "%");
        self.open("cap/#present", ".presented");
        self.open("cap/#judge", ".headline[data-tone=violated]");
        self.open("frontier/?runs=1&seed=5", ".alternative");
        self.open("latency/", ".samples");
        self.reader.expand_sections();
        self.reader.click(".samples summary");
        self.wait_for_element(".samples .preview", "opening the paste box");
    }
}

/// Returns the names of the scripts among a site's assets.
fn scripts(files: impl Iterator<Item = PathBuf>, assets: &Path) -> BTreeSet<String> {
    let is_script = |file: &PathBuf| file.extension().is_some_and(|it| it == "js");
    let files = files.filter(|file| file.parent() == Some(assets)).filter(is_script);
    files.filter_map(|file| Some(file.file_name()?.display().to_string())).collect()
}

#[test]
#[ignore = "needs the production site and a browser: cargo xtask test --full"]
fn every_page_and_panel_of_a_draft_opens_without_an_error() {
    let draft = tested_draft();
    let server = site::serve(&draft);
    let reader = Reader::blank(&BrowserConfig::new(Screen::DESKTOP, Theme::Light));
    let visit = Visit { reader, url: server.url() };
    visit.open_all_pages();
    visit.open_all_panels();

    let assets = draft.join(site::assets_path(&draft));
    let files = fs::read_dir(&assets).expect("the assets").flatten().map(|entry| entry.path());
    let loaded = scripts(server.served().into_iter(), &assets);
    let mut unused: Vec<_> = scripts(files, &assets).difference(&loaded).cloned().collect();
    // A draft with the images of `cap` alone has no precomputed results to load.
    unused.retain(|name| !name.starts_with("precomputed-"));
    // Only tests load the entry points `job` and `story-link` by name.
    assert_eq!(unused, ["job.js", "story-link.js"], "open the panels of these scripts above");
}

#[test]
#[ignore = "needs the production site: cargo xtask test --full"]
fn a_draft_has_the_files_of_the_production_build_except_its_modules_and_images() {
    let [draft, production] = [tested_draft(), xtask::site::dist()].map(|site| {
        let assets = site::assets_path(&site);
        let files = files_below(&site).into_iter();
        let names =
            files.map(|file| file.strip_prefix(&site).expect("a path").display().to_string());
        // The tested draft has the images and precomputed results of only one diagram.
        let is_generated = |name: &String| {
            ["_bg.wasm", ".svg", ".png", ".bin"].iter().any(|end| name.ends_with(end))
        };
        let names = names.filter(|name| !is_generated(name));
        names.map(|name| name.replace(&assets, "assets/")).collect::<BTreeSet<_>>()
    });
    assert!(draft.contains("sw.js") && draft.contains("assets/modules/cap.js"));
    assert_eq!(draft.symmetric_difference(&production).collect::<Vec<_>>(), [""; 0]);
}

#[test]
#[ignore = "needs the production site: cargo xtask test --full"]
fn the_production_build_has_every_image_of_its_catalogue() {
    let site = xtask::site::dist();
    let catalogue = fs::read_to_string(site.join("catalogue.json")).expect("the catalogue");
    let catalogue: serde_json::Value = serde_json::from_str(&catalogue).expect("JSON");
    let images = catalogue["stills"].as_object().expect("the images").values();
    let images = images.map(|path| path.as_str().expect("a path").to_owned());
    let cards = catalogue::ENTRIES.iter().map(|entry| format!("{}/card.png", entry.id));
    let missing: Vec<_> = images.chain(cards).filter(|path| !site.join(path).is_file()).collect();
    assert_eq!(missing, [""; 0]);
}

fn files_below(folder: &Path) -> Vec<PathBuf> {
    let paths = fs::read_dir(folder).expect("a folder").flatten().map(|entry| entry.path());
    paths.flat_map(|path| if path.is_dir() { files_below(&path) } else { vec![path] }).collect()
}
