//! A small static server, for the built site and for `bivalent serve`.
//!
//! It serves only the files below one folder, and only on the loopback interface. Bivalent's own
//! site gets its content security policy, and tests can override its paths. A *preview* of an
//! author's folder gets no policy, but may have a base path and exposes no hidden files. Like most
//! hosts, a preview also serves `page.html` at `/page`, and `404.html` for a missing file.

mod range;

use anyhow::{Context, Result};
use http_body_util::Full;
use hyper::body::{Bytes, Incoming};
use hyper::http::response::Builder;
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper::{Request, Response, StatusCode, header};
use hyper_util::rt::TokioIo;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};
use std::collections::BTreeSet;
use std::ffi::OsStr;
use std::fs;
use std::future::ready;
use std::net::{Ipv4Addr, SocketAddr, TcpListener};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};
use std::thread;

/// The content security policy that the site's pages also apply themselves. It allows only the
/// site's own scripts and styles, none of them inline, and requires trusted types.
const POLICY: &str = include_str!("../../site/content-security-policy.txt").trim_ascii_end();

/// The number of further ports to try if the requested port is taken.
const FALLBACK_PORTS: u16 = 50;

/// The port number that lets the operating system choose a free port.
const ANY_PORT: u16 = 0;

/// The characters that are percent-encoded in a folder's name.
const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'.').remove(b'~');

/// The characters that are percent-encoded in the base path.
const ESCAPED_IN_BASE: &AsciiSet =
    &ESCAPED.remove(b'/').remove(b'+').remove(b'@').remove(b',').remove(b'=');

/// The page that a preview shows for a missing file.
const NOT_FOUND_PAGE: &str = "404.html";

/// Paths with a fixed response, regardless of the folder's contents: a body, or `None` for 404.
pub type Overrides = &'static [(&'static str, Option<&'static str>)];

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
    url: String,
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
    pub fn start_with(root: &Path, port: u16, overrides: Overrides) -> Result<Self> {
        Self::spawn(root, port, Kind::Site { overrides, caching: NO_CACHE })
    }

    /// Like `start`, but for an author's own site or book, which appears under the path `base`.
    /// It sends no content security policy. It serves no hidden file, and follows no symbolic link
    /// that leaves `root`.
    ///
    /// # Errors
    /// `root` cannot be read, or no port is free.
    pub fn start_preview(root: &Path, port: u16, base: &str) -> Result<Self> {
        let parts = base.split('/').filter(|part| !part.is_empty());
        let base = parts.map(|part| format!("/{part}")).collect();
        Self::spawn(&root.canonicalize()?, port, Kind::Preview { base })
    }

    /// Like `start`, but imitates a host that sends no `Cache-Control` and has old files. A browser
    /// then reuses each file for a tenth of its age without asking (RFC 9111, section 4.2.2).
    ///
    /// # Errors
    /// No port is free.
    pub fn start_without_cache_control(root: &Path) -> Result<Self> {
        let caching = ("last-modified", "Wed, 01 Jan 2020 00:00:00 GMT");
        Self::spawn(root, ANY_PORT, Kind::Site { overrides: &[], caching })
    }

    fn spawn(root: &Path, port: u16, kind: Kind) -> Result<Self> {
        let listener = listen(port)?;
        let address = listener.local_addr()?;
        let served = Served::default();
        let url = format!("http://{address}{}", kind.base_address());
        let handler = Handler { root: root.to_path_buf(), kind, address, served: served.clone() };
        listener.set_nonblocking(true)?;
        let runtime = tokio::runtime::Builder::new_current_thread().enable_io().build()?;
        // `from_std` must be called inside the runtime.
        let listener = runtime.block_on(async { tokio::net::TcpListener::from_std(listener) })?;
        thread::spawn(move || runtime.block_on(handler.serve(listener)));
        Ok(Self { served, url })
    }

    /// Returns the files served so far, to pages and to their workers.
    #[must_use]
    pub fn served(&self) -> BTreeSet<PathBuf> {
        self.served.lock().expect("the lock is not poisoned").clone()
    }

    /// Returns the site's address, with a trailing slash.
    #[must_use]
    pub fn url(&self) -> String {
        self.url.clone()
    }
}

