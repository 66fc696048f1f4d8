//! Turns the first line, as an author types it, into an address that a link's parser reads correctly.

use crate::characters::narrow;
use crate::stores::{self, Entries};
use crate::warning::{Ambiguities, Ambiguity};
use figure::names::Names;
use machine::Time;
use params::Link;
use std::cell::LazyCell;

/// The fragments that name a panel of a diagram's page.
const PANELS: [&str; 6] = ["sweep", "shrink", "explore", "editor", "present", "judge"];

/// The keys that a fragment can have after its panel.
const FRAGMENT_KEYS: [&str; 2] = ["z", "story"];

/// A part of an address. `Id` and `Name` are the halves of an item of the key `names`.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Part {
    Path,
    Key,
    Value,
    Id,
    Name,
}

/// Returns the address that the line means, without its comment.
pub fn address(
    (number, line): (usize, &str),
    entries: Entries<'_>,
    ambiguities: &mut Ambiguities,
) -> String {
    let mut note = |ambiguity| {
        let found = (number, ambiguity);
        if !ambiguities.contains(&found) {
            ambiguities.push(found);
        }
    };
    let (mut address, mut part, mut key_start) = (String::new(), Part::Path, 0);
    let panels = LazyCell::new(|| panels(line, entries));
    for (at, typed) in line.char_indices() {
        let (before, after) = (&line[..at], &line[at + typed.len_utf8()..]);
        if narrow(typed) == '#' && starts_comment(part, before, after) {
            return address.trim_end().to_owned();
        }
        if typed == '#' {
            let is_fragment =
                is_fragment(after, &panels) && (part != Part::Name || !after.is_empty());
            if is_fragment || part != Part::Name {
                if !is_fragment {
                    note(Ambiguity::Ignored(line[at..].to_owned()));
                }
                return address + &line[at..];
            }
        }
        if part == Part::Name && (typed == '#' || (typed == '+' && !is_space(before, after))) {
            note(Ambiguity::Reserved(typed));
            address.push_str(if typed == '#' { "%23" } else { "%2B" });
            continue;
        }
        let meant = separator(part, typed, after).unwrap_or(typed);
        if meant != typed {
            note(Ambiguity::Separator { typed, meant });
        }
        address.push(meant);
        part = match (part, meant) {
            (Part::Path, '?') | (Part::Key | Part::Value | Part::Id | Part::Name, '&') => {
                key_start = address.len();
                Part::Key
            }
            (Part::Key, '=') if Link::keys_in(&address[key_start..]).eq(["names"]) => Part::Id,
            (Part::Key, '=') => Part::Value,
            (Part::Id, ':') => Part::Name,
            (Part::Name, ',') => Part::Id,
            _ => part,
        };
    }
    address
}

/// Returns true if the `#` between two texts starts a comment. A name can contain spaces, so a `#` in
/// a name must also precede a space, and no further name or setting.
fn starts_comment(part: Part, before: &str, after: &str) -> bool {
    let continues = || after.contains('&') || after.split(',').skip(1).any(starts_with_id);
    before.ends_with(char::is_whitespace)
        && !has_fragment_key(after)
        && (part != Part::Name || (after.starts_with(char::is_whitespace) && !continues()))
}

/// Returns true if the `+` between two texts is a space. A link has no reason to end a name with a
/// space, to double a space, or to put one before a number.
fn is_space(before: &str, after: &str) -> bool {
    let is_sign = before.ends_with(':') && after.starts_with(|it: char| it.is_ascii_digit());
    let is_last = after.is_empty() || after.starts_with([',', '，', '&', '#', ' ']);
    !(is_sign || is_last || before.ends_with('+') || after.starts_with('+'))
}

/// Returns the separator of links that a character stands for at its place, if any.
fn separator(part: Part, typed: char, after: &str) -> Option<char> {
    let starts_pair = || {
        let value = after.trim_start_matches(|it: char| it.is_ascii_alphabetic() || it == '-');
        value.len() < after.len() && value.starts_with(['=', '＝'])
    };
    match (part, typed) {
        (Part::Path, '？') | (Part::Key, '＝' | '＆') | (Part::Id, '：') => Some(narrow(typed)),
        (Part::Value | Part::Name, '＆') if starts_pair() => Some('&'),
        (Part::Name, '，' | '、' | '；' | ';') if starts_with_id(after) => Some(','),
        _ => None,
    }
}

/// Returns true if a text starts like an item of the key `names`.
fn starts_with_id(text: &str) -> bool {
    let text = text.trim_start_matches([' ', '+']);
    let (id, rest) = text.split_at(text.find(|it: char| !it.is_ascii_alphanumeric()).unwrap_or(0));
    rest.starts_with([':', '：'])
        && Names::parse(&format!("{id}:name"), &mut Vec::new()).name_of(id).is_some()
}

/// Returns true if a diagram's page would understand this text after a `#`.
fn is_fragment(text: &str, panels: &[&str]) -> bool {
    let panel = text.split_once('?').map_or(text, |(panel, _)| panel);
    text.is_empty() || has_fragment_key(text) || PANELS.contains(&panel) || panels.contains(&panel)
}

/// Returns true if one of the [`FRAGMENT_KEYS`] precedes the next `#`.
fn has_fragment_key(text: &str) -> bool {
    let pieces = text.split('#').take(1).flat_map(|fragment| fragment.split('&'));
    let mut keys = pieces.filter_map(|piece| piece.split_once(['=', '%']));
    keys.any(|(key, _)| FRAGMENT_KEYS.contains(&key.trim_start_matches("amp;")))
}

/// Returns the ids of the views and the verdicts of the line's diagram.
fn panels(line: &str, entries: Entries<'_>) -> Vec<&'static str> {
    let (link, _) = Link::parse(line);
    let Some(entry) = stores::entry(&link, entries) else { return Vec::new() };
    let link = stores::without_example(link, entry);
    let views = entry.views.iter().map(|it| it.id).chain(entry.retired.iter().map(|it| it.id));
    views.chain(entry.open(&link).verdicts_at(Time::ZERO).iter().map(|it| it.id)).collect()
}
