//! The address of a linked word. `web/js/element/word-markup.js` follows the same rules, and
//! `tests/words.json` has the cases that both must pass.

use percent_encoding::percent_decode_str;

/// The parts of `fig:TARGETS?SETTINGS#LABEL`. A missing part is empty.
#[derive(Debug)]
pub struct WordAddress {
    /// The objects to highlight.
    pub targets: Vec<String>,
    /// The settings, which stay encoded like the query of a link.
    pub settings: String,
    /// The label or id of the figure.
    pub figure: String,
}

impl WordAddress {
    /// Reads an address. Returns `None` if it has another scheme.
    #[must_use]
    pub fn parse(url: &str) -> Option<Self> {
        let rest = url.strip_prefix("fig:")?;
        let (rest, figure) = rest.split_once('#').unwrap_or((rest, ""));
        let (targets, settings) = rest.split_once('?').unwrap_or((rest, ""));
        let targets = decoded(targets).replace(',', " ");
        Some(Self {
            targets: targets.split_whitespace().map(str::to_owned).collect(),
            settings: settings.to_owned(),
            figure: decoded(figure),
        })
    }
}

/// Returns the keys of settings such as `lat=200ms&w=2`.
pub fn setting_keys(settings: &str) -> impl Iterator<Item = String> {
    let pairs = settings.split('&').filter(|pair| !pair.is_empty());
    pairs.map(|pair| decoded(pair.split('=').next().unwrap_or_default()))
}

fn decoded(text: &str) -> String {
    percent_decode_str(text).decode_utf8_lossy().into_owned()
}
