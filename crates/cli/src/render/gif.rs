//! Writes a captioned animation as a GIF. [`lab::slides`] draws its frames.

use super::options::{PictureArgs, check_frame_pixels};
use crate::progress::Step;
use anyhow::{Result, ensure};
use figure::image;
use lab::slides::{Format, Slides};
use scene::Scene;
use scene::tokens::Theme;
use site::raster::{Animation, Frame, Rasterizer};
use svg::Coloring;

/// The smallest size that leaves room for a picture between its title and its caption.
const SIZE_MIN: (f32, f32) = (480.0, 270.0);

/// A GIF that is about to be written.
pub struct Gif<'a> {
    args: &'a PictureArgs,
    /// The format of its slides.
    pub format: Format<'a>,
}

impl<'a> Gif<'a> {
    /// Prepares a GIF with `link` below every frame. Fails if its size is outside the limits.
    pub fn new(args: &'a PictureArgs, link: Option<&'a str>) -> Result<Self> {
        let default = Format::default();
        let (min_width, min_height) = SIZE_MIN;
        let (width, height) = args.size_like(default.size, min_height);
        ensure!(
            width >= min_width && height >= min_height,
            "--size {width}x{height}: a GIF needs at least {min_width}x{min_height}; use --scale \
             for fewer pixels"
        );
        check_frame_pixels((width, height), args.scale.unwrap_or(1.0))?;
        let is_size_exact = args.has_height();
        Ok(Self { args, format: Format { size: (width, height), is_size_exact, link, ..default } })
    }

    /// Returns the file, with `description` in its metadata. A legend explains `view`.
    pub fn encode(
        &self,
        mut slides: Slides,
        view: usize,
        rasterizer: &mut Rasterizer,
        description: &str,
    ) -> Result<Vec<u8>> {
        let step = Step::start("Playing the run");
        let mut scenes: Vec<Scene> = (0..).map_while(|index| slides.draw(index)).collect();
        let legend = if self.args.legend { slides.entry().legend_of(view) } else { &[] };
        image::append_footers(&mut scenes, legend, slides.link());
        let theme = self.args.raster_theme();
        let frames = frames(&scenes, slides.durations_ms(), theme);
        let scale = self.args.scale.unwrap_or(1.0) * slides.scale();
        let animation = Animation { frames: &frames, scale, theme, description };
        step.turn_to("Drawing the pictures");
        rasterizer.gif(&animation, |done| step.count(done, frames.len()))
    }
}

/// Returns the pictures of an animation, each with its duration.
pub fn frames(scenes: &[Scene], ms: impl IntoIterator<Item = u32>, theme: Theme) -> Vec<Frame> {
    let theme = if theme == Theme::Dark { Coloring::Dark } else { Coloring::Light };
    let options = svg::Options { theme, standalone: true, ..svg::Options::default() };
    scenes.iter().zip(ms).map(|(it, ms)| Frame { svg: svg::to_svg(it, &options), ms }).collect()
}
