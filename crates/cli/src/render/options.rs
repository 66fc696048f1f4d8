//! The options that `render` and `story render` share, and the limits of their pictures.

use crate::{input_file, parsers, terminal, text};
use anyhow::{Result, anyhow, bail, ensure};
use content::languages;
use content::story::locale::Locale;
use figure::image::PrintOptions;
use figure::{Entry, MAIN_VIEW};
use scene::tokens::Theme;
use site::raster::Rasterizer;
use svg::Coloring;

#[derive(clap::Args)]
pub struct PictureArgs {
    /// The colour theme: light, dark or auto. With auto, an SVG follows the
    /// reader's system setting and the other formats are light
    #[arg(long, verbatim_doc_comment, hide_possible_values = true, default_value = "auto", value_parser = parsers::one_of(&THEMES))]
    theme: Coloring,
    /// Image size in CSS pixels, from 160x120 to 8192x8192, or a width alone
    /// [default: 640x440, 1280x720 for a GIF; a sketch chooses its height]
    #[arg(long, verbatim_doc_comment, value_name = "W[xH]", value_parser = parse_size)]
    size: Option<(f32, Option<f32>)>,
    /// PNG or GIF pixels per CSS pixel, from 0.1 to 10. A PNG is limited to 16384
    /// pixels per side and 67 million pixels in total [default: 1]
    #[arg(long, verbatim_doc_comment, value_name = "N", value_parser = parse_scale)]
    pub scale: Option<f32>,
    /// The view to draw. The default is the view in the link, or else the
    /// main picture
    #[arg(long, verbatim_doc_comment, value_name = "ID")]
    pub view: Option<String>,
    /// Add a legend of the symbols in the picture, which makes the image taller
    #[arg(long)]
    pub legend: bool,
    /// The language of the picture's texts: en, a built-in language such
    /// as zh-Hans, or a PO file whose name ends in .po. The default is
    /// English, or a story's own language
    #[arg(long, verbatim_doc_comment, value_name = "LANGUAGE")]
    lang: Option<String>,
    /// Print the link below the picture. This is the default, except for a story
    #[arg(long = "link", overrides_with = "no_link")]
    pub with_link: bool,
    /// Do not print the link below the picture
    #[arg(long)]
    pub no_link: bool,
}

const THEMES: [(&str, Coloring); 3] =
    [("light", Coloring::Light), ("dark", Coloring::Dark), ("auto", Coloring::Auto)];

/// Smallest and largest width, in CSS pixels.
pub const WIDTH_LIMITS: (u32, u32) = (160, 8192);

/// Smallest and largest height, in CSS pixels.
pub const HEIGHT_LIMITS: (u32, u32) = (120, 8192);

/// The smallest height that a picture chooses, because a narrow picture stacks its parts.
const CHOSEN_HEIGHT_MIN: f32 = 340.0;

/// Smallest and largest number of PNG pixels per CSS pixel.
pub const SCALE_LIMITS: (f32, f32) = (0.1, 10.0);

/// Maximum width or height of a PNG, in pixels.
pub const SIDE_MAX: f32 = 16384.0;

/// Maximum number of pixels in a PNG. Each pixel takes about 8 bytes of memory.
pub const AREA_MAX: f32 = 8192.0 * 8192.0;

/// Maximum number of pixels in one frame of an animation, without its legend.
pub const FRAME_AREA_MAX: f32 = 3840.0 * 2160.0;

/// The largest number of missing characters that a warning lists.
const LISTED_CHARACTERS_MAX: usize = 20;

impl PictureArgs {
    /// Returns the language that `--lang` selects, unless that is the `default` tag.
    pub fn locale(&self, default: Option<&str>) -> Result<Option<Locale>> {
        let Some(name) = self.lang.as_deref() else { return Ok(None) };
        let tag = po_files::tag::parse(name).ok();
        if tag.is_some() && tag.as_deref() == default {
            return Ok(None);
        }
        let is_built_in =
            |tag: &&str| tag.split('-').next() == Some("en") || languages::find(tag).is_some();
        let locale = if name.to_ascii_lowercase().ends_with(".po") {
            Locale::new(None, Some((name, &input_file::read_input(name, name)?)))
        } else if let Some(tag) = tag.as_deref().filter(is_built_in) {
            Locale::new(Some(tag), None)
        } else {
            let tags: Vec<_> = languages::LANGUAGES.iter().map(|language| language.tag).collect();
            bail!(
                "--lang {name:?} is not built in; use en, {}, or a PO file whose name ends in .po",
                tags.join(", ")
            );
        };
        locale.map(Some).map_err(|message| anyhow!(message))
    }

