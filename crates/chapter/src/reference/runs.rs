//! The runs that the reference links to, each with its expected result.

use super::{Expectation, Run};

pub const fn holds(words: &'static str, verdict: &'static str, link: &'static str) -> Run {
    Run { words, link, shows: Expectation::Holds(verdict), view: None }
}

pub const fn violated(words: &'static str, verdict: &'static str, link: &'static str) -> Run {
    Run { words, link, shows: Expectation::Violated(verdict), view: None }
}

/// Returns a run whose verdict is expected to have a specific label.
pub const fn says(
    words: &'static str,
    (verdict, label): (&'static str, &'static str),
    link: &'static str,
) -> Run {
    Run { words, link, shows: Expectation::Says(verdict, label), view: None }
}

pub const fn reads(
    words: &'static str,
    (reading, text): (&'static str, &'static str),
    link: &'static str,
) -> Run {
    Run { words, link, shows: Expectation::Reads(reading, text), view: None }
}

// Impossible, and the ways around.
pub const UNDECIDED: Run =
    violated("Nobody crashes, and nobody decides", "termination", "flp-triangle?len=800ms")
        .seen_in("run");
pub const ADVERSARY: Run =
    reads("Both decisions stay possible for", ("bivalent", "30 deliveries"), "bivalence?len=30");
pub const CHANCE: Run =
    holds("In a random order it is soon decided", "decided", "bivalence?player=chance");
pub const COIN: Run =
    holds("With a coin all decide", "termination", "flp-triangle?det=off&who=none&seed=20")
        .seen_in("run");
pub const COMMON_COIN: Run = reads(
    "Still undecided after four rounds, against an adversary and a common coin",
    ("adversary", "25.0 %"),
    "bivalence?coin=common",
);
pub const ON_TIME: Run =
    holds("All decide once messages are on time", "termination", "flp-triangle?async=off&seed=3")
        .seen_in("run");
pub const ROUNDS: Run = reads(
    "One may crash, and all decide in round",
    ("rounds", "2"),
    "flp-triangle?async=off&time=always&n=5&t=0.09",
);
pub const DETECTOR: Run = reads(
    "Decided in spite of wrong suspicions",
    ("mistakes", "6"),
    "bivalence?protocol=chandra-toueg&inputs=101",
);
pub const NEVER_WRONG: Run =
    holds("Nobody ever decides, and nobody disagrees", "agreement", "flp-triangle?live=off")
        .seen_in("run");
pub const ALWAYS_DONE: Run =
    violated("All decide, and two differ", "agreement", "flp-triangle?safe=off").seen_in("run");
pub const CLOSE: Run = holds(
    "Without a clock or a coin, all end close to each other",
    "close",
    "layers?show=close&n=6",
);
pub const ESCAPE: Run =
    holds("With messages on time, FLP no longer applies", "flp", "layers?async=off&from=cap");

// Partitions.
pub const STALE: Run = violated(
    "Cut off, it answers with an old value",
    "linearizable",
    "cap?mode=ap&pace=manual&clients=2&part=none&sync=0&lat=20ms&len=3s&ev=ic1-1@0.45,pCD@0.8,ic1-1@1,ic2-0@1.6,h@2.6",
);
pub const REFUSED: Run = violated(
    "Cut off, it refuses",
    "available",
    "cap?mode=cp&pace=manual&clients=2&part=none&lat=20ms&len=3s&ev=ic1-1@0.45,pCD@0.8,ic1-1@1,ic2-0@1.6,h@2.6",
);
pub const ANSWERED: Run = reads(
    "Answered on the smaller side of a cut",
    ("availability-smaller", "100 %"),
    "cap?mode=ap&t=4",
);
pub const HEALED: Run =
    reads("All replicas are equal again after", ("converge", "108 ms"), "cap?mode=ap&t=4");
pub const ONE_ORDER: Run =
    holds("All writes happen in one order", "linearizable", "cap?mode=cp&t=4");
pub const DISCARDED: Run = violated(
    "The last writer wins, and an acknowledged write is gone",
    "no-lost-write",
    "cap?mode=ap&part=none&merge=lww&pace=manual&clients=2&len=2s&ev=pCD@0.3,ic1-1@0.5,ic2-1@0.7,h@1&t=1.2",
);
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

// Stores as they are set up.
pub const LOG: Run = says("Leader and majority", ("class", "behaved as PC/EC"), "pacelc?store=log");
pub const FOLLOWER: Run =
    says("Reads from the nearest replica", ("class", "behaved as PC/EL"), "pacelc?store=follower");
