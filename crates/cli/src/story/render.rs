//! `bivalent story render`: writes a picture of each step, and an animation.
//!
//! Each step of a story shows one moment of a run, in one of the diagram's views. The animation is
//! an animated PNG without captions, or with `--gif` a captioned GIF.

use super::StoryFile;
use crate::render::gif::{Gif, frames};
use crate::render::options::{PictureArgs, check_frame_pixels, warn_of_missing_characters};
use crate::render::{Format, encode, fit_height, make_room};
use crate::{ExitStatus, parsers};
use anyhow::{Context, Result, anyhow, ensure};
use catalogue::ENTRIES;
use content::lessons::Step;
use content::story::{ReachedStep, Story};
use figure::MAIN_VIEW;
use figure::image::{self, PrintOptions, PrintedLink};
use lab::slides::{self, Slides};
use machine::Time;
use params::Link;
use site::files;
use site::raster::{Animation, Rasterizer};
use std::fs;
use std::io::Write;
use std::path::PathBuf;

/// The number of frames in an animated PNG.
const FRAMES: u64 = 50;
/// The duration of each frame except the last.
const FRAME_MS: u32 = 120;
const LAST_FRAME_MS: u32 = 2_000;

/// The default number of PNG pixels per CSS pixel in the picture of a step.
const PNG_SCALE: f32 = 2.0;

const SCALE_HELP: &str = "\
PNG or GIF pixels per CSS pixel, from 0.1 to 10 [default: 2 for a step,
and 1 for the animation]";

const VIEW_HELP: &str = "\
The view of the steps that name none, or all for several side by side.
The default is the main picture";

#[derive(clap::Args)]
#[command(
    mut_arg("theme", |arg| arg.default_value("light")),
    mut_arg("scale", |arg| arg.help(SCALE_HELP)),
    mut_arg("view", |arg| arg.help(VIEW_HELP))
)]
pub struct Args {
    #[command(flatten)]
    source: StoryFile,
    /// The folder for the pictures. It is created if necessary
    #[arg(short = 'o', long = "output", value_name = "DIR", default_value = ".")]
    folder: PathBuf,
    /// Write the steps as PNG instead of SVG
    #[arg(long)]
    png: bool,
    /// Write the steps as vector PDF for LaTeX, instead of SVG
    #[arg(long, conflicts_with = "png")]
    pdf: bool,
    /// Write the animation as a GIF for slides, which plays every step with its
    /// caption, highlights and question
    #[arg(long, verbatim_doc_comment, conflicts_with_all = ["from", "to", "no_animation"])]
    gif: bool,
    /// The start of the animated PNG. The default is the earliest step
    #[arg(long, value_name = "TIME", value_parser = parsers::duration)]
    from: Option<Time>,
    /// The end of the animated PNG. The default is the last step
    #[arg(long, value_name = "TIME", value_parser = parsers::duration)]
    to: Option<Time>,
    /// Write no animation
    #[arg(long, conflicts_with_all = ["from", "to"])]
    no_animation: bool,
    #[command(flatten)]
    picture: PictureArgs,
}

/// Writes the pictures, and prints the name of each file. An invalid story writes nothing.
pub fn run(args: &Args, out: &mut dyn Write) -> Result<ExitStatus> {
    let has_raster_output = args.png || !args.no_animation;
    ensure!(
        args.picture.scale.is_none() || has_raster_output,
        "--scale applies only to PNG and GIF output; add --png"
    );
    let mut story = args.source.only_story()?;
    // `--lang` with the story's own language keeps the story's translations.
    let own_tag = story.locale.as_ref().map(|own| own.tag.as_str());
    let chosen = args.picture.locale(own_tag)?;
    story.locale = chosen.or(story.locale);
    args.apply_view(&mut story)?;
    let mut rasterizer = Rasterizer::new(story.locale.as_ref().map(|it| it.tag.as_str()));
    let (format, extension) = match (args.png, args.pdf) {
        (true, _) => (Format::Png(args.picture.scale.unwrap_or(PNG_SCALE)), "png"),
        (_, true) => (Format::Pdf, "pdf"),
        _ => (Format::Svg, "svg"),
    };
    let mut step_pictures = Vec::new();
    let draw =
        |it: ReachedStep<'_>| step_pictures.push(args.step_picture(it, format, &mut rasterizer));
    let outcome = args.source.play(&story, draw)?;
    let stem = args.source.stem(&story);
    let mut outputs = Vec::new();
    for (number, picture) in (1..).zip(step_pictures) {
        outputs.push((format!("{stem}-{number}.{extension}"), picture?));
    }
    if args.gif {
        let gif = story.localized(|| args.gif(&story, &mut rasterizer))?;
        outputs.push((format!("{stem}-animation.gif"), gif));
    } else if !args.no_animation {
        let png = story.localized(|| args.animated_png(&story, &mut rasterizer))?;
        outputs.push((format!("{stem}-animation.png"), png));
    }
    fs::create_dir_all(&args.folder).with_context(|| args.folder.display().to_string())?;
    for (name, bytes) in outputs {
        let file = args.folder.join(name);
        files::write(&file, bytes)?;
        writeln!(out, "{}", file.display())?;
    }
    warn_of_missing_characters(&rasterizer);
    Ok(outcome.status())
}

