//! Helpers that serve a third-party page with embedded figures, and inspect those figures.

use serde_json::Value;
use std::io::{BufRead, BufReader, Write};
use std::net::{TcpListener, TcpStream};
use std::thread;
use suite::browser::{Browser, Screen, Theme};
use suite::site;

/// A script that records the elements' events and the frames' messages in `window.told`. It also
/// saves the names of the page's initial globals in `window.usual`.
const RECORD_EVENTS: &str = "\
    window.told = []; window.usual = Object.keys(window); \
    for (const type of ['ready', 'verdict', 'change', 'error']) \
      addEventListener(type, event => event instanceof CustomEvent && \
        told.push({ type, detail: event.detail, id: event.target.id }), true); \
    addEventListener('message', ({ data, origin }) => told.push({ type: data?.type, data, origin }))";

/// A script after which the reader saves data, so that no figure loads or computes out of view.
pub const SAVE_DATA: &str = "<script nonce=test>\
    Object.defineProperty(navigator, 'connection', { value: { saveData: true } })</script>";

/// Serves a page with this body on its own origin, and returns its URL. The page's content
/// security policy allows only the site and scripts with `nonce=test`, plus the directives in
/// `extra_policy`, which take precedence.
pub fn serve_host_page(extra_policy: &str, body: &str) -> String {
    let site = site::url();
    let page = format!(
        "<!DOCTYPE html><html lang=en><title>A chapter</title><script nonce=test>{RECORD_EVENTS}</script>\
         <script type=module src={site}bivalent.js></script><main><h1>A chapter</h1>{body}</main>"
    );
    let policy = format!(
        "{extra_policy}; default-src 'none'; script-src {site} 'nonce-test' 'wasm-unsafe-eval'; connect-src {site}; \
         img-src {site}; frame-src {site}"
    );
    let response = format!(
        "HTTP/1.1 200 OK\r\nContent-Type: text/html; charset=utf-8\r\nContent-Length: {}\r\n\
         Content-Security-Policy: {policy}\r\nConnection: close\r\n\r\n{page}",
        page.len()
    );
    let listener = TcpListener::bind("127.0.0.1:0").expect("a free port");
    let address = listener.local_addr().expect("its address");
    thread::spawn(move || {
        for stream in listener.incoming().flatten() {
            // A browser may open an idle connection, which must not block the others.
            let response = response.clone();
            thread::spawn(move || drop(respond(&stream, &response)));
        }
    });
    format!("http://{address}/")
}

fn respond(mut stream: &TcpStream, response: &str) -> std::io::Result<()> {
    let mut reader = BufReader::new(stream);
    let mut line = String::new();
    // Skip the request's headers, which end with a line that has only CRLF.
    while reader.read_line(&mut line)? > 2 {
        line.clear();
    }
    stream.write_all(response.as_bytes())
}

/// Opens a host page with this body in a new desktop browser.
pub fn open_host_page(body: &str) -> Browser {
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    browser.open(&serve_host_page("", body));
    browser
}

/// Opens a page that may have inline styles, with a column of 700 px, and waits for its figure.
pub fn open_in_column(screen: Screen, body: &str) -> Browser {
    let browser = Browser::start(screen, Theme::Light);
    show_in_column(&browser, body);
    browser
}

/// Like [`open_in_column`], but in a browser that is already open.
pub fn show_in_column(browser: &Browser, body: &str) {
    let page = format!("<style>main {{ max-width: 700px }}</style>{body}");
    let policy = format!("style-src 'unsafe-inline'; worker-src blob: {}", site::url());
    browser.open(&serve_host_page(&policy, &page));
    wait_for_live_figures(browser, 1);
}

/// Waits until `count` figures are live.
pub fn wait_for_live_figures(browser: &Browser, count: usize) {
    let script = format!("return told.filter(({{ type }}) => type === 'ready').length >= {count}");
    browser.wait_for("live figures", &script);
}

/// Evaluates a JavaScript expression, which may use `await`. In it, `figure` is the page's first
/// figure, and `inside(css)` finds an element in that figure's shadow tree.
pub fn eval_on_figure(browser: &Browser, expression: &str) -> Value {
    let script = format!(
        "const figure = document.querySelector('bivalent-figure'); \
         const inside = css => figure.shadowRoot.querySelector(css); return {expression}"
    );
    browser.run_async(&script, &[])
}

/// Waits until a JavaScript expression is true. The expression can use these names:
/// - `figure`: the page's first figure.
/// - `shown(css)`: the visible matches in that figure's shadow tree.
/// - `event(type)`: the first recorded event of a type.
/// - `seconds(element)`: the playhead time of a figure.
pub fn wait_until_true(browser: &Browser, expression: &str) {
    let script = format!(
        "const figure = document.querySelector('bivalent-figure'); \
         const shown = css => [...figure.shadowRoot.querySelectorAll(css)].filter(el => el.checkVisibility()); \
         const event = type => told.find(one => one.type === type); \
         const seconds = el => Number(new URLSearchParams(el.link(true)).get('t')); \
         return Boolean({expression})"
    );
    browser.wait_for(expression, &script);
}

/// Waits until the first figure is live, and opens its Share dialog.
pub fn open_share_dialog(browser: &Browser) {
    wait_for_live_figures(browser, 1);
    let share = "[...inside('.foot').children].find(el => el.textContent === 'Share').click()";
    eval_on_figure(browser, share);
    browser.wait_for(
        "the dialog",
        "return document.querySelector('bivalent-figure').shadowRoot.querySelector('dialog[open]')",
    );
}
