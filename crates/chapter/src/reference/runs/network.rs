//! Runs about failure detectors and transport protocols.

use super::{holds, reads, violated};
use crate::reference::Expectation::{Holds, Reads};
use crate::reference::Run;

pub const ONE_WAY: Run = reads(
    "One process receives no messages. False suspicions",
    ("mistakes", "4"),
    "partitions?len=14s",
);
pub const DEAF: Run = violated(
    "A server that receives no messages deposes one leader after another",
    "leader",
    "partitions?raft=on",
);
pub const LOSSY: Run = reads(
    "One message in ten is lost, and no process crashes. False suspicions",
    ("mistakes", "48"),
    "partitions?on=all&way=both&loss=10%&show=belief",
);
pub const FIXED: Run = reads(
    "Messages are delayed, and the timeout is fixed. False suspicions in one minute",
    ("mistakes", "5590"),
    "partitions?on=all&way=both&loss=0%&to=100ms&det=fixed&at=0ms&for=60s&len=60s&jit=50ms&t=60",
);
pub const ADDITIVE: Run = reads(
    "The timeout grows after every mistake. False suspicions in one minute",
    ("mistakes", "46"),
    "partitions?on=all&way=both&loss=0%&to=100ms&det=add&at=0ms&for=60s&len=60s&jit=50ms&t=60",
);
pub const CRASH_FOUND: Run = holds(
    "All other processes suspect a crashed process",
    "complete",
    "partitions?det=add&loss=0%&ev=xB@5&t=16",
);
pub const NO_MISTAKE: Run = reads(
    "Messages arrive on time. False suspicions",
    ("mistakes", "0"),
    "partitions?det=add&loss=0%&ev=xB@5&t=16",
);
pub const PRE_VOTE: Run =
    holds("With pre-vote, the leader is stable", "leader", "partitions?raft=on&prevote=on");

pub const TCP_LATE: Run = reads(
    "One packet in 60 is lost. Frames delayed over TCP",
    ("tcp-stalled", "20.0 %"),
    "hol?loss=0%&ev=d20@0",
);
pub const QUIC_LATE: Run = reads(
    "One packet in 60 is lost. Frames delayed over QUIC",
    ("quic-stalled", "5.0 %"),
    "hol?loss=0%&ev=d20@0",
)
.and(&[Reads("tcp-stalled", "20.0 %"), Holds("quic-held")]);
pub const LOSS_LIMITS: Run = reads(
    "A 1200 kB/s link loses one packet in a hundred. TCP goodput",
    ("tcp-goodput", "300.9 kB/s"),
    "hol?mode=window&loss=1%&rtt=100ms&queue=500&n=2000&pt=1ms",
);
