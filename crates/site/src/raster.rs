//! Converts SVG to PNG and GIF.

mod fonts;
mod layers;
mod palette;
mod patches;
mod resolver;

use anyhow::{Context, Result, ensure};
use fonts::Fonts;
use gif::{AnyExtension, Extension, Repeat};
use layers::Layers;
use palette::Palette;
use patches::Screen;
use po_files::east_asian;
use resvg::tiny_skia::{Pixmap, Transform};
use resvg::usvg::{Size, Tree};
use scene::tokens::Theme;

/// The number of an animation's pictures from which its palette is chosen.
const PALETTE_SAMPLES: usize = 8;

/// The play count of an APNG that repeats forever.
const LOOP_FOREVER: u32 = 0;

const MS_PER_SECOND: u16 = 1_000;

/// CSS defines 96 pixels as one inch.
const CSS_PIXELS_PER_METRE: f32 = 96.0 / 0.0254;

/// A GIF measures delays in ticks of a hundredth of a second.
const MS_PER_GIF_TICK: u32 = 10;

/// Renders `svg` as [`Rasterizer::png`] does, but only with the embedded fonts. The result is the
/// same on every machine.
///
/// # Errors
/// Fails if `svg` is invalid or the image is too large to allocate.
pub fn png(svg: &str, scale: f32, description: &str) -> Result<Vec<u8>> {
    Rasterizer { fonts: Fonts::embedded(), language: None }.png(svg, scale, description)
}

/// One picture of an animation.
pub struct Frame {
    /// The picture.
    pub svg: String,
    /// The time for which the picture is shown, in milliseconds.
    pub ms: u32,
}

/// A sequence of pictures of equal size, which repeats.
pub struct Animation<'a> {
    /// The pictures.
    pub frames: &'a [Frame],
    /// The number of pixels per CSS pixel.
    pub scale: f32,
    /// The theme of the pictures.
    pub theme: Theme,
    /// The text for the file's metadata.
    pub description: &'a str,
}

/// Renders pictures. A character that the embedded fonts lack comes from an installed font.
pub struct Rasterizer {
    fonts: Fonts,
    /// The tag of the pictures' language, if they have one.
    language: Option<String>,
}

impl Rasterizer {
    /// Draws East Asian text with a font that has the letter forms of the language with this tag.
    #[must_use]
    pub fn new(tag: Option<&str>) -> Self {
        let fonts = Fonts::with_installed(east_asian::families(tag.unwrap_or("en")));
        Self { fonts, language: tag.map(str::to_owned) }
    }

    /// Returns the bytes of an SVG file that names the fonts which a PNG would use.
    #[must_use]
    pub fn svg_file(&self, svg: String) -> Vec<u8> {
        east_asian::with_fonts(svg, self.language.as_deref()).into_bytes()
    }

