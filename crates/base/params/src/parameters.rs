//! The trait that every set of parameters implements.
//!
//! A parameter's *index* is its place in `SPECS`, which omits hidden parameters. Its *position*
//! counts them too.

use crate::{Spec, Warning};

/// A set of parameters, usually a struct declared with [`params!`](crate::params!).
pub trait Parameters: Clone + Default + PartialEq {
    /// The specs of the parameters, in declaration order.
    const SPECS: &'static [Spec];
    /// The position of each parameter among all declared parameters, including hidden ones.
    #[doc(hidden)]
    const POSITIONS: &'static [usize];
    /// The text parameters. See [`WithTexts`](crate::WithTexts).
    const TEXTS: &'static [crate::TextSpec] = &[];

    /// Returns the value at `position`, or 0 if the position is out of range.
    #[doc(hidden)]
    fn read(&self, position: usize) -> u64;
    /// Stores `value` at `position`. The caller must ensure that the value is allowed.
    #[doc(hidden)]
    fn write(&mut self, position: usize, value: u64);

    /// Sets the parameter at `index` without clamping, because an embedding struct may allow a
    /// different range.
    #[doc(hidden)]
    fn set_unclamped(&mut self, index: usize, value: u64) {
        if let Some(&position) = Self::POSITIONS.get(index) {
            self.write(position, value);
        }
    }

    /// Returns the value of the parameter at `index`, or 0 if `index` is out of range.
    fn get(&self, index: usize) -> u64 {
        Self::POSITIONS.get(index).map_or(0, |&position| self.read(position))
    }

    /// Sets the parameter at `index` to the allowed value nearest to `value`.
    fn set(&mut self, index: usize, value: u64) {
        if let Some(spec) = Self::SPECS.get(index) {
            self.set_unclamped(index, spec.clamp(value));
        }
    }

    /// Returns the default of the parameter `id`, if that default depends on other parameters. It must
    /// not depend on another derived default.
    fn derived_default(&self, id: &str) -> Option<u64> {
        let _ = id;
        None
    }

    /// Completes a change: each parameter that had its derived default in `before`, and has not been
    /// changed, gets its new derived default.
    fn follow_defaults(&mut self, before: &Self) {
        for (index, spec) in Self::SPECS.iter().enumerate() {
            let value = self.get(index);
            if before.get(index) == value
                && before.derived_default(spec.id) == Some(value)
                && let Some(default) = self.derived_default(spec.id)
            {
                self.set(index, default);
            }
        }
    }

    /// Applies the pairs of a link to the defaults, and returns warnings for invalid pairs.
    #[must_use]
    fn from_pairs(pairs: &[(String, String)]) -> (Self, Vec<Warning>) {
        let (values, warnings) = crate::from_pairs(Self::SPECS, pairs);
        let mut this = Self::default();
        for (index, value) in values.into_iter().enumerate() {
            this.set(index, value);
        }
        for (index, spec) in Self::SPECS.iter().enumerate() {
            if let Some(derived) = this.derived_default(spec.id) {
                let default = crate::fixed_default(Self::SPECS, spec, pairs).unwrap_or(derived);
                let text = crate::value_in(pairs, spec.id);
                this.set(index, text.map_or(default, |text| spec.parse(text, default).0));
            }
        }
        (this, warnings)
    }

    /// Returns the link pairs of the values that differ from their defaults, in declaration order.
    #[must_use]
    fn to_pairs(&self) -> Vec<(String, String)> {
        crate::to_pairs(&self.current_specs(), &|index| self.get(index))
    }

    /// Returns [`Self::SPECS`] with the defaults that apply under the current values.
    #[must_use]
    fn current_specs(&self) -> Vec<Spec> {
        let current = |spec: &Spec| Spec {
            default: self.derived_default(spec.id).unwrap_or(spec.default),
            ..*spec
        };
        Self::SPECS.iter().map(current).collect()
    }

    /// Returns a query string with the values of `self` that differ from `before`.
    #[must_use]
    fn diff_query(&self, before: &Self) -> String {
        let changed = (0..Self::SPECS.len()).filter(|index| self.get(*index) != before.get(*index));
        let pair = |index: usize| {
            let spec = &Self::SPECS[index];
            (spec.id.to_owned(), spec.text(self.get(index)))
        };
        crate::Link::query_of(changed.map(pair).collect())
    }

    /// Parses `text` and sets the parameter `id` to the nearest allowed value.
    ///
    /// # Errors
    /// Returns a warning if the value was adjusted, or if `id` or `text` is invalid and nothing was
    /// changed.
    fn set_text(&mut self, id: &str, text: &str) -> Result<(), Warning> {
        let index = crate::find(Self::SPECS, id)?;
        let (value, warning) = Self::SPECS[index].parse(text, self.get(index));
        self.set(index, value);
        warning.map_or(Ok(()), Err)
    }

    /// Returns the value of the parameter `id` in link form, or `None` if it has no value or does
    /// not exist.
    #[must_use]
    fn text(&self, id: &str) -> Option<String> {
        let index = crate::find(Self::SPECS, id).ok()?;
        Some(Self::SPECS[index].text(self.get(index)))
    }
}
