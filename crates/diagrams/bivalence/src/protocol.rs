//! Combines the diagram's protocols into one state machine, and describes them to the model
//! checker.

use super::execution::ProcessSummary;
use super::fault_model::{FaultModel, ProcessState, RunningProcess};
use super::game::name;
use checked_models::ben_or::BenOrView;
use diagram_kit::parts::text::series;
use i18n::tr;
use machine::NodeId;
use model_checker::{Disposition, View};
use protocols::consensus::Consensus;
use protocols::consensus::ben_or::{BenOr, Phase};
use protocols::consensus::chandra_toueg::{self, ChandraToueg};
use protocols::consensus::naive::NaiveConsensus;
use protocols::detector;
use protocols::one_of;
use std::cmp::Ordering;
use std::fmt;

// Also declares the enums `State`, `Disk`, `Msg` and `Timer`, with the same variants.
one_of! {
    /// The selected protocol.
    pub enum Protocol: Consensus {
        Naive(NaiveConsensus),
        BenOr(BenOr),
        ChandraToueg(ChandraToueg),
    }
}

impl Protocol {
    /// Returns the detector commands that make a process abandon its current coordinator.
    pub fn suspicion(&self, state: &State) -> Vec<u32> {
        match (self, state) {
            (Self::ChandraToueg(machine), State::ChandraToueg(state)) => suspicion(machine, state),
            _ => Vec::new(),
        }
    }
}

/// Returns the commands that suspect the coordinator and then trust it again. A suspicion matters
/// only while the process waits, so it can be withdrawn at once.
pub fn suspicion(machine: &ChandraToueg, state: &chandra_toueg::State) -> Vec<u32> {
    let coordinator = machine.coordinator(state.round());
    vec![detector::suspect(coordinator), detector::trust(coordinator)]
}

/// Names the messages that a process waits for.
pub fn awaited(state: &chandra_toueg::State) -> &'static str {
    match state.phase() {
        chandra_toueg::Phase::Estimates => tr!("wants estimates"),
        chandra_toueg::Phase::Proposal => tr!("wants a proposal"),
        chandra_toueg::Phase::Answers => tr!("wants answers"),
    }
}

impl fmt::Debug for Msg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl State {
    /// Summarizes a running process. A `synchronous` process has a reliable clock.
    pub fn summary(&self, synchronous: bool) -> ProcessSummary {
        let summary = ProcessSummary { decided: Protocol::decision(self), ..Default::default() };
        let (round, phase, value, since) = match self {
            Self::Naive(state) => {
                let names = series(state.heard().iter().map(name).collect());
                return ProcessSummary { phase: tr!("heard {names}"), ..summary };
            }
            Self::BenOr(state) => {
                let phase = match state.phase {
                    Phase::Report => tr!("phase" => "report"),
                    Phase::Propose => tr!("phase" => "propose"),
                    Phase::Flip => tr!("phase" => "coin"),
                    Phase::Stop => tr!("phase" => "done"),
                };
                (state.round, phase, state.value, None)
            }
            Self::ChandraToueg(state) => {
                let (value, since) = state.estimate();
                (state.round(), awaited(state), value, Some(since))
            }
        };
        let phase = if synchronous && matches!(self, Self::BenOr(_)) {
            tr!("round {round}, {phase}, waits for all")
        } else {
            tr!("round {round}, {phase}")
        };
        ProcessSummary { round: Some(round), phase, value: Some(value), since, ..summary }
    }
}

/// The model checker's view of each protocol, which determines when a message can be processed.
/// The crashed process receives nothing and decides nothing.
#[derive(Clone)]
pub enum ProtocolView {
    /// The simple rules. A message can be processed until its receiver has decided.
    Naive,
    /// Ben-Or's protocol, with the same view as its model in the crate `checked-models`.
    BenOr(BenOrView),
    /// Chandra and Toueg's protocol. A message can be processed only in its own phase.
    ChandraToueg,
}

type Process = ProcessState<Protocol>;

impl View<FaultModel<Protocol>> for ProtocolView {
    fn steps_read_inputs(&self) -> bool {
        matches!(self, Self::Naive)
    }

    fn disposition(&self, me: NodeId, process: &Process, from: NodeId, msg: &Msg) -> Disposition {
        let Some(RunningProcess { state, .. }) = process else { return Disposition::Never };
        match (self, state, msg) {
            (Self::BenOr(view), State::BenOr(state), Msg::BenOr(msg)) => {
                view.disposition(me, state, from, msg)
            }
            (_, State::ChandraToueg(state), Msg::ChandraToueg(msg)) => {
                message_disposition(state, msg)
            }
            // Only the naive protocols remain.
            _ if Protocol::decision(state).is_some() => Disposition::Never,
            _ => Disposition::Now,
        }
    }

    fn round(&self, process: &Process) -> Option<u32> {
        match (self, &process.as_ref()?.state) {
            (Self::BenOr(view), State::BenOr(state)) => view.round(state),
            _ => None,
        }
    }

    fn period(&self) -> u32 {
        if let Self::BenOr(view) = self { view.period() } else { 0 }
    }

    fn canonical(&self, process: &mut Process, rounds: u32) {
        let Some(RunningProcess { state, .. }) = process else { return };
        if let (Self::BenOr(view), State::BenOr(state)) = (self, state) {
            view.canonical(state, rounds);
        }
    }

    fn shift(&self, msg: &mut Msg, rounds: u32) {
        if let (Self::BenOr(view), Msg::BenOr(msg)) = (self, msg) {
            view.shift(msg, rounds);
        }
    }

    fn decided(&self, _me: NodeId, process: &Process) -> Option<u8> {
        Protocol::decision(&process.as_ref()?.state)
    }

    fn may_end(&self, me: NodeId, process: &Process) -> bool {
        let Some(RunningProcess { state, .. }) = process else { return true };
        match (self, state) {
            (Self::BenOr(view), State::BenOr(state)) => view.may_end(me, state),
            _ => Protocol::decision(state).is_some(),
        }
    }

    fn describe_message(&self, msg: &Msg) -> String {
        msg.to_string()
    }
}

/// Classifies a message by its round and phase: obsolete, current or early for this receiver. At
/// most one message per sender can be processed at a time.
pub fn message_disposition(
    state: &chandra_toueg::State,
    msg: &chandra_toueg::Message,
) -> Disposition {
    match state.compare_stage(msg) {
        Ordering::Less => Disposition::Never,
        Ordering::Equal => Disposition::Now,
        Ordering::Greater => Disposition::Later,
    }
}
