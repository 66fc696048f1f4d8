//! Shortens a name so that it still differs from the other names of its kind.

/// The length of a typical abbreviation, in characters.
const TYPICAL_LENGTH: usize = 3;

/// The first character of the blocks for Chinese, Japanese and Korean.
const EAST_ASIAN_START: char = '\u{2e80}';

/// Returns the first `length` characters of a text.
pub(super) fn prefix(text: &str, length: usize) -> &str {
    text.char_indices().nth(length).map_or(text, |(end, _)| text.split_at(end).0)
}

/// Returns the start that `name` shares with every other name that has its first `length`
/// characters, and the rest of `name`. Returns `None` if no other name starts like it.
fn split_shared<'a>(name: &'a str, all: &[&str], length: usize) -> Option<(&'a str, &'a str)> {
    let is_similar =
        |other: &&&str| **other != name && prefix(other, length) == prefix(name, length);
    let shared = |other: &&str| name.chars().zip(other.chars()).take_while(|(a, b)| a == b).count();
    let count = all.iter().filter(is_similar).map(shared).min()?;
    Some(name.split_at(prefix(name, count).len()))
}

/// Returns a name without the first words that similar names also have: `west1` for
/// `europe-west1` beside `europe-north1`.
fn stem<'a>(name: &'a str, all: &[&str]) -> &'a str {
    let shared = split_shared(name, all, TYPICAL_LENGTH).map_or("", |(shared, _)| shared);
    let separators =
        shared.char_indices().rev().filter(|(_, c)| matches!(c, ' ' | '-' | '_' | '.'));
    let mut rests = separators.map(|(offset, _)| name.split_at(offset + 1).1);
    rests.find(|rest| rest.chars().count() >= TYPICAL_LENGTH).unwrap_or(name)
}

/// Returns true if different names have different short forms.
pub(super) fn are_distinct<T: PartialEq>(names: &[&str], short: &[T]) -> bool {
    let pairs = || names.iter().zip(short);
    pairs()
        .all(|(name, form)| pairs().all(|(other, other_form)| name == other || form != other_form))
}

/// Shortens each name to at most `length` characters. If names start alike, each abbreviation ends
/// with the characters that differ: `we1` and `we4` for `west1` and `west4`. A cut after an East
/// Asian character is marked, because the start of such a name reads as a different word.
pub(super) fn abbreviations(names: &[&str], length: usize) -> Vec<String> {
    let stems: Vec<&str> = names.iter().map(|name| stem(name, names)).collect();
    let stems = if are_distinct(names, &stems) { &stems[..] } else { names };
    let abbreviate = |name: &&str| {
        if name.chars().count() <= length {
            return (*name).to_owned();
        }
        let is_marked = length > 1 && prefix(name, length).ends_with(|c| c >= EAST_ASIAN_START);
        let (length, mark) = if is_marked { (length - 1, "…") } else { (length, "") };
        let end =
            split_shared(name, stems, length).map_or("", |(_, rest)| prefix(rest, length - 1));
        let start = prefix(name, length - end.chars().count());
        [start, mark, end].concat().trim_end_matches([' ', '-', '_', '.']).to_owned()
    };
    stems.iter().map(abbreviate).collect()
}

/// Cuts each name after `length` characters, and marks the cut. A value's name needs the mark,
/// because `$15` would be a different amount from `$150`.
pub(super) fn truncations(names: &[&str], length: usize) -> Vec<String> {
    // Replacing a single character with the mark would save nothing, unless it is the whole name.
    let truncate = |name: &&str| match length == 0 || name.chars().count() > length + 1 {
        true => [prefix(name, length), "…"].concat(),
        false => (*name).to_owned(),
    };
    names.iter().map(truncate).collect()
}
