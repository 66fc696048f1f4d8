//! Diagram 11, head-of-line blocking. It sends the same streams over TCP and over QUIC, and loses
//! the same packets in both. Over TCP, one lost packet stalls every stream. Over QUIC, it stalls
//! only the streams whose data it carried.
//!
//! - `run` simulates both transports to the end and records every packet and frame. The record of
//!   one transport is a *lane*. `paired_run` adds the playhead and the packets that the user drops.
//! - `measure` computes delays and stalls up to the playhead. `closed_form` predicts them.
//! - `flows` measures TCP beside a second flow, and `comparison` words that result.
//! - `curves` defines the measure on the sliders.
//! - `report` produces verdicts, metrics, task results and timeline marks.
//! - `finding` decides the result, and `narration` narrates the run.
//! - `awaited` finds the packet for which a frame waits, and `release` the end of that wait.
//! - `bars` finds the intervals in which a stream's data was missing or blocked.
//! - `draw` draws the streams and the charts, and `legend` lists the symbols.
//! - `target` provides tooltips. `text` and `trace` describe the run as text.
//! - `params` declares the parameters. `diagram` implements the `Diagram` trait.

mod params;
mod run;

mod awaited;
mod closed_form;
mod comparison;
mod curves;
mod finding;
mod flows;
mod measure;
mod narration;
mod paired_run;
mod release;
mod report;
mod trace;

mod bars;
mod diagram;
mod draw;
mod legend;
mod target;
mod text;

#[cfg(test)]
mod tests;

pub use run::END;

use diagram_kit::base_entry;
use diagram_kit::views;
use figure::{Chart, Curve, Entry, FaultSetting, Offer, Retired, View};
use i18n::tr;

/// The diagram's catalogue entry: its title, controls, legend, views and charts.
pub static ENTRY: Entry = Entry {
    title: tr!(const "Head-of-line blocking: TCP and QUIC"),
    purpose: tr!(
        const "Over TCP, one lost packet can stall every stream. Over QUIC, it stalls only the \
               streams whose data it carried."
    ),
    hint: tr!(const "Click a packet to drop it from both connections."),
    touch_hint: Some(tr!(const "Tap a packet to drop it from both connections.")),
    charted: Some("k"),
    page_has_chart: true,
    examples: include!("examples.in"),
    controls: &["k", "mode", "d", "rtt", "loss"],
    legend: legend::LEGEND,
    views: VIEWS,
    panes: draw::PANES,
    labels: draw::LABELS,
    minor_labels: &["round-trip"],
    retired: &[Retired::pane("tcp", "tcp"), Retired::pane("quic", "stage")],
    offers: OFFERS,
    charts: CHARTS,
    causal: &["p", "s", "m", "w", "d"],
    faults: &[FaultSetting::LOSS],
    numbers_packets: true,
    ..base_entry!(Entry::of::<diagram::Hol>("hol", 11))
};

views! {
    Streams => View::new("streams", tr!(const "Streams")),
    Charts => View::new("charts", tr!(const "Charts")).about(tr!(
        const "One chart shows the data transferred so far. The other shows each stream's stalls \
               or, with a second flow, the queueing delay."
    )),
}

const OFFERS: &[Offer] = &[
    Offer::new("charts", tr!(const "Stalls and throughput of both transports")),
    Offer::new("runs", tr!(const "Extra delay at each value of a slider")),
];

const fn curve(metric: &'static str, name: &'static str) -> Curve {
    Curve { metric, name, is_closed_form: false }
}

const fn closed(metric: &'static str, name: &'static str) -> Curve {
    Curve { metric, name, is_closed_form: true }
}

const LOSSES: (&str, &str) = ("loss", "0.5%, 1%, 2%, 4%, 8%");

static CHARTS: &[Chart] = &[
    Chart {
        id: "done",
        label: tr!(const "completion time"),
        over: LOSSES,
        log: false,
        curves: &[
            curve("tcp-done", tr!(const "TCP")),
            curve("quic-done", tr!(const "QUIC")),
            closed("done-closed", tr!(const "both, formula")),
        ],
    },
    Chart {
        id: "stalled",
        label: tr!(const "late frames"),
        over: ("k", "1, 2, 3, 4, 6, 12"),
        log: false,
        curves: &[
            curve("tcp-stalled", tr!(const "TCP")),
            curve("quic-stalled", tr!(const "QUIC")),
            closed("tcp-stalled-closed", tr!(const "TCP, formula")),
            closed("quic-stalled-closed", tr!(const "QUIC, formula")),
        ],
    },
    Chart {
        id: "delay",
        label: tr!(const "mean delay"),
        over: LOSSES,
        log: false,
        curves: &[
            curve("tcp-mean", tr!(const "TCP")),
            curve("quic-mean", tr!(const "QUIC")),
            closed("tcp-mean-closed", tr!(const "TCP, formula")),
            closed("quic-mean-closed", tr!(const "QUIC, formula")),
        ],
    },
    Chart {
        id: "goodput",
        label: tr!(const "goodput"),
        over: LOSSES,
        log: true,
        curves: &[
            curve("tcp-goodput", tr!(const "TCP")),
            curve("quic-goodput", tr!(const "QUIC")),
            closed("goodput-closed", tr!(const "NewReno, Mathis formula")),
        ],
    },
];
