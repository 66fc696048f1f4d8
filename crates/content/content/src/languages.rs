//! Holds the catalogues in `content/translations/`, which are embedded at build time.
//!
//! A *domain* is one PO file of a language, such as `figures` or `cap`. Each key is in one domain.

use po_files::tag::is_same_written_language;
use po_files::{Message, Translation};
use std::collections::BTreeMap;
use std::sync::{LazyLock, Mutex, PoisonError};

/// A language other than English that the site is translated into.
#[derive(Clone, Copy)]
pub struct Language {
    /// The BCP 47 tag, which is also the name of the language's folder.
    pub tag: &'static str,
    /// The language's own name for itself, from `name.txt` in its folder.
    pub name: &'static str,
    /// The name and the PO file of each domain.
    files: &'static [(&'static str, &'static [u8])],
}

/// The built-in languages, in the order of their tags.
pub const LANGUAGES: &[Language] = include!(concat!(env!("OUT_DIR"), "/languages.rs"));

/// Returns the built-in language with this tag, or else the one with the same language and script.
#[must_use]
pub fn find(tag: &str) -> Option<&'static Language> {
    let exact = LANGUAGES.iter().find(|language| language.tag.eq_ignore_ascii_case(tag));
    exact.or_else(|| LANGUAGES.iter().find(|language| is_same_written_language(language.tag, tag)))
}

impl Language {
    /// Returns the translations of one domain. A domain without a file has none.
    ///
    /// # Panics
    /// The file has a mistake, which `bivalent messages check` also reports.
    #[must_use]
    pub fn domain(&self, name: &str) -> Translation {
        self.read(|domain| domain == name)
    }

    /// Returns the translations of all domains.
    ///
    /// # Panics
    /// A file has a mistake, which `bivalent messages check` also reports.
    #[must_use]
    pub fn whole(&self) -> Translation {
        // A book asks again for each of its pages, and a copy costs far less than parsing the files.
        static PARSED: Mutex<BTreeMap<&str, Translation>> = Mutex::new(BTreeMap::new());
        let mut parsed = PARSED.lock().unwrap_or_else(PoisonError::into_inner);
        parsed.entry(self.tag).or_insert_with(|| self.read(|_| true)).clone()
    }

    fn read(&self, is_wanted: impl Fn(&str) -> bool) -> Translation {
        let folder = format!("content/translations/{}", self.tag);
        let mut all =
            Translation::empty(self.tag).unwrap_or_else(|it| panic!("{folder}: {}", it.message));
        for (domain, bytes) in self.files.iter().filter(|file| is_wanted(file.0)) {
            let translation = Translation::parse(&String::from_utf8_lossy(bytes));
            all.extend(translation.unwrap_or_else(|error| panic!("{folder}/{domain}.po:{error}")));
        }
        all
    }
}

/// Returns each message of the scripts in `web/js/` once, with the files that contain it.
#[must_use]
pub fn script_messages() -> &'static [Message] {
    // A test generates this list. If the build read the scripts, each edit of a script would
    // recompile the site generator and the command.
    const USES: &[(&str, &str)] = include!("../script-messages.in");
    static MESSAGES: LazyLock<Vec<Message>> = LazyLock::new(|| {
        let mut files: BTreeMap<&str, Vec<String>> = BTreeMap::new();
        for (file, key) in USES {
            files.entry(key).or_default().push((*file).to_owned());
        }
        let message = |(key, references): (&str, _)| Message { key: key.to_owned(), references };
        files.into_iter().map(message).collect()
    });
    &MESSAGES
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_built_in_file_is_valid() {
        assert_eq!(find("zh-hans").map(|language| language.name), Some("简体中文"));
        for language in LANGUAGES {
            assert_eq!(language.whole().language, language.tag);
        }
    }

    #[test]
    fn the_messages_of_the_scripts_are_embedded() {
        let message = script_messages().iter().find(|message| message.key == "Play");
        let references = &message.expect("a button").references;
        assert!(!references.is_empty() && references.iter().all(|it| it.starts_with("web/js/")));
    }

    #[test]
    fn a_tag_finds_the_language_with_its_script() {
        let is_simplified = |tag| find(tag).is_some_and(|language| language.tag == "zh-Hans");
        for tag in ["zh", "zh-CN", "ZH-sg", "zh_CN.UTF-8", "zh-Hans-CN", "zh-Hans-TW", "zh-x-a"] {
            assert!(is_simplified(tag), "{tag}");
        }
        for tag in ["zh-TW", "zh-HK", "zh-Hant", "zh-Hant-CN", "zh-Latn", "und-CN", "en-CN", ""] {
            assert!(!is_simplified(tag), "{tag}");
        }
    }
}
