//! The parameters of head-of-line blocking, and the transport and link settings derived from them.

use super::run::{BYTES, LinkConfig};
use machine::{Ratio, Time};
use params::{choice, ms, params, percent, secs};
use protocols::transport::{CongestionControl, Pacing, TransportConfig};
use sim::LossModel;

choice! {
    /// The rule that decides when packets are sent and retransmitted.
    pub enum Mode {
        /// One packet is sent in each packet interval, and a lost packet is retransmitted a fixed
        /// number of intervals later. The formulas describe this model.
        Ideal "ideal" => "constant",
        /// Congestion control, flow control and loss detection. TCP uses SACK and the timer of RFC
        /// 6298, and QUIC follows RFC 9002. RACK-TLP and delayed acknowledgements are not
        /// modelled, and only BBR paces its packets. [RFC 6675; RFC 9002]
        Window "window" => "adaptive",
    }
}

choice! {
    /// How the congestion window grows and shrinks.
    pub enum Congestion {
        /// The window grows by one packet per round trip, and a loss halves it. [RFC 5681; RFC
        /// 9002, sec. 7]
        NewReno "newreno" => "NewReno",
        /// The window is a cubic function of the time since the last loss, and a loss reduces it by
        /// 30 %. [RFC 9438]
        Cubic "cubic" => "CUBIC",
        /// BBR version 1 measures the bandwidth and the lowest round-trip time. It paces packets at
        /// that bandwidth, with a window of twice their product. [Cardwell et al. 2016]
        Bbr "bbr" => "BBR",
    }
}

choice! {
    /// The congestion control algorithm of a second TCP flow.
    pub enum Versus {
        /// There is no second flow.
        None "none" => "none",
        /// The second flow uses NewReno.
        NewReno "newreno" => "NewReno",
        /// The second flow uses CUBIC.
        Cubic "cubic" => "CUBIC",
        /// The second flow uses BBR version 1.
        Bbr "bbr" => "BBR",
    }
}

params! {
    /// The diagram of head-of-line blocking.
    pub struct Params {
        /// The sender keeps a constant rate, or adapts its rate with congestion control. [RFC 5681;
        /// RFC 9002]
        "mode" mode: Choice(Mode) = Mode::Ideal, label "sending rate";
        /// The congestion control algorithm of both transports. [RFC 5681; RFC 9438]
        "cc" congestion: Choice(Congestion) = Congestion::NewReno,
            label "congestion control", when ("mode", "window");
        /// The number of streams that share the connection. They take turns to send a frame. [RFC
        /// 9113, sec. 5; RFC 9000, sec. 2]
        "k" streams: Count("streams") = 4, in 1..=12, label "streams";
        /// The data that a stream sends in one turn: an HTTP frame with its header. A packet holds
        /// 1200 bytes. With a multiple of that size, no packet carries two streams, as is advised
        /// for QUIC. HTTP/2 allows 16384 bytes by default. [RFC 9113, sec. 4.2; RFC 9000, sec. 13]
        "fs" frame: Count("bytes") = 1_200, in 300..=16_384, log, label "frame size";
        /// The share of packets lost on the way to the receiver. TCP and QUIC lose the packets with
        /// the same numbers.
        "loss" loss: Share = percent(2), in 0..=percent(30), label "message loss", fault;
        /// The mean number of packets lost in a row. At 1, losses are independent. [Gilbert 1960]
        "burst" burst: Count("packets") = 1, in 1..=20, label "burst length", group "Network", idle &[("loss", "0%")];
        /// The time until a lost packet is retransmitted, as a multiple of the time between two
        /// packets. It is the round-trip time plus half a packet interval.
        "d" resend_after: Count("packets") = 12, in 1..=60,
            label "latency in packets per round trip", when ("mode", "ideal");
        /// The round-trip time, without queueing.
        "rtt" rtt: Duration = ms(200), in ms(4)..=secs(1), log,
            label "latency", when ("mode", "window");
        /// The capacity of the link's drop-tail queue. A packet that finds the queue full is lost.
        "queue" queue: Count("packets") = 32, in 1..=500, log,
            label "queue limit", when ("mode", "window"), group "Network";
        /// Compresses QUIC's headers in the worst way: each stream's headers refer to table entries
        /// that travelled with the previous stream's headers, and the receiver allows that many
        /// blocked streams. An encoder may avoid all such references. [RFC 9204, secs. 2.1.2,
        /// 2.2.1]
        "qpack" qpack: Switch = false, label "header compression (QPACK)", group "Protocol", advanced;
        /// The number of unread packets that the receiver can hold: TCP's receive window, and
        /// QUIC's credit for the connection. [RFC 9293, sec. 3.8.6; RFC 9000, sec. 4.1]
        "rwnd" buffer: Count("packets") = 2_000, in 4..=2_000, log,
            label "connection window", when ("mode", "window"), group "Protocol", advanced;
        /// The number of unread packets that the receiver can hold for each QUIC stream. [RFC 9000,
        /// sec. 4.1]
        "swnd" stream_buffer: Count("packets") = 2_000, in 1..=2_000, log,
            label "QUIC stream window", when ("mode", "window"), group "Protocol", advanced;
        /// The share of packets that are delayed and arrive after later packets.
        "reorder" reorder: Share = 0, in 0..=percent(30),
            label "reordering", group "Network", fault;
        /// The extra delay of a reordered packet.
        "by" reorder_distance: Count("packet intervals") = 4, in 1..=60,
            label "reordering delay", group "Network", idle &[("reorder", "0%")];
        /// The amount of data to send, in packets of 1200 bytes.
        "n" packets: Count("packets") = 60, in 8..=400, link 4_000, log,
            label "data to send", group "Run";
        /// The time that the link needs to transmit a packet of 1200 bytes.
        "pt" packet_time: Duration = ms(20), in ms(1)..=ms(100), log,
            label "packet interval", group "Network";
        /// Adds a TCP flow that sends the same data with this algorithm. The result and the view
        /// “Charts” then compare the throughput and the queueing delay of the two TCP flows. Both
        /// also detect a lost retransmission without a timeout.
        "versus" versus: Choice(Versus) = Versus::None,
            label "second flow", when ("mode", "window"), group "Network";
        /// The second flow competes for the same link and queue. Otherwise, it has an identical
        /// link of its own.
        "compete" competes: Switch = false,
            label "shared link", when ("versus", "newreno|cubic|bbr"), group "Network";
        /// The seed of all random choices in the run.
        "seed" seed: Seed = 3, label "seed", group "Run", idle &[("loss", "0%"), ("reorder", "0%")];
    }
}

