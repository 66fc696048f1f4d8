//! The recorded public interface of each release, and the shapes of JSON values.

use serde_json::Value;
use std::collections::BTreeSet;

const RECORDS: [&str; 9] = [
    include_str!("../compatibility/interface-0.1.0.json"),
    include_str!("../compatibility/interface-0.2.0.json"),
    include_str!("../compatibility/interface-0.3.0.json"),
    include_str!("../compatibility/interface-0.4.0.json"),
    include_str!("../compatibility/interface-0.5.0.json"),
    include_str!("../compatibility/interface-0.6.0.json"),
    include_str!("../compatibility/interface-0.7.0.json"),
    include_str!("../compatibility/interface-0.8.0.json"),
    include_str!("../compatibility/interface-0.9.0.json"),
];

/// Returns a part of the interface, such as `flags`, from each release that has recorded it.
fn parts(part: &str) -> impl Iterator<Item = Value> {
    let read = move |text| serde_json::from_str::<Value>(text).expect("JSON").get(part).cloned();
    let parts: Vec<_> = RECORDS.into_iter().filter_map(read).collect();
    assert!(!parts.is_empty(), "no release has recorded {part}");
    parts.into_iter()
}

/// Returns the items of a list, such as `calls`, from all releases.
pub fn recorded_items(part: &str) -> Vec<Value> {
    parts(part).flat_map(|list| list.as_array().expect("an array").clone()).collect()
}

/// Returns the keys and values of a table, such as `flags`, from all releases.
pub fn recorded_entries(part: &str) -> Vec<(String, Value)> {
    parts(part).flat_map(|table| table.as_object().expect("an object").clone()).collect()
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
