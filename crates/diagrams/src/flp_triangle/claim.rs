//! The five assumptions, and the known result for each combination of them.
//!
//! Fischer, Lynch and Paterson (JACM 1985) show that no protocol satisfies all five. If any one is
//! dropped, a protocol exists. The diagram runs that protocol as the *witness*.

use super::params::{DroppedProperty, Params, Timing};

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

    /// The parameter that it is.
    pub fn id(self) -> &'static str {
        match self {
            Self::Asynchrony => "async",
            Self::Crash => "crash",
            Self::Determinism => "det",
            Self::Safety => "safe",
            Self::Liveness => "live",
        }
    }

    /// The task of dropping it alone.
    pub fn task(self) -> &'static str {
        match self {
            Self::Asynchrony => "way-time",
            Self::Crash => "way-all",
            Self::Determinism => "way-coin",
            Self::Safety => "disagree",
            Self::Liveness => "way-wait",
        }
    }

    /// What it demands.
    pub fn meaning(self) -> &'static str {
        match self {
            Self::Asynchrony => "Messages may take any time, and no process can trust its clock.",
            Self::Crash => {
                "One process may stop at any moment, without a word. The impossibility rests on this: without it, all wait for all."
            }
            Self::Determinism => {
                "No process tosses a coin. The impossibility rests on this: with coins, all decide in the end, with probability 1."
            }
            Self::Safety => {
                "No two processes decide differently, and what they decide was proposed."
            }
            Self::Liveness => "Every process that does not crash decides in the end.",
        }
    }

    /// In the picture.
    pub fn label(self) -> &'static str {
        match self {
            Self::Asynchrony => "Asynchrony",
            Self::Crash => "One crash",
            Self::Determinism => "Determinism",
            Self::Safety => "Safety",
            Self::Liveness => "Liveness",
        }
    }

    /// Under its label.
    pub fn sense(self) -> &'static str {
        match self {
            Self::Asynchrony => "no bound on time",
            Self::Crash => "at any time",
            Self::Determinism => "no coins",
            Self::Safety => "agreement, validity",
            Self::Liveness => "all decide",
        }
    }

    /// Whether these parameters make it.
    pub fn holds(self, params: &Params) -> bool {
        match self {
            Self::Asynchrony => params.asynchrony,
            Self::Crash => params.crash,
            Self::Determinism => params.deterministic,
            Self::Safety => params.safety,
            Self::Liveness => params.termination,
        }
    }

    /// Makes it, or drops it.
    pub fn put(self, params: &mut Params, on: bool) {
        match self {
            Self::Asynchrony => params.asynchrony = on,
            Self::Crash => params.crash = on,
            Self::Determinism => params.deterministic = on,
            Self::Safety => params.safety = on,
            Self::Liveness => params.termination = on,
        }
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
    Middle,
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
    pub run: [bool; 3],
}

impl Witness {
    /// The witness for these parameters.
    ///
    /// Of what is dropped the help that asks least is used, and the rest is kept though nobody asks
    /// for it: a coin asks nothing of the world, time asks something of the network, and that nobody
    /// crashes of every process. A property is given up only when nothing else is dropped.
    pub fn of(params: &Params) -> Self {
        let helped = |assumption: Assumption| !assumption.holds(params);
        if helped(Assumption::Determinism) {
            Self::Coin
        } else if helped(Assumption::Asynchrony) {
            match params.timing {
                Timing::Partial => Self::AfterGst,
                Timing::Always => Self::Rounds,
            }
        } else if helped(Assumption::Crash) {
            Self::WaitAll
        } else if helped(Assumption::Liveness) {
            Self::Undecided
        } else if helped(Assumption::Safety) {
            match params.lost {
                DroppedProperty::Agreement => Self::WaitOne,
                DroppedProperty::Validity => Self::AlwaysZero,
            }
        } else {
            Self::Middle
        }
    }

    /// Which of what is dropped is used, where several are; nothing where there is no choice.
    pub fn rule(params: &Params) -> &'static str {
        let dropped = Assumption::ALL.into_iter().filter(|one| !one.holds(params)).count();
        if dropped < 2 {
            return "";
        }
        match Self::of(params) {
            Self::Coin => {
                "Several are dropped. A coin alone is enough: Ben-Or's protocol meets the others."
            }
            Self::AfterGst | Self::Rounds => {
                "Several are dropped. Dropping asynchrony alone is enough: this protocol meets the others."
            }
            Self::WaitAll => {
                "Several are dropped. That nobody crashes is enough: this protocol meets the others."
            }
            _ => {
                "Both requirements are dropped. Giving up termination is enough: no wrong decision is made."
            }
        }
    }

    /// What its protocol counts.
    pub fn step(self) -> &'static str {
        if self == Self::AfterGst { "ballot" } else { "round" }
    }

    /// Whether the run is one of the adversary's, who holds back some messages.
    pub fn is_adversarys(self) -> bool {
        matches!(self, Self::Undecided | Self::WaitOne | Self::Middle)
    }

    /// What is true of it.
    pub fn claim(self) -> Claim {
        match self {
            Self::Coin => Claim {
                title: "Possible with a coin: Ben-Or",
                sentence: "Agreement and validity hold in every run. All decide with probability 1, though in no fixed number of rounds.",
                source: "Ben-Or, PODC 1983; Aguilera & Toueg 2012",
                run: [true; 3],
            },
            Self::AfterGst => Claim {
                title: "Possible with time: Paxos",
                sentence: "Safe whatever time does. Once messages are on time all trust one correct leader, and with a majority up all decide.",
                source: "Dwork, Lynch & Stockmeyer 1988; Lamport 1998",
                run: [true; 3],
            },
            Self::Rounds => Claim {
                title: "Possible in rounds: FloodSet",
                sentence: "With messages always on time and at most f crashes, f + 1 rounds are enough: 2 rounds for one crash. Where n is at least f + 2, fewer are not.",
                source: "Lynch 1996, sec. 6.2.1; Aguilera & Toueg 1999",
                run: [true; 3],
            },
            Self::WaitAll => Claim {
                title: "Possible without crashes: wait for all",
                sentence: "Every input arrives in the end, so all decide the least of the same inputs.",
                source: "cf. Fischer, Lynch & Paterson 1985, Theorem 2",
                run: [true; 3],
            },
            Self::Undecided => Claim {
                title: "Possible if it may run for ever: Ben-Or without a coin",
                sentence: "Agreement and validity hold in every run. In this one, whose messages an adversary orders, nobody ever decides.",
                source: "Fischer, Lynch & Paterson 1985, Theorem 1",
                run: [true, true, false],
            },
            Self::WaitOne => Claim {
                title: "Possible if they may disagree: wait for one",
                sentence: "Each waits for one other input and decides the lesser. All decide, a crash or not; here two decide differently.",
                source: "cf. Chaudhuri 1993 (k-set agreement)",
                run: [false, true, true],
            },
            Self::AlwaysZero => Claim {
                title: "Possible if nobody need propose it: always 0",
                sentence: "All decide 0 at once and so agree. Here all have proposed 1.",
                source: "Fischer, Lynch & Paterson 1985",
                run: [true, false, true],
            },
            Self::Middle => Claim {
                title: "Impossible: no protocol meets all five",
                sentence: "Any protocol that meets the other four has a run that never decides. Here an adversary looks for it, in Ben-Or's protocol without a coin: it makes messages late, and no more.",
                source: "Fischer, Lynch & Paterson 1985, Theorem 1",
                run: [true, true, false],
            },
        }
    }
}
