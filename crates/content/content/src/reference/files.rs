//! Embeds and parses the TOML files in `content/`.

use serde::de::DeserializeOwned;

/// Embeds the file at this path within `content/`, and parses it. Panics if it is malformed.
macro_rules! load {
    ($path:literal) => {
        $crate::reference::files::parse(
            $path,
            include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/../../../content/", $path)),
        )
        .unwrap_or_else(|message| panic!("{message}"))
    };
}
pub(crate) use load;

/// Parses the text of the file at `path`. An error names the file and the line.
pub(crate) fn parse<T: DeserializeOwned>(path: &str, text: &str) -> Result<T, String> {
    toml::from_str(text).map_err(|error| format!("content/{path}: {error}"))
}
