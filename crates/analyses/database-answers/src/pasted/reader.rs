//! Collects the values of a product's settings from texts and arguments, and the lines that were
//! not used.

use super::dictionary::{Dictionary, Match, Subject, Use, without_neutral_prefix};
use super::document::{Document, Item, Line, as_signs};
use super::syntax::Form;
use super::versions::{self, Version};
use super::{NAMED_MAX, replicas, unreadable};
use crate::error::{Error, ErrorKind};
use crate::names;
use database_format::{Catalogue, Counted, Place, Product, Sign};
use i18n::tr;
use std::collections::{BTreeMap, BTreeSet};

/// The words with which YAML, JSON and SQL select a setting's default.
const DEFAULTS: [&str; 3] = ["null", "~", "default"];

/// The number of unused lines that are kept for each setting.
const UNUSED_MAX: usize = 10;

/// The reason why a value may be in effect.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Origin {
    /// The product reads the line.
    Read,
    /// The product may or may not read the line.
    InDoubt,
    /// The line's connection string or block lacks a setting that a similar one has.
    Omitted,
    /// No line certainly replaces the default.
    Default,
}

/// A value that may be in effect.
#[derive(Clone)]
pub struct Candidate<'a> {
    pub subject: Subject,
    /// The value in the vendor's words, or the reason why it has no model. A fixed setting has its
    /// name in place of an accepted value.
    pub value: Result<&'a str, Box<Error>>,
    pub line: Line,
    pub origin: Origin,
}

/// The reason why a line that mentions a setting was not used.
#[derive(Clone, Copy)]
pub enum Reason<'a> {
    /// The line has no known form, or no known value.
    Unread,
    Misspelt,
    /// The line includes a file, which may have the setting.
    Included,
    /// The product ignores the place. The value is there if it has a model.
    Ignored(&'a Place, Option<&'a str>),
    /// This later line of a server's own file replaces it.
    Replaced(Line),
}

/// A line that mentions a setting and was not used.
pub struct Unused<'a> {
    pub subject: Subject,
    pub name: &'a str,
    pub line: Line,
    pub reason: Reason<'a>,
}

/// The findings of all texts and arguments so far. Values without a model are kept, because an
/// argument can override them.
pub struct Reader<'a> {
    pub catalogue: &'a Catalogue,
    pub product: &'a Product,
    /// The different values of each setting, in the order of their lines.
    pub candidates: Vec<Candidate<'a>>,
    pub unused: Vec<Unused<'a>>,
    pub has_text: bool,
    pub other_products: Vec<&'a Product>,
    /// The product's signs that the texts have.
    pub signs: Vec<&'a Sign>,
    /// The line of a version that has the anomaly of a caveat.
    pub faulty_version: Option<Line>,
    /// The names of other settings.
    pub ignored: Vec<String>,
    /// The lines with names that could be secret.
    pub skipped_lines: Vec<Line>,
}

impl<'a> Reader<'a> {
    pub fn new(catalogue: &'a Catalogue, product: &'a Product) -> Self {
        Self {
            catalogue,
            product,
            candidates: Vec::new(),
            unused: Vec::new(),
            has_text: false,
            other_products: Vec::new(),
            signs: Vec::new(),
            faulty_version: None,
            ignored: Vec::new(),
            skipped_lines: Vec::new(),
        }
    }

    /// Applies an argument, which replaces everything that came before it. Returns false if the
    /// product's data lacks the name.
    pub fn set(&mut self, name: &str, value: &str) -> bool {
        let product = self.product;
        let meant = names::settings(product, name);
        let is_meant = |name: &String| meant.iter().any(|it| it.name == *name);
        let settings = product.settings.iter().enumerate().filter(|it| is_meant(&it.1.name));
        let fixed = product.fixed.iter().enumerate().filter_map(|(index, fixed)| {
            Some((
                Subject::Fixed(index),
                fixed.names.iter().find(|it| names::is_among(name, [*it]))?,
            ))
        });
        let subjects: Vec<_> =
            settings.map(|(index, it)| (Subject::Setting(index), &it.name)).chain(fixed).collect();
        for &(subject, name) in &subjects {
            self.forget(subject);
            let value = self.resolve(subject, name, value);
            self.candidates.push(Candidate { subject, value, line: None, origin: Origin::Read });
        }
        !subjects.is_empty()
    }

