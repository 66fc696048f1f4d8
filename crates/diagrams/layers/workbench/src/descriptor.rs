//! The description of one subject of the workbench, with the defaults of a plain consensus protocol.

use crate::attacks::Trials;
use crate::finding::Finding;
use crate::headline::all_decided;
use crate::metrics::signatures_sent;
use crate::normalize::{too_large_for_adversary, unsupported_behaviour};
use crate::protocol::{Msg, Protocol};
use crate::schedule::{attack_plan, split_votes};
use crate::setup::{majority_proposal, outermost_byzantine};
use crate::subjects::node_count;
use crate::{Workbench, WorkbenchRun, claim_style};
use diagram_kit::agreement::{DecisionTerm, RoundTerm};
use diagram_kit::lanes::MessageStyle;
use diagram_kit::lanes_view::Band;
use figure::sketch::{Detail, Sketch};
use figure::{Cause, Cue, Headline, Metric, Verdict};
use i18n::{tr, translate};
use layers_shared::STEP;
use layers_shared::params::{Params, Scheduler};
use machine::{NodeId, NodeSet, Time};
use protocols::consensus::Bit;
use scene::{Rect, Scene};
use sim::{Network, PlannedIntervention};

/// Explains why a subject does not support a setting, or returns `None` if it does.
type Objection = fn(&Params) -> Option<&'static str>;

/// A decision: its time, its process and its value.
type Decision = (Time, NodeId, Bit);

/// Everything in which the subjects of the workbench differ, apart from their messages and states.
pub struct Descriptor {
    /// The message key of the protocol's name.
    pub title: &'static str,

    // The simulation.
    /// Builds the protocol from the proposals.
    pub protocol: fn(&Params, Vec<Bit>) -> Protocol,
    /// Returns the number of processes.
    pub node_count: fn(&Params) -> u64,
    /// Returns the proposal of a process, if it has one.
    pub proposal: fn(&Params, usize) -> Option<Bit>,
    /// True if the parameter `f` sets the Byzantine processes.
    pub has_byzantine: bool,
    /// The k of the bound n > k f on the f Byzantine processes, if there is one.
    pub processes_per_byzantine: Option<u64>,
    /// Returns the Byzantine processes.
    pub byzantine: fn(&Params) -> NodeSet,
    /// Slows down some links of the network.
    pub slow_links: fn(&Params, &mut Network),
    /// Plans the interventions of the adversary, and the crashes.
    pub plan: fn(&Params) -> Vec<PlannedIntervention<Protocol>>,
    /// Sets the condition on which a run ends before its maximum length.
    pub ending: fn(WorkbenchRun) -> WorkbenchRun,
    /// The runs that are measured in the background.
    pub trials: Option<&'static Trials>,

    // The corrections of parameters.
    /// Lowers the parameter `n` if it is too large, and returns a warning.
    pub limit_processes: fn(&mut Params) -> Option<String>,
    /// Returns the number of processes that `f` and `down` choose from.
    pub fault_candidates: fn(&Params) -> u64,
    /// Checks a Byzantine behaviour other than equivocation.
    pub behaviour_objection: Objection,
    /// Checks that the adversarial scheduler can be used.
    pub adversary_objection: Objection,

