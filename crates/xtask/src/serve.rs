//! Serves drafts of the site, and builds them again when a source changes.
//!
//! The first [`Job`] builds the quickest draft that shows the sources as they are. The later jobs
//! complete it at low priority. Each job is a child process, so that an edit can stop it at once.

mod job;
mod sources;

pub(crate) use job::Job;

use anyhow::{Context, Result};
use clap::ValueEnum;
use sources::{Outcome, Sources};
use std::collections::BTreeSet;
use std::env;
use std::fs::{self, File};
use std::path::PathBuf;
use std::time::Instant;
use xtask::process_group::ProcessGroup;
use xtask::server::Server;
use xtask::tools::{self, Requirement};
use xtask::{files, served_site, site};

/// Builds drafts and serves them until interrupted. With `only`, only that diagram gets complete
/// static images.
pub(crate) fn run(only: Option<&str>) -> Result<()> {
    tools::check_installable(&[Requirement::Draft])?;
    let (folder, _lock) = claim_folder()?;
    files::recreate(&folder)?;
    // The path must be read now: on Linux, it changes when Cargo replaces the executable.
    let executable = env::current_exe()?;
    let mut drafts = Drafts { executable, folder, only, server: None, pending: Job::STAGES.into() };
    let mut sources = Sources::watch(site::sources())?;
    loop {
        match drafts.build_pending(&mut sources) {
            Ok(Outcome::Interrupted) => {}
            Ok(Outcome::Finished) => {
                println!("The site is complete.");
                sources.wait_for_change()?;
            }
            Err(error) if drafts.server.is_some() => {
                eprintln!("error: {error:#}; still serving the last good build");
                sources.wait_for_change()?;
            }
            Err(error) => return Err(error),
        }
        println!("\nA source has changed.");
        // Until the first draft exists, all stages are pending and there are no pages to reuse.
        for file in sources.take_edited().iter().filter(|_| drafts.server.is_some()) {
            drafts.pending.extend(Job::after_edit(file.strip_prefix(xtask::root())?));
        }
    }
}

/// Returns a folder that no other server of this checkout uses, and the lock that reserves it.
fn claim_folder() -> Result<(PathBuf, File)> {
    let parent = xtask::root().join("target/serve");
    fs::create_dir_all(&parent).with_context(|| parent.display().to_string())?;
    let mut number = 1;
    loop {
        let folder = parent.join(number.to_string());
        let lock = File::create(folder.with_extension("lock"))?;
        match lock.try_lock() {
            Err(fs::TryLockError::WouldBlock) => number += 1,
            // A file system without locks still serves one site.
            _ => return Ok((folder, lock)),
        }
    }
}

/// Runs the jobs, and publishes the draft of each.
struct Drafts<'a> {
    /// The path of this program.
    executable: PathBuf,
    /// The parent of the served folder and of the folder in which a draft is built.
    folder: PathBuf,
    only: Option<&'a str>,
    /// The server, which starts after the first stage.
    server: Option<Server>,
    /// The jobs that have not succeeded since their sources changed.
    pending: BTreeSet<Job>,
}

impl Drafts<'_> {
    fn build_pending(&mut self, sources: &mut Sources) -> Result<Outcome> {
        let root = job::served_folder(&self.folder);
        let mut is_first = true;
        while let Some(&job) = self.pending.first() {
            let (label, work) = job.description();
            println!("{label}: {work}");
            let start = Instant::now();
            let is_awaited = job < Job::Pages || (job == Job::Pages && is_first);
            let outcome = sources.run_until_change(self.start(job, is_awaited)?);
            if outcome.context(label)? == Outcome::Interrupted {
                return Ok(Outcome::Interrupted);
            }
            served_site::publish(&job.output(&self.folder), &root, self.server.as_ref())?;
            self.pending.remove(&job);
            is_first = false;
            println!("{label} took {:.1} s.", start.elapsed().as_secs_f32());
            match &self.server {
                None => {
                    let url = self.server.insert(Server::start(&root, 8080)?).url();
                    println!("\nBivalent is at {url} (press Ctrl-C to stop)");
                    println!("The diagrams work now. The rest is built in the background.\n");
                }
                Some(server) if is_awaited => println!("Reload {}\n", server.url()),
                Some(_) if job == Job::Pages => {
                    println!("Reload again for new titles and texts.\n");
                }
                Some(_) if job == Job::Posters => {
                    println!("Reload for the front page's pictures.\n");
                }
                Some(_) => {}
            }
        }
        Ok(Outcome::Finished)
    }

    fn start(&self, job: Job, is_awaited: bool) -> Result<ProcessGroup> {
        let executable = self.executable.to_string_lossy();
        let mut command = if is_awaited {
            tools::command(&executable)
        } else {
            let mut command = tools::low_priority_command(&executable);
            command.env("CARGO_TERM_QUIET", "true");
            command
        };
        let name = job.to_possible_value().context("the job has no name")?;
        command.args(["build-stage", name.get_name()]).arg(&self.folder).args(self.only);
        ProcessGroup::spawn(&mut command)
    }
}
