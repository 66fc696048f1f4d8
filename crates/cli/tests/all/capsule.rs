//! `bivalent capsule`, with capsules that name an invariant and its evidence.

use crate::call::{Output, call, root};
use serde_json::{Value, json};

const CERTIFIED: &str = include_str!("quorum-capsule.json");

/// Checks the certified capsule with one field replaced.
fn changed(object: &str, field: &str, value: Value) -> Output {
    let mut capsule: Value = serde_json::from_str(CERTIFIED).expect("JSON");
    capsule[object][field] = value;
    call(&["capsule", "-"], capsule.to_string().as_bytes())
}

#[test]
fn expiry_is_checked_only_against_a_given_time() {
    let status = |at: &[&str]| call(&[&["capsule", "-"], at].concat(), CERTIFIED.as_bytes()).status;
    assert_eq!(status(&[]), 0);
    assert_eq!(status(&["--at", "2025-10-01T13:59:59+02:00"]), 0);
    assert_eq!(status(&["--at", "2025-10-01T12:00:00Z"]), 1);
    assert_eq!(status(&["--at", "2025-10-01"]), 3);
}

#[test]
fn evidence_must_agree_with_the_other_fields() {
    for (object, field, value, expected) in [
        (
            "evidence",
            "signatures",
            json!(["a", "b", "c", "d", "a"]),
            "signatures: 4, for a quorum of 5",
        ),
        ("evidence", "members", json!(4), "counts 5 of 4 members"),
        ("evidence", "members", json!(10), "the quorum has 5 of 10 members"),
        ("evidence", "members", json!(9), "✓"),
        ("evidence", "expiration", json!("2025-02-30T12:00:00Z"), "in /evidence/expiration"),
        ("boundary", "epoch", json!(43), "from epoch 42, but the boundary is in epoch 43"),
        ("boundary", "epoch", json!(42.0), "✓"),
        ("fallback", "mode", json!("Off"), "expected one of Target"),
        ("trace", "span", json!("7"), "\"span\" is not allowed, in /trace"),
    ] {
        let Output { status, out, .. } = changed(object, field, value);
        assert!(out.contains(expected), "{out}");
        assert_eq!(status, i32::from(expected != "✓"), "{out}");
    }
}

#[test]
fn the_chapters_capsule_is_accepted() {
    let path = root().join("content/chapter/08-composition.md");
    let text = std::fs::read_to_string(path).expect("the chapter");
    let (_, from_capsule) = text.split_once("```json").expect("a capsule");
    let (capsule, _) = from_capsule.split_once("```").expect("its end");
    let Output { status, out, .. } = call(&["capsule", "-"], capsule.as_bytes());
    assert_eq!((status, out.as_str()), (0, "✓ capsule 1\n"));
}

#[test]
fn a_missing_property_is_the_only_error_in_every_kind_of_capsule() {
    let claim = json!({"invariant": "Order", "mode": "Target", "evidence": {"type": "Lease"}});
    let replica =
        json!({"replica": "A", "mode": "target", "since": 1, "heard": ["A"], "members": 1});
    let service = json!({"service": "S", "mode": "open", "since": 1, "calls": claim});
    for capsule in [claim, replica, service] {
        let properties = capsule.as_object().expect("an object");
        for name in properties.keys() {
            let mut rest = properties.clone();
            rest.remove(name);
            let Output { status, out, .. } =
                call(&["capsule", "-"], json!(rest).to_string().as_bytes());
            assert_eq!(
                (status, out),
                (1, format!("✗ capsule 1: {name:?} is a required property\n"))
            );
        }
    }
}
