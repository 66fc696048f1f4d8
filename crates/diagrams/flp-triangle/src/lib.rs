//! Diagram 1, the FLP triangle. No consensus protocol is safe, live and deterministic in an
//! asynchronous system where one process may crash. The user switches these five assumptions on and
//! off. The diagram states the known result for that combination and runs a protocol that
//! demonstrates it, called the *witness*.
//!
//! - `claim` defines the assumptions, and gives the result and the witness for each combination.
//! - `corners` has the three assumptions that are the triangle's corners. `edges` computes the
//!   run on each edge.
//! - `protocol` combines the witnesses into one state machine, so that the page needs only one copy
//!   of the simulator.
//! - `voters` configures the four voters, with which the page starts, and their adversary.
//! - `voting` adds timeouts to Ben-Or's protocol.
//! - `sketch` has the values and the remarks of the sketch.
//! - `run` configures the simulation: the network, the crash and the adversary. The adversary is a
//!   list of planned interventions that inspect the messages in flight.
//! - `competition` configures and narrates the runs of Paxos in which two proposers compete.
//! - `manual` configures the runs of Paxos in which a process proposes only on command, and
//!   has their menus. `manual_outcome` puts their results into words.
//! - `crashes` keeps the slider for crashes equal to the number of crashes in the run.
//! - `stabilization` checks the messages against the bound on delays, and describes its states.
//! - `measure` defines the sliders' curves.
//! - `finding` decides the result of the run, and puts it into words.
//! - `report` produces verdicts, metrics, task results and timeline marks from the record that
//!   `diagram_kit::agreement` keeps of the run.
//! - `narration` narrates the run, and `traffic` selects the messages that the reader follows.
//! - `tally` lists the messages that each process has counted.
//! - `draw` draws the triangle and the run, and `legend` lists the symbols.
//! - `target` provides tooltips. `text` and `text_alternative` describe the run as text.
//! - `params` declares the parameters, and `diagram` implements the `Diagram` trait.

mod claim;
mod competition;
mod corners;
mod crashes;
mod edges;
mod finding;
mod manual;
mod manual_outcome;
mod measure;
mod narration;
mod outcome;
mod params;
mod protocol;

mod report;
mod run;
mod sketch;
mod stabilization;
mod traffic;
mod voters;
mod voting;

mod diagram;
mod draw;
mod legend;
mod tally;
mod target;
mod text;
mod text_alternative;

use diagram_kit::agreement::{DECIDED, VALID};
use diagram_kit::base_entry;
use diagram_kit::views;
use figure::{Entry, FaultKind, FaultSetting, View};
use i18n::tr;

/// The diagram's catalogue entry: its title, controls, legend and views.
pub static ENTRY: Entry = Entry {
    title: tr!(const "FLP: the limit of consensus"),
    purpose: tr!(
        const "With unlimited delays and one possible crash, no deterministic protocol can \
               guarantee consensus."
    ),
    examples: include!("examples.in"),
    subjects: &["paxos", "protocol"],
    controls: &["give", "lat", "loss", "crashes"],
    hint: tr!(const "Choose a property to give up, or select an edge of the triangle."),
    legend: &legend::LEGEND,
    views: VIEWS,
    panes: draw::PANES,
    labels: draw::LABELS,
    minor_labels: &[
        "safety-note",
        "liveness-note",
        "asynchrony-note",
        "no-safety-note",
        "no-liveness-note",
        "no-asynchrony-note",
        "impossible-note",
    ],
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
    sketcher: Some(diagram_kit::sketch::SKETCHER),
    faults: &[FaultSetting::LOSS, FaultSetting::new(FaultKind::ScheduledCrashes, "crashes", "0")],
    ..base_entry!(Entry::of::<diagram::Triangle>("flp-triangle", 1))
};

views! {
    Triangle => View::new("triangle", tr!(const "Triangle")),
    Messages => View::new("run", tr!(const "Messages")).with_tab()
        .about(tr!(const "Time runs from left to right, and each arrow is a message.")),
}
