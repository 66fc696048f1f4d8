//! Diagram 7, modes of operation: when each replica notices a partition, which mode it enters, and
//! what each mode guarantees to clients.
//!
//! The replicas run Raft or a leaderless store, and each picks its mode from the heartbeats that it
//! has recently received (`protocols::store::modes`). A lane per replica compares its mode with its
//! actual connectivity. A table compares each mode's guarantee with the responses that clients got.
//!
//! - This file holds the diagram's entry.
//! - `diagram` configures the run and computes the verdicts and metrics.
//! - `effect` finds how a late detection has affected requests.
//! - `fault` finds the recorded faults behind a period: blocked links, crashes and pauses.
//! - `headline` states the main result.
//! - `measure` defines the sliders' curves, and explains false alarms and unnoticed partitions.
//! - `narration` narrates the changes of mode.
//! - `params` declares the parameters.
//! - `periods` divides the run into periods per mode and counts the responses in each mode.
//! - `reason` answers "Why?".
//! - `draw` draws the run, the state machine, the timelines, the promises and the dashboard.
//! - `target` lists the objects that a user can point at.
//! - `overload` is a second system: one server whose clients can overload it with retries.
//! - `systems` passes each call to the chosen system.

mod diagram;
mod draw;
mod effect;
mod fault;
mod finding;
mod headline;
mod leaders;
mod measure;
mod narration;
mod outcome;
mod overload;
mod params;
mod periods;
mod reason;
mod systems;
mod target;

use diagram_kit::base_entry;
use diagram_kit::views;
use figure::Figure;
use figure::curves::sampling;
use figure::{
    Chart, Curve, Entry, FaultKind, FaultSetting, LegendSymbol, Offer, View, concat_legends,
};
use i18n::tr;
use store_kit::cluster::{self, LEGEND};

/// The diagram's entry.
pub static ENTRY: Entry = Entry {
    title: tr!(const "Operating modes during a partition"),
    purpose: tr!(
        const "Each mode makes its own promise. A replica picks its mode from heartbeats, so it \
               can be late or mistaken."
    ),
    hint: tr!(
        const "Click a node in the picture to make it fail, then watch how long the system takes \
               to react."
    ),
    touch_hint: Some(tr!(
        const "Tap a node in the picture to make it fail, then watch how long the system takes \
               to react."
    )),
    charted: Some("wait"),
    examples: include!("examples.in"),
    subjects: &["system"],
    controls: &[
        "mode",
        "load",
        "system",
        "wait",
        "queue",
        "retry-budget",
        "client-breaker",
        "backoff",
        "lat",
        "loss",
        "crash",
    ],
    // Only one of the first two controls applies to each system.
    choices: 2,
    charts: CHARTS,
    claims: &[diagram::PROMISES_KEPT, overload::report::SERVING],
    views: VIEWS,
    panes: draw::PANES,
    labels: draw::LABELS,
    minor_labels: &[
        "normal-note",
        "degraded-cp-note",
        "degraded-ap-note",
        "recovery-note",
        "floor-note",
        "to-degraded-note",
        "from-degraded-note",
        "back-to-degraded",
        "to-normal",
        "to-floor",
        "from-floor",
    ],
    offers: OFFERS,
    sketcher: Some(diagram_kit::sketch::SKETCHER),
    bare_shows_sketch: false,
    retired: &[figure::Retired::view("history", "cluster")],
    legend: &SYMBOLS,
    faults: &[
        FaultSetting::PARTITION,
        FaultSetting::LOSS,
        FaultSetting::CRASHES,
        FaultSetting::new(FaultKind::NetworkFault, "outage", "0ms").starting("outage-at"),
    ],
    lengths: &["len", "duration"],
    ..base_entry!(Entry {
        sampler: Some(sampling::sample::<systems::Systems>),
        start: Figure::start::<systems::Systems>,
        ..cluster::entry::<diagram::OperatingModes>("modes", 7)
    })
};

const CHARTS: &[Chart] = &[Chart {
    id: "noticed",
    label: tr!(const "Time in the wrong mode against its bound"),
    over: ("wait", "100ms, 200ms, 400ms, 800ms"),
    log: true,
    curves: &[
        Curve {
            metric: "longest",
            name: tr!(const "longest time in the wrong mode"),
            is_closed_form: false,
        },
        Curve { metric: "bound", name: tr!(const "timeout + message delay"), is_closed_form: true },
    ],
}];

views! {
    Modes => View::new("states", tr!(const "Modes")),
    Timeline => View::new("modes", tr!(const "Timeline")).with_tab().about(tr!(
        const "Each bar shows a replica's mode over time, and is solid red while that mode is wrong."
    )),
    Cluster => cluster::VIEWS[0],
    Messages => cluster::VIEWS[1],
    Heartbeats => View::new("board", tr!(const "Heartbeats")).about(tr!(
        const "A heartbeat restarts the receiver's timer for its sender. A replica that hears from \
               no majority, counting itself, enters degraded mode."
    )),
    Promises => View::new("promises", tr!(const "Promises")).about(tr!(
        const "Each row compares a mode's promise with the responses that clients got. The floor \
               is degraded mode while no side has a majority."
    )),
}

const OFFERS: &[Offer] = &[
    Offer::SEQUENCE.when_wide(),
    Offer::new("board", tr!(const "Each replica’s timers for its peers")).when(has_replicas),
    Offer::new("promises", tr!(const "Each mode’s promise, and the responses")).when(has_replicas),
    Offer::new("runs", tr!(const "Time in a wrong mode at each value of a slider"))
        .when(has_replicas),
];

fn has_replicas(figure: &Figure) -> bool {
    figure.param_value("system").is_some_and(|system| system == "replicas")
}

static SYMBOLS: [LegendSymbol; LEGEND.len() + draw::SYMBOLS.len()] =
    concat_legends(LEGEND, draw::SYMBOLS);
