//! Finds the setting that an entry of a text names, and decides whether the product reads it there.

use super::document::{Document, Item};
use super::syntax::{Form, is_in_name};
use super::words::{Words, letters};
use crate::names;
use database_format::{Place, Product};

/// The parents under which every product reads its settings.
pub const CONTAINERS: [&str; 5] = ["environment", "env", "command", "args", "entrypoint"];

/// Names with at least four letters that are ordinary words too, as in `loop_wait`.
const COMMON_WORDS: [&str; 8] =
    ["causal", "consistency", "journal", "level", "read", "table", "wait", "write"];

/// The prefixes that MySQL accepts before any name.
const NEUTRAL_PREFIXES: [&str; 5] = ["loose-", "loose_", "@@global.", "@@GLOBAL.", "@@"];

/// The prefixes of a flag, each with the value that it gives.
const FLAG_PREFIXES: [(&str, &str); 3] = [("skip", "OFF"), ("disable", "OFF"), ("enable", "ON")];

/// A setting of a product, by its index in the product's `settings` or `fixed`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Subject {
    Setting(usize),
    Fixed(usize),
}

/// One name of a setting.
pub struct Name<'a> {
    /// The setting, or none for the name of an unrelated setting.
    pub subject: Option<Subject>,
    /// The name by which sentences refer to the setting.
    pub title: &'a str,
    letters: String,
    /// True for a name such as `w` or `read`, which is also a part of many other names.
    pub is_common: bool,
}

/// The product's use of a setting in one place.
#[derive(Clone, Copy)]
pub enum Use<'a> {
    Read,
    /// The place is unknown, so the product may or may not read it.
    InDoubt,
    Ignored(&'a Place),
}

/// An entry that names a setting.
pub struct Match<'a, 'b> {
    pub name: &'b Name<'a>,
    pub usage: Use<'a>,
    /// True if the entry's own name has further words before the setting's name.
    pub has_prefix: bool,
    pub value: Option<&'b str>,
}

/// The names and the places of one product, for one text.
pub struct Dictionary<'a> {
    product: &'a Product,
    names: Vec<Name<'a>>,
    /// The places that apply to the text, each with the letters of its parents.
    places: Vec<(&'a Place, Vec<String>)>,
}

