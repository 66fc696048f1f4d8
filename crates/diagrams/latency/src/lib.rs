//! Diagram 8, latency and consistency: how long reads and writes take at each consistency level
//! when the replicas are in real cloud regions.
//!
//! The main run is a store at the selected level (`protocols::store::levels`, or `lazy` for local
//! writes), on a network built from measured round-trip times (`store_kit::geography`). Auxiliary
//! runs measure every level, and each result appears next to its closed-form prediction.
//!
//! - This file holds the diagram's entry.
//! - `diagram` configures the main run and computes the verdicts and metrics.
//! - `finding` decides the result.
//! - `params` declares the parameters.
//! - `measure` defines the median read, for the result and for the sliders' curves.
//! - `costs` measures every way of reading and writing, and checks its guarantee.
//! - `transactions` sets up the run for transactions over two shards, and `request_order` sorts
//!   its requests.
//! - `journey` finds the messages of a read, `race` pairs reads at two levels, and `narration`
//!   describes them. `reason` answers "Why?" from the journey of the median read.
//! - `track` draws the main picture. The pane in `curve` and the tab in `all_levels` use the rows of
//!   `bars`, whose texts are in `names`. `text_alternative` presents the levels as a table.
//! - `summary` draws the levels on a logarithmic axis.
//! - `real` adds the latencies of real servers to that tab.
//! - `target` lists the objects that a user can point at.

mod all_levels;
mod bars;
mod costs;
mod curve;
mod diagram;
mod finding;
mod guarantee;
mod journey;
mod measure;
mod names;
mod narration;
mod params;
mod race;
mod real;
mod reason;
mod replay;
mod request_order;
mod summary;
mod target;
#[cfg(test)]
mod tests;
mod text_alternative;
mod track;
mod transactions;

use diagram_kit::base_entry;
use diagram_kit::views;
use figure::{Entry, LegendSymbol, Offer, PasteBox, View, concat_legends};
use i18n::tr;
use store_kit::cluster::{self, LEGEND};
use store_kit::geography;

/// The diagram's entry.
pub static ENTRY: Entry = Entry {
    title: tr!(const "Latency: the price of consistency"),
    purpose: tr!(
        const "A weak read is answered nearby. A strong read usually waits for distant \
               replicas, and cannot outrun light."
    ),
    hint: tr!(const "Select a client to send a request. To move a replica, open the map."),
    charted: Some("scale"),
    examples: include!("examples.in"),
    controls: &["level", "net", "scale", "loss", "crash"],
    samples: Some(PasteBox::RoundTrips),
    views: VIEWS,
    panes: curve::PANES,
    labels: summary::LABELS,
    minor_labels: &["no-trip", "rare-trip", "update", "one-trip", "two-trips", "stale", "fresh"],
    retired: &[figure::Retired::view("history", "lanes")],
    offers: &[Offer::new("map", tr!(const "The regions, where you can move a replica"))],
    legend: &SYMBOLS,
    claims: &[("promise", tr!(const "guarantee of the level"))],
    ..base_entry!(cluster::entry::<diagram::Latency>("latency", 8))
};

views! {
    TradeOff => View::new("curve", tr!(const "Trade-off")),
    AllLevels => View::new("costs", tr!(const "All levels")).with_tab().timeless().about(tr!(
        const "Each row lists the reads and writes that wait for the same replicas, measured \
               without faults. Select one to run the store that way."
    )),
    Map => View { tab: false, ..geography::MAP_VIEW },
    Messages => geography::MESSAGES_VIEW,
}

const EXTRA_SYMBOLS: [LegendSymbol; bars::SYMBOLS.len() + geography::LEGEND.len()] =
    concat_legends(bars::SYMBOLS, geography::LEGEND);
static SYMBOLS: [LegendSymbol; LEGEND.len() + EXTRA_SYMBOLS.len()] =
    concat_legends(LEGEND, &EXTRA_SYMBOLS);
