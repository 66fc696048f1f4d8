//! The catalogue of models, and the parser for model specifications such as `paxos n=3`.
//!
//! A *key* is a parameter of a model, such as `n`. A [`Spec`] describes one key. Every value is
//! stored as a `u64`, which for a choice is the index of the option.

use crate::consensus::{AGREEMENT_ONLY, ConsensusView, PROPERTIES, model};
use crate::enumeration::ExecutionCounter;
use crate::exploration::Exploration;
use crate::keys::{
    BenOrParams, BftParams, BrachaParams, BroadcastParams, ChandraTouegParams, CoinKind,
    CrdtParams, EPaxosParams, EarlyDecision, FloodMinParams, LevelsParams, NaiveParams,
    PaxosParams, PhaseKingParams, PnutsParams, RegisterParams, RoundsParams, StopCondition,
    TwoPhaseCommitParams, TxnParams,
};
use crate::model::{Inputs, Model, faults};
use crate::{
    ben_or, broadcast, byzantine, chandra_toueg, crdt, input_vectors, pnuts, stores, synchronous,
    transactions, two_phase_commit,
};
use i18n::{tr, translate};
use machine::NodeSet;
use params::{Kind, Parameters, Spec};
use protocols::consensus::Consensus;
use protocols::consensus::ben_or::Coin;
use protocols::consensus::naive::{NaiveConsensus, Rule};
use protocols::consensus::paxos::{Paxos, Proposers};
use serde::Serialize;
use std::fmt;

/// A model in the catalogue.
pub struct Entry {
    /// The name that selects the model.
    pub name: &'static str,
    /// A short description for users, which is the key of a message.
    pub about: &'static str,
    /// The model's keys.
    pub specs: &'static [Spec],
    /// The constructor, which takes one value for each key. It returns an error message if the
    /// values are valid separately but not in combination.
    make: fn(&[u64]) -> Result<ModelKind, &'static str>,
}

enum ModelKind {
    /// A state graph to search.
    Search(Model),
    /// A synchronous protocol, whose executions are enumerated.
    Count(Box<dyn ExecutionCounter>),
}

/// An error in a model specification. Every variant but `Model` starts with the model's name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SpecError {
    /// No model has this name.
    Model(String),
    /// The model has no key with this name.
    Key(&'static str, String),
    /// The value is not valid for the key.
    Value(&'static str, &'static Spec, String),
    /// The key is given twice.
    Duplicate(&'static str, &'static str),
    /// The values are not valid in combination, for the given reason.
    Conflict(&'static str, &'static str),
}

/// Returns the allowed values of a key as text, such as `3..7` or `no|yes`.
#[must_use]
pub fn allowed_values(spec: &Spec) -> String {
    match option_ids(spec) {
        Some(ids) => ids.join("|"),
        None => format!("{}..{}", spec.text(spec.min), spec.text(spec.max)),
    }
}

/// Returns the ids of a key's options, or `None` if the key is not a choice.
fn option_ids(spec: &Spec) -> Option<Vec<&'static str>> {
    let Kind::Choice(options) = spec.kind else { return None };
    Some(options.iter().map(|option| option.id).collect())
}

impl fmt::Display for SpecError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let names = |list: Vec<&str>| list.join(", ");
        match self {
            Self::Model(name) => {
                let all = MODELS.iter().map(|entry| entry.name).collect();
                write!(f, "unknown model {name:?}; expected one of {}", names(all))
            }
            Self::Key(model, name) => {
                let entry = MODELS.iter().find(|entry| entry.name == *model);
                let keys = entry.map_or(&[][..], |entry| entry.specs).iter().map(|spec| spec.id);
                write!(f, "{model} has no key {name:?}; expected one of {}", names(keys.collect()))
            }
            Self::Value(model, spec, value) => {
                let (name, values) = (spec.id, allowed_values(spec));
                write!(f, "{model}: invalid value {value:?} for {name}; expected {values}")
            }
            Self::Duplicate(model, name) => write!(f, "{model}: {name} is given twice"),
            Self::Conflict(model, reason) => write!(f, "{model}: {reason}"),
        }
    }
}

impl std::error::Error for SpecError {}

