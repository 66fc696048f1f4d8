//! `bivalent compare` reports links that differ only in a text parameter.

use crate::call::bivalent;

#[test]
fn a_different_text_parameter_is_listed_with_status_1() {
    for (link, key, values) in [
        ("quorums?pace=manual&system=own", "reads-of", ["A*B;C*D", "A*C;B*D"]),
        ("guarantees?len=1s", "chain", ["gateway,store", "gateway:rekey,store"]),
        ("latency?len=2s", "in", ["iad.dub.syd", "iad.dub.tyo"]),
    ] {
        let [first, second] = values.map(|value| format!("{link}&{key}={value}"));
        let output = bivalent(&format!("compare {first} {second}"));
        let is_row = |line: &str| line.split_whitespace().eq([key, values[0], values[1]]);
        assert!(output.status == 1 && output.out.lines().any(is_row), "{}", output.out);
        let same = bivalent(&format!("compare {first} {first}"));
        assert_eq!((same.status, same.out.as_str()), (0, "The two runs are the same.\n"));
    }
}
