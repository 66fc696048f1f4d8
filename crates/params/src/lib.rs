//! Parameters, declared once: their controls, links, flags, reference table and tests follow.
//!
//! It knows no diagram and no protocol, and never fails on input: it clamps and says so.
//! Reading order: [`Spec`] is what is known of one parameter, [`params!`] declares them, also in
//! groups that several structs share, [`With`] puts texts beside them, [`Link`] carries their values. All numbers are integers, and
//! none is above [`LARGEST`].

mod declare;
mod group;
mod link;
#[cfg(not(target_arch = "wasm32"))]
mod reference;
mod spec;
mod text;
mod values;
mod with;

pub use declare::Declared;
#[doc(hidden)]
pub use group::{grouped, join, place, places, shown};
pub use link::{LENGTH, Link, PAIRS, ShortHash};
#[cfg(not(target_arch = "wasm32"))]
pub use reference::reference;
pub use spec::{
    Kind, LARGEST, Opt, Scale, Spec, check, check_options, ms, percent, rate, secs, us,
};
pub use text::duration_in_seconds;
pub use values::{find, from_pairs, to_pairs};
pub use with::{Text, Texts, With};

use serde::Serialize;

/// Whether what parameters mean is kept: everywhere but in the modules of live figures.
pub(crate) const HELP: bool = cfg!(any(feature = "help", not(target_arch = "wasm32")));

/// What a doc comment says, where that is kept.
#[doc(hidden)]
#[must_use]
pub const fn help(doc: &'static str) -> &'static str {
    if HELP { doc.trim_ascii() } else { "" }
}

/// Something in a link or a control that could not be taken as it stood.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Issue {
    /// The key it is about.
    pub key: String,
    /// What was asked, and what was done instead: a sentence for the reader.
    pub message: String,
}
