//! The example scenarios in `content/scenarios/`.

/// Pairs each id with the text of its file.
macro_rules! files {
    ($($id:literal),*) => {
        &[$(($id, include_str!(concat!("../../../../content/scenarios/", $id, ".txt")))),*]
    };
}

const FILES: &[(&str, &str)] = files![
    "read-your-writes",
    "monotonic-reads",
    "football-fans",
    "strict-quorum",
    "read-repair",
    "clock-skew",
    "fencing",
    "deposed-leader",
    "figure-8",
    "paxos-adoption",
    "paxos-duel",
    "commit-blocked",
    "raft-split-vote"
];

/// A textbook's figure as a scenario.
#[derive(Clone, Copy, Debug, serde::Serialize)]
pub struct ExampleScenario {
    /// The name of the file, without its extension.
    pub id: &'static str,
    /// The English title, from the comment in the first line.
    pub title: &'static str,
    /// The whole text.
    pub text: &'static str,
}

/// Returns the examples, in the order of the manual.
pub fn all() -> impl Iterator<Item = ExampleScenario> {
    FILES.iter().map(|&(id, text)| {
        let title = text.lines().next().unwrap_or(id).trim_start_matches("# ");
        ExampleScenario { id, title, text }
    })
}
