//! Bindings for exporting a whole run: its picture, history, trace and causal pasts.

use crate::js::given;
use figure::Figure;
use figure::Frame;
use figure::image;
use js_sys::Array;
use lab::{history, trace};
use machine::Time;
use svg::Coloring;
use wasm_bindgen::prelude::*;
use web_sys::Blob;

/// A file is handed to the browser in parts of about so many bytes: no text can hold a long trace.
const PART: usize = 4 << 20;

/// A link's run, computed to its end for export.
#[wasm_bindgen]
pub struct Whole {
    figure: Box<dyn Figure>,
    /// The link as it was given, which is a full URL if the run's page has one.
    opened: String,
    /// The playhead time in the link.
    now: Time,
}

#[wasm_bindgen]
impl Whole {
    /// Opens a link. [`Whole::work`] then computes its run.
    ///
    /// # Errors
    /// Fails if the link names no known diagram.
    #[wasm_bindgen(constructor)]
    pub fn new(link: &str) -> Result<Whole, JsError> {
        let (figure, _) = lab::open::link(link)?;
        let now = figure.now();
        Ok(Self { figure, opened: link.to_owned(), now })
    }

    /// Computes one more slice and returns the progress, from 0 to 1. Only a finished run gives 1.
    pub fn work(&mut self) -> f64 {
        if self.figure.work(image::SLICE) {
            let (computed, end) = (self.figure.computed_until().as_us(), self.figure.end().as_us());
            // The last of it is judged after it is computed.
            return (computed as f64 / end.max(1) as f64).min(0.99);
        }
        self.figure.seek(self.now);
        1.0
    }

    /// Renders the picture at the link's playhead time as a standalone SVG file. `view` is the
    /// index of a view, or negative for all views.
    pub fn svg(&mut self, width: f32, height: f32, view: i32, dark: bool) -> String {
        let theme = if dark { Coloring::Dark } else { Coloring::Light };
        let address = image::replay_url(self.figure.as_ref(), &self.opened);
        let frame = Frame { width, height, view: usize::try_from(view).ok(), zoom: 1.0 };
        image::render_svg_with_url(self.figure.as_mut(), frame, theme, &address)
    }

    /// Returns the causal past for a target and a time, such as `o:3@1.5`.
    ///
    /// # Errors
    /// Fails if the query is malformed, or if its target has no event up to that time.
    #[wasm_bindgen(unchecked_return_type = "wire.Past")]
    pub fn why(&mut self, question: &str) -> Result<JsValue, JsError> {
        Ok(given(&lab::why::causal_past(self.figure.as_mut(), question)?))
    }

    /// Renders a link as a QR code in SVG.
    ///
    /// # Errors
    /// Fails if the link is too long for a QR code.
    pub fn code(&self, link: &str) -> Result<String, JsError> {
        lab::qr::svg(link).ok_or_else(|| JsError::new("the link is too long for a QR code"))
    }

    /// Exports the client history as `edn`, `json` or `csv`.
    ///
    /// # Errors
    /// Fails if the format is unknown, or if the browser cannot allocate the file.
    pub fn history(&self, form: &str) -> Result<Blob, JsError> {
        let form = named(&history::FORMS, form)?;
        file(|line| history::write(&self.figure.history(), form, line))
    }

    /// Exports the trace as `text`, `json` or `shiviz`.
    ///
    /// # Errors
    /// Fails if the format is unknown, or if the browser cannot allocate the file.
    pub fn trace(&self, form: &str) -> Result<Blob, JsError> {
        let form = named(&trace::FORMS, form)?;
        file(|line| trace::write(self.figure.as_ref(), form, line))
    }
}

/// The lines that are handed out, as one file.
fn file(hand_out: impl FnOnce(&mut dyn FnMut(&str))) -> Result<Blob, JsError> {
    let (parts, mut part, mut failed) = (Array::new(), String::new(), false);
    let mut keep = |part: &mut String| {
        match Blob::new_with_str_sequence(&Array::of1(&part.as_str().into())) {
            Ok(blob) => drop(parts.push(&blob)),
            Err(_) => failed = true,
        }
        part.clear();
    };
    hand_out(&mut |line| {
        part.push_str(line);
        part.push('\n');
        if part.len() > PART {
            keep(&mut part);
        }
    });
    keep(&mut part);
    let whole = Blob::new_with_blob_sequence(&parts).ok().filter(|_| !failed);
    whole.ok_or_else(|| JsError::new("the browser has no room for so large a file"))
}

fn named<F: Copy>(forms: &[(&str, F)], name: &str) -> Result<F, JsError> {
    let found = forms.iter().find(|(known, _)| *known == name);
    found.map(|(_, form)| *form).ok_or_else(|| JsError::new(&format!("there is no form {name}")))
}
