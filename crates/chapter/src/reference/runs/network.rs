//! Runs about failure detectors and transport protocols.

use super::{holds, reads, violated};
use crate::reference::Expectation::{Holds, Reads};
use crate::reference::Run;

pub const ONE_WAY: Run =
    reads("One process hears nobody. Wrong suspicions", ("mistakes", "4"), "partitions?len=14s");
pub const DEAF: Run = violated(
    "A server that hears nobody unseats leader after leader",
    "leader",
    "partitions?raft=on",
);
pub const LOSSY: Run = reads(
    "One message in ten is lost, and nobody crashes. Wrong suspicions",
    ("mistakes", "48"),
    "partitions?on=all&way=both&loss=10%&show=belief",
);
pub const FIXED: Run = reads(
    "Messages are late, and the timeout is fixed. Wrong suspicions in a minute",
    ("mistakes", "5590"),
    "partitions?on=all&way=both&loss=0%&to=100ms&det=fixed&at=0ms&for=60s&len=60s&jit=50ms&t=60",
);
pub const ADDITIVE: Run = reads(
    "The same with a timeout that grows with every mistake",
    ("mistakes", "46"),
    "partitions?on=all&way=both&loss=0%&to=100ms&det=add&at=0ms&for=60s&len=60s&jit=50ms&t=60",
);
pub const CRASH_FOUND: Run = holds(
    "All suspect a process that has crashed",
    "complete",
    "partitions?det=add&loss=0%&ev=xB@5&t=16",
);
pub const NO_MISTAKE: Run = reads(
    "Messages are on time. Wrong suspicions",
    ("mistakes", "0"),
    "partitions?det=add&loss=0%&ev=xB@5&t=16",
);
pub const SUSPICIOUS: Run = reads(
    "Messages are late, and nobody crashes. Wrong suspicions",
    ("mistakes", "1297"),
    "partitions?on=all&way=both&loss=0%&det=fixed&to=100ms&jit=50ms",
);
pub const PATIENT: Run = reads(
    "The crash is noticed after",
    ("detect", "4988 ms"),
    "partitions?loss=0%&det=fixed&to=5s&ev=xB@5",
);
pub const PRE_VOTE: Run =
    holds("With a pre-vote the leader stays", "leader", "partitions?raft=on&prevote=on");

pub const TCP_LATE: Run = reads(
    "One packet of 60 is lost. Frames late over TCP",
    ("tcp-stalled", "20.0 %"),
    "hol?loss=0%&ev=d20@0",
);
pub const QUIC_LATE: Run = reads(
    "One packet of 60 is lost. Frames late over QUIC",
    ("quic-stalled", "5.0 %"),
    "hol?loss=0%&ev=d20@0",
)
.and(&[Reads("tcp-stalled", "20.0 %"), Holds("quic-held")]);
pub const LOSS_LIMITS: Run = reads(
    "A link for 1200 kB/s loses one packet in a hundred. TCP gets",
    ("tcp-goodput", "300.9 kB/s"),
    "hol?mode=window&loss=1%&rtt=100ms&queue=500&n=2000&pt=1ms",
);