fn listen(port: u16) -> Result<TcpListener> {
    let last = if port == ANY_PORT { ANY_PORT } else { port.saturating_add(FALLBACK_PORTS) };
    (port..=last)
        .find_map(|port| TcpListener::bind((Ipv4Addr::LOCALHOST, port)).ok())
        .with_context(|| format!("ports {port} to {last} are taken"))
}

/// The response to a request.
#[derive(Debug, PartialEq, Eq)]
enum Reply {
    File(PathBuf),
    /// An override: its path, which determines the content type, and its body.
    Text(&'static str, &'static str),
    Redirect(String),
    NotFound,
    MethodNotAllowed,
}

/// The kind of folder that is served.
#[derive(Clone)]
enum Kind {
    /// Bivalent's own site. The header `caching` determines how long a browser reuses a file.
    Site { overrides: Overrides, caching: Header },
    /// An author's folder, under a path without a final slash and without percent-encoding.
    Preview { base: String },
}

impl Kind {
    /// Returns the path of the folder's address, with a final slash.
    fn base_address(&self) -> String {
        match self {
            Self::Site { .. } => "/".to_owned(),
            Self::Preview { base } => format!("{}/", utf8_percent_encode(base, ESCAPED_IN_BASE)),
        }
    }
}

/// Answers the requests for one folder.
#[derive(Clone)]
struct Handler {
    served: Served,
    root: PathBuf,
    kind: Kind,
    address: SocketAddr,
}

impl Handler {
    async fn serve(self, listener: tokio::net::TcpListener) {
        loop {
            let Ok((stream, _)) = listener.accept().await else { continue };
            let handler = self.clone();
            let service = service_fn(move |request| ready(handler.respond(&request)));
            // An error only means that the client has closed the connection.
            tokio::spawn(http1::Builder::new().serve_connection(TokioIo::new(stream), service));
        }
    }

    fn respond(&self, request: &Request<Incoming>) -> Result<Response<Full<Bytes>>> {
        let builder = self.headers();
        let plain = "text/plain".to_owned();
        let reply = self.reply(request.method().as_str(), &request.uri().to_string());
        let (builder, mime_type, body) = match reply {
            Reply::File(file) => {
                self.served.lock().expect("the lock is not poisoned").insert(file.clone());
                let mime_type = content_type(&file);
                match self.compressed(&file) {
                    Some(bytes) => {
                        (builder.header(header::CONTENT_ENCODING, "gzip"), mime_type, bytes)
                    }
                    None => {
                        let (builder, bytes) = range::read(&file, request.headers(), builder)?;
                        (builder, mime_type, bytes)
                    }
                }
            }
            Reply::Text(path, text) => (builder, content_type(Path::new(path)), text.into()),
            Reply::Redirect(to) => {
                (builder.status(StatusCode::FOUND).header(header::LOCATION, to), plain, vec![])
            }
            Reply::NotFound => {
                let builder = builder.status(StatusCode::NOT_FOUND);
                match self.not_found_page() {
                    Some(page) => (builder, content_type(Path::new(NOT_FOUND_PAGE)), page),
                    None => (builder, plain, "Not here.\n".into()),
                }
            }
            Reply::MethodNotAllowed => {
                (builder.status(StatusCode::METHOD_NOT_ALLOWED), plain, vec![])
            }
        };
        Ok(builder.header(header::CONTENT_TYPE, mime_type).body(body.into())?)
    }

    /// Returns the headers of every response.
    fn headers(&self) -> Builder {
        let builder = Response::builder()
            .header(header::X_CONTENT_TYPE_OPTIONS, "nosniff")
            .header(header::ACCESS_CONTROL_ALLOW_ORIGIN, "*");
        let Kind::Site { caching: (caching_name, caching_value), .. } = self.kind else {
            let (name, value) = NO_CACHE;
            return builder.header(name, value);
        };
        // In a sandboxed frame, WebKit does not match 'self' with the site, so the policy also
        // names the site's address.
        let allowed_sources = format!("'self' http://{}", self.address);
        builder
            .header(header::CONTENT_SECURITY_POLICY, POLICY.replace("'self'", &allowed_sources))
            .header(caching_name, caching_value)
    }

