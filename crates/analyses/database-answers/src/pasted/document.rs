//! A parsed text, and the product that it describes.

use super::dictionary::{CONTAINERS, Dictionary, Match, Subject, Use, without_neutral_prefix};
use super::syntax::{self, Entry, Form, QUOTES};
use super::words::{Words, letters};
use super::{INPUT_MAX, NAMED_MAX, unreadable, versions};
use crate::error::Error;
use crate::names;
use database_format::{Catalogue, Product};
use i18n::tr;

/// The number of a line. The only line of a text, such as a connection string, has none.
pub type Line = Option<usize>;

/// An entry with the words of its parents and its name.
pub struct Item {
    pub entry: Entry,
    pub path: Words,
    /// The position in the path's letters at which the entry's own name begins.
    pub name_start: usize,
}

/// A connection string or a block, which describes one client, topic or server.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Part<'a> {
    /// The parents of a block's entries. A connection string has none.
    pub kind: Option<&'a str>,
    id: usize,
}

impl Item {
    /// Returns the part that the entry belongs to. The top level is no part, and neither is a
    /// container's environment, because the other containers may run other programs.
    pub fn part(&self) -> Option<Part<'_>> {
        let Entry { form, parents, spans, .. } = &self.entry;
        let is_container = CONTAINERS.iter().any(|it| self.path.has_before(self.name_start, it));
        match *form {
            Form::Connection(id) => Some(Part { kind: None, id }),
            _ if parents.is_empty() || is_container || *form == Form::Option => None,
            _ => Some(Part { kind: Some(parents), id: spans[1].start }),
        }
    }
}

/// A text with its contents.
pub struct Document {
    /// The whole text.
    source: String,
    /// The text without its comments.
    pub text: String,
    /// The text [as signs are written](as_signs).
    pub signs: String,
    items: Vec<Item>,
    connections: Vec<(String, usize)>,
    has_several_lines: bool,
}

/// The signs of a product in a text, strongest first.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Fit {
    /// The number of the product's markers, which count in comments too.
    markers: usize,
    has_own_scheme: bool,
    has_version: bool,
    /// The number of entries that name a setting. One with a modelled value counts twice.
    weight: usize,
    /// True if a setting has a modelled value, under a name that is no ordinary word.
    has_own_setting: bool,
    /// True if the product would read a modelled value, or accepts a connection string.
    is_usable: bool,
}

impl Fit {
    fn is_distinct(self) -> bool {
        self.markers > 0 || self.has_own_scheme || self.has_version || self.has_own_setting
    }
}

impl Document {
    pub fn new(catalogue: &Catalogue, text: &str) -> Result<Self, Error> {
        if text.len() > INPUT_MAX {
            return Err(unreadable(tr!("The text is larger than 1 MB.").to_owned()));
        }
        let source = input::normalize(text).into_owned();
        let text = syntax::without_comments(&source);
        let is_known =
            |scheme: &str| catalogue.products.iter().any(|it| is_among(scheme, &it.schemes));
        let syntax::Parsed { entries, connections } = syntax::parse(&text, &is_known);
        let item = |entry: Entry| {
            let path = Words::new(&[&entry.parents, without_neutral_prefix(&entry.name)].concat());
            Item { name_start: letters(&entry.parents).len(), path, entry }
        };
        Ok(Self {
            signs: as_signs(&text),
            items: entries.into_iter().map(item).collect(),
            has_several_lines: source.trim_end().contains('\n'),
            connections,
            source,
            text,
        })
    }

    pub fn line(&self, number: usize) -> Line {
        self.has_several_lines.then_some(number)
    }

    /// Returns true if the text has one of a rule's strings outside its comments.
    pub fn has_any(&self, signs: &[String]) -> bool {
        signs.iter().any(|it| self.signs.contains(it.as_str()))
    }

    /// Returns the kinds of the text's first Kubernetes resources.
    pub fn kinds(&self) -> impl Iterator<Item = &str> {
        let entries = self.items.iter().take(NAMED_MAX).map(|it| &it.entry);
        entries.filter(|it| it.name == "kind").filter_map(|it| it.value.as_deref())
    }