/// Starts an exploration of the model that `text` describes in the form `NAME key=value ...`.
/// `budget` limits the number of states, or of executions for a synchronous protocol.
///
/// # Errors
/// Fails if the model or a key is unknown, a key is repeated, or the values are not valid.
pub fn start(text: &str, budget: u32) -> Result<Exploration, SpecError> {
    let mut tokens = text.split_whitespace();
    let name = tokens.next().unwrap_or_default();
    let entry = MODELS.iter().find(|entry| entry.name == name);
    let entry = entry.ok_or_else(|| SpecError::Model(name.to_owned()))?;
    let mut values: Vec<u64> = entry.specs.iter().map(|spec| spec.default).collect();
    let mut seen_keys = Vec::new();
    for token in tokens {
        let (key, value) = token.split_once('=').unwrap_or((token, ""));
        let index = entry.specs.iter().position(|spec| spec.id == key);
        let index = index.ok_or_else(|| SpecError::Key(entry.name, key.to_owned()))?;
        if seen_keys.contains(&index) {
            return Err(SpecError::Duplicate(entry.name, entry.specs[index].id));
        }
        seen_keys.push(index);
        values[index] = parse_value(entry.name, &entry.specs[index], value)?;
    }
    let kind = (entry.make)(&values).map_err(|reason| SpecError::Conflict(entry.name, reason))?;
    let pairs = entry.specs.iter().zip(&values);
    let full_spec = pairs.map(|(spec, &value)| format!(" {}={}", spec.id, spec.text(value)));
    let full_spec = entry.name.to_owned() + &full_spec.collect::<String>();
    Ok(match kind {
        ModelKind::Search(model) => Exploration::search(full_spec, budget, model),
        ModelKind::Count(counter) => Exploration::count(full_spec, budget, counter),
    })
}

/// A model and its keys, as listed by a page and by `bivalent explore --list --json`.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ListedModel {
    name: &'static str,
    about: &'static str,
    keys: Vec<ListedKey>,
}

/// A key of a [`ListedModel`].
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ListedKey {
    name: &'static str,
    about: &'static str,
    /// The allowed values as text, such as `3..7` or `no|yes`.
    values: String,
    /// The ids of the options, if the key is a choice.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    words: Option<Vec<&'static str>>,
    default: String,
}

/// Returns a serializable list of all models and their keys.
#[must_use]
pub fn catalogue() -> Vec<ListedModel> {
    let key = |spec: &Spec| ListedKey {
        name: spec.id,
        about: translate(spec.help),
        values: allowed_values(spec),
        words: option_ids(spec),
        default: spec.text(spec.default),
    };
    let model = |entry: &Entry| {
        let keys = entry.specs.iter().map(key).collect();
        ListedModel { name: entry.name, about: translate(entry.about), keys }
    };
    MODELS.iter().map(model).collect()
}

/// Parses the value of a key. Unlike in a link, an invalid value is rejected instead of adjusted.
fn parse_value(model: &'static str, spec: &'static Spec, input: &str) -> Result<u64, SpecError> {
    match spec.parse(input, spec.default) {
        (value, None) => Ok(value),
        (_, Some(_warning)) => Err(SpecError::Value(model, spec, input.to_owned())),
    }
}

/// Builds a parameter struct from one value per key.
fn build_params<P: Parameters>(values: &[u64]) -> P {
    let mut params = P::default();
    for (index, &value) in values.iter().enumerate() {
        params.set(index, value);
    }
    params
}

/// All models, in the order in which they are listed.
///
/// The list is empty in the crate's unit tests, which would otherwise compile every model again.
pub static MODELS: &[Entry] = if cfg!(test) { &[] } else { ENTRIES };

