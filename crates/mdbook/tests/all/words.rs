//! The addresses of linked words, their HTML form, and the figures that they are bound to.

use crate::notes::noted;
use crate::sketches::{HTML, PAPER, block};
use mdbook_bivalent::{OutputTarget, WordAddress, expand};
use serde_json::{Value, json};
use std::cell::RefCell;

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
fn an_anchor_in_place_of_a_removed_figure_keeps_the_ids_of_the_later_figures() {
    let figure = block("");
    let chapter = format!("{figure}\n<span id=\"bivalent-1-2\"></span>[B](fig:n:B)\n\n{figure}");
    let html = expand(&chapter, HTML).expect("words");
    assert!(html.contains("data-figure=\"bivalent-1-3\""));
    for number in 1..=3 {
        assert_eq!(html.matches(&format!(" id=\"bivalent-1-{number}\"")).count(), 1);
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

#[test]
fn a_target_that_a_sketch_no_longer_draws_only_warns() {
    let chapter = "[prepare](fig:m:5)\n\n```bivalent\nflp-triangle?paxos=adopt\nbare\n```\n";
    let warnings = RefCell::default();
    expand(chapter, OutputTarget { highlight_warnings: Some(&warnings), ..HTML }).expect("a book");
    let [warning] = <[_; 1]>::try_from(warnings.take()).expect("one warning");
    assert!(warning.message.contains("never shows \"m:5\""), "{}", warning.message);
    assert!(expand(chapter, HTML).is_err(), "strict-highlights must fail the book");
}

#[test]
fn the_value_of_another_key_is_a_target_with_and_without_its_key() {
    let link = "cap?nodes=2&r=1&w=1&keys=2&pace=manual&part=none&values=ordered&len=1s\
                &ev=ic1-3@0.1,ic2-2@0.4";
    let chapter =
        format!("[1](fig:value:1) [1](fig:value:y=1)\n\n```bivalent\n{link}\nbare\n```\n");
    expand(&chapter, HTML).expect("both targets");
}

#[test]
fn without_a_live_figure_a_blue_word_for_a_decision_gets_a_note() {
    let chapter = "[1](fig:value:1 \"new\") [0](fig:value:0 \"new\") [0](fig:value:0 \"old\")\n\n\
                   ```bivalent\nflp-triangle?give=safe&same=on\nbare\n```\n";
    let notes = RefCell::default();
    expand(chapter, OutputTarget { warnings: Some(&notes), ..PAPER }).expect("a book");
    let looks: Vec<_> =
        notes.take().iter().map(|it| it.message.rsplit(' ').next().unwrap().to_owned()).collect();
    assert_eq!(looks, ["decided-1", "decided-0"]);
    expand(chapter, HTML).expect("a live figure corrects the colours");
}

#[test]
fn a_word_may_use_an_authors_name_and_the_first_word_on_an_arrow() {
    let figure = "```bivalent\ncap?n=3&r=2&w=2&stored=on\nC crashes\nAlice writes 2 at A\nC restarts\n\
                  Bob reads at B\n```";
    let check = |target| expand(&format!("[word](fig:{target})\n\n{figure}"), HTML).map(drop);
    assert_eq!(["n:Bob", "value:repair"].map(check), [Ok(()), Ok(())]);
    assert!(check("n:Carol").is_err() && check("value:hint").is_err());
}
