//! Computes each step of a process once and caches it.
//!
//! Process states, messages and timers are interned, so a `u32` named `process`, `message` or
//! `timer` is the number of such a value. A *step* is a process's reaction to one event. It has one
//! *outcome* for each result of its random choices. A *shift* subtracts the same amount from all
//! round numbers, which keeps the state space finite.

mod lookup;

use crate::intern::{Interner, Memo};
use crate::process::Process;
use crate::view::{Disposition, View};
use machine::{Effect, Effects, Event, Machine, NodeId};
use std::ops::Range;

/// The interned processes, messages and timers, and the steps computed so far.
#[derive(Clone)]
pub struct StepCache<M: Machine, V> {
    /// The same protocol with different inputs.
    machines: Vec<M>,
    view: V,
    processes: Interner<(ProcessKey, Process<M>)>,
    info: Vec<ProcessInfo>,
    envelopes: Interner<Envelope<M::Msg>>,
    addresses: Vec<Address>,
    timers: Interner<M::Timer>,
    /// The first step of each [`ProcessKey`].
    boots: Memo<CachedStep>,
    cached_steps: Vec<CachedStep>,
    /// One row per process state, indexed by [`Self::column`]. A search reads this table for every
    /// message of every configuration that it generates.
    rows: Vec<Vec<RowEntry>>,
    /// The results of [`Self::shifted`].
    shifted: Memo<u32>,
    /// The outcomes of all steps. Each [`CachedStep`] owns a range.
    outcomes: Vec<Outcome>,
    /// The messages of all outcomes. Each [`Outcome`] owns a range.
    sent: Vec<u32>,
    may_recover: bool,
}

/// A process id, with the index of the machine that the process runs.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub struct ProcessKey {
    pub node: NodeId,
    pub machine: u8,
}

/// A message with its sender and receiver.
#[derive(Clone, PartialEq, Eq, Hash)]
pub struct Envelope<Msg> {
    pub from: NodeId,
    pub to: NodeId,
    pub msg: Msg,
}

/// The cached properties of a process's state.
#[derive(Clone, Copy)]
pub struct ProcessInfo {
    /// The process's round, which limits the shift of the configuration, or [`NO_ROUND`] for no
    /// limit.
    round: u32,
    /// `1 << value` for the decided value, or 0 if the process is undecided.
    pub decided: u8,
    pub may_end: bool,
    pub is_up: bool,
    has_timers: bool,
}

pub const NO_ROUND: u32 = u32::MAX;

/// The kind of interned value that a word of a configuration identifies.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum WordKind {
    Process,
    Message,
}

/// An index into `cached_steps`, shifted left by one bit. The lowest bit is set for
/// [`Disposition::Never`], so that the most frequent query need not load the step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct RowEntry(u32);

/// The entry of an event whose step has not been computed.
const UNCACHED: RowEntry = RowEntry(u32::MAX);

impl RowEntry {
    #[inline]
    fn new(step_index: usize, disposition: Disposition) -> Self {
        Self((step_index as u32) << 1 | u32::from(disposition == Disposition::Never))
    }

    #[inline]
    fn step_index(self) -> usize {
        (self.0 >> 1) as usize
    }

    #[inline]
    fn is_readable(self) -> bool {
        self.0 & 1 == 0
    }
}

/// The most frequently read properties of a message.
#[derive(Clone, Copy)]
struct Address {
    to: NodeId,
    /// True if the view assigns the message a slot.
    has_slot: bool,
    /// The index of the message among all messages to the same receiver.
    inbox_index: u32,
}

/// The cached effect of an event on a process: a disposition and a range of outcomes.
#[derive(Clone, Copy)]
pub struct CachedStep {
    pub disposition: Disposition,
    first: u32,
    end: u32,
}

/// One outcome of a step: the new process state and a range of sent messages.
#[derive(Clone, Copy)]
pub struct Outcome {
    pub process: u32,
    first: u32,
    end: u32,
}

