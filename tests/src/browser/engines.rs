//! The engine-specific behaviour and the limitations of each driver.
//!
//! Standard WebDriver cannot emulate a device or read the console. Chromium does these things
//! through DevTools and vendor commands, Firefox through preferences and privileged scripts, and
//! WebKit through startup settings and a script in the page.

use super::{Browser, BrowserConfig, Screen, Theme, key, text_of};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use fantoccini::actions::KeyAction;
use fantoccini::wd::WebDriverCompatibleCommand;
use http::Method;
use serde_json::{Value, json};
use std::fs;
use std::io::Write;
use std::path::Path;
use std::process::Command;
use url::{ParseError, Url};
use xtask::engine::Engine;

/// A feature that a test may need and that some drivers lack. It is unrelated to WebDriver's
/// "capabilities", which are a session's options.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Capability {
    /// Emulation of print media.
    PrintMedia,
    /// A touch screen, for which targets are larger.
    Touch,
    /// A finger that scrolls the page.
    TouchScrolling,
    /// Loading a script that was corrupted in the cache after its last use.
    CacheCorruption,
    /// Running a script before the page's own scripts.
    EarlyScripts,
    /// An HTTP cache that keeps the test server's responses.
    HttpCache,
}

/// The capabilities that each engine lacks, with the reasons.
const MISSING: [(Engine, Capability, &str); 8] = [
    (Engine::Firefox, Capability::EarlyScripts, "WebDriver runs no script before the page's own"),
    (Engine::WebKit, Capability::EarlyScripts, "WebDriver runs no script before the page's own"),
    (
        Engine::WebKit,
        Capability::CacheCorruption,
        "WebKit keeps using the intact script, even after a reload",
    ),
    (
        Engine::WebKit,
        Capability::PrintMedia,
        "WebKitWebDriver neither prints nor changes the medium",
    ),
    (Engine::WebKit, Capability::HttpCache, "WebKit keeps no response that it cannot revalidate"),
    (Engine::WebKit, Capability::Touch, "WebKitWebDriver has no touch screen"),
    (Engine::WebKit, Capability::TouchScrolling, "WebKitWebDriver has no touch screen"),
    (Engine::Firefox, Capability::TouchScrolling, "geckodriver's touches never scroll"),
];

/// A script that collects errors in WebKit, whose driver has no log. It sees content security
/// policy violations from the start of the page, but exceptions and load failures only after the
/// page has loaded. It ignores `ResizeObserver` loop events, which a console would not show.
const COLLECT_ERRORS: &str = "\
    if ('collectedErrors' in window) return; \
    const errors = []; \
    Object.defineProperty(window, 'collectedErrors', { value: errors }); \
    addEventListener('error', ({ message, target }) => /^ResizeObserver loop/.test(message) || \
      errors.push(message ?? `cannot load ${target.src}`), true); \
    addEventListener('unhandledrejection', (event) => errors.push(String(event.reason))); \
    const { error } = console; \
    console.error = (...args) => { errors.push(args.join(' ')); error(...args); }; \
    new ReportingObserver((reports) => reports.forEach(({ body }) => \
      errors.push(`refused: ${body.effectiveDirective} ${body.blockedURL}`)), \
      { types: ['csp-violation'], buffered: true }).observe();";

/// A script that keeps the workers from computing the sliders' curves.
const SKIP_SAMPLED_RUNS: &str = "{ const { postMessage } = Worker.prototype; \
    Worker.prototype.postMessage = function (message, ...options) { \
      if (message?.method !== 'sample_runs') postMessage.call(this, message, ...options); \
    } }";

impl Capability {
    /// Returns true if the selected engine has this capability. Otherwise prints the name of the
    /// skipped test to stderr, bypassing the capture of test output.
    #[must_use]
    pub fn is_supported(self) -> bool {
        let engine = Engine::selected();
        let missing = MISSING.iter().find(|&&(lacking_engine, capability, _)| {
            lacking_engine == engine && capability == self
        });
        if let Some((_, _, reason)) = missing {
            let thread = std::thread::current();
            let (test, engine) = (thread.name().unwrap_or("a test"), engine.title());
            drop(writeln!(std::io::stderr(), "skipped in {engine}: {test}: {reason}"));
        }
        missing.is_none()
    }
}

