//! Says on standard error what a long command is doing, and roughly how much is left.
//!
//! On a terminal, one line appears after two seconds, and is erased before any other output.
//! Elsewhere, scripts take standard error for warnings, so only a [logged](Step::logged) step prints.

use std::io::{self, IsTerminal, Write};
use std::sync::{LazyLock, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};
use std::{env, thread};

/// The time for which a command works in silence.
const DELAY: Duration = Duration::from_secs(2);

/// The time between two updates of the line on a terminal.
const UPDATE_INTERVAL: Duration = Duration::from_millis(200);

/// The time between two lines in a log.
const LOG_INTERVAL: Duration = Duration::from_secs(10);

/// The environment variable that overrides [`LOG_INTERVAL`], in milliseconds. A test sets it to
/// learn without delay that a run has completed.
const INTERVAL_VARIABLE: &str = "BIVALENT_PROGRESS_MS";

/// The steps under way, and the line on the terminal.
struct Display {
    /// The innermost step is the last, and only that one is shown.
    steps: Vec<Status>,
    /// The number of characters on the terminal's last line.
    width: usize,
}

static DISPLAY: Mutex<Display> = Mutex::new(Display { steps: Vec::new(), width: 0 });

/// True if a thread updates the line. The first step starts that thread.
static IS_SHOWN: LazyLock<bool> = LazyLock::new(|| {
    let update_forever = || {
        thread::sleep(DELAY);
        loop {
            display().update();
            thread::sleep(UPDATE_INTERVAL);
        }
    };
    io::stderr().is_terminal() && thread::Builder::new().spawn(update_forever).is_ok()
});

fn display() -> MutexGuard<'static, Display> {
    DISPLAY.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Display {
    fn update(&mut self) {
        let line = self.steps.last().map_or_default(|step| step.line(step.start.elapsed()));
        self.show(&line);
    }

    /// Replaces the terminal's last line, and leaves the cursor at its start.
    fn show(&mut self, line: &str) {
        if self.width > 0 || !line.is_empty() {
            // A failure to write to standard error cannot be reported anywhere.
            _ = write!(io::stderr(), "{line:<0$}\r", self.width);
            self.width = line.chars().count();
        }
    }
}

/// Erases the line, and calls `print` before the line can return.
pub fn without_line<T>(print: impl FnOnce() -> T) -> T {
    let mut display = display();
    display.show("");
    print()
}

/// What is known about the rest of a step.
#[derive(Clone, Copy)]
enum Rest {
    Unknown,
    /// The numbers of finished items, and of all items.
    Items(usize, usize),
    /// The finished share of the work.
    Share(f64),
    /// The used share of a budget. The step may end before its budget does.
    Budget(f64),
    /// The step ends after this time at the latest.
    Limit(Duration),
    /// Another process shows the progress.
    Hidden,
}

struct Status {
    activity: String,
    rest: Rest,
    start: Instant,
    /// The time of the last line in the log, if the step writes such lines.
    logged: Option<Instant>,
}

impl Status {
    fn line(&self, elapsed: Duration) -> String {
        // The first items say little about the rest.
        let time_left = |share: f64| {
            (0.01..1.0).contains(&share).then(|| rough(elapsed.mul_f64(1.0 / share - 1.0)))
        };
        let estimate = |share| time_left(share).map_or_default(|it| format!(", about {it} left"));
        let so_far = || format!("{} so far", rough(elapsed));
        let rest = match self.rest {
            Rest::Hidden => return String::new(),
            Rest::Unknown => so_far(),
            Rest::Items(done, all) => {
                format!("{done} of {all}{}", estimate(done as f64 / all as f64))
            }
            Rest::Share(share) => format!("{:.0} %{}", share * 100.0, estimate(share)),
            Rest::Budget(share) => {
                time_left(share).map_or_else(so_far, |it| format!("up to about {it} left"))
            }
            Rest::Limit(limit) => format!("at most {} left", rough(limit.saturating_sub(elapsed))),
        };
        format!("{}: {rest}", self.activity)
    }
}

fn rough(time: Duration) -> String {
    match time.as_secs_f64().ceil() {
        seconds @ ..100.0 => format!("{seconds} s"),
        seconds => format!("{:.0} min", seconds / 60.0),
    }
}

