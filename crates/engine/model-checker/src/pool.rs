//! A model of honest and Byzantine processes that communicate through a growing pool of messages.
//!
//! A sent message may arrive at any time, repeatedly or never. Byzantine processes run no machine.
//! They read every message and may send any process any message that they can sign, as in L.
//! Lamport, "Byzantizing Paxos by refinement" (DISC 2011).
//!
//! A configuration has one 32-bit *word* per process: the interned number of the process's state
//! and of all messages that it has sent. *Evidence* is a message with an honest signature, which
//! Byzantine processes can reuse in certificates.
//!
//! A step that neither sends nor decides is invisible to other processes, and its message stays in
//! the pool. The step can therefore be postponed until just before the next visible step of its
//! process (R. J. Lipton, "Reduction", CACM 18(12), 1975). After an invisible step, the process is
//! *mid-step*, and no other process moves. The reduced model reaches the same decisions in the same
//! minimal number of steps.

mod message_set;
mod orbits;
mod steps;

use crate::event::{Event, EventKind, MessageInfo, ProcessResult, TimeoutKind};
use crate::intern::{Interner, Memo};
use crate::model::{Actor, Model, Property, PropertyKind, SharedModel, StateInfo, Successors};
use crate::symmetry::Symmetric;
use i18n::tr;
use machine::{Machine, NodeId, NodeSet};
use message_set::MessageSet;
use orbits::Orbits;
use steps::{LocalInfo, LocalState};

/// The maximum number of processes. It is small because each word is stored under every
/// permutation.
const NODES_MAX: usize = 5;

/// The properties, in the order of their bits.
static PROPERTIES: [Property; 2] = [
    Property { name: tr!(const "agreement"), kind: PropertyKind::Always },
    Property { name: tr!(const "all deliver, or nobody"), kind: PropertyKind::Always },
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
    fn byzantine_messages(
        &self,
        byzantine: NodeSet,
        signed: &[(NodeId, Self::Msg)],
    ) -> Vec<Self::Msg>;

    /// Returns false if the message could just as well arrive later or never. If the sender is
    /// Byzantine, `byzantine_count` is the number of Byzantine processes. They can vote at any
    /// time, so their votes can wait until that many are enough to complete a quorum.
    fn is_relevant(
        &self,
        state: &Self::State,
        msg: &Self::Msg,
        byzantine_count: Option<usize>,
    ) -> bool;

    /// Returns true if a running timer may expire in `state`. This bounds the search.
    fn may_time_out(&self, state: &Self::State) -> bool;

    /// Removes the data that no later step reads from `state`.
    fn prune(&self, state: &mut Self::State);

    /// Renames each process `i` to `names[i]` in a state.
    fn rename(state: &mut Self::State, names: &[NodeId]);

    /// Renames each process `i` to `names[i]` in a message.
    fn rename_message(_msg: &mut Self::Msg, _names: &[NodeId]) {}

    /// Returns the value (0 to 7) that a process has decided.
    fn decision(state: &Self::State) -> Option<u8>;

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
    /// The local state that each word stands for.
    locals: Interner<LocalState<R::State, R::Msg>>,
    /// The cached steps and properties of each word.
    info: Vec<LocalInfo>,
    /// Messages with their senders.
    messages: Interner<(NodeId, R::Msg)>,
    /// Interned sets of messages.
    message_sets: Interner<MessageSet>,
    /// The set of messages that Byzantine processes can send. The key is a fingerprint of their
    /// identities and of the messages that honest processes have signed.
    byzantine_sets: Memo<u32>,
}

