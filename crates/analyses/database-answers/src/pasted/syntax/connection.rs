//! Finds connection strings and their options.

use super::tokens::{QUOTES, is_in_name};
use percent_encoding::percent_decode_str;

/// A connection string within a line.
pub struct Connection<'a> {
    /// The line up to the word that contains the connection string.
    pub before: &'a str,
    /// The name whose value the connection string is, as in `DATABASE_URL=`.
    pub owner: &'a str,
    /// The scheme, in lower case.
    pub scheme: String,
    /// The text between `?` and the end of the connection string.
    pub query: &'a str,
    /// The rest of the line.
    pub after: &'a str,
}

/// Returns a line's first connection string whose scheme `is_known` accepts.
pub fn first<'a>(line: &'a str, is_known: &dyn Fn(&str) -> bool) -> Option<Connection<'a>> {
    let (before, scheme, text) = line.match_indices("://").find_map(|(index, mark)| {
        let before = line[..index].trim_end_matches(|it: char| it.is_alphanumeric() || it == '+');
        let scheme = line[before.len()..index].to_ascii_lowercase();
        is_known(&scheme).then(|| (before, scheme, &line[index + mark.len()..]))
    })?;
    // A password often has an unescaped space, quote or `?`, so the query is sought after it.
    let own = &text[..text.find("://").unwrap_or(text.len())];
    let host = own.rfind('?').and_then(|it| own[..it].rfind('@')).unwrap_or(0);
    let start = own[host..].find('?').map(|it| host + it + 1);
    let tail = &text[start.unwrap_or(0)..];
    let end = tail.find(|it: char| it.is_whitespace() || QUOTES.contains(&it));
    let address = tail[..end.unwrap_or(tail.len())].trim_end_matches([',', '}', ']', ')', '\\']);
    Some(Connection {
        before: before.trim_end_matches(|it: char| !it.is_whitespace() && !",{[(".contains(it)),
        owner: before.rsplit(|it| !is_in_name(it)).find(|it| !it.is_empty()).unwrap_or(before),
        scheme,
        query: &address[..if start.is_some() { address.len() } else { 0 }],
        after: tail[address.len()..].trim_start_matches(QUOTES),
    })
}

/// Returns the options of a query. Each has its source text, its decoded name and its decoded value.
pub fn options(query: &str) -> Vec<(&str, String, String)> {
    let mut options = Vec::new();
    for source in query.split("&amp;").flat_map(|it| it.split(['&', ';'])) {
        let (name, value) = source.split_once('=').unwrap_or((source, ""));
        let value = value.split('#').next().unwrap_or_default();
        let [name, value] = [name, value].map(|it| percent_decode_str(it).decode_utf8_lossy());
        // libpq passes settings to the server as `options=-c name=value`.
        if name.eq_ignore_ascii_case("options") {
            for (name, value) in value.split([' ', '+']).filter_map(|it| it.split_once('=')) {
                let name = name.trim_start_matches("-c").trim_start_matches('-');
                options.push((source, name.to_owned(), value.to_owned()));
            }
        }
        if !source.is_empty() {
            options.push((source, name.into_owned(), value.into_owned()));
        }
    }
    options
}