pub const SESSION: Run =
    says("Reads that show one's own writes", ("class", "behaved as PC/EL"), "pacelc?store=session");
pub const SLOPPY: Run =
    says("Any two replicas answer", ("class", "behaved as PA/EC"), "pacelc?store=sloppy");
pub const NEAREST: Run =
    says("The nearest replica answers", ("class", "behaved as PA/EL"), "pacelc?store=one");
pub const QUORUM: Run =
    says("Two of three owners answer", ("class", "behaved as PC/EC"), "pacelc?store=strict");
pub const TIMELINE: Run =
    says("A master for each record", ("class", "behaved as PC/EL"), "pacelc?store=timeline");
pub const LEADER_ALONE: Run = violated(
    "The leader alone acknowledges, and writes are lost",
    "no-lost-write",
    "pacelc?store=leader&lead=iad",
);
pub const PRICE: Run = reads(
    "Waiting and refusing cost, at the prices set there, in a year",
    ("cost", "0.82 million $"),
    "pacelc?store=log",
);

// What levels of consistency cost, from Singapore.
pub const EVENTUAL: Run = reads(
    "A read in Singapore that waits for nobody",
    ("read", "1.0 ms"),
    "latency?level=eventual&pace=manual&len=3s&ev=ic1-1@1,ic3-0@1.1",
);
pub const MONOTONIC: Run = reads(
    "A read in Singapore, no older than the one before",
    ("read", "1.0 ms"),
    "latency?level=monotonic&pace=manual&len=3s&ev=ic1-1@1,ic3-0@1.1&t=3",
);
pub const OWN_WRITES: Run = reads(
    "A read of one's own write in Singapore",
    ("read", "1.0 ms"),
    "latency?level=ryw&pace=manual&len=3s&ev=ic3-1@1,ic3-0@1.5&t=3",
);
pub const CAUSAL: Run = reads(
    "A causal read in Singapore",
    ("read", "1.0 ms"),
    "latency?level=causal&pace=manual&len=3s&ev=ic1-1@1,ic3-0@1.1&t=3",
);
pub const SNAPSHOT: Run =
    holds("Four reads in a row see one state", "promise", "latency?level=snapshot&len=5s&t=5");
pub const BOUNDED: Run = violated(
    "Cut off for longer than the bound, it refuses",
    "available",
    "latency?level=bounded&refuse=on&part=minority&pace=manual&len=6s&ev=ic3-0@2,ic1-1@3.2,ic3-0@4&t=6",
);
pub const INDEX: Run = reads(
    "A linearizable read in Singapore",
    ("read", "295.0 ms"),
    "latency?level=index&pace=manual&len=3s&ev=ic1-1@1,ic3-0@1.1",
);
pub const LEASE_FAR: Run = reads(
    "A linearizable read in Singapore, if the leader has a lease",
    ("read", "226.0 ms"),
    "latency?level=lease&pace=manual&len=3s&ev=ic3-0@1.1&t=3",
);
pub const LEASE_NEAR: Run = reads(
    "A linearizable read beside a leader with a lease",
    ("read", "1.0 ms"),
    "latency?level=lease&from=iad&pace=manual&len=3s&ev=ic1-0@1.2,ic3-1@1.5",
);
pub const DUBLIN: Run = reads(
    "A leader in Virginia waits for Dublin, and not for Singapore",
    ("read", "70.0 ms"),
    "latency?level=index&from=iad&pace=manual&len=3s&ev=ic1-0@1.2&t=3",
);
pub const TRANSACTION: Run = reads(
    "A transaction that writes, in Singapore",
    ("txn-write", "364.0 ms"),
    "latency?level=log&pace=manual&len=3s&ev=ic1-1@1,ic3-0@1.1&t=3",
);
pub const LIGHT: Run = reads(
    "Light in fibre, from Singapore to Virginia and back",
    ("light", "152.2 ms"),
    "latency?level=index&pace=manual&len=3s&ev=ic3-0@1&t=3",
);

