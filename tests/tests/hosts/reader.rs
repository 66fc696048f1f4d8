//! A reader of a page whose first figure shows the manual's story.

use crate::project::{AWKWARD_TEXTS, assert_in_order};
use serde_json::{Value, json};
use suite::browser::{Browser, Screen, Theme, key};

/// Defines `figure`, `inside(css)`, and `shown(css)` for the visible matches, in a page's script.
const PRELUDE: &str = "const figure = document.querySelector('bivalent-figure'); \
    const inside = css => figure.shadowRoot.querySelector(css); \
    const shown = css => [...figure.shadowRoot.querySelectorAll(css)].filter(el => el.checkVisibility());";

pub struct Reader {
    pub browser: Browser,
}

impl Reader {
    /// Opens a page, and waits until its figure is live at the story's first step.
    pub fn open(url: &str) -> Self {
        let reader = Self { browser: Browser::start(Screen::DESKTOP, Theme::Light) };
        reader.browser.open(url);
        reader.wait_for_story();
        reader
    }

    /// Waits until the figure is live at the story's first step.
    pub fn wait_for_story(&self) {
        self.wait_for("a live figure", "(figure.scrollIntoView(), shown('canvas')[0].width > 300)");
        self.wait_for_step("Paris leads.", 0.7);
    }

    /// Waits until an expression is true, and returns its value.
    pub fn wait_for(&self, description: &str, expression: &str) -> Value {
        self.browser.wait_for(description, &format!("{PRELUDE} return {expression}"))
    }

    /// Evaluates a JavaScript expression that can use the names in [`PRELUDE`].
    pub fn eval(&self, expression: &str) -> Value {
        self.browser.run(&format!("{PRELUDE} return {expression}"), &[])
    }

    /// Clicks the figure's button with this text, using the mouse.
    pub fn click_button(&self, text: &str) {
        let button = format!("shown('button').find(el => el.textContent === {})", json!(text));
        let scroll = "scrollIntoView({ block: 'nearest', behavior: 'instant' })";
        let bounds = self.wait_for(
            text,
            &format!("({button}.{scroll}, {button}.getBoundingClientRect().toJSON())"),
        );
        let middle = |low: &str, high: &str| {
            [low, high].iter().filter_map(|side| bounds[side].as_f64()).sum::<f64>() / 2.0
        };
        self.browser.drag(&[(middle("left", "right"), middle("top", "bottom"))]);
    }

    fn wait_for_step(&self, caption: &str, seconds: f64) {
        let has_caption = format!("shown('.caption')[0].innerText.includes({})", json!(caption));
        let is_at_time = format!("/[?&]t={seconds}(&|$)/.test(figure.link(true))");
        self.wait_for(caption, &format!("{has_caption} && {is_at_time}"));
    }

    /// Goes through the story and answers its question.
    pub fn step_through_story(&self) {
        self.wait_for("the author's names", "figure.link().includes('B:Paris')");
        self.click_button("Next");
        self.wait_for_step("Will the write commit?", 0.9);
        self.click_button("No");
        self.wait_for_step("Rome leads", 1.7);
        self.wait_for_step("Your prediction was right", 1.7);
    }

    /// Presses the figure's keys. They must move the playhead, and leave `host_state` unchanged.
    pub fn assert_figure_captures_keys(&self, host_state: &str) {
        let before = self.eval(host_state);
        self.eval("shown('button.play')[0].focus()");
        for pressed in [key::RIGHT, key::LEFT, key::HOME, key::END] {
            let link = self.eval("figure.link(true)");
            self.browser.press(pressed);
            self.wait_for("another moment", &format!("figure.link(true) !== {link}"));
            assert_eq!(self.eval(host_state), before, "after {pressed:?}");
        }
        // These keys jump between marks in the figure, and turn the page in MkDocs Material.
        for pressed in [',', '.'] {
            self.browser.press(pressed);
        }
        self.browser.wait_for_frames();
        assert_eq!(self.eval(host_state), before);
    }

    /// Presses a key outside the figure. It must change `host_state`, which shows that the host
    /// does listen to keys.
    pub fn assert_host_handles_key(&self, pressed: char, host_state: &str) {
        let before = self.eval(host_state);
        self.eval("document.activeElement.blur()");
        self.browser.press(pressed);
        self.wait_for("the host's own key", &format!("{host_state} !== {before}"));
    }

    /// Clicks the host's controls that switch to its dark theme.
    pub fn switch_to_dark_theme(&self, controls: &[&str]) {
        self.wait_for("a light figure", "inside('[part=figure]').dataset.theme === 'light'");
        self.eval("scrollTo({ top: 0, behavior: 'instant' })");
        for control in controls {
            self.browser.click(control);
        }
        self.wait_for("a dark figure", "inside('[part=figure]').dataset.theme === 'dark'");
    }

    /// Checks the markup of the figure `fig-awkward`, which shows `AWKWARD_STORY`.
    pub fn assert_awkward_texts(&self) {
        let figure = "document.querySelector('#fig-awkward bivalent-figure')";
        let text = self.wait_for("the awkward story", &format!("{figure}.textContent"));
        assert_in_order(text.as_str().expect("a text"), &AWKWARD_TEXTS);
        let texts = |css: &str| {
            self.eval(&format!("[...{figure}.querySelectorAll('{css}')].map(el => el.textContent)"))
        };
        assert_eq!(texts("em"), json!(["very ", "bold"]));
        assert_eq!(texts("strong, code"), json!(["bold", "`x`"]));
        assert_eq!(texts("a"), json!(["https://example.org/?a=1&b=@2"]));
        assert_eq!(texts("[data-feedback]"), json!(["[none]"]));
        let choices = format!("['verdicts', 'params'].map(name => {figure}.getAttribute(name))");
        assert_eq!(self.eval(&choices), json!(["linearizable", "none"]));
    }

    /// Checks that the figure `fig-cap` has its picture, and opens after the start of its run.
    pub fn assert_plain_figure(&self) {
        let plain = "document.querySelector('bivalent-figure[src=cap]')";
        let time = format!("Number(new URLSearchParams({plain}.link(true)).get('t'))");
        self.wait_for("the poster's moment", &format!("({plain}.scrollIntoView(), {time} > 0)"));
        self.wait_for("the poster", &format!("{plain}.querySelector('img').naturalWidth > 0"));
    }

    /// Checks that the printed page has the label, the caption, the question, and each step's
    /// picture.
    pub fn assert_story_prints(&self) {
        self.browser.emulate_print();
        let pictures = "[...figure.querySelectorAll('[slot=steps] img')].filter(image => \
            image.checkVisibility() && image.naturalWidth > 0 && image.width > 300 && image.alt)";
        self.wait_for("three pictures", &format!("{pictures}.length === 3"));
        assert_eq!(self.eval("shown('canvas').length"), 0, "the live figure is printed too");
        let text = self.eval("document.getElementById('fig-raft').innerText").to_string();
        for part in
            ["A leader loses a write", "Paris leads.", "Will the write commit?", "Rome leads"]
        {
            assert!(text.contains(part), "{part} is not printed: {text}");
        }
    }
}
