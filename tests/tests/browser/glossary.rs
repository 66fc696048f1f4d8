//! The glossary popovers on every page.

use crate::reader::Reader;
use serde_json::json;
use suite::browser::{Screen, Theme, key};

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_dotted_word_says_what_it_means() {
    let reader = Reader::with(Screen::PHONE, Theme::Light, "bivalence/?t=1");
    // The names of metrics look like terms, but they do not come from the glossary. A caption is
    // marked by itself, because it changes.
    let terms = "[...document.querySelectorAll('.term:not(th *,.caption *)')].filter(el => el.checkVisibility()).map(el => el.innerText.toLowerCase())";
    reader.wait_for("words", &format!("return {terms}.length > 2"));
    let terms = reader.run(&format!("return {terms}"), &[]);
    let terms = terms.as_array().expect("words");
    let first = |term: &serde_json::Value| terms.iter().filter(|other| *other == term).count() == 1;
    assert!(terms.iter().all(first), "each once: {terms:?}");

    reader.press_named("Valency");
    reader.sees(".meaning", "The set of decisions that are reachable from a configuration");
    reader.sees(".meaning", "Fischer, Lynch & Paterson 1985, section 3");
    reader.finds_nothing_wrong("with a meaning in sight");
    let within = "const { left, right, top, bottom } = document.querySelector('.meaning').getBoundingClientRect(); \
                  return left >= 0 && right <= innerWidth && top >= 0 && bottom <= innerHeight";
    assert_eq!(reader.run(within, &[]), json!(true));
    reader.press(key::ESCAPE);
    reader.wait_for("no meaning", "return !document.querySelector('.meaning')");
    let focused = reader.run("return document.activeElement.innerText", &[]);
    assert_eq!(focused.as_str().map(str::to_lowercase).as_deref(), Some("valency"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn all_terms_are_found_by_what_is_typed() {
    let reader = Reader::at_a_desk("cap/");
    reader.press_named("Glossary");
    reader.sees("dialog", "On this page");
    reader.sees("dialog section", "linearizable");
    reader.finds_nothing_wrong("with the glossary");
    reader.type_into("dialog input", "lww");
    reader.wait_for(
        "the one that goes by that name too",
        "const left = [...document.querySelectorAll('.terms li')].filter(el => el.checkVisibility()); \
         return left.length === 1 && left[0].innerText.startsWith('last write wins')",
    );
    reader.type_into("dialog input", "?");
    reader.sees("dialog", "No term matches your search.");
    reader.press(key::ESCAPE);
    reader.wait_for("the page", "return !document.querySelector('dialog')");
}
