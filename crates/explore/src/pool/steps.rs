//! Computes the steps of one process by running the machine, and caches them.

use super::{ByzantinePool, MessageSet, NODES_MAX, PoolRules};
use crate::model::SharedModel;
use machine::{Effect, Effects, Event, Machine, NodeId, NodeSet};

/// The local state of a process, which one word of a configuration identifies.
#[derive(Clone, PartialEq, Eq, Hash)]
pub struct LocalState<State, Msg> {
    pub node: NodeId,
    pub liars: NodeSet,
    /// The machine's state, or `None` for a Byzantine process.
    pub state: Option<State>,
    has_timer: bool,
    /// True if the last step was invisible.
    is_busy: bool,
    /// The sorted messages that the process has sent to honest processes, with their receivers.
    pub sent: Vec<(NodeId, Msg)>,
    /// The sorted evidence that the process has sent to any receiver.
    pub signed: Vec<Msg>,
}

/// The cached data about a local state that an expansion reads.
pub struct LocalInfo {
    pub lies: bool,
    pub is_busy: bool,
    pub may_time_out: bool,
    /// The decided value, as a bit.
    pub decided: u8,
    /// A fingerprint of the process's id, its honesty and its evidence.
    pub signed: u64,
    /// The set of messages that the process has sent to each receiver.
    pub mails: [u32; NODES_MAX],
    /// The messages whose effect has been computed. `moves` lists those that change the state,
    /// sorted.
    pub tried: MessageSet,
    pub moves: Vec<Transition>,
    /// The word after a timeout, once it has been computed.
    pub timed_out: Option<u32>,
}

/// A delivery that changes the state of a process.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Transition {
    /// The word after the delivery.
    pub to: u32,
    /// True if the sender is Byzantine. Honest messages sort first among messages with the same
    /// effect, so a counterexample uses a Byzantine message only where it must.
    is_lie: bool,
    pub letter: u32,
}

type LocalStateOf<R> = LocalState<<R as PoolRules>::State, <R as PoolRules>::Msg>;

/// Adds to a sorted set; true if the value is new.
fn insert<T: Ord>(set: &mut Vec<T>, value: T) -> bool {
    set.binary_search(&value).map_err(|at| set.insert(at, value)).is_err()
}

impl<R: PoolRules> ByzantinePool<R> {
    pub(super) fn boot(&mut self, node: NodeId, liars: NodeSet) -> u32 {
        debug_assert_eq!(liars.len(), self.faulty);
        let (mut out, machine) = (Effects::default(), self.rules.machine());
        let state =
            (!liars.contains(node)).then(|| machine.boot(node, Default::default(), &mut out));
        let (sent, signed) = (Vec::new(), Vec::new());
        let mut local =
            LocalState { node, liars, state, has_timer: false, is_busy: false, sent, signed };
        self.finish(&mut local, out);
        self.number(local)
    }

    fn mail(&mut self, letters: impl Iterator<Item = (NodeId, R::Msg)>) -> u32 {
        let mut mail = MessageSet::default();
        letters.for_each(|letter| mail.insert(self.letters.number(letter).0));
        self.mails.number(mail).0
    }

    pub(super) fn work_out_lies(&mut self, words: &[u32]) {
        let all = words.iter().map(|word| self.locals.value(*word));
        let signed: Vec<_> =
            all.flat_map(|it| it.signed.iter().map(|msg| (it.node, msg.clone()))).collect();
        let liars = self.byzantine_nodes(words);
        debug_assert!(signed.iter().all(|(by, _)| !liars.contains(*by)));
        let lies = self.rules.byzantine_messages(liars, &signed);
        let mail =
            self.mail(liars.iter().flat_map(|by| lies.iter().map(move |msg| (by, msg.clone()))));
        self.lies.insert(self.lies_key(words), mail);
    }

    pub(super) fn work_out_timeout(&mut self, word: u32) {
        debug_assert!(self.facts(word).timed_out.is_none(), "worked out once");
        let next = self.step(self.locals.value(word), None);
        self.facts[word as usize].timed_out = Some(next.map_or(word, |next| self.number(next)));
    }

    pub(super) fn work_out_moves(&mut self, word: u32, mail: &MessageSet) {
        while let Some(letter) = mail.first_beyond(&self.facts(word).tried) {
            self.facts[word as usize].tried.insert(letter);
            let message = self.letters.value(letter);
            let Some(next) = self.step(self.locals.value(word), Some(message)) else { continue };
            let is_lie = next.liars.contains(message.0);
            let to = self.number(next);
            insert(&mut self.facts[word as usize].moves, Transition { to, is_lie, letter });
        }
        debug_assert!(self.facts(word).tried.covers(mail));
    }

