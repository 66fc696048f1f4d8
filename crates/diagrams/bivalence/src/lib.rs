//! Diagram 2, the undecided run. It shows the argument of the FLP proof: a scheduler that picks the
//! next message can keep a consensus protocol undecided forever, without any crash or message loss.
//! The scheduler does so by staying in *bivalent* configurations, from which both 0 and 1 can still
//! be decided.
//!
//! The page starts with the four voters of the module `voters`, which `parts` combines with the
//! other protocols. For those, the model checker searches the state graph of three processes, and a
//! run is a path through that graph.
//!
//! - `protocol` combines the protocols into one state machine. `fault_model` adds an initial crash
//!   and clocks to it.
//! - `game` defines the deliveries that a scheduler can choose from. `detector_game` does the same
//!   for Chandra and Toueg's protocol, where false suspicions are moves too.
//! - `state_graph` holds the graph and the valency of each configuration. `reachable` lists
//!   the configurations that a run can reach.
//! - `play` builds a run from the choices of the user, an adversary or a random scheduler.
//!   `execution` repeats each delivery on the real state machines. `schedule` adds the playhead.
//! - `probability` computes and measures how likely a run is to stay undecided. Sweeps skip this.
//! - `snapshot` collects the data at the playhead, `draw` draws it, and `legend` lists the symbols.
//! - `motion` times the movements within a delivery, and `tally` has each process's counted votes.
//! - `futures` looks up continuations that the run did not take.
//! - `report` produces verdicts, metrics and timeline marks. `tasks` checks the exercises.
//! - `narration` narrates the run. `finding` decides its result, and puts it into words.
//! - `target` and `menu` provide tooltips and menus. `text`, `text_alternative` and `trace`
//!   describe the run as text.
//! - `sketch` turns the run into a sketch, and `knowledge` records the inputs of an observer.
//!   `order` parses an author's exact order of deliveries.
//! - `painting` holds the reader's claims in a `puzzle`, whose result replaces that of the run.
//! - `rival` has the two puzzles of the FLP proof.
//! - `wall` computes the walls from runs of their own, and `wall_puzzle` makes them puzzles.
//! - `replay` turns a counterexample from the model checker into a link to this diagram.
//! - `params` declares the parameters, `diagram` has the view state, and `parts` implements the
//!   `Diagram` trait.

mod fault_model;
mod order;
mod painting;
mod params;

mod detector_game;
mod execution;
mod futures;
mod game;
mod play;
mod probability;
mod protocol;
mod reachable;
mod replay;
mod schedule;
mod snapshot;
mod state_graph;
mod wall;

mod finding;
mod knowledge;
mod motion;
mod narration;
mod puzzle;
mod report;
mod rival;
mod sketch;
mod tally;
mod tasks;
mod trace;

mod diagram;
mod draw;
mod legend;
mod menu;
mod parts;
mod target;
mod text;
mod text_alternative;
mod voters;
mod wall_puzzle;

pub use play::TURNS_MAX;
pub use replay::replay;

use diagram_kit::base_entry;
use diagram_kit::views;
use figure::{Clock, Entry, FaultKind, FaultSetting, Gesture, Offer, Retired, View};
use i18n::tr;

views! {
    Path => View::new("path", tr!(const "Overview")),
    Proof => View::new("why", tr!(const "Proof steps")).about(tr!(
        const "The proof needs three facts: some start is bivalent, deliveries to different \
               processes commute, and a delay keeps both values possible."
    )),
}

const OFFERS: &[Offer] =
    &[Offer::new("why", tr!(const "The facts on which the proof rests")).when(shows_game)];

/// Returns true if the figure shows a run of three processes, and not a part of the proof.
fn shows_game(figure: &figure::Figure) -> bool {
    figure.param_value("proof").is_none_or(|part| part.is_empty())
        && figure.param_value("protocol").is_none_or(|id| id != "voters")
}

/// The diagram's catalogue entry: its title, controls, legend and views.
pub static ENTRY: Entry = Entry {
    title: tr!(const "Bivalence: the run that never decides"),
    purpose: tr!(
        const "Just by ordering messages, an adversary can keep a deterministic, crash-tolerant \
               consensus protocol undecided forever."
    ),
    hint: tr!(const "Click a message to change when it arrives."),
    touch_hint: Some(tr!(const "Tap a message to change when it arrives.")),
    examples: include!("examples.in"),
    subjects: &["protocol", "proof", "order"],
    controls: &["player", "late", "votes", "timeout", "coin", "clocks", "protocol"],
    // Only one of the first two controls applies to each protocol.
    choices: 2,
    legend: &legend::LEGEND,
    timed_when: Some(("protocol", "voters")),
    panes: voters::PANES,
    replaces_panes: Some("proof"),
    labels: voters::LABELS,
    minor_labels: &["zero-valent-note", "bivalent-note", "one-valent-note", "to-zero", "to-one"],
    clock: Clock::Steps(tr!(const "delivery")),
    process: game::name,
    models: &["ben-or", "wait-all", "wait-one", "always-zero", "paxos"],
    views: VIEWS,
    retired: &[
        Retired::view("processes", "path"),
        Retired::view("graph", "path"),
        Retired::pane("schedule", figure::panes::SUMMARY),
    ],
    offers: OFFERS,
    sketcher: Some(diagram_kit::sketch::SKETCHER),
    claims: &[("decided", tr!(const "a process has decided")), ("validity", tr!(const "validity"))],
    gesture: Gesture::Pan,
    causal: &["m", "p", "turn"],
    faults: &[FaultSetting::new(FaultKind::ScheduledCrashes, "crashed", "none")],
    // In the other games, each choice decides how far the run continues.
    lengths: &["rounds"],
    ..base_entry!(Entry::of::<parts::Protocols>("bivalence", 2))
};
