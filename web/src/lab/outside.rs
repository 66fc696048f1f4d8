//! A history from elsewhere, judged and drawn.

use crate::js::given;
use check::Budget;
use check::import::{Format, ModelName, Question};
use machine::Progress;
use svg::Coloring;
use wasm_bindgen::prelude::*;

/// Memory for the search, in bytes: a page has less room than a terminal.
const BYTES_MAX: usize = 400_000_000;

/// What is searched between two answers takes about as long, in milliseconds.
const SLICE: f64 = 20.0;

/// A history that somebody else wrote down, under judgement.
#[wasm_bindgen]
pub struct Outside {
    outside: lab::Outside,
    /// Steps of the next slice: what one costs depends on the history.
    steps: u64,
}

#[wasm_bindgen]
impl Outside {
    /// Reads a history of `model`, with what was there at first, or nothing.
    ///
    /// # Errors
    /// It is none: what is wrong, and in which line.
    #[wasm_bindgen(constructor)]
    pub fn new(text: &str, model: &str, init: &str) -> Result<Outside, JsError> {
        let model: ModelName = model.parse().map_err(|error: String| JsError::new(&error))?;
        let init = Some(init).filter(|init| !init.trim().is_empty());
        let budget = Budget { steps: u64::MAX, bytes: BYTES_MAX };
        let question = Question { init, budget, ..Question::of(model) };
        let outside = lab::Outside::read(text, Format::Auto, &question)?;
        if outside.is_empty() {
            return Err(JsError::new(
                "the history has no operations, so there is nothing to check",
            ));
        }
        Ok(Self { outside, steps: 1_000 })
    }

    /// Searches on; the steps taken so far, or nothing when it is decided or has given up.
    pub fn advance(&mut self) -> Option<f64> {
        let start = js_sys::Date::now();
        let working = self.outside.advance(self.steps) == Progress::Working;
        let is_short = js_sys::Date::now() - start < SLICE;
        self.steps = if is_short { self.steps * 2 } else { (self.steps / 2).max(1) };
        working.then(|| self.outside.steps() as f64)
    }

    /// What is known.
    #[must_use]
    #[wasm_bindgen(unchecked_return_type = "wire.Told")]
    pub fn told(&self) -> JsValue {
        given(&self.outside.found().told())
    }

    /// The picture of a window of events, so many CSS pixels from each other, or with 0 as far as their
    /// words need.
    #[must_use]
    #[wasm_bindgen(unchecked_return_type = "wire.Drawing")]
    pub fn draw(&self, first: usize, step: f32) -> JsValue {
        given(&self.outside.found().draw(first, step))
    }

    /// The same picture as an SVG file.
    #[must_use]
    pub fn picture(&self, first: usize, step: f32, dark: bool) -> String {
        let theme = if dark { Coloring::Dark } else { Coloring::Light };
        self.outside.found().picture(first, step, theme)
    }
}
