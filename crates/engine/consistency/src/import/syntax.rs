//! The words that are valid in EDN and in JSON.

/// Returns true if the word is a JSON literal or number.
pub(super) fn is_json(word: &str) -> bool {
    matches!(word, "true" | "false" | "null") || !word.starts_with('+') && is_decimal(word)
}

/// Returns true if the word is an EDN number or name, or one of Clojure's ratios.
pub(super) fn is_edn(word: &str) -> bool {
    let begins_with_digit = |word: &str| word.starts_with(|first: char| first.is_ascii_digit());
    if begins_with_digit(word.strip_prefix(['+', '-']).unwrap_or(word)) {
        let whole = |word: &str| word.bytes().all(|byte| byte.is_ascii_digit());
        return match word.split_once('/') {
            Some((numerator, denominator)) => {
                is_decimal(numerator) && begins_with_digit(denominator) && whole(denominator)
            }
            None => is_decimal(word.strip_suffix(['N', 'M']).unwrap_or(word)),
        };
    }
    // A symbol has an optional namespace and a name. A slash alone is a valid name.
    let name = word
        .split_once('/')
        .map_or(word, |(namespace, name)| if namespace.is_empty() { "" } else { name });
    word == "/" || name == "/" || !name.is_empty() && !name.contains('/')
}

/// Returns true if the word is a JSON number, with an optional plus sign.
fn is_decimal(word: &str) -> bool {
    let (whole, exponent) = word.split_once(['e', 'E']).unwrap_or((word, "0"));
    let (whole, fraction) = whole.split_once('.').unwrap_or((whole, "0"));
    let digits = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    let [whole, exponent] =
        [whole, exponent].map(|text| text.strip_prefix(['+', '-']).unwrap_or(text));
    digits(whole)
        && digits(fraction)
        && digits(exponent)
        && (whole == "0" || !whole.starts_with('0'))
}

/// Returns true if the name, without its backslash, is an EDN character.
pub(super) fn is_character(name: &str) -> bool {
    let code =
        |digits: &str| digits.len() == 4 && digits.bytes().all(|byte| byte.is_ascii_hexdigit());
    name.chars().count() == 1
        || matches!(name, "newline" | "return" | "space" | "tab" | "backspace" | "formfeed")
        || name.strip_prefix('u').is_some_and(code)
}