const ENTRIES: &[Entry] = &[
    Entry {
        name: "ben-or",
        about: tr!(
            const "Ben-Or's consensus (PODC 1983), with a choice of coin. The search covers every \
                   schedule and every input vector."
        ),
        specs: BenOrParams::SPECS,
        make: |values| ben_or_model(&build_params(values)),
    },
    Entry {
        name: "wait-all",
        about: tr!(
            const "A flawed protocol: each process waits for all inputs and decides the smallest. \
                   One crash blocks it."
        ),
        specs: NaiveParams::SPECS,
        make: |values| naive(Rule::WaitAll, &build_params(values)),
    },
    Entry {
        name: "wait-one",
        about: tr!(
            const "A flawed protocol: each process waits for one other input and decides the \
                   smaller of the two. Two processes may disagree."
        ),
        specs: NaiveParams::SPECS,
        make: |values| naive(Rule::WaitOne, &build_params(values)),
    },
    Entry {
        name: "always-zero",
        about: tr!(
            const "A flawed protocol: each process decides 0, even if no process proposed 0."
        ),
        specs: NaiveParams::SPECS,
        make: |values| naive(Rule::AlwaysZero, &build_params(values)),
    },
    Entry {
        name: "paxos",
        about: tr!(
            const "Single-decree Paxos (Lamport 1998, 2001) with duelling proposers. It is safe \
                   if q1 + q2 > n (Howard, Malkhi and Spiegelman 2016)."
        ),
        specs: PaxosParams::SPECS,
        make: |values| paxos(&build_params(values)),
    },
    Entry {
        name: "chandra-toueg",
        about: tr!(
            const "Consensus with a rotating coordinator and a failure detector of class ◇S \
                   (Chandra and Toueg 1996). An adversary controls the detector in the first \
                   rounds."
        ),
        specs: ChandraTouegParams::SPECS,
        make: |values| chandra_toueg_model(&build_params(values)),
    },
    Entry {
        name: "register",
        about: tr!(
            const "A quorum register (Attiya, Bar-Noy and Dolev 1995). One client writes once \
                   while others read. Without write-back, a later read may return the older \
                   value."
        ),
        specs: RegisterParams::SPECS,
        make: |values| stores::register(&build_params(values)).map(ModelKind::Search),
    },
    Entry {
        name: "epaxos",
        about: tr!(
            const "Egalitarian Paxos (Moraru, Andersen and Kaminsky 2013), with the recovery \
                   protocol that Ryabinin, Gotsman and Sutra proved correct (2025). Commands \
                   conflict, and servers may recover each other's commands."
        ),
        specs: EPaxosParams::SPECS,
        make: |values| stores::epaxos(&build_params(values)).map(ModelKind::Search),
    },
    Entry {
        name: "levels",
        about: tr!(
            const "A replicated log that serves reads at a chosen consistency level (Ongaro 2014; \
                   Terry et al. 1994). One client writes once while others read. Each level \
                   provides its own guarantee and violates the next stronger one."
        ),
        specs: LevelsParams::SPECS,
        make: |values| stores::levels(&build_params(values)).map(ModelKind::Search),
    },
    Entry {
        name: "timeline",
        about: tr!(
            const "Per-record masters, as in PNUTS (Cooper et al. 2008). A record's master moves \
                   to the server where the record is written."
        ),
        specs: PnutsParams::SPECS,
        make: |values| Ok(ModelKind::Search(pnuts::model(&build_params(values)))),
    },
    Entry {
        name: "txn",
        about: tr!(
            const "Transactions over two shards, as in Spanner (Corbett et al. 2012). They use \
                   two-phase locking with wound-wait, two-phase commit and timestamps."
        ),
        specs: TxnParams::SPECS,
        make: |values| Ok(ModelKind::Search(transactions::model(&build_params(values)))),
    },
    Entry {
        name: "broadcast",
        about: tr!(
            const "Reliable broadcast with a Byzantine sender (Bracha 1987). If one honest \
                   process delivers a value, all honest processes deliver it."
        ),
        specs: BroadcastParams::SPECS,
        make: |values| Ok(ModelKind::Search(broadcast::model(&build_params(values)))),
    },
    Entry {
        name: "bracha",
        about: tr!(
            const "Reliable broadcast (Bracha 1987). Any process may be Byzantine and send any \
                   message."
        ),
        specs: BrachaParams::SPECS,
        make: |values| Ok(ModelKind::Search(byzantine::bracha(&build_params(values)))),
    },
    Entry {
        name: "pbft",
        about: tr!(
            const "PBFT (Castro and Liskov 1999) with a view change. Byzantine processes may send \
                   any message that they can sign. It is safe if n > 3f."
        ),
        specs: BftParams::SPECS,
        make: |values| Ok(ModelKind::Search(byzantine::pbft(&build_params(values)))),
    },
    Entry {
        name: "hotstuff",
        about: tr!(
            const "Basic HotStuff (Yin et al. 2019) with a view change. Byzantine processes may \
                   send any message that they can sign. It is safe if n > 3f."
        ),
        specs: BftParams::SPECS,
        make: |values| Ok(ModelKind::Search(byzantine::hotstuff(&build_params(values)))),
    },
    Entry {
        name: "crdt",
        about: tr!(
            const "State-based replicated data types (Shapiro et al. 2011). Replicas that have \
                   received the same updates hold the same data, in any merge order."
        ),
        specs: CrdtParams::SPECS,
        make: |values| Ok(ModelKind::Search(crdt::model(&build_params(values)))),
    },
    Entry {
        name: "two-phase-commit",
        about: tr!(
            const "Two-phase commit, as in Gray and Lamport's specification TwoPhase (2006). The \
                   sent messages are modelled as a set."
        ),
        specs: TwoPhaseCommitParams::SPECS,
        make: |values| {
            let TwoPhaseCommitParams { managers, symmetry } = build_params(values);
            Ok(ModelKind::Search(two_phase_commit::model(managers as u32, symmetry)))
        },
    },
    Entry {
        name: "flood-set",
        about: tr!(
            const "FloodSet (Lynch 1996, section 6.2), for all inputs and every pattern of at \
                   most f crashes. It is correct with f + 1 rounds. If n is at least f + 2, no \
                   deterministic protocol is correct with fewer rounds (Aguilera and Toueg \
                   1999)."
        ),
        specs: RoundsParams::SPECS,
        make: |values| rounds(&build_params(values), synchronous::flood_set),
    },
    Entry {
        name: "flood-min",
        about: tr!(
            const "FloodMin (Chaudhuri, Herlihy, Lynch and Tuttle 2000) decides at most k values \
                   despite up to f crashes. It is correct with floor(f/k) + 1 rounds. If n > f + \
                   k, no deterministic protocol is correct with fewer rounds."
        ),
        specs: FloodMinParams::SPECS,
        make: |values| flood_min(&build_params(values)),
    },
    Entry {
        name: "oral-messages",
        about: tr!(
            const "Oral messages (Lamport, Shostak and Pease 1982), for every behaviour of f \
                   Byzantine processes. OM(f) takes f + 1 rounds and is correct if n > 3f. No \
                   deterministic protocol is correct with fewer rounds or processes. OM(m) with m \
                   > f is also correct if n > 2f + m (their Lemma 1)."
        ),
        specs: RoundsParams::SPECS,
        make: |values| oral_messages(&build_params(values)),
    },
    Entry {
        name: "dolev-strong",
        about: tr!(
            const "Broadcast with signatures (Dolev and Strong 1983), for every message that f \
                   Byzantine processes can sign. It is correct with f + 1 rounds for any f < n."
        ),
        specs: RoundsParams::SPECS,
        make: |values| rounds(&build_params(values), synchronous::dolev_strong),
    },
    Entry {
        name: "phase-king",
        about: tr!(
            const "Phase king (Berman, Garay and Perry 1989), for all inputs and every behaviour \
                   of f Byzantine processes."
        ),
        specs: PhaseKingParams::SPECS,
        make: |values| phase_king(&build_params(values)),
    },
];

