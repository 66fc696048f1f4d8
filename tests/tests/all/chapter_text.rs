//! The source of the chapter, in `content/chapter/`: its length, its figures and its links.

use std::collections::BTreeSet;
use std::fs;
use suite::book::{BuiltBook, chapter_files, chapter_source, folder};

fn section(file: &str) -> String {
    fs::read_to_string(chapter_source().join(file)).expect(file)
}

/// Returns the pieces of the chapter between its code fences. Prose and code blocks alternate.
fn pieces() -> Vec<String> {
    let text: String = chapter_files().iter().map(|file| section(file)).collect();
    text.split("```").map(str::to_owned).collect()
}

#[test]
fn the_chapter_has_7_000_to_10_000_words() {
    let prose: String = pieces().into_iter().step_by(2).collect();
    let words = prose.split_whitespace().filter(|it| it.contains(char::is_alphanumeric)).count();
    assert!((7_000..=10_000).contains(&words), "{words} words");
}

#[test]
fn the_chapter_uses_every_diagram_and_every_figure_has_an_expectation() {
    let pieces = pieces();
    let blocks = pieces.iter().skip(1).step_by(2).filter_map(|it| it.strip_prefix("bivalent\n"));
    let mut used = BTreeSet::new();
    for block in blocks {
        assert!(block.contains("\nexpect = "), "this figure has no expectation: {block}");
        used.extend(block.split(['?', '\n']).next());
    }
    assert_eq!(used, diagrams::ENTRIES.iter().map(|entry| entry.id).collect());
}

/// The site's page, the EPUB and the PDF join the sections, so an anchor must name one heading.
#[test]
fn no_two_headings_are_the_same() {
    let prose: String = pieces().into_iter().step_by(2).collect();
    let mut seen = BTreeSet::new();
    for heading in prose.lines().filter(|line| line.starts_with('#')) {
        assert!(seen.insert(heading.trim_start_matches('#').to_lowercase()), "{heading}");
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn every_expectation_of_the_chapter_is_met() {
    BuiltBook::chapter(folder("chapter-expectations"), "https://example.org");
}

#[test]
fn the_style_sheet_of_the_epub_has_nothing_that_epubcheck_rejects() {
    let css = section("epub.css");
    for form in [":has(", ":is(", "@bottom-", "@top-"] {
        assert!(!css.contains(form), "move {form} to print.css");
    }
}
