//! `bivalent mdbook` speaks mdBook's protocol for preprocessors.

use crate::call::{Output, bivalent, call};
use serde_json::json;

fn preprocess(chapter: &str) -> Output {
    let config = json!({ "preprocessor": { "bivalent": { "base": "https://example.org/" } } });
    let context =
        json!({ "root": ".", "config": config, "renderer": "html", "mdbook_version": "0.5.2" });
    let chapter = json!({ "Chapter": {
        "name": "One", "content": chapter, "number": null, "sub_items": [], "path": "one.md",
        "source_path": "one.md", "parent_names": [],
    } });
    call(&["mdbook"], json!([context, { "items": [chapter] }]).to_string().as_bytes())
}

#[test]
fn a_block_becomes_a_figure_and_the_other_text_stays() {
    assert_eq!(bivalent("mdbook supports html").status, 0);
    let prose = "A mark of direction \u{202e}, and a control character \u{9b}.";
    let output = preprocess(&format!("{prose}\n\n```bivalent\ncap?len=1s\n```\n"));
    assert_eq!(output.status, 0, "{}", output.err);
    let book = output.json();
    let chapter = book["items"][0]["Chapter"]["content"].as_str().expect("a text");
    assert!(chapter.contains(prose) && chapter.contains("<bivalent-figure "), "{chapter}");
}

#[test]
fn a_false_claim_and_an_input_that_is_no_book_fail() {
    let output = preprocess("```bivalent\ncap?mode=ap\nexpect = \"linearizable: holds\"\n```\n");
    assert!(output.status == 3 && output.err.contains("one.md"), "{}", output.err);
    let output = call(&["mdbook"], b"{}");
    assert!(output.status == 3 && output.err.contains("expected a book"), "{}", output.err);
}
