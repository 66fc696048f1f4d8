//! Drives a browser through WebDriver: Chromium, or the engine that `BIVALENT_BROWSER` names.
//! Engine-specific code is in the module `engines`.
//!
//! The tests use a page as a reader does, through its visible content and controls. On failure, the
//! methods panic with the request and the actual response.
//!
//! A `Session` is a browser process, and a [`Browser`] is one test's window in it. Chromium
//! sessions are pooled: each test gets a fresh *context*, which is like a private window.

use crate::site::IMPORTED;
use fantoccini::actions::{Actions, InputSource, KeyAction, KeyActions};
use fantoccini::actions::{MOUSE_BUTTON_LEFT, MouseActions, PointerAction, TouchActions};
use fantoccini::elements::Element;
use fantoccini::error::CmdError;
use fantoccini::wd::{TimeoutConfiguration, WindowHandle};
use fantoccini::{Client, Locator};
use hyper_util::client::legacy::connect::HttpConnector;
use serde_json::{Value, json};
use std::fs;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tokio::runtime::{self, Runtime};
use xtask::engine::Engine;
use xtask::tools;

mod driver;
mod engines;
mod firefox_profile;
mod waits;

use driver::Driver;
pub use engines::Capability;
pub use waits::FRAMES;
use waits::TIMEOUT;

/// The timeout for a script that a test runs in a page.
const SCRIPT_TIMEOUT: Duration = Duration::from_secs(280);

/// The JSON key of an element reference in WebDriver.
const ELEMENT_KEY: &str = "element-6066-11e4-a52e-4f735466cecf";

/// A screen to show the page on, in CSS pixels.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Screen {
    /// Width.
    pub width: u32,
    /// Height.
    pub height: u32,
    /// The number of device pixels per CSS pixel.
    pub scale: u32,
    /// True for a touch screen.
    pub touch: bool,
}

impl Screen {
    /// A laptop.
    pub const DESKTOP: Self = Self { width: 1280, height: 800, scale: 1, touch: false };
    /// A phone.
    pub const PHONE: Self = Self { width: 390, height: 844, scale: 2, touch: true };
    /// The narrowest supported screen.
    pub const NARROW: Self = Self { width: 320, height: 640, scale: 2, touch: true };
}

/// The colour scheme that the reader's system prefers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Theme {
    /// Dark text on a light background.
    Light,
    /// Light text on a dark background.
    Dark,
}

impl Theme {
    /// Both themes.
    pub const ALL: [Self; 2] = [Self::Light, Self::Dark];

    /// Returns the value of `prefers-color-scheme` for this theme.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Light => "light",
            Self::Dark => "dark",
        }
    }
}

/// The configuration with which a browser starts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BrowserConfig {
    /// The screen.
    pub screen: Screen,
    /// The theme that the system prefers.
    pub theme: Theme,
    /// True if the system prefers reduced motion.
    pub reduced_motion: bool,
    /// True if JavaScript is enabled.
    pub scripts: bool,
    /// True if WebAssembly is available.
    pub wasm: bool,
    /// True if workers compute the sliders' curves.
    pub curves: bool,
}

impl BrowserConfig {
    /// Returns a configuration with JavaScript, WebAssembly and animations enabled. Curves are not
    /// computed, because each change of a setting would start hundreds of runs.
    #[must_use]
    pub fn new(screen: Screen, theme: Theme) -> Self {
        Self { screen, theme, reduced_motion: false, scripts: true, wasm: true, curves: false }
    }
}

/// A browser window with its own storage and caches. It closes when dropped.
pub struct Browser {
    engine: Engine,
    client: Client,
    session: Arc<Session>,
    /// The Chromium browser context that isolates this window from earlier windows of the session.
    context: Option<Value>,
    /// True if JavaScript is enabled. Otherwise, a page has no animation frames.
    scripts: bool,
    /// True if workers compute the sliders' curves.
    curves: bool,
}

/// A running browser.
struct Session {
    client: Client,
    initial_window: WindowHandle,
    /// The runtime that waits for WebDriver responses.
    runtime: Runtime,
    /// The driver process. Dropping it also kills the browser.
    driver: Driver,
}

/// The idle Chromium sessions. The other engines cannot be reused, because they accept settings
/// only at startup.
static IDLE_SESSIONS: Mutex<Vec<Arc<Session>>> = Mutex::new(Vec::new());

impl Session {
    fn start(engine: Engine, config: &BrowserConfig) -> Self {
        let driver = Driver::start(engine, config);
        if engine == Engine::Firefox {
            firefox_profile::write(driver.profile());
        }
        Self::with_driver(driver, engine, config)
    }

