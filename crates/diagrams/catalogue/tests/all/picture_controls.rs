//! A control that a page leaves to the main picture is there at every size, and takes the focus.

use crate::first_screen::{SIZES, draw_tabs};
use crate::helpers::{opening, selected};
use figure::{Action, MenuItem};

#[test]
fn a_pictured_control_has_a_button_that_sets_only_its_parameter() {
    for entry in selected().into_iter().filter(|entry| !entry.pictured.is_empty()) {
        let mut figure = opening(entry.id);
        for size in SIZES {
            let tabs = draw_tabs(&mut figure, 0, size);
            let buttons = tabs.iter().flat_map(|scene| &scene.hits).filter(|hit| hit.focusable);
            let items: Vec<_> = buttons.flat_map(|hit| figure.menu(&hit.target)).collect();
            for id in entry.pictured {
                let sets_it = |item: &MenuItem| {
                    let Action::Set(query) = &item.action else { return false };
                    item.direct && query.rsplit_once('=').is_some_and(|(key, _)| key == *id)
                };
                assert!(entry.controls.contains(id), "{}: {id}", entry.id);
                assert!(items.iter().any(sets_it), "{} at {size:?}: {id}", entry.id);
            }
        }
    }
}
