//! A book with `copy-from` on another machine, with another release, or after an interruption.

use super::{Book, COPY, MANIFEST, RELEASE, SCENARIO, element};
use serde_json::json;
use std::collections::BTreeMap;
use std::fs;

const STYLE: &str = "src/bivalent/assets/b1-partial/style.css";

/// The copy that release 0.8.0 made for the figure `cap`.
const COPY_0_8_0: &str = include_str!("copy-0.8.0.json");

/// The copy that release 0.9.0 made for the figures `cap` and `hol`, with the module `all`.
const COPY_0_9_0: &str = include_str!("copy-0.9.0.json");

impl Book {
    /// Returns a book with a recorded copy.
    fn with_copy(name: &str, recorded: &str, line_ending: &str) -> Self {
        let book = Self::new(name);
        let files: BTreeMap<String, String> = serde_json::from_str(recorded).expect("the files");
        for (path, text) in files {
            book.write(&format!("{COPY}/{path}"), &text.replace('\n', line_ending));
        }
        book
    }

    /// Builds the HTML book with `strict = false`. By default, the build must fail and write nothing,
    /// because it has only figures of `release`.
    fn build_leniently(&self, chapter: &str, release: &str) -> String {
        let files = self.files();
        let error = self.build(chapter).expect_err("figures of another release");
        assert!(error.contains(&format!("(release {release}) may contradict")), "{error}");
        assert_eq!(self.files(), files);
        let [_, log] = self.run("html", &json!({ "strict": false }), chapter).expect("a book");
        log
    }

    fn remove_site(&self) {
        fs::remove_dir_all(self.0.join("site")).expect("the site");
    }
}

#[test]
fn a_sufficient_copy_replaces_a_missing_site() {
    let book = Book::new("co-author");
    book.build(&(element("src=cap") + &element("src=hol"))).expect("a book");
    book.remove_site();
    let files = book.files();
    // The files of a removed figure stay, because nothing could bring them back.
    for chapter in [element("src=cap"), element("src=hol")] {
        let log = book.build(&chapter).expect("a book");
        assert!(log.contains("warning: copy-from: cannot open the folder"), "{log}");
        assert!(log.ends_with(&format!("the book keeps its copy of release {RELEASE}\n")), "{log}");
    }
    assert_eq!(book.build("No figure.").as_deref(), Ok(""));
    assert_eq!(book.files(), files);

    for (chapter, lacking) in
        [(SCENARIO, "cap-scenario.js"), (&element("src=cap language=zh"), "cover.svg")]
    {
        let error = book.build(chapter).expect_err(lacking);
        assert!(error.contains("is not sufficient") && error.contains(lacking), "{error}");
    }
    fs::remove_file(book.0.join("src/bivalent/assets/b1-partial/chunk-B2.js")).expect("a script");
    assert!(book.build(&element("src=cap")).expect_err("a damaged copy").contains("chunk-B2.js"));
}

#[test]
fn the_copy_of_0_8_0_outlasts_a_site_of_another_release() {
    for (line_ending, release) in [("\n", "0.7.0"), ("\r\n", "99.0.0")] {
        let book = Book::with_copy("kept", COPY_0_8_0, line_ending);
        book.catalogue(release, 250);
        let files = book.files();
        let log = book.build_leniently(&element("src=cap"), "0.8.0");
        assert!(log.contains(&format!("is release {release}, but this command")), "{log}");
        assert!(log.contains("the book keeps its copy of release 0.8.0"), "{log}");
        // This program cannot know the files of either release.
        assert!(book.build(&element("src=hol")).expect_err(release).contains("is not sufficient"));
        assert_eq!(book.files(), files);
    }
}

#[test]
fn a_lenient_book_copies_a_site_of_an_earlier_release_if_its_copy_is_not_sufficient() {
    for book in [Book::new("ignored-copy"), Book::with_copy("new-figure", COPY_0_8_0, "\n")] {
        book.catalogue("0.8.0", 250);
        let log = book.build_leniently(&element("src=hol"), "0.8.0");
        assert!(log.contains("the book gets a copy of release 0.8.0"), "{log}");
        assert!(book.files().contains_key("@modules/hol_bg.wasm"));
    }
}

#[test]
fn a_copy_of_this_release_outlasts_a_site_of_another_release() {
    let book = Book::new("outdated-site");
    book.build(&element("src=cap")).expect("a book");
    book.catalogue("0.8.0", 250);
    let log = book.build(&element("src=cap")).expect("a book");
    assert!(log.contains(&format!("the book keeps its copy of release {RELEASE}")), "{log}");
}

#[test]
fn a_copy_whose_line_endings_git_has_converted_is_updated() {
    let book = Book::with_copy("line-endings", COPY_0_8_0, "\r\n");
    assert!(book.read(STYLE).contains("\r\n"));
    book.build(&element("src=hol")).expect("a book");
    assert_eq!(book.read(STYLE), "style.css");
    assert_eq!(book.read("src/bivalent/.gitattributes"), "* -text\n");
    assert!(!book.files().contains_key("cap/cover.svg"));
    book.build("No figure.").expect("a book");
    assert!(!book.0.join(COPY).exists());
}

#[test]
fn an_author_keeps_their_own_git_attributes() {
    let book = Book::with_copy("attributes", COPY_0_8_0, "\n");
    book.write("src/bivalent/.gitattributes", "* binary\n");
    book.build(&element("src=cap")).expect("a book");
    assert_eq!(book.read("src/bivalent/.gitattributes"), "* binary\n");
}

#[test]
fn the_temporary_file_of_an_interrupted_build_is_deleted() {
    let book = Book::new("interrupted");
    book.build(&element("src=cap")).expect("a book");
    book.write("src/bivalent/.copying-notes", "mine");
    let files = book.files();
    book.write("src/bivalent/.copying-7", "half a file");
    book.build(&element("src=cap")).expect("a book");
    assert_eq!(book.files(), files);
}

#[test]
fn a_deleted_manifest_is_written_again() {
    let book = Book::new("manifest");
    book.build(&element("src=cap")).expect("a book");
    let manifest = book.read(MANIFEST);
    fs::remove_file(book.0.join(MANIFEST)).expect("the manifest");
    book.build(&element("src=cap")).expect("a book");
    assert_eq!(book.read(MANIFEST), manifest);
}

#[test]
fn the_copy_of_0_9_0_is_kept_without_a_site_and_updated_with_one() {
    let chapter = element("src=cap") + &element("src=hol");
    let kept = Book::with_copy("kept-0.9.0", COPY_0_9_0, "\n");
    kept.remove_site();
    let files = kept.files();
    assert!(files.contains_key(".gitattributes") && files.contains_key("@modules/all_bg.wasm"));
    let log = kept.build_leniently(&chapter, "0.9.0");
    assert!(log.contains("the book keeps its copy of release 0.9.0"), "{log}");
    assert_eq!(kept.files(), files);

    let updated = Book::with_copy("updated-0.9.0", COPY_0_9_0, "\n");
    updated.build(&chapter).expect("a book");
    assert_eq!(updated.read(STYLE), "style.css");
    updated.build("No figure.").expect("a book");
    assert!(!updated.0.join(COPY).exists());
}
