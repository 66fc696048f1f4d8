//! Diagram 1, the FLP triangle: five assumptions, and a run that shows what each set of them means.
//!
//! `claim` says what is true of a set of assumptions and names the protocol that is its witness; `run`
//! runs it, with the protocols of `protocol` as one machine, so that the page carries one simulator. The
//! adversary is part of the set-up: interventions decided by what is seen. The run is recorded and told by
//! `agreement`; `report` judges it, `draw` shows the triangle and the run.

mod claim;
mod params;
mod presets;
mod protocol;

mod report;
mod run;

mod diagram;
mod draw;
mod legend;
mod target;
mod text_alternative;
mod words;

use crate::kit::agreement::{DECIDED, VALID};
use figure::{Entry, Gesture, Task, View, told, words};

/// The diagram's entry.
pub static ENTRY: Entry = Entry {
    title: "The FLP triangle, corrected",
    purpose: words(
        "Three assumptions and two requirements: no protocol has all five. Drop one, and see the protocol that does without it.",
    ),
    hint: "Drag the knob to an edge, or click a disc.",
    prompt: words(
        "Which of the five does your own system drop, and would you notice if that stopped being true?",
    ),
    tasks: told(&[
        Task {
            id: "fifty",
            words: "With all five on, see fifty messages delivered and nobody decide.",
            hints: [
                "Each round is twelve messages.",
                "Switch all five on, and play the run for five rounds, to 0.1 s.",
            ],
        },
        Task {
            id: "end",
            words: "With all five on, make the others decide: crash somebody.",
            hints: [
                "The adversary needs a process that might still crash.",
                "Play a little, click a process's letter in the run, crash it, and play on.",
            ],
        },
        Task {
            id: "way-coin",
            words: "Drop determinism alone, and see all decide.",
            hints: [
                "A coin cannot be foreseen.",
                "Click Determinism so that it alone is hollow, and play to the end.",
            ],
        },
        Task {
            id: "way-time",
            words: "Drop asynchrony alone, and see all decide.",
            hints: [
                "With a bound on time, silence tells something.",
                "Drag the knob to the edge between Safety and Liveness, and play to the end.",
            ],
        },
        Task {
            id: "way-all",
            words: "Drop the crash alone, and see all decide.",
            hints: [
                "Who knows that nobody crashes can wait for everybody.",
                "Click One crash so that it alone is hollow, and play to the end.",
            ],
        },
        Task {
            id: "disagree",
            words: "Drop safety alone, and see two decide differently.",
            hints: [
                "Who waits for one other only may hear another one than its neighbour.",
                "Drag the knob to the edge between Liveness and Asynchrony, and play to the end.",
            ],
        },
        Task {
            id: "way-wait",
            words: "Drop liveness alone, and see that nothing wrong is decided.",
            hints: [
                "Paxos before GST is such a protocol.",
                "Drag the knob to the edge between Safety and Asynchrony, and play two rounds.",
            ],
        },
    ]),
    presets: presets::PRESETS,
    legend: &legend::LEGEND,
    views: &[View { id: "triangle", label: "Triangle" }, View { id: "run", label: "Run" }],
    models: &[
        "wait-all",
        "wait-one",
        "always-zero",
        "ben-or",
        "paxos",
        "flood-set",
        "oral-messages",
        "dolev-strong",
    ],
    claims: &[VALID, DECIDED],
    gesture: Gesture::Drag,
    ..Entry::of::<diagram::Triangle>("flp-triangle", 1)
};
