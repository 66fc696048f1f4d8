//! `bivalent story render`: writes a picture of each step, and an animation.

use super::{StoryFile, slides};
use crate::render::checked_svg;
use crate::render::options::{PictureArgs, check_frame_pixels, warn_of_missing_characters};
use crate::render::slides::to_svg;
use crate::{ExitStatus, parsers};
use anyhow::{Context, Result, anyhow, ensure};
use diagrams::ENTRIES;
use figure::image::{self, PrintOptions};
use lessons::story::{ReachedStep, Story};
use machine::Time;
use params::Link;
use site::files;
use site::raster::{Animation, Frame, Rasterizer};
use std::fs;
use std::io::Write;
use std::path::PathBuf;

/// The number of pictures in an animated PNG, and the times for which each and the last are shown.
const FRAMES: u64 = 50;
const FRAME_MS: u32 = 120;
const LAST_FRAME_MS: u32 = 2_000;

/// The default number of PNG pixels per CSS pixel in the picture of a step.
const PNG_SCALE: f32 = 2.0;

const SCALE_HELP: &str = "\
PNG or GIF pixels per CSS pixel, from 0.1 to 10 [default: 2 for a step,
and 1 for the animation]";

const VIEW_HELP: &str = "\
The view of the steps that name none, or all for all views side by side.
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
    ensure!(
        args.picture.scale.is_none() || args.png || !args.no_animation,
        "--scale applies only to PNG and GIF output; add --png"
    );
    let mut story = args.source.only_story()?;
    let size = args.apply_view(&mut story)?;
    let (mut rasterizer, mut steps) = (Rasterizer::default(), Vec::new());
    let outcome = args.source.play(&story, |step| {
        steps.push(args.step_picture(step, size, &mut rasterizer));
    })?;
    let (stem, mut pictures) = (args.source.stem(&story), Vec::new());
    let extension = if args.png { "png" } else { "svg" };
    for (number, picture) in (1..).zip(steps) {
        pictures.push((format!("{stem}-{number}.{extension}"), picture?));
    }
    if args.gif {
        let gif = slides::animate(&story, &args.picture)?.finish(&mut rasterizer, &story.title)?;
        pictures.push((format!("{stem}-animation.gif"), gif));
    } else if !args.no_animation {
        let png = args.animated_png(&story, size, &mut rasterizer)?;
        pictures.push((format!("{stem}-animation.png"), png));
    }
    fs::create_dir_all(&args.folder).with_context(|| args.folder.display().to_string())?;
    for (name, bytes) in pictures {
        let file = args.folder.join(name);
        files::write(&file, bytes)?;
        writeln!(out, "{}", file.display())?;
    }
    warn_of_missing_characters(&rasterizer);
    Ok(outcome.status())
}

impl Args {
    /// Gives `--view` to the steps that name no view. Returns the size that all steps share.
    fn apply_view(&self, story: &mut Story) -> Result<(f32, f32)> {
        for step in story.steps.iter_mut().filter(|step| step.view.is_none()) {
            step.view.clone_from(&self.picture.view);
        }
        let diagram = Link::parse(&story.steps[0].link).0.diagram;
        // An unknown diagram is reported with its line when the story is played.
        let entry = ENTRIES.iter().find(|entry| entry.id == diagram);
        let view = entry.map_or(Ok(Some(0)), |entry| self.picture.view_index(entry, None))?;
        Ok(self.picture.print_options(view, "").size)
    }

    fn step_picture(
        &self,
        ReachedStep { step, figure, view, .. }: ReachedStep<'_>,
        size: (f32, f32),
        rasterizer: &mut Rasterizer,
    ) -> Result<Vec<u8>> {
        let mut options = PrintOptions { size, ..self.picture.print_options(view, &step.link) };
        options.link = self.picture.with_link.then(|| options.replay_url(figure, &step.link));
        if !self.png {
            return Ok(image::render_print(figure, &options).into_bytes());
        }
        let scale = self.picture.scale.unwrap_or(PNG_SCALE);
        rasterizer.png(&checked_svg(figure, &options, scale)?, scale, &step.caption)
    }

    /// Animates the run and the view of the last step. If all steps have the same moment, the
    /// default span is the whole run.
    fn animated_png(
        &self,
        story: &Story,
        (width, height): (f32, f32),
        rasterizer: &mut Rasterizer,
    ) -> Result<Vec<u8>> {
        let scale = self.picture.scale.unwrap_or(1.0);
        check_frame_pixels((width, height), scale)
            .map_err(|error| anyhow!("{error}, or add --no-animation"))?;
        let last = story.steps.last().context("the story has no step")?;
        let mut figure = story.compute(ENTRIES, last).map_err(|message| anyhow!(message))?;
        let (figure, earliest) = (figure.as_mut(), story.steps.iter().map(|step| step.at).min());
        let (entry, end) = (figure.entry(), figure.end());
        let span =
            earliest.filter(|at| *at < last.at).map_or((Time::ZERO, end), |at| (at, last.at));
        let (from, to) = (self.from.unwrap_or(span.0), self.to.unwrap_or(span.1));
        ensure!(to <= end, "--to {to} s is too late: the run ends at {end} s");
        ensure!(from <= to, "the animation would start at {from} s, after its end at {to} s");

        let view = entry.view_index(last.view.as_deref()).unwrap_or(Some(0));
        let mut options = PrintOptions::for_view(view, &last.link);
        figure.seek(from);
        let link = self.picture.with_link.then(|| options.replay_url(figure, &last.link));
        let link_height = link.as_deref().map_or(0.0, |link| image::link_height(link, width));
        options.size = (width, height - link_height);
        let draw = |index: u64| {
            figure.seek(from + (to - from) * index / (FRAMES - 1));
            image::print_scene(figure, &options)
        };
        let mut scenes: Vec<_> = (0..FRAMES).map(draw).collect();
        let legend = if self.picture.legend { entry.legend } else { &[] };
        image::append_footers(&mut scenes, legend, link.as_deref());

        let theme = self.picture.raster_theme();
        let frame = |(number, scene)| Frame {
            svg: to_svg(scene, theme),
            ms: if number == FRAMES { LAST_FRAME_MS } else { FRAME_MS },
        };
        let frames: Vec<Frame> = (1..).zip(&scenes).map(frame).collect();
        rasterizer.animated_png(&Animation {
            frames: &frames,
            scale,
            theme,
            description: &story.title,
        })
    }
}
