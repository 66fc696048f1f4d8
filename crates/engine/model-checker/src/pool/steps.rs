//! Computes the steps of one process by running the machine, and caches them.
//!
//! A *word* is the interned number of a [`LocalState`]. *Evidence* is a signed message that
//! Byzantine processes can reuse. A step is *invisible* if it neither sends a new message nor
//! decides.

use super::{ByzantinePool, MessageSet, NODES_MAX, PoolRules};
use crate::model::SharedModel;
use machine::{Effect, Effects, Event, Machine, NodeId, NodeSet};

/// The local state of a process, which one word of a configuration identifies.
#[derive(Clone, PartialEq, Eq, Hash)]
pub struct LocalState<State, Msg> {
    pub node: NodeId,
    pub byzantine: NodeSet,
    /// The machine's state, or `None` for a Byzantine process.
    pub state: Option<State>,
    has_timer: bool,
    /// True if the last step was invisible.
    is_mid_step: bool,
    /// The sorted messages that the process has sent to honest processes, with their receivers.
    pub sent: Vec<(NodeId, Msg)>,
    /// The sorted evidence that the process has sent to any receiver.
    pub signed: Vec<Msg>,
}

/// The cached data about a local state that an expansion reads.
pub struct LocalInfo {
    pub is_byzantine: bool,
    pub is_mid_step: bool,
    pub may_time_out: bool,
    /// `1 << value` for the decided value, or 0 if the process is undecided.
    pub decision_bit: u8,
    /// A fingerprint of the process's id, its honesty and its evidence.
    pub evidence_hash: u64,
    /// For each receiver, the interned set of messages that the process has sent to it.
    pub message_sets: [u32; NODES_MAX],
    /// The messages whose effect has been computed.
    pub tried: MessageSet,
    /// The tried messages that change the state, sorted.
    pub transitions: Vec<Transition>,
    /// The word after a timeout, once it has been computed.
    pub after_timeout: Option<u32>,
}

/// A delivery that changes the state of a process.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Transition {
    /// The word after the delivery.
    pub to: u32,
    /// True if the sender is Byzantine. Honest messages sort first among messages with the same
    /// effect, so a counterexample uses a Byzantine message only where it must.
    is_from_byzantine: bool,
    pub message_id: u32,
}

type LocalStateOf<R> = LocalState<<R as PoolRules>::State, <R as PoolRules>::Msg>;

/// Inserts a value into a sorted set. Returns true if the value is new.
fn insert_sorted<T: Ord>(set: &mut Vec<T>, value: T) -> bool {
    set.binary_search(&value).map_err(|index| set.insert(index, value)).is_err()
}

impl<R: PoolRules> ByzantinePool<R> {
    pub(super) fn boot(&mut self, node: NodeId, byzantine: NodeSet) -> u32 {
        debug_assert_eq!(byzantine.len(), self.faulty);
        let (mut out, machine) = (Effects::default(), self.rules.machine());
        let state =
            (!byzantine.contains(node)).then(|| machine.boot(node, Default::default(), &mut out));
        let (sent, signed) = (Vec::new(), Vec::new());
        let mut local = LocalState {
            node,
            byzantine,
            state,
            has_timer: false,
            is_mid_step: false,
            sent,
            signed,
        };
        self.apply_effects(&mut local, out);
        self.intern_local(local)
    }

    fn intern_message_set(&mut self, messages: impl Iterator<Item = (NodeId, R::Msg)>) -> u32 {
        let mut message_set = MessageSet::default();
        messages.for_each(|message| message_set.insert(self.messages.number(message).0));
        self.message_sets.number(message_set).0
    }

    /// Caches the messages that the Byzantine processes can send in a configuration.
    pub(super) fn compute_byzantine_messages(&mut self, words: &[u32]) {
        let locals = words.iter().map(|word| self.locals.value(*word));
        let signed: Vec<_> = locals
            .flat_map(|local| local.signed.iter().map(|msg| (local.node, msg.clone())))
            .collect();
        let byzantine = self.byzantine_nodes(words);
        debug_assert!(signed.iter().all(|(sender, _)| !byzantine.contains(*sender)));
        let payloads = self.rules.byzantine_messages(byzantine, &signed);
        let message_set = self.intern_message_set(
            byzantine
                .iter()
                .flat_map(|sender| payloads.iter().map(move |msg| (sender, msg.clone()))),
        );
        self.byzantine_sets.insert(self.evidence_key(words), message_set);
    }

    pub(super) fn compute_timeout(&mut self, word: u32) {
        debug_assert!(self.info(word).after_timeout.is_none(), "a timeout is computed only once");
        let next = self.step(self.locals.value(word), None);
        self.info[word as usize].after_timeout =
            Some(next.map_or(word, |next| self.intern_local(next)));
    }

    /// Caches the effect on `word` of each message in the set that has not been tried yet.
    pub(super) fn compute_transitions(&mut self, word: u32, message_set: &MessageSet) {
        while let Some(message_id) = message_set.first_not_in(&self.info(word).tried) {
            self.info[word as usize].tried.insert(message_id);
            let message @ (sender, _) = self.messages.value(message_id);
            let Some(next) = self.step(self.locals.value(word), Some(message)) else { continue };
            let is_from_byzantine = next.byzantine.contains(*sender);
            let to = self.intern_local(next);
            insert_sorted(
                &mut self.info[word as usize].transitions,
                Transition { to, is_from_byzantine, message_id },
            );
        }
        debug_assert!(self.info(word).tried.is_superset(message_set));
    }

