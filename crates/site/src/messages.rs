//! The translations that a page loads: one file for each WebAssembly module.
//!
//! A module holds the key of each message that it can show, so its file needs only the translations
//! whose keys occur among the module's bytes, and those of the scripts.

use crate::assets::Assets;
use crate::modules::{self, ALL, CHALLENGE, LAB, READER};
use anyhow::Result;
use diagrams::ENTRIES;
use languages::Language;
use std::collections::BTreeSet;
use translations::Translation;

/// The name of the scripts' domain, and of the file for a page that has no module.
pub const INTERFACE: &str = "interface";

/// The number of leading bytes by which a key is looked up.
const PREFIX_LEN: usize = 4;

/// Returns the name and the content of each file, given all translations of the language.
pub fn files(
    assets: &Assets,
    language: &Language,
    whole: &Translation,
) -> Result<Vec<(String, String)>> {
    let interface = language.domain(INTERFACE);
    let of_module = |module: &str| -> Result<String> {
        let code = modules::code(assets, module)?.unwrap_or_default();
        let keys = occurring(whole.messages.keys().map(String::as_str), &code);
        let mut translation = interface.clone();
        let messages = keys.into_iter().map(|key| (key.to_owned(), whole.messages[key].clone()));
        translation.messages.extend(messages);
        Ok(serde_json::to_string(&translation)?)
    };
    let (lab, is_draft) = (of_module(LAB)?, modules::is_draft(assets));
    let mut files = vec![(INTERFACE, serde_json::to_string(&interface)?)];
    for name in ENTRIES.iter().map(|entry| entry.id).chain([ALL]) {
        files.push((name, if is_draft { lab.clone() } else { of_module(name)? }));
    }
    files.extend([(CHALLENGE, of_module(CHALLENGE)?), (READER, of_module(READER)?), (LAB, lab)]);
    Ok(files.into_iter().map(|(name, json)| (format!("{name}.json"), json)).collect())
}

/// Returns the keys that occur in `code`. It reads the code once for all but the shortest keys.
fn occurring<'a>(keys: impl Iterator<Item = &'a str>, code: &[u8]) -> BTreeSet<&'a str> {
    let mut found = BTreeSet::new();
    let mut buckets = vec![Vec::new(); 1 << u16::BITS];
    for key in keys.filter(|key| !key.is_empty()) {
        if let Some(prefix) = key.as_bytes().first_chunk() {
            buckets[bucket(*prefix)].push(key);
        } else if code.windows(key.len()).any(|window| window == key.as_bytes()) {
            found.insert(key);
        }
    }
    let mut rest = code;
    while let Some(prefix) = rest.first_chunk() {
        for key in &buckets[bucket(*prefix)] {
            if rest.starts_with(key.as_bytes()) {
                found.insert(key);
            }
        }
        rest = &rest[1..];
    }
    found
}

/// Returns a 16-bit hash of a key's first bytes, by Knuth's multiplicative method.
fn bucket(prefix: [u8; PREFIX_LEN]) -> usize {
    (u32::from_le_bytes(prefix).wrapping_mul(0x9e37_79b1) >> u16::BITS) as usize
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_is_found_anywhere_in_the_code_and_only_whole() {
        let keys = ["Heal", "Heal all", "Heal it", "last", "no", "ok", "one\0many", "one\0more"];
        let found = occurring(keys.into_iter(), b"Heal itok\xffone\0manylast");
        assert_eq!(Vec::from_iter(found), ["Heal", "Heal it", "last", "ok", "one\0many"]);
    }
}
