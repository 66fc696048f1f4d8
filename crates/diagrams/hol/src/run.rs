//! Simulates one workload over TCP and over QUIC on identical links, and records the outcome of
//! each packet and frame.
//!
//! The workload is one range of bytes, divided into *frames* that belong to the streams in turn. In
//! the *ideal model*, the sender keeps a constant rate instead of using congestion control.

use figure::fingerprint::{Fingerprint, ObservedEvent};
use machine::{Machine, Ratio, Time};
use protocols::transport::quic::{self, Quic};
use protocols::transport::shared_link::{Flow, SharedLink};
use protocols::transport::tcp::{self, LossRecovery, Tcp};
use protocols::transport::{CongestionControl, Note, RECEIVER, RangeSet, SENDER, TransportConfig};
use sim::{
    Bottleneck, Delay, InFlightMessage, LossModel, LossReason, MsgId, Network, Observer,
    PacketInfo, Setup, SimEvent, World,
};
use std::collections::BTreeSet;
use std::iter::once;
use std::ops::Range;

/// The index of TCP in a pair of [`Lane`]s or of their measurements.
pub const TCP: usize = 0;
/// The index of QUIC in such a pair.
pub const QUIC: usize = 1;

/// The payload size of a full packet, in bytes.
pub const BYTES: u32 = 1_200;
/// The time limit of a run.
pub const END: Time = Time::s(300);

/// The delay, capacity, loss and reordering of the link from sender to receiver.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LinkConfig {
    /// The one-way propagation delay.
    pub one_way: Time,
    /// The time to transmit one packet, or `None` if the link rate is unlimited.
    pub packet_time: Option<Time>,
    /// The capacity of the link's queue, in packets.
    pub queue: u32,
    /// The model of random packet loss.
    pub losses: LossModel,
    /// The probability that a packet is reordered, and its extra delay.
    pub reordering: (Ratio, Time),
    /// The random seed.
    pub seed: u64,
    /// The algorithm of a TCP flow that sends the same data, if there is one.
    pub second_flow: Option<CongestionControl>,
    /// True if that flow uses this link, and not an identical one.
    pub is_shared: bool,
}

impl LinkConfig {
    /// Returns the bandwidth in bytes per second, where 0 means unlimited.
    pub fn rate(&self) -> u64 {
        self.packet_time.map_or(0, |time| u64::from(BYTES) * 1_000_000 / time.as_us().max(1))
    }
}

/// The record of one transmission of a data packet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PacketRecord {
    /// The simulator's id for the packet.
    pub id: MsgId,
    /// The packet's number on the link, or `None` if the link cannot lose it. The ideal model never
    /// loses a retransmission.
    pub number: Option<u32>,
    /// The byte ranges of the workload that the packet carries.
    pub data: RangeSet,
    /// True if some of these bytes were sent before.
    pub is_retransmission: bool,
    /// The send time.
    pub sent: Time,
    /// The time of arrival or loss.
    pub ended: Time,
    /// The reason for the loss, if the packet was lost.
    pub lost: Option<LossReason>,
}

impl PacketRecord {
    /// Returns the packet's displayed number, which counts from 1.
    pub fn shown_number(&self) -> u32 {
        // A retransmission without a number takes the original's, given by its first byte.
        let original = || self.data.iter().next().map_or(0, |bytes| bytes.start / BYTES);
        self.number.unwrap_or_else(original) + 1
    }

    /// Returns true if the packet has been lost by `now`.
    pub fn is_lost_by(&self, now: Time) -> bool {
        self.lost.is_some() && self.ended <= now
    }

    /// Returns the frames that have bytes in this packet.
    pub fn frames(&self, workload: &TransportConfig) -> impl Iterator<Item = u32> {
        self.data.iter().flat_map(|bytes| workload.frames(&bytes))
    }
}

/// The record of the run over one transport.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Lane {
    /// The transport: [`TCP`] or [`QUIC`].
    pub transport: usize,
    /// Packets in the order of sending.
    pub transmissions: Vec<PacketRecord>,
    /// The packets of a competing flow, likewise.
    pub competing: Vec<PacketRecord>,
    /// For each frame, the time at which it would have arrived if no packet with its bytes had been
    /// lost.
    pub due: Vec<Option<Time>>,
    /// For each frame, the time at which all its bytes had arrived.
    pub arrived: Vec<Option<Time>>,
    /// For each frame, the time at which it was delivered to the application.
    pub delivered: Vec<Option<Time>>,
    /// The deliveries in order, each as time and frame.
    pub deliveries: Vec<(Time, u32)>,
    /// The count of packets that the link has numbered, including those of a competing flow.
    pub numbered: u32,
    /// The number of simulated events.
    pub events: u64,
    /// The run's hash.
    pub hash: u64,
    /// The fingerprint of the packets and the delivered frames.
    pub fingerprint: Fingerprint,
}

impl Lane {
    /// Returns the time of the last delivery, or `None` if a frame was never delivered.
    pub fn done(&self) -> Option<Time> {
        self.delivered.iter().copied().collect::<Option<Vec<_>>>()?.into_iter().max()
    }
}

