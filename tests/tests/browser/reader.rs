//! A simulated reader, with helpers to inspect and operate a figure.

use params::Link;
use serde_json::{Value, json};
use std::ops::Deref;
use suite::browser::{Browser, BrowserConfig, Screen, Theme, key};
use suite::site;

/// Defines `slideTo(microseconds)`, which moves the time slider. It first drags the slider close to
/// both ends, so that the track grows to the whole run and each position is its time.
pub const SLIDE_TO: &str = "const slideTo = time => { \
      const range = document.querySelector('.track input'), step = Number(range.step); \
      const drag = value => { \
        range.value = value; \
        for (const type of ['input', 'change']) range.dispatchEvent(new Event(type)); \
      }; \
      for (const round of [1, 2, 3]) { drag(Number(range.min) + step); drag(range.max - step); } \
      drag(time); \
    };";

/// A browser with helpers for the site's pages. Some test modules add methods for their feature.
pub struct Reader(Browser);

impl Deref for Reader {
    type Target = Browser;
    fn deref(&self) -> &Browser {
        &self.0
    }
}

impl Reader {
    /// Opens a link on a desktop screen with the light theme.
    pub fn on_desktop(link: &str) -> Self {
        Self::new(Screen::DESKTOP, Theme::Light, link)
    }

    /// Like [`Reader::on_desktop`], but with reduced motion. Playback takes a whole core, which a
    /// test of something else should not spend.
    pub fn without_motion(link: &str) -> Self {
        let config = BrowserConfig::new(Screen::DESKTOP, Theme::Light);
        Self::with_config(&BrowserConfig { reduced_motion: true, ..config }, link)
    }

    /// Opens a link in a new browser, and waits for its figure.
    pub fn new(screen: Screen, theme: Theme, link: &str) -> Self {
        Self::with_config(&BrowserConfig::new(screen, theme), link)
    }

    /// Opens a link in a new browser with this configuration, and waits for its figure.
    pub fn with_config(config: &BrowserConfig, link: &str) -> Self {
        let reader = Self::blank(config);
        reader.open_run(link);
        reader
    }

    /// Starts a browser that has no page open.
    pub fn blank(config: &BrowserConfig) -> Self {
        Self(Browser::start_with(config))
    }

    /// Opens a link to a specific run, and waits for its figure. A link without a version gets
    /// `v=1`, so that its run depends on no example. To open a link as a person types it, use
    /// [`Reader::open_page`].
    pub fn open_run(&self, link: &str) {
        let is_typed = !Link::is_versioned(link) && Link::parse(link).0.example.is_none();
        let address = link.split('#').next().unwrap_or_default();
        self.open_page(&if link.ends_with('/') {
            format!("{link}?v=1")
        } else if is_typed && address.contains('?') {
            link.replacen('?', "?v=1&", 1)
        } else {
            link.to_owned()
        });
    }

    /// Opens a path of the site exactly as written, and waits for its figure.
    pub fn open_page(&self, page: &str) {
        self.open(&format!("{}{page}", site::url()));
        self.wait_for_figure();
    }

    /// Waits until the figure is drawn and has its texts, and opens its folded sections.
    pub fn wait_for_figure(&self) {
        let script = "return document.querySelector('canvas')?.width > 0 \
                      && document.querySelector('.chip') !== null \
                      && document.querySelector('.alternative') !== null";
        self.wait_for("a figure", script);
        self.expand_sections();
    }

    /// Waits until the picture has buttons for its targets.
    pub fn wait_for_targets(&self) {
        self.wait_for("the picture's buttons", "return document.querySelector('.hits button')");
    }

    /// Opens "More settings", "All checks" and the folds below the figure, so that every control
    /// and result is visible.
    pub fn expand_sections(&self) {
        let script = "for (const el of document.querySelectorAll('.section:not(.legend), .fold')) \
                        el.open = true";
        self.run(script, &[]);
    }

    /// Returns the number of elements that match `css`.
    pub fn count(&self, css: &str) -> usize {
        let script = "return document.querySelectorAll(arguments[0]).length";
        self.run(script, &[json!(css)]).as_u64().unwrap_or_default() as usize
    }

    /// Returns true if the first element that matches `css` is visible.
    pub fn is_shown(&self, css: &str) -> bool {
        let script = "return document.querySelector(arguments[0]).checkVisibility()";
        self.run(script, &[json!(css)]) == json!(true)
    }

    /// Returns the text of the playhead's time, which a page has in the dropdown of its playback bar.
    pub fn shown_time(&self) -> String {
        let text = self.run("return document.querySelector('.time').textContent", &[]);
        text.as_str().expect("a time").replace('\u{a0}', " ")
    }

    /// Waits until the playhead's time contains this text.
    pub fn wait_for_time(&self, text: &str) {
        self.wait_until(text, || self.count(".time") > 0 && self.shown_time().contains(text));
    }

    /// Returns the displayed playhead time, in seconds.
    pub fn playhead(&self) -> f64 {
        let text = self.shown_time();
        text.trim_end_matches(" s").parse().unwrap_or_else(|_| panic!("{text} is not a time"))
    }