    /// Returns all entries, each with false if it is in a connection string of another product.
    pub fn items<'a>(&'a self, product: &'a Product) -> impl Iterator<Item = (&'a Item, bool)> {
        self.items.iter().map(|item| match item.entry.form {
            Form::Connection(index) => (item, accepts(product, &self.connections[index].0)),
            _ => (item, true),
        })
    }

    /// Returns the parts that can have a product's settings, each with a line of its own.
    pub fn parts(&self, product: &Product) -> Vec<(Part<'_>, usize)> {
        let connections =
            self.connections.iter().enumerate().filter(|it| accepts(product, &it.1.0));
        let connections = connections.map(|(id, it)| (Part { kind: None, id }, it.1));
        let blocks = self.items.iter().filter_map(|it| Some((it.part()?, it.entry.line)));
        connections.chain(blocks.filter(|it| it.0.kind.is_some())).collect()
    }

    fn fit(&self, product: &Product) -> Fit {
        let mut fit = Fit {
            markers: product.markers.iter().filter(|it| self.source.contains(it.as_str())).count(),
            has_own_scheme: self.connections.iter().any(|it| is_among(&it.0, &product.schemes)),
            has_version: !versions::find(self, product).is_empty(),
            is_usable: self.connections.iter().any(|it| accepts(product, &it.0)),
            ..Fit::default()
        };
        let dictionary = Dictionary::new(product, self);
        for (item, _) in self.items(product).filter(|it| it.1) {
            let matches = dictionary.matches(item);
            let Some(found @ Match { name, usage, .. }) = matches.first() else { continue };
            let is_modelled = matches.iter().any(|it| dictionary.has_modelled_value(it));
            // A name such as `w` or `level` occurs in other products' files too.
            let is_certain = is_modelled && !(name.is_common && matches!(usage, Use::InDoubt));
            let is_named = match name.subject {
                Some(Subject::Setting(_)) => is_modelled || !name.is_common,
                Some(Subject::Fixed(_)) => !name.is_common && !found.has_prefix,
                None => false,
            };
            fit.weight += usize::from(is_certain) + usize::from(is_named);
            fit.has_own_setting |= is_modelled && !name.is_common;
            fit.is_usable |= is_certain;
        }
        fit
    }

    /// Returns the product `preferred` if the text fits it, and otherwise the one that fits best.
    pub fn product<'a>(
        &self,
        catalogue: &'a Catalogue,
        preferred: &str,
    ) -> Result<&'a Product, Error> {
        let fits: Vec<_> = catalogue.products.iter().map(|it| (it, self.fit(it))).collect();
        let rank = |fit: &Fit| (fit.markers, fit.has_own_scheme, fit.weight, fit.has_version);
        let best = fits.iter().map(|it| rank(&it.1)).max();
        let is_best = |fit: &Fit| Some(rank(fit)) == best;
        let stays = |fit: &Fit| is_best(fit) || fit.markers > 0 || fit.has_version || fit.is_usable;
        let tied: Vec<_> = fits.iter().filter(|it| is_best(&it.1)).collect();
        let only = tied.first().copied().filter(|_| tied.len() == 1);
        let chosen = fits.iter().find(|it| it.0.id == preferred && stays(&it.1)).or(only);
        chosen.map(|it| it.0).ok_or_else(|| {
            let message =
                tr!("The text does not identify one modelled product. Choose the product first.");
            names::unknown_product(catalogue, message)
        })
    }

    /// Returns the other products of which the text has clear signs.
    ///
    /// # Errors
    /// The text has no sign of `product`, and is another product's or has no settings.
    pub fn other_products<'a>(
        &self,
        catalogue: &'a Catalogue,
        product: &Product,
    ) -> Result<Vec<&'a Product>, Error> {
        let fit = self.fit(product);
        let is_other = |other: &&Product| {
            let mut found = self.fit(other);
            // A connection string that both products accept is no sign of a second one.
            found.has_own_scheme &=
                !product.reading.shared_schemes.iter().any(|it| other.schemes.contains(it));
            other.id != product.id && found.is_distinct()
        };
        let others: Vec<_> = catalogue.products.iter().filter(is_other).collect();
        if fit != Fit::default() {
            return Ok(others);
        }
        if let Some(other) = others.first() {
            return Err(unreadable(tr!(
                "The text is a configuration of {other}, and not of {product}.",
                other = other.name,
                product = product.name
            )));
        }
        let dictionary = Dictionary::new(product, self);
        let is_setting = |it: &Item| {
            (!it.entry.is_in_value && names::is_public(&it.entry.name))
                || !dictionary.matches(it).is_empty()
        };
        let is_mentioned = || dictionary.mentions(&self.text).iter().any(|it| !it.1.is_common);
        let has_sign = product.reading.signs.iter().any(|it| self.has_any(&it.any));
        if has_sign || self.items.iter().take(NAMED_MAX).any(is_setting) || is_mentioned() {
            return Ok(others);
        }
        let message =
            tr!("The text has no setting and no connection string of a modelled product.");
        Err(unreadable(message.to_owned()))
    }
}

/// Returns a text in lower case, without quotes, and with `_` in place of `-`.
pub fn as_signs(text: &str) -> String {
    let kept = text.chars().filter(|it| !QUOTES.contains(it));
    kept.map(|it| if it == '-' { '_' } else { it.to_ascii_lowercase() }).collect()
}

fn accepts(product: &Product, scheme: &str) -> bool {
    is_among(scheme, &product.schemes) || is_among(scheme, &product.reading.shared_schemes)
}

/// Returns true if a scheme is in a list, apart from a suffix such as `+srv`.
fn is_among(scheme: &str, schemes: &[String]) -> bool {
    schemes.iter().any(|it| scheme.split('+').next() == Some(it))
}