// Evidence.
pub const HEARTBEATS: Run = reads(
    "Heartbeats among five, all to all",
    ("rate", "59.8 /s"),
    "evidence-cost?kind=all&t=4.486666",
);
pub const RING: Run = reads("On a ring", ("rate", "14.9 /s"), "evidence-cost?kind=ring&t=4.486666");
pub const OVERSLEPT: Run = violated(
    "A paused holder answers after its lease",
    "in-time",
    "evidence?pace=manual&jitter=0%&len=3500ms&ev=ic1-1@0.3,zA@0.8,ic3-1@2,ic1-0@2.5,aA@2.8",
);
pub const FENCED: Run = holds(
    "The storage refuses its old token",
    "linearizable",
    "evidence?check=storage&pace=manual&jitter=0%&len=3500ms&ev=ic1-1@0.3,zA@0.8,ic3-1@2,ic1-0@2.5,aA@2.8",
);
pub const DRIFT: Run = violated(
    "Clocks drift by more than assumed, and two hold the lock",
    "one-holder",
    "evidence?drift=20%&pace=manual&jitter=0%&len=2500ms&ev=ic1-1@0.3,kAD@0.8,ic3-1@1.6,ic1-0@1.7",
);
pub const DEPOSED: Run = violated(
    "A leader of yesterday answers a read",
    "linearizable",
    "guardian?guard=read-index&n=3&pace=manual&jitter=0%&len=2500ms&ev=ic1-1@0.6,pB@0.8,zB@0.81,ic3-1@1.5,aB@1.75,ic2-0@1.76",
);
pub const FORGOTTEN_VOTE: Run = violated(
    "A server forgets its vote, and a term has two leaders",
    "election-safety",
    "guardian?guard=vote&n=3&pace=manual&jitter=0%&len=1500ms&ev=xB@0.8,pA@0.97,xC@0.97,rB@0.98,rC@1.1",
);
pub const TWICE: Run = violated(
    "A write that is asked for twice happens twice",
    "linearizable",
    "guardian?guard=dedup&n=3&pace=manual&jitter=0%&len=2s&ev=ic1-1@0.6,kAc1@0.65,ic3-0@0.69,mAc1@0.8,ic2-1@0.81,ic3-0@0.95,ic3-0@1.4",
);
pub const NO_CAUSE: Run = violated(
    "An answer is read before its question",
    "causes-first",
    "guardian?guard=causes&n=3&keys=2&pace=manual&jitter=0%&len=1s&ev=kAC@0.02,ic1-1@0.05,ic2-0@0.08,ic2-3@0.1,ic3-2@0.14,ic3-0@0.16,h@0.3",
);

// Guarantees and modes.
pub const TWO_CACHES: Run = reads(
    "Behind caches that keep 0.8 s and 1 s, a read is old by",
    ("oldest", "1.47 s"),
    "guarantees?cache=800ms&behind=1s&pace=manual&jitter=0%&len=4s&ev=ic1-1@0.4,ic1-0@0.6,ic2-1@0.7,ic1-0@1.5,ic1-0@2.25",
);
pub const FORGETFUL: Run = violated(
    "A cache forgets what you wrote",
    "linearizable",
    "guarantees?pace=manual&jitter=0%&len=3s&ev=ic1-1@0.6,ic1-0@0.9,ic1-1@1.1,ic1-0@1.3",
);
pub const LOCAL: Run = holds(
    "Two linearizable stores are linearizable together",
    "linearizable",
    "guarantees?chain=router:2:3,linearizable,linearizable&keys=2&pace=manual&jitter=0%&len=3s&ev=ic1-1@0.6,ic2-3@0.6,ic1-2@0.645,ic2-0@0.645",
);
pub const TWO_SEQUENTIAL: Run = violated(
    "Two sequentially consistent stores, and no order for both",
    "ceiling",
    "guarantees?chain=router:2:3,sequential,sequential&keys=2&pace=manual&jitter=0%&len=3s&ev=ic1-1@0.6,ic2-3@0.6,ic1-2@0.645,ic2-0@0.645",
);
pub const TWO_SERIALIZABLE: Run = violated(
    "Two serializable stores, and a cycle",
    "ceiling",
    "guarantees?chain=router:2:3,serializable,serializable&keys=2&pace=manual&jitter=0%&len=3s&ev=ic1-0@0.5,ic2-2@0.5,ic1-1@0.6,ic2-3@0.6,ic1-0@0.645,ic2-2@0.645,ic1-2@0.652,ic2-0@0.652",
);
pub const ANONYMOUS: Run = violated(
    "A gateway drops the identity",
    "ceiling",
    "guarantees?chain=gateway:anonymous,store&pace=manual&jitter=0%&len=3s&ev=ic1-1@0.6",
);
pub const TEN_SERVICES: Run = violated(
    "Ten services of 99.9 % fail more often than any one",
    "ceiling",
    "guarantees?chain=gateway:99.9%,gateway:99.9%,gateway:99.9%,gateway:99.9%,gateway:99.9%,gateway:99.9%,gateway:99.9%,gateway:99.9%,gateway:99.9%,eventual:99.9%&rate=100&reads=98%&len=6s",
);
pub const MODE_CP: Run = violated(
    "A replica that hears too few refuses",
    "available",
    "modes?part=none&pace=manual&jitter=0%&ev=ic1-1@0.7,pDE@1,ic3-0@1.5,h@2.5",
);
pub const MODE_AP: Run = violated(
    "It answers with what it has",
    "linearizable",
    "modes?mode=ap&part=none&pace=manual&jitter=0%&ev=ic1-1@0.7,pDE@1,ic1-1@1.3,ic3-0@1.6,h@2.5",
);
pub const MODE_LATE: Run = reads(
    "A replica believes the wrong thing for",
    ("longest", "0.20 s"),
    "modes?part=none&pace=manual&jitter=0%&ev=ic1-1@0.7,pDE@1,ic3-0@1.5,h@2.5",
);
pub const MODE_WRONG: Run = reads(
    "Nothing is cut, and replicas take silence for a cut. Times",
    ("fallen", "8"),
    "modes?n=3&wait=20ms&part=none&shape=lognormal&jitter=100%&lat=150ms",
);
pub const FLOOR: Run = reads(
    "Cut down the middle, it answers",
    ("availability-larger", "0 %"),
    "modes?part=middle&t=4",
);
pub const BACK: Run = reads(
    "Equal again after",
    ("converge", "341 ms"),
    "modes?part=none&pace=manual&jitter=0%&ev=ic1-1@0.7,pDE@1,ic3-0@1.5,h@2.5",
);