/// The maximum number of paths along which an order is relayed in the oral messages algorithm. This
/// bounds the cost of one execution.
pub const PATHS_MAX: u64 = 100_000;

fn oral_messages(params: &RoundsParams) -> Result<ModelKind, &'static str> {
    // In each round, every process relays the orders whose paths do not yet include it.
    let fan_outs = (1..=params.rounds).map(|round| params.processes.saturating_sub(round).max(1));
    if fan_outs.product::<u64>() > PATHS_MAX {
        return Err(tr!("a single execution has too many messages; use fewer processes or rounds"));
    }
    rounds(params, synchronous::oral_messages)
}

fn rounds(
    params: &RoundsParams,
    start: fn(u32, u32, u32) -> Box<dyn ExecutionCounter>,
) -> Result<ModelKind, &'static str> {
    if params.faulty >= params.processes {
        return Err(tr!("f must be less than n"));
    }
    Ok(ModelKind::Count(start(params.processes as u32, params.faulty as u32, params.rounds as u32)))
}

fn flood_min(params: &FloodMinParams) -> Result<ModelKind, &'static str> {
    if params.faulty >= params.processes {
        return Err(tr!("f must be less than n"));
    }
    let options = (params.values as u8, params.rounds as u32, params.early == EarlyDecision::Yes);
    Ok(ModelKind::Count(synchronous::flood_min(
        params.processes as u32,
        params.faulty as u32,
        options,
    )))
}

