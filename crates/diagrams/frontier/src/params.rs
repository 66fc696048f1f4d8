//! The diagram's parameters.

use super::store::StoreKind;
use i18n::{tr, translate};
use machine::{Ratio, Time};
use params::{Spec, WithTexts, choice, params, percent, rate, secs};
use store_kit::cluster::param_groups::{Clients, Faults};
use store_kit::geography::{Conditions, Regions, Spread};

choice! {
    /// A measure by which designs are compared. Lower values are better.
    pub enum Axis {
        /// The latency of the slowest read in a run, averaged over the runs.
        Read "read" => "slowest read",
        /// The latency of the slowest write in a run, averaged over the runs.
        Write "write" => "slowest write",
        /// The longest time by which a read lagged behind an acknowledged write.
        Stale "stale" => "staleness",
        /// The share of requests that fail just after the leader's region (or the first region) is
        /// lost.
        FailureRate "lost" => "failure rate after a region loss",
        /// Messages that the busiest replica receives and sends for each request. Heartbeats do not
        /// count.
        Load "load" => "busiest replica's load",
        /// The configured share of replicas that must hold a write before it is acknowledged.
        WriteQuorum "stored" => "write quorum",
        /// The configured share of replicas that a read contacts, or that a new leader needs.
        ReadQuorum "asked" => "read or election quorum",
        /// The configured share of replicas that must be honest. The others may be Byzantine.
        Honest "honest" => "honest share required",
    }
}

/// The unit of [`Axis::Load`].
pub const LOAD_UNIT: &str = tr!(const "messages/request");

impl Axis {
    /// Returns true if the value is read from a design's configuration instead of being measured.
    pub fn is_configured(self) -> bool {
        matches!(self, Self::WriteQuorum | Self::ReadQuorum | Self::Honest)
    }

    /// Returns the id of the metric for the user's design.
    pub fn metric_id(self) -> &'static str {
        match self {
            Self::Read => "own-read",
            Self::Write => "own-write",
            Self::Stale => "own-stale",
            Self::FailureRate => "own-lost",
            Self::Load => "own-load",
            Self::WriteQuorum => "own-stored",
            Self::ReadQuorum => "own-asked",
            Self::Honest => "own-honest",
        }
    }

    /// Returns true if the value is the latency of the slowest request.
    pub fn is_latency(self) -> bool {
        matches!(self, Self::Read | Self::Write)
    }

    /// Returns true if the value is a duration.
    pub fn is_time(self) -> bool {
        matches!(self, Self::Read | Self::Write | Self::Stale)
    }

    /// Returns the title of a table column.
    pub fn title(self) -> String {
        let (measure, unit) = (self.label(), self.unit());
        match self.is_configured() {
            true => tr!("{measure} (% of replicas, configured)"),
            false => tr!("{measure} ({unit})"),
        }
    }

    /// Returns the name of the measure at the start of a chart axis's title.
    pub fn heading(self) -> &'static str {
        match self {
            Self::Read => tr!("Slowest read"),
            Self::Write => tr!("Slowest write"),
            Self::Stale => tr!("Staleness"),
            Self::FailureRate => tr!("Failure rate after a region loss"),
            Self::Load => tr!("Busiest replica's load"),
            Self::WriteQuorum => tr!("Write quorum"),
            Self::ReadQuorum => tr!("Read or election quorum"),
            Self::Honest => tr!("Replicas that must be honest"),
        }
    }

    /// Returns the unit of the values.
    pub fn unit(self) -> &'static str {
        match self {
            Self::Read | Self::Write | Self::Stale => "ms",
            Self::FailureRate | Self::WriteQuorum | Self::ReadQuorum | Self::Honest => "%",
            Self::Load => translate(LOAD_UNIT),
        }
    }
}

/// The setting that selects the 25 designs of quorum sizes, in place of the search.
pub const QUORUMS: (&str, &str) = ("store", "quorums");

/// The ends of the search's sliders. Its runs have hundreds of requests, so rare faults suffice.
pub const SEARCH_LOSS_MAX: u64 = percent(1);
pub const SEARCH_CRASHES_MAX: u64 = rate(6);

