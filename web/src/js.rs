//! Conversion of Rust values to JavaScript values.

use serde::Serialize;
use serde_wasm_bindgen::Serializer;
use wasm_bindgen::prelude::*;

/// Converts a value as JSON would: `None` becomes `null`, a map becomes an object, and every number
/// becomes a double.
pub fn to_js<T: Serialize + ?Sized>(value: &T) -> JsValue {
    let converted = value.serialize(&Serializer::json_compatible());
    converted.unwrap_or_else(|error| wasm_bindgen::throw_val(error.into()))
}

/// Like [`to_js`], but `None` becomes `undefined`.
pub fn to_js_or_undefined<T: Serialize>(value: Option<&T>) -> JsValue {
    value.map_or(JsValue::UNDEFINED, to_js)
}
