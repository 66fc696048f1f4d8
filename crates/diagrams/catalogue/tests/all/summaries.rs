//! Every summary answers its controls, names its faults, and lets an author replace its texts.

use crate::helpers::{assert_none, finish, selected};
use crate::stated_events::starts;
use crate::view_checks::texts;
use figure::panes::SUMMARY;
use figure::{Entry, Figure, Frame, MAIN_VIEW};
use machine::Time;
use params::{Kind, Link, Spec};
use scene::{Color, Item, Scene, Style};
use std::collections::BTreeSet;

const DESKTOP: Frame = Frame { width: 700.0, height: 400.0, view: MAIN_VIEW, zoom: 1.0 };
const PHONE: Frame = Frame { width: 350.0, height: 340.0, ..DESKTOP };

/// The number of runs with random choices and faults in which a summary's texts are looked for.
const RANDOM_RUNS: u64 = 24;

/// The first words of a note that only names the run's faults.
const FAULT_NOTES: [&str; 2] = ["Measured with", "With "];

/// Opens a link with an author's names, and computes the run. The playhead is at the link's moment.
fn opened(entry: &Entry, link: &Link, names: &str) -> Figure {
    let link = Link { names: names.to_owned(), panes: SUMMARY.to_owned(), ..link.clone() };
    let mut figure = entry.open(&link);
    while figure.work(10_000) {}
    figure.seek(figure.opened().moment.map_or(figure.end(), Time::us));
    figure
}

/// Opens the link of an author's block.
fn start(entry: &Entry) -> Figure {
    opened(entry, &Link::parse(entry.id).0, "")
}

fn moved(entry: &Entry, spec: &Spec, value: u64) -> Figure {
    let mut figure = start(entry);
    figure.adjust(spec.id, &spec.text(value));
    figure
}

fn draw(figure: &mut Figure, frame: Frame) -> Scene {
    let (moment, mut scene) = (figure.now(), Scene::default());
    finish(figure);
    figure.seek(moment);
    figure.draw_for_export(frame, &mut scene);
    scene
}

fn all_text(scene: &Scene) -> String {
    texts(scene).map(|(_, text, _)| text).collect::<Vec<_>>().join(" ")
}

fn declared_controls(entry: &Entry) -> &'static [&'static str] {
    entry.panes.iter().find(|pane| pane.id == SUMMARY).expect("a summary").controls
}

/// Returns the parameter of a control that the figure has, with the two ends of that control.
fn ends(figure: &Figure, id: &str) -> Option<(&'static Spec, [u64; 2])> {
    let mut specs = figure.entry().specs.iter().enumerate();
    let (index, spec) = specs.find(|(_, it)| it.id == id)?;
    spec.applies(|id| figure.param_value(id)).then(|| (spec, [spec.min, figure.slider_end(index)]))
}

fn is_fault_note(item: &Item) -> bool {
    let Item::Text { text, .. } = item else { return false };
    FAULT_NOTES.iter().any(|start| text.starts_with(start))
        && (text.contains("loss") || text.contains("crash"))
}

