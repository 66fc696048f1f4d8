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
