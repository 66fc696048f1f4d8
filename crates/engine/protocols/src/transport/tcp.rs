//! TCP: one ordered byte stream with SACK, congestion control (NewReno, CUBIC or BBR) and a receive
//! window (RFC 5681, 6582, 6675, 6298, 9293, 9438). The application's streams share the byte stream
//! as in HTTP/2 (RFC 9113, sec. 4).
//!
//! Segments are full-sized and start at multiples of their size, regardless of frame boundaries, so
//! each is identified by its index. Congestion windows are counted in bytes, as in the RFCs.
//!
//! The handshake has already completed without loss, and its round-trip time is the first sample.
//! The application reads in-order data immediately. Every segment is acknowledged immediately,
//! which RFC 5681, sec. 4.2, asks for only around losses. Mathis's formula for TCP's throughput
//! therefore applies with its constant for undelayed acknowledgements.
//!
//! An *ideal* sender ([`Pacing::Ideal`]) has no congestion control. It sends one new segment per
//! time slot, and retransmits after a fixed number of slots.

use crate::transport::{
    CongestionWindow, Note, Pacing, RangeSet, ReceiveBuffer, RttEstimator, SENDER, TICK,
    TransportConfig, ticks,
};
use machine::{Effects, Event, Machine, NodeId, Time};

mod scoreboard;

use scoreboard::{Phase, Scoreboard};

/// The maximum number of SACK blocks in one acknowledgement.
const SACK_BLOCKS_MAX: usize = 3;

/// A TCP connection: its configuration, the round-trip time of its handshake, and its recovery.
#[derive(Clone, Debug)]
pub struct Tcp(pub TransportConfig, pub Time, pub LossRecovery);

/// The rules by which a sender recovers from losses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LossRecovery {
    /// RFC 6675, in which only a timeout repairs a lost retransmission.
    Classic,
    /// A retransmission is repeated once a clearly later packet is acknowledged, as in RACK (RFC
    /// 8985). A loss never raises the window, even if SACKed data has inflated FlightSize.
    Robust,
}

/// A TCP segment.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Msg {
    /// A data segment.
    Segment {
        /// The segment's index in the byte stream.
        number: u32,
        /// True if the segment is a retransmission.
        is_retransmission: bool,
    },
    /// An acknowledgement.
    Ack {
        /// The cumulative acknowledgement: all segments before this one have arrived.
        next: u32,
        /// Up to three SACK blocks beyond `next`. The block with the latest segment comes first.
        /// RFC 2018, sec. 4.
        sacks: Vec<(u32, u32)>,
        /// The receive window in segments, counted from `next`.
        window: u32,
    },
}

/// The sender's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The sender's clock tick.
    Tick,
    /// The next time slot of an ideal sender.
    Slot,
    /// The retransmission timeout.
    Rto,
}

/// The state of an endpoint.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum State {
    /// The sender.
    Sender(Box<Sender>),
    /// The receiver.
    Receiver(ReceiveBuffer),
}

/// The sender's state.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Sender {
    scoreboard: Scoreboard,
    window: CongestionWindow,
    /// The first segment that the receiver has no room for yet.
    window_end: u32,
    rtt: RttEstimator,
    /// The number of ticks so far, or of time slots for an ideal sender.
    clock: u32,
    /// The tick at which each segment was last sent.
    sent_at: Vec<u32>,
    retransmitted: RangeSet,
}

impl Sender {
    /// Returns the congestion window in bytes.
    #[must_use]
    pub fn cwnd(&self) -> u64 {
        self.window.cwnd()
    }
}

type Out = Effects<Tcp>;

impl Machine for Tcp {
    type State = State;
    type Disk = ();
    type Msg = Msg;
    type Timer = Timer;
    type Note = Note;

    fn boot(&self, me: NodeId, (): (), out: &mut Out) -> State {
        if me != SENDER {
            // All streams share one ordered sequence.
            return State::Receiver(ReceiveBuffer::new(1));
        }
        let mut sender = Sender {
            scoreboard: Scoreboard::default(),
            window: CongestionWindow::tcp(self.config().control(), self.config().packet_size)
                .after_handshake(self.handshake_rtt()),
            window_end: self.receive_window(),
            rtt: RttEstimator::first(self.handshake_rtt()),
            clock: 0,
            sent_at: Vec::new(),
            retransmitted: RangeSet::default(),
        };
        match self.config().pace {
            Pacing::Ideal { .. } => self.send_slot(&mut sender, out),
            Pacing::Window { .. } => {
                out.set_timer(Timer::Tick, TICK..=TICK);
                self.send_available(&mut sender, out);
                self.reset_rto(&sender, out);
            }
        }
        State::Sender(Box::new(sender))
    }

