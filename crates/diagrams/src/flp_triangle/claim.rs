//! The five assumptions, and the known result for each combination of them.
//!
//! Fischer, Lynch and Paterson (JACM 1985) show that no protocol satisfies all five. If any one is
//! dropped, a protocol exists. The diagram runs that protocol as the *witness*.

use super::params::{DroppedProperty, GivenUp, Params, Timing};

/// An assumption about the system or the protocol, or a requirement on the protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Assumption {
    /// Message delays and process speeds are unbounded.
    Asynchrony,
    /// One process may crash.
    Crash,
    /// The protocol uses no randomness.
    Determinism,
    /// Agreement and validity.
    Safety,
    /// Termination.
    Liveness,
}

impl Assumption {
    /// All five assumptions.
    pub const ALL: [Self; 5] =
        [Self::Safety, Self::Liveness, Self::Asynchrony, Self::Crash, Self::Determinism];

    /// Returns the id of its switch.
    pub fn id(self) -> &'static str {
        match self {
            Self::Asynchrony => "async",
            Self::Crash => "crash",
            Self::Determinism => "det",
            Self::Safety => "safe",
            Self::Liveness => "live",
        }
    }

    /// Returns the id of the task of giving up only this assumption.
    pub fn task(self) -> &'static str {
        match self {
            Self::Asynchrony => "way-time",
            Self::Crash => "way-all",
            Self::Determinism => "way-coin",
            Self::Safety => "disagree",
            Self::Liveness => "way-wait",
        }
    }

    /// Returns its definition.
    pub fn meaning(self) -> &'static str {
        match self {
            Self::Asynchrony => "Messages can take any time, and processes have no clocks.",
            Self::Crash => {
                "One process may stop at any time, without warning. If none could, each process could wait for all the others."
            }
            Self::Determinism => {
                "No process tosses a coin. With coins, all processes decide with probability 1."
            }
            Self::Safety => {
                "No two processes decide differently, and the decided value was proposed."
            }
            Self::Liveness => "Every process that does not crash eventually decides.",
        }
    }

    /// Returns its name.
    pub fn label(self) -> &'static str {
        match self {
            Self::Asynchrony => "Asynchrony",
            Self::Crash => "Crash tolerance",
            Self::Determinism => "Determinism",
            Self::Safety => "Safety",
            Self::Liveness => "Liveness",
        }
    }

    /// Returns its meaning in a few words.
    pub fn short_meaning(self) -> &'static str {
        match self {
            Self::Asynchrony => "no limit on delays",
            Self::Crash => "one process may crash",
            Self::Determinism => "no randomness",
            Self::Safety => "no wrong decision",
            Self::Liveness => "everyone decides",
        }
    }

    /// Returns true if the parameters keep it.
    pub fn holds(self, params: &Params) -> bool {
        match self {
            Self::Asynchrony => params.asynchrony,
            Self::Crash => params.crash,
            Self::Determinism => params.deterministic,
            Self::Safety => params.safety,
            Self::Liveness => params.termination,
        }
    }

    /// Keeps it or gives it up.
    pub fn set_kept(self, params: &mut Params, is_kept: bool) {
        match self {
            Self::Asynchrony => params.asynchrony = is_kept,
            Self::Crash => params.crash = is_kept,
            Self::Determinism => params.deterministic = is_kept,
            Self::Safety => params.safety = is_kept,
            Self::Liveness => params.termination = is_kept,
        }
    }
}

impl GivenUp {
    /// Returns the property that determines the witness.
    pub fn of(params: &Params) -> Self {
        match Witness::of(params) {
            Witness::Coin => Self::Determinism,
            Witness::AfterGst | Witness::Rounds => Self::Asynchrony,
            Witness::WaitAll => Self::Crash,
            Witness::Undecided => Self::Liveness,
            Witness::WaitOne | Witness::AlwaysZero => Self::Safety,
            Witness::Impossible => Self::Nothing,
        }
    }

