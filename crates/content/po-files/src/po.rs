//! The entries of a PO file.
//!
//! The library `polib` cannot read these files: it reports no line numbers, panics on malformed
//! lines, and drops obsolete entries.

mod read;
mod write;

use crate::plurals::Plurals;
use std::collections::BTreeMap;

/// A mistake in a PO file. It is displayed as `LINE: MESSAGE`, to follow a file name and a colon.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{line}: {message}")]
pub struct PoError {
    /// The line number, starting at 1.
    pub line: usize,
    /// The description of the mistake.
    pub message: String,
}

impl PoError {
    pub(crate) fn new(line: usize, message: impl Into<String>) -> Self {
        Self { line, message: message.into() }
    }
}

/// The state of a translation in a PO file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    /// The translation is in use.
    Translated,
    /// The translation awaits a translator's review, and is not used.
    Fuzzy,
    /// The English text no longer existed when the file was updated.
    Obsolete,
}

/// Returns the status of each key that has a translation.
///
/// # Errors
/// The file is malformed.
pub fn statuses(po: &str) -> Result<BTreeMap<String, Status>, PoError> {
    let entries = File::read(po)?.entries.into_iter();
    Ok(entries.filter_map(|entry| entry.status().map(|status| (entry.key, status))).collect())
}

/// One message with its translation.
#[derive(Clone, Default)]
pub struct Entry {
    pub key: String,
    /// The translation in each plural form. A missing translation is an empty string.
    pub forms: Vec<String>,
    /// The line of the first `msgstr`.
    pub line: usize,
    /// The whole lines of the comments, other than references, flags and `previous`.
    pub comments: Vec<String>,
    pub references: Vec<String>,
    pub flags: Vec<String>,
    /// The lines that quote the English text of a fuzzy translation, without their `#|`.
    pub previous: Vec<String>,
    pub is_obsolete: bool,
}

impl Entry {
    /// Returns the status, or `None` if no form is translated.
    pub fn status(&self) -> Option<Status> {
        let blanks = self.forms.iter().filter(|form| form.trim().is_empty()).count();
        if blanks == self.forms.len() {
            None
        } else if self.is_obsolete {
            Some(Status::Obsolete)
        } else if blanks > 0 || self.flags.iter().any(|flag| flag == "fuzzy") {
            Some(Status::Fuzzy)
        } else {
            Some(Status::Translated)
        }
    }

    /// Makes this entry a fuzzy translation of another key.
    pub fn reword(&mut self, key: &str) {
        if !self.flags.iter().any(|flag| flag == "fuzzy") {
            self.flags.insert(0, "fuzzy".to_owned());
            self.previous = write::key_lines(&self.key, false);
        }
        key.clone_into(&mut self.key);
    }
}

/// A whole PO file.
pub struct File {
    /// The entry with the empty key, whose translation has a `Name: value` on each line.
    pub header: Entry,
    pub plurals: Plurals,
    pub entries: Vec<Entry>,
}

impl File {
    /// Creates a file without entries.
    pub fn new(language: &str) -> Result<Self, PoError> {
        let plurals = Plurals::of(language).map_err(|message| PoError::new(1, message))?;
        let fields = format!(
            "Project-Id-Version: Bivalent\nPO-Revision-Date: \nLast-Translator: \nLanguage-Team: \n\
             Language: {}\nMIME-Version: 1.0\nContent-Type: text/plain; charset=UTF-8\n\
             Content-Transfer-Encoding: 8bit\nPlural-Forms: {}\n",
            plurals.language.replace('-', "_"),
            plurals.header()
        );
        let header = Entry { forms: vec![fields], line: 1, ..Entry::default() };
        Ok(Self { header, plurals, entries: Vec::new() })
    }

    /// Parses a file, and checks its header and the number of forms of each entry.
    pub fn read(text: &str) -> Result<Self, PoError> {
        let mut entries = read::entries(text)?;
        if entries.first().is_none_or(|first| !first.key.is_empty()) {
            let message = "the file must begin with a header: an empty msgid whose msgstr has a \
                           line such as \"Language: de\\n\"";
            return Err(PoError::new(1, message));
        }
        let header = entries.remove(0);
        let plurals = check_header(&header, text)?;
        let mut lines = BTreeMap::from([("", header.line)]);
        for entry in entries.iter().filter(|entry| !entry.is_obsolete) {
            if let Some(line) = lines.insert(&entry.key, entry.line) {
                let message = format!("line {line} already translates this message");
                return Err(PoError::new(entry.line, message));
            }
            let (found, expected) = (entry.forms.len(), plurals.count());
            if entry.key.contains('\0') && entry.status().is_some() && found != expected {
                let source =
                    if plurals.formula.is_some() { "the header" } else { &plurals.language };
                let message =
                    format!("the number of plural forms is {found}, but {source} has {expected}");
                return Err(PoError::new(entry.line, message));
            }
        }
        Ok(Self { header, plurals, entries })
    }
}

/// Checks the encoding that a header declares, and returns its language and its plural forms.
fn check_header(header: &Entry, text: &str) -> Result<Plurals, PoError> {
    let field = |name: &str| {
        let mut fields = header.forms[0].lines().filter_map(|line| line.split_once(':'));
        fields.find(|field| field.0.trim().eq_ignore_ascii_case(name)).map(|field| field.1.trim())
    };
    let parameter = |name: &str, key: &str| {
        let mut pairs = field(name)?.split(';').filter_map(|pair| pair.split_once('='));
        pairs.find(|pair| pair.0.trim() == key).map(|pair| pair.1.trim())
    };
    let error = |name: &str, message: String| {
        let start = format!("\"{name}:");
        let index = text.lines().position(|line| line.contains(&start));
        PoError::new(index.map_or(header.line, |index| index + 1), message)
    };
    // `CHARSET` and `INTEGER` are the blanks of gettext's templates.
    let is_utf8 = |name: &&str| ["UTF-8", "UTF8", "CHARSET"].contains(&&*name.to_uppercase());
    if let Some(name) = parameter("Content-Type", "charset").filter(|name| !is_utf8(name)) {
        let message = format!("the charset is {name:?}; save the file as UTF-8, and declare that");
        return Err(error("Content-Type", message));
    }
    let Some(tag) = field("Language").filter(|tag| !tag.is_empty()) else {
        let message = "the header must name the language, as in \"Language: de\\n\"";
        return Err(error("Language", message.to_owned()));
    };
    let plurals = Plurals::of(tag).map_err(|message| error("Language", message))?;
    let Some(count) = parameter("Plural-Forms", "nplurals").filter(|it| *it != "INTEGER") else {
        return Ok(plurals);
    };
    match plurals.with_formula(count, parameter("Plural-Forms", "plural").unwrap_or_default()) {
        // Version 0.4.0 accepted any formula with the default number of forms.
        Err(_) if count.parse() == Ok(plurals.count()) => Ok(plurals),
        declared => declared.map_err(|problem| {
            let example = plurals.header();
            error("Plural-Forms", format!("{problem}; a valid header is Plural-Forms: {example}"))
        }),
    }
}

/// Returns the text that is appended to the context of a plural message if its file has another
/// message with the same singular. gettext would consider the two to be duplicates.
fn plural_context(plural: &str) -> String {
    format!("(plural: {plural})")
}