/// The run of the cluster that the operator's board displays.
pub const BOARD: Run =
    holds("Watch five replicas through a cut", "contract", "modes?mode=cp&wait=400ms&hold=300ms");

// Quorums and liars.
pub const INVERSION: Run = reads(
    "Quorums meet, and reads go back in time. Times",
    ("inversions", "1"),
    "quorums?n=3&r=2&w=2&wb=never&pace=manual&jitter=0%&len=1s&ev=ic1-1@0.05,ic1-1@0.3,kAB@0.345,kAC@0.345,mAB@0.37,kBC@0.37,ic2-0@0.4,mBC@0.5,kAB@0.5,ic3-0@0.55,h@0.7",
);
pub const TOO_MANY_LIARS: Run = violated(
    "Two liars where one was planned for",
    "nothing-forged",
    "quorums?system=masking&liars=2&pace=manual&jitter=0%&len=1s&ev=ic1-1@0.05,kBC@0.25,ic2-0@0.3",
);
pub const ONE_VOTE_LESS: Run =
    violated("One vote too few, and two differ", "agreement", "layers?show=pbft&quorum=small");
pub const PBFT_MESSAGES: Run = reads(
    "PBFT among 13, messages for a decision",
    ("messages", "312"),
    "layers?show=pbft&f=0&n=13&t=4",
);
pub const HOTSTUFF_MESSAGES: Run = reads(
    "HotStuff among 13, messages for a decision",
    ("messages", "84"),
    "layers?show=hotstuff&f=0&n=13&t=8",
);
pub const BYZANTINE_COIN: Run =
    holds("Agreement among liars, without any clock", "termination", "layers?show=coin");
pub const UNDONE: Run =
    violated("A decision is undone", "agreement", "layers?show=chain&n=5&f=2&len=45&seed=1");
pub const DEEP: Run = reads(
    "A tenth of all power attacks, two blocks deep. Of 10,000 attacks succeed",
    ("undone", "5.7 %"),
    "layers?show=chain&n=10&deep=2",
);
pub const THIRD: Run =
    holds("Seven processes decide, though two lie", "termination", "layers?show=pbft&n=7&f=2");
pub const HOTSTUFF_FOUR: Run = reads(
    "HotStuff among 4, messages for a decision",
    ("messages", "21"),
    "layers?show=hotstuff&f=0&t=8",
);
pub const ALL_ROUNDS: Run = holds(
    "Two crash, and after three rounds all agree",
    "agreement",
    "layers?show=flood&n=5&bad=2&rounds=3",
);
pub const FEW_ROUNDS: Run =
    violated("After two rounds they differ", "agreement", "layers?show=flood&n=5&bad=2&rounds=2");
