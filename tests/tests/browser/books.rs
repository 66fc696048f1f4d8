//! The sample book, built by mdBook itself: its live figures, its stills, and builds that fail.

use mdbook_driver::MDBook;
use mdbook_driver::config::Config;
use serde_json::{Map, Value, json};
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;
use suite::browser::{Browser, Screen, Setting, Theme};
use suite::site;

/// A book made by a test, and what was said while it was made.
struct Made {
    dir: PathBuf,
    done: bool,
}

impl Made {
    /// Builds the book at `root` as HTML and as Markdown, with the atlas at `base`.
    fn of(name: &str, root: &Path, base: &str) -> Self {
        let dir = folder(name);
        // mdBook calls a preprocessor by a command line, and lets it speak for itself.
        let command = format!(
            "sh -c 'exec cargo run --quiet --manifest-path \"{}\" --bin mdbook-bivalent -- \
             \"$@\" 2>>\"{}\"' sh",
            xtask::root().join("Cargo.toml").display(),
            dir.join("said").display()
        );
        let mut config = Config::from_disk(root.join("book.toml")).expect("book.toml");
        config.build.build_dir.clone_from(&dir);
        let set = [
            ("preprocessor.bivalent.base", json!(base)),
            ("preprocessor.bivalent.command", json!(command)),
            ("output.html", Value::Object(Map::new())),
            ("output.markdown", Value::Object(Map::new())),
        ];
        for (key, value) in set {
            config.set(key, value).expect("a setting");
        }
        let book = MDBook::load_with_config(root, config).expect("a book");
        let done = book.build().is_ok();
        Self { dir, done }
    }

    /// The sample chapter, built once.
    fn sample() -> &'static Self {
        static MADE: OnceLock<Made> = OnceLock::new();
        let made =
            MADE.get_or_init(|| Self::of("sample", &xtask::root().join("docs/book"), site::url()));
        assert!(made.done, "{}", made.read("said"));
        made
    }

    fn read(&self, file: &str) -> String {
        fs::read_to_string(self.dir.join(file)).expect("a file of the book")
    }
}

/// An empty folder in target/books, which stays so that its book can be looked at.
fn folder(name: &str) -> PathBuf {
    let dir = xtask::root().join("target/books").join(name);
    drop(fs::remove_dir_all(&dir));
    fs::create_dir_all(dir.join("src")).expect("a folder");
    dir
}

#[test]
#[ignore = "needs the built site: cargo xtask test"]
fn a_book_has_live_figures_in_html_and_stills_elsewhere() {
    let (made, base) = (Made::sample(), site::url());
    let html = made.read("html/cut.html");
    assert_eq!(html.matches("<bivalent-figure src=\"cap?mode=").count(), 2);
    assert_eq!(html.matches(&format!("src=\"{base}bivalent.js\"")).count(), 1);

    let plain = made.read("markdown/cut.md");
    assert!(!plain.contains("<bivalent-figure") && !plain.contains("```"), "{plain}");
    let caption = "Raft: the smaller side does not answer, and the history is linearizable";
    assert!(plain.contains(&format!("![{caption}](data:image/svg+xml;base64,")), "{plain}");
    let link = format!("[*{caption}*](<{base}cap/?mode=cp>)");
    assert!(plain.contains(&link), "{plain}");
}

#[test]
#[ignore = "needs the built site and pandoc: cargo xtask test"]
fn the_sample_chapter_has_every_diagram_in_print_and_in_epub() {
    let made = Made::sample();
    let pandoc = |args: &[&str]| {
        let mut pandoc = xtask::tools::command("pandoc");
        xtask::tools::run(pandoc.current_dir(made.dir.join("markdown")).args(args))
            .expect("pandoc");
    };
    let summary = include_str!("../../../docs/book/src/SUMMARY.md");
    let pages = summary.split(['(', ')']).filter(|word| word.ends_with(".md"));
    let options =
        ["-f", "gfm", "-M", "title=What distributed systems cannot do", "-o", "../book.epub"];
    pandoc(&options.into_iter().chain(pages).collect::<Vec<_>>());
    pandoc(&["../book.epub", "--wrap=none", "-o", "../epub.html"]);
    let (print, epub) = (made.read("html/print.html"), made.read("epub.html"));
    for diagrams::Entry { id, .. } in diagrams::ENTRIES {
        assert!(print.contains(&format!("<bivalent-figure src=\"{id}")), "{id} is not in print");
        assert!(epub.contains(&format!("{}{id}/", site::url())), "{id} is not in the EPUB");
    }
    assert_eq!(epub.matches("<img ").count(), print.matches("slot=\"poster\"").count());
}

#[test]
fn a_book_that_claims_what_is_not_so_is_not_built() {
    let root = folder("wrong-book");
    let write = |name: &str, text: &str| fs::write(root.join(name), text).expect("a file");
    write("book.toml", "[book]\ntitle = \"Wrong\"\n");
    write("src/SUMMARY.md", "- [One](one.md)\n- [Two](two.md)\n");
    write(
        "src/one.md",
        "# One\n\n```bivalent\ncap?mode=cp\nexpect = \"linearizable: violated\"\n```\n",
    );
    write("src/two.md", "```bivalent\nnowhere\n```\n\n> ```bivalent\n> cap?v=2\n> ```\n");
    let made = Made::of("wrong-made", &root, "https://example.org/atlas");
    let said = made.read("said");
    fs::remove_dir_all(&root).expect("the book's end");
    assert!(!made.done, "it was built: {said}");
    assert!(!made.dir.join("html").exists(), "half a book is there");
    for wrong in [
        "src/one.md:5: expect: linearizable: holds, not violated: ",
        "src/two.md:2: there is no diagram \"nowhere\": there are ",
        "src/two.md:6: cap?v=2: v: ",
    ] {
        assert!(said.contains(wrong), "{wrong} is not in: {said}");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_book_is_read_with_its_figures_running() {
    let made = Made::sample();
    // Opened from its folder, as `mdbook build --open` does.
    let page = format!("file://{}", made.dir.join("html/quorums.html").display());
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    browser.open(&page);
    let figure = "const figure = document.querySelector('bivalent-figure'); \
                  figure.scrollIntoView(); const inside = figure.shadowRoot; ";
    browser.wait_for(
        "a live figure",
        &format!("{figure} return inside.querySelector('canvas')?.width > 0"),
    );
    browser.wait_for(
        "its verdict",
        &format!("{figure} return inside.querySelector('.chip[data-standing=violated]') != null"),
    );
    let caption =
        "return document.querySelector('bivalent-figure [slot=caption]').checkVisibility()";
    assert_eq!(browser.run(caption, &[]), json!(true));
    assert_eq!(browser.accessibility_violations_in("bivalent-figure"), Vec::<String>::new());
    let errors = browser.console_errors();
    assert!(!errors.iter().any(|error| error.contains(site::url())), "{errors:?}");

    let setting = Setting::new(Screen::DESKTOP, Theme::Light);
    let browser = Browser::start_in(&Setting { scripts: false, ..setting });
    browser.open(&page);
    let still = "const still = document.querySelector('bivalent-figure img'); \
                 return still.naturalWidth > 0 && still.checkVisibility() && still.width > 300";
    assert_eq!(browser.run(still, &[]), json!(true));
    assert!(browser.text("bivalent-figure").contains("R + W > N"), "no caption");
}
