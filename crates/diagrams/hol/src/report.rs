//! The verdicts, metrics, task results and timeline marks of a run.
//!
//! A *lane* is the record of one transport. A stream is *stalled* while one of its frames is
//! overdue. A frame is *held* if it waits only for another stream's data.

use super::closed_form::Prediction;
use super::comparison::Comparison;
use super::diagram::Hol;
use super::measure::Measurements;
use super::run::TCP;
use super::{narration, text};
use figure::diagram::RunAt;
use figure::metric::us;
use figure::{
    Account, Cue, LogLine, Mark, MarkKind, Metric, TextAlternative, Verdict, VerdictStatus,
    sentences,
};
use i18n::{tr, translate};
use machine::Time;
use scene::number;

/// The ids of the two transports in targets and traces, in lane order.
pub const TRANSPORTS: [&str; 2] = ["TCP", "QUIC"];

/// The ids of each lane's verdicts, indexed by `ORDER` and `BLOCKING`.
pub const VERDICTS: [[&str; 2]; 2] = [["tcp-order", "tcp-held"], ["quic-order", "quic-held"]];
const ORDER: usize = 0;
/// The index of the verdict that no stream blocks another.
pub const BLOCKING: usize = 1;

/// The run up to one time with its measurements, which answers a figure's questions.
#[derive(Clone, Copy)]
pub struct Query<'a> {
    /// The run and the time.
    pub at: RunAt<'a, Hol>,
    /// The closed-form predictions.
    pub prediction: &'a Prediction,
    /// The measurements of both lanes at that time.
    pub measured: &'a [Measurements; 2],
    /// The measurements of both lanes at the end of the run.
    pub at_end: &'a [Measurements; 2],
}

impl Account for Query<'_> {
    /// Returns the verdicts of both transports.
    fn verdicts(&self) -> Vec<Verdict> {
        let mut verdicts = Vec::new();
        for (transport, measured) in self.measured.iter().enumerate() {
            verdicts.push(self.order_verdict(transport, measured));
            verdicts.push(self.blocking_verdict(transport, measured));
        }
        verdicts
    }

    /// Returns the measured and the predicted metrics.
    fn metrics(&self) -> Vec<Metric> {
        let mut out = Vec::new();
        for (measured, [stalled, mean, ..]) in self.measured.iter().zip(METRICS) {
            let late = (measured.late_frames.into(), measured.delays.len() as u64);
            out.push(Metric::percent(stalled.id, translate(stalled.label), late).decimals(1));
            out.push(Metric::ms(mean.id, translate(mean.label), measured.mean()).decimals(1));
        }
        self.push_predictions(&mut out);
        for (transport, (measured, ids)) in self.measured.iter().zip(METRICS).enumerate() {
            let [_, _, p99, complete, goodput, retransmissions] = ids;
            let done = self.at.run.lanes[transport].done().filter(|done| *done <= self.at.now);
            out.push(Metric::ms(p99.id, translate(p99.label), measured.p99().map(us)).decimals(1));
            out.push(Metric::s(complete.id, translate(complete.label), done).decimals(3));
            // Bytes per millisecond equal kilobytes per second.
            let rate = f64::from(measured.bytes) / done.unwrap_or(self.at.now).as_ms_f64();
            out.push(kb_per_s(goodput, rate));
            out.push(
                Metric::count(
                    retransmissions.id,
                    translate(retransmissions.label),
                    measured.retransmitted.into(),
                )
                .unit(tr!("packets"))
                .singular_unit(tr!("packet")),
            );
        }
        out.extend(self.at.run.comparison(self.at.now).iter().flat_map(Comparison::metrics));
        out
    }

    /// Returns the id of each task, with true if the task is complete.
    fn tasks(&self) -> Vec<(&'static str, bool)> {
        let [tcp, quic] = self.measured;
        let streams = self.at.run.workload.streams as usize;
        let one_loss = tcp.lost == 1 && quic.lost == 1 && streams > 1;
        let is_done =
            self.at.run.lanes.iter().all(|lane| lane.done().is_some_and(|at| at <= self.at.now));
        let only_tcp_blocks =
            streams > 1 && tcp.lost > 0 && quic.only_lost_late && !tcp.only_lost_late;
        vec![
            ("all", one_loss && tcp.streams_stalled() == streams && quic.streams_stalled() == 1),
            ("two", one_loss && quic.streams_stalled() == 2),
            ("enough", is_done && only_tcp_blocks),
        ]
    }

    fn text_alternative(&self) -> TextAlternative {
        text::text_alternative(self.at.run, self.measured, self.at.now)
    }

    fn narrate(&self) -> Vec<Cue> {
        match self.at.run.comparison(self.at.run.end()) {
            Some(comparison) => comparison.narrate(),
            None => narration::narrate(self.at.run, self.at_end),
        }
    }

    fn log_lines(&self, between: (Time, Time)) -> Vec<LogLine> {
        let run = self.at.run;
        run.lanes.iter().flat_map(|lane| text::lines(&run.workload, lane, between)).collect()
    }

    fn detail_log_lines(&self, between: (Time, Time)) -> Vec<LogLine> {
        let run = self.at.run;
        run.lanes.iter().flat_map(|lane| text::detail_lines(&run.workload, lane, between)).collect()
    }

    fn trace(&self, each: &mut dyn FnMut(&figure::TraceEvent)) {
        figure::linking::EXPORTS.require();
        super::trace::trace(self.at.run, each);
    }
}