/// Returns the WebDriver capabilities to request for a new session.
pub(super) fn capabilities(engine: Engine, config: &BrowserConfig, profile: &Path) -> Value {
    let program = engine.browser();
    match engine {
        Engine::Chromium => {
            let Screen { width, height, .. } = config.screen;
            xtask::chromium::capabilities(profile, width.max(CHROMIUM_MIN_WIDTH), height)
        }
        Engine::Firefox => json!({
            "browserName": "firefox",
            "moz:firefoxOptions": {
                "binary": program,
                "args": ["-headless", "-profile", profile],
                "prefs": firefox_preferences(config),
            },
        }),
        Engine::WebKit => {
            let mut args = vec!["--automation", "--javascript-can-open-windows-automatically=true"];
            if !config.scripts {
                args.push("--enable-javascript=false");
            }
            if config.theme == Theme::Dark {
                args.push("--dark-mode");
            }
            json!({
                "browserName": "MiniBrowser",
                "webkitgtk:browserOptions": { "binary": program, "args": args },
            })
        }
    }
}

/// The narrowest window that is requested from Chromium. Narrower screens are emulated inside it.
const CHROMIUM_MIN_WIDTH: u32 = 500;

fn firefox_preferences(config: &BrowserConfig) -> Value {
    const COARSE_POINTER: u8 = 1;
    const FINE_POINTER: u8 = 2;
    const CAN_HOVER: u8 = 4;
    let pointer = if config.screen.touch { COARSE_POINTER } else { FINE_POINTER | CAN_HOVER };
    let dark = config.theme == Theme::Dark;
    json!({
        // Restore Firefox's default, which the driver disables.
        "security.fileuri.strict_origin_policy": true,
        "layout.css.prefers-color-scheme.content-override": if dark { 0 } else { 1 },
        "ui.prefersReducedMotion": u8::from(config.reduced_motion),
        "javascript.enabled": config.scripts,
        "javascript.options.wasm": config.wasm,
        "dom.w3c_touch_events.enabled": u8::from(config.screen.touch),
        "ui.primaryPointerCapabilities": pointer,
        // Lets a test read what the page has put on the clipboard.
        "dom.events.testing.asyncClipboard": true,
        // No test needs these processes and built-in extensions, which slow down every start.
        "dom.ipc.processPrelaunch.enabled": false,
        "browser.newtab.preload": false,
        "extensions.webextensions.remote": false,
        "extensions.enabledScopes": 0,
    })
}

/// The minimum width of WebKit's browser window, in CSS pixels.
const WEBKIT_MIN_WIDTH: u32 = 334;

/// Configures WebKit through environment variables and a GTK settings file.
///
/// The concurrent JIT is disabled to avoid a bug in WebKitGTK 2.50.6 on x86-64. After every call,
/// code from its baseline WebAssembly compiler moves the stack pointer above the function's whole
/// frame for one instruction (`mov %rbp,%rsp; sub %r10,%rsp`). A signal that arrives at that
/// instruction overwrites the locals, and compiler threads use signals to stop the page's thread
/// while they install code. With compiler threads, one run in a hundred of the diagram `partitions`
/// differed or stopped. With a timer that sent signals, one in three did. With only the
/// interpreter, none did.
pub(super) fn webkit_settings(driver: &mut Command, config: &BrowserConfig, config_home: &Path) {
    let animations = if config.reduced_motion { 0 } else { 1 };
    fs::create_dir_all(config_home.join("gtk-3.0")).expect("a folder for settings");
    fs::write(
        config_home.join("gtk-3.0/settings.ini"),
        format!("[Settings]\ngtk-enable-animations={animations}\n"),
    )
    .expect("settings");
    driver
        .env("GDK_BACKEND", "x11")
        .env("GDK_SCALE", config.screen.scale.to_string())
        .env("GSETTINGS_BACKEND", "memory")
        .env("NO_AT_BRIDGE", "1")
        .env("JSC_useWasm", config.wasm.to_string())
        .env("JSC_useConcurrentJIT", "0")
        .envs(xtask::tools::is_root().then_some(("WEBKIT_DISABLE_SANDBOX_THIS_IS_DANGEROUS", "1")))
        .env("WEBKIT_DISABLE_COMPOSITING_MODE", "1");
}

