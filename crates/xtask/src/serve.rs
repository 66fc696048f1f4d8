//! Serves the built site and rebuilds it when a source changes.

use anyhow::Result;
use notify::{Event, RecursiveMode, Watcher};
use std::sync::mpsc::{Receiver, channel};
use std::time::Duration;
use xtask::server::Server;
use xtask::site::{self, BuildMode};

/// The debounce interval. Changes that are closer together trigger a single rebuild.
const DEBOUNCE: Duration = Duration::from_millis(300);

/// Builds a draft and serves it until interrupted. With `only`, only that diagram gets complete
/// static images.
pub(crate) fn run(only: Option<&str>) -> Result<()> {
    site::build(BuildMode::Draft(only))?;
    let server = Server::start(&site::dist(), 8080)?;
    println!("\nBivalent is at {} (press Ctrl-C to stop)", server.url());
    let (sender, events) = channel();
    let mut watcher = notify::recommended_watcher(sender)?;
    for source in site::sources() {
        watcher.watch(&source, RecursiveMode::Recursive)?;
    }
    while wait_for_change(&events) {
        println!("a source changed: building");
        match site::build(BuildMode::Draft(only)) {
            Ok(()) => println!("built: reload {}", server.url()),
            Err(error) => eprintln!("error: {error:#}; still serving the last good build"),
        }
    }
    Ok(())
}

/// Waits for a change, and then until the changes pause. Returns false if the watcher has stopped.
fn wait_for_change(events: &Receiver<notify::Result<Event>>) -> bool {
    let is_change = |event: notify::Result<Event>| event.is_ok_and(|event| !event.kind.is_access());
    loop {
        let Ok(event) = events.recv() else { return false };
        if is_change(event) {
            while events.recv_timeout(DEBOUNCE).is_ok() {}
            return true;
        }
    }
}
