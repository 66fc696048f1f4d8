//! The glossary popovers on every page.

use crate::reader::Reader;
use serde_json::json;
use suite::browser::{Screen, Theme, key};

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn clicking_a_term_shows_its_definition() {
    let reader = Reader::new(Screen::PHONE, Theme::Light, "bivalence/?t=1");
    // The names of metrics look like terms, but they do not come from the glossary. A caption's
    // terms are marked separately, because the caption changes.
    let terms = "[...document.querySelectorAll('.term:not(th *,.caption *)')].filter(el => el.checkVisibility()).map(el => el.innerText.toLowerCase())";
    reader.wait_for("marked terms", &format!("return {terms}.length > 2"));
    let terms = reader.run(&format!("return {terms}"), &[]);
    let terms = terms.as_array().expect("a list of terms");
    let is_unique =
        |term: &serde_json::Value| terms.iter().filter(|other| *other == term).count() == 1;
    assert!(terms.iter().all(is_unique), "a term is marked twice: {terms:?}");

    reader.press_named("Valency");
    reader
        .wait_for_text(".meaning", "The set of decisions that are reachable from a configuration");
    reader.wait_for_text(".meaning", "Fischer, Lynch & Paterson 1985, section 3");
    reader.assert_no_errors("with a definition open");
    let is_in_viewport = "const { left, right, top, bottom } = document.querySelector('.meaning').getBoundingClientRect(); \
                  return left >= 0 && right <= innerWidth && top >= 0 && bottom <= innerHeight";
    assert_eq!(reader.run(is_in_viewport, &[]), json!(true));
    reader.press(key::ESCAPE);
    reader.wait_for("the definition to close", "return !document.querySelector('.meaning')");
    let focused = reader.run("return document.activeElement.innerText", &[]);
    assert_eq!(focused.as_str().map(str::to_lowercase).as_deref(), Some("valency"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_glossary_search_finds_a_term_by_its_alias() {
    let reader = Reader::without_motion("cap/");
    reader.press_named("Glossary");
    reader.wait_for_text("dialog", "On this page");
    reader.wait_for_text("dialog section", "linearizable");
    reader.assert_no_errors("with the glossary");
    reader.type_into("dialog input", "lww");
    reader.wait_for(
        "only the term with this alias",
        "const left = [...document.querySelectorAll('.terms li')].filter(el => el.checkVisibility()); \
         return left.length === 1 && left[0].innerText.startsWith('last write wins')",
    );
    reader.type_into("dialog input", "?");
    reader.wait_for_text("dialog", "No term matches your search.");
    reader.press(key::ESCAPE);
    reader.wait_for("the dialog to close", "return !document.querySelector('dialog')");
}
