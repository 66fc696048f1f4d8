//! A captioned animation at the size of a slide, which is written as a GIF.
//!
//! Each frame has a picture of the run, and below it a *band* with one *page* of a caption. There
//! are two clocks: a [`Time`] is simulated time, and a value in `ms` is playback time. The run's
//! *narration* maps one to the other, and has the *cues*: sentences with the times they describe.

use super::caption::{Band, Caption, Page};
use super::options::{PictureArgs, check_frame_pixels};
use crate::terminal;
use anyhow::{Result, ensure};
use figure::image::{self, PrintOptions};
use figure::{Entry, Figure, Narration};
use machine::Time;
use scene::Scene;
use scene::tokens::Theme;
use site::raster::{Animation, Frame, Rasterizer};
use std::io::{self, IsTerminal};
use svg::Coloring;

/// The default size, and the smallest size that leaves room for a picture above its caption.
const DEFAULT_SIZE: (f32, f32) = (1280.0, 720.0);
const SIZE_MIN: (f32, f32) = (480.0, 270.0);

/// The size at which a slide is laid out. A larger slide enlarges this layout, so that its labels
/// can be read on a projector.
const LAYOUT_SIZE: (f32, f32) = (896.0, 504.0);

/// The shortest time between two pictures, in milliseconds.
const FRAME_MS_MIN: u32 = 80;
/// The number of moving pictures above which an animation lowers its frame rate.
const FRAMES_MAX: u32 = 600;
/// The pause before an animation starts again, in milliseconds.
const FINAL_PAUSE_MS: u32 = 2_000;

/// The facts about an animation that must be known before its first picture.
pub struct Outline<'a> {
    /// The diagram.
    pub entry: &'static Entry,
    /// All captions.
    pub captions: Vec<&'a Caption>,
    /// The total time for which the run plays, in milliseconds.
    pub playing_ms: u32,
    /// The link to print below every picture, if any.
    pub link: Option<String>,
}

/// An animation that is being drawn.
pub struct Slides<'a> {
    args: &'a PictureArgs,
    entry: &'static Entry,
    link: Option<String>,
    band: Band,
    /// The size of the picture above the band, in layout units.
    picture_size: (f32, f32),
    /// The number of pixels per layout unit.
    scale: f32,
    frame_ms: u32,
    /// The number of the current caption, such as "2 of 5".
    pub number: String,
    /// The frames so far. Each is shown for the time at the same index in `durations_ms`.
    scenes: Vec<Scene>,
    durations_ms: Vec<u32>,
}

impl<'a> Slides<'a> {
    /// Starts an animation. Fails if `args` asks for a size outside the limits.
    pub fn new(args: &'a PictureArgs, outline: Outline<'_>) -> Result<Self> {
        let Outline { entry, captions, playing_ms, link } = outline;
        let (width, height) = args.size.unwrap_or(DEFAULT_SIZE);
        let scale = args.scale.unwrap_or(1.0);
        let (min_width, min_height) = SIZE_MIN;
        ensure!(
            width >= min_width && height >= min_height,
            "--size {width}x{height}: a GIF needs at least {min_width}x{min_height}; use --scale \
             for fewer pixels"
        );
        check_frame_pixels((width, height), scale)?;
        let enlargement = (width / LAYOUT_SIZE.0).min(height / LAYOUT_SIZE.1).max(1.0);
        let (layout_width, layout_height) = (width / enlargement, height / enlargement);
        let band = Band::new((layout_width, layout_height), captions.into_iter());
        let link_height =
            link.as_deref().map_or(0.0, |link| image::link_height(link, layout_width));
        Ok(Self {
            args,
            entry,
            link,
            picture_size: (layout_width, layout_height - band.height() - link_height),
            band,
            scale: scale * enlargement,
            // A GIF stores its delays in hundredths of a second.
            frame_ms: FRAME_MS_MIN.max((playing_ms / FRAMES_MAX).next_multiple_of(10)),
            number: String::new(),
            scenes: Vec::new(),
            durations_ms: Vec::new(),
        })
    }

    /// Divides a caption into pages that fit below the picture. There is at least one.
    pub fn pages(&self, caption: &Caption) -> Vec<Page> {
        self.band.pages(caption)
    }

    /// Draws a figure at its playhead, with the view and the zoom of `options`.
    pub fn draw(&self, figure: &mut dyn Figure, options: &PrintOptions) -> Scene {
        let PrintOptions { view, zoom, .. } = *options;
        let size = self.picture_size;
        image::print_scene(figure, &PrintOptions { view, zoom, size, ..PrintOptions::default() })
    }

    /// Shows a picture and a page for `ms` milliseconds.
    pub fn hold(&mut self, mut picture: Scene, page: &Page, ms: u32) {
        self.band.append_to(&mut picture, page, &self.number);
        self.scenes.push(picture);
        self.durations_ms.push(ms);
    }

