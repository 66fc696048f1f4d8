//! The four PACELC classes (Abadi 2012), and the class that each store is designed for.

use super::params::Settings;
use database_models::Profile;
use i18n::tr;
use params::choice;
use store_kit::setups::Setup;

choice! {
    /// The property that a store keeps during a partition.
    pub enum DuringPartition {
        /// PA: the store accepts requests on both sides, and its consistency weakens.
        Available "available" => "available",
        /// PC: the store refuses requests, so that its consistency does not weaken.
        Consistent "consistent" => "consistent",
    }
}

choice! {
    /// The property that a store keeps while the network is healthy.
    pub enum Otherwise {
        /// EL: the store gives up linearizability for lower latency.
        Fast "fast" => "fast",
        /// EC: requests wait for other replicas, and the history is linearizable.
        Consistent "consistent" => "consistent",
    }
}

/// A PACELC class: the positions of the diagram's two switches.
pub type PacelcClass = (DuringPartition, Otherwise);

/// The class that always chooses consistency.
pub const PC_EC: PacelcClass = (DuringPartition::Consistent, Otherwise::Consistent);
/// The class that chooses consistency during a partition and low latency otherwise.
pub const PC_EL: PacelcClass = (DuringPartition::Consistent, Otherwise::Fast);
/// The class that chooses availability during a partition and consistency otherwise.
pub const PA_EC: PacelcClass = (DuringPartition::Available, Otherwise::Consistent);
/// The class that chooses availability during a partition and low latency otherwise.
pub const PA_EL: PacelcClass = (DuringPartition::Available, Otherwise::Fast);

/// All four classes.
pub const LEAVES: [PacelcClass; 4] = [PC_EC, PC_EL, PA_EC, PA_EL];

/// Returns the name of a class.
pub fn name(class: PacelcClass) -> &'static str {
    match class {
        PC_EC => "PC/EC",
        PC_EL => "PC/EL",
        PA_EC => "PA/EC",
        PA_EL => "PA/EL",
    }
}

/// Returns the class that a store is designed for. The switches show this class.
pub fn intended(store: Setup) -> PacelcClass {
    match store {
        Setup::Log | Setup::Lease | Setup::Spanner | Setup::CassandraQuorum | Setup::Kafka => PC_EC,
        Setup::Bounded
        | Setup::Follower
        | Setup::Session
        | Setup::Timeline
        | Setup::Cosmos
        | Setup::Strict => PC_EL,
        Setup::Downgrade | Setup::Leader => PA_EC,
        Setup::CassandraOne | Setup::Dynamo | Setup::Sloppy | Setup::One | Setup::WallClock => {
            PA_EL
        }
    }
}

/// Returns the class that a configured product is designed for.
pub fn of_product(profile: &Profile) -> PacelcClass {
    match (profile.is_available, profile.is_fast) {
        (false, false) => PC_EC,
        (false, true) => PC_EL,
        (true, false) => PA_EC,
        (true, true) => PA_EL,
    }
}

/// Returns the store that the switches select for a class.
pub fn representative(class: PacelcClass) -> Setup {
    match class {
        PC_EC => Setup::Log,
        PC_EL => Setup::Bounded,
        PA_EC => Setup::Downgrade,
        PA_EL => Setup::CassandraOne,
    }
}

/// Returns the stores in the table. Minor variants appear only while selected. A product takes the
/// place of the selected store, and is alone because its tests use its own timers.
pub fn listed(settings: &Settings) -> impl Iterator<Item = Setup> {
    use Setup::{One, Session, Sloppy, Strict, WallClock};
    let is_usual = |store| {
        !settings.has_product() && !matches!(store, Session | Strict | Sloppy | One | WallClock)
    };
    Setup::ALL.iter().copied().filter(move |&store| store == settings.store || is_usual(store))
}

/// Returns the name of a store's mechanism, and a shorter name.
pub fn store_names(store: Setup) -> [&'static str; 2] {
    match store {
        Setup::Log => [tr!("Leader and majority"), tr!("store" => "Leader")],
        Setup::Follower => [tr!("Nearest reads"), tr!("store" => "Nearest")],
        Setup::Session => [tr!("Session reads"), tr!("store" => "Session")],
        Setup::Leader => [tr!("Leader alone"), tr!("store" => "Async")],
        Setup::Timeline => [tr!("Master per record"), tr!("store" => "Master")],
        Setup::Strict => [tr!("Strict quorum"), tr!("store" => "Strict")],
        Setup::Sloppy => [tr!("Sloppy quorum"), tr!("store" => "Sloppy")],
        Setup::One => [tr!("One replica"), tr!("store" => "One")],
        Setup::Lease => [tr!("Leaseholder reads"), tr!("store" => "Lease")],
        Setup::CassandraQuorum => [tr!("Quorum with repair"), tr!("store" => "Quorum")],
        Setup::CassandraOne => [tr!("Nearest replica"), tr!("store" => "Local")],
        Setup::Dynamo => [tr!("Sloppy with siblings"), tr!("store" => "Siblings")],
        Setup::Cosmos => [tr!("One write region"), tr!("store" => "Region")],
        Setup::Bounded => [tr!("Bounded staleness"), tr!("store" => "Bounded")],
        Setup::Downgrade => [tr!("Majority if reachable"), tr!("store" => "Majority")],
        Setup::Kafka => [tr!("In-sync replica set"), tr!("store" => "In-sync")],
        Setup::Spanner => [tr!("Commit wait"), tr!("store" => "Wait")],
        Setup::WallClock => [tr!("Plain wall clock"), tr!("store" => "Clock")],
    }
}
