//! The likely mistakes, which fail a strict book but still allow a figure.

use crate::sketches::{HTML, PAIR, block};
use mdbook_bivalent::{OutputTarget, expand};
use std::cell::RefCell;

/// Returns a lenient book's chapter and its one warning, which must be an error without a collector.
pub fn noted(chapter: &str) -> (String, String) {
    let notes = RefCell::default();
    let book = OutputTarget { warnings: Some(&notes), ..HTML };
    let html = expand(chapter, book).expect(chapter);
    let [note] = <[_; 1]>::try_from(notes.take()).expect(chapter);
    assert_eq!(expand(chapter, HTML).expect_err(chapter)[0].line, note.line);
    (html, format!("{}: {}", note.line, note.message))
}

fn fails(chapter: &str) -> bool {
    expand(chapter, OutputTarget { warnings: Some(&RefCell::default()), ..HTML }).is_err()
}

#[test]
fn a_warning_of_the_page_is_reported_at_its_line() {
    for (chapter, start) in [
        ("```bivalent\nbivalence?order=AB,CB,AC\n```".to_owned(), "2: order: "),
        (block("against = cap?len=2s&ev=d9999@1"), "4: d9999@1 did nothing"),
        (block("expect = with ev=rA@1: metric stale: = 0"), "4: expect: with ev=rA@1: rA@1 did"),
        (format!("[a](fig:?ev=rA@1)\n{}", block("")), "1: fig: with ev=rA@1: rA@1 did"),
        (block(&format!("{PAIR}\ntitles = P(a | b)|P(a | c)")), "6: titles: "),
        (block(r#"label = "fig\-a""#), "4: label: a single backslash"),
    ] {
        let (_, note) = noted(&chapter);
        assert!(note.starts_with(start), "{note}");
    }
}

#[test]
fn prose_keeps_its_backslashes() {
    let options = [PAIR, r#"caption = "\(2\Delta\) \\ \"""#, r#"titles = "a\|b|c""#].join("\n");
    let html = expand(&block(&options), HTML).expect("a pair");
    assert!(html.contains(r">\(2\Delta\) \ &quot;<") && html.contains(r#"titles="a\|b|c""#));
}

#[test]
fn a_block_in_a_definition_list_is_checked_like_any_other() {
    for (start, indent) in [("Term\n: Text\n\n    ", "\n    "), ("Term\n: ", "\n  ")] {
        let chapter = |options| start.to_owned() + &block(options).replace('\n', indent);
        assert!(expand(&chapter(""), HTML).expect(start).contains("<bivalent-figure"));
        let false_claim = chapter("expect = linearizable: violated");
        assert!(fails(&false_claim));
        let without_lists = OutputTarget { definition_lists: false, ..HTML };
        assert_eq!(expand(&false_claim, without_lists).as_ref(), Ok(&false_claim));
        assert!(fails(&chapter("colour = red")));
    }
}
