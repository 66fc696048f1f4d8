//! Detects the encoding of a file, and decodes it.
//!
//! The checks run in this order: the signatures of binary formats, the *wide* encodings (UTF-16 and
//! UTF-32), too many control characters, and UTF-8. Any other file is UTF-8 with a few stray bytes,
//! or else Windows-1252.

use crate::text::normalize;
use i18n::{tr, translate};
use std::borrow::Cow;
use std::fmt;

/// The text of a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decoded {
    /// The text, without a byte order mark. Every line end is `\n`.
    pub text: String,
    /// A sentence that reports the assumed encoding, if the file did not determine it.
    pub note: Option<String>,
}

/// The reason why a file cannot be read as text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DecodeError {
    /// The file has a known binary format.
    Format {
        /// The format, with its article: "a gzip archive". It is the key of a message.
        name: &'static str,
        /// Advice on converting the file to text, which is also the key of a message.
        advice: &'static str,
    },
    /// The file has an unknown binary format.
    Binary,
    /// The file is UTF-16 or UTF-32, but a character is invalid or incomplete.
    Damaged {
        /// The line of that character, counted from 1.
        line: usize,
    },
}

impl fmt::Display for DecodeError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Format { name, advice } => {
                let problem = tr!("this is {format}, not text", format = translate(name));
                write!(f, "{problem}; {}", translate(advice))
            }
            Self::Binary => f.write_str(tr!("this is a binary file, not text")),
            Self::Damaged { line } => f.write_str(&tr!(
                "line {line} has an invalid or incomplete UTF-16 or UTF-32 character"
            )),
        }
    }
}

impl std::error::Error for DecodeError {}

const SAVE_AS_CSV: &str = tr!(const "save the table as CSV");
const UNPACK: &str = tr!(const "decompress it first");
const USE_EDN: &str = tr!(const "use the history.edn of the same test");
const COPY_TEXT: &str = tr!(const "copy the data into a text file");

/// The first bytes of binary formats, with each format's name and advice.
const SIGNATURES: [(&[u8], &str, &str); 11] = [
    (
        b"PK\x03\x04",
        tr!(const "an xlsx or ods spreadsheet or a zip archive"),
        tr!(const "save it as CSV, or unpack it"),
    ),
    (b"\xd0\xcf\x11\xe0", tr!(const "an xls spreadsheet"), SAVE_AS_CSV),
    (b"\x1f\x8b", tr!(const "a gzip archive"), UNPACK),
    (b"\x28\xb5\x2f\xfd", tr!(const "a zstd archive"), UNPACK),
    (b"\xfd7zXZ\0", tr!(const "an xz archive"), UNPACK),
    (b"BZh91AY", tr!(const "a bzip2 archive"), UNPACK),
    (b"JEPSEN\0", tr!(const "a Jepsen store file (Fressian)"), USE_EDN),
    (b"PAR1\x15", tr!(const "a Parquet file"), SAVE_AS_CSV),
    (b"SQLite format 3\0", tr!(const "an SQLite database"), SAVE_AS_CSV),
    (b"%PDF-", tr!(const "a PDF document"), COPY_TEXT),
    (b"\x89PNG", tr!(const "a PNG image"), COPY_TEXT),
];

/// The number of leading bytes that decide whether a file is text, and in which encoding.
const SAMPLE_BYTES: usize = 4096;

const UTF8_BYTE_ORDER_MARK: &[u8] = b"\xef\xbb\xbf";

/// The first of the 256 private-use characters that replace stray bytes.
const PLACEHOLDER_BASE: u32 = 0xf700;

/// The characters of the bytes 0x80 to 0x9F in Windows-1252. Unassigned bytes keep their value.
const WINDOWS_1252: &str = "€\u{81}‚ƒ„…†‡ˆ‰Š‹Œ\u{8d}Ž\u{8f}\u{90}‘’“”•–—˜™š›œ\u{9d}žŸ";

/// Decodes a file in UTF-8, UTF-16, UTF-32 or a Windows code page. Different bytes give different
/// text, so two values never become equal. Valid UTF-8 with plain line ends is not copied.
///
/// # Errors
/// The file is binary, or it is damaged UTF-16 or UTF-32.
pub fn decode(mut bytes: Vec<u8>) -> Result<Decoded, DecodeError> {
    if let Some(&(_, name, advice)) = SIGNATURES.iter().find(|(magic, ..)| bytes.starts_with(magic))
    {
        return Err(DecodeError::Format { name, advice });
    }
    let (text, note) = if let Some(encoding) = wide_encoding(&bytes) {
        let text = decode_wide(&bytes, encoding)?;
        reject_binary(text.as_bytes())?;
        (text, None)
    } else {
        reject_binary(&bytes)?;
        if bytes.starts_with(UTF8_BYTE_ORDER_MARK) {
            bytes.drain(..UTF8_BYTE_ORDER_MARK.len());
        }
        match String::from_utf8(bytes) {
            Ok(text) => (text, None),
            Err(error) => {
                let line = line_at_end(&error.as_bytes()[..error.utf8_error().valid_up_to()]);
                let (text, note) = decode_legacy(error.as_bytes(), line);
                (text, Some(note))
            }
        }
    };
    // A borrowed result may still be trimmed, so only its length shows that nothing has changed.
    let changed = match normalize(&text) {
        Cow::Borrowed(same) if same.len() == text.len() => None,
        changed => Some(changed.into_owned()),
    };
    Ok(Decoded { text: changed.unwrap_or(text), note })
}

