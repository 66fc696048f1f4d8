//! The actions on a whole figure keep the ids by which pages select their buttons.

use content::lessons;
use figure::{Action, Figure, MenuItem, image};
use scene::Target;
use serde_json::json;
use suite::runs::open;

/// Returns the actions on a whole figure, and checks that each has an id.
fn offered(figure: &Figure) -> Vec<MenuItem> {
    let menu = |target: &&str| figure.menu(&Target::parse(target));
    let items: Vec<_> = ["", "more-actions"].iter().flat_map(menu).collect();
    assert!(items.iter().all(|item| item.id.is_some()), "{}: {items:?}", figure.link(false));
    items
}

#[test]
fn every_recorded_id_names_the_same_action() {
    let mut missing = Vec::new();
    for line in include_str!("../../compatibility/actions.tsv").lines() {
        let [id, link, view_change, code] = line.split('\t').collect::<Vec<_>>()[..] else {
            panic!("{line}")
        };
        let mut figure = open(&params::Link::stored_text(link));
        let moment = params::Link::parse(link).0.moment.map(machine::Time::us);
        // Only the search for a counterexample needs the auxiliary runs.
        if id == "open-counterexample" {
            image::run_to_end(&mut figure);
        }
        while figure.work(image::SLICE) {}
        figure.seek(moment.unwrap_or_default());
        if view_change != "-" {
            figure.apply_action(&Action::ChangeView(view_change.to_owned())).expect(line);
        }
        let items = json!(offered(&figure));
        let is_recorded = |item: &serde_json::Value| {
            item["id"] == id && item["action"]["code"].as_str().is_some_and(|it| it.contains(code))
        };
        if !items.as_array().expect("items").iter().any(is_recorded) {
            missing.push(format!("{line}: {items}"));
        }
    }
    assert!(missing.is_empty(), "{}", missing.join("\n"));
}

#[test]
fn every_action_of_a_first_example_has_an_id() {
    for id in lessons::ids() {
        offered(&open(&lessons::of(id).first_example().link));
    }
}