impl Params {
    /// Returns the workload and the pacing.
    pub fn transport(&self) -> TransportConfig {
        let packet_time = self.packet_time;
        TransportConfig {
            streams: self.streams as u32,
            frame_size: self.frame as u32,
            packets: self.packets as u32,
            packet_size: BYTES,
            qpack: self.qpack,
            pace: match self.mode {
                Mode::Ideal => Pacing::Ideal {
                    slot_duration: packet_time,
                    retransmit_slots: self.resend_after as u32,
                },
                Mode::Window => Pacing::Window {
                    control: match self.congestion {
                        Congestion::NewReno => CongestionControl::NewReno,
                        Congestion::Cubic => CongestionControl::Cubic,
                        Congestion::Bbr => CongestionControl::Bbr,
                    },
                    buffer: self.buffer as u32,
                    stream_buffer: self.stream_buffer as u32,
                },
            },
        }
    }

    /// Returns the algorithm of the second flow, which exists only at an adaptive sending rate.
    fn second_flow(&self) -> Option<CongestionControl> {
        match (self.mode, self.versus) {
            (Mode::Ideal, _) | (_, Versus::None) => None,
            (_, Versus::NewReno) => Some(CongestionControl::NewReno),
            (_, Versus::Cubic) => Some(CongestionControl::Cubic),
            (_, Versus::Bbr) => Some(CongestionControl::Bbr),
        }
    }

    /// Returns the link's configuration, which does not include manually dropped packets.
    pub fn link_config(&self) -> LinkConfig {
        let one_way = match self.mode {
            // The round trip lasts `resend_after` - 1/2 packet-times, so the acknowledgement
            // arrives before the retransmission is due.
            Mode::Ideal => self.packet_time * (2 * self.resend_after - 1) / 4,
            Mode::Window => self.rtt / 2,
        };
        LinkConfig {
            one_way,
            packet_time: (self.mode == Mode::Window).then_some(self.packet_time),
            queue: self.queue as u32,
            losses: LossModel::bursts(self.loss, self.burst as u32),
            reordering: (self.reorder, self.packet_time * self.reorder_distance),
            seed: self.seed,
            second_flow: self.second_flow(),
            is_shared: self.competes && self.second_flow().is_some(),
        }
    }

    /// Returns the loss probability if the closed forms apply, which needs independent losses and
    /// no reordering.
    pub fn loss_probability(&self) -> Option<f64> {
        (self.burst == 1 && self.reorder == Ratio::ZERO).then(|| self.loss.as_f64())
    }
}

/// The names of the sender and the receiver in intervention codes.
pub const NAMES: sim::NodeNames = sim::NodeNames { servers: 2, nodes: 2 };
