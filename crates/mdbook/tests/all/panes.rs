//! Blocks that choose panes, or rename the labels of a summary.

use crate::sketches::HTML;
use mdbook_bivalent::{OutputTarget, expand};
use std::cell::RefCell;

fn block(link: &str, options: &str) -> String {
    format!("```bivalent\n{link}\nbare\n{options}\n```\n")
}

/// Returns the heights of a figure's images: for a phone, and then for other screens.
fn heights(html: &str) -> Vec<f32> {
    let values = html.split(" height=\"").skip(1);
    values.filter_map(|rest| rest.split('"').next()?.parse().ok()).collect()
}

#[test]
fn a_bare_figure_has_a_higher_image_for_the_stacked_panes_of_a_phone() {
    let html = expand(&block("modes?panes=stage,summary", ""), HTML).expect("a figure");
    assert!(matches!(heights(&html)[..], [narrow, wide] if narrow > wide), "{:?}", heights(&html));
}

#[test]
fn a_phrase_can_choose_panes() {
    let chapter = format!("[the summary](fig:?panes=summary)\n\n{}", block("modes", ""));
    assert!(expand(&chapter, HTML).is_ok());
    assert!(expand(&chapter.replace("=summary", "=tree"), HTML).is_err());
}

#[test]
fn a_label_that_is_cut_short_is_noted() {
    let notes_for = |text: &str| {
        let notes = RefCell::default();
        let chapter = block("modes?panes=summary", &format!("names = \"normal:{text}\""));
        expand(&chapter, OutputTarget { hints: Some(&notes), ..HTML }).expect("a figure");
        notes.take().into_iter().map(|note| note.message).collect::<String>()
    };
    assert_eq!(notes_for("Target"), "");
    assert!(notes_for(&"W".repeat(40)).contains("label normal does not fit"));
}

/// Expands a chapter as a strict book does, and returns its HTML and the notes that fail no book.
fn html_and_notes(chapter: &str) -> (String, String) {
    let notes = RefCell::default();
    let html = expand(chapter, OutputTarget { hints: Some(&notes), ..HTML }).expect("a figure");
    (html, notes.take().into_iter().map(|note| note.message).collect())
}

#[test]
fn a_retired_label_is_noted_and_fails_no_book() {
    let steps = "<ol slot=\"steps\"><li data-t=\"0.5s\">All is well.</li></ol>";
    for (link, options) in [
        ("modes?panes=summary&names=this-run:ours", ""),
        ("modes?v=1&panes=summary&names=this-run:ours", ""),
        ("modes?panes=summary", "names = \"this-run:ours\""),
        ("modes?panes=summary&names=this-run:ours", steps),
        ("cap?panes=summary&names=this-run:ours", "Alice writes 1 at A"),
    ] {
        let (_, notes) = html_and_notes(&block(link, options));
        assert_eq!(notes.matches("no longer has the label this-run").count(), 1, "{link}: {notes}");
    }
}

#[test]
fn an_empty_label_reaches_the_element_and_a_mistake_names_its_key_once() {
    let (html, notes) = html_and_notes(&block("modes?panes=summary", "names = \"normal:,A:Oslo\""));
    assert!(html.contains(" names=\"normal:,A:Oslo\"") && notes.is_empty(), "{notes}");
    let errors = expand(&block("modes?panes=summary&names=usual:Target", ""), HTML);
    let message = &errors.expect_err("an unknown label")[0].message;
    assert!(message.contains("Target: names: There is no label \"usual\""), "{message}");
}

#[test]
fn a_control_that_cannot_change_the_panes_is_noted_with_those_that_can() {
    let notes_for = |link: &str, params: &str| {
        html_and_notes(&block(link, &format!("params = \"{params}\""))).1
    };
    // A run without random faults or jitter does not depend on its seed.
    let notes = notes_for("quorums?panes=summary", "seed,r");
    assert!(notes.starts_with("params: seed does not change the picture"), "{notes}");
    let (_, others) = notes.split_once("These controls change it: ").expect(&notes);
    assert_eq!(notes_for("quorums?panes=summary", others.trim_end_matches('.')), "");
    assert_eq!(notes_for("quorums?panes=summary", "n,r,w"), "");
    assert_eq!(notes_for("quorums?panes=stage,summary", "latency"), "");
}
