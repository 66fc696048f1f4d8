//! A MongoDB replica set.

use super::{Deployment, Descriptor, ProductSettings, Profile, Refusal, elected};
use i18n::tr;
use machine::Time;
use params::{choice, params};
use protocols::store::elected::{Acknowledgement, Elected, ReadData, Reader};
use store_kit::cluster::{LeaderTitle, ProductSketch};
use store_kit::geography::Sites;
use store_kit::setups::{InSync, ProductStore};

pub(super) static DESCRIPTOR: Descriptor = Descriptor {
    profile,
    store,
    refusal,
    in_sync: None,
    cuts_off_leader: true,
    client_timeout: None,
    offers_skew: false,
    offers_manual_elections: true,
    sketch: ProductSketch { leader: LeaderTitle::Primary, shows_commits: false },
};

choice! {
    /// MongoDB's write concern.
    pub enum MongoWrite {
        /// A majority of the members stores the write.
        Majority "majority" => "majority",
        /// The primary alone has the write, in memory.
        One "1" => "1",
        /// Three members store the write.
        Three "3" => "3",
    }
}

choice! {
    /// MongoDB's read concern.
    pub enum MongoRead {
        /// The member returns its newest data, which may be rolled back.
        Local "local" => "local",
        /// The member returns data that it knows a majority to have stored.
        Majority "majority" => "majority",
        /// The primary confirms with a majority that it is still the primary.
        Linearizable "linearizable" => "linearizable",
    }
}

choice! {
    /// MongoDB's read preference.
    pub enum MongoFrom {
        /// The primary serves reads.
        Primary "primary" => "primary",
        /// A secondary serves reads.
        Secondary "secondary" => "secondary",
        /// The nearest member serves reads.
        Nearest "nearest" => "nearest",
    }
}

params! {
    /// The settings of MongoDB.
    pub struct MongoDb {
        /// The members that must store a write before the primary acknowledges it. This is MongoDB's w.
        "mongo-w" write: Choice(MongoWrite) = MongoWrite::Majority, label "write concern";
        /// The data that a read may return. This is MongoDB's readConcern.
        "mongo-read" read: Choice(MongoRead) = MongoRead::Local, label "read concern";
        /// The member that serves a read. This is MongoDB's readPreference.
        "mongo-from" from: Choice(MongoFrom) = MongoFrom::Primary, label "read preference";
        /// A read waits until its member has reached the time of the client's previous request.
        "mongo-causal" is_causal: Switch = false, label "causal session";
    }
}

fn profile(settings: &ProductSettings, _: &InSync) -> Profile {
    let MongoDb { write, read, from, .. } = settings.mongodb;
    let loses_writes = write == MongoWrite::One;
    let is_fast = from != MongoFrom::Primary || (loses_writes && read == MongoRead::Majority);
    let is_available = loses_writes || (read == MongoRead::Local && !is_fast);
    Profile { is_available, is_fast, failover: Time::s(13), ..Profile::BASE }
}

fn store(settings: &ProductSettings, deployment: &Deployment<'_>) -> ProductStore {
    let (servers, settings) = (deployment.servers(), &settings.mongodb);
    let model = Elected {
        reader: match settings.from {
            MongoFrom::Primary => Reader::Leader,
            MongoFrom::Secondary => Reader::Follower,
            MongoFrom::Nearest => Reader::Home,
        },
        read_data: match settings.read {
            MongoRead::Local => ReadData::Uncommitted,
            MongoRead::Majority => ReadData::Committed,
            MongoRead::Linearizable => ReadData::Logged,
        },
        acknowledgement: match settings.write {
            MongoWrite::Majority => Acknowledgement::Majority,
            // This is the journal's commit interval.
            MongoWrite::One => Acknowledgement::InMemory(Time::ms(100)),
            MongoWrite::Three => Acknowledgement::Stored(3),
        },
        // A numeric write concern counts only the members that have applied the write.
        apply_delay: if settings.write == MongoWrite::Three { Time::ZERO } else { Time::ms(2) },
        // Only an arbiter refuses its vote because it sees a healthy primary.
        refuses_votes: false,
        avoids_old_leaders: true,
        is_causal: settings.is_causal,
        selection_timeout: Time::s(30),
        ..Elected::new(servers, Time::s(2), Time::s(10)..=Time::ms(11_500))
    };
    elected::store(model, deployment)
}

fn refusal(settings: &ProductSettings, sites: &Sites) -> Option<Refusal> {
    let MongoDb { write, read, from, is_causal } = settings.mongodb;
    let is_linearizable = read == MongoRead::Linearizable;
    if is_linearizable && is_causal {
        Some(("mongo-causal", tr!("MongoDB refuses linearizable reads in a causal session.")))
    } else if is_linearizable && from != MongoFrom::Primary {
        Some(("mongo-from", tr!("MongoDB serves linearizable reads only at the primary.")))
    } else if write == MongoWrite::Three && sites.servers.len() < 3 {
        Some(("mongo-w", tr!("MongoDB cannot satisfy w: 3 with fewer than three members.")))
    } else {
        None
    }
}
