//! Compares the answers of the values that a text leaves in doubt.

use super::unreadable;
use crate::configuration::Configuration;
use crate::error::{Error, ErrorKind};
use crate::report::QUESTIONS;
use crate::severity::Severity;
use database_format::{Catalogue, Product, Question, Settings};
use i18n::tr;
use std::collections::BTreeMap;

/// The largest number of combinations of values that are run for one comparison.
const COMBINATIONS_MAX: usize = 32;

/// The possible values of some settings, by their names.
pub type Choices<'a> = BTreeMap<&'a str, Vec<&'a str>>;

/// The severity of each answer, in the order of [`QUESTIONS`].
type Severities = Vec<Severity>;

/// Runs each combination of values at most once.
pub struct Comparison<'a> {
    catalogue: &'a Catalogue,
    product: &'a Product,
    /// A combination that the product refuses has no severities.
    known: BTreeMap<Settings, Option<Severities>>,
}

impl<'a> Comparison<'a> {
    pub fn new(catalogue: &'a Catalogue, product: &'a Product) -> Self {
        Self { catalogue, product, known: BTreeMap::new() }
    }

    /// Returns the combination with the most anomalies, and the first of several equal ones.
    ///
    /// # Errors
    /// The combinations are too many, or a scenario gives no answer.
    pub fn worst(&mut self, choices: &Choices<'_>) -> Result<Settings, Error> {
        let Some(mut all) = combinations(&Settings::new(), choices) else {
            let message = tr!(
                "The text has too many combinations of values to compare. Paste the part for one \
                 client or one server."
            );
            return Err(unreadable(message.to_owned()));
        };
        let (mut worst, mut highest) = (0, None);
        for (index, settings) in all.iter().enumerate().filter(|_| all.len() > 1) {
            let total = self.severities(settings)?.map(|it| Severity::of_anomalies(&it));
            if total > highest {
                (worst, highest) = (index, total);
            }
        }
        Ok(all.swap_remove(worst))
    }

    /// Returns the questions whose answers could be worse than with `used` if a setting had one of
    /// `values`. The other settings in `doubtful` may have any of their values at the same time.
    pub fn worsened(
        &mut self,
        used: &Settings,
        (name, values): (&str, &[&str]),
        doubtful: &Choices<'_>,
    ) -> Result<Vec<Question>, Error> {
        let mut others = doubtful.clone();
        others.remove(name);
        let count = doubtful.values().map(Vec::len).product::<usize>();
        let contexts = combinations(used, &others).filter(|_| count <= COMBINATIONS_MAX);
        let Some(contexts) = contexts else { return self.not_at_their_worst(used) };
        let Some(present) = self.severities(used)? else { return Ok(Vec::new()) };
        let mut is_worsened = [false; QUESTIONS.len()];
        for mut settings in contexts {
            let without = self.severities(&settings)?.unwrap_or_else(|| present.clone());
            for value in values {
                settings.insert(name.to_owned(), (*value).to_owned());
                for (index, changed) in self.severities(&settings)?.iter().flatten().enumerate() {
                    is_worsened[index] |= *changed > present[index].max(without[index]);
                }
            }
        }
        Ok(QUESTIONS.into_iter().zip(is_worsened).filter(|it| it.1).map(|it| it.0).collect())
    }

    /// Returns the questions whose answers any unknown change could worsen.
    pub fn not_at_their_worst(&mut self, used: &Settings) -> Result<Vec<Question>, Error> {
        let answers = QUESTIONS.into_iter().zip(self.severities(used)?.unwrap_or_default());
        Ok(answers.filter(|(question, it)| !it.is_worst(*question)).map(|it| it.0).collect())
    }

    /// Returns the questions that have a caveat about an anomaly of older versions.
    pub fn worse_in_older_versions(&self, used: &Settings) -> Vec<Question> {
        let pairs = Vec::from_iter(used.clone());
        let configuration = Configuration::new(self.catalogue, &self.product.id, &pairs);
        let cases = configuration.map_or_default(|it| it.cases());
        let has_caveat = |question: &Question| {
            cases.iter().flat_map(|it| it.caveats(*question)).any(|it| !it.fixed_in.is_empty())
        };
        Question::ANOMALIES.into_iter().filter(has_caveat).collect()
    }

    fn severities(&mut self, settings: &Settings) -> Result<Option<Severities>, Error> {
        let mut complete = self.product.defaults();
        complete.extend(settings.clone());
        if let Some(known) = self.known.get(&complete) {
            return Ok(known.clone());
        }
        let pairs = Vec::from_iter(complete.clone());
        let severities = match Configuration::new(self.catalogue, &self.product.id, &pairs) {
            Ok(it) => {
                let severity = |question| Ok(it.severity(&it.answer(question)?));
                Some(QUESTIONS.into_iter().map(severity).collect::<Result<_, Error>>()?)
            }
            Err(Error { kind: ErrorKind::Refused, .. }) => None,
            Err(error) => return Err(error),
        };
        self.known.insert(complete, severities.clone());
        Ok(severities)
    }
}

/// Returns `base` with each combination of the choices, unless there are too many.
fn combinations(base: &Settings, choices: &Choices<'_>) -> Option<Vec<Settings>> {
    let mut all = vec![base.clone()];
    for (name, values) in choices {
        for mut settings in std::mem::take(&mut all) {
            for value in values {
                settings.insert((*name).to_owned(), (*value).to_owned());
                all.push(settings.clone());
            }
        }
    }
    Some(all).filter(|it| it.len() <= COMBINATIONS_MAX)
}
