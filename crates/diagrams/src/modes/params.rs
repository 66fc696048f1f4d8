//! The diagram's parameters.

use crate::kit::cluster::param_groups::{Clients, Faults, Network, Shape};
use machine::{Ratio, Time};
use params::{choice, ms, params, percent, secs};

choice! {
    /// What a replica does while it believes that it is in a minority.
    pub enum Policy {
        /// It refuses, so that nobody is told what may be old. [Ongaro 2014]
        Cp "cp" => "refuse (CP)",
        /// It answers with what it has. [DeCandia 2007]
        Ap "ap" => "answer (AP)",
    }
}

choice! {
    /// When a circuit breaker opens and closes.
    pub enum Breaker {
        /// After some failures in a row; one trial call.
        Own "own" => "your own",
        /// When half of at least 20 calls within 10 s have failed; open for 5 s; one trial call.
        Hystrix "hystrix" => "Hystrix",
        /// When half of the last 100 calls have failed; open for 60 s; ten trial calls.
        Resilience4j "resilience4j" => "resilience4j",
    }
}

params! {
    /// Replicas that know modes.
    pub struct Params {
        /// What a replica does while it believes that it is in a minority.
        "mode" policy: Choice(Policy) = Policy::Cp, label "in a minority";
        /// A replica that has not heard from another one for so long takes it for unreachable. Signs of life come four times in that time.
        "wait" patience: Duration = ms(200), in ms(20)..=secs(5), link secs(60), log, label "patience";
        /// For how long a replica must hear a majority again before it works as usual; 0 is without hysteresis.
        "hold" hold: Duration = ms(300), in 0..=secs(5), link secs(60), label "hysteresis";
        /// Replicas.
        "n" replicas: Count("replicas") = 5, in 3..=9, link 20, label "replicas";
        /// Services between clients and each replica, one behind the other. Each has a circuit breaker: it makes no calls for a while after too many that failed, and refuses at once. [Nygard 2007]
        "callers" callers: Count("services") = 0, in 0..=3, link 6, label "services in front", group "Services in front";
        /// The settings of their circuit breakers: your own, or the defaults of a library.
        "breaker" breaker: Choice(Breaker) = Breaker::Own, label "circuit breaker", group "Services in front";
        /// After how many failures in a row the service next to the replica makes no more calls; each one farther away takes one more. Hystrix opens at half of 20 requests in 10 s.
        "trips" trips: Count("failures") = 2, in 1..=10, link 100, label "breaker opens after", group "Services in front", when ("breaker", "own");
        /// For how long it makes none, before it tries one. Hystrix: 5 s; resilience4j: 60 s.
        "rest" rest: Duration = ms(600), in ms(50)..=secs(5), link secs(600), log, label "and rests for", group "Services in front", when ("breaker", "own");
        /// Admission control: the most calls in flight at a replica. Further ones are refused at once; 0 is no limit.
        "admit" admits: Count("calls") = 0, in 0..=8, link 20, label "admission limit", group "Services in front";
        /// Retries that are let through to a replica, as a share of first attempts; 100 % is no limit. Google's is 10 %. [Beyer 2016, ch. 21]
        "budget" budget: Share = percent(100), in 0..=percent(100), label "retry budget", group "Services in front";
        /// How messages travel.
        network: Group(Network);
        /// What goes wrong.
        faults: Group(Faults);
        /// Who asks, and how often.
        clients: Group(Clients) { "reads" = percent(50); "keys", hide; };
        /// The length of the run.
        "len" length: Duration = secs(4), in secs(1)..=secs(20), link secs(600), log, label "run length", group "Run";
        /// The number that all chance in the run is drawn from.
        "seed" seed: Seed = 7, label "seed", group "Run";
    }
}

impl Params {
    /// How long a request takes from a client to its replica.
    pub fn way(&self) -> Time {
        self.network.latency / 10
    }

    /// The longest time in the wrong mode after a cut: the patience and the longest delay, where there is one.
    pub fn bound(&self) -> Option<Time> {
        let Network { latency, jitter, shape, .. } = self.network;
        match shape {
            Shape::Fixed => Some(self.patience + latency),
            Shape::Uniform => Some(self.patience + latency + jitter.of(latency)),
            Shape::Exponential | Shape::LogNormal => None,
        }
    }
}
