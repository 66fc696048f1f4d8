//! The lessons, with every link in its full form.
//!
//! A lesson's links are short, and start from an example. Tests append keys to them, and open them
//! with the helpers that read any other link without a version as `v=1`. The full form names its
//! version and all its settings, so it opens the lesson's run in both cases.

use crate::helpers::entry;
use catalogue::ENTRIES;
pub use content::lessons::{Example, Invitation, Lesson, Move, Step, Task};
use params::Link;
use std::sync::OnceLock;
use toml::Value;

static LESSONS: [OnceLock<Lesson>; ENTRIES.len()] = [const { OnceLock::new() }; ENTRIES.len()];

/// Returns the lesson of a diagram. Its file is read at run time, so that an author can try a change
/// without compiling.
pub fn of(id: &str) -> &'static Lesson {
    let index = ENTRIES.iter().position(|entry| entry.id == id).expect(id);
    LESSONS[index].get_or_init(|| {
        let file = format!("{}/../../../content/lessons/{id}.toml", env!("CARGO_MANIFEST_DIR"));
        let mut lesson: Value =
            toml::from_str(&std::fs::read_to_string(&file).expect(&file)).expect(&file);
        expand_links(&mut lesson);
        lesson.try_into().expect(&file)
    })
}

/// Expands the links of all examples, steps and tasks.
fn expand_links(value: &mut Value) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(expand_links),
        Value::Table(table) => {
            for (key, value) in table {
                match value {
                    Value::String(text) if key == "link" || key == "start" => *text = full(text),
                    _ => expand_links(value),
                }
            }
        }
        _ => {}
    }
}

/// Returns the full form of a typed link. It has a moment or a view only if the typed link does.
pub fn full(text: &str) -> String {
    let typed = Link::parse(text).0;
    let opened = entry(&typed.diagram).open(&typed).opened().clone();
    Link { moment: typed.moment, view: typed.view, ..opened }.to_string()
}
