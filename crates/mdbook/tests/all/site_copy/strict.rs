//! The settings `strict`, `strict-highlights` and `strict-all` of book.toml.

use super::Book;
use serde_json::{Value, json};

/// Builds one block with these settings, and returns the log.
fn build(book: &Book, mut settings: Value, block: &str) -> Result<String, String> {
    settings["copy-from"] = Value::Null;
    book.run("html", &settings, &format!("```bivalent\n{block}\n```")).map(|[_, log]| log)
}

#[test]
fn a_false_claim_or_a_likely_mistake_fails_unless_strict_is_off() {
    let book = Book::new("strict");
    let stored = "cap?n=3&r=2&w=3&stored=on\nC crashes\nAlice writes 2 at A";
    for (block, reason) in [
        ("cap?mode=ap&len=6s\nexpect = result: Linearizable and available", "Not linearizable"),
        ("cap?len=1s\nview = nowhere", "\"nowhere\" for view"),
        ("cap?len=1s\nverdicts = nowhere", "\"nowhere\" for verdicts"),
        ("cap?len=2s&ev=rA@1", "rA@1 did nothing"),
        (&format!("{stored}\nexpect event: written node=Alice"), "Only the hidden write"),
        (&format!("{stored}\nexpect = event: written node=c1"), "only the hidden write"),
    ] {
        let error = build(&book, json!({}), block).expect_err(block);
        assert!(error.contains(reason) && error.contains("strict = false"), "{error}");
        let log = build(&book, json!({ "strict": false }), block).expect(block);
        assert!(log.contains("warning: src/one.md:") && log.contains(reason), "{log}");
    }
}

#[test]
fn an_untested_property_does_not_hold_even_if_strict_is_off() {
    let book = Book::new("untested");
    let build = |status| {
        let block = format!(
            "cap?example=none&mode=cp&pace=manual&part=none\nexpect = linearizable: {status}"
        );
        build(&book, json!({ "strict": false }), &block)
    };
    assert!(build("holds").expect_err("no read").contains("expected holds, found waiting"));
    assert_eq!(["waiting", "unknown"].map(build), [Ok(String::new()), Ok(String::new())]);
}

#[test]
fn a_highlight_that_is_not_drawn_fails_only_on_request() {
    let book = Book::new("highlights");
    let block = "cap?len=1s\n<ol slot=\"steps\"><li data-highlight=\"n:Z\">One.</li></ol>";
    for (key, builds) in [("strict", true), ("strict-highlights", false), ("strict-all", false)] {
        let result = build(&book, json!({ key: true }), block);
        assert_eq!(result.is_ok(), builds, "{key}");
        assert!(result.unwrap_or_else(|error| error).contains("does not have \"n:Z\""), "{key}");
    }
}
