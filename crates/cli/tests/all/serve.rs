//! `bivalent serve` previews one folder, with the header that embeds need.

use crate::call::{bivalent, folder};
use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::process::{Child, Command, Stdio};

/// A running preview of a book with the base `/book/`. Its parent folder holds a private file.
struct Preview {
    process: Child,
    address: String,
}

impl Preview {
    fn start(name: &str) -> Self {
        let outer = folder(name);
        let book = outer.join("public");
        for inner in ["part", ".git"] {
            fs::create_dir_all(book.join(inner)).expect("a folder");
        }
        let files =
            ["index.html", "part/index.html", "a.wasm", "a.mjs", ".git/config", "../private"];
        for file in files {
            fs::write(book.join(file), file).expect("a file");
        }
        #[cfg(unix)]
        for (target, link) in [("../private", "leak"), ("..", "up"), ("a.mjs", "b.mjs")] {
            std::os::unix::fs::symlink(target, book.join(link)).expect("a link");
        }
        let mut command = Command::new(env!("CARGO_BIN_EXE_bivalent"));
        command.arg("serve").arg(&book).args(["--port", "0", "--base", "book"]);
        let process = command.stdout(Stdio::piped()).spawn().expect("the command starts");
        let mut preview = Self { process, address: String::new() };
        let out = BufReader::new(preview.process.stdout.as_mut().expect("piped"));
        let line = out.lines().next().expect("a line").expect("text");
        let url = line.split_once(" at http://").expect("an address").1;
        url.strip_suffix("/book/").expect("the base").clone_into(&mut preview.address);
        preview
    }

    fn get(&self, target: &str) -> String {
        let mut stream = TcpStream::connect(&self.address).expect("the server");
        let request = format!("GET {target} HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n");
        stream.write_all(request.as_bytes()).expect("a request");
        let mut response = String::new();
        stream.read_to_string(&mut response).expect("a response");
        response
    }
}

impl Drop for Preview {
    fn drop(&mut self) {
        _ = self.process.kill();
        _ = self.process.wait();
    }
}

#[test]
fn a_book_is_served_with_the_headers_of_embeds() {
    let preview = Preview::start("serve-headers");
    assert!(preview.address.starts_with("127.0.0.1:"), "{}", preview.address);
    let page = preview.get("/book/part/?a=1");
    assert!(page.ends_with("\r\n\r\npart/index.html"), "{page}");
    assert!(!page.contains("content-security-policy"), "a book has inline scripts: {page}");
    for (target, header) in [
        ("/book/a.wasm", "access-control-allow-origin: *"),
        ("/book/a.wasm", "content-type: application/wasm"),
        ("/book/a.mjs", "content-type: text/javascript; charset=utf-8"),
        #[cfg(unix)]
        ("/book/b.mjs", "content-length: 5"),
        ("/book/part", "location: part/"),
        ("/book", "location: /book/"),
        ("/", "location: /book/"),
    ] {
        let response = preview.get(target);
        assert!(response.contains(&format!("\r\n{header}\r\n")), "{target}: {response}");
    }
}

#[test]
fn nothing_hidden_or_outside_the_folder_is_served() {
    let preview = Preview::start("serve-outside");
    for target in [
        "/book/../private",
        "/book/%2e%2e/private",
        "/book/..%2fprivate",
        "/book/leak",
        "/book/up/private",
        "/book/.git/config",
        "/booka.wasm",
        "/a.wasm",
    ] {
        assert!(preview.get(target).starts_with("HTTP/1.1 404 "), "{target}");
    }
}

#[test]
fn a_bad_folder_or_base_is_refused() {
    for (line, message) in [
        ("serve README.md", "README.md is not a folder"),
        ("serve docs --base https://example.org/", "--base must be a path"),
    ] {
        let output = bivalent(line);
        assert_eq!(output.status, 3, "{line}");
        assert!(output.err.contains(message), "{}", output.err);
    }
}
