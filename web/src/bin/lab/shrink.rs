//! Bindings for shrinking a run to a minimal counterexample.

use wasm_bindgen::prelude::*;

/// An incremental search for a minimal counterexample.
#[wasm_bindgen]
pub struct Shrink(lab::shrink::Shrinker);

#[wasm_bindgen]
impl Shrink {
    /// Starts from a link's run and the id of a violated verdict.
    ///
    /// # Errors
    /// Fails if the link names no known diagram, or if the verdict is not violated.
    #[wasm_bindgen(constructor)]
    pub fn new(link: &str, verdict: &str) -> Result<Shrink, JsError> {
        let (shrinker, _warnings) = lab::shrink::Shrinker::new(link, Some(verdict))?;
        Ok(Self(shrinker))
    }

    /// Tries reductions for about `milliseconds`. Returns false if none is left.
    pub fn work(&mut self, milliseconds: f64) -> bool {
        let start = js_sys::Date::now();
        while js_sys::Date::now() - start < milliseconds {
            if !self.0.work() {
                return false;
            }
        }
        true
    }

    /// Returns the link to the smallest counterexample so far.
    #[must_use]
    pub fn link(&self) -> String {
        self.0.link().to_string()
    }

    /// Returns a text that compares the smallest counterexample with the original run.
    #[must_use]
    pub fn says(&self) -> String {
        self.0.summary()
    }
}
