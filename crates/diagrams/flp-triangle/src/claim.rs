//! The five assumptions, and the known result for each combination of them.
//!
//! Fischer, Lynch and Paterson (JACM 1985) show that no protocol satisfies all five. If any one is
//! dropped, a protocol exists. The diagram runs that protocol as the *witness*.

use super::params::{
    Competition, DroppedProperty, GivenUp, MissingRule, Params, Selection, Timing,
};
use diagram_kit::agreement::RoundTerm;
use i18n::tr;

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
            Self::Asynchrony => tr!("Messages can take any time, and processes have no clocks."),
            Self::Crash => {
                tr!("One process may stop at any time, without warning. If none could, each \
                     process could wait for all the others.")
            }
            Self::Determinism => {
                tr!("No process tosses a coin. With coins, all processes decide with probability \
                     1.")
            }
            Self::Safety => {
                tr!("No two processes decide differently, and the decided value was proposed.")
            }
            Self::Liveness => tr!("Every process that does not crash eventually decides."),
        }
    }

    /// Returns its name.
    pub fn label(self) -> &'static str {
        match self {
            Self::Asynchrony => tr!("Asynchrony"),
            Self::Crash => tr!("Crash tolerance"),
            Self::Determinism => tr!("Determinism"),
            Self::Safety => tr!("Safety"),
            Self::Liveness => tr!("Liveness"),
        }
    }

    /// Returns the label of the action that gives it up.
    pub fn give_up_label(self) -> &'static str {
        match self {
            Self::Asynchrony => tr!("Give up asynchrony"),
            Self::Crash => tr!("Give up crash tolerance"),
            Self::Determinism => tr!("Give up determinism"),
            Self::Safety => tr!("Give up safety"),
            Self::Liveness => tr!("Give up liveness"),
        }
    }

    /// Returns the label of the action that restores it.
    pub fn restore_label(self) -> &'static str {
        match self {
            Self::Asynchrony => tr!("Restore asynchrony"),
            Self::Crash => tr!("Restore crash tolerance"),
            Self::Determinism => tr!("Restore determinism"),
            Self::Safety => tr!("Restore safety"),
            Self::Liveness => tr!("Restore liveness"),
        }
    }

    /// Returns its meaning in a few words.
    pub fn short_meaning(self) -> &'static str {
        match self {
            Self::Asynchrony => tr!("no limit on delays"),
            Self::Crash => tr!("one process may crash"),
            Self::Determinism => tr!("no randomness"),
            Self::Safety => tr!("no wrong decision"),
            Self::Liveness => tr!("everyone decides"),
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

impl Params {
    /// Returns true if an adversary delays messages, even if the witness needs none.
    pub fn has_adversary(&self) -> bool {
        self.keeps_adversary
            || Witness::of(self).has_adversary()
            || super::voters::rule(self).is_some()
    }
}

impl GivenUp {
    /// Returns the property that determines the witness.
    pub fn of(params: &Params) -> Self {
        match Witness::of(params) {
            Witness::Coin => Self::Determinism,
            Witness::AfterGst | Witness::Rounds | Witness::Timeouts => Self::Asynchrony,
            Witness::WaitAll => Self::Crash,
            Witness::Undecided | Witness::Adoption | Witness::Duel | Witness::Unsafe => {
                Self::Liveness
            }
            Witness::WaitOne | Witness::AlwaysZero => Self::Safety,
            Witness::Impossible | Witness::Manual | Witness::ManualUnsafe => Self::Nothing,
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

/// The protocol and run that demonstrate the result for a combination of assumptions. The
/// [four voters](super::voters) can replace four of the protocols.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Witness {
    /// Without determinism: Ben-Or's protocol, with a local coin for each process.
    Coin,
    /// With partial synchrony: Paxos, with timely messages after the global stabilization time.
    AfterGst,
    /// With synchrony: FloodSet, in synchronous rounds.
    Rounds,
    /// With synchrony and the adversary: Ben-Or's protocol with timeouts instead of a coin.
    Timeouts,
    /// Without crashes: each process waits for all inputs.
    WaitAll,
    /// Without liveness: Ben-Or's protocol without a coin, which an adversary keeps undecided.
    Undecided,
    /// Without liveness: Paxos with two proposers, of which one must adopt the other's value.
    Adoption,
    /// Without liveness: Paxos with two proposers, which an adversary keeps in a duel.
    Duel,
    /// Paxos with two proposers and a disabled rule, which guarantees neither agreement nor liveness.
    Unsafe,
    /// Paxos with manual proposals. It replaces the witness of any assumptions.
    Manual,
    /// Paxos with manual proposals and a disabled rule.
    ManualUnsafe,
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
        matches!(self, Self::Coin | Self::Timeouts | Self::Undecided | Self::Impossible)
    }

    /// Returns true if an adversary runs against Ben-Or's protocol without a coin.
    pub fn is_tied(self) -> bool {
        matches!(self, Self::Undecided | Self::Impossible)
    }

    /// Returns true if two proposers of Paxos compete.
    pub fn is_competition(self) -> bool {
        matches!(self, Self::Adoption | Self::Duel | Self::Unsafe)
    }

    /// Returns true if a process proposes only on command.
    pub fn is_manual(self) -> bool {
        matches!(self, Self::Manual | Self::ManualUnsafe)
    }

    /// Returns true if the witness runs Paxos without a leader. The run then records every step.
    pub fn is_leaderless(self) -> bool {
        self.is_competition() || self.is_manual()
    }

    /// Returns true if the witness runs Paxos.
    pub fn is_paxos(self) -> bool {
        self == Self::AfterGst || self.is_leaderless()
    }

    /// Returns the witness for these parameters.
    ///
    /// If several assumptions are given up, the witness uses the one that demands least of the
    /// system: a coin, then timing, then the absence of crashes. It gives up liveness or safety
    /// only if the other three assumptions are kept.
    pub fn of(params: &Params) -> Self {
        let is_dropped = |assumption: Assumption| !assumption.holds(params);
        if params.selection == Selection::Paxos {
            if params.missing_rule == MissingRule::None { Self::Manual } else { Self::ManualUnsafe }
        } else if is_dropped(Assumption::Determinism) {
            Self::Coin
        } else if is_dropped(Assumption::Asynchrony) {
            match params.timing {
                _ if params.keeps_adversary || params.voters => Self::Timeouts,
                Timing::Partial => Self::AfterGst,
                Timing::Always => Self::Rounds,
            }
        } else if is_dropped(Assumption::Crash) {
            Self::WaitAll
        } else if is_dropped(Assumption::Liveness) {
            match params.competition {
                Competition::Off => Self::Undecided,
                _ if params.missing_rule != MissingRule::None => Self::Unsafe,
                Competition::Adoption | Competition::Turns => Self::Adoption,
                Competition::Duel => Self::Duel,
            }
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
                tr!("Several properties are given up. A coin alone is enough: Ben-Or's protocol \
                     meets the others.")
            }
            Self::AfterGst | Self::Rounds | Self::Timeouts => {
                tr!("Several properties are given up. Giving up asynchrony alone is enough: this \
                     protocol meets the others.")
            }
            Self::WaitAll => {
                tr!("Several properties are given up. The absence of crashes is enough: this \
                     protocol meets the others.")
            }
            // Only liveness remains: any other pair of dropped assumptions is matched above.
            _ => {
                tr!("Safety and liveness are both given up. Giving up liveness is enough: no \
                     wrong decision is made.")
            }
        }
    }

    /// Returns the protocol's name.
    pub fn protocol_name(self) -> &'static str {
        match self {
            Self::Coin => tr!("Ben-Or's protocol"),
            Self::AfterGst | Self::Adoption | Self::Duel | Self::Manual => tr!("Paxos"),
            Self::Unsafe | Self::ManualUnsafe => tr!("Paxos with a disabled rule"),
            Self::Timeouts => tr!("Voting with timeouts"),
            Self::Rounds => tr!("FloodSet"),
            Self::WaitAll => tr!("\"wait for all\""),
            Self::Undecided | Self::Impossible => tr!("Ben-Or without a coin"),
            Self::WaitOne => tr!("\"wait for one\""),
            Self::AlwaysZero => tr!("\"always decide 0\""),
        }
    }

    /// Returns the protocol's term for a round.
    pub fn round_term(self) -> RoundTerm {
        if self.is_paxos() { RoundTerm::Ballot } else { RoundTerm::Round }
    }

    /// Returns true if an adversary delays some messages in the run.
    pub fn has_adversary(self) -> bool {
        self == Self::WaitOne || self.is_tied() || self.is_competition()
    }

    /// Returns the result that the witness demonstrates.
    pub fn claim(self) -> Claim {
        match self {
            Self::Coin => Claim {
                title: tr!("Possible with a coin: Ben-Or"),
                sentence: tr!(
                    "Agreement and validity hold in every run. All processes decide with \
                     probability 1, though in no fixed number of rounds."
                ),
                source: tr!("Ben-Or, PODC 1983; Aguilera & Toueg 2012"),
                expected_to_hold: [true; 3],
            },
            Self::AfterGst => Claim {
                title: tr!("Possible with timeouts: Paxos"),
                sentence: tr!(
                    "Paxos is safe under any timing. Once messages are timely, all processes \
                     trust one correct leader, and they decide if a majority is up."
                ),
                source: tr!("Dwork, Lynch & Stockmeyer 1988; Lamport 1998"),
                expected_to_hold: [true; 3],
            },
            Self::Rounds => rounds_claim(),
            Self::Timeouts => timeouts_claim(),
            Self::WaitAll => Claim {
                title: tr!("Possible without crashes: wait for all"),
                sentence: tr!(
                    "Every input arrives eventually, so all processes decide the smallest input."
                ),
                source: tr!("cf. Fischer, Lynch & Paterson 1985, Theorem 2"),
                expected_to_hold: [true; 3],
            },
            Self::Undecided => Claim {
                title: tr!("Possible without liveness: Ben-Or without a coin"),
                sentence: tr!(
                    "Agreement and validity hold in every run. In this run an adversary orders \
                     the messages, and no process ever decides."
                ),
                source: tr!("Fischer, Lynch & Paterson 1985, Theorem 1"),
                expected_to_hold: [true, true, false],
            },
            Self::Adoption | Self::Duel | Self::Manual => Claim {
                title: tr!("Possible without liveness: Paxos without a leader"),
                sentence: tr!(
                    "Paxos never chooses two values. But two proposers can overtake each other's \
                     ballots forever, and then no process decides."
                ),
                source: tr!("Lamport 2001"),
                expected_to_hold: [true, true, self != Self::Duel],
            },
            Self::Unsafe | Self::ManualUnsafe => unsafe_claim(),
            Self::WaitOne => Claim {
                title: tr!("Possible without agreement: wait for one"),
                sentence: tr!(
                    "Each process waits for one other input and decides the smaller of the two. \
                     They decide despite a crash, but may disagree."
                ),
                source: tr!("cf. Chaudhuri 1993 (k-set agreement)"),
                expected_to_hold: [false, true, true],
            },
            Self::AlwaysZero => Claim {
                title: tr!("Possible without validity: always decide 0"),
                sentence: tr!(
                    "All processes decide 0 at once, so they agree. In this run they all proposed \
                     1."
                ),
                source: tr!("Fischer, Lynch & Paterson 1985"),
                expected_to_hold: [true, false, true],
            },
            Self::Impossible => impossibility_claim(),
        }
    }
}

