//! The chapter as a book: its live figures in mdBook, its EPUB and its PDF, and builds that must
//! fail.

use crate::chapter_folds::assert_folds_open_on_request_and_in_print;
use crate::chapter_page::gzipped_size;
use crate::host_page::open_in_column;
use po_files::east_asian;
use serde_json::json;
use std::collections::BTreeSet;
use std::fs;
use std::sync::OnceLock;
use suite::book::{BuiltBook, OPEN_FOLDS, chapter_files, folder};
use suite::browser::{Browser, BrowserConfig, Capability, Screen, Theme};
use xtask::server::Server;

/// Returns the chapter, built once, and the server that only its figures use.
fn chapter() -> &'static (BuiltBook, Server) {
    static CHAPTER: OnceLock<(BuiltBook, Server)> = OnceLock::new();
    CHAPTER.get_or_init(|| {
        let server = Server::start(&suite::site::folder(), 0).expect("a free port");
        (BuiltBook::chapter(folder("chapter"), &server.url()), server)
    })
}

#[test]
#[ignore = "needs the built site: cargo xtask test --full"]
fn a_book_has_live_figures_in_html_and_static_images_elsewhere() {
    let (book, server) = chapter();
    let base = server.url();
    let html = book.read("html/01-hang.html");
    let (_, figure) = html.split_once("id=\"fig-hang\"").expect("the figure");
    let source = figure.split("<bivalent-figure src=\"").nth(1).expect("an element");
    assert!(source.starts_with("cap?r=3&amp;w=3&"), "the figure has another run");
    assert_eq!(html.matches(&format!("src=\"{base}bivalent.js\"")).count(), 1);
    assert!(book.read("html/print.html").contains(&format!("<a href=\"{base}")));

    let plain = book.read("markdown/01-hang.md");
    assert!(!plain.contains("<bivalent-figure") && !plain.contains("```"), "{plain}");
    let (_, figure) = plain.split_once("id=\"fig-hang\"").expect("the figure");
    let (image, caption) = figure.split_once("[*Figure ").expect("a caption");
    assert!(image.contains("](data:image/svg+xml;base64,"), "{plain}");
    let link = caption.split(['<', '>']).nth(1).expect("a link");
    assert!(link.starts_with(&format!("{base}cap/?v=2&r=3&w=3&")), "{link}");
    let run = link.split("&fp=").next().expect("a run");
    // The fingerprint's first half depends on the link's spelling, and its second half on the run.
    assert!(run != link && link.ends_with(&suite::runs::fp(run)[4..]), "{link}");
}

#[test]
#[ignore = "needs the built site, pandoc and a browser: cargo xtask test --full"]
fn the_chapter_has_every_diagram_in_print_in_epub_and_in_pdf() {
    let (book, server) = chapter();
    book.write_epub_and_pdf();
    let mut pandoc = xtask::tools::command("pandoc");
    pandoc.current_dir(&book.dir).args(["chapter.epub", "--wrap=none", "-o", "epub.html"]);
    xtask::tools::run(&mut pandoc).expect("pandoc");
    let (print, epub) = (book.read("html/print.html"), book.read("epub.html"));
    // Chromium compresses neither the addresses of links nor the list of pages.
    let pdf = fs::read(book.dir.join("chapter.pdf")).expect("the PDF");
    let pdf = String::from_utf8_lossy(&pdf);
    for figure::Entry { id, .. } in catalogue::ENTRIES {
        let run = format!("{}{id}/?", server.url());
        assert!(print.contains(&format!("<bivalent-figure src=\"{id}")), "{id} is not in print");
        assert!(epub.contains(&run), "{id} is not in the EPUB");
        assert!(pdf.contains(&run), "{id} is not in the PDF");
    }
    // A story's poster repeats the image of its first step.
    let pictures =
        print.matches("src=\"data:image").count() - print.matches("slot=\"steps\"").count();
    assert_eq!(epub.matches("<img ").count(), pictures);
    for text in [&epub, &book.read("chapter.html")] {
        assert_eq!(text.matches("class=\"fold\"").count(), print.matches("<details>").count());
    }
    assert!(!pdf.contains("/URI (file:"), "a link of the PDF leads to a local file");
    let pages = pdf.matches("/Type /Page\n").count();
    // A page holds at least 400 words or one picture.
    let max_pages = book.read("chapter.md").split_whitespace().count() / 400 + pictures;
    assert!(
        (20..=max_pages).contains(&pages),
        "the PDF has {pages} pages, and may have {max_pages}"
    );
    for fold in book.read("chapter.md").split("<div class=\"fold\">").skip(1) {
        let inside = fold.split("\n</div>").next().unwrap_or_default();
        assert!(!inside.contains("\n##"), "a Markdown heading would break a fold of the EPUB");
    }
}

