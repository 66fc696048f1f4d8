//! Runs that measure the latency of consistency levels across regions.

use super::{holds, reads, violated};
use crate::reference::Expectation::{Holds, Reads};
use crate::reference::Run;

pub const EVENTUAL: Run = reads(
    "An eventually consistent read in Singapore",
    ("read", "1.0 ms"),
    "latency?level=eventual&pace=manual&len=3s&ev=ic1-1@1,ic3-0@1.1",
);
pub const MONOTONIC: Run = reads(
    "A monotonic read in Singapore",
    ("read", "1.0 ms"),
    "latency?level=monotonic&pace=manual&len=3s&ev=ic1-1@1,ic3-0@1.1&t=3",
)
.and(&[Holds("promise")]);
pub const OWN_WRITES: Run = reads(
    "A read of one's own write in Singapore",
    ("read", "1.0 ms"),
    "latency?level=ryw&pace=manual&len=3s&ev=ic3-1@1,ic3-0@1.5&t=3",
)
.and(&[Holds("promise")]);
pub const SESSION_TOKEN: Run = holds(
    "A client writes at one replica, and reads its own write at another",
    "promise",
    "latency?level=ryw&move=on&pace=manual&len=4s&ev=ic1-1@1,ic1-0@1.5&t=4",
)
.and(&[Reads("writes", "1"), Reads("reads", "1"), Reads("stale", "0")]);
pub const CAUSAL: Run = reads(
    "A causal read in Singapore",
    ("read", "1.0 ms"),
    "latency?level=causal&pace=manual&len=3s&ev=ic1-1@1,ic3-0@1.1&t=3",
)
.and(&[Holds("promise")]);
pub const SNAPSHOT: Run = reads(
    "A read-only snapshot needs no commit. Read latency",
    ("read", "1.0 ms"),
    "latency?level=snapshot&len=5s&t=5",
)
.and(&[Holds("promise")]);
pub const BOUNDED: Run = violated(
    "With a bound of 1 s, a replica answers a read before a partition, and refuses one 1.5 s into it",
    "available",
    "latency?level=bounded&refuse=on&age=1s&part=minority&pace=manual&len=6s&ev=ic3-0@2,ic1-1@3.2,ic3-0@4.5&t=6",
)
.and(&[Reads("reads", "1"), Reads("refused", "1"), Holds("promise")]);
pub const INDEX: Run = reads(
    "A linearizable read in Singapore",
    ("read", "295.0 ms"),
    "latency?level=index&pace=manual&len=3s&ev=ic1-1@1,ic3-0@1.1",
)
.and(&[Holds("linearizable")]);
pub const INDEX_PARTITIONED: Run = violated(
    "During a partition, the same read gets no answer",
    "available",
    "latency?level=index&part=minority&pace=manual&len=6s&ev=ic3-0@3.5&t=6",
)
.and(&[Reads("reads", "0")]);
pub const LEASE_FAR: Run = reads(
    "A linearizable read in Singapore, if the leader has a lease",
    ("read", "226.0 ms"),
    "latency?level=lease&pace=manual&len=3s&ev=ic3-0@1.1&t=3",
)
.and(&[Holds("linearizable")]);
pub const LEASE_NEAR: Run = reads(
    "A linearizable read in the leader's region, if the leader has a lease",
    ("read", "1.0 ms"),
    "latency?level=lease&from=iad&pace=manual&len=3s&ev=ic1-0@1.2,ic3-1@1.5",
)
.and(&[Holds("linearizable")]);
pub const MAJORITY_WRITE: Run = reads(
    "A write in the leader's region waits for a majority, even with a lease",
    ("write", "70.0 ms"),
    "latency?level=lease&from=iad&pace=manual&len=3s&ev=ic1-1@1,ic1-0@1.2&t=3",
)
.and(&[Holds("linearizable")]);
pub const LEADER_WRITE: Run = reads(
    "The same write, if the leader alone acknowledges it",
    ("write", "1.0 ms"),
    "latency?level=lease&ack=leader&from=iad&pace=manual&len=3s&ev=ic1-1@1,ic1-0@1.2&t=3",
);
pub const EPAXOS_FAST: Run = reads(
    "A write from Singapore with EPaxos, which has no leader",
    ("write", "166.5 ms"),
    "latency?level=epaxos&pace=manual&len=3s&ev=ic3-1@1&t=3",
);
pub const EPAXOS_SLOW: Run = reads(
    "The same write, if it conflicts with another",
    ("write", "332.0 ms"),
    "latency?level=epaxos&pace=manual&len=3s&ev=ic1-1@1,ic3-1@1&t=3",
);
pub const DUBLIN: Run = reads(
    "A leader in Virginia waits for Dublin, and not for Singapore",
    ("read", "70.0 ms"),
    "latency?level=index&from=iad&pace=manual&len=3s&ev=ic1-0@1.2&t=3",
);
pub const TRANSACTION: Run = reads(
    "A strictly serializable transaction from Singapore that writes to two shards",
    ("txn-write", "364.0 ms"),
    "latency?level=log&pace=manual&len=3s&ev=ic1-1@1,ic3-0@1.1&t=3",
);
pub const COMMIT_WAIT: Run = reads(
    "The same transaction with commit wait, if clocks may be wrong by 100 ms instead of 4 ms",
    ("txn-write", "495.0 ms"),
    "latency?level=log&eps=100ms&pace=manual&len=3s&ev=ic1-1@1,ic3-0@1.1&t=3",
);
pub const LIGHT: Run = reads(
    "Round-trip time of light in fibre between Singapore and Virginia",
    ("light", "152.2 ms"),
    "latency?level=index&pace=manual&len=3s&ev=ic3-0@1&t=3",
);
