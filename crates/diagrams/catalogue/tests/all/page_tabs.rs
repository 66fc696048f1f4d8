//! The one picture of a diagram's page, and the tabs of its other panes.

use crate::first_screen::{draw, pane_ids};
use crate::helpers::{assert_none, entry, finish, selected};
use figure::panes::SUMMARY;
use figure::{Figure, Frame, PaneTab};
use params::Link;
use scene::Scene;

const DESKTOP: (f32, f32) = (861.0, 472.0);
const PHONE: (f32, f32) = (358.0, 330.0);

fn frame((width, height): (f32, f32)) -> Frame {
    Frame { width, height, view: 0, zoom: 1.0 }
}

fn open(text: &str) -> Figure {
    let (link, _) = Link::parse(text);
    entry(&link.diagram).open(&link)
}

fn on_page(text: &str) -> Figure {
    let mut figure = open(text);
    figure.offer_other_panes(true);
    figure
}

#[test]
fn a_page_opens_on_one_picture_and_offers_its_summary() {
    let mut problems = Vec::new();
    for entry in selected() {
        let figure = on_page(entry.id);
        for size in [DESKTOP, PHONE] {
            let tabs = figure.pane_tabs(frame(size));
            let picture: Vec<&PaneTab> = tabs.iter().filter(|it| it.is_in_picture).collect();
            let is_summary = |tab: &PaneTab| tab.panes.contains(&SUMMARY);
            // Only the round and the tree are two pictures, and a phone opens on the tree.
            let is_one = match (entry.id, size == PHONE) {
                ("bivalence", true) => picture.iter().any(|it| it.is_open && is_summary(it)),
                _ => picture.iter().all(|it| it.is_open),
            };
            let has_summary =
                tabs.iter().any(is_summary) || figure.panes().iter().any(|it| it.id == SUMMARY);
            if !is_one || !has_summary || tabs.len() > 3 || !figure.link(false).panes.is_empty() {
                problems.push(format!("{} at {size:?}: {tabs:?}", entry.id));
            }
        }
    }
    assert_none(&problems);
}

#[test]
fn only_a_page_without_chosen_panes_has_tabs_for_the_others() {
    let count = |figure: Figure| figure.pane_tabs(frame(DESKTOP)).len();
    let figures = [on_page("cap"), open("cap"), on_page("cap?panes=stage")];
    assert_eq!(figures.map(count), [2, 0, 0]);
}

#[test]
fn the_open_tab_changes_the_picture_and_its_alt_text_but_no_export() {
    let mut figure = on_page("cap");
    finish(&mut figure);
    let picture = pane_ids(&draw(&mut figure, 0, DESKTOP));
    let about = figure.entry().panes.iter().find(|it| it.id == SUMMARY).expect("a summary").about;
    assert!(!figure::alt_text(&figure, 0, true).contains(about));
    figure.open_pane(SUMMARY);
    assert_eq!(pane_ids(&draw(&mut figure, 0, DESKTOP)), SUMMARY);
    assert!(figure::alt_text(&figure, 0, true).contains(about));
    let mut exported = Scene::default();
    figure.draw_for_export(frame(DESKTOP), &mut exported);
    assert_eq!(pane_ids(&exported), picture);
}

#[test]
fn a_highlight_does_not_replace_the_picture_by_another_tab() {
    let mut figure = on_page("cap");
    finish(&mut figure);
    figure.open_pane(SUMMARY);
    let hits = draw(&mut figure, 0, DESKTOP).hits;
    let targets: Vec<_> = hits.into_iter().map(|hit| hit.target).collect();
    figure.open_pane_with(&targets, frame(DESKTOP));
    assert!(figure.pane_tabs(frame(DESKTOP))[1].is_open);
    figure.open_pane("");
    figure.open_pane_with(&targets, frame(DESKTOP));
    assert!(figure.pane_tabs(frame(DESKTOP))[0].is_open);
}
