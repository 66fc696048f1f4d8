//! Replicated data types, which accept concurrent updates without consensus.

use crate::descriptor::Descriptor;
use crate::monitors::holds;
use crate::narration::unsafe_setting;
use crate::protocol::{Protocol, State};
use crate::{Workbench, states};
use consistency::analysis::clocks;
use consistency::analysis::convergence::find_divergence;
use diagram_kit::agreement::{DecisionTerm, RoundTerm};
use figure::names::node::marked;
use figure::{Claim, Headline, Metric, Verdict, VerdictStatus};
use i18n::tr;
use layers_shared::params::{Params, ReplicationMode};
use layers_shared::{STEP, steps};
use machine::{NodeId, NodeSet};
use protocols::consensus::Bit;
use protocols::crdt::StateBasedCrdt;
use protocols::crdt::operations::OperationBasedCrdt;

/// The claim that replicas with the same updates hold the same data.
pub const CONVERGENCE: Claim = ("convergence", tr!(const "same updates, same data"));

/// The number of updates that each replica of a CRDT makes.
const UPDATES: u32 = 3;

/// The maximum number of messages whose order is compared.
const COMPARED_MESSAGES_MAX: usize = 200;

/// A data type whose replicas send their states or their operations.
pub static CRDT: Descriptor = Descriptor {
    proposal: |_, _| None,
    verdicts: |bench| vec![bench.convergence(), bench.dissemination()],
    metrics: |bench, _| {
        [bench.informed(tr!("replicas with all updates"))]
            .into_iter()
            .chain(bench.clocks())
            .collect()
    },
    round_term: RoundTerm::Update,
    decision_term: DecisionTerm::HasAllUpdates,
    shows_values: false,
    unsafe_settings: |bench, _| {
        let cause = || unsafe_setting("join", tr!("Their merge is not conflict-free."));
        Vec::from_iter((!bench.params.joins).then(cause))
    },
    violation_headline: |bench, verdict| {
        let elapsed = steps(bench.now);
        let sentence = tr!("After {elapsed}, replicas with the same updates hold different data.");
        Headline::of(verdict, tr!("No convergence"), sentence)
    },
    completion_title: tr!(const "Replicas converged"),
    completion: |time, messages, _| {
        tr!("All running processes had all updates after {time} and {messages}.")
    },
    ..Descriptor::new(tr!(const "Replicated data"), protocol)
};

fn protocol(params: &Params, inputs: Vec<Bit>) -> Protocol {
    let (data, joins, rounds) = (params.data.empty(), params.joins, params.length as u32);
    let crdt = StateBasedCrdt { inputs, data, updates: UPDATES, joins, round: STEP, rounds };
    match params.sends {
        ReplicationMode::Operations => Protocol::Operations(OperationBasedCrdt(crdt)),
        ReplicationMode::States => Protocol::Data(crdt),
    }
}

impl Workbench<'_> {
    /// Returns a process's replica of the CRDT.
    pub(crate) fn replica_data(&self, node: NodeId) -> Option<&protocols::crdt::Message> {
        match self.run.playhead().state(node) {
            Some(State::Data(state)) => Some(&state.replica),
            Some(State::Operations(state)) => Some(&state.replica.replica),
            _ => None,
        }
    }

    /// Checks that replicas with the same updates hold the same data.
    fn convergence(self) -> Verdict {
        let all = NodeSet::first(self.params.processes as usize);
        let replicas: Vec<_> =
            all.iter().filter_map(|node| Some((node, self.replica_data(node)?))).collect();
        let states: Vec<_> =
            replicas.iter().map(|(_, replica)| (&replica.seen, &replica.data)).collect();
        let Some((first, second)) = find_divergence(&states) else {
            let explanation =
                tr!("Replicas with the same updates hold the same data, regardless of \
                       order and duplication. (Shapiro et al. 2011)");
            return holds(CONVERGENCE, explanation).waiting_unless(
                self.decision_count() > 1,
                tr!("No two replicas have received all updates yet."),
            );
        };
        let [(a, a_data), (b, b_data)] = [first, second]
            .map(|index| (marked(replicas[index].0), states::data(&replicas[index].1.data)));
        let explanation =
            tr!("{a} has {a_data} and {b} has {b_data}, although both received the same updates.");
        Verdict::new(CONVERGENCE.0, tr!("no convergence"), VerdictStatus::Violated, explanation)
    }

    /// Measures how well vector, Lamport and hybrid clocks order the run's events.
    fn clocks(self) -> [Metric; 3] {
        // Each message has a sender, a receiver, a send time and, if it arrived, an arrival time.
        let ended = self.run.trail().messages();
        let ended =
            ended.map(|it| (it.from, it.to, it.sent, it.lost.is_none().then_some(it.ended)));
        let in_flight = self.run.playhead().in_flight_messages();
        let in_flight = in_flight.map(|it| (it.from, it.to, it.sent, None));
        let sent: Vec<clocks::MessageTimes> =
            ended.chain(in_flight).take(COMPARED_MESSAGES_MAX).collect();
        let read_clock = |node, now| self.run.setup().read_clock(node, now).time;
        let comparison = clocks::compare(self.params.processes as usize, &sent, &read_clock);
        let share = |id, label, clocks::PairCounts { correct, inverted }| {
            let unordered = comparison.pairs - correct - inverted;
            Metric::percent(id, label, (correct, comparison.pairs))
                .note(tr!("{inverted} wrong, {unordered} unordered"))
        };
        [
            share("caused", tr!("correctly ordered by vector clocks"), comparison.vector),
            share("lamport", tr!("correctly ordered by Lamport clocks"), comparison.lamport),
            share("hybrid", tr!("correctly ordered by hybrid clocks"), comparison.hybrid),
        ]
    }
}
