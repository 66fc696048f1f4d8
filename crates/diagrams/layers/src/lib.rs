//! Diagram 14: limits, patterns and implementations. A map has three layers: limits (theorems,
//! physics and definitions), the design patterns that cope with them, and the protocols that
//! implement those patterns. The user changes the assumptions and sees which nodes still apply.
//!
//! Every node links to a run that demonstrates it. Protocols without a diagram of their own, such
//! as PBFT and HotStuff, run here on the *workbench*, which replaces the main picture.
//!
//! This crate only dispatches to three programs, which are crates in its folder:
//!
//! - `layers-map` is the map.
//! - `layers-workbench` is the workbench.
//! - `layers-scripted` runs transactions and Merkle proofs, which decide no value and need no
//!   workbench.
//!
//! `layers-shared` declares the parameters of all three. Here, `run` holds any kind of run, and
//! `diagram` implements the `Diagram` trait.

mod diagram;
mod run;

pub use layers_map::map;

use diagram_kit::agreement;
use diagram_kit::base_entry;
use diagram_kit::views;
use figure::{Clock, Entry, FaultKind, FaultSetting, LegendSymbol, View, concat_legends};
use i18n::tr;
use layers_map::SYMBOLS;

views! {
    Overview => View::new("path", tr!(const "Overview")),
    FullMap => View::new("map", tr!(const "Full map")).with_tab().about(tr!(
        const "The assumptions switch the dashed limits off. Select any limit to see the design \
               patterns that cope with it, and protocols that use them."
    )).timeless(),
}

/// The diagram's catalogue entry: its title, controls, legend and views.
pub static ENTRY: Entry = Entry {
    title: tr!(const "Limits, patterns and implementations"),
    purpose: tr!(
        const "Your assumptions decide which limits apply. Each limit leaves a few design \
               patterns, which real protocols implement."
    ),
    hint: tr!(const "Change an assumption, or select a box, a process or a message."),
    examples: include!("examples.in"),
    subjects: &["show"],
    controls: &[
        "from",
        "views",
        "bound",
        "order",
        "attack",
        "rounds",
        "type",
        "join",
        "pay",
        "meet",
        "quorum",
        "isolation",
        "anomaly",
        "tamper",
        "async",
        "loss",
        "crash",
        "lie",
        "det",
        "requests",
        "deep",
        "bad",
        "early",
        "veto",
        "participants",
        "lat",
        "generals",
        "loyal",
        "short",
        "voters",
        "zeros",
        "root",
        "leaves",
        "n",
        "f",
        "drop",
        "down",
    ],
    choices: 15,
    clock: Clock::Steps(tr!(const "step")),
    timed_when: Some(layers_shared::params::MANUAL_START),
    claims: diagram::CLAIMS,
    models: &["pbft", "hotstuff", "bracha", "broadcast", "flood-min", "epaxos", "crdt"],
    views: VIEWS,
    panes: layers_map::PANES,
    retired_panes: layers_map::RETIRED_PANES,
    labels: layers_map::LABELS,
    minor_labels: &["limit-examples", "pattern-examples", "protocol-examples"],
    legend: &FULL_LEGEND,
    sketcher: Some(diagram_kit::sketch::SKETCHER),
    faults: &[
        FaultSetting::new(FaultKind::Loss, "drop", "0%"),
        FaultSetting::new(FaultKind::ScheduledCrashes, "down", "0"),
        FaultSetting::new(FaultKind::ScheduledCrashes, "dead", "none"),
        FaultSetting::new(FaultKind::ScheduledCrashes, "bad", "0"),
        FaultSetting::new(FaultKind::ClockError, "skew", "0%"),
    ],
    ..base_entry!(Entry::of::<diagram::Layers>("layers", 14))
};

static FULL_LEGEND: [LegendSymbol; SYMBOLS.len() + agreement::LEGEND.len()] = {
    let mut legend: [LegendSymbol; _] = concat_legends(SYMBOLS, agreement::LEGEND);
    // Renames the symbol of a lost message, because a crash is not the only cause of loss here.
    // Neither iterators nor `==` on strings are available in a constant expression.
    let mut index = 0;
    while !legend[index].id.eq_ignore_ascii_case(diagram_kit::lanes::LOST) {
        index += 1;
    }
    legend[index].name = tr!(const "message lost, or not sent because its sender crashed");
    legend
};
