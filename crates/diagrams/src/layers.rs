//! Diagram 14, from truth to code. It shows a map with three layers: *truths* (theorems, physical
//! limits and definitions), the designs that cope with them, and the protocols that implement those
//! designs. The user changes the assumptions and sees which nodes of the map still apply.
//!
//! Every node links to a run that demonstrates it. Protocols without a diagram of their own, such
//! as PBFT and HotStuff, run here in a second view, the *workbench*. The map's content is in
//! `chapter::layers`.
//!
//! The map:
//!
//! - `route` determines which nodes apply, and the route from a truth to its implementations.
//! - `focus` holds the selected node and the search text. `navigation` handles clicks and tasks.
//! - `draw` draws the map and lists the legend symbols. `target` names its clickable parts.
//!
//! The workbench:
//!
//! - `protocol` combines the protocols into one state machine.
//! - `normalize` corrects incompatible parameters. `setup` builds the simulation, and `schedule`
//!   adds the network, the adversaries and the crashes.
//! - `workbench` draws, checks and measures the run. `pbft_log` adds the checks for PBFT with
//!   several requests, and `attacks` measures many attacks on the longest chain.
//!
//! For both views, `params` and `presets` declare the parameters and examples, `run` holds either
//! kind of run, and `diagram` implements the `Diagram` trait.

mod attacks;
mod diagram;
mod draw;
mod focus;
mod navigation;
mod normalize;
mod params;
mod pbft_log;
mod protocol;
mod route;
mod run;
mod schedule;
mod setup;
mod target;
mod workbench;

use crate::kit::agreement;
use figure::{Clock, Entry, LegendSymbol, View, concat_legends, words};

/// The diagram's catalogue entry: its title, tasks, examples, legend and views.
pub static ENTRY: Entry = Entry {
    title: "From truth to code",
    purpose: words(
        "Some things are true whatever you build, others follow from what you assume. Change that, and see which truths fade and which designs become possible.",
    ),
    hint: "Click a place, a process or a message: see what can be done with it.",
    controls: &["show", "from", "async"],
    clock: Clock::Steps("step"),
    claims: diagram::CLAIMS,
    models: &["pbft", "hotstuff", "bracha", "broadcast", "flood-min", "epaxos", "crdt"],
    views: &[View { id: "map", label: "Map" }],
    legend: &SIGNS,
    ..Entry::of::<diagram::Layers>("layers", 14)
};

static SIGNS: [LegendSymbol; draw::SIGNS.len() + agreement::SIGNS.len()] = {
    let mut all: [LegendSymbol; _] = concat_legends(draw::SIGNS, agreement::SIGNS);
    // Messages are lost here in more ways than by a crash.
    let mut at = 0;
    while !all[at].id.eq_ignore_ascii_case(crate::kit::lanes::LOST) {
        at += 1;
    }
    all[at].name = words("lost, or not sent as its sender crashed");
    all
};