/// An action that refers to messages and timers by their interned numbers.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum RawAction {
    Deliver { message: u32, outcome: u32 },
    Timeout { node: NodeId, timer: u32, outcome: u32 },
    Crash { node: NodeId },
    Absent { node: NodeId },
    Recover { node: NodeId, outcome: u32 },
    Lose { message: u32 },
}

/// An event at a process, used as the key of its cached step.
#[derive(Clone, Copy)]
pub enum StepKey {
    Deliver(u32),
    Timeout(u32),
    Boot,
    Crash,
}

/// A step whose random choices have not all been made yet.
struct PartialStep<M: Machine> {
    state: M::State,
    timers: Vec<M::Timer>,
    sent: Vec<u32>,
    /// The number of options of each pending choice.
    choices: Vec<u32>,
}

impl<M: Machine, V: View<M>> StepCache<M, V> {
    pub fn new(machines: Vec<M>, view: V) -> Self {
        Self {
            machines,
            view,
            processes: Interner::default(),
            info: Vec::new(),
            envelopes: Interner::default(),
            addresses: Vec::new(),
            timers: Interner::default(),
            boots: Memo::default(),
            cached_steps: Vec::new(),
            rows: Vec::new(),
            shifted: Memo::default(),
            outcomes: Vec::new(),
            sent: Vec::new(),
            may_recover: false,
        }
    }

    /// Sets whether a crashed process may restart and then read messages that were sent earlier.
    pub fn set_may_recover(&mut self, may_recover: bool) {
        debug_assert!(self.cached_steps.is_empty(), "must be set before any step is cached");
        self.may_recover = may_recover;
    }

    pub fn view(&self) -> &V {
        &self.view
    }

    pub fn process(&self, number: u32) -> &Process<M> {
        &self.processes.value(number).1
    }

    pub fn info(&self, number: u32) -> ProcessInfo {
        self.info[number as usize]
    }

    pub fn envelope(&self, number: u32) -> &Envelope<M::Msg> {
        self.envelopes.value(number)
    }

    /// Returns the receiver of a message.
    pub fn receiver(&self, message: u32) -> NodeId {
        self.addresses[message as usize].to
    }

    pub fn timer(&self, number: u32) -> M::Timer {
        *self.timers.value(number)
    }

    /// Returns the interned numbers of a process's timers.
    pub fn timers(&mut self, process: u32) -> Vec<u32> {
        if !self.info(process).has_timers {
            return Vec::new();
        }
        let Process::Up(_, timers) = &self.processes.value(process).1 else { return Vec::new() };
        timers.iter().map(|timer| self.timers.number(*timer).0).collect()
    }

    pub fn deliver(&mut self, process: u32, message: u32) -> CachedStep {
        self.get_or_compute(process, StepKey::Deliver(message))
    }

    pub fn time_out(&mut self, process: u32, timer: u32) -> CachedStep {
        self.get_or_compute(process, StepKey::Timeout(timer))
    }

    /// Restarts a crashed process.
    pub fn recover(&mut self, process: u32) -> CachedStep {
        self.get_or_compute(process, StepKey::Boot)
    }

    /// Returns the number of the process state after a crash.
    pub fn crash(&mut self, process: u32) -> u32 {
        let cached = self.get_or_compute(process, StepKey::Crash);
        debug_assert_eq!(cached.end, cached.first + 1, "a crash has one outcome");
        self.outcomes[cached.first as usize].process
    }

    /// Returns the number of machines that give initial configurations.
    pub fn machines(&self) -> u8 {
        self.machines.len() as u8
    }

    /// Starts a process with one of the machines.
    pub fn boot(&mut self, process_key: ProcessKey) -> CachedStep {
        let key = lookup::boot_key(process_key);
        if let Some(cached) = self.boots.get(key) {
            return cached;
        }
        let range = self.start(process_key, M::Disk::default());
        let cached =
            CachedStep { disposition: Disposition::Now, first: range.start, end: range.end };
        debug_assert!(cached.first < cached.end, "a boot has an outcome");
        self.boots.insert(key, cached);
        cached
    }

