//! The diagram's parameters.
//!
//! The two *switches*, `p` and `e`, give a PACELC class. A class selects a store, and a store has a
//! class, so [`Coupled`] keeps the three parameters in agreement. A product replaces the store,
//! and has its own [defaults](super::defaults).

use super::class::{self, DuringPartition, Otherwise, PacelcClass};
use super::defaults;
use database_models::{ClockBound, Deployment, Product, ProductSettings, Profile, conditions};
use i18n::tr;
use machine::{Ratio, Time};
use params::{Parameters, Spec, Warning, WithTexts, choice, ms, params, percent, rate, secs};
use std::ops::{Deref, DerefMut};
use store_kit::cluster::param_groups::{Clients, Elections, Faults, Pace, Partition};
use store_kit::geography::{Conditions, Regions, Sites, Spread};
use store_kit::setups::{self, Acks, InSync, ProductStore, Setup};

choice! {
    /// The rule that places the clients.
    pub enum Homes {
        /// Each region with a replica has one client, unless `users` names other regions.
        Regions "regions" => "one in each region",
        /// All clients are in the region of the initial leader.
        Leader "leader" => "beside the initial leader",
    }
}

params! {
    /// The store, its network, its workload and the prices of its faults.
    pub struct Settings {
        /// The property that the store keeps during a partition. The two switches together select a store.
        "p" partitioned: Choice(DuringPartition) = DuringPartition::Consistent, label "during a partition";
        /// The property that the store keeps while the network is healthy. The two switches together select a store.
        "e" otherwise: Choice(Otherwise) = Otherwise::Consistent, label "otherwise";
        /// The store configuration. Choosing a store moves both switches to the class that it is designed for.
        "store" store: Choice(Setup) = Setup::Log, label "store", when ("db", "none");
        /// The product and its settings.
        product: Group(ProductSettings), group "Database";
        /// The settings of the store with an in-sync replica set.
        in_sync: Group(InSync) { "unclean", advanced; }, when ("store", "kafka"), or_when &[("db", "kafka")], group "Kafka";
        /// The bound on clock error. A write waits for twice this bound, and the wait overlaps with replication. Spanner's authors report 1 to 7 ms. [Corbett 2012]
        "eps" uncertainty: Duration = ms(4), in 0..=ms(250), link secs(10), label "clock uncertainty", when ("store", "spanner"), or_when &[("db", "spanner")];
        /// The available regions. Measured round-trip times are Azure medians over the 30 days to 9 April 2024. Select a region on the map to place a replica.
        "net" spread: Choice(Spread) = Spread::Continents, label "regions";
        /// The random variation of each delay, as a share of that delay.
        "jitter" jitter: Share = percent(5), in 0..=percent(50), label "jitter", advanced;
        /// The latency and the message loss.
        network: Group(Conditions);
        /// The faults. By default, the partition isolates a minority of the replicas with their clients.
        faults: Group(Faults) {
            "at" = secs(4), idle &[("part", "none"), ("short", "off")];
            "for" = secs(4), idle &[("part", "none"), ("short", "off")];
        };
        /// Every store faces the same random crashes, and a higher rate only adds to them.
        "fixed-crashes" has_fixed_crashes: Switch = true, label "same crashes for every store", unlisted, idle &[("crash", "0")];
        /// The clients, one in each region with a replica.
        clients: Group(Clients) {
            "clients", hide;
            "pace" = 1;
            "rate" = rate(5);
            "reads" = percent(60);
            "keys" = 2;
            "timeout" = secs(1), advanced;
            "tries" = 1;
        };
        /// The yearly revenue of the service, in million dollars. Illustrative.
        "revenue" revenue: Rate("M$") = rate(100), in rate(1)..=rate(100_000), log, label "yearly revenue", when ("db", "none"), group "Your costs", advanced;
        /// The share of revenue that is lost if every request takes 100 ms longer. Illustrative: measure your own.
        "slow" revenue_loss: Share = percent(1), in 0..=percent(20), label "revenue lost per 100 ms", when ("db", "none"), group "Your costs", advanced;
        /// The cost of one refused request. Illustrative.
        "refusal" refusal_price: Rate("$") = 50, in 0..=rate(100), label "price of a refused request", when ("db", "none"), group "Your costs", advanced;
        /// The cost of one stale read. Illustrative.
        "wrong" stale_read_price: Rate("$") = 500, in 0..=rate(1_000), label "price of a stale read", when ("db", "none"), group "Your costs", advanced;
        /// The cost of losing one acknowledged write. Illustrative.
        "lost-write" lost_write_price: Rate("$") = rate(5), in 0..=rate(10_000), label "price of a lost write", when ("db", "none"), group "Your costs", advanced;
        /// The request rate of all users together. Illustrative.
        "load" load: Count("requests/s") = 1_000, in 1..=1_000_000, log, label "total request rate", when ("db", "none"), group "Your costs", advanced;
        /// The number of partitions in a year. Illustrative.
        "cuts" partitions_per_year: Count("partitions") = 12, in 0..=1_000, label "partitions per year", when ("db", "none"), group "Your costs", advanced;
        /// The typical duration of a partition. Illustrative.
        "cut" partition_duration: Duration = secs(600), in secs(1)..=secs(86_400), log, label "typical partition duration", when ("db", "none"), group "Your costs", advanced;
        /// The length of the run.
        "len" length: Duration = secs(12), in secs(2)..=secs(60), link secs(600), log, label "run length", group "Run";
        /// The seed of all random choices in the run.
        "seed" seed: Seed = 7, label "seed", group "Run", advanced;
        /// The number of replicas, which take the first regions. With 0, every selected region has a replica.
        "n" replicas: Count("replicas") = 0, in 0..=7, label "replicas (0 for one in each region)", group "Run", advanced;
        /// The first client writes the value 1 as soon as the clients start, and a sketch begins after that write. Later writes have the values 2, 3 and so on. It is an ordinary write, so let it finish before your own requests and faults.
        "stored" is_stored: Switch = false, label "initial write of the value 1", group "Run", advanced;
        /// The time by which A's clock is ahead of the other clocks.
        "skew" skew: Duration = 0, in 0..=secs(5), link secs(60), label "clock skew of A", when ("store", "cassandra-one|wall-clock"), or_when &[("db", conditions::WITH_SKEW), ("dynamo-table", "global-eventual")], group "Faults";
        /// The regions of the clients. A list such as `A.B.A` puts each client beside a replica, and sets the number of clients.
        "homes" homes: ChoiceOrServers(Homes) = Homes::Regions, label "location of the clients", group "Run", advanced;
        /// With manual elections, a Raft replica's election timer expires only when you fire it. The initial leader is still elected.
        "elections" elections: Choice(Elections) = Elections::Automatic, label "start of elections", when ("db", conditions::WITH_MANUAL_ELECTIONS), group "Run", advanced;
        /// One write and one distant read, before the partition and again during it, replace the steady traffic. A database and a manual workload ignore this setting.
        "short" prefers_short: Switch = false, label "only two writes and two reads", group "Run", advanced;
        /// With `short`, each branch of the tree has its own run, which starts from the stored value 1 and writes 2. The main run has the partition, if there is one. The replicas are in Dublin, Frankfurt and Virginia, unless you choose other regions or a database. By default, it is on whenever `short` is.
        "fork" prefers_fork: Switch = false, label "the same write on both branches", group "Run", unlisted;
    }
}

