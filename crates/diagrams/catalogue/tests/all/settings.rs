//! The rules for the list under "More settings": it is short, and each of its settings has an effect.

use crate::controls::{Move, apply, moves_of};
use crate::first_screen::{SIZES, draw};
use crate::helpers::{assert_none, opening, selected, visible_controls};
use figure::{Entry, Figure, Headline};
use machine::Time;
use params::{Kind, Spec};
use scene::Item;

/// The largest number of settings before the fold "Advanced settings".
const LISTED_MAX: usize = 12;

/// The number of equal parts of a run, at whose ends the pictures are compared.
const PARTS: u64 = 8;

/// A page's main choice and its value, or `None` for the page as it opens.
type Start = Option<Move>;

fn open_start(entry: &Entry, start: &Start) -> Figure {
    let mut figure = opening(entry.id);
    if let Some(choice) = start {
        apply(&mut figure, choice);
    }
    figure
}

/// Returns the page as it opens, and after each entry of each visible menu or switch.
fn starts(entry: &Entry) -> Vec<Start> {
    let is_choice = |spec: &&Spec| matches!(spec.kind, Kind::Choice(_) | Kind::Switch);
    let choices = visible_controls(&opening(entry.id)).into_iter().filter(is_choice);
    [None].into_iter().chain(choices.flat_map(moves_of).map(Some)).collect()
}

/// Returns the settings that apply to a run, other than the controls beside its main picture.
fn further_settings(figure: &Figure) -> Vec<&'static Spec> {
    let Entry { specs, controls, pictured, .. } = figure.entry();
    let is_further = |spec: &&Spec| !controls.contains(&spec.id) || pictured.contains(&spec.id);
    let applies = |spec: &&Spec| spec.applies(|id| figure.param_value(id));
    specs.iter().filter(is_further).filter(applies).collect()
}

fn is_idle(figure: &Figure, spec: &Spec) -> bool {
    spec.is_idle(|id| figure.param_value(id))
}

/// Returns the settings that "More settings" lists before the fold.
fn listed(figure: &Figure) -> Vec<&'static Spec> {
    let is_listed = |spec: &&Spec| !spec.advanced && !is_idle(figure, spec);
    further_settings(figure).into_iter().filter(is_listed).collect()
}

/// Returns the values that the tests give to a setting.
fn changes(spec: &'static Spec) -> Vec<Move> {
    match spec.kind {
        Kind::Seed => vec![(spec.id, "1".to_owned()), (spec.id, "2".to_owned())],
        _ => moves_of(spec),
    }
}

/// Returns the main picture and the result at each moment, or at the end of a shorter run.
fn playback(figure: &mut Figure, moments: &[Time]) -> Vec<(Vec<Item>, Headline)> {
    let show = |moment: &Time| {
        figure.seek(*moment);
        (draw(figure, 0, SIZES[0]).items, figure.report().headline)
    };
    moments.iter().map(show).collect()
}

/// Returns the settings that a page lists as it opens, although they change neither its main picture
/// nor its result.
fn without_effect(diagram: &str) -> Vec<&'static str> {
    let opened = opening(diagram);
    // A control may move the playhead, which is no effect on the run. The moments are therefore fixed.
    let parts = (1..=PARTS).map(|part| Time::us(opened.end().as_us() * part / PARTS));
    let moments: Vec<_> = [opened.now()].into_iter().chain(parts).collect();
    let has_effect = |spec: &'static Spec, is_measured: bool| {
        let shown = |change: &Move| {
            let mut figure = opening(diagram);
            apply(&mut figure, change);
            while is_measured && figure.work_auxiliary(100_000) {}
            (figure.end(), playback(&mut figure, &moments))
        };
        let unchanged = shown(&(spec.id, opened.param_value(spec.id).expect("a value")));
        changes(spec).iter().any(|change| shown(change) != unchanged)
    };
    let mut specs = listed(&opened);
    // The auxiliary runs are slow, so they are computed only for the settings that need them.
    specs.retain(|spec| !has_effect(spec, false) && !has_effect(spec, true));
    specs.iter().map(|spec| spec.id).collect()
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn at_most_twelve_settings_are_listed_after_any_main_choice() {
    let mut problems = Vec::new();
    for entry in selected() {
        for start in starts(entry) {
            let figure = open_start(entry, &start);
            let ids: Vec<_> = listed(&figure).iter().map(|spec| spec.id).collect();
            let all = further_settings(&figure).len();
            println!("{} {start:?}: {} of {all}: {ids:?}", entry.id, ids.len());
            if ids.len() > LISTED_MAX {
                problems.push(format!("{} {start:?} lists {ids:?}", entry.id));
            }
        }
    }
    assert_none(&problems);
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn each_listed_setting_changes_the_main_picture_or_the_result() {
    let mut problems = Vec::new();
    for entry in selected() {
        let ids = without_effect(entry.id);
        if !ids.is_empty() {
            problems.push(format!("{}: {ids:?} change nothing", entry.id));
        }
    }
    assert_none(&problems);
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn an_idle_setting_leaves_the_run_unchanged() {
    let mut problems = Vec::new();
    for entry in selected() {
        for start in starts(entry) {
            let mut figure = open_start(entry, &start);
            let before = figure.fingerprint().expect("a computed run");
            let mut idle = further_settings(&figure);
            idle.retain(|spec| is_idle(&figure, spec));
            for (id, value) in idle.iter().flat_map(|spec| changes(spec).pop()) {
                drop(figure.set_param(id, &value));
                while figure.work(10_000) {}
                if figure.fingerprint() != Some(before) {
                    problems.push(format!("{} {start:?}: {id}={value} changes the run", entry.id));
                    break;
                }
            }
        }
    }
    assert_none(&problems);
}

#[test]
fn the_scheduled_partition_mentions_a_partition_among_the_interventions() {
    let note = |link: &str| {
        let figure = crate::helpers::open(link);
        let spec = figure.entry().specs.iter().find(|spec| spec.id == "part");
        figure.setting_note(spec.expect("the setting"))
    };
    assert!(note("cap?part=none&ev=pDE@0.85").is_some_and(|it| it.contains("adds another")));
    assert_eq!(note("cap?part=none&ev=xA@0.85"), None);
}
