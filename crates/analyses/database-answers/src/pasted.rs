//! Reads a product and its settings from a connection string, a configuration file or arguments.
//!
//! A doubt never improves an answer. A value counts alone only where the product reads it. Of
//! several values that may be in effect, the one with the most anomalies counts. Any other line
//! that mentions a setting becomes a [`Doubt`](crate::Doubt) about the answers that it could worsen.
//! A text can also change a default, for example by naming an older version of the product.
//!
//! The input may contain hosts, user names and passwords. A result therefore has only words of the
//! catalogue, line numbers, and names that [are public](names::is_public).

mod comparison;
mod conclusion;
mod dictionary;
mod document;
mod reader;
mod replicas;
mod summary;
mod suspect;
mod syntax;
mod versions;
mod words;

use crate::error::{Error, ErrorKind};
use crate::names;
use crate::report::Reading;
use database_format::Catalogue;
use document::Document;
use reader::Reader;
pub use suspect::restore_doubts;

/// The largest size of a pasted text or a configuration file, in bytes.
pub const INPUT_MAX: usize = 1_000_000;

/// The number of a text's entries whose names can be listed, which bounds the time.
const NAMED_MAX: usize = 2000;

/// Reads a pasted text. The product `preferred` applies if the text fits it.
///
/// # Errors
/// The text is too long, has no settings, fits several products, describes another architecture,
/// or has a value without a model.
pub fn read_text(catalogue: &Catalogue, text: &str, preferred: &str) -> Result<Reading, Error> {
    let document = Document::new(catalogue, text)?;
    let mut reader = Reader::new(catalogue, document.product(catalogue, preferred)?);
    reader.read(&document, &[])?;
    reader.finish()
}

/// Reads the command's arguments, which override the text of a configuration file. The first
/// argument is a product or a connection string, and is optional with a file.
///
/// # Errors
/// As for [`read_text`]. An argument that names an unknown product or setting is an error too.
pub fn read_arguments(
    catalogue: &Catalogue,
    arguments: &[String],
    file: Option<&str>,
) -> Result<Reading, Error> {
    let is_text =
        |it: &str| it.contains("://") || (it.contains(' ') && it.matches('=').count() > 1);
    let file = file.map(|text| Document::new(catalogue, text)).transpose()?;
    let (product, arguments) = match (arguments, &file) {
        ([first, ..], _) if is_text(first) => {
            (Document::new(catalogue, first)?.product(catalogue, "")?, arguments)
        }
        ([first, rest @ ..], _) if file.is_none() || !first.contains('=') => {
            (names::product(catalogue, first)?, rest)
        }
        (_, Some(file)) => (file.product(catalogue, "")?, arguments),
        (_, None) => (names::product(catalogue, "")?, arguments),
    };
    let mut reader = Reader::new(catalogue, product);
    if let Some(file) = &file {
        reader.read(file, arguments)?;
    }
    for argument in arguments {
        if is_text(argument) {
            reader.read(&Document::new(catalogue, argument)?, arguments)?;
            continue;
        }
        for pair in argument.split('&') {
            let (name, value) = pair.split_once(['=', ':']).unwrap_or((pair, ""));
            if !reader.set(name, value.trim().trim_matches(syntax::QUOTES)) {
                return Err(names::unknown_setting(product, name));
            }
        }
    }
    reader.finish()
}

fn unreadable(message: String) -> Error {
    Error { kind: ErrorKind::Input, message, valid: Vec::new() }
}
