//! Finds the products, settings and values that a user's words mean.
//!
//! A mistyped word may be a host or a password, so an error quotes it only if it [is public](is_public).

use crate::error::{Error, ErrorKind};
use database_format::{Catalogue, Product, Setting, Unmodelled};
use i18n::tr;

/// The words of which the products' settings consist, in lower case.
const VOCABULARY: &str = include_str!("vocabulary.txt");

/// The largest length of a setting's name, in bytes.
const NAME_MAX: usize = 64;

/// Returns the product that has this id, name or alias.
pub fn product<'a>(catalogue: &'a Catalogue, word: &str) -> Result<&'a Product, Error> {
    let is_meant =
        |it: &&Product| is_among(word, [&it.id, &it.name].into_iter().chain(&it.aliases));
    let unknown = || unknown_product(catalogue, tr!("There is no model of this product."));
    catalogue.products.iter().find(is_meant).ok_or_else(unknown)
}

pub fn unknown_product(catalogue: &Catalogue, message: &str) -> Error {
    let valid = catalogue.products.iter().map(|it| it.id.clone()).collect();
    Error { kind: ErrorKind::Product, message: message.to_owned(), valid }
}

/// Returns the settings that have this name, link key or alias.
pub fn settings<'a>(product: &'a Product, word: &str) -> Vec<&'a Setting> {
    let is_meant =
        |it: &&Setting| is_among(word, [&it.name, &it.key].into_iter().chain(&it.aliases));
    product.settings.iter().filter(is_meant).collect()
}

/// Returns the index of the setting whose name or alias a word seems to misspell. A short name
/// tolerates fewer mistakes, because unrelated words are close to it.
pub fn resembled(product: &Product, word: &str) -> Option<usize> {
    if word.len() > NAME_MAX {
        return None;
    }
    let letters = |word: &str| normalized(word).map(char::from).collect::<String>();
    let word = letters(word);
    let is_close = |name: &String| {
        let name = letters(name);
        strsim::osa_distance(&name, &word) <= (name.len() / 6).min(2)
    };
    product.settings.iter().position(|it| is_close(&it.name) || it.aliases.iter().any(is_close))
}

pub fn unknown_setting(product: &Product, name: &str) -> Error {
    let message = if is_public(name) {
        tr!("The model of {product} has no setting \"{name}\".", product = product.name)
    } else {
        tr!(
            "One of the settings is unknown to the model of {product}. It is not quoted, because it \
             could be a host or a password.",
            product = product.name
        )
    };
    let valid = product.settings.iter().map(|it| it.name.clone()).collect();
    Error { kind: ErrorKind::Setting, message, valid }
}

/// Returns a modelled or approximated value in the vendor's spelling. An error has any advice on
/// its second line.
pub fn value<'a>(setting: &'a Setting, word: &str) -> Result<&'a String, Error> {
    let Setting { name, values, approximated, .. } = setting;
    let modelled = values
        .iter()
        .find(|it| is_among(word, [&it.name].into_iter().chain(&it.link).chain(&it.aliases)));
    let similar =
        approximated.iter().find(|it| is_among(word, [&it.name].into_iter().chain(&it.aliases)));
    if let Some(found) = modelled.map(|it| &it.name).or(similar.map(|it| &it.name)) {
        return Ok(found);
    }
    let known = unmodelled(setting, word);
    let similar = approximated.iter().find(|it| has_part(word, &it.contains));
    let modelled = values
        .iter()
        .find(|it| has_part(word, &it.contains) || it.patterns.iter().any(|it| fits(word, it)));
    if let Some(found) =
        similar.map(|it| &it.name).or(modelled.map(|it| &it.name)).filter(|_| known.is_none())
    {
        return Ok(found);
    }
    let quoted = known.and_then(|it| it.names.iter().find(|it| is_among(word, [*it])));
    let mut message = match quoted {
        Some(value) => tr!("The model has no value \"{value}\" for {name}."),
        None => tr!("The given value of {name} has no model."),
    };
    message.extend(known.into_iter().flat_map(|it| ["\n", &it.advice]));
    let valid = values.iter().map(|it| &it.name).chain(approximated.iter().map(|it| &it.name));
    Err(Error { kind: ErrorKind::Value, message, valid: valid.cloned().collect() })
}

/// Returns the description of a value that the vendor documents and the model lacks.
pub fn unmodelled<'a>(setting: &'a Setting, word: &str) -> Option<&'a Unmodelled> {
    setting.unmodelled.iter().find(|it| is_among(word, &it.names) || has_part(word, &it.contains))
}

fn has_part(word: &str, parts: &[String]) -> bool {
    parts.iter().any(|it| word.contains(it.as_str()))
}

/// Returns true if a word has the form of a [pattern](database_format::Value::patterns).
fn fits(word: &str, pattern: &str) -> bool {
    let [word, pattern] = [word, pattern].map(str::to_ascii_uppercase);
    let Some((before, after)) = pattern.split_once("NAME") else { return false };
    let rest = before
        .split_whitespace()
        .try_fold(word.trim(), |rest, part| Some(rest.strip_prefix(part)?.trim_start()));
    let Some(name) = rest.and_then(|it| it.strip_suffix(after)) else { return false };
    let name = name.trim().trim_matches(['"', '\\']);
    !name.is_empty() && name.chars().all(|it| it.is_alphanumeric() || "_-.".contains(it))
}

/// Returns true if a word is one of the names, apart from letter case and separators.
pub fn is_among<'a>(word: &str, names: impl IntoIterator<Item = &'a String>) -> bool {
    names.into_iter().any(|name| normalized(name).eq(normalized(word)))
}

/// Drops a word's letter case and separators. A number stays, because Kafka's `-1` is not `1`.
fn normalized(word: &str) -> impl Iterator<Item = u8> {
    let is_number = !word.contains(char::is_alphabetic);
    let kept = word.trim().bytes().filter(move |it| is_number || !b" -_.".contains(it));
    kept.map(|it| it.to_ascii_lowercase())
}

/// Returns true if a name consists only of words that vendors use in the names of settings. The
/// position in a line cannot prove that, because `alice secret` looks like a setting of Redis.
pub fn is_public(name: &str) -> bool {
    if name.len() > NAME_MAX {
        return false;
    }
    let (mut words, mut previous) = (String::new(), ' ');
    for letter in name.chars() {
        if letter.is_ascii_uppercase() && previous.is_ascii_lowercase() {
            words.push('_');
        }
        words.push(letter.to_ascii_lowercase());
        previous = letter;
    }
    words
        .trim_start_matches('_')
        .split(['_', '-', '.'])
        .all(|word| VOCABULARY.split_ascii_whitespace().any(|it| it == word))
}
