//! The recorded public interface, and the shapes of JSON values.

use serde_json::{Map, Value};
use std::collections::BTreeSet;
use std::sync::LazyLock;

static RECORD: LazyLock<Value> = LazyLock::new(|| {
    serde_json::from_str(include_str!("../compatibility/interface.json")).expect("JSON")
});

/// Returns a part of the interface, such as the list `addresses`.
pub fn recorded(part: &str) -> &'static Value {
    RECORD.get(part).expect(part)
}

/// Returns a part of the interface that is a table, such as `flags`.
pub fn recorded_entries(part: &str) -> &'static Map<String, Value> {
    recorded(part).as_object().expect("an object")
}

/// Returns the strings of a JSON array.
pub fn strings(array: &Value) -> Vec<&str> {
    let items = array.as_array().expect("an array").iter();
    items.map(|item| item.as_str().expect("a string")).collect()
}

/// Returns the recorded fields, such as `$.rows[].id: string`, that no JSON value in `text` has.
pub fn missing_fields<'a>(recorded: &'a Value, text: &str) -> Vec<&'a str> {
    let mut found = BTreeSet::new();
    for value in serde_json::Deserializer::from_str(text).into_iter() {
        add_fields(&value.expect("JSON"), "$", &mut found);
    }
    strings(recorded).into_iter().filter(|field| !found.contains(*field)).collect()
}

fn add_fields(value: &Value, path: &str, found: &mut BTreeSet<String>) {
    let kind = match value {
        Value::Null => return,
        Value::Bool(_) => "boolean",
        Value::Number(_) => "number",
        Value::String(_) => "string",
        Value::Array(items) => {
            items.iter().for_each(|item| add_fields(item, &format!("{path}[]"), found));
            "array"
        }
        Value::Object(fields) => {
            fields
                .iter()
                .for_each(|(key, field)| add_fields(field, &format!("{path}.{key}"), found));
            "object"
        }
    };
    found.insert(format!("{path}: {kind}"));
}