    // The pictures.
    /// Draws the main picture.
    pub draw: fn(Workbench<'_>, Rect, &mut Scene),
    /// Returns the title above the lanes.
    pub lanes_title: fn(Workbench<'_>) -> String,
    /// Returns the bands on the lanes, given the picture's width and its time window.
    pub bands: fn(Workbench<'_>, f32, Time) -> Vec<Band>,
    /// Returns the style of a message, given the style of a vote.
    pub message_style: fn(&Msg, MessageStyle) -> MessageStyle,
    /// Returns true if a message between these two processes has no label.
    pub hides_label: fn(Workbench<'_>, &Msg, (NodeId, NodeId)) -> bool,
    /// True if the protocol has views, which are numbered from 0.
    pub has_views: bool,
    /// Returns the sketch of a run.
    pub sketch: fn(Workbench<'_>, Detail) -> Sketch,
    /// Describes a process's vote, which replaces its proposal in the text alternative.
    pub describe_vote: Option<fn(Workbench<'_>, NodeId) -> &'static str>,

    // The checks and the metrics.
    /// Checks the protocol's properties.
    pub verdicts: fn(Workbench<'_>) -> Vec<Verdict>,
    /// Returns true if, with these Byzantine processes, every decided value is valid.
    pub is_any_value_valid: fn(NodeSet) -> bool,
    /// Returns the metrics that follow the time and the messages, given the signatures sent.
    pub metrics: fn(Workbench<'_>, u64) -> Vec<Metric>,

    // The narration and the result.
    /// The word for a round.
    pub round_term: RoundTerm,
    /// The words for a decision.
    pub decision_term: DecisionTerm,
    /// True if the decided values have a meaning.
    pub shows_values: bool,
    /// The decided value that means an abort, if the protocol has one.
    pub abort: Option<Bit>,
    /// Returns the cues of a run.
    pub narrate: fn(Workbench<'_>) -> Vec<Cue>,
    /// Replaces the general finding with one that only this subject has, if that one applies.
    pub finding: fn(Workbench<'_>, Finding) -> Finding,
    /// True if the protocol has no timers, and so stalls once no message is in flight.
    pub can_stall: bool,
    /// True if the protocol need not finish when its sender is Byzantine.
    pub needs_honest_sender: bool,
    /// Returns true if the processes count votes without checking their justification.
    pub skips_justification: fn(&Params) -> bool,
    /// Returns the missing rule that keeps an unfinished run going through its rounds forever.
    pub livelock_cause: fn(Workbench<'_>) -> Option<Cause>,
    /// Returns the settings without which the protocol guarantees the violated property.
    pub unsafe_settings: fn(Workbench<'_>, &Verdict) -> Vec<Cause>,
    /// Explains the first decision, if each decided value is a different result.
    pub decision_cause: Option<fn(Workbench<'_>, Decision) -> Cause>,
    /// Returns the result for a violated property.
    pub violation_headline: fn(Workbench<'_>, &Verdict) -> Headline,
    /// Returns the result of a run that finished at this time, given the mean of the trials.
    pub completion_headline: fn(Workbench<'_>, &Verdict, Time, Option<f64>) -> Headline,
    /// Formats the time that the processes took to decide, if they had decided by this time.
    pub decision_time: fn(Workbench<'_>, Time) -> String,
    /// The message key of the title of a finished run.
    pub completion_title: &'static str,
    /// States the time and the messages of a finished run. The flag is true if all processes are honest.
    pub completion: fn(&str, &str, bool) -> String,
}

impl Descriptor {
    /// Describes a consensus protocol without Byzantine processes.
    pub const fn new(title: &'static str, protocol: fn(&Params, Vec<Bit>) -> Protocol) -> Self {
        Self {
            title,
            protocol,
            node_count: |params| params.processes,
            proposal: majority_proposal,
            has_byzantine: false,
            processes_per_byzantine: None,
            byzantine: outermost_byzantine,
            slow_links: |_, _| {},
            plan: |params| {
                attack_plan(params, params.scheduler == Scheduler::Adversary, split_votes)
            },
            ending: |run| run.ending_after(STEP, |writer| writer.record.end_time()),
            trials: None,
            limit_processes: |_| None,
            fault_candidates: node_count,
            behaviour_objection: unsupported_behaviour,
            adversary_objection: |_| {
                Some(tr!("The adversary has no votes to delay in this protocol."))
            },
            draw: |bench, area, scene| bench.draw_lanes(area, scene),
            lanes_title: |bench| translate(bench.subject().title).to_owned(),
            bands: |_, _, _| Vec::new(),
            message_style: claim_style,
            hides_label: |_, _, _| false,
            has_views: false,
            sketch: |bench, detail| bench.refined_sketch(detail, 1, &|_, _| {}),
            describe_vote: None,
            verdicts: |bench| bench.consensus_verdicts(bench.agreement()),
            is_any_value_valid: |byzantine| !byzantine.is_empty(),
            metrics: |bench, signatures| bench.costs(None, vec![signatures_sent(signatures)]),
            round_term: RoundTerm::View,
            decision_term: DecisionTerm::Decides,
            shows_values: true,
            abort: None,
            narrate: |bench| bench.message_cues(),
            finding: |_, general| general,
            can_stall: false,
            needs_honest_sender: false,
            skips_justification: |_| false,
            livelock_cause: |_| None,
            unsafe_settings: |bench, _| bench.unsafe_thresholds(),
            decision_cause: None,
            violation_headline: |bench, verdict| bench.violation_headline(verdict),
            completion_headline: |bench, verdict, at, _| {
                Headline::of(verdict, bench.completion_title(), bench.completion(at))
            },
            decision_time: |_, time| layers_shared::steps(time),
            completion_title: tr!(const "Agreement reached"),
            completion: all_decided,
        }
    }

    /// Describes a voting protocol that needs n > 3f, and that the adversary can attack.
    pub const fn byzantine_voting(
        title: &'static str,
        protocol: fn(&Params, Vec<Bit>) -> Protocol,
    ) -> Self {
        Self {
            has_byzantine: true,
            processes_per_byzantine: Some(3),
            adversary_objection: too_large_for_adversary,
            ..Self::new(title, protocol)
        }
    }

    /// Describes such a protocol with asynchronous rounds, whose coin only chooses between values of
    /// honest processes.
    pub const fn randomized(
        title: &'static str,
        protocol: fn(&Params, Vec<Bit>) -> Protocol,
    ) -> Self {
        Self {
            is_any_value_valid: |_| false,
            round_term: RoundTerm::Round,
            can_stall: true,
            ..Self::byzantine_voting(title, protocol)
        }
    }
}