    fn step(&self, _me: NodeId, state: &mut State, event: Event<Self>, out: &mut Out) {
        match (state, event) {
            (
                State::Receiver(buffer),
                Event::Message { from, msg: Msg::Segment { number, .. } },
            ) => {
                buffer.take(self.config(), self.config().packet(number), |frame| {
                    out.note(Note::Delivered(frame));
                });
                out.send(from, self.build_ack(buffer.arrived(), number));
            }
            (
                State::Sender(sender),
                Event::Message { msg: Msg::Ack { next, sacks, window }, .. },
            ) => {
                sender.window_end = sender.window_end.max(next.saturating_add(window));
                self.on_ack(sender, next, &sacks, out);
            }
            (State::Sender(sender), Event::Timeout(Timer::Tick)) => {
                sender.clock += 1;
                out.set_timer(Timer::Tick, TICK..=TICK);
                if sender.window.bbr().is_some_and(|bbr| bbr.is_due(ticks(sender.clock))) {
                    self.send_available(sender, out);
                }
            }
            (State::Sender(sender), Event::Timeout(Timer::Slot)) => self.send_slot(sender, out),
            (State::Sender(sender), Event::Timeout(Timer::Rto)) => self.on_rto(sender, out),
            // The receiver has no timers, and each kind of segment travels in one direction only.
            _ => {}
        }
    }

    fn crash(&self, _state: State) {}
}

impl Tcp {
    fn config(&self) -> &TransportConfig {
        &self.0
    }

    fn handshake_rtt(&self) -> Time {
        self.1
    }

    /// Returns the size of the receiver's buffer, in segments.
    fn receive_window(&self) -> u32 {
        let (connection, _stream) = self.config().buffers();
        connection
    }

    /// Builds the acknowledgement for the bytes that have arrived. `latest` is the most recent
    /// segment, whose SACK block comes first.
    fn build_ack(&self, arrived: &RangeSet, latest: u32) -> Msg {
        let segment_size = self.config().packet_size;
        let next = arrived.first_missing() / segment_size;
        let spans = arrived.as_slice().iter();
        let spans = spans.map(|&(start, end)| (start / segment_size, end / segment_size));
        let beyond = spans.filter(|(start, _)| *start > next);
        let first = beyond.clone().find(|&(start, end)| (start..end).contains(&latest));
        let others = beyond.rev().filter(|span| Some(*span) != first);
        let sacks = first.into_iter().chain(others).take(SACK_BLOCKS_MAX).collect();
        Msg::Ack { next, sacks, window: self.receive_window() }
    }

    fn send(&self, sender: &mut Sender, number: u32, out: &mut Out) {
        let is_retransmission = number < sender.scoreboard.next;
        if is_retransmission {
            sender.retransmitted.insert(number..number + 1);
            sender.sent_at[number as usize] = sender.clock;
        } else {
            sender.sent_at.push(sender.clock);
        }
        sender.scoreboard.on_sent(number);
        if let Some(bbr) = sender.window.bbr() {
            bbr.on_sent(number, self.config().packet_size.into(), ticks(sender.clock));
        }
        debug_assert_eq!(
            sender.sent_at.len(),
            sender.scoreboard.next as usize,
            "each segment has a send time"
        );
        out.send(crate::transport::RECEIVER, Msg::Segment { number, is_retransmission });
    }

    /// Sends the segments of an ideal sender's next time slot.
    fn send_slot(&self, sender: &mut Sender, out: &mut Out) {
        let Pacing::Ideal { slot_duration, retransmit_slots } = self.config().pace else {
            return;
        };
        let Some((new, overdue)) = self.config().ideal_turn(sender.clock, retransmit_slots) else {
            return;
        };
        sender.clock += 1;
        if let Some(number) = overdue.filter(|number| !sender.scoreboard.acked.contains(*number)) {
            self.send(sender, number, out);
        }
        if let Some(number) = new {
            self.send(sender, number, out);
        }
        out.set_timer(Timer::Slot, slot_duration..=slot_duration);
    }

    fn on_ack(&self, sender: &mut Sender, next: u32, sacks: &[(u32, u32)], out: &mut Out) {
        let previous = sender.scoreboard.acked.first_missing();
        let latest_sent = self.sample_ack(sender, next, sacks);
        let mut acks_new_data = sender.scoreboard.acked.insert(0..next);
        for &(start, end) in sacks {
            acks_new_data |= sender.scoreboard.acked.insert(start..end);
        }
        debug_assert!(
            sender.scoreboard.acked.end() <= sender.scoreboard.next,
            "an unsent segment is acknowledged"
        );
        if self.config().is_ideal() {
            return;
        }
        let cumulative = sender.scoreboard.acked.first_missing();
        if cumulative > previous {
            self.on_cumulative_ack(sender, previous, cumulative, out);
        } else if acks_new_data {
            // Only an acknowledgement with new SACK information is a duplicate. RFC 6675, sec. 2.
            sender.scoreboard.duplicates += 1;
        }
        if sender.scoreboard.must_recover() {
            sender.window.reduce(self.flight_size(sender));
            let first = sender.scoreboard.enter_fast_recovery();
            self.send(sender, first, out);
        } else if let Some(lost) =
            latest_sent.and_then(|tick| self.lost_retransmission(sender, tick))
        {
            // The new copy replaces the lost one, so it needs no room in the window.
            self.send(sender, lost, out);
        }
        if let Some(bbr) = sender.window.bbr() {
            let in_flight = sender.scoreboard.pipe() * self.config().packet_size;
            let is_recovering = sender.scoreboard.phase != Phase::Open;
            bbr.update(ticks(sender.clock), in_flight.into(), is_recovering);
            if sender.scoreboard.next == self.config().packets {
                bbr.sampler.mark_app_limited();
            }
        }
        self.send_available(sender, out);
    }