/// Returns the number of the line in which `bytes` ends.
fn line_at_end(bytes: &[u8]) -> usize {
    let count = |end: u8| bytes.iter().filter(|&&byte| byte == end).count();
    1 + if bytes.contains(&b'\n') { count(b'\n') } else { count(b'\r') }
}

/// A variant of UTF-16 or UTF-32.
#[derive(Clone, Copy)]
struct WideEncoding {
    /// The number of bytes in a code unit.
    width: usize,
    big_endian: bool,
}

/// Detects UTF-16 and UTF-32.
fn wide_encoding(bytes: &[u8]) -> Option<WideEncoding> {
    match bytes {
        [0xff, 0xfe, 0, 0, ..] => return Some(WideEncoding { width: 4, big_endian: false }),
        [0, 0, 0xfe, 0xff, ..] => return Some(WideEncoding { width: 4, big_endian: true }),
        [0xff, 0xfe, ..] => return Some(WideEncoding { width: 2, big_endian: false }),
        [0xfe, 0xff, ..] => return Some(WideEncoding { width: 2, big_endian: true }),
        _ => {}
    }
    // Without a byte order mark, UTF-16 is recognized by its digits and separators, whose high byte
    // is zero. The zeros in one position must outnumber those in the other by a third of the units.
    let units = || bytes.as_chunks::<2>().0.iter().take(SAMPLE_BYTES / 2);
    let zeros = |position: usize| units().filter(|unit| unit[position] == 0).count();
    let (first_zeros, second_zeros) = (zeros(0), zeros(1));
    let is_utf16 = 3 * first_zeros.abs_diff(second_zeros) > units().count();
    is_utf16.then_some(WideEncoding { width: 2, big_endian: first_zeros > second_zeros })
}

fn decode_wide(bytes: &[u8], encoding: WideEncoding) -> Result<String, DecodeError> {
    let WideEncoding { width, big_endian } = encoding;
    let units = bytes.chunks_exact(width).map(|unit| {
        let append = |value: u32, byte: &u8| value << 8 | u32::from(*byte);
        if big_endian { unit.iter().fold(0, append) } else { unit.iter().rfold(0, append) }
    });
    let mut text = String::with_capacity(bytes.len() / width);
    // Decoding stops at the first invalid character, so `text` then ends in the damaged line.
    let mut push_if_valid = |c: Option<char>| c.map(|c| text.push(c)).is_some();
    let valid = if width == 2 {
        char::decode_utf16(units.map(|unit| unit as u16)).all(|c| push_if_valid(c.ok()))
    } else {
        units.map(char::from_u32).all(push_if_valid)
    };
    // A shell may have appended a one-byte line end.
    if valid && bytes.chunks_exact(width).remainder().iter().all(u8::is_ascii_whitespace) {
        Ok(text)
    } else {
        Err(DecodeError::Damaged { line: line_at_end(text.as_bytes()) })
    }
}

/// Rejects bytes that begin with too many control characters. A log may contain a few.
fn reject_binary(bytes: &[u8]) -> Result<(), DecodeError> {
    let sample = &bytes[..bytes.len().min(SAMPLE_BYTES)];
    // Text may contain the codes 7 to 13 (bell to carriage return), 26 (Ctrl-Z) and 27 (escape).
    let controls = sample.iter().filter(|byte| matches!(byte, 0..=6 | 14..=25 | 28..=31)).count();
    // An error without a length only means that the sample ends inside a character.
    let is_utf8 = str::from_utf8(sample).map_or_else(|error| error.error_len().is_none(), |_| true);
    let min_bytes_per_control = if is_utf8 { 4 } else { 50 };
    if controls * min_bytes_per_control <= sample.len() {
        Ok(())
    } else if !is_utf8 && matches!(sample[0], 0xc0 | 0xe3..=0xef) {
        // These are Fressian's codes for a map, a list and a structure.
        Err(DecodeError::Format {
            name: tr!(const "a binary file (probably Fressian)"),
            advice: USE_EDN,
        })
    } else {
        Err(DecodeError::Binary)
    }
}

/// Decodes bytes that are not valid UTF-8 from `line` on. Returns the text and a note on the
/// assumption. The file counts as damaged UTF-8 if it has at least as many valid non-ASCII
/// characters as invalid bytes.
fn decode_legacy(bytes: &[u8], line: usize) -> (String, String) {
    let (mut valid, mut invalid) = (0_usize, 0_usize);
    for chunk in bytes.utf8_chunks() {
        valid += chunk.valid().chars().filter(|c| !c.is_ascii()).count();
        invalid += chunk.invalid().len();
    }
    if valid >= invalid {
        // Private-use characters keep the stray bytes distinct from the valid letters.
        let stray = |byte: &u8| char::from_u32(PLACEHOLDER_BASE + u32::from(*byte));
        let mut text = String::with_capacity(bytes.len());
        for chunk in bytes.utf8_chunks() {
            text.push_str(chunk.valid());
            text.extend(chunk.invalid().iter().filter_map(stray));
        }
        let note = tr!(
            "Line {line} is not valid UTF-8, so each invalid byte was replaced with a placeholder."
        );
        return (text, note);
    }
    let decode_byte = |&byte: &u8| {
        let special =
            byte.checked_sub(0x80).and_then(|index| WINDOWS_1252.chars().nth(index.into()));
        special.unwrap_or(char::from(byte))
    };
    let note = tr!("Line {line} is not valid UTF-8, so the file was read as Windows-1252.");
    (bytes.iter().map(decode_byte).collect(), note)
}
