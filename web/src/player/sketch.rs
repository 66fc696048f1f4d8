//! The player's methods for sketches, sequences, pairs of runs and repeating playback.

use super::{Player, from_micros, open, to_micros};
use crate::js::to_js;
use params::Link;
use wasm_bindgen::prelude::*;

/// Returns the whole link of a second run. `against` may list only the keys that differ.
///
/// # Errors
/// Fails if this module does not contain the first run's diagram.
#[wasm_bindgen]
pub fn second_link(first: &str, against: &str) -> Result<String, JsError> {
    let first = open(&Link::parse(first).0)?;
    Ok(figure::second_link(&first.opened().to_string(), against))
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
        let partner = open(&link)?;
        self.warnings.extend(warnings.iter().chain(partner.warnings()).cloned());
        self.warnings.extend(figure::sketch::split_titles(titles).1);
        self.figure.pair_with(partner, observers, titles);
        Ok(())
    }

    /// Names the parameters that have a control, or else selects the diagram's usual ones. See
    /// [`figure::Figure::set_controls`].
    pub fn set_controls(&mut self, ids: Option<Vec<String>>) {
        match ids {
            Some(ids) => self.figure.set_controls(&Vec::from_iter(ids.iter().map(String::as_str))),
            None => self.figure.set_controls(self.figure.entry().controls),
        }
    }

    /// Returns the link of the second run of a pair.
    #[must_use]
    pub fn partner_link(&self) -> Option<String> {
        self.figure.partner().map(|partner| partner.link(false).to_string())
    }

    /// Returns the settings that the second run of a pair keeps after each change, as a query.
    pub fn partner_overrides(&mut self) -> Option<String> {
        let pairs = self.figure.partner_overrides()?.clone();
        Some(Link::query_of(pairs))
    }

    /// Replaces the settings that the second run of a pair keeps after each change.
    pub fn set_partner_overrides(&mut self, query: &str) {
        if let Some(overrides) = self.figure.partner_overrides() {
            *overrides = Link::parse(query).0.pairs;
        }
    }

    /// Returns the ids of the views that the menu "Inspect" offers for the present run.
    #[must_use]
    pub fn offered_views(&self) -> Vec<String> {
        self.figure.offered_views().into_iter().map(str::to_owned).collect()
    }

    /// Returns the reason why the run has no sketch, or why a pair cannot be compared.
    #[must_use]
    pub fn sketch_error(&self) -> Option<String> {
        self.figure.sheet().err().map(str::to_owned)
    }

    /// Returns the height that a view needs at a width, if it is the sketch or the sequence.
    #[must_use]
    pub fn needed_height(&self, view: usize, width: f32) -> Option<f32> {
        self.figure.needed_height(view, width)
    }

    /// Returns the colours of a value's fill and of its text, if a view is the sketch or the
    /// sequence and fills that value with another colour than blue.
    #[must_use]
    pub fn value_colors(&self, view: usize, value: &str) -> Vec<String> {
        let is_sketch = self.figure.entry().is_sketch(view);
        let tint = is_sketch.then(|| self.figure.sheet().ok()?.tint_of(value)).flatten();
        let colors = tint.into_iter().flat_map(|tint| [tint, scene::tokens::text_on(tint)]);
        colors.map(|color| scene::tokens::name(color).to_owned()).collect()
    }

    /// Returns a target with the id in place of an author's name: `n:c2` for `n:Bob`.
    #[must_use]
    pub fn resolved_target(&self, target: &str) -> String {
        self.figure.resolved(&scene::Target::parse(target)).as_str().to_owned()
    }

    /// Returns the time to which one step leads in a sketch or a sequence, if there is one.
    #[must_use]
    pub fn visible_step(&self, view: usize, from: f64, forward: bool) -> Option<f64> {
        self.figure.visible_step(view, from_micros(from), forward).map(to_micros)
    }

    /// Returns the time at which the sequence is complete, if the run has one.
    #[must_use]
    pub fn sequence_end(&self) -> Option<f64> {
        self.figure.sheet().ok().map(|sheet| to_micros(sheet.sequence_end()))
    }

    /// Returns the area of each event time in the last drawn sequence, in order.
    #[must_use]
    #[wasm_bindgen(
        unchecked_return_type = "[at: number, x: number, y: number, w: number, h: number][]"
    )]
    pub fn time_bands(&self) -> JsValue {
        let bands =
            self.scene.time_bands.iter().map(|(at, it)| (*at as f64, it.x, it.y, it.w, it.h));
        to_js(&bands.collect::<Vec<_>>())
    }

    /// Returns one caption for the computed run up to a time, and one for the second run of a pair.
    #[must_use]
    pub fn conclusions(&self, at: f64) -> Vec<String> {
        let runs = std::iter::once(&self.figure).chain(self.figure.partner());
        runs.map(|run| run.conclusion(from_micros(at))).collect()
    }

    /// Returns the pace at which a repeating figure plays the present view of its computed run.
    #[must_use]
    #[wasm_bindgen(unchecked_return_type = "wire.Narration")]
    pub fn cycle(&self) -> JsValue {
        to_js(&self.figure.cycle(self.frame.view))
    }
}
