//! The translations that a page loads: one file for each WebAssembly module.
//!
//! A module holds the key of each message that it can show, so its file needs only the translations
//! whose keys occur among the module's bytes, and those of the scripts.

use crate::assets::Assets;
use crate::modules::{self, CHALLENGE, LAB, READER};
use aho_corasick::AhoCorasick;
use anyhow::Result;
use content::languages::Language;
use po_files::Translation;
use std::collections::BTreeSet;

/// The name of the scripts' domain, and of the file for a page that has no module.
pub const INTERFACE: &str = "interface";

/// Returns the name and the content of each file, given all translations of the language.
pub fn files(
    assets: &Assets,
    language: &Language,
    whole: &Translation,
) -> Result<Vec<(String, String)>> {
    if assets.is_placeholder() {
        // There is no module to search, so each file gets all translations.
        let json = serde_json::to_string(whole)?;
        let names =
            modules::of_diagrams().chain([CHALLENGE, INTERFACE, LAB, READER].map(str::to_owned));
        return Ok(names.map(|name| (format!("{name}.json"), json.clone())).collect());
    }
    let interface = language.domain(INTERFACE);
    let search = KeySearch::new(whole.messages.keys().map(String::as_str).collect())?;
    let of_module = |module: &str| -> Result<String> {
        let code = modules::code(assets, module)?.unwrap_or_default();
        let keys = search.occurring(&code);
        let mut translation = interface.clone();
        let messages = keys.into_iter().map(|key| (key.to_owned(), whole.messages[key].clone()));
        translation.messages.extend(messages);
        Ok(serde_json::to_string(&translation)?)
    };
    let (lab, is_draft) = (of_module(LAB)?, modules::is_draft(assets));
    let mut files = vec![(INTERFACE, serde_json::to_string(&interface)?)];
    let of_diagrams: Vec<_> = modules::of_diagrams().collect();
    for name in &of_diagrams {
        files.push((name, if is_draft { lab.clone() } else { of_module(name)? }));
    }
    files.extend([(CHALLENGE, of_module(CHALLENGE)?), (READER, of_module(READER)?), (LAB, lab)]);
    Ok(files.into_iter().map(|(name, json)| (format!("{name}.json"), json)).collect())
}

/// A search for many keys at once.
struct KeySearch<'a> {
    keys: Vec<&'a str>,
    automaton: AhoCorasick,
}

impl<'a> KeySearch<'a> {
    fn new(keys: Vec<&'a str>) -> Result<Self> {
        Ok(Self { automaton: AhoCorasick::new(&keys)?, keys })
    }

    /// Returns the keys that occur in `code`, also inside another key.
    fn occurring(&self, code: &[u8]) -> BTreeSet<&'a str> {
        let matches = self.automaton.find_overlapping_iter(code);
        matches.map(|found| self.keys[found.pattern()]).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_is_found_anywhere_in_the_code_and_only_whole() {
        let keys = ["Heal", "Heal all", "Heal it", "last", "no", "ok", "one\0many", "one\0more"];
        let search = KeySearch::new(keys.into()).expect("a search");
        let found = search.occurring(b"Heal itok\xffone\0manylast");
        assert_eq!(Vec::from_iter(found), ["Heal", "Heal it", "last", "ok", "one\0many"]);
    }
}
