//! A bank balance that must not become negative, as an example of an invariant that needs
//! coordination.
//!
//! Two withdrawals that are each covered may together overdraw the account, so no merge preserves
//! the invariant (Bailis et al., "Coordination avoidance in database systems", PVLDB 8(3), 2014).
//! Escrow is a compromise. Each branch holds the rights to part of the balance, and contacts other
//! branches only when it has used them up (P. O'Neil, "The escrow transactional method", TODS
//! 11(4), 1986; Balegas et al., SRDS 2015). Messages carry running totals, so they may be lost or
//! duplicated.
//!
//! Every withdrawal is one unit, and a *right* permits one withdrawal. The branches have 1, 2, 3,
//! 4, 1, ... customers, who arrive one per round. As a [`Consensus`] protocol, a branch "decides 1"
//! once it has served them all.

use crate::byzantine::send_to_others;
use crate::consensus::{Bit, Consensus, Note};
use crate::crdt::Counts;
use crate::invariant::{Invariant, Invariants, StateInvariant};
use machine::{Effects, Event, Machine, NodeId, Time};
use std::fmt::{Display, Formatter, Result};

/// The configuration, the same at every branch.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bank {
    /// One placeholder per branch. This protocol has no proposals.
    pub inputs: Vec<Bit>,
    /// The opening balance, divided by the number of branches.
    pub share: u32,
    /// The condition under which a branch pays a withdrawal.
    pub rule: Rule,
    /// The time between two customers. An unanswered request is repeated after three times as long.
    pub round: Time,
}

/// The condition under which a branch pays a withdrawal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rule {
    /// The branch pays if its local view of the balance is positive.
    Merge,
    /// The branch pays if it holds a right. All branches start with equal shares.
    Escrow,
    /// The branch pays if the first branch, which holds all rights, agrees.
    Central,
}

/// A message between two branches.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// The total amount that the sender has paid.
    Paid(u32),
    /// A request for a right, numbered in sequence for each pair of branches.
    Request(u32),
    /// The response to the request with this number, true if the right is granted.
    Answer(u32, bool),
}

/// The state of one branch.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct State {
    /// The amount that the branch may still pay without coordination.
    pub rights: u32,
    /// The number of withdrawals paid.
    pub paid: u32,
    /// The number of withdrawals refused.
    pub refused: u32,
    /// The number of withdrawals for which the branch had to ask another branch.
    pub waited: u32,
    /// The branch to ask for a right. All other branches with lower ids have refused.
    lender: NodeId,
    /// True while a request for a right is outstanding.
    requesting: bool,
    /// True once all customers have been served.
    done: bool,
    /// For each other branch, the amount that it has paid under [`Rule::Merge`]. Under the other
    /// rules, the number of rights that it has granted to this branch.
    received: Counts,
    /// The number of rights that this branch has granted to each other branch.
    granted: Counts,
}

impl Bank {
    /// Returns the true balance, given the states of all branches. It must never be negative.
    pub fn balance<'a>(&self, all: impl Iterator<Item = &'a State>) -> i64 {
        i64::from(self.opening_balance()) - all.map(|state| i64::from(state.paid)).sum::<i64>()
    }

    /// Returns a branch's rights. Under [`Rule::Merge`], it returns the branch's replica of the
    /// balance instead, which can be negative.
    #[must_use]
    pub fn known_funds(&self, state: &State) -> i64 {
        if self.rule != Rule::Merge {
            return state.rights.into();
        }
        let others = (0..self.inputs.len()).map(|node| state.received.of(NodeId(node as u8)));
        i64::from(self.opening_balance()) - i64::from(state.paid + others.sum::<u32>())
    }

    fn opening_balance(&self) -> u32 {
        self.share * self.inputs.len() as u32
    }

    /// Serves the current withdrawal. The branch pays if it holds a right. Otherwise it asks the
    /// next lender, or refuses if no lender remains.
    fn serve(&self, me: NodeId, state: &mut State, out: &mut Effects<Self>) {
        debug_assert!(!state.done);
        let lender_count = match self.rule {
            Rule::Merge => 0,
            Rule::Central => 1,
            Rule::Escrow => self.inputs.len(),
        };
        if state.lender == me {
            state.lender.0 += 1;
        }
        if state.rights > 0 {
            state.rights -= 1;
            state.paid += 1;
            if self.rule == Rule::Merge {
                send_to_others(self, me, &Message::Paid(state.paid), out);
            }
        } else if state.lender.index() < lender_count {
            if !state.requesting {
                state.waited += 1;
            }
            state.requesting = true;
            out.send(state.lender, Message::Request(state.received.of(state.lender) + 1));
            return out.set_timer((), self.round * 3..=self.round * 3);
        } else {
            state.refused += 1;
        }
        let customers = u32::from(me.0 % 4) + 1;
        state.requesting = false;
        state.done = state.paid + state.refused >= customers;
        out.set_timer((), self.round..=self.round);
        if state.done {
            out.note(Note::Decided(1));
        }
    }

    /// Grants the right with this request number if one is available, and returns true if it is
    /// granted. A duplicate request transfers no further right.
    fn grant_right(state: &mut State, to: NodeId, number: u32) -> bool {
        debug_assert!(number <= state.granted.of(to) + 1, "rights are asked for in order");
        if number > state.granted.of(to) && state.rights > 0 {
            state.rights -= 1;
            state.granted.add(to, 1);
        }
        number <= state.granted.of(to)
    }
}

