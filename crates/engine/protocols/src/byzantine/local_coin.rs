//! Asynchronous Byzantine agreement in which each process flips a private coin.
//!
//! Follows G. Bracha, "Asynchronous Byzantine agreement protocols" (Information and Computation 75,
//! 1987). A round has three steps. In each step, every process sends a value by
//! [`crate::byzantine::reliable_broadcast`], which prevents equivocation, and waits for n - f
//! values. After step 1, it adopts the majority value. After step 2, it marks a value that more
//! than half of all processes sent. After step 3, it decides a value that more than 2f processes
//! marked, adopts a value that more than f marked, or else flips its coin.
//!
//! A message is valid only if an honest process could have sent it after receiving valid messages
//! of the previous step (the paper's validated messages). A Byzantine node therefore has no more
//! options than an honest one.
//!
//! The coins are independent, so an adversary that controls message order can keep the values split
//! until enough coins happen to agree. See [`LocalCoin::expected_rounds`].
//!
//! Deviations from the paper: a process that marks no value sends a special value, whereas in the
//! paper it repeats its own value, which is never used. A process stops one round after it decides,
//! by which time all honest processes have decided.

use crate::byzantine::reliable_broadcast as reliable;
use crate::byzantine::reliable_broadcast::ReliableBroadcast;
use crate::byzantine::{ByzantineProtocol, MessageClaim, Votes, max_faulty};
use crate::consensus::{Bit, Consensus, Note, bit_symbol};
use crate::invariant::{Invariant, Invariants, StateInvariant, conflict};
use machine::{Effect, Effects, Event, Machine, NodeId};
use std::collections::BTreeMap;
use std::fmt::{Display, Formatter, Result};

/// The value that a process sends in the third step if it has marked no value.
const UNMARKED: Bit = 2;

const STEPS_PER_ROUND: u32 = 3;

/// The steps of a round, named after the value that a process sends in them.
enum StepKind {
    /// Step 1: its input, or the value from the previous round.
    Estimate,
    /// Step 2: the majority of the estimates that it received.
    Majority,
    /// Step 3: the value that it has marked, or [`UNMARKED`].
    Mark,
}

fn step_kind(step: u32) -> StepKind {
    match step % STEPS_PER_ROUND {
        0 => StepKind::Estimate,
        1 => StepKind::Majority,
        _ => StepKind::Mark,
    }
}

/// Returns the round of a step. Steps are counted from 0, and rounds from 1.
fn round_of(step: u32) -> u32 {
    step / STEPS_PER_ROUND + 1
}

/// The configuration, the same at every process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LocalCoin {
    /// The reliable broadcast that carries each value. It also holds the inputs.
    pub broadcast: ReliableBroadcast,
}

/// A message of one reliable broadcast instance.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Message {
    /// The step number, starting at 0, with three steps per round.
    pub step: u32,
    /// The process that started the broadcast.
    pub origin: NodeId,
    /// The reliable broadcast message.
    pub payload: reliable::Message,
}

/// A step number and the value sent in that step, which may be [`UNMARKED`].
type StepValue = (u32, Bit);

/// The state of one process.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    me: NodeId,
    /// The current step, counted from 0 across all rounds.
    pub step: u32,
    awaits_coin: bool,
    stopped: bool,
    decided: Option<Bit>,
    /// One reliable broadcast instance for each step and origin.
    broadcasts: BTreeMap<(u32, NodeId), reliable::State>,
    /// Delivered values that have not been validated yet.
    unvalidated: Vec<(StepValue, NodeId)>,
    validated: Votes<StepValue>,
}

impl State {
    /// Returns the numbers of validated messages for 0, 1 and [`UNMARKED`] in a step.
    fn counts(&self, step: u32) -> [usize; 3] {
        [0, 1, UNMARKED].map(|value| self.validated.of((step, value)).len())
    }
}

