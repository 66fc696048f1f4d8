//! Counts the replicas that a text lists, such as the members of `rs.conf()` or the data centres of
//! a keyspace. Such a list is often inside a string or a table's cell, which the parser does not enter.

use database_format::Counted;

/// The largest number of lists that are counted, which bounds the time.
const LISTS_MAX: usize = 100;

/// Returns the line and the total of each list. A total is unknown if one of its parts is no number.
/// The text is written [as signs are](super::document::as_signs).
pub fn count(text: &str, form: &Counted) -> Vec<(usize, Option<u32>)> {
    let (Counted::List(word) | Counted::Sum(word)) = form;
    let total = |(start, _): (usize, &str)| {
        let total = match form {
            Counted::List(_) => {
                let after = text[start + word.len()..].trim_start_matches([' ', ':', '=', '\\']);
                Some(objects(after.strip_prefix('[')?)?)
            }
            Counted::Sum(_) => {
                let (open, close) = (text[..start].rfind('{')?, start + text[start..].find('}')?);
                let parts = text[open + 1..close].split(',');
                let parts = parts.filter(|it| !it.contains(word.as_str()) && it.contains(':'));
                let number =
                    |part: &str| part.rsplit(':').next()?.trim_matches(is_blank).parse().ok();
                parts.map(number).try_fold(0_u32, |sum, it| sum.checked_add(it?))
            }
        };
        Some((1 + text[..start].matches('\n').count(), total))
    };
    let totals = text.match_indices(word.as_str()).take(LISTS_MAX).filter_map(total);
    totals.filter(|it| it.1 != Some(0)).collect()
}

/// A backslash remains where a string had escaped its quotes.
fn is_blank(letter: char) -> bool {
    letter.is_whitespace() || letter == '\\'
}

/// Counts the objects before the end of a list, unless the text lacks that end.
fn objects(list: &str) -> Option<u32> {
    let (mut count, mut depth) = (0, 0_usize);
    for letter in list.chars() {
        count += u32::from(letter == '{' && depth == 0);
        match letter {
            '{' | '[' => depth += 1,
            '}' | ']' if depth == 0 => return Some(count),
            '}' | ']' => depth -= 1,
            _ => {}
        }
    }
    None
}
