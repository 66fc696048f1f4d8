//! An author's PO file that was valid in a release keeps all its translations.

use crate::call::{Output, call, folder};
use crate::manual::read;
use crate::story_language::story_in;
use po_files::Translation;
use serde_json::Value;
use std::fs;

const FILES: &str = "tests/compatibility/files-0.4.0";

/// The stem of each translated story's file, its language, and the name of its recorded link.
const STORIES: [(&str, &str, &str); 2] =
    [("preis", "de", "German story link"), ("price", "ru", "Russian story link")];

/// Returns the story that a link of version 0.4.0 carries.
fn recorded_story(name: &str) -> Value {
    let links = read("tests/compatibility/browser-0.4.0.json");
    let links: Value = serde_json::from_str(&links).expect("JSON");
    story_in(links[name].as_str().expect(name))
}

fn recorded_translation(name: &str) -> Translation {
    serde_json::from_value(recorded_story(name)["translation"].clone()).expect(name)
}

#[test]
fn a_po_file_gives_the_translations_that_its_release_read() {
    for (stem, language, name) in STORIES {
        let po = read(&format!("{FILES}/translations/{stem}.{language}.po"));
        assert_eq!(Translation::parse(&po).expect(stem), recorded_translation(name));
    }
}

#[test]
fn a_story_in_another_language_gives_the_link_that_its_release_wrote() {
    let translated = STORIES.map(|(stem, _, name)| (format!("translations/{stem}"), name));
    let built_in = ("stories/alt-text".to_owned(), "Chinese story link");
    for (file, name) in translated.into_iter().chain([built_in]) {
        let path = format!("{FILES}/{file}.toml");
        let Output { status, out, err } = call(&["story", "link", &path], b"");
        assert_eq!(status, 0, "{err}");
        // The format's version has risen, so the recorded links need the `v=1` that it implied.
        let mut recorded = recorded_story(name);
        recorded["v"] = 2.into();
        for step in recorded["steps"].as_array_mut().expect("steps") {
            step["link"] = params::Link::stored_text(step["link"].as_str().expect("a link")).into();
        }
        assert_includes(&story_in(&out), &recorded, &file);
    }
}

/// Checks that `current` equals `recorded`, except that its objects may have more fields.
fn assert_includes(current: &Value, recorded: &Value, path: &str) {
    match (current, recorded) {
        (_, Value::Object(fields)) => {
            for (key, field) in fields {
                assert_includes(&current[key], field, &format!("{path}.{key}"));
            }
        }
        (Value::Array(items), Value::Array(recorded)) if items.len() == recorded.len() => {
            for (item, recorded) in items.iter().zip(recorded) {
                assert_includes(item, recorded, &format!("{path}[]"));
            }
        }
        _ => assert_eq!(current, recorded, "{path}"),
    }
}

#[test]
fn a_picture_shows_the_translations_of_a_released_po_file() {
    let pictures = folder("released-translations");
    let output = pictures.to_str().expect("text");
    for (stem, _, name) in STORIES {
        let path = format!("{FILES}/translations/{stem}.toml");
        let rendered = call(&["story", "render", &path, "--no-animation", "-o", output], b"");
        assert_eq!(rendered.status, 0, "{}", rendered.err);
        let svg = fs::read_to_string(pictures.join(format!("{stem}-1.svg"))).expect(stem);
        // A reworded label appears in English, so the test requires no particular label.
        let messages = recorded_translation(name).messages;
        let is_shown = |text: &String| match text.split_once('{') {
            Some((words, _)) => words.chars().count() > 8 && svg.contains(&format!(">{words}")),
            None => ['<', ':'].iter().any(|end| svg.contains(&format!(">{text}{end}"))),
        };
        assert!(messages.values().any(is_shown), "{svg}");
    }
}

#[test]
fn a_renamed_label_keeps_the_translation_of_its_former_wording() {
    let project = folder("renamed-label");
    let entry = "\nmsgid \"read {value}: stale\"\nmsgstr \"{value} ist veraltet\"\n";
    for (file, addition) in [("preis.toml", ""), ("preis.de.po", entry)] {
        let text = read(&format!("{FILES}/translations/{file}")) + addition;
        fs::write(project.join(file), text).expect(file);
    }
    let [output, story] =
        [&project, &project.join("preis.toml")].map(|it| it.display().to_string());
    let rendered = call(&["story", "render", &story, "--no-animation", "-o", &output], b"");
    assert!(rendered.status == 0 && !rendered.err.contains("{value}: stale"), "{}", rendered.err);
    let svg = fs::read_to_string(project.join("preis-2.svg")).expect("a picture");
    assert!(svg.contains("90 € ist veraltet"), "{svg}");
}
