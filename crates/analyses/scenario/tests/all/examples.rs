//! The textbook examples.

use crate::{compiled, met};
use content::scenarios;

/// The examples whose links must not depend on the numbers of messages.
const CONSENSUS: [&str; 4] = ["paxos-adoption", "paxos-duel", "commit-blocked", "raft-split-vote"];

#[test]
fn each_example_meets_its_expectations_at_three_latencies_with_five_seeds() {
    for example in scenarios::all() {
        let link = example.text.lines().nth(1).expect("a link after the title");
        assert!(!link.contains("seed") && example.text.contains("\nexpect "), "{}", example.id);
        let latencies = match link.starts_with("pacelc") {
            true => ["scale=25", "scale=100", "scale=400"],
            false => ["lat=5ms", "lat=20ms", "lat=100ms"],
        };
        for latency in latencies {
            for seed in 1..=5 {
                let text = example.text.replace(link, &format!("{link}&{latency}&seed={seed}"));
                let uses_numbers = met(&text).uses_message_numbers;
                assert!(!uses_numbers || !CONSENSUS.contains(&example.id), "{}", example.id);
            }
        }
    }
}

#[test]
fn each_example_fails_without_its_cause() {
    let changes = [
        ("from A to B", "from B to A"),
        ("from A B to C", "from C to A"),
        ("from A B to C", "from C to A"),
        ("hold messages from A to C", ""),
        ("n=3", "n=3&repair=off"),
        ("&skew=2s", ""),
        ("check=storage", "check=holder"),
        ("\nheal", ""),
        ("own-term", "own-term&on=on"),
        ("n=3", "n=3&without=adoption"),
        ("hold messages from B to A\n", ""),
        ("A crashes\n", "wait 100ms\nheal\n"),
        (
            "hold messages from B to D\nhold messages from C to A\nB times out\nwait 0ms\nC times out\nrelease\n",
            "",
        ),
    ];
    assert_eq!(changes.len(), scenarios::all().count());
    for (example, (cause, replacement)) in scenarios::all().zip(changes) {
        let changed = compiled(&example.text.replace(cause, replacement));
        assert!(changed.unmet().next().is_some(), "{}", example.id);
    }
}

#[test]
fn every_file_is_listed() {
    let files =
        std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../../../content/scenarios"));
    assert_eq!(files.expect("the folder").count(), scenarios::all().count());
}
