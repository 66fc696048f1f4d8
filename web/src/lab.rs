//! The classes that a page's workers use, with one object per worker. Times are microseconds, and
//! results are JavaScript values or the contents of files.

mod animation;
mod bitmap;
mod compare;
mod explore;
mod export;
mod shrink;
mod sweep;

pub use animation::Animation;
pub use compare::Compare;
pub use explore::Exploring;
pub use export::Whole;
pub use shrink::Shrink;
pub use sweep::Sweep;

use wasm_bindgen::JsValue;

/// Returns an error whose property `field` is the id of the input that is at fault.
fn field_error(field: &str, problem: &str) -> JsValue {
    let error = JsValue::from(js_sys::Error::new(problem));
    // Setting a property of a new object cannot fail.
    drop(js_sys::Reflect::set(&error, &JsValue::from_str("field"), &JsValue::from_str(field)));
    error
}
