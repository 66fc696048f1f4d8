//! Extracts messages, and reads, checks and compiles gettext catalogues.
//!
//! A *key* identifies a message, and has the form of gettext's compiled catalogues: the context and
//! U+0004, the English text, and U+0000 and the English plural. A *PO file* holds the translations
//! that a translator edits, and a [`Translation`] holds them in the form that programs use.
//!
//! This crate never reads a file, and never becomes part of the WebAssembly code.

pub mod chapter;
pub mod content;
pub mod east_asian;
pub mod extract;
mod former_wordings;
mod merge;
mod placeholders;
mod plurals;
mod po;
pub mod tag;
mod translation;
mod usage;

pub use former_wordings::{FORMER_WORDINGS, former_keys};
pub use merge::{Domain, Message, write_domains, write_po};
pub use po::{PoError, Status, statuses};
pub use translation::Translation;
