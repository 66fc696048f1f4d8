//! `bivalent story html`: writes a story as one HTML file that works offline.

use super::StoryFile;
use crate::ExitStatus;
use anyhow::{Context, Result};
use figure::image::{PrintOptions, render_print};
use site::{files, standalone};
use std::env;
use std::io::Write;
use std::path::{Path, PathBuf};

/// The folder into which the site's archive unpacks.
const RELEASE: &str = concat!("bivalent-", env!("CARGO_PKG_VERSION"));

/// The usual folders of the site: the release, the npm package and a build from the source code.
const SITE_FOLDERS: [&str; 4] = [RELEASE, "node_modules/bivalent-figure", "dist", "."];

#[derive(clap::Args)]
pub struct Args {
    #[command(flatten)]
    source: StoryFile,
    /// The file to write. The default is the story file's name, with -offline.html
    #[arg(short, long, value_name = "FILE")]
    output: Option<PathBuf>,
    /// The folder of the site, which has the figure's code. By default, the command
    /// looks for bivalent-VERSION, node_modules/bivalent-figure and dist in the
    /// current folder, and for bivalent-VERSION next to the command's own folder
    #[arg(long, value_name = "DIR", verbatim_doc_comment)]
    site: Option<PathBuf>,
}

/// Writes the file, and prints its name. An invalid story writes nothing.
pub fn run(args: &Args, out: &mut dyn Write) -> Result<ExitStatus> {
    let story = args.source.published_story()?;
    let site = args.site.clone().or_else(find_site).with_context(|| {
        format!(
            "the site's files were not found; unpack {RELEASE}.tar.gz here, or name the site's \
             folder with --site DIR"
        )
    })?;
    let mut pictures = Vec::new();
    let outcome = args.source.play(&story, |step| {
        let mut options = PrintOptions { view: step.view, ..PrintOptions::default() };
        options.make_room_for_panes(step.figure);
        pictures.push((render_print(step.figure, &options), step.alt_text()));
    })?;
    let default = || format!("{}-offline.html", args.source.stem(&story)).into();
    let file = args.output.clone().unwrap_or_else(default);
    files::write(&file, standalone::html(&site, &story, &pictures)?)?;
    writeln!(out, "{}", file.display())?;
    Ok(outcome.status())
}

fn find_site() -> Option<PathBuf> {
    let command = env::current_exe().unwrap_or_default();
    // Look in the executable's folder and in that folder's parent.
    let near_command = command.ancestors().skip(1).take(2).map(|folder| folder.join(RELEASE));
    let in_current_folder = SITE_FOLDERS.iter().map(|folder| Path::new(folder).to_owned());
    in_current_folder.chain(near_command).find(|folder| standalone::has_template(folder))
}
