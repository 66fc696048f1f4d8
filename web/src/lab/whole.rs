//! A link's whole run, written out.

use crate::js::given;
use figure::Figure;
use figure::Frame;
use figure::still;
use js_sys::Array;
use lab::{history, trace};
use machine::Time;
use svg::Coloring;
use wasm_bindgen::prelude::*;
use web_sys::Blob;

/// A file is handed to the browser in parts of about so many bytes: no text can hold a long trace.
const PART: usize = 4 << 20;

/// A link's whole run, to be written out.
#[wasm_bindgen]
pub struct Whole {
    figure: Box<dyn Figure>,
    /// The link as it was opened: an address, where the run's page has one.
    opened: String,
    /// The link's moment.
    now: Time,
}

#[wasm_bindgen]
impl Whole {
    /// Opens a link; its run is computed by [`Whole::work`].
    ///
    /// # Errors
    /// That there is no such diagram.
    #[wasm_bindgen(constructor)]
    pub fn new(link: &str) -> Result<Whole, JsError> {
        let (figure, _) = lab::open::link(link)?;
        let now = figure.now();
        Ok(Self { figure, opened: link.to_owned(), now })
    }

    /// Computes on; how much of the run is computed, up to 1, which says that all is done.
    pub fn work(&mut self) -> f64 {
        if self.figure.work(still::SLICE) {
            let (computed, end) = (self.figure.computed().as_us(), self.figure.end().as_us());
            // The last of it is judged after it is computed.
            return (computed as f64 / end.max(1) as f64).min(0.99);
        }
        self.figure.seek(self.now);
        1.0
    }

    /// The picture at the link's moment as an SVG file.
    pub fn svg(&mut self, width: f32, height: f32, dark: bool) -> String {
        let theme = if dark { Coloring::Dark } else { Coloring::Light };
        let address = still::address(self.figure.as_ref(), &self.opened);
        let frame = Frame { width, height, view: None, zoom: 1.0 };
        still::signed(self.figure.as_mut(), frame, theme, &address)
    }

    /// The causal past of a target at a moment, as in `o:3@1.5`.
    ///
    /// # Errors
    /// Why there is none.
    #[wasm_bindgen(unchecked_return_type = "wire.Past")]
    pub fn why(&mut self, question: &str) -> Result<JsValue, JsError> {
        Ok(given(&lab::why::past(self.figure.as_mut(), question)?))
    }

    /// A link as a QR code, in SVG.
    ///
    /// # Errors
    /// It is too long for one.
    pub fn code(&self, link: &str) -> Result<String, JsError> {
        lab::code::svg(link).ok_or_else(|| JsError::new("the link is too long for a QR code"))
    }

    /// What clients asked and were told, as `edn`, `json` or `csv`.
    ///
    /// # Errors
    /// There is no such form, or the browser has no room for the file.
    pub fn history(&self, form: &str) -> Result<Blob, JsError> {
        let form = named(&history::FORMS, form)?;
        file(|line| history::write(&self.figure.history(), form, line))
    }

    /// Every event, as `text`, `json` or `shiviz`.
    ///
    /// # Errors
    /// There is no such form, or the browser has no room for the file.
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
