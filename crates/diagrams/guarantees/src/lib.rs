//! Diagram 6, composed guarantees: which of a store's guarantees still reach the clients through
//! caches, gateways and routers.
//!
//! The user connects services into a graph, which runs as `protocols::store::services`. Each
//! service has a vector of guarantees. The diagram computes an upper bound for the whole graph and
//! the vector that the graph really provides, and checks both against the run.
//!
//! - `diagram` configures the run and computes the verdicts and metrics.
//! - `params` declares the parameters, and `chain` parses and prints the graph.
//! - `edit` changes the graph in response to menus.
//! - [`lattice`] defines guarantee vectors, and `compose` combines them over a graph.
//! - `violations` checks a run against a vector, and `order` explains a missing order.
//! - `result` finds the violated guarantees, and `finding` decides and words the main result.
//! - `stages` arranges the graph as a row, and `layout` places that row in the main picture.
//! - `services`, `replicas` and `traffic` draw the run, and `lanes` draws the guarantees below it.
//! - `summary` draws each service's vector, and their meet. `notation` parses an author's own vectors.
//! - `trips` finds the service that answered a request, and `legs` finds the messages of that trip.
//! - `worst_case` plans the requests that keep an old value for longest.
//! - `narration` describes the trips.
//! - `draw` selects the view and declares the legend. `canvas` reads the services' settings and values.
//! - `holdings` records the values of the stores and caches, and `ages` draws them over time.
//! - `target` lists the objects that a user can point at, and `text` writes their tooltips.
//! - `names` names the services, and `text_alternative` presents the main picture as a table.

pub mod lattice;

mod chain;
mod compose;
mod finding;
mod notation;
mod order;
mod params;
mod result;
mod violations;

mod ages;
mod canvas;
mod diagram;
mod draw;
mod edit;
mod holdings;
mod lanes;
mod layout;
mod legs;
mod names;
mod narration;
mod replicas;
mod services;
mod stages;
mod summary;
mod target;
mod text;
mod text_alternative;
mod traffic;
mod trips;
mod worst_case;

pub use self::params::Params;
pub use chain::PATHS_MAX;
pub use compose::{Composition, Graph};

use diagram_kit::base_entry;
use diagram_kit::views;
use figure::panes::SUMMARY;
use figure::{Entry, LegendSymbol, Offer, Retired, View, concat_legends};
use i18n::tr;
use store_kit::cluster::{self, LEGEND};

/// The diagram's entry.
pub static ENTRY: Entry = Entry {
    title: tr!(const "Guarantees in a chain of services"),
    purpose: tr!(
        const "A chain of services guarantees no more than its weakest service, and often less."
    ),
    hint: tr!(
        const "Click + to add a service, or a service to change or remove it. Click a client to \
               send a request."
    ),
    touch_hint: Some(tr!(
        const "Tap + to add a service, or a service to change or remove it. Tap a client to \
               send a request."
    )),
    charted: Some("cache"),
    examples: include!("examples.in"),
    controls: &["cache", "store", "lat", "loss", "crash"],
    claims: &[diagram::UPPER_BOUND, diagram::COMPOSED, diagram::OWN_WRITES],
    views: VIEWS,
    panes: lanes::PANES,
    labels: summary::LABELS,
    minor_labels: &["idempotence", "authentication", "meet-rule", "measured"],
    offers: OFFERS,
    retired: &[
        Retired::view("chain", "guarantees"),
        Retired::view("cluster", "guarantees"),
        Retired::view("history", "guarantees"),
        Retired::pane("vector", SUMMARY),
    ],
    legend: &FULL_LEGEND,
    ..base_entry!(cluster::entry::<diagram::Guarantees>("guarantees", 6))
};

views! {
    Lanes => View::new("guarantees", tr!(const "Guarantees")),
    Messages => cluster::VIEWS[1],
    Ages => View::new("ages", tr!(const "Ages of values")).about(tr!(
        const "Time runs to the right. A bar is a value in a store, or in a cache of the latest \
               reader. Writes go up, and reads come down."
    )),
}

const OFFERS: &[Offer] = &[
    Offer::new("ages", tr!(const "The time for which each cache keeps a value")),
    Offer::new("runs", tr!(const "Stale reads at each value of a slider")),
];

static FULL_LEGEND: [LegendSymbol; LEGEND.len() + draw::SYMBOLS.len()] =
    concat_legends(LEGEND, draw::SYMBOLS);
