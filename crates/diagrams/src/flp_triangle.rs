//! Diagram 1, the FLP triangle. No consensus protocol is safe, live and deterministic in an
//! asynchronous system where one process may crash. The user switches these five assumptions on and
//! off. The diagram states the known result for that combination and runs a protocol that
//! demonstrates it, called the *witness*.
//!
//! - `claim` defines the assumptions, and gives the result and the witness for each combination.
//! - `protocol` combines the witnesses into one state machine, so that the page needs only one copy
//!   of the simulator.
//! - `run` configures the simulation: the network, the crash and the adversary. The adversary is a
//!   list of planned interventions that inspect the messages in flight.
//! - `report` produces verdicts, metrics, task results and timeline marks from the record that
//!   `kit::agreement` keeps of the run.
//! - `draw` draws the triangle and the run, and `legend` lists the symbols.
//! - `target` provides tooltips. `text` and `text_alternative` describe the run as text.
//! - `params` and `presets` declare the parameters and examples. `diagram` implements the `Diagram`
//!   trait.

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
mod text;
mod text_alternative;

use crate::kit::agreement::{DECIDED, VALID};
use figure::{Entry, Gesture, Task, View, told, words};

/// The diagram's catalogue entry: its title, tasks, examples, legend and views.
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
