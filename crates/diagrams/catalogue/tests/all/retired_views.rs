//! The id of a deleted view opens its successor, and keeps the run.

use crate::helpers::selected;
use figure::{Entry, Figure, MAIN_VIEW, Retired};
use params::Link;

/// Opens a link, and computes its run.
fn computed(entry: &Entry, query: &str) -> Figure {
    let mut figure = entry.open(&Link::parse(&format!("{}?{query}", entry.id)).0);
    while figure.work(100_000) {}
    figure
}

fn retired(entry: &Entry) -> impl Iterator<Item = Retired> {
    entry.retired.iter().copied().chain(entry.retired_view(Some("all")))
}

fn pane_ids(figure: &Figure) -> Vec<&'static str> {
    figure.panes().iter().map(|pane| pane.id).collect()
}

#[test]
fn every_successor_exists() {
    for entry in selected() {
        assert_eq!(entry.view_index(Some("all")), Ok(MAIN_VIEW), "{}", entry.id);
        for Retired { id, view, pane } in retired(entry) {
            let name = format!("{}?view={id}", entry.id);
            assert!(entry.view_ids().all(|it| it != id), "{name} still exists");
            assert!(view.is_none_or(|id| entry.view_ids().any(|it| it == id)), "{name}");
            assert!(pane.is_none_or(|id| entry.panes.iter().any(|it| it.id == id)), "{name}");
        }
    }
}

#[test]
fn a_retired_id_opens_its_successor_with_the_same_run() {
    for entry in selected() {
        // A typed link inherits the panes of the start, and a stored link does not.
        for base in ["", "v=1&"] {
            let plain = computed(entry, base);
            for Retired { id, view, pane } in retired(entry) {
                let query = format!("{base}view={id}");
                let (figure, name) = (computed(entry, &query), format!("{}?{query}", entry.id));
                assert_eq!(figure.warnings(), [], "{name}");
                assert_eq!(figure.fingerprint(), plain.fingerprint(), "{name}");
                let successor = view.unwrap_or(entry.views[MAIN_VIEW].id);
                assert_eq!(figure.opened().view.as_deref(), Some(successor), "{name}");
                assert_eq!(entry.view_index(Some(id)), entry.view_index(Some(successor)), "{name}");
                let pane = pane.filter(|id| plain.pane_choices().iter().any(|it| it.id == *id));
                let expected = pane.map_or_else(|| pane_ids(&plain), |pane| vec![pane]);
                assert_eq!(pane_ids(&figure), expected, "{name}");
            }
        }
    }
}

#[test]
fn the_panes_of_a_link_win_over_a_successor() {
    for entry in selected() {
        for Retired { id, .. } in retired(entry).filter(|it| it.pane.is_some()) {
            for own in entry.open(&Link::parse(entry.id).0).pane_choices() {
                let link = format!("{}?view={id}&panes={}", entry.id, own.id);
                assert_eq!(pane_ids(&entry.open(&Link::parse(&link).0)), [own.id], "{link}");
            }
        }
    }
}