    /// Returns the compressed copy that a benchmark has put next to a file of the site.
    fn compressed(&self, file: &Path) -> Option<Vec<u8>> {
        match self.kind {
            Kind::Site { .. } => fs::read(file.with_added_extension("gz")).ok(),
            Kind::Preview { .. } => None,
        }
    }

    /// Returns a preview's own page for missing files, if it has one.
    fn not_found_page(&self) -> Option<Vec<u8>> {
        let page = self.root.join(NOT_FOUND_PAGE);
        let applies = matches!(self.kind, Kind::Preview { .. }) && self.is_public(&page);
        applies.then(|| fs::read(page).ok())?
    }

    /// Chooses the response. `target` is the request's path with its query.
    fn reply(&self, method: &str, target: &str) -> Reply {
        if !matches!(method, "GET" | "HEAD") {
            return Reply::MethodNotAllowed;
        }
        let (path, query) = target.split_once('?').unwrap_or((target, ""));
        let Ok(path) = percent_decode_str(path).decode_utf8() else { return Reply::NotFound };
        match &self.kind {
            Kind::Site { overrides, .. } => {
                match overrides.iter().find(|(overridden, _)| path == *overridden) {
                    Some((path, Some(text))) => Reply::Text(path, text),
                    Some((_, None)) => Reply::NotFound,
                    None => resolve(&self.root, &path, query),
                }
            }
            Kind::Preview { base } => match path.strip_prefix(base.as_str()) {
                Some(rest) if rest.starts_with('/') => self.preview(rest, query),
                // The server's root, and the base without its final slash, lead to the preview.
                _ if path == "/" || path == *base => Reply::Redirect(self.kind.base_address()),
                _ => Reply::NotFound,
            },
        }
    }

    /// Chooses a preview's response to a decoded path below its base.
    fn preview(&self, path: &str, query: &str) -> Reply {
        let public_file = |path: &str| match resolve(&self.root, path, "") {
            Reply::File(file) if self.is_public(&file) => Some(Reply::File(file)),
            _ => None,
        };
        let page = || public_file(&format!("{path}.html"));
        let reply = match resolve(&self.root, path, query) {
            // A folder with an index page takes precedence over a page with the same name.
            redirect @ Reply::Redirect(_) => {
                public_file(&format!("{path}/")).map(|_| redirect).or_else(page)
            }
            Reply::File(file) if self.is_public(&file) => Some(Reply::File(file)),
            _ => page(),
        };
        reply.unwrap_or(Reply::NotFound)
    }

    /// Returns true if a file is inside the root and not hidden, after following symbolic links.
    fn is_public(&self, file: &Path) -> bool {
        let Ok(file) = file.canonicalize() else { return false };
        let is_hidden = |name: &OsStr| name.as_encoded_bytes().starts_with(b".");
        file.strip_prefix(&self.root).is_ok_and(|inside| !inside.iter().any(is_hidden))
    }
}

/// Resolves a decoded path to a file below `root`. A path that could leave `root` is not found.
fn resolve(root: &Path, path: &str, query: &str) -> Reply {
    let mut file = root.to_path_buf();
    for part in path.split('/').filter(|part| !part.is_empty()) {
        // On Windows, a colon selects another drive or a hidden stream of a file.
        let has_drive = cfg!(windows) && part.contains(':');
        if part == ".." || part == "." || part.contains(['\\', '\0']) || has_drive {
            return Reply::NotFound;
        }
        file.push(part);
    }
    if file.is_dir() && !path.ends_with('/') {
        // The redirect is relative, so it can never lead to another host.
        let name = path.rsplit('/').next().unwrap_or_default();
        let name = utf8_percent_encode(name, ESCAPED);
        let separator = if query.is_empty() { "" } else { "?" };
        return Reply::Redirect(format!("{name}/{separator}{query}"));
    }
    if file.is_dir() {
        file.push("index.html");
    }
    if file.is_file() { Reply::File(file) } else { Reply::NotFound }
}

