//! Converts SVG to PNG. It uses only embedded fonts, so the result is the same on every machine.

use anyhow::{Context, Result};
use resvg::tiny_skia::{Pixmap, Transform};
use resvg::usvg::fontdb::Database;
use resvg::usvg::{Options, Tree};
use std::sync::Arc;

/// The family used for all sans-serif text. It derives from Liberation Sans, whose metrics the
/// scenes use for layout.
const FAMILY: &str = "Bivalent Sans";

/// The family in two weights, and a font for the symbols that it lacks. See static/fonts/README.md.
const FONTS: [&[u8]; 3] = [
    include_bytes!("../../../static/fonts/BivalentSans-Regular.ttf"),
    include_bytes!("../../../static/fonts/BivalentSans-Bold.ttf"),
    include_bytes!("../../../static/fonts/BivalentSymbols-Regular.ttf"),
];

/// Renders `svg` with `scale` pixels per CSS pixel, and stores `description` in the PNG's metadata.
///
/// # Errors
/// Fails if `svg` is invalid or the image is too large to allocate.
pub fn png(svg: &str, scale: f32, description: &str) -> Result<Vec<u8>> {
    encode(vec![rasterize(svg, scale)?], None, description)
}

/// Renders pictures of equal size as an animated PNG (APNG) that repeats. Each picture is shown for
/// `frame_ms` milliseconds, and the last one for two seconds.
///
/// # Errors
/// Fails if there is no picture, or if a picture is invalid.
pub fn animation(svgs: &[String], frame_ms: u16, description: &str) -> Result<Vec<u8>> {
    let frames: Vec<Pixmap> = svgs.iter().map(|svg| rasterize(svg, 1.0)).collect::<Result<_>>()?;
    encode(frames, Some(frame_ms), description)
}

fn rasterize(svg: &str, scale: f32) -> Result<Pixmap> {
    let mut fonts = Database::new();
    FONTS.iter().for_each(|font| fonts.load_font_data(font.to_vec()));
    fonts.set_sans_serif_family(FAMILY);
    let options =
        Options { fontdb: Arc::new(fonts), font_family: FAMILY.to_owned(), ..Options::default() };
    let tree = Tree::from_str(svg, &options)?;
    let pixels = |length: f32| (length * scale).round() as u32;
    let (width, height) = (pixels(tree.size().width()), pixels(tree.size().height()));
    let mut pixmap = Pixmap::new(width, height)
        .with_context(|| format!("cannot allocate an image of {width} by {height} pixels"))?;
    resvg::render(&tree, Transform::from_scale(scale, scale), &mut pixmap.as_mut());
    Ok(pixmap)
}

/// Encodes one picture, or an animation if `frame_ms` is given.
fn encode(frames: Vec<Pixmap>, frame_ms: Option<u16>, description: &str) -> Result<Vec<u8>> {
    let (first, count) = (frames.first().context("an animation needs a picture")?, frames.len());
    let mut file = Vec::new();
    let mut encoder = png::Encoder::new(&mut file, first.width(), first.height());
    encoder.set_color(png::ColorType::Rgba);
    encoder.add_itxt_chunk("Description".to_owned(), description.to_owned())?;
    if frame_ms.is_some() {
        encoder.set_animated(count as u32, 0)?;
    }
    let mut writer = encoder.write_header()?;
    for (number, frame) in (1..).zip(frames) {
        if let Some(delay) = frame_ms {
            writer.set_frame_delay(if number == count { 2_000 } else { delay }, 1_000)?;
        }
        writer.write_image_data(&frame.take_demultiplied())?;
    }
    writer.finish()?;
    Ok(file)
}
