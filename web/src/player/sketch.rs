//! The player's methods for sketches, pairs of runs and repeating playback.

use super::{Player, entry};
use crate::js::to_js;
use params::Link;
use wasm_bindgen::prelude::*;

/// Returns the whole link of a second run. `against` may list only the keys that differ.
#[wasm_bindgen]
#[must_use]
pub fn second_link(first: &str, against: &str) -> String {
    figure::second_link(first, against)
}

#[wasm_bindgen]
impl Player {
    /// Adds a second run to the sketch. See [`figure::Figure::pair_with`] and [`figure::second_link`].
    ///
    /// # Errors
    /// Fails if this module does not contain the second run's diagram.
    pub fn pair_with(
        &mut self,
        against: &str,
        observers: &str,
        titles: &str,
    ) -> Result<(), JsError> {
        let (link, warnings) = Link::parse(&figure::second_link(&self.link(false), against));
        let partner = entry(&link)?.open(&link);
        self.warnings.extend(warnings.iter().chain(partner.warnings()).cloned());
        self.warnings.extend(figure::sketch::split_titles(titles).1);
        self.figure.pair_with(partner, observers, titles);
        Ok(())
    }

    /// Returns the link of the second run of a pair.
    #[must_use]
    pub fn partner_link(&self) -> Option<String> {
        self.figure.partner().map(|partner| partner.link(false).to_string())
    }

    /// Returns the settings that the second run of a pair keeps after each change, as a query.
    pub fn partner_overrides(&mut self) -> Option<String> {
        let pairs = self.figure.partner_overrides()?.clone();
        Some(Link { pairs, ..Link::default() }.query())
    }

    /// Replaces the settings that the second run of a pair keeps after each change.
    pub fn set_partner_overrides(&mut self, query: &str) {
        if let Some(overrides) = self.figure.partner_overrides() {
            *overrides = Link::parse(query).0.pairs;
        }
    }

    /// Returns the reason why the run has no sketch, or why a pair cannot be compared.
    #[must_use]
    pub fn sketch_error(&self) -> Option<String> {
        self.figure.sheet().err().map(str::to_owned)
    }

    /// Returns the height that the sketch needs at a width.
    #[must_use]
    pub fn sketch_height(&self, width: f32) -> f32 {
        self.figure.sketch_height(width)
    }

    /// Returns the pace at which a repeating figure plays the present view of its computed run.
    #[must_use]
    #[wasm_bindgen(unchecked_return_type = "wire.Narration")]
    pub fn cycle(&self) -> JsValue {
        to_js(&self.figure.cycle(self.frame.view))
    }
}
