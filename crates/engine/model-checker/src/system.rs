//! Turns a machine (the state machine that one process runs) into a model of a whole system.

mod actions;
mod cached;
mod compaction;
mod steps;
mod trace;

use crate::event::Event;
use crate::model::{ActionStatus, Actor, Model, Property, StateInfo, Successors};
use crate::process::Process;
use crate::view::{Disposition, View};
use machine::{Machine, NodeId, NodeSet};
use steps::{Envelope, RawAction, StepCache};

/// A model of processes that all run one machine and whose messages arrive in any order.
///
/// A configuration is a list of 32-bit words:
///
/// - `words[0]` counts the crashes and message losses so far.
/// - `words[1..=nodes]` are the processes.
/// - `words[1 + nodes..]` are the messages in flight, sorted.
///
/// The process and message words are the numbers of interned values, and each step of a process is
/// computed only once. A large process state therefore costs little more to search than a small
/// one.
#[derive(Clone)]
pub struct System<M: Machine, V> {
    steps: StepCache<M, V>,
    nodes: usize,
    faults: Faults,
    stop_when_decided: bool,
    /// The actions of the configuration that was expanded last.
    actions: Vec<RawAction>,
    /// A reused buffer for the successor that is being built.
    scratch: Vec<u32>,
    /// A reused buffer for the messages that one step sends.
    sent: Vec<u32>,
}

/// The faults that may occur in a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Faults {
    /// The processes that may crash.
    pub among: NodeSet,
    /// The maximum number of crashes, at most 255.
    pub crashes: u8,
    /// True if crashed processes may restart from their disks.
    pub recover: bool,
    /// The maximum number of lost messages, at most 255.
    pub losses: u8,
}

/// An action of a [`System`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action<M: Machine> {
    /// A message arrives.
    Deliver {
        /// The sender.
        from: NodeId,
        /// The receiver.
        to: NodeId,
        /// The payload.
        msg: M::Msg,
        /// The index of the outcome, if the step makes random choices.
        outcome: u32,
    },
    /// A timer expires.
    Timeout {
        /// The process that owns the timer.
        node: NodeId,
        /// The timer.
        timer: M::Timer,
        /// The index of the outcome, if the step makes random choices.
        outcome: u32,
    },
    /// A process crashes.
    Crash(NodeId),
    /// A process turns out to have been crashed from the start, so it never sent its first
    /// messages. This is possible only while it has taken no step and none of those messages has
    /// arrived.
    Absent(NodeId),
    /// A crashed process restarts.
    Recover {
        /// The process that restarts.
        node: NodeId,
        /// The index of the outcome, if the restart makes random choices.
        outcome: u32,
    },
    /// A message is lost.
    Lose {
        /// The sender.
        from: NodeId,
        /// The receiver.
        to: NodeId,
        /// The payload.
        msg: M::Msg,
    },
}

impl<M: Machine, V: View<M>> System<M, V> {
    /// Creates a system of `nodes` processes without faults. Each machine in `starts` gives initial
    /// configurations. The machines must differ only in their inputs.
    ///
    /// # Panics
    /// Panics if the machine reads clocks, because the search models the order of events but not
    /// their times. Also panics unless there are 1 to 31 processes and 1 to 255 machines.
    pub fn new(starts: Vec<M>, nodes: usize, view: V) -> Self {
        assert!(
            !M::READS_CLOCK,
            "every schedule of a machine that reads clocks cannot be searched"
        );
        assert!((1..=usize::from(Actor::PROCESSES_MAX)).contains(&nodes), "1 to 31 processes");
        assert!((1..=255).contains(&starts.len()), "1 to 255 starts");
        Self {
            steps: StepCache::new(starts, view),
            nodes,
            faults: Faults::default(),
            stop_when_decided: false,
            actions: Vec::new(),
            scratch: Vec::new(),
            sent: Vec::new(),
        }
    }

    /// Allows the given faults.
    #[must_use]
    pub fn with_faults(mut self, faults: Faults) -> Self {
        self.faults = faults;
        self.steps.set_may_recover(faults.recover);
        self
    }

    /// Ends every run as soon as a process has decided.
    #[must_use]
    pub fn until_decided(mut self) -> Self {
        self.stop_when_decided = true;
        self
    }

    /// Returns the view of the machine.
    #[must_use]
    pub fn view(&self) -> &V {
        self.steps.view()
    }

    /// Returns the processes of a configuration.
    #[must_use]
    pub fn processes(&self, words: &[u32]) -> Vec<&Process<M>> {
        words[1..=self.nodes].iter().map(|number| self.steps.process(*number)).collect()
    }

    /// Returns the messages in flight in a configuration. Each has its sender, receiver and
    /// payload, and its disposition if it arrived now.
    pub fn messages(&mut self, words: &[u32]) -> Vec<(NodeId, NodeId, M::Msg, Disposition)> {
        let list = words[1 + self.nodes..].iter().map(|number| {
            let to = self.steps.envelope(*number).to;
            let disposition = self.steps.deliver(words[1 + to.index()], *number).disposition;
            let Envelope { from, to, msg } = self.steps.envelope(*number);
            (*from, *to, msg.clone(), disposition)
        });
        list.collect()
    }

