//! Closed-form predictions of how many frames are late, and by how much. They assume that each
//! packet is lost independently with probability p and retransmitted d packet-times later.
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
    pub stalled: f64,
    /// The mean delay over all frames, in packet-times.
    pub late: f64,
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
    /// What they say of a run in which each packet is lost with the same chance.
    pub fn of(params: &Params, loss: f64) -> Self {
        let (load, later, link) = (params.transport(), params.later as u32, params.lossy());
        match load.pace {
            Pacing::Ideal { every, .. } => {
                let frames = [1, load.streams].map(|orders| expected(&load, orders, later, loss));
                // A header that waits for others is not in the model of frames.
                let frames = Some(frames).filter(|_| !load.qpack);
                let turns = f64::from(load.packets - 1) + completion(load.packets, later, loss);
                let done = turns * every.as_us() as f64 + link.one_way.as_us() as f64;
                Self { frames, done: Some(done), goodput: None }
            }
            Pacing::Window { control, .. } => {
                let link = f64::from(load.bytes) / params.every.as_s_f64();
                let goodput = (loss > 0.0 && control == CongestionControl::NewReno)
                    .then(|| mathis(load.bytes, params.rtt, loss))
                    .filter(|goodput| *goodput < link);
                Self { goodput, ..Self::default() }
            }
        }
    }
}

/// The expectation for this load from its first frame to its last, with frames in `sequences` that
/// are ordered each by itself: 1 is TCP, as many as streams is QUIC.
pub fn expected(load: &TransportConfig, sequences: u32, later: u32, loss: f64) -> ExpectedDelay {
    let frames = load.all_frames();
    let mut sum = ExpectedDelay::default();
    for frame in 0..frames {
        let packets = |frame: u32| load.packets(&load.frame(frame));
        let before = successors(Some(frame), |frame| frame.checked_sub(sequences));
        let lags = before.flat_map(|frame| packets(frame).rev());
        let lags = lags.map(|packet| packets(frame).end - 1 - packet);
        let (mut arrives, mut next) = (1.0, 0);
        for lag in lags.take_while(|lag| *lag < later) {
            if lag >= next {
                sum.late += f64::from(later - lag) * loss * arrives;
                arrives *= 1.0 - loss;
                next = lag + 1;
            }
        }
        sum.stalled += 1.0 - arrives;
    }
    let count = f64::from(frames);
    ExpectedDelay { stalled: sum.stalled / count, late: sum.late / count }
}

/// When the last packet's worth of an ideal load is there, in packet-times after it would be
/// without loss: as late as the last packet over TCP, over both transports.
pub fn completion(packets: u32, later: u32, loss: f64) -> f64 {
    let (mut late, mut arrives) = (0.0, 1.0);
    for lag in 0..later.min(packets) {
        late += f64::from(later - lag) * loss * arrives;
        arrives *= 1.0 - loss;
    }
    late
}

/// NewReno's goodput in bytes a second, where losses and not the link or its queue decide it:
/// C (MSS / RTT) / sqrt(p). Mathis et al. 1997, eq. 3, without delayed acknowledgements; C is 1.31 where
/// packets are lost independently (their table 1), sqrt(3/2) = 1.22 where every (1/p)-th is.
pub fn mathis(bytes: u32, rtt: Time, loss: f64) -> f64 {
    1.31 * f64::from(bytes) / rtt.as_s_f64() / loss.sqrt()
}