impl Query<'_> {
    fn order_verdict(&self, transport: usize, measured: &Measurements) -> Verdict {
        let (id, name) = (VERDICTS[transport][ORDER], text::transports()[transport]);
        let frames = measured.frames;
        match measured.first_violation {
            None => Verdict::new(
                id,
                tr!("{name} delivers each frame once, in order"),
                VerdictStatus::Holds,
                tr!("The one frame so far was delivered once, after it arrived."
                    | "Each of the {count} frames so far was delivered once, after it arrived \
                           and after all earlier frames of its stream."
                        % frames),
            )
            .waiting_unless(frames > 0, tr!("No frame has been delivered yet.")),
            Some((at, frame)) => Verdict::new(
                id,
                tr!("{name} delivers out of order"),
                VerdictStatus::Violated,
                tr!("Frame {frame} was not the next frame of its stream.", frame = frame + 1),
            )
            .since(Some(at)),
        }
    }

    fn blocking_verdict(&self, transport: usize, measured: &Measurements) -> Verdict {
        let (id, name) = (VERDICTS[transport][BLOCKING], text::transports()[transport]);
        let Some(held) = measured.first_blocked else {
            return Verdict::new(
                id,
                tr!("{name}: no stream blocks another"),
                VerdictStatus::Holds,
                tr!("Every frame was delivered as soon as it and all earlier frames of its own \
                 stream had arrived."),
            )
            .waiting_unless(
                measured.overtaken,
                tr!(
                    "No frame has been ready for delivery while an earlier frame of another stream \
                 was missing. That takes a lost or reordered packet."
                ),
            );
        };
        let total = tr!("{count} frame was complete but waited for another stream's data."
            | "{count} frames were complete but waited for another stream's data." % measured.held);
        let (stream, since, packet) =
            (self.at.run.workload.stream(held.frame) + 1, held.since, held.packet);
        let first = match held.until.filter(|until| *until <= self.at.now) {
            Some(until) => tr!(
                "The first, in stream {stream}, was complete at {since} s and waited {wait}, \
                 because packet {packet} was missing.",
                wait = number::duration((until - since).as_us())
            ),
            None => tr!(
                "The first, in stream {stream}, was complete at {since} s, when packet {packet} \
                 was missing. It is still waiting."
            ),
        };
        let reason = sentences(&total, &first);
        Verdict::new(id, tr!("{name}: streams block each other"), VerdictStatus::Violated, reason)
            .since(Some(held.since))
    }

    /// Appends the metrics that the closed forms predict.
    fn push_predictions(&self, out: &mut Vec<Metric>) {
        if let Some(both) = &self.prediction.frames {
            for (expected, [stalled, mean]) in both.iter().zip(PREDICTED_METRICS) {
                let percent = expected.late_share * 100.0;
                let share = Metric::new(stalled.id, translate(stalled.label), Some(percent));
                out.push(share.unit("%").decimals(1));
                let us = expected.mean_delay * self.at.params.packet_time.as_us() as f64;
                out.push(Metric::ms(mean.id, translate(mean.label), Some(us)).decimals(1));
            }
        }
        if let Some(us) = self.prediction.done {
            let MetricName { id, label } = PREDICTED_DONE;
            out.push(Metric::new(id, translate(label), Some(us / 1e6)).unit("s").decimals(3));
        }
        if let Some(rate) = self.prediction.goodput {
            out.push(kb_per_s(PREDICTED_GOODPUT, rate / 1e3));
        }
    }

    /// Returns a mark for each manually dropped packet. Both transports drop the same packet
    /// numbers, so only TCP's are marked.
    pub fn drops(&self) -> Vec<Mark> {
        let lost =
            |record: &&super::run::PacketRecord| record.lost == Some(sim::LossReason::Dropped);
        let dropped = self.at.run.lanes[TCP].transmissions.iter().filter(lost);
        let mark = |record: &super::run::PacketRecord| Mark {
            at: record.sent,
            kind: MarkKind::Act,
            label: tr!("packet {number} dropped", number = record.shown_number()),
        };
        dropped.map(mark).collect()
    }
}

