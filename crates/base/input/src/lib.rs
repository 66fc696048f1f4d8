//! Reads text as users have it. Every file and paste box goes through this crate.
//!
//! [`decode`] turns the bytes of a file into text, and [`normalize`] prepares pasted text in the
//! same way. [`table`] splits the text into rows of cells, and [`number`] reads cells as numbers or
//! durations. [`samples`] reads latency samples.
//! [`quote`] makes a piece of the text safe to show in a message.

mod encoding;
pub mod number;
pub mod samples;
mod separator;
pub mod table;
mod text;

pub use encoding::{DecodeError, Decoded, decode};
pub use text::{escape, normalize, quote, words};
