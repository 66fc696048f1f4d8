//! A released chapter still builds after the upgrade steps, with its sketches, pairs, linked words and claims.

use mdbook_preprocessor::PreprocessorContext;
use mdbook_preprocessor::book::{Book, Chapter};
use params::Link;
use std::fs;
use std::path::Path;
use std::process::{Command, Stdio};

const RECORDS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/compatibility");

/// The markup that the tests count: figures, bare figures, pairs, linked words, linked phrases and
/// links with a scenario's text.
const MARKUP: [&str; 6] =
    ["<bivalent-figure ", " bare=", " observer=", " data-highlight=", " data-set=", ";scenario="];

/// The chapter's settings. It is not strict, because its claims quote texts that have been reworded.
const SETTINGS: &str = "[preprocessor.bivalent]
base = 'https://example.org/bivalent'
number-figures = true
site-links = true
strict = false";

/// Applies the upgrade steps to a chapter: each link gets `v=1`, and each block without statements
/// keeps its times.
pub fn upgraded(chapter: &str) -> String {
    let upgrade = |rest: &str| {
        let (body, after) = rest.split_once("```").expect("a closing fence");
        let (link, options) = body.split_once('\n').expect("a line");
        if link.contains(' ') || link == "quiz" {
            return rest.to_owned();
        }
        let has_statements = options.lines().any(scenario::is_statement);
        let switch = if has_statements { "" } else { "perform = false\n" };
        format!("{}\n{switch}{options}```{after}", Link::stored_text(link))
    };
    let mut parts = chapter.split("```bivalent\n");
    let start = parts.next().unwrap_or_default().to_owned();
    parts.fold(start, |text, rest| text + "```bivalent\n" + &upgrade(rest))
}

fn recorded_book(folder: &str) -> Book {
    let mut book = Book::new();
    for file in fs::read_dir(folder).expect(folder) {
        let name = file.expect("a file").file_name().display().to_string();
        if name.ends_with(".md") {
            let text = fs::read_to_string(Path::new(folder).join(&name)).expect(&name);
            book.push_item(Chapter::new(&name, upgraded(&text), &name, Vec::new()));
        }
    }
    book
}

/// Builds a release's chapter with these further settings, and counts each kind of [`MARKUP`] in it.
fn build(release: &str, switches: &str) -> [usize; 6] {
    let folder = &format!("{RECORDS}/files-{release}/chapter");
    let settings = format!("{SETTINGS}\n{switches}").parse().expect("settings");
    let context = PreprocessorContext::new(folder.into(), settings, "html".into());
    let mut command = Command::new(env!("CARGO_BIN_EXE_mdbook-bivalent"));
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut preprocessor = command.spawn().expect("the preprocessor");
    let input = preprocessor.stdin.take().expect("its input");
    serde_json::to_writer(input, &(context, recorded_book(folder))).expect("a written book");
    let output = preprocessor.wait_with_output().expect("its output");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let book = String::from_utf8_lossy(&output.stdout);
    MARKUP.map(|markup| book.matches(markup).count())
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_chapter_of_0_5_0_builds_and_its_claims_hold() {
    assert_eq!(build("0.5.0", ""), [78, 65, 13, 102, 4, 0]);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_chapter_of_0_6_0_builds_and_its_claims_hold() {
    assert_eq!(build("0.6.0", ""), [123, 109, 13, 112, 4, 4]);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_chapter_of_0_7_0_builds_and_its_claims_hold() {
    let switches = "perform = true\nlive-caption = true\nno-chart = true";
    assert_eq!(build("0.7.0", switches), [123, 103, 8, 98, 5, 28]);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_chapter_of_0_8_0_builds_and_its_claims_hold() {
    let switches = "perform = true\nlive-caption = true\nno-chart = true";
    assert_eq!(build("0.8.0", switches), [122, 104, 8, 94, 11, 28]);
}
