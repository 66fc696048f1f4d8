//! `bivalent render`: draws a run at a given time as SVG, PDF or PNG, or animates it as a GIF.
//!
//! A *figure* is a diagram opened with a link's settings. It draws its run at the *playhead*, the
//! time that `seek` sets.

pub mod gif;
pub mod options;
mod pdf;
mod sketch;

use crate::{ExitStatus, open, parsers, terminal};
use anyhow::{Result, anyhow, bail, ensure};
use content::lessons;
use content::story::locale::{in_english, localized};
use figure::image::{self, PrintOptions};
use figure::{Entry, Figure};
use gif::Gif;
use lab::slides::{Excerpt, Slides};
use machine::Time;
use options::{PictureArgs, check_frame_pixels, check_pixels, warn_of_missing_characters};
use params::Link;
use site::files;
use site::raster::Rasterizer;
use sketch::PairArgs;
use std::io::Write;
use std::path::Path;

/// Render a diagram as an SVG, PDF or PNG image, or as an animated GIF
#[derive(clap::Args)]
#[command(after_help = NOTES)]
pub struct Args {
    /// A link such as cap or cap?n=7&seed=3, or the full URL of a diagram's page
    link: String,
    /// Give a link with its own script (ev) the other settings of the diagram's
    /// start. A link without a script has them anyway
    #[arg(long, verbatim_doc_comment)]
    opening: bool,
    /// The time to draw: 3s, 200ms, or a bare number of seconds. The default is
    /// the time in the link, or else the moment that makes the run's point
    #[arg(long, verbatim_doc_comment, value_name = "TIME", value_parser = parsers::duration, allow_hyphen_values = true)]
    at: Option<Time>,
    /// Draw the moment on which a repeating figure rests. This is the default for
    /// a sketch and a sequence
    #[arg(long, verbatim_doc_comment, conflicts_with = "at")]
    outcome: bool,
    /// The time at which the time axis starts. The default is the view's usual
    /// span, multiplied by the zoom in the link
    #[arg(long, verbatim_doc_comment, value_name = "TIME", value_parser = parsers::duration, allow_hyphen_values = true)]
    from: Option<Time>,
    /// The output file, whose name must end in .svg, .pdf, .png or .gif; - writes
    /// SVG to standard output
    #[arg(short = 'o', verbatim_doc_comment, long = "output", value_name = "FILE", default_value = "-", value_parser = parse_file_name)]
    file: String,
    #[command(flatten)]
    picture: PictureArgs,
    #[command(flatten)]
    pair: PairArgs,
}

const NOTES: &str = "\
The link that replays the run is printed below the image. If LINK is a full URL, the printed link
includes the address of the site. For two runs, it replays the first.

An explicit height is exact, apart from --legend. Panes that do not fit are stacked, or scaled down
if the height is explicit. With --theme auto, an SVG is light in Typst, librsvg and LibreOffice.
A PDF is a vector picture for LaTeX. A PDF or PNG uses built-in fonts, except for letters outside
Latin and Greek.

A GIF opens on the moment that makes the run's point, and then plays the run with its narration as
captions. It plays the whole run, or the part that starts at --from and ends at --at. A GIF of
a sketch or a sequence has no captions, and plays one loop of a repeating figure.

Examples:
  bivalent render cap --no-link -o cap.png --scale 2
  bivalent render 'quorums?panes=summary' --no-link -o quorums.pdf
  bivalent render cap --lang zh-Hans -o cap.png
  bivalent render 'modes?panes=summary' --size 360 -o modes.svg
  bivalent render 'cap?mode=cp&lat=120ms' -o cap.svg
  bivalent render cap --from 0.5s --at 1.5s -o cap.gif
  bivalent render cap --view lanes --from 1s --at 1.5s --legend --no-link -o lanes.svg
  bivalent render cap --view cluster --size 640x360 --theme dark -o - > cluster.svg";

/// The format of a static image.
#[derive(Clone, Copy)]
pub enum Format {
    Svg,
    Pdf,
    /// A PNG with this number of pixels per CSS pixel.
    Png(f32),
}

