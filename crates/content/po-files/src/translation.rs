//! Checks the translations of a PO file, and compiles them for programs and pages.

use crate::content::comments;
use crate::plurals::Plurals;
use crate::po::{Entry, File, PoError, Status};
use crate::usage::Usage;
use crate::{FORMER_WORDINGS, chapter, placeholders};
use i18n::{Catalogue, FIELD_SEPARATOR, RECORD_SEPARATOR};
use scene::metrics::{LINE_BREAK, mark_line_breaks};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The translations of one language. Pages fetch its JSON, and stories carry it.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub struct Translation {
    /// The language's BCP 47 tag.
    pub language: String,
    /// The index of the plural form of each count below [`i18n::PLURAL_COUNTS`], as a digit.
    pub plurals: String,
    /// The PO file's plural formula, unless it selects the language's default forms.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub formula: Option<String>,
    /// The translation of each key. U+0000 separates its plural forms.
    pub messages: BTreeMap<String, String>,
}

impl Translation {
    /// Reads a PO file, without its empty, fuzzy and obsolete entries. A text that a picture may
    /// wrap gets the marks of [`mark_line_breaks`].
    ///
    /// # Errors
    /// The file is malformed, or a translation has wrong placeholders or a control character.
    pub fn parse(po: &str) -> Result<Self, PoError> {
        let File { plurals, entries, .. } = File::read(po)?;
        let mut messages = BTreeMap::new();
        for mut entry in entries.into_iter().filter(|it| it.status() == Some(Status::Translated)) {
            check(&entry, &plurals).map_err(|message| PoError::new(entry.line, message))?;
            if !Usage::PageOnly.applies_to(&entry) {
                entry.forms = entry.forms.iter().map(|form| marked(form)).collect();
            }
            messages.insert(entry.key, entry.forms.join("\0"));
        }
        Ok(Self::new(plurals, messages))
    }

    fn new(plurals: Plurals, messages: BTreeMap<String, String>) -> Self {
        Self {
            plurals: plurals.digits(),
            formula: plurals.formula,
            language: plurals.language,
            messages,
        }
    }

    /// Creates a translation without messages. Its tag has the canonical spelling.
    ///
    /// # Errors
    /// The tag is malformed.
    pub fn empty(language: &str) -> Result<Self, PoError> {
        Ok(Self::new(File::new(language)?.plurals, BTreeMap::new()))
    }

    /// Adds the messages of `other`, which replace those with the same key. If `other` has plural
    /// messages, its formula applies from now on, and the present forms are reordered to suit it.
    pub fn extend(&mut self, other: Self) {
        let differs = (&self.plurals, &self.formula) != (&other.plurals, &other.formula);
        if differs && other.messages.keys().any(|key| key.contains('\0')) {
            for forms in self.messages.values_mut().filter(|forms| forms.contains('\0')) {
                *forms = reordered(forms, &self.plurals, &other.plurals);
            }
            (self.plurals, self.formula) = (other.plurals, other.formula);
        }
        self.messages.extend(other.messages);
    }

    /// Gives each reworded message without a translation that of its newest former wording.
    pub fn add_reworded_messages(&mut self) {
        for (key, former_keys) in FORMER_WORDINGS.iter() {
            let mut keys = std::iter::once(key).chain(former_keys);
            if let Some(forms) = keys.find_map(|key| self.messages.get(key)) {
                self.messages.insert(key.clone(), forms.clone());
            }
        }
    }

    /// Keeps only the messages whose key passes a test.
    pub fn retain(&mut self, mut is_kept: impl FnMut(&str) -> bool) {
        self.messages.retain(|key, _| is_kept(key));
    }

    /// Returns a catalogue with these messages. It is never freed.
    #[must_use]
    pub fn catalogue(&self) -> &'static Catalogue {
        let mut text = self.plurals.clone() + self.formula.as_deref().unwrap_or_default();
        for (key, forms) in &self.messages {
            text += &format!("{RECORD_SEPARATOR}{key}{FIELD_SEPARATOR}{forms}");
        }
        Catalogue::load(text)
    }
}

/// Converts plural forms from one table to another. Each new form is the old form of its largest
/// count, or else the last one.
fn reordered(forms: &str, old_table: &str, new_table: &str) -> String {
    let forms: Vec<_> = forms.split('\0').collect();
    let old_form = |digit: char| {
        let index = old_table.chars().nth(new_table.rfind(digit)?)?.to_digit(10)?;
        forms.get(index as usize).copied()
    };
    let digits = '0'..=new_table.chars().filter(char::is_ascii_digit).max().unwrap_or('0');
    digits
        .map(|digit| old_form(digit).unwrap_or(forms[forms.len() - 1]))
        .collect::<Vec<_>>()
        .join("\0")
}

