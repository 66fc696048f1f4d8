//! Checks a capsule against the rules of static/context-capsule.schema.json.
//!
//! A general JSON Schema validator takes over a minute to compile, and this schema has only two
//! objects. A test keeps the tables below equal to the published file.

use serde_json::Value;
use std::collections::BTreeSet;

/// The allowed values of a property.
#[derive(Clone, Copy)]
enum Rule {
    Text,
    OneOf(&'static [&'static str]),
    Seconds,
    Count,
    Names,
    Capsule,
}

/// The properties of an object. All are required, and no others are allowed.
type Properties = [(&'static str, Rule)];

const SERVICE: &Properties = &[
    ("service", Rule::Text),
    ("mode", Rule::OneOf(&["closed", "open", "half-open"])),
    ("since", Rule::Seconds),
    ("calls", Rule::Capsule),
];

const REPLICA: &Properties = &[
    ("replica", Rule::Text),
    ("mode", Rule::OneOf(&["target", "minority", "recovery"])),
    ("since", Rule::Seconds),
    ("heard", Rule::Names),
    ("members", Rule::Count),
];

/// One message for each violation of the schema. `path` is the capsule's JSON pointer.
pub(super) fn violations(capsule: &Value, path: &str) -> Vec<String> {
    let location = if path.is_empty() { String::new() } else { format!(", in {path}") };
    let Some(object) = capsule.as_object() else {
        return vec![format!("a capsule must be an object{location}")];
    };
    let properties = if object.contains_key("service") { SERVICE } else { REPLICA };
    let mut messages = Vec::new();
    for (name, rule) in properties {
        match object.get(*name) {
            Some(value) => messages.extend(rule.violations(value, &format!("{path}/{name}"))),
            None => messages.push(format!("{name:?} is a required property{location}")),
        }
    }
    let unknown = object.keys().filter(|key| properties.iter().all(|(name, _)| name != key));
    let quoted = unknown.map(|key| input::quote(key));
    messages.extend(quoted.map(|key| format!("the property \"{key}\" is not allowed{location}")));
    messages
}

impl Rule {
    fn violations(self, value: &Value, path: &str) -> Vec<String> {
        let (valid, expected) = match self {
            Self::Capsule => return violations(value, path),
            Self::Text => (value.is_string(), "a string".to_owned()),
            Self::OneOf(allowed) => (
                value.as_str().is_some_and(|text| allowed.contains(&text)),
                format!("one of {}", allowed.join(", ")),
            ),
            Self::Seconds => (
                value.as_f64().is_some_and(|number| number >= 0.0),
                "a number of at least 0".to_owned(),
            ),
            Self::Count => (
                value.as_f64().is_some_and(|number| number >= 1.0 && number.fract() == 0.0),
                "an integer of at least 1".to_owned(),
            ),
            Self::Names => {
                (is_name_list(value), "a non-empty array of distinct strings".to_owned())
            }
        };
        if valid { Vec::new() } else { vec![format!("expected {expected}, in {path}")] }
    }
}

fn is_name_list(value: &Value) -> bool {
    let Some(items) = value.as_array() else { return false };
    let distinct: BTreeSet<&str> = items.iter().filter_map(Value::as_str).collect();
    // The lengths also differ if an item is not a string.
    !items.is_empty() && distinct.len() == items.len()
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::{Map, json};

    fn as_json_schema(properties: &Properties) -> Value {
        let rule_schema = |rule: Rule| match rule {
            Rule::Text => json!({ "type": "string" }),
            Rule::OneOf(allowed) => json!({ "enum": allowed }),
            Rule::Seconds => json!({ "$ref": "#/$defs/since" }),
            Rule::Count => json!({ "type": "integer", "minimum": 1 }),
            Rule::Names => {
                json!({ "type": "array", "items": { "type": "string" }, "minItems": 1, "uniqueItems": true })
            }
            Rule::Capsule => json!({ "$ref": "#/$defs/capsule" }),
        };
        let rules: Map<_, _> = properties
            .iter()
            .map(|(name, rule)| ((*name).to_owned(), rule_schema(*rule)))
            .collect();
        let required: Vec<_> = properties.iter().map(|(name, _)| name).collect();
        json!({ "type": "object", "properties": rules, "required": required, "additionalProperties": false })
    }

    fn remove_descriptions(schema: &mut Value) {
        if let Some(object) = schema.as_object_mut() {
            object.remove("description");
            object.values_mut().for_each(remove_descriptions);
        }
    }

    #[test]
    fn the_rules_are_those_of_the_published_schema() {
        let published = include_str!("../../../../static/context-capsule.schema.json");
        let mut published: Value = serde_json::from_str(published).expect("JSON");
        remove_descriptions(&mut published);
        assert_eq!(published["$defs"]["service"], as_json_schema(SERVICE));
        assert_eq!(published["$defs"]["replica"], as_json_schema(REPLICA));
        assert_eq!(published["$defs"]["since"], json!({ "type": "number", "minimum": 0 }));
    }
}
