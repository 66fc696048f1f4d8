//! Diagram 5, evidence: the leases and votes that allow a server to act, and what goes wrong when
//! it acts after they expire.
//!
//! Replicas serve clients either under a lock with leases (`protocols::store::lock`) or under a
//! leader elected by a majority (`protocols::store::levels`). A timeline shows the leases of the latest
//! holders, the periods in which they relied on them, and their actions.
//! `consistency::analysis::evidence` checks those actions against real time.
//!
//! - This file holds the diagram's entry.
//! - `cause` declares the recorded causes of late and rejected actions.
//! - `diagram` configures the run and computes the verdicts and metrics.
//! - `failure` puts a failed request into words.
//! - `finding` decides what the run has shown, and `outcome` puts that into words.
//! - `lifetime` finds the state of a lease at any time.
//! - `narration` narrates the leases, and `beats` finds the messages that its cues show.
//! - `late_append` finds a replaced leader's write, and `violations` marks late actions in a sketch.
//! - `params` declares the parameters.
//! - `pause` adds the scheduled pause to the run.
//! - `draw` draws the main picture and the messages.
//! - `text` describes leases and actions in sentences.
//! - `values` finds the value of each action, and its colour in the caption.
//! - `target` lists the objects that a user can point at.

mod beats;
mod cause;
mod delay;
mod diagram;
mod draw;
mod failure;
mod finding;
mod hindrance;
mod holders;
mod late_append;
mod lifetime;
mod measure;
mod narration;
mod outcome;
mod params;
mod pause;
mod target;
mod text;
mod values;
mod violations;

use diagram_kit::base_entry;
use diagram_kit::views;
use figure::panes::SUMMARY;
use figure::{
    Chart, Curve, Entry, FaultKind, FaultSetting, LegendSymbol, Offer, Retired, View,
    concat_legends,
};
use i18n::tr;
use store_kit::cluster::{self, LEGEND};

/// The diagram's entry.
pub static ENTRY: Entry = Entry {
    title: tr!(const "Leases and fencing tokens"),
    purpose: tr!(
        const "A lease can expire while its holder is paused. The storage needs a fencing token to \
               reject the holder's late write."
    ),
    hint: tr!(const "Click a replica to pause or crash it."),
    touch_hint: Some(tr!(const "Tap a replica to pause or crash it.")),
    charted: Some("pause"),
    examples: include!("examples.in"),
    controls: &["check", "lease", "pause", "lat", "loss", "crash"],
    charts: CHARTS,
    claims: &[diagram::IN_TIME],
    views: VIEWS,
    panes: draw::PANES,
    labels: draw::LABELS,
    minor_labels: &[
        "granted-note",
        "received-note",
        "expiring-note",
        "active-note",
        "expired-note",
        "revoked-note",
    ],
    offers: OFFERS,
    sketcher: Some(diagram_kit::sketch::SKETCHER),
    bare_shows_sketch: false,
    retired: &[
        Retired::view("evidence", "lifecycle"),
        Retired::view("life", "lifecycle"),
        Retired::view("cluster", "lifecycle"),
        Retired::view("history", "lifecycle"),
        Retired::pane("states", SUMMARY),
    ],
    legend: &FULL_LEGEND,
    faults: &[
        FaultSetting::PARTITION,
        FaultSetting::LOSS,
        FaultSetting::CRASHES,
        FaultSetting::new(FaultKind::Pause(machine::NodeId(0)), "pause", "0ms"),
        FaultSetting::new(FaultKind::ClockError, "drift", "0%"),
    ],
    ..base_entry!(cluster::entry::<diagram::Evidence>("evidence", 5))
};

const CHARTS: &[Chart] = &[Chart {
    id: "price",
    label: tr!(const "Time without a lock holder, by lease duration"),
    over: ("lease", "500ms, 1s, 2s, 4s"),
    log: true,
    curves: &[Curve {
        metric: "nobody",
        name: tr!(const "longest time without a holder"),
        is_closed_form: false,
    }],
}];

views! {
    Timeline => View::new("lifecycle", tr!(const "Timeline")),
    Messages => cluster::VIEWS[1],
}

const OFFERS: &[Offer] = &[Offer::SEQUENCE];

static FULL_LEGEND: [LegendSymbol; LEGEND.len() + draw::LEGEND.len()] =
    concat_legends(LEGEND, draw::LEGEND);
