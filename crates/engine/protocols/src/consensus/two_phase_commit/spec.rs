//! The specification `TwoPhase` of Gray and Lamport (2006), transcribed action by action.
//!
//! A state describes the whole system, and the messages form a set that only grows. There are no
//! timers or crashes, because any process may wait forever.

use super::Phase;
use std::fmt::{Display, Formatter, Result};

/// A state of the system with N resource managers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct State<const N: usize> {
    /// `rmState`.
    pub resources: [Phase; N],
    /// `tmState`; `init` is [`Phase::Working`].
    pub manager: Phase,
    /// `tmPrepared`: the resource managers that the transaction manager knows to be prepared.
    pub known: [bool; N],
    /// The messages `Prepared` among `msgs`.
    pub prepared: [bool; N],
    /// True if `Commit` is in `msgs`.
    pub commit: bool,
    /// True if `Abort` is in `msgs`.
    pub abort: bool,
}

/// An action of the specification, with the number of its resource manager.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Action {
    /// The manager gets `Prepared`.
    TmRcvPrepared(usize),
    /// The manager commits, because it knows that all resource managers are prepared.
    TmCommit,
    /// The manager aborts, of its own accord.
    TmAbort,
    /// A resource manager prepares.
    RmPrepare(usize),
    /// A resource manager aborts, of its own accord.
    RmChooseToAbort(usize),
    /// A resource manager receives `Commit`.
    RmRcvCommitMsg(usize),
    /// A resource manager receives `Abort`.
    RmRcvAbortMsg(usize),
}

/// The specification's names: `RMPrepare(1)`; resource managers count from 1.
impl Display for Action {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::TmRcvPrepared(rm) => write!(f, "TMRcvPrepared({})", rm + 1),
            Self::TmCommit => f.write_str("TMCommit"),
            Self::TmAbort => f.write_str("TMAbort"),
            Self::RmPrepare(rm) => write!(f, "RMPrepare({})", rm + 1),
            Self::RmChooseToAbort(rm) => write!(f, "RMChooseToAbort({})", rm + 1),
            Self::RmRcvCommitMsg(rm) => write!(f, "RMRcvCommitMsg({})", rm + 1),
            Self::RmRcvAbortMsg(rm) => write!(f, "RMRcvAbortMsg({})", rm + 1),
        }
    }
}

impl<const N: usize> State<N> {
    /// Returns the initial state, `TPInit`.
    #[must_use]
    pub fn initial() -> Self {
        let (resources, manager) = ([Phase::Working; N], Phase::Working);
        Self {
            resources,
            manager,
            known: [false; N],
            prepared: [false; N],
            commit: false,
            abort: false,
        }
    }

    /// Returns the enabled actions of `TPNext`. An action that receives an old message again may
    /// leave the state unchanged.
    pub fn actions(&self) -> impl Iterator<Item = Action> + use<N> {
        let all = (0..N).flat_map(|rm| {
            use Action::{
                RmChooseToAbort, RmPrepare, RmRcvAbortMsg, RmRcvCommitMsg, TmRcvPrepared,
            };
            [
                TmRcvPrepared(rm),
                RmPrepare(rm),
                RmChooseToAbort(rm),
                RmRcvCommitMsg(rm),
                RmRcvAbortMsg(rm),
            ]
        });
        let state = *self;
        [Action::TmCommit, Action::TmAbort]
            .into_iter()
            .chain(all)
            .filter(move |a| state.enabled(*a))
    }

    fn enabled(&self, action: Action) -> bool {
        match action {
            Action::TmRcvPrepared(rm) => self.manager == Phase::Working && self.prepared[rm],
            Action::TmCommit => self.manager == Phase::Working && self.known == [true; N],
            Action::TmAbort => self.manager == Phase::Working,
            Action::RmPrepare(rm) | Action::RmChooseToAbort(rm) => {
                self.resources[rm] == Phase::Working
            }
            Action::RmRcvCommitMsg(_) => self.commit,
            Action::RmRcvAbortMsg(_) => self.abort,
        }
    }

    /// Returns the state after an enabled action.
    #[must_use]
    pub fn after(mut self, action: Action) -> Self {
        debug_assert!(self.enabled(action), "{action} is not enabled");
        match action {
            Action::TmRcvPrepared(rm) => self.known[rm] = true,
            Action::TmCommit => (self.manager, self.commit) = (Phase::Committed, true),
            Action::TmAbort => (self.manager, self.abort) = (Phase::Aborted, true),
            Action::RmPrepare(rm) => {
                (self.resources[rm], self.prepared[rm]) = (Phase::Prepared, true);
            }
            Action::RmChooseToAbort(rm) | Action::RmRcvAbortMsg(rm) => {
                self.resources[rm] = Phase::Aborted;
            }
            Action::RmRcvCommitMsg(rm) => self.resources[rm] = Phase::Committed,
        }
        self
    }

    /// Checks `TCConsistent`: no resource manager has committed while another has aborted.
    #[must_use]
    pub fn consistent(&self) -> bool {
        let any_in = |phase| self.resources.contains(&phase);
        !(any_in(Phase::Committed) && any_in(Phase::Aborted))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    /// Returns the numbers of distinct and of generated states, as TLC counts them. Generated
    /// states include duplicates.
    fn count_states<const N: usize>() -> (usize, usize) {
        let mut seen = BTreeSet::from([State::<N>::initial()]);
        let mut frontier = vec![State::<N>::initial()];
        let mut generated = 1;
        while let Some(state) = frontier.pop() {
            assert!(state.consistent(), "{state:?}");
            for action in state.actions() {
                generated += 1;
                let after = state.after(action);
                if seen.insert(after) {
                    frontier.push(after);
                }
            }
        }
        (seen.len(), generated)
    }

    #[test]
    fn three_resource_managers_have_288_states() {
        assert_eq!(count_states::<1>(), (12, 20));
        assert_eq!(count_states::<2>(), (56, 154));
        assert_eq!(count_states::<3>(), (288, 1_146));
    }
}