/// Returns true if two pictures differ in more than a note that names the faults. Such a note takes
/// room from the rest, so positions do not count if only one picture has it.
fn differ(one: &Scene, other: &Scene) -> bool {
    let has_note = |scene: &Scene| scene.items.iter().any(is_fault_note);
    let compares_positions = has_note(one) == has_note(other);
    let look = |item: &Item| match item {
        _ if compares_positions => format!("{item:?}"),
        Item::Text { text, .. } => text.replace(' ', ""),
        _ => format!("{item:?}").replace(|it: char| !it.is_alphabetic(), ""),
    };
    let looks = |scene: &Scene| -> String {
        scene.items.iter().filter(|it| !is_fault_note(it)).map(look).collect()
    };
    looks(one) != looks(other) || (compares_positions && one.segments != other.segments)
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn each_declared_control_changes_the_summary_at_both_ends() {
    let mut problems = Vec::new();
    for entry in selected() {
        let (mut figure, controls) = (start(entry), declared_controls(entry));
        problems.extend(controls.is_empty().then(|| format!("{} declares no control", entry.id)));
        figure.set_controls(controls);
        let before = [DESKTOP, PHONE].map(|frame| draw(&mut figure, frame));
        for id in controls {
            let Some((spec, ends)) = ends(&figure, id) else {
                problems.push(format!("{}: the start has no control {id}", entry.id));
                continue;
            };
            for end in ends.into_iter().filter(|it| Some(spec.text(*it)) != figure.param_value(id))
            {
                let mut after = moved(entry, spec, end);
                after.set_controls(controls);
                for (frame, before) in [DESKTOP, PHONE].into_iter().zip(&before) {
                    if !differ(before, &draw(&mut after, frame)) {
                        let (value, width) = (spec.text(end), frame.width);
                        problems.push(format!("{}: {id}={value} is idle at {width} px", entry.id));
                    }
                }
            }
        }
    }
    assert_none(&problems);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_summary_of_a_run_with_loss_or_crashes_names_them() {
    let mut problems = Vec::new();
    for entry in selected() {
        let figure = start(entry);
        for (name, words) in [("loss", ["loss", "lost"]), ("crashes", ["crash", "Crash"])] {
            let sliders = entry.controls_named(name).into_iter();
            for (spec, [_, end]) in sliders.filter_map(|it| ends(&figure, it.id)) {
                let mut faulty = moved(entry, spec, end);
                for frame in [DESKTOP, PHONE] {
                    let scene = draw(&mut faulty, frame);
                    // The bands of `layers` show no run, so they must not depend on its faults.
                    if entry.id == "layers" {
                        assert_eq!(scene.items, draw(&mut start(entry), frame).items);
                        continue;
                    }
                    let text = all_text(&scene);
                    if words.iter().all(|word| !text.contains(word)) {
                        problems.push(format!("{} does not name its {name}: {text}", entry.id));
                    }
                }
            }
        }
    }
    assert_none(&problems);
}

/// Returns links to many outcomes of a diagram: its start, its examples, every option and end of
/// its controls, and runs with random choices and faults.
fn variants(entry: &Entry) -> Vec<Link> {
    let figure = start(entry);
    let mut links = vec![figure.link(true)];
    let ids: BTreeSet<_> = entry.controls.iter().chain(declared_controls(entry)).collect();
    for (spec, [min, max]) in ids.into_iter().filter_map(|id| ends(&figure, id)) {
        let values = match spec.kind {
            Kind::Choice(_) => (min..=max).collect(),
            _ => vec![min, max],
        };
        links.extend(values.into_iter().map(|value| moved(entry, spec, value).link(true)));
    }
    let examples = entry.examples.iter().map(|it| format!("{}?example={}", entry.id, it.id));
    links.extend(examples.map(|link| Link::parse(&link).0));
    // A guarantee has a row only if a store offers it, and only the search lists real systems.
    // Two statuses occur only before a run's result.
    let further = [
        "guarantees?chain=router:2:3,store,serializable",
        "frontier?store=lease",
        // Clock skew makes quorum reads stale, a read races with a write, and a read lacks replies.
        "pacelc?example=strict&skew=2s",
        "quorums?pace=manual&ev=ic1-1@0.1,ic2-0@0.1&t=1",
        "quorums?pace=manual&ev=xC@0.1,xD@0.1,xE@0.1,ic1-0@0.2&t=2",
        "hol?t=0.05",
        "evidence?t=2.5",
    ];
    links.extend(
        further.map(|it| Link::parse(it).0).into_iter().filter(|it| it.diagram == entry.id),
    );
    links.extend((0..RANDOM_RUNS).map(|seed| starts::drawn(entry, seed).link(true)));
    links
}

/// Draws a link's summary, unless its settings select a picture without one.
fn summary_of(entry: &Entry, link: &Link, names: &str, frame: Frame) -> Option<(Figure, Scene)> {
    let (mut figure, mut scene) = (opened(entry, link, names), Scene::default());
    starts::compute_other_runs(&mut figure);
    figure.draw_for_export(frame, &mut scene);
    scene.pane(SUMMARY).is_some().then_some((figure, scene))
}

/// Returns a word that only the label at this index has.
pub fn own_word(index: usize) -> String {
    let letter = |number: usize| char::from(b'a' + (number % 26) as u8);
    format!("Zo{}{}", letter(index / 26), letter(index))
}

/// Returns the value of the key `names` that gives each label the text for its own word.
fn names(entry: &Entry, text: impl Fn(&str) -> String) -> String {
    let labels = entry.labels.iter().enumerate();
    let items = labels.map(|(index, it)| format!("{}:{}", it.id, text(&own_word(index))));
    items.collect::<Vec<_>>().join(",")
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn empty_labels_leave_no_fixed_text_and_a_summary_without_controls_has_no_outline() {
    let outline = Style::stroke(Color::Ink, 2.5);
    let is_outline = |item: &Item| match item {
        Item::Rect { style, .. } | Item::Circle { style, .. } => *style == outline,
        _ => false,
    };
    let has_word = |text: &&str| text.split(|it: char| !it.is_alphabetic()).any(|it| it.len() > 2);
    let mut problems = BTreeSet::new();
    for entry in selected() {
        let (id, hidden) = (entry.id, names(entry, |_| String::new()));
        let mut in_every_run: Option<BTreeSet<String>> = None;
        for link in variants(entry) {
            let Some((figure, scene)) = summary_of(entry, &link, &hidden, DESKTOP) else {
                continue;
            };
            assert_eq!(figure.permalink(false).names, hidden, "{link}");
            if scene.marks_choice || scene.items.iter().any(is_outline) {
                problems.insert(format!("{id} outlines a choice although nothing can be chosen"));
            }
            let lines = texts(&scene).map(|(_, text, _)| text).filter(has_word);
            let lines: BTreeSet<String> = lines.map(str::to_owned).collect();
            // A text that outlasts a renaming too is a name from the run, with a label's words.
            let is_of_run = |text: &str| {
                let renamed = summary_of(entry, &link, &names(entry, str::to_owned), DESKTOP);
                renamed.is_some_and(|(_, scene)| all_text(&scene).contains(text))
            };
            for label in entry.labels {
                if label.text.split('|').any(|it| lines.contains(it) && !is_of_run(it)) {
                    problems.insert(format!("{id}: an empty text does not hide {}", label.id));
                }
            }
            in_every_run.get_or_insert_with(|| lines.clone()).retain(|it| lines.contains(it));
        }
        let fixed = in_every_run.expect("a summary").into_iter();
        let fixed = fixed.filter(|text| !text.contains(|it: char| it.is_ascii_digit()));
        problems.extend(fixed.map(|text| format!("{id}: {text:?} has no label id")));
    }
    assert_none(&Vec::from_iter(problems));
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn each_label_appears_in_the_summary_of_some_run() {
    let mut problems = Vec::new();
    for entry in selected() {
        let mut missing: Vec<_> = entry.labels.iter().enumerate().collect();
        for link in variants(entry) {
            let summary = summary_of(entry, &link, &names(entry, str::to_owned), DESKTOP);
            let Some((mut figure, mut scene)) = summary else { continue };
            // Some labels belong to the reader's choice, which is marked only beside a control.
            let printed = all_text(&scene);
            figure.set_controls(entry.controls);
            figure.draw_for_export(DESKTOP, &mut scene);
            let text = printed + &all_text(&scene);
            missing.retain(|(index, _)| !text.contains(&own_word(*index)));
            if missing.is_empty() {
                break;
            }
        }
        problems.extend(missing.iter().map(|(_, it)| format!("{}: {} is unused", entry.id, it.id)));
    }
    assert_none(&problems);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_long_label_or_list_is_drawn_in_full_or_its_author_is_warned() {
    let long = |word: &str| format!("{word} one: first, and second|{word}{}", " longer".repeat(24));
    let letters = |text: &str| text.replace(' ', "");
    assert!(long(&own_word(0)).len() == figure::names::LABEL_LENGTH_MAX);
    let mut problems = Vec::new();
    for entry in selected() {
        let link = start(entry).link(true);
        for frame in [DESKTOP, PHONE] {
            let summary = |names: &str| summary_of(entry, &link, names, frame).expect("a summary");
            let short = all_text(&summary(&names(entry, str::to_owned)).1);
            let (figure, scene) = summary(&names(entry, long));
            assert_eq!(figure.warnings(), [], "{}", entry.id);
            let (drawn, warnings) = (letters(&all_text(&scene)), figure.cut_labels(&scene));
            for (index, label) in entry.labels.iter().enumerate() {
                let word = own_word(index);
                let is_whole = long(&word).split('|').all(|item| drawn.contains(&letters(item)));
                let is_reported = warnings.iter().any(|it| it.key == label.id);
                if short.contains(&word) && !is_whole && !is_reported {
                    let (id, width) = (entry.id, frame.width);
                    problems.push(format!("{id}: {} is cut silently at {width} px", label.id));
                }
            }
        }
    }
    assert_none(&problems);
}
