//! A released chapter still builds, with its sketches, pairs, linked words and claims.

use mdbook_preprocessor::PreprocessorContext;
use mdbook_preprocessor::book::{Book, Chapter};
use std::fs;
use std::path::Path;
use std::process::{Command, Stdio};

const FOLDER: &str =
    concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/compatibility/files-0.5.0/chapter");

/// The chapter's settings without the strict options, with which reworded texts would fail.
const SETTINGS: &str = "[preprocessor.bivalent]
base = 'https://example.org/bivalent'
number-figures = true
site-links = true";

fn recorded_book() -> Book {
    let mut book = Book::new();
    for file in fs::read_dir(FOLDER).expect(FOLDER) {
        let name = file.expect("a file").file_name().display().to_string();
        if name.ends_with(".md") {
            let text = fs::read_to_string(Path::new(FOLDER).join(&name)).expect(&name);
            book.push_item(Chapter::new(&name, text, &name, Vec::new()));
        }
    }
    book
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_chapter_of_0_5_0_builds_and_its_claims_hold() {
    let context =
        PreprocessorContext::new(FOLDER.into(), SETTINGS.parse().expect("settings"), "html".into());
    let mut command = Command::new(env!("CARGO_BIN_EXE_mdbook-bivalent"));
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut preprocessor = command.spawn().expect("the preprocessor");
    let input = preprocessor.stdin.take().expect("its input");
    serde_json::to_writer(input, &(context, recorded_book())).expect("a written book");
    let output = preprocessor.wait_with_output().expect("its output");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let book = String::from_utf8_lossy(&output.stdout);
    for (markup, count) in [
        ("<bivalent-figure ", 78),
        (" bare=", 65),
        (" observer=", 13),
        (" data-highlight=", 102),
        (" data-set=", 4),
    ] {
        assert_eq!(book.matches(markup).count(), count, "{markup}");
    }
}