/// Returns a goodput metric. At time zero, the rate is not finite, so the metric has no value.
fn kb_per_s(MetricName { id, label }: MetricName, rate: f64) -> Metric {
    Metric::new(id, translate(label), Some(rate)).unit("kB/s").decimals(1)
}

struct MetricName {
    id: &'static str,
    label: &'static str,
}

const fn named(id: &'static str, label: &'static str) -> MetricName {
    MetricName { id, label }
}

/// The ids and labels of the predictions that apply to both transports.
const PREDICTED_DONE: MetricName = named("done-closed", tr!(const "completion time, predicted"));
const PREDICTED_GOODPUT: MetricName = named("goodput-closed", tr!(const "goodput, Mathis formula"));

/// The ids and labels of each transport's measured metrics.
const METRICS: [[MetricName; 6]; 2] = [
    [
        named("tcp-stalled", tr!(const "TCP, late frames")),
        named("tcp-mean", tr!(const "TCP, mean delay")),
        named("tcp-p99", tr!(const "TCP, 99th percentile delay")),
        named("tcp-done", tr!(const "TCP, completion time")),
        named("tcp-goodput", tr!(const "TCP, goodput")),
        named("tcp-again", tr!(const "TCP, retransmissions")),
    ],
    [
        named("quic-stalled", tr!(const "QUIC, late frames")),
        named("quic-mean", tr!(const "QUIC, mean delay")),
        named("quic-p99", tr!(const "QUIC, 99th percentile delay")),
        named("quic-done", tr!(const "QUIC, completion time")),
        named("quic-goodput", tr!(const "QUIC, goodput")),
        named("quic-again", tr!(const "QUIC, retransmissions")),
    ],
];

/// The ids and labels of each transport's predicted metrics.
const PREDICTED_METRICS: [[MetricName; 2]; 2] = [
    [
        named("tcp-stalled-closed", tr!(const "TCP, late frames, predicted")),
        named("tcp-mean-closed", tr!(const "TCP, mean delay, predicted")),
    ],
    [
        named("quic-stalled-closed", tr!(const "QUIC, late frames, predicted")),
        named("quic-mean-closed", tr!(const "QUIC, mean delay, predicted")),
    ],
];
