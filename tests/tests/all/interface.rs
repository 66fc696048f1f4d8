//! The recorded link keys keep their defaults and their values with `v=1`, and the ids remain.

use suite::interface::recorded_entries;
use suite::runs::open;

#[test]
fn link_keys_keep_their_defaults_and_values() {
    for (id, keys) in recorded_entries("link keys") {
        let entry = lab::open::entry(id).expect(id);
        let items = |list: &str| keys[list].as_str().expect(list).split_whitespace();
        let parse = |pair: &str| {
            let (key, text) = pair.split_once('=').expect(pair);
            let spec = entry.specs.iter().find(|spec| spec.id == key);
            let spec = spec.unwrap_or_else(|| panic!("{id} has lost the key {key}"));
            let (value, warning) = spec.parse(text, spec.default);
            // Only a link with `v=1` may have an interval below its present minimum.
            if warning.is_some() {
                let figure = open(&format!("{id}?v=1&{pair}"));
                assert!(figure.warnings().iter().all(|it| it.key != key), "{id}?v=1&{pair}");
            }
            (spec, value)
        };
        let bare = open(&format!("{id}?v=1"));
        for pair in items("defaults") {
            let (spec, recorded) = parse(pair);
            // Other settings may replace a default, in which case they replace the written value too.
            let written = || open(&format!("{id}?v=1&{pair}")).param_value(spec.id);
            let default = bare.param_value(spec.id);
            assert!(
                default == Some(spec.text(recorded)) || default == written(),
                "{id}?v=1 has another default than {pair}"
            );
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
    for (id, recorded) in recorded_entries("ids") {
        let entry = lab::open::entry(id).expect(id);
        let lesson = content::lessons::of(id);
        let retired = entry.retired_panes.iter().map(|(id, _)| *id);
        let labels = entry.labels.iter().map(|label| label.id);
        let present: [(_, Vec<&str>); 3] = [
            ("panes", entry.panes.iter().map(|pane| pane.id).chain(retired).collect()),
            ("labels", labels.chain(entry.retired_labels.iter().copied()).collect()),
            ("tasks", lesson.tasks.iter().map(|task| &*task.id).collect()),
        ];
        for (kind, present) in present {
            for item in recorded[kind].as_str().expect(kind).split_whitespace() {
                assert!(present.contains(&item), "{id} has lost {item} among its {kind}");
            }
        }
    }
}
