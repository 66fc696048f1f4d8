//! Builds books with mdBook itself, for tests, benchmarks and `cargo xtask book`.
//!
//! The *preprocessor* is `mdbook-bivalent`, which puts live figures into a book. *The chapter* is
//! the project's own book, in `content/chapter`.

mod translation;

use mdbook_driver::MDBook;
use mdbook_driver::config::Config;
use serde_json::{Value, json};
use std::fmt::Write;
use std::fs;
use std::path::{Path, PathBuf};
use xtask::engine::Engine;
use xtask::tools;

/// A script that opens all folds of the chapter.
pub const OPEN_FOLDS: &str =
    "for (const fold of document.querySelectorAll('main details')) fold.open = true;";

/// The flags with which Chromium prints a page to `chapter.pdf`.
const PRINT_FLAGS: [&str; 9] = [
    "--headless",
    "--disable-gpu",
    "--disable-background-networking",
    "--disable-component-update",
    "--log-level=3",
    "--user-data-dir=profile",
    "--no-pdf-header-footer",
    "--generate-pdf-document-outline",
    "--print-to-pdf=chapter.pdf",
];

/// The file in a book's output folder that receives the preprocessor's stderr.
const LOG_FILE: &str = "preprocessor.log";

/// A book that a test has built. Its folder also holds the preprocessor's messages.
pub struct BuiltBook {
    /// The output folder.
    pub dir: PathBuf,
    /// True if the build succeeded.
    pub succeeded: bool,
}

impl BuiltBook {
    /// Builds the book at `root` into the folder `dir`, as HTML and as Markdown, with the site at
    /// `base`.
    pub fn build(dir: PathBuf, root: &Path, base: &str) -> Self {
        // mdBook does not capture a preprocessor's stderr, so the command redirects it to a file.
        // The final `sh` fills `$0`, so that `"$@"` has all the arguments that mdBook appends.
        let command = format!(
            "sh -c 'exec cargo run --quiet --manifest-path \"{}\" --bin mdbook-bivalent -- \
             \"$@\" 2>>\"{}\"' sh",
            xtask::root().join("Cargo.toml").display(),
            dir.join(LOG_FILE).display()
        );
        let mut config = Config::from_disk(root.join("book.toml")).expect("book.toml");
        config.build.build_dir.clone_from(&dir);
        let html: Option<Value> = config.get("output.html").expect("the settings for HTML");
        let settings = [
            ("preprocessor.bivalent.base", json!(base)),
            ("preprocessor.bivalent.command", json!(command)),
            ("output.html", html.unwrap_or_else(|| json!({}))),
            ("output.markdown", json!({})),
        ];
        for (key, value) in settings {
            config.set(key, value).expect("a setting");
        }
        let book = MDBook::load_with_config(root, config).expect("a book");
        let succeeded = book.build().is_ok();
        Self { dir, succeeded }
    }

    /// Builds the chapter into the folder `dir`.
    ///
    /// # Panics
    /// Panics if the build fails, for example because a claim about a figure is false.
    pub fn chapter(dir: PathBuf, base: &str) -> Self {
        let book = Self::build(dir, &chapter_source(), base);
        assert!(book.succeeded, "{}", book.preprocessor_log());
        book
    }

    /// Converts the built chapter to `chapter.epub` and `chapter.pdf`. Pandoc reads mdBook's
    /// Markdown output, and Chromium prints Pandoc's HTML.
    ///
    /// # Panics
    /// Panics if Pandoc or Chromium fails.
    pub fn write_epub_and_pdf(&self) {
        self.run_pandoc(&chapter_source(), &["--from=gfm+smart"]);
        self.print_pdf();
    }

    /// Writes `chapter.epub`, and `chapter.html` for printing. The folder `source` has the book's
    /// settings and style sheets.
    fn run_pandoc(&self, source: &Path, options: &[&str]) {
        fs::write(self.dir.join("chapter.md"), self.joined_sections(source)).expect("a file");
        let config = Config::from_disk(source.join("book.toml")).expect("book.toml");
        let title = format!("title={}", config.book.title.unwrap_or_default());
        let language = format!("lang={}", config.book.language.unwrap_or_default());
        let outputs: [(_, &[_]); 2] =
            [("chapter.epub", &["epub.css"]), ("chapter.html", &["epub.css", "print.css"])];
        for (output, style_sheets) in outputs {
            let mut pandoc = tools::command("pandoc");
            pandoc.current_dir(&self.dir).args(["chapter.md", "--standalone"]).args(options);
            pandoc.args(["--toc", "--toc-depth=1"]);
            pandoc.args(["-M", &title, "-M", &language, "-o", output]);
            for file in style_sheets {
                pandoc.arg("--css").arg(source.join(file));
            }
            tools::run(&mut pandoc).expect("Pandoc");
        }
    }

