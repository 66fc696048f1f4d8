//! Bindings for checking and drawing an imported history.

use crate::js::given;
use check::Budget;
use check::import::{CheckOptions, Format, ModelName};
use machine::Progress;
use svg::Coloring;
use wasm_bindgen::prelude::*;

/// Memory for the search, in bytes: a page has less room than a terminal.
const BYTES_MAX: usize = 400_000_000;

/// What is searched between two answers takes about as long, in milliseconds.
const SLICE: f64 = 20.0;

/// An imported history and the state of its check.
#[wasm_bindgen]
pub struct Outside {
    outside: lab::ImportedHistory,
    /// The number of steps in the next slice. It adapts, because a step's cost depends on the
    /// history.
    steps: u64,
}

#[wasm_bindgen]
impl Outside {
    /// Parses a history for `model`. `init` is the initial value, and may be empty.
    ///
    /// # Errors
    /// Fails if `model` or `init` is invalid, or if the history is empty or malformed. An error in
    /// the history names its line.
    #[wasm_bindgen(constructor)]
    pub fn new(text: &str, model: &str, init: &str) -> Result<Outside, JsError> {
        let model: ModelName = model.parse().map_err(|error: String| JsError::new(&error))?;
        let init = Some(init).filter(|init| !init.trim().is_empty());
        let budget = Budget { steps: u64::MAX, bytes: BYTES_MAX };
        let question = CheckOptions { init, budget, ..CheckOptions::new(model) };
        let outside = lab::ImportedHistory::read(text, Format::Auto, &question)?;
        if outside.is_empty() {
            return Err(JsError::new(
                "the history has no operations, so there is nothing to check",
            ));
        }
        Ok(Self { outside, steps: 1_000 })
    }

    /// Continues the search. Returns the number of steps so far, or `undefined` once the search has
    /// reached a verdict or a limit.
    pub fn advance(&mut self) -> Option<f64> {
        let start = js_sys::Date::now();
        let working = self.outside.advance(self.steps) == Progress::Working;
        let is_short = js_sys::Date::now() - start < SLICE;
        self.steps = if is_short { self.steps * 2 } else { (self.steps / 2).max(1) };
        working.then(|| self.outside.steps() as f64)
    }

    /// Returns the result of the check so far.
    #[must_use]
    #[wasm_bindgen(unchecked_return_type = "wire.Told")]
    pub fn told(&self) -> JsValue {
        given(&self.outside.result().summary())
    }

    /// Draws the window that starts at event `first`, with events `step` CSS pixels apart. A `step`
    /// of 0 fits the spacing to the labels.
    #[must_use]
    #[wasm_bindgen(unchecked_return_type = "wire.Drawing")]
    pub fn draw(&self, first: usize, step: f32) -> JsValue {
        given(&self.outside.result().draw(first, step))
    }

    /// Renders the same window as a standalone SVG file.
    #[must_use]
    pub fn picture(&self, first: usize, step: f32, dark: bool) -> String {
        let theme = if dark { Coloring::Dark } else { Coloring::Light };
        self.outside.result().render_svg(first, step, theme)
    }
}