/// A transport whose messages the recorder and the link can inspect.
pub trait RecordedTransport: Machine<Disk = (), Note = Note> {
    /// Returns the byte ranges that a message carries and whether some were sent before, or `None`
    /// for an acknowledgement.
    fn data(msg: &Self::Msg) -> Option<(RangeSet, bool)>;
    /// Describes a message to the ideal link: it has full size, and a retransmission cannot be
    /// lost.
    fn ideal_packet_info(msg: &Self::Msg) -> PacketInfo {
        PacketInfo {
            bytes: BYTES,
            is_lossless: Self::data(msg).is_some_and(|(_, is_retransmission)| is_retransmission),
        }
    }
    /// Describes a message to the congestion-controlled link: it has its real size and can be lost.
    fn packet_info(msg: &Self::Msg) -> PacketInfo {
        PacketInfo {
            bytes: Self::data(msg).map_or(0, |(data, _)| data.count()),
            is_lossless: false,
        }
    }
}

impl RecordedTransport for Tcp {
    fn data(msg: &tcp::Msg) -> Option<(RangeSet, bool)> {
        match msg {
            tcp::Msg::Segment { number, is_retransmission } => {
                Some((once(number * BYTES..(number + 1) * BYTES).collect(), *is_retransmission))
            }
            tcp::Msg::Ack { .. } => None,
        }
    }
}

impl RecordedTransport for Quic {
    fn data(msg: &quic::Msg) -> Option<(RangeSet, bool)> {
        match msg {
            quic::Msg::Packet { data, is_retransmission, .. } => {
                Some((data.clone(), *is_retransmission))
            }
            quic::Msg::Ack { .. } => None,
        }
    }
}

impl<M: RecordedTransport> RecordedTransport for SharedLink<M> {
    fn data(msg: &Self::Msg) -> Option<(RangeSet, bool)> {
        match msg {
            Flow::Main(msg) => M::data(msg),
            Flow::Competing(msg) => Tcp::data(msg),
        }
    }
}

/// Builds a [`Lane`] from the simulator's events.
struct Recorder {
    lane: Lane,
    workload: TransportConfig,
    one_way: Time,
    sent_bytes: RangeSet,
    arrived_bytes: RangeSet,
}

impl<M: RecordedTransport> Observer<SharedLink<M>> for Recorder {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, SharedLink<M>>) {
        self.lane.fingerprint.add_message(at, event);
        match event {
            SimEvent::Sent(flight) => {
                let Some((data, is_retransmission)) = SharedLink::<M>::data(&flight.msg) else {
                    return;
                };
                let packet = self.number(flight, data, is_retransmission);
                match flight.msg {
                    Flow::Main(_) => self.on_sent(packet),
                    Flow::Competing(_) => self.lane.competing.push(packet),
                }
            }
            SimEvent::Arrived(flight) => {
                if let Some(record) = self.mark_ended(flight.id, at) {
                    let data = record.data.clone();
                    data.iter().for_each(|bytes| self.on_arrived(bytes, at));
                }
            }
            SimEvent::Lost(flight, loss) => {
                if let Some(record) = self.mark_ended(flight.id, at) {
                    record.lost = Some(*loss);
                }
            }
            SimEvent::Noted(_, Note::Delivered(frame)) => {
                self.lane.delivered[*frame as usize].get_or_insert(at);
                self.lane.deliveries.push((at, *frame));
                self.lane.fingerprint.add(at, ObservedEvent::FrameDelivered { frame: *frame });
            }
            _ => {}
        }
    }
}

impl Recorder {
    /// Returns the record of a packet that was just sent. The link numbers the packets of both flows.
    fn number<Msg>(
        &mut self,
        flight: &InFlightMessage<Msg>,
        data: RangeSet,
        is_retransmission: bool,
    ) -> PacketRecord {
        let can_be_lost = !(self.workload.is_ideal() && is_retransmission);
        let number = can_be_lost.then_some(self.lane.numbered);
        self.lane.numbered += u32::from(can_be_lost);
        let InFlightMessage { id, sent, due: ended, loss: lost, .. } = *flight;
        PacketRecord { id, number, data, is_retransmission, sent, ended, lost }
    }

    fn on_sent(&mut self, packet: PacketRecord) {
        let sent = packet.sent;
        // Compute the delay that the packet would have had without loss. A packet is lost halfway
        // along the link, or immediately if the queue is full.
        let flight_time = packet.ended.saturating_sub(sent);
        let lossless_delay = match packet.lost {
            None => flight_time,
            Some(LossReason::Queue) => self.one_way,
            Some(_) => flight_time + Time::us(self.one_way.as_us().div_ceil(2)),
        };
        for bytes in packet.data.iter() {
            // Only bytes that are sent for the first time move a frame's due time.
            let new_ranges = self.sent_bytes.gaps(bytes.clone());
            for frame in new_ranges.flat_map(|new| self.workload.frames(&new)) {
                let due = &mut self.lane.due[frame as usize];
                *due = (*due).max(Some(sent + lossless_delay));
            }
            self.sent_bytes.insert(bytes);
        }
        self.lane.transmissions.push(packet);
    }