    /// Plays a part of a run in `ms` milliseconds, and shows the pages one after another. The last
    /// picture is just before the end of the part.
    pub fn play(&mut self, figure: &mut dyn Figure, part: &Part<'_>, pages: &[Page], ms: u32) {
        let start_ms = part.start_ms();
        // The frames divide the part's own duration evenly, which stretches it to `ms`.
        let natural_ms = u64::from(part.duration_ms());
        let frame_count = u64::from(ms.div_ceil(self.frame_ms)).max(pages.len() as u64);
        for frame in 0..frame_count {
            let at =
                part.narration.time_after(start_ms + (natural_ms * frame / frame_count) as u32);
            figure.seek(at.clamp(part.from, part.to));
            let page = &pages[(frame * pages.len() as u64 / frame_count) as usize];
            self.hold(self.draw(figure, part.options), page, self.frame_ms);
        }
    }

    /// Returns the GIF, with `description` in its metadata.
    pub fn finish(mut self, rasterizer: &mut Rasterizer, description: &str) -> Result<Vec<u8>> {
        let legend = if self.args.legend { self.entry.legend } else { &[] };
        image::append_footers(&mut self.scenes, legend, self.link.as_deref());
        if let Some(last) = self.durations_ms.last_mut() {
            *last += FINAL_PAUSE_MS;
        }
        let theme = self.args.raster_theme();
        let frame = |(scene, ms)| Frame { svg: to_svg(&scene, theme), ms };
        let frames: Vec<Frame> =
            self.scenes.into_iter().zip(self.durations_ms).map(frame).collect();
        let total = frames.len();
        let is_terminal = io::stderr().is_terminal();
        let animation = Animation { frames: &frames, scale: self.scale, theme, description };
        rasterizer.gif(&animation, |done| {
            let line = format!("Drawing picture {done} of {total}");
            if is_terminal {
                // The last update erases the progress line.
                let line = if done < total { line } else { " ".repeat(line.len()) };
                terminal::print_stderr(&format!("{line}\r"));
            }
        })
    }
}

/// Writes one picture of an animation.
pub fn to_svg(scene: &Scene, theme: Theme) -> String {
    let theme = if theme == Theme::Dark { Coloring::Dark } else { Coloring::Light };
    svg::to_svg(scene, &svg::Options { theme, standalone: true, ..svg::Options::default() })
}

/// A part of a run, which plays slowly where the narration has something to describe.
#[derive(Clone, Copy)]
pub struct Part<'a> {
    /// The narration of the whole run.
    pub narration: &'a Narration,
    /// The view and its zoom.
    pub options: &'a PrintOptions,
    /// The start.
    pub from: Time,
    /// The end, which is not before the start.
    pub to: Time,
}

impl Part<'_> {
    /// Returns the time that the part takes at the automatic speed of a live figure.
    pub fn duration_ms(&self) -> u32 {
        self.ms_until(self.to) - self.start_ms()
    }

    fn start_ms(&self) -> u32 {
        self.ms_until(self.from)
    }

    /// Converts simulated time to playback time, as the inverse of [`Narration::time_after`].
    fn ms_until(&self, at: Time) -> u32 {
        // `pace` lists (simulated time, playback time) points. Interpolate around `at`.
        let segment = self.narration.pace.windows(2).find(|segment| {
            let (segment_end, _) = segment[1];
            at < segment_end
        });
        let Some(&[(from, from_ms), (to, to_ms)]) = segment else {
            return self.narration.duration_ms();
        };
        from_ms + (u64::from(to_ms - from_ms) * (at - from).as_us() / (to - from).as_us()) as u32
    }
}

/// Animates a part of a run, with its narration as captions.
pub fn narrate<'a>(
    figure: &mut dyn Figure,
    whole: &Part<'_>,
    args: &'a PictureArgs,
    link: Option<String>,
) -> Result<Slides<'a>> {
    let Part { narration, options, from, to } = *whole;
    let entry = figure.entry();
    let opening = narration.cue_at(from).map_or(entry.purpose, |cue| cue.text.as_str());
    let later = narration.cues.iter().filter(|cue| from < cue.at && cue.at <= to);
    let cues = [(from, opening)].into_iter().chain(later.map(|cue| (cue.at, cue.text.as_str())));
    let cues: Vec<_> = cues.map(|(at, text)| (at, Caption::default().with(text, false))).collect();
    let captions = cues.iter().map(|(_, caption)| caption).collect();
    let outline = Outline { entry, captions, playing_ms: whole.duration_ms(), link };
    let mut slides = Slides::new(args, outline)?;
    for (index, (start, caption)) in cues.iter().enumerate() {
        let next_start = cues.get(index + 1).map(|(at, _)| *at);
        let part = Part { from: *start, to: next_start.unwrap_or(to), ..*whole };
        let pages = slides.pages(caption);
        let ms = part.duration_ms().max(pages.iter().map(Page::reading_ms).sum());
        slides.number = format!("{} of {}", index + 1, cues.len());
        slides.play(figure, &part, &pages, ms);
        // `play` stops just before the end, so add the final picture. `finish` gives it a duration.
        if next_start.is_none()
            && let Some(page) = pages.last()
        {
            figure.seek(to);
            slides.hold(slides.draw(figure, options), page, 0);
        }
    }
    Ok(slides)
}
