//! A host that removes the slash at the end of a page's path.

use std::fs;
use std::io::{BufRead, BufReader, Write};
use std::net::{TcpListener, TcpStream};
use std::thread;
use suite::browser::{Browser, Screen, Theme};
use suite::site;

const MESSAGE: &str = "its host may have removed that slash";

/// Starts such a host with the site in `folder`, and returns the site's address.
fn serve(folder: &'static str) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").expect("a free port");
    let address = listener.local_addr().expect("an address");
    thread::spawn(move || {
        for stream in listener.incoming().flatten() {
            thread::spawn(move || respond(&stream, folder));
        }
    });
    format!("http://{address}{folder}")
}

fn respond(mut stream: &TcpStream, folder: &str) -> Option<()> {
    let lines = BufReader::new(stream).lines().map_while(Result::ok);
    let request: Vec<_> = lines.take_while(|line| !line.is_empty()).collect();
    let path = request.first()?.split([' ', '?']).nth(1)?;
    let file = path.strip_prefix(folder).map(|path| site::folder().join(path));
    let file = file.map(|file| if file.is_dir() { file.join("index.html") } else { file });
    let (status, body) = match (path.strip_suffix('/'), file.and_then(|it| fs::read(it).ok())) {
        (Some(bare), _) if !bare.is_empty() => (format!("302 Found\r\nLocation: {bare}"), vec![]),
        (_, Some(body)) => (format!("200 OK\r\nContent-Type: {}", media_type(path)), body),
        (_, None) => ("404 Not Found".to_owned(), vec![]),
    };
    let length = body.len();
    write!(stream, "HTTP/1.1 {status}\r\nContent-Length: {length}\r\nConnection: close\r\n\r\n")
        .and_then(|()| stream.write_all(&body))
        .ok()
}

fn media_type(path: &str) -> &'static str {
    match path.rsplit('.').next() {
        Some("js") => "text/javascript",
        Some("css") => "text/css",
        _ => "text/html",
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_page_without_its_final_slash_works_or_explains_its_failure() {
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    let shows_message = format!("return document.body.innerText.includes('{MESSAGE}')");
    browser.open(&format!("{}docs/", serve("/book/bivalent/")));
    assert_eq!(browser.run(&shows_message, &[]), true);

    // At the host's root, the page finds its files, and the service worker must not add the slash.
    browser.open(&format!("{}compare/", serve("/")));
    let controlled = "return navigator.serviceWorker.controller?.state === 'activated'";
    browser.wait_for("the service worker", controlled);
    browser.reload();
    assert_eq!(browser.run(&shows_message, &[]), false);
    assert_eq!(browser.text("h1"), "Compare two runs");
}
