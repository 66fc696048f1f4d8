//! Builds books with mdBook itself, for tests and benchmarks.

use mdbook_driver::MDBook;
use mdbook_driver::config::Config;
use serde_json::{Map, Value, json};
use std::fs;
use std::path::{Path, PathBuf};

/// A script that scrolls to each figure that starts automatically, and waits until the figure is
/// interactive and fully computed.
pub const VISIT: &str = "
    const frame = () => new Promise(requestAnimationFrame);
    for (const figure of document.querySelectorAll('bivalent-figure:not([reveal=interaction])')) {
        do figure.scrollIntoView(), await frame();
        while (!figure.figure?.player || figure.figure.working);
    }";

/// A book that a test has built. Its folder also holds the preprocessor's messages.
pub struct BuiltBook {
    /// The output folder.
    pub dir: PathBuf,
    /// True if the build succeeded.
    pub done: bool,
}

impl BuiltBook {
    /// Builds the book at `root` as HTML and as Markdown, with the atlas at `base`.
    pub fn of(name: &str, root: &Path, base: &str) -> Self {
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

    /// Builds the sample chapter.
    ///
    /// # Panics
    /// Panics if the build fails.
    pub fn sample(base: &str) -> Self {
        let made = Self::of("sample", &xtask::root().join("docs/book"), base);
        assert!(made.done, "{}", made.read("said"));
        made
    }

    /// Returns the `file://` URL of a page, as `mdbook build --open` would open it.
    pub fn page(&self, name: &str) -> String {
        format!("file://{}", self.dir.join("html").join(name).display())
    }

    /// Returns the URL of a page with all chapters that does not open the print dialog.
    pub fn whole(&self) -> String {
        let page = self.read("html/print.html").replace("window.print", "Object");
        fs::write(self.dir.join("html/whole.html"), page).expect("a page");
        self.page("whole.html")
    }

    /// Returns the text of a file in the output folder. The file `said` has the preprocessor's
    /// messages.
    pub fn read(&self, file: &str) -> String {
        fs::read_to_string(self.dir.join(file)).expect("a file of the book")
    }
}

/// Creates an empty folder in target/books. The folder remains after the test, for inspection.
pub fn folder(name: &str) -> PathBuf {
    let dir = xtask::root().join("target/books").join(name);
    drop(fs::remove_dir_all(&dir));
    fs::create_dir_all(dir.join("src")).expect("a folder");
    dir
}
