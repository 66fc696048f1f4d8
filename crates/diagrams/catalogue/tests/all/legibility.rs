//! Every label is readable: at each size, in print, in translation, and with long names.

use crate::first_screen::{draw_everywhere, named_tabs, picture_problems};
use crate::helpers::{assert_none, finish, open, selected};
use crate::lessons;
use crate::messages::pseudo_language;
use content::languages;
use figure::image::{PrintOptions, print_scene};
use figure::{Entry, Figure};
use scene::metrics::with_wider_text;
use scene::{Item, Scene, Unfitted};
use scene_checks::Legibility;
use std::collections::BTreeSet;

/// The size of a picture that is embedded in a 360-pixel column. It is higher than a phone page's.
const NARROW_EMBED: (f32, f32) = (358.0, 420.0);

/// The factor by which a translation may widen every text.
const TRANSLATED_WIDTH: f32 = 1.3;

/// The smallest font size to which an author's name may shrink a text.
const RENAMED_TEXT: f32 = 11.0;

const LONG_NAMES: &str = "A:Frankfurt am Main,B:Buenos Aires,C:Johannesburg,D:Kuala Lumpur,\
    E:San Francisco,c1:Maximiliane,c2:Bartholomäus,c3:Konstantinos,x:Kontostand,1:1.200 €,2:2.400 €";

/// Words that mean something only to a reader who has the controls, in lower case.
const INTERFACE_WORDS: [&str; 9] =
    ["click", "drag", "tap", "press", "slider", "zoom", "your", "inspect", "selected"];

/// Returns the indices of the main picture and of the other views that have a tab.
fn tabs(entry: &Entry) -> impl Iterator<Item = usize> {
    (0..entry.views.len()).filter(|&view| view == 0 || entry.views[view].tab)
}

/// Returns a view in each tab at each size, and in print, each with a name for messages.
fn scenes(figure: &mut Figure, view: usize) -> Vec<(String, Scene)> {
    let id = figure.entry().views[view].id;
    let mut scenes = draw_everywhere(figure, view);
    scenes.extend(named_tabs(figure, view, NARROW_EMBED));
    let mut options = PrintOptions { view, ..PrintOptions::default() };
    let (width, height) = options.size;
    options.size.1 = height.max(figure.stacked_height(view, width).unwrap_or(0.0));
    scenes.push((format!("{id} in print"), print_scene(figure, &options)));
    scenes
}

/// Fails with the problems that `check` finds in the tabs, at the opening of each example.
fn check_openings(extra_pairs: &str, check: impl Fn(&mut Figure, usize) -> Vec<String>) {
    let mut problems = Vec::new();
    for entry in selected() {
        for example in &lessons::of(entry.id).examples {
            let separator = if example.link.contains('?') { '&' } else { '?' };
            let mut figure = open(&format!("{}{separator}{extra_pairs}", example.link));
            finish(&mut figure);
            figure.seek(example.at);
            let found = tabs(entry).flat_map(|view| check(&mut figure, view));
            problems.extend(found.map(|it| format!("{}, example {}, {it}", entry.id, example.id)));
        }
    }
    assert_none(&problems);
}

/// Returns the problems that `find` reports for the scenes of a view.
fn in_scenes(
    figure: &mut Figure,
    view: usize,
    find: impl Fn(&Scene) -> Vec<String>,
) -> Vec<String> {
    let named = |(name, scene): (String, Scene)| {
        find(&scene).into_iter().map(move |problem| format!("{name}: {problem}"))
    };
    scenes(figure, view).into_iter().flat_map(named).collect()
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn every_example_and_step_is_legible_and_has_all_its_labels() {
    let unfitted = |scene: &Scene| scene.unfitted.iter().map(|it| format!("{it:?}")).collect();
    let mut problems = Vec::new();
    for entry in selected() {
        for example in &lessons::of(entry.id).examples {
            for steps in example.opening_and_steps().chunk_by(|a, b| a.link == b.link) {
                let mut figure = open(&steps[0].link);
                finish(&mut figure);
                for step in steps {
                    figure.seek(step.at);
                    let own = entry.views.iter().position(|it| Some(it.id) == step.view.as_deref());
                    let mut found = Vec::new();
                    for view in tabs(entry).chain(own).collect::<BTreeSet<_>>() {
                        found.extend(picture_problems(&mut figure, view));
                    }
                    for view in tabs(entry) {
                        found.extend(in_scenes(&mut figure, view, unfitted));
                    }
                    found.extend(crate::first_screen::result_problem(&figure.report().headline));
                    let name = format!("{}, example {}, {} s", entry.id, example.id, step.at);
                    problems.extend(found.into_iter().map(|problem| format!("{name}, {problem}")));
                }
            }
        }
    }
    assert_none(&problems);
}

/// Returns the texts that a translation must not have: those that are missing or illegible.
fn translation_problems(scene: &Scene) -> Vec<String> {
    let dropped = scene.unfitted.iter().filter(|it| matches!(it, Unfitted::Dropped(_)));
    dropped.map(|it| format!("{it:?}")).chain(scene.illegible_texts(0.0)).collect()
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn wider_texts_are_legible_and_none_is_dropped() {
    check_openings("", |figure, view| {
        with_wider_text(TRANSLATED_WIDTH, || in_scenes(figure, view, translation_problems))
    });
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn the_pseudo_language_is_legible_and_loses_no_text() {
    i18n::with_translator(pseudo_language, || {
        check_openings("", |figure, view| in_scenes(figure, view, translation_problems));
    });
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn each_built_in_language_is_legible_and_loses_no_text() {
    for language in languages::LANGUAGES {
        i18n::set_catalogue(Some(language.whole().catalogue()));
        check_openings("", |figure, view| in_scenes(figure, view, translation_problems));
    }
    i18n::set_catalogue(None);
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn long_names_are_legible() {
    check_openings(&format!("names={LONG_NAMES}"), |figure, view| {
        in_scenes(figure, view, |scene| scene.illegible_texts(RENAMED_TEXT))
    });
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn printed_pictures_are_legible_and_have_no_words_of_the_interface() {
    let is_interface = |text: &str| {
        let text = text.to_lowercase();
        text.split(|c: char| !c.is_alphabetic()).any(|word| INTERFACE_WORDS.contains(&word))
    };
    check_openings("", |figure, view| {
        let (name, scene) = scenes(figure, view).pop().expect("the scene for print");
        let words = scene.items.iter().filter_map(|item| match item {
            Item::Text { text, .. } if is_interface(text) => Some(format!("{text:?}")),
            _ => None,
        });
        words.chain(scene.illegible_texts(11.0)).map(|it| format!("{name}: {it}")).collect()
    });
}
