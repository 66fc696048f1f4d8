//! A model of honest and Byzantine processes that communicate through a growing pool of messages.
//!
//! A sent message may arrive at any time, repeatedly or never. Byzantine processes run no machine.
//! They read every message and may send any process any message that they can sign, as in L.
//! Lamport, "Byzantizing Paxos by refinement" (DISC 2011).
//!
//! A configuration has one word per process. The word identifies the process's state and all
//! messages that it has sent.
//!
//! A step that neither sends nor decides is invisible to other processes, and its message stays in
//! the pool. The step can therefore be postponed until just before the next visible step of its
//! process (R. J. Lipton, "Reduction", CACM 18(12), 1975). After an invisible step, only the same
//! process moves. The reduced model reaches the same decisions in the same minimal number of steps.

mod message_set;
mod orbits;
mod steps;

use crate::event::{Event, EventKind, MessageInfo};
use crate::intern::{Interner, Memo};
use crate::model::{Actor, Model, Property, PropertyKind, SharedModel, StateInfo, Successors};
use crate::symmetry::Symmetric;
use machine::{Machine, NodeId, NodeSet};
use message_set::MessageSet;
use orbits::Orbits;
use steps::{LocalInfo, LocalState};

/// The maximum number of processes. It is small because each word is stored under every
/// permutation.
const NODES_MAX: usize = 5;

/// The properties, in the order of their bits.
static PROPERTIES: [Property; 2] = [
    Property { name: "agreement", kind: PropertyKind::Always },
    Property { name: "all deliver, or nobody", kind: PropertyKind::Always },
];

/// The protocol-specific part of a [`ByzantinePool`]. The machine must have one timer and make no
/// random choices.
pub trait PoolRules: Send + Sync {
    /// The machine that honest processes run.
    type Machine: Machine<State = Self::State, Msg = Self::Msg, Timer = ()>;
    /// The machine's state type.
    type State: Clone + Eq + std::hash::Hash + Send + Sync;
    /// The machine's message type.
    type Msg: Clone + Ord + std::hash::Hash + Send + Sync;

    /// True if totality is checked as well as agreement. Totality means that either all honest
    /// processes or none have decided once all honest messages have arrived. It depends on
    /// invisible steps, so checking it disables their postponement.
    const TOTALITY: bool = false;

    /// Returns the machine that honest processes run.
    fn machine(&self) -> &Self::Machine;

    /// Returns the number of processes with a distinct role. They come first, and all other
    /// processes are interchangeable.
    fn roles(&self) -> usize;

    /// Returns true if the message carries a signature that Byzantine processes can reuse.
    fn is_evidence(&self, from: NodeId, msg: &Self::Msg) -> bool;

    /// Returns true if the message only repeats information that its receiver can get from others.
    fn is_redundant(&self, _from: NodeId, _msg: &Self::Msg) -> bool {
        false
    }

    /// Returns every message that the Byzantine processes can send once the honest processes have
    /// signed the messages in `signed`.
    fn byzantine_messages(&self, liars: NodeSet, signed: &[(NodeId, Self::Msg)]) -> Vec<Self::Msg>;

    /// Returns false if the message could just as well arrive later or never. If the sender is
    /// Byzantine, `lying` is the number of Byzantine processes.
    fn is_relevant(&self, state: &Self::State, msg: &Self::Msg, lying: Option<usize>) -> bool;

    /// Returns true if a running timer may expire in `state`. This bounds the search.
    fn may_time_out(&self, state: &Self::State) -> bool;

    /// Removes the data that no later step reads from `state`.
    fn prune(&self, state: &mut Self::State);

    /// Renames each process `i` to `names[i]` in a state.
    fn rename(state: &mut Self::State, names: &[NodeId]);

    /// Renames each process `i` to `names[i]` in a message.
    fn rename_message(_msg: &mut Self::Msg, _names: &[NodeId]) {}

    /// Returns the value (0 to 7) that a process has decided.
    fn decided(state: &Self::State) -> Option<u8>;

    /// Describes a message as text. Different messages must have different descriptions.
    fn describe_message(msg: &Self::Msg) -> String;
}

/// The model of a machine among Byzantine processes. It has one initial configuration for each
/// choice of the Byzantine processes.
pub struct ByzantinePool<R: PoolRules> {
    rules: R,
    nodes: usize,
    faulty: usize,
    orbits: Orbits,
    locals: Interner<LocalState<R::State, R::Msg>>,
    facts: Vec<LocalInfo>,
    /// Messages with their senders.
    letters: Interner<(NodeId, R::Msg)>,
    /// Interned sets of messages.
    mails: Interner<MessageSet>,
    /// The set of messages that Byzantine processes can send. The key is a fingerprint of their
    /// identities and of the messages that honest processes have signed.
    lies: Memo<u32>,
}