/// Renders the image and writes it to a file or to standard output.
pub fn run(args: &Args, out: &mut dyn Write) -> Result<ExitStatus> {
    let is_gif = args.file.ends_with(".gif");
    let format = if is_gif { None } else { Some(args.format()?) };
    let locale = args.picture.locale(Some("en"))?;
    let link = &on_start(&args.link, args.opening);
    let policy = open::Policy::of(&args.link);
    let (mut figure, _) = policy.open(link)?;
    let (entry, chosen_view) = (figure.entry(), args.picture.view.as_deref());
    let mut parsed = entry.link_for_view(Link::parse(link).0, chosen_view);
    if entry.retired_view(chosen_view).is_some() {
        figure = entry.open(&parsed);
        // The first figure has already reported these warnings.
        figure.take_warnings();
    }
    let opened = figure.opened().clone();
    let second = args.pair.second_link(&opened, &args.link, args.opening)?;
    let view = args.view(figure.entry(), &opened, second.as_ref())?;
    let is_sketch = figure.entry().is_sketch(view);
    if let Some(at) = args.at.filter(|_| is_sketch) {
        // The link's time ends a sketch's loop.
        parsed.moment = Some(at.as_us());
    }
    // The time comes from the link, not from the playhead: opening a link computes only the start
    // of a long run, so the playhead may not have reached that time yet.
    let link_time = opened.moment.map(|us| Time::us(us).min(figure.end()));
    if let Some(at) = args.at.filter(|at| *at > figure.end()) {
        bail!("--at {at} s is too late: the run ends at {} s", figure.end());
    }
    policy.complete(&mut figure, view)?;
    let options = args.picture.print_options(view, link);
    let mut rasterizer = Rasterizer::new(locale.as_ref().map(|it| it.tag.as_str()));
    let picture = localized(locale.as_ref(), || {
        if locale.is_some() || is_sketch {
            // The first figure has given its warnings in English. A run keeps the texts that it has
            // computed, so the picture needs a new figure.
            figure = figure.entry().open(&parsed);
            if let Some(second) = &second {
                args.pair.add_run(&mut figure, second);
            }
            image::run_for_view(&mut figure, view);
        }
        if is_sketch && let Err(reason) = figure.sheet() {
            bail!("{reason}");
        }
        let Some(format) = format else { return args.animation(figure, &options, &mut rasterizer) };
        if figure.entry().is_many_runs(view) {
            open::sample_curves(&mut figure);
        }
        let outcome = || figure.cycle(view).time_after(u32::MAX);
        let time = args
            .outcome
            .then(outcome)
            .or(args.at)
            .or(link_time)
            .or_else(|| is_sketch.then(outcome));
        figure.seek(time.unwrap_or_else(|| lessons::opening_time(&figure)));
        args.static_image(&mut figure, options, format, &mut rasterizer)
    })?;
    if args.file == "-" {
        out.write_all(&picture)?;
    } else {
        files::write(Path::new(&args.file), picture)?;
    }
    warn_of_missing_characters(&rasterizer);
    Ok(ExitStatus::Holds)
}

/// Returns a link as it is written, but on top of its diagram's start if `opening` asks for that.
fn on_start(link: &str, opening: bool) -> String {
    let entry = lab::open::entry(&Link::parse(link).0.diagram).ok().filter(|_| opening);
    entry.map_or_else(|| link.to_owned(), |entry| entry.text_on_start(link))
}

impl Args {
    /// Returns the view to draw. With a second run, that is the sketch or the sequence.
    fn view(&self, entry: &Entry, first: &Link, second: Option<&Link>) -> Result<usize> {
        let Some(second) = second else {
            return self.picture.view_index(entry, first.view.as_deref());
        };
        let (id, other) = (entry.id, &second.diagram);
        ensure!(id == other, "--against: {id} and {other} are different diagrams");
        ensure!(entry.sketch_view().is_some(), "--observer: {id} has no sketch");
        let default = figure::sketch::pair_view(first.view.as_deref());
        let view = self.picture.view_index(entry, Some(default))?;
        ensure!(
            entry.is_sketch(view),
            "--observer needs the view sketch or sequence; remove --view"
        );
        Ok(view)
    }

    /// Returns true if the image is a sketch or a sequence that chooses its own height.
    fn fits_sketch(&self, figure: &Figure, options: &PrintOptions) -> bool {
        !self.picture.has_height() && figure.entry().is_sketch(options.view)
    }

    /// Returns the format of a static image, which the file's name selects.
    fn format(&self) -> Result<Format> {
        if !self.file.ends_with(".png") {
            ensure!(
                self.picture.scale.is_none(),
                "--scale applies only to PNG and GIF output; give -o a file name that ends in .png \
                 or .gif"
            );
            return Ok(if self.file.ends_with(".pdf") { Format::Pdf } else { Format::Svg });
        }
        let scale = self.picture.scale.unwrap_or(1.0);
        check_pixels(self.picture.print_options(figure::MAIN_VIEW, "").size, scale)?;
        Ok(Format::Png(scale))
    }

