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
const NONE: Bit = 2;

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
    pub of: NodeId,
    /// The reliable broadcast message.
    pub payload: reliable::Message,
}

/// A step number and the value sent in that step, which may be [`NONE`].
type StepValue = (u32, Bit);

/// The state of one process.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    me: NodeId,
    step: u32,
    awaits_coin: bool,
    stopped: bool,
    decided: Option<Bit>,
    broadcasts: BTreeMap<(u32, NodeId), reliable::State>,
    /// Delivered values that have not been validated yet.
    unvalidated: Vec<(StepValue, NodeId)>,
    validated: Votes<StepValue>,
}

impl State {
    /// Returns the numbers of validated messages for 0, 1 and [`NONE`] in a step.
    fn counts(&self, step: u32) -> [usize; 3] {
        [0, 1, NONE].map(|value| self.validated.of((step, value)).len())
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
        let Some(previous) = step.checked_sub(1) else { return value != NONE };
        let counts @ [zeros, ones, none] = state.counts(previous);
        let needed = self.values_needed();
        // Tests for n - f messages among which neither value occurs more than `limit` times.
        let possible_with_at_most =
            |limit: usize| zeros.min(limit) + ones.min(limit) + none >= needed;
        let (half, faulty) = (self.inputs().len() / 2, self.tolerated());
        let count = counts[usize::from(value)];
        possible_with_at_most(needed)
            && match (step % 3, value) {
                // A tie yields 0.
                (1, 0) => 2 * count >= needed,
                (1, 1) => 2 * count > needed,
                (2, NONE) => possible_with_at_most(half),
                (2, _) => count > half,
                (0, 0 | 1) => count > faulty || possible_with_at_most(faulty),
                _ => false,
            }
    }

    /// Finishes the current step if n - f values are validated. Returns true if it did.
    fn try_advance(&self, state: &mut State, out: &mut Effects<Self>) -> bool {
        let counts @ [zeros, ones, none] = state.counts(state.step);
        if state.awaits_coin || state.stopped || zeros + ones + none < self.values_needed() {
            return false;
        }
        let majority = Bit::from(ones > zeros);
        let count = counts[usize::from(majority)];
        let marks = 2 * count > self.inputs().len();
        match state.step % 3 {
            0 => self.start_next_step(state, majority, out),
            1 => self.start_next_step(state, if marks { majority } else { NONE }, out),
            _ => self.finish_round(state, (majority, count), out),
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
        out.note(Note::EnteredRound(state.step / 3 + 2));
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
        (step, of): (u32, NodeId),
        action: &dyn Fn(&mut reliable::State, &mut Effects<ReliableBroadcast>),
        out: &mut Effects<Self>,
    ) {
        let me = state.me;
        let new = || reliable::State::new(me, of);
        let inner = state.broadcasts.entry((step, of)).or_insert_with(new);
        let mut effects = Effects::default();
        action(inner, &mut effects);
        inner.prune();
        for effect in effects.drain() {
            match effect {
                Effect::Send { to, msg: payload } => out.send(to, Message { step, of, payload }),
                Effect::Note(Note::Decided(value)) => state.unvalidated.push(((step, value), of)),
                _ => {}
            }
        }
        // Each validated value may make further values valid.
        while let Some(at) =
            state.unvalidated.iter().position(|entry| self.is_valid(state, entry.0))
        {
            let (step_value, sender) = state.unvalidated.swap_remove(at);
            state.validated.add(step_value, sender);
        }
    }

    /// Returns the expected number of rounds when the inputs differ and the adversary orders
    /// messages as in [`Self::withheld_messages`]. Rounds continue until one value is so rare among
    /// the coins that no process can be made to see it as the majority.
    #[must_use]
    pub fn expected_rounds(n: usize) -> f64 {
        let needed = n - max_faulty(n);
        let (mut combinations, mut total, mut deciding) = (1.0, 0.0, 0.0);
        for ones in 0..=n {
            let can_split = 2 * ones > needed && 2 * (n - ones) >= needed;
            total += combinations;
            deciding += if can_split { 0.0 } else { combinations };
            combinations *= (n - ones) as f64 / (ones + 1) as f64;
        }
        1.0 + total / deciding
    }

    /// Returns the indices of the messages that the adversary delays to prevent a decision. All of
    /// `sent` were sent at the same time. After step 1, alternate processes should see a majority
    /// for 0 and for 1. After step 2, no process should see the same value from more than half of
    /// all processes.
    #[must_use]
    pub fn withheld_messages(&self, sent: &[(NodeId, Message)]) -> Vec<usize> {
        let ready = |(at, (to, msg)): (usize, &(NodeId, Message))| match msg.payload {
            reliable::Message::Ready(value) => Some((at, *to, msg.of, (msg.step, value))),
            _ => None,
        };
        let ready: Vec<_> = sent.iter().enumerate().filter_map(ready).collect();
        let values: BTreeMap<NodeId, StepValue> =
            ready.iter().map(|&(_, _, of, value)| (of, value)).collect();
        let origins = |step_value: StepValue| {
            values.iter().filter(move |entry| *entry.1 == step_value).map(|entry| *entry.0)
        };
        let is_withheld = |to: NodeId, of: NodeId, (step, value): StepValue| {
            let unwanted = match step % 3 {
                0 => to.0 % 2,
                1 => Bit::from(origins((step, 1)).count() > origins((step, 0)).count()),
                _ => return false,
            };
            value == unwanted
                && origins((step, value)).take(self.tolerated()).any(|origin| origin == of)
        };
        ready
            .iter()
            .filter(|&&(_, to, of, value)| is_withheld(to, of, value))
            .map(|&(at, ..)| at)
            .collect()
    }
}

impl Invariants for LocalCoin {
    const INVARIANTS: &[StateInvariant<Self>] = &[Invariant {
        id: "one-word",
        name: "No equivocation",
        statement: "Nobody is counted for different values in one step.",
        check: |_, all| {
            conflict(all, |a, b| {
                a.validated.keys().any(|(step, value)| {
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
            let (broadcasts, unvalidated, validated) =
                (BTreeMap::new(), Vec::new(), Votes::default());
            let (step, awaits_coin, stopped, decided) = (0, false, false, None);
            let mut state = State {
                me,
                step,
                awaits_coin,
                stopped,
                decided,
                broadcasts,
                unvalidated,
                validated,
            };
            out.note(Note::EnteredRound(1));
            self.broadcast_value(&mut state, self.inputs()[me.index()], out);
            state
        })
    }

    fn step(&self, _: NodeId, state: &mut State, event: Event<Self>, out: &mut Effects<Self>) {
        match event {
            Event::Message { from, msg: Message { step, of, payload } } => {
                let me = state.me;
                let action = |inner: &mut reliable::State, out: &mut _| {
                    self.broadcast.step(me, inner, Event::Message { from, msg: payload }, out);
                };
                self.run_broadcast(state, (step, of), &action, out);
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
        write!(f, "{}: {part}{}", self.of, bit_symbol(Some(value).filter(|value| *value != NONE)))
    }
}

/// `round 2, step 1`, then `, decided 1`.
impl Display for State {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        write!(f, "round {}, step {}", self.step / 3 + 1, self.step % 3 + 1)?;
        self.decided.map_or(Ok(()), |value| write!(f, ", decided {value}"))
    }
}
