//! `bivalent serve`: previews a site or a book on the loopback address.

use crate::ExitStatus;
use anyhow::{Context, Result, ensure};
use server::Server;
use std::io::Write;
use std::path::PathBuf;
use std::thread;

/// Preview a site or a book on this computer
#[derive(clap::Args)]
#[command(after_help = NOTES)]
pub struct Args {
    /// The folder to serve
    folder: PathBuf,
    /// The port, or else the next free one; 0 selects any
    #[arg(long, value_name = "N", default_value_t = 8080)]
    port: u16,
    /// The path under which the folder appears, as it will on your host
    #[arg(long, value_name = "PATH", default_value = "/")]
    base: String,
}

const NOTES: &str = "\
The command prints the address, and runs until you press Ctrl+C. It listens only on 127.0.0.1.
It serves no hidden file, and nothing outside the folder. It sends the CORS header that embeds
need, so any page in your browser may read the files: serve only what you would publish.

Examples:
  bivalent serve book
  bivalent serve build --base /book/ --port 3000";

/// Serves the folder until the process is stopped.
pub fn run(Args { folder, port, base }: &Args, out: &mut dyn Write) -> Result<ExitStatus> {
    let name = input::escape(&folder.display().to_string());
    ensure!(folder.is_dir(), "{name} is not a folder");
    let is_path =
        !base.contains([':', '?', '#']) && !base.split('/').any(|segment| segment.starts_with('.'));
    ensure!(is_path, "--base must be a path such as /book/, but it is {base:?}");
    let server = Server::start_preview(folder, *port, base).context(name.clone())?;
    writeln!(out, "Serving {name} at {}", server.url())?;
    if !folder.join("index.html").is_file() {
        writeln!(out, "The folder has no index.html, so add a page's name to the address.")?;
    }
    writeln!(out, "Press Ctrl+C to stop.")?;
    out.flush()?;
    loop {
        thread::park();
    }
}
