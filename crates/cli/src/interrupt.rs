//! Handles termination signals, so that an interrupted command can print its partial result.

use anyhow::Result;
use signal_hook::consts::TERM_SIGNALS;
use signal_hook::iterator::Signals;
use std::process::exit;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::{Duration, Instant};

/// Signals within this time of the first count as one, because `timeout` signals a program and
/// then its whole process group.
const GRACE_PERIOD: Duration = Duration::from_secs(1);

/// A flag that is set when the process receives a termination signal.
#[derive(Clone, Default)]
pub struct Interrupt(Arc<AtomicBool>);

impl Interrupt {
    /// Starts handling signals. The first signal sets the flag, and a later one exits immediately.
    ///
    /// # Errors
    /// The signal handlers cannot be installed.
    pub fn watch() -> Result<Self> {
        let interrupt = Self::default();
        let (mut signals, wanted) = (Signals::new(TERM_SIGNALS)?, Arc::clone(&interrupt.0));
        thread::spawn(move || {
            let mut first = None;
            for signal in signals.forever() {
                wanted.store(true, Ordering::Relaxed);
                if first.get_or_insert_with(Instant::now).elapsed() > GRACE_PERIOD {
                    exit(128 + signal);
                }
            }
        });
        Ok(interrupt)
    }

    /// Returns true once a signal has arrived.
    pub fn is_requested(&self) -> bool {
        self.0.load(Ordering::Relaxed)
    }
}
