//! Measures the availability of a region that is cut off, and the latency of a healthy store.

use crate::report::{Availability, Latency};
use consistency::history::OpStatus;
use consistency::{Op, RegisterOp};
use figure::stepper::Reply;
use machine::Time;
use scenario::Operation;

/// A request that takes longer has waited for a timer, because no round trip takes this long.
const PROMPT_MAX: Time = Time::s(1);

/// Returns the availability of reads and of writes. `ops` are a region's requests while it is cut
/// off, and the later ones begin at `later`.
pub fn availability(ops: &[Op<RegisterOp>], later: Time) -> [Availability; 2] {
    [true, false].map(|is_read| {
        let requests = || ops.iter().filter(|op| matches!(op.data, RegisterOp::Read(_)) == is_read);
        let succeeds = |op: &Op<RegisterOp>| op.end == OpStatus::Ok;
        let is_prompt =
            |op: &Op<RegisterOp>| op.ended.is_some_and(|end| end - op.invoked <= PROMPT_MAX);
        if !requests().any(succeeds) {
            Availability::No
        } else if requests().all(|op| succeeds(op) && is_prompt(op)) {
            Availability::Works
        } else if requests().filter(|op| op.invoked >= later).all(succeeds) {
            Availability::Delayed
        } else {
            Availability::Briefly
        }
    })
}

/// Returns the outcome of a region's requests while it is cut off, such as `reads=briefly writes=no`.
/// The later requests begin at `later`.
#[must_use]
pub fn cut_off_outcome(ops: &[Op<RegisterOp>], later: Time) -> String {
    outcome(availability(ops, later))
}

/// Writes the availability of reads and of writes as a run's outcome.
pub fn outcome(availability: [Availability; 2]) -> String {
    let [reads, writes] = availability.map(|it| match it {
        Availability::Works => "works",
        Availability::Briefly => "briefly",
        Availability::Delayed => "delayed",
        Availability::No => "no",
    });
    format!("reads={reads} writes={writes}")
}

/// Returns the durations of the last read and the last write in each region, if they all succeeded.
pub fn latencies(operations: &[Operation], regions: &[String]) -> Option<Vec<Latency>> {
    let duration = |server: u8, is_read: bool| {
        let mut requests = operations.iter().filter(|it| it.line.is_some());
        let last = requests.rfind(|it| it.server.0 == server && it.value.is_none() == is_read)?;
        let micros = (last.ended? - last.invoked).as_us();
        let has_failed = matches!(last.reply?, Reply::Refused | Reply::Unknown);
        (!has_failed).then_some(((micros + 500) / 1000).max(1) as u32)
    };
    let latency = |(region, server): (&String, u8)| {
        let (read_ms, write_ms) = (duration(server, true)?, duration(server, false)?);
        Some(Latency { region: region.clone(), read_ms, write_ms })
    };
    regions.iter().zip(0..).map(latency).collect()
}
