//! The link keys of all fifteen diagrams, for errors that point to another diagram.
//!
//! The table is copied from the catalogue at compile time. A module with one diagram therefore gives
//! the same errors as the command, without the code of the other diagrams.

use catalogue::ENTRIES;

/// The number of keys of all diagrams.
const LENGTH: usize = {
    let (mut length, mut diagram) = (0, 0);
    while diagram < ENTRIES.len() {
        length += ENTRIES[diagram].specs.len() + ENTRIES[diagram].texts.len();
        diagram += 1;
    }
    length
};

/// Each pair of a diagram's id and one of its keys.
static KEYS: [(&str, &str); LENGTH] = {
    let (mut keys, mut length, mut diagram) = ([("", ""); LENGTH], 0, 0);
    while diagram < ENTRIES.len() {
        let (entry, mut index) = (ENTRIES[diagram], 0);
        while index < entry.specs.len() + entry.texts.len() {
            let key = match index.checked_sub(entry.specs.len()) {
                None => entry.specs[index].id,
                Some(text) => entry.texts[text].id,
            };
            keys[length] = (entry.id, key);
            (length, index) = (length + 1, index + 1);
        }
        diagram += 1;
    }
    keys
};

/// Returns true if a diagram has this id.
pub fn is_diagram(id: &str) -> bool {
    KEYS.iter().any(|(diagram, _)| *diagram == id)
}

/// Returns the ids of the diagrams that have a key, in any letter case.
pub fn owners(key: &str) -> Vec<&'static str> {
    let owners = KEYS.iter().filter(|(_, it)| it.eq_ignore_ascii_case(key.trim()));
    owners.map(|(diagram, _)| *diagram).collect()
}