pub const EARLY: Run = reads(
    "Five may crash and one does. All stop in round",
    ("rounds", "3"),
    "layers?show=flood&n=7&rounds=6",
);
pub const ALL_BUT_ONE: Run = holds(
    "Three of four crash, and the last one decides",
    "termination",
    "layers?show=flood&bad=3",
);
pub const NO_MISTAKE: Run = reads(
    "Messages are on time. Wrong suspicions",
    ("mistakes", "0"),
    "partitions?det=add&loss=0%&ev=xB@5&t=16",
);
pub const DEALT: Run =
    holds("Eleven decide, though one lies", "termination", "layers?show=rabin&n=11");
pub const LOCAL_COINS: Run =
    holds("Four decide, though one lies", "termination", "layers?show=local");
pub const EARLY_COIN: Run = says(
    "The version of 2014, against an adversary that reads the coin",
    ("termination", "not all have decided"),
    "layers?show=coin&sched=adversary",
);
pub const BOUND_COIN: Run = holds(
    "Bound before the coin is shown, four decide in spite of a liar who orders messages",
    "termination",
    "layers?show=coin&sched=adversary&bound=on",
);
pub const MERGED: Run = holds(
    "A counter that all change at once ends equal everywhere",
    "convergence",
    "layers?show=data",
);
pub const ADDED_UP: Run = violated(
    "The same counter, added up instead of merged, does not",
    "convergence",
    "layers?show=data&join=off",
);
pub const FRONTIER: Run = holds(
    "Two of five store a write, four elect a leader, and no linearizable design beats it in both",
    "frontier",
    "frontier?store=flexible&net=continents&runs=1&x=stored&y=asked&t=10",
);

// Failures as an operator meets them, and their fixes.
pub const HANG: Run = violated(
    "Three of five are frozen, and nobody is served",
    "available",
    "cap?mode=cp&part=none&len=56s&rate=1&lat=100ms&et=1s&ev=zC@5,zD@5,zE@5,aC@52,aD@52,aE@52",
);
pub const HANG_IS_SAFE: Run =
    holds("It hangs, and every answer is right", "linearizable", HANG.link);
pub const TWO_FROZEN: Run = holds(
    "Two of five are frozen, and the write is acknowledged",
    "available",
    "cap?mode=cp&part=none&len=1800ms&pace=manual&ev=zD@0.7,zE@0.7,ic1-1@1.5",
);
pub const WAIT_FOR_ALL: Run = violated(
    "One of three is down, and the write is never acknowledged",
    "available",
    "quorums?n=3&r=1&w=3&pace=manual&len=1200ms&ev=xC@0.1,ic1-1@0.3",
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
pub const TOO_FEW_ROUNDS: Run = violated(
    "Three crash in three rounds, and two differ",
    "agreement",
    "layers?show=flood&n=6&bad=3&early=off&rounds=3",
);
pub const PRE_VOTE: Run =
    holds("With a pre-vote the leader stays", "leader", "partitions?raft=on&prevote=on");
pub const WRITTEN_BACK: Run = holds(
    "Reads write back, and none goes back in time",
    "linearizable",
    "quorums?n=3&r=2&w=2&wb=needed&pace=manual&jitter=0%&len=1s&ev=ic1-1@0.05,ic1-1@0.3,kAB@0.345,kAC@0.345,mAB@0.37,kBC@0.37,ic2-0@0.4,mBC@0.5,kAB@0.5,ic3-0@0.55,h@0.7",
);
pub const DRIFT_ASSUMED: Run = holds(
    "The holder allows for the drift, and gives up in time",
    "one-holder",
    "evidence?rho=20%&drift=20%&pace=manual&jitter=0%&len=2500ms&ev=ic1-1@0.3,kAD@0.8,ic3-1@1.6,ic1-0@1.7",
);
pub const SIBLINGS: Run =
    holds("Both sides write, and no write is lost", "no-lost-write", "cap?mode=ap&part=middle&t=4");

// Transport.
pub const TCP_LATE: Run = reads(
    "One packet of 60 is lost. Frames late over TCP",
    ("tcp-stalled", "20.0 %"),
    "hol?loss=0%&ev=d20@0",
);
pub const QUIC_LATE: Run = reads(
    "One packet of 60 is lost. Frames late over QUIC",
    ("quic-stalled", "5.0 %"),
    "hol?loss=0%&ev=d20@0",
);
pub const LOSS_LIMITS: Run = reads(
    "A link for 1200 kB/s loses one packet in a hundred. TCP gets",
    ("tcp-goodput", "300.9 kB/s"),
    "hol?mode=window&loss=1%&rtt=100ms&queue=500&n=2000&pt=1ms",
);
