//! Finds the ends of comments, names and values.

/// The characters that can enclose a name or a value. A word processor supplies the curly ones.
pub const QUOTES: [char; 7] = ['"', '\'', '`', '“', '”', '‘', '’'];

/// The beginnings of comment lines.
const COMMENTS: [&str; 5] = ["#", ";", "//", "-- ", "!"];

/// The beginning of MySQL's directives, which look like comments of Java's properties.
const INCLUDE: &str = "!include";

/// Returns a text without its comments. Each line keeps its number.
pub fn without_comments(text: &str) -> String {
    let mut kept = String::with_capacity(text.len());
    let mut closing_lines = text.lines().filter(|it| it.contains("*/")).count();
    let mut is_in_block = false;
    for mut line in text.lines() {
        // A pattern of file names has the same marks, so a block comment must begin its line.
        let opening = line.split_whitespace().next().filter(|it| ["/*", "/**"].contains(it));
        is_in_block |= opening.is_some() && closing_lines > 0;
        closing_lines -= usize::from(line.contains("*/"));
        if is_in_block {
            let after = line.split_once("*/").map(|it| it.1);
            (line, is_in_block) = (after.unwrap_or_default(), after.is_none());
        }
        let start = line.trim_start();
        if start.starts_with(INCLUDE) || !COMMENTS.iter().any(|it| start.starts_with(it)) {
            kept.push_str(before_comment(line).trim_end());
        }
        kept.push('\n');
    }
    kept
}

fn before_comment(line: &str) -> &str {
    let (mut quote, mut previous) = (None, ' ');
    for (index, letter) in line.char_indices() {
        let is_mark = letter == '#' || line[index..].starts_with("//");
        match quote {
            None if is_mark && previous.is_whitespace() => return &line[..index],
            None if matches!(letter, '"' | '\'') && !previous.is_alphanumeric() => {
                quote = Some(letter);
            }
            Some(opening) if letter == opening => quote = None,
            _ => {}
        }
        previous = letter;
    }
    line
}

pub fn is_separator(letter: char) -> bool {
    letter.is_whitespace() || ",;&".contains(letter)
}

/// Returns true for a character of a name.
pub fn is_in_name(letter: char) -> bool {
    letter.is_alphanumeric() || "_-.@".contains(letter)
}

/// Returns true if a text begins with an option of a command line, and not with a negative number.
pub fn is_option(text: &str) -> bool {
    let name = text.strip_prefix("--").or_else(|| text.strip_prefix('-'));
    name.is_some_and(|it| it.starts_with(char::is_alphabetic))
}

/// Splits a text after its first name, which is empty if the text begins with something else.
pub fn split_name(text: &str) -> (&str, &str) {
    text.split_at(text.find(|it| !is_in_name(it)).unwrap_or(text.len()))
}

/// Splits a text that begins with a quote into the quoted part and the rest. A doubled quote and a
/// quote after a backslash do not end the quoted part, and both stay in it.
pub fn split_quoted(text: &str) -> Option<(&str, &str)> {
    let opening = text.chars().next().filter(|it| QUOTES.contains(it))?;
    // Within one of PostgreSQL's quoted values, two quotes enclose a further value.
    let doubled =
        text.strip_prefix("''").filter(|it| !it.starts_with(|it| is_separator(it) || it == '\''));
    if let Some(parts) = doubled.and_then(|it| it.split_once("''")) {
        return Some(parts);
    }
    let inner = &text[opening.len_utf8()..];
    let is_closing = |it| if opening.is_ascii() { it == opening } else { QUOTES.contains(&it) };
    let mut letters = inner.char_indices().peekable();
    while let Some((index, letter)) = letters.next() {
        let is_escape = letter == '\\' || is_closing(letter);
        if is_escape
            && letters.next_if(|it| it.1 == opening || (letter, it.1) == ('\\', '\\')).is_some()
        {
            continue;
        }
        if is_closing(letter) {
            return Some((&inner[..index], &inner[index + letter.len_utf8()..]));
        }
    }
    Some((inner, &inner[inner.len()..]))
}

/// The character between a name and its value.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Sign {
    /// `=` or `=>`.
    Equals,
    /// `:`, as in YAML and JSON.
    Colon,
    /// `|`, between the cells of a table.
    Bar,
}

/// Splits the text after a name into its sign and the rest.
pub fn split_sign(text: &str) -> Option<(Sign, &str)> {
    let signs = [("=>", Sign::Equals), ("=", Sign::Equals), (":", Sign::Colon), ("|", Sign::Bar)];
    let text = text.trim_start();
    signs.iter().find_map(|(mark, sign)| Some((*sign, text.strip_prefix(mark)?.trim_start())))
}

/// Returns the sign after a text's first name, which may be quoted.
fn first_sign(text: &str) -> Option<Sign> {
    let (name, rest) = split_name(text.strip_prefix(QUOTES).unwrap_or(text));
    let sign = split_sign(rest.strip_prefix(QUOTES).unwrap_or(rest))?.0;
    (!name.is_empty()).then_some(sign)
}

/// The things that end a value without quotes.
#[derive(Clone, Copy)]
pub struct Ends {
    /// A comma, as within a list.
    pub at_comma: bool,
    /// An option or a `name=value`, as on a command line.
    pub at_pair: bool,
}

/// Returns the length of a value without quotes. A semicolon, a comma before a pair, and a bracket
/// that the value has not opened always end it.
pub fn value_length(text: &str, ends: Ends) -> usize {
    let (mut previous, mut follows_comma, mut depth) = ('=', false, 0_usize);
    for (index, letter) in text.char_indices() {
        let rest = &text[index..];
        if is_separator(previous) && !is_separator(letter) {
            let sign = first_sign(rest);
            let is_pair = is_option(rest) || sign == Some(Sign::Equals);
            if (ends.at_pair && is_pair) || (follows_comma && sign.is_some() && depth == 0) {
                return index;
            }
        }
        match letter {
            '{' | '[' | '(' => depth += 1,
            '}' | ']' | ')' if depth > 0 => depth -= 1,
            '}' | ']' | ')' | ';' => return index,
            ',' if ends.at_comma && depth == 0 => return index,
            _ => {}
        }
        follows_comma = letter == ',' || (follows_comma && letter.is_whitespace());
        previous = letter;
    }
    text.len()
}

/// Returns a value without the separators, the comment or the continuation mark after it.
pub fn trimmed(value: &str) -> &str {
    let value = value.split('#').next().unwrap_or_default();
    value.trim_end_matches(|it| is_separator(it) || it == '\\')
}

/// Returns the position of the first pair, option, bracket or semicolon in a run of words.
pub fn next_item(text: &str) -> usize {
    let mut previous = ' ';
    for (index, letter) in text.char_indices() {
        let rest = &text[index..];
        let begins_item = || is_option(rest) || first_sign(rest) == Some(Sign::Equals);
        if "{[(}]);".contains(letter) || (is_separator(previous) && begins_item()) {
            return index;
        }
        previous = letter;
    }
    text.len()
}

/// Returns the plain words at the end of a text, without any earlier field or number.
pub fn last_words(text: &str) -> &str {
    let words = text.trim_end_matches(|it: char| !it.is_alphanumeric());
    let earlier = words.trim_end_matches(|it: char| it.is_alphabetic() || it == ' ');
    Some(&words[earlier.len()..]).filter(|it| !it.is_empty()).unwrap_or(text)
}