impl Browser {
    /// Applies the settings that cannot be requested when the browser starts.
    pub(super) fn apply_config(&self, config: &BrowserConfig) {
        match self.engine {
            Engine::Chromium => self.emulate(config),
            Engine::Firefox => {}
            Engine::WebKit => self.switch_to_popup(),
        }
        self.set_screen(config.screen);
    }

    /// Switches to a new Chromium window that shares no state with earlier windows. Returns the id
    /// of its browser context.
    pub(super) fn open_context(&self, screen: Screen) -> Value {
        let context =
            self.browser_devtools("Target.createBrowserContext", &json!({}))["browserContextId"]
                .take();
        let options = json!({
            "url": "about:blank",
            "browserContextId": context,
            "width": screen.width.max(CHROMIUM_MIN_WIDTH),
            "height": screen.height,
        });
        let window = text_of(&self.browser_devtools("Target.createTarget", &options)["targetId"]);
        self.await_response(
            self.client.switch_to_window(window.try_into().expect("a window")),
            "the new window",
        );
        // Reading the log clears the errors of the session's previous test.
        drop(self.console_errors());
        context
    }

    pub(super) fn close_context(&self, context: &Value) {
        self.await_response(
            self.client.switch_to_window(self.session.initial_window.clone()),
            "the first window",
        );
        self.browser_devtools(
            "Target.disposeBrowserContext",
            &json!({ "browserContextId": context }),
        );
    }

    /// Switches to a popup window, which has no toolbar and can therefore be as narrow as a phone.
    fn switch_to_popup(&self) {
        self.run("open('about:blank', '', 'popup')", &[]);
        let first = self.await_response(self.client.window(), "the window");
        let mut all = self.await_response(self.client.windows(), "windows").into_iter();
        let other = all.find(|window| *window != first).expect("a second window");
        self.await_response(self.client.close_window(), "closing the first window");
        self.await_response(self.client.switch_to_window(other), "the second window");
    }

    fn emulate(&self, config: &BrowserConfig) {
        let motion = if config.reduced_motion { "reduce" } else { "no-preference" };
        let features = json!([
            { "name": "prefers-color-scheme", "value": config.theme.name() },
            { "name": "prefers-reduced-motion", "value": motion },
        ]);
        self.devtools("Emulation.setEmulatedMedia", &json!({ "features": features }));
        // The page must keep the focus even if other windows are open.
        self.devtools("Emulation.setFocusEmulationEnabled", &json!({ "enabled": true }));
        let no_scripts = json!({ "value": !config.scripts });
        self.devtools("Emulation.setScriptExecutionDisabled", &no_scripts);
        if !config.curves {
            self.before_each_page(SKIP_SAMPLED_RUNS);
        }
        if !config.wasm {
            self.before_each_page("delete globalThis.WebAssembly");
        }
    }

