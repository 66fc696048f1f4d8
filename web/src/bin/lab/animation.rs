//! Bindings for the frames of a GIF or a video, which are those of the command's GIFs.

use super::bitmap::bitmap;
use figure::image::{self, PrintOptions};
use lab::slides::{Excerpt, Format, Slides, Story};
use machine::Time;
use wasm_bindgen::prelude::*;

/// A captioned animation at the size of a slide.
#[wasm_bindgen]
pub struct Animation {
    format: Format<'static>,
    slides: Option<Slides>,
}

#[wasm_bindgen]
impl Animation {
    /// Creates an animation without frames. By default, it has the frame rate of a GIF.
    #[must_use]
    #[wasm_bindgen(constructor)]
    pub fn new(frame_ms: Option<u32>) -> Animation {
        let gif = Format::default();
        Self { format: Format { frame_ms: frame_ms.unwrap_or(gif.frame_ms), ..gif }, slides: None }
    }

    /// Animates a story, given as JSON. Returns the duration of each frame in milliseconds.
    ///
    /// # Errors
    /// Fails if the story is invalid.
    pub fn story(&mut self, json: &str) -> Result<Vec<u32>, JsError> {
        let slides = Slides::of_story(&Story::from_json(json)?, &self.format)?;
        Ok(self.slides.insert(slides).durations_ms())
    }

    /// Animates a link's whole run. The first frame shows the time `poster`, or else a
    /// representative time. Returns the duration of each frame in milliseconds.
    ///
    /// # Errors
    /// Fails if the link names no known diagram.
    pub fn run(&mut self, link: &str, poster: Option<f64>) -> Result<Vec<u32>, JsError> {
        let (mut figure, _) = lab::open::link(link)?;
        let view =
            figure.entry().view_index(figure.opened().view.as_deref()).unwrap_or(figure::MAIN_VIEW);
        image::run_for_view(&mut figure, view);
        let excerpt = Excerpt {
            view,
            zoom: PrintOptions::for_view(view, link).zoom,
            from: Time::ZERO,
            to: figure.computed_until().min(figure.end()),
            poster: poster.map_or_else(|| figure.representative_time(), |us| Time::us(us as u64)),
        };
        Ok(self.slides.insert(Slides::of_run(figure, excerpt, &self.format)).durations_ms())
    }

    /// Paints a frame, with the fonts for the tag `language`.
    ///
    /// # Errors
    /// Fails if there is no such frame, or if the browser has no `OffscreenCanvas`.
    #[wasm_bindgen(unchecked_return_type = "ImageBitmap")]
    pub fn bitmap(&mut self, index: usize, dark: bool, language: &str) -> Result<JsValue, JsValue> {
        let frame = self.slides.as_mut().and_then(|it| Some((it.draw(index)?, it.scale())));
        let (scene, scale) = frame.ok_or_else(|| JsError::new("there is no such frame"))?;
        bitmap(&scene, dark, scale.into(), language)
    }
}
