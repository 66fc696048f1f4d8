//! Handles termination signals, so that an interrupted command can print its partial result.

use anyhow::Result;
use signal_hook::consts::TERM_SIGNALS;
use signal_hook::flag;
use std::process::exit;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::thread;
use std::time::{Duration, Instant};

/// Signals within this time of the first count as one, because `timeout` signals a program and
/// then its whole process group.
const GRACE_PERIOD: Duration = Duration::from_secs(1);

/// The time between two checks for a repeated signal. Windows has no call that waits for a signal.
const POLL_PERIOD: Duration = Duration::from_millis(50);

/// No real signal has this number.
const NO_SIGNAL: usize = 0;

/// By shell convention, a process ended by a signal exits with this plus the signal's number.
const SIGNAL_EXIT_BASE: i32 = 128;

/// A flag that is set when the process receives a termination signal.
#[derive(Clone, Default)]
pub struct Interrupt(Arc<AtomicBool>);

impl Interrupt {
    /// Starts handling signals. The first signal sets the flag, and a later one exits immediately.
    ///
    /// # Errors
    /// The signal handlers cannot be installed.
    pub fn install() -> Result<Self> {
        let interrupt = Self::default();
        let latest_signal = Arc::new(AtomicUsize::new(NO_SIGNAL));
        for &signal in TERM_SIGNALS {
            flag::register(signal, Arc::clone(&interrupt.0))?;
            flag::register_usize(signal, Arc::clone(&latest_signal), signal as usize)?;
        }
        thread::spawn(move || {
            let mut first_signal_at = None;
            loop {
                thread::sleep(POLL_PERIOD);
                let signal = latest_signal.swap(NO_SIGNAL, Ordering::Relaxed);
                if signal == NO_SIGNAL {
                    continue;
                }
                if first_signal_at.get_or_insert_with(Instant::now).elapsed() > GRACE_PERIOD {
                    exit(SIGNAL_EXIT_BASE + signal as i32);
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
