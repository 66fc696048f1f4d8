//! The code that the products without a leader share. In these, every replica accepts writes.

use super::{ClockBound, Profile};
use machine::Time;
use protocols::store::dynamo::{Completion, ConflictResolution, Dynamo, Timestamps};

/// The time after which a coordinator repeats an unanswered message.
pub(super) const RETRANSMISSION: Time = Time::s(1);

/// Returns the rules that these products share. Every server owns every key. A coordinator repeats
/// an unanswered message, as TCP would, and a slow request raises no suspicion.
pub(super) fn base(servers: u8, r: u8, w: u8) -> Dynamo {
    Dynamo {
        servers,
        n: servers,
        r,
        w,
        conflict: ConflictResolution::LastWriterWins,
        timestamps: Timestamps::PlainWallClock,
        completion: Completion::BlockingRepair,
        sloppy: false,
        handoff: Some(Time::s(10)),
        // Operators schedule repairs, usually days apart.
        anti_entropy: None,
        // Cassandra's phi reaches the threshold of 8 after 8 ln 10 heartbeat intervals.
        suspect_after: Time::s(18),
        retransmission: Some(RETRANSMISSION),
        reports_read_timeouts: true,
        reads_locally: true,
        repairs_in_background: false,
        ..Dynamo::default()
    }
}

/// Returns the profile of a `store` with three servers, apart from its timers.
pub(super) fn profile(store: &Dynamo) -> Profile {
    // An isolated server accepts writes, and the other side answers reads without them.
    let is_available = store.servers_needed(true, 2) <= 1 && store.servers_needed(false, 1) <= 2;
    Profile { clocks: ClockBound::Unbounded, is_available, is_fast: true, ..Profile::BASE }
}