impl Invariants for Bank {
    /// The branches' rights to pay without asking add up to at most the balance.
    const INVARIANTS: &[StateInvariant<Self>] = &[Invariant {
        id: "covered",
        name: "Covered rights",
        check: |bank, all| {
            let rights: u32 = all.iter().map(|(_, state)| state.rights).sum();
            let balance = bank.balance(all.iter().map(|(_, state)| *state));
            (i64::from(rights) > balance)
                .then(|| format!("{rights} rights to a balance of {balance}"))
        },
    }];
}

impl Machine for Bank {
    type State = State;
    type Disk = Option<State>;
    type Msg = Message;
    type Timer = ();
    type Note = Note;

    fn boot(&self, me: NodeId, disk: Option<State>, out: &mut Effects<Self>) -> State {
        // Stagger the first customer across branches.
        out.set_timer((), self.round / 4..=self.round);
        let rights = match self.rule {
            Rule::Escrow => self.share,
            Rule::Central if me != NodeId(0) => 0,
            // Under `Merge`, `rights` is the branch's local view of the whole balance.
            Rule::Central | Rule::Merge => self.opening_balance(),
        };
        disk.unwrap_or(State { rights, ..State::default() })
    }

    fn step(&self, me: NodeId, state: &mut State, event: Event<Self>, out: &mut Effects<Self>) {
        match event {
            // Either the next customer arrives, or an unanswered request is repeated.
            Event::Timeout(()) if !state.done => {
                if !state.requesting {
                    out.note(Note::EnteredRound(state.paid + state.refused + 1));
                }
                self.serve(me, state, out);
            }
            Event::Message { from, msg: Message::Paid(total) } => {
                let newly_paid = total.saturating_sub(state.received.of(from));
                state.received.add(from, newly_paid);
                state.rights = state.rights.saturating_sub(newly_paid);
            }
            Event::Message { from, msg: Message::Request(number) } => {
                out.send(from, Message::Answer(number, Self::grant_right(state, from, number)));
            }
            Event::Message { from, msg: Message::Answer(number, granted) }
                if from == state.lender && number > state.received.of(from) =>
            {
                debug_assert!(state.requesting && state.rights == 0);
                state.received.add(from, u32::from(granted));
                state.rights = u32::from(granted);
                if !granted {
                    state.lender.0 += 1;
                }
                self.serve(me, state, out);
            }
            // This includes duplicate answers and answers from an earlier lender.
            _ => {}
        }
    }

    /// Keeps the whole state, since all of it is on disk.
    fn crash(&self, state: State) -> Option<State> {
        Some(state)
    }
}

impl Consensus for Bank {
    fn inputs(&self) -> &[Bit] {
        &self.inputs
    }

    fn decision(state: &State) -> Option<Bit> {
        state.done.then_some(1)
    }
}

/// Formats the message as `paid 2`, `one more?`, `granted` or `none left`.
impl Display for Message {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::Paid(total) => write!(f, "paid {total}"),
            Self::Request(_) => f.write_str("one more?"),
            Self::Answer(_, granted) => f.write_str(if *granted { "granted" } else { "none left" }),
        }
    }
}

/// Formats the state as `paid 2, refused 0, may pay 1 more`.
impl Display for State {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        write!(f, "paid {}, refused {}, may pay {} more", self.paid, self.refused, self.rights)
    }
}
