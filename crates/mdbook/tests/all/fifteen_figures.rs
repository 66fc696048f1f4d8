//! The blocks that the manual offers to a book's author.

use crate::sketches::{HTML, PAPER};
use mdbook_bivalent::{OutputTarget, expand};
use std::cell::RefCell;

const PAGE: &str = include_str!("../../../../docs/fifteen-figures.md");

/// The largest number of keys in the link of a block, apart from `vectors`.
const KEYS_MAX: usize = 4;

/// Returns the code of the blocks that start with an opening fence.
fn blocks<'a>(page: &'a str, fence: &str) -> Vec<&'a str> {
    page.split(fence).skip(1).filter_map(|rest| rest.split("\n```").next()).collect()
}

#[test]
fn each_diagram_has_one_short_link_for_html_and_mdbook() {
    let generated = PAGE.split("<!-- ").nth(1).expect("the generated region");
    let [elements, books] = ["```html\n", "```bivalent\n"].map(|fence| blocks(generated, fence));
    assert_eq!([elements.len(), books.len()], [catalogue::ENTRIES.len(); 2]);
    for ((entry, element), book) in catalogue::ENTRIES.iter().zip(elements).zip(books) {
        let link = book.lines().next().expect("a link");
        assert!(link.starts_with(&format!("{}?panes=summary", entry.id)), "{link}");
        assert!(element.contains(&format!(" src=\"{link}\" ")), "{element}");
        let keys = link.split(['?', '&']).skip(1).filter(|it| !it.starts_with("vectors="));
        assert!(keys.count() <= KEYS_MAX, "{link}");
        assert!(!book.contains("params = \"\""), "{link} has no control");
    }
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn every_block_builds_in_a_strict_book_without_a_warning() {
    let first_book = blocks(include_str!("../../../../docs/books.md"), "```bivalent\n")[0];
    for block in blocks(PAGE, "```bivalent\n").into_iter().chain([first_book]) {
        for book in [HTML, PAPER] {
            // Without a collector, every warning except a hint is an error.
            let hints = RefCell::default();
            let chapter = format!("```bivalent\n{block}\n```\n");
            expand(&chapter, OutputTarget { hints: Some(&hints), ..book }).expect(block);
            assert!(hints.borrow().is_empty(), "{block}: {hints:?}");
        }
    }
}