impl LocalCoin {
    /// Creates a configuration with one process per input.
    #[must_use]
    pub fn new(inputs: Vec<Bit>) -> Self {
        Self { broadcast: ReliableBroadcast::new(inputs) }
    }

    fn tolerated(&self) -> usize {
        self.broadcast.tolerated
    }

    /// Returns n - f, the number of values that are certain to arrive.
    fn values_needed(&self) -> usize {
        self.inputs().len() - self.tolerated()
    }

    /// Returns true if an honest process could send this value after receiving some n - f of the
    /// previous step's validated messages.
    fn is_valid(&self, state: &State, (step, value): StepValue) -> bool {
        let Some(previous) = step.checked_sub(1) else { return value != UNMARKED };
        let counts @ [zeros, ones, unmarked] = state.counts(previous);
        let needed = self.values_needed();
        // Tests for n - f messages among which neither value occurs more than `limit` times.
        let possible_with_at_most =
            |limit: usize| zeros.min(limit) + ones.min(limit) + unmarked >= needed;
        let half = self.inputs().len() / 2;
        let faulty = self.tolerated();
        let count = counts[usize::from(value)];
        if zeros + ones + unmarked < needed {
            return false;
        }
        match (step_kind(step), value) {
            // A tie yields 0.
            (StepKind::Majority, 0) => 2 * count >= needed,
            (StepKind::Majority, 1) => 2 * count > needed,
            (StepKind::Mark, UNMARKED) => possible_with_at_most(half),
            (StepKind::Mark, _) => count > half,
            // The sender has adopted a marked value, or has seen so few marks that it flipped.
            (StepKind::Estimate, 0 | 1) => count > faulty || possible_with_at_most(faulty),
            (StepKind::Estimate | StepKind::Majority, _) => false,
        }
    }

    /// Finishes the current step if n - f values are validated. Returns true if it did.
    fn try_advance(&self, state: &mut State, out: &mut Effects<Self>) -> bool {
        let counts @ [zeros, ones, unmarked] = state.counts(state.step);
        if state.awaits_coin || state.stopped || zeros + ones + unmarked < self.values_needed() {
            return false;
        }
        let majority = Bit::from(ones > zeros);
        let count = counts[usize::from(majority)];
        let marks = 2 * count > self.inputs().len();
        match step_kind(state.step) {
            StepKind::Estimate => self.start_next_step(state, majority, out),
            StepKind::Majority => {
                self.start_next_step(state, if marks { majority } else { UNMARKED }, out);
            }
            StepKind::Mark => self.finish_round(state, (majority, count), out),
        }
        true
    }

    /// Ends a round in which `count` processes have marked `value`.
    fn finish_round(
        &self,
        state: &mut State,
        (value, count): (Bit, usize),
        out: &mut Effects<Self>,
    ) {
        debug_assert!(
            state.counts(state.step)[usize::from(1 - value)] == 0,
            "at most one value is marked"
        );
        let faulty = self.tolerated();
        state.stopped = state.decided.is_some();
        if state.stopped {
            return;
        }
        // Any other process misses at most f of these marks, so it adopts the same value.
        if count > 2 * faulty {
            state.decided = Some(value);
            out.note(Note::Decided(value));
        }
        if count > faulty {
            self.start_next_round(state, value, out);
        } else {
            state.awaits_coin = true;
            out.choose(2);
        }
    }

    fn start_next_round(&self, state: &mut State, value: Bit, out: &mut Effects<Self>) {
        out.note(Note::Adopted(value));
        out.note(Note::EnteredRound(round_of(state.step) + 1));
        self.start_next_step(state, value, out);
    }

    /// Enters the next step and broadcasts its value.
    fn start_next_step(&self, state: &mut State, value: Bit, out: &mut Effects<Self>) {
        debug_assert!(
            !state.awaits_coin && !state.stopped,
            "a waiting or stopped process sends no value"
        );
        state.step += 1;
        self.broadcast_value(state, value, out);
    }

