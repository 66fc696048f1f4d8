//! The earlier English texts of messages whose meaning and placeholders have not changed.
//!
//! A message's text is its key, so rewording it would otherwise discard every author's translation.
//! `web/js/language/former-wordings.js` applies the same table in the browser.

use std::collections::BTreeMap;
use std::sync::LazyLock;

const FILE: &str = include_str!("../../../../content/former-wordings.json");

/// The key of each reworded message, and its former keys from the newest to the oldest.
pub static FORMER_WORDINGS: LazyLock<BTreeMap<String, Vec<String>>> =
    LazyLock::new(|| serde_json::from_str(FILE).expect("content/former-wordings.json is valid"));

/// Returns the former keys of a message, from the newest to the oldest.
pub fn former_keys(key: &str) -> impl Iterator<Item = &'static String> + use<> {
    FORMER_WORDINGS.get(key).into_iter().flatten()
}
