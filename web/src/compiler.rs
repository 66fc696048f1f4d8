//! Bindings for the editor of scenarios. They are not in the library, because the module `all` would
//! then export them.

use bivalent_web::{entries, to_js};
use wasm_bindgen::prelude::*;

/// The compiler of scenarios. It is a class, because a worker calls the methods of one object.
#[wasm_bindgen]
#[derive(Default)]
pub struct Compiler;

#[wasm_bindgen]
impl Compiler {
    /// Creates a compiler.
    #[must_use]
    #[wasm_bindgen(constructor)]
    pub fn new() -> Compiler {
        Self
    }

    /// Compiles a scenario, or returns its first error.
    #[must_use]
    #[wasm_bindgen(unchecked_return_type = "wire.Compiled | wire.ScenarioError")]
    pub fn compile(&self, text: &str) -> JsValue {
        scenario::compile(text, &entries())
            .map_or_else(|error| to_js(&error), |compiled| to_js(&compiled))
    }
}

/// Returns a compiled link that also carries its scenario's text, unless it would be too long.
#[must_use]
#[wasm_bindgen]
pub fn with_scenario_text(link: &str, text: &str) -> Option<String> {
    scenario::permalink(link, text, &entries())
}

/// Returns a text that an earlier release has stored, with `v=1` in its first line.
#[must_use]
#[wasm_bindgen]
pub fn stored_scenario_text(text: &str) -> String {
    scenario::stored_text(text)
}

/// Returns the id of the diagram that a scenario needs, which another module may have.
#[must_use]
#[wasm_bindgen]
pub fn scenario_diagram(text: &str) -> Option<String> {
    scenario::diagram(text).map(str::to_owned)
}

/// Returns true if a line of a scenario is a whole statement.
#[must_use]
#[wasm_bindgen]
pub fn is_statement(line: &str) -> bool {
    scenario::is_statement(line)
}

/// Returns the words that an editor completes in a scenario, which may be unfinished.
#[must_use]
#[wasm_bindgen(unchecked_return_type = "wire.Vocabulary")]
pub fn scenario_vocabulary(text: &str) -> JsValue {
    to_js(&scenario::vocabulary(text, &entries()))
}