    pub fn outcome(&self, cached: CachedStep, index: u32) -> Option<Outcome> {
        let position = cached.first + index;
        (position < cached.end).then(|| self.outcomes[position as usize])
    }

    /// Returns the messages that an outcome sends.
    pub fn sent(&self, outcome: Outcome) -> &[u32] {
        &self.sent[outcome.first as usize..outcome.end as usize]
    }

    /// Returns true if the receiver can still read the message.
    pub fn is_readable(&mut self, message: u32, processes: &[u32]) -> bool {
        let to = processes[self.receiver(message).index()];
        let entry = self.row_entry(to, self.column(StepKey::Deliver(message)));
        if entry == UNCACHED {
            return self.deliver(to, message).disposition != Disposition::Never;
        }
        entry.is_readable()
    }

    /// Returns the number of rounds by which to shift back a configuration with these processes:
    /// as many whole periods of the protocol as leave every process in round 1 or later.
    pub fn excess_rounds(&self, processes: &[u32]) -> u32 {
        let period = self.view.period();
        if period == 0 {
            return 0; // The protocol's behaviour never repeats.
        }
        let lowest_round = processes.iter().map(|process| self.info[*process as usize].round).min();
        match lowest_round {
            None | Some(NO_ROUND) => 0,
            Some(lowest_round) => (lowest_round - 1) / period * period,
        }
    }

    /// Returns the round of a process, or [`NO_ROUND`] if it has none.
    pub fn round(&self, process: u32) -> u32 {
        self.info[process as usize].round
    }

    /// Returns true if the view assigns slots ([`View::message_slot`]), judging by the first
    /// message. The backlog of a lagging process can then be compacted.
    pub fn is_compactable(&self, messages: &[u32]) -> bool {
        messages.first().is_some_and(|message| self.addresses[*message as usize].has_slot)
    }

    /// Interns an envelope and returns its number.
    pub fn intern_envelope(&mut self, envelope: Envelope<M::Msg>) -> u32 {
        let (to, has_slot) = (envelope.to, self.view.message_slot(&envelope.msg).is_some());
        let (message, is_new) = self.envelopes.number(envelope);
        if is_new {
            let inbox_index = self.addresses.iter().filter(|other| other.to == to).count() as u32;
            self.addresses.push(Address { to, has_slot, inbox_index });
            debug_assert_eq!(message as usize + 1, self.addresses.len());
        }
        message
    }

    /// Shifts processes and messages back by `rounds` rounds.
    pub fn shift(&mut self, processes: &mut [u32], messages: &mut [u32], rounds: u32) {
        for process in processes {
            *process = self.shifted(*process, WordKind::Process, rounds);
        }
        for message in messages {
            *message = self.shifted(*message, WordKind::Message, rounds);
        }
    }

    /// Returns the number of a process or message after it is shifted back by `rounds` rounds.
    pub fn shifted(&mut self, number: u32, kind: WordKind, rounds: u32) -> u32 {
        let key = lookup::shift_key(number, kind, rounds);
        if let Some(cached) = self.shifted.get(key) {
            return cached;
        }
        let result = if kind == WordKind::Process {
            let (process_key, mut process) = self.processes.value(number).clone();
            if let Process::Up(state, _) = &mut process {
                self.view.canonical(state, rounds);
            }
            self.intern_process(process_key, process)
        } else {
            let mut envelope = self.envelopes.value(number).clone();
            self.view.shift(&mut envelope.msg, rounds);
            self.intern_envelope(envelope)
        };
        self.shifted.insert(key, result);
        result
    }

