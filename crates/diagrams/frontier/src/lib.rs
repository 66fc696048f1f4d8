//! Diagram 15, the frontier: over two thousand store designs, each measured by simulation, and the
//! Pareto frontier of those that no other design beats.
//!
//! A design is a store configuration together with the regions of its replicas. Each design is
//! measured in auxiliary runs, which a web page distributes over its workers. The user's design is
//! also the main run.
//!
//! - This file holds the diagram's entry.
//! - `diagram` configures the main run and computes the verdicts and metrics.
//! - `params` declares the parameters, and `store` the store configurations.
//! - `plans` enumerates the designs.
//! - `trials` measures one design, and `load` counts the messages per replica.
//! - `measurement` holds the results of one design, and compares two designs.
//! - `designs` schedules the measurements and computes the frontier.
//! - `finding` decides if the user's design is on the frontier, and `ranking` words that result.
//! - `measure` samples the user's design for the sliders' curves.
//! - `picture` draws the panes, `map` draws one design, and `placement` edits it.
//! - `summary` draws the three zones.
//! - `followed_request` chooses the request that travels on a map, and `reason` answers "Why?".
//! - `draw` draws the chart, and `bounds` defines the regions that theorems rule out.
//! - `scale` chooses the ranges of the axes, and `narration` describes the main run.
//! - `text_alternative` presents the chart as a table.
//! - `target` lists the objects that a user can point at.

mod store;

mod designs;
mod load;
mod measurement;
mod plans;
mod ranking;
mod trials;

mod bounds;
mod diagram;
mod draw;
mod finding;
mod followed_request;
mod map;
mod measure;
mod narration;
mod params;
mod picture;
mod placement;
mod reason;
mod scale;
mod summary;
mod target;
mod text_alternative;

use diagram_kit::base_entry;
use diagram_kit::views;
use figure::{Entry, LegendSymbol, Offer, PasteBox, View, concat_legends};
use i18n::tr;
use store_kit::cluster::{self, LEGEND};
use store_kit::geography;

/// The diagram's entry.
pub static ENTRY: Entry = Entry {
    title: tr!(const "The design frontier of a store"),
    purpose: tr!(
        const "Theorems rule out some designs, and most others are beaten by a better one. \
               The real choices lie on the frontier."
    ),
    hint: tr!(
        const "Drag a replica to another region, or click a dot to make that design yours."
    ),
    touch_hint: Some(tr!(
        const "Tap a region to move a replica there, or tap a dot to make that design yours."
    )),
    examples: include!("examples.in"),
    controls: &["store", "x", "y", "scale", "loss", "crash"],
    samples: Some(PasteBox::RoundTrips),
    views: VIEWS,
    panes: picture::PANES,
    labels: summary::LABELS,
    offers: OFFERS,
    retired: &[figure::Retired::view("history", "lanes")],
    legend: &FULL_LEGEND,
    claims: &[diagram::ON_FRONTIER],
    ..base_entry!(cluster::entry::<diagram::Frontier>("frontier", 15))
};

views! {
    Frontier => View::new("designs", tr!(const "Frontier")).about(tr!(
        const "Each dot is a protocol with a choice of regions. The best designs form the \
               yellow frontier. Real systems are simulated models, not measurements."
    )),
    Map => geography::MAP_VIEW,
    Messages => geography::MESSAGES_VIEW,
    AllDesigns => View::new("products", tr!(const "All designs")).timeless().about(tr!(
        const "Green dots are designs that are not linearizable: their reads can be stale. \
               Only they can cross the yellow frontier."
    )),
}

const OFFERS: &[Offer] = &[
    Offer::new("products", tr!(const "Also the designs that allow stale reads")).when_wide(),
    Offer::new("runs", tr!(const "Read latency at each value of a slider")),
];

const ADDED_SYMBOLS: [LegendSymbol; draw::SYMBOLS.len() + geography::LEGEND.len()] =
    concat_legends(draw::SYMBOLS, geography::LEGEND);
static FULL_LEGEND: [LegendSymbol; LEGEND.len() + ADDED_SYMBOLS.len()] =
    concat_legends(LEGEND, &ADDED_SYMBOLS);
