//! Bindings for the page `databases/`. The programs that answer its questions include this file,
//! because every module would export a class of the library.

use bivalent_web::to_js;
use database_answers::{Catalogue, Settings};
use wasm_bindgen::prelude::*;

/// Answers the questions about database products.
#[wasm_bindgen]
pub struct Databases(Catalogue);

#[wasm_bindgen]
impl Databases {
    /// Reads the site's file `databases.json`.
    ///
    /// # Errors
    /// Fails if the text is not a catalogue of products.
    #[wasm_bindgen(constructor)]
    pub fn new(catalogue: &str) -> Result<Databases, JsError> {
        Ok(Self(serde_json::from_str(catalogue)?))
    }

    /// Reads a connection string or a configuration. `preferred` is the product that the page shows.
    #[must_use]
    #[wasm_bindgen(unchecked_return_type = "wire.DatabaseReading | wire.DatabaseError")]
    pub fn read(&self, text: &str, preferred: &str) -> JsValue {
        let reading = database_answers::read_text(&self.0, text, preferred);
        reading.map_or_else(|error| to_js(&error), |reading| to_js(&reading))
    }

    /// Runs a product's scenarios, and returns the answers or the reason why there are none.
    /// `doubts` has the keys of a pasted text's doubts, as JSON.
    ///
    /// # Errors
    /// Fails if `settings` is not a JSON object of strings, or `doubts` is not a list of strings.
    #[wasm_bindgen(unchecked_return_type = "wire.DatabaseReport | wire.DatabaseError")]
    pub fn answer(
        &self,
        product: &str,
        settings: &str,
        doubts: Option<String>,
    ) -> Result<JsValue, JsError> {
        let settings = Vec::from_iter(serde_json::from_str::<Settings>(settings)?);
        let keys: Vec<String> = doubts.map_or(Ok(Vec::new()), |it| serde_json::from_str(&it))?;
        let result =
            database_answers::answer(&self.0, product, &settings).and_then(|mut report| {
                report.add_doubts(&database_answers::restore_doubts(&self.0, &report, &keys)?);
                Ok(report)
            });
        Ok(result.map_or_else(|error| to_js(&error), |report| to_js(&report)))
    }
}
