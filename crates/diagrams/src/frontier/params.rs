//! The diagram's parameters.

use super::store::StoreKind;
use crate::kit::cluster::param_groups::{Clients, Faults};
use crate::kit::geography::{Regions, Spread};
use machine::{Ratio, Time};
use params::{WithTexts, choice, params, percent, rate, secs};

choice! {
    /// What a design is measured by; less is better.
    pub enum Axis {
        /// The latency of the slowest read in a run, averaged over the runs.
        Read "read" => "slowest read",
        /// The latency of the slowest write in a run, averaged over the runs.
        Write "write" => "slowest write",
        /// The longest that a read missed an acknowledged write.
        Stale "stale" => "staleness",
        /// The share of requests that fail in the seconds after the leader's region, or the first, is lost.
        Lost "lost" => "failed when a region is lost",
        /// Messages that the busiest replica receives and sends for each request. Heartbeats do not count.
        Load "load" => "load of the busiest replica",
        /// The configured share of replicas that must hold a write before it is acknowledged.
        Writes "stored" => "replicas that a write needs",
        /// The configured share of replicas that a read contacts, or that a new leader needs.
        Reads "asked" => "replicas that a read or a new leader needs",
        /// The configured share of replicas that must be honest. The others may be Byzantine.
        Honest "honest" => "replicas that must be honest",
    }
}

impl Axis {
    /// Returns true if the value is read from a design's configuration instead of being measured.
    pub fn is_configured(self) -> bool {
        matches!(self, Self::Writes | Self::Reads | Self::Honest)
    }

    /// Returns true if the value is a duration.
    pub fn is_time(self) -> bool {
        matches!(self, Self::Read | Self::Write | Self::Stale)
    }

    /// Returns the title of a chart axis or a table column.
    pub fn title(self) -> String {
        let origin = if self.is_configured() { " (configured)" } else { "" };
        format!("{}, {}{origin}", self.label(), self.unit())
    }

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
        "jitter" jitter: Share = percent(10), in 0..=percent(50), label "jitter";
        /// Runs of each design, each with a seed of its own.
        "runs" runs: Count("runs") = 3, in 1..=9, label "runs of each design";
        /// What goes wrong in your own run.
        faults: Group(Faults) { "part" = 0; "at" = secs(4); "for" = secs(4); "crash", hide; "down", hide; };
        /// The clients, one in each region with users.
        clients: Group(Clients) {
            "clients", hide;
            "pace" = 1;
            "rate" = rate(10);
            "reads" = percent(50);
            "keys" = 2;
            "timeout" = secs(1);
            "tries" = 1, hide;
        };
        /// The length of your own run.
        "len" length: Duration = secs(10), in secs(2)..=secs(60), link secs(600), log, label "run length", group "Run";
        /// The number that all chance is drawn from.
        "seed" seed: Seed = 7, label "seed", group "Run";
    }
}

/// The settings together with the regions that the user selects.
pub type Params = WithTexts<Settings, Regions>;
