//! The protocols whose processes share a coin: that of Mostéfaoui, Moumen and Raynal, Rabin's, and
//! that of Cachin, Kursawe and Shoup (ABBA).

mod lifecycle;

use crate::attacks::Trials;
use crate::descriptor::Descriptor;
use crate::metrics::signatures_sent;
use crate::narration::unsafe_setting;
use crate::protocol::{Msg, Protocol, State};
use crate::schedule::attack_plan;
use crate::setup::{quorum_size, simulation, with_byzantine};
use crate::{Workbench, claim_style};
use figure::{Cause, Headline, Metric, sentences};
use i18n::tr;
use layers_shared::STEP;
use layers_shared::params::{ByzantineBehaviour, Params, QuorumSize, Scheduler};
use machine::{NodeId, NodeSet};
use protocols::byzantine::cachin::{self, Cachin};
use protocols::byzantine::common_coin::CommonCoin;
use protocols::byzantine::quorum;
use protocols::byzantine::rabin::Rabin;
use protocols::consensus::{Bit, Note};
use scene::{Rect, Scene, number};
use sim::{Intervention, Setup, World};

/// The largest system in which one run of ABBA is short enough for a work item.
const ABBA_PROCESSES_MAX: u64 = 31;

/// The number of steps after which a run of ABBA counts as undecided.
const ABBA_STEPS: u64 = 400;

/// Agreement with a common coin.
pub static COIN: Descriptor = Descriptor {
    plan: |params| {
        attack_plan(params, params.scheduler == Scheduler::Adversary, attack_common_coin)
    },
    adversary_objection: |params| {
        ((params.processes, params.byzantine) != (4, 1))
            .then_some(tr!("The adversary needs 4 processes with 1 Byzantine node."))
    },
    draw,
    metrics: |bench, signatures| metrics(bench, None, signatures, None),
    livelock_cause: early_coin_cause,
    ..Descriptor::randomized(tr!(const "Agreement with a common coin"), common_coin)
};

/// Rabin's protocol.
pub static RABIN: Descriptor = Descriptor {
    processes_per_byzantine: Some(10),
    draw,
    metrics: |bench, signatures| {
        let n = bench.params.processes;
        // Each process broadcasts a value and a coin share.
        metrics(bench, Some((2 * n * (n - 1), tr!("per round"))), signatures, None)
    },
    ..Descriptor::randomized(tr!(const "Rabin's protocol"), rabin)
};

/// ABBA.
pub static CACHIN: Descriptor = Descriptor {
    trials: Some(&ABBA_TRIALS),
    draw,
    message_style: |msg, vote| match msg {
        Msg::Cachin(it) if it.payload != cachin::Payload::Share => vote,
        _ => claim_style(msg, vote),
    },
    metrics: |bench, signatures| {
        let ended = bench.record().last_decision_time(bench.now);
        let round = ended.map(|_| bench.decision_round().into());
        let round = Metric::new("decision-round", tr!("round of the last decision"), round);
        metrics(bench, None, signatures, Some(round))
    },
    skips_justification: |params| !params.justified,
    livelock_cause: |bench| {
        let record = bench.record();
        let (decided_at, ..) = record.decisions(bench.now).next()?;
        // With justified votes, all decide within one round, and stop in the round after that.
        let is_overdue = record.rounds(bench.now)? > record.rounds(decided_at)? + 2;
        bench.false_votes_cause().filter(|_| is_overdue)
    },
    completion_headline: |bench, verdict, _, mean| {
        let title = tr!("Agreement in round {round}", round = bench.decision_round());
        Headline::of(verdict, title, bench.rounds_needed(mean))
    },
    ..Descriptor::randomized(tr!(const "Cachin-Kursawe-Shoup"), abba)
};

/// Counts the rounds of ABBA within its fault bound. The result of an undecided run is 0.
static ABBA_TRIALS: Trials = Trials {
    applies: |params| {
        params.processes <= ABBA_PROCESSES_MAX && params.byzantine <= (params.processes - 1) / 3
    },
    run: |params, seed| {
        abba_rounds(&Params { seed, length: ABBA_STEPS, ..params.clone() }).unwrap_or(0) as f32
    },
    metric: |_, trials| Metric::new("mean-rounds", tr!("mean rounds in 100 runs"), trials.mean()),
};

/// Returns the seed of the coins that all processes share.
fn coins(params: &Params) -> u64 {
    machine::hash_words(&[params.seed as u32])
}

fn common_coin(params: &Params, inputs: Vec<Bit>) -> Protocol {
    let machine = CommonCoin {
        quorum: quorum_size(params),
        confirms_candidates: params.bound,
        ..CommonCoin::new(inputs, coins(params))
    };
    Protocol::Coin(with_byzantine(params, machine))
}

