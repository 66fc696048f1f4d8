//! The *subjects*: the settings that run on real servers.

use crate::comparison;
use database_answers::Configuration;

/// The settings that differ from the defaults. A subject of the benchmark also has the ids of its
/// read and its write in the diagram `latency`.
pub type Entry = (&'static str, Option<[&'static str; 2]>);

/// The ids of a benchmark's requests that the diagram `latency` does not draw.
const NOT_DRAWN: Option<[&str; 2]> = Some(["-", "-"]);

/// The extent of one product's test.
pub struct Plan {
    /// The product's id.
    pub product: &'static str,
    /// The number of clusters that run at once. They mostly wait for timers.
    pub clusters: usize,
    /// The number of random trials of each group, in each version.
    pub trials: u32,
    /// The groups of subjects that share a cluster. They must agree in the settings of the servers.
    pub groups: &'static [&'static [Entry]],
}

/// The plans of all products, in the order of the record.
pub const PLANS: [Plan; 5] = [
    Plan {
        product: "etcd",
        clusters: 2,
        trials: 60,
        groups: &[&[
            ("", Some(["index", "majority"])),
            ("consistency=serializable", Some(["eventual", "majority"])),
        ]],
    },
    Plan {
        product: "mongodb",
        clusters: 5,
        trials: 18,
        groups: &[&[
            ("", Some(["primary", "majority"])),
            ("w=1", Some(["primary", "leader"])),
            ("w=1 readConcern=majority", None),
            ("readConcern=majority", None),
            ("readConcern=linearizable", Some(["log", "majority"])),
            ("readPreference=secondary", None),
            ("readPreference=nearest", Some(["eventual", "majority"])),
            ("readPreference=nearest causalConsistency=true", None),
            ("readConcern=majority readPreference=secondary causalConsistency=true", None),
        ]],
    },
    Plan {
        product: "mysql",
        clusters: 8,
        trials: 6,
        // A write with AFTER also blocks the requests of other sessions.
        groups: &[
            &[("", NOT_DRAWN), ("consistency=EVENTUAL", None), ("consistency=BEFORE", NOT_DRAWN)],
            &[("consistency=AFTER", NOT_DRAWN)],
            &[("super_read_only=ON", None), ("super_read_only=ON consistency=BEFORE", None)],
        ],
    },
    Plan {
        product: "postgres",
        clusters: 8,
        trials: 6,
        groups: &[
            &[("", NOT_DRAWN), ("target_session_attrs=standby", None)],
            &[
                ("synchronous_mode=on", NOT_DRAWN),
                ("synchronous_mode=on synchronous_commit=local", None),
            ],
            &[
                ("synchronous_mode=on synchronous_mode_strict=true", None),
                (
                    "synchronous_mode=on synchronous_mode_strict=true \
                     synchronous_commit=remote_apply target_session_attrs=standby",
                    None,
                ),
            ],
            &[("synchronous_standby_names=one", None)],
        ],
    },
    Plan {
        product: "redis",
        clusters: 9,
        trials: 12,
        groups: &[
            &[
                ("", NOT_DRAWN),
                ("read-from=replica", None),
                ("WAIT=1", NOT_DRAWN),
                ("WAIT=2", None),
            ],
            &[("min-replicas-to-write=1", None)],
            &[("appendonly=yes", None), ("appendonly=yes WAIT=2", None)],
        ],
    },
];

/// A product with one choice of settings.
pub struct Subject {
    /// The product and the changed settings, as `bivalent database` takes them.
    pub name: String,
    /// The model.
    pub model: Configuration<'static>,
    /// The ids of the read and the write in the diagram `latency`, if the benchmark measures them.
    pub strategies: Option<[&'static str; 2]>,
}

impl Plan {
    /// Returns the subjects of a group. A model caches its runs, so threads cannot share them.
    pub fn subjects(&self, group: &[Entry]) -> Vec<Subject> {
        let subject = |&(changes, strategies): &Entry| {
            let pairs = changes.split(' ').filter_map(|pair| pair.split_once('='));
            let settings = pairs.map(|(name, value)| (name.to_owned(), value.to_owned())).collect();
            let name = format!("{} {changes}", self.product).trim().to_owned();
            Subject { name, model: comparison::model(self.product, &settings), strategies }
        };
        group.iter().map(subject).collect()
    }
}
