//! Bindings for exporting a whole run: its picture, history, trace and causal pasts.
//!
//! A *link* names a diagram, its settings and a time in its run (the *playhead*). The *history* has
//! the clients' operations, and the *trace* has every event. The *causal past* of a *target*, such
//! as a node or an operation, is the set of events that could have influenced it.
//!
//! A worker calls `work` until the run is computed. For a picture, it then calls `compose`,
//! followed by `svg` or `bitmap`.

use super::bitmap::bitmap;
use bivalent_web::to_js;
use figure::Figure;
use figure::image::{self, Excerpt, PrintOptions};
use i18n::tr;
use js_sys::Array;
use lab::{history, trace};
use machine::Time;
use svg::Coloring;
use wasm_bindgen::prelude::*;
use web_sys::Blob;

/// The approximate size of the chunks in which a file is passed to the browser. A long trace
/// exceeds the maximum length of a JavaScript string.
const CHUNK_BYTES: usize = 4 << 20;

/// The largest height of a bitmap that all browsers can paint. A long sequence gets a smaller scale.
const BITMAP_HEIGHT_MAX: f64 = 16_384.0;

/// A link's run, computed to its end for export.
#[wasm_bindgen]
pub struct Whole {
    figure: Figure,
    /// The link as it was given, which is a full URL if the run's page has one.
    original_link: String,
    /// The playhead time when the link was opened.
    opened_at: Time,
    /// The options that [`Whole::compose`] has set.
    print_options: PrintOptions,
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
        let opened_at = figure.now();
        Ok(Self {
            figure,
            original_link: link.to_owned(),
            opened_at,
            print_options: PrintOptions::default(),
        })
    }

    /// Computes one more slice and returns the progress, from 0 to 1. Only a finished run gives 1.
    pub fn work(&mut self) -> f64 {
        if self.figure.work(image::SLICE) {
            let (computed, end) = (self.figure.computed_until().as_us(), self.figure.end().as_us());
            // The checkers may still have work after the last event is computed.
            return (computed as f64 / end.max(1) as f64).min(0.99);
        }
        self.figure.seek(self.opened_at);
        1.0
    }

    /// Sets up the picture for print, in the link's view and at the link's time. `from` is the start
    /// of its time axis in seconds. Returns a note if the view cannot start there, or if a
    /// sequence is too long to be shown whole.
    ///
    /// # Errors
    /// Fails if `from` is given and is not before the link's time, or the view has no time axis.
    pub fn compose(
        &mut self,
        legend: bool,
        link: bool,
        from: Option<f64>,
    ) -> Result<Option<String>, JsError> {
        let figure = &mut self.figure;
        let opened = figure.opened().clone();
        let view = figure.entry().view_index(opened.view.as_deref()).unwrap_or(figure::MAIN_VIEW);
        image::run_for_view(figure, view);
        let is_sequence = figure.entry().is_sequence(view);
        let default_time =
            if is_sequence { figure.cycle(view).time_after(u32::MAX) } else { self.opened_at };
        figure.seek(opened.moment.map_or(default_time, Time::us));
        self.print_options =
            PrintOptions { legend, ..PrintOptions::for_view(view, &self.original_link) };
        let mut note = None;
        if let Some(seconds) = from {
            let from = Time::us((seconds * 1e6).round() as u64);
            let span = image::span_from(figure, &self.print_options, from);
            let span = span.map_err(|reason| JsError::new(&reason))?;
            self.print_options.zoom = span.zoom;
            note = span.note;
        }
        self.print_options.link =
            link.then(|| self.print_options.replay_url(figure, &self.original_link));
        if is_sequence {
            self.print_options.fit_height(figure);
        }
        self.print_options.make_room_for_panes(figure);
        Ok(note.or_else(|| image::excerpt(figure, &self.print_options).map(Excerpt::warning)))
    }

    /// Renders the composed picture as a standalone SVG file.
    pub fn svg(&mut self, dark: bool) -> String {
        self.print_options.theme = if dark { Coloring::Dark } else { Coloring::Light };
        image::render_print(&mut self.figure, &self.print_options)
    }

    /// Renders the poster of a bare figure that shows the link's sketch or sequence. It is a
    /// standalone SVG file of this width, which follows the reader's theme. `control` is the id of
    /// the figure's control, or is empty.
    pub fn poster(&mut self, width: f32, control: &str) -> String {
        let figure = &mut self.figure;
        figure.set_controls(&[control]);
        let link = figure.opened().clone();
        let view = figure.entry().view_index(link.view.as_deref()).unwrap_or(figure::MAIN_VIEW);
        let outcome = figure.cycle(view).time_after(u32::MAX);
        figure.seek(link.moment.map_or(outcome, Time::us));
        let mut options = PrintOptions { view, theme: Coloring::Auto, ..PrintOptions::default() };
        options.size.0 = width;
        options.fit_height(figure);
        image::render_print(figure, &options)
    }

    /// Paints the composed picture with `scale` pixels per CSS pixel. It paints the scene, because
    /// a page's content security policy may forbid loading the SVG as an image. The tag `language`
    /// selects the fonts.
    ///
    /// # Errors
    /// Fails if the browser has no `OffscreenCanvas`.
    #[wasm_bindgen(unchecked_return_type = "ImageBitmap")]
    pub fn bitmap(&mut self, dark: bool, scale: f64, language: &str) -> Result<JsValue, JsValue> {
        let scene = image::print_scene(&mut self.figure, &self.print_options);
        bitmap(&scene, dark, scale.min(BITMAP_HEIGHT_MAX / f64::from(scene.height)), language)
    }

    /// Returns the causal past for a target and a time, such as `o:3@1.5`.
    ///
    /// # Errors
    /// Fails if the query is malformed, or if its target has no event up to that time.
    #[wasm_bindgen(unchecked_return_type = "wire.Past")]
    pub fn why(&mut self, question: &str) -> Result<JsValue, JsError> {
        Ok(to_js(&lab::why::causal_past(&mut self.figure, question)?))
    }

    /// Renders a link as a QR code in SVG.
    ///
    /// # Errors
    /// Fails if the link is too long for a QR code.
    pub fn code(&self, link: &str) -> Result<String, JsError> {
        lab::qr::svg(link).ok_or_else(|| JsError::new(tr!("the link is too long for a QR code")))
    }

    /// Exports the client history as `edn`, `json` or `csv`.
    ///
    /// # Errors
    /// Fails if the format is unknown, or if the browser cannot allocate the file.
    pub fn history(&self, form: &str) -> Result<Blob, JsError> {
        let format = find_format(&history::FORMATS, form)?;
        let events = lab::shown::history(&self.figure)?;
        lines_to_blob(|line| history::write(&events, format, line))
    }

    /// Exports the trace as `text`, `json` or `shiviz`.
    ///
    /// # Errors
    /// Fails if the format is unknown, or if the browser cannot allocate the file.
    pub fn trace(&self, form: &str) -> Result<Blob, JsError> {
        let format = find_format(&trace::FORMATS, form)?;
        lines_to_blob(|line| trace::write(&self.figure, format, line))
    }
}

/// Collects the lines that `produce` emits into one file.
fn lines_to_blob(produce: impl FnOnce(&mut dyn FnMut(&str))) -> Result<Blob, JsError> {
    let chunks = Array::new();
    let mut chunk = String::new();
    let mut failed = false;
    let mut flush = |chunk: &mut String| {
        match Blob::new_with_str_sequence(&Array::of1(&chunk.as_str().into())) {
            Ok(blob) => drop(chunks.push(&blob)),
            Err(_) => failed = true,
        }
        chunk.clear();
    };
    produce(&mut |line| {
        chunk.push_str(line);
        chunk.push('\n');
        if chunk.len() > CHUNK_BYTES {
            flush(&mut chunk);
        }
    });
    flush(&mut chunk);
    let file = Blob::new_with_blob_sequence(&chunks).ok().filter(|_| !failed);
    file.ok_or_else(|| JsError::new(tr!("the browser has no room for so large a file")))
}

fn find_format<F: Copy>(formats: &[(&str, F)], name: &str) -> Result<F, JsError> {
    let found = formats.iter().find(|(known, _)| *known == name);
    found.map(|(_, format)| *format).ok_or_else(|| JsError::new(&format!("unknown format {name}")))
}
