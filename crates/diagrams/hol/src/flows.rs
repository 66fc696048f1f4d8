//! Measures two congestion control algorithms. The first *flow* is the run's TCP connection. The
//! second sends the same data over TCP, either on the same link or on an identical link of its own.

use super::run::{BYTES, END, Lane, LinkConfig, PacketRecord, run_transport, setups};
use machine::Time;
use protocols::transport::{CongestionControl, RangeSet, TransportConfig};
use sim::LossReason;
use std::collections::BTreeSet;

/// The record of one flow.
pub struct FlowRecord {
    /// The times at which a segment arrived for the first time, in ascending order.
    pub arrivals: Vec<Time>,
    /// The send time and the queueing delay of each packet that the queue accepted.
    pub waits: Vec<(Time, Time)>,
}

impl FlowRecord {
    /// Returns the data that has arrived by `now`, in kilobytes.
    pub fn kilobytes(&self, now: Time) -> f64 {
        self.arrivals.partition_point(|at| *at <= now) as f64 * f64::from(BYTES) / 1e3
    }
}

/// The averages of one flow.
#[derive(Clone, Copy)]
pub struct Averages {
    /// The throughput in kB/s.
    pub throughput: f64,
    /// The queueing delay of a packet.
    pub queueing: Time,
}

/// The records of both flows.
pub struct Flows {
    /// The algorithm of each flow.
    pub controls: [CongestionControl; 2],
    /// The record of each flow.
    pub records: [FlowRecord; 2],
    /// The time at which each flow's last segment arrived, if all did.
    pub done: [Option<Time>; 2],
    /// True if the flows compete for one link.
    pub is_shared: bool,
}

impl Flows {
    /// Reads the flows from the run over TCP. If `second` has a link of its own, it is simulated.
    pub fn of(
        tcp: &Lane,
        workload: &TransportConfig,
        second: CongestionControl,
        link: &LinkConfig,
        drops: &BTreeSet<u32>,
    ) -> Self {
        let (mut flows, is_shared) = (records(tcp, link), link.is_shared);
        if !is_shared {
            let workload = workload.with_control(second);
            let (setup, _) = setups(&workload, link, drops);
            [flows[1], _] = records(&run_transport(&setup, &workload, link), link);
        }
        let last = workload.packets as usize - 1;
        let done = flows.each_ref().map(|flow| flow.arrivals.get(last).copied());
        Self { controls: [workload.control(), second], records: flows, done, is_shared }
    }

    /// Returns each flow's averages up to `now` or its completion. On a shared link, they end with
    /// the first completion, after which the other flow has no competitor.
    pub fn averages(&self, now: Time) -> [Averages; 2] {
        let ends = self.done.map(|done| done.unwrap_or(now).min(now));
        [0, 1].map(|index| {
            let end = if self.is_shared { ends[0].min(ends[1]) } else { ends[index] };
            let flow = &self.records[index];
            let waits = &flow.waits[..flow.waits.partition_point(|(at, _)| *at <= end)];
            let throughput = flow.kilobytes(end) / end.max(Time::us(1)).as_s_f64();
            Averages { throughput, queueing: mean_wait(waits) }
        })
    }
}

/// Returns the mean queueing delay in a part of [`FlowRecord::waits`].
pub fn mean_wait(waits: &[(Time, Time)]) -> Time {
    waits.iter().fold(Time::ZERO, |sum, (_, wait)| sum + *wait) / waits.len().max(1) as u64
}

/// Reads the records of the main flow and of its competitor from the run over TCP.
fn records(lane: &Lane, link: &LinkConfig) -> [FlowRecord; 2] {
    let flows = [&lane.transmissions, &lane.competing];
    let mut records =
        flows.map(|packets| FlowRecord { arrivals: arrivals(packets), waits: Vec::new() });
    let mut accepted: Vec<_> =
        (0..2).flat_map(|flow| flows[flow].iter().map(move |it| (flow, it))).collect();
    accepted.retain(|(_, packet)| packet.lost != Some(LossReason::Queue));
    accepted.sort_by_key(|(_, packet)| packet.id);
    // A packet's arrival time does not give its wait, because reordering delays packets too.
    let packet_time = Time::us(u64::from(BYTES) * 1_000_000 / link.rate().max(1));
    let mut busy_until = Time::ZERO;
    for (flow, &PacketRecord { sent, .. }) in accepted {
        records[flow].waits.push((sent, busy_until.saturating_sub(sent)));
        busy_until = busy_until.max(sent) + packet_time;
    }
    records
}

/// Returns the times at which a segment arrived for the first time.
fn arrivals(packets: &[PacketRecord]) -> Vec<Time> {
    let mut arrived: Vec<_> =
        packets.iter().filter(|it| it.lost.is_none() && it.ended <= END).collect();
    arrived.sort_by_key(|packet| packet.ended);
    let mut bytes = RangeSet::default();
    arrived.retain(|packet| packet.data.iter().any(|range| bytes.insert(range)));
    arrived.iter().map(|packet| packet.ended).collect()
}
