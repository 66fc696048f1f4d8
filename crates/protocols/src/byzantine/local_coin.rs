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

/// In the third step: no value is marked.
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
    pub says: reliable::Message,
}

/// A step number and the value sent in that step, which may be [`NONE`].
type StepValue = (u32, Bit);

/// The state of one process.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    me: NodeId,
    step: u32,
    tosses: bool,
    stopped: bool,
    decided: Option<Bit>,
    broadcasts: BTreeMap<(u32, NodeId), reliable::State>,
    /// Delivered values that have not been validated yet.
    open: Vec<(StepValue, NodeId)>,
    counted: Votes<StepValue>,
}

impl State {
    /// How many have said 0, 1 and nothing in a step, as far as it counts.
    fn told(&self, step: u32) -> [usize; 3] {
        [0, 1, NONE].map(|value| self.counted.of((step, value)).len())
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

    /// How many are sure to answer.
    fn enough(&self) -> usize {
        self.inputs().len() - self.tolerated()
    }

    /// Whether an honest process can say this after some of what counts in the step before.
    fn is_explained(&self, state: &State, (step, value): StepValue) -> bool {
        let Some(before) = step.checked_sub(1) else { return value != NONE };
        let told @ [zeros, ones, none] = state.told(before);
        let enough = self.enough();
        // There are enough with no more than so many of either value.
        let with = |most: usize| zeros.min(most) + ones.min(most) + none >= enough;
        let (half, few) = (self.inputs().len() / 2, self.tolerated());
        let count = told[usize::from(value)];
        with(enough)
            && match (step % 3, value) {
                // Of a tie 0 comes.
                (1, 0) => 2 * count >= enough,
                (1, 1) => 2 * count > enough,
                (2, NONE) => with(half),
                (2, _) => count > half,
                (0, 0 | 1) => count > few || with(few),
                _ => false,
            }
    }

    /// Takes the next step, if enough is known for it.
    fn go_on(&self, state: &mut State, out: &mut Effects<Self>) -> bool {
        let told @ [zeros, ones, none] = state.told(state.step);
        if state.tosses || state.stopped || zeros + ones + none < self.enough() {
            return false;
        }
        let most = Bit::from(ones > zeros);
        let count = told[usize::from(most)];
        let marks = 2 * count > self.inputs().len();
        match state.step % 3 {
            0 => self.say(state, most, out),
            1 => self.say(state, if marks { most } else { NONE }, out),
            _ => self.conclude(state, (most, count), out),
        }
        true
    }

    /// The end of a round, in which so many have marked a value.
    fn conclude(&self, state: &mut State, (value, count): (Bit, usize), out: &mut Effects<Self>) {
        debug_assert!(state.told(state.step)[usize::from(1 - value)] == 0, "one value is marked");
        let few = self.tolerated();
        state.stopped = state.decided.is_some();
        if state.stopped {
            return;
        }
        if count > 2 * few {
            state.decided = Some(value);
            out.note(Note::Decided(value));
        }
        if count > few {
            self.begin(state, value, out);
        } else {
            state.tosses = true;
            out.choose(2);
        }
    }

    /// Begins the next round with a value.
    fn begin(&self, state: &mut State, value: Bit, out: &mut Effects<Self>) {
        out.note(Note::Adopted(value));
        out.note(Note::Began(state.step / 3 + 2));
        self.say(state, value, out);
    }

    /// Begins the next step with a word to all.
    fn say(&self, state: &mut State, value: Bit, out: &mut Effects<Self>) {
        debug_assert!(!state.tosses && !state.stopped, "whoever waits or has stopped says nothing");
        state.step += 1;
        self.tell(state, value, out);
    }

    fn tell(&self, state: &mut State, value: Bit, out: &mut Effects<Self>) {
        let act =
            |inner: &mut reliable::State, out: &mut _| self.broadcast.begin(inner, value, out);
        self.take_part(state, (state.step, state.me), &act, out);
    }

    /// Does something in a broadcast, and hands on what comes of it.
    fn take_part(
        &self,
        state: &mut State,
        (step, of): (u32, NodeId),
        act: &dyn Fn(&mut reliable::State, &mut Effects<ReliableBroadcast>),
        out: &mut Effects<Self>,
    ) {
        let me = state.me;
        let new = || reliable::State::new(me, of);
        let inner = state.broadcasts.entry((step, of)).or_insert_with(new);
        let mut effects = Effects::default();
        act(inner, &mut effects);
        inner.prune();
        for effect in effects.drain() {
            match effect {
                Effect::Send { to, msg: says } => out.send(to, Message { step, of, says }),
                Effect::Note(Note::Decided(value)) => state.open.push(((step, value), of)),
                _ => {}
            }
        }
        // What counts may explain something else.
        while let Some(at) = state.open.iter().position(|one| self.is_explained(state, one.0)) {
            let (says, by) = state.open.swap_remove(at);
            state.counted.add(says, by);
        }
    }

    /// Returns the expected number of rounds when the inputs differ and the adversary orders
    /// messages as in [`Self::withheld_messages`]. Rounds continue until one value is so rare among
    /// the coins that no process can be made to see it as the majority.
    #[must_use]
    pub fn expected_rounds(n: usize) -> f64 {
        let enough = n - max_faulty(n);
        let (mut ways, mut all, mut ends) = (1.0, 0.0, 0.0);
        for ones in 0..=n {
            let apart = 2 * ones > enough && 2 * (n - ones) >= enough;
            all += ways;
            ends += if apart { 0.0 } else { ways };
            ways *= (n - ones) as f64 / (ones + 1) as f64;
        }
        1.0 + all / ends
    }

    /// Returns the indices of the messages that the adversary delays to prevent a decision. All of
    /// `sent` were sent at the same time. After step 1, alternate processes should see a majority
    /// for 0 and for 1. After step 2, no process should see the same value from more than half of
    /// all processes.
    #[must_use]
    pub fn withheld_messages(&self, sent: &[(NodeId, Message)]) -> Vec<usize> {
        let ready = |(at, (to, msg)): (usize, &(NodeId, Message))| match msg.says {
            reliable::Message::Ready(value) => Some((at, *to, msg.of, (msg.step, value))),
            _ => None,
        };
        let ready: Vec<_> = sent.iter().enumerate().filter_map(ready).collect();
        let words: BTreeMap<NodeId, StepValue> = ready.iter().map(|one| (one.2, one.3)).collect();
        let by =
            |says: StepValue| words.iter().filter(move |word| *word.1 == says).map(|word| *word.0);
        let is_held = |to: NodeId, of: NodeId, (step, value): StepValue| {
            let unwanted = match step % 3 {
                0 => to.0 % 2,
                1 => Bit::from(by((step, 1)).count() > by((step, 0)).count()),
                _ => return false,
            };
            value == unwanted && by((step, value)).take(self.tolerated()).any(|one| one == of)
        };
        ready.iter().filter(|one| is_held(one.1, one.2, one.3)).map(|one| one.0).collect()
    }
}

impl Invariants for LocalCoin {
    const INVARIANTS: &[StateInvariant<Self>] = &[Invariant {
        id: "one-word",
        name: "No equivocation",
        sentence: "Nobody is counted for different values in one step.",
        falls: |_, all| {
            conflict(all, |a, b| {
                a.counted.keys().any(|(step, value)| {
                    let others = b.counted.of((step, (value + 1) % 3));
                    a.counted.of((step, value)).iter().any(|by| others.contains(by))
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
            let (broadcasts, open, counted) = (BTreeMap::new(), Vec::new(), Votes::default());
            let (step, tosses, stopped, decided) = (0, false, false, None);
            let mut state = State { me, step, tosses, stopped, decided, broadcasts, open, counted };
            out.note(Note::Began(1));
            self.tell(&mut state, self.inputs()[me.index()], out);
            state
        })
    }

    fn step(&self, _: NodeId, state: &mut State, event: Event<Self>, out: &mut Effects<Self>) {
        match event {
            Event::Message { from, msg: Message { step, of, says } } => {
                let me = state.me;
                let act = |inner: &mut reliable::State, out: &mut _| {
                    self.broadcast.step(me, inner, Event::Message { from, msg: says }, out);
                };
                self.take_part(state, (step, of), &act, out);
            }
            Event::Chosen(value) => {
                let value = value as Bit;
                state.tosses = false;
                out.note(Note::Flipped(value));
                self.begin(state, value, out);
            }
            // Nobody sets a timer, and inputs are there from the start.
            Event::Timeout(()) | Event::Command(_) => {}
        }
        while self.go_on(state, out) {}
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
        ReliableBroadcast::claim(&msg.says)
    }

    fn with_value(msg: &Message, value: Bit) -> Message {
        Message { says: ReliableBroadcast::with_value(&msg.says, value), ..*msg }
    }

    /// Returns 0, because authenticated channels are sufficient.
    fn signatures(&self, _: &Message) -> u32 {
        0
    }
}

/// `A: echo 1`, or `A: echo ⊥` if no value is marked.
impl Display for Message {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        let (part, value) = match self.says {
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
