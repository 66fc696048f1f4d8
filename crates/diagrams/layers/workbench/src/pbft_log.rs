//! PBFT with several requests on the workbench: the check that logs agree, the checkpoint metrics,
//! and an example.

use super::Workbench;
use super::protocol::State;
use diagram_kit::agreement::EventKind;
use figure::names::node::marked;
use figure::{Metric, Verdict, VerdictStatus};
use i18n::tr;
use layers_shared::params::REQUESTS_MAX;
use machine::NodeSet;
use protocols::consensus::Note;

impl Workbench<'_> {
    /// Checks that honest replicas have executed the same request at each sequence number.
    pub fn log_agreement(self) -> Verdict {
        let record = self.narrator().record();
        // The latest sequence number of each replica.
        let mut executed = [0; machine::NODES_MAX];
        let mut compared = false;
        // For each sequence number, the first replica that executed it, and its request.
        let mut first_executions = [None; REQUESTS_MAX as usize + 1];
        for event in record
            .events_until(self.now)
            .iter()
            .filter(|event| !record.byzantine.contains(event.node))
        {
            let (node, number) = (event.node, &mut executed[event.node.index()]);
            let value = match event.kind {
                // A replica notes `Adopted` for each request that it executes, and repeats the last
                // request as its decision.
                EventKind::Noted(Note::Adopted(value)) => {
                    *number += 1;
                    value
                }
                EventKind::Noted(Note::Decided(value)) => value,
                // State transfer skips requests.
                EventKind::Noted(Note::Stable(stable)) => {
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
                let verdict = Verdict::new(
                    "agreement",
                    tr!("no agreement"),
                    VerdictStatus::Violated,
                    explanation,
                );
                return verdict.since(Some(event.at));
            }
        }
        let explanation =
            tr!("Honest replicas have executed the same request at each sequence number.");
        Verdict::new("agreement", tr!("agreement"), VerdictStatus::Holds, explanation)
            .waiting_unless(compared, tr!("No two honest replicas have executed a request yet."))
    }

    /// Returns the latest stable checkpoint and the longest log among honest replicas that are up.
    pub fn checkpoints(self) -> [Metric; 2] {
        let honest = NodeSet::first(self.params.processes as usize)
            .minus(self.narrator().record().byzantine);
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
