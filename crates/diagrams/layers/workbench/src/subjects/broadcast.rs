//! Bracha's reliable broadcast, in which either all honest processes deliver a value or none does.

use crate::descriptor::Descriptor;
use crate::metrics::signatures_sent;
use crate::monitors::holds;
use crate::protocol::Protocol;
use crate::setup::{first_proposal, quorum_size, with_byzantine};
use crate::{Workbench, list};
use diagram_kit::agreement::DecisionTerm;
use figure::names::node::marked;
use figure::{Claim, Headline, Verdict, VerdictStatus};
use i18n::tr;
use layers_shared::params::Params;
use layers_shared::steps;
use machine::{NodeId, NodeSet};
use protocols::byzantine::reliable_broadcast::ReliableBroadcast;
use protocols::consensus::Bit;

/// The claim that either all honest processes deliver a broadcast or none does.
pub const TOTALITY: Claim = ("totality", tr!(const "totality"));

/// Bracha's broadcast from the first process.
pub static BROADCAST: Descriptor = Descriptor {
    proposal: first_proposal,
    verdicts: |bench| {
        vec![bench.agreement(), bench.validity(), bench.totality(), bench.termination()]
    },
    is_any_value_valid: |byzantine| byzantine.contains(NodeId(0)),
    metrics: |bench, signatures| {
        let n = bench.params.processes;
        // One broadcast from the sender, then echo and ready from all processes.
        let normal_case = ((n - 1) + 2 * n * (n - 1), tr!("in 3 steps"));
        bench.costs(Some(normal_case), vec![signatures_sent(signatures)])
    },
    decision_term: DecisionTerm::Delivers,
    can_stall: true,
    needs_honest_sender: true,
    unsafe_settings: |bench, violated| {
        // Totality also needs reliable links.
        if violated.id == TOTALITY.0 { Vec::new() } else { bench.unsafe_thresholds() }
    },
    violation_headline,
    completion_title: tr!(const "All delivered"),
    completion,
    ..Descriptor::byzantine_voting(tr!(const "Reliable broadcast"), protocol)
};

fn protocol(params: &Params, inputs: Vec<Bit>) -> Protocol {
    let machine =
        ReliableBroadcast { quorum: quorum_size(params), ..ReliableBroadcast::new(inputs) };
    Protocol::Broadcast(with_byzantine(params, machine))
}

fn violation_headline(bench: Workbench<'_>, verdict: &Verdict) -> Headline {
    if verdict.id != TOTALITY.0 {
        return bench.violation_headline(verdict);
    }
    let elapsed = steps(bench.now);
    let sentence = tr!("After {elapsed}, some honest processes can never deliver.");
    Headline::of(verdict, tr!("No totality"), sentence)
}

fn completion(time: &str, messages: &str, are_all_honest: bool) -> String {
    if are_all_honest {
        tr!("All running processes had delivered after {time} and {messages}.")
    } else {
        tr!("All running honest processes had delivered after {time} and {messages}.")
    }
}

impl Workbench<'_> {
    /// Checks that all honest processes deliver if one does.
    fn totality(self) -> Verdict {
        let (record, world) = (self.record(), self.run.playhead());
        let waiting = record.undecided(self.now);
        let Some((_, first, _)) = record.decisions(self.now).next().filter(|_| !waiting.is_empty())
        else {
            let explanation = tr!("All honest processes that are up have delivered, or none has.");
            return holds(TOTALITY, explanation).waiting_unless(
                self.decision_count() > 0,
                tr!("No honest process has delivered yet."),
            );
        };
        // A paused process may still send or receive something when it resumes.
        let paused = NodeSet::first(world.size()).iter().any(|node| world.paused(node));
        let (name, others) = (marked(first), list(waiting));
        let (label, status, explanation) = if paused || world.in_flight() > 0 {
            let explanation = tr!("{name} has delivered. Still waiting to deliver: {others}.");
            (tr!("only some have delivered"), VerdictStatus::Unknown, explanation)
        } else {
            let explanation =
                tr!("{name} has delivered, but {others} has not, and no message is in flight."
                    | "{name} has delivered, but {others} have not, and no message is in flight."
                        % waiting.len());
            (tr!("no totality"), VerdictStatus::Violated, explanation)
        };
        Verdict::new(TOTALITY.0, label, status, explanation)
    }
}