    fn with_driver(driver: Driver, engine: Engine, config: &BrowserConfig) -> Self {
        let runtime = runtime::Builder::new_current_thread().enable_all().build();
        let runtime = runtime.expect("a Tokio runtime");
        let capabilities = engines::capabilities(engine, config, driver.profile());
        let capabilities = capabilities.as_object().expect("a JSON object");
        let address = format!("http://127.0.0.1:{}", driver.port);
        let started =
            Client::with_capabilities_and_connector(&address, capabilities, HttpConnector::new());
        let client = runtime.block_on(started).unwrap_or_else(|error| panic!("{error}"));
        let initial_window = runtime.block_on(client.window()).expect("a window");
        Self { client, initial_window, runtime, driver }
    }
}

impl Browser {
    /// Starts a browser with this screen and theme.
    ///
    /// # Panics
    /// Panics if the browser or its driver does not start.
    #[must_use]
    pub fn start(screen: Screen, theme: Theme) -> Self {
        Self::start_with(&BrowserConfig::new(screen, theme))
    }

    /// Starts a browser that also computes the sliders' curves, as a reader's browser does.
    ///
    /// # Panics
    /// Panics if the browser or its driver does not start.
    #[must_use]
    pub fn with_curves(screen: Screen, theme: Theme) -> Self {
        Self::start_with(&BrowserConfig { curves: true, ..BrowserConfig::new(screen, theme) })
    }

    /// Starts a browser with this configuration.
    ///
    /// # Panics
    /// Panics if the browser or its driver does not start.
    #[must_use]
    pub fn start_with(config: &BrowserConfig) -> Self {
        let engine = Engine::selected();
        let idle = IDLE_SESSIONS.lock().expect("the idle sessions").pop();
        let session = idle.unwrap_or_else(|| Arc::new(Session::start(engine, config)));
        let client = session.client.clone();
        let BrowserConfig { scripts, curves, .. } = *config;
        let mut browser = Self { engine, client, session, context: None, scripts, curves };
        browser.context = (engine == Engine::Chromium).then(|| browser.open_context(config.screen));
        let page_load_timeout = TIMEOUT * 3;
        let timeouts =
            TimeoutConfiguration::new(Some(SCRIPT_TIMEOUT), Some(page_load_timeout), None);
        browser.await_response(browser.client.update_timeouts(timeouts), "timeouts");
        browser.apply_config(config);
        browser
    }

    /// Blocks until the driver responds. On an error, panics with the command's `description`.
    fn await_response<T>(
        &self,
        response: impl Future<Output = Result<T, CmdError>>,
        description: &str,
    ) -> T {
        self.session
            .runtime
            .block_on(response)
            .unwrap_or_else(|error| panic!("{description}: {error}"))
    }

    /// Opens a URL and waits until the page has loaded.
    pub fn open(&self, url: &str) {
        self.await_response(self.client.goto(url), url);
        self.prepare_loaded_page();
    }

    /// Reloads the page and waits until it has loaded.
    pub fn reload(&self) {
        self.await_response(self.client.refresh(), "reload");
        self.prepare_loaded_page();
    }

    /// Returns the current URL.
    #[must_use]
    pub fn address(&self) -> String {
        self.await_response(self.client.current_url(), "address").into()
    }

    /// Runs the body of a function in the page; `args` are its `arguments`.
    pub fn run(&self, script: &str, args: &[Value]) -> Value {
        self.await_response(self.client.execute(script, args.to_vec()), script)
    }

    /// Runs the body of a function that returns a number.
    ///
    /// # Panics
    /// If it returns anything else, such as `null`.
    pub fn number(&self, script: &str) -> f64 {
        let value = self.run(script, &[]);
        value.as_f64().unwrap_or_else(|| panic!("{value} is not a number: {script}"))
    }

    /// Runs the body of an async function in the page and waits for its result. The script can load
    /// the site's modules with `imported(base, name)`.
    pub fn run_async(&self, script: &str, args: &[Value]) -> Value {
        // WebDriver passes its completion callback as the last argument. An exception comes back as
        // `{ failed }`.
        let script = format!(
            "{IMPORTED} const done = arguments[arguments.length - 1]; \
             (async function () {{ {script} }}).apply(null, arguments)\
             .then(done, error => done({{ failed: `${{error}} ${{error?.stack}}` }}));"
        );
        let value = self.await_response(self.client.execute_async(&script, args.to_vec()), &script);
        assert!(value["failed"].is_null(), "in the page: {}", value["failed"]);
        value
    }

