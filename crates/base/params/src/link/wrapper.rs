//! Finds the link inside the address of a redirect, such as those of Safe Links and of Google's
//! results. `web/js/pages/appended.js` applies the same rule, and `tests/links.json` has the cases
//! that both must pass.

use super::{Link, decode};
use std::borrow::Cow;

/// The keys in which redirects carry their destination.
const KEYS: [&str; 3] = ["url", "q", "u"];

/// The largest number of redirects around one link.
const DEPTH_MAX: usize = 4;

impl Link {
    /// Returns the destination if `text` is the address of a redirect, and otherwise `text`.
    #[must_use]
    pub fn unwrapped(text: &str) -> Cow<'_, str> {
        let mut text = Cow::Borrowed(text);
        for _ in 0..DEPTH_MAX {
            let Some(inner) = destination(&text) else { break };
            text = inner.into();
        }
        text
    }
}

fn is_web_address(text: &str) -> bool {
    text.starts_with("https://") || text.starts_with("http://")
}

fn destination(address: &str) -> Option<String> {
    let (address, fragment) = address.split_at(address.find('#').unwrap_or(address.len()));
    let (_, query) = address.split_once('?').filter(|_| is_web_address(address))?;
    let pairs = query.split('&').filter_map(|pair| pair.split_once('='));
    // A link that Bivalent has written is no redirect, whatever was added to it.
    if pairs.clone().any(|pair| matches!(pair, ("v", "1" | "2"))) {
        return None;
    }
    let values = pairs.filter(|(key, _)| KEYS.contains(key));
    let inner = values.map(|(_, value)| decode(value)).find(|value| is_web_address(value))?;
    // A browser keeps the fragment of a redirect, unless the destination has its own.
    Some(if inner.contains('#') { inner } else { inner + fragment })
}
