//! The tours, and the ways into them from the gallery.

use crate::reader::Reader;
use lessons::tours;
use serde_json::json;
use suite::browser::{Capability, Screen, Theme, key};
use suite::site;

fn at(screen: Screen, theme: Theme, page: &str) -> Reader {
    let reader = Reader::with(screen, theme, "");
    reader.open(&format!("{}{page}", site::url()));
    reader
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn keys_alone_predict_and_the_run_settles_it() {
    let reader = Reader::at_a_desk("");
    reader.press_named("Tour 1");
    reader.wait_for(
        "the step",
        "return document.querySelector('#hang details') && document.activeElement.id === 'hang'",
    );
    assert_eq!(reader.count("bivalent-figure"), 0, "it runs before the prediction");
    reader.wait_for("its terms", "return !!document.querySelector('#hang .term')");
    let terms = (0..reader.count("#hang .term")).map(|_| key::TAB);
    for pressed in terms.chain([key::TAB, key::TAB, key::SPACE, key::TAB, key::ENTER]) {
        reader.press(pressed);
    }
    reader
        .sees("#hang .result", "Your prediction was wrong. The answer: No, every client must wait");
    reader.finds_nothing_wrong("a step with its result");
    reader.press_named("All steps");
    reader.sees("#intuition", "predicted wrongly");
    let progress =
        reader.run("localStorage.clear(); return document.getElementById('progress').href", &[]);
    reader.open(progress.as_str().expect("a link"));
    reader.sees("#intuition", "predicted wrongly");
    assert_eq!(reader.count("#hang fieldset:disabled"), 1, "it can be predicted again");
    reader.press_named("Clear your predictions");
    reader.wait_for(
        "an open question",
        "return !!document.querySelector('#hang:has(details) fieldset:enabled')",
    );
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn every_step_runs_to_what_it_measures() {
    let reader = at(Screen::PHONE, Theme::Dark, "tours/");
    for step in tours::all().iter().flat_map(|tour| &tour.steps) {
        let predict = "location.hash = arguments[0]; \
                       const form = document.querySelector(location.hash + ' form'); \
                       form.choice.value = arguments[1]; form.requestSubmit()";
        reader.run(predict, &[json!(step.id), json!(step.correct_index)]);
        let skip = "document.querySelector(':target .result button')?.click(); \
                    return document.querySelector(':target .measured')?.textContent";
        let measured = reader.wait_for(&step.id, skip).to_string();
        let expected = step.step.expect.metric.get(&step.shows).map_or("Checked: ", String::as_str);
        assert!(
            measured.contains(expected) && !measured.contains("undefined"),
            "{}: {measured}",
            step.id
        );
    }
    reader.finds_nothing_wrong("the last step");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_link_leads_to_a_question_or_to_the_nearest_step() {
    let reader = at(Screen::NARROW, Theme::Light, "tours/#fencing-question");
    assert!(reader.is_shown("#fencing .ask") && !reader.is_shown("#hang"));
    reader.run("location.hash = 'retrying'", &[]);
    reader.sees("#gone", "The closest match is A retry is a second request");
    reader.finds_nothing_wrong("the overview");
    if Capability::Paper.are_there() {
        reader.show_on_paper();
        assert!(
            ["#hang .still", "#frontier .ask", "#hang-lesson"]
                .iter()
                .all(|css| reader.is_shown(css))
        );
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn the_gallery_finds_a_term_by_keys() {
    let reader = Reader::at_a_desk("");
    reader.press('/');
    reader.type_into(":focus", "read repair");
    reader.sees(".search li", "Term");
    reader.finds_nothing_wrong("what was found");
    reader.press(key::DOWN);
    reader.press(key::ENTER);
    reader.wait_for("the term", "return location.hash === '#term-read-repair'");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_story_explains_its_terms() {
    let reader = at(Screen::PHONE, Theme::Dark, "tours/#retry");
    reader.wait_for(
        "a term",
        "const term = document.querySelector('#retry .term'); term?.click(); return !!term",
    );
    reader.sees(".meaning", "A consensus protocol for a replicated log");
    reader.finds_nothing_wrong("a term's meaning");
    reader.press(key::ESCAPE);
    reader.press_named("Glossary");
    reader.sees("dialog", "split brain");
}
