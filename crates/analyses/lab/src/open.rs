//! Opens a link by looking up its diagram in the catalogue.

use catalogue::ENTRIES;
use figure::{Entry, Figure};
use i18n::tr;
use params::{Link, Warning};

/// The error for a link that names no known diagram, or whose version is unknown.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum LinkError {
    /// The link has no diagram id. The field is a valid id, for the message's example.
    #[error("{}", tr!(
        "the link names no diagram; expected a link such as {diagram}?seed=7",
        diagram = .0
    ))]
    Empty(&'static str),
    /// No diagram has this id.
    #[error("{}", figure::unknown_diagram(ENTRIES, .0))]
    UnknownDiagram(String),
    /// The link's version is invalid, or newer than this release. The field is the message.
    #[error("{0}")]
    UnknownVersion(String),
}

/// Opens a link. Also returns the warnings about invalid link values.
///
/// # Errors
/// Fails if the link names no known diagram, or has an unknown version.
pub fn link(text: &str) -> Result<(Figure, Vec<Warning>), LinkError> {
    let (link, mut warnings) = Link::parse(text);
    link.check_version().map_err(LinkError::UnknownVersion)?;
    let mut figure = entry(&link.diagram)?.open(&link);
    warnings.extend(figure.take_warnings());
    Ok((figure, warnings))
}

/// Returns the catalogue entry of the diagram with this id.
///
/// # Errors
/// Fails if the id is empty or unknown.
pub fn entry(id: &str) -> Result<&'static Entry, LinkError> {
    let found = ENTRIES.iter().find(|entry| entry.id == id).copied();
    let error = || match ENTRIES.first() {
        Some(first) if id.is_empty() => LinkError::Empty(first.id),
        _ => LinkError::UnknownDiagram(id.to_owned()),
    };
    found.ok_or_else(error)
}
