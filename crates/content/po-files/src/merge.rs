//! Merges the present messages into a language's PO files, as gettext's `msgmerge` does.

use crate::po::{Entry, File, PoError};
use crate::{former_keys, usage};
use std::collections::{BTreeMap, BTreeSet};

/// The percentage of their words that two texts must share, for one to be a rewording of the other.
const REWORDING_PERCENT: usize = 60;

/// A text that can be translated.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    /// The key.
    pub key: String,
    /// The paths of the files that contain the text.
    pub references: Vec<String>,
}

/// One PO file of a language.
#[derive(Clone, Copy)]
pub struct Domain<'a> {
    /// The messages that belong in the file.
    pub messages: &'a [Message],
    /// The text of the file, if it exists.
    pub existing: Option<&'a str>,
}

/// Returns a PO file with these messages, and with the translations, comments and flags of an
/// `existing` file. A reworded text gets its old translation, marked as fuzzy unless the old text is
/// one of its [`former_keys`]. The translations of removed texts remain as obsolete entries.
///
/// # Errors
/// The tag is malformed, or the existing file is malformed or is in another language.
pub fn write_po(
    language: &str,
    messages: &[Message],
    existing: Option<&str>,
) -> Result<String, PoError> {
    let files = merge(language, &[Domain { messages, existing }]).map_err(|(_, error)| error)?;
    Ok(files.iter().map(File::to_string).collect())
}

