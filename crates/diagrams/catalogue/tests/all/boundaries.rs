//! The texts that cross the boundary to a page are translated, and carry no mark of an id.

use crate::helpers::{assert_none, open, selected};
use crate::random_runs::{bounded_run, example_links, random_link};
use figure::curves::grid;
use figure::{Action, Frame};
use params::Kind;
use scene::{Scene, Target};

/// Translates every message into its English text in capitals, unless it has arguments.
fn capitals(key: &'static str, count: u64) -> Option<&'static str> {
    (!key.contains('{')).then(|| &*i18n::english(key, count).to_uppercase().leak())
}

#[test]
fn a_displayed_number_is_translated_and_can_be_typed_back() {
    for spec in selected().iter().flat_map(|entry| entry.specs).filter(|it| grid::is_slider(it)) {
        for value in [spec.min, spec.default] {
            let english = spec.display(value);
            i18n::with_translator(capitals, || {
                let translated = spec.display(value);
                if matches!(spec.kind, Kind::Count { .. }) {
                    assert_eq!(translated, english.to_uppercase());
                }
                for text in [&english, &translated] {
                    assert_eq!(spec.parse(text, 0), (value, None), "{}: {text}", spec.id);
                }
            });
        }
    }
}

#[test]
fn every_counted_noun_has_a_singular() {
    for spec in selected().iter().flat_map(|entry| entry.specs) {
        if let Kind::Count { unit } = spec.kind
            && unit.ends_with('s')
            && !unit.contains('/')
        {
            assert_ne!(spec.display(1), format!("1 {unit}"), "list the noun in `params::nouns`");
        }
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn no_output_of_a_figure_has_a_mark() {
    let mut problems = Vec::new();
    for entry in selected() {
        let random = (0..sampling::scaled(76)).map(|seed| random_link(entry, seed));
        for link in example_links(entry).into_iter().chain(random) {
            let mut figure = bounded_run(entry, &link);
            figure.seek(figure.representative_time());
            let mut scene = Scene::default();
            let frame = Frame { width: 368.0, height: 330.0, view: 0, zoom: 1.0 };
            figure.draw(frame, &mut scene);
            let targets = scene.hits.iter().map(|hit| hit.target.clone());
            let menus: Vec<_> =
                targets.chain([Target::default()]).map(|target| figure.menu(&target)).collect();
            let picture = (scene.items, scene.hits, scene.unfitted, menus);
            let results = (figure.report(), figure.narration(), figure.reason());
            let run = (figure.link(true), figure.interventions(), figure.warnings());
            // `Debug` writes each mark as an escape sequence.
            let all = format!("{picture:?} {results:?} {run:?}");
            if let Some(at) = all.find("\\u{206") {
                problems
                    .push(format!("{link}: {}", all[at..].chars().take(60).collect::<String>()));
            }
        }
    }
    assert_none(&problems);
}

#[test]
fn a_warning_about_a_process_has_no_mark() {
    let mut figure = open("cap?mode=ap&ev=iA-9@1");
    let refusal = figure.apply_action(&Action::Intervene("iA-9".to_owned())).unwrap_err();
    for message in [&refusal.message, &figure.warnings()[0].message] {
        assert!(message.ends_with("The server A does not accept request 9."), "{message:?}");
    }
}