fn phase_king(params: &PhaseKingParams) -> Result<ModelKind, &'static str> {
    let [n, f, phases] = [params.processes, params.faulty, params.phases].map(|value| value as u32);
    if f >= n {
        return Err(tr!("f must be less than n"));
    }
    if phases > n {
        return Err(tr!("phases must be at most n, because each phase has a different king"));
    }
    Ok(ModelKind::Count(synchronous::phase_king(n, f, phases)))
}

fn ben_or_model(params: &BenOrParams) -> Result<ModelKind, &'static str> {
    let (n, f) = (params.processes, params.faulty);
    if 2 * f >= n {
        return Err(tr!("f must be less than half of n"));
    }
    let coin = match params.coin {
        CoinKind::Zero => Coin::Zero,
        CoinKind::Parity => Coin::Parity,
        CoinKind::Own => Coin::Own,
        CoinKind::Pid => Coin::Pid,
        CoinKind::Local => Coin::Local,
        CoinKind::Common => Coin::Common,
        CoinKind::CommonEarly => Coin::CommonEarly,
    };
    let mut system = ben_or::system(n as u8, f as u8, coin).with_faults(faults(n, f, params.crash));
    if params.until == StopCondition::First {
        system = system.until_decided();
    }
    let inputs = Inputs::of(&input_vectors(n as u8));
    let search = Box::new(system);
    Ok(ModelKind::Search(Model { search, inputs, valency: true, omissions: String::new() }))
}

fn naive(rule: Rule, params: &NaiveParams) -> Result<ModelKind, &'static str> {
    let starts = input_vectors(params.processes as u8)
        .into_iter()
        .map(|inputs| NaiveConsensus { rule, inputs });
    let ignores_messages = |state: &<NaiveConsensus as machine::Machine>::State| {
        NaiveConsensus::decision(state).is_some()
    };
    let property_count = PROPERTIES.len();
    let view = ConsensusView { ignores_messages, reads_input: false, property_count };
    let faults = faults(params.processes, 1, params.crash);
    Ok(ModelKind::Search(model(starts.collect(), view, faults)))
}

fn paxos(params: &PaxosParams) -> Result<ModelKind, &'static str> {
    if params.proposers > params.processes {
        return Err(tr!("proposers must be at most n"));
    }
    if params.promises.max(params.votes) > params.processes {
        return Err(tr!("q1 and q2 must be at most n"));
    }
    // The keys q1 and q2 use 0 to ask for a majority.
    let majority = params.processes / 2 + 1;
    let quorum = |size: u64| if size == 0 { majority } else { size } as u8;
    let quorums = [params.promises, params.votes].map(quorum);
    let (n, proposer_count) = (params.processes as usize, params.proposers as usize);
    let starts = input_vectors(proposer_count as u8).into_iter().map(|mut inputs| {
        // Processes that do not propose still need an input, so they get the first proposer's.
        let first = inputs[0];
        inputs.resize(n, first);
        let proposers = Proposers::Any(NodeSet::first(proposer_count));
        let ballots_max = params.ballots as u32;
        Paxos { proposers, ballots_max, nacks: false, quorums, ..Paxos::new(inputs) }
    });
    // With a bounded number of ballots a run may end undecided, so only agreement is checked.
    let view = ConsensusView {
        ignores_messages: |_| false,
        reads_input: true,
        property_count: AGREEMENT_ONLY,
    };
    let faults = faults(params.processes, (params.processes - 1) / 2, params.crash);
    let omissions = tr!(
        "The search does not cover runs in which a proposer exceeds ballots={ballots}.",
        ballots = params.ballots
    );
    Ok(ModelKind::Search(Model { omissions, ..model(starts.collect(), view, faults) }))
}

fn chandra_toueg_model(params: &ChandraTouegParams) -> Result<ModelKind, &'static str> {
    let (n, unstable_rounds) = (params.processes, params.unstable_rounds as u32);
    let vectors = input_vectors(n as u8);
    let starts = vectors.iter().cloned().map(chandra_toueg::AdversarialChandraToueg::new);
    let system = chandra_toueg::system(starts.collect(), unstable_rounds);
    let search = Box::new(system.with_faults(faults(n, (n - 1) / 2, params.crash)));
    let omissions = tr!(
        "From round {round} on, only crashed processes are suspected. A detector of this class \
         may make mistakes for any finite time, but the search does not cover later mistakes.",
        round = unstable_rounds + 1
    );
    let inputs = Inputs::of(&vectors);
    Ok(ModelKind::Search(Model { search, inputs, valency: true, omissions }))
}