    /// Returns the index of the view that `--view` names, or else of the view with the id
    /// `fallback`.
    pub fn view_index(&self, entry: &Entry, fallback: Option<&str>) -> Result<usize> {
        let Some(id) = &self.view else {
            return Ok(entry.view_index(fallback).unwrap_or(MAIN_VIEW));
        };
        let suggestion = || text::suggestion(id, entry.view_ids());
        entry
            .view_index(Some(id))
            .map_err(|_| anyhow!("{} has no view {id:?}{}", entry.id, suggestion()))
    }

    /// Returns the options for a picture of `link`, without the link printed below it.
    pub fn print_options(&self, view: usize, link: &str) -> PrintOptions {
        let defaults = PrintOptions::for_view(view, link);
        let (size, is_size_exact) =
            (self.size_like(defaults.size, CHOSEN_HEIGHT_MIN), self.has_height());
        PrintOptions { size, is_size_exact, theme: self.theme, legend: self.legend, ..defaults }
    }

    /// Returns true if `--size` gives a height.
    pub fn has_height(&self) -> bool {
        matches!(self.size, Some((_, Some(_))))
    }

    /// Returns true if `--size` gives a width alone.
    pub fn has_only_width(&self) -> bool {
        matches!(self.size, Some((_, None)))
    }

    /// Returns the size. A width alone gets the proportions of `default`, and at least `height_min`.
    pub fn size_like(&self, default: (f32, f32), height_min: f32) -> (f32, f32) {
        let Some((width, height)) = self.size else { return default };
        (width, height.unwrap_or((width * default.1 / default.0).round().max(height_min)))
    }

    /// The theme of a PNG or GIF, which cannot follow the reader's system setting.
    pub fn raster_theme(&self) -> Theme {
        if self.theme == Coloring::Dark { Theme::Dark } else { Theme::Light }
    }
}

/// Checks that a PNG of this size in CSS pixels is within the limits.
pub fn check_pixels((width, height): (f32, f32), scale: f32) -> Result<()> {
    let side = width.max(height) * scale;
    if side > SIDE_MAX {
        bail!("--scale {scale}: a side would have {side} pixels; the limit is {SIDE_MAX}");
    }
    if width * height * scale * scale > AREA_MAX {
        bail!("--scale {scale}: the image would exceed the limit of {AREA_MAX} pixels");
    }
    Ok(())
}

/// Checks that an animation of this size in CSS pixels is within the limits.
pub fn check_frame_pixels(size: (f32, f32), scale: f32) -> Result<()> {
    let (width, height) = ((size.0 * scale).round(), (size.1 * scale).round());
    ensure!(
        width * height <= FRAME_AREA_MAX,
        "an animation of {width}x{height} exceeds the limit of {FRAME_AREA_MAX} pixels; use a \
         smaller --size or --scale"
    );
    check_pixels(size, scale)
}

/// Warns on standard error if some characters were drawn as boxes, because no font has them.
pub fn warn_of_missing_characters(rasterizer: &Rasterizer) {
    let mut characters: Vec<String> = rasterizer.missing_characters().map(String::from).collect();
    if characters.len() > LISTED_CHARACTERS_MAX {
        let more = characters.split_off(LISTED_CHARACTERS_MAX).len();
        characters.push(format!("and {more} more"));
    }
    if !characters.is_empty() {
        terminal::print_stderr(&format!(
            "warning: these letters appear as boxes in PDF, PNG and GIF files: {}\nInstall a font \
             that has them, or use SVG, which is drawn with the reader's fonts.\n",
            characters.join(" ")
        ));
    }
    if let Some(families) = rasterizer.fonts_to_install() {
        terminal::print_stderr(&format!(
            "Any of these fonts has the East Asian letters: {}. On Debian and Ubuntu, install the \
             package fonts-noto-cjk.\n",
            families.join(", ")
        ));
    }
}

fn parse_size(text: &str) -> Result<(f32, Option<f32>)> {
    let (min_width, max_width) = WIDTH_LIMITS;
    let (min_height, max_height) = HEIGHT_LIMITS;
    let side = |text: &str, (min, max): (u32, u32)| {
        text.parse().ok().filter(|side| (min..=max).contains(side)).map(|side: u32| side as f32)
    };
    let parsed = match text.split_once('x') {
        Some((width, height)) => {
            side(width, WIDTH_LIMITS).zip(side(height, HEIGHT_LIMITS).map(Some))
        }
        None => side(text, WIDTH_LIMITS).map(|width| (width, None)),
    };
    parsed.ok_or_else(|| {
        anyhow!(
            "expected a size such as 700 or 915x472, from {min_width}x{min_height} to \
             {max_width}x{max_height}"
        )
    })
}

fn parse_scale(text: &str) -> Result<f32> {
    let (min, max) = SCALE_LIMITS;
    let parsed = text.parse().ok().filter(|scale| (min..=max).contains(scale));
    parsed.ok_or_else(|| anyhow!("expected a number from {min} to {max}"))
}
