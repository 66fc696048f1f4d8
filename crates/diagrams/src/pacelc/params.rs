//! The diagram's parameters.

use crate::kit::cluster::param_groups::{Clients, Faults};
use crate::kit::geography::{Regions, Spread};
use crate::kit::setups::Setup;
use machine::{Ratio, Time};
use params::{WithTexts, params, percent, rate, secs};

params! {
    /// A store, a cut, and what they cost.
    pub struct Settings {
        /// How the store that is shown is set up.
        "store" store: Choice(Setup) = Setup::Log, label "store";
        /// The regions that there are. Measured: Azure, median of 30 days to 9 April 2024. Click a region on the map to place a replica.
        "net" spread: Choice(Spread) = Spread::Continents, label "regions";
        /// How far delays spread around those measured, as a share of each.
        "jitter" jitter: Share = percent(5), in 0..=percent(50), label "jitter", more;
        /// What goes wrong: the last replicas, fewer than half, are cut off with their clients.
        faults: Group(Faults) { "part" = 1, hide; "at" = secs(4); "for" = secs(4); "crash", hide; "down", hide; };
        /// The clients, one in each region with a replica.
        clients: Group(Clients) {
            "clients", hide;
            "pace" = 1;
            "rate" = rate(5);
            "reads" = percent(60);
            "keys" = 2;
            "timeout" = secs(1);
            "tries" = 1, hide;
        };
        /// What the service earns in a year, in million dollars. Illustrative.
        "revenue" revenue: Rate("M$") = rate(100), in rate(1)..=rate(100_000), log, label "revenue a year", group "Your costs";
        /// The share of the revenue that 100 ms more for each answer lose. Illustrative: measure yours.
        "slow" slow: Share = percent(1), in 0..=percent(20), label "lost with 100 ms more", group "Your costs";
        /// What a refused request costs. Illustrative.
        "refusal" refusal: Rate("$") = 50, in 0..=rate(100), label "price of a refused request", more, group "Your costs";
        /// What a wrong answer costs. Illustrative.
        "wrong" wrong: Rate("$") = 500, in 0..=rate(1_000), label "price of a wrong answer", more, group "Your costs";
        /// Requests a second, of all users. Illustrative.
        "load" load: Count("requests/s") = 1_000, in 1..=1_000_000, log, label "requests a second", more, group "Your costs";
        /// Partitions in a year. Illustrative.
        "cuts" cuts: Count("partitions") = 12, in 0..=1_000, label "partitions a year", more, group "Your costs";
        /// How long a partition lasts. Illustrative.
        "cut" cut: Duration = secs(600), in secs(1)..=secs(86_400), log, label "length of a partition", more, group "Your costs";
        /// The length of the run.
        "len" length: Duration = secs(12), in secs(2)..=secs(60), link secs(600), log, label "run length", more, group "Run";
        /// The number that all chance in the run is drawn from.
        "seed" seed: Seed = 7, label "seed", more, group "Run";
    }
}

/// The settings together with the regions that the user selects.
pub type Params = WithTexts<Settings, Regions>;