    /// Records received bytes, and the arrival of any frames that they complete.
    fn on_arrived(&mut self, bytes: Range<u32>, at: Time) {
        self.arrived_bytes.insert(bytes.clone());
        for index in self.workload.frames(&bytes) {
            let frame = self.workload.frame(index);
            let contiguous_end = self.arrived_bytes.range_end(frame.start);
            if contiguous_end.is_some_and(|end| end >= frame.end) {
                self.lane.arrived[index as usize].get_or_insert(at);
            }
        }
    }

    /// Returns the finished record. A frame that was never sent in full has no due time.
    fn finish(mut self) -> Lane {
        for (frame, due) in (0..).zip(&mut self.lane.due) {
            *due = due.filter(|_| self.sent_bytes.contains(self.workload.frame(frame).end - 1));
        }
        self.lane
    }

    /// Records the arrival or loss time of a packet. Returns `None` for an acknowledgement.
    fn mark_ended(&mut self, id: MsgId, at: Time) -> Option<&mut PacketRecord> {
        // Message ids increase in the order of sending.
        let index = self.lane.transmissions.binary_search_by_key(&id, |record| record.id).ok()?;
        let record = &mut self.lane.transmissions[index];
        record.ended = at;
        Some(record)
    }
}

/// Simulates the workload over TCP and over QUIC. Both lose the packets whose numbers are in
/// `drops`.
pub fn run(
    workload: &TransportConfig,
    link_config: &LinkConfig,
    drops: &BTreeSet<u32>,
) -> [Lane; 2] {
    let (tcp, quic) = setups(workload, link_config, drops);
    [
        Lane { transport: TCP, ..run_transport(&tcp, workload, link_config) },
        Lane { transport: QUIC, ..run_transport(&quic, workload, link_config) },
    ]
}

/// Builds both simulations. Each starts with a round-trip sample from an earlier handshake over an
/// idle link. TCP's handshake carries no data, whereas QUIC pads its first datagrams to a full
/// packet (RFC 9000, sec. 14.1).
pub fn setups(
    workload: &TransportConfig,
    link_config: &LinkConfig,
    drops: &BTreeSet<u32>,
) -> (Setup<SharedLink<Tcp>>, Setup<SharedLink<Quic>>) {
    let tcp_rtt = link_config.one_way + link_config.one_way;
    let quic_rtt = tcp_rtt + link_config.packet_time.unwrap_or(Time::ZERO);
    // With classic recovery, timeouts would decide a comparison instead of congestion control.
    let is_robust =
        link_config.second_flow.is_some() || workload.control() == CongestionControl::Bbr;
    let recovery = if is_robust { LossRecovery::Robust } else { LossRecovery::Classic };
    let tcp = |control| Tcp(workload.with_control(control), tcp_rtt, recovery);
    let competitor = link_config.second_flow.filter(|_| link_config.is_shared).map(tcp);
    (
        setup(
            SharedLink(tcp(workload.control()), competitor.clone()),
            workload,
            link_config,
            drops,
        ),
        setup(SharedLink(Quic(*workload, quic_rtt), competitor), workload, link_config, drops),
    )
}

fn setup<M: RecordedTransport>(
    machine: M,
    workload: &TransportConfig,
    link_config: &LinkConfig,
    drops: &BTreeSet<u32>,
) -> Setup<M> {
    let network = Network::uniform(Delay::Fixed(link_config.one_way));
    let mut setup = Setup::new(machine, 2, link_config.seed, network);
    setup.bottlenecks.push(Bottleneck {
        from: SENDER,
        to: RECEIVER,
        packet_info: if workload.is_ideal() { M::ideal_packet_info } else { M::packet_info },
        rate: link_config.rate(),
        queue: u64::from(link_config.queue) * u64::from(BYTES),
        losses: link_config.losses,
        reordering: link_config.reordering,
        drops: drops.iter().copied().collect(),
    });
    setup
}

/// Simulates one transport.
pub fn run_transport<M: RecordedTransport>(
    setup: &Setup<SharedLink<M>>,
    workload: &TransportConfig,
    link_config: &LinkConfig,
) -> Lane {
    let none = vec![None; workload.all_frames() as usize];
    let lane =
        Lane { due: none.clone(), arrived: none.clone(), delivered: none, ..Lane::default() };
    let (sent_bytes, arrived_bytes) = (RangeSet::default(), RangeSet::default());
    let mut recorder = Recorder {
        lane,
        workload: *workload,
        one_way: link_config.one_way,
        sent_bytes,
        arrived_bytes,
    };
    let mut world = World::new(setup, &mut recorder);
    world.run(setup, END, &mut recorder);
    recorder.lane.events = world.events();
    recorder.lane.hash = world.hash();
    recorder.finish()
}
