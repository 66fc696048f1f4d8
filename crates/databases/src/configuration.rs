//! Resolves a user's words to a product and its settings, and selects the scenarios for them.

use crate::error::{Error, ErrorKind};
use crate::report::Citation;
use i18n::tr;
use scenario::Performance;
use std::cell::RefCell;
use std::rc::Rc;
use vendors::{
    Catalogue, Clocks, Deployment, Product, Question, Scenario, Setting, Settings, Statement,
};

/// The largest number of characters that a message quotes.
const QUOTED_MAX: usize = 60;

/// The finished runs, each with the text of its scenario.
type Cache = RefCell<Vec<(String, Rc<Performance>)>>;

/// A product with a value for each setting. It runs each scenario at most once.
pub struct Configuration<'a> {
    /// The product.
    pub product: &'a Product,
    /// The values of all settings.
    pub settings: Settings,
    /// The family, the regions, the clocks and the durations under these settings.
    pub deployment: Deployment<'a>,
    pub(crate) catalogue: &'a Catalogue,
    cache: Rc<Cache>,
}

impl<'a> Configuration<'a> {
    /// Looks up a product and its settings, whatever their letter case and punctuation. A missing
    /// setting has its default, and the last value of a repeated setting counts.
    ///
    /// # Errors
    /// A name or a value is unknown, or the product refuses the combination.
    pub fn new(
        catalogue: &'a Catalogue,
        product: &str,
        pairs: &[(String, String)],
    ) -> Result<Self, Error> {
        let is_meant = |it: &&Product| is_among(product, [&it.id, &it.name], &it.aliases);
        let product = catalogue.products.iter().find(is_meant).ok_or_else(|| Error {
            kind: ErrorKind::Product,
            message: tr!("There is no model of \"{name}\".", name = excerpt(product)),
            valid: catalogue.products.iter().map(|it| it.id.clone()).collect(),
        })?;
        let defaults = product
            .settings
            .iter()
            .filter_map(|it| Some((it.name.clone(), it.values.first()?.name.clone())));
        let mut settings: Settings = defaults.collect();
        for (name, value) in pairs {
            settings.extend([resolve(product, name, value)?]);
        }
        let deployment = product.deployment(&settings);
        let configuration = Self { product, settings, deployment, catalogue, cache: Rc::default() };
        match product.refusal(&configuration.settings) {
            None => Ok(configuration),
            Some(refusal) => Err(Error {
                kind: ErrorKind::Refused,
                message: refusal.text.clone(),
                valid: configuration.smallest_accepted_changes(),
            }),
        }
    }

    /// Returns every configuration that the product accepts, beginning with its defaults.
    pub fn alternatives(&self) -> impl Iterator<Item = Self> {
        let all = self.product.combinations().into_iter();
        all.filter(|it| self.product.refusal(it).is_none()).map(|settings| Self {
            deployment: self.product.deployment(&settings),
            settings,
            cache: Rc::clone(&self.cache),
            ..*self
        })
    }

    /// Returns the settings of `other` that differ from these.
    pub(crate) fn changes_to(&self, other: &Self) -> Settings {
        let mut changes = other.settings.clone();
        changes.retain(|name, value| self.settings.get(name) != Some(value));
        changes
    }

    fn smallest_accepted_changes(&self) -> Vec<String> {
        let changes: Vec<_> = self.alternatives().map(|it| self.changes_to(&it)).collect();
        let fewest = changes.iter().map(Settings::len).min();
        changes.iter().filter(|it| Some(it.len()) == fewest).map(assignments).collect()
    }

    /// Returns the link of the model, without a scenario.
    #[must_use]
    pub fn link(&self) -> String {
        self.product.link(&self.settings)
    }

    /// Returns true if clock skew without a bound counts as a fault.
    #[must_use]
    pub fn has_skew(&self) -> bool {
        self.deployment.clocks == Clocks::Unbounded
    }