    fn broadcast_value(&self, state: &mut State, value: Bit, out: &mut Effects<Self>) {
        let action =
            |inner: &mut reliable::State, out: &mut _| self.broadcast.begin(inner, value, out);
        self.run_broadcast(state, (state.step, state.me), &action, out);
    }

    /// Runs `action` on the broadcast instance of one step and origin. Forwards the instance's
    /// messages, and validates the value that it delivers.
    fn run_broadcast(
        &self,
        state: &mut State,
        (step, origin): (u32, NodeId),
        action: &dyn Fn(&mut reliable::State, &mut Effects<ReliableBroadcast>),
        out: &mut Effects<Self>,
    ) {
        let me = state.me;
        let new = || reliable::State::new(me, origin);
        let inner = state.broadcasts.entry((step, origin)).or_insert_with(new);
        let mut effects = Effects::default();
        action(inner, &mut effects);
        inner.prune();
        for effect in effects.drain() {
            match effect {
                Effect::Send { to, msg: payload } => {
                    out.send(to, Message { step, origin, payload });
                }
                Effect::Note(Note::Decided(value)) => {
                    state.unvalidated.push(((step, value), origin));
                }
                _ => {}
            }
        }
        // Each validated value may make further values valid.
        while let Some(index) =
            state.unvalidated.iter().position(|(step_value, _)| self.is_valid(state, *step_value))
        {
            let (step_value, sender) = state.unvalidated.swap_remove(index);
            state.validated.add(step_value, sender);
        }
    }

    /// Returns the expected number of rounds when the inputs differ and the adversary orders
    /// messages as in [`Self::withheld_messages`]. Rounds continue until one value is so rare among
    /// the coins that no process can be made to see it as the majority.
    #[must_use]
    pub fn expected_rounds(n: usize) -> f64 {
        let needed = n - max_faulty(n);
        // Count the outcomes of n coins. `combinations` is the binomial coefficient C(n, ones).
        let (mut combinations, mut total, mut deciding) = (1.0, 0.0, 0.0);
        for ones in 0..=n {
            let can_split = 2 * ones > needed && 2 * (n - ones) >= needed;
            total += combinations;
            deciding += if can_split { 0.0 } else { combinations };
            combinations *= (n - ones) as f64 / (ones + 1) as f64;
        }
        // The first round is always split, and the number of further rounds is geometric.
        1.0 + total / deciding
    }

    /// Returns the indices of the messages that the adversary delays to prevent a decision. All of
    /// `sent` were sent at the same time. After step 1, alternate processes should see a majority
    /// for 0 and for 1. After step 2, no process should see the same value from more than half of
    /// all processes.
    #[must_use]
    pub fn withheld_messages(&self, sent: &[(NodeId, Message)]) -> Vec<usize> {
        // Delaying the `ready` messages of a broadcast keeps the receiver from delivering it.
        let as_ready = |(index, (to, msg)): (usize, &(NodeId, Message))| match msg.payload {
            reliable::Message::Ready(value) => Some((index, *to, msg.origin, (msg.step, value))),
            _ => None,
        };
        let ready: Vec<_> = sent.iter().enumerate().filter_map(as_ready).collect();
        let values: BTreeMap<NodeId, StepValue> =
            ready.iter().map(|&(_, _, origin, value)| (origin, value)).collect();
        let origins = |step_value: StepValue| {
            values.iter().filter(move |(_, value)| **value == step_value).map(|(origin, _)| *origin)
        };
        let is_withheld = |to: NodeId, origin: NodeId, (step, value): StepValue| {
            let unwanted = match step_kind(step) {
                StepKind::Estimate => to.0 % 2,
                StepKind::Majority => {
                    Bit::from(origins((step, 1)).count() > origins((step, 0)).count())
                }
                StepKind::Mark => return false,
            };
            // The receiver waits for n - f values, so only f can be hidden from it.
            value == unwanted
                && origins((step, value)).take(self.tolerated()).any(|hidden| hidden == origin)
        };
        ready
            .iter()
            .filter(|&&(_, to, origin, value)| is_withheld(to, origin, value))
            .map(|&(index, ..)| index)
            .collect()
    }
}

