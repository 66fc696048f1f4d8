//! The commands reject invalid arguments, and print untrusted text safely.

use crate::call::{bivalent, call};
use expect_test::expect_file;

/// Invalid command lines. Their expected error messages are in bad_input.txt.
const INVALID_CALLS: [&str; 42] = [
    "",
    "rnu cap",
    "run",
    "run cpa?n=5",
    "run paxos",
    "run n=5",
    "run cap cap",
    "run cap --until",
    "run cap --until -5s",
    "run cap --until soon",
    "run cap --utnil 20s",
    "run cap --until 2000min",
    "run cap --json --trace",
    "run cap --history xml",
    "run cap --trace=xml",
    "run cap --verdict linearisable",
    "run cap --colour",
    "render cap --at 99s",
    "render cap --size 10x10",
    "render cap --size 99999999999x1",
    "render cap --theme sepia",
    "render cap --view clutser",
    "render cap -o x.jpg",
    "render cap --scale 2",
    "render cap --scale 0 -o x.png",
    "render cap --scale NaN -o x.png",
    "render cap --scale 9 --size 8192x200 -o x.png",
    "render cap -o no/such/folder/x.svg",
    "judge",
    "judge tests/histories/register-stale.edn --model queue",
    "judge tests/histories/register-stale.edn --model mutex",
    "judge tests/histories/register-stale.edn --model register --init {",
    "judge tests/histories/register-stale.edn --model register --budget -1s",
    "judge tests/histories/register-stale.edn --model register --format xml",
    "judge tests/histories/register-stale.edn --model register --format json",
    "judge no-such-file --model register",
    "judge tests --model register",
    "run bivalence?example=none --until 20s",
    "render cap -o x.png --size 8192x8192 --scale 2",
    "site no-such-folder",
    "site dist --base example.org",
    "site",
];

#[test]
fn invalid_arguments_give_status_3_and_a_message() {
    let transcript = |line: &str| {
        let output = bivalent(line);
        assert_eq!((output.status, output.out.as_str()), (3, ""), "{line}");
        format!("$ {line}\n{}", output.err)
    };
    let all = INVALID_CALLS.map(transcript).concat();
    expect_file!["bad_input.txt"].assert_eq(&all);
}

/// Links and histories are untrusted, so they must not set a terminal's title or clear its screen.
#[test]
fn control_characters_are_not_printed() {
    let run = bivalent("run cap?%1b]0;owned%07x=1&len=1s");
    let history = "{:process 0 :type :invoke :f :write :key \"\u{1b}[2J\" :value 1}";
    let checked = call(&["judge", "-", "--model", "register"], history.as_bytes());
    for text in [run.out, run.err, checked.out] {
        assert!(!text.contains(['\u{1b}', '\u{7}']), "{text:?}");
    }
}
