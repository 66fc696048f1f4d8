//! Runs about leases, safety mechanisms, composed services and modes of operation.

use super::{holds, reads, violated};
use crate::reference::Expectation::{Holds, Reads, Violated};
use crate::reference::Run;

pub const OVERSLEPT: Run = violated(
    "The holder's clock stops during a pause, so it answers a read after its lease has expired",
    "in-time",
    "evidence?pace=manual&jitter=0%&len=3500ms&ev=ic1-1@0.3,zA@0.8,ic3-1@2,ic1-0@2.5,aA@2.8",
)
.and(&[Violated("linearizable"), Reads("served", "1")]);
pub const RUNNING_CLOCK: Run = holds(
    "With a clock that keeps running during the pause, the holder does not answer that read",
    "in-time",
    "evidence?clock=monotonic&pace=manual&jitter=0%&len=3500ms&ev=ic1-1@0.3,zA@0.8,ic3-1@2,ic1-0@2.5,aA@2.8",
)
.and(&[Reads("served", "0")]);
pub const LATE_WRITE: Run = violated(
    "The holder is paused after it checks its lease, and the storage accepts its late write",
    "ascending",
    "evidence?clock=monotonic&buffer=200ms&pace=manual&jitter=0%&timeout=3s&len=3500ms&ev=ic1-1@0.7,zA@0.8,ic3-1@2,aA@2.8,ic3-0@2.9,iD-0@3,ic3-0@3.3",
)
.and(&[Violated("in-time"), Violated("linearizable"), Reads("late", "1")]);
pub const FENCED: Run = holds(
    "The storage checks fencing tokens, and rejects the late write",
    "ascending",
    "evidence?check=storage&clock=monotonic&buffer=200ms&pace=manual&jitter=0%&timeout=3s&len=3500ms&ev=ic1-1@0.7,zA@0.8,ic3-1@2,aA@2.8,ic3-0@2.9,iD-0@3,ic3-0@3.3",
)
.and(&[Reads("fenced", "1"), Holds("in-time"), Holds("linearizable")]);
pub const DRIFT: Run = violated(
    "Clocks drift by more than assumed, and two nodes hold the lock at once",
    "one-holder",
    "evidence?drift=20%&pace=manual&jitter=0%&len=2500ms&ev=ic1-1@0.3,kAD@0.8,ic3-1@1.6,ic1-0@1.7",
);
pub const DRIFT_ASSUMED: Run = holds(
    "The holder allows for clock drift, and gives up its lease in time",
    "one-holder",
    "evidence?rho=20%&drift=20%&pace=manual&jitter=0%&len=2500ms&ev=ic1-1@0.3,kAD@0.8,ic3-1@1.6,ic1-0@1.7",
)
.and(&[Holds("in-time")]);

pub const HEARTBEATS: Run = reads(
    "Message rate of all-to-all heartbeats among five nodes",
    ("rate", "40 /s"),
    "evidence-cost?kind=all&t=4.486666",
);
pub const RING: Run = reads(
    "Message rate of heartbeats on a ring",
    ("rate", "10 /s"),
    "evidence-cost?kind=ring&t=4.486666",
);

pub const CAUSAL_PARTITIONED: Run = holds(
    "A causally consistent store answers reads and writes on both sides of a partition",
    "available",
    "guardian?guard=causes&on=on&part=minority&keys=2&t=3",
)
.and(&[
    Holds("causes-first"),
    Reads("availability-larger", "100 %"),
    Reads("availability-smaller", "100 %"),
]);
pub const DEPOSED: Run = violated(
    "A deposed leader answers a read with a stale value",
    "linearizable",
    "guardian?guard=read-index&n=3&pace=manual&jitter=0%&len=2500ms&ev=ic1-1@0.6,pB@0.8,zB@0.81,ic3-1@1.5,aB@1.75,ic2-0@1.76",
)
.and(&[Reads("stale", "1"), Holds("election-safety")]);
pub const FORGOTTEN_VOTE: Run = violated(
    "A server forgets its vote, and a term has two leaders",
    "election-safety",
    "guardian?guard=vote&n=3&pace=manual&jitter=0%&len=1500ms&ev=xB@0.8,pA@0.97,xC@0.97,rB@0.98,rC@1.1",
);
pub const TWICE: Run = violated(
    "A retried write is applied twice",
    "linearizable",
    "guardian?guard=dedup&n=3&pace=manual&jitter=0%&len=2s&ev=ic1-1@0.6,kAc1@0.65,ic3-0@0.69,mAc1@0.8,ic2-1@0.81,ic3-0@0.95,ic3-0@1.4",
);
pub const NO_CAUSE: Run = violated(
    "Without dependency tracking, a client reads an answer before its question",
    "causes-first",
    "guardian?guard=causes&n=3&keys=2&pace=manual&jitter=0%&len=1s&ev=kAC@0.02,ic1-1@0.05,ic2-0@0.08,ic2-3@0.1,ic3-2@0.14,ic3-0@0.16,h@0.3",
);

