//! A preview answers as a real host does, and still serves nothing private.

use server::Server;
use std::fs;
use std::io::{Read, Write};
use std::net::TcpStream;
use std::path::PathBuf;

/// A preview of a folder in which each file holds its own name. The parent folder is private.
struct Preview {
    parent: PathBuf,
    url: String,
}

impl Preview {
    fn start(name: &str, base: &str, files: &[&str]) -> Self {
        let parent = PathBuf::from(env!("CARGO_TARGET_TMPDIR"))
            .join(format!("preview-{name}-{}", std::process::id()));
        let root = parent.join("public");
        for file in files {
            let path = root.join(file);
            fs::create_dir_all(path.parent().expect("a parent")).expect("a folder");
            fs::write(path, file).expect("a file");
        }
        let url = Server::start_preview(&root, 0, base).expect("a free port").url();
        Self { parent, url }
    }

    /// Returns the whole response. Each of the `headers` ends with a line break.
    fn request(&self, target: &str, headers: &str) -> String {
        let address = self.url.split('/').nth(2).expect("an address");
        let mut stream = TcpStream::connect(address).expect("the server");
        let request =
            format!("GET {target} HTTP/1.1\r\nHost: x\r\n{headers}Connection: close\r\n\r\n");
        stream.write_all(request.as_bytes()).expect("a request");
        let mut response = String::new();
        stream.read_to_string(&mut response).expect("a response");
        response
    }

    /// Checks the status and the body of the response to each target.
    fn assert_responses(&self, cases: &[(&str, u16, &str)]) {
        for &(target, status, body) in cases {
            assert_eq!(status_and_body(&self.request(target, "")), (status, body), "{target}");
        }
    }
}

impl Drop for Preview {
    fn drop(&mut self) {
        _ = fs::remove_dir_all(&self.parent);
    }
}

fn status_and_body(response: &str) -> (u16, &str) {
    let status = response.split(' ').nth(1).and_then(|status| status.parse().ok());
    (status.expect("a status"), response.split_once("\r\n\r\n").expect("a body").1)
}

#[test]
fn a_range_request_gets_its_part_of_the_file() {
    let preview = Preview::start("range", "/", &["story.webm"]);
    for (range, status, body, header) in [
        ("bytes=0-1", 206, "st", "content-range: bytes 0-1/10"),
        ("bytes=6-", 206, "webm", "content-range: bytes 6-9/10"),
        ("bytes=-3", 206, "ebm", "content-range: bytes 7-9/10"),
        ("bytes=8-99", 206, "bm", "content-length: 2"),
        ("bytes=10-", 416, "", "content-range: bytes */10"),
        ("bytes=0-1,4-5", 200, "story.webm", "accept-ranges: bytes"),
        ("bytes=5-2", 200, "story.webm", "content-type: video/webm"),
        ("lines=0-1", 200, "story.webm", "content-length: 10"),
        ("bytes=0-1\r\nIf-Range: \"old\"", 200, "story.webm", "content-length: 10"),
    ] {
        let response = preview.request("/story.webm", &format!("Range: {range}\r\n"));
        assert_eq!(status_and_body(&response), (status, body), "{range}");
        assert!(response.contains(&format!("\r\n{header}\r\n")), "{range}: {response}");
    }
}

#[test]
#[cfg(unix)]
fn names_and_the_base_work_with_or_without_percent_encoding() {
    let files = ["loss-5%.svg", "12:30.svg", "%2e%2e", "a:b/index.html"];
    let preview = Preview::start("names", "/c++@2/my book/", &files);
    assert!(preview.url.ends_with("/c++@2/my%20book/"), "{}", preview.url);
    preview.assert_responses(&[
        ("/c++@2/my%20book/loss-5%25.svg", 200, "loss-5%.svg"),
        ("/c++@2/my%20book/loss-5%.svg", 200, "loss-5%.svg"),
        ("/c%2B%2B%402/my%20book/12:30.svg", 200, "12:30.svg"),
        ("/c%2b%2b@2/my%20book/12%3A30.svg", 200, "12:30.svg"),
        // A path is decoded only once.
        ("/c++@2/my%20book/%252e%252e", 200, "%2e%2e"),
    ]);
    for (target, location) in [("/", "/c++@2/my%20book/"), ("/c++@2/my%20book/a:b?x", "a%3Ab/?x")] {
        let response = preview.request(target, "");
        assert!(response.contains(&format!("\r\nlocation: {location}\r\n")), "{response}");
    }
}

#[test]
fn a_page_needs_no_extension_and_a_missing_file_shows_the_404_page() {
    let files =
        ["404.html", "v1.2.html", "guide.html", "guide/a.html", "both.html", "both/index.html"];
    let preview = Preview::start("pages", "/", &files);
    preview.assert_responses(&[
        ("/v1.2?x=1", 200, "v1.2.html"),
        ("/guide", 200, "guide.html"),
        ("/guide/a", 200, "guide/a.html"),
        ("/both", 302, ""),
        ("/guide/a/", 404, "404.html"),
        ("/missing", 404, "404.html"),
    ]);
    assert!(preview.request("/missing", "").contains("\r\ncontent-type: text/html"));
}

#[test]
#[cfg(unix)]
fn no_fallback_reveals_a_hidden_or_outside_file() {
    let files = [".draft.html", ".html", ".git/index.html", "../private.html"];
    let preview = Preview::start("private", "/", &files);
    for link in ["404.html", "leak.html"] {
        let link = preview.parent.join("public").join(link);
        std::os::unix::fs::symlink("../private.html", link).expect("a link");
    }
    let targets =
        ["/.draft", "/", "/.git", "/leak", "/../private", "/%2e%2e%2fprivate", "/missing"];
    preview.assert_responses(&targets.map(|target| (target, 404, "Not here.\n")));
}