    /// Returns the action with index `action` of a configuration.
    pub fn action(&mut self, words: &[u32], action: u32) -> Action<M> {
        // Expanding fills `self.actions`.
        let mut out = Successors::default();
        self.expand(words, &mut out);
        debug_assert_eq!(self.actions.len(), out.len(), "each action has a successor");
        self.resolve_action(self.actions[action as usize])
    }

    fn resolve_action(&self, raw: RawAction) -> Action<M> {
        match raw {
            RawAction::Deliver { message, outcome } => {
                let Envelope { from, to, msg } = self.steps.envelope(message).clone();
                Action::Deliver { from, to, msg, outcome }
            }
            RawAction::Timeout { node, timer, outcome } => {
                Action::Timeout { node, timer: self.steps.timer(timer), outcome }
            }
            RawAction::Crash { node } => Action::Crash(node),
            RawAction::Absent { node } => Action::Absent(node),
            RawAction::Recover { node, outcome } => Action::Recover { node, outcome },
            RawAction::Lose { message } => {
                let Envelope { from, to, msg } = self.steps.envelope(message).clone();
                Action::Lose { from, to, msg }
            }
        }
    }

    /// Pushes the successor that results from applying `change` to its configuration.
    fn push(&mut self, out: &mut Successors, change: Change<'_>) {
        let Change { words, fault_counts, node, process, consumed, sent, by } = change;
        let nodes = self.nodes;
        let next = &mut self.scratch;
        next.clear();
        next.extend_from_slice(&words[..=nodes]);
        next[0] = fault_counts;
        next[1 + node.index()] = process;
        // Drop the messages that can no longer be read. Only the acting process has changed state,
        // so messages to other processes need no new check.
        for (index, message) in words[1 + nodes..].iter().enumerate() {
            let is_for_other_process = self.steps.receiver(*message) != node;
            let processes = &next[1..=nodes];
            if Some(index) != consumed
                && (is_for_other_process || self.steps.is_readable(*message, processes))
            {
                next.push(*message);
            }
        }
        for message in sent {
            if self.steps.is_readable(*message, &next[1..=nodes]) {
                next.push(*message);
            }
        }
        // Lower all round numbers, so that configurations that differ only by an offset are merged.
        let rounds = self.steps.excess_rounds(&next[1..=nodes]);
        if rounds > 0 {
            let (processes, messages) = next[1..].split_at_mut(nodes);
            self.steps.shift(processes, messages, rounds);
        }
        debug_assert!(
            next[1..=nodes].iter().all(|process| self.steps.round(*process) > 0),
            "rounds begin at 1"
        );
        // Bound the backlog of a process that has fallen many rounds behind.
        if self.steps.is_compactable(&next[1 + nodes..]) {
            let mut messages = next.split_off(1 + nodes);
            self.steps.compact(&mut next[1..], &mut messages);
            next.extend(messages);
        }
        next[1 + nodes..].sort_unstable();
        debug_assert!(next.len() > nodes && next[0] == fault_counts);
        out.push(next, by.shifted(rounds.min(Actor::ROUNDS_MAX)));
    }
}

/// The change that one action makes to a configuration.
#[derive(Clone, Copy)]
struct Change<'a> {
    /// The configuration before the action.
    words: &'a [u32],
    /// The first word of the successor, which counts crashes and losses.
    fault_counts: u32,
    node: NodeId,
    /// The new state of `node`, as an interned number.
    process: u32,
    /// The index of the in-flight message that the action delivers or loses.
    consumed: Option<usize>,
    sent: &'a [u32],
    by: Actor,
}

impl<M: Machine, V: View<M>> Model for System<M, V> {
    fn initial(&mut self, out: &mut Successors) {
        for start in 0..self.steps.machines() {
            self.boot_all(start, out);
        }
    }

    fn expand(&mut self, words: &[u32], out: &mut Successors) {
        self.actions.clear();
        let stopped = self.stop_when_decided && self.decided(words) != 0;
        if stopped || self.view().is_over(&self.processes(words)) {
            return;
        }
        self.deliveries(words, out);
        self.timeouts(words, out);
        self.crashes(words, out);
        self.losses(words, out);
        debug_assert!(self.actions.len() <= out.len(), "each action has a successor");
    }

    fn inspect(&mut self, words: &[u32]) -> StateInfo {
        let decided = self.decided(words);
        let stopped = self.stop_when_decided && decided != 0;
        let end = stopped
            || words[1..=self.nodes].iter().all(|process| self.steps.info(*process).may_end);
        debug_assert!(!stopped || decided != 0);
        let holds = if self.view().properties().is_empty() {
            0
        } else {
            self.view().holds(decided, end, &self.processes(words))
        };
        StateInfo { decided, holds, end }
    }

    fn processes(&self) -> u8 {
        self.nodes as u8
    }

    fn properties(&self) -> &[Property] {
        self.steps.view().properties()
    }

    fn describe(&mut self, words: &[u32], action: u32) -> String {
        self.event(words, action, &[]).describe(|node| node.to_string())
    }

    fn trace(&mut self, state: &[u32], actions: &[u32]) -> Vec<Event> {
        self.trace_events(state, actions)
    }

    fn action_status(&mut self, words: &[u32], taken: u32, pending: u32) -> ActionStatus {
        self.delivery_status(words, taken, pending)
    }
}