    /// Reads a text. Each setting that it certainly has replaces the values of earlier texts.
    pub fn read(&mut self, document: &Document, arguments: &[String]) -> Result<(), Error> {
        let versions = versions::find(document, self.product);
        self.add_signs(document, &versions, arguments)?;
        let caveats = &self.product.caveats;
        let faulty =
            versions.iter().find(|it| caveats.iter().any(|own| it.is_before(&own.fixed_in)));
        self.faulty_version = faulty.map(|it| document.line(it.line)).or(self.faulty_version);
        self.other_products.extend(document.other_products(self.catalogue, self.product)?);
        self.has_text = true;
        let dictionary = Dictionary::new(self.product, document);
        let (mut found, mut is_understood) = (Vec::new(), vec![false; document.text.len()]);
        let mut unknown = Vec::new();
        for (item, is_own) in document.items(self.product) {
            let matches = if is_own { dictionary.matches(item) } else { Vec::new() };
            let is_unrelated = matches.first().is_some_and(|it| it.name.subject.is_none());
            if is_own && (matches.is_empty() || is_unrelated) {
                unknown.push(item);
            }
            let understood = matches.iter().find(|it| it.value.is_some());
            let [name, parent] = item.entry.spans.clone();
            if !is_own || understood.is_some() {
                is_understood[name].fill(true);
            }
            // A parent can be a part of the setting's name, as in `writeConcern: { w: 1 }`.
            if understood.is_some_and(|it| matches!(it.usage, Use::Read))
                && item.entry.form != Form::Option
            {
                is_understood[parent].fill(true);
            }
            found.extend(matches.into_iter().map(|it| (item, it)));
        }
        let read =
            found.iter().filter(|it| matches!(it.1.usage, Use::Read) && it.1.value.is_some());
        for subject in read.filter_map(|it| it.1.name.subject) {
            self.forget(subject);
        }
        self.add_values(document, &found);
        self.add_omissions(document, &found);
        self.add_counts(document);
        let is_part_of_name = |it: &Item| {
            is_understood.get(it.entry.spans[0].start) == Some(&true)
                && dictionary.matches(it).is_empty()
        };
        for (index, item) in unknown.into_iter().filter(|it| !is_part_of_name(it)).enumerate() {
            self.add_unknown(item, document.line(item.entry.line), index < NAMED_MAX);
        }
        self.add_mentions(document, &dictionary, &is_understood);
        Ok(())
    }

    /// Fails if the text describes another architecture.
    fn add_signs(
        &mut self,
        document: &Document,
        versions: &[Version],
        arguments: &[String],
    ) -> Result<(), Error> {
        let (rules, arguments) = (&self.product.reading, as_signs(&arguments.join(" ")));
        let harmless = rules.places.iter().filter(|it| it.is_harmless).flat_map(|it| &it.within);
        let harmless: Vec<_> = harmless.map(|it| as_signs(it)).collect();
        for sign in &rules.signs {
            // A standby's own connection, for example, says nothing about the clients' defaults.
            let is_relevant = |line: &&str| {
                sign.is_refused || !harmless.iter().any(|it| line.contains(it.as_str()))
            };
            let mut lines = document.signs.lines().filter(is_relevant);
            let applies = versions.iter().any(|it| it.is_before(&sign.before))
                || lines.any(|line| sign.any.iter().any(|it| line.contains(it.as_str())));
            if !applies
                || document.has_any(&sign.unless)
                || sign.unless.iter().any(|it| arguments.contains(it.as_str()))
            {
                continue;
            }
            if sign.is_refused {
                return Err(unreadable(sign.text.clone()));
            }
            self.signs.push(sign);
        }
        Ok(())
    }