/// A result that must be computed before a configuration can be expanded.
#[derive(Clone, Copy)]
enum CacheMiss {
    ByzantineMessages,
    Timeout { word: u32 },
    Transitions { node: usize, byzantine_set: u32 },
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
            info: Vec::new(),
            messages: Interner::default(),
            message_sets: Interner::default(),
            byzantine_sets: Memo::default(),
        }
    }

    /// Returns the decision of the process that `word` encodes, and the sorted evidence that it has
    /// signed.
    #[must_use]
    pub fn visible(&self, word: u32) -> (Option<u8>, &[R::Msg]) {
        let local = self.locals.value(word);
        (local.state.as_ref().and_then(R::decision), &local.signed)
    }

    fn info(&self, word: u32) -> &LocalInfo {
        &self.info[word as usize]
    }

    /// Returns the key of a configuration in `byzantine_sets`.
    fn evidence_key(&self, words: &[u32]) -> u64 {
        words.iter().fold(0, |key, word| key ^ self.info(*word).evidence_hash)
    }

    /// Returns the set of all messages that a process can receive.
    #[inline]
    fn inbox(&self, words: &[u32], node: usize, byzantine_set: u32) -> MessageSet {
        let honest = words.iter().map(|word| self.info(*word).message_sets[node]);
        MessageSet::union(
            honest
                .chain(std::iter::once(byzantine_set))
                .map(|message_set| self.message_sets.value(message_set)),
        )
    }

    /// Calls `visitor` for each action of a configuration, in order. Its arguments are the process,
    /// the delivered message (`None` for a timeout) and the process's next word. Among messages
    /// with the same effect, only the first is visited.
    fn visit(
        &self,
        words: &[u32],
        mut visitor: impl FnMut(usize, Option<u32>, u32),
    ) -> Result<(), CacheMiss> {
        let (mut has_undecided, mut mid_step_node) = (false, None);
        for (node, word) in words.iter().enumerate() {
            let info = self.info(*word);
            has_undecided |= !info.is_byzantine & (info.decision_bit == 0);
            mid_step_node = if info.is_mid_step { Some(node) } else { mid_step_node };
        }
        // Decisions are final, so the run ends once every honest process has decided.
        if !has_undecided {
            return Ok(());
        }
        let byzantine_set = self
            .byzantine_sets
            .get(self.evidence_key(words))
            .ok_or(CacheMiss::ByzantineMessages)?;
        let movable_nodes = mid_step_node.map_or(0..words.len(), |node| node..node + 1);
        for node in movable_nodes {
            let (word, info) = (words[node], self.info(words[node]));
            if info.is_byzantine {
                continue;
            }
            let inbox = self.inbox(words, node, byzantine_set);
            if !info.tried.is_superset(&inbox) {
                return Err(CacheMiss::Transitions { node, byzantine_set });
            }
            // Transitions are sorted by target, so those with the same effect are adjacent.
            let mut previous_target = word;
            for step in &info.transitions {
                if step.to != previous_target && inbox.contains(step.message_id) {
                    visitor(node, Some(step.message_id), step.to);
                    previous_target = step.to;
                }
            }
            if info.may_time_out {
                visitor(node, None, info.after_timeout.ok_or(CacheMiss::Timeout { word })?);
            }
        }
        Ok(())
    }

    /// Computes and caches all steps that are enabled in a configuration.
    fn prepare(&mut self, words: &[u32]) {
        debug_assert_eq!(words.len(), self.nodes, "one word per process");
        // Each pass fills one gap in the cache.
        while let Err(missing) = self.visit(words, |_, _, _| ()) {
            match missing {
                CacheMiss::ByzantineMessages => self.compute_byzantine_messages(words),
                CacheMiss::Timeout { word } => self.compute_timeout(word),
                CacheMiss::Transitions { node, byzantine_set } => {
                    self.compute_transitions(words[node], &self.inbox(words, node, byzantine_set));
                }
            }
        }
    }

    /// Lists the actions of a configuration, in the form that [`Self::visit`] reports.
    fn actions(&mut self, words: &[u32]) -> Vec<(usize, Option<u32>, u32)> {
        self.prepare(words);
        let mut actions = Vec::new();
        let visited =
            self.visit(words, |node, message_id, to| actions.push((node, message_id, to)));
        debug_assert!(visited.is_ok(), "all steps are cached");
        actions
    }

    /// Returns true if all honest processes have decided, or if a timeout or an honest message can
    /// still take effect.
    fn may_be_total(&self, words: &[u32]) -> bool {
        let local = |word: &u32| self.locals.value(*word);
        let is_unread = |from: NodeId, (to, msg): &(NodeId, R::Msg)| {
            self.step(local(&words[to.index()]), Some(&(from, msg.clone()))).is_some()
        };
        let has_unread_message =
            |sender: &LocalState<_, _>| sender.sent.iter().any(|sent| is_unread(sender.node, sent));
        let infos = || words.iter().map(|word| self.info(*word));
        infos().all(|info| info.is_byzantine || info.decision_bit != 0)
            || infos().any(|info| info.may_time_out)
            || words.iter().map(local).any(has_unread_message)
    }

    /// Returns the event of an action and the resulting configuration. `history` holds the initial
    /// configuration and the configuration after each earlier event.
    fn event(&mut self, history: &[Vec<u32>], action: u32) -> (Event, Vec<u32>) {
        let mut words = history[history.len() - 1].clone();
        let (index, message_id, next_word) = self.actions(&words)[action as usize];
        let node = NodeId(index as u8);
        let kind = if let Some(message_id) = message_id {
            let (from, msg) = self.messages.value(message_id);
            let outbox = |words: &Vec<u32>| &self.locals.value(words[from.index()]).sent;
            let sent =
                history.iter().position(|words| outbox(words).contains(&(node, msg.clone())));
            debug_assert_eq!(
                sent.is_none(),
                self.byzantine_nodes(&words).contains(*from),
                "honest messages cannot be forged"
            );
            // A Byzantine message is shown as sent just before it arrives.
            let sent = sent.unwrap_or(history.len() - 1);
            let random_choice = None;
            EventKind::Arrival(
                MessageInfo { from: *from, sent, payload: R::describe_message(msg) },
                random_choice,
            )
        } else {
            EventKind::Timeout(TimeoutKind::OnlyTimer)
        };
        let [old_decision, new_decision] =
            [words[index], next_word].map(|word| self.visible(word).0);
        let result = new_decision.filter(|_| old_decision.is_none()).map(ProcessResult::Decided);
        words[index] = next_word;
        (Event { node, kind, result }, words)
    }
}