    /// Runs the body of a function in the first frame that matches `css`.
    pub fn in_frame(&self, css: &str, script: &str) -> Value {
        self.await_response(self.find(css).enter_frame(), css);
        let value = self.run(script, &[]);
        self.await_response(self.client.enter_parent_frame(), "switching to the parent frame");
        value
    }

    /// Taps the centre of the first element that matches `css`.
    pub fn tap(&self, css: &str) {
        self.wait_for_scrolling();
        self.run(
            "document.querySelector(arguments[0]).scrollIntoView({ block: 'center' })",
            &[json!(css)],
        );
        let element = self.find(css);
        let move_to = PointerAction::MoveToElement { element, duration: None, x: 0., y: 0. };
        self.perform(
            TouchActions::new("finger".to_owned())
                .then(move_to)
                .then(POINTER_DOWN)
                .then(POINTER_UP),
        );
    }

    /// Clicks the centre of the first element that matches `css`.
    pub fn click(&self, css: &str) {
        self.wait_for_scrolling();
        self.click_element(&self.find(css), css);
    }

    /// Clicks the control whose accessible name equals `name`, or else starts with `name`. The case
    /// of the first letter is ignored. If a dialog is open, only the dialog is searched. A control in
    /// a figure's dropdown, under "More settings" or in a dialog's fold is reached by opening that first.
    ///
    /// # Panics
    /// Panics if no reachable control has that name.
    pub fn press_named(&self, name: &str) {
        self.wait_for_scrolling();
        let script = format!(
            "const capitalize = text => text.replace(/^./, first => first.toUpperCase()); \
             const nameOf = el => \
               capitalize((el.ariaLabel ?? (el.checkVisibility() ? el.innerText : el.textContent)).trim()); \
             const name = capitalize({}); \
             const within = document.querySelector('dialog[open]') ?? document; \
             const openerOf = el => !el.closest('[hidden]') && [ \
               el.closest('.dropdown')?.querySelector('[aria-expanded=false]'), \
               el.closest('.sections > :not([open]), dialog details:not([open])')?.querySelector('summary'), \
             ].find(opener => opener?.checkVisibility()); \
             const controls = [...within.querySelectorAll('button,a,summary,label,[role=tab],[role=button]')]; \
             const all = [...controls.filter(el => el.checkVisibility()), ...controls.filter(openerOf)]; \
             const el = all.find(el => nameOf(el) === name) ?? all.find(el => nameOf(el).startsWith(name)); \
             if (!el) return null; \
             const next = el.checkVisibility() ? el : openerOf(el); \
             next.scrollIntoView({{ block: 'nearest' }}); \
             return [next, next === el]",
            json!(name)
        );
        // The first click may only reveal the control.
        for _ in 0..2 {
            let found = self.wait_for(&format!("a control named {name}"), &script);
            let id = found[0][ELEMENT_KEY].as_str().expect("an element").to_owned();
            let element = Element::from_element_id(self.client.clone(), id.into());
            // The script above may have scrolled the page.
            self.wait_for_scrolling();
            self.click_element(&element, name);
            if found[1] == true {
                return;
            }
        }
        panic!("the control named {name} stays hidden");
    }

    /// Types into the first element that matches `css`.
    pub fn type_into(&self, css: &str, text: &str) {
        let field = self.find(css);
        // WebKit's driver refuses an empty text.
        if !text.is_empty() {
            self.await_response(field.send_keys(text), css);
        }
    }

    /// Presses and releases one key on the focused element. Special keys use WebDriver's codes,
    /// such as [`key::TAB`].
    pub fn press(&self, key: char) {
        // WebKit's driver does not press Shift for a capital letter.
        let keys = key.is_ascii_uppercase().then_some(key::SHIFT).into_iter().chain([key]);
        let down = keys.clone().map(|value| KeyAction::Down { value });
        self.press_all(down.chain(keys.rev().map(|value| KeyAction::Up { value })));
    }

    /// Presses Tab `count` times, with Shift if `backward` is true.
    pub fn press_tab(&self, count: usize, backward: bool) {
        let shift = |action| backward.then_some(action);
        let tab = |_| [KeyAction::Down { value: key::TAB }, KeyAction::Up { value: key::TAB }];
        let keys = shift(KeyAction::Down { value: key::SHIFT }).into_iter();
        let keys = keys.chain((0..count).flat_map(tab));
        self.press_all(keys.chain(shift(KeyAction::Up { value: key::SHIFT })));
    }

    fn press_all(&self, keys: impl IntoIterator<Item = KeyAction>) {
        let keyboard = KeyActions::new("keys".to_owned());
        self.perform(keys.into_iter().fold(keyboard, KeyActions::then));
    }