    fn get_or_compute(&mut self, process: u32, step_key: StepKey) -> CachedStep {
        let column = self.column(step_key);
        let entry = self.row_entry(process, column);
        if entry != UNCACHED {
            return self.cached_steps[entry.step_index()];
        }
        let cached = self.compute_step(process, step_key);
        let row = &mut self.rows[process as usize];
        row.resize(row.len().max(column + 1), UNCACHED);
        debug_assert_eq!(row[column], UNCACHED, "a step is computed only once");
        row[column] = RowEntry::new(self.cached_steps.len(), cached.disposition);
        self.cached_steps.push(cached);
        cached
    }

    /// Returns the index of an event in a process's row. Timeouts take the odd columns and
    /// deliveries the even ones, because the number of neither is known in advance.
    fn column(&self, step_key: StepKey) -> usize {
        match step_key {
            // These two can share an index: only a running process crashes, and only a crashed
            // process boots.
            StepKey::Boot | StepKey::Crash => 0,
            StepKey::Timeout(timer) => 2 * timer as usize + 1,
            StepKey::Deliver(message) => {
                2 * self.addresses[message as usize].inbox_index as usize + 2
            }
        }
    }

    fn row_entry(&self, process: u32, column: usize) -> RowEntry {
        self.rows[process as usize].get(column).copied().unwrap_or(UNCACHED)
    }

    fn compute_step(&mut self, number: u32, step_key: StepKey) -> CachedStep {
        let (process_key, process) = self.processes.value(number).clone();
        let mut disposition = Disposition::Now;
        let outcomes = match (process, step_key) {
            (Process::Up(state, timers), StepKey::Deliver(message)) => {
                let Envelope { from, msg, .. } = self.envelopes.value(message).clone();
                disposition = self.view.disposition(process_key.node, &state, from, &msg);
                match disposition {
                    Disposition::Now => {
                        self.run(process_key, (state, timers), Event::Message { from, msg })
                    }
                    Disposition::Later | Disposition::Never => 0..0,
                }
            }
            (Process::Up(state, mut timers), StepKey::Timeout(timer)) => {
                let timer = *self.timers.value(timer);
                timers.retain(|running| *running != timer);
                self.run(process_key, (state, timers), Event::Timeout(timer))
            }
            (Process::Up(state, _), StepKey::Crash) => {
                let disk = self.machine(process_key).crash(state);
                let process = self.intern_process(process_key, Process::Down(disk));
                self.record_outcome(process, &[])
            }
            (Process::Down(disk), StepKey::Boot) => self.start(process_key, disk),
            (Process::Down(_), StepKey::Deliver(_)) if self.may_recover => {
                disposition = Disposition::Later;
                0..0
            }
            // A message to a process that stays down, or an event that cannot occur in this state.
            _ => {
                disposition = Disposition::Never;
                0..0
            }
        };
        CachedStep { disposition, first: outcomes.start, end: outcomes.end }
    }

    fn machine(&self, process_key: ProcessKey) -> &M {
        &self.machines[usize::from(process_key.machine)]
    }

    fn start(&mut self, process_key: ProcessKey, disk: M::Disk) -> Range<u32> {
        let mut effects = Effects::default();
        let state = self.machine(process_key).boot(process_key.node, disk, &mut effects);
        self.enumerate_outcomes(process_key, (state, Vec::new()), effects)
    }

    fn run(
        &mut self,
        process_key: ProcessKey,
        process: (M::State, Vec<M::Timer>),
        event: Event<M>,
    ) -> Range<u32> {
        let (mut state, timers) = process;
        let mut effects = Effects::default();
        self.machine(process_key).step(process_key.node, &mut state, event, &mut effects);
        self.enumerate_outcomes(process_key, (state, timers), effects)
    }

