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
use figure::{Entry, Gesture, View, words};

/// The diagram's catalogue entry: its title, tasks, examples, legend and views.
pub static ENTRY: Entry = Entry {
    title: "The FLP triangle, corrected",
    purpose: words(
        "Three assumptions and two requirements: no protocol has all five. Drop one, and see the protocol that does without it.",
    ),
    controls: &["async", "crash", "det"],
    hint: "Drag the knob to an edge, or click a disc.",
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
