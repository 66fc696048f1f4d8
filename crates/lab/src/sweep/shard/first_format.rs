//! Migrates shard files from the first format, which commit 5b3ff4b wrote, to the current format.
//!
//! The first format has no checksum, names each verdict by its id alone, and writes amounts as
//! integer millionths. Both formats carry the version 0.1.0, so only their shape tells them apart.

use serde_json::{Value, json};

/// Returns true if a part has the first form.
pub(super) fn is_first_form(part: &Value) -> bool {
    let verdicts = &part["sweep"]["settings"][0]["verdicts"];
    part["bivalent"] == "0.1.0" && part["sum"].is_null() && verdicts[0].is_string()
}

/// Rewrites a part in place. Malformed values stay as they are, for the reader to refuse.
pub(super) fn migrate(part: &mut Value) {
    for setting in items(part, "/sweep/settings") {
        for verdict in items(setting, "/verdicts") {
            *verdict = json!([verdict, verdict, "% of runs"]);
        }
    }
    for run in items(part, "/runs") {
        for amount in items(run, "/1") {
            if let Some(millionths) = amount.as_f64() {
                *amount = json!(millionths / 1e6);
            }
        }
    }
}

/// The items of the array at a JSON pointer; none if there is no array.
fn items<'a>(value: &'a mut Value, pointer: &str) -> impl Iterator<Item = &'a mut Value> {
    value.pointer_mut(pointer).and_then(Value::as_array_mut).into_iter().flatten()
}
