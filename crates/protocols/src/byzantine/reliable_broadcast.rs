//! Reliable broadcast among liars: what one honest process delivers, all do.
//!
//! After G. Bracha, "Asynchronous Byzantine agreement protocols" (Information and Computation 75, 1987). The first
//! process sends its value; each passes on the first that it hears (`echo`), and once most have said the same, tells
//! all that it is ready for it. More than a third of those convince whoever has not seen enough echoes, and two
//! thirds deliver. Nobody waits for any time, so it works however late messages are. A sender that lies may leave
//! all without a value, but not some of them.

use crate::byzantine::{Byzantine, Votes, Word, quorum, tell_all, tolerated};
use crate::consensus::{Bit, Consensus, Note};
use crate::invariant::{Invariant, Invariants, OfStates, conflict};
use machine::{Effects, Event, Machine, NodeId};
use std::fmt::{Display, Formatter, Result};

/// The configuration, the same at every process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReliableBroadcast {
    /// The first process's value; the others have none to tell, and theirs are not heeded.
    pub inputs: Vec<Bit>,
    /// How many echoes make a process ready.
    pub quorum: usize,
    /// How many liars a process allows for: the word of one more is believed.
    pub tolerated: usize,
}

/// A message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// The sender's value.
    Initial(Bit),
    /// I have heard this from the sender.
    Echo(Bit),
    /// I know that nobody honest will deliver anything else.
    Ready(Bit),
}

/// What one process knows.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    me: NodeId,
    sender: NodeId,
    echoed: Option<Bit>,
    ready: Option<Bit>,
    delivered: Option<Bit>,
    votes: Votes<Message>,
}

impl State {
    /// A process that has heard nothing from the sender yet.
    #[must_use]
    pub fn new(me: NodeId, sender: NodeId) -> Self {
        Self { me, sender, echoed: None, ready: None, delivered: None, votes: Votes::default() }
    }

    /// Whether a message can still change anything here.
    #[must_use]
    pub fn heeds(&self, msg: Message) -> bool {
        match msg {
            Message::Initial(_) => self.echoed.is_none(),
            Message::Echo(_) => self.ready.is_none(),
            Message::Ready(_) => self.delivered.is_none(),
        }
    }

    /// Calls process `i` by `names[i]`.
    pub fn rename(&mut self, names: &[NodeId]) {
        debug_assert_eq!(names[self.sender.index()], self.sender, "the sender keeps its name");
        self.me = names[self.me.index()];
        self.votes.rename(names);
    }

    /// Forgets the votes that nothing depends on any more.
    pub fn forget(&mut self) {
        let (ready, delivered) = (self.ready.is_some(), self.delivered.is_some());
        self.votes.keep(|msg| !(delivered || ready && matches!(msg, Message::Echo(_))));
    }
}

impl ReliableBroadcast {
    /// As many processes as there are inputs.
    #[must_use]
    pub fn new(inputs: Vec<Bit>) -> Self {
        let quorum = quorum(inputs.len());
        Self { tolerated: tolerated(inputs.len()), inputs, quorum }
    }

    /// How many more such messages a process needs before it acts on them.
    #[must_use]
    pub fn lacks(&self, state: &State, msg: Message) -> usize {
        let needed = match msg {
            Message::Initial(_) => 1,
            Message::Echo(_) => self.quorum,
            Message::Ready(_) if state.ready.is_none() => self.tolerated + 1,
            Message::Ready(_) => 2 * self.tolerated + 1,
        };
        needed.saturating_sub(state.votes.of(msg).len())
    }

    /// The sender tells its value.
    pub fn begin(&self, state: &mut State, value: Bit, out: &mut Effects<Self>) {
        debug_assert_eq!(state.me, state.sender);
        tell_all(self, state.me, &Message::Initial(value), out);
        self.echo(state, value, out);
    }

    /// The sender's word is the first.
    fn echo(&self, state: &mut State, value: Bit, out: &mut Effects<Self>) {
        if state.echoed.is_none() {
            state.echoed = Some(value);
            out.note(Note::Adopted(value));
            self.say(state, Message::Echo(value), out);
        }
    }

