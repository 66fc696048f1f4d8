//! Chooses one value for each setting, and finds the answers that the other lines could worsen.

use super::comparison::{Choices, Comparison};
use super::dictionary::Subject;
use super::reader::{Candidate, Origin, Reader, Reason};
use super::summary;
use super::suspect::{self, Suspect};
use crate::configuration::assignments;
use crate::error::Error;
use crate::report::Reading;
use database_format::{Condition, Settings};
use i18n::tr;

impl<'a> Reader<'a> {
    /// Returns the settings, with the account of how they were chosen.
    ///
    /// # Errors
    /// A value that may be in effect has no model, or the values are too many to compare.
    pub fn finish(mut self) -> Result<Reading, Error> {
        self.add_defaults();
        let mut comparison = Comparison::new(self.catalogue, self.product);
        let mut choices = Choices::new();
        for (name, value, _) in self.modelled() {
            choices.entry(name).or_default().push(value);
        }
        let chosen = comparison.worst(&choices)?;
        let mut all = self.product.defaults();
        all.extend(chosen.clone());
        let remarks = self.check_values(&all)?;

        let is_chosen = |name: &str, value: &str| chosen[name] == value;
        let mut settings = chosen.clone();
        let mut decisions = Vec::new();
        for (name, values) in choices.iter().filter(|it| it.1.len() > 1) {
            let own = self.modelled().filter(|it| it.0 == *name);
            decisions.extend(own.map(|it| summary::origin(self.product, it)));
            decisions.extend(
                values
                    .iter()
                    .filter(|it| is_chosen(name, it))
                    .map(|it| summary::decision(name, it)),
            );
        }
        let usual = self.product.defaults();
        for (name, value, candidate) in self.modelled() {
            if candidate.origin == Origin::Default && is_chosen(name, value) && usual[name] == value
            {
                settings.remove(name);
            }
        }
        let doubts = suspect::doubts(&self.suspects(&all), &all, &mut comparison)?;
        let mut sentences =
            if self.has_text { summary::describe(&self, &settings, decisions) } else { Vec::new() };
        sentences.extend(remarks);
        Ok(Reading {
            product: self.product.id.clone(),
            settings,
            summary: sentences,
            ignored: self.ignored,
            doubts,
        })
    }

    /// Returns the candidates with modelled values, each after its setting's name and its value.
    fn modelled(&self) -> impl Iterator<Item = (&'a str, &'a str, &Candidate<'a>)> {
        self.candidates.iter().filter_map(|it| match (it.subject, &it.value) {
            (Subject::Setting(index), Ok(value)) => {
                Some((self.product.settings[index].name.as_str(), *value, it))
            }
            _ => None,
        })
    }

    /// Adds the default of each setting whose values are all in doubt, and each default that a sign
    /// has changed.
    fn add_defaults(&mut self) {
        for (index, setting) in self.product.settings.iter().enumerate() {
            let (subject, default) = (Subject::Setting(index), self.default_of(index));
            let mut own = self.candidates.iter().filter(|it| it.subject == subject).peekable();
            if (own.peek().is_some() || default != setting.values[0].name)
                && own.all(|it| it.origin == Origin::InDoubt && it.value != Ok(default))
            {
                self.candidates.push(Candidate {
                    subject,
                    value: Ok(default),
                    line: None,
                    origin: Origin::Default,
                });
            }
        }
    }

    /// Returns the remarks on fixed and overridden settings, or fails for a value without a model.
    fn check_values(&self, all: &Settings) -> Result<Vec<String>, Error> {
        let mut remarks = Vec::new();
        for Candidate { subject, value, line, .. } in &self.candidates {
            let (name, overridden, remark) = match *subject {
                Subject::Setting(index) => {
                    let setting = &self.product.settings[index];
                    (&setting.name, &setting.overridden, None)
                }
                Subject::Fixed(index) => {
                    let fixed = &self.product.fixed[index];
                    // In a file, a remark on a value that the model shares would read as a warning.
                    let is_remarkable = fixed.values.is_empty() || line.is_none();
                    (&fixed.names[0], &fixed.overridden, is_remarkable.then_some(&fixed.remark))
                }
            };
            let remark = match (value, overriding(overridden.as_ref(), all)) {
                (Ok(_), _) => remark.cloned(),
                (Err(_), Some(causes)) => Some(tr!(
                    "The given value of {name} was not used, because {settings} overrides it.",
                    settings = assignments(&causes)
                )),
                (Err(error), None) => {
                    let mut error = Error::clone(error);
                    if let Some(line) = line {
                        error.message.extend(["\n", &tr!("The value is in line {line}.")]);
                    }
                    return Err(error);
                }
            };
            remarks.extend(remark.filter(|it| !remarks.contains(it)));
        }
        Ok(remarks)
    }

    fn suspects(&self, all: &Settings) -> Vec<Suspect<'a>> {
        let losers = self.modelled().filter(|(name, value, _)| all[*name] != *value);
        let losers = losers.map(|it @ (name, value, candidate)| Suspect {
            name,
            line: candidate.line,
            text: summary::origin(self.product, it),
            values: Some(vec![value]),
            is_misplaced: false,
        });
        let unused = self.unused.iter().filter(|it| !it.reason.is_harmless()).map(|it| {
            let values = match (it.subject, it.reason) {
                (Subject::Fixed(_), Reason::Ignored(_, Some(_))) => Some(Vec::new()),
                (Subject::Fixed(_), _) => None,
                (_, Reason::Ignored(_, Some(value))) => Some(vec![value]),
                (Subject::Setting(index), _) => Some(
                    self.product.settings[index].values.iter().map(|it| it.name.as_str()).collect(),
                ),
            };
            let is_misplaced = matches!(it.reason, Reason::Ignored(..));
            Suspect {
                name: it.name,
                line: it.line,
                text: summary::unused(it),
                values,
                is_misplaced,
            }
        });
        losers.chain(unused).chain(self.faulty_version.map(Suspect::version)).collect()
    }
}

/// Returns the settings that make the product ignore another one, if the condition holds.
pub fn overriding(condition: Option<&Condition>, settings: &Settings) -> Option<Settings> {
    let condition = condition.filter(|it| it.holds(settings))?;
    let mut causes = settings.clone();
    causes.retain(|name, _| condition.0.contains_key(name));
    Some(causes)
}
