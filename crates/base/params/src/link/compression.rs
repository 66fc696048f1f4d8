//! The link key `z`: part of a query, compressed with zlib and written in base64url.
//!
//! The page moves long values into the fragment, which browsers do not send to the server, and
//! leaves a bare `z` in the query: `latency?v=2&net=own&z#z=eJwrKimx…`. The bare key shows when a
//! fragment was lost on the way. `web/js/figure/fragment.js` writes this form.

use super::{LENGTH, warning};
use crate::Warning;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use i18n::tr;
use miniz_oxide::deflate::{CompressionLevel, compress_to_vec_zlib};
use miniz_oxide::inflate::decompress_to_vec_zlib_with_limit;

/// The key, in the query or the fragment.
pub(super) const KEY: &str = "z";

/// The value of a `key=value` piece, if its key is [`KEY`].
fn value(piece: &str) -> Option<&str> {
    // The `=` may have been percent-encoded.
    let encoded = piece.strip_prefix("z%3D").or_else(|| piece.strip_prefix("z%3d"));
    let plain = piece.split_once('=').unwrap_or((piece, ""));
    let (key, value) = encoded.map_or(plain, |value| (KEY, value));
    (super::strip_ampersands(key) == KEY).then_some(value)
}

/// Returns the query with its compressed part expanded. If that part is missing or damaged, returns
/// the rest of the query and adds a warning to `warnings`.
pub(super) fn expanded(query: &str, fragment: &str, warnings: &mut Vec<Warning>) -> String {
    // The last `z` counts, so the fragment's data overrides the bare key in the query.
    let Some(data) = query.split('&').chain(fragment.split('&')).rev().find_map(value) else {
        return query.to_owned();
    };
    let unpacked = unpack(data).map(|(_, text)| text);
    let unpacked = unpacked.unwrap_or_else(|| {
        let problem = if data.is_empty() {
            tr!("The compressed settings after the # in this link are missing, so this is not the \
                 run that was shared. Check that the whole link was copied.")
        } else {
            tr!("The compressed settings after the # in this link are damaged or too large, so \
                 this is not the run that was shared. Check that the whole link was copied.")
        };
        warnings.push(warning(KEY, problem.to_owned()));
        String::new()
    });
    let plain = query.split('&').filter(|piece| value(piece).is_none());
    plain.chain([unpacked.as_str()]).collect::<Vec<_>>().join("&")
}

/// Compresses a text.
pub(super) fn pack(text: &str) -> String {
    let level = CompressionLevel::BestCompression as u8;
    URL_SAFE_NO_PAD.encode(compress_to_vec_zlib(text.as_bytes(), level))
}

/// Returns the data at the start of a value, which a chat program may have extended, and its text.
pub(super) fn unpack(value: &str) -> Option<(&str, String)> {
    let is_base64 = |char: char| char.is_ascii_alphanumeric() || "-_".contains(char);
    let data = value.split(|char| !is_base64(char)).next()?;
    // A final `-` or `_` is either data or punctuation, so up to three are removed in turn.
    let shortened = std::iter::successors(Some(data), |data| data.strip_suffix(['-', '_']));
    shortened.take(4).find_map(|data| Some((data, inflate(data)?)))
}

fn inflate(data: &str) -> Option<String> {
    let bytes = URL_SAFE_NO_PAD.decode(data).ok()?;
    String::from_utf8(decompress_to_vec_zlib_with_limit(&bytes, LENGTH).ok()?).ok()
}
