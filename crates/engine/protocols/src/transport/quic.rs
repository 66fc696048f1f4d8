//! QUIC, with independently ordered streams and packet numbers that are never reused (RFC 9000,
//! 9002).
//!
//! Lost data is retransmitted in a new packet with a new number, so an acknowledgement is never
//! ambiguous. A packet is filled round-robin with each stream's next bytes, as far as flow control
//! allows. Its STREAM frames (RFC 9000, sec. 19.8) are the pieces of HTTP frames that fit.
//!
//! Acknowledgements are not delayed. The handshake has already completed without loss, and its
//! round-trip time is the first sample.
//!
//! An *ideal* sender ([`Pacing::Ideal`]) has no congestion control. It sends one new packet per
//! time slot, and retransmits after a fixed number of slots.

use crate::transport::{
    CongestionWindow, Note, Pacing, RECEIVER, RangeSet, ReceiveBuffer, RttEstimator, SENDER, TICK,
    TransportConfig, ticks,
};
use machine::{Effects, Event, Machine, NodeId, Time};
use std::collections::VecDeque;
use std::iter::once;
use std::ops::Range;

mod credit;
mod recovery;

use credit::Credit;
use recovery::Recovery;

/// A QUIC connection: its configuration and the round-trip time of its handshake.
#[derive(Clone, Debug)]
pub struct Quic(pub TransportConfig, pub Time);

/// A QUIC packet.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Msg {
    /// A packet with stream frames.
    Packet {
        /// Its number.
        number: u32,
        /// The workload bytes in the packet. Each byte's position determines its stream and offset.
        data: RangeSet,
        /// True if some of the bytes are retransmitted.
        is_retransmission: bool,
    },
    /// An acknowledgement.
    Ack {
        /// The ranges of packet numbers that have arrived, in ascending order.
        spans: Vec<(u32, u32)>,
        /// `MAX_DATA`, in bytes. RFC 9000, sec. 19.9.
        max_data: u32,
        /// `MAX_STREAM_DATA` of each stream, in bytes. RFC 9000, sec. 19.10.
        max_stream_data: Vec<u32>,
    },
}

/// The maximum number of ranges in one acknowledgement.
const ACK_SPANS_MAX: usize = 32;

/// The sender's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The sender's clock tick.
    Tick,
    /// The next time slot of an ideal sender.
    Slot,
    /// The time threshold at which a packet is declared lost. RFC 9002, sec. 6.1.2.
    Loss,
    /// The probe timeout. RFC 9002, sec. 6.2.
    Probe,
}

/// The state of an endpoint.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum State {
    /// The sender.
    Sender(Box<Sender>),
    /// The receiver: its data, and the numbers of packets that have arrived.
    Receiver(ReceiveBuffer, RangeSet),
}

/// The sender's state.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Sender {
    recovery: Recovery,
    /// Bytes that have been acknowledged.
    acked: RangeSet,
    /// The bytes to retransmit, oldest first.
    retransmit_queue: VecDeque<Range<u32>>,
    /// The flow control limits, and the amount sent against them.
    credit: Credit,
    /// The number of ticks so far, or of time slots for an ideal sender.
    clock: u32,
}

impl Sender {
    /// Returns the congestion window in bytes.
    #[must_use]
    pub fn cwnd(&self) -> u64 {
        self.recovery.window.cwnd()
    }

    /// Removes and returns the next unacknowledged range to retransmit, of at most `room` bytes.
    fn next_lost(&mut self, room: u32) -> Option<Range<u32>> {
        while let Some(bytes) = self.retransmit_queue.pop_front() {
            if let Some(gap) = self.acked.gaps(bytes.clone()).next() {
                let end = gap.end.min(gap.start + room);
                debug_assert!(gap.start < end && end <= bytes.end);
                if end < bytes.end {
                    self.retransmit_queue.push_front(end..bytes.end);
                }
                return Some(gap.start..end);
            }
        }
        None
    }
}

type Out = Effects<Quic>;

