//! The plural forms of a PO file: those of its own formula, or else its language's *default forms*.
//!
//! The default forms are the categories of Unicode's CLDR that whole numbers reach, in CLDR's order.
//! A language that CLDR lacks has a singular and a plural, as in gettext.

use crate::tag;
use i18n::{PLURAL_COUNTS, plural_form};
use intl_pluralrules::{PluralRuleType, PluralRules};
use std::collections::BTreeSet;
use unic_langid::LanguageIdentifier;

/// The maximum number of forms. A table has one digit for each count.
const FORMS_MAX: usize = 10;

/// A formula is tried on every count up to this one, as in `msgfmt --check`.
const CHECKED_MAX: u64 = 1_000;

/// A language with its plural forms.
#[derive(Clone)]
pub struct Plurals {
    /// The language's tag, in its canonical spelling.
    pub language: String,
    /// The file's formula, unless it selects the default forms.
    pub formula: Option<String>,
    /// The index of the form of each count below [`PLURAL_COUNTS`].
    forms: Vec<usize>,
    /// The result of [`Plurals::is_singular`] for each form.
    singulars: Vec<bool>,
}

impl Plurals {
    /// Returns the default forms of a language. The tag may have gettext's spelling.
    pub fn of(tag: &str) -> Result<Self, String> {
        let language = tag::canonical(tag::parse(tag)?);
        let id = tag::identifier(&language);
        let rules = |region| {
            let id = LanguageIdentifier::from_parts(id.language, None, region, &[]);
            PluralRules::create(id, PluralRuleType::CARDINAL)
        };
        let rules = rules(id.region).or_else(|_| rules(None));
        let category = |count| {
            let Ok(rules) = &rules else { return Ok(usize::from(count != 1)) };
            let count = equivalent_count(id.language.as_str(), count);
            rules.select(count).map(|category| category as usize)
        };
        let categories: Vec<_> = (0..PLURAL_COUNTS).map(category).collect::<Result<_, _>>()?;
        let reached: BTreeSet<_> = categories.iter().collect();
        let forms: Vec<_> =
            categories.iter().map(|it| reached.range::<&usize, _>(..it).count()).collect();
        Ok(Self { language, formula: None, singulars: singulars(&forms, reached.len()), forms })
    }

    /// Replaces the default forms with those that a header declares as `nplurals` and `plural`.
    pub fn with_formula(&self, nplurals: &str, formula: &str) -> Result<Self, String> {
        let total = nplurals.parse().ok().filter(|total| (1..=FORMS_MAX).contains(total));
        let total = total.ok_or(format!("nplurals must be a number from 1 to {FORMS_MAX}"))?;
        let select = |&count: &u64| match plural_form(formula, count) {
            Some(form) if form < total as u64 => Ok(form as usize),
            Some(form) => Err(format!(
                "the plural formula selects msgstr[{form}] for n = {count}, but nplurals is {total}"
            )),
            None => Err(format!("the plural formula cannot be evaluated for n = {count}")),
        };
        let counts = checked_counts(formula);
        let mut forms: Vec<_> = counts.iter().map(select).collect::<Result<_, _>>()?;
        let mut singulars = singulars(&forms, total);
        if total == self.count() {
            let default = |&count: &u64| &self.forms[count.min(100 + count % 100) as usize];
            if counts.iter().map(default).eq(&forms) {
                return Ok(self.clone());
            }
            // Version 0.4.0 checked such a file against the default forms, and it must stay valid.
            singulars.iter_mut().zip(&self.singulars).for_each(|(own, default)| *own |= default);
        }
        forms.truncate(PLURAL_COUNTS as usize);
        Ok(Self {
            language: self.language.clone(),
            formula: Some(formula.to_owned()),
            forms,
            singulars,
        })
    }

    /// Returns the number of forms, which gettext calls `nplurals`.
    pub fn count(&self) -> usize {
        self.singulars.len()
    }

    /// Returns true if only one positive count has this form, so that a text can spell it out.
    pub fn is_singular(&self, form: usize) -> bool {
        self.singulars[form]
    }

    /// Returns the table that [`i18n::Catalogue`] reads.
    pub fn digits(&self) -> String {
        self.forms.iter().map(usize::to_string).collect()
    }

    /// Returns the value of a PO file's header `Plural-Forms` for the default forms.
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

/// Returns the small counts, and those around the first multiples of each number in a formula.
fn checked_counts(formula: &str) -> BTreeSet<u64> {
    let numbers = formula.split(|c: char| !c.is_ascii_digit()).filter_map(|it| it.parse().ok());
    let multiples = numbers.flat_map(|number: u64| [number, number.saturating_mul(2)]);
    let around = multiples.flat_map(|count| count.saturating_sub(1)..=count.saturating_add(1));
    (0..=CHECKED_MAX).chain(around).collect()
}

/// Marks each of `total` forms that at most one positive count has. `forms` starts at the count 0.
fn singulars(forms: &[usize], total: usize) -> Vec<bool> {
    (0..total).map(|form| forms[1..].iter().filter(|other| **other == form).count() <= 1).collect()
}

/// Returns a small count with the same plural form. `intl_pluralrules` 7.0 leaves out the remainder
/// in rules such as `n % 10 = 2..4`, so in these languages it is right only for small counts.
fn equivalent_count(language: &str, count: u64) -> u64 {
    match (language, count % 100) {
        // The library's CLDR 37 also predates the correction of 101 in Romanian.
        ("ro", 1) if count > 1 => 2,
        ("br", 10..20 | 70..80 | 90..) => 10,
        ("be", 15..) | ("br", _) | ("lt" | "lv", 20..) => count % 10,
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
            ("sr@latin", "sr-Latn", "201112", 3),
            ("ru-x-old", "ru-x-old", "201112", 3),
            ("tg", "tg", "101111", 2),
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
        assert_eq!((&digits("br")[20..26], &digits("ro")[100..103]), ("301223", "211"));
    }

    #[test]
    fn the_header_has_a_formula() {
        let header = |tag| Plurals::of(tag).expect(tag).header();
        assert_eq!(header("ja"), "nplurals=1; plural=0;");
        assert_eq!(header("cs"), "nplurals=3; plural=(n==1) ? 0 : (n>=2 && n<=4) ? 1 : 2;");
        assert!(header("ru").starts_with("nplurals=3; plural=(n%100==1 || n%100==21 || "));
    }

    #[test]
    fn a_formula_has_the_values_that_gettext_computes() {
        let cases = include_str!("../../../../tests/plural-formulas.json");
        let cases: serde_json::Value = serde_json::from_str(cases).expect("JSON");
        for (formula, expected) in cases["forms"].as_object().expect("formulas") {
            let counts = cases["counts"].as_array().expect("counts").iter();
            let forms = counts.map(|count| plural_form(formula, count.as_u64()?));
            let forms: String =
                forms.map(|form| form.map_or("-".to_owned(), |it| it.to_string())).collect();
            assert_eq!(*expected, forms, "{formula}");
        }
        for formula in ["!".repeat(1_000) + "n", "n+".repeat(1_000) + "n"] {
            assert_eq!(plural_form(&formula, 1), None);
        }
    }
}
