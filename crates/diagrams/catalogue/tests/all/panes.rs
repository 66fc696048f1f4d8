//! The rules for pictures that are made of panes, for their summaries, and for their guides.

use crate::first_screen::{PAGE_SIZES, draw, draw_tabs, pane_ids};
use crate::helpers::{assert_none, finish, open, run, selected};
use crate::lessons::{self, Step};
use crate::messages::pseudo_language;
use crate::summaries::own_word;
use crate::view_checks::texts;
use content::languages;
use figure::image::{PrintOptions, print_scene};
use figure::panes::SUMMARY;
use figure::{Entry, Figure, Frame, Pane};
use machine::Time;
use params::Link;
use scene::{Scene, Unfitted};
use scene_checks::{Legibility, Validate};

/// The smallest font size, in pixels.
const TEXT_MIN: f32 = 13.0;

/// The sum of the margins on two opposite sides of a pane.
const MARGINS: f32 = 10.0;

/// The distance by which a text may reach into its pane's margin.
const OVERHANG_MAX: f32 = 2.0;

/// The largest size that a pane may need, so that it fits a phone.
const PANE_MAX: (f32, f32) = (330.0, 290.0);

/// The widths of a wide and of a narrow book.
const PRINT_WIDTHS: [f32; 2] = [700.0, 360.0];

/// The largest number of words in a step's caption.
const CAPTION_MAX: usize = 25;

fn with_panes() -> impl Iterator<Item = &'static Entry> {
    selected().into_iter().filter(|entry| !entry.panes.is_empty())
}

/// Opens a page's start with an author's names, and with the setting that a pane may need.
fn start(entry: &Entry, names: &str, setting: Option<(&str, &str)>) -> Figure {
    let example = lessons::of(entry.id).first_example();
    let mut figure =
        entry.open(&Link { names: names.to_owned(), ..Link::parse_stored(&example.link).0 });
    assert_eq!(figure.warnings(), [], "{}", entry.id);
    while figure.work(10_000) {}
    figure.seek(example.at);
    if let Some((id, value)) = setting {
        figure.adjust(id, value);
    }
    let moment = figure.now();
    finish(&mut figure);
    figure.seek(moment);
    figure
}

/// Returns the figure's panes in each tab at each size, and in print, each with a name for messages.
fn scenes(figure: &mut Figure) -> Vec<(String, Scene)> {
    let smallest = match figure.panes()[..] {
        [Pane { size_min: (width, height), .. }] => Some((width + MARGINS, height + MARGINS)),
        _ => None,
    };
    let mut scenes = Vec::new();
    for size in smallest.into_iter().chain(PAGE_SIZES) {
        let tabs = draw_tabs(figure, 0, size);
        let shown: usize = tabs.iter().map(|scene| scene.panes.len()).sum();
        assert_eq!(shown, figure.panes().len(), "a pane is missing at {size:?}");
        scenes.extend(tabs.into_iter().map(|it| (format!("{} at {size:?}", pane_ids(&it)), it)));
    }
    for width in PRINT_WIDTHS {
        let mut options = PrintOptions { size: (width, width * 9.0 / 16.0), ..Default::default() };
        options.fit_height(figure);
        let scene = print_scene(figure, &options);
        scenes.push((format!("{} in print at {:?}", pane_ids(&scene), options.size), scene));
    }
    scenes
}

/// Returns the texts that are small, overlap something, or leave their pane.
fn illegible_texts(scene: &Scene) -> Vec<String> {
    let areas = scene.panes.iter().map(|pane| pane.area.inset(-OVERHANG_MAX, -OVERHANG_MAX));
    let outside = texts(scene).filter(|(.., rect)| !areas.clone().any(|it| it.covers(*rect)));
    let outside = outside.map(|(_, text, _)| format!("{text:?} leaves its pane"));
    let others = [scene.illegible_texts(TEXT_MIN), scene.covered_texts()].concat();
    outside.chain(others).chain(scene.validate().err()).collect()
}

