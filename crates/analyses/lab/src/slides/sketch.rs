//! The animation of a sketch or a sequence: one loop of a repeating figure, without captions.

use super::caption::Page;
use super::layout::Layout;
use super::{Excerpt, FINAL_PAUSE_MS, Format, Part, Shot, Slide, Slides};
use figure::Figure;

impl Slides {
    /// Animates the part of a sketch's loop that lies within an excerpt.
    pub(super) fn of_sketch(figure: Figure, excerpt: Excerpt, format: &Format<'_>) -> Self {
        let Excerpt { view, zoom, from, to, .. } = excerpt;
        let cycle = figure.cycle(view);
        let from = from.max(cycle.time_after(0));
        let to = to.min(cycle.time_after(cycle.duration_ms())).max(from);
        let part = Part { narration: &cycle, from, to };
        let mut slides = Self {
            title: String::new(),
            verdicts: None,
            layout: Layout::bare(format, |width| {
                figure.needed_height(view, width).unwrap_or_default()
            }),
            runs: vec![figure],
            frame_ms: format.frame_ms_for(part.duration_ms()),
            frames: Vec::new(),
        };
        let shot =
            Shot { run: 0, view, zoom, at: to, highlight: Vec::new(), number: String::new() };
        let outcome =
            |ms| Slide { shot: shot.clone(), page: Page::default(), ms, is_playing: false };
        // A preview shows only the first frame.
        slides.frames.push(outcome(FINAL_PAUSE_MS / 4));
        slides.play(&shot, part, &[Page::default()], part.duration_ms());
        slides.frames.push(outcome(0));
        slides
    }
}
