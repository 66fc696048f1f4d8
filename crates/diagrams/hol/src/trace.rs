//! The complete event trace of both runs, for export to a file.

use super::paired_run::{PairedRun, dropped};
use super::report::{TRANSPORTS, VERDICTS};
use super::run::{PacketRecord, QUIC, TCP, setups};
use super::target::{HolTarget, TargetConstructor, lane_target};
use super::text::stream_numbers;
use diagram_kit::trace::{Tracer, Wording};
use figure::run::Run;
use figure::{Fact, FactKind, RunTarget, TraceEvent, TraceKind};
use machine::{Machine, NodeId};
use protocols::transport::{Note, RECEIVER, SENDER, TransportConfig};
use scene::Target;
use sim::{InFlightMessage, LossReason, MsgId, NodeNames, Setup, SimEvent, World};

/// Calls `each` with every event in chronological order. Both runs are replayed, because lanes do
/// not record acknowledgements and timers.
pub fn trace(paired: &PairedRun, each: &mut dyn FnMut(&TraceEvent)) {
    let drops = paired.inputs().iter().filter_map(dropped).collect();
    let (tcp, quic) = setups(&paired.workload, &paired.link_config, &drops);
    let mut events = Vec::new();
    LaneWording { paired, transport: TCP }.replay(&tcp, &mut events);
    LaneWording { paired, transport: QUIC }.replay(&quic, &mut events);
    events.sort_by_key(|event| event.at);
    events.iter().for_each(each);
}

/// The wording of the run over one transport.
#[derive(Clone, Copy)]
struct LaneWording<'a> {
    paired: &'a PairedRun,
    transport: usize,
}

impl<'a> LaneWording<'a> {
    fn replay<M: Machine<Note = Note>>(self, setup: &Setup<M>, events: &mut Vec<TraceEvent>) {
        let mut tracer = Tracer(self, &mut |event| events.push(event.clone()));
        World::new(setup, &mut tracer).run(setup, self.paired.end(), &mut tracer);
    }

    /// Returns the index and the record of a packet. Only the transport's own data packets have them.
    fn packet(self, id: MsgId) -> Option<(usize, &'a PacketRecord)> {
        let transmissions = &self.paired.lanes[self.transport].transmissions;
        let index = transmissions.binary_search_by_key(&id, |record| record.id).ok()?;
        Some((index, &transmissions[index]))
    }

    /// Returns the targets that a packet event causes. A frame can go missing after its first
    /// transmission, and can be blocked from its arrival.
    fn targets(self, kind: TraceKind, id: MsgId) -> Vec<Target> {
        let Some((index, record)) = self.packet(id) else { return Vec::new() };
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

impl<M: Machine<Note = Note>> Wording<M> for LaneWording<'_> {
    fn names(&self) -> NodeNames {
        NodeNames { servers: 2, nodes: 2 }
    }

    /// Prefixes a node's name with its transport, so that the two runs are causally independent in
    /// the trace.
    fn name(&self, node: NodeId) -> String {
        format!("{}.{node}", TRANSPORTS[self.transport])
    }

    /// Both runs number their messages from 0, so TCP gets the even ids and QUIC the odd ones.
    fn message_id(&self, id: MsgId) -> u64 {
        2 * u64::from(id.0) + self.transport as u64
    }

    fn payload(&self, flight: &InFlightMessage<M::Msg>) -> String {
        match self.packet(flight.id) {
            Some((_, record)) => describe_packet(&self.paired.workload, record),
            None if flight.from == SENDER => "competing packet".to_owned(),
            None => "acknowledgement".to_owned(),
        }
    }

    fn note(&self, node: NodeId, &Note::Delivered(frame): &Note) -> Option<String> {
        let (name, stream) = (Wording::<M>::name(self, node), self.paired.workload.stream(frame));
        Some(format!("{name} delivers frame {} of stream {}", frame + 1, stream + 1))
    }

    fn with_facts(&self, mut traced: TraceEvent, event: &SimEvent<'_, M>) -> TraceEvent {
        if let SimEvent::Sent(it) | SimEvent::Arrived(it) | SimEvent::Lost(it, _) = event {
            traced.targets = self.targets(traced.kind, it.id);
        }
        if let SimEvent::Lost(flight, reason) = *event {
            let record = self.packet(flight.id).map(|(_, record)| record);
            let fact = record.map(|it| Fact::new(FactKind::Lost).with("packet", it.shown_number()));
            traced.drop_id = record.and_then(|it| it.number);
            traced = traced.with_loss_reason(reason, describe_loss(reason)).with_details(fact);
        } else if let SimEvent::Noted(_, &Note::Delivered(frame)) = *event {
            let stream = self.paired.workload.stream(frame);
            let targets = [
                lane_target(HolTarget::Delivered, self.transport, frame),
                lane_target(HolTarget::Stream, self.transport, stream),
            ];
            let fact =
                Fact::new(FactKind::Deliver).with("stream", stream + 1).with("frame", frame + 1);
            traced = traced.with_header("server ").with_targets(targets).with_details([fact]);
        }
        // The verdicts depend on the events at the receiver.
        if traced.process == Some(Wording::<M>::name(self, RECEIVER)) {
            traced = traced.with_targets(VERDICTS[self.transport].map(RunTarget::Verdict));
        }
        traced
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
        LossReason::Random => "by chance",
        LossReason::Cut => "link cut",
        LossReason::Down => "receiver down",
        LossReason::Full => "too many messages",
    }
}
