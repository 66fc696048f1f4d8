//! The animation of a run, with its narration as captions.

use super::caption::{Caption, Page};
use super::layout::Layout;
use super::{Format, Part, Shot, Slide, Slides, is_timeless};
use figure::Figure;
use i18n::{tr, translate};
use machine::Time;

/// The part of a run that an animation shows, and its view.
#[derive(Clone, Copy, Debug)]
pub struct Excerpt {
    /// The view, as in [`figure::Frame::view`].
    pub view: usize,
    /// The span of the time axis, as in [`figure::Frame::zoom`].
    pub zoom: f32,
    /// The start.
    pub from: Time,
    /// The end, which is not before the start.
    pub to: Time,
    /// The moment that makes the run's point. A preview shows only an animation's first frame, so
    /// that frame has this moment, or the nearest one in the excerpt.
    pub poster: Time,
}

impl Slides {
    /// Animates an excerpt of a completely computed run.
    #[must_use]
    pub fn of_run(figure: Figure, excerpt: Excerpt, format: &Format<'_>) -> Self {
        if figure.entry().is_sketch(excerpt.view) {
            return Self::of_sketch(figure, excerpt, format);
        }
        let Excerpt { view, zoom, from, to, poster } = excerpt;
        let (entry, narration) = (figure.entry(), figure.narration_of(view));
        let whole = Part { narration: &narration, from, to };
        let poster = poster.clamp(from, to);
        let plays = !is_timeless(entry, view);
        let caption_at = |time| {
            let cue = narration.cue_at(time).filter(|_| plays);
            Caption::plain(cue.map_or(translate(entry.purpose), |cue| &cue.text))
        };
        let later = narration.cues.iter().map(|cue| cue.at).filter(|at| from < *at && *at <= to);
        let cues: Vec<_> = [from].into_iter().chain(later).map(|at| (at, caption_at(at))).collect();
        let mut slides = Self {
            title: translate(entry.title).to_owned(),
            verdicts: None,
            runs: vec![figure],
            layout: Layout::new(format, cues.iter().map(|(_, caption)| caption), true),
            frame_ms: format.frame_ms_for(whole.duration_ms()),
            frames: Vec::new(),
        };
        let mut shot =
            Shot { run: 0, view, zoom, at: poster, highlight: Vec::new(), number: String::new() };
        slides.hold(&shot, slides.layout.band.pages(&caption_at(poster)), 0);
        for (index, (start, caption)) in cues.iter().enumerate().filter(|_| plays) {
            let next_start = cues.get(index + 1).map(|(at, _)| *at);
            let part = Part { from: *start, to: next_start.unwrap_or(to), ..whole };
            let mut pages = slides.layout.band.pages(caption);
            let ms = part.duration_ms().max(pages.iter().map(Page::reading_ms).sum());
            shot.number = tr!("{number} of {total}", number = index + 1, total = cues.len());
            slides.play(&shot, part, &pages, ms);
            // `play` stops just before the end, so add the picture for the final pause.
            if let Some(page) = pages.pop().filter(|_| next_start.is_none()) {
                slides.frames.push(Slide {
                    shot: Shot { at: to, ..shot.clone() },
                    page,
                    ms: 0,
                    is_playing: false,
                });
            }
        }
        slides
    }
}
