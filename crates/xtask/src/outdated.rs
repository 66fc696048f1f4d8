//! Decides whether a check rewrites the generated file that it compares.

use std::env;

/// The treatment of a generated file that is out of date.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Outdated {
    Fail,
    Rewrite,
}

impl Outdated {
    /// Returns the treatment that the variable `UPDATE` asks for.
    pub(crate) fn from_environment() -> Self {
        if env::var_os("UPDATE").is_some() { Self::Rewrite } else { Self::Fail }
    }
}