    /// Returns the value of the setting with this index where the texts omit it.
    pub fn default_of(&self, index: usize) -> &'a str {
        let setting = &self.product.settings[index];
        let implied = self.signs.iter().rev().find_map(|it| it.defaults.get(&setting.name));
        implied.unwrap_or(&setting.values[0].name)
    }

    /// Adds the numbers of replicas that the text implies.
    fn add_counts(&mut self, document: &Document) {
        for (index, fixed) in self.product.fixed.iter().enumerate() {
            let counts = fixed.counted.iter().flat_map(|it| replicas::count(&document.signs, it));
            for (line, count) in counts {
                let (subject, count) =
                    (Subject::Fixed(index), count.map_or_default(|it| it.to_string()));
                let (value, line) =
                    (self.resolve(subject, &fixed.names[0], &count), document.line(line));
                self.add_candidate(Candidate { subject, value, line, origin: Origin::Read });
            }
        }
    }

    fn forget(&mut self, subject: Subject) {
        self.candidates.retain(|it| it.subject != subject);
        self.unused.retain(|it| it.subject != subject);
    }

    /// Returns a value in the vendor's words. An accepted value of a fixed setting gives `name`.
    fn resolve(&self, subject: Subject, name: &'a str, value: &str) -> Result<&'a str, Box<Error>> {
        match subject {
            Subject::Setting(index) => Ok(names::value(&self.product.settings[index], value)?),
            Subject::Fixed(index) => {
                let fixed = &self.product.fixed[index];
                if fixed.values.is_empty() || names::is_among(value, &fixed.values) {
                    return Ok(name);
                }
                let mut message = tr!("The given value of {name} has no model.");
                message.extend(["\n", &fixed.remark]);
                Err(Box::new(Error {
                    kind: ErrorKind::Value,
                    message,
                    valid: fixed.values[..1].to_vec(),
                }))
            }
        }
    }

    fn add_values(&mut self, document: &Document, found: &[(&Item, Match<'a, '_>)]) {
        let product = self.product;
        // In a server's own file, only the last line of a setting counts.
        let own_file = |(item, found): &(&Item, Match<'_, '_>)| {
            let is_own =
                matches!(found.usage, Use::Read) && !found.has_prefix && found.value.is_some();
            let is_listed = product.reading.server_file.iter().any(|it| it == found.name.title);
            let Form::Line(file) = item.entry.form else { return None };
            (is_own && is_listed).then_some((found.name.subject, file))
        };
        let mut last_lines = BTreeMap::new();
        for pair in found {
            last_lines.extend(own_file(pair).map(|file| (file, pair.0.entry.line)));
        }
        for pair @ (item, found) in found {
            let (Some(subject), Some(word)) = (found.name.subject, found.value) else { continue };
            let (name, line) = (found.name.title, document.line(item.entry.line));
            let value = match subject {
                Subject::Setting(index)
                    if DEFAULTS.iter().any(|it| word.eq_ignore_ascii_case(it)) =>
                {
                    Ok(self.default_of(index))
                }
                _ => self.resolve(subject, name, word),
            };
            let last_line =
                own_file(pair).map(|file| last_lines[&file]).filter(|it| *it != item.entry.line);
            let origin = match (found.usage, last_line) {
                (_, Some(last)) => Err(Reason::Replaced(document.line(last))),
                (Use::Read, _) => Ok(Origin::Read),
                (Use::Ignored(place), _) => {
                    Err(Reason::Ignored(place, value.as_ref().ok().copied()))
                }
                (Use::InDoubt, _) if value.is_ok() || self.is_surely_meant(subject, found) => {
                    Ok(Origin::InDoubt)
                }
                (Use::InDoubt, _) => Err(Reason::Unread),
            };
            match origin {
                Ok(origin) => self.add_candidate(Candidate { subject, value, line, origin }),
                Err(reason) => self.add_unused(Unused { subject, name, line, reason }),
            }
        }
    }

    /// Returns true if a value without a model, in an unknown place, is still about its setting.
    fn is_surely_meant(&self, subject: Subject, found: &Match<'_, '_>) -> bool {
        match subject {
            Subject::Setting(index) => {
                names::unmodelled(&self.product.settings[index], found.value.unwrap_or_default())
                    .is_some()
            }
            Subject::Fixed(_) => !found.has_prefix,
        }
    }

    /// Adds the default of each setting that some [parts](super::document::Part) have and a similar one lacks.
    fn add_omissions(&mut self, document: &Document, found: &[(&Item, Match<'a, '_>)]) {
        let parts = document.parts(self.product);
        for index in 0..self.product.settings.len() {
            let subject = Subject::Setting(index);
            let own = found
                .iter()
                .filter(|it| it.1.name.subject == Some(subject) && matches!(it.1.usage, Use::Read));
            // A value outside all parts applies to each of them.
            let Some(setters) = own.map(|it| it.0.part()).collect::<Option<BTreeSet<_>>>() else {
                continue;
            };
            let kinds: BTreeSet<_> = setters.iter().map(|it| it.kind).collect();
            if let Some((_, line)) =
                parts.iter().find(|it| kinds.contains(&it.0.kind) && !setters.contains(&it.0))
            {
                let (value, line) = (Ok(self.default_of(index)), document.line(*line));
                self.add_candidate(Candidate { subject, value, line, origin: Origin::Omitted });
            }
        }
    }

    /// Keeps one line for each value, and prefers a line that the product reads.
    fn add_candidate(&mut self, new: Candidate<'a>) {
        let is_same = |it: &&mut Candidate<'a>| {
            it.subject == new.subject && it.value.as_ref().ok() == new.value.as_ref().ok()
        };
        match self.candidates.iter_mut().find(is_same) {
            Some(earlier) if earlier.origin == Origin::InDoubt && new.origin == Origin::Read => {
                *earlier = new;
            }
            Some(_) => {}
            None => self.candidates.push(new),
        }
    }

    fn add_unused(&mut self, new: Unused<'a>) {
        // A harmless line must not take the place of a line that matters.
        let is_alike = |it: &&Unused<'a>| {
            it.subject == new.subject && it.reason.is_harmless() == new.reason.is_harmless()
        };
        let mut alike = self.unused.iter().filter(is_alike);
        if alike.clone().count() < UNUSED_MAX && alike.all(|it| it.line != new.line) {
            self.unused.push(new);
        }
    }

    fn add_unknown(&mut self, item: &Item, line: Line, is_named: bool) {
        let name = if is_named { without_neutral_prefix(&item.entry.name) } else { "" };
        if self.ignored.iter().any(|it| it == name) {
            return;
        }
        if name.starts_with("include") {
            let Product { settings, reading, .. } = self.product;
            let own =
                settings.iter().enumerate().filter(|it| reading.server_file.contains(&it.1.name));
            for (index, setting) in own {
                let (subject, name) = (Subject::Setting(index), setting.name.as_str());
                self.add_unused(Unused { subject, name, line, reason: Reason::Included });
            }
        }
        let is_letter = item.entry.form == Form::Option && name.len() == 1;
        if let Some(index) = names::resembled(self.product, name) {
            let (subject, name) =
                (Subject::Setting(index), self.product.settings[index].name.as_str());
            self.add_unused(Unused { subject, name, line, reason: Reason::Misspelt });
        } else if item.entry.is_in_value || is_letter {
            // The name of the enclosing entry stands for the line.
        } else if names::is_public(name) {
            self.ignored.push(name.to_owned());
        } else if self.skipped_lines.last() != Some(&line) {
            self.skipped_lines.push(line);
        }
    }

    /// Adds the lines in which a setting's name is not a part of an entry that was understood.
    fn add_mentions(
        &mut self,
        document: &Document,
        dictionary: &Dictionary<'a>,
        is_understood: &[bool],
    ) {
        let mut start = 0;
        for (number, line) in (1..).zip(document.text.split_inclusive('\n')) {
            let mentions = dictionary.mentions(line);
            let is_unrelated = mentions
                .iter()
                .any(|it| it.1.subject.is_none() && it.0 == line.len() - line.trim_start().len());
            for (position, name) in mentions.into_iter().filter(|_| !is_unrelated) {
                let matters = |subject: &Subject| match *subject {
                    Subject::Setting(_) => true,
                    Subject::Fixed(index) => {
                        let fixed = &self.product.fixed[index];
                        let is_list = matches!(fixed.counted, Some(Counted::List(_)));
                        !name.is_common && !fixed.values.is_empty() && !is_list
                    }
                };
                if let Some(subject) =
                    name.subject.filter(matters).filter(|_| !is_understood[start + position])
                {
                    let line = document.line(number);
                    self.add_unused(Unused {
                        subject,
                        name: name.title,
                        line,
                        reason: Reason::Unread,
                    });
                }
            }
            start += line.len();
        }
    }
}

impl Reason<'_> {
    /// Returns true if the line certainly has no effect.
    pub fn is_harmless(self) -> bool {
        match self {
            Self::Unread | Self::Misspelt | Self::Included => false,
            Self::Ignored(place, _) => place.is_harmless,
            Self::Replaced(_) => true,
        }
    }
}
