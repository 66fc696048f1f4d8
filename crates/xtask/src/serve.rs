//! Serves drafts of the site, and builds them again when a source changes.
//!
//! The first [`Stage`] is the quickest draft in which the diagrams play. The later stages complete
//! it at low priority. Each stage is a child process, so that an edit can stop it at once.

use anyhow::{Context, Result, ensure};
use clap::ValueEnum;
use notify::{Event, RecursiveMode, Watcher};
use std::env;
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::sync::mpsc::{Receiver, RecvTimeoutError, channel};
use std::time::{Duration, Instant};
use xtask::process_group::ProcessGroup;
use xtask::server::Server;
use xtask::site::{self, BuildMode, Stage};
use xtask::tools::{self, Requirement};
use xtask::{files, served_site, stamp};

/// The debounce interval. Changes that are closer together trigger a single rebuild.
const DEBOUNCE: Duration = Duration::from_millis(150);

/// The time between two checks whether a stage has ended.
const POLL_INTERVAL: Duration = Duration::from_millis(50);

/// Builds drafts and serves them until interrupted. With `only`, only that diagram gets complete
/// static images.
pub(crate) fn run(only: Option<&str>) -> Result<()> {
    tools::check_installable(&[Requirement::Draft])?;
    let (folder, _lock) = claim_folder()?;
    files::recreate(&folder)?;
    // The path must be read now: on Linux, it changes when Cargo replaces the executable.
    let mut drafts = Drafts { executable: env::current_exe()?, folder, only, server: None };
    let mut sources = Sources::watch(site::sources())?;
    loop {
        match drafts.build_all(&mut sources) {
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
    }
}

/// Builds one stage. This is the work of the child process.
pub(crate) fn build_stage(stage: Stage, only: Option<&str>, staging: &Path) -> Result<()> {
    match stage {
        // The tests open the same draft, so it goes where they find it.
        Stage::Images => site::build(BuildMode::Draft(only)),
        _ => site::write_draft(stage, only, staging),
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

#[derive(Debug, PartialEq, Eq)]
enum Outcome {
    Finished,
    /// A source has changed.
    Interrupted,
}

/// Builds the stages and publishes each.
struct Drafts<'a> {
    /// The path of this program.
    executable: PathBuf,
    /// The parent of the served folder and of the folder in which a stage is built.
    folder: PathBuf,
    only: Option<&'a str>,
    /// The server, which starts after the first stage.
    server: Option<Server>,
}

impl Drafts<'_> {
    fn build_all(&mut self, sources: &mut Sources) -> Result<Outcome> {
        let (root, staging) = (self.folder.join("root"), self.folder.join("staging"));
        let stages = Stage::value_variants();
        for (number, &stage) in (1..).zip(stages) {
            let label = format!("Stage {number} of {}", stages.len());
            println!("{label}: {}", description(stage));
            let start = Instant::now();
            let outcome = sources.run_until_change(self.start(stage, &staging)?);
            if outcome.context(label.clone())? == Outcome::Interrupted {
                return Ok(Outcome::Interrupted);
            }
            let draft = if stage == Stage::Images { site::dist() } else { staging.clone() };
            served_site::publish(&draft, &root, self.server.as_ref())?;
            println!("{label} took {:.1} s.", start.elapsed().as_secs_f32());
            match &self.server {
                None => {
                    let url = self.server.insert(Server::start(&root, 8080)?).url();
                    println!("\nBivalent is at {url} (press Ctrl-C to stop)");
                    println!("The diagrams work now. The rest is built in the background.\n");
                }
                Some(server) if stage == Stage::Diagrams => println!("Reload {}\n", server.url()),
                Some(_) => {}
            }
        }
        Ok(Outcome::Finished)
    }

    fn start(&self, stage: Stage, staging: &Path) -> Result<ProcessGroup> {
        let executable = self.executable.to_string_lossy();
        let mut command = if stage == Stage::Diagrams {
            tools::command(&executable)
        } else {
            let mut command = tools::low_priority_command(&executable);
            command.env("CARGO_TERM_QUIET", "true");
            command
        };
        let name = stage.to_possible_value().context("the stage has no name")?;
        command.args(["build-stage", name.get_name()]).arg(staging).args(self.only);
        ProcessGroup::spawn(&mut command)
    }
}

fn description(stage: Stage) -> &'static str {
    match stage {
        Stage::Diagrams => "building the live diagrams, unoptimised",
        Stage::Checkers => "building the modules of the pages try/ and check/",
        Stage::Images => "drawing the images and precomputing the results",
        Stage::Optimised => "optimising the modules",
    }
}

/// The watched source files.
struct Sources {
    paths: Vec<PathBuf>,
    /// The digest of their contents. An event that leaves it unchanged is not an edit.
    digest: Option<String>,
    events: Receiver<notify::Result<Event>>,
    _watcher: notify::RecommendedWatcher,
}

impl Sources {
    fn watch(paths: Vec<PathBuf>) -> Result<Self> {
        let (sender, events) = channel();
        let mut watcher = notify::recommended_watcher(move |event: notify::Result<Event>| {
            // The compilers read the sources all the time.
            if !event.as_ref().is_ok_and(|event| event.kind.is_access()) {
                _ = sender.send(event);
            }
        })?;
        for path in &paths {
            watcher.watch(path, RecursiveMode::Recursive)?;
        }
        Ok(Self { digest: stamp::digest(&paths).ok(), paths, events, _watcher: watcher })
    }

    /// Waits briefly for an event, and then until the events pause. Returns true after an edit.
    fn has_changed(&mut self) -> Result<bool> {
        match self.events.recv_timeout(POLL_INTERVAL) {
            Err(RecvTimeoutError::Timeout) => return Ok(false),
            event => drop(event.context("the watcher has stopped")?),
        }
        while self.events.recv_timeout(DEBOUNCE).is_ok() {}
        // A file can vanish while it is read. The build then reports it, if it matters.
        let digest = stamp::digest(&self.paths).ok();
        let has_changed = digest.is_none() || digest != self.digest;
        self.digest = digest;
        Ok(has_changed)
    }

    fn wait_for_change(&mut self) -> Result<()> {
        while !self.has_changed()? {}
        Ok(())
    }

    /// Waits until a build ends, or stops it when a source changes. Fails if the build fails.
    fn run_until_change(&mut self, mut build: ProcessGroup) -> Result<Outcome> {
        while !self.has_changed()? {
            if let Some(status) = build.status()? {
                ensure!(status.success(), "the build failed");
                return Ok(Outcome::Finished);
            }
        }
        Ok(Outcome::Interrupted)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::process::Command;

    #[test]
    fn only_an_edit_interrupts_a_build() {
        let folder = env::temp_dir().join(format!("bivalent-watch-{}", std::process::id()));
        files::recreate(&folder).expect("a folder");
        fs::write(folder.join("a.js"), "1\n").expect("a source");
        let mut sources = Sources::watch(vec![folder.clone()]).expect("a watcher");
        let mut run = |script: &str| {
            let mut command = Command::new("sh");
            command.args(["-c", script]).current_dir(&folder);
            sources.run_until_change(ProcessGroup::spawn(&mut command).expect("a shell")).ok()
        };
        assert_eq!(run("cat a.js > /dev/null; touch a.js"), Some(Outcome::Finished));
        assert_eq!(run("exit 1"), None);
        assert_eq!(run("echo 2 >> a.js; sleep 60"), Some(Outcome::Interrupted));
        fs::remove_dir_all(&folder).expect("the folder");
    }
}