    /// Returns the scenarios that apply. Those with clock skew come last, so that an answer blames
    /// the clocks only if nothing else causes the anomaly.
    pub fn scenarios(&self) -> impl Iterator<Item = &'a Scenario> {
        let family = self.catalogue.families.get(self.deployment.family).into_iter().flatten();
        let all = family.filter(|it| {
            (it.products.is_empty() || it.products.contains(&self.product.id))
                && it.when.holds(&self.settings)
                && !it.unless.as_ref().is_some_and(|it| it.holds(&self.settings))
        });
        all.clone().filter(|it| !it.skew).chain(all.filter(|it| it.skew && self.has_skew()))
    }

    pub(crate) fn scenarios_for(&self, question: Question) -> impl Iterator<Item = &'a Scenario> {
        self.scenarios().filter(move |it| it.questions.contains(&question))
    }

    /// Returns a scenario's whole text, with its first line and the product's durations.
    #[must_use]
    pub fn text(&self, scenario: &Scenario) -> String {
        let separator = if scenario.link.is_empty() { "" } else { "&" };
        let (link, statements) = (self.link(), scenario.text.trim());
        self.with_waits(format!("{link}{separator}{}\n{statements}\n", scenario.link))
    }

    /// Replaces the names of durations, such as `{failover}`.
    pub(crate) fn with_waits(&self, text: String) -> String {
        let waits = self.deployment.waits.iter();
        waits.fold(text, |text, (name, duration)| text.replace(&format!("{{{name}}}"), duration))
    }

    /// Performs a whole text. An error names it by `id`.
    pub(crate) fn perform(&self, id: &str, text: String) -> Result<Rc<Performance>, Error> {
        if let Some((_, performance)) = self.cache.borrow().iter().find(|it| it.0 == text) {
            return Ok(Rc::clone(performance));
        }
        let performance = scenario::perform(&text, crate::MODELS);
        let performance =
            Rc::new(performance.map_err(|error| self.failure(id, &error.to_string()))?);
        self.cache.borrow_mut().push((text, Rc::clone(&performance)));
        Ok(performance)
    }

    /// Returns the error for a mistake in the data. Only contributors see the English `problem`.
    pub(crate) fn failure(&self, id: &str, problem: &str) -> Error {
        let message =
            tr!("The scenario {id} gives no answer for {link}: {problem}", link = self.link());
        Error { kind: ErrorKind::Scenario, message, valid: Vec::new() }
    }

    /// Returns the statements of a list that apply to a question under these settings.
    pub fn applicable(
        &self,
        list: &'a [Statement],
        question: Question,
    ) -> impl Iterator<Item = &'a Statement> {
        list.iter()
            .filter(move |it| it.questions.contains(&question) && it.when.holds(&self.settings))
    }

    /// Returns the vendor's promise that rules an anomaly out under all assumed faults.
    #[must_use]
    pub fn promise(&self, question: Question) -> Option<&'a Statement> {
        let mut promises = self.applicable(&self.product.promises, question);
        promises.find(|it| !(it.needs_accurate_clocks && self.has_skew()))
    }

    pub(crate) fn cite(&self, statement: &Statement) -> Citation {
        let source = statement.source.as_ref().and_then(|it| self.product.sources.get(it));
        Citation { text: statement.text.clone(), source: source.cloned() }
    }
}

/// Writes settings as the command takes them, such as `readConcern=local w=1`.
#[must_use]
pub fn assignments(settings: &Settings) -> String {
    settings.iter().map(|(name, value)| format!("{name}={value}")).collect::<Vec<_>>().join(" ")
}

/// Returns a setting and its value in the vendor's spelling.
fn resolve(product: &Product, name: &str, value: &str) -> Result<(String, String), Error> {
    let found = product.settings.iter().find(|it| is_among(name, [&it.name, &it.key], &it.aliases));
    let setting = found.ok_or_else(|| Error {
        kind: ErrorKind::Setting,
        message: tr!(
            "The model of {product} has no setting \"{name}\".",
            product = product.name,
            name = excerpt(name)
        ),
        valid: product.settings.iter().map(|it| it.name.clone()).collect(),
    })?;
    let found = setting
        .values
        .iter()
        .find(|it| is_among(value, [&it.name, it.link.as_ref().unwrap_or(&it.name)], &it.aliases));
    let value = found.ok_or_else(|| unmodelled_value(setting, value))?;
    Ok((setting.name.clone(), value.name.clone()))
}

/// Returns the error for a value without a model. Any advice is on a second line.
fn unmodelled_value(setting: &Setting, value: &str) -> Error {
    let mut message = tr!(
        "The model has no value \"{value}\" for {name}.",
        name = setting.name,
        value = excerpt(value)
    );
    let is_meant = |name: &String| normalized(name) == normalized(value);
    if let Some(known) = setting.unmodelled.iter().find(|it| it.names.iter().any(is_meant)) {
        message.extend(["\n", &known.advice]);
    }
    let valid = setting.values.iter().map(|it| it.name.clone()).collect();
    Error { kind: ErrorKind::Value, message, valid }
}

fn is_among(word: &str, names: [&String; 2], aliases: &[String]) -> bool {
    let word = normalized(word);
    names.into_iter().chain(aliases).any(|name| normalized(name) == word)
}

/// Drops a word's letter case and separators. A number stays, because Kafka's `-1` is not `1`.
fn normalized(word: &str) -> String {
    if word.contains(char::is_alphabetic) {
        word.to_ascii_lowercase().replace([' ', '-', '_', '.'], "")
    } else {
        word.trim().to_owned()
    }
}

fn excerpt(word: &str) -> String {
    word.chars().take(QUOTED_MAX).collect()
}