    /// Pauses playback, unless it is already paused.
    pub fn pause(&self) {
        let script = "const play = document.querySelector('.play'); \
                      if (play.ariaLabel === 'Pause') play.click()";
        self.run(script, &[]);
        // The button's label changes in the next frame.
        self.wait_for("a pause", "return document.querySelector('.play').ariaLabel !== 'Pause'");
    }

    /// Pauses playback, moves the playhead, and waits until the page shows the new time.
    pub fn seek(&self, seconds: f64) {
        self.pause();
        self.run(&format!("{SLIDE_TO} slideTo(arguments[0] * 1e6)"), &[json!(seconds)]);
        let shown = format!("{seconds:.3} s");
        self.wait_for(
            &format!("the moment {shown}"),
            &format!("return document.querySelector('.time').textContent === '{shown}'"),
        );
    }

    /// Waits for a verdict with exactly this text.
    pub fn wait_for_verdict(&self, text: &str) {
        let script = format!(
            "return [...document.querySelectorAll('.chip summary span:first-of-type')]\
             .some(el => el.textContent === '{text}')"
        );
        self.wait_for(&format!("the verdict {text}"), &script);
    }

    /// Waits until a metric satisfies `condition`, and returns its value without the unit. The
    /// condition is a JavaScript expression that can use the string `value` and the table `row`.
    pub fn wait_for_metric(&self, label: &str, condition: &str) -> String {
        let script = format!(
            "const row = [...document.querySelectorAll('.section tr')]\
               .find(row => row.firstChild.textContent === '{label}'); \
             const value = row?.lastChild.firstChild.textContent; \
             return {condition} && value"
        );
        let value = self.wait_for(&format!("{label}: {condition}"), &script);
        value.as_str().unwrap_or_default().to_owned()
    }

    /// Waits until a visible element that matches `css` contains `text`.
    pub fn wait_for_text(&self, css: &str, text: &str) {
        // Only WebKit's `innerText` has the capital letter that a style gives to `::first-letter`.
        let script = format!(
            "const text = {}, capitalised = text.replace(/^./, letter => letter.toUpperCase()); \
             return [...document.querySelectorAll('{css}')].some(el => el.checkVisibility() \
               && (el.innerText.includes(text) \
                 || (el.innerText.includes(capitalised) && el.textContent.includes(text))))",
            json!(text)
        );
        self.wait_with_context(css, &format!("{text} in {css}"), &script);
    }

    /// Waits until a tab, or else the button "Inspect", names this view as the open one. A page may
    /// hide both.
    pub fn wait_for_view(&self, label: &str) {
        let css = "[role=tab][aria-selected=true], .inspect > button b";
        let script = format!(
            "return [...document.querySelectorAll('{css}')].some(el => el.textContent.includes({}))",
            json!(label)
        );
        self.wait_with_context(css, &format!("the view {label}"), &script);
    }

    /// Opens the menu of a target in the picture, and clicks the item that starts with `choice`.
    pub fn choose_from_menu(&self, target: &str, choice: &str) {
        self.press_named(target);
        self.reveal_in_menu(choice);
        self.press_named(choice);
    }

    /// Waits until the open menu shows `choice`, and opens its second level if that is needed.
    pub fn reveal_in_menu(&self, choice: &str) {
        let script = format!(
            "const menu = document.querySelector('.menu[role=menu]:popover-open'); \
             if (menu?.innerText.includes({})) return true; \
             menu?.querySelector('.reveal')?.click()",
            json!(choice)
        );
        self.wait_with_context(".menu", &format!("{choice} in the menu"), &script);
    }

    /// Returns the interventions that are listed below the figure.
    pub fn interventions(&self) -> Vec<String> {
        let script = "return [...document.querySelectorAll('.notes .deeds li span')]\
                      .map(el => el.textContent)";
        strings(&self.run(script, &[]))
    }

    /// Scrolls a target's button into view, and returns its centre in window coordinates.
    pub fn centre_of(&self, target: &str) -> (f64, f64) {
        let script = "const el = [...document.querySelectorAll('.hits button')]\
                        .find(el => el.ariaLabel.startsWith(arguments[0])); \
                      el.scrollIntoView({ block: 'nearest' }); \
                      const { x, y, width, height } = el.getBoundingClientRect(); \
                      return [x + width / 2, y + height / 2]";
        let point = self.run(script, &[json!(target)]);
        (point[0].as_f64().expect("x"), point[1].as_f64().expect("y"))
    }

    /// Returns the hash of the displayed run.
    pub fn run_hash(&self) -> String {
        self.ask_player("player.hash()").as_str().expect("a hash").to_owned()
    }

    /// Evaluates an expression in which `player` is the page's player. The script obtains it by
    /// intercepting its next call of `now`.
    pub fn ask_player(&self, expression: &str) -> Value {
        let script = "const { Player } = await imported(arguments[0], `${document.body.dataset.live}.js`); \
                      const { now } = Player.prototype; \
                      const called = new Promise(found => { \
                        Player.prototype.now = function () { found(this); return now.call(this); }; \
                      }); \
                      document.dispatchEvent(new Event('visibilitychange')); \
                      const player = await called; \
                      Player.prototype.now = now";
        self.run_async(&format!("{script}; return {expression}"), &[json!(site::url())])
    }

