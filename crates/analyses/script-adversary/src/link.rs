//! Script links: the fragment `#v=1&script=…&run=…&challenge=cap` of the page `try/`.
//!
//! The script is compressed with zlib and written in base64url. A stalled run adds `stall`. A
//! challenge that is not built in adds `definition`, which is its JSON, packed like the script. The
//! id of the challenge comes last, so that the link ends in a letter or a digit, and a link that
//! was cut short is recognised.

use crate::limits;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use challenge_format::{CHALLENGE_BYTES, Challenge};
use i18n::tr;
use miniz_oxide::deflate::compress_to_vec_zlib;
use miniz_oxide::inflate::decompress_to_vec_zlib_with_limit;
use percent_encoding::percent_decode_str;
use std::fmt::{self, Display, Formatter};

const COMPRESSION_LEVEL: u8 = 9;

const KEYS: [&str; 6] = ["v", "script", "run", "stall", "definition", "challenge"];

/// The longest definition. Every valid challenge fits, although JSON can write a byte as six.
const DEFINITION_BYTES: usize = 7 * CHALLENGE_BYTES;

/// The number of times that a link may have been percent-encoded on its way.
const ENCODINGS_MAX: usize = 3;

/// A script for a challenge, and a run of it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScriptLink {
    /// The challenge. Unless it is built in, the link carries it without its solution.
    pub challenge: Challenge,
    /// The source of the script.
    pub script: String,
    /// The steps, separated by full stops. It is empty if the link has no run.
    pub run: String,
    /// For a stalled run, the number of last steps that repeat, or 0 if none were found to.
    pub stall: Option<usize>,
}

impl Display for ScriptLink {
    fn fmt(&self, out: &mut Formatter<'_>) -> fmt::Result {
        write!(out, "#v=1&script={}&run={}", pack(&self.script), self.run)?;
        if let Some(stall) = self.stall {
            write!(out, "&stall={stall}")?;
        }
        if !self.challenge.is_built_in {
            let mut challenge = Challenge { solution: None, ..self.challenge.clone() };
            // The page that opens the link states the standard rules in its own language.
            if challenge.rules == challenge.model().standard_rules() {
                challenge.rules.clear();
            }
            let json = serde_json::to_string(&challenge).map_err(|_| fmt::Error)?;
            write!(out, "&definition={}", pack(&json))?;
        }
        write!(out, "&challenge={}", self.challenge.id)
    }
}

impl ScriptLink {
    /// Returns true if a fragment is meant as a script link, even a damaged one. The id of a
    /// challenge, as in `#register`, is not a script link.
    #[must_use]
    pub fn is_link(fragment: &str) -> bool {
        pairs(&repaired(fragment)).any(|(key, _)| KEYS.contains(&key))
    }

    /// Reads a fragment or a whole address. Unknown keys, final punctuation, line breaks,
    /// percent-encoding and `&amp;` make no difference.
    ///
    /// # Errors
    /// Fails if the link is damaged, or if its challenge is unknown or invalid.
    pub fn parse(link: &str, built_in: &[Challenge]) -> Result<Self, String> {
        let fragment = repaired(link);
        let fragment = without_punctuation(&fragment);
        let value = |key: &str| pairs(fragment).find(|(name, _)| *name == key).map(|pair| pair.1);
        let version = value("v").map_or(Ok(1), str::parse::<u32>);
        if version.as_ref().is_ok_and(|version| *version > 1) {
            return Err(tr!("This link needs a newer release of Bivalent.").to_owned());
        }
        let read = || {
            let script = unpack(value("script")?, limits::SOURCE_BYTES)?;
            let stall = value("stall").map(str::parse).transpose().ok()?;
            let id = without_punctuation(value("challenge")?);
            (version == Ok(1)).then_some((script, value("run")?.to_owned(), stall, id))
        };
        let (script, run, stall, id) = read().ok_or_else(damaged)?;
        let challenge = match value("definition") {
            Some(definition) => carried_challenge(definition, id)?,
            None => built_in_challenge(id, built_in)?,
        };
        Ok(Self { challenge, script, run, stall })
    }
}

fn damaged() -> String {
    tr!("This link is damaged or too large. Check that the whole link was copied.").to_owned()
}

fn built_in_challenge(id: &str, built_in: &[Challenge]) -> Result<Challenge, String> {
    match built_in.iter().find(|challenge| challenge.id == id) {
        Some(challenge) => Ok(Challenge { is_built_in: true, ..challenge.clone() }),
        None if built_in.iter().any(|challenge| challenge.id.starts_with(id)) => Err(damaged()),
        None => Err(tr!(
            "This link names an unknown challenge. It is damaged, or it needs a newer release of \
             Bivalent."
        )
        .to_owned()),
    }
}

fn carried_challenge(packed: &str, id: &str) -> Result<Challenge, String> {
    let json = unpack(packed, DEFINITION_BYTES).ok_or_else(damaged)?;
    let mut challenge: Challenge = serde_json::from_str(&json).map_err(|_| {
        tr!("The challenge in this link cannot be read. It may need a newer release of Bivalent.")
    })?;
    if challenge.id != id {
        return Err(damaged());
    }
    challenge.solution = None;
    if let Err(mistake) = challenge.check() {
        return Err(tr!("The challenge in this link is invalid. {mistake}"));
    }
    if challenge.rules.is_empty() {
        challenge.rules = challenge.model().standard_rules();
    }
    Ok(challenge)
}

fn pack(text: &str) -> String {
    URL_SAFE_NO_PAD.encode(compress_to_vec_zlib(text.as_bytes(), COMPRESSION_LEVEL))
}

fn unpack(packed: &str, limit: usize) -> Option<String> {
    let compressed = URL_SAFE_NO_PAD.decode(packed).ok()?;
    String::from_utf8(decompress_to_vec_zlib_with_limit(&compressed, limit).ok()?).ok()
}

/// Returns the fragment of a link, without the changes that mail and chat programs make.
fn repaired(link: &str) -> String {
    let decode = |text: String, _| percent_decode_str(&text).decode_utf8_lossy().into_owned();
    let link = (0..ENCODINGS_MAX).fold(link.to_owned(), decode);
    let fragment = link.split_once('#').map_or(&*link, |(_, fragment)| fragment);
    // A wrapped line may have a soft hyphen or a zero-width space, and a quoted line starts with
    // `>`. Markdown escapes an underscore with a backslash.
    let is_added = |it: char| it.is_whitespace() || ['\u{ad}', '\u{200b}', '>', '\\'].contains(&it);
    fragment.replace(is_added, "")
}

/// Returns the keys and the values. Some programs append `?fbclid=…` even to a fragment.
fn pairs(fragment: &str) -> impl Iterator<Item = (&str, &str)> {
    let pieces = fragment.split(['&', '?', '#']);
    pieces.filter_map(|piece| piece.trim_start_matches("amp;").split_once('='))
}

fn without_punctuation(text: &str) -> &str {
    text.trim_end_matches(|last: char| !last.is_alphanumeric())
}
