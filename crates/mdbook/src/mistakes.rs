//! The messages about a line or an id that an author has guessed. Each says what to write instead.

use figure::Entry;
use params::Link;

/// The words with which an author may try to name the block's link.
const LINK_WORDS: [&str; 4] = ["diagram", "figure", "link", "src"];

/// Words that an author may try for an option, each with that option.
const SYNONYMS: [(&str, &str); 4] =
    [("slider", "params"), ("sliders", "params"), ("title", "caption"), ("id", "label")];

/// Splits `key = value`, `key: value` or `key value`, and removes the quotes around the value.
fn split(line: &str) -> (&str, &str) {
    let (key, value) = line.split_once([' ', ':', '=']).unwrap_or((line, ""));
    (key, value.trim_start_matches([' ', ':', '=']).trim_matches('"'))
}

/// Fails if a block's first line has the form of an option, such as `diagram: cap`.
pub fn check_first_line(line: &str) -> Result<(), String> {
    let (key, link) = split(line);
    if link.is_empty() || !LINK_WORDS.contains(&key) {
        return Ok(());
    }
    Err(format!(
        "a block's first line is only its link, such as cap or cap?lat=100ms; write {link} \
         instead of {line}"
    ))
}

/// Returns the message about a line that is no option of the block with this `link` and diagram.
pub fn unknown_option(line: &str, options: &[&str], link: &str, entry: Option<&Entry>) -> String {
    let (key, value) = split(line);
    if options.contains(&key) {
        return format!("an option has = between its key and its value; write {key} = \"{value}\"");
    }
    let setting = entry.and_then(|it| it.controls_named(key).first().map(|spec| spec.id));
    if let Some(id) = setting.or(Link::is_common_key(key).then_some(key)) {
        let separator = if link.contains('?') { '&' } else { '?' };
        return format!(
            "unknown option {key:?}; a setting belongs in the link on the first line, so add \
             {separator}{id}={value} to it"
        );
    }
    let synonym = SYNONYMS.iter().find(|(word, _)| *word == key).map(|(_, option)| *option);
    match synonym.or_else(|| params::nearest(key, options.iter().copied())) {
        Some(nearest) => format!("unknown option {key:?}: did you mean {nearest:?}?"),
        None => format!("unknown option {key:?}; expected one of {}", options.join(", ")),
    }
}

/// Fails with a list of the known ids and the nearest of them, unless `id` is one of them.
pub fn require_one_of(key: &str, id: &str, known: &[&str]) -> Result<(), String> {
    if known.contains(&id) {
        return Ok(());
    }
    let nearest = params::nearest(id, known.iter().copied());
    let hint = nearest.map_or_default(|nearest| format!("; did you mean {nearest:?}?"));
    Err(format!("invalid value {id:?} for {key}; expected one of {}{hint}", known.join(", ")))
}

/// Returns the message about `id`, which is no parameter of the diagram. `place` is where it appears.
pub fn unknown_setting(place: &str, id: &str, entry: &Entry) -> String {
    let warning = params::find(entry.specs, id).err().map(|it| entry.explain_unknown_key(it));
    // A link accepts any case, but an option does not.
    let in_lower_case = || format!("Write it as {}.", id.to_lowercase());
    let explanation = warning.map_or_else(in_lower_case, |it| it.message);
    format!("invalid value {id:?} for {place}. {explanation}")
}
