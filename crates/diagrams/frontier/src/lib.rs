//! Diagram 15, the frontier: store designs, each measured by simulation, and the Pareto frontier of
//! those that no other design beats. The user's design is the main run.
//!
//! The start compares the 25 quorum sizes of one store, and `quorums` has all of its code. Any other
//! store selects the *search*, which compares over two thousand designs. There, a design is a store
//! configuration together with the regions of its replicas. Each is measured in auxiliary runs, which
//! a web page distributes over its workers.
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
//! - `picture` draws the panes, and `placement` edits a design on the map.
//! - `summary` draws the three zones, and `labels` has their texts.
//! - `reason` answers "Why?".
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
mod labels;
mod measure;
mod narration;
mod params;
mod picture;
mod placement;
mod quorums;
mod reason;
mod scale;
mod summary;
mod target;
mod text_alternative;

use diagram_kit::base_entry;
use diagram_kit::views;
use figure::{Entry, Figure, LegendSymbol, Offer, PasteBox, View, concat_legends};
use i18n::tr;
use store_kit::cluster::{self, LEGEND};
use store_kit::geography;

/// The diagram's entry.
pub static ENTRY: Entry = Entry {
    title: tr!(const "The design frontier of a store"),
    purpose: tr!(
        const "Some designs are impossible, and most are slower than necessary. The real choices \
               lie on the frontier."
    ),
    hint: tr!(const "Click a dot in the chart to make that design yours."),
    touch_hint: Some(tr!(const "Tap a dot in the chart to make that design yours.")),
    examples: include!("examples.in"),
    controls: &["w", "r", "store", "x", "y", "scale", "loss", "crash"],
    choices: 2,
    short_sliders: params::SEARCH_SLIDERS,
    samples: Some(PasteBox::RoundTrips),
    views: VIEWS,
    panes: picture::PANES,
    retired_panes: picture::RETIRED_PANES,
    labels: labels::LABELS,
    retired_labels: &["systems", "cap-system", "pacelc-system", "quorum-system"],
    minor_labels: &["gap"],
    offers: OFFERS,
    retired: &[figure::Retired::view("history", "lanes")],
    legend: &FULL_LEGEND,
    claims: &[diagram::ON_FRONTIER],
    ..base_entry!(cluster::entry::<diagram::Frontier>("frontier", 15))
};

views! {
    Frontier => View::new("designs", tr!(const "Frontier")).about(tr!(
        const "Each dot is one simulated design, and the best designs form the yellow frontier. \
               No number is a measurement of a real system."
    )),
    Map => View { tab: false, ..geography::MAP_VIEW },
    Messages => geography::MESSAGES_VIEW,
    AllDesigns => View::new("products", tr!(const "All designs")).timeless().about(tr!(
        const "Green dots are designs that are not linearizable: their reads can be stale. \
               Only they can cross the yellow frontier."
    )),
}

const OFFERS: &[Offer] = &[
    Offer::new("map", tr!(const "The regions, where you can move a replica")).when(is_search),
    Offer::new("products", tr!(const "Also the designs that allow stale reads"))
        .when_wide()
        .when(is_search),
    Offer::new("runs", tr!(const "Read latency at each value of a slider")),
];

fn is_search(figure: &Figure) -> bool {
    let (id, value) = params::QUORUMS;
    figure.param_value(id).is_some_and(|store| store != value)
}

const OWN_SYMBOLS: [LegendSymbol; draw::SYMBOLS.len() + quorums::SYMBOLS.len()] =
    concat_legends(draw::SYMBOLS, quorums::SYMBOLS);
const ADDED_SYMBOLS: [LegendSymbol; OWN_SYMBOLS.len() + geography::LEGEND.len()] =
    concat_legends(&OWN_SYMBOLS, geography::LEGEND);
static FULL_LEGEND: [LegendSymbol; LEGEND.len() + ADDED_SYMBOLS.len()] =
    concat_legends(LEGEND, &ADDED_SYMBOLS);
