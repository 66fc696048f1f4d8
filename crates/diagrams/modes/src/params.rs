//! The diagram's parameters.

use super::overload::params::Load;
use machine::{Ratio, Time};
use params::{choice, ms, params, percent, secs};
use store_kit::cluster::param_groups::{Clients, Faults, Network, Shape};

choice! {
    /// The simulated system.
    pub enum System {
        /// Replicas that change their mode when they detect a partition.
        Replicas "replicas" => "Replicas",
        /// One server with a service time and a queue, and clients that retry. [Bronson 2021]
        Server "server" => "Busy server",
    }
}

choice! {
    /// The behaviour of a replica that believes that it is in a minority.
    pub enum Policy {
        /// The replica refuses requests, so that no client receives stale data. [Ongaro 2014]
        Cp "cp" => "Refuse (CP)",
        /// The replica answers with the data that it has. [DeCandia 2007]
        Ap "ap" => "Answer (AP)",
    }
}

choice! {
    /// The policy of a circuit breaker.
    pub enum Breaker {
        /// The breaker opens after several consecutive failures, and later makes one trial call.
        Own "own" => "custom",
        /// The breaker opens when half of at least 20 calls within 10 s have failed. After 5 s it
        /// makes one trial call.
        Hystrix "hystrix" => "Hystrix",
        /// The breaker opens when half of the last 100 calls have failed. After 60 s it makes ten
        /// trial calls.
        Resilience4j "resilience4j" => "resilience4j",
    }
}

params! {
    /// Replicas with operating modes, or a busy server.
    pub struct Params {
        /// The simulated system: replicas in a partition, or one server under load.
        "system" system: Choice(System) = System::Replicas, label "system";
        /// The behaviour of a replica that believes that it is in a minority.
        "mode" policy: Choice(Policy) = Policy::Cp, label "requests in degraded mode",
            when ("system", "replicas");
        /// A replica considers a peer unreachable after this time without a message from it. Each
        /// replica sends four heartbeats per timeout.
        "wait" detection: Duration = ms(200), in ms(20)..=secs(5), link secs(60), log,
            label "detection timeout", when ("system", "replicas");
        /// The time for which a replica must hear from a majority before it returns to normal mode.
        /// With 0, it skips recovery mode unless it must catch up.
        "hold" hold: Duration = ms(300), in 0..=secs(5), link secs(60), label "hysteresis (wait before normal mode)",
            when ("system", "replicas");
        /// A replica stays in recovery mode until it has caught up with the replicas that it hears
        /// from. Without this setting, recovery ends after the hysteresis time alone.
        "catch-up" catches_up: Switch = true, label "catch-up in recovery mode",
            when ("system", "replicas"), unlisted;
        /// The number of replicas.
        "n" replicas: Count("replicas") = 5, in 3..=9, link 20, label "replicas",
            when ("system", "replicas");
        /// The number of services in the chain between the clients and each replica. Each has a
        /// circuit breaker, which refuses calls for a while after too many failures. [Nygard 2007]
        "callers" callers: Count("services") = 0, in 0..=3, link 6, label "calling services",
            group "Calling services", when ("system", "replicas"), advanced;
        /// The circuit breakers' settings: custom values, or the defaults of a library.
        "breaker" breaker: Choice(Breaker) = Breaker::Own, label "circuit breaker",
            group "Calling services", when ("system", "replicas"),
            advanced, idle &[("callers", "0")];
        /// The number of consecutive failures that opens the breaker next to the replica. Each
        /// service farther away needs one more. Hystrix opens at half of 20 requests in 10 s.
        "trips" trips: Count("failures") = 2, in 1..=10, link 100, label "failures that open the breaker",
            group "Calling services", when ("breaker", "own"), advanced, idle &[("callers", "0")];
        /// The time for which a breaker stays open before a trial call. Hystrix uses 5 s, and
        /// resilience4j 60 s.
        "rest" rest: Duration = ms(600), in ms(50)..=secs(5), link secs(600), log,
            label "time until the breaker's trial call", group "Calling services", when ("breaker", "own"),
            advanced, idle &[("callers", "0")];
        /// The largest number of calls in flight at a replica. Further calls are refused
        /// immediately. With 0, there is no limit.
        "admit" admits: Count("calls") = 0, in 0..=8, link 20, label "limit on calls in flight (0 for none)",
            group "Calling services", when ("system", "replicas"), advanced;
        /// The retries that may reach a replica, as a share of first attempts. With 100 %, there is
        /// no limit. Google uses 10 %. [Beyer 2016, ch. 21]
        "budget" budget: Share = percent(100), in 0..=percent(100), label "retry budget",
            group "Calling services", when ("system", "replicas"), advanced;
        /// The network.
        network: Group(Network) { "loss-from", hide; }, when ("system", "replicas");
        /// The faults.
        faults: Group(Faults), when ("system", "replicas");
        /// The clients and their workload.
        clients: Group(Clients) { "reads" = percent(50); "keys", hide; },
            when ("system", "replicas");
        /// The busy server and its clients.
        load: Group(Load), when ("system", "server");
        /// The length of the run.
        "len" length: Duration = secs(4), in secs(1)..=secs(20), link secs(600), log,
            label "run length", group "Run", when ("system", "replicas");
        /// The seed of all random choices.
        "seed" seed: Seed = 7, label "seed", group "Run";
        /// The first client writes the value 1 as soon as the clients start, and a sketch begins after that write. Later writes have the values 2, 3 and so on. It is an ordinary write, so let it finish before your own requests and faults.
        "stored" is_stored: Switch = false, label "initial write of the value 1", group "Run",
            when ("system", "replicas"), advanced;
        /// Every replica of the AP store keeps every key, and answers without waiting for another replica (R = W = 1). Without this setting, each key has three replicas, and a request needs two replies.
        "local" answers_locally: Switch = true, label "AP replicas answer from their own copy", group "Run",
            when ("system", "replicas"), unlisted, idle &[("mode", "cp")];
    }
}

impl Params {
    /// Returns true if a replica returns from degraded mode directly to normal mode.
    pub fn skips_recovery(&self) -> bool {
        self.hold == Time::ZERO && !self.catches_up
    }

    /// Returns the delay from a client to its replica.
    pub fn client_delay(&self) -> Time {
        self.network.latency / 10
    }

    /// Returns the upper bound on the time in the wrong mode after a partition: the timeout plus
    /// the longest message delay, if delays are bounded.
    pub fn bound(&self) -> Option<Time> {
        let Network { latency, jitter, shape, .. } = self.network;
        match shape {
            Shape::Fixed => Some(self.detection + latency),
            Shape::Uniform => Some(self.detection + latency + jitter.of(latency)),
            Shape::Exponential | Shape::LogNormal => None,
        }
    }
}
