//! Finds the controls that an author has named, and that do not change the chosen panes.

use super::{BOOK_SIZE, SLICE, run_to_end};
use crate::{Entry, Frame, MAIN_VIEW};
use machine::Time;
use params::{Kind, Link};
use scene::{Item, Scene, Segment};

/// The number of moments at which a picture is compared if something travels in it.
const MOMENTS: u64 = 4;

/// Returns a link's pictures up to its outcome, after a control has moved to a value.
fn pictures(entry: &Entry, link: &Link, id: &str, value: &str) -> Vec<(Vec<Item>, Vec<Segment>)> {
    let mut figure = entry.open(link);
    figure.set_controls(&[id]);
    while figure.work(SLICE) {}
    figure.seek(link.moment.map_or_else(|| figure.representative_time(), Time::us));
    figure.adjust(id, value);
    run_to_end(&mut figure);
    let count = if figure.panes().iter().any(|pane| pane.moves) { MOMENTS } else { 1 };
    let (outcome, (width, height)) = (figure.now().as_us(), BOOK_SIZE);
    let draw = |moment| {
        let mut scene = Scene::default();
        figure.seek(Time::us(outcome * moment / count));
        figure.draw_for_export(Frame { width, height, view: MAIN_VIEW, zoom: 1.0 }, &mut scene);
        (scene.items, scene.segments)
    };
    (1..=count).map(draw).collect()
}

/// Returns true if an end of a slider, or any option of a choice, changes a link's picture.
/// Returns `None` if the link's run has no control with this name.
fn changes_picture(entry: &Entry, link: &Link, word: &str) -> Option<bool> {
    let figure = entry.open(link);
    let mut specs = entry.controls_named(word).into_iter();
    let spec = specs.find(|spec| spec.applies(|id| figure.param_value(id)))?;
    let values = match spec.kind {
        Kind::Choice(_) => (spec.min..=spec.max).collect(),
        _ => vec![spec.min, figure.slider_end(params::find(entry.specs, spec.id).ok()?)],
    };
    let present = pictures(entry, link, spec.id, &figure.param_value(spec.id)?);
    Some(values.into_iter().any(|it| pictures(entry, link, spec.id, &spec.text(it)) != present))
}

/// Returns a warning for each of `words` whose control changes the chosen panes of none of `links`.
/// The links are [resolved](crate::Figure::opened). A run without such a control causes no warning.
#[must_use]
pub fn idle_controls(entry: &Entry, links: &[Link], words: &[&str]) -> Vec<String> {
    let shows_panes = |link: &Link| {
        !link.panes.is_empty() && entry.view_index(link.view.as_deref()) == Ok(MAIN_VIEW)
    };
    let Some(first) = links.first().filter(|_| links.iter().all(shows_panes)) else {
        return Vec::new();
    };
    let is_idle =
        |word: &&&str| links.iter().all(|it| changes_picture(entry, it, word) == Some(false));
    let warning = |word: &&str| {
        let figure = entry.open(first);
        let mut others = match figure.panes()[..] {
            [pane] if !pane.controls.is_empty() => entry.control_names(pane.controls),
            _ => entry.control_names(entry.controls),
        };
        others.retain(|it| changes_picture(entry, first, it) == Some(true));
        let advice = match others.join(", ") {
            others if others.is_empty() => "Remove the control, or choose other panes".to_owned(),
            others => format!("These controls change it: {others}"),
        };
        let panes = &first.panes;
        format!("{word} does not change the picture with panes={panes} at either end. {advice}.")
    };
    words.iter().filter(is_idle).map(warning).collect()
}