impl Args {
    /// Gives `--view` to the steps that name no view.
    fn apply_view(&self, story: &mut Story) -> Result<()> {
        for step in story.steps.iter_mut().filter(|step| step.view.is_none()) {
            step.view.clone_from(&self.picture.view);
        }
        let (first_link, _) = Link::parse(&story.steps[0].link);
        // An unknown diagram is reported with its line when the story is played.
        if let Some(entry) = ENTRIES.iter().find(|entry| entry.id == first_link.diagram) {
            self.picture.view_index(entry, None)?;
        }
        Ok(())
    }

    fn step_picture(
        &self,
        ReachedStep { step, figure, view, .. }: ReachedStep<'_>,
        format: Format,
        rasterizer: &mut Rasterizer,
    ) -> Result<Vec<u8>> {
        // The result may be the answer to the step's question.
        let has_title = step.question.is_none();
        let mut options =
            PrintOptions { has_title, ..self.picture.print_options(view, &step.link) };
        options.link = self.picture.with_link.then(|| options.replay_url(figure, &step.link));
        if !self.picture.has_height() && figure.entry().is_sequence(view) {
            fit_height(figure, &mut options, format);
        }
        make_room(figure, &mut options);
        encode(figure, &options, format, &step.caption, rasterizer)
    }

    /// Returns the captioned animation of all steps.
    fn gif(&self, story: &Story, rasterizer: &mut Rasterizer) -> Result<Vec<u8>> {
        let options = |step: &Step| self.picture.print_options(MAIN_VIEW, &step.link);
        let first = &story.steps[0];
        let link = if self.picture.with_link {
            let mut figure = story.compute(ENTRIES, first).map_err(|message| anyhow!(message))?;
            figure.seek(Time::ZERO);
            Some(options(first).replay_url(&figure, &first.link))
        } else {
            None
        };
        let gif = Gif::new(&self.picture, link.as_deref())?;
        let mut animated = slides::Story::from_json(&story.link_json())?;
        animated.set_zooms(story.steps.iter().map(|step| options(step).zoom));
        let slides = Slides::of_story(&animated, &gif.format)?;
        let view = slides.entry().view_index(first.view.as_deref()).unwrap_or(MAIN_VIEW);
        gif.encode(slides, view, rasterizer, &story.title)
    }

    /// Animates the last step's run, in that step's view. By default, it plays from the earliest
    /// step to the last step, or the whole run if no step is earlier than the last.
    fn animated_png(&self, story: &Story, rasterizer: &mut Rasterizer) -> Result<Vec<u8>> {
        let (width, height) = self.picture.print_options(MAIN_VIEW, "").size;
        let scale = self.picture.scale.unwrap_or(1.0);
        check_frame_pixels((width, height), scale)
            .map_err(|error| anyhow!("{error}, or add --no-animation"))?;
        let last = story.steps.last().context("the story has no step")?;
        let mut figure = story.compute(ENTRIES, last).map_err(|message| anyhow!(message))?;
        let figure = &mut figure;
        let entry = figure.entry();
        let end = figure.end();
        let (default_from, default_to) = match story.steps.iter().map(|step| step.at).min() {
            Some(earliest) if earliest < last.at => (earliest, last.at),
            _ => (Time::ZERO, end),
        };
        let from = self.from.unwrap_or(default_from);
        let to = self.to.unwrap_or(default_to);
        ensure!(to <= end, "--to {to} s is too late: the run ends at {end} s");
        ensure!(from <= to, "the animation would start at {from} s, after its end at {to} s");

        let view = entry.view_index(last.view.as_deref()).unwrap_or(MAIN_VIEW);
        let mut options = PrintOptions::for_view(view, &last.link);
        figure.seek(from);
        let link = self.picture.with_link.then(|| options.replay_url(figure, &last.link));
        let is_size_exact = self.picture.has_height();
        let printed =
            link.as_deref().map(|it| PrintedLink::new(it, (width, height), is_size_exact));
        let link_height = printed.as_ref().map_or(0.0, PrintedLink::reserved_height);
        options.size = (width, height - link_height);
        let draw = |index: u64| {
            figure.seek(from + (to - from) * index / (FRAMES - 1));
            image::print_scene(figure, &options)
        };
        let mut scenes: Vec<_> = (0..FRAMES).map(draw).collect();
        let legend = if self.picture.legend { entry.legend_of(view) } else { &[] };
        image::append_footers(&mut scenes, legend, printed.as_ref());

        let theme = self.picture.raster_theme();
        let frames = &frames(&scenes, (1..FRAMES).map(|_| FRAME_MS).chain([LAST_FRAME_MS]), theme);
        rasterizer.animated_png(&Animation { frames, scale, theme, description: &story.title })
    }
}
