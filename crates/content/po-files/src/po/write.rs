//! Writes a PO file. Long lines are not wrapped, so that a search finds a whole sentence.

use super::{Entry, File, plural_context};
use std::collections::BTreeMap;
use std::fmt;

impl fmt::Display for File {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut uses = BTreeMap::new();
        for entry in &self.entries {
            *uses.entry(without_plural(&entry.key)).or_insert(0) += 1;
        }
        write_entry(out, &self.header, false)?;
        for entry in &self.entries {
            writeln!(out)?;
            write_entry(out, entry, uses[without_plural(&entry.key)] > 1)?;
        }
        Ok(())
    }
}

fn without_plural(key: &str) -> &str {
    key.split_once('\0').map_or(key, |(singular, _)| singular)
}

fn write_entry(out: &mut fmt::Formatter<'_>, entry: &Entry, shares_singular: bool) -> fmt::Result {
    let (prefix, previous_prefix) = if entry.is_obsolete { ("#~ ", "#~|") } else { ("", "#|") };
    entry.comments.iter().try_for_each(|comment| writeln!(out, "{comment}"))?;
    entry.references.iter().try_for_each(|reference| writeln!(out, "#: {reference}"))?;
    if !entry.flags.is_empty() {
        writeln!(out, "#, {}", entry.flags.join(", "))?;
    }
    entry.previous.iter().try_for_each(|line| writeln!(out, "{previous_prefix} {line}"))?;
    let mut lines = key_lines(&entry.key, shares_singular);
    for (index, form) in entry.forms.iter().enumerate() {
        let index = if entry.key.contains('\0') { format!("[{index}]") } else { String::new() };
        lines.extend(field(&format!("msgstr{index}"), form));
    }
    lines.iter().try_for_each(|line| writeln!(out, "{prefix}{line}"))
}

/// Returns the lines of a key's `msgctxt`, `msgid` and `msgid_plural`.
pub fn key_lines(key: &str, shares_singular: bool) -> Vec<String> {
    let (context, text) = key.split_once('\u{4}').unwrap_or(("", key));
    let plural = text.split_once('\0').map(|(_, plural)| plural);
    let suffix = plural.filter(|_| shares_singular).map_or_default(plural_context);
    let context = format!("{context}{suffix}");
    let mut lines = if context.is_empty() { Vec::new() } else { field("msgctxt", &context) };
    lines.extend(field("msgid", without_plural(text)));
    lines.extend(plural.into_iter().flat_map(|plural| field("msgid_plural", plural)));
    lines
}

/// Returns the lines of a keyword and its text. Each line of the text gets its own string.
fn field(keyword: &str, text: &str) -> Vec<String> {
    let quote = |text: &str| {
        let text = text.replace('\\', "\\\\").replace('"', "\\\"");
        format!("\"{}\"", text.replace('\n', "\\n").replace('\t', "\\t").replace('\r', "\\r"))
    };
    if !text.contains('\n') {
        return vec![format!("{keyword} {}", quote(text))];
    }
    [format!("{keyword} \"\"")].into_iter().chain(text.split_inclusive('\n').map(quote)).collect()
}
