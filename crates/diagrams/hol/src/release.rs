//! A *release*: the delivery of a stream's held frames, when the gap before them is filled.
//!
//! A delivery takes no time in the run. The main picture stretches it over a few packet-times, in
//! which the held packets turn green in their order.

use crate::run::Lane;
use crate::target::{HolTarget, lane_target};
use machine::Time;
use protocols::transport::TransportConfig;
use scene::Target;

/// The number of packet-times in which the held packets turn green.
pub const PACKET_TIMES: u64 = 4;

/// The held frames of one stream that are delivered together.
pub struct Release {
    /// The target of the delivered frames.
    pub target: Target,
    /// The arrival of the first frame.
    pub arrived: Time,
    /// The time of the delivery.
    pub at: Time,
    /// The time at which the picture has finished showing the delivery.
    pub until: Time,
}

/// Returns the releases of a stream that are under way at `now`. All are over at the run's `end`.
pub fn releases(
    workload: &TransportConfig,
    lane: &Lane,
    stream: u32,
    packet_time: Time,
    (now, end): (Time, Time),
) -> Vec<Release> {
    let release = |frame: u32| {
        let (arrived, at) = (lane.arrived[frame as usize]?, lane.delivered[frame as usize]?);
        let until = end.min(at + packet_time * PACKET_TIMES);
        (arrived < at && (at..until).contains(&now)).then(|| Release {
            target: lane_target(HolTarget::Delivered, lane.transport, frame),
            arrived,
            at,
            until,
        })
    };
    let frames = (stream..workload.all_frames()).step_by(workload.streams as usize);
    let mut releases: Vec<_> = frames.filter_map(release).collect();
    releases.dedup_by_key(|it| it.at);
    releases
}