impl Machine for Quic {
    type State = State;
    type Disk = ();
    type Msg = Msg;
    type Timer = Timer;
    type Note = Note;

    fn boot(&self, me: NodeId, (): (), out: &mut Out) -> State {
        if me != SENDER {
            return State::Receiver(ReceiveBuffer::new(self.config().streams), RangeSet::default());
        }
        let window = CongestionWindow::quic(self.config().control(), self.config().packet_size);
        let mut sender = Sender {
            recovery: Recovery::new(
                window.after_handshake(self.handshake_rtt()),
                RttEstimator::first(self.handshake_rtt()),
                self.config().packet_size,
            ),
            acked: RangeSet::default(),
            retransmit_queue: VecDeque::new(),
            credit: Credit::new(self.config()),
            clock: 0,
        };
        match self.config().pace {
            Pacing::Ideal { .. } => self.send_slot(&mut sender, out),
            Pacing::Window { .. } => {
                out.set_timer(Timer::Tick, TICK..=TICK);
                self.send_available(&mut sender, out);
            }
        }
        State::Sender(Box::new(sender))
    }

    fn step(&self, _me: NodeId, state: &mut State, event: Event<Self>, out: &mut Out) {
        match (state, event) {
            (
                State::Receiver(buffer, numbers),
                Event::Message { from, msg: Msg::Packet { number, data, .. } },
            ) => {
                numbers.insert(number..number + 1);
                for bytes in data.iter() {
                    buffer.take(self.config(), bytes, |frame| out.note(Note::Delivered(frame)));
                }
                let spans = numbers.as_slice();
                let first_reported = spans.len().saturating_sub(ACK_SPANS_MAX);
                let (max_data, max_stream_data) =
                    credit::advertised_limits(self.config(), buffer.read());
                out.send(
                    from,
                    Msg::Ack { spans: spans[first_reported..].to_vec(), max_data, max_stream_data },
                );
            }
            (
                State::Sender(sender),
                Event::Message { msg: Msg::Ack { spans, max_data, max_stream_data }, .. },
            ) => {
                sender.credit.raise(max_data, &max_stream_data);
                self.on_ack(sender, &spans, out);
            }
            (State::Sender(sender), Event::Timeout(Timer::Tick)) => {
                sender.clock += 1;
                out.set_timer(Timer::Tick, TICK..=TICK);
                if sender.recovery.window.bbr().is_some_and(|bbr| bbr.is_due(ticks(sender.clock))) {
                    self.send_available(sender, out);
                }
            }
            (State::Sender(sender), Event::Timeout(Timer::Slot)) => self.send_slot(sender, out),
            (State::Sender(sender), Event::Timeout(Timer::Loss)) => {
                Self::queue_lost_data(sender);
                self.send_available(sender, out);
            }
            (State::Sender(sender), Event::Timeout(Timer::Probe)) => {
                self.on_probe_timeout(sender, out);
            }
            // The receiver has no timers, and each kind of packet travels in one direction only.
            _ => {}
        }
    }

    fn crash(&self, _state: State) {}
}

impl Quic {
    fn config(&self) -> &TransportConfig {
        &self.0
    }

    fn handshake_rtt(&self) -> Time {
        self.1
    }

    fn send(sender: &mut Sender, (data, is_retransmission): (RangeSet, bool), out: &mut Out) {
        debug_assert!(data.count() > 0, "an empty packet");
        let number = sender.recovery.on_packet_sent(data.clone(), sender.clock);
        out.send(RECEIVER, Msg::Packet { number, data, is_retransmission });
    }

    /// Sends the packets of an ideal sender's next time slot.
    fn send_slot(&self, sender: &mut Sender, out: &mut Out) {
        let Pacing::Ideal { slot_duration, retransmit_slots } = self.config().pace else {
            return;
        };
        let Some((new, overdue)) = self.config().ideal_turn(sender.clock, retransmit_slots) else {
            return;
        };
        sender.clock += 1;
        let overdue = overdue.map(|packet| self.config().packet(packet));
        if let Some(bytes) = overdue.filter(|bytes| !sender.acked.contains(bytes.start)) {
            Self::send(sender, (once(bytes).collect(), true), out);
        }
        if let Some(packet) = new {
            Self::send(sender, (once(self.config().packet(packet)).collect(), false), out);
        }
        out.set_timer(Timer::Slot, slot_duration..=slot_duration);
    }

