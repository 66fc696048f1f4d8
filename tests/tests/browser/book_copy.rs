//! A book whose figures load from its own small copy of the site.

use crate::chapter_page::gzipped_size;
use std::fs;
use suite::book::{BuiltBook, folder};
use suite::browser::{Browser, Screen, Theme};
use xtask::server::Server;

/// Returns the gzipped bytes that a page with these diagrams loads from a copy or from the whole site.
fn download(ids: &[&str], is_copied: bool) -> u64 {
    let site = Server::start(&suite::site::folder(), 0).expect("a free port");
    let root = folder("copy-source");
    let write = |name: &str, text: &str| fs::write(root.join(name), text).expect("a file");
    let copy_from = format!("copy-from = '{}'", suite::site::folder().display());
    let settings = if is_copied { &copy_from } else { "" };
    write("book.toml", &format!("[preprocessor.bivalent]\n{settings}\n"));
    write("src/SUMMARY.md", "- [One](one.md)\n");
    // The gaps make the figures load one after the other, in the same order in both books.
    let block = |id| format!("```bivalent\n{id}\n```\n\n<p style='height:200vh'></p>\n\n");
    write("src/one.md", &ids.iter().map(block).collect::<String>());
    let base = if is_copied { "bivalent".to_owned() } else { site.url() };
    let book = BuiltBook::build(folder("copy-built"), &root, &base);
    assert!(book.succeeded, "{}", book.preprocessor_log());

    let host = Server::start_preview(&book.dir.join("html"), 0, "").expect("a free port");
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    browser.open(&format!("{}one.html", host.url()));
    browser.load_all_figures();
    let mut files = host.served();
    files.retain(|file| file.to_string_lossy().contains("html/bivalent/"));
    assert_eq!([files.is_empty(), site.served().is_empty()], [!is_copied, is_copied]);
    files.iter().chain(&site.served()).map(|file| gzipped_size(file)).sum()
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_copy_costs_its_reader_at_most_a_tenth_more_than_the_whole_site() {
    let all: Vec<_> = catalogue::ENTRIES.iter().map(|entry| entry.id).collect();
    for ids in [&all[..2], &all] {
        let [copied, whole] = [true, false].map(|is_copied| download(ids, is_copied));
        println!("{} diagrams load {copied} bytes from a copy, and {whole} otherwise", ids.len());
        assert!(copied * 10 <= whole * 11, "{ids:?}: {copied} bytes instead of {whole}");
    }
}