/// A part of a command's work, which is shown until it is dropped.
#[must_use]
pub struct Step(usize);

impl Step {
    /// Starts a step with an activity such as "Drawing the pictures".
    pub fn start(activity: &str) -> Self {
        LazyLock::force(&IS_SHOWN);
        let (activity, start) = (activity.to_owned(), Instant::now());
        let mut display = display();
        display.show("");
        display.steps.push(Status { activity, rest: Rest::Unknown, start, logged: None });
        Self(display.steps.len() - 1)
    }

    /// Starts a step that ends after `limit` at the latest.
    pub fn limited(activity: &str, limit: Duration) -> Self {
        let step = Self::start(activity);
        step.change(|status| status.rest = Rest::Limit(limit));
        step
    }

    /// Hides the line while a child process shows its own.
    pub fn hidden() -> Self {
        let step = Self::start("");
        step.change(|status| status.rest = Rest::Hidden);
        step
    }

    /// Starts a step that also reports its items if standard error is not a terminal.
    pub fn logged(activity: &str) -> Self {
        let step = Self::start(activity);
        step.change(|status| status.logged = (!*IS_SHOWN).then_some(status.start));
        step
    }

    /// Goes on to another activity, whose time is counted from now.
    pub fn turn_to(&self, activity: &str) {
        self.change(|status| {
            if status.activity != activity {
                (status.activity, status.start) = (activity.to_owned(), Instant::now());
                status.rest = Rest::Unknown;
            }
        });
    }

    /// Rewords the activity, and keeps its time.
    pub fn describe(&self, activity: String) {
        self.change(|status| status.activity = activity);
    }

    /// Records that `done` of `all` items are finished.
    pub fn count(&self, done: usize, all: usize) {
        self.change(|status| {
            status.rest = Rest::Items(done, all);
            if status.logged.is_some_and(|it| it.elapsed() >= log_interval()) {
                status.logged = Some(Instant::now());
                _ = writeln!(io::stderr(), "{}", status.line(status.start.elapsed()));
            }
        });
    }

    /// Records the finished share of the work, from 0 to 1.
    pub fn share(&self, share: f64) {
        self.change(|status| status.rest = Rest::Share(share));
    }

    /// Records the used share of a budget that ends the step at the latest, from 0 to 1.
    pub fn budget(&self, share: f64) {
        self.change(|status| status.rest = Rest::Budget(share));
    }

    fn change(&self, change: impl FnOnce(&mut Status)) {
        display().steps.get_mut(self.0).map(change);
    }
}

impl Drop for Step {
    fn drop(&mut self) {
        let mut display = display();
        display.steps.truncate(self.0);
        display.show("");
    }
}

fn log_interval() -> Duration {
    let chosen_ms = env::var(INTERVAL_VARIABLE).ok().and_then(|text| text.parse().ok());
    chosen_ms.map_or(LOG_INTERVAL, Duration::from_millis)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_names_the_activity_and_estimates_the_rest() {
        for (rest, seconds, expected) in [
            (Rest::Unknown, 3, "Drawing: 3 s so far"),
            (Rest::Items(0, 400), 3, "Drawing: 0 of 400"),
            (Rest::Items(100, 400), 3, "Drawing: 100 of 400, about 9 s left"),
            (Rest::Items(400, 400), 3, "Drawing: 400 of 400"),
            (Rest::Items(0, 0), 3, "Drawing: 0 of 0"),
            (Rest::Share(0.25), 60, "Drawing: 25 %, about 3 min left"),
            (Rest::Budget(0.25), 3, "Drawing: up to about 9 s left"),
            (Rest::Budget(0.001), 3, "Drawing: 3 s so far"),
            (Rest::Hidden, 3, ""),
            (Rest::Limit(Duration::from_secs(10)), 3, "Drawing: at most 7 s left"),
            (Rest::Limit(Duration::from_secs(10)), 11, "Drawing: at most 0 s left"),
        ] {
            let status =
                Status { activity: "Drawing".into(), rest, start: Instant::now(), logged: None };
            assert_eq!(status.line(Duration::from_secs(seconds)), expected);
        }
    }
}
