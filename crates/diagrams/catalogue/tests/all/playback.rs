//! The rules for a run in motion: its narration, its pace, its "Why?" and its pictures.

use crate::first_screen::{SIZES, draw, picture_problems};
use crate::helpers::{assert_none, finish, open, run, selected};
use crate::lessons;
use figure::{Action, Entry, Figure};
use machine::Time;

/// The longest sentence that fits the caption, in characters.
const SENTENCE_MAX: usize = 150;

fn measured_opening(entry: &Entry) -> Figure {
    let mut figure = open(&lessons::of(entry.id).first_example().link);
    finish(&mut figure);
    figure
}

fn texts(figure: &Figure) -> Vec<String> {
    figure.narration().cues.into_iter().map(|cue| cue.text).collect()
}

#[test]
fn every_page_has_playback_controls() {
    for entry in catalogue::ENTRIES {
        assert!(!entry.views[0].timeless, "{}", entry.id);
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn an_opening_is_narrated_in_ten_to_twenty_seconds_and_legible_at_twenty_moments() {
    let mut problems = Vec::new();
    for entry in selected() {
        let mut figure = measured_opening(entry);
        let narration = figure.narration();
        let (cues, duration) = (&narration.cues, narration.duration_ms());
        let named = cues.iter().filter(|cue| !cue.name.is_empty()).count();
        let starts = cues.first().is_some_and(|cue| cue.at == narration.episode_start());
        if !(10_000..=20_000).contains(&duration) || !starts || !(2..=6).contains(&named) {
            problems.push(format!("{} plays for {duration} ms: {cues:?}", entry.id));
        }
        let mut pictures = Vec::new();
        for moment in 0..20 {
            let now = narration.time_after(duration * moment / 19);
            figure.seek(now);
            let found = picture_problems(&mut figure, 0).into_iter();
            problems.extend(found.map(|problem| format!("{}, {now} s, {problem}", entry.id)));
            pictures.push(draw(&mut figure, 0, SIZES[0]).items);
        }
        pictures.dedup();
        if pictures.len() < 5 {
            problems.push(format!("{} shows only {} pictures", entry.id, pictures.len()));
        }
    }
    assert_none(&problems);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn every_example_has_whole_sentences_that_fit_the_caption() {
    let mut problems = Vec::new();
    for entry in selected() {
        for example in &lessons::of(entry.id).examples {
            let is_bad =
                |text: &String| text.chars().count() > SENTENCE_MAX || !text.ends_with('.');
            let bad = texts(&run(&example.link)).into_iter().filter(is_bad);
            problems.extend(bad.map(|text| format!("{}: {text}", example.link)));
        }
    }
    assert_none(&problems);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn an_opening_answers_why_and_highlights_something_that_is_drawn() {
    for entry in selected() {
        let mut figure = measured_opening(entry);
        figure.seek(lessons::of(entry.id).first_example().at);
        let reason = figure.reason().unwrap_or_else(|| panic!("{} has no answer", entry.id));
        let hits = draw(&mut figure, 0, SIZES[0]).hits;
        let is_drawn = |target| hits.iter().any(|hit| hit.matches(target));
        assert!(reason.targets.iter().any(is_drawn), "{}: {reason:?}", entry.id);
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn every_tab_is_described_and_legible_and_a_timeless_one_ignores_the_playhead() {
    let mut problems = Vec::new();
    for entry in selected() {
        let mut figure = measured_opening(entry);
        for (index, view) in entry.views.iter().enumerate() {
            let name = format!("{}, view {}", entry.id, view.id);
            let needs_description = index > 0;
            if needs_description && !(1..=SENTENCE_MAX).contains(&view.about.chars().count()) {
                problems.push(format!("{name}: its description is missing or too long"));
            }
            figure.seek(Time::ZERO);
            let first = draw(&mut figure, index, SIZES[0]).items;
            figure.seek(lessons::of(entry.id).first_example().at);
            problems.extend(picture_problems(&mut figure, index));
            figure.seek(figure.end());
            if view.timeless != (first == draw(&mut figure, index, SIZES[0]).items) {
                problems.push(format!("{name}: timeless must be {}", !view.timeless));
            }
        }
    }
    assert_none(&problems);
}

#[test]
fn a_deposed_leader_is_narrated_and_logged_with_its_cause() {
    let mut figure = run("cap?mode=cp&n=3&seed=1&part=none&pace=manual&jitter=0%&ev=pC@0.7,h@1.5");
    let cause = "A steps down, because C has a higher term";
    assert!(texts(&figure).contains(&format!("{cause}.")));
    assert!(figure.take_log_lines().iter().any(|line| line.text.starts_with(cause)));
}

#[test]
fn a_heal_plays_until_the_replicas_agree() {
    let mut figure = run("cap?mode=cp&part=none&pace=manual&clients=1&ev=pCD@0.7,ic1-1@1");
    figure.seek(Time::ms(1_400));
    figure.apply_action(&Action::Intervene("h".to_owned())).expect("a heal");
    finish(&mut figure);
    let narration = figure.narration();
    let pause = narration.consequence(Time::ms(1_400));
    let sentence = narration.cue_at(pause).map(|cue| cue.text.as_str());
    assert_eq!(sentence, Some("The running replicas have caught up."));
}

#[test]
fn ordered_values_count_the_writes_of_all_clients_also_after_an_intervention() {
    let written = |figure: &Figure| {
        let texts = texts(figure);
        let values = texts.iter().filter_map(|text| text.split_once("writes x = ")?.1.get(..1));
        values.collect::<String>()
    };
    let link = "cap?mode=ap&part=none&pace=manual&clients=2&ev=ic2-1@0.2,ic2-0@0.5,ic2-1@2";
    assert_eq!(written(&run(link)), "26");
    let mut figure = run(&format!("{link}&values=ordered"));
    assert_eq!(written(&figure), "12");
    figure.seek(Time::s(1));
    figure.apply_action(&Action::Intervene("ic1-1".to_owned())).expect("a write");
    finish(&mut figure);
    assert_eq!(written(&figure), "123");
    assert_eq!(figure.fingerprint(), run(&figure.link(false).to_string()).fingerprint());
}
