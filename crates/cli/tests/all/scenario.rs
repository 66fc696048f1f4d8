//! `bivalent scenario`, the scenarios of the manual, and the stored texts of each release.

use crate::call::{Output, bivalent, call, root};
use crate::manual::{pages, read, split};
use std::fs;

const TEXT: &str = "# Lag\ncap?nodes=2&r=1&w=1\nZo\u{eb} writes 1 at A\nhold messages from A to B\n\
                    Zo\u{eb} writes 2 at A\nBob reads at B\nexpect Bob reads 1\n";

fn compile(text: impl AsRef<[u8]>) -> Output {
    call(&["scenario", "-"], text.as_ref())
}

#[test]
fn the_link_is_the_only_output_and_replays_the_scenario() {
    let Output { status, out, err } = compile(TEXT);
    assert_eq!((status, out.lines().count()), (0, 1), "{err}");
    let replay = call(&["run", out.trim(), "--verdict", "linearizable"], b"");
    assert_eq!((replay.status, replay.err.as_str()), (1, ""));
    let read = err.lines().find(|row| row.ends_with("Bob reads at B")).expect(&err);
    let columns: Vec<_> = read.split_whitespace().collect();
    assert!(columns[0] == "6" && out.contains(&format!("-0@{}", columns[1])), "{read}\n{out}");
}

#[test]
fn every_false_expectation_is_reported_beside_the_link() {
    let output = compile(format!("{TEXT}expect Bob reads 2\nexpect linearizable: holds"));
    assert_eq!((output.status, output.out), (1, compile(TEXT).out));
    let reported = [7, 8, 9].map(|line| output.err.contains(&format!("standard input:{line}: ")));
    assert_eq!(reported, [false, true, true], "{}", output.err);
}

#[test]
fn invalid_input_gives_status_3_and_no_link() {
    for (output, parts) in [
        (compile(format!("{TEXT}Bob raeds at A")), ["standard input:8: ", "Bob reads at A"]),
        (compile(""), ["standard input:1: ", "link"]),
        (compile(format!("cap\n{}", "wait 1ms\n".repeat(501))), ["standard input:", "500"]),
        (compile(format!("{TEXT}{}", "#".repeat(1 << 16))), ["standard input: ", "64 KiB"]),
        (bivalent("scenario missing.txt"), ["missing.txt: ", "No such file"]),
    ] {
        assert_eq!((output.status, output.out.as_str()), (3, ""), "{}", output.err);
        assert!(parts.iter().all(|part| output.err.contains(part)), "{}", output.err);
    }
}

#[test]
fn a_warning_changes_neither_the_link_nor_the_status() {
    let hidden = TEXT.replace("Bob reads at B", "Bob reads at B\u{200b}");
    let Output { status, out, err } = compile(&hidden);
    assert_eq!((status, out), (0, compile(TEXT).out));
    for err in [err, compile(format!("{hidden}heal")).err] {
        assert!(err.contains("warning: standard input:6: ") && err.contains("U+200B"), "{err}");
    }
}

#[test]
fn the_encoding_and_the_line_ends_make_no_difference() {
    let windows = format!("\u{feff}{}", TEXT.replace('\n', "\r\n"));
    let utf_16 = windows.encode_utf16().flat_map(u16::to_le_bytes).collect();
    let latin_1 = TEXT.chars().map(|char| char as u8).collect();
    let link = compile(TEXT).out;
    for bytes in [windows.into_bytes(), utf_16, latin_1, TEXT.replace('\n', "\r").into_bytes()] {
        let output = compile(bytes);
        assert_eq!((output.status, &output.out), (0, &link), "{}", output.err);
    }
}

#[test]
fn every_scenario_in_the_manual_meets_its_expectations() {
    for page in pages().into_iter().chain(["README.md".to_owned()]) {
        for block in split(&read(&page)).1.iter().filter(|block| block.info == "scenario") {
            let output = compile(block.lines.join("\n"));
            assert_eq!(output.status, 0, "{page}: {:?}: {}", block.lines, output.err);
        }
    }
}

#[test]
fn the_manual_has_every_example_under_its_name() {
    let page = read("docs/scenarios.md");
    for example in lessons::scenarios::all() {
        let (_, section) =
            page.split_once(&format!("\n### {}\n", example.title)).expect(example.id);
        assert_eq!(split(section).1[0].lines.join("\n"), example.text.trim_end());
    }
}

#[test]
fn released_scenarios_still_meet_their_expectations() {
    let releases = fs::read_dir(root().join("tests/compatibility")).expect("the records");
    let folders = releases.flatten().flat_map(|it| fs::read_dir(it.path().join("scenarios")));
    let files: Vec<_> = folders.flatten().flatten().map(|file| file.path()).collect();
    assert!(!files.is_empty());
    for file in files {
        let output = call(&["scenario", file.to_str().expect("a path in UTF-8")], b"");
        assert_eq!(output.status, 0, "{}", output.err);
    }
}
