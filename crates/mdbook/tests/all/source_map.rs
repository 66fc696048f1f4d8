//! The locations of errors in a chapter with includes.

use mdbook_bivalent::SourceMap;
use std::fs;
use std::path::Path;

#[test]
fn a_line_is_found_in_the_file_that_has_it() {
    let root = Path::new(env!("CARGO_TARGET_TMPDIR")).join("source-map");
    let source = "cap\n{{#include sub/b.md:2:}}\n> {{ #include sub/c.md:1 }}\ncap\n";
    fs::create_dir_all(root.join("sub")).expect("a folder");
    for (file, text) in [
        ("a.md", source),
        ("sub/b.md", "cap\r\ncap\r\n{{#include c.md:x}}\r\n"),
        ("sub/c.md", "cap\n<!-- ANCHOR: x -->\ncap\n<!-- ANCHOR_END: x -->\ncap\n"),
    ] {
        fs::write(root.join(file), text).expect(file);
    }
    let map = SourceMap::read(&root, "a.md".as_ref(), "cap\ncap\ncap\n> cap\ncap\nnew\n");
    let expected = [
        "a.md:1",
        "sub/b.md:2",
        "sub/c.md:3",
        "sub/c.md:1",
        "a.md:4",
        "a.md:6 (after preprocessing)",
    ];
    assert_eq!([1, 2, 3, 4, 5, 6].map(|line| map.location(line)), expected);
    assert_eq!(SourceMap::read(&root, "a.md".as_ref(), source).location(4), "a.md:4");
}
