//! A small static server for the built site, with the recommended security headers.
//!
//! It serves only the files below one folder, and only on the loopback interface.

use anyhow::{Context, Result};
use http_body_util::Full;
use hyper::body::{Bytes, Incoming};
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper::{Request, Response, StatusCode, header};
use hyper_util::rt::TokioIo;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};
use std::collections::BTreeSet;
use std::fs;
use std::future::ready;
use std::net::{Ipv4Addr, SocketAddr, TcpListener};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};
use std::thread;

/// The content security policy that the site's pages also apply themselves. It allows only the
/// site's own scripts and styles, none of them inline, and requires trusted types.
const POLICY: &str = include_str!("../../site/content-security-policy.txt").trim_ascii_end();

/// The number of consecutive ports to try.
const PORTS_TRIED: u16 = 50;

/// The characters that are percent-encoded in a folder's name.
const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'.').remove(b'~');

/// Paths that get a fixed response, or no file, regardless of the folder's contents.
pub type Instead = &'static [(&'static str, Option<&'static str>)];

/// The name and the value of a response header.
type Header = (&'static str, &'static str);

/// Makes a browser ask for a file on every use.
const NO_CACHE: Header = ("cache-control", "no-cache");

/// The files that were requested.
type Served = Arc<Mutex<BTreeSet<PathBuf>>>;

/// A server that runs in the background until the process ends.
#[derive(Clone, Debug)]
pub struct Server {
    served: Served,
    address: SocketAddr,
}

impl Server {
    /// Serves the files below `root` on the loopback interface at `port`, or the next free one;
    /// port 0 takes any.
    ///
    /// # Errors
    /// No port is free.
    pub fn start(root: &Path, port: u16) -> Result<Self> {
        Self::start_with(root, port, &[])
    }

    /// Like `start`, but with fixed responses for some paths.
    ///
    /// # Errors
    /// No port is free.
    pub fn start_with(root: &Path, port: u16, instead: Instead) -> Result<Self> {
        Self::spawn(root, port, instead, NO_CACHE)
    }

    /// Like `start`, but imitates a host that sends no `Cache-Control` and has old files. A browser
    /// then reuses each file for a tenth of its age without asking (RFC 9111, section 4.2.2).
    ///
    /// # Errors
    /// No port is free.
    pub fn start_without_cache_control(root: &Path) -> Result<Self> {
        Self::spawn(root, 0, &[], ("last-modified", "Wed, 01 Jan 2020 00:00:00 GMT"))
    }

    fn spawn(root: &Path, port: u16, instead: Instead, caching: Header) -> Result<Self> {
        let listener = listen(port)?;
        let address = listener.local_addr()?;
        let served = Served::default();
        let site =
            Site { root: root.to_path_buf(), instead, caching, address, served: served.clone() };
        listener.set_nonblocking(true)?;
        let runtime = tokio::runtime::Builder::new_current_thread().enable_io().build()?;
        let listener = runtime.block_on(async { tokio::net::TcpListener::from_std(listener) })?;
        thread::spawn(move || runtime.block_on(site.serve(listener)));
        Ok(Self { served, address })
    }

    /// Returns the files served so far, to pages and to their workers.
    #[must_use]
    pub fn served(&self) -> BTreeSet<PathBuf> {
        self.served.lock().expect("no holder panics").clone()
    }

    /// Returns the site's address, with a trailing slash.
    #[must_use]
    pub fn url(&self) -> String {
        format!("http://{}/", self.address)
    }
}

fn listen(port: u16) -> Result<TcpListener> {
    let last = if port == 0 { 0 } else { port.saturating_add(PORTS_TRIED) };
    (port..=last)
        .find_map(|port| TcpListener::bind((Ipv4Addr::LOCALHOST, port)).ok())
        .with_context(|| format!("ports {port} to {last} are taken"))
}

/// The response to a request.
#[derive(Debug, PartialEq, Eq)]
enum Reply {
    File(PathBuf),
    Text(&'static str, &'static str),
    Moved(String),
    Missing,
    Refused,
}

