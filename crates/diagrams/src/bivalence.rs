//! Diagram 2, the undecided run: who picks the next message keeps a protocol from ever deciding.
//!
//! It has no simulator: `game` is a graph from the explorer, searched whole, with the valency of each
//! configuration (`map`). A run is a schedule in it, made by a hand, an adversary or chance (`play`), and
//! also happens on the machines themselves (`protocol`); `schedule` is what the shell drives. `rotating`
//! is the one game with a graph of its own: there a failure detector makes moves. `odds` computes on the
//! graph how likely a run stays undecided, and measures it; sweeps leave that out.

mod params;
mod silent;

mod game;
mod layers;
mod live;
mod map;
mod odds;
mod play;
mod protocol;
mod replay;
mod rotating;
mod schedule;
mod snapshot;

mod report;
mod tasks;
#[cfg(feature = "files")]
mod trace;

mod diagram;
mod draw;
mod legend;
mod menu;
mod presets;
mod target;
mod text_alternative;
mod words;

pub use play::TURNS_MAX;
pub use replay::replay;

use figure::{Clock, Entry, Gesture, Task, View, told, words};

/// The diagram's entry.
pub static ENTRY: Entry = Entry {
    title: "The undecided run",
    purpose: words(
        "Whoever picks the next message can keep a protocol from ever deciding, though nobody crashes and nothing is lost. Watch it done, then do it.",
    ),
    hint: "Click a dashed mark to deliver that message.",
    prompt: words(
        "Why can't the protocol force a configuration from which only one decision is left? (A mark says what some schedule can still reach, not how likely it is: where a decision can be reached and chance picks, the endless run has probability 0. The theorem is about every protocol; here one runs at a time.)",
    ),
    tasks: told(&[
        Task {
            id: "twelve",
            words: "Choose twelve deliveries yourself, and let nobody decide.",
            hints: [
                "A diamond at the end of a dashed line keeps both decisions possible.",
                "Choose you as scheduler, and click a diamond each time.",
            ],
        },
        Task {
            id: "endless",
            words: "Steer the run back to where it was: every process has moved, and all is still open.",
            hints: [
                "Give each process its turn, and keep to the diamonds.",
                "Six deliveries can lead back: p1 from p3, p2 from p1, p3 from p2, and once more so.",
            ],
        },
        Task {
            id: "shortest",
            words: "Bring about a decision in as few deliveries as possible.",
            hints: [
                "Two processes with the same value are a majority of three.",
                "With inputs 1 1 0 deliver p1 from p2, p2 from p1, and p1 from p2 again.",
            ],
        },
        Task {
            id: "wait",
            words: "Find a message that would settle the outcome now, and deliver another one first.",
            hints: [
                "A circle or a square at the end of a dashed line settles the outcome.",
                "Leave that message alone, and deliver another one to the same process.",
            ],
        },
        Task {
            id: "beat",
            words: "Under \"wait for one\", make two processes decide differently.",
            hints: [
                "Who waits for one other decides the smaller of two values.",
                "Take the inputs 0 1 1, let p3 hear p2, and then p1 hear p3.",
            ],
        },
    ]),
    choice: Some("player"),
    presets: presets::PRESETS,
    legend: legend::LEGEND,
    clock: Clock::Steps("delivery"),
    process: game::name,
    models: &["ben-or", "wait-all", "wait-one", "always-zero", "paxos"],
    views: &[
        View { id: "schedule", label: "Schedule" },
        View { id: "processes", label: "Processes" },
        View { id: "why", label: "Why" },
        View { id: "graph", label: "Graph" },
    ],
    claims: &[("decided", "somebody has decided"), ("validity", "validity")],
    gesture: Gesture::Pan,
    causal: &["m", "p", "turn"],
    ..Entry::of::<diagram::Bivalence>("bivalence", 2)
};
