//! The compile-time checks of declarations.

use super::{AUTO, Kind, LARGEST, Opt, Scale, Spec};

/// Validates a declaration. [`crate::params!`] calls this function at compile time.
///
/// # Panics
/// Panics if the declaration is invalid. The compiler shows the reason at the declaration.
pub const fn check(specs: &[Spec]) {
    let mut index = 0;
    while index < specs.len() {
        let spec = &specs[index];
        assert!(is_id(spec.id), "an id is written with a-z, 0-9 and -");
        assert!(
            !is_one_of(spec.id, &crate::link::RESERVED),
            "the id is one of the link's reserved keys"
        );
        assert!(
            !spec.label.is_empty() && !spec.help.is_empty(),
            "label and doc comment are needed"
        );
        assert!(spec.link_max <= LARGEST, "counts, durations and rates need a range, to 2^53 - 1");
        assert!(
            spec.min <= spec.default && spec.default <= spec.max,
            "the default is out of range"
        );
        assert!(spec.max <= spec.link_max, "a link may ask for at least what the control offers");
        assert!(spec.link_min <= spec.min, "a link may ask for the control's smallest value");
        assert!(
            spec.interval_min == 0 || (spec.min == 0 && spec.step >= spec.interval_min),
            "an interval starts at 0, and its first step reaches its minimum"
        );
        assert!(spec.min > AUTO || !spec.takes_auto, "auto needs a range that starts above 0");
        assert!(spec.step > 0, "a step is above 0");
        assert!(spec.min > 0 || matches!(spec.scale, Scale::Linear), "a log scale starts above 0");
        if let Some((id, value)) = spec.when {
            assert!(
                accepts_all(specs, id, value),
                "when names a switch or a choice, and a value of it"
            );
        }
        if let Some((id, value)) = spec.unless {
            assert!(accepts_all(specs, id, value), "unless has the same form as when");
        }
        if let Some((id, value, _)) = spec.fixed_by {
            assert!(accepts(specs, id, value), "fixed_by names a switch or a choice, and a value");
        }
        let mut alternatives = spec.or_when;
        while let [(id, value), rest @ ..] = alternatives {
            assert!(accepts_all(specs, id, value), "or_when has the same form as when");
            alternatives = rest;
        }
        let mut conditions = spec.idle;
        while let [(id, value), rest @ ..] = conditions {
            assert!(
                accepts_all(specs, id, value) || is_zero_of(specs, id, value),
                "idle has the same form as when, or names a number's 0 in link form"
            );
            conditions = rest;
        }
        let mut earlier = 0;
        while earlier < index {
            assert!(!str_eq(specs[earlier].id, spec.id), "two parameters have the same id");
            earlier += 1;
        }
        index += 1;
    }
}

/// Validates the options of a choice. [`crate::choice!`] calls this function at compile time.
///
/// # Panics
/// Panics if an id is malformed or repeated. The compiler shows the reason at the declaration.
pub const fn check_options(options: &[Opt]) {
    let mut index = 0;
    while index < options.len() {
        assert!(is_id(options[index].id), "an option's id is written with a-z, 0-9 and -");
        let mut earlier = 0;
        while earlier < index {
            assert!(
                !str_eq(options[earlier].id, options[index].id),
                "two options have the same id"
            );
            earlier += 1;
        }
        index += 1;
    }
}

/// Returns true if the parameter `id` accepts each of the `|`-separated values.
const fn accepts_all(specs: &[Spec], id: &str, values: &str) -> bool {
    let mut index = 0;
    while index < values.len() {
        if values.as_bytes()[index] == b'|' {
            let (first, from_bar) = values.split_at(index);
            let (_bar, rest) = from_bar.split_at(1);
            return accepts(specs, id, first) && accepts_all(specs, id, rest);
        }
        index += 1;
    }
    accepts(specs, id, values)
}

const fn accepts(specs: &[Spec], id: &str, value: &str) -> bool {
    let mut index = 0;
    while index < specs.len() {
        if str_eq(specs[index].id, id) {
            return match specs[index].kind {
                Kind::Switch => is_one_of(value, &["on", "off"]),
                Kind::Choice(options) => has_option(options, value),
                _ => false,
            };
        }
        index += 1;
    }
    false
}

/// Returns true if the parameter `id` is a number that can be 0, and `text` is that 0 in link form.
const fn is_zero_of(specs: &[Spec], id: &str, text: &str) -> bool {
    let mut index = 0;
    while index < specs.len() {
        if str_eq(specs[index].id, id) && specs[index].min == 0 {
            return match specs[index].kind {
                Kind::Count { .. } | Kind::Rate { .. } => str_eq(text, "0"),
                Kind::Duration => str_eq(text, "0ms"),
                Kind::Share => str_eq(text, "0%"),
                _ => false,
            };
        }
        index += 1;
    }
    false
}

const fn has_option(options: &[Opt], id: &str) -> bool {
    let mut index = 0;
    while index < options.len() {
        if str_eq(options[index].id, id) {
            return true;
        }
        index += 1;
    }
    false
}

const fn is_one_of(text: &str, list: &[&str]) -> bool {
    let mut index = 0;
    while index < list.len() {
        if str_eq(list[index], text) {
            return true;
        }
        index += 1;
    }
    false
}

const fn is_id(text: &str) -> bool {
    let bytes = text.as_bytes();
    let mut index = 0;
    while index < bytes.len() {
        if !matches!(bytes[index], b'a'..=b'z' | b'0'..=b'9' | b'-') {
            return false;
        }
        index += 1;
    }
    !bytes.is_empty()
}

/// Compares two strings, because `==` on strings is not yet available at compile time.
pub(crate) const fn str_eq(left: &str, right: &str) -> bool {
    let (left, right) = (left.as_bytes(), right.as_bytes());
    if left.len() != right.len() {
        return false;
    }
    let mut index = 0;
    while index < left.len() {
        if left[index] != right[index] {
            return false;
        }
        index += 1;
    }
    true
}