impl<'a> Dictionary<'a> {
    pub fn new(product: &'a Product, document: &Document) -> Self {
        let mut names = Vec::new();
        let mut add = |subject, title: &'a str, name: &str| {
            let letters = letters(name);
            // A link key is no name of the vendor's, so it counts only as a whole name.
            let is_key = name != title && product.settings.iter().any(|it| it.key == name);
            let is_common = is_key || letters.len() < 4 || COMMON_WORDS.contains(&letters.as_str());
            if !names.iter().any(|it: &Name<'_>| it.subject == subject && it.letters == letters) {
                names.push(Name { subject, title, letters, is_common });
            }
        };
        for (index, setting) in product.settings.iter().enumerate() {
            for name in [&setting.name, &setting.key].into_iter().chain(&setting.aliases) {
                add(Some(Subject::Setting(index)), &setting.name, name);
            }
        }
        for (index, fixed) in product.fixed.iter().enumerate() {
            for name in &fixed.names {
                add(Some(Subject::Fixed(index)), name, name);
            }
        }
        for name in &product.reading.unrelated {
            add(None, name, name);
        }
        let places = product
            .reading
            .places
            .iter()
            .filter(|it| it.beside.is_empty() || document.has_any(&it.beside));
        let places = places.map(|it| (it, it.within.iter().map(|it| letters(it)).collect()));
        Self { product, names, places: places.collect() }
    }

    /// Returns the longest names in which an entry's path ends. Several settings can share a name.
    pub fn matches<'b>(&'b self, item: &'b Item) -> Vec<Match<'a, 'b>> {
        let end = item.path.letters().len();
        let is_found =
            |it: &&Name<'_>| item.name_start < end && item.path.has_before(end, &it.letters);
        let found = || self.names.iter().filter(is_found);
        let Some(length) = found().map(|it| it.letters.len()).max() else { return Vec::new() };
        let (start, value) = self.without_flag_prefix(item, end - length);
        let has_prefix = start > item.name_start;
        let longest = found().filter(|it| it.letters.len() == length);
        let matches = longest.map(|name| Match {
            name,
            usage: self.usage(item, name, start),
            has_prefix,
            value,
        });
        // `enforce_gtid_consistency=ON` is not about `consistency`.
        let is_coincidence = |it: &Match<'_, '_>| {
            it.name.is_common
                && has_prefix
                && !matches!(it.usage, Use::Read)
                && !self.has_modelled_value(it)
        };
        matches.filter(|it| !is_coincidence(it)).collect()
    }

    pub fn has_modelled_value(&self, found: &Match<'_, '_>) -> bool {
        let (Some(Subject::Setting(index)), Some(value)) = (found.name.subject, found.value) else {
            return false;
        };
        names::value(&self.product.settings[index], value).is_ok()
    }

    /// Returns the start of a name together with any prefix of a flag, and the entry's value.
    fn without_flag_prefix<'b>(&self, item: &'b Item, start: usize) -> (usize, Option<&'b str>) {
        let value = item.entry.value.as_deref();
        let can_be_flag = matches!(item.entry.form, Form::Line(_) | Form::Option)
            && !item.entry.name.starts_with('@');
        if !self.product.reading.has_flags || !can_be_flag {
            return (start, value);
        }
        let prefix = item.path.letters().get(item.name_start..start);
        match FLAG_PREFIXES.iter().find(|it| Some(it.0) == prefix) {
            Some((_, flag)) => (item.name_start, value.filter(|_| *flag == "ON").or(Some(flag))),
            None => (start, value.or(Some("ON"))),
        }
    }

    /// Decides by the words before `start`, where the setting's name begins in the entry's path.
    fn usage(&self, item: &Item, name: &Name<'_>, start: usize) -> Use<'a> {
        let form = item.entry.form;
        let is_within = |parent: &str| {
            item.path.has_before(start, parent)
                || (parent.is_empty() && start == 0 && form == Form::Field)
        };
        let applies = |(place, parents): &&(&Place, Vec<String>)| {
            (place.settings.is_empty() || place.settings.iter().any(|it| it == name.title))
                && parents.iter().any(|it| is_within(it))
        };
        let is_passed =
            start <= item.name_start && matches!(form, Form::Option | Form::Connection(_));
        match self.places.iter().find(applies) {
            Some((place, _)) if place.ignored.is_some() => Use::Ignored(place),
            Some(_) => Use::Read,
            None if start == 0 || is_passed || CONTAINERS.into_iter().any(is_within) => Use::Read,
            None => Use::InDoubt,
        }
    }

    /// Returns the names that occur in a line, each with its position.
    pub fn mentions(&self, line: &str) -> Vec<(usize, &Name<'a>)> {
        let words = Words::new(line);
        let is_joined = |letter| is_in_name(letter) && letter != '.';
        let stands_alone = |start: usize, name: &Name<'_>| {
            let after = &line[start..];
            !line[..start].ends_with(is_joined)
                && after.find(|it| !is_joined(it)).unwrap_or(after.len()) == name.letters.len()
        };
        let mut mentions = Vec::new();
        for name in &self.names {
            let found = words
                .positions(&name.letters)
                .filter(|it| !name.is_common || stands_alone(*it, name));
            mentions.extend(found.map(|position| (position, name)));
        }
        mentions
    }
}

/// Returns a name without the prefix that changes nothing about it.
pub fn without_neutral_prefix(name: &str) -> &str {
    NEUTRAL_PREFIXES.iter().find_map(|it| name.strip_prefix(it)).unwrap_or(name)
}
