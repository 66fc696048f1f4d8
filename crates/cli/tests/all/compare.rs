//! `bivalent compare` reports links that differ only in a text parameter, and compares the inputs
//! of observers.

use crate::call::bivalent;

#[test]
fn a_different_text_parameter_is_listed_with_status_1() {
    for (link, key, values) in [
        ("quorums?example=none&pace=manual&system=own", "reads-of", ["A*B;C*D", "A*C;B*D"]),
        ("guarantees?example=none&len=1s", "chain", ["gateway,store", "gateway:rekey,store"]),
        ("latency?example=none&len=2s", "in", ["iad.dub.syd", "iad.dub.tyo"]),
    ] {
        let [first, second] = values.map(|value| format!("{link}&{key}={value}"));
        let output = bivalent(&format!("compare {first} {second}"));
        let is_row = |line: &str| line.split_whitespace().eq([key, values[0], values[1]]);
        assert!(output.status == 1 && output.out.lines().any(is_row), "{}", output.out);
        let same = bivalent(&format!("compare {first} {first}"));
        assert_eq!((same.status, same.out.as_str()), (0, "The two runs are the same.\n"));
    }
}

/// No message reaches A from 1 s to 3 s.
const DEAF: &str = "partitions?example=none&nodes=2&at=1s&for=2s&len=2s";

#[test]
fn the_status_reports_what_the_observers_can_know() {
    for (arguments, status, text) in [
        ("&ev=xB@1.5 --observer A", 0, "A cannot tell the runs apart up to 2 s."),
        ("&ev=xB@1.5 --observer a --until 2.5s", 0, "A cannot tell the runs apart up to 2.5 s."),
        ("&ev=xB@1.5 --observer B --until 1", 0, "both runs have the same events"),
        ("&ev=xB@1.5 --observer A --until 4", 1, "A can tell the runs apart."),
        ("&ev=xB@1.5 --observer A,B", 1, "second run:  its own crash, at 1.5 s"),
        ("&ev=xB@1.5 --observer B --observer A", 1, "A cannot tell"),
        ("&ev=xB@0 --observer A --until 1ms", 2, "A received no message and no request"),
        ("&seed=1 --observer A --until 1ms", 1, "random choice"),
    ] {
        let output = bivalent(&format!("compare {DEAF} {arguments}"));
        assert!(output.out.contains(text), "{arguments}: {}", output.out);
        assert_eq!((output.status, &*output.err), (status, ""), "{arguments}");
    }
}

#[test]
fn an_impossible_comparison_has_status_3_and_prints_no_result() {
    for (link, arguments, text) in [
        (DEAF, "&seed=1 --observer A,C", "Nodes of both runs: A, B\n"),
        (DEAF, "&seed=1&to=1s --observer A", "Settings that differ: to (350ms and 1s)\n"),
        (DEAF, "hol --observer A", "different diagrams"),
        (DEAF, "partitions --until 1", "--observer"),
        (DEAF, "&seed=1 --observer A --until soon", "--until"),
        (DEAF, "&seed=1 --observer A --until 9999", "maximum run length"),
        ("hol", "hol --observer A", "does not record"),
        ("bivalence?example=none", "&seed=1 --observer p1 --until 2s", "counts steps"),
    ] {
        let output = bivalent(&format!("compare {link} {arguments}"));
        assert!(output.err.contains(text), "{arguments}: {}", output.err);
        assert_eq!((output.status, &*output.out), (3, ""), "{arguments}");
    }
}

#[test]
fn an_unreadable_difference_does_not_pass_as_indistinguishable() {
    for (first, second, status) in [
        ("", "&ev=xB@1s", 3),
        ("", "&ev=xB@1.5,ic9-0@1", 3),
        ("", "&sede=1", 3),
        ("", "&loss=much", 3),
        ("&ev=xB@1s", "&ev=xB@1.5", 3),
        // Both links have the mistake, the value is readable, or the runs differ anyway.
        ("&sede=1&ev=oops", "&sede=1&ev=oops,xB@1.5", 0),
        ("&loss=0", "&loss=-1", 0),
        ("", "&ev=xB@1.5）&ref=blog", 0),
        ("", "&sede=1&ev=xA@1", 1),
    ] {
        let arguments = format!("{DEAF}&v=2{first} {DEAF}&v=2{second}");
        let output = bivalent(&format!("compare {arguments} --observer A"));
        assert_eq!(output.status, status, "{arguments}: {}", output.err);
        assert_eq!(output.err.contains("could not be read"), status == 3, "{arguments}");
    }
}

#[test]
fn a_longer_order_may_deliver_the_same_input_later() {
    for (orders, status) in [
        ("AB &order=CA,AB", 0),
        ("CA,AB &order=AB", 0),
        ("AB &order=CA,CB", 1),
        ("AB &order=CA,AC", 1),
        ("AB &order=CA,AB --until 1", 1),
    ] {
        let output = bivalent(&format!(
            "compare bivalence?example=none&player=hand&order={orders} --observer B"
        ));
        assert_eq!(output.status, status, "{orders}: {}", output.out);
    }
}

#[test]
fn a_title_may_contain_a_bar() {
    for (titles, first, warns) in [(r"P(a\|b)|Q", ">P(a|b)<", false), ("P(a|b)|Q", ">P(a<", true)] {
        let pair = format!("--against &ev=xB@1.5 --observer A --titles {titles}");
        let output = bivalent(&format!("render {DEAF} {pair} --no-link -o -"));
        assert!(output.status == 0 && output.out.contains(first), "{}", output.err);
        assert_eq!(output.err.contains("more than two parts"), warns);
    }
}

#[test]
fn the_documented_keys_of_an_iframe_are_no_unreadable_difference() {
    let manual = include_str!("../../../../docs/embedding.md");
    let table = manual.split_once("### Attributes\n\n").expect("a heading").1.lines().skip(2);
    let attributes = table.map_while(|row| row.strip_prefix("| `")?.split('`').next());
    let keys: Vec<_> = attributes.chain(["embed"]).collect();
    assert!(keys.contains(&"theme") && keys.contains(&"language"), "{keys:?}");
    for key in keys {
        // An iframe does not take the first three, and `opening` selects another run.
        let status = if ["src", "steps", "clock", "opening"].contains(&key) { 3 } else { 0 };
        let output = bivalent(&format!("compare {DEAF}&v=2&{key} {DEAF}&ev=xB@1.5 --observer A"));
        assert_eq!(output.status, status, "{key}: {}", output.err);
    }
}