    /// Returns the local state after a message or, without a message, after a timeout. Returns
    /// `None` if nothing changes.
    pub(super) fn step(
        &self,
        before: &LocalStateOf<R>,
        message: Option<&(NodeId, R::Msg)>,
    ) -> Option<LocalStateOf<R>> {
        let state = before.state.as_ref()?;
        let byzantine_count =
            |from: &NodeId| before.byzantine.contains(*from).then_some(self.faulty);
        let event = match message {
            Some((from, msg)) if !self.rules.is_relevant(state, msg, byzantine_count(from)) => {
                return None;
            }
            Some((from, msg)) => Event::Message { from: *from, msg: msg.clone() },
            None => Event::Timeout(()),
        };
        let (mut next, mut out) = (state.clone(), Effects::default());
        self.rules.machine().step(before.node, &mut next, event, &mut out);
        if message.is_some() && out.as_slice().is_empty() && next == *state {
            return None;
        }
        let (sent, signed) = (before.sent.clone(), before.signed.clone());
        let mut local = LocalState { state: Some(next), sent, signed, ..*before };
        let is_timeout = message.is_none();
        local.has_timer &= !is_timeout;
        let sends_new = self.apply_effects(&mut local, out);
        let (old_decision, new_decision) = (R::decision(state), R::decision(local.state.as_ref()?));
        debug_assert!(
            old_decision.is_none() || old_decision == new_decision,
            "a decision is final"
        );
        // Totality depends on invisible steps, so its check gives them no special treatment.
        let is_mid_step = !R::TOTALITY && !sends_new && old_decision == new_decision;
        (local != *before).then_some(LocalState { is_mid_step, ..local })
    }

    /// Applies the effects of a step. Returns true if the step sends a new message.
    fn apply_effects(&self, local: &mut LocalStateOf<R>, mut out: Effects<R::Machine>) -> bool {
        let mut sends_new = false;
        for effect in out.drain() {
            debug_assert!(!matches!(effect, Effect::Choose { .. }), "the machine is deterministic");
            match effect {
                Effect::Send { to, msg } if !self.rules.is_redundant(local.node, &msg) => {
                    sends_new |= self.rules.is_evidence(local.node, &msg)
                        && insert_sorted(&mut local.signed, msg.clone());
                    // Byzantine processes run no machine, so messages to them are never delivered.
                    sends_new |=
                        !local.byzantine.contains(to) && insert_sorted(&mut local.sent, (to, msg));
                }
                Effect::SetTimer(..) => local.has_timer = true,
                Effect::CancelTimer(()) => local.has_timer = false,
                Effect::Send { .. } | Effect::Choose { .. } | Effect::Note(_) => {}
            }
        }
        local.state.iter_mut().for_each(|state| self.rules.prune(state));
        sends_new
    }

    /// Interns a local state and returns its word. All its renamings are interned with it, so that
    /// computing a canonical form never needs a new word.
    fn intern_local(&mut self, local: LocalStateOf<R>) -> u32 {
        let (word, is_new) = self.locals.number(local);
        if is_new {
            let local = self.locals.value(word).clone();
            // Renaming 0 is the identity, whose image is `word`.
            let renamed =
                self.orbits.renamings[1..].iter().map(|names| Self::rename(local.clone(), names));
            let orbit: Vec<u32> = [word]
                .into_iter()
                .chain(renamed.map(|image| self.locals.number(image).0))
                .collect();
            self.orbits.add(&orbit);
            for word in orbit {
                debug_assert!(word as usize <= self.info.len(), "words are numbered consecutively");
                // A word can occur several times in its orbit.
                if word as usize == self.info.len() {
                    self.push_info(&self.locals.value(word).clone());
                }
            }
        }
        word
    }

    fn push_info(&mut self, local: &LocalStateOf<R>) {
        debug_assert!(
            local.sent.is_sorted() && local.signed.is_sorted(),
            "sets stay sorted, so equal states get the same word"
        );
        let (state, with_sender) = (local.state.as_ref(), |msg: &R::Msg| (local.node, msg.clone()));
        let message_sets = std::array::from_fn(|node| {
            let sent = local.sent.iter().filter(|(to, _)| to.index() == node);
            self.intern_message_set(sent.map(|(_, msg)| with_sender(msg)))
        });
        self.info.push(LocalInfo {
            is_byzantine: state.is_none(),
            is_mid_step: local.is_mid_step,
            may_time_out: local.has_timer
                && state.is_some_and(|state| self.rules.may_time_out(state)),
            decision_bit: state.and_then(R::decision).map_or(0, |value| 1 << value),
            evidence_hash: machine::stable_hash(&(local.node, state.is_none(), &local.signed)),
            message_sets,
            tried: MessageSet::default(),
            transitions: Vec::new(),
            after_timeout: None,
        });
    }

    fn rename(mut local: LocalStateOf<R>, names: &[NodeId]) -> LocalStateOf<R> {
        local.node = names[local.node.index()];
        local.byzantine = local.byzantine.iter().map(|node| names[node.index()]).collect();
        local.state.iter_mut().for_each(|state| R::rename(state, names));
        for (to, mut msg) in std::mem::take(&mut local.sent) {
            R::rename_message(&mut msg, names);
            insert_sorted(&mut local.sent, (names[to.index()], msg));
        }
        for mut msg in std::mem::take(&mut local.signed) {
            R::rename_message(&mut msg, names);
            insert_sorted(&mut local.signed, msg);
        }
        local
    }
}