    /// Returns the names of the fonts of which one should be installed, if East Asian characters
    /// have been drawn as boxes.
    #[must_use]
    pub fn fonts_to_install(&self) -> Option<&'static [&'static str]> {
        self.missing_characters()
            .any(east_asian::contains)
            .then_some(self.fonts.east_asian_families)
    }

    /// Returns the characters that have been drawn as boxes so far, sorted by code point.
    pub fn missing_characters(&self) -> impl Iterator<Item = char> {
        self.fonts.missing_characters()
    }

    /// Renders `svg` with `scale` pixels per CSS pixel, and stores `description` in the metadata.
    /// The file states its density, so that its size on paper does not depend on `scale`.
    ///
    /// # Errors
    /// Fails if `svg` is invalid or the image is too large to allocate.
    pub fn png(&mut self, svg: &str, scale: f32, description: &str) -> Result<Vec<u8>> {
        let pixmap = self.rasterize(svg, scale)?;
        let mut file = Vec::new();
        let mut writer = png_encoder(&mut file, &pixmap, scale, description)?.write_header()?;
        writer.write_image_data(&pixmap.take_demultiplied())?;
        writer.finish()?;
        Ok(file)
    }

    /// Parses `svg`, and sets its text in the fonts that a PNG would use.
    ///
    /// # Errors
    /// Fails if `svg` is invalid.
    pub fn lay_out(&mut self, svg: &str) -> Result<Tree> {
        self.fonts.lay_out(svg)
    }

    /// Renders an animated PNG (APNG).
    ///
    /// # Errors
    /// Fails if there is no picture, or if a picture is invalid.
    pub fn animated_png(&mut self, animation: &Animation<'_>) -> Result<Vec<u8>> {
        let Animation { frames, scale, description, .. } = *animation;
        let first = frames.first().context("an animation needs a picture")?;
        let mut file = Vec::new();
        let mut layers = Layers::default();
        let first = layers.rasterize(&first.svg, scale, &mut self.fonts)?;
        let mut encoder = png_encoder(&mut file, &first, scale, description)?;
        encoder.set_animated(frames.len() as u32, LOOP_FOREVER)?;
        let mut writer = encoder.write_header()?;
        for frame in frames {
            writer.set_frame_delay(frame.ms.try_into()?, MS_PER_SECOND)?;
            let picture = layers.rasterize(&frame.svg, scale, &mut self.fonts)?;
            writer.write_image_data(&picture.take_demultiplied())?;
        }
        writer.finish()?;
        Ok(file)
    }

    /// Renders a GIF, in which each frame holds only the pixels that have changed. Calls `progress`
    /// with the number of finished pictures.
    ///
    /// # Errors
    /// Fails if there is no picture, if a picture is invalid, or if their sizes differ.
    pub fn gif(
        &mut self,
        animation: &Animation<'_>,
        mut progress: impl FnMut(usize),
    ) -> Result<Vec<u8>> {
        let Animation { frames, scale, theme, description } = *animation;
        // Sampling backwards always includes the final picture.
        let stride = frames.len().div_ceil(PALETTE_SAMPLES).max(1);
        let samples = frames.iter().rev().step_by(stride);
        let mut layers = Layers::default();
        let samples = samples.map(|frame| layers.rasterize(&frame.svg, scale, &mut self.fonts));
        let samples: Vec<Pixmap> = samples.collect::<Result<_>>()?;
        let final_picture = samples.first().context("an animation needs a picture")?;
        let (width, height) =
            (final_picture.width().try_into()?, final_picture.height().try_into()?);
        let mut palette = Palette::new(theme, &samples);
        let mut screen = Screen::like(final_picture);
        drop(samples);

        let mut patches: Vec<gif::Frame<'_>> = Vec::new();
        for (done, frame) in (1..).zip(frames) {
            let picture = layers.rasterize(&frame.svg, scale, &mut self.fonts)?;
            ensure!(screen.fits(&picture), "the pictures of an animation differ in size");
            patches.extend(screen.show(picture, &mut palette));
            // An unchanged picture adds no patch, and prolongs the previous one instead.
            if let Some(patch) = patches.last_mut() {
                let rounded_ticks = (frame.ms + MS_PER_GIF_TICK / 2) / MS_PER_GIF_TICK;
                let ticks = u16::try_from(rounded_ticks).unwrap_or(u16::MAX);
                patch.delay = patch.delay.saturating_add(ticks);
            }
            progress(done);
        }
        let mut encoder = gif::Encoder::new(Vec::new(), width, height, &palette.bytes())?;
        encoder.set_repeat(Repeat::Infinite)?;
        let comment = AnyExtension::from(Extension::Comment);
        encoder.write_raw_extension(comment, &[description.as_bytes()])?;
        patches.iter().try_for_each(|patch| encoder.write_lzw_pre_encoded_frame(patch))?;
        Ok(encoder.into_inner()?)
    }

    fn rasterize(&mut self, svg: &str, scale: f32) -> Result<Pixmap> {
        let tree = self.fonts.lay_out(svg)?;
        paint(tree.size(), &[&tree], scale)
    }
}

/// Paints parsed pictures of one size on top of each other.
fn paint(size: Size, trees: &[&Tree], scale: f32) -> Result<Pixmap> {
    let pixels = |length: f32| (length * scale).round() as u32;
    let (width, height) = (pixels(size.width()), pixels(size.height()));
    let mut pixmap = Pixmap::new(width, height)
        .with_context(|| format!("cannot allocate an image of {width} by {height} pixels"))?;
    for tree in trees {
        resvg::render(tree, Transform::from_scale(scale, scale), &mut pixmap.as_mut());
    }
    Ok(pixmap)
}

fn png_encoder<'a>(
    file: &'a mut Vec<u8>,
    first: &Pixmap,
    scale: f32,
    description: &str,
) -> Result<png::Encoder<'static, &'a mut Vec<u8>>> {
    let mut encoder = png::Encoder::new(file, first.width(), first.height());
    encoder.set_color(png::ColorType::Rgba);
    let density = (scale * CSS_PIXELS_PER_METRE).round() as u32;
    let unit = png::Unit::Meter;
    encoder.set_pixel_dims(Some(png::PixelDimensions { xppu: density, yppu: density, unit }));
    encoder.add_itxt_chunk("Description".to_owned(), description.to_owned())?;
    Ok(encoder)
}
