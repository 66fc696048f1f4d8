//! `bivalent compare` reports links that differ only in a text parameter.

use crate::call::bivalent;

#[test]
fn a_different_text_parameter_is_listed_with_status_1() {
    for (link, key, values) in [
        ("quorums?pace=manual&system=own", "reads-of", ["A*B;C*D", "A*C;B*D"]),
        ("guarantees?len=1s", "chain", ["gateway,store", "gateway:rekey,store"]),
        ("latency?len=2s", "in", ["iad.dub.syd", "iad.dub.tyo"]),
    ] {
        let [one, other] = values.map(|value| format!("{link}&{key}={value}"));
        let called = bivalent(&format!("compare {one} {other}"));
        let is_row = |line: &str| line.split_whitespace().eq([key, values[0], values[1]]);
        assert!(called.status == 1 && called.out.lines().any(is_row), "{}", called.out);
        let same = bivalent(&format!("compare {one} {one}"));
        assert_eq!((same.status, same.out.as_str()), (0, "The two runs are the same.\n"));
    }
}
