//! Gives one spelling to the names that look the same.

use crate::characters::skeleton;
use crate::statement::{Line, NameUse};
use crate::stores::KEYS;
use crate::warning::{Ambiguities, Ambiguity};
use figure::Server;
use figure::names::{is_label_id, items};
use params::Link;
use scene::target::Field;
use std::collections::BTreeMap;

/// The kinds of things that have names. Things of different kinds can share a name.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    Process,
    Key,
    Value,
}

/// Returns the names of the link's key `names`, without the texts of fixed labels.
pub fn names_in(link: &Link) -> impl Iterator<Item = (Kind, &str)> {
    items(&link.names).into_iter().filter_map(|item| {
        let (id, name) = item.split_once(':').filter(|(id, _)| !is_label_id(id.trim()))?;
        let kind = match id.trim().chars().next()? {
            '0'..='9' => Kind::Value,
            'k' | 'u'..='z' => Kind::Key,
            _ => Kind::Process,
        };
        Some((kind, name.trim()))
    })
}

/// Returns true for a server's letter, in either letter case.
pub fn is_server_id(name: &str) -> bool {
    Server::read(&name.to_ascii_uppercase()).is_some()
}

/// Returns a text that is equal for the names of one kind that look the same.
pub fn appearance(kind: Kind, name: &str) -> String {
    // The letter case of a client's name makes no difference.
    if kind == Kind::Process { skeleton(name).to_ascii_lowercase() } else { skeleton(name) }
}

/// Replaces each word that another line has as a quotation, such as `'cart'`, with the quoted name.
/// Without this, the word would keep its quotation marks in lines that are valid with them.
pub fn unquote(lines: &mut [Line], quotations: &BTreeMap<String, String>) {
    for (_, name) in lines.iter_mut().flat_map(|line| line.statement.names_mut()) {
        if let Some(quoted) = quotations.get(name) {
            name.clone_from(quoted);
        }
    }
}

/// Replaces each name with the link's spelling, or else with the plainest one in the statements.
pub fn unify(link: &Link, lines: &mut [Line], ambiguities: &mut Ambiguities) {
    let kind_of = |usage| match usage {
        NameUse::Client | NameUse::Process | NameUse::Field => Kind::Process,
        NameUse::Key => Kind::Key,
        NameUse::Value => Kind::Value,
    };
    let mut in_link: Vec<_> = names_in(link).collect();
    machine::sort(&mut in_link);
    let mut spellings = BTreeMap::<_, Vec<String>>::new();
    let mut add = |kind, name: &str| {
        spellings.entry((kind, appearance(kind, name))).or_default().push(name.to_owned());
    };
    KEYS.into_iter().for_each(|id| add(Kind::Key, id));
    in_link.iter().for_each(|(kind, name)| add(*kind, name));
    for (usage, name) in lines.iter_mut().flat_map(|line| line.statement.names_mut()) {
        if !matches!(usage, NameUse::Process | NameUse::Field) {
            add(kind_of(usage), name);
        }
    }
    for line in lines {
        for (usage, name) in line.statement.names_mut() {
            let kind = kind_of(usage);
            if in_link.contains(&(kind, name)) || (kind == Kind::Process && is_server_id(name)) {
                continue;
            }
            let rank = |it: &&String| {
                let odd_spaces = it.matches(|it: char| it.is_whitespace() && it != ' ').count();
                (!in_link.contains(&(kind, it)), !it.is_ascii(), it.chars().count(), odd_spaces)
            };
            let known = spellings.get(&(kind, appearance(kind, name)));
            let other = known.and_then(|all| all.iter().min_by_key(rank)).cloned();
            let other = other.or_else(|| Some(skeleton(name)).filter(|it| is_server_id(it)));
            if let Some(other) = other.filter(|it| !it.eq_ignore_ascii_case(name)) {
                let name = std::mem::replace(name, other.clone());
                let found = (line.number, Ambiguity::Lookalike { name, other });
                if ambiguities.last() != Some(&found) {
                    ambiguities.push(found);
                }
            }
        }
    }
}