    /// Draws the figure at its playhead.
    fn static_image(
        &self,
        figure: &mut Figure,
        mut options: PrintOptions,
        format: Format,
        rasterizer: &mut Rasterizer,
    ) -> Result<Vec<u8>> {
        if let Some(from) = self.from {
            let span = image::span_from(figure, &options, from)
                .map_err(|reason| anyhow!("--from {from} s: {reason}"))?;
            options.zoom = span.zoom;
            if let Some(note) = span.note {
                terminal::print_stderr(&format!("note: {note}\n"));
            }
        }
        let replay_url = options.replay_url(figure, &self.link);
        options.link = (!self.picture.no_link).then(|| replay_url.clone());
        if self.fits_sketch(figure, &options) {
            fit_height(figure, &mut options, format);
        } else if self.picture.has_only_width() {
            options.size.1 -= image::print_scene(figure, &options).spare_height.floor();
        }
        make_room(figure, &mut options);
        let scene = image::print_scene(figure, &options);
        for warning in figure.cut_labels(&scene) {
            terminal::print_stderr(&format!("warning: {}\n", warning.message));
        }
        encode(figure, &options, format, &replay_url, rasterizer)
    }

    /// Returns a GIF of the run from `--from` to `--at`.
    fn animation(
        &self,
        mut figure: Figure,
        options: &PrintOptions,
        rasterizer: &mut Rasterizer,
    ) -> Result<Vec<u8>> {
        // A size limit may have stopped the run before its planned end.
        let end = figure.computed_until().min(figure.end());
        let from = self.from.unwrap_or(Time::ZERO);
        let outcome = self.outcome.then(|| figure.cycle(options.view).time_after(u32::MAX));
        let to = self.at.or(outcome).unwrap_or(end).min(end);
        ensure!(from <= to, "the animation would start at {from} s, after its end at {to} s");
        figure.seek(from);
        let replay_url = options.replay_url(&figure, &self.link);
        let mut gif = Gif::new(&self.picture, (!self.picture.no_link).then_some(&*replay_url))?;
        if self.fits_sketch(&figure, options) {
            let mut fitted =
                PrintOptions { link: gif.format.link.map(str::to_owned), ..options.clone() };
            fitted.fit_page_height(&figure);
            let (width, height) = fitted.size;
            gif.format.size.1 = (height * gif.format.size.0 / width).ceil();
            check_frame_pixels(gif.format.size, self.picture.scale.unwrap_or(1.0))?;
        }
        let poster = lessons::opening_time(&figure);
        let excerpt = Excerpt { view: options.view, zoom: options.zoom, from, to, poster };
        let slides = Slides::of_run(figure, excerpt, &gif.format);
        gif.encode(slides, options.view, rasterizer, &replay_url)
    }
}

/// Makes a picture as high as its whole run, unless its PNG would then be too large.
pub fn fit_height(figure: &mut Figure, options: &mut PrintOptions, format: Format) {
    options.fit_height(figure);
    if let Format::Png(scale) = format {
        let scene = image::print_scene(figure, options);
        if check_pixels((scene.width, scene.height), scale).is_err() {
            options.fit_page_height(figure);
        }
    }
}

/// Makes room for a picture's panes. Warns on standard error if it shows only a part of a sequence.
pub fn make_room(figure: &mut Figure, options: &mut PrintOptions) {
    options.make_room_for_panes(figure);
    if let Some(excerpt) = image::excerpt(figure, options) {
        terminal::print_stderr(&format!("warning: {}\n", in_english(|| excerpt.warning())));
    }
}

/// Draws a static image. A PDF or a PNG has `description` in its metadata.
/// Fails if a PNG would be too large, which depends on the legend.
pub fn encode(
    figure: &mut Figure,
    options: &PrintOptions,
    format: Format,
    description: &str,
    rasterizer: &mut Rasterizer,
) -> Result<Vec<u8>> {
    let svg = image::render_print(figure, options);
    match format {
        Format::Svg => Ok(rasterizer.svg_file(svg)),
        Format::Pdf => pdf::encode(&rasterizer.lay_out(&svg)?, description),
        Format::Png(scale) => {
            let scene = image::print_scene(figure, options);
            check_pixels((scene.width, scene.height), scale)?;
            rasterizer.png(&svg, scale, description)
        }
    }
}

fn parse_file_name(name: &str) -> Result<String> {
    if name != "-" && ![".svg", ".pdf", ".png", ".gif"].iter().any(|it| name.ends_with(it)) {
        bail!(
            "expected a file name that ends in .svg, .pdf, .png or .gif, or - for standard output"
        );
    }
    Ok(name.to_owned())
}
