//! Finds the versions of a product that a text names, as in `image: mongo:4.4` or `db version v4.4.6`.
//!
//! A password can look like a version, so no result shows the numbers.

use super::document::{Document, Item, as_signs};
use super::syntax::Form;
use database_format::Product;

/// The words that may appear between a program's name and its version.
const FILLERS: [&str; 5] = ["version", "ver", "server", "clients", "v"];

/// The major, minor and patch numbers. A missing number is 0, which is the earliest release.
type Numbers = [u32; 3];

/// A version in a text.
pub struct Version {
    numbers: Numbers,
    /// The line's number, counted from 1.
    pub line: usize,
}

impl Version {
    /// Compares the version with a [list of releases](database_format::Sign::before).
    pub fn is_before(&self, releases: &[String]) -> bool {
        let releases: Vec<_> = releases.iter().filter_map(|it| Some(split_number(it)?.0)).collect();
        releases.last().is_some_and(|last| self.numbers < *last)
            && !releases.iter().any(|it| it[..2] == self.numbers[..2] && *it <= self.numbers)
    }
}

/// Returns the product's versions in a text.
pub fn find(document: &Document, product: &Product) -> Vec<Version> {
    let programs = [&product.id].into_iter().chain(&product.aliases);
    let programs: Vec<_> =
        programs.chain(&product.reading.programs).map(|it| as_signs(it)).collect();
    let mut versions = Vec::new();
    // A Helm chart has versions of its own.
    for (line, text) in (1..).zip(document.signs.lines()).filter(|it| !it.1.contains("chart")) {
        let mentions = programs.iter().flat_map(|it| text.match_indices(it.as_str()));
        let found = mentions
            .filter(|(start, _)| !text[..*start].ends_with(char::is_alphanumeric))
            .filter_map(|(start, name)| Some((start, after_program(&text[start + name.len()..])?)));
        // The last one counts, as in `strimzi/kafka:0.38.0-kafka-3.6.0`.
        versions.extend(found.max().map(|(_, numbers)| Version { numbers, line }));
    }
    let is_named = |text: &str| programs.iter().any(|it| as_signs(text).contains(it.as_str()));
    let has_marker = product.markers.iter().any(|it| document.text.contains(it.as_str()));
    let has_own_kind = document.kinds().any(is_named);
    let items: Vec<_> = document.items(product).map(|it| it.0).collect();
    for (index, Item { entry, .. }) in items.iter().enumerate() {
        let mut neighbours = items[index.saturating_sub(3)..].iter().take(7).map(|it| &it.entry);
        let is_own = match entry.name.as_str() {
            "version" | "tag" if is_named(&entry.parents) => true,
            // A table of all settings, such as that of `SHOW VARIABLES`, has it in a row.
            "version" if entry.form == Form::Other && entry.parents.is_empty() => has_marker,
            // An operator's resource has it beside its kind.
            "version" => entry.parents == "spec." && has_own_kind,
            "tag" => neighbours.any(|it| {
                it.spans[1] == entry.spans[1] && it.value.as_deref().is_some_and(is_named)
            }),
            _ => false,
        };
        let value = entry.value.as_deref().filter(|_| is_own);
        let numbers = value.and_then(|it| after_program(&format!(":{}", as_signs(it))));
        versions.extend(numbers.map(|numbers| Version { numbers, line: entry.line }));
    }
    versions
}

/// Reads the version that follows a program's name.
fn after_program(text: &str) -> Option<Numbers> {
    // As in `mongo:${TAG:-4.4}`.
    let default = text.strip_prefix(":${").and_then(|it| it.get(..it.len().min(64)));
    let mut rest = default.and_then(|it| it.split_once(":_")).map_or(text, |it| it.1);
    loop {
        rest = rest.trim_start_matches([' ', ':', '=', '_', '@']);
        let Some(after) = FILLERS.iter().find_map(|it| rest.strip_prefix(it)) else { break };
        rest = after;
    }
    let (numbers, count, after) = split_number(rest)?;
    // In `kafka_2.13-3.6.0`, the first version is Scala's.
    if let Some((own, 3, _)) = after.strip_prefix('_').and_then(split_number).filter(|_| count == 2)
    {
        return Some(own);
    }
    // A host has a port or a number, as in `mongo:27017`, `mongo-1` and `mongo1`.
    let gap = text.strip_suffix(rest).unwrap_or(":");
    let is_tag = gap == ":" || gap.contains("version");
    let is_password = after.starts_with('@') && !after.starts_with("@sha256");
    let continues = after.starts_with(char::is_alphanumeric) || is_password;
    (numbers[0] < 100 && count <= 3 && (count > 1 || is_tag) && !continues).then_some(numbers)
}

/// Splits a text after its numbers and the dots between them, and counts those numbers.
fn split_number(text: &str) -> Option<(Numbers, usize, &str)> {
    let end = text.find(|it: char| !it.is_ascii_digit() && it != '.').unwrap_or(text.len());
    let number = text[..end].trim_end_matches('.');
    let mut numbers = [0; 3];
    for (slot, part) in numbers.iter_mut().zip(number.split('.')) {
        *slot = part.parse().ok()?;
    }
    Some((numbers, number.split('.').count(), &text[number.len()..]))
}
