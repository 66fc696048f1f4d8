//! `bivalent render`: draws a run at a given time as SVG or PNG.

use crate::{ExitStatus, open, text};
use anyhow::{Result, anyhow, bail};
use figure::Entry;
use figure::image::{self, PrintOptions};
use machine::Time;
use site::{files, raster};
use std::io::Write;
use std::path::Path;
use svg::Coloring;

/// Render a diagram as an SVG or PNG image
#[derive(clap::Args)]
#[command(after_help = NOTES)]
pub struct Args {
    /// A link such as cap or cap?n=7&seed=3, or the full URL of a diagram's page
    link: String,
    /// The time to draw: 3s, 200ms, or a bare number of seconds. The default is
    /// the time in the link, or else the moment that makes the run's point
    #[arg(long, verbatim_doc_comment, value_name = "TIME", value_parser = text::duration, allow_hyphen_values = true)]
    at: Option<Time>,
    /// The time at which the time axis starts. The default is the view's usual
    /// span, multiplied by the zoom in the link
    #[arg(long, verbatim_doc_comment, value_name = "TIME", value_parser = text::duration, allow_hyphen_values = true)]
    from: Option<Time>,
    /// The output file, whose name must end in .svg or .png; - writes SVG to
    /// standard output
    #[arg(short = 'o', verbatim_doc_comment, long = "output", value_name = "FILE", default_value = "-", value_parser = file)]
    file: String,
    /// The colour theme: light, dark or auto. With auto, an SVG follows the
    /// reader's system setting and a PNG is light
    #[arg(long, verbatim_doc_comment, hide_possible_values = true, default_value = "auto", value_parser = text::one_of(&THEMES))]
    theme: Coloring,
    /// Image size in CSS pixels, from 160x120 to 8192x8192 [default: 640x440,
    /// or 915x472 for all views]
    #[arg(long, verbatim_doc_comment, value_name = "WxH", value_parser = size)]
    size: Option<(f32, f32)>,
    /// PNG pixels per CSS pixel, from 0.1 to 10. A PNG is limited to 16384 pixels
    /// per side and 67 million pixels in total [default: 1]
    #[arg(long, verbatim_doc_comment, value_name = "N", value_parser = scale)]
    scale: Option<f32>,
    /// The view to draw, or all for all views side by side. The default is the
    /// view in the link, or else the main picture
    #[arg(long, verbatim_doc_comment, value_name = "ID")]
    view: Option<String>,
    /// Add a legend of the symbols in the picture, which makes the image taller
    #[arg(long)]
    legend: bool,
    /// Do not print the link below the picture
    #[arg(long)]
    no_link: bool,
}

const NOTES: &str = "\
The link that replays the run is printed below the image. If LINK is a full URL, the printed link
includes the address of the site.

Examples:
  bivalent render 'cap?seed=7' --at 2.2s -o cap.svg
  bivalent render cap -o cap.png --scale 2
  bivalent render cap --view lanes --from 1s --at 1.5s --legend --no-link -o lanes.svg
  bivalent render cap --view cluster --size 640x360 --theme dark -o - > cluster.svg";

const THEMES: [(&str, Coloring); 3] =
    [("light", Coloring::Light), ("dark", Coloring::Dark), ("auto", Coloring::Auto)];

/// Smallest and largest width and height, in CSS pixels.
pub const SIZES: [(u32, u32); 2] = [(160, 8192), (120, 8192)];

/// Smallest and largest number of PNG pixels per CSS pixel.
pub const SCALES: (f32, f32) = (0.1, 10.0);

/// Maximum width or height of a PNG, in pixels.
pub const SIDE_MAX: f32 = 16384.0;

/// Maximum number of pixels in a PNG. Each pixel takes about 8 bytes of memory.
pub const AREA_MAX: f32 = 8192.0 * 8192.0;

