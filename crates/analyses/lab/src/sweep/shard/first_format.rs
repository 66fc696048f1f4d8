//! Migrates shard files from the first format, which commit 5b3ff4b wrote, to the current format.
//!
//! The first format has no checksum, names each verdict by its id alone, and writes amounts as
//! integer millionths. Both formats carry the version 0.1.0, so only their shape tells them apart.

use serde_json::{Value, json};

/// Returns true if a shard has the first format.
pub(super) fn is_first_format(shard: &Value) -> bool {
    let verdicts = &shard["sweep"]["settings"][0]["verdicts"];
    shard["bivalent"] == "0.1.0" && shard["sum"].is_null() && verdicts[0].is_string()
}

/// Converts a shard in place. It keeps malformed values, which the parser rejects later.
pub(super) fn migrate(shard: &mut Value) {
    for setting in items(shard, "/sweep/settings") {
        for verdict in items(setting, "/verdicts") {
            // A verdict now has an id, a label and a unit. The id serves as the label.
            *verdict = json!([verdict, verdict, "% of runs"]);
        }
    }
    for run in items(shard, "/runs") {
        // A run is an array of its index, its amounts and its verdicts.
        for amount in items(run, "/1") {
            if let Some(millionths) = amount.as_f64() {
                *amount = json!(millionths / 1e6);
            }
        }
    }
}

/// Returns the items of the array at a JSON pointer, or no items if there is no such array.
fn items<'a>(value: &'a mut Value, pointer: &str) -> impl Iterator<Item = &'a mut Value> {
    value.pointer_mut(pointer).and_then(Value::as_array_mut).into_iter().flatten()
}