    /// Prints `chapter.html` to `chapter.pdf`.
    fn print_pdf(&self) {
        let program = Engine::Chromium.browser().expect("Chromium");
        let mut chromium = tools::command(&program.to_string_lossy());
        chromium.current_dir(&self.dir).args(PRINT_FLAGS);
        // Chromium's sandbox does not start as root.
        chromium.args(tools::is_root().then_some("--no-sandbox"));
        tools::run(chromium.arg(self.dir.join("chapter.html"))).expect("Chromium");
        drop(fs::remove_dir_all(self.dir.join("profile")));
    }

    /// Returns the chapter's Markdown output as one text, in which links between files are anchors.
    fn joined_sections(&self, source: &Path) -> String {
        let files = files_in(source);
        let section = |file: &String| {
            let text = self.read(&format!("markdown/{file}"));
            let (heading, rest) = text.split_once('\n').expect("a heading");
            let rest = unfolded(&with_html_inner_headings(rest));
            format!("{heading}\n\n<div id=\"section-{file}\"></div>\n{rest}\n\n")
        };
        let mut text: String = files.iter().map(section).collect();
        for file in &files {
            // `](FILE#id)` becomes `](#id)`, and `](FILE)` becomes `](#section-FILE)`.
            text = text.replace(&format!("]({file}#"), "](#");
            text = text.replace(&format!("]({file})"), &format!("](#section-{file})"));
        }
        text
    }

    /// Returns the `file://` URL of a page, as `mdbook build --open` would open it.
    pub fn page(&self, name: &str) -> String {
        format!("file://{}", self.dir.join("html").join(name).display())
    }

    /// Returns the URL of a page with all chapters that does not open the print dialog.
    pub fn single_page_url(&self) -> String {
        // `Object` serves as a function that has no effect.
        let page = self.read("html/print.html").replace("window.print", "Object");
        fs::write(self.dir.join("html/whole.html"), page).expect("a page");
        self.page("whole.html")
    }

    /// Returns the warnings and errors that the preprocessor printed.
    pub fn preprocessor_log(&self) -> String {
        self.read(LOG_FILE)
    }

    /// Returns the text of a file in the output folder.
    pub fn read(&self, file: &str) -> String {
        fs::read_to_string(self.dir.join(file)).expect("a file of the book")
    }
}

/// Replaces each `<details>` with a titled `<div>`, because paper and many e-readers cannot open it.
fn unfolded(text: &str) -> String {
    text.replace("<details>\n<summary>", "<div class=\"fold\">\n\n**")
        .replace("</summary>", "**")
        .replace("</details>", "</div>")
}

/// Writes the headings inside each fold as HTML. At a Markdown heading, Pandoc ends a
/// `<section>` of the EPUB, which would overlap the fold and make the XHTML malformed.
fn with_html_inner_headings(text: &str) -> String {
    let mut out = String::new();
    let mut in_fold = false;
    for line in text.lines() {
        match line {
            "<details>" => in_fold = true,
            "</details>" => in_fold = false,
            _ => {}
        }
        match line.split_once(' ').filter(|(marks, _)| in_fold && ["##", "###"].contains(marks)) {
            Some((marks, heading)) => {
                // A translated heading has the form `TITLE {#ID}`.
                let explicit = heading.strip_suffix('}').and_then(|it| it.rsplit_once(" {#"));
                let (title, id) = explicit.unwrap_or((heading, heading));
                // Use the typographic apostrophe, as Pandoc does in Markdown text.
                let html = svg::escape_content(title).replace('\'', "\u{2019}");
                let level = marks.len();
                _ = write!(out, "<h{level} id=\"{}\">{html}</h{level}>", anchor(id));
            }
            None => out += line,
        }
        out.push('\n');
    }
    out
}

/// Returns the id that a heading has in every form of the chapter.
fn anchor(heading: &str) -> String {
    let is_kept =
        |character: &char| character.is_alphanumeric() || matches!(character, ' ' | '-' | '_');
    heading.trim().to_lowercase().chars().filter(is_kept).collect::<String>().replace(' ', "-")
}

/// Returns the folder of the chapter's source files.
pub fn chapter_source() -> PathBuf {
    xtask::root().join("content/chapter")
}

/// Returns the file names of the chapter's sections, in reading order.
pub fn chapter_files() -> Vec<String> {
    files_in(&chapter_source())
}

/// Returns the file names of the sections of the book whose source is in a folder.
fn files_in(source: &Path) -> Vec<String> {
    let summary = fs::read_to_string(source.join("SUMMARY.md")).expect("SUMMARY.md");
    summary.split(['(', ')']).filter(|word| word.ends_with(".md")).map(str::to_owned).collect()
}

/// Creates an empty folder in target/books. The folder remains after the test, for inspection.
pub fn folder(name: &str) -> PathBuf {
    let dir = xtask::root().join("target/books").join(name);
    drop(fs::remove_dir_all(&dir));
    fs::create_dir_all(dir.join("src")).expect("a folder");
    dir
}
