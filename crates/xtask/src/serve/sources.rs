//! Watches the sources, and finds the files whose contents have changed.

use anyhow::{Context, Result, ensure};
use notify::{Event, RecursiveMode, Watcher};
use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::sync::mpsc::{Receiver, RecvTimeoutError, channel};
use std::time::Duration;
use std::{fs, mem, slice};
use xtask::process_group::ProcessGroup;
use xtask::stamp::{digest_without_tests, holds_tests};

/// The debounce interval. Changes that are closer together trigger a single rebuild.
const DEBOUNCE: Duration = Duration::from_millis(150);

/// The time between two checks whether a build has ended.
const POLL_INTERVAL: Duration = Duration::from_millis(50);

#[derive(Debug, PartialEq, Eq)]
pub(super) enum Outcome {
    Finished,
    /// A source has changed.
    Interrupted,
}

/// The watched source files.
pub(super) struct Sources {
    paths: Vec<PathBuf>,
    /// The digest of each file. An event that leaves them unchanged is not an edit.
    digests: BTreeMap<PathBuf, String>,
    /// The files that were changed, added or removed since [`Self::take_edited`].
    edited: BTreeSet<PathBuf>,
    events: Receiver<notify::Result<Event>>,
    _watcher: notify::RecommendedWatcher,
}

impl Sources {
    pub(super) fn watch(paths: Vec<PathBuf>) -> Result<Self> {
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
        Ok(Self {
            digests: digests(&paths),
            edited: BTreeSet::new(),
            paths,
            events,
            _watcher: watcher,
        })
    }

    /// Waits briefly for an event, and then until the events pause. Returns true after an edit.
    fn has_changed(&mut self) -> Result<bool> {
        match self.events.recv_timeout(POLL_INTERVAL) {
            Err(RecvTimeoutError::Timeout) => return Ok(false),
            event => drop(event.context("the watcher has stopped")?),
        }
        while self.events.recv_timeout(DEBOUNCE).is_ok() {}
        let before = mem::replace(&mut self.digests, digests(&self.paths));
        let files = before.keys().chain(self.digests.keys());
        self.edited.extend(files.filter(|it| before.get(*it) != self.digests.get(*it)).cloned());
        Ok(before != self.digests)
    }

    /// Returns the files that were changed, added or removed since the last call.
    pub(super) fn take_edited(&mut self) -> BTreeSet<PathBuf> {
        mem::take(&mut self.edited)
    }

    pub(super) fn wait_for_change(&mut self) -> Result<()> {
        while !self.has_changed()? {}
        Ok(())
    }

    /// Waits until a build ends, or stops it when a source changes. Fails if the build fails.
    pub(super) fn run_until_change(&mut self, mut build: ProcessGroup) -> Result<Outcome> {
        while !self.has_changed()? {
            if let Some(status) = build.status()? {
                ensure!(status.success(), "the build failed");
                return Ok(Outcome::Finished);
            }
        }
        Ok(Outcome::Interrupted)
    }
}

/// Returns the digest of each file at or below these paths. Tests are left out, and so is a file
/// that vanishes meanwhile.
fn digests(paths: &[PathBuf]) -> BTreeMap<PathBuf, String> {
    let (mut pending, mut digests) = (paths.to_vec(), BTreeMap::new());
    while let Some(path) = pending.pop() {
        if let Ok(entries) = fs::read_dir(&path) {
            pending.extend(entries.flatten().map(|it| it.path()).filter(|it| !holds_tests(it)));
        } else if let Ok(digest) = digest_without_tests(slice::from_ref(&path)) {
            digests.insert(path, digest);
        }
    }
    digests
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::env;
    use std::process::Command;
    use xtask::files;

    #[test]
    fn only_an_edit_interrupts_a_build() {
        let folder = env::temp_dir().join(format!("bivalent-watch-{}", std::process::id()));
        files::recreate(&folder).expect("a folder");
        fs::write(folder.join("a.js"), "1\n").expect("a source");
        for name in ["old.js", "unchanged.js"] {
            fs::write(folder.join(name), "").expect("a source");
        }
        let mut sources = Sources::watch(vec![folder.clone()]).expect("a watcher");
        let mut run = |script: &str| {
            let mut command = Command::new("sh");
            command.args(["-c", script]).current_dir(&folder);
            sources.run_until_change(ProcessGroup::spawn(&mut command).expect("a shell")).ok()
        };
        assert_eq!(
            run("cat a.js > /dev/null; touch a.js tests.rs; sleep 0.3"),
            Some(Outcome::Finished)
        );
        assert_eq!(run("exit 1"), None);
        assert_eq!(run("echo 2 >> a.js; sleep 60"), Some(Outcome::Interrupted));
        assert_eq!(run("mv old.js new.js; sleep 60"), Some(Outcome::Interrupted));
        let edited = ["a.js", "new.js", "old.js"].map(|name| folder.join(name));
        assert_eq!(sources.take_edited(), edited.into());
        assert_eq!(sources.take_edited(), [].into());
        fs::remove_dir_all(&folder).expect("the folder");
    }
}
