//! Two runs of one diagram, compared.

use crate::js::{given, given_if};
use wasm_bindgen::prelude::*;

/// Two runs, on their way to their ends.
#[wasm_bindgen]
pub struct Compare(lab::compare::Compare);

#[wasm_bindgen]
impl Compare {
    /// Opens two links.
    ///
    /// # Errors
    /// Their runs cannot be compared.
    #[wasm_bindgen(constructor)]
    pub fn new(one: &str, other: &str) -> Result<Compare, JsError> {
        Ok(Self(lab::compare::Compare::new([one, other])?.0))
    }

    /// Computes on; false when both are done.
    pub fn work(&mut self) -> bool {
        self.0.work()
    }

    /// The values between both links, if they differ in one parameter.
    #[must_use]
    #[wasm_bindgen(unchecked_return_type = "wire.Between | undefined")]
    pub fn between(&self) -> JsValue {
        given_if(self.0.between().as_ref())
    }

    /// The first event that differs.
    #[must_use]
    #[wasm_bindgen(unchecked_return_type = "wire.Parting | undefined")]
    pub fn parting(&self) -> JsValue {
        given_if(self.0.parting().as_ref())
    }

    /// The parameters, verdicts and readings that differ.
    #[must_use]
    #[wasm_bindgen(unchecked_return_type = "wire.TextAlternative")]
    pub fn differences(&self) -> JsValue {
        given(&self.0.differences())
    }
}