/// Returns the problems of each pane alone, of the default ones, and of all.
fn legibility_problems(allows_truncation: bool) -> Vec<String> {
    let mut problems = Vec::new();
    let mut check = |figure: &mut Figure, ids: &str| {
        figure.set_panes(ids).expect("known panes");
        for (name, scene) in scenes(figure) {
            let is_wrong =
                |it: &&Unfitted| !allows_truncation || matches!(it, Unfitted::Dropped(_));
            let unfitted = scene.unfitted.iter().filter(is_wrong).map(|it| format!("{it:?}"));
            let found = unfitted.chain(illegible_texts(&scene));
            problems.extend(found.map(|it| format!("{}, {name}: {it}", figure.entry().id)));
        }
    };
    for entry in with_panes() {
        let mut figure = start(entry, "", None);
        let available: Vec<_> = figure.pane_choices().iter().map(|it| it.id).collect();
        for ids in [String::new(), available.join(",")] {
            check(&mut figure, &ids);
        }
        for pane in entry.panes {
            match available.contains(&pane.id) {
                true => check(&mut figure, pane.id),
                false => check(&mut start(entry, "", pane.when), pane.id),
            }
        }
    }
    problems.sort();
    problems.dedup();
    problems
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn each_pane_and_each_tab_is_legible() {
    assert_none(&legibility_problems(false));
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn each_pane_and_each_tab_is_legible_in_the_pseudo_language() {
    assert_none(&i18n::with_translator(pseudo_language, || legibility_problems(true)));
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn each_pane_and_each_tab_is_legible_in_each_built_in_language() {
    for language in languages::LANGUAGES {
        i18n::set_catalogue(Some(language.whole().catalogue()));
        let problems = legibility_problems(true);
        i18n::set_catalogue(None);
        assert_none(&problems);
    }
}

#[test]
fn a_diagram_with_panes_has_a_summary_and_each_pane_fits_a_phone() {
    for entry in with_panes() {
        let start = open(&lessons::of(entry.id).first_example().link);
        let has_summary = start.pane_choices().iter().any(|it| it.id == SUMMARY);
        assert!(has_summary && !entry.labels.is_empty(), "{}", entry.id);
        for Pane { id, about, size_min: (width, height), .. } in entry.panes {
            assert!(*width <= PANE_MAX.0 && *height <= PANE_MAX.1, "{}: {id}", entry.id);
            assert!(!about.is_empty(), "{}: {id} has no description", entry.id);
        }
    }
}

#[test]
fn the_key_panes_changes_no_run() {
    for entry in with_panes() {
        let example = Link::parse_stored(&lessons::of(entry.id).first_example().link).0;
        let identity = |panes: &str| {
            let mut figure = run(&Link { panes: panes.to_owned(), ..example.clone() }.to_string());
            assert_eq!(figure.link(false).panes, panes);
            (figure.fingerprint().expect("a fingerprint"), figure.hash())
        };
        let whole = identity("");
        for pane in open(&example.to_string()).pane_choices() {
            assert_eq!(identity(pane.id), whole, "{}: {}", entry.id, pane.id);
        }
    }
}

#[test]
fn a_printed_summary_has_no_result_as_its_title() {
    for entry in with_panes() {
        let mut figure = start(entry, "", None);
        let title = figure.report().headline.lines().0.to_owned();
        let options = PrintOptions { size: (900.0, 560.0), has_title: true, ..Default::default() };
        let has_other_panes = figure.panes().iter().any(|pane| pane.id != SUMMARY);
        for (panes, is_titled) in [("", has_other_panes), (SUMMARY, false)] {
            figure.set_panes(panes).expect("known panes");
            let text = all_text(&print_scene(&mut figure, &options));
            assert_eq!(text.contains(&*title), is_titled, "{}: {text}", entry.id);
        }
    }
}

fn all_text(scene: &Scene) -> String {
    texts(scene).map(|(_, text, _)| text).collect::<Vec<_>>().join(" ")
}

/// Opens the summary with an author's text for every label. Returns it with each label's own word,
/// which `rest` follows in that text.
fn renamed_summary(entry: &Entry, rest: &str) -> (Figure, Vec<String>) {
    let words: Vec<_> = (0..entry.labels.len()).map(own_word).collect();
    let names = entry.labels.iter().zip(&words).map(|(it, word)| format!("{}:{word}{rest}", it.id));
    // A guarantee has a row only if a store offers it.
    let setting = (entry.id == "guarantees").then_some(("chain", "router:2:3,store,serializable"));
    let mut figure = start(entry, &names.collect::<Vec<_>>().join(","), setting);
    figure.set_panes(SUMMARY).expect("a summary");
    (figure, words)
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn an_authors_long_label_wraps_or_is_recorded_as_unfitted() {
    const REST: &str = " is the longest text that a label has";
    let mut problems = Vec::new();
    for entry in with_panes() {
        let (mut figure, words) = renamed_summary(entry, REST);
        let mut all = scenes(&mut figure);
        let ids: Vec<_> = entry.panes.iter().map(|pane| pane.id).collect();
        figure.set_panes(&ids.join(",")).expect("known panes");
        all.extend(scenes(&mut figure));
        for (name, scene) in all {
            let (text, unfitted) = (all_text(&scene), format!("{:?}", scene.unfitted));
            let is_cut_silently = |word: &&String| {
                text.matches(word.as_str()).count() > text.matches(&format!("{word}{REST}")).count()
                    && !unfitted.contains(word.as_str())
            };
            let cut = words.iter().filter(is_cut_silently).map(|it| format!("{it} is cut short"));
            let found = cut.chain(illegible_texts(&scene));
            problems.extend(found.map(|it| format!("{}, {name}: {it}", entry.id)));
        }
    }
    assert_none(&problems);
}

#[test]
fn a_thumbnail_has_only_its_main_labels_and_leaves_the_figure_unchanged() {
    const FRAME: Frame = Frame { width: 360.0, height: 310.0, view: 0, zoom: 1.0 };
    const WORDS_MAX: usize = 30;
    let mut problems = Vec::new();
    for entry in with_panes() {
        for id in entry.minor_labels {
            assert!(entry.labels.iter().any(|it| it.id == *id), "{}: no label {id}", entry.id);
        }
        let (mut figure, mut scene) = (start(entry, "", None), Scene::default());
        let before = draw(&mut figure, 0, PAGE_SIZES[0]).items;
        figure.draw_thumbnail(FRAME, &mut scene);
        assert!(draw(&mut figure, 0, PAGE_SIZES[0]).items == before, "{} has changed", entry.id);
        let text = all_text(&scene);
        assert!((1..=WORDS_MAX).contains(&count_words(&scene)), "{}: {text}", entry.id);
        let unfitted = scene.unfitted.iter().map(|it| format!("{it:?}"));
        let found = unfitted.chain(illegible_texts(&scene));
        problems.extend(found.map(|it| format!("{}: {it}", entry.id)));
    }
    assert_none(&problems);
}

/// Returns the number of words with at least three letters.
fn count_words(scene: &Scene) -> usize {
    let is_word = |word: &&str| word.chars().filter(|it| it.is_alphabetic()).count() >= 3;
    all_text(scene).split_whitespace().filter(is_word).count()
}

/// Returns the number of words in a step's picture.
fn word_count(step: &Step) -> usize {
    let mut figure = open(&step.link);
    finish(&mut figure);
    figure.seek(step.at);
    count_words(&draw(&mut figure, 0, PAGE_SIZES[0]))
}

/// Returns true if the picture changes while a guide plays a step.
fn plays(step: &Step, previous: Option<&Step>) -> bool {
    let mut figure = run(&step.link);
    let view = figure.entry().view_index(step.view.as_deref()).expect("a view");
    let is_earlier = |it: &&Step| it.at < step.at && run(&it.link).hash() == figure.hash();
    let continued = previous.filter(is_earlier).map(|it| it.at);
    let from = step.from.or(continued).unwrap_or_else(|| figure.episode_start());
    let mut picture = |at: Time| {
        figure.seek(at);
        draw(&mut figure, view, PAGE_SIZES[0]).items
    };
    let last = picture(step.at);
    from < step.at && (0..8).any(|eighths| picture(from + (step.at - from) * eighths / 8) != last)
}

/// Returns the rules of a guide that its steps break.
fn guide_problems(entry: &Entry, steps: &[Step]) -> Vec<String> {
    let panes = |step: &Step| if step.view.is_none() { open(&step.link).panes() } else { vec![] };
    let involves_reader =
        |it: &Step| it.question.is_some() || it.control.is_some() || it.invitation.is_some();
    let shows_summary = |step: &Step| panes(step).iter().any(|pane| pane.id == SUMMARY);
    let mut problems = Vec::new();
    let mut require = |holds: bool, problem: &str| {
        problems.extend((!holds).then(|| format!("{}: {problem}", entry.id)));
    };
    require(steps.first().is_some_and(|it| panes(it).len() == 1), "step 1 needs exactly one pane");
    require(steps.iter().any(involves_reader), "no step involves the reader");
    require(steps.iter().rev().take(2).any(shows_summary), "the last steps lack the summary");
    for (index, step) in steps.iter().enumerate() {
        let (number, words) = (index + 1, step.caption.split_whitespace().count());
        let has_title = step.title.as_ref().is_some_and(|it| !it.is_empty());
        let is_parameter = |id: &String| entry.specs.iter().any(|spec| spec.id == id);
        require(has_title, &format!("step {number} has no title"));
        require(words <= CAPTION_MAX, &format!("step {number} has {words} words"));
        let is_still = matches!(panes(step)[..], [Pane { moves: false, .. }]);
        let plays = is_still || plays(step, steps[..index].last());
        require(plays, &format!("step {number} plays nothing"));
        require(step.control.iter().all(is_parameter), &format!("step {number}: unknown control"));
    }
    problems
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_guide_starts_with_one_pane_and_builds_up_to_the_summary() {
    let mut problems = Vec::new();
    for entry in with_panes() {
        let example = lessons::of(entry.id).first_example();
        let steps = example.steps();
        problems.extend(guide_problems(entry, &steps));
        let [opening, first] = [&example.opening(), &steps[0]].map(word_count);
        println!("{}: {opening} words in the opening picture, {first} in step 1", entry.id);
    }
    assert_none(&problems);
}
