//! Script links: the fragment `#v=1&script=…&run=…&challenge=cap` of the page `try/`.
//!
//! The script is compressed with zlib and written in base64url. The challenge comes last, so that
//! the link ends in a letter, and a link that was cut short is recognised.

use crate::limits;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use challenges::Challenge;
use i18n::tr;
use miniz_oxide::deflate::compress_to_vec_zlib;
use miniz_oxide::inflate::decompress_to_vec_zlib_with_limit;
use std::fmt::{self, Display, Formatter};

const COMPRESSION_LEVEL: u8 = 9;

/// A script for a challenge, and a run of it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScriptLink {
    /// The challenge.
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
        let script =
            URL_SAFE_NO_PAD.encode(compress_to_vec_zlib(self.script.as_bytes(), COMPRESSION_LEVEL));
        write!(out, "#v=1&script={script}&run={}&challenge={}", self.run, self.challenge.id)
    }
}

impl ScriptLink {
    /// Returns true if a fragment is meant as a script link, even a damaged one. The id of a
    /// challenge, as in `#register`, is not a script link.
    #[must_use]
    pub fn is_link(fragment: &str) -> bool {
        fragment.contains(['=', '%'])
    }

    /// Reads a fragment or a whole address. Unknown keys and final punctuation are ignored.
    ///
    /// # Errors
    /// Fails if the link is damaged.
    pub fn parse(link: &str, built_in: &[Challenge]) -> Result<Self, String> {
        let fragment = link.split_once('#').map_or(link, |(_, fragment)| fragment);
        let fragment = fragment.trim_end_matches(|last: char| !last.is_alphanumeric());
        let pairs = || fragment.split('&').filter_map(|pair| pair.split_once('='));
        let value = |key: &str| pairs().find(|(name, _)| *name == key).map(|(_, value)| value);
        if value("v").is_some_and(|version| version != "1") {
            return Err(tr!("This link needs a newer release of Bivalent.").to_owned());
        }
        let read = || {
            let compressed = URL_SAFE_NO_PAD.decode(value("script")?).ok()?;
            let bytes =
                decompress_to_vec_zlib_with_limit(&compressed, limits::SOURCE_BYTES).ok()?;
            let (script, run) = (String::from_utf8(bytes).ok()?, value("run")?.to_owned());
            let challenge = built_in.iter().find(|it| Some(&*it.id) == value("challenge"))?;
            Some(Self { challenge: challenge.clone(), script, run, stall: None })
        };
        read().ok_or_else(|| {
            tr!("This link is damaged or too large. Check that the whole link was copied.")
                .to_owned()
        })
    }
}
