//! The runs on the triangle's edges. The chosen edge shows the figure's own run at the playhead. Each
//! other edge shows the end of the run that the reader gets by choosing it.

use crate::claim::Assumption;
use crate::corners::{CORNERS, KeptCorners};
use crate::diagram::Triangle;
use crate::finding::Finding;
use crate::measure::sampled_length;
use crate::params::{GivenUp, Params};
use crate::protocol::State;
use crate::report::ReportInput;
use crate::run::{self, Run};
use crate::{crashes, sketch, voters};
use diagram_kit::agreement::notation::circle;
use diagram_kit::cast::{Fill, Status, Value};
use figure::diagram::Diagram as _;
use figure::run::Run as _;
use machine::{NodeId, NodeSet, Time};
use sim::{Input, Intervention};

/// The largest number of events in the run of an edge that is not chosen.
const EVENTS_MAX: u64 = 20_000;

/// One process at a run's playhead.
pub struct Process {
    /// Its decision, or else the value that it holds.
    pub value: Value,
    /// Its condition.
    pub status: Status,
    /// Its legend symbol.
    pub symbol: &'static str,
}

impl Process {
    /// Reads a process from a run.
    pub fn of(run: &Run, node: NodeId) -> Self {
        let (record, state) = (&run.record().record, run.playhead().state(node));
        let decision = record.decisions(run.now()).find(|(_, decider, _)| *decider == node);
        let proposal = record.proposals[node.index()].map(|value| circle(value, Fill::Hollow));
        let input = proposal.unwrap_or_else(|| Value::new("", Fill::Hollow));
        let (value, symbol) = match (decision, state) {
            (_, None) => (input, "crash"),
            (Some((.., value)), Some(State::Voters(_))) => {
                (circle(value, Fill::Solid), "voter-decided")
            }
            (Some((.., value)), _) => (circle(value, Fill::Solid), "decision"),
            (_, Some(State::BenOr(it))) => (circle(it.value, Fill::Hollow), "value"),
            (_, Some(State::Paxos(it))) => {
                (it.vote().map_or(input, |(_, value)| circle(value, Fill::Pale)), "value")
            }
            (_, Some(State::FloodSet(it))) => {
                (Value::new(sketch::digits(*it.inner()), Fill::Hollow), "value")
            }
            (_, Some(State::Voters(it))) => {
                (it.vote.map_or(input, |vote| circle(vote.value, Fill::Pale)), "vote")
            }
            (_, Some(State::Naive(_))) => (input, "value"),
        };
        let status = if state.is_some() { Status::Running } else { Status::Crashed };
        Self { value, status, symbol }
    }
}

/// A run at its playhead, as an edge shows it.
pub struct EdgeRun {
    /// The processes in order.
    pub processes: Vec<Process>,
    /// The result so far.
    pub finding: Finding,
    /// The number of messages that the network has lost.
    pub losses: usize,
    /// True if the processes are the four voters.
    pub has_voters: bool,
}

impl EdgeRun {
    /// Reads a run whose playhead is at `report.now`.
    pub fn of(report: &ReportInput<'_>) -> Self {
        let nodes = NodeSet::first(report.params.processes as usize);
        Self {
            processes: nodes.iter().map(|node| Process::of(report.run, node)).collect(),
            finding: Finding::of(report),
            losses: report.record().random_losses(report.now),
            has_voters: voters::rule(report.params).is_some(),
        }
    }

    /// Computes the run that follows the choice of the edge opposite a corner.
    fn after_choice(before: &Params, inputs: &[Input], corner: usize) -> Self {
        let mut params = KeptCorners::without(corner).of(before);
        crashes::keep_at_zero(before, &mut params);
        Triangle::propagate_change(before, &mut params);
        Triangle::normalize(&mut params);
        let is_kept = |input: &&Input| match input.intervention {
            Intervention::Crash(node) | Intervention::Restart { node, wiped: false } => {
                u64::from(node.0) < params.processes
            }
            _ => false,
        };
        let inputs: Vec<Input> = inputs.iter().filter(is_kept).cloned().collect();
        let last_input = inputs.last().map_or(Time::ZERO, |input| input.at);
        params.length = params.length.min(last_input + sampled_length(&params));
        let mut run = run::open(&params, inputs, EVENTS_MAX);
        while run.work(u32::MAX) {}
        run.seek(run.known_end().unwrap_or(params.length));
        Self::of(&ReportInput { params: &params, run: &run, now: run.now() })
    }
}

/// Returns the index of the corner that the run gives up, unless it has all three. A protocol that
/// tries to keep every property is one that may never decide.
pub fn chosen_corner(params: &Params) -> Option<usize> {
    let corner = match GivenUp::of(params) {
        GivenUp::Safety => Assumption::Safety,
        GivenUp::Nothing | GivenUp::Liveness => Assumption::Liveness,
        GivenUp::Asynchrony => Assumption::Asynchrony,
        GivenUp::Determinism | GivenUp::Crash => return None,
    };
    CORNERS.iter().position(|it| *it == corner)
}

/// The runs of the edges that are not chosen.
#[derive(Default)]
pub struct OtherEdges {
    /// The settings and the interventions to which the runs belong.
    source: Option<(Params, Vec<Input>)>,
    /// The run of the edge opposite each corner.
    pub runs: [Option<EdgeRun>; 3],
}

impl OtherEdges {
    /// Computes the runs, unless they already belong to these settings and interventions.
    pub fn follow(&mut self, params: &Params, inputs: &[Input]) {
        if self.source.as_ref().is_some_and(|it| (&it.0, &it.1[..]) == (params, inputs)) {
            return;
        }
        self.source = Some((params.clone(), inputs.to_vec()));
        self.runs = std::array::from_fn(|corner| {
            (chosen_corner(params) != Some(corner))
                .then(|| EdgeRun::after_choice(params, inputs, corner))
        });
    }
}