pub const TWO_CACHES: Run = reads(
    "Staleness of a read through two caches with TTLs of 0.8 s and 1 s",
    ("oldest", "1.47 s"),
    "guarantees?cache=800ms&behind=1s&pace=manual&jitter=0%&len=4s&ev=ic1-1@0.4,ic1-0@0.6,ic2-1@0.7,ic1-0@1.5,ic1-0@2.25",
);
pub const LOCAL: Run = holds(
    "Two linearizable stores are linearizable together",
    "linearizable",
    "guarantees?chain=router:2:3,linearizable,linearizable&keys=2&pace=manual&jitter=0%&len=3s&ev=ic1-1@0.6,ic2-3@0.6,ic1-2@0.645,ic2-0@0.645",
);
pub const TWO_SEQUENTIAL: Run = violated(
    "Two sequentially consistent stores are not sequentially consistent together",
    "ceiling",
    "guarantees?chain=router:2:3,sequential,sequential&keys=2&pace=manual&jitter=0%&len=3s&ev=ic1-1@0.6,ic2-3@0.6,ic1-2@0.645,ic2-0@0.645",
)
.because("Violation of order");
pub const TWO_SERIALIZABLE: Run = violated(
    "Two serializable stores together produce a dependency cycle",
    "ceiling",
    "guarantees?chain=router:2:3,serializable,serializable&keys=2&pace=manual&jitter=0%&len=3s&ev=ic1-0@0.5,ic2-2@0.5,ic1-1@0.6,ic2-3@0.6,ic1-0@0.645,ic2-2@0.645,ic1-2@0.652,ic2-0@0.652",
)
.because("Violation of visibility");
pub const ANONYMOUS: Run = violated(
    "A gateway drops the caller's identity",
    "ceiling",
    "guarantees?chain=gateway:anonymous,store&pace=manual&jitter=0%&len=3s&ev=ic1-1@0.6",
)
.because("Violation of auth");
pub const TEN_SERVICES: Run = reads(
    "Ten services in a chain are each 99.9 % available. Requests answered",
    ("served", "98.86 %"),
    "guarantees?chain=gateway:99.9%,gateway:99.9%,gateway:99.9%,gateway:99.9%,gateway:99.9%,gateway:99.9%,gateway:99.9%,gateway:99.9%,gateway:99.9%,eventual:99.9%&rate=100&reads=98%&len=6s",
);

pub const MODE_CP: Run = violated(
    "A replica that cannot reach a majority refuses a read, as its mode specifies",
    "available",
    "modes?part=none&pace=manual&jitter=0%&ev=ic1-1@0.7,pDE@1,ic3-0@1.5,h@2.5",
)
.and(&[Reads("refused", "1"), Holds("contract")]);
pub const MODE_AP: Run = violated(
    "A replica in the minority answers a read with a stale value",
    "linearizable",
    "modes?mode=ap&part=none&pace=manual&jitter=0%&ev=ic1-1@0.7,pDE@1,ic1-1@1.3,ic3-0@1.6,h@2.5",
)
.and(&[Reads("stale", "1"), Holds("available")]);
pub const MODE_LATE: Run = reads(
    "The longest time that a replica stays in the wrong mode",
    ("longest", "0.20 s"),
    "modes?part=none&pace=manual&jitter=0%&ev=ic1-1@0.7,pDE@1,ic3-0@1.5,h@2.5",
);
pub const MODE_WRONG: Run = reads(
    "Messages are only slow, and the history stays linearizable. Times that a replica assumes a partition",
    ("fallen", "8"),
    "modes?n=3&wait=20ms&part=none&shape=lognormal&jitter=100%&lat=150ms",
)
.and(&[Holds("linearizable")]);
pub const FLOOR: Run = reads(
    "No side of the partition has a majority. Requests answered",
    ("availability-larger", "0 %"),
    "modes?part=middle&t=4",
)
.and(&[Reads("availability-smaller", "0 %")]);
pub const BACK: Run = reads(
    "Time for the replicas to converge after the partition heals",
    ("converge", "341 ms"),
    "modes?part=none&pace=manual&jitter=0%&ev=ic1-1@0.7,pDE@1,ic3-0@1.5,h@2.5",
);
/// The run of the cluster that the operator's board displays.
pub const BOARD: Run = holds(
    "Watch five replicas during a partition",
    "contract",
    "modes?mode=cp&wait=400ms&hold=300ms",
);
