//! Writes untrusted text to a terminal, without its control characters.

use crate::progress;
use std::io::{self, Write};

/// Writes to standard error and ignores write errors. Control characters are replaced, because
/// messages may quote untrusted links and histories.
pub fn print_stderr(message: &str) {
    // A failure to write to standard error cannot be reported anywhere.
    _ = progress::without_line(|| Sanitized(io::stderr().lock()).write_all(message.as_bytes()));
}

/// A writer that replaces control characters, except tabs and line endings, with U+FFFD.
pub struct Sanitized<W>(pub W);

impl<W: Write> Write for Sanitized<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        // The only control characters outside ASCII are U+0080 to U+009F, which start with the
        // byte 0xC2 in UTF-8.
        let may_be_control = |byte: &u8| match byte {
            b'\n' | b'\r' | b'\t' => false,
            _ => byte.is_ascii_control() || *byte == 0xc2,
        };
        if bytes.iter().any(may_be_control) {
            let is_control = |char: char| char.is_control() && !['\n', '\r', '\t'].contains(&char);
            let text = String::from_utf8_lossy(bytes).replace(is_control, "\u{fffd}");
            self.0.write_all(text.as_bytes())?;
        } else {
            self.0.write_all(bytes)?;
        }
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.0.flush()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn control_characters_do_not_reach_a_terminal() {
        let mut out = Sanitized(Vec::new());
        writeln!(out, "a\u{1b}[2J\tb\u{9b}c\u{7f}\u{b7}\u{e9}").expect("written");
        assert_eq!(
            String::from_utf8(out.0).expect("text"),
            "a\u{fffd}[2J\tb\u{fffd}c\u{fffd}\u{b7}\u{e9}\n"
        );
    }
}
