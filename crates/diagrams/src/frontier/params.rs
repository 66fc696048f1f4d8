//! The diagram's parameters.

use super::store::StoreKind;
use crate::kit::cluster::param_groups::{Clients, Faults};
use crate::kit::geography::{Regions, Spread};
use machine::{Ratio, Time};
use params::{WithTexts, choice, params, percent, rate, secs};

choice! {
    /// What a design is measured by; less is better.
    pub enum Axis {
        /// 99 of 100 reads of all users take at most this long.
        Read "read" => "reads, p99",
        /// 99 of 100 writes of all users take at most this long.
        Write "write" => "writes, p99",
        /// The longest that a read missed an acknowledged write.
        Stale "stale" => "staleness",
        /// The share of requests that fail in the seconds after the leader's region, or the first, is lost.
        Lost "lost" => "failed when a region is lost",
        /// Messages that the busiest replica receives and sends for each request. Heartbeats do not count.
        Load "load" => "load of the busiest replica",
        /// The share of the replicas that hold a write before it is acknowledged.
        Writes "stored" => "replicas that a write needs",
        /// The share of the replicas that a read asks, or a new leader before it answers reads.
        Reads "asked" => "replicas that a read or a new leader needs",
        /// The share of the replicas that must be honest. The others may lie.
        Honest "honest" => "replicas that must be honest",
    }
}

impl Axis {
    /// What its values are counted in.
    pub fn unit(self) -> &'static str {
        match self {
            Self::Read | Self::Write | Self::Stale => "ms",
            Self::Lost | Self::Writes | Self::Reads | Self::Honest => "%",
            Self::Load => "messages a request",
        }
    }
}

params! {
    /// Your design, and what all designs are compared by.
    pub struct Settings {
        /// How your store is set up. The others are compared with it.
        "store" store: Choice(StoreKind) = StoreKind::Lease, label "your store";
        /// To the right.
        "x" x: Choice(Axis) = Axis::Read, label "across";
        /// Upwards.
        "y" y: Choice(Axis) = Axis::Write, label "upwards";
        /// The regions that there are. Measured: Azure, median of 30 days to 9 April 2024. Click a region on the map to move a replica.
        "net" spread: Choice(Spread) = Spread::Planet, label "regions";
        /// How far delays spread around those measured, as a share of each.
        "jitter" jitter: Share = percent(10), in 0..=percent(50), label "jitter", more;
        /// Runs of each design, each with a seed of its own.
        "runs" runs: Count("runs") = 3, in 1..=9, label "runs of each design", more;
        /// What goes wrong in your own run.
        faults: Group(Faults) { "part" = 0, more; "at" = secs(4), more; "for" = secs(4), more; "crash", hide; "down", hide; };
        /// The clients, one in each region with users.
        clients: Group(Clients) {
            "clients", hide;
            "pace" = 1;
            "rate" = rate(10), more;
            "reads" = percent(50), more;
            "keys" = 2, more;
            "timeout" = secs(1), more;
            "tries" = 1, hide;
        };
        /// The length of your own run.
        "len" length: Duration = secs(10), in secs(2)..=secs(60), link secs(600), log, label "run length", more, group "Run";
        /// The number that all chance is drawn from.
        "seed" seed: Seed = 7, label "seed", more, group "Run";
    }
}

/// The settings together with the regions that the user selects.
pub type Params = WithTexts<Settings, Regions>;
