//! The key `version` of a story file, a lesson file or an incident file.
//!
//! The files of earlier releases lack the key, and so have version 1. Their links without `v` are
//! read as `v=1`, and their steps take neither a moment nor a view from a link.

use super::{Problem, deserialize};
use serde::Deserialize;
use toml::{Spanned, Value};

/// A version of the file format.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Version {
    First,
    Second,
}

#[derive(Deserialize)]
struct Header {
    version: Option<Spanned<Value>>,
}

impl Version {
    /// Reads a file's version, and ignores all other keys, because a newer version may change them.
    pub(super) fn of(text: &str) -> Result<Self, Problem> {
        let Some(version) = deserialize::<Header>(text)?.version else { return Ok(Self::First) };
        let message = match version.get_ref().as_integer() {
            Some(1) => return Ok(Self::First),
            Some(2) => return Ok(Self::Second),
            Some(newer @ 3..) => format!(
                "this file has version {newer}, and needs a newer release of Bivalent; this \
                 release reads versions 1 and 2"
            ),
            _ => "version takes the number 1 or 2, without quotes; write version = 2".to_owned(),
        };
        Err(Problem::at(text, version.span().start, message))
    }
}