    /// Presses the mouse button at the first point, moves through the other points, and releases
    /// the button. The points are window coordinates. A single point is a click.
    pub fn drag(&self, points: &[(f64, f64)]) {
        self.drag_with(MouseActions::new("mouse".to_owned()), points);
    }

    /// Drags a finger through the points, and waits until the page stops scrolling. Otherwise the
    /// next tap would only stop the scrolling.
    pub fn swipe(&self, points: &[(f64, f64)]) {
        self.drag_with(TouchActions::new("touch".to_owned()), points);
        self.wait_for_scrolling();
    }

    fn drag_with(&self, pointer: impl InputSource<Action = PointerAction>, points: &[(f64, f64)]) {
        let duration = Some(Duration::from_millis(20));
        let move_to =
            |&(x, y): &(f64, f64)| PointerAction::MoveTo { duration, x: x.trunc(), y: y.trunc() };
        let mut actions = points.iter().map(move_to).collect::<Vec<_>>();
        // Press after the move to the first point.
        actions.insert(1, POINTER_DOWN);
        actions.push(POINTER_UP);
        self.perform(actions.into_iter().fold(pointer, InputSource::then));
    }

    fn perform(&self, actions: impl Into<Actions>) {
        self.await_response(self.client.perform_actions(actions), "actions");
    }

    fn find(&self, css: &str) -> Element {
        self.await_response(self.client.find(Locator::Css(css)), css)
    }

    /// Returns the visible text of the first element that matches `css`.
    #[must_use]
    pub fn text(&self, css: &str) -> String {
        self.await_response(self.find(css).text(), css)
    }

    /// Returns the accessibility violations that axe-core finds in the page.
    #[must_use]
    pub fn accessibility_violations(&self) -> Vec<String> {
        self.accessibility_violations_in("html")
    }

    /// Returns the accessibility violations that axe-core finds in the elements that match `css`.
    ///
    /// # Panics
    /// Panics if axe-core is not installed.
    #[must_use]
    pub fn accessibility_violations_in(&self, css: &str) -> Vec<String> {
        if self.run("return 'axe' in window", &[]) == false {
            let axe = tools::npm_file("axe-core", "axe.min.js");
            let source = fs::read_to_string(&axe).expect("axe-core: run `cargo xtask test`");
            self.run(&format!("{source}; window.axe = axe;"), &[]);
        }
        // Every rule runs, but axe-core does not describe the elements that pass.
        let violations = self.run_async(
            "const options = { resultTypes: ['violations'] }; \
             const { violations } = await window.axe.run(arguments[0], options); \
             return violations.flatMap(({ id, help, nodes }) => \
               nodes.map(({ target, failureSummary }) => \
                 `${id}: ${help}: ${target.join(' ')}: ${failureSummary}`));",
            &[json!(css)],
        );
        violations.as_array().expect("a list").iter().map(text_of).collect()
    }
}

impl Drop for Browser {
    fn drop(&mut self) {
        // Only Chromium has a context, so only its sessions return to the pool. After a failed test
        // the browser may be stuck, so it is not reused.
        if let Some(context) = &self.context
            && !std::thread::panicking()
        {
            self.close_context(context);
            IDLE_SESSIONS.lock().expect("the idle sessions").push(self.session.clone());
        }
    }
}

const POINTER_DOWN: PointerAction = PointerAction::Down { button: MOUSE_BUTTON_LEFT };
const POINTER_UP: PointerAction = PointerAction::Up { button: MOUSE_BUTTON_LEFT };

/// WebDriver's codes for special keys.
pub mod key {
    /// Tab.
    pub const TAB: char = '\u{e004}';
    /// The Shift key.
    pub const SHIFT: char = '\u{e008}';
    /// Control, held while others are pressed.
    pub const CONTROL: char = '\u{e009}';
    /// Enter.
    pub const ENTER: char = '\u{e007}';
    /// Escape.
    pub const ESCAPE: char = '\u{e00c}';
    /// Space bar.
    pub const SPACE: char = '\u{e00d}';
    /// End.
    pub const END: char = '\u{e010}';
    /// Home.
    pub const HOME: char = '\u{e011}';
    /// Left arrow.
    pub const LEFT: char = '\u{e012}';
    /// Up arrow.
    pub const UP: char = '\u{e013}';
    /// Right arrow.
    pub const RIGHT: char = '\u{e014}';
    /// Down arrow.
    pub const DOWN: char = '\u{e015}';
}

fn text_of(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}