/// The settings together with the regions that the user selects.
pub type Params = WithTexts<Coupled, Regions>;

impl Settings {
    /// Returns the class that the two switches show.
    pub fn switches(&self) -> PacelcClass {
        (self.partitioned, self.otherwise)
    }

    /// Returns true if every request is an intervention.
    pub fn is_scripted(&self) -> bool {
        self.clients.pace == Pace::Manual
    }

    /// Returns true if the main run is the [short run](super::short_run).
    pub fn is_short(&self) -> bool {
        self.prefers_short && !self.has_product() && !self.is_scripted()
    }

    /// Returns true if the main run has only the branch for partitions, and the other branch
    /// repeats it without the partition.
    pub fn is_forked(&self) -> bool {
        self.prefers_fork && self.is_short() && self.faults.partition != Partition::None
    }

    /// Returns true if the store is the one that the switches select.
    pub fn is_generic(&self) -> bool {
        !self.has_product() && self.store == class::representative(self.switches())
    }

    /// Returns the default regions of the replicas, unless they are the usual ones.
    pub fn preferred_regions(&self) -> &'static [&'static str] {
        match self.profile() {
            Some(profile) => profile.regions,
            None if self.prefers_fork && self.spread == Spread::Continents => {
                &["dub", "fra", "iad"]
            }
            None => &[],
        }
    }

    /// Returns true if the clients of the main run send requests all the time.
    pub fn is_steady(&self) -> bool {
        !self.is_scripted() && !self.is_short()
    }

    /// Returns true if every request and every partition is an intervention, as in a scenario.
    pub fn is_scenario(&self) -> bool {
        self.is_scripted() && self.faults.partition == Partition::None
    }

    /// Returns true if a product runs in place of `store`.
    pub fn has_product(&self) -> bool {
        self.product.db != Product::None
    }

    /// Returns false for a product's scenario, whose result needs no test runs.
    pub fn is_tested(&self) -> bool {
        !(self.has_product() && self.is_scenario())
    }

    /// Returns the name of a store in the table, or that of the product that takes its place.
    pub fn label_of(&self, store: Setup) -> &'static str {
        if self.has_product() { self.product.db.label() } else { store.label() }
    }

    /// Returns the class that a store in the table is designed for, or that of the product.
    pub fn design_of(&self, store: Setup) -> PacelcClass {
        self.profile().map_or_else(|| class::intended(store), |it| class::of_product(&it))
    }

    /// Returns true if the store has an in-sync replica set and a controller.
    pub fn has_controller(&self) -> bool {
        self.store == Setup::Kafka
            || self.product.db.descriptor().is_some_and(|it| it.in_sync.is_some())
    }

    /// Returns the profile of the selected product, if there is one.
    pub fn profile(&self) -> Option<Profile> {
        self.product.profile(&self.in_sync)
    }

    /// Returns the selected product or store, with replicas at `sites`.
    pub fn server(&self, sites: &Sites) -> ProductStore {
        let (timeout, in_sync, uncertainty) =
            (self.clients.timeout, &self.in_sync, self.uncertainty);
        let product = self.product.store(&Deployment { sites, timeout, in_sync, uncertainty });
        product.unwrap_or_else(|| self.store.store(sites, timeout, in_sync, uncertainty))
    }

    /// Returns the time at which the clients start.
    pub fn client_start_time(&self, sites: &Sites) -> Time {
        setups::client_start_time(sites).max(self.profile().map_or(Time::ZERO, |it| it.warm_up))
    }

    /// Returns the time by which A's clock is ahead, if the store compares wall clocks.
    pub fn effective_skew(&self) -> Time {
        let compares_clocks = match self.profile() {
            Some(profile) => profile.clocks != ClockBound::Unused,
            None => matches!(self.store, Setup::CassandraOne | Setup::WallClock),
        };
        if compares_clocks { self.skew } else { Time::ZERO }
    }

    /// Selects a store, and moves the switches to its class, which may depend on its settings. A
    /// selected product takes precedence.
    pub fn select(&mut self, store: Setup) {
        if let Some(profile) = self.profile() {
            self.store = Setup::Log;
            (self.partitioned, self.otherwise) = class::of_product(&profile);
            return;
        }
        self.store = store;
        (self.partitioned, self.otherwise) = match (store, self.in_sync.acks) {
            (Setup::Kafka, Acks::Leader) => class::PA_EL,
            (Setup::Kafka, Acks::All) if self.in_sync.unclean => class::PA_EC,
            _ => class::intended(store),
        };
    }

    /// Returns the settings with the default prices. Prices do not affect any run.
    pub fn without_prices(&self) -> Self {
        self.with_prices_of(&Self::default())
    }

    /// Returns the settings with the prices of `other`.
    pub fn with_prices_of(&self, other: &Self) -> Self {
        Self {
            revenue: other.revenue,
            revenue_loss: other.revenue_loss,
            refusal_price: other.refusal_price,
            stale_read_price: other.stale_read_price,
            lost_write_price: other.lost_write_price,
            load: other.load,
            partitions_per_year: other.partitions_per_year,
            partition_duration: other.partition_duration,
            ..self.clone()
        }
    }
}

