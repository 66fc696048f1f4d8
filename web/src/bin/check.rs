//! The WebAssembly module of the page `check/`. It holds the history checkers and no diagram, so
//! it does not use the library of this package.
//!
//! It runs in a worker. The search advances in short *slices*, between which the page gets its
//! progress. A *window* is the part of the history's timeline that the page shows.

use consistency::Budget;
use consistency::import::{CheckOptions, Format, Interface};
use history_report::{HistoryDisplay, ImportedHistory, TimelineWindow};
use i18n::tr;
use js_sys::{Date, Object, Reflect};
use machine::Progress;
use std::ops::ControlFlow;
use svg::Coloring;
use wasm_bindgen::prelude::*;

#[path = "../js.rs"]
mod js;

/// The memory limit of the search, in bytes. A page has less memory than the native command.
const BYTES_MAX: usize = 400_000_000;

/// The target time between two reports of progress, in milliseconds.
const SLICE_MS: f64 = 30.0;

#[wasm_bindgen]
extern "C" {
    /// Sends a message from the worker to its page.
    #[wasm_bindgen(js_name = postMessage)]
    fn post_message(message: &JsValue);
}

/// The check of one file. The methods are called in the order in which they are declared.
#[wasm_bindgen]
pub struct HistoryCheck {
    text: String,
    /// The encoding that was assumed, if the file is not Unicode.
    encoding_note: Option<String>,
    history: Option<ImportedHistory>,
    display: Option<HistoryDisplay>,
    /// The number of steps in the next slice. It adapts, because the cost of a step depends on the
    /// history.
    slice_steps: u64,
}

#[wasm_bindgen]
impl HistoryCheck {
    /// Decodes a file.
    ///
    /// # Errors
    /// Fails if the file is not text.
    #[wasm_bindgen(constructor)]
    pub fn new(bytes: Vec<u8>) -> Result<HistoryCheck, JsError> {
        let input::Decoded { text, note } = input::decode(bytes)?;
        Ok(Self { text, encoding_note: note, history: None, display: None, slice_steps: 1_000 })
    }

    /// Returns the text of the file.
    #[must_use]
    pub fn text(&self) -> String {
        self.text.clone()
    }

