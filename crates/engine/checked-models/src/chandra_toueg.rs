//! A model of Chandra and Toueg's consensus in which an adversary controls the failure detector.
//!
//! A suspicion has only one effect: a process that waits for its coordinator's proposal stops
//! waiting. Every behaviour of a detector therefore reduces to a choice at each point of such a
//! wait. The model represents this choice as a timer that may fire at any time. Until the timer
//! fires, the process suspects no other process.
//!
//! A detector of class ◇S eventually suspects every crashed process, and eventually stops
//! suspecting some correct process. In this model, the detector is accurate about all processes
//! from a fixed round on. This makes every run and the state graph finite. The search does not
//! cover detectors that make mistakes for longer.

use crate::consensus;
use machine::{Effect, Effects, Event, Machine, NodeId, Time};
use model_checker::{Disposition, Process, Property, System, View};
use protocols::consensus::chandra_toueg::{ChandraToueg, Message, Round, State};
use protocols::consensus::{Bit, Consensus, CrashFlag, Note};
use protocols::detector::{Detector, suspect, trust};
use std::cmp::Ordering;

/// Chandra and Toueg's protocol, with suspicions chosen by an adversary.
#[derive(Clone)]
pub struct AdversarialChandraToueg(ChandraToueg);

impl AdversarialChandraToueg {
    /// Creates the protocol with one input for each process.
    #[must_use]
    pub fn new(inputs: Vec<Bit>) -> Self {
        Self(ChandraToueg { inputs, detector: Detector::Commanded })
    }

    /// Runs one step of the wrapped protocol.
    fn step_inner(
        &self,
        me: NodeId,
        state: &mut State,
        event: Event<ChandraToueg>,
        out: &mut Effects<Self>,
    ) {
        let mut effects = Effects::default();
        self.0.step(me, state, event, &mut effects);
        forward_effects(state, effects, out);
    }
}

/// Forwards the wrapped protocol's effects, and keeps the timer set while there is a coordinator to
/// suspect. The search ignores the timer's duration.
fn forward_effects(
    state: &State,
    mut effects: Effects<ChandraToueg>,
    out: &mut Effects<AdversarialChandraToueg>,
) {
    for effect in effects.drain() {
        match effect {
            Effect::Send { to, msg } => out.send(to, msg),
            Effect::Note(note) => out.note(note),
            // A commanded detector sets no timers, and the protocol makes no random choices.
            Effect::SetTimer(..) | Effect::CancelTimer(_) | Effect::Choose { .. } => {}
        }
    }
    if state.waits_for_coordinator() {
        out.set_timer((), Time::ZERO..=Time::ZERO);
    } else {
        out.cancel_timer(());
    }
}

impl Machine for AdversarialChandraToueg {
    type State = State;
    type Disk = CrashFlag;
    type Msg = Message;
    type Timer = ();
    type Note = Note;

    fn boot(&self, me: NodeId, crashed: CrashFlag, out: &mut Effects<Self>) -> State {
        let mut effects = Effects::default();
        let state = self.0.boot(me, crashed, &mut effects);
        forward_effects(&state, effects, out);
        state
    }

    fn step(&self, me: NodeId, state: &mut State, event: Event<Self>, out: &mut Effects<Self>) {
        match event {
            Event::Message { from, msg } => {
                self.step_inner(me, state, Event::Message { from, msg }, out);
            }
            // Suspect the coordinator just long enough to stop waiting for it.
            Event::Timeout(()) => {
                let coordinator = self.0.coordinator(state.round());
                self.step_inner(me, state, Event::Command(suspect(coordinator)), out);
                self.step_inner(me, state, Event::Command(trust(coordinator)), out);
            }
            Event::Command(_) | Event::Chosen(_) => {}
        }
    }

    fn crash(&self, state: State) -> CrashFlag {
        self.0.crash(state)
    }
}

impl Consensus for AdversarialChandraToueg {
    fn inputs(&self) -> &[Bit] {
        &self.0.inputs
    }

    fn decision(state: &State) -> Option<Bit> {
        ChandraToueg::decision(state)
    }
}

/// The model checker's view of the protocol, which limits false suspicions to the first rounds.
#[derive(Clone)]
pub struct ChandraTouegView {
    /// The protocol, which determines the coordinator of each round.
    pub machine: AdversarialChandraToueg,
    /// The last round with false suspicions. Later, only a crashed coordinator is suspected.
    pub last_unstable_round: Round,
}

/// Returns the system with one initial state for each machine in `starts`. False suspicions are
/// possible up to round `last_unstable_round`.
#[must_use]
pub fn system(
    starts: Vec<AdversarialChandraToueg>,
    last_unstable_round: Round,
) -> System<AdversarialChandraToueg, ChandraTouegView> {
    let (machine, nodes) = (starts[0].clone(), starts[0].inputs().len());
    System::new(starts, nodes, ChandraTouegView { machine, last_unstable_round })
}

impl View<AdversarialChandraToueg> for ChandraTouegView {
    fn steps_read_inputs(&self) -> bool {
        false
    }

    fn may_time_out(
        &self,
        _me: NodeId,
        state: &State,
        (): (),
        all: &[&Process<AdversarialChandraToueg>],
    ) -> bool {
        let coordinator = self.machine.0.coordinator(state.round());
        let coordinator_has_crashed = all[coordinator.index()].state().is_none();
        state.round() <= self.last_unstable_round || coordinator_has_crashed
    }

    /// Postpones a message that arrives early. Handling buffered messages as a batch reaches no
    /// state that delivering them one by one in some order does not reach.
    fn disposition(&self, _me: NodeId, state: &State, _from: NodeId, msg: &Message) -> Disposition {
        match state.compare_stage(msg) {
            Ordering::Less => Disposition::Never,
            Ordering::Equal => Disposition::Now,
            Ordering::Greater => Disposition::Later,
        }
    }

    fn canonical(&self, state: &mut State, _rounds: u32) {
        state.prune();
    }

    fn decided(&self, _me: NodeId, state: &State) -> Option<u8> {
        AdversarialChandraToueg::decision(state)
    }

    fn properties(&self) -> &[Property] {
        &consensus::PROPERTIES
    }

    fn holds(
        &self,
        decided: u8,
        end: bool,
        _processes: &[&Process<AdversarialChandraToueg>],
    ) -> u8 {
        consensus::holds(decided, end)
    }

    fn describe_message(&self, msg: &Message) -> String {
        msg.to_string()
    }
}