    /// Applies the effects of a step and enumerates all outcomes of its random choices. Returns the
    /// range of those outcomes.
    fn enumerate_outcomes(
        &mut self,
        process_key: ProcessKey,
        (state, timers): (M::State, Vec<M::Timer>),
        mut effects: Effects<M>,
    ) -> Range<u32> {
        let first = self.outcomes.len() as u32;
        let mut partial = PartialStep { state, timers, sent: Vec::new(), choices: Vec::new() };
        self.apply_effects(process_key.node, &mut partial, &mut effects);
        // Depth-first search. Choices are pushed in reverse, so that outcome 0 is popped first.
        let mut stack = vec![partial];
        while let Some(mut partial) = stack.pop() {
            if partial.choices.is_empty() {
                let process = Process::Up(partial.state, partial.timers);
                let number = self.intern_process(process_key, process);
                self.record_outcome(number, &partial.sent);
                continue;
            }
            let options = partial.choices.remove(0);
            let rest = std::mem::take(&mut partial.choices);
            for chosen in (0..options).rev() {
                let mut next = PartialStep {
                    state: partial.state.clone(),
                    timers: partial.timers.clone(),
                    sent: partial.sent.clone(),
                    choices: Vec::new(),
                };
                let event = Event::Chosen(chosen);
                self.machine(process_key).step(
                    process_key.node,
                    &mut next.state,
                    event,
                    &mut effects,
                );
                self.apply_effects(process_key.node, &mut next, &mut effects);
                // As in the simulator, choices that result from this choice precede the remaining
                // ones.
                next.choices.extend_from_slice(&rest);
                stack.push(next);
            }
        }
        debug_assert!(first < self.outcomes.len() as u32, "a step has an outcome");
        first..self.outcomes.len() as u32
    }

    fn apply_effects(
        &mut self,
        node: NodeId,
        partial: &mut PartialStep<M>,
        effects: &mut Effects<M>,
    ) {
        let timers = &mut partial.timers;
        for effect in effects.drain() {
            match effect {
                Effect::Send { to, msg } => {
                    let envelope = Envelope { from: node, to, msg };
                    partial.sent.push(self.intern_envelope(envelope));
                }
                Effect::SetTimer(timer, _) => {
                    if let Err(position) = timers.binary_search(&timer) {
                        timers.insert(position, timer);
                        debug_assert!(
                            timers.is_sorted(),
                            "timers stay sorted, so equal states compare equal"
                        );
                    }
                }
                Effect::CancelTimer(timer) => timers.retain(|running| *running != timer),
                Effect::Choose { of } => partial.choices.push(of),
                Effect::Note(_) => {}
            }
        }
    }

    /// Records one outcome of a step, and returns the range that contains only this outcome.
    fn record_outcome(&mut self, process: u32, sent: &[u32]) -> Range<u32> {
        let first = self.sent.len() as u32;
        self.sent.extend_from_slice(sent);
        debug_assert!((process as usize) < self.info.len());
        self.outcomes.push(Outcome { process, first, end: self.sent.len() as u32 });
        let end = self.outcomes.len() as u32;
        end - 1..end
    }

    fn intern_process(&mut self, mut process_key: ProcessKey, mut process: Process<M>) -> u32 {
        if !self.view.steps_read_inputs() {
            // All machines then take the same steps, so equal states can share one number.
            process_key.machine = 0;
        }
        if let Process::Up(state, _) = &mut process {
            self.view.canonical(state, 0);
        }
        let mut info = ProcessInfo {
            round: NO_ROUND,
            decided: 0,
            may_end: true,
            is_up: process.state().is_some(),
            has_timers: matches!(&process, Process::Up(_, timers) if !timers.is_empty()),
        };
        if let Some(state) = process.state() {
            info.round = self.view.round(state).unwrap_or(NO_ROUND);
            info.decided = self.view.decided(process_key.node, state).map_or(0, |value| 1 << value);
            info.may_end = self.view.may_end(process_key.node, state);
        }
        let (number, is_new) = self.processes.number((process_key, process));
        if is_new {
            self.info.push(info);
            self.rows.push(Vec::new());
            debug_assert_eq!(number as usize + 1, self.info.len());
        }
        number
    }
}