    fn on_ack(&self, sender: &mut Sender, spans: &[(u32, u32)], out: &mut Out) {
        for bytes in sender.recovery.on_ack_received(spans, sender.clock) {
            sender.acked.insert(bytes);
        }
        debug_assert!(sender.acked.end() <= self.config().all_bytes());
        if !self.config().is_ideal() {
            Self::queue_lost_data(sender);
            self.send_available(sender, out);
        }
    }

    /// Queues the data of newly lost packets for retransmission. Data that arrives in another
    /// packet is skipped later, by `next_lost`.
    fn queue_lost_data(sender: &mut Sender) {
        let lost = sender.recovery.detect_lost_packets(sender.clock);
        sender.retransmit_queue.extend(lost);
        sender.recovery.update_bbr(sender.clock);
    }

    /// Returns the data of the next packet, with lost bytes before new bytes. The flag is true if
    /// the packet contains a retransmission.
    fn next_packet(&self, sender: &mut Sender) -> Option<(RangeSet, bool)> {
        let (mut data, mut room, mut is_retransmission) =
            (RangeSet::default(), self.config().packet_size, false);
        while room > 0 {
            let lost = sender.next_lost(room);
            is_retransmission |= lost.is_some();
            let Some(bytes) = lost.or_else(|| sender.credit.take(self.config(), room)) else {
                break;
            };
            debug_assert!(
                bytes.end - bytes.start <= room,
                "the data exceeds the packet's capacity"
            );
            room -= bytes.end - bytes.start;
            data.insert(bytes);
        }
        (data.count() > 0).then_some((data, is_retransmission))
    }

    /// Sends as many packets as pacing and the congestion window allow, and sets the timers.
    fn send_available(&self, sender: &mut Sender, out: &mut Out) {
        while sender.recovery.window.try_pace(sender.clock) && sender.recovery.has_room() {
            let Some(packet) = self.next_packet(sender) else {
                if let Some(bbr) = sender.recovery.window.bbr() {
                    bbr.sampler.mark_app_limited();
                }
                break;
            };
            Self::send(sender, packet, out);
        }
        self.set_loss_detection_timer(sender, out);
    }

    /// Sends a probe regardless of the congestion window. It carries new data, or else the oldest
    /// unacknowledged data. RFC 9002, sec. 6.2.4.
    fn on_probe_timeout(&self, sender: &mut Sender, out: &mut Out) {
        sender.recovery.rtt.back_off();
        let oldest = |sender: &Sender| Some((sender.recovery.oldest_unacked(&sender.acked)?, true));
        if let Some(packet) = self.next_packet(sender).or_else(|| oldest(sender)) {
            Self::send(sender, packet, out);
        }
        self.set_loss_detection_timer(sender, out);
    }

    /// Sets the loss and probe timers. RFC 9002, appendix A.8, `SetLossDetectionTimer`.
    fn set_loss_detection_timer(&self, sender: &Sender, out: &mut Out) {
        let is_finished = sender.acked.first_missing() == self.config().all_bytes();
        if is_finished {
            for timer in [Timer::Tick, Timer::Loss, Timer::Probe] {
                out.cancel_timer(timer);
            }
            return;
        }
        let now = ticks(sender.clock);
        let (loss, probe) = sender.recovery.deadlines();
        for (timer, due) in [(Timer::Loss, loss), (Timer::Probe, probe)] {
            match due {
                Some(due) => {
                    let after = due.saturating_sub(now).max(TICK);
                    out.set_timer(timer, after..=after);
                }
                None => out.cancel_timer(timer),
            }
        }
    }
}
