//! Compares the placeholders of a translation, such as `{node}`, with those of its English text.

use std::collections::BTreeSet;

/// Returns the names of the placeholders, and the number of braces that belong to none.
fn scan(text: &str) -> (BTreeSet<&str>, usize) {
    let is_name = |name: &&str| {
        !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_')
    };
    let enclosed = text.split('{').skip(1).filter_map(|after| Some(after.split_once('}')?.0));
    let names: Vec<&str> = enclosed.filter(is_name).collect();
    let other_braces = text.matches(['{', '}']).count() - 2 * names.len();
    (names.into_iter().collect(), other_braces)
}

/// Checks one form of the translation of `key`. A form that `is_singular` may leave out `{count}`.
pub fn check(key: &str, translation: &str, is_singular: bool) -> Result<(), String> {
    let (one, other_braces) = scan(i18n::english(key, 1));
    let (many, _) = scan(i18n::english(key, 2));
    let (used, stray_braces) = scan(translation);
    if let Some(name) = used.iter().find(|name| !one.contains(*name) && !many.contains(*name)) {
        let missing = many.difference(&used).next();
        let advice = missing.map(|it| format!("; keep the English name, such as {{{it}}}"));
        let advice = advice.unwrap_or_default();
        return Err(format!("the English text has no placeholder {{{name}}}{advice}"));
    }
    // A lesson may write a set in braces.
    if stray_braces > 0 && other_braces == 0 {
        return Err("braces must enclose the English name of a placeholder".to_owned());
    }
    let is_lost = |name: &str| !(used.contains(name) || is_singular && name == "count");
    let follows_singular = is_singular && !one.iter().any(|name| is_lost(name));
    match many.iter().find(|name| is_lost(name)) {
        Some(name) if !follows_singular => {
            Err(format!("the translation lacks the placeholder {{{name}}}"))
        }
        _ => Ok(()),
    }
}
