//! The link keys of every release keep their defaults and their values, and its ids remain.

use suite::interface::recorded_entries;

#[test]
fn link_keys_keep_their_defaults_and_values() {
    for (id, keys) in &recorded_entries("link keys") {
        let entry = lab::open::entry(id).expect(id);
        let items = |list: &str| keys[list].as_str().expect(list).split_whitespace();
        let parse = |pair: &str| {
            let (key, text) = pair.split_once('=').expect(pair);
            let spec = entry.specs.iter().find(|spec| spec.id == key);
            let spec = spec.unwrap_or_else(|| panic!("{id} has lost the key {key}"));
            let (value, warning) = spec.parse(text, spec.default);
            assert_eq!(warning, None, "{id}?{pair}");
            (value, spec.default)
        };
        for pair in items("defaults") {
            let (recorded, default) = parse(pair);
            assert_eq!(default, recorded, "{id} has another default than {pair}");
        }
        items("values").for_each(|pair| _ = parse(pair));
        for key in items("texts") {
            assert!(entry.texts.iter().any(|text| text.id == key), "{id} has lost the key {key}");
        }
        for view in items("views") {
            assert!(entry.view_index(Some(view)).is_ok(), "{id} has lost the view {view}");
        }
    }
}

/// Links and books name panes and labels, and browsers store the ids of completed tasks.
#[test]
fn the_ids_of_panes_labels_and_tasks_remain() {
    for (id, recorded) in &recorded_entries("ids") {
        let entry = lab::open::entry(id).expect(id);
        let lesson = content::lessons::of(id);
        let present: [(_, Vec<&str>); 3] = [
            ("panes", entry.panes.iter().map(|pane| pane.id).collect()),
            ("labels", entry.labels.iter().map(|label| label.id).collect()),
            ("tasks", lesson.tasks.iter().map(|task| &*task.id).collect()),
        ];
        for (kind, present) in present {
            for item in recorded[kind].as_str().expect(kind).split_whitespace() {
                assert!(present.contains(&item), "{id} has lost {item} among its {kind}");
            }
        }
    }
}
