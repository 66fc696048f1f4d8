//! The frames of a captioned animation at the size of a slide. The command and the browser both
//! take the frames of their GIFs from here, and only paint and encode them.
//!
//! There are two clocks: a [`Time`] is simulated time, and a value in `ms` is playback time. A run's
//! *narration* maps one to the other, and has the *cues*: sentences with the times they describe.

mod caption;
mod layout;
mod run;
mod sketch;
mod story;

pub use run::Excerpt;
pub use story::{Story, StoryError};

use caption::Page;
use figure::image::{self, PrintOptions};
use figure::{Clock, Entry, Figure, FocusTarget, Narration};
use i18n::translate;
use layout::{Layout, Texts};
use machine::Time;
use scene::{Scene, Target};

/// The number of moving pictures above which an animation lowers its frame rate.
const FRAMES_MAX: u32 = 600;
/// The pause before an animation starts again, in milliseconds.
const FINAL_PAUSE_MS: u32 = 2_000;

/// The size and the frame rate of an animation.
#[derive(Clone, Copy, Debug)]
pub struct Format<'a> {
    /// The width and height in CSS pixels.
    pub size: (f32, f32),
    /// True if the link must fit into `size`. Otherwise a long link adds to the height.
    pub is_size_exact: bool,
    /// The shortest time between two pictures, in milliseconds.
    pub frame_ms: u32,
    /// A link for which each frame leaves room. [`image::append_footers`] prints it there.
    pub link: Option<&'a str>,
}

impl Default for Format<'_> {
    /// Returns the format of a GIF.
    fn default() -> Self {
        Self { size: (1280.0, 720.0), is_size_exact: false, frame_ms: 80, link: None }
    }
}

impl Format<'_> {
    /// Returns the time between two pictures of an animation that plays for `playing_ms` in total.
    fn frame_ms_for(&self, playing_ms: u32) -> u32 {
        // A GIF stores its delays in hundredths of a second.
        self.frame_ms.max((playing_ms / FRAMES_MAX).next_multiple_of(10))
    }
}

/// One moment of one run in one view, with the texts that belong to it.
#[derive(Clone)]
struct Shot {
    /// An index into [`Slides::runs`].
    run: usize,
    view: usize,
    zoom: f32,
    at: Time,
    /// The items to highlight, as in a story's step.
    highlight: Vec<String>,
    /// The number of the caption, such as "2 of 5".
    number: String,
}

/// One frame.
struct Slide {
    shot: Shot,
    page: Page,
    ms: u32,
    /// False if the picture rests, so that all its objects have their full size.
    is_playing: bool,
}

/// An animation, whose frames are drawn on demand.
pub struct Slides {
    title: String,
    /// The ids of the verdicts that replace the result.
    verdicts: Option<Vec<String>>,
    /// The completely computed runs, which all belong to one diagram. There is at least one.
    runs: Vec<Figure>,
    layout: Layout,
    frame_ms: u32,
    frames: Vec<Slide>,
}

impl Slides {
    /// Returns the diagram.
    #[must_use]
    pub fn entry(&self) -> &'static Entry {
        self.runs[0].entry()
    }

    /// Returns the number of CSS pixels in one unit of a frame's scene.
    #[must_use]
    pub fn scale(&self) -> f32 {
        self.layout.scale
    }

    /// Returns the link for which each frame leaves room.
    #[must_use]
    pub fn link(&self) -> Option<&image::PrintedLink> {
        self.layout.link.as_ref()
    }

    /// Returns the time for which each frame is shown, in milliseconds.
    #[must_use]
    pub fn durations_ms(&self) -> Vec<u32> {
        let mut durations: Vec<u32> = self.frames.iter().map(|frame| frame.ms).collect();
        if let Some(last) = durations.last_mut() {
            *last += FINAL_PAUSE_MS;
        }
        durations
    }

    /// Draws a frame. Returns `None` after the last one.
    pub fn draw(&mut self, index: usize) -> Option<Scene> {
        let Slide { shot, page, is_playing, .. } = self.frames.get(index)?;
        let figure = &mut self.runs[shot.run];
        figure.seek(shot.at);
        // The result and the controls are not in the picture, so they match no object.
        let focus = |item: &String| FocusTarget::Focus(Target::parse(item)).into();
        figure.set_highlights(shot.highlight.iter().map(focus).collect());
        let (view, zoom, size) = (shot.view, shot.zoom, self.layout.picture_size);
        let options =
            PrintOptions { view, zoom, size, is_playing: *is_playing, ..Default::default() };
        let picture = image::print_scene(figure, &options);
        let texts = Texts {
            title: &self.title,
            time: &clock_text(figure, shot),
            report: &figure.report(),
            verdicts: self.verdicts.as_deref(),
            explains_result: shot.highlight.iter().any(|item| item == "result"),
            page,
            number: &shot.number,
        };
        Some(self.layout.draw(picture, &texts))
    }

    /// Shows each page for its reading time, and the last one for `pause_ms` longer.
    fn hold(&mut self, shot: &Shot, pages: Vec<Page>, pause_ms: u32) {
        let count = pages.len();
        for (number, page) in (1..).zip(pages) {
            let ms = page.reading_ms() + if number == count { pause_ms } else { 0 };
            self.frames.push(Slide { shot: shot.clone(), page, ms, is_playing: false });
        }
    }

    /// Plays a part of a shot's run in `ms` milliseconds, and shows the pages one after another.
    /// The last picture is just before the end of the part.
    fn play(&mut self, shot: &Shot, part: Part<'_>, pages: &[Page], ms: u32) {
        let start_ms = part.ms_until(part.from);
        // The frames divide the part's own duration evenly, which stretches it to `ms`.
        let natural_ms = u64::from(part.duration_ms());
        let frame_count = u64::from(ms.div_ceil(self.frame_ms)).max(pages.len() as u64);
        for frame in 0..frame_count {
            let elapsed_ms = start_ms + (natural_ms * frame / frame_count) as u32;
            let at = part.narration.time_after(elapsed_ms).clamp(part.from, part.to);
            self.frames.push(Slide {
                shot: Shot { at, highlight: Vec::new(), ..shot.clone() },
                page: pages[(frame * pages.len() as u64 / frame_count) as usize].clone(),
                ms: self.frame_ms,
                is_playing: true,
            });
        }
    }
}

/// Returns true if a view does not change over time.
fn is_timeless(entry: &Entry, view: usize) -> bool {
    entry.tabs().nth(view).is_some_and(|view| view.timeless)
}

/// Returns a shot's time as the playback bar shows it. A timeless view has none.
fn clock_text(figure: &Figure, shot: &Shot) -> String {
    let seconds = shot.at.as_us() as f64 / 1e6;
    match figure.clock() {
        _ if is_timeless(figure.entry(), shot.view) => String::new(),
        Clock::Steps(step) => format!("{} {}", translate(step), seconds.floor()),
        Clock::Time => format!("{seconds:.2} s"),
    }
}

/// A part of a run, which plays slowly where the narration has something to describe.
#[derive(Clone, Copy)]
struct Part<'a> {
    /// The narration of the whole run.
    narration: &'a Narration,
    from: Time,
    /// The end, which is not before the start.
    to: Time,
}

impl Part<'_> {
    /// Returns the time that the part takes at the automatic speed of a live figure.
    fn duration_ms(&self) -> u32 {
        self.ms_until(self.to) - self.ms_until(self.from)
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
