//! The link key `z`: part of a query, compressed with zlib and written in base64url.
//!
//! The page moves long values into the fragment, which browsers do not send to the server, and
//! leaves a bare `z` in the query: `latency?v=1&net=own&z#z=eJwrKimx…`. The bare key shows when a
//! fragment was lost on the way. `web/js/figure/fragment.js` writes this form.

use super::{LENGTH, issue};
use crate::Warning;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use miniz_oxide::inflate::decompress_to_vec_zlib_with_limit;

/// The key, in the query or the fragment.
pub(super) const KEY: &str = "z";

/// The value of a `key=value` piece, if its key is [`KEY`].
fn value(piece: &str) -> Option<&str> {
    let (key, value) = piece.split_once('=').unwrap_or((piece, ""));
    (super::after_ampersand(key) == KEY).then_some(value)
}

/// Returns the query with its compressed part expanded. If that part is missing or damaged, returns
/// the rest of the query and adds a warning to `issues`.
pub(super) fn expanded(query: &str, fragment: &str, issues: &mut Vec<Warning>) -> String {
    let Some(data) = query.split('&').chain(fragment.split('&')).rev().find_map(value) else {
        return query.to_owned();
    };
    let unpacked = unpack(data).unwrap_or_else(|| {
        let fault = if data.is_empty() { "missing" } else { "damaged or too large" };
        let message = format!(
            "The compressed settings after the # in this link are {fault}, so this is not the run \
             that was shared. Check that the whole link was copied."
        );
        issues.push(issue(KEY, message));
        String::new()
    });
    let plain = query.split('&').filter(|piece| value(piece).is_none());
    plain.chain([unpacked.as_str()]).collect::<Vec<_>>().join("&")
}

fn unpack(data: &str) -> Option<String> {
    let bytes = URL_SAFE_NO_PAD.decode(data).ok()?;
    String::from_utf8(decompress_to_vec_zlib_with_limit(&bytes, LENGTH).ok()?).ok()
}