/// Does the work of [`write_po`] for Bivalent's own files. A translation follows its message to
/// another file. The files have no references and keep their order, so moving code changes none.
///
/// # Errors
/// Returns the index of the domain, with the error of [`write_po`].
pub fn write_domains(
    language: &str,
    domains: &[Domain<'_>],
) -> Result<Vec<String>, (usize, PoError)> {
    let mut files = merge(language, domains)?;
    for (index, (file, domain)) in files.iter_mut().zip(domains).enumerate() {
        let earlier = open(language, domain.existing).map_err(|error| (index, error))?;
        keep_order(&mut file.entries, &earlier.entries);
        file.entries.iter_mut().for_each(usage::replace_references);
    }
    Ok(files.iter().map(File::to_string).collect())
}

/// Restores the order of the `earlier` entries. A new entry follows its predecessor in the sources,
/// and the obsolete entries come last.
fn keep_order(entries: &mut Vec<Entry>, earlier: &[Entry]) {
    let earlier = earlier.iter().filter(|entry| !entry.is_obsolete);
    let positions: BTreeMap<_, _> = earlier.map(|entry| &entry.key).zip(1..).collect();
    let mut position = 0;
    let ranked = entries.drain(..).map(|entry| {
        position = positions.get(&entry.key).copied().unwrap_or(position);
        ((entry.is_obsolete, if entry.is_obsolete { 0 } else { position }), entry)
    });
    let mut ranked: Vec<_> = ranked.collect();
    ranked.sort_by_key(|(rank, _)| *rank);
    entries.extend(ranked.into_iter().map(|(_, entry)| entry));
}

fn merge(language: &str, domains: &[Domain<'_>]) -> Result<Vec<File>, (usize, PoError)> {
    let mut files = Vec::new();
    let mut old: BTreeMap<String, (usize, Entry)> = BTreeMap::new();
    for (index, domain) in domains.iter().enumerate() {
        let mut file = open(language, domain.existing).map_err(|error| (index, error))?;
        let rank = |entry: &Entry| (entry.status().is_some(), !entry.is_obsolete);
        for entry in file.entries.drain(..) {
            if old.get(&entry.key).is_none_or(|(_, other)| rank(other) < rank(&entry)) {
                old.insert(entry.key.clone(), (index, entry));
            }
        }
        files.push(file);
    }
    let present: BTreeSet<_> =
        domains.iter().flat_map(|it| it.messages).map(|it| &it.key).collect();
    let is_removed = |entry: &Entry| entry.status().is_some() && !present.contains(&entry.key);
    let removed: Vec<_> = old.values().filter(|(_, entry)| is_removed(entry)).collect();
    let candidates: Vec<_> = removed.iter().map(|(_, entry)| (words(&entry.key), entry)).collect();
    let mut reused = BTreeSet::new();
    for (file, domain) in files.iter_mut().zip(domains) {
        for Message { key, references } in without_repeats(domain.messages) {
            let mut entry = old.get(&key).map_or_default(|(_, entry)| entry.clone());
            let mut former = former_keys(&key).filter_map(|former| old.get(former));
            if entry.status().is_none()
                && let Some((_, original)) = former.find(|(_, it)| it.status().is_some())
            {
                reused.insert(&original.key);
                entry = original.clone();
            } else if !old.contains_key(&key)
                && let Some(original) = most_similar(&key, &candidates)
            {
                reused.insert(&original.key);
                entry = original.clone();
                entry.reword(&key);
            }
            let forms = if key.contains('\0') { file.plurals.count() } else { 1 };
            entry.forms.resize(forms, String::new());
            file.entries.push(Entry { key, references, is_obsolete: false, ..entry });
        }
    }
    for (index, entry) in removed.into_iter().filter(|(_, entry)| !reused.contains(&entry.key)) {
        let obsolete = Entry { references: Vec::new(), is_obsolete: true, ..entry.clone() };
        files[*index].entries.push(obsolete);
    }
    Ok(files)
}

/// Reads or creates a file. An editor may have added a region to its language, as in `de_DE`.
fn open(language: &str, existing: Option<&str>) -> Result<File, PoError> {
    let new = File::new(language)?;
    let Some(text) = existing.filter(|text| !text.trim().is_empty()) else { return Ok(new) };
    let file = File::read(text)?;
    let (found, expected) = (&file.plurals.language, &new.plurals.language);
    if found.split('-').next() != expected.split('-').next() {
        let message = format!("the file's language is {found}, and not {expected}");
        return Err(PoError::new(file.header.line, message));
    }
    Ok(file)
}

/// Returns each key once, with all its references. The empty key belongs to the header.
fn without_repeats(messages: &[Message]) -> Vec<Message> {
    let (mut distinct, mut positions) = (Vec::new(), BTreeMap::new());
    for Message { key, references } in messages.iter().filter(|it| !it.key.is_empty()) {
        let position = *positions.entry(key).or_insert(distinct.len());
        if position == distinct.len() {
            distinct.push(Message { key: key.clone(), references: Vec::new() });
        }
        for reference in references {
            if !distinct[position].references.contains(reference) {
                distinct[position].references.push(reference.clone());
            }
        }
    }
    distinct
}

fn words(key: &str) -> BTreeSet<String> {
    let words = key.split(|char: char| !char.is_alphanumeric()).filter(|word| !word.is_empty());
    words.map(str::to_lowercase).collect()
}

/// Returns the entry whose English text `key` most probably rewords.
fn most_similar<'a>(key: &str, candidates: &[(BTreeSet<String>, &'a Entry)]) -> Option<&'a Entry> {
    let own = words(key);
    let percent = |other| 200 * own.intersection(other).count() / (own.len() + other.len()).max(1);
    let alike = candidates.iter().filter(|it| it.1.key.contains('\0') == key.contains('\0'));
    let (best, entry) = alike.map(|it| (percent(&it.0), it.1)).max_by_key(|it| it.0)?;
    (best >= REWORDING_PERCENT).then_some(entry)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Status, Translation, statuses};

    fn messages(keys: &[&str]) -> Vec<Message> {
        let message =
            |key: &&str| Message { key: (*key).to_owned(), references: vec!["a.rs".to_owned()] };
        keys.iter().map(message).collect()
    }

    /// Returns a file in which each message is translated as `X`.
    fn translated(keys: &[&str]) -> String {
        let po = write_po("de", &messages(keys), None).expect("a file");
        po.replace(" \"\"\n\n", " \"X\"\n\n").replace("] \"\"", "] \"X\"")
    }

    #[test]
    fn an_update_keeps_translations_and_marks_reworded_and_removed_texts() {
        let old = translated(&["Kept", "The leader sends a heartbeat.", "Removed", "Blank"]);
        let old = old.replace("msgid \"Kept\"", "# A note\n#, no-wrap\nmsgid \"Kept\"");
        let present = messages(&["Kept", "The leader sends one heartbeat.", "New", "Kept"]);
        let new = write_po("de", &present, Some(&old)).expect("a file");
        let expected = [
            ("Kept", Status::Translated),
            ("The leader sends one heartbeat.", Status::Fuzzy),
            ("Removed", Status::Obsolete),
        ];
        assert_eq!(statuses(&new), Ok(expected.map(|(key, it)| (key.to_owned(), it)).into()));
        assert!(new.contains("# A note\n#: a.rs\n#, no-wrap\nmsgid \"Kept\""), "{new}");
        assert!(new.contains("#| msgid \"The leader sends a heartbeat.\""), "{new}");
        assert_eq!(write_po("de", &present, Some(&new)).as_ref(), Ok(&new));
        let restored = write_po("de", &messages(&["Removed"]), Some(&new)).expect("a file");
        assert_eq!(statuses(&restored).expect("valid")["Removed"], Status::Translated);
        assert!(write_po("fr", &present, Some(&new)).is_err());
    }

    #[test]
    fn the_translation_of_a_former_wording_needs_no_review() {
        let old = translated(&["read {value}: stale", "Blank"]);
        let new = write_po("de", &messages(&["got {value}: stale"]), Some(&old)).expect("a file");
        let expected = [("got {value}: stale".to_owned(), Status::Translated)];
        assert_eq!(statuses(&new), Ok(expected.into()));
    }

    #[test]
    fn a_translation_follows_its_message_to_another_file() {
        let (old, moved) = (translated(&["Moved", "Blank"]), messages(&["Moved"]));
        let from = Domain { messages: &[], existing: Some(&old) };
        let files = write_domains("de", &[from, Domain { messages: &moved, existing: None }]);
        let counts =
            files.expect("files").into_iter().map(|it| statuses(&it).expect("valid").len());
        assert_eq!(counts.collect::<Vec<_>>(), [0, 1]);
    }

    #[test]
    fn moving_code_changes_no_file_of_a_domain() {
        let write = |messages: &[Message], existing| {
            write_domains("de", &[Domain { messages, existing }]).expect("a file").concat()
        };
        let before = write(&messages(&["First", "Second", "Third"]), None);
        let mut moved = messages(&["Third", "First", "Second"]);
        moved[0].references = vec!["b.rs".to_owned()];
        assert_eq!(write(&moved, Some(&before)), before);

        let references = vec!["content/chapter/a.md".to_owned()];
        moved.insert(2, Message { key: "New".to_owned(), references });
        let inserted = "#, page-only, chapter\nmsgid \"New\"\nmsgstr \"\"\n\nmsgid \"Second";
        assert_eq!(write(&moved, Some(&before)), before.replace("msgid \"Second", inserted));
    }

    #[test]
    fn every_key_survives_and_gettext_sees_no_duplicates() {
        let keys = ["a \"b\" \\\n\tc", "noun\u{4}run", "run", "run\0many runs", "run\0runs"];
        let po = translated(&keys);
        assert!(Translation::parse(&po).expect("valid").messages.keys().eq(keys));
        let library = polib::po_file::parse_from_reader(po.as_bytes()).expect("valid");
        let ids = library.messages().map(|message| (message.msgctxt(), message.msgid()));
        assert_eq!(ids.collect::<BTreeSet<_>>().len(), keys.len());
    }
}