/// Marks the line breaks of a message. Code joins sentences with a space, which full-width
/// punctuation already includes. A final mark therefore absorbs that space.
fn marked(form: &str) -> String {
    let mut marked = mark_line_breaks(form);
    if form.ends_with(['。', '！', '？', '：', '；']) {
        marked.push(LINE_BREAK);
    }
    marked
}

fn check(entry: &Entry, plurals: &Plurals) -> Result<(), String> {
    let Entry { key, forms, .. } = entry;
    for (index, form) in forms.iter().enumerate() {
        // The reader has refused every control character other than line breaks and tabs.
        if let Some(char) = form.chars().find(|char| char.is_control() && !key.contains(*char)) {
            return Err(format!("the translation has the control character {char:?}"));
        }
        placeholders::check(key, form, key.contains('\0') && plurals.is_singular(index))?;
        if Usage::Chapter.applies_to(entry) {
            chapter::check(key, form)?;
        }
        if Usage::Challenge.applies_to(entry) {
            comments::check(key, form)?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Parses entries that start on line 3.
    fn parse(language: &str, entries: &str) -> Result<Translation, PoError> {
        Translation::parse(&format!("msgid \"\"\nmsgstr \"Language: {language}\\n\"\n{entries}"))
    }

    const RUNS: &str = "msgid \"One run\"\nmsgid_plural \"{count} runs\"\n";

    #[test]
    fn a_file_is_read_as_editors_save_it() {
        let po = format!(
            "\u{feff}#, fuzzy\nmsgid \"\"\nmsgstr \"\"\n\"Language: de_DE\\n\"\n\n\
             msgctxt \"verb\"\nmsgid \"\"\n\"Re\"\n  \"ad\" \nmsgstr \"Lesen\"\n\
             {RUNS}msgstr[0] \"Ein Lauf\"\nmsgstr[1] \"{{count}} Läufe\"\n\n\
             #, fuzzy\n#| msgid \"A\"\nmsgid \"B\"\nmsgstr \"{{b}}\"\n\n\
             msgid \"C\"\nmsgstr \"\"\n\n#~ msgid \"D\"\n#~ msgstr \"d\""
        );
        let translation = Translation::parse(&po.replace('\n', "\r\n")).expect("valid");
        assert_eq!((&*translation.language, translation.messages.len()), ("de-DE", 2));
        let catalogue = translation.catalogue();
        assert_eq!(catalogue.get("verb\u{4}Read", 1), Some("Lesen"));
        let forms = [1, 2].map(|count| catalogue.get("One run\0{count} runs", count));
        assert_eq!(forms, [Some("Ein Lauf"), Some("{count} Läufe")]);
        // A truncated file is read or refused, but never causes a panic.
        let refused = po.char_indices().filter(|it| Translation::parse(&po[..it.0]).is_err());
        assert!(refused.count() > 100);
    }

    #[test]
    fn a_mistake_is_reported_with_its_line() {
        let chapter = "#: content/chapter/a.md\nmsgid \"a\"\nmsgstr \"<b>a</b>\"";
        let comment = "#: content/challenges/a.toml\nmsgid \"a\\nb\"\nmsgstr \"a b\"";
        for (language, entries, line, message) in [
            ("de", "msgid \"{a}\"\nmsgstr \"{a} {b}\"", 4, "no placeholder {b}"),
            ("de", "msgid \"{a}\"\nmsgstr \"{b}\"", 4, "keep the English name, such as {a}"),
            ("de", "msgid \"{count}\"\nmsgstr \"a\"", 4, "lacks the placeholder {count}"),
            ("de", "msgid \"{a}\"\nmsgstr \"{a} {\"", 4, "braces"),
            ("zh", &format!("{RUNS}msgstr[0] \"a\""), 5, "lacks the placeholder {count}"),
            ("de", &format!("{RUNS}msgstr[0] \"a\""), 5, "plural forms is 1, but de has 2"),
            ("de", &format!("{RUNS}msgstr \"a\""), 5, "expected msgstr[0]"),
            ("de", "msgid \"a\"\nmsgstr \"\u{1b}\"", 4, "U+001B"),
            ("de", "msgid \"a\"\nmsgstr \"a\\n\"", 4, "control character"),
            ("de", "msgid \"a\"\nmsgstr \"a \"b\"\"", 4, "closing quote"),
            ("de", "msgid \"a\"\nmsgstr „a“", 4, "straight double quotes"),
            ("de", "msgid \"a\"\nmsgstr \"L\u{fffd}ufe\"", 4, "UTF-8"),
            ("de", "msgid \"a\"", 3, "expected msgstr"),
            ("de", "msgid \"a\"\nmsgstr \"\"\nmsgid \"a\"\nmsgstr \"\"", 6, "line 4 already"),
            ("de", "\"Plural-Forms: nplurals=3; plural=n<>1;\"", 3, "nplurals=2"),
            ("de", "\"Plural-Forms: nplurals=3; plural=n;\"", 3, "msgstr[3] for n = 3"),
            ("de", "\"Plural-Forms: nplurals=0; plural=0;\"", 3, "from 1 to 10"),
            ("de", "\"Content-Type: text/plain; charset=GBK\"", 3, "UTF-8"),
            ("de", chapter, 5, "<b>"),
            ("de", comment, 5, "as many lines"),
            ("de", &chapter.replace(": content/chapter/a.md", ", chapter"), 5, "<b>"),
            ("de", &comment.replace(": content/challenges/a.toml", ", challenge"), 5, "many lines"),
            ("", "", 2, "must name the language"),
        ] {
            let error = parse(language, entries).expect_err(message);
            assert!(error.line == line && error.message.contains(message), "{message}: {error}");
        }
    }

    #[test]
    fn only_the_texts_of_pictures_get_line_breaks() {
        let text = |comment: &str| {
            let entry = format!("{comment}\nmsgid \"a\"\nmsgstr \"分区。\"");
            parse("zh-Hans", &entry).expect("valid").messages["a"].clone()
        };
        assert_eq!(text("#: crates/drawing/figure/src/a.rs"), "分\u{200b}区。\u{200b}");
        assert_eq!(text("#: content/glossary.toml crates/site/templates/a.html"), "分区。");
        assert_eq!([text("#, page-only"), text("#")], ["分区。", "分\u{200b}区。\u{200b}"]);
    }

    const LATVIAN: &str = "n%10==1 && n%100!=11 ? 0 : n != 0 ? 1 : 2";

    /// Translates `RUNS`. The first form starts with 0, the second with 1, and so on.
    fn with_formula(language: &str, total: usize, formula: &str) -> Translation {
        let mut entries = format!("\"Plural-Forms: nplurals={total}; plural={formula};\"\n{RUNS}");
        entries.extend((0..total).map(|form| format!("msgstr[{form}] \"{form} {{count}}\"\n")));
        parse(language, &entries).expect(formula)
    }

    fn selected_forms(translation: &Translation) -> String {
        let catalogue = translation.catalogue();
        let form = |count| &catalogue.get("One run\0{count} runs", count).expect("a form")[..1];
        [0, 1, 3, 21, 1_000, 2_000_000].map(form).concat()
    }

    #[test]
    fn the_formula_of_the_file_selects_the_form() {
        for (language, total, formula, forms) in [
            ("lv", 3, LATVIAN, "201011"),
            ("es", 3, "n == 1 ? 0 : n != 0 && n % 1000000 == 0 ? 1 : 2", "202221"),
            ("cs", 4, "n==1 ? 0 : n>=2 && n<=4 ? 1 : 3", "301333"),
            ("tg", 1, "0", "000000"),
            ("de", 2, "n != 1 && n < 50000", "101110"),
            ("de", 2, "EXPRESSION", "101111"),
        ] {
            let json = serde_json::json!(with_formula(language, total, formula));
            let carried = serde_json::from_value(json).expect("a translation");
            assert_eq!(selected_forms(&carried), forms, "{formula}");
        }
        assert_eq!(with_formula("de", 2, "(n != 1)").formula, None);
    }

    #[test]
    fn files_with_different_formulas_keep_their_forms_when_combined() {
        let mut all = Translation::empty("lv").expect("a tag");
        all.extend(with_formula("lv", 3, LATVIAN));
        assert_eq!(selected_forms(&all), "201011");
        let mut other = with_formula("lv", 3, "n==0 ? 0 : n%10==1 && n%100!=11 ? 1 : 2");
        other.messages = [("a\0b".to_owned(), "zero\0one\0many".to_owned())].into();
        all.extend(other);
        assert_eq!(selected_forms(&all), "201011");
        assert_eq!(all.catalogue().get("a\0b", 0), Some("zero"));
    }
}
