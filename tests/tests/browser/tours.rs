//! The tours, and the gallery's links and search.

use crate::reader::Reader;
use content::tours;
use sampling::cases;
use serde_json::json;
use suite::browser::{BrowserConfig, Capability, Screen, Theme, key};
use suite::site;

fn open_page(screen: Screen, theme: Theme, page: &str) -> Reader {
    let reader = Reader::blank(&BrowserConfig::new(screen, theme));
    reader.open(&format!("{}{page}", site::url()));
    reader
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_prediction_made_by_keyboard_is_checked_and_stored() {
    let reader = Reader::without_motion("cap/");
    reader.open(&format!("{}tours/", site::url()));
    reader.click(".overview ol a[href='#hang']");
    reader.wait_for(
        "the step",
        "return document.querySelector('#hang details') && document.activeElement.id === 'hang'",
    );
    assert_eq!(reader.count("bivalent-figure"), 0, "the figure loaded before the prediction");
    reader.wait_for("its terms", "return !!document.querySelector('#hang .term')");
    let terms = (0..reader.count("#hang .term")).map(|_| key::TAB);
    for pressed in terms.chain([key::TAB, key::TAB, key::SPACE, key::TAB, key::ENTER]) {
        reader.press(pressed);
    }
    reader.wait_for_text(
        "#hang .result",
        "Your prediction was wrong. The answer: No, every client must wait",
    );
    reader.assert_no_errors("a step with its result");
    reader.press_named("All steps");
    reader.wait_for_text("#intuition", "predicted wrongly");
    let progress =
        reader.run("localStorage.clear(); return document.getElementById('progress').href", &[]);
    reader.open(progress.as_str().expect("a link"));
    reader.wait_for_text("#intuition", "predicted wrongly");
    assert_eq!(reader.count("#hang fieldset:disabled"), 1, "the prediction can be changed");
    reader.press_named("Clear your predictions");
    reader.wait_for(
        "an open question",
        "return !!document.querySelector('#hang:has(details) fieldset:enabled')",
    );
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn every_step_shows_its_expected_result() {
    let reader = open_page(Screen::PHONE, Theme::Dark, "tours/");
    for step in cases(tours::all().iter().flat_map(|tour| &tour.steps), 0) {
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
    reader.assert_no_errors("the last step");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_link_leads_to_a_question_or_to_the_nearest_step() {
    let reader = open_page(Screen::NARROW, Theme::Light, "tours/#fencing-question");
    assert!(reader.is_shown("#fencing .ask") && !reader.is_shown("#hang"));
    reader.run("location.hash = 'retrying'", &[]);
    reader.wait_for_text("#gone", "The closest match is A retry is a second request");
    reader.assert_no_errors("the overview");
    if Capability::PrintMedia.is_supported() {
        reader.emulate_print();
        assert!(
            ["#hang .still", "#frontier .ask", "#hang-lesson"]
                .iter()
                .all(|css| reader.is_shown(css))
        );
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_gallery_search_works_by_keyboard() {
    let reader = Reader::without_motion("");
    reader.press('/');
    reader.type_into(":focus", "read repair");
    reader.wait_for_text(".search li", "Term");
    reader.assert_no_errors("with search results");
    reader.press(key::DOWN);
    reader.press(key::ENTER);
    reader.wait_for("the term", "return location.hash === '#term-read-repair'");

    let reader = Reader::without_motion("");
    reader.type_into(".search input", "read repair");
    reader.wait_for_text(".search li", "Term");
    reader.press(key::ENTER);
    reader.wait_for("the first result", "return location.hash === '#term-read-repair'");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_gallery_search_answers_a_students_questions() {
    let reader = Reader::without_motion("");
    for (question, address) in [
        ("why odd number of nodes", "read/#how-many-nodes"),
        ("What is the CAP theorem?", "cap/"),
        ("FLP faulty process", "chapter/#results-flp"),
        ("why does FLP need a crash", "flp-triangle/"),
        ("single node CAP", "read/#cap-the-choice-during-a-partition"),
        ("crash partition difference", "partitions/"),
        ("failed write", "chapter/#term-failed-write"),
        ("Raft uncommitted", "read/#fold-understand-rafts-subtlest-rule-log-by-log"),
    ] {
        // The first answer needs the chapter's text, so all later ones are ranked against it at once.
        let search = format!(
            "const field = document.querySelector('.search input'); \
             field.value = {question:?}; field.dispatchEvent(new Event('input'))"
        );
        reader.run(&search, &[]);
        let first = "document.querySelector('.search li a')?.getAttribute('href')";
        reader.wait_for(question, &format!("return {first} === {address:?}"));
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_story_explains_its_terms() {
    let reader = open_page(Screen::PHONE, Theme::Dark, "tours/#retry");
    reader.wait_for(
        "a term",
        "const term = document.querySelector('#retry .term'); term?.click(); return !!term",
    );
    reader.wait_for_text(".meaning", "A consensus protocol for a replicated log");
    reader.assert_no_errors("a term's meaning");
    reader.press(key::ESCAPE);
    reader.press_named("Glossary");
    reader.wait_for_text("dialog", "split brain");
}
