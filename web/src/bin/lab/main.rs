//! The WebAssembly module that workers load to analyse whole runs of any diagram. A draft site has
//! only this module, and uses it for live figures too.
//!
//! Each worker has one object of a class below. Times are microseconds, and results are JavaScript
//! values or the contents of files.

pub mod animation;
mod bitmap;
pub mod compare;
#[path = "../../compiler.rs"]
pub mod compiler;
pub mod explore;
pub mod export;
#[path = "../../products.rs"]
pub mod products;
#[path = "../../scenarios.rs"]
mod scenarios;
pub mod shrink;
pub mod sweep;

use wasm_bindgen::JsValue;

fn main() {
    figure::linking::EXPORTS.include();
    scenarios::run(catalogue::ENTRIES.to_vec());
}

/// Returns an error whose property `field` is the id of the input that is at fault.
fn field_error(field: &str, problem: &str) -> JsValue {
    let error = JsValue::from(js_sys::Error::new(problem));
    // Setting a property of a new object cannot fail.
    drop(js_sys::Reflect::set(&error, &JsValue::from_str("field"), &JsValue::from_str(field)));
    error
}
