//! PBFT, with one decision or with a log of several requests. The log has its own check of agreement,
//! and metrics for its checkpoints.

use crate::Workbench;
use crate::descriptor::Descriptor;
use crate::monitors::{AGREEMENT, disagreement, holds};
use crate::protocol::{Protocol, State};
use crate::setup::{quorum_size, with_byzantine};
use diagram_kit::agreement::DecisionTerm;
use figure::names::node::marked;
use figure::{Headline, Metric, Verdict};
use i18n::tr;
use layers_shared::STEP;
use layers_shared::params::{Params, REQUESTS_MAX, TimerStart};
use machine::NodeSet;
use protocols::byzantine::pbft::log::{Log, PERIOD};
use protocols::byzantine::pbft::{Pbft, ViewTimer};
use protocols::consensus::{Bit, Note};

/// PBFT with one request.
pub static ONE_DECISION: Descriptor = Descriptor {
    behaviour_objection: |_| None,
    has_views: true,
    metrics: |bench, signatures| {
        let n = bench.params.processes;
        // Pre-prepare, prepare by all but the leader, commit by all.
        let messages = (n - 1) + (n - 1) * (n - 1) + n * (n - 1);
        costs(bench, (messages, tr!("in 3 steps")), signatures)
    },
    ..Descriptor::byzantine_voting(tr!(const "PBFT"), protocol)
};

/// PBFT with a sequence of requests.
pub static LOG: Descriptor = Descriptor {
    protocol: |params, inputs| {
        let log = Log { pbft: pbft(params, inputs), requests: params.requests as u32 };
        Protocol::Log(with_byzantine(params, log))
    },
    verdicts: |bench| bench.consensus_verdicts(bench.log_agreement()),
    metrics: |bench, signatures| {
        let mut metrics =
            costs(bench, (log_messages(bench.params), tr!("for all requests")), signatures);
        metrics.extend(bench.checkpoints());
        metrics
    },
    decision_term: DecisionTerm::EndsLog,
    violation_headline: |bench, verdict| match verdict.id {
        "agreement" => Headline::of(verdict, tr!("No agreement"), verdict.explanation.clone()),
        _ => bench.violation_headline(verdict),
    },
    ..ONE_DECISION
};

/// Builds PBFT for one decision.
pub fn protocol(params: &Params, inputs: Vec<Bit>) -> Protocol {
    Protocol::Pbft(with_byzantine(params, pbft(params, inputs)))
}

fn pbft(params: &Params, inputs: Vec<Bit>) -> Pbft {
    let timer = match params.timer {
        TimerStart::Request => ViewTimer::AfterRequest,
        TimerStart::Quorum => ViewTimer::AfterQuorum,
    };
    Pbft { quorum: quorum_size(params), timer, ..Pbft::new(inputs, STEP * params.timeout) }
}

fn costs(bench: Workbench<'_>, normal_case: (u64, &'static str), signatures: u64) -> Vec<Metric> {
    bench.costs(Some(normal_case), bench.with_lower_bounds(signatures, tr!("paper: O(n²)")))
}

/// Returns the message count of the normal case: three phases for each request, and one
/// all-to-all exchange for each checkpoint.
fn log_messages(params: &Params) -> u64 {
    let pairs = params.processes * (params.processes - 1);
    pairs * (2 * params.requests + params.requests.div_ceil(PERIOD.into()))
}

impl Workbench<'_> {
    /// Checks that honest replicas have executed the same request at each sequence number.
    fn log_agreement(self) -> Verdict {
        let record = self.record();
        // The latest sequence number of each replica.
        let mut executed = [0; machine::NODES_MAX];
        let mut compared = false;
        // For each sequence number, the first replica that executed it, and its request.
        let mut first_executions = [None; REQUESTS_MAX as usize + 1];
        let honest = record.notes_until(self.now).filter(|it| !record.byzantine.contains(it.1));
        for (at, node, note) in honest {
            let number = &mut executed[node.index()];
            let value = match *note {
                // A replica notes `Adopted` for each request that it executes, and repeats the last
                // request as its decision.
                Note::Adopted(value) => {
                    *number += 1;
                    value
                }
                Note::Decided(value) => value,
                // State transfer skips requests.
                Note::Stable(stable) => {
                    *number = stable.max(*number);
                    continue;
                }
                _ => continue,
            };
            let (first, first_value) =
                *first_executions[*number as usize].get_or_insert((node, value));
            compared |= first != node;
            if first_value != value {
                let (first, node) = (marked(first), marked(node));
                let explanation =
                    tr!("As request #{number}, {first} has {first_value} and {node} has {value}.");
                return disagreement(explanation).since(Some(at));
            }
        }
        let explanation =
            tr!("Honest replicas have executed the same request at each sequence number.");
        holds(AGREEMENT, explanation)
            .waiting_unless(compared, tr!("No two honest replicas have executed a request yet."))
    }

    /// Returns the latest stable checkpoint and the longest log among honest replicas that are up.
    fn checkpoints(self) -> [Metric; 2] {
        let honest = NodeSet::first(self.params.processes as usize).minus(self.record().byzantine);
        let (mut stable, mut log_length) = (0, 0);
        for node in honest.iter() {
            if let Some(State::Log(state)) = self.run.playhead().state(node) {
                stable = stable.max(state.stable.number);
                log_length = log_length.max(state.log_len());
            }
        }
        [
            Metric::count("checkpoint", tr!("stable checkpoint"), u64::from(stable)),
            Metric::count("logged", tr!("requests in the log"), u64::from(log_length)),
        ]
    }
}
