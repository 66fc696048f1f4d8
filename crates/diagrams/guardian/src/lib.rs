//! Diagram 9, guardians: the mechanism that protects each invariant of a distributed system, and
//! the failure that occurs without it.
//!
//! Two runs of a real protocol differ only in whether one mechanism is enabled. The user controls
//! the main run, and the other is the control run.
//!
//! - This file holds the diagram's entry.
//! - `diagram` builds the protocol for each mechanism and computes the verdicts and metrics.
//! - `params` declares the parameters, including the list of mechanisms.
//! - `chain` describes each mechanism: its threat, invariant, evidence and action.
//! - `episode` finds the start of playback, and `narration` narrates the main run.
//! - `violation` names a violation, and `cause` finds the recorded action behind it.
//! - `pair` holds the control run, and `finding` decides the result of either run.
//! - `seed_search` searches many short runs for a small counterexample.
//! - `measure` defines the sliders' curves.
//! - `nemesis` injects the faults into the runs of the search and of the curves.
//! - `bisection` finds the step that the mechanism would have prevented.
//! - `probe` executes one auxiliary run for the search or the bisection.
//! - `evidence` reads the evidence that each action had from the record of a run.
//! - `overview` draws the panes, with `replicas` for the cluster, `cards` for the chain, `attempt`
//!   for its evidence, and `ghost` for the control run's outcome.
//! - `summary` draws the chain for a book.
//! - `ring` lays out a cluster, `tag` labels its replicas, and `traffic` chooses its messages.
//! - `draw` draws the other views, and `target` lists the objects that a user can point at.

mod attempt;
mod bisection;
mod cards;
mod cause;
mod chain;
mod config;
mod diagram;
mod draw;
mod episode;
mod evidence;
mod finding;
mod ghost;
mod measure;
mod narration;
mod nemesis;
mod overview;
mod pair;
mod params;
mod probe;
mod replicas;
mod retries;
mod ring;
mod seed_search;
mod summary;
mod tag;
mod target;
mod traffic;
mod violation;

pub use evidence::EVIDENCE_REPORTS_MAX;
pub use probe::EVENTS_MAX;

use diagram_kit::base_entry;
use diagram_kit::views;
use figure::{Entry, LegendSymbol, Offer, Retired, View, concat_legends};
use i18n::tr;
use store_kit::cluster::{self, LEGEND};

/// The diagram's entry.
pub static ENTRY: Entry = Entry {
    title: tr!(const "Invariants and what guards them"),
    purpose: tr!(
        const "An invariant is a rule that must always hold. To keep it, a server acts only when \
               it has enough evidence."
    ),
    hint: tr!(const "Choose a mechanism, then click a replica to crash or pause it."),
    touch_hint: Some(tr!(const "Choose a mechanism, then tap a replica to crash or pause it.")),
    examples: include!("examples.in"),
    subjects: &["guard"],
    controls: &["on", "guard", "f", "lat", "loss", "crash"],
    choices: 2,
    models: &["paxos", "register", "levels", "pbft"],
    views: VIEWS,
    panes: overview::PANES,
    retired_panes: overview::RETIRED_PANES,
    labels: summary::LABELS,
    minor_labels: &[
        "threat-text",
        "invariant-text",
        "mechanism-text",
        "evidence-text",
        "action-text",
        "certificate",
        "incomplete",
        "gathered",
    ],
    offers: OFFERS,
    sketcher: Some(diagram_kit::sketch::SKETCHER),
    bare_shows_sketch: false,
    retired: &[Retired::view("chain", "comparison"), Retired::view("history", "cluster")],
    legend: &SYMBOLS,
    ..base_entry!(cluster::entry::<diagram::Guardian>("guardian", 9))
};

views! {
    Comparison => View::new("comparison", tr!(const "Overview")),
    Cluster => cluster::VIEWS[0],
    Messages => cluster::VIEWS[1],
    Logs => View::new("logs", tr!(const "Logs")).about(tr!(
        const "Each row is one replica's log. Compare the rows to see which entries are committed, \
               and where the logs disagree."
    )),
    BothRuns => View::new("twin", tr!(const "Both runs")).about(tr!(
        const "The same scenario runs without the mechanism (top) and with it (bottom). Time runs \
               from left to right."
    )),
}

const OFFERS: &[Offer] = &[
    // PBFT has no clients, so this view would show its all-to-all messages instead.
    Offer::new("twin", tr!(const "The requests with and without the mechanism"))
        .when(|figure| !tests_one_of(figure, &["pbft"])),
    Offer::new("logs", tr!(const "The writes that each replica has stored"))
        .when(|figure| tests_one_of(figure, RAFT_MECHANISMS)),
];

/// The values of `guard` whose store is Raft, and therefore has logs.
const RAFT_MECHANISMS: &[&str] = &[
    "majority",
    "vote",
    "flush",
    "own-term",
    "read-index",
    "dedup",
    "dedup-atomic",
    "membership",
    "up-to-date",
];

fn tests_one_of(figure: &figure::Figure, mechanisms: &[&str]) -> bool {
    figure.param_value("guard").is_some_and(|guard| mechanisms.contains(&guard.as_str()))
}

static SYMBOLS: [LegendSymbol; LEGEND.len() + draw::SYMBOLS.len()] =
    concat_legends(LEGEND, draw::SYMBOLS);