/// Settings in which the store and the switches agree. A link needs to name only the store or only
/// the switches, so parsing must distinguish a missing key from a default value.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Coupled(Settings);

impl Deref for Coupled {
    type Target = Settings;

    fn deref(&self) -> &Settings {
        &self.0
    }
}

impl DerefMut for Coupled {
    fn deref_mut(&mut self) -> &mut Settings {
        &mut self.0
    }
}

impl Parameters for Coupled {
    const SPECS: &'static [Spec] = Settings::SPECS;
    const POSITIONS: &'static [usize] = Settings::POSITIONS;

    fn read(&self, index: usize) -> u64 {
        self.0.read(index)
    }

    fn write(&mut self, index: usize, value: u64) {
        self.0.write(index, value);
    }

    /// A product in the link overrides the store, and a store overrides the switches.
    fn from_pairs(pairs: &[(String, String)]) -> (Self, Vec<Warning>) {
        let (mut settings, mut warnings) = defaults::parse(pairs);
        let link_has = |key: &str, value: &str| pairs.iter().any(|(k, v)| k == key && v == value);
        let names_store =
            settings.store != Settings::default().store || link_has("store", settings.store.id());
        let linked = [("p", settings.partitioned.id()), ("e", settings.otherwise.id())];
        let ignored = |key: &str| {
            Warning::adjustment(
                key,
                tr!("The figure runs the product that db names, so {key} does not apply."),
            )
        };
        if settings.has_product() && settings.store != Setup::Log {
            warnings.push(ignored("store"));
        }
        settings.select(if names_store {
            settings.store
        } else {
            class::representative(settings.switches())
        });
        // A switch that the link sets explicitly gets a warning if the store has overridden it.
        for ((key, value), actual) in
            linked.into_iter().zip([settings.partitioned.id(), settings.otherwise.id()])
        {
            if value == actual || !link_has(key, value) {
                continue;
            }
            if settings.has_product() {
                warnings.push(ignored(key));
            } else {
                let message = tr!(
                    "{key}={value} contradicts store={store}, which is designed as {class}. The \
                     figure runs that store and ignores {key}.",
                    store = settings.store.id(),
                    class = class::name(settings.switches()),
                );
                warnings.push(Warning::adjustment(key, message));
            }
        }
        (Self(settings), warnings)
    }

    fn current_specs(&self) -> Vec<Spec> {
        defaults::specs(self)
    }

    /// Names the switches if they imply the store, and the store or the product otherwise.
    fn to_pairs(&self) -> Vec<(String, String)> {
        let redundant: &[&str] = if self.is_generic() { &["store"] } else { &["p", "e"] };
        let mut pairs = params::to_pairs(&defaults::specs(self), &|index| self.get(index));
        pairs.retain(|(key, _)| !redundant.contains(&key.as_str()));
        pairs
    }
}
