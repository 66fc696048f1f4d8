//! Finds the answers that the unused lines of a text could worsen.
//!
//! A doubt's *key* lets a page keep it without the text. It has the form `NAME:LINE:VALUE:misplaced`,
//! in which all but the name may be empty or missing. Shared links store this form.

use super::comparison::{Choices, Comparison};
use super::document::Line;
use crate::doubts::VERSION;
use crate::error::Error;
use crate::names;
use crate::report::{Doubt, Report};
use database_format::{Catalogue, Product, Question, Settings};
use i18n::tr;

const MISPLACED: &str = "misplaced";

/// A line that was not used, but may be in effect. Its name and its values are the catalogue's
/// words, so that its key has no secret.
pub struct Suspect<'a> {
    pub name: &'a str,
    pub line: Line,
    pub text: String,
    /// The values that the line may give, or none if they have no model.
    pub values: Option<Vec<&'a str>>,
    /// True if the product ignores the line's place, so that only a further anomaly is worth a warning.
    pub is_misplaced: bool,
}

impl<'a> Suspect<'a> {
    /// Returns the suspect for a version that has the anomaly of a caveat.
    pub fn version(line: Line) -> Self {
        let text =
            tr!("The pasted configuration names an older version, in which this can happen.");
        Self { name: VERSION, line, text: text.to_owned(), values: None, is_misplaced: false }
    }

    /// Returns the key, unless the line cannot change any answer.
    fn key(&self) -> Option<String> {
        let value = match self.values.as_deref() {
            Some([]) => return None,
            Some([value]) => value,
            _ => "",
        };
        let line = self.line.map_or_default(|it| it.to_string());
        let place = if self.is_misplaced { MISPLACED } else { "" };
        Some([self.name, &line, value, place].join(":").trim_end_matches(':').to_owned())
    }

    /// Reads a key. A part that is damaged widens the doubt, so that no answer improves.
    fn from_key(product: &'a Product, key: &'a str) -> Self {
        let mut parts = key.split(':');
        let [name, line, value, place] = [(); 4].map(|()| parts.next().unwrap_or_default());
        let values = product.settings.iter().find(|it| it.name == name).map(|setting| {
            match names::value(setting, value) {
                Ok(known) if !value.is_empty() => vec![known.as_str()],
                _ => setting.values.iter().map(|it| it.name.as_str()).collect(),
            }
        });
        let line: Line = line.parse().ok();
        if name == VERSION {
            return Self::version(line);
        }
        let text = match line {
            Some(line) => {
                tr!("Line {line} of the pasted configuration may give {name} another value.")
            }
            None => tr!("The pasted configuration may give {name} another value."),
        };
        Self { name, line, text, values, is_misplaced: place == MISPLACED }
    }
}

/// Returns the doubts with these [keys](Doubt::key) about a report, whose settings may differ from
/// those of the pasted text.
///
/// # Errors
/// The report's product is unknown, or a scenario gives no answer.
pub fn restore_doubts(
    catalogue: &Catalogue,
    report: &Report,
    keys: &[String],
) -> Result<Vec<Doubt>, Error> {
    let product = names::product(catalogue, &report.product)?;
    let suspects: Vec<_> = keys.iter().map(|key| Suspect::from_key(product, key)).collect();
    doubts(&suspects, &report.settings, &mut Comparison::new(catalogue, product))
}

/// Returns the doubt that each suspect casts on the answers for the settings `all`.
pub fn doubts(
    suspects: &[Suspect<'_>],
    all: &Settings,
    comparison: &mut Comparison<'_>,
) -> Result<Vec<Doubt>, Error> {
    let mut doubtful = Choices::new();
    for Suspect { name, values, .. } in suspects {
        for value in values.iter().flatten() {
            let known = doubtful.entry(name).or_insert_with(|| vec![&all[*name]]);
            if !known.contains(value) {
                known.push(value);
            }
        }
    }
    let mut doubts = Vec::new();
    for suspect @ Suspect { name, line, text, values, is_misplaced } in suspects {
        let mut questions = match values {
            Some(values) => comparison.worsened(all, (name, values), &doubtful)?,
            None if *name == VERSION => comparison.worse_in_older_versions(all),
            None => comparison.not_at_their_worst(all)?,
        };
        questions.retain(|it| !is_misplaced || Question::ANOMALIES.contains(it));
        doubts.push(Doubt {
            setting: (*name).to_owned(),
            line: *line,
            text: text.clone(),
            questions,
            key: suspect.key(),
        });
    }
    Ok(doubts)
}