    /// Resizes the viewport to `screen`. In WebKit, the width is at least the minimum window width.
    ///
    /// # Panics
    /// Panics if the viewport does not reach that size.
    pub fn set_screen(&self, screen: Screen) {
        let Screen { mut width, height, scale, touch } = screen;
        match self.engine {
            Engine::Chromium => {
                let metrics = json!({ "width": width, "height": height, "deviceScaleFactor": scale, "mobile": touch });
                self.devtools("Emulation.setDeviceMetricsOverride", &metrics);
                self.devtools("Emulation.setTouchEmulationEnabled", &json!({ "enabled": touch }));
            }
            Engine::Firefox => {
                self.run_privileged(
                    "const [width, height, scale] = arguments; \
                     const { style, browsingContext } = gBrowser.selectedBrowser; \
                     for (const name of ['width', 'min-width', 'max-width']) style.setProperty(name, `${width}px`); \
                     for (const name of ['height', 'min-height', 'max-height']) style.setProperty(name, `${height}px`); \
                     browsingContext.overrideDPPX = scale",
                    &[json!(width), json!(height), json!(scale)],
                );
            }
            Engine::WebKit => {
                width = width.max(WEBKIT_MIN_WIDTH);
                self.await_response(
                    self.client.set_window_rect(0, 0, width, height),
                    "resizing the window",
                );
            }
        }
        // Chromium resizes immediately. The wait below could also time out there, because an
        // emulated phone lays out a page without a viewport tag wider than the screen.
        if self.engine == Engine::Chromium {
            return;
        }
        let is_resized = format!("return innerWidth === {width} && innerHeight === {height}");
        self.wait_for("the screen", &is_resized);
    }

    /// Emulates print media. This requires [`Capability::PrintMedia`].
    pub fn emulate_print(&self) {
        if self.engine == Engine::Firefox {
            let script = "gBrowser.selectedBrowser.browsingContext.mediumOverride = 'print'";
            self.run_privileged(script, &[]);
        } else {
            self.devtools("Emulation.setEmulatedMedia", &json!({ "media": "print" }));
        }
        self.run("dispatchEvent(new Event('beforeprint'))", &[]);
    }

    /// Runs a script before the page's own scripts in every page that is opened from now on. Only
    /// Chromium supports this.
    pub fn before_each_page(&self, script: &str) {
        self.devtools("Page.addScriptToEvaluateOnNewDocument", &json!({ "source": script }));
    }

    /// Returns the text on the clipboard.
    #[must_use]
    pub fn clipboard(&self) -> String {
        match self.engine {
            Engine::Chromium => {
                let permissions = json!({ "browserContextId": self.context, "permissions": ["clipboardReadWrite", "clipboardSanitizedWrite"] });
                self.devtools("Browser.grantPermissions", &permissions);
            }
            Engine::Firefox => {}
            Engine::WebKit => return self.read_clipboard_by_pasting(),
        }
        text_of(&self.run_async("return await navigator.clipboard.readText()", &[]))
    }

    /// Pastes the clipboard into a temporary text field, and returns the text.
    fn read_clipboard_by_pasting(&self) -> String {
        let add_field = "const field = document.createElement('textarea'); \
                     field.id = 'pasted'; \
                     field.previousFocus = document.activeElement; \
                     (document.querySelector('dialog[open]') ?? document.body).append(field); \
                     field.focus({ preventScroll: true })";
        self.run(add_field, &[]);
        let down = |value| KeyAction::Down { value };
        let up = |value| KeyAction::Up { value };
        self.press_all([down(key::CONTROL), down('v'), up('v'), up(key::CONTROL)]);
        let remove_and_read_field = "const field = document.getElementById('pasted'); \
                    field.remove(); \
                    field.previousFocus.focus({ preventScroll: true }); \
                    return field.value";
        text_of(&self.run(remove_and_read_field, &[]))
    }

    /// Returns a PNG screenshot of the window or of the whole page. Only Chromium supports this.
    ///
    /// # Panics
    /// Panics if the browser returns no screenshot.
    #[must_use]
    pub fn screenshot(&self, whole_page: bool) -> Vec<u8> {
        let mut params = json!({ "format": "png", "captureBeyondViewport": whole_page });
        if whole_page {
            let size = self.devtools("Page.getLayoutMetrics", &json!({}))["cssContentSize"].clone();
            params["clip"] = json!({ "x": 0, "y": 0, "width": size["width"], "height": size["height"], "scale": 1 });
        }
        let picture = self.devtools("Page.captureScreenshot", &params);
        STANDARD.decode(text_of(&picture["data"])).expect("a picture in base64")
    }

