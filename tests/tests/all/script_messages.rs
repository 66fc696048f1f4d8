//! The list of the scripts' messages that the command embeds. `UPDATE=1` rewrites it.

use std::collections::BTreeSet;
use std::{env, fs};

const LIST: &str = "crates/content/content/script-messages.in";

/// Adds a row for each message of the scripts at or below a path in the repository.
fn add_rows(path: &str, rows: &mut BTreeSet<String>) {
    let file = xtask::root().join(path);
    if file.is_dir() {
        for child in fs::read_dir(file).expect(path).flatten() {
            add_rows(&format!("{path}/{}", child.file_name().display()), rows);
        }
    } else if path.ends_with(".js") {
        let messages = po_files::extract::script(&fs::read_to_string(file).expect(path));
        rows.extend(messages.iter().map(|key| format!("({path:?}, {key:?}),\n")));
    }
}

#[test]
fn the_list_has_the_messages_of_the_scripts() {
    let mut rows = BTreeSet::new();
    add_rows("web/js", &mut rows);
    let generated = format!("&[\n{}]\n", String::from_iter(rows));
    let file = xtask::root().join(LIST);
    if env::var_os("UPDATE").is_some() {
        fs::write(&file, &generated).expect(LIST);
    }
    assert!(
        fs::read_to_string(file).expect(LIST) == generated,
        "{LIST} is out of date; run `cargo xtask regenerate messages`"
    );
}
