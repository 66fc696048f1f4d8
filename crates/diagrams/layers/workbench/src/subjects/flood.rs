//! FloodMin, which decides at most k values in synchronous rounds with crashes.

mod run_chain;

use crate::Workbench;
use crate::descriptor::Descriptor;
use crate::monitors::{AGREEMENT, disagreement, holds};
use crate::narration::unsafe_setting;
use crate::normalize::clamp_to;
use crate::protocol::{Msg, Protocol};
use crate::schedule::{repeated, with_crashes};
use crate::setup::ROUND;
use diagram_kit::agreement::RoundTerm;
use diagram_kit::agreement::notation::circle;
use diagram_kit::lanes::MessageStyle;
use figure::sketch::{Detail, Ending, Fill, Sketch};
use figure::{Cause, Metric, Verdict};
use i18n::tr;
use layers_shared::STEP;
use layers_shared::params::Params;
use machine::NodeId;
use protocols::consensus::Bit;
use protocols::consensus::flood_min::FloodMin;
use protocols::consensus::rounds::Rounds;
use run_chain::ChainRun;
use scene::{Color, Style};
use sim::{Intervention, PlannedIntervention, Setup, World};

/// FloodMin, or a run of the chain that proves that one round is not enough.
pub static FLOOD: Descriptor = Descriptor {
    proposal,
    plan,
    limit_processes,
    draw: |bench, area, scene| match ChainRun::of(bench.params) {
        Some(_) => run_chain::draw(bench.params, bench.run.setup(), area, scene),
        None => bench.draw_lanes(area, scene),
    },
    message_style,
    sketch,
    verdicts: |bench| bench.consensus_verdicts(bench.set_agreement()),
    metrics,
    round_term: RoundTerm::Round,
    unsafe_settings: |bench, _| Vec::from_iter(missing_rounds(bench)),
    decision_time: |bench, time| {
        let last = bench.record().decisions(time).last().map_or(time, |(at, ..)| at);
        let rounds = last.as_us().div_ceil(ROUND.as_us());
        tr!("{count} round" | "{count} rounds" % rounds)
    },
    ..Descriptor::new(tr!(const "FloodMin"), protocol)
};

fn protocol(params: &Params, inputs: Vec<Bit>) -> Protocol {
    let (k, rounds) = (params.values as u8, params.rounds as u32);
    let protocol = FloodMin { inputs, k, rounds, decides_early: params.early };
    Protocol::Flood(Rounds { length: ROUND, ..Rounds::new(protocol) })
}

fn proposal(params: &Params, node: usize) -> Option<Bit> {
    Some(match ChainRun::of(params) {
        Some(run) => run.proposal(node),
        // Only the last processes propose less than the maximum.
        None => (params.processes as usize - 1 - node).min(params.values as usize) as Bit,
    })
}

fn plan(params: &Params) -> Vec<PlannedIntervention<Protocol>> {
    let plan = match ChainRun::of(params) {
        Some(run) => Vec::from_iter(run.planned_crash()),
        None => repeated(params.bad, STEP / 4, ROUND, crash_minimum_holders),
    };
    with_crashes(params, plan)
}

/// Crashes the only processes that know the smallest values, starting with the last process. Each
/// victim's message reaches just one process, which crashes in the next round.
fn crash_minimum_holders(world: &World<Protocol>, setup: &Setup<Protocol>) -> Vec<Intervention> {
    let Protocol::Flood(rounds) = &setup.machine else { return Vec::new() };
    let k = usize::from(rounds.protocol.k);
    let round = (world.now().as_us() / ROUND.as_us()) as usize;
    let mut interventions = Vec::new();
    // Ranks count back from the last process. Each round crashes the next k ranks.
    for rank in (round * k..(round + 1) * k).filter(|rank| rank + k < setup.nodes) {
        let [victim, next] = [rank, rank + k].map(|rank| NodeId((setup.nodes - 1 - rank) as u8));
        interventions.extend(crash_while_sending(world, victim, Some(next)));
    }
    interventions
}