fn content_type(file: &Path) -> String {
    let mime_type = mime_guess::from_path(file).first_raw().unwrap_or("application/octet-stream");
    match mime_type {
        // A browser would download Markdown instead of showing it.
        "text/markdown" | "text/x-markdown" => "text/plain; charset=utf-8".to_owned(),
        "application/javascript" => "text/javascript; charset=utf-8".to_owned(),
        _ if mime_type.starts_with("text/") => format!("{mime_type}; charset=utf-8"),
        _ => mime_type.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::io::{Read, Write};
    use std::net::TcpStream;

    #[test]
    fn an_override_replaces_or_hides_a_file() {
        let site = Folder::new("overrides");
        let served = handler(&site.0, &[("/cap/", None), ("/new.js", Some("text"))]);
        assert_eq!(served.reply("GET", "/cap/?n=5"), Reply::NotFound);
        assert_eq!(served.reply("GET", "/new.js"), Reply::Text("/new.js", "text"));
        assert_eq!(served.reply("POST", "/"), Reply::MethodNotAllowed);
    }

    fn handler(root: &Path, overrides: Overrides) -> Handler {
        let address = SocketAddr::from((Ipv4Addr::LOCALHOST, 1));
        let kind = Kind::Site { overrides, caching: NO_CACHE };
        Handler { root: root.to_path_buf(), kind, address, served: Served::default() }
    }

    fn get(root: &Path, target: &str) -> Reply {
        handler(root, &[]).reply("GET", target)
    }

    /// A folder with `index.html` and `cap/index.html`, removed when dropped.
    struct Folder(PathBuf);

    impl Folder {
        fn new(name: &str) -> Self {
            let root = std::env::temp_dir().join(format!("bivalent-{name}-{}", std::process::id()));
            fs::create_dir_all(root.join("cap")).expect("a folder for the test");
            fs::write(root.join("index.html"), "gallery").expect("a page");
            fs::write(root.join("cap/index.html"), "diagram").expect("a page");
            Self(root)
        }
    }

    impl Drop for Folder {
        fn drop(&mut self) {
            drop(fs::remove_dir_all(&self.0));
        }
    }

    #[test]
    fn a_folder_resolves_to_its_index_page() {
        let site = Folder::new("index");
        assert_eq!(get(&site.0, "/"), Reply::File(site.0.join("index.html")));
        assert_eq!(get(&site.0, "/cap/?n=5"), Reply::File(site.0.join("cap/index.html")));
        assert_eq!(get(&site.0, "/cap?n=5"), Reply::Redirect("cap/?n=5".into()));
        assert_eq!(get(&site.0, "/cab/"), Reply::NotFound);
    }

    #[test]
    fn nothing_outside_the_root_is_served() {
        let site = Folder::new("outside");
        for target in ["/../index.html", "/cap/../../x", "/%2e%2e/x", "/..%2fx", "/%zz", "/a%00b"] {
            assert_eq!(get(&site.0, target), Reply::NotFound, "{target}");
        }
        assert_eq!(get(&site.0.join("cap"), "/%2e%2e/index.html"), Reply::NotFound);
    }

    #[test]
    fn responses_have_the_security_policy_and_the_cors_header() {
        let site = Folder::new("answers");
        let server = Server::start(&site.0, 0).expect("a free port");
        let url = server.url();
        let address = url.trim_start_matches("http://").trim_end_matches('/');
        // An idle connection must not block other connections.
        let _idle = TcpStream::connect(address).expect("the server");
        let mut stream = TcpStream::connect(address).expect("the server");
        let request = b"GET /cap/ HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n";
        stream.write_all(request).expect("a request");
        let mut response = String::new();
        stream.read_to_string(&mut response).expect("a response");
        assert!(response.starts_with("HTTP/1.1 200 OK\r\n"), "{response}");
        let allowed_sources = format!("script-src 'self' http://{address} 'wasm-unsafe-eval';");
        assert!(response.contains(&allowed_sources), "{response}");
        // Other sites need CORS to load the element's modules, and sandboxed frames need it to load
        // the page's modules.
        assert!(response.contains("\r\naccess-control-allow-origin: *\r\n"), "{response}");
        assert!(response.ends_with("\r\n\r\ndiagram"), "{response}");
    }
}
