//! The link to a run: `cap?v=2&seed=7&n=7&loss=2%25&ev=...&t=12.48&play`.
//!
//! The path names the diagram. The [`RESERVED`] keys have their own fields in [`Link`]: `v` is the
//! format's version, `t` the time to show and `fp` a hash of the run. Any other key is a parameter,
//! which stays unparsed here. Parsing first removes a redirect around the link and text that chat
//! programs append, restores damaged keys, expands the compressed part, and applies the length limit.

mod appended;
mod compression;
mod detail;
mod entities;
mod fingerprint;
mod repair;
mod scenario_text;
mod version;
mod wrapper;

pub use detail::Detail;
pub use fingerprint::ShortHash;
pub use scenario_text::ScenarioText;
pub use version::Version;

use std::fmt;

use i18n::tr;
use percent_encoding::{percent_decode_str, percent_encode_byte};

use crate::text::{
    SECOND_DECIMALS, format_decimal, normalize, parse_duration, parse_switch, quote,
};
use crate::{LARGEST, Warning};

/// A shareable link that identifies a run and, optionally, a time in that run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Link {
    /// The diagram's id; empty if the link names none.
    pub diagram: String,
    /// The value of `v`.
    pub version: Version,
    /// The id of the example from which the link starts, or `none`, if the link has that key.
    pub example: Option<String>,
    /// The parameters as written, in order. Reserved keys such as `v` and `t` are excluded.
    pub pairs: Vec<(String, String)>,
    /// The reader's interventions, in the diagram's own notation.
    pub ev: String,
    /// True if the link has an empty `ev`, which replaces its example's interventions.
    pub has_empty_ev: bool,
    /// The time to show, in microseconds of virtual time. It is at most [`LARGEST`].
    pub moment: Option<u64>,
    /// The autoplay setting, if the link has one.
    pub play: Option<bool>,
    /// The id of the view to show alone.
    pub view: Option<String>,
    /// The id of the slider whose curve the view "Many runs" shows.
    pub curve: Option<String>,
    /// The id of the metric that the result shows as its title.
    pub metric: Option<String>,
    /// The level of detail of the sketch and the sequence, if the link has one.
    pub detail: Option<Detail>,
    /// The time at which the sketch and the sequence start, in microseconds of virtual time. It is
    /// at most [`LARGEST`].
    pub since: Option<u64>,
    /// The author's own names for nodes, clients and keys, as in `A:Oslo,c1:Alice`.
    pub names: String,
    /// The ids of the panes that the main picture shows, as in `stage,summary`. It may be empty.
    pub panes: String,
    /// True if the link has an empty `panes`, which replaces its example's panes.
    pub has_empty_panes: bool,
    /// The author's notes on the run, as in `A@0.5:stale`. A caller that replaces `ev` must remove them.
    pub notes: String,
    /// The text of the scenario that has given `ev`. A caller that replaces `ev` must remove it.
    pub scenario: Option<ScenarioText>,
    /// The fingerprint of the run when the link was shared. An edited link has none.
    pub fingerprint: Option<ShortHash>,
    /// The checksum of the settings that a link with a scenario had before it was edited.
    pub edited_from: Option<ShortHash>,
}

/// The keys of the link itself, which no parameter may use as its id.
pub(crate) const RESERVED: [&str; 16] = [
    "v",
    "example",
    "ev",
    "t",
    "play",
    "view",
    "curve",
    "metric",
    "detail",
    "since",
    "names",
    "panes",
    "notes",
    "fp",
    scenario_text::KEY,
    compression::KEY,
];

/// The keys that only a page reads. They do not affect the run.
const PAGE_KEYS: [&str; 6] = ["why", "zoom", "tab", "task", "guide", "caption"];

/// The rest of `&amp;`, which precedes each key in a link that was copied from HTML source.
const AMPERSAND: &str = "amp;";

/// The maximum length of a link in bytes. The rest is ignored.
pub const LENGTH: usize = 64 * 1024;
/// The maximum number of parameters in a link. Further parameters are ignored.
pub const PAIRS: usize = 256;

/// The characters besides letters and digits that are not escaped in a path, a key and a value.
const IN_PATH: &[u8] = b"._~-";
const IN_KEY: &[u8] = b"._~-,:;@!*()'/?$";
const IN_VALUE: &[u8] = b"._~-,:;@!*()'/?$=";
/// A note is free text, so it escapes more. Otherwise, a part of it could look like a tracking key.
const IN_NOTES: &[u8] = b"._~-,:@";
/// The deepest nesting of parentheses that CommonMark guarantees in a link.
const PARENTHESES_DEPTH_MAX: usize = 3;

