//! Checks a capsule against the rules of static/context-capsule.schema.json.
//!
//! A general JSON Schema validator takes over a minute to compile, and this schema has only a
//! few objects. A test keeps the tables below equal to the published file.

use super::claim::parse_time;
use serde_json::{Map, Value};
use std::collections::BTreeSet;

/// The allowed values of a property.
#[derive(Clone, Copy)]
enum Rule {
    Text,
    Texts,
    OneOf(&'static [&'static str]),
    Seconds,
    Count,
    Epoch,
    Timestamp,
    Names,
    Object(&'static Properties),
    Capsule,
}

/// The properties that an object may have.
struct Properties {
    required: &'static [(&'static str, Rule)],
    optional: &'static [(&'static str, Rule)],
}

const SERVICE: Properties = Properties {
    required: &[
        ("service", Rule::Text),
        ("mode", Rule::OneOf(&["closed", "open", "half-open"])),
        ("since", Rule::Seconds),
        ("calls", Rule::Capsule),
    ],
    optional: &[],
};

const REPLICA: Properties = Properties {
    required: &[
        ("replica", Rule::Text),
        ("mode", Rule::OneOf(&["target", "minority", "recovery"])),
        ("since", Rule::Seconds),
        ("heard", Rule::Names),
        ("members", Rule::Count),
    ],
    optional: &[],
};

const CLAIM: Properties = Properties {
    required: &[("invariant", Rule::Text), ("evidence", Rule::Object(&EVIDENCE)), ("mode", MODE)],
    optional: &[
        ("guarantee_vector", Rule::Text),
        ("boundary", Rule::Object(&BOUNDARY)),
        ("fallback", Rule::Object(&FALLBACK)),
        ("trace", Rule::Object(&TRACE)),
        ("obligations", Rule::Object(&OBLIGATIONS)),
    ],
};

const MODE: Rule = Rule::OneOf(&["Target", "Degraded", "Floor", "Recovery"]);

const EVIDENCE: Properties = Properties {
    required: &[("type", Rule::Text)],
    optional: &[
        ("epoch", Rule::Epoch),
        ("quorum_size", Rule::Count),
        ("members", Rule::Count),
        ("signatures", Rule::Texts),
        ("expiration", Rule::Timestamp),
    ],
};

const BOUNDARY: Properties = Properties {
    required: &[],
    optional: &[("scope", Rule::Text), ("domain", Rule::Text), ("epoch", Rule::Epoch)],
};

const FALLBACK: Properties = Properties {
    required: &[("mode", MODE)],
    optional: &[
        ("guarantee", Rule::Text),
        ("guarantee_vector", Rule::Text),
        ("trigger", Rule::Text),
    ],
};

const TRACE: Properties = Properties {
    required: &[],
    optional: &[("request_id", Rule::Text), ("causality_token", Rule::Text)],
};

const OBLIGATIONS: Properties = Properties {
    required: &[],
    optional: &[("receiver_must_check", Rule::Texts), ("receiver_must_return", Rule::Texts)],
};

/// One message for each violation of the schema. `path` is the capsule's JSON pointer.
pub(super) fn violations(capsule: &Value, path: &str) -> Vec<String> {
    let Some(object) = capsule.as_object() else {
        return vec![format!("a capsule must be an object{}", location(path))];
    };
    // The property that names the kind may itself be missing, so it only breaks a tie.
    let resemblance = |kind: &&Properties| {
        let shared = kind.all().filter(|(name, _)| object.contains_key(*name)).count();
        (shared, object.contains_key(kind.required[0].0))
    };
    let properties =
        [&CLAIM, &SERVICE, &REPLICA].into_iter().max_by_key(resemblance).unwrap_or(&REPLICA);
    properties.violations(object, path)
}

fn location(path: &str) -> String {
    if path.is_empty() { String::new() } else { format!(", in {path}") }
}

impl Properties {
    fn all(&self) -> impl Iterator<Item = &(&'static str, Rule)> {
        self.required.iter().chain(self.optional)
    }

    fn violations(&self, object: &Map<String, Value>, path: &str) -> Vec<String> {
        let (location, mut messages) = (location(path), Vec::new());
        for (index, (name, rule)) in self.all().enumerate() {
            match object.get(*name) {
                Some(value) => messages.extend(rule.violations(value, &format!("{path}/{name}"))),
                None if index < self.required.len() => {
                    messages.push(format!("{name:?} is a required property{location}"));
                }
                None => {}
            }
        }
        for key in object.keys().filter(|key| self.all().all(|(name, _)| name != key)) {
            let key = input::quote(key);
            messages.push(format!("the property \"{key}\" is not allowed{location}"));
        }
        messages
    }
}

impl Rule {
    fn violations(self, value: &Value, path: &str) -> Vec<String> {
        let is_integer_from =
            |min: f64| value.as_f64().is_some_and(|number| number >= min && number.fract() == 0.0);
        let (valid, expected) = match self {
            Self::Capsule => return violations(value, path),
            Self::Object(properties) => match value.as_object() {
                Some(object) => return properties.violations(object, path),
                None => (false, "an object".to_owned()),
            },
            Self::Text => (value.is_string(), "a string".to_owned()),
            Self::Texts => (
                value.as_array().is_some_and(|items| items.iter().all(Value::is_string)),
                "an array of strings".to_owned(),
            ),
            Self::OneOf(allowed) => (
                value.as_str().is_some_and(|text| allowed.contains(&text)),
                format!("one of {}", allowed.join(", ")),
            ),
            Self::Seconds => (
                value.as_f64().is_some_and(|number| number >= 0.0),
                "a number of at least 0".to_owned(),
            ),
            Self::Count => (is_integer_from(1.0), "an integer of at least 1".to_owned()),
            Self::Epoch => (is_integer_from(0.0), "an integer of at least 0".to_owned()),
            Self::Timestamp => (
                value.as_str().is_some_and(|text| parse_time(text).is_ok()),
                "a time such as 2025-10-01T12:00:00Z".to_owned(),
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
    use serde_json::json;

    fn as_json_schema(properties: &Properties) -> Value {
        let rule_schema = |rule: Rule| match rule {
            Rule::Text => json!({ "type": "string" }),
            Rule::OneOf(allowed) => json!({ "enum": allowed }),
            Rule::Seconds => json!({ "$ref": "#/$defs/since" }),
            Rule::Count => json!({ "type": "integer", "minimum": 1 }),
            Rule::Names => {
                json!({ "type": "array", "items": { "type": "string" }, "minItems": 1, "uniqueItems": true })
            }
            Rule::Texts => json!({ "type": "array", "items": { "type": "string" } }),
            Rule::Epoch => json!({ "type": "integer", "minimum": 0 }),
            Rule::Timestamp => json!({ "type": "string", "format": "date-time" }),
            Rule::Object(properties) => as_json_schema(properties),
            Rule::Capsule => json!({ "$ref": "#/$defs/capsule" }),
        };
        let rules: Map<_, _> =
            properties.all().map(|(name, rule)| ((*name).to_owned(), rule_schema(*rule))).collect();
        let required: Vec<_> = properties.required.iter().map(|(name, _)| name).collect();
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
        assert_eq!(published["$defs"]["service"], as_json_schema(&SERVICE));
        assert_eq!(published["$defs"]["replica"], as_json_schema(&REPLICA));
        assert_eq!(published["$defs"]["claim"], as_json_schema(&CLAIM));
        assert_eq!(published["$defs"]["since"], json!({ "type": "number", "minimum": 0 }));
    }
}