impl Invariants for LocalCoin {
    /// No process is counted for different values in one step.
    const INVARIANTS: &[StateInvariant<Self>] = &[Invariant {
        id: "one-word",
        name: "No equivocation",
        check: |_, all| {
            conflict(all, |a, b| {
                a.validated.keys().any(|(step, value)| {
                    // `conflict` tries both orders, so checking the cyclically next of the three
                    // values covers every pair.
                    let others = b.validated.of((step, (value + 1) % 3));
                    a.validated.of((step, value)).iter().any(|sender| others.contains(sender))
                })
            })
        },
    }];
}

impl Machine for LocalCoin {
    type State = State;
    type Disk = Option<State>;
    type Msg = Message;
    type Timer = ();
    type Note = Note;

    fn boot(&self, me: NodeId, disk: Option<State>, out: &mut Effects<Self>) -> State {
        disk.unwrap_or_else(|| {
            let mut state = State {
                me,
                step: 0,
                awaits_coin: false,
                stopped: false,
                decided: None,
                broadcasts: BTreeMap::new(),
                unvalidated: Vec::new(),
                validated: Votes::default(),
            };
            out.note(Note::EnteredRound(1));
            self.broadcast_value(&mut state, self.inputs()[me.index()], out);
            state
        })
    }

    fn step(&self, _: NodeId, state: &mut State, event: Event<Self>, out: &mut Effects<Self>) {
        match event {
            Event::Message { from, msg: Message { step, origin, payload } } => {
                let me = state.me;
                let action = |inner: &mut reliable::State, out: &mut _| {
                    self.broadcast.step(me, inner, Event::Message { from, msg: payload }, out);
                };
                self.run_broadcast(state, (step, origin), &action, out);
            }
            Event::Chosen(value) => {
                let value = value as Bit;
                state.awaits_coin = false;
                out.note(Note::Flipped(value));
                self.start_next_round(state, value, out);
            }
            // The protocol sets no timers, and its inputs are part of the configuration.
            Event::Timeout(()) | Event::Command(_) => {}
        }
        while self.try_advance(state, out) {}
    }

    /// Keeps the whole state, since all of it is on disk.
    fn crash(&self, state: State) -> Option<State> {
        Some(state)
    }
}

impl Consensus for LocalCoin {
    fn inputs(&self) -> &[Bit] {
        &self.broadcast.inputs
    }

    fn decision(state: &State) -> Option<Bit> {
        state.decided
    }
}

impl ByzantineProtocol for LocalCoin {
    fn claim(msg: &Message) -> MessageClaim {
        ReliableBroadcast::claim(&msg.payload)
    }

    fn with_value(msg: &Message, value: Bit) -> Message {
        Message { payload: ReliableBroadcast::with_value(&msg.payload, value), ..*msg }
    }

    /// Returns 0, because authenticated channels are sufficient.
    fn signatures(&self, _: &Message) -> u32 {
        0
    }
}

/// `A: echo 1`, or `A: echo ⊥` if no value is marked.
impl Display for Message {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        let (part, value) = match self.payload {
            reliable::Message::Initial(value) => ("", value),
            reliable::Message::Echo(value) => ("echo ", value),
            reliable::Message::Ready(value) => ("ready ", value),
        };
        write!(
            f,
            "{}: {part}{}",
            self.origin,
            bit_symbol(Some(value).filter(|value| *value != UNMARKED))
        )
    }
}

/// `round 2, step 1`, then `, decided 1`.
impl Display for State {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        write!(f, "round {}, step {}", round_of(self.step), self.step % STEPS_PER_ROUND + 1)?;
        self.decided.map_or(Ok(()), |value| write!(f, ", decided {value}"))
    }
}