impl Link {
    /// Parses a link: a full URL, `cap?n=5`, `/x/cap/?n=5#part`, `?n=5`, `n=5`, `cap` or an empty
    /// string. Parsing never fails. Invalid parts are reported in the returned warnings.
    #[must_use]
    pub fn parse(text: &str) -> (Self, Vec<Warning>) {
        let mut warnings = Vec::new();
        let (path, query) = path_and_query(text, &mut warnings);
        let (path, query) = truncate(&path, &query, &mut warnings);
        let mut link = Self { diagram: diagram(path), version: Version::Typed, ..Self::default() };
        let fp = link.parse_query(query, &mut warnings);
        // Version 1 has no examples, so there the key is an unknown parameter.
        if let Some(example) = link.example.take_if(|_| link.version == Version::First) {
            link.pairs.push(("example".to_owned(), example));
        }
        // The checksum in `fp` shows whether the link was encoded again after it was shared.
        link.fingerprint = fingerprint::read(&link, &fp)
            .or_else(|| fingerprint::read(&link.decoded_again()?, &fp));
        link.edited_from = fingerprint::earlier_checksum(&link, &fp);
        (link, warnings)
    }

    /// Returns the query of a change of settings. It has no version, because it names no run.
    #[must_use]
    pub fn query_of(pairs: Vec<(String, String)>) -> String {
        Self { version: Version::Typed, pairs, ..Self::default() }.query()
    }

    /// Returns true if the link has interventions of its own, even if their list is empty.
    #[must_use]
    pub fn has_own_script(&self) -> bool {
        !self.ev.is_empty() || self.has_empty_ev || self.scenario.is_some()
    }

    /// Returns true if the link has the key `panes`, even with an empty value.
    #[must_use]
    pub fn has_own_panes(&self) -> bool {
        !self.panes.is_empty() || self.has_empty_panes
    }

    /// Returns the keys of a query, in lower case and without escapes.
    pub fn keys_in(query: &str) -> impl Iterator<Item = String> {
        query.split('&').filter(|pair| !pair.is_empty()).map(key_in)
    }

    /// Returns true for a key that has a meaning in the links of all diagrams.
    #[must_use]
    pub fn is_common_key(key: &str) -> bool {
        RESERVED.contains(&key) || PAGE_KEYS.contains(&key)
    }

    /// Returns the query in which the pairs of `overrides` replace those with the same keys. They
    /// stay as written, so that parsing the result reports their mistakes. Other interventions are
    /// no longer those of the link's scenario, so they also remove its text and its notes.
    /// `web/js/link.js` follows the same rule.
    #[must_use]
    pub fn query_with(&self, overrides: &str) -> String {
        let replaced: Vec<String> = Self::keys_in(overrides).collect();
        let mut link = Self { fingerprint: None, ..self.clone() };
        if replaced.iter().any(|key| key == "ev") {
            (link.scenario, link.notes) = (None, String::new());
        }
        let query = link.query();
        let kept = query.split('&').filter(|pair| !replaced.contains(&key_in(pair)));
        let parts = kept.chain([overrides.trim_start_matches('&')]);
        parts.filter(|part| !part.is_empty()).collect::<Vec<_>>().join("&")
    }

    /// Parses the pairs of a query into this link. Returns the value of `fp`, which can be checked
    /// only after all other keys are known.
    fn parse_query(&mut self, query: &str, warnings: &mut Vec<Warning>) -> String {
        let mut fp = String::new();
        let mut seen = [false; RESERVED.len()];
        let mut pieces = query.split('&').filter(|piece| !piece.is_empty());
        for piece in pieces.by_ref().take(PAIRS + RESERVED.len()) {
            let (key, value) = piece.split_once('=').unwrap_or((piece, ""));
            let (key, value) = (decode(key), decode(value));
            let key = strip_ampersands(&key).to_owned();
            if PAGE_KEYS.contains(&key.as_str()) || appended::is_tracking_key(&key) {
                continue;
            }
            let reserved =
                RESERVED.iter().position(|reserved| key.trim().eq_ignore_ascii_case(reserved));
            if let Some(index) = reserved {
                if seen[index] {
                    warnings.push(Warning::twice(RESERVED[index]));
                }
                seen[index] = true;
                match RESERVED[index] {
                    "fp" => fp = value,
                    key => warnings.extend(self.set_reserved(key, value)),
                }
            } else if self.pairs.len() < PAIRS {
                self.pairs.push((key, value));
            } else {
                warnings.push(too_many());
                return fp;
            }
        }
        if pieces.next().is_some() {
            warnings.push(too_many());
        }
        fp
    }

