//! The sample book, built by mdBook: its live figures, its static images, and builds that must
//! fail.

use flate2::{Compression, read::GzEncoder};
use serde_json::json;
use std::sync::OnceLock;
use std::{fs, io};
use suite::book::{BuiltBook, VISIT, folder};
use suite::browser::{Browser, BrowserConfig, Screen, Theme};
use xtask::server::Server;

/// The most bytes, after gzip, that the sample chapter may load from the site.
const CHAPTER_BUDGET: u64 = 1_200_000;

/// The sample chapter, built once, and the server that only its figures ask.
fn sample() -> &'static (BuiltBook, Server) {
    static MADE: OnceLock<(BuiltBook, Server)> = OnceLock::new();
    MADE.get_or_init(|| {
        let server = Server::start(&xtask::site::dist(), 0).expect("a free port");
        (BuiltBook::sample(&server.url()), server)
    })
}

#[test]
#[ignore = "needs the built site: cargo xtask test"]
fn a_book_has_live_figures_in_html_and_stills_elsewhere() {
    let (made, server) = sample();
    let base = server.url();
    let html = made.read("html/cut.html");
    assert_eq!(html.matches("<bivalent-figure src=\"cap?mode=").count(), 2);
    assert_eq!(html.matches(&format!("src=\"{base}bivalent.js\"")).count(), 1);

    let plain = made.read("markdown/cut.md");
    assert!(!plain.contains("<bivalent-figure") && !plain.contains("```"), "{plain}");
    let caption = "Raft: the smaller side does not answer, and the history is linearizable";
    assert!(plain.contains(&format!("![{caption}](data:image/svg+xml;base64,")), "{plain}");
    let link =
        format!("[*{caption}*](<{base}cap/?v=1&mode=cp&fp={}>)", suite::runs::fp("cap?mode=cp"));
    assert!(plain.contains(&link), "{plain}");
}

#[test]
#[ignore = "needs the built site and pandoc: cargo xtask test"]
fn the_sample_chapter_has_every_diagram_in_print_and_in_epub() {
    let (made, server) = sample();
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
    for figure::Entry { id, .. } in diagrams::ENTRIES {
        assert!(print.contains(&format!("<bivalent-figure src=\"{id}")), "{id} is not in print");
        assert!(epub.contains(&format!("{}{id}/", server.url())), "{id} is not in the EPUB");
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
    let made = BuiltBook::of("wrong-made", &root, "https://example.org/atlas");
    let said = made.read("said");
    fs::remove_dir_all(&root).expect("the book's end");
    assert!(!made.done, "it was built: {said}");
    assert!(!made.dir.join("html").exists(), "half a book is there");
    for wrong in [
        "src/one.md:5: expect: linearizable: expected violated, found holds: ",
        "src/two.md:2: unknown diagram \"nowhere\"; expected one of ",
        "src/two.md:6: cap?v=2: v: ",
    ] {
        assert!(said.contains(wrong), "{wrong} is not in: {said}");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_book_is_read_with_its_figures_running() {
    let (made, server) = sample();
    let page = made.page("quorums.html");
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
    assert!(!errors.iter().any(|error| error.contains(&server.url())), "{errors:?}");

    let setting = BrowserConfig::new(Screen::DESKTOP, Theme::Light);
    let browser = Browser::start_in(&BrowserConfig { scripts: false, ..setting });
    browser.open(&page);
    let still = "const still = document.querySelector('bivalent-figure img'); \
                 return still.naturalWidth > 0 && still.checkVisibility() && still.width > 300";
    assert_eq!(browser.run(still, &[]), json!(true));
    assert!(browser.text("bivalent-figure").contains("R + W > N"), "no caption");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_whole_chapter_runs_from_one_module_within_its_budget() {
    let (made, server) = sample();
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    browser.open(&made.whole());
    browser.run_async(VISIT, &[]);
    let overflowing = "return [...document.querySelectorAll('[slot=poster]')].filter(still => still.checkVisibility() \
                       && still.getBoundingClientRect().bottom > still.parentNode.getBoundingClientRect().bottom).length";
    assert_eq!(browser.run(overflowing, &[]), 0, "stills cover the text after them");
    let fetched = |name| server.served().iter().any(|file| file.ends_with(name));
    assert_eq!(["all_bg.wasm", "lab_bg.wasm"].map(fetched), [true, false]);

    let files =
        "return [...new Set(performance.getEntriesByType('resource').map(({ name }) => name))]";
    let files = crate::reader::strings(&browser.run(files, &[]));
    let base = server.url();
    let size = |file: &str| {
        let file = fs::File::open(xtask::site::dist().join(file)).expect(file);
        io::copy(&mut GzEncoder::new(file, Compression::best()), &mut io::sink()).expect("a size")
    };
    let bytes: u64 = files.iter().filter_map(|url| url.strip_prefix(&base)).map(size).sum();
    assert!((size("all_bg.wasm")..=CHAPTER_BUDGET).contains(&bytes), "it loads {bytes} bytes");
}
