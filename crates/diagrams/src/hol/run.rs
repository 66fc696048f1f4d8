//! Simulates one workload over TCP and over QUIC on identical links, and records the outcome of
//! each packet and frame.

use figure::fingerprint::{Fingerprint, ObservedEvent};
use machine::{Machine, Ratio, Time};
use protocols::transport::quic::{self, Quic};
use protocols::transport::tcp::{self, Tcp};
use protocols::transport::{Note, RECEIVER, RangeSet, SENDER, TransportConfig};
use sim::{
    Bottleneck, Delay, InFlightMessage, LossModel, LossReason, MsgId, Network, Observer,
    PacketInfo, Setup, SimEvent, World,
};
use std::collections::BTreeSet;
use std::iter::once;
use std::ops::Range;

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
    /// Returns the frames that have bytes in this packet.
    pub fn frames(&self, load: &TransportConfig) -> impl Iterator<Item = u32> {
        self.data.iter().flat_map(|bytes| load.frames(&bytes))
    }
}

/// The record of the run over one transport.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Lane {
    /// Packets in the order of sending.
    pub transmissions: Vec<PacketRecord>,
    /// For each frame, the time at which it would have arrived if no packet with its bytes had been
    /// lost.
    pub due: Vec<Option<Time>>,
    /// For each frame, the time at which all its bytes had arrived.
    pub arrived: Vec<Option<Time>>,
    /// For each frame, the time at which it was delivered to the application.
    pub delivered: Vec<Option<Time>>,
    /// The deliveries in order, each as time and frame.
    pub order: Vec<(Time, u32)>,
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
trait RecordedTransport: Machine<Note = Note> {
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

struct Recorder {
    lane: Lane,
    load: TransportConfig,
    one_way: Time,
    next_number: u32,
    /// The bytes sent so far. `arrived` holds the bytes received so far.
    sent: RangeSet,
    arrived: RangeSet,
}

impl<M: RecordedTransport> Observer<M> for Recorder {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, M>) {
        self.lane.fingerprint.add_message(at, event);
        match event {
            SimEvent::Sent(flight) => {
                if let Some((data, is_retransmission)) = M::data(&flight.msg) {
                    self.on_sent::<M>(flight, data, is_retransmission);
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
                self.lane.order.push((at, *frame));
                self.lane.fingerprint.add(at, ObservedEvent::FrameDelivered { frame: *frame });
            }
            _ => {}
        }
    }
}

impl Recorder {
    fn on_sent<M: RecordedTransport>(
        &mut self,
        flight: &InFlightMessage<M::Msg>,
        data: RangeSet,
        is_retransmission: bool,
    ) {
        let number = (!self.load.is_ideal() || !is_retransmission).then_some(self.next_number);
        self.next_number += u32::from(number.is_some());
        let (id, sent) = (flight.id, flight.sent);
        // Compute the delay that the packet would have had without loss. A packet is lost halfway
        // along the link, or immediately if the queue is full.
        let flight_time = flight.due.saturating_sub(sent);
        let lossless_delay = match flight.loss {
            None => flight_time,
            Some(LossReason::Queue) => self.one_way,
            Some(_) => flight_time + Time::us(self.one_way.as_us().div_ceil(2)),
        };
        for bytes in data.iter() {
            for frame in self.sent.gaps(bytes.clone()).flat_map(|new| self.load.frames(&new)) {
                let due = &mut self.lane.due[frame as usize];
                *due = (*due).max(Some(sent + lossless_delay));
            }
            self.sent.insert(bytes);
        }
        let lost = flight.loss;
        let record =
            PacketRecord { id, number, data, is_retransmission, sent, ended: flight.due, lost };
        self.lane.transmissions.push(record);
    }

    /// Records received bytes, and the arrival of any frames that they complete.
    fn on_arrived(&mut self, bytes: Range<u32>, at: Time) {
        self.arrived.insert(bytes.clone());
        for index in self.load.frames(&bytes) {
            let frame = self.load.frame(index);
            if self.arrived.range_end(frame.start) >= Some(frame.end) {
                self.lane.arrived[index as usize].get_or_insert(at);
            }
        }
    }

    /// Returns the finished record. A frame that was never sent in full has no due time.
    fn finish(mut self) -> Lane {
        for (frame, due) in (0..).zip(&mut self.lane.due) {
            *due = due.filter(|_| self.sent.contains(self.load.frame(frame).end - 1));
        }
        self.lane
    }

    fn mark_ended(&mut self, id: MsgId, at: Time) -> Option<&mut PacketRecord> {
        let index = self.lane.transmissions.binary_search_by_key(&id, |record| record.id).ok()?;
        let record = &mut self.lane.transmissions[index];
        record.ended = at;
        Some(record)
    }
}

/// Simulates the workload over TCP and over QUIC. Both lose the packets whose numbers are in
/// `drops`.
pub fn run(load: &TransportConfig, link_config: &LinkConfig, drops: &BTreeSet<u32>) -> [Lane; 2] {
    let (tcp, quic) = setups(load, link_config, drops);
    [run_transport(&tcp, load, link_config), run_transport(&quic, load, link_config)]
}

/// Builds both simulations. Each starts with a round-trip sample from an earlier handshake over an
/// idle link. TCP's handshake carries no data, whereas QUIC pads its first datagrams to a full
/// packet (RFC 9000, sec. 14.1).
pub fn setups(
    load: &TransportConfig,
    link_config: &LinkConfig,
    drops: &BTreeSet<u32>,
) -> (Setup<Tcp>, Setup<Quic>) {
    let tcp = link_config.one_way + link_config.one_way;
    let quic = tcp + link_config.packet_time.unwrap_or(Time::ZERO);
    (
        setup(Tcp(*load, tcp), load, link_config, drops),
        setup(Quic(*load, quic), load, link_config, drops),
    )
}

fn setup<M: RecordedTransport>(
    machine: M,
    load: &TransportConfig,
    link_config: &LinkConfig,
    drops: &BTreeSet<u32>,
) -> Setup<M> {
    let network = Network::uniform(Delay::Fixed(link_config.one_way));
    let mut setup = Setup::new(machine, 2, link_config.seed, network);
    let rate = link_config
        .packet_time
        .map_or(0, |packet_time| u64::from(BYTES) * 1_000_000 / packet_time.as_us().max(1));
    setup.bottlenecks.push(Bottleneck {
        from: SENDER,
        to: RECEIVER,
        packet_info: if load.is_ideal() { M::ideal_packet_info } else { M::packet_info },
        rate,
        queue: u64::from(link_config.queue) * u64::from(BYTES),
        losses: link_config.losses,
        reordering: link_config.reordering,
        drops: drops.iter().copied().collect(),
    });
    setup
}

fn run_transport<M: RecordedTransport>(
    setup: &Setup<M>,
    load: &TransportConfig,
    link_config: &LinkConfig,
) -> Lane {
    let none = vec![None; load.all_frames() as usize];
    let lane =
        Lane { due: none.clone(), arrived: none.clone(), delivered: none, ..Lane::default() };
    let (sent, arrived) = (RangeSet::default(), RangeSet::default());
    let mut recorder =
        Recorder { lane, load: *load, one_way: link_config.one_way, next_number: 0, sent, arrived };
    let mut world = World::new(setup, &mut recorder);
    world.run(setup, END, &mut recorder);
    recorder.lane.events = world.events();
    recorder.lane.hash = world.hash();
    recorder.finish()
}