#[test]
#[ignore = "needs pandoc and a browser: cargo xtask test --full"]
fn the_chinese_books_have_the_notice_chinese_links_and_chinese_fonts() {
    let language = content::languages::find("zh-Hans").expect("a built-in language");
    let cap = chapter_files().iter().position(|file| file == "04-cap.md").expect("CAP's section");
    let (dir, files) = (folder("chinese-chapter"), sampling::cases(chapter_files(), cap));
    let book = BuiltBook::translated_chapter(dir, "https://example.org", language, &files);
    book.write_translated_epub();
    let mut pandoc = xtask::tools::command("pandoc");
    pandoc.current_dir(&book.dir).args(["chapter.epub", "--wrap=none", "-o", "epub.html"]);
    xtask::tools::run(&mut pandoc).expect("pandoc");
    for text in [book.read("html/index.html"), book.read("epub.html"), book.read("chapter.html")] {
        assert!(text.contains("https://example.org/docs/translating/"), "the notice is missing");
    }
    let epub = book.read("epub.html");
    assert!(epub.contains("https://example.org/zh-Hans/cap/?"));
    let has_unread_emphasis =
        epub.split('*').skip(1).any(|rest| rest.starts_with(east_asian::contains));
    assert!(!has_unread_emphasis, "the EPUB shows asterisks");
    for figure::Entry { id, .. } in catalogue::ENTRIES {
        assert!(!epub.contains(&format!("https://example.org/{id}/")), "{id} opens in English");
    }
    match book.write_translated_pdf(language) {
        Ok(()) => {
            let pdf = fs::read(book.dir.join("chapter.pdf")).expect("the PDF");
            let pdf = String::from_utf8_lossy(&pdf);
            // A font's name has the form `ABCDEF+NotoSansCJKsc-Bold`.
            let names = pdf.split("+Noto").skip(1).filter_map(|rest| rest.split('-').next());
            let variants = names.filter_map(|name| Some(name.split_once("CJK")?.1));
            assert_eq!(variants.collect::<BTreeSet<_>>(), BTreeSet::from(["sc"]));
        }
        Err(message) => assert!(message.contains(" CJK SC. Install that font"), "{message}"),
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_answers_of_the_book_are_folded_except_in_print() {
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    browser.open(&chapter().0.page("11-exercises.html"));
    assert_folds_open_on_request_and_in_print(&browser);
}

#[test]
fn a_false_claim_or_an_invalid_link_fails_the_build() {
    let root = folder("wrong-book");
    let write = |name: &str, text: &str| fs::write(root.join(name), text).expect("a file");
    write("book.toml", "[book]\ntitle = \"Wrong\"\n");
    write("src/SUMMARY.md", "- [One](one.md)\n- [Two](two.md)\n");
    write(
        "src/one.md",
        "# One\n\n```bivalent\ncap?v=1&mode=cp\nexpect = \"linearizable: violated\"\n```\n",
    );
    write("src/two.md", "```bivalent\nnowhere\n```\n\n> ```bivalent\n> cap?v=3\n> ```\n");
    let book = BuiltBook::build(folder("wrong-made"), &root, "https://example.org/atlas");
    let log = book.preprocessor_log();
    fs::remove_dir_all(&root).expect("removing the book");
    assert!(!book.succeeded, "the build succeeded: {log}");
    assert!(!book.dir.join("html").exists(), "the failed build left partial output");
    for error in [
        "src/one.md:5: expect: verdict linearizable: expected violated, found holds (",
        "src/two.md:2: unknown diagram \"nowhere\"; expected one of ",
        "src/two.md:6: cap?v=3: ",
    ] {
        assert!(log.contains(error), "{error} is not in: {log}");
    }
}

#[test]
fn an_unknown_id_fails_the_build_unless_strict_is_off() {
    for (settings, builds) in [("", false), ("strict = false", true)] {
        let root = folder("unknown-id");
        let write = |name: &str, text: &str| fs::write(root.join(name), text).expect("a file");
        write("book.toml", &format!("[preprocessor.bivalent]\n{settings}\n"));
        write("src/SUMMARY.md", "- [One](one.md)\n");
        write("src/one.md", "```bivalent\ncap?len=1s\nview = nowhere\n```\n");
        let book = BuiltBook::build(folder("unknown-id-built"), &root, "https://example.org/atlas");
        let log = book.preprocessor_log();
        assert!(log.contains("src/one.md:3: invalid value \"nowhere\" for view"), "{log}");
        assert_eq!([book.succeeded, log.contains("warning: src/")], [builds; 2], "{log}");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_hidden_caption_stays_hidden_so_that_quarto_shows_only_its_own() {
    let element =
        "<bivalent-figure src=cap><span slot=caption hidden>Raft</span></bivalent-figure>";
    let browser = open_in_column(Screen::DESKTOP, element);
    let is_shown = "return document.querySelector('[slot=caption]').checkVisibility()";
    assert_eq!(browser.run(is_shown, &[]), json!(false));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn an_instruction_is_shown_on_screen_but_not_on_paper() {
    let element = "<bivalent-figure src=cap><div slot=caption>Raft</div>\
                   <div slot=instruction hidden>Press Play.</div></bivalent-figure>";
    let browser = open_in_column(Screen::DESKTOP, element);
    let shown = "return [...document.querySelectorAll('[slot]')].map((it) => it.checkVisibility())";
    assert_eq!(browser.run(shown, &[]), json!([true, true]));
    if Capability::PrintMedia.is_supported() {
        browser.emulate_print();
        assert_eq!(browser.run(shown, &[]), json!([true, false]));
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_printed_caption_stays_with_its_picture_wherever_the_page_ends() {
    if !Capability::PrintMedia.is_supported() {
        return;
    }
    for attributes in ["", "bare"] {
        // Columns break as pages do, and a script can measure them.
        let pages = format!(
            "<div style='columns:700px;column-fill:auto;height:900px'><div id=gap></div>\
             <bivalent-figure src=cap {attributes}><div slot=caption>Raft</div></bivalent-figure></div>"
        );
        let browser = open_in_column(Screen::DESKTOP, &pages);
        browser.emulate_print();
        let places = "const figure = document.querySelector('bivalent-figure');
            const parts = [figure.shadowRoot.querySelector('canvas'), figure.firstElementChild];
            const places = new Set();
            for (let height = 0; height < 900; height += 4) {
                document.getElementById('gap').style.height = `${height}px`;
                places.add(String(parts.map((it) => it.getBoundingClientRect().left > 600 ? 2 : 1)));
            }
            return [...places]";
        assert_eq!(browser.run(places, &[]), json!(["1,1", "2,2"]), "{attributes}");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_book_has_live_figures_with_scripts_and_static_images_without_them() {
    let (book, server) = chapter();
    let page = book.page("01-hang.html");
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    browser.open(&page);
    let figure = "const figure = document.querySelector('#fig-hang bivalent-figure'); \
                  figure.scrollIntoView(); const inside = figure.shadowRoot; ";
    browser.wait_for(
        "a live figure",
        &format!("{figure} return inside.querySelector('canvas')?.width > 0"),
    );
    browser.wait_for(
        "its verdict",
        &format!("{figure} return inside.querySelector('.chip[data-standing=violated]') != null"),
    );
    let caption = "return document.querySelector('#fig-hang [slot=caption]').checkVisibility()";
    assert_eq!(browser.run(caption, &[]), json!(true));
    let caption_text = browser.text("#fig-hang [slot=caption]");
    assert!(caption_text.starts_with("Figure "), "{caption_text}");
    assert_eq!(browser.accessibility_violations_in("bivalent-figure"), Vec::<String>::new());
    let errors = browser.console_errors();
    assert!(!errors.iter().any(|error| error.contains(&server.url())), "{errors:?}");

    let config = BrowserConfig::new(Screen::DESKTOP, Theme::Light);
    let browser = Browser::start_with(&BrowserConfig { scripts: false, ..config });
    browser.open(&page);
    let shows_static_image = "const still = document.querySelector('bivalent-figure img'); \
                 return still.naturalWidth > 0 && still.checkVisibility() && still.width > 300";
    assert_eq!(browser.run(shows_static_image, &[]), json!(true));
    assert_eq!(browser.text("#fig-hang [slot=caption]"), caption_text);
}

#[test]
#[ignore = "needs the production site and a browser: cargo xtask test --full"]
fn a_whole_chapter_runs_from_one_module_within_its_budget() {
    let (book, server) = chapter();
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    browser.open(&book.single_page_url());
    browser.run(OPEN_FOLDS, &[]);
    browser.load_all_figures();
    let overflowing = "return [...document.querySelectorAll('[slot=poster]')].filter(still => still.checkVisibility() \
                       && still.getBoundingClientRect().bottom > still.parentNode.getBoundingClientRect().bottom).length";
    assert_eq!(browser.run(overflowing, &[]), 0, "static images cover the text after them");
    let fetched = |name| server.served().iter().any(|file| file.ends_with(name));
    assert_eq!(["all_bg.wasm", "lab_bg.wasm"].map(fetched), [true, false]);

    let files =
        "return [...new Set(performance.getEntriesByType('resource').map(({ name }) => name))]";
    let files = crate::reader::strings(&browser.run(files, &[]));
    let base = server.url();
    let size = |file: &str| {
        gzipped_size(&suite::site::folder().join(file.split('?').next().unwrap_or(file)))
    };
    let limit = 3_850_000;
    let bytes: u64 = files.iter().filter_map(|url| url.strip_prefix(&base)).map(size).sum();
    assert!(
        (gzipped_size(&suite::site::modules().join("all_bg.wasm"))..=limit).contains(&bytes),
        "it loads {bytes} bytes"
    );
}
