//! The complete event trace of both runs, for export to a file.

use super::paired_run::{PairedRun, dropped};
use super::report::{TRANSPORTS, VERDICTS};
use super::run::{LinkConfig, PacketRecord, QUIC, TCP, setups};
use super::target::{HolTarget, TargetConstructor, lane_target};
use super::text::stream_numbers;
use diagram_kit::trace;
use figure::run::Run;
use figure::{Fact, FactKind, RunTarget, TraceEvent, TraceKind, TraceMessage};
use machine::{Machine, NodeId, Time};
use protocols::transport::{Note, SENDER, TransportConfig};
use scene::Target;
use sim::{InFlightMessage, LossReason, Observer, Setup, SimEvent, World};

/// Calls `each` with every event in chronological order. Both runs are replayed, because lanes do
/// not record acknowledgements and timers.
pub fn trace(paired: &PairedRun, link_config: &LinkConfig, each: &mut dyn FnMut(&TraceEvent)) {
    let (tcp, quic) = setups(
        &paired.workload,
        link_config,
        &paired.inputs().iter().filter_map(dropped).collect(),
    );
    let mut tracer = Tracer { paired, transport: TCP, events: Vec::new() };
    tracer.replay(&tcp);
    tracer.transport = QUIC;
    tracer.replay(&quic);
    tracer.events.sort_by_key(|event| event.at);
    tracer.events.iter().for_each(each);
}

struct Tracer<'a> {
    paired: &'a PairedRun,
    transport: usize,
    events: Vec<TraceEvent>,
}

impl Tracer<'_> {
    fn replay<M: Machine<Note = Note>>(&mut self, setup: &Setup<M>) {
        World::new(setup, self).run(setup, self.paired.end(), self);
    }

    /// Prefixes a node's name with its transport, so that the two runs are causally independent in
    /// the trace.
    fn name(&self, node: NodeId) -> String {
        format!("{}.{node}", TRANSPORTS[self.transport])
    }

    fn packet<M>(&self, at: Time, kind: TraceKind, flight: &InFlightMessage<M>) -> TraceEvent {
        let (workload, transmissions) =
            (&self.paired.workload, &self.paired.lanes[self.transport].transmissions);
        // Only the transport's own data packets have records.
        let other = if flight.from == SENDER { "competing packet" } else { "acknowledgement" };
        let index = transmissions.binary_search_by_key(&flight.id, |record| record.id).ok();
        let payload = index
            .map_or(other.to_owned(), |index| describe_packet(workload, &transmissions[index]));
        let (from, to) = (self.name(flight.from), self.name(flight.to));
        // Both runs number their messages from 0, so TCP gets the even ids and QUIC the odd ones.
        let id = 2 * u64::from(flight.id.0) + self.transport as u64;
        let targets = index.map_or_default(|index| self.targets(kind, index));
        let lost = index.filter(|_| kind == TraceKind::Lost);
        let fact = lost.map(|index| {
            Fact::new(FactKind::Lost).with("packet", transmissions[index].shown_number())
        });
        let message = TraceMessage { id, from, to };
        let mut traced = TraceEvent::of_message(at, kind, message, payload);
        traced.drop_id = lost.and_then(|index| transmissions[index].number);
        traced.with_targets(targets).with_details(fact)
    }

    /// Returns the targets that a packet event causes. A frame can go missing after its first
    /// transmission, and can be blocked from its arrival.
    fn targets(&self, kind: TraceKind, index: usize) -> Vec<Target> {
        let record = &self.paired.lanes[self.transport].transmissions[index];
        let bars = |kind: TargetConstructor| {
            record
                .frames(&self.paired.workload)
                .map(move |frame| lane_target(kind, self.transport, frame))
        };
        if kind == TraceKind::Sent {
            [lane_target(HolTarget::Packet, self.transport, index as u32)]
                .into_iter()
                .chain(bars(HolTarget::Missing).filter(|_| !record.is_retransmission))
                .collect()
        } else {
            bars(HolTarget::Waiting).collect()
        }
    }
}

impl<M: Machine<Note = Note>> Observer<M> for Tracer<'_> {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, M>) {
        let convert = |text| trace::convert(at, event, text, &|node| self.name(node));
        let mut traced = match event {
            SimEvent::Sent(flight) => self.packet(at, TraceKind::Sent, flight),
            SimEvent::Arrived(flight) => self.packet(at, TraceKind::Arrived, flight),
            SimEvent::Lost(flight, reason) => {
                let lost = self.packet(at, TraceKind::Lost, flight);
                lost.with_loss_reason(*reason, describe_loss(*reason))
            }
            SimEvent::TimedOut(node, ..) => convert(format!("timeout {}", self.name(*node))),
            SimEvent::Noted(node, Note::Delivered(frame)) => {
                let (name, stream) = (self.name(*node), self.paired.workload.stream(*frame));
                let text = format!("{name} delivers frame {} of stream {}", frame + 1, stream + 1);
                let targets = [
                    lane_target(HolTarget::Delivered, self.transport, *frame),
                    lane_target(HolTarget::Stream, self.transport, stream),
                ];
                let fact = Fact::new(FactKind::Deliver)
                    .with("stream", stream + 1)
                    .with("frame", frame + 1);
                convert(text).with_header("server ").with_targets(targets).with_details([fact])
            }
            _ => return,
        };
        // The verdicts depend on the events at the receiver.
        if traced.process == Some(self.name(protocols::transport::RECEIVER)) {
            traced
                .targets
                .extend(VERDICTS[self.transport].map(|id| Target::from(RunTarget::Verdict(id))));
        }
        self.events.push(traced);
    }
}

/// Names a packet in a trace, such as `packet 12 (stream 4)`.
fn describe_packet(workload: &TransportConfig, record: &PacketRecord) -> String {
    let streams = stream_numbers(workload, &mut record.frames(workload));
    let noun = if streams.len() == 1 { "stream" } else { "streams" };
    let streams: Vec<String> = streams.iter().map(ToString::to_string).collect();
    let suffix = if record.is_retransmission { ", retransmitted" } else { "" };
    format!("packet {} ({noun} {}{suffix})", record.shown_number(), streams.join(", "))
}

/// Describes the reason for a loss in a trace.
fn describe_loss(loss: LossReason) -> &'static str {
    match loss {
        LossReason::Dropped => "dropped manually",
        LossReason::Queue => "queue full",
        _ => "by chance",
    }
}
