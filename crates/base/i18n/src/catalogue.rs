//! The translations of one language, in the form that a running program uses.

use crate::plural_form;

/// Separates the records of a catalogue's text.
pub const RECORD_SEPARATOR: char = '\u{1e}';

/// Separates a key from its translation.
pub const FIELD_SEPARATOR: char = '\u{1f}';

/// The number of counts in a table of plural forms. Without a formula, a larger count has the form
/// of the count from 100 to 199 with the same last two digits.
pub const PLURAL_COUNTS: u64 = 200;

/// The translations of one language. A catalogue is never freed, because a message without
/// arguments is a `&'static str`.
pub struct Catalogue {
    /// The index of the plural form of each count, as a digit.
    plural_forms: &'static [u8],
    /// gettext's formula for the counts beyond the table. It may be empty.
    formula: &'static str,
    /// The keys in order, each with its plural forms, which U+0000 separates.
    messages: Vec<(&'static str, &'static str)>,
}

impl Catalogue {
    /// Reads a catalogue. The first record is the table of plural forms, followed by any formula.
    /// Each other record is a key and its translation. A later record replaces an earlier one, and
    /// a malformed one is ignored.
    #[must_use]
    pub fn load(text: String) -> &'static Self {
        let mut rest: &'static str = text.leak();
        let first = rest.split_once(RECORD_SEPARATOR).map_or(rest, |(first, _)| first);
        let formula = first.get(PLURAL_COUNTS as usize..).unwrap_or_default();
        let mut catalogue = Self { plural_forms: rest.as_bytes(), formula, messages: Vec::new() };
        loop {
            let (record, after) = rest.split_once(RECORD_SEPARATOR).unwrap_or((rest, ""));
            if let Some((key, forms)) = record.split_once(FIELD_SEPARATOR) {
                let index = catalogue.position(key);
                catalogue.messages.insert(index, (key, forms));
            }
            if after.is_empty() {
                return Box::leak(Box::new(catalogue));
            }
            rest = after;
        }
    }

    /// Returns the index of the first message whose key is not less than `key`.
    fn position(&self, key: &str) -> usize {
        self.messages.partition_point(|(other, _)| *other < key)
    }

    /// Returns the index of a count's plural form.
    fn form(&self, count: u64) -> Option<u64> {
        if count >= PLURAL_COUNTS {
            return plural_form(self.formula, count).or_else(|| self.form(100 + count % 100));
        }
        Some(self.plural_forms.get(count as usize)?.saturating_sub(b'0').into())
    }

    /// Returns the translation of a key, in the plural form for a count.
    #[must_use]
    pub fn get(&self, key: &str, count: u64) -> Option<&'static str> {
        let &(_, mut forms) = self.messages.get(self.position(key)).filter(|it| it.0 == key)?;
        for _ in 0..self.form(count)? {
            // A translation with too few forms ends with its last one.
            let Some((_, later)) = forms.split_once('\0') else { break };
            forms = later;
        }
        Some(forms.split_once('\0').map_or(forms, |(form, _)| form))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_count_selects_its_form_and_a_later_record_replaces_an_earlier_one() {
        let form = |count: u64| if count % 10 == 1 && count % 100 != 11 { '0' } else { '1' };
        let plurals: String = (0..PLURAL_COUNTS).map(form).collect();
        let records = [&plurals, "b\u{1f}old", "malformed", "a\0as\u{1f}one\0many", "b\u{1f}new"];
        let catalogue = Catalogue::load(records.join("\u{1e}"));
        let forms = [1, 2, 11, 1021, 1011].map(|count| catalogue.get("a\0as", count));
        assert_eq!(forms, ["one", "many", "many", "one", "many"].map(Some));
        assert_eq!(["b", "a", "c"].map(|key| catalogue.get(key, 5)), [Some("new"), None, None]);
    }
}
