//! `bivalent list`.

use crate::call::bivalent;

#[test]
fn the_diagrams_are_listed() {
    let list = bivalent("list --json").json();
    let ids = list.as_array().expect("an array").iter().map(|entry| entry["id"].as_str());
    let known = catalogue::ENTRIES.iter().map(|entry| Some(entry.id));
    assert!(ids.eq(known), "{list}");
    let list = bivalent("list").out;
    for entry in catalogue::ENTRIES {
        let line = format!("{:>2}  {}  {}\n", entry.number, entry.id, entry.title);
        assert!(list.contains(&line), "{list}");
    }
}
