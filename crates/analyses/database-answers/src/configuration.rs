//! Resolves a user's words to a product and its settings, and selects the scenarios for them.

use crate::error::{Error, ErrorKind};
use crate::names;
use crate::report::{Citation, Placement};
use database_format::{
    Approximation, Catalogue, Clocks, Deployment, Product, Question, Scenario, Setting, Settings,
    Statement,
};
use i18n::tr;
use scenario::Performance;
use std::cell::RefCell;
use std::rc::Rc;

/// The finished runs, each with the text of its scenario.
type Cache = RefCell<Vec<(String, Rc<Performance>)>>;

/// A product with a value for each setting. It runs each scenario at most once.
pub struct Configuration<'a> {
    /// The product.
    pub product: &'a Product,
    /// The values of all settings in the model.
    pub settings: Settings,
    /// The user's values. They differ from `settings` where a value is approximated.
    pub stated: Settings,
    /// The family, the regions, the clocks and the durations under these settings.
    pub deployment: Deployment<'a>,
    /// True if the product's `zones` replace the deployment's regions.
    is_moved_to_zones: bool,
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
        let product = names::product(catalogue, product)?;
        let mut stated = product.defaults();
        for (name, value) in pairs {
            let meant = names::settings(product, name);
            if meant.is_empty() {
                return Err(names::unknown_setting(product, name));
            }
            for setting in meant {
                stated.insert(setting.name.clone(), names::value(setting, value)?.clone());
            }
        }
        let mut settings = stated.clone();
        for (name, approximation) in approximated(product, &stated) {
            settings.insert(name.clone(), approximation.like[0].clone());
        }
        let configuration = Self::of(catalogue, product, stated, settings, Rc::default());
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
        all.filter(|it| self.product.refusal(it).is_none()).map(|it| self.with(it.clone(), it))
    }

    fn of(
        catalogue: &'a Catalogue,
        product: &'a Product,
        stated: Settings,
        settings: Settings,
        cache: Rc<Cache>,
    ) -> Self {
        let deployment = product.deployment(&settings);
        let is_moved_to_zones = approximated(product, &stated).iter().any(|it| it.1.in_one_region);
        Self { product, settings, stated, deployment, is_moved_to_zones, catalogue, cache }
    }

    /// Returns the same product with other settings. Both share their runs.
    pub(crate) fn with(&self, stated: Settings, settings: Settings) -> Self {
        Self::of(self.catalogue, self.product, stated, settings, Rc::clone(&self.cache))
    }

    /// Returns the same configuration in three zones of one region, if it is in several regions and
    /// its model allows the move.
    pub(crate) fn moved_to_zones(&self) -> Option<Self> {
        let copy = self.with(self.stated.clone(), self.settings.clone());
        let can_move = self.product.zones.is_some() && self.placement() == Placement::Regions;
        can_move.then_some(Self { is_moved_to_zones: true, ..copy })
    }

    pub(crate) fn placement(&self) -> Placement {
        if self.is_moved_to_zones || self.deployment.in_one_region {
            Placement::Zones
        } else {
            Placement::Regions
        }
    }

    /// Returns the locations of the replicas A, B and C.
    pub(crate) fn locations(&self) -> Vec<String> {
        if self.is_moved_to_zones {
            (1..=3).map(|number: u8| tr!("Zone {number}")).collect()
        } else {
            self.deployment.regions.to_vec()
        }
    }

    /// Returns the approximated values, each with the name of its setting.
    pub(crate) fn approximations(&self) -> Vec<(&'a String, &'a Approximation)> {
        approximated(self.product, &self.stated)
    }

    /// Returns the settings of `other` that differ from these.
    pub(crate) fn changes_to(&self, other: &Self) -> Settings {
        let mut changes = other.stated.clone();
        changes.retain(|name, value| self.stated.get(name) != Some(value));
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
        let mut link = self.product.link(&self.settings);
        let zones = self.product.zones.iter().filter(|_| self.is_moved_to_zones);
        link.extend(zones.flat_map(|keys| ["&", keys]));
        link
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
        let approximations = self.approximations();
        list.iter().filter(move |it| {
            let is_about_another_value = |(name, value): &(&String, &Approximation)| {
                value.lacks_promises && it.when.0.contains_key(*name)
            };
            it.questions.contains(&question)
                && it.when.holds(&self.settings)
                && !approximations.iter().any(is_about_another_value)
        })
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

fn approximated<'a>(
    product: &'a Product,
    stated: &Settings,
) -> Vec<(&'a String, &'a Approximation)> {
    let chosen = |setting: &'a Setting| {
        let value = setting.approximated.iter().find(|it| it.name == stated[&setting.name])?;
        Some((&setting.name, value))
    };
    product.settings.iter().filter_map(chosen).collect()
}
