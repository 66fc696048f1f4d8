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
//! - `control_run` holds the control run.
//! - `seed_search` searches many short runs for a small counterexample, and `nemesis` injects the
//!   faults into those runs.
//! - `bisection` finds the step that the mechanism would have prevented.
//! - `probe` executes one auxiliary run for the search or the bisection.
//! - `comparison` draws the main picture.
//! - `draw` draws the other views, and `target` lists the objects that a user can point at.

mod bisection;
mod chain;
mod comparison;
mod control_run;
mod diagram;
mod draw;
mod measure;
mod nemesis;
mod params;
mod probe;
mod seed_search;
mod target;

pub use probe::EVENTS_MAX;

use crate::kit::cluster::{self, LEGEND};
use figure::{Entry, LegendSymbol, View, concat_legends, words};

/// The diagram's entry.
pub static ENTRY: Entry = Entry {
    title: "Invariants and what guards them",
    purpose: words(
        "Each invariant relies on a mechanism. Switch the mechanism off, and the same faults can violate the invariant.",
    ),
    hint: "Choose a mechanism, then click a replica in the outlined cluster to crash or pause it. Faults apply to both runs.",
    controls: &["guard", "on", "f", "lat", "loss", "crash"],
    subject: Some("guard"),
    models: &["paxos", "register", "levels", "pbft"],
    views: VIEWS,
    legend: &SIGNS,
    ..cluster::entry::<diagram::Guardian>("guardian", 9)
};

const VIEWS: &[View] = &[
    View::new("comparison", "Comparison"),
    View::new("chain", "Chain"),
    View::new("cluster", "Cluster"),
    View::new("lanes", "Messages"),
    View::new("history", "Client history"),
    View::new("twin", "Other run"),
];

static SIGNS: [LegendSymbol; LEGEND.len() + draw::SIGNS.len()] =
    concat_legends(LEGEND, draw::SIGNS);