/// Returns the result for synchronous rounds.
fn rounds_claim() -> Claim {
    Claim {
        title: tr!("Possible in rounds: FloodSet"),
        sentence: tr!(
            "With messages always on time and at most f crashes, f + 1 rounds are enough: \
             2 rounds for one crash. With at least f + 2 processes, fewer rounds are not \
             enough."
        ),
        source: tr!("Lynch 1996, sec. 6.2.1; Aguilera & Toueg 1999"),
        expected_to_hold: [true; 3],
    }
}

/// Returns the result for voting with timeouts.
fn timeouts_claim() -> Claim {
    Claim {
        title: tr!("Possible with timeouts: wait for late votes"),
        sentence: tr!(
            "The timeout exceeds every delay, so in a round without a crash all processes count \
             the same votes."
        ),
        source: tr!("Dwork, Lynch & Stockmeyer 1988"),
        expected_to_hold: [true; 3],
    }
}

/// Returns the result for Paxos with a disabled rule.
fn unsafe_claim() -> Claim {
    Claim {
        title: tr!("Unsafe: Paxos with a disabled rule"),
        sentence: tr!(
            "Agreement needs both promises and adoption. With either rule disabled, some runs \
             choose two values."
        ),
        source: tr!("Lamport 2001"),
        expected_to_hold: [false, true, true],
    }
}

/// Returns the result of FLP itself.
fn impossibility_claim() -> Claim {
    Claim {
        title: tr!("Impossible: no protocol has all five properties"),
        sentence: tr!("Any protocol with the other four properties has a run that never decides. \
             Here an adversary produces that run in Ben-Or's protocol without a coin, \
             only by delaying messages."),
        source: tr!("Fischer, Lynch & Paterson 1985, Theorem 1"),
        expected_to_hold: [true, true, false],
    }
}