#[derive(Clone)]
struct Site {
    served: Served,
    root: PathBuf,
    instead: Instead,
    /// The header that determines how long a browser reuses a file.
    caching: Header,
    address: SocketAddr,
}

impl Site {
    async fn serve(self, listener: tokio::net::TcpListener) {
        loop {
            let Ok((stream, _)) = listener.accept().await else { continue };
            let site = self.clone();
            let service = service_fn(move |request| ready(site.answer(&request)));
            // A reader that goes away in mid-answer is no concern of the server's.
            tokio::spawn(http1::Builder::new().serve_connection(TokioIo::new(stream), service));
        }
    }

    fn answer(&self, request: &Request<Incoming>) -> Result<Response<Full<Bytes>>> {
        // In a sandboxed frame WebKit does not take 'self' for the site: its address goes with it.
        let own = format!("'self' http://{}", self.address);
        let head = Response::builder()
            .header(header::CONTENT_SECURITY_POLICY, POLICY.replace("'self'", &own))
            .header(header::X_CONTENT_TYPE_OPTIONS, "nosniff")
            .header(header::ACCESS_CONTROL_ALLOW_ORIGIN, "*")
            .header(self.caching.0, self.caching.1);
        let plain = "text/plain";
        let (head, kind, body) =
            match self.reply(request.method().as_str(), &request.uri().to_string()) {
                Reply::File(file) => {
                    self.served.lock().expect("no holder panics").insert(file.clone());
                    let kind = content_type(&file);
                    // A benchmark puts compressed copies next to the files, as hosts compress them.
                    match fs::read(file.with_added_extension("gz")) {
                        Ok(bytes) => (head.header(header::CONTENT_ENCODING, "gzip"), kind, bytes),
                        Err(_) => (head, kind, fs::read(file)?),
                    }
                }
                Reply::Text(path, text) => (head, content_type(Path::new(path)), text.into()),
                Reply::Moved(to) => (
                    head.status(StatusCode::MOVED_PERMANENTLY).header(header::LOCATION, to),
                    plain,
                    vec![],
                ),
                Reply::Missing => (head.status(StatusCode::NOT_FOUND), plain, "Not here.\n".into()),
                Reply::Refused => (head.status(StatusCode::METHOD_NOT_ALLOWED), plain, vec![]),
            };
        Ok(head.header(header::CONTENT_TYPE, kind).body(body.into())?)
    }

    fn reply(&self, method: &str, target: &str) -> Reply {
        if !matches!(method, "GET" | "HEAD") {
            return Reply::Refused;
        }
        let path = target.split('?').next();
        match self.instead.iter().find(|(instead, _)| path == Some(instead)) {
            Some((path, Some(text))) => Reply::Text(path, text),
            Some((_, None)) => Reply::Missing,
            None => find(&self.root, target),
        }
    }
}

/// The file a request's target means; never one outside `root`.
fn find(root: &Path, target: &str) -> Reply {
    let (path, query) = target.split_once('?').unwrap_or((target, ""));
    let Ok(path) = percent_decode_str(path).decode_utf8() else { return Reply::Missing };
    let mut file = root.to_path_buf();
    for part in path.split('/').filter(|part| !part.is_empty()) {
        if part == ".." || part == "." || part.contains(['\\', '\0', ':', '%']) {
            return Reply::Missing;
        }
        file.push(part);
    }
    if file.is_dir() && !path.ends_with('/') {
        // Relative, and so never to another host.
        let name = path.rsplit('/').next().unwrap_or_default();
        let name = utf8_percent_encode(name, ESCAPED);
        let mark = if query.is_empty() { "" } else { "?" };
        return Reply::Moved(format!("{name}/{mark}{query}"));
    }
    if file.is_dir() {
        file.push("index.html");
    }
    if file.is_file() { Reply::File(file) } else { Reply::Missing }
}

