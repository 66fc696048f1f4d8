//! Waits for conditions and for frames. No test waits for a duration, which a slow machine exceeds.

use super::Browser;
use fantoccini::elements::Element;
use fantoccini::error::{CmdError, ErrorStatus};
use serde_json::{Value, json};
use std::thread::sleep;
use std::time::{Duration, Instant};

/// The timeout for anything that a test waits for in a page.
pub(super) const TIMEOUT: Duration = Duration::from_secs(120);

/// The pause between two checks of a condition starts at this value and grows to [`MAX_PAUSE`].
const FIRST_PAUSE: Duration = Duration::from_millis(10);
const MAX_PAUSE: Duration = Duration::from_millis(100);

/// A JavaScript promise that resolves after ten animation frames.
pub const FRAMES: &str =
    "(async () => { for (let i = 0; i < 10; i++) await new Promise(requestAnimationFrame) })()";

/// Returns the timeout of a wait. `BIVALENT_WAIT` sets it in seconds, so that a broken test can
/// fail quickly.
fn timeout() -> Duration {
    let seconds = std::env::var("BIVALENT_WAIT").ok().and_then(|text| text.parse().ok());
    seconds.map_or(TIMEOUT, Duration::from_secs)
}

/// Calls `attempt` until it returns a value. Returns `None` on timeout.
fn poll<T>(mut attempt: impl FnMut() -> Option<T>) -> Option<T> {
    let (start, mut pause) = (Instant::now(), FIRST_PAUSE);
    loop {
        let value = attempt();
        if value.is_some() || start.elapsed() >= timeout() {
            return value;
        }
        sleep(pause);
        pause = MAX_PAUSE.min(pause * 3 / 2);
    }
}

impl Browser {
    /// Waits until a script returns a value other than `null`, `false` or `""`, and returns that
    /// value.
    ///
    /// # Panics
    /// Panics on timeout, with `description` in the message.
    pub fn wait_for(&self, description: &str, script: &str) -> Value {
        self.wait_with_context("main", description, script)
    }

    /// Waits like [`Browser::wait_for`], and reports the text of the elements that match `css` on
    /// failure.
    ///
    /// # Panics
    /// Panics on timeout.
    pub fn wait_with_context(&self, css: &str, description: &str, script: &str) -> Value {
        let mut error = None;
        let found = poll(|| {
            // A script may throw because an element is not there yet.
            let result = self.session.runtime.block_on(self.client.execute(script, Vec::new()));
            error = result.as_ref().err().map(ToString::to_string);
            result.ok().filter(|value| !value.is_null() && *value != false && *value != "")
        });
        found.unwrap_or_else(|| {
            let read_context = "return [...document.querySelectorAll(arguments[0])]\
                          .map(el => el.innerText.slice(0, 8000))";
            let detail = error
                .unwrap_or_else(|| format!("shown: {}", self.run(read_context, &[json!(css)])));
            panic!("timed out waiting for {description}; {detail}")
        })
    }

    /// Waits until `condition` returns true.
    ///
    /// # Panics
    /// Panics on timeout, with `description` in the message.
    pub fn wait_until(&self, description: &str, mut condition: impl FnMut() -> bool) {
        assert!(
            poll(|| condition().then_some(())).is_some(),
            "timed out waiting for {description}"
        );
    }

    /// Scrolls to each figure that starts automatically, and waits until the figure is interactive
    /// and fully computed. It skips the figures in closed folds. Each figure gets a script of its
    /// own, because a whole chapter can take longer than the driver allows for one.
    pub fn load_all_figures(&self) {
        const LOAD: &str = "
            const figure = document.querySelectorAll('bivalent-figure:not([reveal=interaction])')[arguments[0]];
            if (!figure?.checkVisibility()) return Boolean(figure);
            do figure.scrollIntoView(), await new Promise(requestAnimationFrame);
            while (!figure.figure?.player || figure.figure.working || figure.shadowRoot.querySelector('.held'));
            return true";
        let mut index = 0;
        while self.run_async(LOAD, &[json!(index)]) == true {
            index += 1;
        }
    }

    /// Clicks an element. The driver locates the element first and clicks a moment later, so it
    /// refuses the click if the page has moved in between. A covered element is refused every time.
    pub(super) fn click_element(&self, element: &Element, description: &str) {
        const RETRIES: usize = 2;
        for _ in 0..RETRIES {
            match self.session.runtime.block_on(element.click()) {
                Err(CmdError::Standard(refusal))
                    if refusal.error == ErrorStatus::ElementClickIntercepted =>
                {
                    self.wait_for_frames();
                }
                // WebKit's driver does not scroll to an element that is just outside the window.
                Err(CmdError::Standard(refusal))
                    if refusal.error == ErrorStatus::ElementNotInteractable =>
                {
                    let script = "arguments[0].scrollIntoView({ block: 'center' })";
                    self.run(script, &[json!(element)]);
                }
                result => return result.unwrap_or_else(|error| panic!("{description}: {error}")),
            }
        }
        // In the last attempt, a refusal fails the test too.
        self.await_response(element.click(), description);
    }

    /// Waits for ten animation frames. Call it before asserting that something has not happened.
    pub fn wait_for_frames(&self) {
        self.run_async(&format!("await {FRAMES}"), &[]);
    }

    /// Waits until the page's scroll position is the same in three frames in a row. A page scrolls
    /// smoothly to an example or to the tasks, and keeps scrolling after a swipe.
    pub(super) fn wait_for_scrolling(&self) {
        let script = "for (let equal = 0, top = scrollY; equal < 3; top = scrollY) { \
                        await new Promise(requestAnimationFrame); \
                        equal = scrollY === top ? equal + 1 : 0; \
                      }";
        if self.scripts {
            self.run_async(script, &[]);
        }
    }
}
