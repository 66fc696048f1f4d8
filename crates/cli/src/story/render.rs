//! `bivalent story render`: writes a picture of each step, and an animation of a span of time.

use super::StoryFile;
use crate::{ExitStatus, text};
use anyhow::{Context, Result, anyhow, ensure};
use diagrams::ENTRIES;
use figure::image::{PrintOptions, render_print};
use lessons::story::Story;
use machine::Time;
use site::{files, raster};
use std::fs;
use std::io::Write;
use std::path::PathBuf;

/// The number of pictures in an animation, and the time for which each is shown.
const FRAMES: u64 = 50;
const FRAME_MS: u16 = 120;

/// The number of PNG pixels per CSS pixel in the picture of a step.
const PNG_SCALE: f32 = 2.0;

#[derive(clap::Args)]
pub struct Args {
    #[command(flatten)]
    source: StoryFile,
    /// The folder for the pictures. It is created if necessary
    #[arg(short = 'o', long = "output", value_name = "DIR", default_value = ".")]
    folder: PathBuf,
    /// Write the steps as PNG instead of SVG
    #[arg(long)]
    png: bool,
    /// The start of the animation. The default is the earliest step
    #[arg(long, value_name = "TIME", value_parser = text::duration)]
    from: Option<Time>,
    /// The end of the animation. The default is the last step
    #[arg(long, value_name = "TIME", value_parser = text::duration)]
    to: Option<Time>,
    /// Write no animation
    #[arg(long, conflicts_with_all = ["from", "to"])]
    no_animation: bool,
}

/// Writes the pictures, and prints the name of each file. An invalid story writes nothing.
pub fn run(args: &Args, out: &mut dyn Write) -> Result<ExitStatus> {
    let story = args.source.only_story()?;
    let mut svgs = Vec::new();
    let outcome = args.source.play(&story, |step| {
        let options = PrintOptions { view: step.view, ..PrintOptions::default() };
        svgs.push(render_print(step.figure, &options));
    })?;
    let (stem, mut pictures) = (args.source.stem(&story), Vec::new());
    for ((number, svg), step) in (1..).zip(svgs).zip(&story.steps) {
        pictures.push(match args.png {
            true => (format!("{stem}-{number}.png"), raster::png(&svg, PNG_SCALE, &step.caption)?),
            false => (format!("{stem}-{number}.svg"), svg.into_bytes()),
        });
    }
    if !args.no_animation {
        pictures.push((format!("{stem}-animation.png"), animation(args, &story)?));
    }
    fs::create_dir_all(&args.folder).with_context(|| args.folder.display().to_string())?;
    for (name, bytes) in pictures {
        let file = args.folder.join(name);
        files::write(&file, bytes)?;
        writeln!(out, "{}", file.display())?;
    }
    Ok(outcome.status())
}

/// Animates the run and the view of the last step. If all steps have the same moment, the default
/// span is the whole run.
fn animation(args: &Args, story: &Story) -> Result<Vec<u8>> {
    let last = story.steps.last().context("the story has no step")?;
    let mut figure = story.compute(ENTRIES, last).map_err(|message| anyhow!(message))?;
    let (earliest, end) = (story.steps.iter().map(|step| step.at).min(), figure.end());
    let default = earliest.filter(|at| *at < last.at).map_or((Time::ZERO, end), |at| (at, last.at));
    let (from, to) = (args.from.unwrap_or(default.0), args.to.unwrap_or(default.1));
    ensure!(to <= end, "--to {to} s is too late: the run ends at {end} s");
    ensure!(from <= to, "the animation would start at {from} s, after its end at {to} s");
    let view = figure.entry().view_index(last.view.as_deref()).unwrap_or(Some(0));
    let options = PrintOptions { view, ..PrintOptions::default() };
    let frame = |index: u64| {
        figure.seek(from + (to - from) * index / (FRAMES - 1));
        render_print(figure.as_mut(), &options)
    };
    let frames: Vec<String> = (0..FRAMES).map(frame).collect();
    raster::animation(&frames, FRAME_MS, &story.title)
}