impl<R: PoolRules> Model for ByzantinePool<R> {
    fn initial(&mut self, out: &mut Successors) {
        let (all, faulty) = (NodeSet::first(self.nodes), self.faulty as u32);
        for bits in (0..1_u32 << self.nodes).filter(|bits| bits.count_ones() == faulty) {
            let byzantine = all.iter().filter(|node| bits >> node.0 & 1 == 1).collect();
            let words: Vec<u32> = all.iter().map(|node| self.boot(node, byzantine)).collect();
            out.push(&words, Actor::ENVIRONMENT);
        }
    }

    fn expand(&mut self, words: &[u32], out: &mut Successors) {
        let len_before = out.len();
        while self.expand_cached(words, out).is_none() {
            out.truncate(len_before);
            self.prepare(words);
        }
    }

    fn inspect(&mut self, words: &[u32]) -> StateInfo {
        // A bit set, in which bit v is set if some process has decided v.
        let decided_values = words.iter().fold(0, |all, word| all | self.info(*word).decision_bit);
        let is_total = R::TOTALITY && (decided_values == 0 || self.may_be_total(words));
        let has_agreement = decided_values.count_ones() < 2;
        let holds = u8::from(has_agreement) | u8::from(is_total) << 1;
        // Messages may never arrive, so a run may end in any configuration: none is a deadlock.
        StateInfo { decided: decided_values, holds, end: true }
    }

    fn processes(&self) -> u8 {
        self.nodes as u8
    }

    fn properties(&self) -> &[Property] {
        if R::TOTALITY { &PROPERTIES } else { &PROPERTIES[..1] }
    }

    fn describe(&mut self, words: &[u32], action: u32) -> String {
        let (event, _) = self.event(&[words.to_vec()], action);
        event.describe(|node| node.to_string())
    }

    fn trace(&mut self, start: &[u32], actions: &[u32]) -> Vec<Event> {
        let mut history = vec![start.to_vec()];
        let event = |action: &u32| {
            let (event, next) = self.event(&history, *action);
            history.push(next);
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
        // Every local state stores the same set.
        self.locals.value(words[0]).byzantine
    }
}

impl<R: PoolRules> Symmetric for ByzantinePool<R> {
    fn canonical(&self, words: &mut [u32]) {
        debug_assert_eq!(words.len(), self.nodes, "one word per process");
        self.orbits.canonical(words);
    }
}