fn content_type(file: &Path) -> &'static str {
    match file.extension().and_then(|extension| extension.to_str()) {
        Some("html") => "text/html; charset=utf-8",
        Some("js" | "mjs") => "text/javascript; charset=utf-8",
        Some("css") => "text/css; charset=utf-8",
        Some("json" | "webmanifest") => "application/json",
        Some("svg") => "image/svg+xml",
        Some("png") => "image/png",
        Some("ico") => "image/x-icon",
        Some("txt" | "md") => "text/plain; charset=utf-8",
        // Browsers compile a module while it arrives only under this very type.
        Some("wasm") => "application/wasm",
        _ => "application/octet-stream",
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::io::{Read, Write};
    use std::net::TcpStream;

    #[test]
    fn what_is_answered_instead_hides_a_file() {
        let site = Folder::new("instead");
        let address = SocketAddr::from((Ipv4Addr::LOCALHOST, 1));
        let instead: Instead = &[("/cap/", None), ("/new.js", Some("text"))];
        let served = Site {
            root: site.0.clone(),
            instead,
            caching: NO_CACHE,
            address,
            served: Served::default(),
        };
        assert_eq!(served.reply("GET", "/cap/?n=5"), Reply::Missing);
        assert_eq!(served.reply("GET", "/new.js"), Reply::Text("/new.js", "text"));
        assert_eq!(served.reply("POST", "/"), Reply::Refused);
    }

    /// A folder with `index.html` and `cap/index.html`, removed when dropped.
    struct Folder(PathBuf);

    impl Folder {
        fn new(name: &str) -> Self {
            let root = std::env::temp_dir().join(format!("bivalent-{name}-{}", std::process::id()));
            fs::create_dir_all(root.join("cap")).expect("a folder for the test");
            fs::write(root.join("index.html"), "gallery").expect("a page");
            fs::write(root.join("cap/index.html"), "plate").expect("a page");
            Self(root)
        }
    }

    impl Drop for Folder {
        fn drop(&mut self) {
            drop(fs::remove_dir_all(&self.0));
        }
    }

    #[test]
    fn folders_mean_their_index() {
        let site = Folder::new("index");
        assert_eq!(find(&site.0, "/"), Reply::File(site.0.join("index.html")));
        assert_eq!(find(&site.0, "/cap/?n=5"), Reply::File(site.0.join("cap/index.html")));
        assert_eq!(find(&site.0, "/cap?n=5"), Reply::Moved("cap/?n=5".into()));
        assert_eq!(find(&site.0, "/cab/"), Reply::Missing);
    }

    #[test]
    fn nothing_outside_the_root_is_served() {
        let site = Folder::new("outside");
        for target in ["/../index.html", "/cap/../../x", "/%2e%2e/x", "/..%2fx", "/%zz", "/a%00b"] {
            assert_eq!(find(&site.0, target), Reply::Missing, "{target}");
        }
        assert_eq!(find(&site.0.join("cap"), "/%2e%2e/index.html"), Reply::Missing);
    }

    #[test]
    fn answers_carry_the_policy() {
        let site = Folder::new("answers");
        let server = Server::start(&site.0, 0).expect("a free port");
        // A connection that says nothing holds up no other.
        let _idle = TcpStream::connect(server.address).expect("the server");
        let mut stream = TcpStream::connect(server.address).expect("the server");
        let request = b"GET /cap/ HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n";
        stream.write_all(request).expect("a request");
        let mut answer = String::new();
        stream.read_to_string(&mut answer).expect("an answer");
        assert!(answer.starts_with("HTTP/1.1 200 OK\r\n"), "{answer}");
        let own = format!("script-src 'self' http://{} 'wasm-unsafe-eval';", server.address);
        assert!(answer.contains(&own), "{answer}");
        // Pages of others load the element's modules, and sandboxed frames the page's own.
        assert!(answer.contains("\r\naccess-control-allow-origin: *\r\n"), "{answer}");
        assert!(answer.ends_with("\r\n\r\nplate"), "{answer}");
    }
}
