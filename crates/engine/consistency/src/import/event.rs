//! Detects the format of a history, and calls its parser.

use super::builder::Builder;
use super::progress::ProgressReporter;
use super::reader::Reader;
use super::{EventLog, LoadError, csv, keys, lines, maps};

/// The file format of a history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    /// The format is detected from the start of the text.
    Auto,
    /// Jepsen's operation maps, such as `{:type :invoke, :f :read, :value nil, :process 0}`, one
    /// after another or in a vector.
    JepsenEdn,
    /// Jepsen's log lines, such as `... jepsen.util: 0 :invoke :read nil`. Other lines are skipped.
    JepsenLog,
    /// The JSON format.
    Json,
    /// CSV with a header that names the columns.
    Csv,
}

/// Parses the events of a history. The text and the loaded history may use `bytes_max` of memory.
/// `key_field` is as in [`super::CheckOptions::key`].
pub(super) fn parse(
    text: &str,
    format: Format,
    key_field: Option<&str>,
    bytes_max: usize,
    progress: &mut ProgressReporter<'_>,
) -> Result<EventLog, LoadError> {
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    let mut builder = Builder::new(text.len(), key_field.unwrap_or("key"), bytes_max, progress);
    let format = if format == Format::Auto { detect(text) } else { format };
    match format {
        Format::Auto | Format::JepsenLog => lines::parse(text, &mut builder)?,
        Format::JepsenEdn | Format::Json => {
            maps::parse(text, format == Format::Json, &mut builder)?;
        }
        Format::Csv => csv::parse(text, &mut builder)?,
    }
    if key_field == Some("value") {
        keys::name_locks_by_value(&mut builder.log);
    }
    builder.finish()
}

/// Detects the format. Maps with string keys are JSON, other maps and tagged values are EDN, and a
/// text with a header is a table. Anything else is a log.
fn detect(text: &str) -> Format {
    let mut reader = Reader::edn(text);
    // The format's parser reports any error.
    let next = |reader: &mut Reader<'_>| {
        let byte = reader.skip().unwrap_or_else(|_| reader.byte());
        reader.offset += usize::from(byte.is_some());
        byte
    };
    let first = next(&mut reader);
    let in_list = matches!(first, Some(b'[' | b'('));
    match if in_list { next(&mut reader) } else { first } {
        Some(b'{') if next(&mut reader) == Some(b'"') => Format::Json,
        Some(b'{') => Format::JepsenEdn,
        Some(b'#' | b']' | b')') if in_list => Format::JepsenEdn,
        _ if csv::has_header(text) => Format::Csv,
        Some(b'#') => Format::JepsenEdn,
        _ => Format::JepsenLog,
    }
}

/// Parses a time, and rounds a fraction, as Python and pandas write it. A negative time becomes 0.
pub(super) fn whole_time(digits: &str) -> Option<u64> {
    let rounded = || digits.parse::<f64>().ok().filter(|time| time.abs() < i64::MAX as f64);
    digits.parse().ok().or_else(|| rounded().map(|time| (time + 0.5) as u64))
}