    /// Switches this property off, and the others on.
    pub fn apply(self, params: &mut Params) {
        params.safety = self != Self::Safety;
        params.termination = self != Self::Liveness;
        params.asynchrony = self != Self::Asynchrony;
        params.deterministic = self != Self::Determinism;
        params.crash = self != Self::Crash;
    }
}

/// The protocol and run that demonstrate the result for a combination of assumptions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Witness {
    /// Without determinism: Ben-Or's protocol, with a local coin for each process.
    Coin,
    /// With partial synchrony: Paxos, with timely messages after the global stabilization time.
    AfterGst,
    /// With synchrony: FloodSet, in synchronous rounds.
    Rounds,
    /// Without crashes: each process waits for all inputs.
    WaitAll,
    /// Without liveness: Ben-Or's protocol without a coin, which an adversary keeps undecided.
    Undecided,
    /// Without agreement: each process waits for one other input, so two may decide differently.
    WaitOne,
    /// Without validity: every process decides 0, even if no process proposed it.
    AlwaysZero,
    /// All five assumptions, in the middle of the triangle. No protocol exists, and the run is the
    /// same as for `Undecided`.
    Impossible,
}

/// The result that the diagram states for a witness.
pub struct Claim {
    /// The headline, which names the protocol if one exists.
    pub title: &'static str,
    /// The result, in a sentence or two.
    pub sentence: &'static str,
    /// The citation for the result.
    pub source: &'static str,
    /// The expected outcome of the witness's run: true for each of agreement, validity and
    /// termination that holds.
    pub expected_to_hold: [bool; 3],
}

impl Witness {
    /// Returns true if the witness runs Ben-Or's protocol, with or without a random coin.
    pub fn is_ben_or(self) -> bool {
        matches!(self, Self::Coin | Self::Undecided | Self::Impossible)
    }

    /// Returns the witness for these parameters.
    ///
    /// If several assumptions are given up, the witness uses the one that demands least of the
    /// system: a coin, then timing, then the absence of crashes. It gives up liveness or safety
    /// only if the other three assumptions are kept.
    pub fn of(params: &Params) -> Self {
        let is_dropped = |assumption: Assumption| !assumption.holds(params);
        if is_dropped(Assumption::Determinism) {
            Self::Coin
        } else if is_dropped(Assumption::Asynchrony) {
            match params.timing {
                Timing::Partial => Self::AfterGst,
                Timing::Always => Self::Rounds,
            }
        } else if is_dropped(Assumption::Crash) {
            Self::WaitAll
        } else if is_dropped(Assumption::Liveness) {
            Self::Undecided
        } else if is_dropped(Assumption::Safety) {
            match params.lost {
                DroppedProperty::Agreement => Self::WaitOne,
                DroppedProperty::Validity => Self::AlwaysZero,
            }
        } else {
            Self::Impossible
        }
    }