    /// Returns the local state after a message or, without a message, after a timeout. Returns
    /// `None` if nothing changes.
    pub(super) fn step(
        &self,
        before: &LocalStateOf<R>,
        message: Option<&(NodeId, R::Msg)>,
    ) -> Option<LocalStateOf<R>> {
        let state = before.state.as_ref()?;
        let lying = |from: &NodeId| before.liars.contains(*from).then_some(self.faulty);
        let event = match message {
            Some((from, msg)) if !self.rules.is_relevant(state, msg, lying(from)) => return None,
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
        local.has_timer &= message.is_some();
        let sends = self.finish(&mut local, out);
        let (was, is) = (R::decided(state), R::decided(local.state.as_ref()?));
        debug_assert!(was.is_none() || was == is, "a decision is final");
        let is_busy = !R::TOTALITY && !sends && was == is;
        (local != *before).then_some(LocalState { is_busy, ..local })
    }

    /// Carries out the effects of a step; true if it sends anything new.
    fn finish(&self, local: &mut LocalStateOf<R>, mut out: Effects<R::Machine>) -> bool {
        let mut sends = false;
        for effect in out.drain() {
            debug_assert!(!matches!(effect, Effect::Choose { .. }), "the machine is deterministic");
            match effect {
                Effect::Send { to, msg } if !self.rules.is_redundant(local.node, &msg) => {
                    sends |= self.rules.is_evidence(local.node, &msg)
                        && insert(&mut local.signed, msg.clone());
                    sends |= !local.liars.contains(to) && insert(&mut local.sent, (to, msg));
                }
                Effect::SetTimer(..) => local.has_timer = true,
                Effect::CancelTimer(()) => local.has_timer = false,
                Effect::Send { .. } | Effect::Choose { .. } | Effect::Note(_) => {}
            }
        }
        local.state.iter_mut().for_each(|state| self.rules.prune(state));
        sends
    }

    /// The word of a process. All its renamings get theirs with it, so a canonical form needs no new word.
    fn number(&mut self, local: LocalStateOf<R>) -> u32 {
        let (word, is_new) = self.locals.number(local);
        if is_new {
            let local = self.locals.value(word).clone();
            let renamed =
                self.orbits.renamings[1..].iter().map(|names| Self::rename(local.clone(), names));
            let orbit: Vec<u32> =
                [word].into_iter().chain(renamed.map(|it| self.locals.number(it).0)).collect();
            self.orbits.add(&orbit);
            for word in orbit {
                debug_assert!(word as usize <= self.facts.len(), "words are numbered as they come");
                if word as usize == self.facts.len() {
                    self.note(&self.locals.value(word).clone());
                }
            }
        }
        word
    }

    fn note(&mut self, local: &LocalStateOf<R>) {
        debug_assert!(
            local.sent.is_sorted() && local.signed.is_sorted(),
            "equal sets, equal words"
        );
        let (state, mine) = (local.state.as_ref(), |msg: &R::Msg| (local.node, msg.clone()));
        let mails = std::array::from_fn(|node| {
            let sent = local.sent.iter().filter(|(to, _)| to.index() == node);
            self.mail(sent.map(|(_, msg)| mine(msg)))
        });
        self.facts.push(LocalInfo {
            lies: state.is_none(),
            is_busy: local.is_busy,
            may_time_out: local.has_timer && state.is_some_and(|it| self.rules.may_time_out(it)),
            decided: state.and_then(R::decided).map_or(0, |value| 1 << value),
            signed: machine::stable_hash(&(local.node, state.is_none(), &local.signed)),
            mails,
            tried: MessageSet::default(),
            moves: Vec::new(),
            timed_out: None,
        });
    }

    fn rename(mut local: LocalStateOf<R>, names: &[NodeId]) -> LocalStateOf<R> {
        local.node = names[local.node.index()];
        local.liars = local.liars.iter().map(|liar| names[liar.index()]).collect();
        local.state.iter_mut().for_each(|state| R::rename(state, names));
        for (to, mut msg) in std::mem::take(&mut local.sent) {
            R::rename_message(&mut msg, names);
            insert(&mut local.sent, (names[to.index()], msg));
        }
        for mut msg in std::mem::take(&mut local.signed) {
            R::rename_message(&mut msg, names);
            insert(&mut local.signed, msg);
        }
        local
    }
}
