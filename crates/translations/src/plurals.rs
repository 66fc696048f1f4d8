//! Language tags, and the plural forms of each language according to Unicode's CLDR.

use i18n::PLURAL_COUNTS;
use intl_pluralrules::{PluralRuleType, PluralRules};
use std::collections::BTreeSet;
use unic_langid::LanguageIdentifier;

/// The plural forms of a language. They are the categories that whole numbers reach, in CLDR's order.
pub struct Plurals {
    /// The language's tag, in its canonical spelling.
    pub language: String,
    /// The index of the form of each count below [`PLURAL_COUNTS`].
    forms: Vec<usize>,
}

impl Plurals {
    /// Finds the forms of a language. The tag may have gettext's spelling, such as `de_DE`.
    pub fn of(tag: &str) -> Result<Self, String> {
        let unknown = || format!("{tag:?} is not a known language tag, such as de or zh-Hans");
        let id: LanguageIdentifier = tag.parse().map_err(|_| unknown())?;
        let rules = |region| {
            let id = LanguageIdentifier::from_parts(id.language, None, region, &[]);
            PluralRules::create(id, PluralRuleType::CARDINAL)
        };
        let rules = rules(id.region).or_else(|_| rules(None)).map_err(|_| unknown())?;
        let category = |count| {
            let count = equivalent_count(id.language.as_str(), count);
            rules.select(count).map(|category| category as usize)
        };
        let categories: Vec<_> = (0..PLURAL_COUNTS).map(category).collect::<Result<_, _>>()?;
        let reached: BTreeSet<_> = categories.iter().collect();
        let forms = categories.iter().map(|it| reached.range::<&usize, _>(..it).count()).collect();
        Ok(Self { language: id.to_string(), forms })
    }

    /// Returns the number of forms, which gettext calls `nplurals`.
    pub fn count(&self) -> usize {
        self.forms.iter().max().map_or(1, |last| last + 1)
    }

    /// Returns true if only one positive count has this form, so that a text can spell it out.
    pub fn is_singular(&self, form: usize) -> bool {
        self.forms[1..].iter().filter(|other| **other == form).count() <= 1
    }

    /// Returns the table that [`i18n::Catalogue`] reads.
    pub fn digits(&self) -> String {
        self.forms.iter().map(usize::to_string).collect()
    }

    /// Returns the value of a PO file's header `Plural-Forms`.
    pub fn header(&self) -> String {
        let last = self.count() - 1;
        let choices: String =
            (0..last).map(|form| format!("({}) ? {form} : ", self.condition(form))).collect();
        format!("nplurals={}; plural={choices}{last};", self.count())
    }

    /// Returns the C expression that is true if the count `n` has this form.
    fn condition(&self, form: usize) -> String {
        // A count of 100 or more has the same form as any other with the same last two digits.
        let reach = |end: usize| (self.forms[end] == form, self.forms[100 + end] == form);
        let ends: Vec<usize> = (0..100).collect();
        let term = |run: &[usize]| {
            let (guard, value) = match reach(run[0]) {
                (true, true) => ("", "n%100"),
                (true, false) => ("", "n"),
                (false, true) => ("n>=100 && ", "n%100"),
                (false, false) => return None,
            };
            Some(match (run[0], run[run.len() - 1]) {
                (first, last) if first == last => format!("{guard}{value}=={first}"),
                (first, last) => format!("{guard}{value}>={first} && {value}<={last}"),
            })
        };
        let runs = ends.chunk_by(|a, b| reach(*a) == reach(*b));
        runs.filter_map(term).collect::<Vec<_>>().join(" || ")
    }
}

/// Returns a small count with the same plural form. `intl_pluralrules` 7.0 leaves out the remainder
/// in rules such as `n % 10 = 2..4`, so in these languages it is right only for small counts.
fn equivalent_count(language: &str, count: u64) -> u64 {
    match (language, count % 100) {
        ("be", 15..) | ("lt" | "lv", 20..) => count % 10,
        ("be" | "lt" | "lv", end) | ("ar", end @ 3..) | ("mt" | "ro", end @ 2..20) => end,
        _ => count,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_forms_are_those_that_whole_numbers_reach() {
        for (tag, language, first_forms, count) in [
            ("zh_Hans", "zh-Hans", "000000", 1),
            ("de_DE", "de-DE", "101111", 2),
            ("pt-br", "pt-BR", "001111", 2),
            ("pt-PT", "pt-PT", "101111", 2),
            ("ru", "ru", "201112", 3),
        ] {
            let plurals = Plurals::of(tag).expect(tag);
            let found = (&*plurals.language, &plurals.digits()[..6], plurals.count());
            assert_eq!(found, (language, first_forms, count));
        }
        for tag in ["", "german", "../de", "de DE"] {
            assert!(Plurals::of(tag).is_err(), "{tag}");
        }
    }

    #[test]
    fn large_counts_follow_their_last_digits() {
        let digits = |tag| Plurals::of(tag).expect(tag).digits();
        assert_eq!(digits("be"), digits("ru"));
        assert_eq!((&digits("lt")[120..123], &digits("ro")[118..121]), ("201", "112"));
    }

    #[test]
    fn the_header_has_a_formula() {
        let header = |tag| Plurals::of(tag).expect(tag).header();
        assert_eq!(header("ja"), "nplurals=1; plural=0;");
        assert_eq!(header("cs"), "nplurals=3; plural=(n==1) ? 0 : (n>=2 && n<=4) ? 1 : 2;");
        assert!(header("ru").starts_with("nplurals=3; plural=(n%100==1 || n%100==21 || "));
    }
}