/// Renders the image and writes it to a file or to standard output.
pub fn run(args: &Args, out: &mut dyn Write) -> Result<ExitStatus> {
    let png_scale = args.png_scale()?;
    let link = &args.link;
    let (mut figure, _) = open::link(link)?;
    let (parsed, _) = params::Link::parse(link);
    let entry = figure.entry();
    let view = match &args.view {
        Some(id) => view(entry, id)?,
        None => entry.view_index(parsed.view.as_deref()).unwrap_or(Some(0)),
    };
    // A run of many events is not at its link's moment before it is computed.
    let moment = parsed.moment.map(|us| Time::us(us).min(figure.end()));
    if let Some(at) = args.at.filter(|at| *at > figure.end()) {
        bail!("--at {at} s is too late: the run ends at {} s", figure.end());
    }
    open::complete(figure.as_mut());
    let at = args.at.or(moment).unwrap_or_else(|| lessons::opening_time(figure.as_ref()));
    figure.seek(at);
    let mut options = PrintOptions::for_view(view, link);
    options.size = args.size.unwrap_or(options.size);
    (options.theme, options.legend) = (args.coloring(), args.legend);
    if let Some(from) = args.from {
        let span = image::span_from(figure.as_mut(), &options, from)
            .map_err(|reason| anyhow!("--from {from} s: {reason}"))?;
        options.zoom = span.zoom;
        if let Some(note) = span.note {
            text::say(&format!("note: {note}\n"));
        }
    }
    let address = options.replay_url(figure.as_ref(), link);
    options.link = (!args.no_link).then(|| address.clone());
    if let Some(scale) = png_scale {
        // The view and the legend can make the image larger than the size checked so far.
        let scene = image::print_scene(figure.as_mut(), &options);
        check_pixels((scene.width, scene.height), scale)?;
    }
    let svg = image::render_print(figure.as_mut(), &options);
    let picture = match png_scale {
        Some(scale) => raster::png(&svg, scale, &address)?,
        None => svg.into_bytes(),
    };
    if args.file == "-" {
        out.write_all(&picture)?;
    } else {
        files::write(Path::new(&args.file), picture)?;
    }
    Ok(ExitStatus::Holds)
}

impl Args {
    /// PNG pixels per CSS pixel, or `None` if the output is SVG.
    fn png_scale(&self) -> Result<Option<f32>> {
        if !self.file.ends_with(".png") {
            return match self.scale {
                Some(_) => bail!(
                    "--scale applies only to PNG output; give -o a file name that ends in .png"
                ),
                None => Ok(None),
            };
        }
        let scale = self.scale.unwrap_or(1.0);
        check_pixels(self.size.unwrap_or(image::BOOK_SIZE), scale)?;
        Ok(Some(scale))
    }

    /// The theme to draw with. A PNG cannot follow the reader's system setting, so it is light.
    fn coloring(&self) -> Coloring {
        match self.theme {
            Coloring::Auto if self.file.ends_with(".png") => Coloring::Light,
            theme => theme,
        }
    }
}

/// Checks that a PNG of this size in CSS pixels is within the limits.
fn check_pixels((width, height): (f32, f32), scale: f32) -> Result<()> {
    let side = width.max(height) * scale;
    if side > SIDE_MAX {
        bail!("--scale {scale}: a side would have {side} pixels; the limit is {SIDE_MAX}");
    }
    if width * height * scale * scale > AREA_MAX {
        bail!("--scale {scale}: the image would exceed the limit of {AREA_MAX} pixels");
    }
    Ok(())
}

fn file(name: &str) -> Result<String> {
    if name != "-" && ![".svg", ".png"].iter().any(|end| name.ends_with(end)) {
        bail!("expected a file name that ends in .svg or .png, or - for standard output");
    }
    Ok(name.to_owned())
}

fn size(typed: &str) -> Result<(f32, f32)> {
    let [(least_width, most_width), (least_height, most_height)] = SIZES;
    let read = typed.split_once('x').and_then(|(width, height)| {
        let width = width.parse().ok().filter(|width| (least_width..=most_width).contains(width));
        let height = height.parse().ok().filter(|at| (least_height..=most_height).contains(at));
        Some((width? as f32, height? as f32))
    });
    read.ok_or_else(|| {
        anyhow!(
            "expected a size such as 915x472, from {least_width}x{least_height} to \
             {most_width}x{most_height}"
        )
    })
}

fn scale(typed: &str) -> Result<f32> {
    let (least, most) = SCALES;
    let read = typed.parse().ok().filter(|scale| (least..=most).contains(scale));
    read.ok_or_else(|| anyhow!("expected a number from {least} to {most}"))
}

/// Returns the value of [`PrintOptions::view`] for the id of a view.
fn view(entry: &Entry, id: &str) -> Result<Option<usize>> {
    let suggestion = || text::suggestion(id, entry.view_ids());
    entry
        .view_index(Some(id))
        .map_err(|_| anyhow!("{} has no view {id:?}{}", entry.id, suggestion()))
}