    /// Returns the query string without the question mark, which only a typed link may leave empty.
    ///
    /// Only characters that need escaping are escaped, so that users can read and edit the link.
    #[must_use]
    pub fn query(&self) -> String {
        let mut out = self.version.number().map_or_default(|number| format!("&v={number}"));
        if let Some(example) = &self.example {
            out.push_str("&example=");
            encode(example, IN_VALUE, &mut out);
        }
        for (key, value) in &self.pairs {
            out.push('&');
            encode(key, IN_KEY, &mut out);
            out.push('=');
            encode(value, IN_VALUE, &mut out);
        }
        if !self.ev.is_empty() || self.has_empty_ev {
            out.push_str("&ev=");
            encode(&self.ev, IN_VALUE, &mut out);
        }
        if !self.names.is_empty() {
            out.push_str("&names=");
            encode(&self.names, IN_VALUE, &mut out);
        }
        if self.has_own_panes() {
            out.push_str("&panes=");
            encode(&self.panes, IN_VALUE, &mut out);
        }
        if !self.notes.is_empty() {
            out.push_str("&notes=");
            encode(&self.notes, IN_NOTES, &mut out);
        }
        if let Some(metric) = &self.metric {
            out.push_str("&metric=");
            encode(metric, IN_VALUE, &mut out);
        }
        if let Some(detail) = self.detail {
            out.extend(["&detail=", detail.id()]);
        }
        if let Some(since) = self.since {
            out.push_str("&since=");
            out.push_str(&format_decimal(since, SECOND_DECIMALS));
        }
        if let Some(moment) = self.moment {
            out.push_str("&t=");
            out.push_str(&format_decimal(moment, SECOND_DECIMALS));
        }
        match self.play {
            Some(true) => out.push_str("&play"),
            Some(false) => out.push_str("&play=off"),
            None => {}
        }
        if let Some(view) = &self.view {
            out.push_str("&view=");
            encode(view, IN_VALUE, &mut out);
        }
        if let Some(curve) = &self.curve {
            out.push_str("&curve=");
            encode(curve, IN_VALUE, &mut out);
        }
        // A link that is cut short loses the text before it loses a part of its run.
        if let Some(text) = &self.scenario {
            out.extend(["&", scenario_text::KEY, "=", text.packed()]);
        }
        if let Some(value) = fingerprint::write(self) {
            out.extend(["&fp=", &value]);
        }
        if appended::ends_in_punctuation(&out) {
            // Parsing strips final punctuation. An ampersand after it protects the last value.
            out.push('&');
        }
        out.trim_start_matches('&').to_owned()
    }

    /// Sets the value of a reserved key, and returns a warning if the value is invalid.
    fn set_reserved(&mut self, key: &str, value: String) -> Option<Warning> {
        match key {
            "v" => {
                let (version, warning) = Version::parse(&value);
                self.version = version;
                warning
            }
            "example" => {
                self.example = Some(value);
                None
            }
            "ev" => {
                (self.has_empty_ev, self.ev) = (value.is_empty(), value);
                None
            }
            "names" => {
                self.names = value;
                None
            }
            "panes" => {
                (self.has_empty_panes, self.panes) = (value.is_empty(), value);
                None
            }
            "notes" => {
                self.notes = value;
                None
            }
            scenario_text::KEY => {
                let text = ScenarioText::parse(&value);
                self.scenario = text.clone().ok();
                text.err()
            }
            "t" => parse_time(key, &value, &mut self.moment),
            "since" => parse_time(key, &value, &mut self.since),
            "detail" => {
                let detail = Detail::parse(&value);
                self.detail = detail.clone().ok();
                detail.err()
            }
            "view" => {
                self.view = Some(value);
                None
            }
            "curve" => {
                self.curve = Some(value);
                None
            }
            "metric" => {
                self.metric = Some(value);
                None
            }
            "play" => {
                let on = parse_switch(&normalize(&value));
                self.play = Some(on.unwrap_or(false));
                let message =
                    tr!("play: {text} is not on or off; it stays off.", text = quote(&value));
                on.is_none().then(|| warning(key, message))
            }
            // Only a compression key that was not expanded gets here, such as an upper-case `Z`.
            _ => Some(warning(key, tr!("The value of {key} is not valid."))),
        }
    }

    /// Returns true if a page should start playback immediately. Without a `play` key, playback
    /// starts unless the link names a time.
    #[must_use]
    pub fn autoplays(&self) -> bool {
        self.play.unwrap_or(self.moment.is_none())
    }
}

impl fmt::Display for Link {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut out = String::new();
        encode(&self.diagram, IN_PATH, &mut out);
        let query = self.query();
        if !query.is_empty() {
            out.push('?');
            out.push_str(&query);
        }
        f.write_str(&out)
    }
}

