//! The WebAssembly module that reads files and the text of paste boxes.
//!
//! A *paste box* is a text field for a user's own data: round-trip times, latency samples or
//! quorums. A page loads this module when a box is opened. The module returns a preview and *link
//! keys*, the `key=value` settings that apply the data, so the diagrams need no parsers for it.
//!
//! web/types/reader.d.ts declares its exports.

use figure::PasteBox;
use geo::{Matrix, REGIONS_MAX, Rtt, RttTable};
use i18n::tr;
use input::number::Unit;
use input::samples::{self, Choices};
use quorums_diagram::TypedQuorums;
use serde::Serialize;
use serde_wasm_bindgen::Serializer;
use wasm_bindgen::prelude::*;

#[path = "../catalogue.rs"]
pub mod catalogue;

fn main() {}

/// The result of reading the text of a paste box.
#[derive(Default, Serialize)]
struct Preview {
    /// A summary of the values, a request for a choice, or an error message.
    message: String,
    is_error: bool,
    /// Assumptions and skipped input.
    notes: Vec<String>,
    /// The column names of the table to show.
    head: Vec<String>,
    /// The rows of that table. The first cell names the row.
    rows: Vec<Vec<String>>,
    /// The regions or columns that the user can choose from.
    options: Vec<String>,
    /// The indices of the options that were used.
    chosen: Vec<usize>,
    /// True if the text does not state the unit of its numbers.
    asks_unit: bool,
    /// The link keys that apply the values, or none if nothing can be applied.
    keys: Vec<(&'static str, String)>,
}

impl Preview {
    fn error(message: String) -> Self {
        Self { message, is_error: true, ..Self::default() }
    }
}

/// Decodes the bytes of a file. Returns the text, and a note if the encoding was assumed.
///
/// # Errors
/// The file is not text.
#[wasm_bindgen(unchecked_return_type = "{ text: string; note: string | null }")]
pub fn decode(bytes: Vec<u8>) -> Result<JsValue, JsError> {
    #[derive(Serialize)]
    struct Decoded {
        text: String,
        note: Option<String>,
    }
    let input::Decoded { text, note } = input::decode(bytes)?;
    to_js(&Decoded { text, note })
}

/// Reads the text of a paste box. `chosen` holds indices of the preview's options, and `unit` is
/// the unit of bare numbers.
///
/// # Errors
/// `kind` does not name a [`figure::PasteBox`].
#[wasm_bindgen(unchecked_return_type = "import('./page').Preview")]
#[expect(clippy::needless_pass_by_value, reason = "wasm-bindgen cannot borrow optional arguments")]
pub fn preview(
    kind: &str,
    text: &str,
    chosen: Option<Vec<usize>>,
    unit: Option<String>,
) -> Result<JsValue, JsError> {
    let text = input::normalize(text);
    // `kind` is the name under which serde has sent the variant to the page.
    let is_named = |candidate: &PasteBox| to_js(candidate).is_ok_and(|name| name == kind);
    let kinds = [PasteBox::RoundTrips, PasteBox::Latencies, PasteBox::Quorums];
    let kind = kinds.into_iter().find(is_named);
    to_js(&match kind.ok_or_else(|| JsError::new("unknown kind of paste box"))? {
        PasteBox::RoundTrips => round_trips(&text, chosen),
        PasteBox::Latencies => {
            let column = chosen.and_then(|chosen| chosen.first().copied());
            latencies(&text, Choices { column, unit: unit.as_deref().and_then(Unit::parse) })
        }
        PasteBox::Quorums => quorums(&text),
    })
}

fn to_js(value: &impl Serialize) -> Result<JsValue, JsError> {
    Ok(value.serialize(&Serializer::json_compatible())?)
}

/// Previews a table of round-trip times. All its regions are used, unless there are too many: the
/// user then ticks some, and `chosen` has their indices.
fn round_trips(text: &str, chosen: Option<Vec<usize>>) -> Preview {
    let table = match RttTable::read(text) {
        Ok(table) => table,
        Err(reason) => return Preview::error(reason),
    };
    let count = table.names().len();
    let mut preview = Preview {
        message: table.summary().to_owned(),
        notes: table.notes().to_vec(),
        chosen: (0..count).collect(),
        ..Preview::default()
    };
    if count > REGIONS_MAX {
        preview.options = table.names().iter().map(|name| input::quote(name)).collect();
        preview.chosen = chosen.unwrap_or_default();
        preview.chosen.retain(|region| *region < count);
        let ticked = preview.chosen.len();
        preview.message.push(' ');
        preview.message +=
            &tr!("Tick 2 to {limit} regions to use ({ticked} ticked).", limit = REGIONS_MAX);
        if !(2..=REGIONS_MAX).contains(&ticked) {
            // Too few ticks is not an error, because the user is still choosing.
            return Preview { is_error: ticked > REGIONS_MAX, ..preview };
        }
    }
    let (matrix, notes) = table.select(&preview.chosen);
    let Some(matrix) = matrix else {
        return Preview { message: notes.join(" "), is_error: true, ..preview };
    };
    preview.notes.extend(notes);
    with_matrix(preview, &matrix)
}

/// Adds the times of a matrix to a preview, and the keys that make a diagram use them.
fn with_matrix(mut preview: Preview, matrix: &Matrix) -> Preview {
    let names = || matrix.regions().iter().map(|region| region.name.clone());
    preview.head = ["ms".to_owned()].into_iter().chain(names()).collect();
    for (from, name) in names().enumerate() {
        let times = (0..matrix.regions().len()).map(|to| matrix.rtt(from, to).to_string());
        preview.rows.push([name].into_iter().chain(times).collect());
    }
    // `net=own` selects the user's table, which `rtt` holds.
    preview.keys = vec![("net", "own".to_owned()), ("rtt", matrix.to_link())];
    // Clear the regions of the replicas, the leader, the client and the users, because the new
    // table may lack them.
    preview.keys.extend(["in", "lead", "from", "users"].map(|key| (key, String::new())));
    preview
}

fn latencies(text: &str, choices: Choices) -> Preview {
    let samples::Reading { samples, options, chosen, lacks_unit } = samples::read(text, choices);
    let preview = match samples {
        Err(reason) => Preview::error(reason),
        Ok(samples) => {
            let count = samples.micros().len();

            let row = |(name, percent): (&str, usize)| {
                // A sample is at most a minute, so its microseconds fit in a `u32`.
                let time = Rtt::us(samples.percentile(percent) as u32);
                vec![name.to_owned(), format!("{time} ms")]
            };
            let ranks = [
                (tr!("Minimum"), 0),
                (tr!("Median"), 50),
                (tr!("90th percentile"), 90),
                (tr!("99th percentile"), 99),
                (tr!("Maximum"), 100),
            ];
            let key = |(key, percent)| (key, format!("{}us", samples.message_delay(percent)));
            let source = &samples.source;
            let message = if samples.are_round_trips {
                tr!("Read {count} round-trip time from {source}. The diagram uses half of it as \
                     the delay of one message."
                    | "Read {count} round-trip times from {source}. The diagram uses half of their \
                       median and 99th percentile as the delay of one message."
                        % count)
            } else {
                tr!("Read {count} sample from {source}. The diagram uses it as the delay of one \
                     message."
                    | "Read {count} samples from {source}. The diagram uses their median and \
                       99th percentile as the delay of one message."
                        % count)
            };
            Preview {
                message,
                rows: ranks.map(row).into(),
                keys: [("p50", 50), ("p99", 99)].map(key).into(),
                notes: samples.notes,
                ..Preview::default()
            }
        }
    };
    Preview { options, chosen: chosen.into_iter().collect(), asks_unit: lacks_unit, ..preview }
}

fn quorums(text: &str) -> Preview {
    match TypedQuorums::parse(text) {
        Err(reason) => Preview::error(reason),
        Ok(TypedQuorums { reads, writes, keys }) => Preview {
            message: tr!("The quorums are valid.").to_owned(),
            rows: vec![
                vec![tr!("Reads").to_owned(), reads],
                vec![tr!("Writes").to_owned(), writes],
            ],
            keys: keys.into(),
            ..Preview::default()
        },
    }
}