    /// Explains the choice of witness if several assumptions are given up.
    pub fn choice_note(params: &Params) -> &'static str {
        let dropped =
            Assumption::ALL.into_iter().filter(|assumption| !assumption.holds(params)).count();
        if dropped < 2 {
            return "";
        }
        match Self::of(params) {
            Self::Coin => {
                "Several properties are given up. A coin alone is enough: Ben-Or's protocol meets the others."
            }
            Self::AfterGst | Self::Rounds => {
                "Several properties are given up. Giving up asynchrony alone is enough: this protocol meets the others."
            }
            Self::WaitAll => {
                "Several properties are given up. The absence of crashes is enough: this protocol meets the others."
            }
            // Only `Undecided` remains: any other pair of dropped assumptions is matched above.
            _ => {
                "Safety and liveness are both given up. Giving up liveness is enough: no wrong decision is made."
            }
        }
    }

    /// Returns the protocol's name, for use within a sentence.
    pub fn protocol_name(self) -> &'static str {
        match self {
            Self::Coin => "Ben-Or's protocol",
            Self::AfterGst => "Paxos",
            Self::Rounds => "FloodSet",
            Self::WaitAll => "\"wait for all\"",
            Self::Undecided | Self::Impossible => "a safe protocol",
            Self::WaitOne => "\"wait for one\"",
            Self::AlwaysZero => "\"always decide 0\"",
        }
    }

    /// Describes how the protocol works, in a few words.
    pub fn method(self) -> &'static str {
        match self {
            Self::Coin => "Coin tosses break the ties",
            Self::AfterGst => "Messages are slow at first, then timely",
            Self::Rounds => "Every message arrives within its round",
            Self::WaitAll => "Each process waits for every input",
            Self::Undecided | Self::Impossible => "Processes vote in rounds",
            Self::WaitOne => "Each process waits for one other input",
            Self::AlwaysZero => "Each process ignores its input",
        }
    }

    /// Returns the protocol's word for a round.
    pub fn round_noun(self) -> &'static str {
        if self == Self::AfterGst { "ballot" } else { "round" }
    }

    /// Returns true if an adversary delays some messages in the run.
    pub fn has_adversary(self) -> bool {
        matches!(self, Self::Undecided | Self::WaitOne | Self::Impossible)
    }

    /// Returns the result that the witness demonstrates.
    pub fn claim(self) -> Claim {
        match self {
            Self::Coin => Claim {
                title: "Possible with a coin: Ben-Or",
                sentence: "Agreement and validity hold in every run. All processes decide with probability 1, though in no fixed number of rounds.",
                source: "Ben-Or, PODC 1983; Aguilera & Toueg 2012",
                expected_to_hold: [true; 3],
            },
            Self::AfterGst => Claim {
                title: "Possible with timeouts: Paxos",
                sentence: "Paxos is safe under any timing. Once messages are timely, all processes trust one correct leader, and they decide if a majority is up.",
                source: "Dwork, Lynch & Stockmeyer 1988; Lamport 1998",
                expected_to_hold: [true; 3],
            },
            Self::Rounds => Claim {
                title: "Possible in rounds: FloodSet",
                sentence: "With messages always on time and at most f crashes, f + 1 rounds are enough: 2 rounds for one crash. With at least f + 2 processes, fewer rounds are not enough.",
                source: "Lynch 1996, sec. 6.2.1; Aguilera & Toueg 1999",
                expected_to_hold: [true; 3],
            },
            Self::WaitAll => Claim {
                title: "Possible without crashes: wait for all",
                sentence: "Every input arrives eventually, so all processes decide the smallest input.",
                source: "cf. Fischer, Lynch & Paterson 1985, Theorem 2",
                expected_to_hold: [true; 3],
            },
            Self::Undecided => Claim {
                title: "Possible without liveness: Ben-Or without a coin",
                sentence: "Agreement and validity hold in every run. In this run an adversary orders the messages, and no process ever decides.",
                source: "Fischer, Lynch & Paterson 1985, Theorem 1",
                expected_to_hold: [true, true, false],
            },
            Self::WaitOne => Claim {
                title: "Possible without agreement: wait for one",
                sentence: "Each process waits for one other input and decides the smaller of the two. They decide despite a crash, but may disagree.",
                source: "cf. Chaudhuri 1993 (k-set agreement)",
                expected_to_hold: [false, true, true],
            },
            Self::AlwaysZero => Claim {
                title: "Possible without validity: always decide 0",
                sentence: "All processes decide 0 at once, so they agree. In this run they all proposed 1.",
                source: "Fischer, Lynch & Paterson 1985",
                expected_to_hold: [true, false, true],
            },
            Self::Impossible => Claim {
                title: "Impossible: no protocol has all five properties",
                sentence: "Any protocol with the other four properties has a run that never decides. Here an adversary produces that run in Ben-Or's protocol without a coin, only by delaying messages.",
                source: "Fischer, Lynch & Paterson 1985, Theorem 1",
                expected_to_hold: [true, true, false],
            },
        }
    }
}
