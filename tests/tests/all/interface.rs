//! Every link key of every release keeps its default and its values.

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