/// The sliders that end earlier during the search.
pub const SEARCH_SLIDERS: &[Spec] =
    &[search_slider("loss", SEARCH_LOSS_MAX), search_slider("crash", SEARCH_CRASHES_MAX)];

const fn search_slider(id: &str, max: u64) -> Spec {
    Spec { max, ..Settings::SPECS[params::index_of(Settings::SPECS, id)] }.unless(QUORUMS)
}

params! {
    /// The user's design, and the conditions under which all designs are compared.
    pub struct Settings {
        /// The configuration of your store, which is compared with all other designs.
        "store" store: Choice(StoreKind) = StoreKind::Lease, label "your store";
        /// The number of replicas that must store a write before it is confirmed.
        "w" write_quorum: Count("replicas") = 5, in 1..=5, label "replicas a write waits for (W)", when ("store", "quorums");
        /// The number of replicas that must answer a read.
        "r" read_quorum: Count("replicas") = 4, in 1..=5, label "replicas a read waits for (R)", when ("store", "quorums");
        /// The measure on the horizontal axis.
        "x" x: Choice(Axis) = Axis::Read, label "horizontal axis", unless QUORUMS;
        /// The measure on the vertical axis.
        "y" y: Choice(Axis) = Axis::Write, label "vertical axis", unless QUORUMS;
        /// The available regions. Round trips are Azure's medians over the 30 days to 9 April 2024.
        "net" spread: Choice(Spread) = Spread::Planet, label "regions", unless QUORUMS;
        /// The random variation of each delay, as a share of that delay.
        "jitter" jitter: Share = percent(10), in 0..=percent(50), label "jitter", unless QUORUMS;
        /// The number of runs of each design. Each run has a different seed.
        "runs" runs: Count("runs") = 3, in 1..=9, label "runs of each design", unless QUORUMS;
        /// The latency and the message loss, which apply to every design.
        network: Group(Conditions) { "loss", in 0..=percent(30), step percent(1) / 10; "loss-from", hide; };
        /// A partition in the main run, and random crashes in the runs of every design.
        faults: Group(Faults) {
            "part" = 0, advanced, unless QUORUMS;
            "at" = secs(4), advanced;
            "for" = secs(4), advanced;
            "crash", in 0..=rate(120);
        };
        /// The clients, one in each region with users.
        clients: Group(Clients) {
            "clients", hide;
            "pace" = 1, advanced, unless QUORUMS;
            "rate" = rate(10), unless QUORUMS;
            "reads" = percent(50), unless QUORUMS;
            "keys" = 2, unless QUORUMS;
            "timeout" = secs(1), unless QUORUMS;
            "values", unless QUORUMS;
            "tries" = 1, hide;
        };
        /// The length of your own run.
        "len" length: Duration = secs(10), in secs(2)..=secs(60), link secs(600), log, label "run \
         length", group "Run", advanced, unless QUORUMS;
        /// The seed of all random choices.
        "seed" seed: Seed = 7, label "seed", group "Run", idle &[QUORUMS, ("loss", "0%"), ("crash", "0")];
    }
}

impl Settings {
    /// Returns true if the designs are the 25 quorum sizes, and false if they come from the search.
    pub fn compares_quorums(&self) -> bool {
        self.store == StoreKind::Quorums
    }

    /// Returns the horizontal and the vertical axis.
    pub fn axes(&self) -> [Axis; 2] {
        [self.x, self.y]
    }

    /// Returns true if random faults decide which designs look best. One lost message or one crash
    /// determines a run's slowest request, and a single run has no confidence interval.
    pub fn is_too_noisy(&self) -> bool {
        let is_noisy = |axis: Axis| axis.is_latency() || (self.runs == 1 && !axis.is_configured());
        self.has_random_faults() && self.axes().into_iter().any(is_noisy)
    }

    /// Returns true if messages are lost or replicas crash at random.
    pub fn has_random_faults(&self) -> bool {
        self.network.loss > Ratio::ZERO || self.faults.crashes > 0
    }
}

/// The settings together with the regions that the user selects.
pub type Params = WithTexts<Settings, Regions>;
