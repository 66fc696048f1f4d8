//! The parameters of the busy server and its clients.

use machine::{Ratio, Time};
use params::{choice, ms, params, percent, rate, secs};

/// The largest load or capacity, in requests per second.
pub const RATE_MAX: u64 = 5_000;
/// The largest number of times that the backoff delay doubles.
const DOUBLINGS_MAX: u64 = 5;

choice! {
    /// The distribution of service times.
    pub enum Service {
        /// Every request takes the same time, as in an M/D/1 queue.
        Constant "fixed" => "constant",
        /// Service times vary at random, as in an M/M/1 queue.
        Exponential "exp" => "exponential",
    }
}

choice! {
    /// The circuit breaker that the clients share.
    pub enum ClientBreaker {
        /// The clients send every request.
        None "none" => "none",
        /// The breaker opens when half of at least 20 calls within 10 s have failed. After 5 s it
        /// makes one trial call.
        Hystrix "hystrix" => "Hystrix",
        /// The breaker opens when half of the last 100 calls have failed. After 60 s it makes ten
        /// trial calls.
        Resilience4j "resilience4j" => "resilience4j",
    }
}

choice! {
    /// The order in which the server takes requests from its queue.
    pub enum QueueOrder {
        /// The server takes the request that has waited longest (first in, first out).
        Oldest "fifo" => "oldest first",
        /// The server takes the latest request (last in, first out). A full queue discards its
        /// oldest waiting request to make room.
        Newest "lifo" => "newest first",
    }
}

choice! {
    /// The treatment of a request for which the queue has no room.
    pub enum Overflow {
        /// The server rejects the request, and its client learns of that at once.
        Reject "reject" => "reject",
        /// The server drops the request silently, so its client waits for the timeout.
        Drop "drop" => "drop silently",
    }
}

params! {
    /// One server with a queue, and clients that retry.
    pub struct Load {
        /// The mean rate of new requests. They arrive at random (a Poisson process), whether or not
        /// earlier requests have been answered. A fixed population reaches this rate only while all
        /// its clients are idle.
        "load" load: Rate("requests/s") = rate(280), in rate(10)..=rate(600), link rate(RATE_MAX),
            step rate(10), label "load";
        /// The rate at which the server answers while it is busy, without contention. The mean
        /// service time is its inverse.
        "capacity" capacity: Rate("requests/s") = rate(300), in rate(10)..=rate(1_000),
            link rate(RATE_MAX), step rate(10), label "capacity";
        /// The distribution of service times.
        "service" service: Choice(Service) = Service::Constant, label "service time";
        /// The largest number of requests at the server, including the request in service. By
        /// default, the server rejects further requests at once, which is called load shedding.
        "queue" queue: Count("requests") = 600, in 1..=2_000, link 1_000_000, log,
            label "queue limit";
        /// The time for which a client waits for an answer. The server does not learn of a timeout,
        /// and still serves the request.
        "deadline" timeout: Duration = secs(1), in ms(50)..=secs(10), link secs(3_600), log,
            label "client timeout";
        /// The number of times that a client repeats a request after a timeout or a rejection.
        "retries" retries: Count("retries") = 1, in 0..=5, link 100, label "retries";
        /// The delay before the first retry. It doubles with each further retry, up to 32 times
        /// this value.
        "backoff" backoff: Duration = 0, in 0..=secs(5), link secs(60), interval ms(1), step ms(100),
            label "retry backoff";
        /// The share of each backoff delay that is random. With 100 %, the delay is uniform between
        /// zero and its full length.
        "backoff-jitter" jitter: Share = percent(100), in 0..=percent(100), label "backoff jitter", idle &[("backoff", "0ms")];
        /// The retries that the clients may send, as a share of new requests. With 100 %, there is
        /// no limit. Google uses 10 %. [Beyer 2016, ch. 21]
        "retry-budget" budget: Share = percent(100), in 0..=percent(100), label "retry budget";
        /// The circuit breaker that the clients share. While it is open, requests fail without
        /// reaching the server.
        "client-breaker" breaker: Choice(ClientBreaker) = ClientBreaker::None,
            label "circuit breaker";
        /// The duration of the scheduled network outage. Messages sent during an outage arrive when
        /// it ends, as if they were retransmitted.
        "outage" outage: Duration = secs(10), in 0..=secs(30), link secs(3_600), step ms(100),
            label "outage duration", fault;
        /// The time at which the scheduled outage starts.
        "outage-at" outage_start: Duration = secs(10), in 0..=secs(60), link secs(3_600),
            step ms(100), label "outage start", idle &[("outage", "0ms")];
        /// The length of the run.
        "duration" length: Duration = secs(60), in secs(5)..=secs(300), link secs(3_600), log,
            label "run length";
        /// The number of clients. Each starts a new request only after its last request has
        /// succeeded or run out of retries. With 0, there is no limit.
        "population" population: Count("clients") = 0, in 0..=5_000, link 1_000_000, step 100,
            label "clients (0 for unlimited)", advanced;
        /// The order in which the server takes requests from its queue.
        "queue-order" order: Choice(QueueOrder) = QueueOrder::Oldest, label "queue order";
        /// The treatment of a request for which the queue has no room.
        "queue-full" overflow: Choice(Overflow) = Overflow::Reject, label "queue overflow";
        /// The share by which each waiting request lengthens the service time, as if all requests
        /// competed for a lock. With 5 %, twenty waiting requests halve the capacity.
        "contention" contention: Share = 0, in 0..=percent(20), link percent(100),
            label "contention", advanced;
    }
}

impl Load {
    /// Returns true if the number of clients is limited. Each then has at most one open request.
    pub fn has_fixed_population(&self) -> bool {
        self.population != 0
    }

    /// Returns the delay before a retry that follows `earlier` retries, without its jitter.
    pub fn full_backoff(&self, earlier: u64) -> Time {
        self.backoff * (1 << earlier.min(DOUBLINGS_MAX))
    }
}