    /// Parses the history. `options` has the text of each of the page's fields, by its id. Every
    /// option but `model` may be empty. The page receives messages with the `fraction` of the work
    /// that is done.
    ///
    /// # Errors
    /// Fails if an option is invalid, or if the history is empty or malformed.
    pub fn start(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "Record<string, string>")] options: &JsValue,
    ) -> Result<(), JsError> {
        let option = |id: &str| Reflect::get(options, &id.into()).ok()?.as_string();
        let texts = ["model", "init", "isolation", "order", "key", "refusal", "nil-reads"]
            .map(|id| option(id).unwrap_or_default());
        let [model, init, isolation, order, key, refusal, nil_reads] =
            texts.each_ref().map(String::as_str);
        let invalid = |error: String| JsError::new(&error);
        let non_empty = |text| Some(str::trim(text)).filter(|text| !text.is_empty());
        let options = CheckOptions {
            model: model.parse().map_err(invalid)?,
            init: non_empty(init),
            isolation: non_empty(isolation).map(str::parse).transpose().map_err(invalid)?,
            order: non_empty(order).unwrap_or("auto").parse().map_err(invalid)?,
            key: non_empty(key),
            refusal: non_empty(refusal),
            nil_reads: non_empty(nil_reads).unwrap_or("auto").parse().map_err(invalid)?,
            interface: Interface::Page,
            budget: Budget { steps: u64::MAX, bytes: BYTES_MAX },
        };
        let mut last_report = Date::now();
        let mut report_progress = |fraction: f32| {
            if Date::now() - last_report >= SLICE_MS {
                last_report = Date::now();
                let message = Object::new();
                _ = Reflect::set(&message, &"fraction".into(), &fraction.into());
                post_message(&message);
            }
            ControlFlow::Continue(())
        };
        let text = std::mem::take(&mut self.text);
        let history = ImportedHistory::read(&text, Format::Auto, &options, &mut report_progress)?;
        if history.is_empty() {
            let message = tr!("the history has no operations, so there is nothing to check");
            return Err(JsError::new(message));
        }
        self.history = Some(history);
        Ok(())
    }

    /// Continues the search. Returns the number of steps so far, or `undefined` once the search has
    /// reached a verdict or a limit.
    pub fn advance(&mut self) -> Option<f64> {
        let history = self.history.as_mut()?;
        let start = Date::now();
        let is_working = history.advance(self.slice_steps) == Progress::Working;
        let was_short = Date::now() - start < SLICE_MS;
        self.slice_steps =
            if was_short { self.slice_steps * 2 } else { (self.slice_steps / 2).max(1) };
        is_working.then(|| history.steps() as f64)
    }

    /// Returns the verdict as soon as it is known, which may be before the search ends.
    #[must_use]
    #[wasm_bindgen(unchecked_return_type = "wire.KnownVerdict | undefined")]
    pub fn verdict(&self) -> JsValue {
        let verdict = self.history.as_ref().and_then(ImportedHistory::known_verdict);
        js::to_js_or_undefined(verdict.as_ref())
    }

    /// Ends the search and returns its result.
    ///
    /// # Errors
    /// Fails if the check has not been started.
    #[wasm_bindgen(unchecked_return_type = "wire.CheckSummary")]
    pub fn finish(&mut self) -> Result<JsValue, JsError> {
        let history = self.history.take().ok_or_else(|| JsError::new("no check is running"))?;
        let (display, mut summary) = HistoryDisplay::new(history);
        // `coverage` has the sentences about the input, so the note on its encoding joins them.
        summary.coverage.extend(self.encoding_note.as_deref().map(history_report::sentence));
        self.display = Some(display);
        Ok(js::to_js(&summary))
    }

    /// Draws a window of the history for the page.
    ///
    /// # Errors
    /// Fails if the check has not finished.
    #[wasm_bindgen(unchecked_return_type = "wire.TimelinePicture")]
    pub fn draw(
        &self,
        #[wasm_bindgen(unchecked_param_type = "wire.TimelineWindow")] window: JsValue,
    ) -> Result<JsValue, JsError> {
        let (display, window) = self.display_and_window(window)?;
        Ok(js::to_js(&display.draw(window)))
    }

    /// Draws a window of the history as an SVG file.
    ///
    /// # Errors
    /// Fails if the check has not finished.
    pub fn file(
        &self,
        #[wasm_bindgen(unchecked_param_type = "wire.TimelineWindow")] window: JsValue,
        is_dark: bool,
    ) -> Result<String, JsError> {
        let (display, window) = self.display_and_window(window)?;
        Ok(display.file(window, if is_dark { Coloring::Dark } else { Coloring::Light }))
    }

    /// Lists the operations and faults in a window.
    ///
    /// # Errors
    /// Fails if the check has not finished.
    #[wasm_bindgen(unchecked_return_type = "wire.TextAlternative")]
    pub fn table(
        &self,
        #[wasm_bindgen(unchecked_param_type = "wire.TimelineWindow")] window: JsValue,
    ) -> Result<JsValue, JsError> {
        let (display, window) = self.display_and_window(window)?;
        Ok(js::to_js(&display.table(window)))
    }

    fn display_and_window(
        &self,
        window: JsValue,
    ) -> Result<(&HistoryDisplay, TimelineWindow), JsError> {
        let display = self.display.as_ref().ok_or_else(|| JsError::new("no check has finished"))?;
        Ok((display, serde_wasm_bindgen::from_value(window)?))
    }
}

fn main() {
    console_error_panic_hook::set_once();
}