/// A result that must be computed before a configuration can be expanded.
#[derive(Clone, Copy)]
enum CacheMiss {
    Lies,
    Timeout { word: u32 },
    Moves { node: usize, lies: u32 },
}

impl<R: PoolRules> ByzantinePool<R> {
    /// Creates a model of `nodes` processes, of which any `faulty` are Byzantine.
    ///
    /// # Panics
    /// Panics if there are more than five processes, or if none is honest.
    pub fn new(rules: R, nodes: usize, faulty: usize) -> Self {
        assert!(faulty < nodes && nodes <= NODES_MAX, "at most five processes, one of them honest");
        Self {
            orbits: Orbits::new(rules.roles(), nodes),
            rules,
            nodes,
            faulty,
            locals: Interner::default(),
            facts: Vec::new(),
            letters: Interner::default(),
            mails: Interner::default(),
            lies: Memo::default(),
        }
    }

    /// Returns the decision of the process that `word` encodes, and the sorted evidence that it has
    /// signed.
    #[must_use]
    pub fn visible(&self, word: u32) -> (Option<u8>, &[R::Msg]) {
        let local = self.locals.value(word);
        (local.state.as_ref().and_then(R::decided), &local.signed)
    }

    fn facts(&self, word: u32) -> &LocalInfo {
        &self.facts[word as usize]
    }

    fn lies_key(&self, words: &[u32]) -> u64 {
        words.iter().fold(0, |all, word| all ^ self.facts(*word).signed)
    }

    /// All that a process can receive.
    #[inline]
    fn inbox(&self, words: &[u32], node: usize, lies: u32) -> MessageSet {
        let honest = words.iter().map(|word| self.facts(*word).mails[node]);
        MessageSet::union(honest.chain(std::iter::once(lies)).map(|mail| self.mails.value(mail)))
    }

    /// Visits the actions of a configuration in order: the process, the letter that it reads (none for its timer), and
    /// its next word. Of letters with the same effect only the first counts.
    fn visit(
        &self,
        words: &[u32],
        mut each: impl FnMut(usize, Option<u32>, u32),
    ) -> Result<(), CacheMiss> {
        let (mut is_open, mut busy) = (false, None);
        for (node, word) in words.iter().enumerate() {
            let facts = self.facts(*word);
            is_open |= !facts.lies & (facts.decided == 0);
            busy = if facts.is_busy { Some(node) } else { busy };
        }
        // Decisions are final.
        if !is_open {
            return Ok(());
        }
        let lies = self.lies.get(self.lies_key(words)).ok_or(CacheMiss::Lies)?;
        for node in busy.map_or(0..words.len(), |node| node..node + 1) {
            let (word, facts) = (words[node], self.facts(words[node]));
            if facts.lies {
                continue;
            }
            let inbox = self.inbox(words, node, lies);
            if !facts.tried.covers(&inbox) {
                return Err(CacheMiss::Moves { node, lies });
            }
            let mut last = word;
            for step in &facts.moves {
                if step.to != last && inbox.contains(step.letter) {
                    each(node, Some(step.letter), step.to);
                    last = step.to;
                }
            }
            if facts.may_time_out {
                each(node, None, facts.timed_out.ok_or(CacheMiss::Timeout { word })?);
            }
        }
        Ok(())
    }

    /// Works out all steps that a configuration can take.
    fn prepare(&mut self, words: &[u32]) {
        debug_assert_eq!(words.len(), self.nodes, "a word a process");
        while let Err(missing) = self.visit(words, |_, _, _| ()) {
            match missing {
                CacheMiss::Lies => self.work_out_lies(words),
                CacheMiss::Timeout { word } => self.work_out_timeout(word),
                CacheMiss::Moves { node, lies } => {
                    self.work_out_moves(words[node], &self.inbox(words, node, lies));
                }
            }
        }
    }

    fn actions(&mut self, words: &[u32]) -> Vec<(usize, Option<u32>, u32)> {
        self.prepare(words);
        let mut all = Vec::new();
        let visited = self.visit(words, |node, letter, to| all.push((node, letter, to)));
        debug_assert!(visited.is_ok(), "all steps were worked out");
        all
    }

