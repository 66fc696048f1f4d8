//! Closed-form predictions of how many frames are late, and by how much. They assume that each
//! packet is lost independently with probability p and retransmitted d packet-times later. A
//! packet-time is the interval between two packets.
//!
//! A frame is late by d - l packet-times if the nearest lost packet that it depends on was sent l
//! packet-times before its own. Over TCP, a frame depends on every earlier packet. Over QUIC, it
//! depends only on packets that carry its stream.
//!
//! If m of the last d packets can block a frame, the fraction of late frames is 1 - (1-p)^m. With
//! one frame per packet and k streams, m = d over TCP and m = d/k over QUIC. A frame that spans
//! several packets is due with the last of them, and depends on the others as on earlier packets.

use super::params::Params;
use machine::Time;
use protocols::transport::{CongestionControl, Pacing, TransportConfig};
use std::iter::successors;

/// The expected frame delays over one transport.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct ExpectedDelay {
    /// The fraction of frames that are late.
    pub late_share: f64,
    /// The mean delay over all frames, in packet-times.
    pub mean_delay: f64,
}

/// The closed-form predictions for a run. A field is `None` if no formula applies.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Prediction {
    /// The frame delays over TCP and QUIC, in the ideal model.
    pub frames: Option<[ExpectedDelay; 2]>,
    /// The time at which all data has arrived in the ideal model, in microseconds.
    pub done: Option<f64>,
    /// NewReno's goodput by the Mathis formula, in bytes per second. It applies only when loss, not
    /// the link rate, limits the goodput.
    pub goodput: Option<f64>,
}

impl Prediction {
    /// Predicts a run in which each packet is lost independently with probability `loss`.
    pub fn of(params: &Params, loss: f64) -> Self {
        let workload = params.transport();
        let resend_after = params.resend_after as u32;
        let link = params.link_config();
        match workload.pace {
            Pacing::Ideal { slot_duration: packet_time, .. } => {
                let frames = [1, workload.streams]
                    .map(|sequences| expected(&workload, sequences, resend_after, loss));
                // The frame model does not cover headers that QPACK blocks.
                let frames = (!workload.qpack).then_some(frames);
                let packet_times = f64::from(workload.packets - 1)
                    + completion(workload.packets, resend_after, loss);
                let done = packet_times * packet_time.as_us() as f64 + link.one_way.as_us() as f64;
                Self { frames, done: Some(done), goodput: None }
            }
            Pacing::Window { control, .. } => {
                let link_rate = f64::from(workload.packet_size) / params.packet_time.as_s_f64();
                let goodput = (loss > 0.0 && control == CongestionControl::NewReno)
                    .then(|| mathis(workload.packet_size, params.rtt, loss))
                    .filter(|goodput| *goodput < link_rate && !link.is_shared);
                Self { goodput, ..Self::default() }
            }
        }
    }
}

/// Returns the expected delay, averaged over all frames of the workload. The frames form
/// `sequences` independently ordered sequences: one for TCP, and one per stream for QUIC. A lost
/// packet is retransmitted after `resend_after` packet-times.
pub fn expected(
    workload: &TransportConfig,
    sequences: u32,
    resend_after: u32,
    loss: f64,
) -> ExpectedDelay {
    let frames = workload.all_frames();
    let mut sum = ExpectedDelay::default();
    for frame in 0..frames {
        let packets = |frame: u32| workload.packets(&workload.frame(frame));
        let dependencies = successors(Some(frame), |frame| frame.checked_sub(sequences));
        // A lag is the distance back from the frame's last packet to one that it depends on.
        let lags = dependencies.flat_map(|frame| packets(frame).rev());
        let lags = lags.map(|packet| packets(frame).end - 1 - packet);
        // The probability that no nearer packet was lost.
        let mut none_lost = 1.0;
        let mut first_uncounted_lag = 0;
        for lag in lags.take_while(|lag| *lag < resend_after) {
            // A packet that carries several of the frames must count only once.
            if lag >= first_uncounted_lag {
                sum.mean_delay += f64::from(resend_after - lag) * loss * none_lost;
                none_lost *= 1.0 - loss;
                first_uncounted_lag = lag + 1;
            }
        }
        sum.late_share += 1.0 - none_lost;
    }
    let count = f64::from(frames);
    ExpectedDelay { late_share: sum.late_share / count, mean_delay: sum.mean_delay / count }
}

/// Returns the expected time by which loss delays the end of a transfer, in packet-times. For both
/// transports, this is the delay of the last packet over TCP in the ideal model.
pub fn completion(packets: u32, resend_after: u32, loss: f64) -> f64 {
    let (mut delay, mut none_lost) = (0.0, 1.0);
    for lag in 0..resend_after.min(packets) {
        delay += f64::from(resend_after - lag) * loss * none_lost;
        none_lost *= 1.0 - loss;
    }
    delay
}

/// Returns NewReno's goodput in bytes per second when loss, not the link or its queue, limits it: C
/// (MSS / RTT) / sqrt(p). See Mathis et al. 1997, eq. 3, without delayed acknowledgements. C is
/// 1.31 for independent losses (their table 1), and sqrt(3/2) = 1.22 if every (1/p)-th packet is
/// lost.
pub fn mathis(bytes: u32, rtt: Time, loss: f64) -> f64 {
    1.31 * f64::from(bytes) / rtt.as_s_f64() / loss.sqrt()
}