    fn say(&self, state: &mut State, msg: Message, out: &mut Effects<Self>) {
        tell_all(self, state.me, &msg, out);
        self.hear(state, state.me, msg, out);
    }

    fn hear(&self, state: &mut State, from: NodeId, msg: Message, out: &mut Effects<Self>) {
        let (Message::Echo(value) | Message::Ready(value)) = msg else { return };
        state.votes.add(msg, from);
        debug_assert!(state.votes.of(msg).contains(from));
        let echoes = state.votes.of(Message::Echo(value)).len();
        let ready = state.votes.of(Message::Ready(value)).len();
        let few = self.tolerated;
        if state.ready.is_none() && (echoes >= self.quorum || ready > few) {
            state.ready = Some(value);
            return self.say(state, Message::Ready(value), out);
        }
        if state.delivered.is_none() && ready > 2 * few {
            state.delivered = Some(value);
            out.note(Note::Decided(value));
        }
    }
}

impl Invariants for ReliableBroadcast {
    const INVARIANTS: &[OfStates<Self>] = &[Invariant {
        id: "one-ready",
        name: "Unique readiness",
        sentence: "All honest processes that are ready are ready for one value.",
        falls: |_, all| conflict(all, |a, b| a.ready.zip(b.ready).is_some_and(|(a, b)| a != b)),
    }];
}

impl Machine for ReliableBroadcast {
    type State = State;
    type Disk = Option<State>;
    type Msg = Message;
    type Timer = ();
    type Note = Note;

    fn boot(&self, me: NodeId, disk: Option<State>, out: &mut Effects<Self>) -> State {
        disk.unwrap_or_else(|| {
            let mut state = State::new(me, NodeId(0));
            if me == state.sender {
                self.begin(&mut state, self.inputs[0], out);
            }
            state
        })
    }

    fn step(&self, _: NodeId, state: &mut State, event: Event<Self>, out: &mut Effects<Self>) {
        match event {
            Event::Message { from, msg: Message::Initial(value) } if from == state.sender => {
                self.echo(state, value, out);
            }
            Event::Message { from, msg } => self.hear(state, from, msg, out),
            // Nobody sets a timer or chooses, and the value is there from the start.
            Event::Timeout(()) | Event::Command(_) | Event::Chosen(_) => {}
        }
    }

    /// All is on disk.
    fn crash(&self, state: State) -> Option<State> {
        Some(state)
    }
}

impl Consensus for ReliableBroadcast {
    fn inputs(&self) -> &[Bit] {
        &self.inputs
    }

    fn decision(state: &State) -> Option<Bit> {
        state.delivered
    }
}

impl Byzantine for ReliableBroadcast {
    fn word(msg: &Message) -> Word {
        match *msg {
            Message::Initial(value) => Word::Proposal(value),
            Message::Echo(value) | Message::Ready(value) => Word::Vote(value),
        }
    }

    fn saying(msg: &Message, value: Bit) -> Message {
        match msg {
            Message::Initial(_) => Message::Initial(value),
            Message::Echo(_) => Message::Echo(value),
            Message::Ready(_) => Message::Ready(value),
        }
    }

    /// None: that a message comes from its sender is enough.
    fn signatures(&self, _: &Message) -> u32 {
        0
    }
}

/// `1`, `echo 1`, `ready 1`.
impl Display for Message {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::Initial(value) => write!(f, "{value}"),
            Self::Echo(value) => write!(f, "echo {value}"),
            Self::Ready(value) => write!(f, "ready {value}"),
        }
    }
}

/// `echoed 1, ready for 1, delivered 1`.
impl Display for State {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        let Some(value) = self.echoed else { return f.write_str("has heard nothing") };
        write!(f, "echoed {value}")?;
        if let Some(value) = self.ready {
            write!(f, ", ready for {value}")?;
        }
        self.delivered.map_or(Ok(()), |value| write!(f, ", delivered {value}"))
    }
}
