//! Bindings for comparing two runs of one diagram.

use bivalent_web::{to_js, to_js_or_undefined};
use wasm_bindgen::prelude::*;

/// A comparison of two runs, which computes them incrementally.
#[wasm_bindgen]
pub struct Compare(lab::compare::Comparison);

#[wasm_bindgen]
impl Compare {
    /// Opens two links.
    ///
    /// # Errors
    /// Fails if a link names no known diagram, or if the links name different diagrams.
    #[wasm_bindgen(constructor)]
    pub fn new(one: &str, other: &str) -> Result<Compare, JsError> {
        let (comparison, _warnings) = lab::compare::Comparison::new([one, other])?;
        Ok(Self(comparison))
    }

    /// Computes one more slice. Returns false once both runs are complete.
    pub fn work(&mut self) -> bool {
        self.0.work()
    }

    /// Returns the intermediate values between the links, if they differ in exactly one parameter.
    #[must_use]
    #[wasm_bindgen(unchecked_return_type = "wire.Between | undefined")]
    pub fn between(&self) -> JsValue {
        to_js_or_undefined(self.0.interpolation().as_ref())
    }

    /// Returns the first difference between the traces, if there is one.
    #[must_use]
    #[wasm_bindgen(unchecked_return_type = "wire.Parting | undefined")]
    pub fn parting(&self) -> JsValue {
        to_js_or_undefined(self.0.divergence().as_ref())
    }

    /// Returns a table of the parameters, interventions, verdicts and metrics that differ.
    #[must_use]
    #[wasm_bindgen(unchecked_return_type = "wire.TextAlternative")]
    pub fn differences(&self) -> JsValue {
        to_js(&self.0.differences())
    }
}
