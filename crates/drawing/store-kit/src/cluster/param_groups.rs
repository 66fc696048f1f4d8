//! The parameter groups that all diagrams of a replicated store share.
//!
//! A diagram embeds a group in its own parameters with `network: Group(Network) { ... }`. In the
//! braces it can override defaults, ranges and labels, and hide parameters.

use machine::{Ratio, Time};
use params::{choice, ms, params, percent, rate, secs};

/// The election timeout `auto` up to the latency [`FAST_LATENCY_MAX`]. The Raft paper uses it.
const FAST_ELECTION_TIMEOUT: Time = Time::ms(150);
const FAST_LATENCY_MAX: Time = Time::ms(40);
/// The election timeout `auto` on a slower network, in latencies.
const ELECTION_LATENCIES: u64 = 5;

impl Network {
    /// Returns the election timeout that a `setting` of the key `et` means on this network.
    #[must_use]
    pub fn election_timeout(&self, setting: Time) -> Time {
        if setting.as_us() != params::AUTO {
            setting
        } else if self.latency <= FAST_LATENCY_MAX {
            FAST_ELECTION_TIMEOUT
        } else {
            self.latency * ELECTION_LATENCIES
        }
    }
}

choice! {
    /// The distribution of message delays.
    pub enum Shape {
        /// Every message takes the same time.
        Fixed "fixed" => "fixed",
        /// Every delay within the jitter around the latency is equally likely.
        Uniform "uniform" => "uniform",
        /// A minimum delay plus an exponential tail whose mean is the jitter.
        Exponential "exp" => "exponential",
        /// A minimum delay plus a log-normal tail whose median is the jitter (sigma 1).
        LogNormal "lognormal" => "log-normal",
    }
}

choice! {
    /// The shape of the scheduled partition.
    pub enum Partition {
        /// No partition is scheduled.
        None "none" => "none",
        /// The last replicas, fewer than half, are partitioned from the others, with their clients.
        Minority "minority" => "a minority",
        /// The cluster splits in the middle, so that no side has a majority.
        Middle "middle" => "no majority on any side",
        /// The current leader is isolated. In a store without leaders, replica A is isolated.
        Leader "leader" => "the leader",
        /// The minority receives messages from the others, but its own messages to them are lost.
        OneWay "oneway" => "one way",
        /// The two halves cannot reach each other, but one replica can reach both. [Jepsen's bridge]
        Bridge "bridge" => "a bridge",
    }
}

choice! {
    /// The rule by which a client starts its next operation.
    pub enum Pace {
        /// Each client issues requests at its own rate, however fast the store answers.
        Rate "rate" => "at a rate",
        /// Each client waits for its answer, then pauses for a mean time of 1 / rate.
        Closed "closed" => "after each answer",
        /// A client issues a request only when you choose one from its menu.
        Manual "manual" => "manual",
    }
}

choice! {
    /// The rule that chooses the values of writes.
    pub enum Values {
        /// A value follows from its client and from the number of that client's earlier requests.
        PerClient "client" => "by client",
        /// The writes that you request have the values 1, 2, 3 and so on. The workload must be manual.
        Ordered "ordered" => "1, 2, 3 in order",
        /// All writes have the values 1, 2, 3 and so on, in the order in which they start. Any workload is allowed.
        Increasing "increasing" => "always increasing",
    }
}

choice! {
    /// The rule by which elections start.
    pub enum Elections {
        /// A replica starts an election when its election timer expires.
        Automatic "auto" => "after a timeout",
        /// A replica starts an election only when you fire its election timer.
        Manual "manual" => "manual",
    }
}

params! {
    /// The network between the replicas.
    pub struct Network {
        /// One-way delay of a message between two replicas.
        "lat" latency: Duration = ms(20), in ms(1)..=ms(500), link secs(10), log, label "latency";
        /// Share of messages that are lost, between replicas and to clients alike.
        "loss" loss: Share = 0, in 0..=percent(50), link percent(100), label "message loss", fault;
        /// No message that is sent before this time is lost at random. A scenario's figure sets it to spare its preparation.
        "loss-from" loss_start: Duration = 0, in 0..=secs(60), link secs(3600), label "start of message loss", advanced, idle &[("loss", "0%")];
        /// Distribution of message delays.
        "shape" shape: Choice(Shape) = Shape::Uniform, label "delay distribution", advanced;
        /// Spread of the delays, as a share of the latency. Jitter can reorder messages.
        "jitter" jitter: Share = percent(25), in 0..=percent(100), label "jitter";
        /// Share of messages that arrive twice.
        "dup" duplication: Share = 0, in 0..=percent(50), link percent(100), label "duplication", fault, advanced;
    }
}

params! {
    /// The faults: one scheduled partition, and random crashes.
    pub struct Faults {
        /// The shape of the scheduled partition. You can also partition the network in the picture.
        "part" partition: Choice(Partition) = Partition::Minority, label "scheduled partition", fault;
        /// The time at which the partition starts.
        "at" cut_at: Duration = secs(1), in 0..=secs(60), link secs(3600), label "partition start", idle &[("part", "none")];
        /// The time until the partition heals.
        "for" cut_for: Duration = ms(1500), in ms(10)..=secs(60), link secs(3600), log, label "partition duration", idle &[("part", "none")];
        /// Random crashes per minute, across all replicas.
        "crash" crashes: Rate("/min") = 0, in 0..=rate(60), link rate(6_000), label "node crashes", fault;
        /// The time until a crashed replica restarts.
        "down" down: Duration = ms(500), in ms(10)..=secs(30), link secs(3600), log, label "downtime", idle &[("crash", "0")];
        /// Every store faces the same random crashes, and a higher rate only adds to them.
        "crash-schedule" has_fixed_crashes: Switch = false, label "same crashes for every store", hide;
    }
}

params! {
    /// The clients of a store and their workload.
    pub struct Clients {
        /// Operations per second that each client starts.
        "rate" rate: Rate("op/s") = rate(10), in 100..=rate(100), link rate(10_000), log, label "request rate", idle &[("pace", "manual")];
        /// Share of the operations that are reads.
        "reads" reads: Share = percent(60), in 0..=percent(100), label "read share", idle &[("pace", "manual")];
        /// Number of clients. Each talks to one replica, and is on its side of every partition.
        "clients" count: Count("clients") = 3, in 1..=8, link 20, label "clients", advanced;
        /// Registers that the clients read and write: x, y, z and so on.
        "keys" keys: Count("keys") = 1, in 1..=6, link 64, label "keys", advanced;
        /// The rule by which a client starts its next operation.
        "pace" pace: Choice(Pace) = Pace::Rate, label "timing of requests";
        /// The time that a client waits for an answer before it retries the operation.
        "timeout" timeout: Duration = ms(400), in ms(10)..=secs(10), link secs(60), log, label "request timeout";
        /// Number of attempts before the client gives up. The outcome of the operation is then unknown.
        "tries" tries: Count("tries") = 2, in 1..=5, link 20, label "tries per request", advanced;
        /// The rule that chooses the values of writes. No value is ever written twice.
        "values" values: Choice(Values) = Values::PerClient, label "numbering of written values", advanced;
    }
}