/// Reads the seconds of `key` into `time`, and returns a warning if they are invalid.
fn parse_time(key: &str, value: &str, time: &mut Option<u64>) -> Option<Warning> {
    let text = quote(value);
    let Some(number) = parse_duration(&normalize(value), SECOND_DECIMALS) else {
        *time = None;
        return Some(warning(key, tr!("{key}: {text} is not a number of seconds.")));
    };
    let us = number.value.min(LARGEST);
    *time = Some(us);
    let is_valid = number.exact && !number.negative && number.value == us;
    let adjusted = format_decimal(us, SECOND_DECIMALS);
    (!is_valid).then(|| {
        warning(key, tr!("{key}: {text} is not a valid time in a run; it was set to {adjusted} s."))
    })
}

fn warning(key: &str, message: String) -> Warning {
    Warning::adjustment(key, message)
}

fn too_many() -> Warning {
    let limit = PAIRS;
    warning(
        "link",
        tr!("The link has more than {limit} parameters, which is the most that can \
                         be read."),
    )
}

/// Returns the key of a `key=value` pair, in the form in which keys are compared.
fn key_in(pair: &str) -> String {
    normalize(strip_ampersands(&decode(pair.split('=').next().unwrap_or_default())))
}

/// Strips every leading `amp;` from a key. A link may have been HTML-escaped more than once.
fn strip_ampersands(key: &str) -> &str {
    key.strip_prefix(AMPERSAND).map_or(key, strip_ampersands)
}

/// Returns the path and the expanded query of a link, without a redirect and without appended text.
fn path_and_query(text: &str, warnings: &mut Vec<Warning>) -> (String, String) {
    let text = Link::unwrapped(text.trim());
    let (text, fragment) = text.split_once('#').unwrap_or((&text, ""));
    let (path, query) = split(text);
    let (query, fragment) = appended::restored(query, fragment);
    (path.to_owned(), compression::expanded(&entities::restored(&query), &fragment, warnings))
}

/// Splits a link into path and query. If `=` occurs before any `/` or `?`, the whole text is the
/// query.
fn split(text: &str) -> (&str, &str) {
    match text.find(['=', '?', '/']) {
        Some(offset) if text.as_bytes()[offset] == b'=' => ("", text),
        _ => text.split_once('?').unwrap_or((text, "")),
    }
}

/// Truncates the path and the query to [`LENGTH`] bytes in total, without splitting a pair.
fn truncate<'a>(path: &'a str, query: &'a str, warnings: &mut Vec<Warning>) -> (&'a str, &'a str) {
    if path.len().saturating_add(query.len()) <= LENGTH {
        return (path, query);
    }
    let kib = LENGTH / 1024;
    let message = tr!("The link is longer than {kib} KiB, which is the most that can be read.");
    warnings.push(warning("link", message));
    if path.len() > LENGTH {
        return ("", "");
    }
    let room = &query.as_bytes()[..LENGTH - path.len()];
    let end = room.iter().rposition(|&byte| byte == b'&');
    (path, end.and_then(|end| query.get(..end)).unwrap_or(""))
}

/// Returns the diagram id, which is the last meaningful segment of a path or URL.
fn diagram(path: &str) -> String {
    let after_scheme = path.split_once(':').and_then(|(_, rest)| rest.strip_prefix("//"));
    let path = match after_scheme {
        Some(after_scheme) => after_scheme.split_once('/').map_or("", |(_, path)| path),
        None => path,
    };
    let is_meaningful = |part: &String| !["", ".", "..", "index.html"].contains(&part.as_str());
    path.rsplit('/').map(decode).find(is_meaningful).unwrap_or_default()
}

/// Decodes percent-encoding as browsers do in a query: a `%` without two hex digits is kept.
fn decode(text: &str) -> String {
    let spaced = text.replace('+', " ");
    percent_decode_str(&spaced).decode_utf8_lossy().into_owned()
}

/// Percent-encodes all but letters, digits and the bytes in `kept`. A space becomes a plus.
///
/// Parentheses are kept only if they form pairs, because a link in Markdown ends at any other.
fn encode(text: &str, kept: &[u8], out: &mut String) {
    let depth = text.bytes().try_fold(0_usize, |depth, byte| match byte {
        b'(' => Some(depth + 1).filter(|depth| *depth <= PARENTHESES_DEPTH_MAX),
        b')' => depth.checked_sub(1),
        _ => Some(depth),
    });
    for byte in text.bytes() {
        match byte {
            b' ' => out.push('+'),
            b'(' | b')' if depth != Some(0) => out.push_str(percent_encode_byte(byte)),
            _ if byte.is_ascii_alphanumeric() || kept.contains(&byte) => out.push(byte.into()),
            _ => out.push_str(percent_encode_byte(byte)),
        }
    }
}