/// Crashes a process whose messages in flight reach at most the process `reached`.
fn crash_while_sending(
    world: &World<Protocol>,
    victim: NodeId,
    reached: Option<NodeId>,
) -> Vec<Intervention> {
    let lost = world.in_flight_messages().filter(|it| it.from == victim && Some(it.to) != reached);
    lost.map(|it| Intervention::Drop(it.id)).chain([Intervention::Crash(victim)]).collect()
}

fn limit_processes(params: &mut Params) -> Option<String> {
    ChainRun::of(params)?;
    let max = clamp_to(&mut params.processes, run_chain::PROCESSES)?;
    Some(tr!("The chain of runs has {max} processes."))
}

/// The messages go from all to all, so they use the lighter style of a vote.
fn message_style(msg: &Msg, vote: MessageStyle) -> MessageStyle {
    match msg {
        // The outcome of flooding depends on which processes the smallest value reaches.
        Msg::Flood(it) if it.payload().minimum == 0 => {
            MessageStyle { line: Style::stroke(Color::Blue, 2.0).alpha(vote.line.alpha), ..vote }
        }
        _ => vote,
    }
}

fn sketch(bench: Workbench<'_>, detail: Detail) -> Sketch {
    let follows_zero = bench.params.follows_zero;
    let mut sketch = bench.refined_sketch(detail, bench.params.values as usize, &|_, look| {
        if follows_zero {
            look.state.clear();
        }
    });
    if follows_zero {
        keep_delivered_zeros(&mut sketch);
    }
    sketch
}

/// Reduces a sketch of flooding to the path of the value 0.
fn keep_delivered_zeros(sketch: &mut Sketch) {
    let zero = circle(0, Fill::Hollow);
    sketch.messages.retain(|it| it.value == zero && it.ending == Ending::Delivered);
    for message in &mut sketch.messages {
        message.contents =
            tr!("0 in round {round}", round = message.sent.as_us() / ROUND.as_us() + 1);
    }
}

/// Returns a cause if the crashes need more rounds than the run has, and no other fault interferes.
fn missing_rounds(bench: Workbench<'_>) -> Option<Cause> {
    let crashes = bench.record().crashes(bench.now) as u64;
    let (needed, rounds) = (crashes / bench.params.values + 1, bench.params.rounds);
    let sentence = tr!(
        "With {count} crash, the protocol needs {needed} rounds, but it stops after round {rounds}."
            | "With {count} crashes, the protocol needs {needed} rounds, but it stops after round \
               {rounds}."
                % crashes
    );
    (rounds < needed && !bench.has_other_faults()).then(|| unsafe_setting("rounds", &sentence))
}

fn metrics(bench: Workbench<'_>, _: u64) -> Vec<Metric> {
    let params = bench.params;
    let crashes = bench.record().crashes(bench.now) as u64;
    // The number of different values that may be decided.
    let k = params.values;
    // With early decisions, k-set agreement takes at most ⌊crashes / k⌋ + 2 rounds
    // (Dolev, Reischuk & Strong 1990; Chaudhuri et al. 2000).
    let round_bound = if params.early { crashes / k + 2 } else { params.rounds };
    let bound =
        Metric::count("enough", tr!("upper bound on rounds"), round_bound.min(params.rounds));
    bench.costs(None, vec![bound])
}

impl Workbench<'_> {
    /// Checks that the number of distinct decisions is within the protocol's limit.
    fn set_agreement(self) -> Verdict {
        let (values, max) = (self.decided_values(), self.params.values as usize);
        if max == 1 {
            return self.agreement();
        }
        let explanation = tr!("Distinct decisions: {values}. The limit is {max}.");
        if values > max {
            return disagreement(explanation);
        }
        holds(AGREEMENT, explanation).waiting_unless(
            self.decision_count() > max,
            tr!("Too few processes have decided to exceed the limit."),
        )
    }
}