fn rabin(params: &Params, inputs: Vec<Bit>) -> Protocol {
    Protocol::Rabin(with_byzantine(params, Rabin { inputs, coins: coins(params) }))
}

fn abba(params: &Params, inputs: Vec<Bit>) -> Protocol {
    let safe = Cachin::new(inputs, coins(params));
    let quorum = if params.quorum == QuorumSize::Small {
        quorum(safe.inputs.len()) - 1
    } else {
        safe.quorum
    };
    let machine = Cachin { quorum, checks_justifications: params.justified, ..safe };
    Protocol::Cachin(with_byzantine(params, machine))
}

/// Returns the cause of a run in which the adversary's attack on the coin has prevented every decision.
fn early_coin_cause(bench: Workbench<'_>) -> Option<Cause> {
    let (params, record) = (bench.params, bench.record());
    let is_attacked = params.scheduler == Scheduler::Adversary
        && params.how == ByzantineBehaviour::TwoFaced
        && !params.bound;
    let sentence = tr!(
        "No value is bound before the coin is revealed, so the adversary can use the coin to keep \
         the votes split."
    );
    let has_repeated = record.rounds(bench.now)? > 2 && bench.decision_count() == 0;
    (is_attacked && has_repeated).then(|| unsafe_setting("bound", sentence))
}

/// Delays messages to exploit a common coin that is revealed too early.
fn attack_common_coin(world: &World<Protocol>, setup: &Setup<Protocol>) -> Vec<Intervention> {
    let Protocol::Coin(system) = &setup.machine else { return Vec::new() };
    // `normalize` allows this attack only with four processes.
    let states = [0, 1, 2, 3].map(|node| match world.state(NodeId(node))? {
        State::Coin(state) => Some(state),
        _ => None,
    });
    let in_flight = world.in_flight_messages().filter_map(|flight| match flight.msg {
        Msg::Coin(msg) => Some((flight.id, (flight.to, msg))),
        _ => None,
    });
    let (ids, in_flight): (Vec<_>, Vec<_>) = in_flight.unzip();
    let delayed = system.machine.withheld_messages(&states, &in_flight).into_iter();
    delayed.map(|index| Intervention::Delay { id: ids[index], by: STEP }).collect()
}

/// Simulates ABBA, and returns the round by which all running honest processes have decided.
fn abba_rounds(params: &Params) -> Option<u32> {
    let setup = simulation(params);
    let mut world = World::new(&setup, &mut ());
    world.run(&setup, STEP * params.length, &mut ());
    let mut honest = NodeSet::first(setup.nodes).minus(setup.machine.byzantine()).iter();
    honest.try_fold(0, |latest, node| match world.state(node) {
        Some(State::Cachin(state)) => Some(state.decided?.0.max(latest)),
        _ => Some(latest),
    })
}

/// Draws the lifecycle of the coin if the parameters ask for it, and otherwise the lanes.
fn draw(bench: Workbench<'_>, area: Rect, scene: &mut Scene) {
    match bench.shares_needed().filter(|_| bench.params.lifecycle) {
        Some(needed) => bench.draw_coins(needed, area, scene),
        None => bench.draw_lanes(area, scene),
    }
}

/// Returns the costs, the round of the last decision, and the shares that reveal a coin.
fn metrics(
    bench: Workbench<'_>,
    normal_case: Option<(u64, &'static str)>,
    signatures: u64,
    round: Option<Metric>,
) -> Vec<Metric> {
    let mut metrics = bench.costs(normal_case, vec![signatures_sent(signatures)]);
    metrics.extend(round);
    let shares = bench.shares_needed().filter(|_| bench.params.lifecycle);
    metrics.extend(
        shares.map(|it| Metric::count("shares", tr!("shares that reveal a coin"), it as u64)),
    );
    metrics
}

impl Workbench<'_> {
    /// Returns the latest round in which an honest process has decided, or 0.
    fn decision_round(self) -> u32 {
        let record = self.record();
        let (mut rounds, mut latest) = (vec![0; record.proposals.len()], 0);
        for (_, node, note) in record.notes_until(self.now) {
            match *note {
                Note::EnteredRound(round) => rounds[node.index()] = round,
                Note::Decided(_) => latest = rounds[node.index()].max(latest),
                _ => {}
            }
        }
        latest
    }

    /// States the rounds that this run needed, and the mean of other runs.
    fn rounds_needed(self, mean: Option<f64>) -> String {
        let (round, count) = (self.decision_round(), self.params.processes);
        let here = tr!("The last decision came in round {round}.");
        let Some(mean) = mean.map(|it| number::decimal(it, 1)) else { return here };
        sentences(
            &here,
            &tr!("In 100 other runs, {count} processes need {mean} rounds on average."),
        )
    }
}
