//! Reads input files, and decodes them to text.

use crate::terminal::print_stderr;
use crate::text::size;
use anyhow::{Context, Result, bail};
use std::fs::File;
use std::io::{self, Read};

/// Maximum size of an input file, in bytes.
pub const FILE_MAX: u64 = 256 << 20;

/// Returns the name of an input in messages.
pub fn name_of(file: &str) -> &str {
    if file == "-" { "standard input" } else { file }
}

/// Reads a text file, or standard input if `file` is `-`. Error messages call the input `name`.
///
/// # Errors
/// The input is unreadable or too large, or it is not text.
pub fn read_input(file: &str, name: &str) -> Result<String> {
    read_at_most(file, name, FILE_MAX)
}

/// Does the same as [`read_input`], but stops reading once the input exceeds `limit` bytes.
///
/// # Errors
/// The input is unreadable or too large, or it is not text.
pub fn read_at_most(file: &str, name: &str, limit: u64) -> Result<String> {
    let source: Box<dyn Read> = if file == "-" {
        Box::new(io::stdin().lock())
    } else {
        Box::new(File::open(file).with_context(|| name.to_owned())?)
    };
    let mut bytes = Vec::new();
    source.take(limit + 1).read_to_end(&mut bytes).with_context(|| name.to_owned())?;
    if bytes.len() as u64 > limit {
        bail!("{name}: the input exceeds the limit of {}", size(limit));
    }
    decode_input(bytes, name)
}

/// Decodes the contents of the file `name`. An assumed encoding is reported on standard error.
///
/// # Errors
/// The contents are not text.
pub fn decode_input(bytes: Vec<u8>, name: &str) -> Result<String> {
    let input::Decoded { text, note } = input::decode(bytes).with_context(|| name.to_owned())?;
    if let Some(note) = note {
        print_stderr(&format!("note: {name}: {note}\n"));
    }
    Ok(text)
}
