//! The reasons why a product has no answers.

use serde::Serialize;
use std::fmt;

/// An invalid choice, or a scenario that cannot give an answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "DatabaseError"))]
pub struct Error {
    /// The kind of problem.
    pub kind: ErrorKind,
    /// The problem, in whole sentences.
    pub message: String,
    /// The valid products, settings or values. For a refusal, the smallest changes that end it, as
    /// `name=value` with spaces between several settings.
    pub valid: Vec<String>,
}

/// The kind of an [`Error`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "DatabaseErrorKind"))]
pub enum ErrorKind {
    /// No product has this name.
    Product,
    /// The product has no such setting.
    Setting,
    /// The setting has no such value.
    Value,
    /// A pasted text is too long, has no settings, or belongs to another product.
    Input,
    /// The product refuses this combination of settings.
    Refused,
    /// A scenario is missing, does not compile or does not test its question.
    Scenario,
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message)
    }
}

impl std::error::Error for Error {}
