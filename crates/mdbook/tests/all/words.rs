//! The addresses of linked words, their HTML form, and the figures that they are bound to.

use crate::notes::noted;
use crate::sketches::{HTML, PAPER, block};
use mdbook_bivalent::{OutputTarget, WordAddress, expand};
use serde_json::{Value, json};

#[test]
fn addresses_are_read_as_in_the_scripts() {
    let cases = include_str!("../../../../tests/words.json");
    for case in serde_json::from_str::<Vec<Value>>(cases).expect("JSON") {
        let url = case["url"].as_str().expect("an address");
        let WordAddress { targets, settings, figure } = WordAddress::parse(url).expect(url);
        let settings = params::Link::parse(&format!("cap?{settings}")).0.pairs;
        assert_eq!(
            json!({"url": url, "targets": targets, "settings": settings, "figure": figure}),
            case
        );
    }
}

#[test]
fn a_word_names_its_figure_by_an_id_that_is_unique_in_the_book() {
    let (first, second) = (block("label = main"), block(""));
    let chapter = format!("{first}\n[^a]\n\n[^a]: [A](fig:n:A#main) [B](fig:n:B)\n\n{second}");
    let html = expand(&chapter, OutputTarget { chapter_number: 7, ..HTML }).expect("words");
    for (id, node) in [("bivalent-7-1", 'A'), ("bivalent-7-2", 'B')] {
        assert!(html.contains(&format!("data-figure=\"{id}\" data-highlight=\"n:{node}\"")));
        assert_eq!(html.matches(&format!(" id=\"{id}\"")).count(), 1);
    }
}

#[test]
fn an_html_link_is_converted_and_checked() {
    for prose in [
        "é <a class=x href=\"fig:n:B\" title=\"node\">B</a>",
        "<p title='>'>1 < 2 <A class=x\r\nHREF='fig:n%3AB' title=node>B</a></p>",
        "> See <a class=x\n> href=fig:n:B title=node>B</a>",
        "> <p><a class=x\n> href=fig:n:B title=node>B</a>",
    ] {
        let chapter = format!("{prose}\n\n{}", block(""));
        let live =
            r#"<a class="x" data-figure="bivalent-1-1" data-highlight="n:B" data-look="node">B<"#;
        for (book, word) in [(HTML, live), (PAPER, r#"<a class="x bivalent-node">B<"#)] {
            assert!(expand(&chapter, book).expect(prose).contains(word), "{prose}");
        }
    }
    for address in ["n:Z", "?speed=1", "n:B#nowhere"] {
        let (_, note) = noted(&format!("\n<a href='fig:{address}'>B</a>\n\n{}", block("")));
        assert!(note.starts_with("2: fig: "), "{note}");
    }
    let no_words =
        "`<a href=fig:x>`\n\n<!-- > <a href=fig:x> -->\n<script>'<a href=fig:x>'</script>";
    assert_eq!(expand(no_words, HTML).as_deref(), Ok(no_words));
}

#[test]
fn a_word_before_the_authors_own_element_is_left_to_the_browser() {
    let own = "<a href=fig:n:E>E</a> [D](fig:n:D#own)\n<bivalent-figure id=own src=cap></bivalent-figure>";
    let html = expand(&format!("{own}\n\n{}", block("")), HTML).expect("words");
    assert!(html.starts_with("<a data-figure=\"\" ") && html.contains("data-figure=\"own\""));
}