    /// Whether all honest processes have decided, or one of them can still read another's message.
    fn may_be_total(&self, words: &[u32]) -> bool {
        let local = |word: &u32| self.locals.value(*word);
        let is_unread = |from: NodeId, (to, msg): &(NodeId, R::Msg)| {
            self.step(local(&words[to.index()]), Some(&(from, msg.clone()))).is_some()
        };
        let all = || words.iter().map(|word| self.facts(*word));
        all().all(|facts| facts.lies || facts.decided != 0)
            || all().any(|facts| facts.may_time_out)
            || words.iter().map(local).any(|by| by.sent.iter().any(|sent| is_unread(by.node, sent)))
    }

    /// The event of an action, and the configuration after it. `past` has the configuration after each earlier event.
    fn event(&mut self, past: &[Vec<u32>], action: u32) -> (Event, Vec<u32>) {
        let mut words = past[past.len() - 1].clone();
        let (at, letter, to) = self.actions(&words)[action as usize];
        let node = NodeId(at as u8);
        let what = if let Some(letter) = letter {
            let (from, msg) = self.letters.value(letter);
            let sent = |words: &Vec<u32>| &self.locals.value(words[from.index()]).sent;
            let sent = past.iter().position(|words| sent(words).contains(&(node, msg.clone())));
            debug_assert_eq!(
                sent.is_none(),
                self.byzantine_nodes(&words).contains(*from),
                "nobody forges"
            );
            let sent = sent.unwrap_or(past.len() - 1);
            EventKind::Arrival(
                MessageInfo { from: *from, sent, says: R::describe_message(msg) },
                None,
            )
        } else {
            EventKind::Timeout("the timer of", "runs out".to_owned())
        };
        let [was, is] = [words[at], to].map(|word| self.visible(word).0);
        let result = is.filter(|_| was.is_none()).map(|value| format!("decides {value}"));
        words[at] = to;
        (Event { node, what, result }, words)
    }
}

impl<R: PoolRules> Model for ByzantinePool<R> {
    fn initial(&mut self, out: &mut Successors) {
        let (all, faulty) = (NodeSet::first(self.nodes), self.faulty as u32);
        for bits in (0..1_u32 << self.nodes).filter(|bits| bits.count_ones() == faulty) {
            let liars = all.iter().filter(|node| bits >> node.0 & 1 == 1).collect();
            let words: Vec<u32> = all.iter().map(|node| self.boot(node, liars)).collect();
            out.push(&words, Actor::ENVIRONMENT);
        }
    }

    fn expand(&mut self, words: &[u32], out: &mut Successors) {
        let before = out.len();
        while self.expand_cached(words, out).is_none() {
            out.truncate(before);
            self.prepare(words);
        }
    }

    fn inspect(&mut self, words: &[u32]) -> StateInfo {
        let decided = words.iter().fold(0, |all, word| all | self.facts(*word).decided);
        let is_total = R::TOTALITY && (decided == 0 || self.may_be_total(words));
        let holds = u8::from(decided.count_ones() < 2) | u8::from(is_total) << 1;
        StateInfo { decided, holds, end: true }
    }

    fn processes(&self) -> u8 {
        self.nodes as u8
    }

    fn properties(&self) -> &[Property] {
        &PROPERTIES[..=usize::from(R::TOTALITY)]
    }

    fn describe(&mut self, words: &[u32], action: u32) -> String {
        self.event(&[words.to_vec()], action).0.describe(|node| node.to_string())
    }

    fn trace(&mut self, start: &[u32], actions: &[u32]) -> Vec<Event> {
        let mut past = vec![start.to_vec()];
        let event = |action: &u32| {
            let (event, next) = self.event(&past, *action);
            past.push(next);
            event
        };
        actions.iter().map(event).collect()
    }
}

impl<R: PoolRules> SharedModel for ByzantinePool<R> {
    fn expand_cached(&self, words: &[u32], out: &mut Successors) -> Option<()> {
        let push = |node: usize, _, to| {
            out.push(words, Actor::process(node as u8));
            out.state_mut(out.len() - 1)[node] = to;
        };
        self.visit(words, push).ok()
    }

    fn byzantine_nodes(&self, words: &[u32]) -> NodeSet {
        self.locals.value(words[0]).liars
    }
}

impl<R: PoolRules> Symmetric for ByzantinePool<R> {
    fn canonical(&self, words: &mut [u32]) {
        debug_assert_eq!(words.len(), self.nodes, "a word a process");
        self.orbits.canonical(words);
    }
}