    /// Returns a hash of the picture's pixels.
    pub fn picture_hash(&self) -> Value {
        self.run(
            "const canvas = document.querySelector('canvas'); \
             const { data } = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height); \
             let sum = 0; \
             for (const value of data) sum = (sum * 31 + value) | 0; \
             return sum",
            &[],
        )
    }

    /// Waits until the picture's hash differs from `before`.
    pub fn wait_for_picture_change(&self, before: &Value) {
        self.wait_until("another picture", || self.picture_hash() != *before);
    }

    /// Waits until the picture's hash equals `expected`.
    pub fn wait_for_picture(&self, expected: &Value) {
        self.wait_until("the same picture", || self.picture_hash() == *expected);
    }

    /// Hovers over a target whose tooltip starts with `name`, and returns its window coordinates.
    pub fn hover_over(&self, name: &str) -> Option<(f64, f64)> {
        self.scan_tooltips("startsWith", name)
    }

    /// Hovers over a target whose tooltip contains `text`, and returns its window coordinates.
    pub fn hover_over_containing(&self, text: &str) -> Option<(f64, f64)> {
        self.scan_tooltips("includes", text)
    }

    /// Moves the pointer across the canvas until the JavaScript call
    /// `tooltip[string_method](text)` returns true.
    fn scan_tooltips(&self, string_method: &str, text: &str) -> Option<(f64, f64)> {
        let script = "const canvas = document.querySelector('canvas'); \
                      const tip = document.querySelector('.tip'); \
                      const { left, top, width, height } = canvas.getBoundingClientRect(); \
                      for (let y = top; y < Math.min(top + height, innerHeight); y += 4) { \
                        for (let x = left; x < left + width; x += 4) { \
                          canvas.dispatchEvent(new PointerEvent('pointermove', { bubbles: true, \
                            pointerType: 'mouse', pointerId: 7, clientX: x, clientY: y })); \
                          if (!tip.hidden && tip.textContent[arguments[0]](arguments[1])) return [x + 2, y + 2]; \
                        } \
                      } \
                      return null";
        let point = self.run(script, &[json!(string_method), json!(text)]);
        Some((point[0].as_f64()?, point[1].as_f64()?))
    }

    /// Sets the field with this label in a panel below the figure.
    pub fn set_field(&self, label: &str, value: &str) {
        let script = "const label = [...document.querySelectorAll('.below label')]\
                        .find(el => el.textContent === arguments[0] && el.checkVisibility()); \
                      const input = document.getElementById(label.htmlFor); \
                      input.value = arguments[1]; \
                      input.dispatchEvent(new Event('change', { bubbles: true })); \
                      return input.value";
        assert_eq!(self.run(script, &[json!(label), json!(value)]), json!(value), "{label}");
    }

    /// Types a value into a parameter's field and presses Enter. Returns the field's new text.
    pub fn type_param(&self, label: &str, value: &str) -> String {
        let css = format!("input[aria-label='{label}, typed']");
        self.run("document.querySelector(arguments[0]).focus()", &[json!(css)]);
        for character in value.chars().chain([key::ENTER]) {
            self.press(character);
        }
        self.run("document.activeElement.blur()", &[]);
        let shown = self.run("return document.querySelector(arguments[0]).value", &[json!(css)]);
        shown.as_str().unwrap_or_default().to_owned()
    }

    /// Opens the paste box and enters a text.
    pub fn fill_paste_box(&self, text: &str) {
        self.wait_for("the text field", "return document.querySelector('.samples') !== null");
        let script = "document.querySelector('.samples').open = true; \
            const field = document.querySelector('.samples textarea'); \
            field.value = arguments[0]; field.dispatchEvent(new Event('input')); \
            field.scrollIntoView({ block: 'center' })";
        self.run(script, &[json!(text)]);
    }

    /// Waits for the preview of the paste box, and applies its values.
    pub fn apply_paste_box(&self) {
        let script = "const use = document.querySelector('.preview:not([hidden]) > button:enabled'); \
            use?.scrollIntoView({ block: 'center' }); return use !== null";
        self.wait_for("the preview", script);
        self.press_named("Use these values");
        self.wait_for_text(".preview", "The values were applied");
    }

    /// Asserts that there are no accessibility violations and no console errors. `state`
    /// describes the page in the failure message.
    pub fn assert_no_errors(&self, state: &str) {
        assert_eq!(self.accessibility_violations(), [""; 0], "{state}");
        assert_eq!(self.console_errors(), [""; 0], "console, {state}");
    }
}

/// Converts a JSON array that a script returned into strings.
pub fn strings(value: &Value) -> Vec<String> {
    let list = value.as_array().expect("a list");
    list.iter().map(|item| item.as_str().unwrap_or_default().to_owned()).collect()
}
