//! Diagram 13, the cost of evidence: how the lifetime of heartbeats, probes, leases and
//! certificates trades message traffic against the time to detect a crash.
//!
//! The main run shows replicas under a lock with a lease. Auxiliary runs measure each kind of
//! evidence: its message rate while the monitored process is up, and how long it is still trusted
//! after that process crashes.
//!
//! - This file holds the diagram's entry.
//! - `diagram` configures the main run and computes the metrics.
//! - `runs` configures and observes the auxiliary runs.
//! - `log` records the selected run, and `excerpt` chooses the part that the main picture plays.
//! - `strip` draws that part, and `narration` narrates it.
//! - `suspicions` calculates the false suspicions that lost and late renewals cause.
//! - `transit` calculates the time that the messages of a renewal take.
//! - `costs` collects these results and converts them into yearly costs.
//! - `measure` defines the sliders' curves.
//! - `finding` decides and words the result, and `reason` answers "Why?".
//! - `params` declares the parameters.
//! - `trade_off` draws the chart, `summary` the kinds of evidence, `rankings` the comparisons, and
//!   `draw` the panes and the other views.
//! - `target` lists the objects that a user can point at.

mod costs;
mod diagram;
mod draw;
mod excerpt;
mod finding;
mod log;
mod measure;
mod narration;
mod params;
mod rankings;
mod reason;
mod runs;
mod strip;
mod summary;
mod suspicions;
mod target;
mod trade_off;
mod transit;

use diagram_kit::base_entry;
use diagram_kit::views;
use figure::{Entry, LegendSymbol, Offer, Retired, View, concat_legends};
use i18n::tr;
use store_kit::cluster::{self, LEGEND};

/// The diagram's entry.
pub static ENTRY: Entry = Entry {
    title: tr!(const "The cost of leases and heartbeats"),
    purpose: tr!(
        const "A short lease or timeout needs many renewals, and a long one prolongs each outage. \
               Prices decide which is cheapest."
    ),
    hint: tr!(const "Drag the yellow diamond to change the lifetime."),
    examples: include!("examples.in"),
    controls: &["life", "kind", "harm", "lat", "loss", "crashes"],
    choices: 2,
    views: VIEWS,
    panes: draw::PANES,
    labels: summary::LABELS,
    minor_labels: &["long-lived", "short-lived", "prices", "measured", "known-fact"],
    offers: OFFERS,
    retired: &[Retired::view("cluster", "trade-off"), Retired::view("history", "trade-off")],
    legend: &FULL_LEGEND,
    faults: &[figure::FaultSetting::LOSS],
    lengths: &["least"],
    ..base_entry!(cluster::entry::<diagram::EvidenceCost>("evidence-cost", 13))
};

views! {
    TradeOff => View::new("trade-off", tr!(const "Yearly cost")).about(tr!(
        const "The black line adds messages (blue) and downtime (red). The event log belongs to \
               another run, in which clients use a lease."
    )),
    Rate => View::new("cost", tr!(const "Message rate")).timeless().about(tr!(
        const "Each shape is one method of detecting a crash. With every method, a lifetime ten \
               times as long needs a tenth of the messages."
    )),
    Downtime => View::new("dead", tr!(const "Downtime")).timeless().about(tr!(
        const "After a crash, a node is trusted until its last sign of life expires. With every \
               method, this downtime grows with the lifetime."
    )),
    Systems => View::new("systems", tr!(const "Real systems")).with_tab().timeless().about(tr!(
        const "Real systems make the same trade. Leases last for seconds. TLS certificates last \
               for months, because they need not detect crashes."
    )),
    Messages => View::new("lanes", tr!(const "Messages")).about(tr!(
        const "Time runs to the right. After its holder crashes, requests fail until the lease \
               expires and the lock service grants a new one."
    )),
    Methods => View::new("methods", tr!(const "All methods")).timeless().about(tr!(
        const "Each bar is one method of detecting a crash, at the lifetime that makes it cheapest."
    )),
}

const OFFERS: &[Offer] = &[
    Offer::new("methods", tr!(const "The lowest yearly cost of each method")),
    Offer::new("cost", tr!(const "Each method’s messages per second")).when_wide(),
    Offer::new("dead", tr!(const "Each method’s downtime after a crash")).when_wide(),
];

static FULL_LEGEND: [LegendSymbol; LEGEND.len() + draw::SYMBOLS.len()] =
    concat_legends(LEGEND, draw::SYMBOLS);