    /// Returns the console errors since the last call: exceptions, blocked scripts and styles, and,
    /// in Chromium, missing files.
    #[must_use]
    pub fn console_errors(&self) -> Vec<String> {
        match self.engine {
            Engine::Chromium => {
                let log = self.post("se/log", &json!({ "type": "browser" }));
                let entries = log.as_array().cloned().unwrap_or_default();
                let severe = entries.iter().filter(|entry| entry["level"] == "SEVERE");
                severe.map(|entry| text_of(&entry["message"])).collect()
            }
            Engine::Firefox => {
                let errors = self.run_privileged(
                    "const { Ci, Services } = globalThis; \
                     const found = Services.console.getMessageArray() \
                       .filter(it => it instanceof Ci.nsIScriptError && it.sourceName.startsWith('http') \
                         && !(it.flags & (it.warningFlag | it.infoFlag))) \
                       .map(it => `${it.sourceName}:${it.lineNumber}: ${it.errorMessage}`); \
                     Services.console.reset(); \
                     return found",
                    &[],
                );
                errors.as_array().expect("a list").iter().map(text_of).collect()
            }
            Engine::WebKit => {
                let errors = self.run("return window.collectedErrors?.splice(0) ?? []", &[]);
                errors.as_array().expect("a list").iter().map(text_of).collect()
            }
        }
    }

    /// Makes up for the error log and the early scripts that a driver lacks.
    pub(super) fn prepare_loaded_page(&self) {
        if self.engine == Engine::WebKit {
            self.run(COLLECT_ERRORS, &[]);
        }
        if self.engine != Engine::Chromium && self.scripts && !self.curves {
            self.run(SKIP_SAMPLED_RUNS, &[]);
        }
    }

    /// Sends a DevTools protocol command. Only Chromium supports this.
    ///
    /// # Panics
    /// Panics in other engines.
    pub fn devtools(&self, command: &str, params: &Value) -> Value {
        assert_eq!(self.engine, Engine::Chromium, "only Chromium supports {command}");
        self.post("goog/cdp/execute", &json!({ "cmd": command, "params": params }))
    }

    /// Sends a DevTools command to the browser target over a WebSocket, because the driver
    /// forwards commands only to pages.
    fn browser_devtools(&self, command: &str, params: &Value) -> Value {
        let port_and_path =
            fs::read_to_string(self.session.driver.profile().join("DevToolsActivePort"));
        let address = format!(
            "ws://127.0.0.1:{}",
            port_and_path.expect("a port and a path").replace('\n', "")
        );
        let (mut socket, _) = tungstenite::connect(address).expect("a DevTools connection");
        socket
            .send(json!({ "id": 1, "method": command, "params": params }).to_string().into())
            .expect(command);
        let mut response: Value =
            serde_json::from_slice(&socket.read().expect(command).into_data()).expect(command);
        assert!(response["error"].is_null(), "{command}: {response}");
        response["result"].take()
    }

    /// Sends a vendor-specific WebDriver command.
    fn post(&self, path: &'static str, body: &Value) -> Value {
        let command = VendorCommand { path, body: body.to_string() };
        self.await_response(self.client.issue_cmd(command), path)
    }

    /// Runs the body of a function in Firefox's privileged chrome context instead of the page.
    fn run_privileged(&self, script: &str, args: &[Value]) -> Value {
        self.post("moz/context", &json!({ "context": "chrome" }));
        let value = self.run(script, args);
        self.post("moz/context", &json!({ "context": "content" }));
        value
    }
}

/// A WebDriver command that is specific to one engine.
#[derive(Debug)]
struct VendorCommand {
    path: &'static str,
    body: String,
}

impl WebDriverCompatibleCommand for VendorCommand {
    fn endpoint(&self, base: &Url, session: Option<&str>) -> Result<Url, ParseError> {
        let session = session.unwrap_or_default();
        base.join(&format!("session/{session}/{}", self.path))
    }

    fn method_and_body(&self, _url: &Url) -> (Method, Option<String>) {
        (Method::POST, Some(self.body.clone()))
    }
}
