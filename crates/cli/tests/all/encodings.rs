//! Every command decodes its files in the same way, and quotes users' text safely.

use crate::call::{call, folder, root};
use std::fs;

/// Returns `text` as Windows programs save it: with a byte order mark, and in UTF-16 with and
/// without one.
fn windows_encodings(text: &str) -> [Vec<u8>; 3] {
    let plain = text.replace('\n', "\r\n");
    let marked = format!("\u{feff}{plain}");
    let utf_16 = |text: &str| text.encode_utf16().flat_map(u16::to_le_bytes).collect();
    [utf_16(&plain), utf_16(&marked), marked.into_bytes()]
}

fn shard(version: &str, index: u8) -> String {
    let path = root().join(format!("tests/compatibility/sweeps/part-{version}-{index}.json"));
    fs::read_to_string(path).expect("a shard")
}

#[test]
fn capsules_are_read_in_any_encoding() {
    let capsule = "{\"replica\":\"Köln\",\"mode\":\"target\",\"since\":2,\n\"heard\":[\"Köln\"],\"members\":1}";
    for file in windows_encodings(capsule) {
        let output = call(&["capsule", "-"], &file);
        assert_eq!((output.status, &*output.out, &*output.err), (0, "✓ capsule 1\n", ""));
    }
    let code_page: Vec<u8> = capsule.chars().map(|character| character as u8).collect();
    let output = call(&["capsule", "-"], &code_page);
    assert!(output.status == 0 && output.err.starts_with("note: "), "{}", output.err);
}

#[test]
fn shards_are_read_in_any_encoding() {
    let dir = folder("shard-encodings");
    let [first, second] = ["0.json", "1.json"].map(|name| dir.join(name).display().to_string());
    fs::write(&first, shard("1d4fb72", 0)).expect("a file");
    fs::write(&second, shard("1d4fb72", 1)).expect("a file");
    let expected = call(&["merge", &first, &second], b"").out;
    for file in windows_encodings(&shard("1d4fb72", 1)) {
        fs::write(&second, file).expect("a file");
        let output = call(&["merge", &first, &second], b"");
        assert_eq!((output.status, &output.out), (0, &expected), "{}", output.err);
    }
}

#[test]
fn a_log_may_have_a_line_in_a_code_page() {
    let log = b"INFO  jepsen.util - 0\t:invoke\t:read\tnil\n\
                WARN  Verbindung zur\xfcckgesetzt\n\
                INFO  jepsen.util - 0\t:ok\t:read\tnil\n";
    let output = call(&["judge", "-"], log);
    assert!(output.status == 0 && output.err.contains("note: "), "{}", output.err);
}

#[test]
fn an_error_is_one_short_line() {
    let file = folder("forged-shard").join("part.json").display().to_string();
    let long = "x".repeat(10_000);
    let original = shard("5b3ff4b", 0);
    let forged = [
        original.replacen("0.1.0", &format!("9\\n✓ {long}"), 1),
        original.replace("\"cap?", "\"cap\\n✓ ?"),
        original.replace("\"cap?", &format!("\"cap?{long}")),
    ];
    let merges = forged.map(|text| {
        fs::write(&file, text).expect("a file");
        call(&["merge", &file], b"")
    });
    let quorums = [format!("a {long}"), format!("a:{long}")]
        .map(|expression| call(&["quorum", &expression], b""));
    for output in merges.iter().chain(&quorums) {
        let is_short = output.err.lines().count() == 1 && output.err.len() < 500;
        assert!(output.status == 3 && is_short, "{}", output.err);
    }
}
