//! Diagram 12, partitions: how failure detectors react to different kinds of network fault.
//!
//! Links can lose or delay messages, in one direction or both, permanently or intermittently
//! (`sim::FaultWindow`). Every process runs all six detectors side by side
//! (`protocols::detector::monitor`). Those that use heartbeats see the same ones, so they differ
//! only in how long they wait. Raft can run over the same links.
//!
//! - `diagram` connects the diagram to the figure shell, and `params` declares its parameters.
//! - `preset` translates the five kinds of fault into those parameters.
//! - `cluster` combines the detectors and Raft into one state machine, and `run` sets up its run.
//! - `record` stores the detectors' output, and `ground_truth` gives the actual state of the links
//!   and processes. `report` compares the two (`consistency::analysis::quality`).
//! - `measure` defines the sliders' curves, and explains how a slider changes the suspicions.
//! - `heartbeats` logs every heartbeat, and `cause` finds the causes of a suspicion in that log.
//! - `finding` decides the result, `outcome` puts it into words, and `narration` narrates the run.
//! - `beats` chooses the actors and the key messages of the narration.
//! - `topic` has the results of the other topics. `classes` classifies the detector. `stages` logs
//!   the states of a heartbeat or a timeout, and `lifecycle` describes them.
//! - `table` measures every detector under every kind of fault, and `spectrum` repeats the run with each.
//! - `belief` computes the probability that a silent process is up.
//! - `draw`, `legend` and `target` hold the views, the legend symbols and the tooltips.
//! - `sketch` records the run as a sketch, and the inputs of one node.
//! - `text`, `text_alternative`, `summary` and `trace` produce the textual output.

mod beats;
mod belief;
mod cause;
mod classes;
mod clocks;
mod cluster;
mod finding;
mod ground_truth;
mod heartbeats;
mod lifecycle;
mod measure;
mod narration;
mod outcome;
mod params;
mod preset;
mod record;
mod report;
mod run;
mod sketch;
mod spectrum;
mod stages;
mod summary;
mod table;
mod topic;
mod trace;

mod diagram;
mod draw;
mod legend;
mod target;
mod text;
mod text_alternative;

use diagram_kit::base_entry;
use diagram_kit::views;
use figure::{Chart, Curve, Entry, FaultKind, FaultSetting, Offer, PasteBox, View};
use i18n::tr;

/// The diagram's entry.
pub static ENTRY: Entry = Entry {
    title: tr!(const "Partitions and failure detectors"),
    purpose: tr!(
        const "A network can fail in several ways, and each of them can make a live node look as \
               if it had crashed."
    ),
    hint: tr!(const "Choose a kind of fault, or click a link or a node to make it fail."),
    touch_hint: Some(tr!(const "Choose a kind of fault, or tap a link or a node to make it fail.")),
    charted: Some("to"),
    pictured: &["kind"],
    examples: include!("examples.in"),
    subjects: &["topic"],
    controls: &["kind", "det", "to", "p50", "base", "crashes"],
    legend: legend::LEGEND,
    views: VIEWS,
    panes: draw::PANES,
    labels: draw::LABELS,
    minor_labels: &[
        "key",
        "trusted",
        "suspected",
        "both-suspected",
        "detected",
        "healthy-sign",
        "degraded-sign",
        "flapping-sign",
        "one-way-sign",
        "full-sign",
    ],
    retired_labels: &["heading"],
    offers: OFFERS,
    sketcher: Some(diagram_kit::sketch::SKETCHER),
    claims: &[
        report::COMPLETE,
        report::STABLE_LEADER,
        classes::STRONG_ACCURACY,
        classes::WEAK_ACCURACY,
        classes::EVENTUAL,
    ],
    charts: CHARTS,
    summarize_sweep: Some(summary::summarize),
    samples: Some(PasteBox::Latencies),
    faults: &[
        FaultSetting::new(FaultKind::NetworkFault, "kind", "healthy").starting("at"),
        FaultSetting::new(FaultKind::Loss, "base", "0%"),
        FaultSetting::new(FaultKind::RandomCrashes, "crashes", "0"),
        FaultSetting::new(FaultKind::ScheduledCrashes, "crash", "0ms").starting("crash"),
    ],
    ..base_entry!(Entry::of::<diagram::Partitions>("partitions", 12))
};

views! {
    Faults => View::new("faults", tr!(const "Faults")),
    Cluster => View::new("cluster", tr!(const "Cluster")).about(tr!(
        const "Each pair of nodes has one link in each direction. Red links lose every message, \
               and a badge counts the nodes that suspect a node."
    )),
    Suspicions => View::new("matrix", tr!(const "Suspicions")).with_tab().about(tr!(
        const "The top row is the truth. Each other row shows what one node believes about the \
               others, and wrong beliefs are red."
    )),
    Detectors => View::new("detectors", tr!(const "Detectors")).about(tr!(
        const "Six failure detectors watch the same node. Each suspects it when its own measure \
               of the silence reaches its threshold."
    )),
}

const OFFERS: &[Offer] = &[
    Offer::new("cluster", tr!(const "The heartbeats on every link")).when_wide(),
    Offer::new("detectors", tr!(const "Six failure detectors that watch one node")).when_wide(),
    Offer::new("runs", tr!(const "False suspicions at each value of a slider")),
];

/// The sweep chart. A run without a crash has no detection time, and a run without false suspicions
/// has no recurrence time.
static CHARTS: &[Chart] = &[Chart {
    id: "times",
    label: tr!(const "detection and false suspicions"),
    over: ("to", "150ms, 250ms, 350ms, 500ms, 800ms"),
    log: true,
    curves: &[
        Curve {
            metric: "detect",
            name: tr!(const "time to detect a crash"),
            is_closed_form: false,
        },
        Curve {
            metric: "recurrence",
            name: tr!(const "time between false suspicions"),
            is_closed_form: false,
        },
        Curve {
            metric: "duration",
            name: tr!(const "duration of a false suspicion"),
            is_closed_form: false,
        },
    ],
}];