    /// Reports the newly acknowledged segments to BBR, and returns the latest of their send times.
    fn sample_ack(&self, sender: &mut Sender, next: u32, sacks: &[(u32, u32)]) -> Option<u32> {
        let mut latest = None;
        for &(start, end) in [(0, next)].iter().chain(sacks) {
            for number in sender.scoreboard.acked.gaps(start..end).flatten() {
                if let Some(bbr) = sender.window.bbr() {
                    bbr.sampler.on_acked(number);
                }
                // An acknowledgement within less than a round trip is for an earlier copy.
                let sent = sender.sent_at[number as usize];
                if ticks(sender.clock + 1 - sent) >= self.handshake_rtt() {
                    latest = latest.max(Some(sent));
                }
            }
        }
        latest
    }

    /// Returns a retransmission that the packet sent at `tick` has overtaken by more than a quarter
    /// of a round trip.
    fn lost_retransmission(&self, sender: &Sender, tick: u32) -> Option<u32> {
        if self.2 == LossRecovery::Classic || sender.scoreboard.phase == Phase::Open {
            return None;
        }
        let deadline =
            |number: u32| ticks(sender.sent_at[number as usize]) + self.handshake_rtt() / 4;
        sender.scoreboard.resent_holes().find(|number| deadline(*number) < ticks(tick))
    }

    /// Handles a cumulative acknowledgement that advances from `previous` to `cumulative`.
    fn on_cumulative_ack(
        &self,
        sender: &mut Sender,
        previous: u32,
        cumulative: u32,
        out: &mut Out,
    ) {
        debug_assert!(cumulative > previous && cumulative <= self.config().packets);
        sender.scoreboard.reset_duplicates();
        // Karn's algorithm: a retransmitted segment gives no sample, and the timer stays backed off
        // until there is a new sample. RFC 6298, sec. 3 and 5.
        if !sender.retransmitted.contains(cumulative - 1) {
            sender.rtt.sample(ticks(sender.clock - sender.sent_at[cumulative as usize - 1]));
            sender.rtt.reset_backoff();
        }
        if !matches!(sender.scoreboard.phase, Phase::Fast { .. }) {
            let acked = u64::from(cumulative - previous) * u64::from(self.config().packet_size);
            // One acknowledgement counts for at most one segment. RFC 5681, sec. 3.1.
            let counted = acked.min(u64::from(self.config().packet_size));
            sender.window.grow(counted, ticks(sender.clock), sender.rtt.smoothed());
        }
        sender.scoreboard.maybe_exit_recovery(cumulative);
        self.reset_rto(sender, out);
        if cumulative == self.config().packets {
            out.cancel_timer(Timer::Tick);
        }
    }

    fn flight_size(&self, sender: &Sender) -> u64 {
        let flight =
            u64::from(sender.scoreboard.flight_size()) * u64::from(self.config().packet_size);
        if self.2 == LossRecovery::Robust { flight.min(sender.cwnd()) } else { flight }
    }

    /// Sends as many segments as pacing, the congestion window and the receive window allow.
    fn send_available(&self, sender: &mut Sender, out: &mut Out) {
        let end = self.config().packets.min(sender.window_end);
        while sender.window.try_pace(sender.clock)
            && sender.scoreboard.pipe() < sender.window.segments()
        {
            let Some(number) = sender.scoreboard.next_segment(end) else { break };
            debug_assert!(number < end, "the receiver has no room for segment {number}");
            self.send(sender, number, out);
        }
    }

    /// Restarts the retransmission timer, or cancels it once all data is acknowledged. RFC 6298,
    /// (5.1) to (5.3).
    fn reset_rto(&self, sender: &Sender, out: &mut Out) {
        if sender.scoreboard.acked.first_missing() < self.config().packets {
            let rto = sender.rtt.rto();
            out.set_timer(Timer::Rto, rto..=rto);
        } else {
            out.cancel_timer(Timer::Rto);
        }
    }

    /// Handles a retransmission timeout. RFC 6298, (5.4) to (5.6); RFC 6675, sec. 5.1.
    fn on_rto(&self, sender: &mut Sender, out: &mut Out) {
        debug_assert!(
            sender.scoreboard.acked.first_missing() < self.config().packets,
            "the timer expired with no data outstanding"
        );
        let is_first_timeout = sender.rtt.backoff() == 0;
        sender.window.collapse(self.flight_size(sender), is_first_timeout);
        sender.rtt.back_off();
        sender.scoreboard.enter_timeout_recovery();
        self.send_available(sender, out);
        self.reset_rto(sender, out);
    }
}
